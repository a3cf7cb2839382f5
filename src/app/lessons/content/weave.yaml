id: weave
title:
  en: The Weave network
  zh-CN: Weave 网络
about:
  en: A third pod network, which older texts often use.
  zh-CN: 第三种 Pod 网络，在旧教材里很常见。
cluster:
  options:
    network.plugin: weave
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
        name: web
        labels: {app: web}
      spec:
        nodeName: node-2
        containers:
          - name: hello
            image: gcr.io/google-samples/hello-app:1.0
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector: {app: web}
        ports:
          - {port: 80, targetPort: 8080}

setup:
  - apply: pods.yaml

tasks:
  - ask:
      en: '`client` is on node-1 and `web` is on node-2. Call `web` from `client`, in the terminal or with Send.'
      zh-CN: '`client` 在 node-1 上，`web` 在 node-2 上。在终端里或用“发送”按钮，从 `client` 访问 `web`。'
    hints:
      - text:
          en: Run `wget` inside `client`, with the Service’s name as the address.
          zh-CN: 在 `client` 里运行 `wget`，地址写 Service 的名字。
      - text:
          en: Send the request with `$ kubectl exec client -- wget -qO- -T 3 web`
          zh-CN: 发请求的命令是 `$ kubectl exec client -- wget -qO- -T 3 web`
    wanted:
      en: A `wget` from `client` to `web` that gets an answer.
      zh-CN: 在 `client` 里用 `wget` 访问 `web` 并得到响应。
    goal:
      ran: { command: wget, output: { contains: Hello } }
    solution:
      run: kubectl exec client -- wget -qO- -T 3 web
    learned:
      en: The packet crossed the bridge `weave` on each node, and a tunnel on UDP port 6784 between them.
      zh-CN: 数据包经过了两个节点上的 `weave` 网桥，以及它们之间使用 UDP 6784 端口的隧道。

  - ask:
      en: 'List the routes of node-1: `ssh node-1 ip route`. Which range does Weave route to its bridge?'
      zh-CN: 列出 node-1 的路由：`ssh node-1 ip route`。Weave 把哪个网段指向它的网桥？
    predict:
      - ask:
          en: Weave joins the bridges of all three nodes, as if they were one switch. You will list the routes of node-1. How many lead to pods?
          zh-CN: Weave 把三个节点的网桥连在一起，就像一台交换机。接下来你要列出 node-1 的路由，其中通往 Pod 的路由有几条？
        options:
          - text:
              en: One for each node
              zh-CN: 每个节点一条
            because:
              en: Flannel needs that, because each node is a subnet of its own. Kubernetes does not require it.
              zh-CN: Flannel 才需要这样，因为每个节点自成一个子网。这并不是 Kubernetes 的要求。
          - text:
              en: One for each pod
              zh-CN: 每个 Pod 一条
            because:
              en: Calico does that for a node’s own pods. A switch finds a pod by its MAC address, without a route.
              zh-CN: Calico 对本节点的 Pod 是这样做的。交换机靠 MAC 地址找到 Pod，用不着路由。
          - text:
              en: One for the whole cluster
              zh-CN: 整个集群总共只有一条
            right: true
            because:
              en: The route only leads to the bridge. Weave then finds the node that has the pod’s MAC address.
              zh-CN: 路由只负责把包送到网桥，之后由 Weave 按 MAC 地址找到 Pod 所在的节点。
        experiment:
          goal:
            output: { of: "ssh node-1 'ip route | grep -c ^10.'", equals: 1 }
    hints:
      - when: { answer: { is: [10.32.0.0, 10.32.0.1] } }
        text:
          en: A range also needs the slash and the number after it.
          zh-CN: 网段还要带上斜杠和后面的数字。
      - text:
          en: Find the line with `dev weave`, and enter the range at its start, with the slash and the number.
          zh-CN: 找到带 `dev weave` 的那一行，填入行首的网段，包括斜杠和后面的数字。
    wanted:
      en: In the answer box, the range with its prefix length, as the route gives it.
      zh-CN: 在答案框里填入路由中的网段，要带前缀长度。
    goal:
      answer: { is: 10.32.0.0/12 }
    solution:
      run: ssh node-1 ip route
    learned:
      en: 'All pods are in one subnet, so they reach each other like neighbours on a switch. The project is archived: new clusters use another plugin.'
      zh-CN: 所有 Pod 都在同一个子网里，彼此就像接在同一台交换机上。Weave 项目已经归档，新集群会使用别的插件。

debrief:
  en: 'Weave puts all pods into one flat subnet, and tunnels between the nodes’ bridges. Plugins differ in their wiring, but to a pod they all offer the same thing: a way to every other pod.'
  zh-CN: Weave 把所有 Pod 放进一个扁平的子网，用隧道连接各节点的网桥。各种插件的连接方式不同，但对 Pod 来说效果一样：都能直接访问其他 Pod。
ability:
  en: Explain how Weave carries a packet between nodes.
  zh-CN: 讲清 Weave 如何在节点之间传送数据包。
docs: /docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
