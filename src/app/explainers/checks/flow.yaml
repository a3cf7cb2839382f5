cases:
  - cluster: { nodes: 2 }
    setup:
      - run: kubectl create deployment shop --image=nginx:1.27 --replicas=2
      - fault: { type: componentStop, component: kube-scheduler }
    situation:
      en: The Deployment `shop` has two pods. The scheduler has stopped.
      zh-CN: Deployment `shop` 有两个 Pod。调度器停了。
    prediction:
      ask:
        en: You delete one of the pods. What happens next?
        zh-CN: 你删除其中一个 Pod。接下来会怎样？
      options:
        - text: { en: No pod is created, zh-CN: 不会创建新 Pod }
          because:
            en: The ReplicaSet is one pod short, and its controller still works.
            zh-CN: ReplicaSet 少了一个 Pod，而控制器仍在工作。
        - text: { en: A new pod runs in its place, zh-CN: 新 Pod 在原处运行 }
          because:
            en: A new pod does not inherit a node. It needs the scheduler, like any other.
            zh-CN: 新 Pod 不会沿用原节点，同样需要调度器来分配。
        - text: { en: A new pod only waits, zh-CN: 新 Pod 只能干等着 }
          right: true
          because:
            en: A controller still creates it.
            zh-CN: 控制器照样会创建 Pod。
    reasons:
      - text: { en: The scheduler creates pods, zh-CN: Pod 由调度器创建 }
        because:
          en: The scheduler only picks a node for a pod that already exists.
          zh-CN: 调度器只为已经存在的 Pod 挑选节点。
      - text: { en: The scheduler only picks nodes, zh-CN: 调度器只负责挑节点 }
        right: true
        because:
          en: The work gets as far as the missing part.
          zh-CN: 哪个组件停了，流程就卡在哪一步。
      - text: { en: The scheduler starts containers, zh-CN: 容器由调度器来启动 }
        because:
          en: The kubelet starts containers. It cannot begin until the pod has been given its node.
          zh-CN: 启动容器的是 kubelet，但要等 Pod 分配到本节点之后。
      - text: { en: A kubelet replaces its lost pods, zh-CN: kubelet 会补上丢的 Pod }
        because:
          en: A kubelet runs the pods that it is given. It does not count a Deployment’s pods.
          zh-CN: kubelet 只运行分到本节点的 Pod，不管 Deployment 的 Pod 够不够数。
    do:
      - run: kubectl delete pod $POD(shop)
    view: { name: cluster, layers: [control-plane], without: [lanes] }
    cause: none
    subject: [newPods, kube-scheduler]
    goal:
      - objects: { kind: pods, count: 2 }
      - objects: { kind: pods, count: 1, where: { spec.nodeName: { exists: false } } }
    says:
      en: The new pod exists, but has no node. It waits for the scheduler.
      zh-CN: 新 Pod 已经有了，但还没分到节点，正在等调度器。

  - cluster: { nodes: 2 }
    setup:
      - fault: { type: componentStop, component: kube-controller-manager }
    situation:
      en: The controllers have stopped. The API server, the scheduler and the kubelets work.
      zh-CN: 控制器都停了。API 服务器、调度器和各个 kubelet 都正常。
    prediction:
      ask:
        en: You create a Deployment `shop`, and also a single pod `solo`. What runs?
        zh-CN: 你创建了 Deployment `shop`，又单独创建了一个 Pod `solo`。哪些会运行起来？
      options:
        - text: { en: Only the pod solo, zh-CN: 只有 Pod solo }
          right: true
          because:
            en: You created `solo` yourself. Nobody is there to create the pod of `shop`.
            zh-CN: '`solo` 是你自己创建的，`shop` 的 Pod 却没有组件来创建。'
        - text: { en: The pods of both, zh-CN: 两者的 Pod 都会 }
          because:
            en: A Deployment is only a record until controllers make a ReplicaSet and pods for it.
            zh-CN: 在控制器创建出 ReplicaSet 和 Pod 之前，Deployment 只是一条记录。
        - text: { en: No pod of either kind, zh-CN: 两者的 Pod 都不会 }
          because:
            en: A pod that exists needs only the scheduler and a kubelet, and both work.
            zh-CN: 已经存在的 Pod 只需要调度器和 kubelet，而两者都正常。
    reasons:
      - text: { en: Every pod must pass through a controller before it can start, zh-CN: 每个 Pod 都要经过控制器才能启动 }
        because:
          en: The scheduler and the kubelets learn of a pod from the API server, whoever created it.
          zh-CN: 不管 Pod 是谁创建的，调度器和 kubelet 都能从 API 服务器收到通知。
      - text: { en: The API server makes the pods when it stores a Deployment, zh-CN: API 服务器保存 Deployment 时就会生成 Pod }
        because:
          en: The API server only stores the Deployment. Controllers do the rest.
          zh-CN: API 服务器只保存 Deployment，后面的事由控制器来做。
      - text: { en: 'Controllers create pods, and other parts get them running', zh-CN: 控制器只管创建 Pod，运行靠其他组件 }
        right: true
        because:
          en: Without controllers, only the step from a Deployment to its pods is missing.
          zh-CN: 没有控制器，缺的只是从 Deployment 到 Pod 这一步。
      - text: { en: kubectl sends a single pod straight to a node, zh-CN: kubectl 把单独的 Pod 直接发给节点 }
        because:
          en: kubectl talks only to the API server. A single pod needs the scheduler too.
          zh-CN: kubectl 只和 API 服务器打交道，单独的 Pod 也需要调度器。
    do:
      - run: kubectl create deployment shop --image=nginx:1.27
      - run: kubectl run solo --image=nginx:1.27
    view: { name: cluster, layers: [control-plane], without: [lanes] }
    cause: none
    subject: [pods/default/solo, deployments.apps/default/shop]
    goal:
      - objects: { kind: pods, count: 1 }
      - objects: { kind: pod, name: solo, where: { status.phase: Running } }
    says:
      en: solo runs. The Deployment is stored, but nobody creates its pod.
      zh-CN: solo 在运行。Deployment 已经保存，但没人为它创建 Pod。
