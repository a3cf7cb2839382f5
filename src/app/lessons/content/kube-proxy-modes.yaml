id: kube-proxy-modes
revision: 2
title:
  en: The kube-proxy modes
  zh-CN: kube-proxy 的几种模式
about:
  en: See how iptables, IPVS and nftables spread the same traffic over the same pods.
  zh-CN: 看看 iptables、IPVS 和 nftables 如何把同样的流量分给同一组 Pod。
cluster:
  nodes: 3
view: {name: network, section: kube-proxy}

files:
  - name: shop.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: shop
      spec:
        selector:
          app: shop
        ports:
          - port: 80
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 4
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
      ---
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
  - name: kube-proxy.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: kube-proxy
        namespace: kube-system
      data:
        config.conf: |
          apiVersion: kubeproxy.config.k8s.io/v1alpha1
          kind: KubeProxyConfiguration
          mode: iptables

setup:
  - apply: shop.yaml

tasks:
  - ask:
      en: Four pods stand behind the Service. Press **Send visitors** on its card, and watch the share of requests that each pod gets.
      zh-CN: Service 后面有四个 Pod。点击 Service 卡片上的**发送访客流量**，观察每个 Pod 分到的请求比例。
    wanted:
      en: Visitors on the Service `shop`.
      zh-CN: 有访客在访问 Service `shop`。
    goal:
      traffic: { service: shop }
    solution:
      visitors: { service: shop, rate: 10 }
    learned:
      en: kube-proxy runs on every node and makes Services work. In its default mode, iptables, each connection goes to a random pod, so the shares are only roughly equal.
      zh-CN: kube-proxy 在每个节点上运行，负责让 Service 生效。在默认的 iptables 模式下，每个连接随机发往一个 Pod，所以各 Pod 分到的比例只是大致相等。

  - ask:
      en: 'In `kube-proxy.yaml`, set the mode to `ipvs` and apply it. kube-proxy reads its mode only at start, so restart it on all nodes: `$ kubectl -n kube-system rollout restart daemonset/kube-proxy`'
      zh-CN: 在 `kube-proxy.yaml` 中把 `mode` 改为 `ipvs` 并应用。kube-proxy 只在启动时读取模式，所以要在所有节点上重启它：`$ kubectl -n kube-system rollout restart daemonset/kube-proxy`
    hints:
      - when:
          - &ipvs
            objects: { kind: configmap, name: kube-proxy, namespace: kube-system, where: { 'data["config.conf"]': { matches: 'mode: *"?ipvs' } } }
          - ran: { command: 'restart.*kube-proxy', exitCode: 0 }
        text:
          en: A restart before the file was applied still read the old mode. If that was your order, restart kube-proxy once more.
          zh-CN: 在应用文件之前重启，读到的还是旧模式。如果你是先重启的，请再重启一次 kube-proxy。
      - text:
          en: 'The order matters: apply the file with `mode: ipvs` first, and restart afterwards.'
          zh-CN: '注意顺序：先应用写着 `mode: ipvs` 的文件，再重启。'
    wanted:
      en: The mode `ipvs` applied, and kube-proxy restarted after that.
      zh-CN: 已应用 `ipvs` 模式，之后重启了 kube-proxy。
    steps:
      - text:
          en: Apply the mode `ipvs`
          zh-CN: 应用 `ipvs` 模式
        goal: *ipvs
      - text:
          en: Then restart kube-proxy
          zh-CN: 然后重启 kube-proxy
        entries: [1, 2, 3]
    goal:
      - output: { of: ssh node-1 sudo ipvsadm -Ln, contains: ':80 rr' }
      - output: { of: ssh node-2 sudo ipvsadm -Ln, contains: ':80 rr' }
      - output: { of: ssh node-3 sudo ipvsadm -Ln, contains: ':80 rr' }
    solution:
      - apply: kube-proxy.yaml
        replace: [{ from: 'mode: iptables', to: 'mode: ipvs' }]
      - &restart
        run: kubectl -n kube-system rollout restart daemonset/kube-proxy
    learned:
      en: 'IPVS takes the pods in turn, so each gets a quarter: `ssh node-1 sudo ipvsadm -Ln`. In the Apps view, **Compare two futures** plays both modes side by side. This mode is deprecated since 1.35, in favour of nftables.'
      zh-CN: IPVS 轮流选择 Pod，所以每个 Pod 各分到四分之一：`ssh node-1 sudo ipvsadm -Ln`。对象视图中的**对比实验**可以并排播放两种模式。IPVS 模式从 1.35 起已弃用，由 nftables 接替。

  - ask:
      en: Now switch to `nftables` in the same way, and watch the shares again.
      zh-CN: 再用同样的方法切换到 `nftables`，观察比例的变化。
    hints:
      - when:
          - &nftables
            objects: { kind: configmap, name: kube-proxy, namespace: kube-system, where: { 'data["config.conf"]': { matches: 'mode: *"?nftables' } } }
          - ran: { command: 'restart.*kube-proxy', exitCode: 0 }
        text:
          en: A restart before the file was applied still read the old mode. If that was your order, restart kube-proxy once more.
          zh-CN: 在应用文件之前重启，读到的还是旧模式。如果你是先重启的，请再重启一次 kube-proxy。
      - text:
          en: 'A changed ConfigMap is not enough: kube-proxy must start again.'
          zh-CN: 只改 ConfigMap 还不够，kube-proxy 必须重启。
      - text:
          en: 'Write `mode: nftables` and apply. Then type `$ kubectl -n kube-system rollout restart daemonset/kube-proxy`'
          zh-CN: '改成 `mode: nftables` 并应用，再输入 `$ kubectl -n kube-system rollout restart daemonset/kube-proxy`'
    wanted:
      en: The mode `nftables` applied, and kube-proxy restarted after that.
      zh-CN: 已应用 `nftables` 模式，之后重启了 kube-proxy。
    steps:
      - text:
          en: Apply the mode `nftables`
          zh-CN: 应用 `nftables` 模式
        goal: *nftables
      - text:
          en: Then restart kube-proxy
          zh-CN: 然后重启 kube-proxy
        entries: [1]
    goal:
      output: { of: ssh node-1 sudo nft list ruleset, contains: numgen random }
    solution:
      - apply: kube-proxy.yaml
        replace: [{ from: 'mode: ipvs', to: 'mode: nftables' }]
      - *restart
    learned:
      en: nftables picks at random, like iptables. It finds a Service in a map instead of trying rule after rule, which matters with thousands of Services.
      zh-CN: nftables 和 iptables 一样随机选择。不同的是它通过映射表查找 Service，而不是逐条尝试规则，当 Service 多达成千上万个时，差别就很明显。

  - ask:
      en: Stop kube-proxy on node-1 with its power button. Then call `shop` from the pod `client`, which runs on that node.
      zh-CN: 用电源按钮停止 node-1 上的 kube-proxy，再从这个节点上的 Pod `client` 访问 `shop`。
    predict:
      - ask:
          en: You will stop kube-proxy on node-1, and then call the Service from a pod on that node. What happens to the request?
          zh-CN: 接下来你要停止 node-1 上的 kube-proxy，再从这个节点上的 Pod 访问 Service。请求会怎样？
        options:
          - text:
              en: It fails, because it must pass through kube-proxy
              zh-CN: 失败，因为它必须经过 kube-proxy
            because:
              en: Despite the name, no packet passes through kube-proxy in these three modes.
              zh-CN: 虽然名字里有 proxy，但在这三种模式下，数据包都不经过 kube-proxy。
          - text:
              en: Another node’s kube-proxy takes it over
              zh-CN: 由其他节点的 kube-proxy 接手
            because:
              en: Each kube-proxy looks after its own node only. Requests are answered even if all of them stop.
              zh-CN: 每个 kube-proxy 只负责自己所在的节点。即使它们全都停了，请求也能得到响应。
          - text:
              en: node-1 forwards it as before
              zh-CN: node-1 照常转发
            right: true
            because:
              en: The rules stay when kube-proxy goes. They only stop following changes of the pods.
              zh-CN: kube-proxy 停止后，规则依然有效，只是不再随 Pod 的变化而更新。
        experiment:
          actions:
            - &stop
              fault: { type: componentStop, component: kube-proxy/node-1 }
            - fault: { type: componentStop, component: kube-proxy/node-2 }
            - fault: { type: componentStop, component: kube-proxy/node-3 }
            - &call
              run: kubectl exec client -- wget -qO- -T 3 shop
          goal: &answered
            ran: { command: wget.*shop, output: { contains: Welcome to nginx } }
    hints:
      - when: { not: *stop }
        text:
          en: The power button is on kube-proxy’s card. Make sure that the view shows node-1.
          zh-CN: 电源按钮在 kube-proxy 的卡片上。请确认视图中显示的是 node-1。
      - text:
          en: Type `$ kubectl exec client -- wget -qO- -T 3 shop`
          zh-CN: 输入 `$ kubectl exec client -- wget -qO- -T 3 shop`
    wanted:
      en: kube-proxy stopped on node-1, and a `wget` from `client` to `shop`.
      zh-CN: 停止 node-1 上的 kube-proxy，再从 `client` 用 `wget` 访问 `shop`。
    steps:
      - text:
          en: Stop kube-proxy on node-1
          zh-CN: 停止 node-1 上的 kube-proxy
        entries: [1]
      - text:
          en: Call `shop` from `client`
          zh-CN: 从 `client` 访问 `shop`
        entries: [2]
    goal: [*stop, *answered]
    solution: [*stop, *call]
    learned:
      en: kube-proxy only writes rules, and the kernel forwards the packets. Only the userspace mode, removed in 1.26, carried the traffic itself, taking the pods in turn.
      zh-CN: kube-proxy 只负责写规则，转发数据包的是内核。只有 1.26 中已移除的 userspace 模式才由 kube-proxy 自己把流量轮流转发给各个 Pod。

debrief:
  en: kube-proxy turns Services and their endpoints into rules in each node’s kernel, and carries no traffic itself. iptables and nftables pick a pod at random, and IPVS takes them in turn.
  zh-CN: kube-proxy 把 Service 和端点写成各节点内核里的规则，自己并不转发流量。iptables 和 nftables 随机选择 Pod，IPVS 则轮流选择。
ability:
  en: Explain how a node turns a Service’s address into a pod’s.
  zh-CN: 讲清节点如何把 Service 的地址换成 Pod 的地址。
docs: /docs/reference/networking/virtual-ips/
