question:
  en: What is in etcd, and who talks to it?
  zh-CN: etcd 里存了什么？谁会访问它？
wordings:
  en: [What is etcd for?, Where is the state of a cluster stored?, How do the components communicate?, How does list and watch work?, What is a resourceVersion?, Why must etcd be backed up?]
  zh-CN: [etcd 的作用和特点, 集群的数据保存在哪里, 各组件之间如何通信, List-Watch 机制的原理, etcd 如何保证一致性, 为什么要备份 etcd]
answer:
  en: It is the database in which Kubernetes keeps everything that you asked for, and everything that was reported back. Only the API server talks to this distributed key-value store; the other components list and watch objects through the API server. Its members keep their copies consistent with the Raft algorithm.
  zh-CN: etcd 是 Kubernetes 的数据库，你的要求和各组件上报的实际状态都存在里面。只有 API 服务器直接访问这个分布式键值数据库，其他组件都通过 API 服务器的 List-Watch 机制获取变化。etcd 的各成员用 Raft 算法保持数据一致。

cluster: { nodes: 2, etcdMembers: 3 }
setup:
  - run: kubectl run web --image=nginx:1.27

thumbnail: 4
stops:
  - name: { en: The cluster’s database, zh-CN: 集群的数据库 }
    text:
      en: A program that crashes forgets all that it has not written down. So the cluster writes everything into one database, [etcd](etcd). It holds **objects**, the records of things such as nodes and [pods](#stored-Pod-web), but no images, logs or application files. Watch us save a colour setting as [a ConfigMap](configmaps/default/theme). It goes through [the API server](kube-apiserver), the only component connected to etcd.
      zh-CN: 程序一崩溃，没保存的数据就全丢了。所以集群把需要保留的数据都写进数据库 [etcd](etcd)。里面存的是**对象**，即节点、[Pod](#stored-Pod-web) 等的记录，而不是镜像、日志或应用的文件。看，我们把颜色配置存成 [ConfigMap](configmaps/default/theme)。写入请求要经过 [API 服务器](kube-apiserver)，视图中只有这个组件与 etcd 相连。
    do:
      - run: kubectl create configmap theme --from-literal=colour=red
    until: store
    play: [submit, store]
    view: &flow { name: flow }
    subject: [configmaps/default/theme]
    says:
      en: etcd holds every object, and only the API server talks to it.
      zh-CN: 所有对象都存在 etcd 里，只有 API 服务器会访问它。
    goal:
      objects: { kind: configmap, name: theme, where: { data.colour: red } }

  - name: { en: Keys and revisions, zh-CN: 键与修订版本 }
    text:
      en: etcd has no tables. It is a **key-value store**, in which [a key](#key-row:path=/registry/configmaps/default/theme) looks like a file’s path, and its value is the whole object. (Nodes are still under `minions`, their old name.) We change [the colour](#json-other). Every write gets a higher number, its [revision](#key-revisions), and Kubernetes shows the latest as the object’s `resourceVersion`.
      zh-CN: etcd 里没有表，它是**键值数据库**：[键](#key-row:path=/registry/configmaps/default/theme)形似文件路径，值就是整个对象（视图中的 `minions` 是节点的旧称）。我们来修改[颜色](#json-other)。每次写入都会得到一个更大的编号，叫做[修订版本](#key-revisions)。对象的 `resourceVersion` 就是该对象最新的修订版本。
    keywords: [resourceVersion, key-value, /registry, 键值存储]
    knobs:
      - { name: colour, label: { en: Change the colour from red to, zh-CN: 把颜色从 red 改成 }, suggestions: [blue, green, red], start: blue }
    do:
      - run: kubectl patch configmap theme -p '{"data":{"colour":"$KNOB(colour)"}}'
    play: [store]
    view: { name: flow, explorer: etcd, select: /registry/configmaps/default/theme }
    subject: [keyRevisions, field:other]
    says:
      en: Each object is one key, and each write gives it a new revision.
      zh-CN: 一个对象就是一个键，每写一次就多一个修订版本。
    goal:
      objects: { kind: configmap, name: theme, where: { data.colour: blue } }
    measures:
      same: { printed: no change }
      revision: { output: "kubectl get configmap theme -o 'jsonpath={.metadata.resourceVersion}'" }
    results:
      - seen: { same: null }
        says: { en: 'The key now holds “$KNOB(colour)”, at revision $SEEN(revision).', zh-CN: 这个键现在存的是“$KNOB(colour)”，修订版本是 $SEEN(revision)。 }
      - says:
          en: Nothing differs, so the API server writes nothing. The revision is still $SEEN(revision).
          zh-CN: 内容没有变化，API 服务器就不写入，修订版本仍是 $SEEN(revision)。
    turn:
      ask: { en: send a patch that makes no new revision., zh-CN: 发出一次修改，却不产生新的修订版本。 }
      seen: { same: no change }
      parts:
        same: { en: 'a patch with no new revision', zh-CN: '修改不产生新的修订版本' }
      solution: { colour: red }

  - name: { en: Who hears of a change, zh-CN: 谁会得知变化 }
    text:
      en: Asking for news again and again would be wasteful. Instead, a component lists its objects once, and then keeps a **watch** open, a connection on which each later change arrives. We create an object. etcd tells only [the API server](#key-servers), which passes the change on to [the components that watch such objects](#key-clients).
      zh-CN: 反复询问有没有变化太浪费了。所以组件只完整读取一次（List），之后就保持一条**监视**（Watch）连接，等变化推送过来。我们新建一个对象：etcd 只通知 [API 服务器](#key-servers)，再由后者通知[监视这类对象的组件](#key-clients)。
    keywords: [list-watch, watch, 监听]
    label: { en: A pod, zh-CN: Pod }
    do:
      - run: kubectl run shop --image=nginx:1.27
    play: [store]
    view: { name: flow, explorer: etcd, select: /registry/pods/default/ }
    subject: [keyServers]
    says:
      en: The scheduler, controllers, kubelets and others watch pods, all through the API server.
      zh-CN: 调度器、控制器和 kubelet 等都通过 API 服务器监视 Pod。
    goal:
      objects: { kind: pod, name: shop, where: { status.phase: Running } }
    choices:
      - label: { en: A Deployment, zh-CN: Deployment }
        do:
          - run: kubectl create deployment shop --image=nginx:1.27
        play: [store]
        view: { name: flow, explorer: etcd, select: /registry/deployments/default/ }
        subject: [keyServers]
        says:
          en: Only controllers watch Deployments. The nodes hear just of the pods that result.
          zh-CN: 只有控制器监视 Deployment，节点只知道由此生成的 Pod。
        goal:
          objects: { kind: deployment, name: shop, where: { status.readyReplicas: 1 } }

  - name: { en: Three copies, zh-CN: 三份数据 }
    text:
      en: One copy would be too risky, so our etcd has three members, which agree through the **Raft** algorithm. [The leader](#member-etcd-2) adds each write to a log and sends it to the others. The write is **committed**, or final, once a majority has it. We stop [one member](#member-etcd-0), and save [another ConfigMap](configmaps/default/sizes). [Two of three](#etcd-majority) are enough to store it.
      zh-CN: 只存一份太危险，所以这里的 etcd 有三个成员，靠 **Raft** 算法达成一致。[领导者](#member-etcd-2)把每次写入追加到日志，再发给其他成员；过半成员都记下了，这次写入才算**提交**。我们停掉[一个成员](#member-etcd-0)，再保存[一个 ConfigMap](configmaps/default/sizes)。[三个里还有两个](#etcd-majority)，足以完成写入。
    aside:
      en: Some tutorials say that a cluster needs at least three nodes. One will do. Three etcd members only let the cluster lose one of them.
      zh-CN: 有些教程说，集群至少需要三个节点。其实一个节点就够了。etcd 用三个成员，只是为了在一个成员故障时集群仍能工作。
    keywords: [Raft, consensus, at least three nodes, 强一致性, 共识算法, 至少三个节点]
    do:
      - fault: { type: componentStop, component: etcd/etcd-0 }
      - run: kubectl create configmap sizes --from-literal=font=12
    until: store
    play: [componentStop, submit, store]
    view: *flow
    subject: [configmaps/default/sizes]
    says:
      en: Two of the three members have the new object, which is enough to commit it.
      zh-CN: 三个成员中有两个记下了新对象，足以提交。
    goal:
      objects: { kind: configmap, name: sizes }

  - name: { en: A second member stops, zh-CN: 再停一个成员 }
    text:
      en: We stop a second member. [etcd](etcd*) now has no majority, and [even a read fails](#chapter-output), although [the pods](pods/default/*) keep running. If its data were lost for good, the cluster would forget every object. So take regular backups with `etcdctl snapshot save`, and guard them, because they contain your Secrets too.
      zh-CN: 再停掉一个成员，[etcd](etcd*) 的在线成员就不足半数了，[连读取也会失败](#chapter-output)，不过 [Pod](pods/default/*) 还在运行。如果数据彻底丢失，集群的对象就全没了。所以要定期用 `etcdctl snapshot save` 备份，并妥善保管，因为备份里也有 Secret。
    keywords: [backup, snapshot, etcdctl, 备份, 快照]
    poll:
      question: { en: One member of three will be left. What can kubectl still do?, zh-CN: 三个成员只剩一个时，kubectl 还能做什么？ }
      options:
        - { en: 'Read objects, but not write', zh-CN: 可以读，但不能写 }
        - { en: Neither read nor write, zh-CN: 读写都不行 }
        - { en: Both read and write, zh-CN: 读写都可以 }
      right: 1
      whyNot:
        - en: Reading needs a majority too, because one member alone cannot know whether its data is up to date.
          zh-CN: 读取也需要过半成员，因为单独一个成员无法确定自己的数据是不是最新的。
        - en: The last member has a copy of the data, but etcd needs two of its three members to answer these requests.
          zh-CN: 剩下的成员虽然有一份数据，但三个成员里至少要有两个在线，etcd 才能处理这些请求。
    do:
      - fault: { type: componentStop, component: etcd/etcd-1 }
      - run: kubectl get configmap theme
    play: [componentStop]
    view: *flow
    output: true
    subject: [output]
    says:
      en: Without a majority of etcd’s members, requests fail, but the pods keep running.
      zh-CN: 在线的 etcd 成员不过半，请求就会失败，但 Pod 仍在运行。
    goal:
      - ran: { command: get configmap, exitCode: 1 }
      - output: { of: ssh node-1 sudo crictl ps, matches: web|shop }

quiz:
  stop: 1
  ask:
    en: A MySQL pod and its disk have been destroyed. You restore yesterday’s backup of etcd. What comes back?
    zh-CN: 一个 MySQL Pod 连同磁盘一起被销毁了。用昨天的 etcd 备份恢复，能找回什么？
  options:
    - text: { en: Only the pod’s definition, zh-CN: 只有 Pod 的定义 }
      right: true
      because: { en: etcd holds objects. The data on a disk needs a backup of its own., zh-CN: etcd 只存对象，磁盘上的数据需要另行备份。 }
    - text: { en: The definition and MySQL’s tables, zh-CN: Pod 的定义和 MySQL 的表 }
      because: { en: An application’s files never pass through etcd., zh-CN: 应用的文件从不经过 etcd。 }
    - text: { en: The definition and the pod’s logs, zh-CN: Pod 的定义和日志 }
      because: { en: Logs are files on the node., zh-CN: 日志是节点上的文件。 }
lesson: two-of-three
docs: /docs/tasks/administer-cluster/configure-upgrade-etcd/
