question:
  en: Which phases does a pod go through?
  zh-CN: Pod 的生命周期有哪些阶段？
wordings:
  en: [What is the lifecycle of a pod?, Which restart policies are there?, Which states can a pod be in?, How does a pod’s phase differ from its status?, Why does my finished container start again?]
  zh-CN: [Pod 有哪几种状态, Pod 的重启策略有哪些, 简述 Pod 的生命周期, 容器正常退出后为什么又被重启, Pod 的 Unknown 状态是什么]
answer:
  en: 'It waits, then runs, and in the end has either succeeded or failed. These phases are Pending, Running, Succeeded and Failed; a fifth, Unknown, was meant for a pod whose node cannot be reached. Whether a container’s exit ends the pod depends on `restartPolicy`: `Always`, the default, restarts it after any exit, `OnFailure` only after an error, and `Never` not at all.'
  zh-CN: 先等待，再运行，最后要么成功，要么失败。这些阶段分别叫 Pending、Running、Succeeded 和 Failed；第五个阶段 Unknown 原本用于节点失联的情况。容器退出后 Pod 是否结束，取决于重启策略 `restartPolicy`：默认的 `Always` 总是重启，`OnFailure` 只在出错时重启，`Never` 从不重启。

cluster: { nodes: 1 }
files:
  - name: always.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: always
      spec:
        restartPolicy: Always
        containers: [{name: app, image: 'redis:7'}]
  - name: others.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: on-failure
      spec:
        restartPolicy: OnFailure
        containers: [{name: app, image: 'redis:7'}]
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: never
      spec:
        restartPolicy: Never
        containers: [{name: app, image: 'redis:7'}]
  - name: task.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: task
      spec:
        restartPolicy: $KNOB(policy)
        containers:
          - name: app
            image: busybox:1.36
            command: [sh, -c, 'sleep $KNOB(runs); exit $KNOB(code)']

thumbnail: 3
stops:
  - name: { en: Pending, zh-CN: Pending：等待启动 }
    text:
      en: A parcel’s tracking page says in one word how far it has come. For a pod, that word is its **phase**. Watch a new one. Its [phase](#pod-phase) is **Pending** while it waits for a node, and while that node prepares it and downloads its image. This pod already has a node and an address, but [its container](#sandbox-container) has not started.
      zh-CN: 快递走到了哪一步，查询页面用一个词就能说清。对 Pod 来说，这个词叫**阶段**。我们创建一个 Pod，全程观察它的变化。等待分配节点时，以及节点做准备、下载镜像时，[阶段](#pod-phase)都是 **Pending**。这个 Pod 已经有了节点和地址，但[容器](#sandbox-container)还没有启动。
    keywords: [ContainerCreating]
    do:
      - apply: always.yaml
    until: network
    play: [schedule, bind, sandbox, network]
    view: { name: cluster, layers: [inside], without: [lanes] }
    subject: [podPhase]
    says:
      en: The pod has a node, but it is Pending until its container starts.
      zh-CN: Pod 已经有了节点，但在容器启动之前，阶段仍是 Pending。
    goal:
      objects: { kind: pods, count: 1, where: { status.phase: Pending, spec.nodeName: node-1 } }

  - name: { en: Running, zh-CN: Running：运行中 }
    text:
      en: The image arrives, and the **kubelet**, the agent that runs this node’s pods, starts [the container](#sandbox-container). [The phase](#pod-phase) becomes **Running**. It means that all containers were created, and at least one runs or is restarting. Whether the pod can take requests is reported separately, as the condition Ready.
      zh-CN: 镜像下载完毕，负责在本节点运行 Pod 的 **kubelet** 启动了[容器](#sandbox-container)，[阶段](#pod-phase)变成 **Running**。这只说明容器都已创建，且至少有一个在运行或重启。至于 Pod 能不能处理请求，要另看它是否就绪（Ready）。
    play: [pull, start]
    view: &opened { name: cluster, layers: [inside] }
    subject: [podPhase]
    says:
      en: The container has started, so the pod is Running.
      zh-CN: 容器启动了，Pod 进入 Running。
    goal:
      objects: { kind: pods, count: 1, where: { status.phase: Running } }

  - name: { en: 'One exit, three policies', zh-CN: 同样的退出，三种策略 }
    text:
      en: 'A server should come back when it ends, but a finished task should not. The **restart policy** tells the kubelet which it is, and we add two pods so that there is one for each policy. We end the program in all three. Where it is not restarted, its **exit code** decides [the final phase](#chapter-output): Succeeded for 0, and Failed for any other.'
      zh-CN: 常驻服务退出了应该再启动，做完的任务却不该重来。kubelet 靠**重启策略**来区分。我们再加两个 Pod，凑齐三种策略，然后让三个程序同时结束。如果不再重启，就由程序的**退出码**决定[最终的阶段](#chapter-output)：0 是 Succeeded，其他值都是 Failed。
    keywords: [restartPolicy, Always, OnFailure, Never, Completed, Succeeded, Failed]
    poll:
      question:
        en: This pod’s program ends without an error. What happens by default?
        zh-CN: 这个 Pod 里的程序正常退出了。默认情况下会怎样？
      options:
        - { en: The pod has finished for good, zh-CN: Pod 就此结束，不再运行 }
        - { en: It is started again, zh-CN: 程序被再次启动 }
        - { en: The pod is deleted, zh-CN: Pod 被删除 }
      right: 1
      whyNot:
        - en: The default restart policy is meant for servers, so it restarts a program even if it ended without an error.
          zh-CN: 默认的重启策略是为常驻服务准备的，即使程序正常退出，也会再次启动它。
        - en: The end of a program does not delete its pod. Even a pod that has finished stays in the list.
          zh-CN: 程序退出不会导致 Pod 被删除。即使是已经结束的 Pod，也还留在列表里。
    label: { en: A clean exit, zh-CN: 正常退出 }
    do:
      - apply: others.yaml
      - run: ssh node-1 pkill redis-server
      - &phases
        run: kubectl get pods -o custom-columns=POLICY:.spec.restartPolicy,PHASE:.status.phase
    since: 2
    play: [exit, restart, complete]
    view: { name: cluster, without: [lanes] }
    subject: [pods/default/always]
    lines: 'restartPolicy: OnFailure'
    output: true
    says:
      en: After exit code 0, only Always restarts. The other two pods have Succeeded.
      zh-CN: 退出码为 0 时只有 Always 会重启，另外两个 Pod 进入 Succeeded。
    goal:
      - objects: { kind: pod, name: always, where: { status.phase: Running, 'status.containerStatuses[0].restartCount': 1 } }
      - objects: { kind: pods, count: 2, where: { status.phase: Succeeded } }
    choices:
      - label: { en: A crash, zh-CN: 异常退出 }
        do:
          - apply: others.yaml
          - run: ssh node-1 pkill -9 redis-server
          - *phases
        since: 2
        play: [crashFinal, restart]
        subject: [pods/default/never]
        lines: 'restartPolicy: OnFailure'
        says:
          en: After exit code 137, Always and OnFailure restart. The pod with Never has Failed.
          zh-CN: 退出码为 137 时，Always 和 OnFailure 都会重启，策略为 Never 的 Pod 进入 Failed。
        goal:
          - objects: { kind: pods, count: 2, where: { status.phase: Running, 'status.containerStatuses[0].restartCount': 1 } }
          - objects: { kind: pod, name: never, where: { status.phase: Failed, 'status.containerStatuses[0].state.terminated.exitCode': 137 } }

  - name: { en: A status is not a phase, zh-CN: STATUS 不等于阶段 }
    text:
      en: '`kubectl get pods` prints a **status**, such as Completed, Error or CrashLoopBackOff. These words describe the containers, and are not phases. We start a pod whose [container](#sandbox-container) fails every time. Its status reports the failure, but [its phase](#pod-phase) stays Running, because under the default policy, `Always`, it will be restarted again.'
      zh-CN: '`kubectl get pods` 的 **STATUS** 一栏会出现 Completed、Error、CrashLoopBackOff 等字样，它们描述的是容器的情况，并不是阶段。我们启动一个 Pod，其[容器](#sandbox-container)总是失败。STATUS 报告了错误，[阶段](#pod-phase)却一直是 Running，因为在默认的 `Always` 策略下，总还有下一次重启。'
    do:
      - run: kubectl delete pod always on-failure never
      - run: kubectl run broken --image=busybox:1.36 -- false
    since: 2
    play: [start, crash]
    view: *opened
    subject: [podPhase]
    says:
      en: The container keeps failing, and yet the pod’s phase is Running.
      zh-CN: 容器不停地失败，Pod 的阶段却仍然是 Running。
    goal:
      objects: { kind: pod, name: broken, where: { status.phase: Running, 'status.conditions[type=Ready].status': 'False', 'status.containerStatuses[0].restartCount': { min: 2 } } }

  - name: { en: And Unknown?, zh-CN: Unknown 呢？ }
    text:
      en: It is the kubelet that reports the phase, so what if it falls silent? We start `always` again, and power off its node. The documentation lists **Unknown** for this case, but Kubernetes no longer sets it. [The pod](pods/default/always) keeps [its last reported phase](#chapter-output), and at first only stops being Ready.
      zh-CN: 阶段是 kubelet 上报的，如果 kubelet 失联了呢？我们重新创建 `always`，再给所在节点断电。官方文档仍为这种情况列出了 **Unknown**，但 Kubernetes 早已不再设置这个阶段。[这个 Pod](pods/default/always) 保留着[最后上报的阶段](#chapter-output)，起初只是不再就绪。
    keywords: [Unknown]
    do:
      - run: kubectl delete pod broken
      - apply: always.yaml
      - fault: { type: nodeStop, node: node-1 }
      - run: kubectl get pod always -o 'custom-columns=PHASE:.status.phase,READY:.status.conditions[?(@.type=="Ready")].status'
    since: 3
    play: [nodeLost]
    view: *opened
    output: true
    subject: [output]
    says:
      en: The node is off, but the pod’s phase is still the last one reported, Running.
      zh-CN: 节点已经断电，Pod 的阶段仍是最后上报的 Running。
    goal:
      objects: { kind: pod, name: always, where: { status.phase: Running, 'status.conditions[type=Ready].status': 'False' } }

  - name: { en: Choose the ending, zh-CN: 自己决定结局 }
    text:
      en: Succeeded and Failed are final, so a pod reaches them only if nothing will be restarted. With the node back, we run [a short task](pods/default/task). Decide how it ends, and watch [its phase](#pod-phase).
      zh-CN: Succeeded 和 Failed 都是终点，只有不会再重启任何容器时，Pod 才会进入这两个阶段。节点恢复后，我们运行[一个简短的任务](pods/default/task)。由你决定它怎样结束，再看看[阶段](#pod-phase)。
    knobs:
      - { name: policy, label: { en: Restart policy, zh-CN: 重启策略 }, options: [Always, OnFailure, Never], start: OnFailure }
      - { name: code, label: { en: Exit code, zh-CN: 退出码 }, min: 0, max: 3, start: 0 }
      - { name: runs, label: { en: The program exits after, zh-CN: 程序运行多久后退出 }, min: 5, max: 15, step: 5, unit: s, start: 5 }
    do:
      - fault: { type: nodeStart, node: node-1 }
      - run: kubectl delete pod always --ignore-not-found
      - apply: task.yaml
    since: 3
    play: [start, exit, crash, complete]
    cause: none
    view: { name: cluster, layers: [inside], without: [lanes] }
    subject: [podPhase]
    lines: |
      restartPolicy: $KNOB(policy)
      command: [sh, -c, 'sleep $KNOB(runs); exit $KNOB(code)']
    says:
      en: Under OnFailure, exit code 0 ends the pod as Succeeded.
      zh-CN: 策略为 OnFailure 时，退出码 0 让 Pod 以 Succeeded 结束。
    goal:
      objects: { kind: pod, name: task, where: { status.phase: Succeeded } }
    measures:
      phase: { output: 'kubectl get pod task -o jsonpath={.status.phase}' }
      exits: { count: exited }
    results:
      - seen: { phase: Running }
        says: { en: 'It has exited $SEEN(exits|time|times), and the phase is still Running.', zh-CN: 程序已经退出了 $SEEN(exits) 次，阶段仍是 Running。 }
      - says: { en: 'It exited once, with $KNOB(code), and the pod has $SEEN(phase).', zh-CN: 程序以退出码 $KNOB(code) 结束后没有重启，Pod 进入 $SEEN(phase)。 }
    turn:
      ask: { en: make the pod reach the phase Failed., zh-CN: 让 Pod 进入 Failed 阶段。 }
      seen: { phase: Failed }
      parts:
        phase: { en: 'the phase Failed, now $SEEN(phase)', zh-CN: '进入 Failed，现在是 $SEEN(phase)' }
      solution: { policy: Never, code: 1 }

table:
  - [{ en: Policy, zh-CN: 策略 }, { en: Exit code 0, zh-CN: 退出码 0 }, { en: Other codes, zh-CN: 其他退出码 }, { en: Used by, zh-CN: 用于 }]
  - [Always, { en: Restart, zh-CN: 重启 }, { en: Restart, zh-CN: 重启 }, Deployment]
  - [OnFailure, Succeeded, { en: Restart, zh-CN: 重启 }, Job]
  - [Never, Succeeded, Failed, Job]

quiz:
  stop: 6
  ask:
    en: A backup pod has the policy `OnFailure`. Its program exits with 1 twice, and then with 0. Which phases follow Pending?
    zh-CN: 一个备份 Pod 的策略是 `OnFailure`，程序前两次退出码是 1，第三次是 0。这个 Pod 在 Pending 之后经历了哪些阶段？
  options:
    - text: Running, Failed, Running, Succeeded
      because:
        en: Failed is final. A pod never leaves it.
        zh-CN: Failed 是最终阶段，进入之后不会再变。
    - text: Running, Failed
      because:
        en: That would happen under Never.
        zh-CN: 策略是 Never 时才会这样。
    - text: Running, Succeeded
      right: true
      because:
        en: The pod stays Running through the restarts, and the last exit ends it.
        zh-CN: 重启期间 Pod 一直是 Running，直到程序最后正常退出才结束。
lesson: work-that-ends
docs: /docs/concepts/workloads/pods/pod-lifecycle/
