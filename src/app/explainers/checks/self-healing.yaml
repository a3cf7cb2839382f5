cases:
  - cluster: { nodes: 2 }
    setup:
      - run: kubectl run solo --image=nginx:1.27
    situation:
      en: The pod `solo` has no Deployment.
      zh-CN: Pod `solo` 不属于 Deployment。
    prediction:
      ask:
        en: Its program crashes. What do you find soon afterwards?
        zh-CN: 其中的程序崩溃了。过一会儿你会看到什么？
      options:
        - text: { en: 'The same pod, running again', zh-CN: 原 Pod 又运行起来了 }
          right: true
          because:
            en: The pod still exists.
            zh-CN: Pod 本身还在。
        - text: { en: A new pod in its place, zh-CN: 一个新 Pod 顶替了它 }
          because:
            en: No pod was lost, and nothing here could create one.
            zh-CN: Pod 并没有丢，何况也没人会创建新 Pod。
        - text: { en: 'The same pod, stopped', zh-CN: 原 Pod 还在，但停了 }
          because:
            en: Restarting a container takes no Deployment.
            zh-CN: 重启容器不需要 Deployment。
    reasons:
      - text: { en: Only Deployments are repaired, zh-CN: 有 Deployment 才会修复 }
        because:
          en: That is true of a lost pod, but not of a crashed container.
          zh-CN: 补建 Pod 才需要 Deployment，重启容器不需要。
      - text: { en: A kubelet restarts containers, zh-CN: kubelet 会重启容器 }
        right: true
        because:
          en: That takes no ReplicaSet.
          zh-CN: 重启用不着 ReplicaSet。
      - text: { en: A crash ends the whole pod, zh-CN: 程序崩溃，Pod 就没了 }
        because:
          en: A pod outlives a crash of its container, and keeps its name and address.
          zh-CN: 容器崩溃后 Pod 还在，名字和地址都不变。
      - text: { en: The scheduler restarts programs, zh-CN: 调度器会重启程序 }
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
      en: It is the same pod, with one restart.
      zh-CN: 还是原来的 Pod，重启次数加一。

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
        - text: { en: The pods of both, zh-CN: 两者的 Pod 都在 }
          because:
            en: Pods do not move. They can only be replaced, and nothing replaces `solo`.
            zh-CN: Pod 不会搬家，只能重建，而没人会重建 `solo`。
        - text: { en: Only a pod of shop, zh-CN: 只有 shop 的 Pod }
          right: true
          because:
            en: After some minutes, `shop` gets a new pod. Nothing asks for another `solo`.
            zh-CN: 几分钟后 `shop` 会有新 Pod，但没人会重建 `solo`。
        - text: { en: No pod of either kind, zh-CN: 两者的 Pod 都不在 }
          because:
            en: Kubernetes waits some minutes for the node, and then replaces the Deployment’s pod.
            zh-CN: Kubernetes 会等节点几分钟，然后替换 Deployment 的 Pod。
    reasons:
      - text: { en: Kubernetes moves the pods of a dead node elsewhere, zh-CN: Kubernetes 会把故障节点上的 Pod 搬走 }
        because:
          en: A pod stays on its node for life. A pod that seems to have moved is a new one.
          zh-CN: Pod 从不更换节点。看着像搬家，其实是新建了一个。
      - text: { en: Only a pod’s own kubelet can bring the program back, zh-CN: 只有原节点的 kubelet 才能恢复程序 }
        because:
          en: The kubelet restarts containers. A ReplicaSet can create a new pod without it.
          zh-CN: kubelet 负责重启容器，而 ReplicaSet 不靠 kubelet 也能创建新 Pod。
      - text: { en: A lost pod is replaced only if something keeps count, zh-CN: 有控制器清点，丢失的 Pod 才会补上 }
        right: true
        because:
          en: The Deployment wants one pod, so a controller creates another.
          zh-CN: Deployment 要求有一个 Pod，所以控制器又创建了一个。
      - text: { en: A Deployment keeps a spare pod on another node, zh-CN: Deployment 在别的节点上留有备用 Pod }
        because:
          en: There is no spare. The new pod is created only after the old one is given up.
          zh-CN: 没有备用 Pod。集群放弃旧 Pod 之后，才会新建一个。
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
      zh-CN: shop 在 node-1 上有了新 Pod，solo 却没人重建。
