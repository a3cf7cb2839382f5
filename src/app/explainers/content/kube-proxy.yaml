question:
  en: What does kube-proxy do?
  zh-CN: kube-proxy 是做什么的？
wordings:
  en: [How does kube-proxy work?, How do the iptables and IPVS modes differ?, How does a Service balance its load?, Why do the requests of one connection all go to the same pod?]
  zh-CN: [kube-proxy 的工作原理, iptables 和 IPVS 模式的区别, Service 如何实现负载均衡, 长连接的请求为什么总是落到同一个 Pod]
answer:
  en: It sets up call forwarding on every machine, so that one fixed address leads to the copies of a program. kube-proxy watches Services and their EndpointSlices, and writes kernel rules, with iptables, IPVS or nftables, that balance a Service’s connections over its ready pods. The packets themselves never pass through kube-proxy.
  zh-CN: 它在每台机器上设置转发规则，把发往固定地址的请求转给程序的各个实例。kube-proxy 监视 Service 及其 EndpointSlice，用 iptables、IPVS 或 nftables 在内核中写入规则，把发往 Service 的连接分摊给就绪的 Pod。数据包本身并不经过 kube-proxy。

files:
  - name: web.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector:
          app: web
        ports:
          - port: 80
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
              - name: web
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
      # A real cluster has more settings here. Change its mode with kubectl edit, so that they stay.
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
  - apply: web.yaml

thumbnail: 2
stops:
  - name: { en: An address made of rules, zh-CN: 由规则构成的地址 }
    text:
      en: 'A hotline has one number, and each call is forwarded to somebody. [A Service](services/default/web)’s address, its **cluster IP**, is like that: no program listens there. Read [the rules](#network-rule) that [kube-proxy](#network-proxy-process) has written on each node. The first takes a third of the connections, the second half of the rest, and the last what is left, so [each pod](pods/default/web-*) gets about a third.'
      zh-CN: 热线只有一个号码，每通电话都会转给某个人。[Service](services/default/web) 的地址，即**集群 IP**，也是这样：没有任何程序在上面监听。读一读 [kube-proxy](#network-proxy-process) 写到各节点的[规则](#network-rule)：第一条分走三分之一的连接，第二条分走剩余连接的一半，其余归最后一条，[每个 Pod](pods/default/web-*) 平均各得三分之一。
    keywords: [iptables, cluster IP, virtual IP, 虚拟 IP]
    view: &rules { name: network, section: kube-proxy }
    subject: [proxyRule]
    says:
      en: The Service’s address exists only in rules, one for each ready pod.
      zh-CN: Service 的地址只存在于规则中，每个就绪的 Pod 对应一条规则。
    goal: &threeRules
      output:
        of: &countRules ssh node-1 "iptables-save | grep -c 'default/web.*-j KUBE-SEP'"
        equals: 3

  - name: { en: The kernel rewrites the packet, zh-CN: 内核改写数据包 }
    text:
      en: Now the pod `client` on node-1 calls [that address](services/default/web). Before the packet leaves node-1, [the rules](#network-rule) pick one pod and [replace the packet’s destination](#network-rewrite) with that pod’s address. This is called **DNAT**, destination network address translation. The kernel remembers its choice, so the whole connection stays with that pod.
      zh-CN: 现在 node-1 上的 Pod `client` 访问[这个地址](services/default/web)。数据包还没离开 node-1，[规则](#network-rule)就选中了一个 Pod，[把目的地址改成它的 IP](#network-rewrite)，这叫做 **DNAT**（目的地址转换）。内核会记住这次选择，所以同一条连接始终发往同一个 Pod。
    keywords: [DNAT, NAT]
    do:
      - &request
        run: kubectl exec client -- wget -qO- web
    view: *rules
    subject: [rewrite]
    says:
      en: Still on node-1, the kernel replaces the Service’s address with a pod’s.
      zh-CN: 内核在 node-1 上就把 Service 的地址换成了 Pod 的地址。
    goal: &answered
      ran: { command: wget, exitCode: 0 }

  - name: { en: Stop kube-proxy, zh-CN: 停止 kube-proxy }
    text:
      en: Despite its name, kube-proxy took no part in that request. To prove it, we stop [kube-proxy](#network-proxy-process) on node-1 and call again. [The answer](#chapter-output) still arrives, because [the rules](#network-rule) stay in the kernel. In its original userspace mode, kube-proxy did carry the traffic, but Kubernetes 1.26 removed that mode.
      zh-CN: 名字里虽然有“代理”，kube-proxy 却没有经手刚才的请求。不信就停掉 node-1 上的 [kube-proxy](#network-proxy-process)，再访问一次：[响应](#chapter-output)照样回来了，因为[规则](#network-rule)还留在内核里。早期的 userspace 模式确实由 kube-proxy 自己转发请求，但这种模式已在 Kubernetes 1.26 中移除。
    keywords: [userspace]
    poll:
      question: { en: We stop kube-proxy on the client’s node. What happens to a request?, zh-CN: 停掉客户端所在节点的 kube-proxy，请求会怎样？ }
      options:
        - { en: It fails, zh-CN: 请求失败 }
        - { en: It is still answered, zh-CN: 照常得到响应 }
        - { en: It waits for kube-proxy, zh-CN: 一直等到 kube-proxy 恢复 }
      right: 1
      whyNot:
        - en: The rules that kube-proxy wrote stay in the kernel, and go on working without it.
          zh-CN: kube-proxy 写好的规则还留在内核里，进程停了也照样生效。
        - en: Requests never pass through kube-proxy, so they have nothing to wait for.
          zh-CN: 请求根本不经过 kube-proxy，所以不必等它恢复。
    do:
      - fault: { type: componentStop, component: kube-proxy/node-1 }
      - run: kubectl exec client -- sh -c 'wget -qO- web | grep title'
    view: *rules
    output: true
    subject: [proxyRule]
    says:
      en: The request is answered. kube-proxy only writes the rules, and the kernel applies them.
      zh-CN: 请求得到了响应：kube-proxy 只负责写规则，执行规则的是内核。
    goal: [*answered, *threeRules]

  - name: { en: Stale rules, zh-CN: 过时的规则 }
    text:
      en: So why must it keep running? Because the pods change. kube-proxy watches the Service’s **EndpointSlice**, the list of its pods’ addresses, and updates the rules to match. We add [a fourth pod](newPods). See whether it gets a rule.
      zh-CN: 那么 kube-proxy 为什么还得一直运行？因为 Pod 会变。kube-proxy 监视着 Service 的 **EndpointSlice**，也就是后端 Pod 的地址清单，清单一变就更新规则。我们加上[第四个 Pod](newPods)，看看它有没有对应的规则。
    label: { en: kube-proxy stopped, zh-CN: kube-proxy 已停止 }
    do:
      - &scale
        run: kubectl scale deployment web --replicas=4
    view: *rules
    subject: [newPods]
    says:
      en: Four pods are ready, but node-1 has three rules, so it sends nothing to the new pod.
      zh-CN: 四个 Pod 都已就绪，node-1 却只有三条规则，不会把请求发给新 Pod。
    goal:
      - objects: { kind: deployment, name: web, where: { status.readyReplicas: 4 } }
      - *threeRules
    choices:
      - label: { en: kube-proxy running, zh-CN: kube-proxy 运行中 }
        do:
          - &start
            fault: { type: componentStart, component: kube-proxy/node-1 }
          - *scale
        subject: [newPods]
        says:
          en: kube-proxy adds a rule as soon as the new pod is ready.
          zh-CN: 新 Pod 一就绪，kube-proxy 就为它补上了规则。
        goal: &fourRules
          output: { of: *countRules, equals: 4 }

  - name: { en: Three modes, zh-CN: 三种模式 }
    text:
      en: The **mode** decides what kind of [rules](#network-rule) are written. iptables, the default, and nftables pick a pod at random, while IPVS usually takes them in turn. iptables gets slow with many thousands of Services, because it tries them one by one. IPVS used to be the remedy, but Kubernetes 1.35 deprecated it in favour of nftables. IPVS is to be removed, and nftables has been announced as the future default.
      zh-CN: 写哪一种[规则](#network-rule)，由**模式**决定。默认的 iptables 和较新的 nftables 随机选择 Pod，IPVS 默认轮询。iptables 要逐条比对，Service 成千上万时就会变慢，所以过去常推荐 IPVS；但 IPVS 从 1.35 起已被弃用，现在推荐 nftables。IPVS 将来会被移除，社区也已宣布 nftables 会成为默认模式。
    keywords: [IPVS, nftables, round robin, 轮询, 代理模式]
    label: nftables
    do:
      - *start
      - { apply: kube-proxy.yaml, replace: [{ from: iptables, to: nftables }] }
      - &restart
        run: kubectl -n kube-system rollout restart daemonset/kube-proxy
    view: *rules
    lines: 'mode: nftables'
    subject: [proxyRule]
    says:
      en: nftables finds the Service in a map, and picks a pod with one random number.
      zh-CN: nftables 用映射表查找 Service，再用一个随机数选出 Pod。
    goal:
      output: { of: ssh node-1 sudo nft list ruleset, contains: numgen random }
    choices:
      - label: IPVS
        do: [*start, { apply: kube-proxy.yaml, replace: [{ from: iptables, to: ipvs }] }, *restart]
        lines: 'mode: ipvs'
        subject: [proxyRule]
        says:
          en: IPVS finds the Service in a hash table, and by default takes the pods in turn.
          zh-CN: IPVS 用哈希表查找 Service，默认轮流选择各个 Pod。
        goal:
          output: { of: ssh node-1 sudo ipvsadm -Ln, contains: ':80 rr' }
      - label: iptables
        do: [*start, { apply: kube-proxy.yaml }, *restart]
        lines: 'mode: iptables'
        subject: [proxyRule]
        says:
          en: iptables tries its rules in order, and each matches with a set probability.
          zh-CN: iptables 按顺序尝试各条规则，每条以一定的概率命中。
        goal: *fourRules

table:
  - [{ en: Mode, zh-CN: 模式 }, { en: Finds the Service, zh-CN: 查找 Service }, { en: Picks a pod, zh-CN: 选择 Pod }, { en: Today, zh-CN: 现状 }]
  - [iptables, { en: Rule by rule, zh-CN: 逐条比对 }, { en: At random, zh-CN: 随机 }, { en: Default, zh-CN: 默认 }]
  - [IPVS, { en: In a hash table, zh-CN: 哈希表 }, { en: 'In turn, or as set', zh-CN: 轮询，可配置 }, { en: Deprecated, zh-CN: 已弃用 }]
  - [nftables, { en: In a map, zh-CN: 映射表 }, { en: At random, zh-CN: 随机 }, { en: Recommended, zh-CN: 推荐 }]

quiz:
  stop: 4
  ask:
    en: kube-proxy stays down on one node while a rollout replaces all pods of a Service. What happens to calls from that node to the Service?
    zh-CN: 某个节点上的 kube-proxy 一直没能恢复，其间一次滚动更新换掉了 Service 的全部 Pod。这时从该节点访问 Service 会怎样？
  options:
    - text: { en: They reach the new pods, zh-CN: 正常到达新的 Pod }
      because: { en: The kernel knows only the addresses that kube-proxy last wrote., zh-CN: 内核只知道 kube-proxy 最后写入的那些地址。 }
    - text: { en: They go to the old addresses and fail, zh-CN: 发往旧地址，因而失败 }
      right: true
      because: { en: 'The rules still work, but nothing updates them.', zh-CN: 规则仍在生效，只是没人更新了。 }
    - text: { en: Another node’s kube-proxy forwards them, zh-CN: 由其他节点的 kube-proxy 转发 }
      because: { en: 'Each kube-proxy looks after its own node, and none carries traffic.', zh-CN: 每个 kube-proxy 只管自己的节点，而且都不经手流量。 }
lesson: kube-proxy-modes
docs: /docs/reference/networking/virtual-ips/
