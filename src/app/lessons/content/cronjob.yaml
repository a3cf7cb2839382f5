id: cronjob
revision: 4
title:
  en: 'CronJob: work on a schedule'
  zh-CN: CronJob：定时任务
about:
  en: A CronJob creates Jobs on a schedule.
  zh-CN: CronJob 按计划创建 Job。
cluster:
  nodes: 1
view:
  name: apps
  section: schedules

files:
  - name: backup.yaml
    text: |
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: backup
      spec:
        # minute, hour, day of month, month, day of week
        schedule: "*/1 * * * *"
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: backup
                    image: busybox:1.36
                    command: [sh, -c, 'date; sleep 5; echo saved']

tasks:
  - ask:
      en: '`backup.yaml` asks for a backup every minute. Apply it, and watch the countdown until two Jobs have finished.'
      zh-CN: '`backup.yaml` 要求每分钟备份一次。应用该文件，留意倒计时，等到两个 Job 完成。'
    wanted:
      en: Two Jobs of `backup` that have succeeded.
      zh-CN: '`backup` 有两个 Job 已成功。'
    clues:
      objects: { kind: cronjob, name: backup }
    goal:
      objects: { kind: jobs, where: { status.succeeded: 1 }, count: { min: 2 } }
    solution:
      apply: backup.yaml
    learned:
      en: The CronJob creates a Job, and the Job creates a pod. By default the last three successful Jobs are kept.
      zh-CN: CronJob 创建 Job，Job 再创建 Pod。默认保留最近三个成功的 Job。

  - ask:
      en: Change the schedule so that the backup runs at 02:30 every night, and apply it.
      zh-CN: 修改计划，让备份在每天凌晨 02:30 运行，然后应用。
    wanted:
      en: A schedule of `backup` that means 02:30 every day. The minute comes first.
      zh-CN: '`backup` 的计划是每天 02:30 运行。分钟写在最前面。'
    goal:
      objects: { kind: cronjob, name: backup, where: { spec.schedule: { matches: '^30 +0?2 +\* +\* +\*$' } } }
    hints:
      - text:
          en: The comment in the file names the five fields. A `*` means “every”.
          zh-CN: 文件里的注释列出了五个字段：分、时、日、月、星期。`*` 表示“每”。
      - text:
          en: 'The minute comes first: `30 2 * * *`'
          zh-CN: 分钟写在最前面：`30 2 * * *`
    solution:
      apply: backup.yaml
      replace: [{ from: '*/1 * * * *', to: 30 2 * * * }]
    learned:
      en: The countdown now runs for hours. Times are in the controller manager’s zone, here UTC, unless you set `timeZone`.
      zh-CN: 现在倒计时变成了几个小时。除非设置 `timeZone`，时间都按控制器管理器的时区计算，这里是 UTC。

  - ask:
      en: 'You need a backup now. Run one from the same template: `kubectl create job now --from=cronjob/backup`'
      zh-CN: 现在就需要一次备份。用同一个模板运行一次：`kubectl create job now --from=cronjob/backup`
    hints:
      - when: { objects: { kind: job, name: now, where: { 'metadata.ownerReferences[kind=CronJob].name': { not: backup } } } }
        text:
          en: The Job `now` was not made from `backup`, so it does not test the backup’s template. Run `$ kubectl delete job now`, and create it with `--from`.
          zh-CN: Job `now` 不是从 `backup` 创建的，所以没有用到备份的模板。请先运行 `$ kubectl delete job now`，再用 `--from` 创建。
    wanted:
      en: A Job named `now`, made from the CronJob `backup`, that has succeeded.
      zh-CN: 从 CronJob `backup` 创建的 Job `now` 已成功。
    goal:
      objects: { kind: job, name: now, where: { 'metadata.ownerReferences[kind=CronJob].name': backup, status.succeeded: 1 } }
    solution:
      run: kubectl create job now --from=cronjob/backup
    nearMisses:
      - actions: { run: 'kubectl create job now --image=busybox:1.36 -- date' }
    learned:
      en: This is also the quickest way to test a CronJob.
      zh-CN: 这也是测试 CronJob 最快的办法。

  - ask:
      en: Go back to a backup every minute, and make each take much longer, such as 150 seconds instead of 5. Apply the file, and watch two of them come due.
      zh-CN: 把计划改回每分钟一次，并让每次备份慢得多，比如从 5 秒改成 150 秒。应用后，观察接下来的两次备份。
    wanted:
      en: A backup every minute that takes 150 seconds, with no concurrency policy yet.
      zh-CN: 每分钟备份一次，每次 150 秒，暂不设置并发策略。
    passing: true
    goal: &overlap
      - &everyMinute
        objects: { kind: cronjob, name: backup, where: { spec.schedule: { matches: '^\*(/1)?( +\*){4}$' } } }
      - objects: { kind: jobs, where: { status.active: 1 }, count: { min: 2 } }
    hints:
      - text:
          en: Change the `schedule`, and the `sleep` in the container’s command.
          zh-CN: 修改 `schedule`，以及容器命令里的 `sleep`。
      - when: { not: *everyMinute }
        text:
          en: '`backup` is not scheduled for every minute. That takes a `*` in all five fields.'
          zh-CN: '`backup` 的计划还不是每分钟一次。五个字段都写 `*` 才是每分钟。'
      - when: { not: { objects: { kind: cronjob, name: backup, where: { 'spec.jobTemplate.spec.template.spec.containers[0].command[*]': { contains: sleep 150 } } } } }
        text:
          en: The command of `backup` does not have `sleep 150`. A backup that ends within a minute never meets the next.
          zh-CN: '`backup` 的命令里还没有 `sleep 150`。备份在一分钟内结束，就不会遇上下一次。'
      - when: { objects: { kind: cronjob, name: backup, where: { spec.concurrencyPolicy: { not: Allow } } } }
        text:
          en: Leave out `concurrencyPolicy` for now, to see what happens by default.
          zh-CN: 先不要设置 `concurrencyPolicy`，看看默认情况下会怎样。
      - text:
          en: 'Write `schedule: "* * * * *"` and `sleep 150`.'
          zh-CN: '改成 `schedule: "* * * * *"` 和 `sleep 150`。'
    solution: &slow
      apply: backup.yaml
      replace: [{ from: 30 2 * * *, to: '* * * * *' }, { from: sleep 5, to: sleep 150 }]
    predict:
      - ask:
          en: You will schedule a backup every minute, and each takes 150 seconds. What happens when the next one is due and the first is still running?
          zh-CN: 接下来你要改成每分钟备份一次，而每次要花 150 秒。如果该开始第二次备份时，第一次还没结束，会怎样？
        options:
          - text:
              en: Both run at once
              zh-CN: 两次同时运行
            right: true
            because:
              en: Each run is a Job of its own, and by default the CronJob does not look at the others.
              zh-CN: 每次运行都是一个独立的 Job，CronJob 默认不管其他 Job 是否结束。
          - text:
              en: The next one is skipped
              zh-CN: 第二次被跳过
            because:
              en: A CronJob can do that, but you have to ask for it.
              zh-CN: CronJob 可以这样做，但需要你自己设置。
          - text:
              en: The next one waits its turn
              zh-CN: 第二个 Job 排队等待
            because:
              en: A CronJob is not a queue. By default each Job starts on time, whatever is still running.
              zh-CN: CronJob 不是队列。默认情况下，不管之前的 Job 是否还在运行，每个 Job 都按时启动。
        experiment: { actions: [*slow, { run: sleep 130 }], goal: *overlap }
    learned:
      en: The default `concurrencyPolicy` is Allow, so slow Jobs pile up.
      zh-CN: '`concurrencyPolicy` 默认是 Allow，所以耗时长的 Job 会越积越多。'

  - ask:
      en: Backups must not overlap, and a running one must be left to finish. Set the right policy, and apply it. `$ kubectl explain cronjob.spec.concurrencyPolicy` lists the choices.
      zh-CN: 同一时间只能运行一个备份任务，已经开始的也不能中断。设置合适的策略并应用。`$ kubectl explain cronjob.spec.concurrencyPolicy` 会列出可选的值。
    wanted:
      en: The `concurrencyPolicy` that skips a run while another is active.
      zh-CN: '`concurrencyPolicy` 设为“上一次没结束就跳过这一次”的那个值。'
    goal:
      objects: { kind: cronjob, name: backup, where: { spec.concurrencyPolicy: Forbid } }
    hints:
      - when: { objects: { kind: cronjob, name: backup, where: { spec.concurrencyPolicy: Replace } } }
        text:
          en: Replace deletes the running Job, so no backup would ever finish.
          zh-CN: Replace 会删掉正在运行的 Job，这样备份永远做不完。
      - text:
          en: 'Next to `schedule`, add `concurrencyPolicy: Forbid`.'
          zh-CN: '在 `schedule` 旁边加上 `concurrencyPolicy: Forbid`。'
    solution:
      apply: backup.yaml
      replace: [{ from: 'jobTemplate:', to: "concurrencyPolicy: Forbid\n  jobTemplate:" }]
    learned:
      en: With Forbid, no new Job starts while an old one is active. Replace would delete the old Job instead.
      zh-CN: 设为 Forbid 后，旧的 Job 没结束就不会启动新 Job。Replace 则会删掉旧的 Job。

debrief:
  en: A CronJob creates a Job from its template each time its schedule comes round. Its Jobs may overlap, unless `concurrencyPolicy` says otherwise.
  zh-CN: 每到计划的时间，CronJob 就按模板创建一个 Job。除非用 `concurrencyPolicy` 另行规定，这些 Job 可能同时运行。
ability:
  en: Run a Job on a schedule, and decide whether its runs may overlap.
  zh-CN: 定时运行 Job，并决定前后两次能否重叠。
docs: /docs/concepts/workloads/controllers/cron-jobs/
