id: weave
title:
  en: 'Weave: one flat network'
  zh-CN: Weave：一个扁平的网络
about:
  en: A pod network that behaves like a single switch across all nodes.
  zh-CN: 一种像一台横跨所有节点的交换机那样工作的 Pod 网络。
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
      en: '`client` is on node-1 and `web` is on node-2. Press Send, or run `kubectl exec client -- wget -qO- -T 3 web`'
      zh-CN: '`client` 在 node-1 上，`web` 在 node-2 上。点击“发送”，或运行 `kubectl exec client -- wget -qO- -T 3 web`'
    goal:
      ran:
        command: wget
        output:
          contains: Hello
    solution:
      run: kubectl exec client -- wget -qO- -T 3 web
    learned:
      en: The packet crossed the bridge `weave` on each node, and a tunnel on UDP port 6784 between them.
      zh-CN: 数据包经过了两个节点上的 `weave` 网桥，以及它们之间使用 UDP 6784 端口的隧道。

  - ask:
      en: Flannel has a route for each other node. Which single range does Weave route to its bridge? `ssh node-1 ip route`
      zh-CN: Flannel 为其他每个节点各加一条路由。Weave 只把哪一个网段指向它的网桥？`ssh node-1 ip route`
    goal:
      answer:
        is: 10.32.0.0/12
    solution:
      run: ssh node-1 ip route
    learned:
      en: 'All pods are in one subnet, so they reach each other like neighbours on a switch. The project is archived: new clusters use another plugin.'
      zh-CN: 所有 Pod 都在同一个子网里，彼此就像接在同一台交换机上。这个项目已经归档，新集群会使用别的插件。
