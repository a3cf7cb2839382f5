id: packet-between-nodes
revision: 2
title:
  en: A packet between nodes
  zh-CN: 跨节点的数据包
about:
  en: How a pod network carries a packet from one node to another, with Flannel as the example.
  zh-CN: 以 Flannel 为例，看 Pod 网络怎样把数据包从一个节点送到另一个节点。
cluster:
  options:
    network.plugin: flannel
view: {name: network, section: path}

files:
  - name: pods.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: client
      spec:
        nodeName: node-1
        containers:
          - name: shell
            image: busybox:1.36
            command: [sleep, infinity]
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-a
        labels:
          app: web
      spec:
        nodeName: node-2
        containers:
          - name: whoami
            image: traefik/whoami
            args: [--port=8080]
            ports:
              - name: http
                containerPort: 8080
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector:
          app: web
        ports:
          - port: 80
            targetPort: 8080

setup:
  - apply: pods.yaml

tasks:
  - ask:
      en: '`client` is on node-1 and `web-a` is on node-2. Call the Service `web` from `client`, in the terminal or with Send. The answer names the sender after `RemoteAddr`.'
      zh-CN: '`client` 在 node-1 上，`web-a` 在 node-2 上。在终端里或用“发送”按钮，从 `client` 访问 Service `web`。响应中 `RemoteAddr` 后面是发送方的地址。'
    predict:
      - ask:
          en: The pod `client` on node-1 will call a Service, whose pod runs on node-2. Which sender address does that pod see?
          zh-CN: node-1 上的 Pod `client` 要访问一个 Service，而 Service 后面的 Pod 在 node-2 上。node-2 上的这个 Pod 看到的发送方地址是什么？
        options:
          - text:
              en: The address of node-1
              zh-CN: node-1 的地址
            because:
              en: Docker hides a container behind its host’s address. A pod network must not do that between pods.
              zh-CN: Docker 会把容器藏在主机地址后面，而 Pod 之间的通信不允许这样做。
          - text:
              en: The Service’s cluster IP
              zh-CN: Service 的集群 IP
            because:
              en: A Service is no proxy that calls again. node-1 only replaced the cluster IP, as the destination, with the pod’s address.
              zh-CN: Service 不是替客户端再发一次请求的代理。node-1 只是把目的地址从集群 IP 换成了 Pod 的地址。
          - text:
              en: The client pod’s own
              zh-CN: 客户端 Pod 的地址
            right: true
            because:
              en: Every pod can reach every other under its own address. How that is done is left to the network plugin.
              zh-CN: 任何两个 Pod 都能用各自的地址直接通信，至于怎样做到，由网络插件决定。
        experiment:
          actions: &call
            run: kubectl exec client -- wget -qO- -T 3 web
          goal:
            # In node-1's block, .0 and .1 belong to the node itself.
            ran: { command: wget, output: { matches: 'RemoteAddr: 10\.244\.1\.(?:[2-9]|\d\d+):' } }
    hints:
      - text:
          en: Run `wget` inside `client`, with the Service’s name as the address.
          zh-CN: 在 `client` 里运行 `wget`，地址写 Service 的名字。
      - text:
          en: Send the request with `$ kubectl exec client -- wget -qO- -T 3 web`
          zh-CN: 发请求的命令是 `$ kubectl exec client -- wget -qO- -T 3 web`
    wanted:
      en: A `wget` from `client` to `web` that gets an answer.
      zh-CN: 从 `client` 用 `wget` 访问 `web` 并得到响应。
    goal:
      ran: { command: wget, output: { contains: RemoteAddr } }
    solution: *call
    learned:
      en: The packet went down through node-1, across the network and up through node-2. Next, find each part of the view on the machines.
      zh-CN: 数据包在 node-1 中一路向下，穿过网络，再在 node-2 中一路向上。接下来在机器上逐一找出视图中的各个部分。

  - ask:
      en: 'Start in the pod: run `ip route` in `client`. What is the address of its default gateway?'
      zh-CN: 从 Pod 开始：在 `client` 里运行 `ip route`。它的默认网关是哪个地址？
    hints:
      - text:
          en: Type `$ kubectl exec client -- ip route`
          zh-CN: 输入 `$ kubectl exec client -- ip route`
      - text:
          en: The gateway follows `default via`.
          zh-CN: '`default via` 后面的就是网关。'
    wanted:
      en: In the answer box, the address after `default via`.
      zh-CN: 在答案框里填入 `default via` 后面的地址。
    goal:
      answer: { is: 10.244.1.1 }
    solution:
      run: kubectl exec client -- ip route
    learned:
      en: Everything leaves through eth0. The gateway, 10.244.1.1, is the bridge cni0 on the pod’s node.
      zh-CN: 所有数据包都从 eth0 发出。网关 10.244.1.1 就是 Pod 所在节点上的网桥 cni0。

  - ask:
      en: Now list the routes of node-1, over `ssh`. Which device does the route to 10.244.2.0/24, the pods of node-2, use?
      zh-CN: 再通过 `ssh` 列出 node-1 的路由。通往 10.244.2.0/24（node-2 的 Pod）的路由使用哪个设备？
    hints:
      - when: { answer: { is: [cni0, eth0] } }
        text:
          en: That is the device of another route. Read the line that begins with 10.244.2.0/24.
          zh-CN: 这是另一条路由的设备。请看以 10.244.2.0/24 开头的那一行。
      - text:
          en: Type `$ ssh node-1 ip route`
          zh-CN: 输入 `$ ssh node-1 ip route`
      - text:
          en: In the line for 10.244.2.0/24, the device follows `dev`.
          zh-CN: 在 10.244.2.0/24 那一行，`dev` 后面的就是设备。
    wanted:
      en: In the answer box, the name after `dev` in the route to 10.244.2.0/24.
      zh-CN: 在答案框里填入去往 10.244.2.0/24 的路由中 `dev` 后面的名字。
    goal:
      answer: { is: flannel.1 }
    solution:
      run: ssh node-1 ip route
    learned:
      en: Each node has a block of pod addresses, and Flannel adds one route for each other node. `flannel.1` is the entrance of a VXLAN tunnel.
      zh-CN: 每个节点有自己的 Pod 网段，Flannel 为其他每个节点各添加一条路由。`flannel.1` 是 VXLAN 隧道的入口。

  - ask:
      en: Select the tunnel hop. The packet travels inside another one. To which IP address is that outer packet sent?
      zh-CN: 选中隧道那一跳。数据包被装进了另一个包里，外层的包发往哪个 IP 地址？
    hints:
      - when: { answer: { is: 172.18.0.2 } }
        text:
          en: That is node-1, which sends the outer packet. Enter its destination.
          zh-CN: 这是 node-1 的地址，也就是外层包的源地址。要填的是目的地址。
      - text:
          en: The network between the nodes knows nothing of pod addresses.
          zh-CN: 节点之间的网络并不认识 Pod 的地址。
      - text:
          en: 'It is the address of node-2: `$ kubectl get nodes -o wide`'
          zh-CN: 目的地址就是 node-2 的地址：`$ kubectl get nodes -o wide`
    wanted:
      en: In the answer box, the destination address of the outer packet.
      zh-CN: 在答案框里填入外层数据包的目的地址。
    goal:
      answer: { is: [172.18.0.3, '172.18.0.3:8472'] }
    learned:
      en: The outer packet goes from node to node, to UDP port 8472. The pods’ addresses are inside, and the cluster IP never appears on the network.
      zh-CN: 外层的包从节点发往节点，目标是 UDP 8472 端口。Pod 的地址封装在里面，集群 IP 则从不出现在网络上。

debrief:
  en: Every pod has its own address, and pods reach each other without address translation. Flannel achieves this with a bridge on each node and a VXLAN tunnel between the nodes.
  zh-CN: 每个 Pod 都有自己的地址，Pod 之间通信不需要地址转换。Flannel 靠各节点上的网桥和节点之间的 VXLAN 隧道做到这一点。
ability:
  en: Follow a packet from a pod on one node to a pod on another.
  zh-CN: 追踪数据包如何从一个节点的 Pod 到达另一个节点的 Pod。
docs: /docs/concepts/cluster-administration/networking/
