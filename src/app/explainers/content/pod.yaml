question:
  en: What is a pod?
  zh-CN: 什么是 Pod？
wordings:
  en: [How does a pod differ from a container?, How do containers in one pod communicate?, What is an init container?, What is a sidecar container?, Why would a pod have several containers?, What is the smallest unit in Kubernetes?, How do I run a task before my container starts?, How do containers in a pod share files?]
  zh-CN: [Pod 和容器的区别, 同一个 Pod 里的容器如何通信, Init 容器有什么用, 什么是边车容器, Pod 内的容器共享哪些资源, Kubernetes 的最小调度单位, 如何在容器启动前执行初始化任务, 一个 Pod 里为什么要放多个容器]
answer:
  en: 'It is a small group of programs, often just one, that always run together on one machine. Pods exist because some containers must work side by side: they share one IP address, and can share files. Kubernetes places, copies and deletes whole pods, never single containers.'
  zh-CN: 它是总在同一台机器上一起运行的一小组程序，往往只有一个。之所以要有 Pod，是因为有些容器必须紧挨着工作：它们共用一个 IP 地址，还可以共用文件。Kubernetes 部署、复制和删除的都是整个 Pod，而不是单个容器。

cluster: { nodes: 1 }
files:
  - name: shop.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: shop
      spec:
        terminationGracePeriodSeconds: 1
        containers:
          - name: web
            image: nginx:1.27
            volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]
          - name: helper
            image: busybox:1.36
            command: [sh, -c, 'echo Welcome > /site/index.html; exec sleep infinity']
            volumeMounts: [{name: site, mountPath: /site}]
        volumes: [{name: site, emptyDir: {}}]
  - name: cafe.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: cafe
      spec:
        terminationGracePeriodSeconds: 1
        initContainers:
          - name: prepare
            image: busybox:1.36
            command: [sh, -c, 'sleep $KNOB(takes); $KNOB(fails.end)']
            volumeMounts: [{name: site, mountPath: /site}]
        containers:
          - name: web
            image: nginx:1.27
            volumeMounts: [{name: site, mountPath: /usr/share/nginx/html}]
        volumes: [{name: site, emptyDir: {}}]
  - name: news.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: news
      spec:
        initContainers:
          - name: log-reader
            restartPolicy: Always
            image: busybox:1.36
            command: [sh, -c, 'touch /logs/access.log; tail -f /logs/access.log']
            volumeMounts: [{name: logs, mountPath: /logs}]
        containers:
          - name: web
            image: nginx:1.27
            volumeMounts: [{name: logs, mountPath: /var/log/nginx}]
        volumes: [{name: logs, emptyDir: {}}]

thumbnail: 2
stops:
  - name: { en: Containers that belong together, zh-CN: 分不开的容器 }
    text:
      en: Why does Kubernetes run pods, and not just containers? Because some containers must stay together. Here [a helper](#sandbox-container:name=helper) writes a page, and [a web server](#sandbox-container:name=web) shows it to visitors. On different nodes, they could not work together. So both go into one **pod**, [shop](#pod-shop). Its containers always run on the same node, and are created and deleted together. A program that needs no helper gets a pod to itself, and most do.
      zh-CN: Kubernetes 为什么不直接运行容器，而要多一层 Pod？因为有些容器必须待在一起。这里，[辅助容器](#sandbox-container:name=helper)负责写网页，[Web 服务器](#sandbox-container:name=web)把它展示给访客。要是分到不同的节点上，它们就没法配合。所以两者放进同一个 **Pod**，也就是 [shop](#pod-shop)。Pod 里的容器总在同一个节点上，一起创建，一起删除。多数程序不需要帮手，就独自占一个 Pod。
    do:
      - apply: shop.yaml
    play: [startMany]
    view: &pod { name: cluster, layers: [inside], without: [lanes], nodeDetails: [] }
    cause: none
    subject: [container]
    says:
      en: One pod holds two containers, each with its own image, on one node.
      zh-CN: 一个 Pod 里有两个容器，镜像各不相同，运行在同一个节点上。
    goal:
      output: { of: kubectl get pod shop, contains: 2/2 }

  - name: { en: Who is localhost?, zh-CN: localhost 是谁 }
    text:
      en: A pod has one [address](#sandbox-address) on the network, its **IP address**, and all its containers share it. Each program there listens on its own number, a **port**. The web server has port 80. The name **localhost** means “my own address”, so the containers of a pod can use it to call each other. Send a request from `helper` to `localhost`, and [the web server](pods/default/shop) answers.
      zh-CN: 每个 Pod 在网络上有一个[地址](#sandbox-address)，即 **IP 地址**，由其中所有容器共用。每个程序在这个地址上各守一个编号，叫作**端口**，Web 服务器用的是 80 端口。**localhost** 这个名字表示“我自己的地址”，所以同一个 Pod 里的容器可以用它互相访问。从 `helper` 向 `localhost` 发一个请求，[Web 服务器](pods/default/shop)就会应答。
    aside:
      en: The address belongs to the pod’s shared environment, its **sandbox**, which holds one Linux network namespace for all the containers. That is also why two containers of a pod cannot listen on the same port.
      zh-CN: 这个地址属于整个 Pod 共用的环境，即**沙箱**，所有容器共用沙箱里的同一个网络命名空间。也正因为如此，同一个 Pod 里的两个容器不能监听同一个端口。
    keywords: [localhost, Address already in use]
    poll:
      question:
        en: The container helper calls localhost, which means “my own address”. Who answers?
        zh-CN: 容器 helper 访问 localhost，也就是“我自己的地址”。谁会应答？
      options:
        - { en: The container web, zh-CN: 容器 web }
        - { en: The node, zh-CN: 所在的节点 }
        - { en: 'Nobody, as helper has no server', zh-CN: 没有应答，helper 里没有服务器 }
      right: 0
      whyNot:
        - en: A pod has its own network, so localhost means the pod, and not the node that it runs on.
          zh-CN: Pod 有自己的网络，所以 localhost 指的是这个 Pod，而不是它所在的节点。
        - en: The containers of a pod share one network, so localhost also reaches a server in the other container.
          zh-CN: 同一个 Pod 的容器共用网络，所以通过 localhost 也能访问到另一个容器里的服务器。
    label: { en: From helper, zh-CN: 从 helper 访问 }
    do:
      - &fetch
        run: kubectl exec shop -c helper -- wget -qO- localhost
    view: *pod
    output: true
    subject: [podAddress]
    says:
      en: helper reached web on localhost, and got the page, Welcome.
      zh-CN: helper 通过 localhost 访问到了 web，得到页面 Welcome。
    goal:
      ran: { command: wget, output: { contains: Welcome } }
    choices:
      - label: { en: From another pod, zh-CN: 从别的 Pod 访问 }
        do:
          - run: kubectl run other --image=busybox:1.36 -- sleep infinity
          - run: kubectl exec other -- wget -qO- localhost
        subject: [podAddress]
        says:
          en: The call is refused. Even on the same node, another pod has its own localhost.
          zh-CN: 连接被拒绝。即使在同一个节点上，别的 Pod 也有自己的 localhost。
        goal:
          ran: { command: wget, output: { contains: refused } }

  - name: { en: A shared directory, zh-CN: 共用一个目录 }
    text:
      en: 'Each container has its own files, which come from its image. To share some, the pod needs a **volume**: a folder that several of its containers can use. Let `helper` write a new page into [the volume site](#sandbox-volume). `web` reads the same folder, and [serves the new page at once](#chapter-output). This is what a pod is for: one node, one address and shared folders, for containers that work as a team.'
      zh-CN: 每个容器都有自己的文件，来自各自的镜像。想共用文件，Pod 就需要一个**卷**，也就是几个容器都能使用的文件夹。让 `helper` 往[卷 site](#sandbox-volume) 里写一个新页面。`web` 读的是同一个文件夹，所以[马上就返回了新内容](#chapter-output)。这就是 Pod 的用处：让互相配合的容器同在一个节点、共用一个地址和一些文件夹。
    aside:
      en: Each container mounts the volume at a path of its choice. This kind of volume, `emptyDir`, is deleted with the pod.
      zh-CN: 每个容器把卷挂载到哪个路径，可以各自决定。这里用的是 `emptyDir` 卷，它会随 Pod 一起删除。
    do:
      - run: kubectl exec shop -c helper -- sh -c 'echo Sale today > /site/index.html'
      - *fetch
    view: *pod
    cause: none
    output: true
    subject: [podVolume]
    lines: 'volumeMounts: [{name: site, mountPath: /site}]'
    says:
      en: helper wrote a file into the shared volume, and web served it.
      zh-CN: helper 把文件写进共享的卷，web 随即返回了它。
    goal:
      ran: { command: wget, output: { contains: Sale today } }

  - name: { en: Init containers, zh-CN: Init 容器 }
    text:
      en: Ordinary containers do not wait for each other, so a server might start before its page exists. Work that must come first goes into an **init container**. These run one at a time, and each must succeed. Here [web](#sandbox-container:name=web) may start only after [prepare](#sandbox-container:name=prepare) has written the page.
      zh-CN: 普通容器不会互相等待，服务器启动时页面可能还没写好。必须先做完的事应该交给 **Init 容器**（初始化容器），它们按顺序逐个运行，每个都必须成功。这里只有 [prepare](#sandbox-container:name=prepare) 写好页面，[web](#sandbox-container:name=web) 才能启动。
    deeper: true
    keywords: [initContainers, 'Init:0/1', PodInitializing]
    knobs:
      - { name: takes, label: { en: prepare takes, zh-CN: prepare 的耗时 }, min: 5, max: 20, step: 5, unit: s, start: 5 }
      - name: fails
        label: { en: prepare fails, zh-CN: 让 prepare 失败 }
        switch: { off: { end: echo Tea > /site/index.html }, on: { end: exit 1 }, target: container:prepare }
        start: 'off'
    do:
      - run: kubectl delete pod shop
      - apply: cafe.yaml
    since: 2
    play: [network, init, start]
    view: &overTime { name: cluster, layers: [inside], nodeDetails: [] }
    cause: none
    subject: [container:prepare]
    lines: |
      initContainers:
        - name: prepare
          command: [sh, -c, 'sleep $KNOB(takes); $KNOB(fails.end)']
    says:
      en: prepare finished with exit code 0, which means success, and only then did web start.
      zh-CN: prepare 以退出码 0 成功结束，之后 web 才启动。
    goal:
      - objects: { kind: pod, name: cafe, where: { 'status.initContainerStatuses[0].state.terminated.reason': Completed, 'status.conditions[type=Ready].status': 'True' } }
    measures:
      ready: { first: ready }
    results:
      - seen: { ready: null }
        says: { en: 'prepare is tried again and again, and web is never started.', zh-CN: prepare 一遍遍重试，web 始终没有启动。 }
      - says: { en: 'web waited, and was ready after $SEEN(ready) s.', zh-CN: web 等到 prepare 结束才启动，Pod 在 $SEEN(ready) 秒后就绪。 }

  - name: { en: Sidecars, zh-CN: 边车容器 }
    text:
      en: 'A helper that forwards logs should start first, keep running, and stop last. Such a **sidecar** is written as an init container with `restartPolicy: Always`. In the pod `news`, [log-reader](#sandbox-container:name=log-reader) starts first and stays beside [web](#sandbox-container:name=web). This has worked by default since Kubernetes 1.29. A second ordinary container is still fine if order does not matter.'
      zh-CN: '转发日志之类的辅助程序应该最先启动、一直运行、最后停止，这就是**边车容器**（sidecar），写法是给 Init 容器加上 `restartPolicy: Always`。在 Pod `news` 里，[log-reader](#sandbox-container:name=log-reader) 先启动，然后和 [web](#sandbox-container:name=web) 一起运行。这种写法从 Kubernetes 1.29 起默认可用；不在乎先后顺序时，仍可以只加一个普通容器。'
    deeper: true
    keywords: [sidecar, multi-container pod]
    do:
      - run: kubectl delete pod cafe
      - apply: news.yaml
    since: 2
    play: [sidecar, start]
    view: *overTime
    cause: none
    subject: [container:log-reader]
    lines: |
      initContainers:
        - name: log-reader
          restartPolicy: Always
    says:
      en: The sidecar started before web, and keeps running beside it.
      zh-CN: 边车容器比 web 先启动，并且一直和它一起运行。
    goal:
      objects: { kind: pod, name: news, where: { 'status.initContainerStatuses[0].state.running': { exists: true }, 'status.conditions[type=Ready].status': 'True' } }

table:
  - [{ en: The containers of one pod, zh-CN: 同一个 Pod 里的容器 }, { en: Shared?, zh-CN: 是否共用 }]
  - [{ en: Node, zh-CN: 节点 }, { en: Always, zh-CN: 总是共用 }]
  - [{ en: IP address and ports, zh-CN: IP 地址和端口 }, { en: Always, zh-CN: 总是共用 }]
  - [{ en: Files, zh-CN: 文件 }, { en: Only those in a volume, zh-CN: 只共用卷里的 }]
  - [{ en: Image, zh-CN: 镜像 }, { en: 'No, each has its own', zh-CN: 不共用，各有各的 }]

quiz:
  stop: 1
  ask:
    en: You need five copies of a web server, and one database for them all. How do you arrange the containers?
    zh-CN: 你需要五个 Web 服务器副本，以及一个供它们共用的数据库。这些容器该怎么安排？
  options:
    - text: { en: All six in one pod, zh-CN: 六个容器放进一个 Pod }
      because:
        en: The servers would compete for one port, and all depend on one node.
        zh-CN: 服务器会争用同一个端口，而且全都挤在一个节点上。
    - text: { en: Each in its own pod, zh-CN: 每个容器一个 Pod }
      right: true
      because:
        en: A pod is copied as a whole, so things that scale separately need separate pods.
        zh-CN: Pod 是整体复制的，需要分别扩缩的程序就该放在不同的 Pod 里。
    - text: { en: Five pods with a database sidecar, zh-CN: 五个 Pod，数据库作为边车容器 }
      because:
        en: That makes five separate databases.
        zh-CN: 这样会得到五个互不相干的数据库。
lesson: site-pod
docs: /docs/concepts/workloads/pods/
