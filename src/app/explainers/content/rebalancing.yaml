question:
  en: Why do pods not move to a new node?
  zh-CN: 加了新节点，Pod 为什么不挪过去？
wordings:
  en:
    - Does Kubernetes rebalance pods?
    - What is the descheduler?
    - How do I move a pod to another node?
  zh-CN:
    - 新增节点后如何重新平衡 Pod
    - Pod 会被重新调度吗
    - 如何把 Pod 迁移到其他节点
answer:
  en: A machine is chosen only once for each program, which then stays there for its whole life. A new node therefore gets only pods that are created later or are still Pending. To rebalance, replace the pods, with `kubectl rollout restart` or with the descheduler, an add-on that evicts them for you.
  zh-CN: 每个程序只在启动时选一次机器，此后就一直待在那里。所以新节点只能分到之后创建的 Pod，或者仍在 Pending 的 Pod。要重新平衡，就得换掉 Pod：可以执行 `kubectl rollout restart`，也可以安装 Descheduler，由它代你驱逐。
cluster:
  nodes:
    - { name: node-1, zone: zone-a }
    - { name: node-2, zone: zone-a }

files:
  - name: web.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 6
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
              - name: app
                image: nginx:1.27
                resources:
                  requests: {cpu: 500m}

thumbnail: 3
stops:
  - name: { en: A decision for each pod, zh-CN: Pod 只调度一次 }
    text:
      en: Guests who have sat down do not move when another table is brought in. Nor do pods. [For each new one](#chapter-output), the scheduler picks the best node at that moment. This is called **binding**, and it cannot be changed afterwards. Watch our six pods find [two nodes](nodes//*), so that each node gets three.
      zh-CN: 客人已经入座，再添一张桌子，他们也不会挪过去。Pod 也是这样。调度器[为每个新 Pod](#chapter-output) 挑出当时最好的节点，这叫作**绑定**，之后就不能再改。看，眼下只有[两个节点](nodes//*)，六个 Pod 便一边三个。
    do:
      - apply: web.yaml
      - run: kubectl get events --field-selector reason=Scheduled -o custom-columns=BY:.reportingComponent,EVENT:.message
    output: true
    view: &plain { name: cluster, without: [ lanes ] }
    cause: schedule
    subject: [nodes//node-1, nodes//node-2]
    says:
      en: Six pods are bound to the two nodes that exist, three to each.
      zh-CN: 六个 Pod 绑定到现有的两个节点，一边三个。
    goal:
      - objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-1 }, count: 3 }
      - objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-2 }, count: 3 }

  - name: { en: A new node, zh-CN: 新节点加入 }
    text:
      en: 'We add [a third node](nodes//node-3) and wait five minutes. It stays empty. No pod is waiting, so the scheduler has nothing to decide, and the Deployment has the six pods that it wants. This is deliberate: a running pod cannot be carried over, and stopping it would cost its connections and its memory.'
      zh-CN: 我们加入[第三个节点](nodes//node-3)，等了五分钟，节点还是空的。没有 Pod 在等节点，调度器无事可做；Deployment 要的六个 Pod 也一个不少。这是有意为之：运行中的 Pod 搬不走，而一旦停掉，连接和内存里的数据就都丢了。
    do:
      - fault: { type: nodeAdd, node: { name: node-3 } }
      - run: sleep 300
    view: *plain
    subject: [ nodes//node-3 ]
    says:
      en: After five minutes node-3 is still empty, because no pod is waiting for a node.
      zh-CN: 五分钟后 node-3 仍然空着，因为没有 Pod 在等节点。
    goal:
      - objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-3 }, count: 0 }
      - objects: { kind: nodes, count: 3 }

  - name: { en: “Moving” a pod, zh-CN: “挪动”一个 Pod }
    text:
      en: So “moving” a pod really means deleting it, and letting its Deployment create another. The replacement has a new name and gets a decision of its own, in which [the new node](nodes//node-3) scores best. A crash is not enough, because the node restarts the container inside the same pod.
      zh-CN: 所以“挪动”Pod，其实是删掉它，再由 Deployment 补一个。补上来的是名字不同的新 Pod，要重新调度，这时[新节点](nodes//node-3)得分最高。光是容器崩溃还不够，因为节点只会在原来的 Pod 里重启容器。
    poll:
      question:
        en: Which of these gets a pod onto node-3?
        zh-CN: 哪种做法能让 node-3 分到 Pod？
      options:
        - { en: Crashing a container, zh-CN: 让一个容器崩溃 }
        - { en: Restarting the scheduler, zh-CN: 重启调度器 }
        - { en: Deleting a pod, zh-CN: 删除一个 Pod }
      right: 2
      whyNot:
        - en: A crashed container is restarted in the same pod, which stays on its node.
          zh-CN: 崩溃的容器会在原来的 Pod 里重启，Pod 仍留在原来的节点上。
        - en: Even after a restart, the scheduler places only pods that have no node yet.
          zh-CN: 调度器即使重启，也只安排还没有节点的 Pod。
    label: { en: Delete a pod, zh-CN: 删除一个 Pod }
    do:
      - run: kubectl delete pod $POD(web@node-1)
    play: [ schedule, bind ]
    view: *plain
    cause: schedule
    subject: [ newPods ]
    says:
      en: The deleted pod is replaced by a new one, which goes to node-3.
      zh-CN: 被删的 Pod 有了替补，新 Pod 去了 node-3。
    goal:
      objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-3 }, count: 1 }
    choices:
      - label: { en: Crash its container, zh-CN: 让容器崩溃 }
        do:
          - fault: { type: containerKill, pod: $POD(web@node-1), container: app }
        subject: [ pods/default/$POD(web@node-1) ]
        says:
          en: The container restarts on node-1, and node-3 stays empty.
          zh-CN: 容器在 node-1 上原地重启，node-3 仍然空着。
        goal:
          - objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-3 }, count: 0 }
          - objects: { kind: pods, where: { 'status.containerStatuses[0].restartCount': 1 } }

  - name: { en: Replace them all, zh-CN: 全部换一遍 }
    text:
      en: A **rollout restart** replaces every pod, a few at a time, so the application keeps running. [Each new pod](newPods) gets a decision of its own, and this time every node gets two. The descheduler, a separate project that is not simulated here, automates this by evicting badly placed pods.
      zh-CN: '**滚动重启**会分批换掉所有 Pod，期间始终有副本在运行。[每个新 Pod](newPods) 都要重新调度，这次正好每个节点两个。Descheduler 是一个独立的项目，能自动驱逐位置不合适的 Pod，这里没有模拟。'
    keywords: [ descheduler, rollout restart, 重调度 ]
    do:
      - run: kubectl rollout restart deployment web
    play: [ roundReplace, roundLast ]
    view: { name: cluster, without: [ lanes, versions ] }
    cause: schedule
    subject: [ newPods ]
    says:
      en: All six pods were replaced and placed afresh, two on each node.
      zh-CN: 六个 Pod 全部重建并重新调度，每个节点两个。
    goal:
      - objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-1 }, count: 2 }
      - objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-2 }, count: 2 }
      - objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-3 }, count: 2 }

quiz:
  stop: 2
  ask:
    en: Which of these can appear on a newly added node without anybody doing anything more?
    zh-CN: 新节点加入后，不再做任何操作，哪种 Pod 可能出现在该节点上？
  options:
    - text:
        en: A pod from the busiest node
        zh-CN: 最繁忙的节点上的 Pod
      because:
        en: Nothing in Kubernetes itself moves pods to even out the load.
        zh-CN: Kubernetes 本身不会为了均衡负载而挪动 Pod。
    - text:
        en: A pod that was waiting for room
        zh-CN: 原先因资源不足而等待的 Pod
      right: true
      because:
        en: It has no node yet, and a new node makes the scheduler try it again.
        zh-CN: 这种 Pod 还没有节点，新节点加入后调度器会重试。
    - text:
        en: A pod that keeps crashing
        zh-CN: 反复崩溃的 Pod
      because:
        en: Its container is restarted on the same node.
        zh-CN: 崩溃的容器只会在原节点上重启。
lesson: maintenance
docs: /docs/concepts/workloads/pods/pod-lifecycle/
