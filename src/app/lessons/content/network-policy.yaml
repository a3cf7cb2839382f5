id: network-policy
revision: 3
title:
  en: NetworkPolicy
  zh-CN: NetworkPolicy
about:
  en: Choose who may connect to a pod, and where a pod may connect.
  zh-CN: 规定谁能连接某个 Pod，以及 Pod 能连接哪里。
view: {name: network, section: overview}

files:
  - name: deny.yaml
    text: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: deny-all
      spec:
        podSelector:
          matchLabels:
            app: TODO
        policyTypes: [Ingress]
  - name: allow.yaml
    text: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: allow-frontend
      spec:
        podSelector:
          matchLabels:
            app: web
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    role: frontend
            ports:
              - port: 8080
  - name: egress.yaml
    text: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: only-web
      spec:
        podSelector:
          matchLabels:
            role: frontend
        policyTypes: [Egress]
        egress:
          - to:
              - podSelector:
                  matchLabels:
                    app: TODO
            ports:
              - port: TODO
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
        name: stranger
      spec:
        nodeName: node-3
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
          - name: hello
            image: gcr.io/google-samples/hello-app:1.0
            ports:
              - name: http
                containerPort: 8080
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        clusterIP: 10.96.0.80
        selector:
          app: web
        ports:
          - port: 80
            targetPort: 8080

setup:
  - apply: pods.yaml

tasks:
  - ask:
      en: By default any pod can reach any other. Call the Service `web` from the pod `client`, in the terminal or with Send.
      zh-CN: 默认情况下，任何 Pod 都能访问其他 Pod。在终端里或用“发送”按钮，从 Pod `client` 访问 Service `web`。
    hints:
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
      ran: { command: &fromClient 'client.*wget|^wget', output: { contains: Hello } }
    solution: &call
      run: kubectl exec client -- wget -qO- -T 3 web
    learned:
      en: The request got through. As long as no policy selects a pod, it accepts every connection.
      zh-CN: 请求成功了。Pod 只要没有被任何策略选中，就接受所有连接。

  - ask:
      en: '`deny.yaml` allows no incoming connection to the pods that it selects. Make it select the label `app=web`, apply it, and send the request again.'
      zh-CN: '`deny.yaml` 会拒绝所选 Pod 的一切入站连接。让这条策略选中带 `app=web` 标签的 Pod，应用后再发一次请求。'
    hints:
      - when: { objects: { kind: networkpolicies, where: { spec.podSelector.matchLabels.app: web }, count: 0 } }
        text:
          en: Under `podSelector`, replace `TODO` with `web`, and apply.
          zh-CN: 把 `podSelector` 下的 `TODO` 换成 `web`，然后应用。
      - *type
    wanted:
      en: A NetworkPolicy for `app=web`, and then a `wget` from `client` that it blocks.
      zh-CN: 创建针对 `app=web` 的 NetworkPolicy，再从 `client` 运行 `wget`，请求被拦下。
    steps:
      - text:
          en: Apply the policy for the pods of `web`
          zh-CN: 应用策略，选中 `web` 的 Pod
        entries: [1]
      - text:
          en: With the policy in place, send the request again
          zh-CN: 策略生效后，再发一次请求
        entries: [2]
    goal:
      - objects: { kind: networkpolicies, where: { spec.podSelector.matchLabels.app: web } }
      - ran: { command: *fromClient, output: { contains: timed out } }
    solution:
      - apply: deny.yaml
        replace: [{ from: 'app: TODO', to: 'app: web' }]
      - *call
    learned:
      en: The packet got as far as node-2 and was dropped in front of the pod. Nobody tells the client, so it times out.
      zh-CN: 数据包到了 node-2，在进入 Pod 前被丢弃。客户端收不到任何通知，只能等到超时。

  - ask:
      en: Apply `allow.yaml`. Then let `client` in, but not `stranger`, without changing a policy.
      zh-CN: 应用 `allow.yaml`。然后在不修改策略的前提下，放行 `client`，但不放行 `stranger`。
    hints:
      - when: { objects: { kind: pod, name: stranger, where: { metadata.labels.role: frontend } } }
        text:
          en: '`stranger` has the label that `allow.yaml` admits. Remove it: `$ kubectl label pod stranger role-`'
          zh-CN: '`stranger` 带上了 `allow.yaml` 所放行的标签。请去掉该标签：`$ kubectl label pod stranger role-`'
      - text:
          en: 'Read `from` in `allow.yaml`: it admits pods by a label.'
          zh-CN: 看看 `allow.yaml` 里的 `from`：它按标签放行 Pod。
      - text:
          en: Type `$ kubectl label pod client role=frontend`
          zh-CN: 输入 `$ kubectl label pod client role=frontend`
    wanted:
      en: '`client` reaches `web` and `stranger` does not, with `allow.yaml` as it is.'
      zh-CN: 不改 `allow.yaml`，`client` 能访问 `web`，而 `stranger` 不能。
    steps:
      - text:
          en: Apply `allow.yaml`
          zh-CN: 应用 `allow.yaml`
        goal:
          objects: { kind: networkpolicies, where: { spec.ingress: { exists: true } } }
      - text:
          en: Let `client` in, without changing a policy
          zh-CN: 不改策略，让 `client` 能访问
        entries: [1, 2]
    goal:
      - objects: { kind: pod, name: client, where: { metadata.labels.role: frontend } }
      - &answers
        output: { of: kubectl exec client -- wget -qO- -T 3 web, contains: Hello }
      - output: { of: kubectl exec stranger -- wget -qO- -T 3 web, exitCode: 1 }
    solution:
      - apply: allow.yaml
      - run: kubectl label pod client role=frontend
      - *call
    learned:
      en: 'Policies only add up: one rule that allows a connection is enough. Send a request from `client` and one from `stranger`, and compare the two paths.'
      zh-CN: 多条策略是叠加的：只要有一条规则允许，连接就能通过。从 `client` 和 `stranger` 各发一次请求，比较两条路径。

  - ask:
      en: Egress rules limit where a pod may connect. Complete `egress.yaml`, so that `client` may connect only to pods with `app=web`, on port 8080. Apply it, and call `web` by name again.
      zh-CN: 出站规则限制 Pod 可以连接哪里。补全 `egress.yaml`，只允许 `client` 连接带 `app=web` 标签的 Pod 的 8080 端口。应用后再用名字访问 `web`。
    predict:
      - ask:
          en: Your next policy lets `client` connect to nothing but the web pod, on its port 8080. Then `client` calls `http://web`. How far does the request get?
          zh-CN: 下一条策略只允许 `client` 连接 web Pod 的 8080 端口，其他一概不许。然后 `client` 访问 `http://web`。请求能走到哪里？
        options:
          - text:
              en: To the web pod, which answers
              zh-CN: 到达 web Pod，并得到响应
            at: pods/default/web-a
            because:
              en: That connection is allowed, but the client must first ask DNS for the address, and DNS gets no exception.
              zh-CN: 这个连接本身是允许的，但客户端得先向 DNS 查询地址，而这条策略把 DNS 查询也拦下了。
          - text:
              en: It does not leave the client
              zh-CN: 出不了客户端
            at: pods/default/client
            right: true
            because:
              en: A call by name begins with a connection to the DNS server, which no rule allows.
              zh-CN: 用名字访问，第一步是连接 DNS 服务器，而没有规则允许这个连接。
          - text:
              en: To the Service, whose port 80 is not allowed
              zh-CN: 停在 Service，因为没有放行它的 80 端口
            at: services/default/web
            because:
              en: Policies know pods, not Services. They are checked after port 80 has become the pod’s 8080, so a call to the cluster IP works.
              zh-CN: 策略只认 Pod，不认 Service。检查策略时，80 端口已被改写成 Pod 的 8080，所以直接访问集群 IP 是通的。
        experiment:
          actions:
            - &confine
              apply: egress.yaml
              replace:
                - { from: 'app: TODO', to: 'app: web' }
                - { from: 'port: TODO', to: 'port: 8080' }
            - *call
          goal:
            - &lost
              ran: { command: *fromClient, output: { matches: 'bad address .web\b' } }
            - &byAddress
              output: { of: kubectl exec client -- wget -qO- -T 3 10.96.0.80, contains: Hello }
    hints:
      - text:
          en: An egress rule has `to` where an ingress rule has `from`. Replace each `TODO`.
          zh-CN: 入站规则写 `from` 的地方，出站规则写的是 `to`。把两处 `TODO` 都换掉。
      - text:
          en: 'Write `app: web` and `port: 8080`, and apply.'
          zh-CN: '写成 `app: web` 和 `port: 8080`，然后应用。'
      - *type
    wanted:
      en: An egress policy that allows only `app=web` on port 8080, and then a `wget` to `web`.
      zh-CN: 出站策略只允许连接 `app=web` 的 8080 端口，之后再用 `wget` 访问 `web`。
    steps:
      - text:
          en: Apply the egress rule for port 8080 of `web`
          zh-CN: 应用只允许访问 `web` 的 8080 端口的出站规则
        entries: [2, 3]
      - text:
          en: With the rule in place, call `web` by name
          zh-CN: 规则生效后，按名字访问 `web`
        entries: [1]
    goal:
      - *lost
      - *byAddress
      - objects: { kind: networkpolicies, where: { 'spec.egress[*].ports[*].port': { matches: ^(8080|http)$ } } }
    solution: [*confine, *call]
    learned:
      en: '`bad address` means that the name lookup failed. The Service’s address still works: `kubectl exec client -- wget -qO- -T 3 10.96.0.80`'
      zh-CN: '`bad address` 表示名字解析失败。直接用 Service 的地址仍然可以访问：`kubectl exec client -- wget -qO- -T 3 10.96.0.80`'

  - ask:
      en: 'Add a second rule to `egress.yaml` that allows DNS: UDP port 53, at any address. `client` must reach `web` by name again, but not example.com.'
      zh-CN: 在 `egress.yaml` 里再加一条规则放行 DNS：任意地址的 UDP 53 端口。要让 `client` 重新能用名字访问 `web`，但访问不了 example.com。
    hints:
      - when: { objects: { kind: networkpolicies, where: { 'spec.egress[*].ports[port=53].protocol': { exists: true, not: UDP } } } }
        text:
          en: 'Port 53 is allowed, but not for UDP, which DNS uses. Give it `protocol: UDP`.'
          zh-CN: '53 端口放行了，但协议不是 DNS 所用的 UDP。请为该端口写上 `protocol: UDP`。'
      - when: { objects: { kind: networkpolicies, where: { 'spec.egress[0].ports[*].port': 53, 'spec.egress[0].to': { exists: true } } } }
        text:
          en: Port 53 is in the first rule, so it is allowed only to the pods under its `to`. DNS needs a rule of its own, with a dash in line with `- to:`.
          zh-CN: 53 端口写在了第一条规则里，所以只对该规则中 `to` 所列的 Pod 放行。DNS 需要单独一条规则，短横线与 `- to:` 对齐。
      - text:
          en: A rule without `to` allows every destination, on the ports that it lists. A port is TCP unless you give its `protocol`.
          zh-CN: 规则不写 `to`，就允许连接任何地址，只限制端口。不写 `protocol` 时，默认使用 TCP 协议。
      - text:
          en: 'At the end, in line with `- to:`, add `- ports: [{port: 53, protocol: UDP}]`.'
          zh-CN: '在末尾加一行 `- ports: [{port: 53, protocol: UDP}]`，与 `- to:` 对齐。'
    wanted:
      en: '`client` reaches `web` by name, but not example.com.'
      zh-CN: '`client` 能按名字访问 `web`，但不能访问 example.com。'
    goal:
      - *answers
      - output: { of: kubectl exec client -- wget -qO- -T 3 example.com, exitCode: 1 }
    solution:
      - apply: egress.yaml
        replace: [{ from: "- port: 8080\n", to: "- port: 8080\n    - ports:\n        - {port: 53, protocol: UDP}\n" }]
      - *call
    learned:
      en: A connection must pass the sender’s egress rules and the receiver’s ingress rules. Both name the pod’s port, 8080, not the Service’s. Replies need no rule.
      zh-CN: 发送方的出站规则和接收方的入站规则都放行，连接才能建立。两边写的都是 Pod 的 8080 端口，而不是 Service 的端口。响应不需要另写规则。

debrief:
  en: Once a policy selects a pod for a direction, only what some rule allows gets through in that direction. Rules name pods and their ports, and a pod with egress rules needs one for DNS too.
  zh-CN: Pod 一旦在某个方向上被策略选中，这个方向就只有规则允许的连接才能通过。规则针对的是 Pod 及其端口，限制出站时别忘了放行 DNS。
ability:
  en: Decide which pods may connect to which, with a NetworkPolicy.
  zh-CN: 用 NetworkPolicy 决定哪些 Pod 之间可以连接。
docs: /docs/concepts/services-networking/network-policies/
