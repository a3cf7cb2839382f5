id: calico
revision: 4
title:
  en: Calico and isolation
  zh-CN: Calico 与网络隔离
about:
  en: A second pod network, which also enforces NetworkPolicy.
  zh-CN: 另一种 Pod 网络，它还能执行 NetworkPolicy。
cluster:
  options:
    network.plugin: calico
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
  - name: deny.yaml
    text: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: closed
      spec:
        policyTypes: [Ingress]

setup:
  - apply: pods.yaml

tasks:
  - ask:
      en: '`client` is on node-1 and `web` is on node-2. Call `web` from `client`, in the terminal or with Send.'
      zh-CN: '`client` 在 node-1 上，`web` 在 node-2 上。在终端里或用“发送”按钮，从 `client` 访问 `web`。'
    hints:
      - when: { ran: { command: 'exec (pod/)?web .*wget' } }
        text:
          en: A request from `web` to itself never leaves node-2. Send it from `client`.
          zh-CN: '`web` 访问自己，请求不会离开 node-2。请从 `client` 发出。'
      - text:
          en: Run `wget` inside `client`, with the Service’s name as the address.
          zh-CN: 在 `client` 里运行 `wget`，地址写 Service 的名字。
      - &type
        text:
          en: Send the request with `$ kubectl exec client -- wget -qO- -T 3 web`
          zh-CN: 发请求的命令是 `$ kubectl exec client -- wget -qO- -T 3 web`
    wanted:
      en: A `wget` from `client` to `web` that gets an answer.
      zh-CN: 从 `client` 用 `wget` 访问 `web` 并得到响应。
    goal:
      ran: { command: '(^|client.*)wget', output: { contains: Hello } }
    solution: &call
      run: kubectl exec client -- wget -qO- -T 3 web
    learned:
      en: There is no bridge on the way. Each pod has its own `cali` device, and each node acts as a router.
      zh-CN: 沿途没有网桥。每个 Pod 有自己的 `cali` 设备，每个节点都充当路由器。

  - ask:
      en: Look at the routes inside `client`. Which gateway does the pod use?
      zh-CN: 查看 `client` 里的路由。这个 Pod 使用的网关是哪个地址？
    predict:
      - ask:
          en: With Flannel, a pod’s gateway was the bridge cni0. Calico has no bridge. You are about to look up the gateway of `client`. Whose address is it?
          zh-CN: 使用 Flannel 时，Pod 的网关是网桥 cni0，而 Calico 没有网桥。接下来你要查看 `client` 的网关。网关地址是谁的？
        options:
          - text:
              en: No device has it
              zh-CN: 不属于任何设备
            right: true
            because:
              en: The pod’s cable has only one other end, so any address will do. Calico gives every pod the same one.
              zh-CN: Pod 的虚拟网线只有一个对端，所以网关写什么地址都行。Calico 给所有 Pod 配置的网关都相同。
          - text:
              en: That of the node’s eth0
              zh-CN: 节点上 eth0 的地址
            because:
              en: The node does route the packet, but the pod needs only a MAC address to send it to, and not the node’s IP.
              zh-CN: 数据包确实由节点转发，但 Pod 只需要知道发往哪个 MAC 地址，用不着节点的 IP。
          - text:
              en: That of the pod’s `cali` device
              zh-CN: 这个 Pod 的 `cali` 设备的地址
            because:
              en: The packet does go there, but a `cali` device has no IPv4 address. That saves one address for each pod.
              zh-CN: 数据包确实发到那里，但 `cali` 设备没有 IPv4 地址，这样每个 Pod 都能省下一个地址。
        experiment:
          goal:
            - output: { of: kubectl exec client -- ip route, contains: default via 169.254.1.1 }
            - output: { of: ssh node-1 ip addr, contains: cali }
            - not: { output: { of: ssh node-1 ip addr, contains: 169.254.1.1 } }
    hints:
      - text:
          en: '`ip route` lists them, and the gateway follows `default via`.'
          zh-CN: '`ip route` 会列出路由，`default via` 后面的就是网关。'
      - text:
          en: Type `$ kubectl exec client -- ip route`
          zh-CN: 输入 `$ kubectl exec client -- ip route`
    wanted:
      en: In the answer box, the IP address of the pod’s default gateway.
      zh-CN: 在答案框里填入这个 Pod 默认网关的 IP 地址。
    goal:
      answer: { is: 169.254.1.1 }
    solution:
      run: kubectl exec client -- ip route
    learned:
      en: 'The node answers for 169.254.1.1, although none of its devices has that address. `ssh node-1 ip route` shows a route for each local pod, and those learned from other nodes by BGP.'
      zh-CN: 没有哪个设备的地址是 169.254.1.1，这个地址由节点代为响应。`ssh node-1 ip route` 会显示每个本地 Pod 的路由，以及通过 BGP 从其他节点学到的路由。

  - ask:
      en: Complete `deny.yaml`, so that pods with the label `app=web` accept no connection. Apply it, and send the request again.
      zh-CN: 补全 `deny.yaml`，让带 `app=web` 标签的 Pod 不接受任何连接。应用后再发一次请求。
    hints:
      - text:
          en: The policy needs a `podSelector`, and no rules.
          zh-CN: 这条策略需要 `podSelector`，不需要任何规则。
      - when: { objects: { kind: networkpolicies, where: { spec.podSelector.matchLabels.app: web }, count: 0 } }
        text:
          en: 'The policy must have `podSelector: {matchLabels: {app: web}}`, in line with `policyTypes`.'
          zh-CN: '策略的选择算符应当是 `podSelector: {matchLabels: {app: web}}`，与 `policyTypes` 对齐。'
      - *type
    wanted:
      en: A NetworkPolicy for `app=web`, and then a `wget` that it blocks.
      zh-CN: 创建针对 `app=web` 的 NetworkPolicy，再运行 `wget`，请求被拦下。
    steps:
      - text:
          en: Apply a policy for the pods of `web`
          zh-CN: 应用策略，选中 `web` 的 Pod
        entries: [1, 3]
      - text:
          en: Send the request again
          zh-CN: 再发一次请求
        entries: [2]
    goal:
      - objects: { kind: networkpolicies, where: { spec.podSelector: { contains: '"web"' } } }
      - ran: { command: wget, output: { contains: timed out } }
      - output: { of: kubectl exec client -- wget -qO- -T 1 web, exitCode: 1 }
    solution:
      - apply: deny.yaml
        replace: [{ from: "spec:\n", to: "spec:\n  podSelector:\n    matchLabels: {app: web}\n" }]
      - *call
    nearMisses:
      # Without a selector, the policy closes every pod.
      - actions: [{ apply: deny.yaml }, *call]
      - actions:
          - { apply: deny.yaml, replace: [{ from: "spec:\n", to: "spec:\n  podSelector:\n    matchLabels: {app: wbe}\n" }] }
          - run: kubectl exec client -- wget -qO- -T 3 web:8080
    learned:
      en: Calico dropped the packet. The network plugin enforces policies, so with Flannel the same object would have no effect.
      zh-CN: Calico 丢弃了这个包。策略由网络插件执行，所以换成 Flannel，同样的策略不会有任何效果。

debrief:
  en: Calico makes each node a router, with one route for each of its pods and BGP between the nodes. It also enforces NetworkPolicy, which not every plugin does.
  zh-CN: Calico 把每个节点变成路由器：本地的每个 Pod 各有一条路由，节点之间用 BGP 交换路由。它还会执行 NetworkPolicy，这一点并非所有插件都能做到。
ability:
  en: Explain how Calico routes a packet between nodes.
  zh-CN: 讲清 Calico 如何在节点之间路由数据包。
docs: /docs/concepts/extend-kubernetes/compute-storage-net/network-plugins/
