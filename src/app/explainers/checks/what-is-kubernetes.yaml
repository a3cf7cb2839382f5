cases:
  - cluster: { nodes: 2 }
    files:
      - name: blog.yaml
        text: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: blog
          spec:
            containers:
              - name: blog
                image: nginx:1.27
    setup:
      - apply: blog.yaml
    situation:
      en: You have applied `blog.yaml`, and its pod runs.
      zh-CN: 你应用了 `blog.yaml`，其中定义的 Pod 正在运行。
    prediction:
      ask:
        en: You apply the same file again, unchanged. What runs afterwards?
        zh-CN: 把这个文件原样再应用一次，结果会怎样？
      options:
        - text: { en: A second pod as well, zh-CN: 又多了一个 Pod }
          because:
            en: The file asks for one pod named `blog`, however often you send it.
            zh-CN: 不管应用多少次，文件都只要求一个名叫 `blog` 的 Pod。
        - text: { en: The same pod as before, zh-CN: 还是原来那个 Pod }
          right: true
          because:
            en: It is there already.
            zh-CN: 文件要求的 Pod 已经有了。
        - text: { en: A new pod in its place, zh-CN: 换成了一个新 Pod }
          because:
            en: The running pod already matches the file, so Kubernetes leaves it alone.
            zh-CN: 正在运行的 Pod 已经符合文件的要求，Kubernetes 不会改动。
    reasons:
      - text: { en: A file orders one more start, zh-CN: 文件是“再启动一个”的命令 }
        because:
          en: A file describes a result. For a second pod, you must ask for one with another name.
          zh-CN: 文件描述的是结果。想要第二个 Pod，得另起一个名字。
      - text: { en: A file says what should exist, zh-CN: 文件描述的是最终结果 }
        right: true
        because:
          en: Kubernetes acts only on a difference.
          zh-CN: 只有实际情况和文件不一致，Kubernetes 才会动手。
      - text: { en: A file works only once, zh-CN: 每个文件只能用一次 }
        because:
          en: You can apply a file as often as you like. Kubernetes checks it each time.
          zh-CN: 文件想应用几次都可以，Kubernetes 每次都会检查。
      - text: { en: Applying first clears the old away, zh-CN: 每次 apply 都先删除旧对象 }
        because:
          en: Applying keeps whatever already matches the file.
          zh-CN: 应用文件时，已经符合要求的东西都会保留。
    do:
      - apply: blog.yaml
    view: { name: cluster, without: [lanes] }
    output: true
    subject: [pods/default/blog]
    goal:
      - objects: { kind: pods, count: 1 }
      - ran: { command: apply, output: { contains: unchanged } }
    says:
      en: Kubernetes answers “unchanged”, and the same pod keeps running.
      zh-CN: Kubernetes 返回 unchanged（没有变化），原来的 Pod 继续运行。

  - cluster: { nodes: 2 }
    setup:
      - fault: { type: nodeStop, node: node-1 }
      - run: sleep 60
    situation:
      en: node-1 has no power. node-2 is fine.
      zh-CN: node-1 断电了，node-2 一切正常。
    prediction:
      ask:
        en: You ask for a pod named `shop`, and name no node. What happens?
        zh-CN: 你要求运行一个名叫 `shop` 的 Pod，没有指定节点。会怎样？
      options:
        - text: { en: It waits until node-1 is back, zh-CN: 它一直等到 node-1 恢复 }
          because:
            en: The pod is not meant for any particular node. One working node is enough.
            zh-CN: 这个 Pod 没有指定节点，只要有一个节点正常就行。
        - text: { en: You must choose a node, zh-CN: 你必须选一个节点 }
          because:
            en: Choosing the machine is work that Kubernetes does for you.
            zh-CN: 挑机器这件事，Kubernetes 会替你做。
        - text: { en: It starts on node-2 by itself, zh-CN: 它自己在 node-2 上启动 }
          right: true
          because:
            en: You say what should run, and Kubernetes finds a working node for it.
            zh-CN: 你只管说要运行什么，Kubernetes 会找一个正常的节点。
    reasons:
      - text: { en: 'Pods go to the nodes in order, the first node first', zh-CN: Pod 按节点的编号依次分配 }
        because:
          en: There is no fixed order. The control plane looks at the nodes as they are now.
          zh-CN: 没有固定的顺序，控制平面看的是各节点现在的状况。
      - text: { en: Every working node starts its own copy of each pod, zh-CN: 每个正常的节点都会各运行一份 }
        because:
          en: A pod runs on just one node. With ten working nodes, you would still get one pod.
          zh-CN: 一个 Pod 只在一个节点上运行。就算有十个正常的节点，也只有一个 Pod。
      - text: { en: The control plane chooses among the nodes that work, zh-CN: 控制平面从正常的节点里挑选 }
        right: true
        because:
          en: It looks after all nodes as one group, and knows which of them can run a pod.
          zh-CN: 控制平面统一管理所有节点，知道哪些节点能运行 Pod。
      - text: { en: Only a person can decide where a program runs, zh-CN: 程序在哪里运行，只能由人决定 }
        because:
          en: That is so with separate machines. In a cluster, the control plane decides.
          zh-CN: 机器各管各的时候确实如此，但在集群里由控制平面决定。
    do:
      - run: kubectl run shop --image=nginx:1.27
    view: { name: cluster, layers: [control-plane], without: [lanes] }
    subject: [pods/default/shop, kube-scheduler]
    cause: schedule
    goal:
      objects: { kind: pod, name: shop, where: { spec.nodeName: node-2, status.phase: Running } }
    says:
      en: The control plane chose node-2, and the pod runs there.
      zh-CN: 控制平面选了 node-2，Pod 已在那里运行。
