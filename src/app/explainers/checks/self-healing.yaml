cases:
  - cluster: { nodes: 2 }
    setup:
      - run: kubectl run solo --image=nginx:1.27
    situation:
      en: You started the pod `solo` by hand. It has no Deployment.
      zh-CN: Pod `solo` 是你手动启动的，没有 Deployment。
    prediction:
      ask:
        en: The program in its container crashes. What do you find soon afterwards?
        zh-CN: 它容器里的程序崩溃了。过一会儿你会看到什么？
      options:
        - text: { en: 'The same pod, running again', zh-CN: 还是这个 Pod，又在运行了 }
          right: true
          because:
            en: The pod still exists, so its container is started again.
            zh-CN: Pod 还在，所以它的容器会被重新启动。
        - text: { en: A new pod with another name, zh-CN: 一个换了名字的新 Pod }
          because:
            en: No pod was lost, and nothing here could create one.
            zh-CN: Pod 并没有丢，这里也没有谁会创建新 Pod。
        - text: { en: 'The same pod, stopped for good', zh-CN: 还是这个 Pod，但再也不运行了 }
          because:
            en: Restarting a container takes no Deployment.
            zh-CN: 重启容器不需要 Deployment。
    reasons:
      - text: { en: Nothing is repaired without a Deployment, zh-CN: 没有 Deployment，什么都不会修复 }
        because:
          en: That is true of a lost pod, but not of a crashed container.
          zh-CN: 对丢失的 Pod 是这样，对崩溃的容器不是。
      - text: { en: The kubelet looks after the containers of its pods, zh-CN: kubelet 照看自己节点上 Pod 的容器 }
        right: true
        because:
          en: It does so for every pod on its node. A ReplicaSet is needed only when a whole pod is lost.
          zh-CN: 节点上的每个 Pod 它都管。只有整个 Pod 没了，才需要 ReplicaSet。
      - text: { en: 'A crash ends the pod, and Kubernetes replaces lost pods', zh-CN: 程序崩溃 Pod 就没了，Kubernetes 会补一个 }
        because:
          en: A pod outlives a crash of its container, and keeps its name and address.
          zh-CN: 容器崩溃后 Pod 还在，名字和地址都不变。
      - text: { en: The scheduler restarts whatever has stopped, zh-CN: 调度器会重启停下来的东西 }
        because:
          en: The scheduler only picks a node, once. The restart happens on that node.
          zh-CN: 调度器只负责选一次节点，重启是在节点上完成的。
    do:
      - fault: { type: containerKill, pod: solo, container: solo }
      - run: kubectl get pods
    view: { name: cluster, without: [lanes] }
    output: true
    subject: [pods/default/solo]
    cause: restart
    goal:
      objects: { kind: pod, name: solo, where: { 'status.containerStatuses[0].restartCount': 1, 'status.containerStatuses[0].ready': true } }
    says:
      en: The kubelet restarted the container. It is the same pod, with one restart.
      zh-CN: kubelet 重启了容器。Pod 还是原来那个，重启次数为 1。

  - cluster: { nodes: 2 }
    setup:
      - run: kubectl cordon node-1
      - run: kubectl create deployment shop --image=nginx:1.27
      - run: kubectl run solo --image=nginx:1.27
      - run: kubectl uncordon node-1
    situation:
      en: Two pods run on node-2. One belongs to the Deployment `shop`, and you started the other, `solo`, by hand. node-1 is empty.
      zh-CN: node-2 上有两个 Pod：一个属于 Deployment `shop`，另一个 `solo` 是你手动启动的。node-1 是空的。
    prediction:
      ask:
        en: node-2 loses power and stays off. What runs on node-1 in the end?
        zh-CN: node-2 断电后再也没有恢复。最后 node-1 上运行着什么？
      options:
        - text: { en: Both solo and a pod of shop, zh-CN: solo 和 shop 的 Pod 都在 }
          because:
            en: Pods do not move. They can only be replaced, and nothing replaces `solo`.
            zh-CN: Pod 不会搬家，只能被替换，而没有谁来替换 `solo`。
        - text: { en: Only a pod of shop, zh-CN: 只有 shop 的 Pod }
          right: true
          because:
            en: After some minutes, `shop` gets a new pod. Nothing asks for another `solo`.
            zh-CN: 几分钟后 `shop` 会有新 Pod，但没有谁会再要一个 `solo`。
        - text: { en: Nothing, zh-CN: 什么都没有 }
          because:
            en: Kubernetes waits some minutes for the node, and then replaces the Deployment’s pod.
            zh-CN: Kubernetes 会等节点几分钟，然后替换 Deployment 的 Pod。
    reasons:
      - text: { en: Kubernetes moves the pods of a dead node elsewhere, zh-CN: Kubernetes 会把故障节点上的 Pod 搬走 }
        because:
          en: A pod stays on its node for life. A pod that seems to have moved is a new one.
          zh-CN: Pod 一生都在同一个节点上。看着像搬家，其实是新建了一个。
      - text: { en: Only a pod’s own kubelet can bring the program back, zh-CN: 只有原节点的 kubelet 才能恢复程序 }
        because:
          en: The kubelet restarts containers. A ReplicaSet can create a new pod without it.
          zh-CN: kubelet 负责重启容器，而 ReplicaSet 不靠它也能创建新 Pod。
      - text: { en: A lost pod is replaced only if something keeps count, zh-CN: 有谁在管数量，丢失的 Pod 才会补上 }
        right: true
        because:
          en: The Deployment’s ReplicaSet finds one pod too few, and creates another.
          zh-CN: Deployment 的 ReplicaSet 发现少了一个 Pod，就再创建一个。
      - text: { en: A Deployment keeps a spare pod on another node, zh-CN: Deployment 在别的节点上留有备用 Pod }
        because:
          en: There is no spare. The new pod is created only after the old one is given up.
          zh-CN: 没有备用的。放弃旧 Pod 之后，才会创建新的。
    do:
      - fault: { type: nodeStop, node: node-2 }
      - run: sleep 120
    since: 1
    view: { name: cluster, without: [lanes] }
    subject: [newPods, pods/default/solo]
    cause: create
    goal:
      - objects: { kind: pods, count: 1, where: { spec.nodeName: node-1 } }
      - objects: { kind: pods, selector: app=shop, where: { spec.nodeName: node-1, status.phase: Running } }
    says:
      en: shop has a new pod on node-1. Nothing replaces solo.
      zh-CN: shop 在 node-1 上有了新 Pod，solo 则没有谁来替换。
