question:
  en: Deployment, StatefulSet or DaemonSet?
  zh-CN: Deployment、StatefulSet 和 DaemonSet 该用哪个？
wordings:
  en: [How does a StatefulSet differ from a Deployment?, What is a DaemonSet for?, Which workload controllers are there?, How do stateless and stateful applications differ?, How do I run one pod on every node?, What is a Deployment?, Should a database run as a Deployment or a StatefulSet?]
  zh-CN: [Deployment 和 StatefulSet 的区别, DaemonSet 的特点和使用场景, 常见的工作负载控制器有哪些, 有状态应用和无状态应用的区别, 如何在每个节点上运行一个 Pod, 什么是 Deployment, 数据库应该用哪种工作负载]
answer:
  en: It depends on whether the copies of your program are all alike, each keep their own data, or are needed on every machine. A Deployment runs interchangeable pods, for stateless applications, while a StatefulSet gives each pod a stable network identity and its own storage, and starts them in order, as databases need. A DaemonSet runs one pod on every eligible node, for agents such as log collectors.
  zh-CN: 这要看程序的各个实例：是完全一样，各存各的数据，还是每台机器各需一个。Deployment 的 Pod 可以互相替代，适合无状态应用；StatefulSet 给每个 Pod 固定的网络标识和专属的存储，并按顺序启停，适合数据库这类有状态应用。DaemonSet 在每个符合条件的节点上各运行一个 Pod，适合日志采集这类守护进程。

cluster:
  nodes: 2
files:
  - name: db.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: db
      spec:
        clusterIP: None
        selector: {app: db}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: db
      spec:
        replicas: 2
        serviceName: db
        selector:
          matchLabels: {app: db}
        template:
          metadata:
            labels: {app: db}
          spec:
            containers:
              - name: db
                image: redis:7.2
                volumeMounts:
                  - {name: data, mountPath: /data}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec:
              accessModes: [ReadWriteOnce]
              resources:
                requests: {storage: 1Gi}
  - name: agent.yaml
    text: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata:
        name: agent
      spec:
        selector:
          matchLabels: {app: agent}
        template:
          metadata:
            labels: {app: agent}
          spec:
            containers:
              - name: agent
                image: busybox:1.36
                command: [sh, -c, 'trap "exit 0" TERM; sleep infinity & wait']

thumbnail: 3
stops:
  - name: { en: Interchangeable pods, zh-CN: 可以互相替代的 Pod }
    text:
      en: 'Your website needs two servers, and it does not matter which one answers. They are **stateless**: they keep no data. An object that makes and replaces pods for you is a **workload**, and the one for this case is [a Deployment](deployments.apps/default/web). Watch it make [two pods](newPods) with random names.'
      zh-CN: 你的网站需要两个服务器，由哪个响应都一样。这些服务器是**无状态**的，自己不存数据。替你创建和补充 Pod 的对象叫**工作负载**，适合这种情况的是 [Deployment](deployments.apps/default/web)。看，它创建了[两个 Pod](newPods)，名字是随机的。
    do:
      - run: kubectl create deployment web --image=nginx:1.27 --replicas=2
    play: [createReplicaSet]
    view: &cluster { name: cluster, layers: [names], without: [lanes] }
    subject: [newPods]
    says:
      en: A Deployment keeps a number of identical pods, whose names do not matter.
      zh-CN: Deployment 维持一定数量的相同 Pod，叫什么名字无关紧要。
    goal:
      objects: { kind: deployment, name: web, where: { status.readyReplicas: 2 } }

  - name: { en: Pods with an identity, zh-CN: 有固定身份的 Pod }
    text:
      en: A database is **stateful**. Each member has its own data, and the others must be able to find it again. So we add [a StatefulSet](statefulsets.apps/default/db). It numbers [its pods](newPods), starts them in order, and gives each [its own claim](persistentvolumeclaims/default/data-db-*). A claim, or **PVC**, asks for a disk that outlives the pod. [A headless Service](services/default/db) gives each pod a DNS name.
      zh-CN: 数据库是**有状态**的：每个成员有自己的数据，还得让别的成员总能找到它。所以我们用 [StatefulSet](statefulsets.apps/default/db)。StatefulSet 会给 [Pod](newPods) 编号，按顺序启动，并为每个 Pod 创建[专属的 PVC](persistentvolumeclaims/default/data-db-*)。**PVC** 用来申请一块不随 Pod 消失的磁盘。[无头 Service](services/default/db) 则让每个 Pod 有固定的域名。
    do:
      - apply: db.yaml
    play: [createPods, roundNext]
    view: { name: cluster, layers: [names] }
    subject: [newPods]
    says:
      en: A StatefulSet numbers its pods, and gives each a disk of its own.
      zh-CN: StatefulSet 给 Pod 编号，并让每个 Pod 各有一块磁盘。
    goal:
      - objects: { kind: statefulset, name: db, where: { status.readyReplicas: 2 } }
      - objects: { kind: pvc, where: { status.phase: Bound }, count: 2 }

  - name: { en: One pod on each node, zh-CN: 每个节点一个 Pod }
    text:
      en: Some programs look after the machine itself, by collecting its logs or setting up its network. Every **node**, or machine of the cluster, needs exactly one copy. We add [a DaemonSet](daemonsets.apps/default/agent), which has no `replicas` field at all. There are two worker nodes, so it makes [two pods](newPods), one on each. DaemonSets also run the agents of storage and monitoring systems.
      zh-CN: 有些程序是为机器本身服务的，比如采集日志、配置网络。集群里的每台机器（**节点**）都恰好需要运行一份。我们加上 [DaemonSet](daemonsets.apps/default/agent)，它根本没有 `replicas` 字段。工作节点有两个，它就创建[两个 Pod](newPods)，每个节点一个。存储系统和监控系统的代理程序，通常也用 DaemonSet 来运行。
    keywords: [DaemonSet, ds, 守护进程集]
    do:
      - apply: agent.yaml
    play: [createPods]
    view: *cluster
    subject: [newPods]
    says:
      en: A DaemonSet has no number of replicas. It runs one pod on each node.
      zh-CN: DaemonSet 不设副本数，而是在每个节点上运行一个 Pod。
    goal:
      - objects: { kind: pods, selector: app=agent, where: { spec.nodeName: node-1, status.phase: Running }, count: 1 }
      - objects: { kind: pods, selector: app=agent, where: { spec.nodeName: node-2, status.phase: Running }, count: 1 }

  - name: { en: Delete a pod, zh-CN: 删除一个 Pod }
    text:
      en: All three replace a pod that is deleted, but they promise different things about [the replacement](newPods). We delete one pod, and its outline stays in the view. Compare the new pod’s name, node and disk with the old one’s.
      zh-CN: Pod 被删除后，三者都会补上，区别在于[补上的 Pod](newPods) 保留了什么。我们删掉一个 Pod，视图中会留下它的虚线轮廓。比一比新旧两个 Pod 的名字、节点和磁盘。
    label: StatefulSet
    poll:
      question: { en: We delete db-0. What is its replacement called?, zh-CN: 删掉 db-0，补上的 Pod 叫什么？ }
      options: [db-2, db-0, { en: It gets a random name, zh-CN: 一个随机的名字 }]
      right: 1
      whyNot:
        - en: A StatefulSet does not go on to the next number. It reuses the missing one, so the new pod gets the same disk.
          zh-CN: StatefulSet 不会接着往下编号，而是补上缺的那个编号，这样新 Pod 用的还是原来的磁盘。
        - en: That is what a Deployment does. A StatefulSet keeps the name, so that the other members can find the pod again.
          zh-CN: 那是 Deployment 的做法。StatefulSet 会保留名字，好让其他成员还能找到这个 Pod。
    do:
      - run: kubectl delete pod db-0
    play: &replacement [storeTerminate, recreate, launch]
    view: *cluster
    subject: [pods/default/db-0, persistentvolumeclaims/default/data-db-0]
    says:
      en: The new pod is `db-0` again, and has the same disk.
      zh-CN: 新 Pod 仍然叫 `db-0`，用的还是原来的磁盘。
    goal:
      objects: { kind: pod, name: db-0, where: { status.phase: Running, 'spec.volumes[0].persistentVolumeClaim.claimName': data-db-0 } }
    choices:
      - label: Deployment
        do:
          - run: kubectl delete pod $POD(web)
        play: *replacement
        subject: [newPods]
        says:
          en: Only the count is kept. The new pod has another name, and may land on any node.
          zh-CN: 不变的只有数量。新 Pod 换了名字，落在哪个节点都可以。
        goal:
          - ran: { command: delete, exitCode: 0 }
          - objects: { kind: pods, selector: app=web, where: { status.phase: Running }, count: 2 }
      - label: DaemonSet
        do:
          - run: kubectl delete pod $POD(agent@node-1)
        play: *replacement
        subject: [newPods]
        says:
          en: The new pod has another name, but it must run on the same node, node-1.
          zh-CN: 新 Pod 换了名字，但一定还在原来的节点 node-1 上。
        goal:
          - ran: { command: delete, exitCode: 0 }
          - objects: { kind: pods, selector: app=agent, where: { spec.nodeName: node-1, status.phase: Running }, count: 1 }

  - name: { en: Add a node, zh-CN: 增加一个节点 }
    text:
      en: Finally we add nodes. [The DaemonSet](daemonsets.apps/default/agent) gives each [a pod](newPods) at once, although nobody edited anything. [The Deployment](deployments.apps/default/web) and [the StatefulSet](statefulsets.apps/default/db) still have the two pods that we asked for, so they do nothing. All three are for programs that keep running. Work that ends belongs in a Job or a CronJob.
      zh-CN: 最后我们增加节点。虽然没有人改配置，[DaemonSet](daemonsets.apps/default/agent) 却立刻给每个新节点配上了[一个 Pod](newPods)。[Deployment](deployments.apps/default/web) 和 [StatefulSet](statefulsets.apps/default/db) 都已有两个副本，所以毫无动静。这三种工作负载都用于长期运行的程序；做完就结束的任务，要用 Job 或 CronJob。
    knobs:
      - { name: added, label: { en: Nodes to add, zh-CN: 增加几个节点 }, min: 1, max: 3, start: 1 }
    do:
      - fault: { type: nodeAdd, node: { name: node-3 } }
      - { when: { added: [2, 3] }, fault: { type: nodeAdd, node: { name: node-4 } } }
      - { when: { added: 3 }, fault: { type: nodeAdd, node: { name: node-5 } } }
    play: [nodeAdd, createPods]
    view: *cluster
    subject: [newPods]
    says:
      en: Only the DaemonSet puts a pod on the new node.
      zh-CN: 只有 DaemonSet 在新节点上创建了 Pod。
    goal:
      - objects: { kind: daemonset, name: agent, where: { status.numberReady: 3 } }
      - objects: { kind: pods, where: { spec.nodeName: node-3 }, count: 1 }
    measures:
      agents: { output: 'kubectl get daemonset agent -o jsonpath={.status.numberReady}' }
      servers: { output: 'kubectl get deployment web -o jsonpath={.status.readyReplicas}' }
      members: { output: 'kubectl get statefulset db -o jsonpath={.status.readyReplicas}' }
    results:
      - says:
          en: The DaemonSet now has $SEEN(agents) pods. The Deployment still has $SEEN(servers), and the StatefulSet $SEEN(members).
          zh-CN: DaemonSet 现在有 $SEEN(agents) 个 Pod，Deployment 仍是 $SEEN(servers) 个，StatefulSet 仍是 $SEEN(members) 个。

table:
  - [{ en: Kind, zh-CN: 类型 }, { en: Pods, zh-CN: Pod 数量 }, { en: A new pod keeps, zh-CN: 重建后保留 }, { en: Suits, zh-CN: 适合 }]
  - [Deployment, { en: As set, zh-CN: 自行设定 }, { en: Nothing, zh-CN: 无 }, { en: Web servers, zh-CN: Web 服务 }]
  - [StatefulSet, { en: As set, zh-CN: 自行设定 }, { en: Name and disk, zh-CN: 名字和磁盘 }, { en: Databases, zh-CN: 数据库 }]
  - [DaemonSet, { en: One per node, zh-CN: 每节点一个 }, { en: Its node, zh-CN: 所在节点 }, { en: Node agents, zh-CN: 日志、监控 }]

quiz:
  stop: 5
  ask:
    en: An order service saves everything in a separate database. You want three copies of it, and today the cluster has three nodes. Which kind fits best?
    zh-CN: 某订单服务把所有数据都存进独立的数据库。你想运行三个副本，集群目前正好有三个节点。用哪种最合适？
  options:
    - text: Deployment
      right: true
      because: { en: 'The pods keep nothing themselves, so any can replace another.', zh-CN: Pod 自己不存数据，可以互相替代。 }
    - text: StatefulSet
      because: { en: The state is in the database. These pods need no fixed name or disk., zh-CN: 状态在数据库里，这些 Pod 不需要固定的名字和磁盘。 }
    - text: DaemonSet
      because: { en: The number of copies would change with the number of nodes., zh-CN: 那样副本数就会跟着节点数变。 }
lesson: challenge-workloads
docs: /docs/concepts/workloads/controllers/
