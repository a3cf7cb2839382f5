question:
  en: What do CrashLoopBackOff and ImagePullBackOff mean?
  zh-CN: CrashLoopBackOff 和 ImagePullBackOff 是什么意思？
wordings:
  en: [Why does my pod keep restarting?, Why does my container keep restarting?, How do I troubleshoot a pod that does not start?, Why can my image not be pulled?, How do I read the log of a crashed container?, What is ErrImagePull?]
  zh-CN: [Pod 一直重启怎么排查, 容器为什么一直重启, Pod 启动失败的常见原因, 镜像拉取失败怎么办, 怎么查看崩溃容器的日志, 容器一启动就退出]
answer:
  en: Both mean that a program could not be started or kept running, and that Kubernetes waits before it tries again. In ImagePullBackOff the image could not be downloaded, so read the events in `kubectl describe pod`. In CrashLoopBackOff the container keeps exiting, with waits that double from 10 seconds up to five minutes, so read its exit code and `kubectl logs`.
  zh-CN: 两者都表示程序没能跑起来，Kubernetes 要等一会儿再重试，等待时间从 10 秒起逐次翻倍，最长五分钟。ImagePullBackOff 是镜像拉取不下来，要用 `kubectl describe pod` 看事件。CrashLoopBackOff 是容器启动后反复退出，要看退出码和 `kubectl logs`。

cluster: { nodes: 1 }
files:
  - name: db.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: db
      spec:
        containers:
          - name: db
            image: postgres:17
            env:
              - name: POSTGRES_PASSWORD
                value: only-an-example
  - name: workers.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: worker
        annotations: {wheelhouse.dev/behavior: exit=$KNOB(code)@$KNOB(runs)m}
      spec:
        containers:
          - name: worker
            image: redis:7
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: steady
        annotations: {wheelhouse.dev/behavior: exit=1@15m}
      spec:
        containers:
          - name: steady
            image: redis:7

thumbnail: 3
stops:
  - name: { en: The image does not arrive, zh-CN: 镜像拉不下来 }
    text:
      en: You start a database, but mistype its version 17 as 177. [The download](#container-image) fails. Trying again at once would only burden the registry, so the kubelet [waits](#container-deadline). Such a wait is a **back-off**. The pod shows it as **ImagePullBackOff** after a failed download, and as **CrashLoopBackOff** after a crash.
      zh-CN: 你要启动一个数据库，却把版本 17 错写成了 177。[下载](#container-image)失败了。马上重试只会白白增加仓库的负担，所以 kubelet 要先[等一等](#container-deadline)。这种等待叫**退避**。下载失败后的退避显示为 **ImagePullBackOff**，崩溃后的则显示为 **CrashLoopBackOff**。
    keywords: [ImagePullBackOff, ErrImagePull, Back-off pulling image]
    do:
      - run: kubectl run db --image=postgres:177
      - run: sleep 150
    play: [pullFailed, wait_pullBackOff, pullFailedAgain]
    view: &pod { name: cluster, layers: [inside], nodeDetails: [] }
    subject: [containerImage]
    says:
      en: The image cannot be pulled, and the kubelet waits before each new attempt.
      zh-CN: 镜像拉取失败，kubelet 每次重试前都要等一段时间。
    goal:
      objects: { kind: pod, name: db, where: { 'status.containerStatuses[0].state.waiting.reason': { equals: ImagePullBackOff } } }

  - name: { en: Where is the reason?, zh-CN: 去哪里找原因 }
    text:
      en: The status does not say why. A wrong name, a missing login for a private registry and a broken network all look alike. There are two places to ask. The **events** are Kubernetes’ notes on what it tried, and the **log** is what the program printed. [This container](#sandbox-container) has never started, so only the events have [an answer](#chapter-output).
      zh-CN: 光看状态不知道原因：名字写错、缺少私有仓库的凭据、网络不通，看起来都一样。可以查两个地方：**事件**是 Kubernetes 的操作记录，**日志**是程序打印的内容。[这个容器](#sandbox-container)从未启动过，所以只有事件里才有[答案](#chapter-output)。
    keywords: [Failed to pull image, pull access denied, trying and failing to pull image]
    poll:
      question:
        en: Where do we find out why the pull failed?
        zh-CN: 拉取失败的原因要去哪里找？
      options:
        - { en: In the container’s log, zh-CN: 容器打印的日志里 }
        - { en: In the pod’s events, zh-CN: Pod 的事件里 }
        - { en: In a shell in the container, zh-CN: 进入容器用 shell 查 }
      right: 1
      whyNot:
        - en: The log holds what the program printed, and this program has never started.
          zh-CN: 日志是程序打印的内容，而这个程序从未启动过。
        - en: A shell needs a running container, and the container cannot start without its image.
          zh-CN: 要用 shell，容器得先运行起来，而没有镜像，容器就启动不了。
    label: { en: The events, zh-CN: 查事件 }
    do:
      - run: kubectl events --for pod/db --types=Warning
    view: &plain { name: cluster, layers: [inside], without: [lanes], nodeDetails: [] }
    output: true
    subject: [output]
    says:
      en: 'The events give the cause: postgres:177 was not found.'
      zh-CN: 事件给出了原因：找不到 postgres:177。
    goal:
      ran: { command: events, output: { contains: 'postgres:177: not found' } }
    choices:
      - label: { en: The log, zh-CN: 查日志 }
        do:
          - run: kubectl logs db
        subject: [output]
        says:
          en: There is no log, because no program has run yet.
          zh-CN: 程序还没运行过，自然没有日志。
        goal:
          ran: { command: logs, output: { contains: waiting to start } }

  - name: { en: The program keeps exiting, zh-CN: 程序一启动就退出 }
    text:
      en: We correct the version, and the image arrives. Now [the container](#sandbox-container) starts, but ends at once with **exit code** 1, which the pod shows as Error. The kubelet restarts it immediately the first time, and then after 10, 20 and 40 seconds. CrashLoopBackOff is the name of [this growing wait](#container-deadline), and not of the fault.
      zh-CN: 改正版本号后，镜像拉取成功了。这回[容器](#sandbox-container)能启动，却立刻结束，**退出码**是 1，所以 Pod 显示 Error。kubelet 第一次会马上重启它，之后依次等 10 秒、20 秒、40 秒。CrashLoopBackOff 指的是[这段越来越长的等待](#container-deadline)，而不是故障本身。
    keywords: [CrashLoopBackOff, Back-off restarting failed container, exit code 1]
    do:
      - run: kubectl set image pod/db db=postgres:17
    play: [crash, wait_crashBackOff, crashAgain]
    view: *pod
    subject: [deadline]
    says:
      en: The container keeps exiting, and each wait is twice as long as the last.
      zh-CN: 容器反复退出，每次等待的时间都比上一次长一倍。
    goal:
      objects: { kind: pod, name: db, where: { 'status.containerStatuses[0].restartCount': { min: 2 }, 'status.containerStatuses[0].lastState.terminated.exitCode': 1 } }

  - name: { en: Ask the program, zh-CN: 看看程序怎么说 }
    text:
      en: This time a program has run, so we read [its log](#chapter-output). The database refuses to start without a password, and no restart will cure that. If a log shows no error, read the events. The container may have failed its **liveness probe**, a regular test of whether it must be restarted.
      zh-CN: 这次程序运行过了，可以看[日志](#chapter-output)：没有设置密码，数据库拒绝启动，重启多少次也没用。要是日志里没有报错，就去看事件。容器可能是没通过**存活探针**，即判断它是否需要重启的定期检查。
    aside:
      en: 'If the next attempt has already begun, `kubectl logs --previous` reads the one that failed. A container that went over its memory limit leaves no error in its log either: `kubectl describe pod` shows it as OOMKilled.'
      zh-CN: 如果下一次尝试已经开始，用 `kubectl logs --previous` 可以看到失败的那一次。容器因超出内存限制值被杀死时，日志里同样没有报错，`kubectl describe pod` 会显示 OOMKilled。
    keywords: [kubectl logs --previous, Last State]
    do:
      - run: kubectl logs db
    until: stream
    view: *plain
    output: true
    subject: [output]
    says:
      en: 'The log gives the cause: the variable POSTGRES_PASSWORD is missing.'
      zh-CN: 日志给出了原因：缺少环境变量 POSTGRES_PASSWORD。
    goal:
      ran: { command: logs, output: { contains: POSTGRES_PASSWORD } }

  - name: { en: End the loop, zh-CN: 结束循环 }
    deeper: true
    text:
      en: The kubelet never gives up, so waiting helps if the cause passes by itself, such as another server that is still starting. Our cause is in the pod’s own settings, and every restart repeats it. [The container](#sandbox-container) stays up only if we create the pod again with the missing variable. A real password belongs in a Secret.
      zh-CN: kubelet 永远不会放弃，所以如果原因会自行消失，比如依赖的服务还没启动完，等一等就好了。可这里的问题出在 Pod 自己的配置上，重启多少次都一样。只有补上环境变量、重建 Pod，[容器](#sandbox-container)才能稳定运行。真实的密码应该放在 Secret 里。
    label: { en: Set the password, zh-CN: 设置密码 }
    do:
      - run: kubectl delete pod db
      - apply: db.yaml
      - run: kubectl set env pod/db --list
    since: 2
    play: [start]
    view: { name: cluster, layers: [inside], without: [lanes], nodeDetails: [] }
    subject: [container]
    lines: |
      env:
        - name: POSTGRES_PASSWORD
          value: only-an-example
    output: true
    says:
      en: With the cause removed, the database starts and keeps running.
      zh-CN: 原因消除后，数据库顺利启动，不再退出。
    goal:
      objects: { kind: pod, name: db, where: { 'status.conditions[type=Ready].status': 'True', 'status.containerStatuses[0].restartCount': 0 } }
    choices:
      - label: { en: Wait six minutes, zh-CN: 再等六分钟 }
        do:
          - run: sleep 360
        subject: [deadline]
        says:
          en: It still fails, and the back-off has reached its maximum of 300 seconds.
          zh-CN: 容器依然失败，退避时间已达到最长的 300 秒。
        goal:
          objects: { kind: pod, name: db, where: { 'status.containerStatuses[0].state.waiting.message': { contains: back-off 5m0s } } }

  - name: { en: How long is a loop?, zh-CN: 怎样才算循环 }
    deeper: true
    text:
      en: The kubelet goes by how soon a container exits, and not by why. It forgets earlier exits once a run has lasted ten minutes. So [steady](pods/default/steady), which exits every 15 minutes, never waits. We compare [worker](pods/default/worker) with it for [about 40 minutes](#lanes).
      zh-CN: kubelet 只看容器多快退出，不管它为什么退出。只要有一次连续运行了十分钟，之前的退出就一笔勾销。所以每 15 分钟退出一次的 [steady](pods/default/steady) 从不用等。我们拿 [worker](pods/default/worker) 和它对比，观察[大约 40 分钟](#lanes)。
    knobs:
      - { name: runs, label: { en: worker exits after, zh-CN: worker 运行多久后退出 }, min: 1, max: 13, step: 2, unit: ' min', start: 3 }
      - { name: code, label: { en: Exit code, zh-CN: 退出码 }, options: [0, 1], start: 1 }
    do:
      - run: kubectl delete pod db
      - apply: workers.yaml
      - run: sleep 2340
    since: 2
    play: [crash]
    view: { name: cluster, without: [inside] }
    subject: [pods/default/worker]
    says:
      en: A program that fails every three minutes waits longer each time, up to five minutes.
      zh-CN: 程序每三分钟失败一次，等待时间就越来越长，最长五分钟。
    goal:
      - objects: { kind: pod, name: worker, where: { 'status.containerStatuses[0].restartCount': { min: 5 } } }
      - objects: { kind: pod, name: steady, where: { 'status.containerStatuses[0].restartCount': 2 } }
    measures:
      exits: { count: exited, of: worker }
      waits: { count: backOff, of: worker }
    results:
      - seen: { waits: 0 }
        says: { en: 'worker exited $SEEN(exits|time|times), and was always restarted at once.', zh-CN: worker 退出了 $SEEN(exits) 次，每次都立即重启。 }
      - says: { en: 'worker exited $SEEN(exits|time|times), and had to wait $SEEN(waits|time|times).', zh-CN: worker 退出了 $SEEN(exits) 次，其中 $SEEN(waits) 次要先退避。 }
    turn:
      ask: { en: let worker keep exiting without any back-off., zh-CN: 让 worker 照样反复退出，却一次也不退避。 }
      seen: { waits: 0, exits: { min: 2 } }
      parts:
        waits: { en: 'no back-off, now $SEEN(waits)', zh-CN: '不退避，现在 $SEEN(waits) 次' }
        exits: { en: 'keeps exiting', zh-CN: '反复退出' }
      solution: { runs: 11 }

table:
  - [{ en: Status, zh-CN: 状态 }, { en: Look at, zh-CN: 查什么 }, { en: Common causes, zh-CN: 常见原因 }]
  - [ImagePullBackOff, { en: Events, zh-CN: 事件 }, { en: 'Name, login, network', zh-CN: 镜像名、凭据、网络 }]
  - [CrashLoopBackOff, { en: 'Log, exit code', zh-CN: 日志、退出码 }, { en: 'Settings, memory, probes', zh-CN: 配置、内存、探针 }]

quiz:
  stop: 3
  ask:
    en: A Deployment’s pod is in CrashLoopBackOff. Its log says only “Report sent”, and its exit code is 0. What is wrong?
    zh-CN: 某个 Deployment 的 Pod 处于 CrashLoopBackOff，日志只有一句“报表已发送”，退出码是 0。问题出在哪里？
  options:
    - text: { en: The image could not be pulled, zh-CN: 镜像拉取失败 }
      because:
        en: The program has run, so the image is there.
        zh-CN: 程序运行过，说明镜像已经有了。
    - text: { en: It ran out of memory, zh-CN: 内存不够用 }
      because:
        en: That would show OOMKilled and exit code 137.
        zh-CN: 那样会显示 OOMKilled，退出码是 137。
    - text: { en: The program simply finishes, zh-CN: 程序做完就退出了 }
      right: true
      because:
        en: A Deployment’s containers are restarted after any exit. So a Deployment is wrong for work that ends.
        zh-CN: Deployment 的容器不管怎样退出都会被重启。所以会结束的任务不适合用 Deployment。
lesson: detective
docs: /docs/tasks/debug/debug-application/debug-pods/
