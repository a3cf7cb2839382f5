question:
  en: What is a pod?
  zh-CN: 什么是 Pod？
wordings:
  en: [How does a pod differ from a container?, How do containers in one pod communicate?, What is an init container?, What is a sidecar container?, Why would a pod have several containers?, What is the smallest unit in Kubernetes?, How do I run a task before my container starts?, How do containers in a pod share files?]
  zh-CN: [Pod 和容器的区别, 同一个 Pod 里的容器如何通信, Init 容器有什么用, 什么是边车容器, Pod 内的容器共享哪些资源, Kubernetes 的最小调度单位, 如何在容器启动前执行初始化任务, 一个 Pod 里为什么要放多个容器]
answer:
  en: It is one or more programs that always run together on one machine. They share one IP address, and can share files.
  zh-CN: Pod 是一个或一组程序，总在同一台机器上运行。它们共用一个 IP 地址，还可以共用文件。

cluster: { nodes: 1 }
files:
  - name: site.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: site
      spec:
        terminationGracePeriodSeconds: 1
        containers:
          - name: web
            image: nginx:1.27
            volumeMounts: [{name: page, mountPath: /usr/share/nginx/html}]
          - name: helper
            image: busybox:1.36
            command: [sh, -c, 'echo "$WORDS" > /page/index.html; exec sleep infinity']
            env:
              - name: WORDS
                value: Hello from my site
            volumeMounts: [{name: page, mountPath: /page}]
        volumes: [{name: page, emptyDir: {}}]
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
            volumeMounts: [{name: page, mountPath: /page}]
        containers:
          - name: web
            image: nginx:1.27
            volumeMounts: [{name: page, mountPath: /usr/share/nginx/html}]
        volumes: [{name: page, emptyDir: {}}]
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
      en: Suppose that your site needs [a helper](#sandbox-container:name=helper), which writes the page for [its web server](#sandbox-container:name=web). On different nodes, they could not work together. So both go into [one pod](#pod-site).
      zh-CN: 假设你的网站需要[一个帮手](#sandbox-container:name=helper)，替 [Web 服务器](#sandbox-container:name=web)写好网页。两者要是分到不同的节点上，就没法配合，所以要放进[同一个 Pod](#pod-site)。
    do:
      - apply: site.yaml
    play: [startMany]
    view: &pod { name: cluster, layers: [inside], without: [lanes], nodeDetails: [] }
    cause: none
    subject: [container]
    says:
      en: One pod holds two containers, so both run on the same node.
      zh-CN: 两个容器同在一个 Pod 里，也就同在一个节点上。
    goal:
      output: { of: kubectl get pod site, contains: 2/2 }

  - name: { en: Who is localhost?, zh-CN: localhost 指的是谁 }
    text:
      en: A pod has an [address](#sandbox-address) on the network, its **IP address**. **localhost** means “my own address”. Let `helper` call it.
      zh-CN: Pod 在网络上有自己的[地址](#sandbox-address)，即 **IP 地址**。**localhost** 的意思是“我自己的地址”。让 `helper` 访问 localhost 试试。
    aside:
      en: The address belongs to the pod’s shared environment, its **sandbox**, which holds one Linux network namespace for all the containers. That is also why two containers of a pod cannot listen on the same port.
      zh-CN: 这个地址属于整个 Pod 共用的环境，即**沙箱**，所有容器共用沙箱里的同一个网络命名空间。也正因为如此，同一个 Pod 里的两个容器不能监听同一个端口。
    keywords: [localhost, Address already in use]
    poll:
      question:
        en: helper calls localhost, “my own address”. Who answers?
        zh-CN: helper 访问 localhost（我自己的地址），谁会响应？
      options:
        - { en: The container web, zh-CN: 旁边的容器 web }
        - { en: The node below it, zh-CN: 它所在的节点 }
        - { en: Nobody at all, zh-CN: 谁也不响应 }
      right: 0
      whyNot:
        - en: A pod has its own network, so localhost means the pod, and not the node that it runs on.
          zh-CN: Pod 有自己的网络，所以 localhost 指的是这个 Pod，而不是它所在的节点。
        - en: The containers of a pod share one network, so localhost also reaches a server in the other container.
          zh-CN: 同一个 Pod 的容器共用网络，所以通过 localhost 也能访问到另一个容器里的服务器。
    label: { en: From helper, zh-CN: 从 helper 访问 }
    do:
      - &fetch
        run: kubectl exec site -c helper -- wget -qO- localhost
    view: *pod
    output: true
    subject: [podAddress]
    says:
      en: web answered, because the containers of a pod share one address.
      zh-CN: 响应的是 web，因为同一个 Pod 里的容器共用一个地址。
    goal:
      ran: { command: wget, exitCode: 0 }
    choices:
      - label: { en: From another pod, zh-CN: 从别的 Pod 访问 }
        do:
          - run: kubectl run other --image=busybox:1.36 -- sleep infinity
          - run: kubectl exec other -- wget -qO- localhost
        subject: [podAddress]
        says:
          en: 'The call is refused: another pod has its own localhost.'
          zh-CN: 连接被拒绝：别的 Pod 有自己的 localhost。
        goal:
          ran: { command: wget, output: { contains: refused } }

  - name: { en: A shared folder, zh-CN: 共用一个文件夹 }
    text:
      en: 'To share files, containers need a **volume**: [a common folder](#sandbox-volume). Let `helper` write a new page there.'
      zh-CN: 容器之间想共用文件，就需要一个**卷**，也就是[公用的文件夹](#sandbox-volume)。让 `helper` 往里面写一个新页面。
    aside:
      en: Each container mounts the volume at a path of its choice. This kind of volume, `emptyDir`, is deleted with the pod. Some tutorials say that the containers of a pod share everything, including the disk. They share the network, and only the volumes that they mount.
      zh-CN: 每个容器把卷挂载到哪个路径，可以各自决定。这里用的是 `emptyDir` 卷，它会随 Pod 一起删除。有些教程说，同一个 Pod 里的容器共享一切，连磁盘也是共用的。其实它们共享的是网络，以及各自挂载了的卷。
    do:
      - run: kubectl exec site -c helper -- sh -c 'echo Sale today > /page/index.html'
      - *fetch
    view: *pod
    output: true
    subject: [podVolume]
    lines: 'volumeMounts: [{name: page, mountPath: /page}]'
    says:
      en: helper wrote the page into the volume, and web serves it at once.
      zh-CN: helper 把页面写进卷里，web 马上就返回了新内容。
    goal:
      ran: { command: wget, output: { contains: Sale today } }

  - name: { en: Init containers, zh-CN: Init 容器 }
    text:
      en: Ordinary containers do not wait for each other, so a server might start before its page exists. Work that must come first goes into an **init container**. These run one at a time, and each must succeed. Here [web](#sandbox-container:name=web) may start only after [prepare](#sandbox-container:name=prepare) has written the page.
      zh-CN: 普通容器不会互相等待，服务器启动时页面可能还没写好。必须先做完的事应该交给 **Init 容器**（初始化容器），这类容器按顺序逐个运行，每个都必须成功。这里要等 [prepare](#sandbox-container:name=prepare) 写好页面，[web](#sandbox-container:name=web) 才能启动。
    deeper: true
    keywords: [initContainers, 'Init:0/1', PodInitializing]
    knobs:
      - { name: takes, label: { en: prepare takes, zh-CN: prepare 的耗时 }, min: 5, max: 20, step: 5, unit: s, start: 5 }
      - name: fails
        label: { en: prepare fails, zh-CN: 让 prepare 失败 }
        switch: { off: { end: echo Tea > /page/index.html }, on: { end: exit 1 }, target: container:prepare }
        start: 'off'
    do:
      - run: kubectl delete pod site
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
