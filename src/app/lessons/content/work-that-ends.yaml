id: work-that-ends
revision: 3
title:
  en: Running to completion
  zh-CN: 运行到完成的任务
about:
  en: A Job counts successes, and knows when to give up.
  zh-CN: Job 统计成功的次数，也知道什么时候该放弃。
cluster:
  nodes: 2
view: cluster

files:
  - name: letters.yaml
    text: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: letters
      spec:
        completions: 1
        parallelism: 1
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: writer
                image: busybox:1.36
                command: [sh, -c, 'sleep 5; echo a letter']
  - name: stamps.yaml
    text: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: stamps
      spec:
        backoffLimit: 6
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: stamper
                image: busybox:1.36
                command: [sh, -c, 'echo no stamps left; exit 1']

tasks:
  - ask:
      en: Each pod of the Job in `letters.yaml` writes one letter. Change it so that five are written, two at a time. Apply it, and watch until all are done.
      zh-CN: '`letters.yaml` 里有一个 Job，它的每个 Pod 写一封信。把它改成一共写五封、每次同时写两封。应用后一直观察，直到全部写完。'
    wanted:
      en: A Job `letters` with five succeeded pods, run two at a time from its start.
      zh-CN: 名为 `letters` 的 Job 从一开始就每次运行两个 Pod，共有五个 Pod 成功。
    goal:
      objects: { kind: job, name: letters, where: { spec.parallelism: 2, status.succeeded: 5, metadata.generation: 1 } }
    clues:
      objects: { kind: job, name: letters, where: { spec.parallelism: 2, status.succeeded: 5 } }
    hints:
      - when: { objects: { kind: job, name: letters, where: { spec.completions: 5, spec.parallelism: 2, metadata.generation: { min: 2 } } } }
        text:
          en: The numbers are right now, but the Job did not start with them. Run `$ kubectl delete job letters`, and apply the file again.
          zh-CN: 现在的值是对的，但这个 Job 启动时用的是别的值。请运行 `$ kubectl delete job letters`，再应用一次文件。
      - when:
          - objects: { kind: job, name: letters }
          - not: { objects: { kind: job, name: letters, where: { spec.completions: 5, spec.parallelism: 2 } } }
        text:
          en: This Job’s numbers are not the task’s, and its `completions` cannot be changed. To start again, run `$ kubectl delete job letters`.
          zh-CN: 这个 Job 的设置与任务要求的不符，而且 `completions` 不能修改。要重来，先运行 `$ kubectl delete job letters`。
      - text:
          en: One field counts the successes, and one the pods that run at once.
          zh-CN: 一个字段是需要成功的次数，另一个是同时运行的 Pod 数。
      - text:
          en: 'Write `completions: 5` and `parallelism: 2`.'
          zh-CN: '改成 `completions: 5` 和 `parallelism: 2`。'
    solution:
      apply: letters.yaml
      replace:
        - { from: 'completions: 1', to: 'completions: 5' }
        - { from: 'parallelism: 1', to: 'parallelism: 2' }
    nearMisses:
      - actions:
          - { apply: letters.yaml, replace: [{ from: 'completions: 1', to: 'completions: 5' }] }
          - run: kubectl wait job/letters --for=condition=Complete --timeout=300s
          - { apply: letters.yaml, replace: [{ from: 'parallelism: 1', to: 'parallelism: 2' }] }
    learned:
      en: In a Deployment, every container would have been restarted. A Job leaves a successful pod alone and starts the next, until it has five completions.
      zh-CN: 换成 Deployment，容器一结束就会被重启。Job 则让成功的 Pod 就此结束，再启动下一个，直到有五个 Pod 成功。

  - ask:
      en: The five pods are still listed, as Completed. Read the log of one of them.
      zh-CN: 那五个 Pod 仍在列表中，状态是 Completed。查看其中一个的日志。
    wanted:
      en: The log of one pod of `letters`, printed with `kubectl logs`.
      zh-CN: 用 `kubectl logs` 输出 `letters` 某个 Pod 的日志。
    goal:
      ran: { command: logs, output: { contains: a letter } }
    hints:
      - text:
          en: You can name one of the pods, or the Job.
          zh-CN: 可以指定其中一个 Pod，也可以指定这个 Job。
      - text:
          en: '`$ kubectl logs job/letters`'
          zh-CN: '`$ kubectl logs job/letters`'
    solution:
      run: kubectl logs job/letters
    learned:
      en: That is why they are kept. They use no CPU or memory, and are deleted with the Job, which is cleaned up automatically if it sets `ttlSecondsAfterFinished`.
      zh-CN: 保留这些 Pod，就是为了方便查看日志。它们不占 CPU 和内存，删除 Job 时会被一并删除；设了 `ttlSecondsAfterFinished` 的 Job 会被自动清理。

  - ask:
      en: Lower `backoffLimit` in `stamps.yaml` to 2, and apply it. Wait until the Job gives up.
      zh-CN: 把 `stamps.yaml` 里的 `backoffLimit` 降到 2，再应用。等到 Job 放弃为止。
    wanted:
      en: 'A Job `stamps` with `backoffLimit: 2` that has given up.'
      zh-CN: '带 `backoffLimit: 2` 的 Job `stamps` 已放弃重试。'
    goal:
      objects: { kind: job, name: stamps, where: { spec.backoffLimit: 2, 'status.conditions[type=Failed].reason': BackoffLimitExceeded } }
    hints:
      - when: { objects: { kind: job, name: stamps, where: { spec.backoffLimit: { not: 2 } } } }
        text:
          en: This Job’s `backoffLimit` is not 2. Run `$ kubectl delete job stamps`, and start again.
          zh-CN: 这个 Job 的 `backoffLimit` 不是 2。运行 `$ kubectl delete job stamps`，再重来。
      - text:
          en: 'Write `backoffLimit: 2`. The Job waits longer before each new try.'
          zh-CN: '改成 `backoffLimit: 2`。Job 每次重试前都会等得更久。'
    solution: &stamps
      apply: stamps.yaml
      replace: [{ from: 'backoffLimit: 6', to: 'backoffLimit: 2' }]
    predict:
      - ask:
          en: 'You will run a Job whose program always fails, with `restartPolicy: Never` and `backoffLimit: 2`. How many pods does it create in all?'
          zh-CN: '接下来你要运行一个 Job，其中的程序总是失败。这个 Job 设置了 `restartPolicy: Never` 和 `backoffLimit: 2`。它一共会创建几个 Pod？'
        options:
          - text:
              en: One, as it never restarts
              zh-CN: 一个，因为从不重启
            because:
              en: '`restartPolicy` tells the kubelet not to restart the container. The Job still tries again, with a new pod.'
              zh-CN: '`restartPolicy` 只是让 kubelet 不重启容器。Job 仍会用新的 Pod 重试。'
          - text:
              en: Two
              zh-CN: 两个
            because:
              en: The limit counts the retries, and the first attempt is not one.
              zh-CN: 这个数字限制的是重试次数，第一次尝试不算在内。
          - text:
              en: Three
              zh-CN: 三个
            right: true
            because:
              en: The first attempt, plus two retries, each in a pod of its own.
              zh-CN: 第一次尝试，加上两次重试，每次各用一个 Pod。
        experiment:
          actions: [*stamps, { run: sleep 180 }]
          goal:
            objects: { kind: pods, selector: job-name=stamps, count: 3 }
    learned:
      en: 'With `backoffLimit: 2`, three failed pods are enough: the Job is Failed, with the reason BackoffLimitExceeded. A Job that can never succeed should not try forever.'
      zh-CN: '`backoffLimit: 2` 时，三个 Pod 都失败后就不再重试：Job 变为 Failed，原因是 BackoffLimitExceeded。注定失败的 Job 不该永远试下去。'

debrief:
  en: A Job starts pods until `completions` of them have succeeded, at most `parallelism` at a time. It gives up after `backoffLimit` retries.
  zh-CN: Job 不断启动 Pod，直到成功次数达到 `completions`，同时运行的 Pod 不超过 `parallelism` 个。重试 `backoffLimit` 次仍然失败，Job 就会放弃。
ability:
  en: Run work to completion with a Job, with retries and in parallel.
  zh-CN: 用 Job 把任务跑完，并设置重试和并行。
docs: /docs/concepts/workloads/controllers/job/
