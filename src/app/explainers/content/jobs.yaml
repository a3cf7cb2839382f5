question:
  en: How do Jobs and CronJobs run work that ends?
  zh-CN: Job 和 CronJob 如何运行会结束的任务？
wordings:
  en: [How does a Job differ from a CronJob?, What do completions and parallelism mean?, What happens when a Job fails?, How do I run a task on a schedule?, How do I run a batch task once?, How do I run a script every night?]
  zh-CN: [Job 和 CronJob 的区别, completions 和 parallelism 的含义, Job 失败后如何重试, 如何运行定时任务, 如何运行一次性的批处理任务, 每天定时执行一个脚本]
answer:
  en: A Job runs a task until it has succeeded, and a CronJob starts such a task on a timetable. The Job runs pods until `completions` of them have succeeded, at most `parallelism` at a time, and gives up after `backoffLimit` retries. The CronJob creates a new Job each time, and its `concurrencyPolicy` decides what happens if the last one is still running.
  zh-CN: Job 把一项任务运行到成功为止，CronJob 按时间表启动这样的任务。Job 运行 Pod，直到成功数达到 `completions`；同时运行的 Pod 不超过 `parallelism` 个，重试 `backoffLimit` 次仍失败就放弃。CronJob 按时间表定期创建 Job；上一个还没结束时怎么办，由 `concurrencyPolicy` 决定。

cluster:
  nodes: 2
files:
  - name: mail.yaml
    text: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: mail
      spec:
        completions: 4
        parallelism: 2
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: mail
                image: busybox:1.36
                command: [sh, -c, 'sleep 10; echo sent']
  - name: broken.yaml
    text: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: broken
      spec:
        backoffLimit: 2
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: broken
                image: busybox:1.36
                command: [sh, -c, 'sleep 2; exit 1']
  - name: backup.yaml
    text: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: backup
      spec:
        schedule: "* * * * *"
        concurrencyPolicy: Allow
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                terminationGracePeriodSeconds: 1
                containers:
                  - name: backup
                    image: busybox:1.36
                    command: [sh, -c, 'sleep 5; echo saved']

thumbnail: 2
stops:
  - name: { en: A Job starts, zh-CN: Job 开始运行 }
    text:
      en: You have four batches of mail to send. That work ends, but a Deployment would restart it for ever. So we create [a Job](jobs.batch/default/mail). Its **completions** ask for four successful runs, and its **parallelism** says how many [pods](newPods) may work at once. Watch the first ones start.
      zh-CN: 你有四批邮件要发。这种事做完就该停，Deployment 却会不停地重启程序。所以我们创建 [Job](jobs.batch/default/mail)：**completions** 要求成功运行四次，**parallelism** 规定最多几个 [Pod](newPods) 同时工作。看看最先启动的 Pod。
    keywords: [completions, parallelism, batch, 并行, 批处理]
    label: { en: Two at a time, zh-CN: 每次两个 }
    do:
      - apply: mail.yaml
    until: start
    play: [createPods, start]
    view: { name: cluster, without: [lanes] }
    cause: create
    subject: [newPods]
    lines: |
      completions: 4
      parallelism: 2
    says:
      en: Four runs are needed, but only two pods exist so far.
      zh-CN: 一共要运行四次，但眼下只有两个 Pod。
    goal:
      objects: { kind: pods, count: 2 }
    choices:
      - label: { en: Six at a time, zh-CN: 每次六个 }
        do:
          - { apply: mail.yaml, replace: [{ from: 'parallelism: 2', to: 'parallelism: 6' }] }
        until: start
        play: [createPods, start]
        subject: [newPods]
        lines: |
          completions: 4
          parallelism: 6
        says:
          en: Only four pods start, because a Job never runs more than it still needs.
          zh-CN: 只启动了四个 Pod：还差几次，Job 就最多运行几个 Pod。
        goal:
          objects: { kind: pods, count: 4 }

  - name: { en: The Job completes, zh-CN: Job 完成 }
    text:
      en: A pod succeeds when its program ends with **exit code** 0, the usual signal for “no error”. We run [the Job](jobs.batch/default/mail) again, to its end. Whenever a pod succeeds it starts another, until it has enough. [Finished pods](pods/default/mail-*) stay, so that you can read their logs.
      zh-CN: 程序以**退出码** 0 结束，表示没有出错，这个 Pod 就算成功。我们把 [Job](jobs.batch/default/mail) 从头到尾再运行一遍：每成功一个 Pod，Job 就再启动一个，直到凑够次数。[已结束的 Pod](pods/default/mail-*) 会保留下来，方便查看日志。
    keywords: [Completed]
    since: 2
    play: [roundJob, roundJobLast]
    view: &cluster { name: cluster }
    subject: [jobs.batch/default/mail]
    knobs:
      - { name: completions, label: { en: 'Runs needed, of 10 s each', zh-CN: 需要成功几次（每次 10 秒） }, min: 1, max: 6, start: 4 }
      - { name: parallelism, label: { en: Pods at once, zh-CN: 同时运行几个 Pod }, min: 1, max: 6, start: 2 }
    do:
      - run: kubectl delete job mail --cascade=foreground
      - apply: mail.yaml
        replace:
          - { from: 'completions: 4', to: 'completions: $KNOB(completions)' }
          - { from: 'parallelism: 2', to: 'parallelism: $KNOB(parallelism)' }
    lines: |
      completions: $KNOB(completions)
      parallelism: $KNOB(parallelism)
    says:
      en: Four pods have succeeded, so the Job is complete and starts no more.
      zh-CN: 四个 Pod 都成功了，Job 完成，不再启动新 Pod。
    goal:
      objects: { kind: pods, where: { status.phase: Succeeded }, count: 4, every: true }
    measures:
      took: { first: jobComplete }
      done: { output: 'kubectl get job mail -o jsonpath={.status.succeeded}' }
      most: { most: ready, of: mail }
    results:
      - says: { en: '$SEEN(done|run|runs) took $SEEN(took) s, with at most $SEEN(most) at once.', zh-CN: 运行 $SEEN(done) 次用了 $SEEN(took) 秒，最多同时运行 $SEEN(most) 个 Pod。 }
    turn:
      ask: { en: 'finish six runs within 30 s, with as few pods at once as you can.', zh-CN: 在 30 秒内成功运行六次，同时运行的 Pod 越少越好。 }
      seen: { done: 6, took: { max: 30 }, most: { max: 3 } }
      parts:
        done: { en: '6 runs, now $SEEN(done)', zh-CN: '完成 6 次，现在 $SEEN(done) 次' }
        took: { en: 'within 30 s', zh-CN: '30 秒以内' }
        most: { en: 'at most 3 at once', zh-CN: '同时最多 3 个' }
      solution: { completions: 6, parallelism: 3 }

  - name: { en: Retries, zh-CN: 失败重试 }
    text:
      en: Next we run [a Job](jobs.batch/default/broken) whose program always fails. It tries again, waiting twice as long each time, until its **backoffLimit** of two retries is used up. The default is six. With `restartPolicy` set to `Never`, each attempt is a new pod, so [three failed pods](newPods) remain. `OnFailure` would restart the container in the same pod.
      zh-CN: 再看[一个 Job](jobs.batch/default/broken)，它的程序总是失败。Job 会重试，等待时间逐次翻倍，直到用完 **backoffLimit** 允许的两次重试（默认是六次）。`restartPolicy` 为 `Never` 时，每次尝试都新建 Pod，所以留下了[三个失败的 Pod](newPods)；若是 `OnFailure`，则在原 Pod 里重启容器。
    keywords: [BackoffLimitExceeded, Job has reached the specified backoff limit]
    poll:
      question: { en: 'A Job’s program always fails, and its backoffLimit is 2. How many times does it run?', zh-CN: Job 的程序总是失败，backoffLimit 为 2。它一共会运行几次？ }
      options:
        - { en: Two, zh-CN: 两次 }
        - { en: Three, zh-CN: 三次 }
        - { en: It never stops trying, zh-CN: 一直试下去 }
      right: 1
      whyNot:
        - en: The backoffLimit counts only the retries, and the first attempt is not a retry.
          zh-CN: backoffLimit 只计算重试的次数，首次尝试不算在内。
        - en: A Job gives up once it has used all the retries that its backoffLimit allows.
          zh-CN: 用完 backoffLimit 允许的重试次数，Job 就会放弃。
    do:
      - run: kubectl delete job mail
      - apply: broken.yaml
    since: 2
    play: [roundRetry, roundFailed]
    view: *cluster
    subject: [jobs.batch/default/broken]
    lines: |
      backoffLimit: 2
      template:
        spec:
          restartPolicy: Never
    says:
      en: After the first attempt and two retries, the Job gives up.
      zh-CN: 首次尝试加两次重试都失败后，Job 放弃了。
    goal:
      - objects: { kind: pods, where: { status.phase: Failed }, count: 3 }
      - objects: { kind: job, name: broken, where: { 'status.conditions[type=Failed].reason': BackoffLimitExceeded } }

  - name: { en: On a schedule, zh-CN: 定时运行 }
    text:
      en: A backup has to run again and again, so we create [a CronJob](cronjobs.batch/default/backup). Its **schedule** has five fields, in which a star means “every”. Ours fires every minute, while `30 2 * * *` would mean 02:30 each night, in the controller manager’s time zone unless you set `timeZone`. Each time, the CronJob creates an ordinary Job, which runs [a pod](pods/default/backup-*).
      zh-CN: 备份需要反复执行，所以我们创建 [CronJob](cronjobs.batch/default/backup)。它的**时间表**有五个字段，星号表示“每”。这里是每分钟一次，写成 `30 2 * * *` 就是每天 02:30；不设置 `timeZone` 时，以控制器管理器的时区为准。每到预定时间，CronJob 就创建一个普通的 Job，再由它运行 [Pod](pods/default/backup-*)。
    keywords: [cron, schedule, 定时任务, 周期性任务]
    do:
      - run: kubectl delete job broken
      - apply: backup.yaml
      - run: sleep 100
    since: 2
    play: [wait_schedule, cron, complete]
    view: *cluster
    subject: &cronJob [cronjobs.batch/default/backup]
    lines: 'schedule: "* * * * *"'
    says:
      en: Every minute the CronJob creates a Job, and that Job creates a pod.
      zh-CN: CronJob 每分钟创建一个 Job，再由 Job 创建 Pod。
    goal:
      objects: { kind: jobs, where: { status.succeeded: 1 }, count: 3 }

  - name: { en: Runs that overlap, zh-CN: 上一次还没结束 }
    text:
      en: A slow backup is still running when the next is due, and two at once could get in each other’s way. The **concurrencyPolicy** of [the CronJob](cronjobs.batch/default/backup) decides [what happens then](#lanes). Under `Forbid`, the last missed run can start late.
      zh-CN: 备份太慢时，上一次还没结束，下一次就到点了，两者同时运行可能互相干扰。[这时怎么办](#lanes)，由 [CronJob](cronjobs.batch/default/backup) 的并发策略 **concurrencyPolicy** 决定。设为 `Forbid` 时，最近错过的那一次可能会补跑。
    keywords: [concurrencyPolicy, Forbid, 并发策略]
    knobs:
      - { name: takes, label: { en: A backup takes, zh-CN: 一次备份的耗时 }, min: 20, max: 140, step: 30, unit: s, start: 80 }
      - { name: policy, label: concurrencyPolicy, options: [Allow, Forbid, Replace], start: Allow }
    do:
      - run: kubectl delete cronjob backup
      - apply: backup.yaml
        replace:
          - { from: sleep 5, to: sleep $KNOB(takes) }
          - { from: Allow, to: $KNOB(policy) }
      - run: sleep 70
    since: 2
    play: [cron, cronAgain]
    view: *cluster
    subject: *cronJob
    lines: |
      schedule: "* * * * *"
      concurrencyPolicy: $KNOB(policy)
    says:
      en: With Allow, the default, each Job starts on time, so slow Jobs overlap.
      zh-CN: 默认的 Allow 让每个 Job 准时启动，慢任务就会互相重叠。
    goal:
      objects: { kind: jobs, count: { min: 3 } }
    measures:
      started: { count: scheduled }
      finished: { count: jobComplete }
      skipped: { count: skipped }
      most: { most: ready, of: backup }
    results:
      - seen: { skipped: { min: 1 } }
        says: { en: 'No backups overlapped, but $SEEN(skipped|run|runs) could not start on time.', zh-CN: 备份没有重叠，但有 $SEEN(skipped) 次没能准时启动。 }
      - seen: { most: { min: 2 } }
        says: { en: 'Every run started on time, and up to $SEEN(most) ran at once.', zh-CN: 每次备份都准时启动，最多有 $SEEN(most) 个同时运行。 }
      - seen: { finished: 0 }
        says: { en: 'Each run stopped the one before it. Of $SEEN(started), none has finished.', zh-CN: 新备份总是顶掉旧备份，共启动了 $SEEN(started) 次，一次也没做完。 }
      - says: { en: 'Each backup ends before the next is due, so the policy does not matter.', zh-CN: 每次备份都在下一次到点前结束，用哪种策略都一样。 }

table:
  - [{ en: Kind, zh-CN: 类型 }, { en: Creates, zh-CN: 创建 }, { en: Runs, zh-CN: 何时运行 }]
  - [Deployment, { en: ReplicaSets, zh-CN: ReplicaSet }, { en: All the time, zh-CN: 一直运行 }]
  - [Job, { en: Pods, zh-CN: Pod }, { en: 'Once, to the end', zh-CN: 一次，做完为止 }]
  - [CronJob, { en: Jobs, zh-CN: Job }, { en: On a schedule, zh-CN: 按时间表反复运行 }]

quiz:
  stop: 2
  ask:
    en: 'A Job has `completions: 5`, `parallelism: 2` and `restartPolicy: Never`. One pod fails, and all others succeed. How many pods does it create in all?'
    zh-CN: '某 Job 设置了 `completions: 5`、`parallelism: 2` 和 `restartPolicy: Never`。有一个 Pod 失败，其余都成功。它一共创建了几个 Pod？'
  options:
    - text: { en: Five, zh-CN: 五个 }
      because: { en: A failed pod does not count as a completion., zh-CN: 失败的 Pod 不计入完成次数。 }
    - text: { en: Six, zh-CN: 六个 }
      right: true
      because: { en: 'Five must succeed, and the failed one is replaced.', zh-CN: 必须有五个 Pod 成功，失败的那个要另外补上。 }
    - text: { en: Ten, zh-CN: 十个 }
      because: { en: 'Parallelism changes how many run at once, not how many are needed.', zh-CN: 并行度只影响同时运行的 Pod 数，不影响总数。 }
lesson: work-that-ends
docs: /docs/concepts/workloads/controllers/job/
