cases:
  - cluster:
      nodes: [{ name: node-1, memory: 8Gi }, { name: node-2, memory: 8Gi }]
    files:
      - name: idle.yaml
        text: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: ant
          spec:
            containers:
              - name: app
                image: nginx:1.27
                resources:
                  requests: {memory: 6Gi}
    setup:
      - apply: idle.yaml
      - apply: idle.yaml
        replace: [{ from: 'name: ant', to: 'name: bee' }]
    situation:
      en: Two nodes have almost 8 GiB of memory each. On each, an idle pod requests 6 GiB.
      zh-CN: 两个节点各有将近 8 GiB 内存，上面各有一个空闲的 Pod，内存请求值为 6 GiB。
    prediction:
      ask:
        en: The new pod `cat` requests 3 GiB. What happens to it?
        zh-CN: 新的 Pod `cat` 请求 3 GiB。它会怎样？
      options:
        - text: { en: It runs on one of the nodes, zh-CN: 在其中一个节点上运行 }
          because:
            en: The memory is unused, but it is reserved for the other pods.
            zh-CN: 那些内存虽然没人用，却已经预留给别的 Pod 了。
        - text: { en: It runs with memory from both nodes, zh-CN: 同时用两个节点的内存运行 }
          because:
            en: 4 GiB are left in all, but a pod must fit on one node.
            zh-CN: 两个节点加起来确实还剩 4 GiB，但 Pod 只能放在一个节点上。
        - text: { en: It has to wait without a node, zh-CN: 分不到节点，一直等着 }
          right: true
          because:
            en: Each node has only 2 GiB that nobody has requested.
            zh-CN: 每个节点都只剩 2 GiB 可以预留。
    reasons:
      - text: { en: The scheduler measures real use, zh-CN: 调度器测量的是实际用掉了多少内存 }
        because:
          en: It counts what pods have requested, because they may need it at any time.
          zh-CN: 调度器按请求值计算，因为 Pod 随时可能用到这些内存。
      - text: { en: Requests are added up node by node, zh-CN: 请求值按节点分别累加 }
        right: true
        because:
          en: 6 and 3 are more than 8.
          zh-CN: 6 加 3 超过了 8。
      - text: { en: Free memory is added up across the cluster, zh-CN: 调度器把整个集群的空闲内存加在一起算 }
        because:
          en: It tests each node alone, because a pod is never split.
          zh-CN: 调度器逐个判断节点，因为 Pod 不能拆分。
      - text: { en: A node takes one pod with a request, zh-CN: 一个节点只能放一个请求内存的 Pod }
        because:
          en: A node takes as many as fit. A request of 1 GiB would have found room.
          zh-CN: 只要资源够，放几个都行。如果只请求 1 GiB，就放得下。
    do:
      - apply: idle.yaml
        replace: [{ from: 'name: bee', to: 'name: cat' }, { from: 6Gi, to: 3Gi }]
    view: { name: cluster, layers: [requests, memory-use], without: [lanes] }
    subject: [pods/default/cat]
    goal:
      - objects: { kind: pods, count: 2, where: { status.phase: Running } }
      - objects: { kind: pod, name: cat, where: { 'status.conditions[type=PodScheduled].reason': Unschedulable } }
    says:
      en: cat stays Pending.
      zh-CN: cat 一直处于 Pending。

  - cluster: { nodes: 2 }
    files:
      - name: big.yaml
        text: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: ant
          spec:
            containers:
              - name: app
                image: nginx:1.27
                resources:
                  requests: {cpu: 3}
    setup:
      - apply: big.yaml
      - apply: big.yaml
        replace: [{ from: 'name: ant', to: 'name: bee' }]
      - apply: big.yaml
        replace: [{ from: 'name: bee', to: 'name: cat' }, { from: 'cpu: 3', to: 'cpu: 2' }]
    situation:
      en: '`ant` and `bee` each request 3 of their node’s 4 CPUs. `cat` requests 2, and waits for a node.'
      zh-CN: '`ant` 和 `bee` 各请求了所在节点 4 个 CPU 中的 3 个。`cat` 请求 2 个，正在等待调度。'
    prediction:
      ask:
        en: You delete `ant`, and do nothing else. What happens to `cat`?
        zh-CN: 你删除了 `ant`，别的什么都没做。`cat` 会怎样？
      options:
        - text: { en: It starts where ant ran, zh-CN: 在 ant 原来的节点上启动 }
          right: true
          because:
            en: That node now has room, and the scheduler notices.
            zh-CN: 调度器会发现，那个节点现在放得下了。
        - text: { en: It starts beside bee, zh-CN: 在 bee 所在的节点上启动 }
          because:
            en: That node still has only 1 CPU left.
            zh-CN: 那个节点仍然只剩 1 个 CPU。
        - text: { en: It waits until you apply it again, zh-CN: 继续等，直到你重新应用它 }
          because:
            en: Your pod is still stored, so you need not ask again.
            zh-CN: Pod 一直保存在集群里，不用重新提交。
    reasons:
      - text: { en: The scheduler decides only once about each pod, zh-CN: 对每个 Pod，调度器只判断一次 }
        because:
          en: The decision is final only once the pod has a node.
          zh-CN: Pod 分到节点之后，调度结果才不再改变。
      - text: { en: The scheduler fills one node before it uses another, zh-CN: 调度器先填满一个节点，再用下一个 }
        because:
          en: By default it prefers emptier nodes, and it never picks one without room.
          zh-CN: 调度器默认优先选较空闲的节点，绝不会选资源不足的节点。
      - text: { en: The scheduler tries again when room becomes free, zh-CN: 有资源空出来时，调度器会再试 }
        right: true
        because:
          en: A waiting pod gets another turn after any change that could help it.
          zh-CN: 只要有变化可能腾出资源，调度器就会重试等待中的 Pod。
      - text: { en: A waiting pod takes the place of any deleted pod, zh-CN: 只要有 Pod 被删，等待的 Pod 就会顶上 }
        because:
          en: It must still fit. If too little had been freed, it would go on waiting.
          zh-CN: 前提是放得下。如果腾出的资源不够，Pod 还得继续等。
    do:
      - run: kubectl delete pod ant
    view: { name: cluster, layers: [requests], without: [lanes] }
    subject: [pods/default/cat]
    cause: schedule
    goal:
      - objects: { kind: pod, name: cat, where: { status.phase: Running } }
      - objects: { kind: pods, count: 1, where: { spec.nodeName: node-1 } }
    says:
      en: Deleting ant freed its CPUs, and the scheduler gave cat that node.
      zh-CN: 删除 ant 腾出了 CPU，调度器把 cat 分到了那个节点。
