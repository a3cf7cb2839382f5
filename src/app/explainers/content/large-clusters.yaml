question:
  en: What limits the size of a cluster?
  zh-CN: 集群的规模受什么限制？
wordings:
  en: [How many nodes can a cluster have?, How large can a cluster be?, How does the control plane scale?, What load do idle nodes cause?, Do more etcd members make a cluster faster?, What is the bottleneck of a large cluster?]
  zh-CN: [一个集群最多能有多少节点, 控制平面如何扩展, 空闲节点会带来多少负载, etcd 成员越多越快吗, 大规模集群的瓶颈在哪里]
answer:
  en: Every machine keeps reporting to one office, so the work there grows with each machine, even an idle one. That office is the control plane, whose API servers can be multiplied, but whose scheduler and database cannot share their work. Kubernetes is designed for up to 5,000 nodes and 150,000 pods.
  zh-CN: 每台机器都要不停地向同一个管理处汇报，所以机器越多，管理处就越忙，哪怕机器闲着也一样。这个管理处就是控制平面：API 服务器可以增加，调度器和数据库的工作却无法分摊。Kubernetes 的设计上限是 5000 个节点、15 万个 Pod。

cluster: { nodes: 2, controlPlanes: 3 }
setup:
  - fault: { type: componentStop, component: kube-apiserver/cp-2 }
  - fault: { type: componentStop, component: kube-apiserver/cp-3 }

thumbnail: 3
stops:
  - name: { en: Even idle machines report, zh-CN: 闲着的机器也要汇报 }
    text:
      en: 'Imagine a manager whose staff each ring every ten seconds, just to say “I am still here”. A cluster works like that. Each machine, or **node**, sends such a **heartbeat** to [the API server](#load-server), the program that takes every request. [These nodes](#load-nodes) run nothing of ours. Add some, and watch the pile of one minute’s messages grow.'
      zh-CN: 想象一位经理，手下每个人每隔十秒就打来电话，只为说一句“我还在”。集群就是这样工作的。每台机器（**节点**）都要把这样的**心跳**发给 [API 服务器](#load-server)，也就是接收所有请求的那个程序。[这些节点](#load-nodes)上没有运行我们的任何程序。加几个节点，看看一分钟会有多少条消息。
    keywords: [heartbeat, 心跳]
    knobs:
      - { name: nodes, label: { en: Nodes, zh-CN: 节点数 }, min: 2, max: 8, start: 4 }
    do:
      - { when: { nodes: [3, 4, 5, 6, 7, 8] }, fault: { type: nodeAdd, node: { name: node-3 } } }
      - { when: { nodes: [4, 5, 6, 7, 8] }, fault: { type: nodeAdd, node: { name: node-4 } } }
      - { when: { nodes: [5, 6, 7, 8] }, fault: { type: nodeAdd, node: { name: node-5 } } }
      - { when: { nodes: [6, 7, 8] }, fault: { type: nodeAdd, node: { name: node-6 } } }
      - { when: { nodes: [7, 8] }, fault: { type: nodeAdd, node: { name: node-7 } } }
      - { when: { nodes: [8] }, fault: { type: nodeAdd, node: { name: node-8 } } }
      - run: sleep 60
    view: &load { name: flow, explorer: load }
    subject: [serverLoad]
    says:
      en: Each idle node sends about six heartbeats a minute, so the load grows with every node.
      zh-CN: 每个空闲节点每分钟约发六次心跳，所以每多一个节点，负载就多一分。
    goal:
      objects: { kind: leases, namespace: kube-node-lease, count: 4 }
    measures:
      beats: { heartbeats: true }
    results:
      - says:
          en: $KNOB(nodes) idle nodes sent $SEEN(beats) heartbeats in a minute. 5,000 nodes send about 500 a second.
          zh-CN: $KNOB(nodes) 个空闲节点一分钟发了 $SEEN(beats) 次心跳。5000 个节点每秒要发约 500 次。

  - name: { en: Only changes are sent, zh-CN: 只发送变化 }
    text:
      en: Nodes must also learn what to run. If each kept asking, the pile would be far higher. Instead, a node keeps a **watch** open, a connection on which [the API server](#load-server) sends only the changes that concern it. We start one program, in a **pod**, and only [one node](#load-nodes) hears of it. But a **Service**, a common address for pods, must work everywhere, so every node is told.
      zh-CN: 节点还得知道自己该运行什么。如果每个节点都反复来问，消息会多得多。所以节点保持着一条**监视**连接，[API 服务器](#load-server)只通过这条连接推送与该节点有关的变化。我们启动一个 **Pod** 来运行程序，只有[一个节点](#load-nodes)收到了消息。而 **Service** 是一组 Pod 的共同地址，必须处处可用，所以每个节点都会收到通知。
    keywords: [watch, polling, 轮询]
    label: { en: Start a pod, zh-CN: 启动一个 Pod }
    do:
      - run: kubectl run web --image=nginx:1.27
    view: *load
    subject: [serverLoad]
    says:
      en: Only the node that runs the new pod is told about it.
      zh-CN: 只有运行新 Pod 的那个节点收到了通知。
    goal: &running
      objects: { kind: pod, name: web, where: { status.phase: Running } }
    choices:
      - label: { en: A pod with a Service, zh-CN: Pod 加上 Service }
        do:
          - run: kubectl run web --image=nginx:1.27 --port=80 --expose
        subject: [serverLoad]
        says:
          en: Every node is told about the Service, so such a change costs more in a larger cluster.
          zh-CN: 每个节点都收到了 Service 的通知，所以集群越大，这类变化的开销也越大。
        goal:
          - *running
          - objects: { kind: service, name: web }

  - name: { en: API servers can be added, zh-CN: API 服务器可以增加 }
    text:
      en: An API server keeps no data of its own, so several can work side by side. This cluster has three, of which we had stopped two. We start a second, and double the nodes. [The new nodes](#load-nodes) connect to the server with the fewest clients, so [the first one’s pile](#load-server) stays about as high as it was. Joining takes many messages, but a minute later the two piles are even.
      zh-CN: API 服务器自己不保存数据，所以多个实例可以同时工作。这个集群有三个实例，之前我们停掉了其中两个。现在启动第二个，再把节点增加一倍。[新节点](#load-nodes)会连到客户端最少的服务器上，所以[第一个服务器的消息](#load-server)基本没有变多。节点加入时消息很多，但一分钟后两个服务器的消息量就差不多了。
    do:
      - fault: { type: componentStart, component: kube-apiserver/cp-2 }
      - fault: { type: nodeAdd, node: { name: node-5 } }
      - fault: { type: nodeAdd, node: { name: node-6 } }
      - fault: { type: nodeAdd, node: { name: node-7 } }
      - fault: { type: nodeAdd, node: { name: node-8 } }
      - run: sleep 60
    view: *load
    subject: [serverLoad]
    says:
      en: Two API servers share the messages of eight nodes.
      zh-CN: 两个 API 服务器分担八个节点的消息。
    goal:
      objects: { kind: leases, namespace: kube-node-lease, count: 8 }

  - name: { en: One scheduler works, zh-CN: 只有一个调度器在工作 }
    text:
      en: Not every part can share its work. The **scheduler** chooses a node for each new pod, and two of them could give away the same free room. So of [our three](kube-scheduler/*), only the one with the star works. The others are **standbys**, which wait in case it fails. We ask for three more pods, and that one scheduler places them all, one after another.
      zh-CN: 并不是每个组件都能分摊工作。**调度器**负责给每个新 Pod 挑选节点，如果两个同时工作，就可能把同一份资源分出去两次。所以[三个调度器](kube-scheduler/*)里只有带星号的那个在工作，其余的是**备用实例**，只在它出故障时才接手。我们再加三个 Pod，全都由这一个调度器逐个安排。
    keywords: [standby]
    poll:
      question: { en: 'Three schedulers run, and three new pods need a node. How many schedulers place them?', zh-CN: 三个调度器都在运行，有三个新 Pod 等着分配节点。会有几个调度器来处理？ }
      options:
        - { en: One, zh-CN: 一个 }
        - { en: Two, zh-CN: 两个 }
        - { en: All three, zh-CN: 三个 }
      right: 0
      whyNot:
        - en: Even two schedulers working at once could give the same free room to different pods.
          zh-CN: 哪怕只有两个调度器同时工作，也可能把同一份资源分给不同的 Pod。
        - en: The extra schedulers do not share the work. They only wait in case the working one fails.
          zh-CN: 多出来的调度器并不分摊工作，只在正在工作的调度器出故障时才接手。
    do:
      - fault: { type: componentStart, component: kube-apiserver/cp-3 }
      - run: kubectl create deployment shop --image=nginx:1.27 --replicas=3
    since: 2
    until: schedule
    play: [schedule]
    view: &flow { name: flow }
    subject: [kube-scheduler/cp-1]
    says:
      en: One scheduler places every pod. The other two only wait.
      zh-CN: 所有 Pod 都由一个调度器安排，另外两个只是等着。
    goal:
      objects: { kind: lease, namespace: kube-system, name: kube-scheduler, where: { spec.holderIdentity: { matches: ^cp-1_ } } }

  - name: { en: One database for all, zh-CN: 大家共用一个数据库 }
    text:
      en: In the end every change, and every heartbeat, is written to one database, [etcd](etcd/*). Each of its three members keeps all the data, and a write counts only once a **majority** has it. We stop one member and save a setting, which the other two must both store. More members make etcd safer, but no faster. So beyond a few thousand nodes, people build several clusters.
      zh-CN: 所有的变化，包括每一次心跳，最后都要写进同一个数据库 [etcd](etcd/*)。它的三个成员各自保存全部数据，一次写入要等**多数**成员都存好才算数。我们停掉一个成员，再保存一项设置，剩下的两个成员都得写入这项设置。成员多了，etcd 会更可靠，却不会更快。所以节点超过几千个时，通常会改用多个集群。
    keywords: [majority, scalability, 可扩展性]
    do:
      - fault: { type: componentStop, component: etcd/cp-3 }
      - run: kubectl create configmap theme --from-literal=colour=red
    play: [componentStop, store]
    view: *flow
    subject: [etcd/cp-1, etcd/cp-2]
    says:
      en: Every write needs a majority of etcd’s members, so adding members adds no speed.
      zh-CN: 每次写入都需要 etcd 的多数成员参与，所以增加成员并不能提速。
    goal:
      objects: { kind: configmap, name: theme }

table:
  - [{ en: Part, zh-CN: 组件 }, { en: Who works, zh-CN: 谁在工作 }, { en: More copies bring, zh-CN: 增加实例的好处 }]
  - [{ en: API server, zh-CN: API 服务器 }, { en: 'All, each for some clients', zh-CN: 全部，各管一部分客户端 }, { en: Capacity and safety, zh-CN: 容量更大，也更可靠 }]
  - [{ en: Scheduler, zh-CN: 调度器 }, { en: One, zh-CN: 只有一个 }, { en: Only safety, zh-CN: 只是更可靠 }]
  - [etcd, { en: 'All, on every write', zh-CN: 全部，每次写入都参与 }, { en: Only safety, zh-CN: 只是更可靠 }]

quiz:
  stop: 3
  ask:
    en: A cluster has grown, and its parts are slow. Of which part do more copies share the work?
    zh-CN: 集群变大之后，各个组件都慢了下来。增加哪个组件的实例，能分摊它的工作？
  options:
    - text: { en: The members of etcd, zh-CN: etcd 的各个成员 }
      because: { en: Each member stores every write., zh-CN: 每个成员都要保存每一次写入。 }
    - text: { en: The API server, zh-CN: API 服务器 }
      right: true
      because: { en: 'It keeps no data, so any copy can answer any client.', zh-CN: API 服务器不保存数据，任何一个实例都能响应任何客户端。 }
    - text: { en: The scheduler, zh-CN: 调度器 }
      because: { en: 'Only one works, and the others wait.', zh-CN: 只有一个调度器在工作，其余的都在等待。 }
lesson: high-availability
docs: /docs/setup/best-practices/cluster-large/
