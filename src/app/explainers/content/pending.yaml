question:
  en: Why is my pod Pending?
  zh-CN: Pod 为什么一直是 Pending？
wordings:
  en:
    - How do I troubleshoot a pod that is stuck in Pending?
    - What does 0/3 nodes are available mean?
    - Why can a pod not be scheduled?
  zh-CN:
    - Pod 处于 Pending 状态如何排查
    - Pod 调度失败的原因
    - 0/3 nodes are available 是什么意思
answer:
  en: Usually no machine has what it asks for, so it waits. Its FailedScheduling event counts the nodes for each reason. Make one node fit, and the scheduler tries again.
  zh-CN: 多半是没有哪台机器满足要求，Pod 只好等着。FailedScheduling 事件会列出每种原因排除了几个节点。只要有节点符合要求，调度器就会自动重试。
cluster:
  nodes:
    - { name: node-1, labels: { disk: ssd }, taints: [ { key: team, value: data, effect: NoSchedule } ] }
    - { name: node-2, cpu: 1, labels: { disk: hdd } }
    - { name: node-3, labels: { disk: ssd } }

files:
  - name: site.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: 1
        selector:
          matchLabels: {app: site}
        template:
          metadata:
            labels: {app: site}
          spec:
            nodeSelector: {disk: ssd}
            containers:
              - name: site
                image: hashicorp/http-echo:1.0
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
                resources:
                  requests: {cpu: 2}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        selector: {app: site}
        ports: [{port: 80, targetPort: 5678}]
  - name: batch.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: batch
        labels: {app: batch}
      spec:
        nodeName: node-3
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 2}
  - name: db.yaml
    text: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        storageClassName: fast
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: db
        labels: {app: db}
      spec:
        volumes:
          - name: data
            persistentVolumeClaim: {claimName: data}
        containers:
          - name: app
            image: nginx:1.27
  - name: api.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: api
      spec:
        nodeSelector: {disk: $KNOB(disk)}
        $KNOB(tolerates.line)
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: $KNOB(cpu)}
setup:
  - apply: site.yaml
  - apply: batch.yaml
  - visitors: { service: site, rate: 3 }

thumbnail: 1
stops:
  - name: { en: A second copy does not start, zh-CN: 第二个副本起不来 }
    text:
      en: Your site has one copy, and more visitors are on their way. You ask for a second. [The new pod](#decision-pod) wants a fast disk, and 2 CPUs reserved for it, its **CPU request**. Watch the scheduler try [each node](nodes//*).
      zh-CN: 你的网站只有一个副本，访客却越来越多，于是你又加了一个副本。[新的 Pod](#decision-pod) 需要高速磁盘，还要预留 2 个 CPU，这叫**资源请求**。看调度器怎样挨个检查[节点](nodes//*)。
    do:
      - run: kubectl scale deployment site --replicas=2
    view: &decision { name: scheduling }
    subject: [podToPlace]
    says:
      en: Each node fails a different filter, so the new copy stays Pending.
      zh-CN: 三个节点都没通过过滤，新副本只能处于 Pending。
    goal:
      objects: { kind: pods, selector: app=site, where: { 'status.conditions[type=PodScheduled].message': { contains: 0/3 nodes } }, count: 1 }

  - name: { en: Read the message, zh-CN: 读懂这条消息 }
    text:
      en: A real cluster draws no picture. There, the scheduler leaves [one message](#chapter-output) in the pod, which `kubectl describe pod` also shows. “0/3” means that none of three nodes fits. Find [the node](nodes//*) behind each of its three reasons.
      zh-CN: 真实的集群没有图可看，调度器只在 Pod 里留下[一条消息](#chapter-output)，用 `kubectl describe pod` 也能看到。“0/3”表示三个节点都不合适。消息里有三个原因，找找各对应哪个[节点](nodes//*)。
    aside:
      en: “Affinity/selector” means the missing label. The rest only adds that **preemption**, removing less important pods, would not help.
      zh-CN: “affinity/selector”指的是缺少的那个标签。最后一段补充说，就算通过**抢占**（preemption）赶走不太重要的 Pod，也无济于事。
    keywords: [ FailedScheduling, 0/3 nodes are available, Insufficient cpu, Insufficient memory, Unschedulable ]
    do:
      - run: kubectl get pods -o 'jsonpath={..conditions[*].message}'
    view: *decision
    output: true
    subject: [ output ]
    says:
      en: 'The numbers count nodes: “1 Insufficient cpu” is one node, not one CPU.'
      zh-CN: 这些数字是节点个数：“1 Insufficient cpu”指一个节点，不是一个 CPU。
    goal:
      ran: { command: get pod, output: { contains: 1 Insufficient cpu } }

  - name: { en: We give node-2 the label disk=ssd, zh-CN: 给 node-2 打上 disk=ssd 标签 }
    text:
      en: '[node-2](nodes//node-2) seems to lack only a label. So we fit a fast disk, and label the node `disk=ssd`. But the scheduler stops checking a node at the first filter that fails. Was its message the whole story?'
      zh-CN: '[node-2](nodes//node-2) 看起来只差一个标签。那就给它装上高速磁盘，再打上 `disk=ssd`。不过，只要有一项过滤不通过，调度器就不再往下查。消息把原因列全了吗？'
    do:
      - run: kubectl label node node-2 disk=ssd --overwrite
    view: *decision
    subject: [nodes//node-2]
    says:
      en: 'One reason hid another: node-2 has the label now, but too little CPU.'
      zh-CN: 还有别的原因：node-2 有了标签，CPU 却不够。
    goal:
      objects: { kind: pods, selector: app=site, where: { 'status.conditions[type=PodScheduled].message': { contains: 2 Insufficient cpu } }, count: 1 }

  - name: { en: Make room on one node, zh-CN: 在一个节点上腾出位置 }
    text:
      en: '`batch`, a colleague’s pod, holds half of [node-3](nodes//node-3), and its work is done. Delete it, and watch [the waiting copy](#board-queue).'
      zh-CN: 同事的 Pod `batch` 占着 [node-3](nodes//node-3) 的一半资源，而它的任务已经完成。删掉它，看看[等待中的副本](#board-queue)会怎样。
    poll:
      question:
        en: We delete batch. What else does the waiting copy need?
        zh-CN: 删掉 batch 之后，等待中的副本还需要什么？
      options:
        - { en: Nothing at all, zh-CN: 什么都不需要 }
        - { en: Another apply, zh-CN: 再 apply 一次 }
        - { en: A restart, zh-CN: 重启一次 }
      right: 0
      whyNot:
        - en: A Pending pod is still waiting for a node, and the scheduler tries it again by itself when room is freed.
          zh-CN: Pending 的 Pod 一直在等节点，只要出现空位，调度器就会自动重试。
        - en: The pod has never started, so there is nothing to restart. It only needs one suitable node.
          zh-CN: 这个 Pod 还没启动过，谈不上重启。它只需要一个合适的节点。
    label: { en: Free the CPUs, zh-CN: 腾出 CPU }
    do:
      - run: kubectl delete pod batch
    view: { name: scheduling, section: board, without: [ lanes ] }
    subject: [ nodes//node-3 ]
    says:
      en: The scheduler tries again by itself, and the copy goes to node-3.
      zh-CN: 调度器自动重试，副本去了 node-3。
    goal:
      objects: { kind: pods, selector: app=site, where: { spec.nodeName: node-3 }, count: 2 }
    choices:
      - label: { en: Remove the taint, zh-CN: 去掉污点 }
        do:
          - run: kubectl taint node node-1 team-
        subject: [ nodes//node-1 ]
        says:
          en: The copy goes to node-1, which is now open to every other pod too.
          zh-CN: 副本去了 node-1，不过其他 Pod 从此也都能调度上去了。
        goal:
          objects: { kind: pods, selector: app=site, where: { spec.nodeName: node-1 }, count: 1 }

  - name: { en: Waiting for a disk, zh-CN: 在等磁盘 }
    deeper: true
    text:
      en: Sometimes no node is at fault. `db` needs a disk, and [a request for one](persistentvolumeclaims/default/data) is a **PersistentVolumeClaim**, or claim. This one names a kind of disk, a **StorageClass**, that the cluster lacks. So the claim gets no disk, and `kubectl describe pod` calls it “unbound”. A Pending pod with no message at all means that no scheduler has seen it.
      zh-CN: 有时问题不在节点。`db` 需要磁盘，[申请磁盘用的对象](persistentvolumeclaims/default/data)叫 **PVC**。磁盘的种类叫 **StorageClass**，而集群里没有这个 PVC 要的那一种。于是 PVC 得不到磁盘，`kubectl describe pod` 会显示“unbound”。如果 Pending 的 Pod 连一条消息都没有，说明没有调度器处理过它。
    keywords: [ pod has unbound immediate PersistentVolumeClaims ]
    do:
      - apply: db.yaml
    view: { name: cluster, without: [ lanes, labels ] }
    subject: [ persistentvolumeclaims/default/data ]
    lines: 'storageClassName: fast'
    says:
      en: db waits because its claim has no disk, whatever the nodes offer.
      zh-CN: db 的 PVC 没有得到磁盘，节点再空也没用。
    goal:
      objects: { kind: pods, selector: app=db, where: { 'status.conditions[type=PodScheduled].message': { contains: unbound immediate } }, count: 1 }

  - name: { en: Or change the pod, zh-CN: 也可以修改 Pod }
    deeper: true
    text:
      en: Often it is the pod that asks for the wrong thing. [This one](#decision-pod) fits nowhere at first. Its **node selector** names the label that a node must have, here a type of disk. Each change creates it anew, and may uncover a node’s next reason.
      zh-CN: 很多时候是 Pod 自己的要求不对。[这个 Pod](#decision-pod) 起初哪里都去不了。它用 **nodeSelector** 规定节点必须带有的标签，这里是磁盘的类型。每改一处，Pod 就会重新创建一次，下一个调度失败的原因可能随之显现。
    knobs:
      - { name: cpu, label: { en: CPUs that it requests, zh-CN: 请求的 CPU 数 }, min: 1, max: 6, start: 6 }
      - { name: disk, label: { en: The disk that it selects, zh-CN: 要求的磁盘类型 }, options: [ nvme, ssd ], start: nvme }
      - name: tolerates
        label: { en: It tolerates the taint, zh-CN: 容忍污点 }
        switch: { on: { line: 'tolerations: [{key: team, value: data}]' } }
        start: 'off'
    do:
      - apply: api.yaml
    view: { name: scheduling, select: pods/default/api }
    lines: |
      nodeSelector: {disk: $KNOB(disk)}
      $KNOB(tolerates.line)
      requests: {cpu: $KNOB(cpu)}
    subject: [podToPlace]
    says:
      en: A taint and the node selector rule out every node, before the request is even checked.
      zh-CN: 污点和 nodeSelector 已经排除了所有节点，还没轮到检查资源请求。
    goal:
      objects: { kind: pod, name: api, where: { 'status.conditions[type=PodScheduled].reason': Unschedulable } }
    measures:
      node: { output: 'kubectl get pod api -o jsonpath={.spec.nodeName}' }
      cpu: { output: 'kubectl get pod api -o jsonpath={.spec.containers[0].resources.requests.cpu}' }
      small: { output: 'kubectl get pod api -o jsonpath={.status.conditions[0].message}', match: '(\d) Insufficient cpu' }
      unmatched: { output: 'kubectl get pod api -o jsonpath={.status.conditions[0].message}', match: '(\d) node\S+ didn.t match' }
    results:
      - seen: { unmatched: { min: 1 } }
        says: { en: It is Pending. The node selector rules out $SEEN(unmatched|node|nodes)., zh-CN: 仍是 Pending，有 $SEEN(unmatched) 个节点不符合 nodeSelector。 }
      - seen: { node: null }
        says: { en: 'It is Pending. Its request is too large for $SEEN(small|node|nodes).', zh-CN: 仍是 Pending，有 $SEEN(small) 个节点的 CPU 不够。 }
      - says: { en: 'It runs on $SEEN(node), with $SEEN(cpu|CPU|CPUs).', zh-CN: Pod 在 $SEEN(node) 上运行，预留了 $SEEN(cpu) 个 CPU。 }
    turn:
      ask: { en: get it running with as many CPUs as possible., zh-CN: 让 Pod 运行起来，并且请求尽可能多的 CPU。 }
      seen: { node: node-1, cpu: 4 }
      parts:
        node: { en: 'api gets a node', zh-CN: 'api 分到节点' }
        cpu: { en: 'the most CPUs that fit', zh-CN: 'CPU 请求恰好放得下' }
      solution: { cpu: 4, disk: ssd, tolerates: 'on' }

quiz:
  stop: 2
  ask:
    en: 'A pod’s event says “0/5 nodes are available: 3 Insufficient memory, 2 node(s) had untolerated taint(s)”. What do you know about the memory of the two tainted nodes?'
    zh-CN: '某个 Pod 的事件是 `0/5 nodes are available: 3 Insufficient memory, 2 node(s) had untolerated taint(s)`。那两个有污点的节点，内存够不够？'
  options:
    - text:
        en: They have enough
        zh-CN: 肯定够
      because:
        en: They were ruled out before their memory was looked at.
        zh-CN: 这两个节点在检查内存之前就被排除了。
    - text:
        en: They have too little
        zh-CN: 肯定不够
      because:
        en: Only the other three nodes were found to lack memory.
        zh-CN: 查出内存不足的只是另外三个节点。
    - text:
        en: Nothing yet
        zh-CN: 无法判断
      right: true
      because:
        en: Checking stops at a node’s first failing filter, and taints come before resources.
        zh-CN: 只要一项过滤不通过，检查就会停止，而污点比资源先检查。
lesson: a-reason-per-node
docs: /docs/tasks/debug/debug-application/debug-pods/
