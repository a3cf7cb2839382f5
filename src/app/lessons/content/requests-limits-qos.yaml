id: requests-limits-qos
revision: 2
title:
  en: Requests, limits and QoS
  zh-CN: 资源请求、资源限制与 QoS
about:
  en: A request reserves, a limit caps, and together they set a pod’s class.
  zh-CN: 资源请求用来预留，资源限制用来封顶，两者共同决定 Pod 的 QoS 类。
cluster:
  nodes: 1
view: node
nodeDetails: [cgroups]
hostProcesses: false

files:
  - name: classes.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: no-numbers
      spec:
        containers:
          - name: app
            image: nginx:1.27
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: request-only
      spec:
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: { cpu: 100m, memory: 64Mi }
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: equal
      spec:
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: { cpu: 100m, memory: 64Mi }
              limits: { cpu: 100m, memory: 64Mi }
  - name: busy.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: busy
      spec:
        containers:
          - name: app
            image: polinux/stress
            command: [stress, --cpu, '2']
            resources:
              requests: { cpu: 100m }
              limits: {}
  - name: hungry.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: hungry
      spec:
        selector:
          matchLabels:
            app: hungry
        template:
          metadata:
            labels:
              app: hungry
          spec:
            containers:
              - name: app
                image: polinux/stress
                command: [stress, --vm, '1', --vm-bytes, 200M, --vm-hang, '0']
                resources:
                  limits: { memory: 100Mi }

tasks:
  - ask:
      en: '`classes.yaml` has three pods that differ only in their resources. Apply it. Then describe the pod `request-only`, and enter its quality of service (QoS) class.'
      zh-CN: '`classes.yaml` 里的三个 Pod 只有 `resources` 不同。应用这个文件，再用 `describe` 查看 Pod `request-only`，填入它的服务质量（QoS）类。'
    hints:
      - when: { answer: { is: [Guaranteed, BestEffort] } }
        text:
          en: That is the class of one of the other two pods.
          zh-CN: 这是另外两个 Pod 之一的 QoS 类。
      - text:
          en: Look for the line `QoS Class` in `$ kubectl describe pod request-only`
          zh-CN: 在 `$ kubectl describe pod request-only` 的输出里找 `QoS Class` 这一行。
    wanted:
      en: Three running pods, and the QoS class of `request-only` in the answer box.
      zh-CN: 三个 Pod 运行后，在答案框里填入 `request-only` 的 QoS 类。
    steps:
      - text:
          en: Apply `classes.yaml`
          zh-CN: 应用 `classes.yaml`
        entries: [1]
      - text:
          en: Enter the QoS class
          zh-CN: 填入 QoS 类
        entries: [2]
    goal:
      - objects: { kind: pods, where: { status.phase: Running }, count: { min: 3 } }
      - answer: { is: Burstable }
    solution:
      - apply: classes.yaml
      - run: kubectl describe pod request-only
    learned:
      en: No numbers is BestEffort. Guaranteed needs requests equal to limits for both CPU and memory, in every container. The rest is Burstable.
      zh-CN: 请求值和限制值都不写是 BestEffort；每个容器的 CPU 和内存都设了限制值，且请求值与之相等，才是 Guaranteed；其余都是 Burstable。

  - ask:
      en: Suppose that the node runs short of memory, and each pod uses less than 64Mi. Which does the kubelet evict first?
      zh-CN: 假设节点内存不足，而每个 Pod 的用量都不到 64Mi。kubelet 会先驱逐哪一个？
    options:
      - text: '`equal`'
        at: pods/default/equal
        because:
          en: A Guaranteed pod cannot use more than it requested, so it is among the last.
          zh-CN: Guaranteed 类 Pod 的用量不可能超过请求值，所以排在最后。
      - text: '`request-only`'
        at: pods/default/request-only
        because:
          en: It is still within its request. Pods above their requests go first.
          zh-CN: 它的用量还没有超出请求值。先被驱逐的是用量超出请求值的 Pod。
      - text: '`no-numbers`'
        at: pods/default/no-numbers
        because:
          en: It requested nothing, so all that it uses is above its request.
          zh-CN: 它没写资源请求，所以用到的每一点内存都超出了请求值。
        right: true
    experiment:
      actions:
        - apply: busy.yaml
          text: |
            apiVersion: v1
            kind: Pod
            metadata: { name: hog, annotations: { wheelhouse.dev/behavior: memory=+100Mi/s } }
            spec: { priorityClassName: system-node-critical, containers: [{ name: app, image: 'nginx:1.27' }] }
        - run: sleep 90
      goal:
        output:
          of: kubectl get events --field-selector reason=Evicted --sort-by=.firstTimestamp -o name
          matches: ^event/no-numbers\.

  - ask:
      en: '`busy.yaml` tries to use two whole CPUs. Give it a CPU limit of `500m`, half a CPU, and apply it. Wait until `kubectl top pod busy` shows what it gets: at first it says NotFound, because the pod has not been measured yet.'
      zh-CN: '`busy.yaml` 会试图用满两个 CPU。把它的 CPU 限制设为 `500m`（半个 CPU）并应用，等 `kubectl top pod busy` 显示出实际用量。刚开始还没有采集到数据，命令会报 NotFound。'
    hints:
      - text:
          en: '`limits` is written like `requests` above it: `limits: { cpu: 500m }`'
          zh-CN: '`limits` 的写法和上一行的 `requests` 一样：`limits: { cpu: 500m }`'
      - when: { objects: { kind: pod, name: busy, where: { 'spec.containers[0].resources.limits.cpu': { not: 500m } } } }
        text:
          en: The pod `busy` has no CPU limit of `500m`, and Apply cannot change the limits of an existing pod. Type `$ kubectl delete pod busy`, and apply the file again.
          zh-CN: Pod `busy` 的 CPU 限制不是 `500m`，而应用文件改不了已有 Pod 的资源限制。先输入 `$ kubectl delete pod busy`，再应用一次。
    wanted:
      en: A running pod `busy` with a CPU limit of `500m`, until it has been measured.
      zh-CN: 运行 CPU 限制值为 `500m` 的 Pod `busy`，直到测出它的用量。
    clues:
      objects: { kind: pod, name: busy, where: { 'spec.containers[0].resources.limits.cpu': { quantity: 500m } } }
    goal:
      output:
        of: kubectl top pod busy --no-headers
        matches: '\s(49\d|50\d)m\s'
    solution:
      apply: busy.yaml
      replace: [{ from: 'limits: {}', to: 'limits: { cpu: 500m }' }]
    learned:
      en: It gets more than its request, because the node has CPU to spare, but no more than its limit. The kernel slows the process down.
      zh-CN: 节点有空闲的 CPU，所以容器的用量可以超过请求值，但不会超过限制值：内核会让进程慢下来。

  - ask:
      en: '`hungry.yaml` needs 200 MB of memory, under a limit of 100Mi. Apply it, and watch its container.'
      zh-CN: '`hungry.yaml` 需要 200 MB 内存，而内存限制是 100Mi。应用这个文件，观察容器的状态。'
    predict:
      - ask:
          en: You are about to start a program that needs 200 MB of memory, under a limit of 100Mi. The node has gigabytes free. What will happen to it?
          zh-CN: 接下来你要启动一个需要 200 MB 内存的程序，内存限制却是 100Mi。节点还有好几个 GB 的空闲内存。这个程序会怎样？
        options:
          - text:
              en: It runs, but more slowly
              zh-CN: 照常运行，只是变慢
            because:
              en: That is how a CPU limit works. A process can wait for CPU time, but it cannot do without memory that it uses.
              zh-CN: CPU 限制才是这样。CPU 不够可以等，内存不够却没法等。
          - text:
              en: It is killed and restarted
              zh-CN: 被杀死，然后重启
            right: true
            because:
              en: The limit applies to the container alone, however much the node has free.
              zh-CN: 资源限制只针对这个容器，与节点还剩多少内存无关。
          - text:
              en: It borrows the node’s free memory
              zh-CN: 借用节点的空闲内存
            because:
              en: A container may exceed its request while the node has room, but never its limit.
              zh-CN: 节点有富余时，容器可以超出请求值，但绝不能超出限制值。
        experiment:
          actions:
            apply: hungry.yaml
          goal:
            objects: { kind: pods, selector: app=hungry, where: { 'status.containerStatuses[*].lastState.terminated.reason': OOMKilled } }
    wanted:
      en: '`hungry` running with its limit of 100Mi, until it reaches that.'
      zh-CN: '`hungry` 以 100Mi 的内存限制运行，直到用量达到限制值。'
    goal:
      objects:
        kind: pods
        selector: app=hungry
        where:
          status.containerStatuses[*].lastState.terminated.reason: OOMKilled
    solution:
      apply: hungry.yaml
    learned:
      en: At a memory limit, the kernel kills the process if it cannot free enough. The status says OOMKilled, and the kubelet restarts the container.
      zh-CN: 达到内存限制后，如果回收不出足够的内存，内核就会杀死进程。状态显示 OOMKilled，随后 kubelet 重启容器。

  - ask:
      en: Give `hungry` enough memory to keep running.
      zh-CN: 给 `hungry` 足够的内存，让它能一直运行。
    hints:
      - text:
          en: The limit must be above what the program needs, with some room to spare.
          zh-CN: 限制值要高于程序所需的内存，还得留些余量。
      - text:
          en: Raise the limit in `hungry.yaml` to `300Mi`, and apply it again.
          zh-CN: 把 `hungry.yaml` 里的内存限制提高到 `300Mi`，再应用一次。
    wanted:
      en: A ready pod of `hungry`, with a memory limit that covers what it needs.
      zh-CN: '`hungry` 的 Pod 已就绪，且内存限制值足够大。'
    goal:
      - objects:
          kind: pods
          selector: app=hungry
          where:
            status.conditions[type=Ready].status: 'True'
            status.containerStatuses[*].restartCount: 0
            spec.containers[*].resources.limits.memory: { matches: '^([2-9]\d\d|\d{4,})Mi?$|Gi?$' }
          every: true
    solution:
      apply: hungry.yaml
      replace:
        - from: 100Mi
          to: 300Mi
    nearMisses:
      - actions:
          - apply: hungry.yaml
            replace: [{ from: 100Mi, to: 200M }]
    learned:
      en: A limit without a request also sets the request. Unless you have added a request, the scheduler now reserves that much memory on the node.
      zh-CN: 只写 `limits` 不写 `requests` 时，请求值就等于限制值。所以，只要你没有另写请求值，调度器现在就会在节点上预留这么多内存。

debrief:
  en: A request reserves room on a node, and pods that use more than they requested are evicted first. At its CPU limit a container is slowed down, and at its memory limit it is killed.
  zh-CN: 资源请求在节点上预留资源，用量超出请求值的 Pod 会先被驱逐。容器达到 CPU 限制会被限流，达到内存限制则会被杀死。
ability:
  en: Set requests and limits, and say what happens at each.
  zh-CN: 设置资源请求和资源限制，并说出用量超出后会怎样。
docs: /docs/concepts/configuration/manage-resources-containers/
