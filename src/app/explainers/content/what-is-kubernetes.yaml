question:
  en: What is Kubernetes, and why not only Docker?
  zh-CN: Kubernetes 是什么？只用 Docker 不行吗？
wordings:
  en: [What is K8s?, What is container orchestration?, How does Kubernetes differ from Docker?, What are the main features and benefits of Kubernetes?, Does Kubernetes still use Docker?, What is a container runtime?, Do Docker images still work now that Docker support is removed?]
  zh-CN: [什么是 k8s, 为什么需要容器编排, Kubernetes 和 Docker 的关系与区别, Kubernetes 有哪些功能和优势, k8s 为什么弃用 Docker, 什么是容器运行时, 不再支持 Docker 后镜像还能用吗]
answer:
  en: Kubernetes runs your programs on a group of machines, and keeps them running when a program or a machine fails. Docker runs containers on one machine, and fails with that machine. You tell Kubernetes what should run, and it keeps that true across many machines.
  zh-CN: Kubernetes 在一组机器上替你运行程序，程序或机器出了故障，它会让程序重新跑起来。Docker 只在一台机器上运行容器，机器一坏它也跟着停。而你只要告诉 Kubernetes 该运行什么，它就会在许多台机器上替你维持下去。

cluster: { nodes: 2 }
setup:
  - run: docker run -d --name web --restart always nginx:1.27
  - run: docker run -d --name blog nginx:1.27

thumbnail: 4
stops:
  - name: { en: Docker on one machine, zh-CN: 一台机器上的 Docker }
    text:
      en: 'You run a website and a blog on one machine. Each is a **container**: a program packed with all the files that it needs. **Docker** is a tool that runs containers. What if they crash in the night? Crash them now. [blog](#cluster-container:name=blog) stays dead. [web](#cluster-container:name=web) comes back, because we asked Docker to restart it.'
      zh-CN: 你在一台机器上运行着一个网站和一个博客。它们各是一个**容器**，也就是和所需文件打包在一起的程序。**Docker** 是运行容器的工具。要是它们半夜崩溃了呢？现在就让它们崩溃试试。[blog](#cluster-container:name=blog) 就此停止；[web](#cluster-container:name=web) 又回来了，因为我们事先让 Docker 自动重启它。
    aside:
      en: Both containers run nginx, a web server. The number 137 is the exit code of a program that was killed.
      zh-CN: 两个容器里运行的都是 Web 服务器 nginx。137 是程序被强行杀死时的退出码。
    do:
      - run: ssh node-1 pkill -9 nginx
    play: [machine_killed]
    view: &plain { name: cluster, without: [lanes, control-plane] }
    subject: [dockerContainer]
    says:
      en: Docker alone can restart a crashed container on the same machine, if it is asked to.
      zh-CN: 只要事先设置，容器崩溃后 Docker 自己就能在同一台机器上重启它。
    goal:
      - output: { of: 'docker inspect --format {{.State.Status}},{{.RestartCount}} web', equals: 'running,1' }
      - output: { of: 'docker inspect --format {{.State.Status}} blog', equals: exited }

  - name: { en: The machine fails, zh-CN: 机器坏了 }
    text:
      en: A machine that runs containers is called a **node**. Pull the plug of [node-1](nodes//node-1). The website stops, and so does Docker, which ran on the same machine. [node-2](nodes//node-2) is healthy, but it stays empty, because only node-1 knew about the website. Somebody must wake up and start it by hand.
      zh-CN: 运行容器的机器叫**节点**。拔掉 [node-1](nodes//node-1) 的电源。网站停了，同一台机器上的 Docker 也停了。[node-2](nodes//node-2) 一切正常，却始终空着，因为只有 node-1 知道有这个网站。只能等人半夜爬起来，手动启动它。
    do:
      - fault: { type: nodeStop, node: node-1 }
    until: nodeStop
    play: [nodeStop]
    view: *plain
    cause: none
    subject: [nodes//node-1]
    says:
      en: With only Docker, the server is lost with its machine, and node-2 stays empty.
      zh-CN: 只用 Docker 时，机器一坏服务就停了，node-2 始终空着。
    goal:
      - not: { output: { of: ssh node-2 pgrep nginx, matches: '\d' } }

  - name: { en: Tell the cluster instead, zh-CN: 改为告诉集群 }
    text:
      en: Kubernetes joins nodes into one group, a **cluster**. [The part that manages them](#cluster-control-plane) is the **control plane**. We start again, and ask it for one web server with the command **kubectl**. The control plane stores [our request](deployments.apps/default/web) as a **Deployment**, which means “keep this program running”. Then it picks a node, and starts the container there, in [a wrapper](newPods) called a **pod**.
      zh-CN: Kubernetes 把多个节点连成一个整体，叫作**集群**。[管理这些节点的部分](#cluster-control-plane)叫**控制平面**。我们从头再来，用 **kubectl** 命令向它要一个 Web 服务器。控制平面把[这个要求](deployments.apps/default/web)存成一个 **Deployment**，意思是“让这个程序一直运行”。接着它挑一个节点，在那里启动容器。容器外面还套着[一层外壳](newPods)，叫作 **Pod**。
    do:
      - fault: { type: nodeStart, node: node-1 }
      - run: docker rm -f web blog
      - run: kubectl create deployment web --image=nginx:1.27
    since: 3
    play: [store, schedule, bind]
    view: &managed { name: cluster, layers: [control-plane], without: [lanes] }
    unnamed: all
    cause: schedule
    subject: [deployments.apps/default/web]
    says:
      en: The server runs on node-1 again, but now the control plane knows that it should exist.
      zh-CN: 服务又运行在 node-1 上，但这次控制平面知道它应该存在。
    goal:
      objects: { kind: pods, count: 1, where: { spec.nodeName: node-1, 'status.conditions[type=Ready].status': 'True' } }

  - name: { en: The same failure again, zh-CN: 同样的故障再来一次 }
    text:
      en: The control plane keeps comparing what you asked for with what really runs. Pull the plug of node-1 again. Kubernetes waits about six minutes, in case the node comes back. Then it starts [a new pod](newPods) on the other node. Nobody had to wake up or type a command.
      zh-CN: 控制平面会不断对比你的要求和实际情况。再拔一次 node-1 的电源。Kubernetes 先等大约六分钟，看节点会不会恢复，然后在另一个节点上启动[一个新的 Pod](newPods)。没有人需要起床，也没有人输入命令。
    aside:
      en: What you asked for is the **desired state**, and restoring it is **self-healing**. At first the silent node still counts as Ready, or able to work. Once it is marked NotReady, the pod **tolerates** that for five minutes. Then Kubernetes gives the pod up, or **evicts** it.
      zh-CN: 你提出的要求叫**期望状态**，自动恢复到这个状态叫**自愈**。节点刚失联时仍被当作 Ready，也就是能正常工作。被标为 NotReady 之后，Pod 还会**容忍**五分钟。等不到，Kubernetes 就放弃这个 Pod，这叫**驱逐**。
    poll:
      question:
        en: node-1 loses power again. What does Kubernetes do?
        zh-CN: node-1 再次断电，Kubernetes 会怎么做？
      options:
        - { en: Reboots node-1, zh-CN: 重启 node-1 }
        - { en: Moves the running process, zh-CN: 把运行中的进程迁走 }
        - { en: Starts a new copy, zh-CN: 另外启动一份 }
      right: 2
      whyNot:
        - en: Kubernetes manages the programs on the machines. It cannot switch a machine back on.
          zh-CN: Kubernetes 管理的是机器上的程序，它没法给机器重新通电。
        - en: The running program was lost when the power failed, so there is nothing left to move.
          zh-CN: 一断电，运行中的程序就没了，已经没有东西可以迁走。
    knobs:
      - { name: copies, label: { en: Copies of the server, zh-CN: 服务运行几份 }, min: 1, max: 4, start: 1 }
      - name: machine
        label: { en: Power off (or click the machine), zh-CN: 给哪台机器断电（也可以点击视图中的机器） }
        options: [{ value: node-1, target: nodes//node-1 }, { value: node-2, target: nodes//node-2 }]
        start: node-1
    do:
      - { when: { copies: [2, 3, 4] }, run: kubectl scale deployment web --replicas=$KNOB(copies) }
      - { when: { machine: node-1 }, fault: { type: nodeStop, node: node-1 } }
      - { when: { machine: node-2 }, fault: { type: nodeStop, node: node-2 } }
    since: 2
    play: [nodeStop, evictAndReplace, launch]
    view: &cluster { name: cluster, layers: [control-plane] }
    unnamed: all
    cause: create
    subject: [newPods]
    says:
      en: With Kubernetes, a new server starts on node-2 without anybody’s help.
      zh-CN: 有了 Kubernetes，不用人插手，服务就在 node-2 上恢复了。
    goal:
      objects: { kind: pods, count: 1, where: { spec.nodeName: node-2, 'status.conditions[type=Ready].status': 'True' } }
    measures:
      lost: { count: dead, of: web }
      left: { least: ready, of: web }
      back: { last: ready, of: web }
    results:
      - seen: { lost: 0 }
        says: { en: No server ran on $KNOB(machine). That was luck., zh-CN: $KNOB(machine) 上恰好没有服务，这只是运气好。 }
      - seen: { left: 0 }
        says: { en: 'For $SEEN(back) s, no server ran. Then a new one did.', zh-CN: 有 $SEEN(back) 秒没有任何服务在运行，之后新的才顶上。 }
      - says:
          en: '$SEEN(left|copy|copies) kept running, and after $SEEN(back) s there were $KNOB(copies) again.'
          zh-CN: 有 $SEEN(left) 份一直在运行，$SEEN(back) 秒后又恢复到 $KNOB(copies) 份。
    turn:
      ask: { en: 'keep the site running, although a machine with a server loses power.', zh-CN: 让一台运行着服务的机器断电，而网站一刻也不中断。 }
      seen: { lost: { min: 1 }, left: { min: 1 } }
      parts:
        lost: { en: 'a copy loses its machine', zh-CN: '有服务所在的机器断电' }
        left: { en: 'the site keeps running', zh-CN: '网站不中断' }
      solution: { copies: 2 }

  - name: { en: Ask for more, zh-CN: 修改要求 }
    text:
      en: 'Everyday work is done in the same way: you change your request, and Kubernetes does the rest. We have switched node-1 on again. Ask [the Deployment](deployments.apps/default/web) for three copies. Kubernetes works out [which pods are missing](newPods), and picks a node for each. You can ask for a new version of the program just as easily.'
      zh-CN: 日常工作也是这样：你只管修改要求，其余的交给 Kubernetes。node-1 已经重新通电。让 [Deployment](deployments.apps/default/web) 运行三份。Kubernetes 会算出[还缺哪些 Pod](newPods)，并为每个挑好节点。想换成程序的新版本，也一样简单。
    aside:
      en: Managing containers across machines is called **orchestration**, and Kubernetes is an open-source system for it. Its name, spoken “koo-ber-NET-eez”, is Greek for the helmsman who steers a ship. The short form **K8s** (“kates”) counts the eight letters between the K and the s. The idea comes from Google’s own system, Borg. Older texts call the control plane Master.
      zh-CN: 跨机器管理容器叫**容器编排**，Kubernetes 就是一个开源的容器编排系统。它的名字来自希腊语，意思是舵手，读音近似“库伯内提斯”。简写 **K8s** 里的 8，指的是 K 和 s 之间的八个字母。这套做法源自 Google 内部的 Borg 系统。旧教材把控制平面叫作 Master（主节点）。
    label: { en: More copies, zh-CN: 多运行几份 }
    do:
      - fault: { type: nodeStart, node: node-1 }
      - run: kubectl scale deployment web --replicas=3
    since: 2
    play: [createPods, start]
    view: *managed
    unnamed: all
    subject: [newPods]
    says:
      en: Three copies now run on two nodes, so one failure cannot stop them all.
      zh-CN: 三份服务分布在两个节点上，坏一台机器也不会全部停掉。
    goal:
      - objects: { kind: deployment, name: web, where: { status.readyReplicas: 3 } }
      - objects: { kind: pods, count: { min: 1, max: 2 }, where: { spec.nodeName: node-1 } }
    choices:
      - label: { en: A new version, zh-CN: 更换版本 }
        do:
          - fault: { type: nodeStart, node: node-1 }
          - run: kubectl set image deployment/web nginx=nginx:1.28
        since: 2
        view: *cluster
        play: [launch, roundReplace]
        subject: [newPods]
        says:
          en: Kubernetes started a pod of version 1.28, and then removed the old one.
          zh-CN: Kubernetes 先启动 1.28 版的 Pod，再删除旧的。
        goal:
          objects: { kind: pods, count: 1, every: true, where: { 'spec.containers[0].image': 'nginx:1.28', 'status.conditions[type=Ready].status': 'True' } }

  - name: { en: Where is Docker now?, zh-CN: Docker 去哪儿了 }
    text:
      en: Each node still needs a program that starts containers, a **container runtime**. This used to be Docker. Kubernetes 1.24 removed its adapter for Docker, dockershim, and here uses [containerd](#cluster-actor), which Docker itself is built on. Docker still packs a program and its files into an **image**, from which any runtime can start a container.
      zh-CN: 每个节点仍然需要一个真正启动容器的程序，即**容器运行时**。过去用的是 Docker。Kubernetes 1.24 移除了对接它的 dockershim，这里用的是 [containerd](#cluster-actor)，Docker 的底层也是它。Docker 仍然用来把程序和文件打包成**镜像**，任何运行时都能用镜像启动容器。
    deeper: true
    keywords: [dockershim, containerd]
    do:
      - run: kubectl get nodes -o custom-columns=NAME:.metadata.name,RUNTIME:.status.nodeInfo.containerRuntimeVersion
    view: *managed
    unnamed: all
    cause: run
    output: true
    subject: [output]
    says:
      en: The nodes run their containers with containerd, and do not need Docker.
      zh-CN: 节点用 containerd 运行容器，不需要 Docker。
    goal:
      objects: { kind: node, name: node-2, where: { status.nodeInfo.containerRuntimeVersion: { contains: containerd } } }

table:
  - [{ en: Task, zh-CN: 任务 }, { en: Docker alone, zh-CN: 只用 Docker }, Kubernetes]
  - [{ en: Build an image, zh-CN: 构建镜像 }, { en: 'Yes', zh-CN: 可以 }, { en: 'No', zh-CN: 不负责 }]
  - [{ en: Restart after a crash, zh-CN: 崩溃后重启 }, { en: If asked, zh-CN: 需要设置 }, { en: By default, zh-CN: 默认如此 }]
  - [{ en: Choose a machine, zh-CN: 选择机器 }, { en: By hand, zh-CN: 手动 }, { en: Automatic, zh-CN: 自动 }]
  - [{ en: Recover on another machine, zh-CN: 换一台机器恢复 }, { en: By hand, zh-CN: 手动 }, { en: Automatic, zh-CN: 自动 }]

quiz:
  stop: 2
  ask:
    en: You log in to a node of a cluster, and start a container with `docker run`. The node fails. What does Kubernetes do about that container?
    zh-CN: 你登录集群的一个节点，用 `docker run` 启动了一个容器，后来这个节点坏了。Kubernetes 会怎样处理这个容器？
  options:
    - text: { en: Nothing, zh-CN: 什么也不做 }
      right: true
      because:
        en: It was never part of the desired state, so nothing is missing.
        zh-CN: 期望状态里从来没有它，所以集群并不觉得少了什么。
    - text: { en: Replaces it at once, zh-CN: 立即另起一个 }
      because:
        en: Kubernetes does not adopt containers that others have started.
        zh-CN: Kubernetes 不会接管别人启动的容器。
    - text: { en: Replaces it after six minutes, zh-CN: 六分钟后另起一个 }
      because:
        en: That needs a stored object, such as a Deployment.
        zh-CN: 前提是集群里存有 Deployment 这样的要求。
lesson: first-pod
docs: /docs/concepts/overview/
