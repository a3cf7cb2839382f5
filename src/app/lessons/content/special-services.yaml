id: special-services
revision: 3
title:
  en: Headless, selector-less and ExternalName
  zh-CN: 无头、无选择算符与 ExternalName
about:
  en: 'Four Services that each leave something out: the cluster IP, the selector, or both.'
  zh-CN: 四种特殊的 Service：有的没有集群 IP，有的没有选择算符，有的两者都没有。
view: {name: network, section: overview}

files:
  - name: peers.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: peers
      spec:
        selector:
          app: web
        ports:
          - port: 8080
  - name: endpoints.yaml
    text: |
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
      metadata:
        name: legacy-1
        labels:
          kubernetes.io/service-name: TODO
      addressType: IPv4
      ports:
        - port: 80
      endpoints:
        - addresses: [TODO]
  - name: partner.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: partner
      spec:
  - name: services.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: legacy
      spec:
        ports:
          - port: 80
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: archive
      spec:
        clusterIP: None
        ports:
          - port: 80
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
          - name: hello
            image: gcr.io/google-samples/hello-app:1.0
            ports:
              - name: http
                containerPort: 8080
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-b
        labels:
          app: web
      spec:
        nodeName: node-3
        containers:
          - name: hello
            image: gcr.io/google-samples/hello-app:1.0
            ports:
              - name: http
                containerPort: 8080

setup:
  - apply: pods.yaml
  - apply: services.yaml

tasks:
  - ask:
      en: 'Make `peers` headless: add `clusterIP: None` under `spec` in `peers.yaml`, and apply it. Then look it up: `$ kubectl exec client -- nslookup peers.default.svc.cluster.local`'
      zh-CN: '把 `peers` 写成无头 Service：在 `peers.yaml` 的 `spec` 下加上 `clusterIP: None` 并应用。再查询它的名字：`$ kubectl exec client -- nslookup peers.default.svc.cluster.local`'
    predict:
      - ask:
          en: You will create a Service that selects both web pods, but has no cluster IP. What does DNS return for its name?
          zh-CN: 接下来你要创建一个选中两个 web Pod、但没有集群 IP 的 Service。查询它的名字，DNS 会返回什么？
        options:
          - text:
              en: 'An error: it has no address'
              zh-CN: 报错：它没有地址
            because:
              en: The name still exists. It fails only while the Service has no ready endpoint.
              zh-CN: 名字依然存在，只有在 Service 没有就绪端点时才查不到。
          - text:
              en: Both pods’ addresses
              zh-CN: 两个 Pod 的地址
            right: true
            because:
              en: That is how the members of a database cluster find each other.
              zh-CN: 数据库集群的成员就是这样找到彼此的。
          - text:
              en: One pod’s address, each in turn
              zh-CN: 每次一个 Pod 的地址，轮流返回
            because:
              en: One answer lists all ready pods. Choosing among them, and so any balancing, is now the client’s job.
              zh-CN: 一次查询就会列出所有就绪的 Pod。连接哪个 Pod、要不要做负载均衡，都由客户端决定。
        experiment:
          actions: &headless
            - apply: peers.yaml
              replace: [{ from: "spec:\n", to: "spec:\n  clusterIP: None\n" }]
            - run: kubectl exec client -- nslookup peers.default.svc.cluster.local
          goal: &both
            ran: { command: '(?:nslookup|getent|dig|host).*peers', output: { matches: '(?s)10\.244\.\d+\.\d+.*10\.244\.\d+\.\d+' } }
    hints:
      - when: { objects: { kind: service, name: peers, where: { spec.clusterIP: { not: None } } } }
        text:
          en: '`peers` has got a cluster IP, which cannot change. Delete it first: `$ kubectl delete service peers`'
          zh-CN: '`peers` 已经分到了集群 IP，这个地址不能修改。请先删除 Service：`$ kubectl delete service peers`'
      - text:
          en: 'Put `clusterIP: None` in line with `selector`, and apply before you look the name up.'
          zh-CN: '`clusterIP: None` 要与 `selector` 对齐。先应用，再查询名字。'
    wanted:
      en: A headless Service `peers`, and after that a lookup of its name.
      zh-CN: '`peers` 改成无头 Service 后，查询一次它的名字。'
    steps:
      - text:
          en: Make `peers` headless
          zh-CN: 把 `peers` 改成无头 Service
        entries: [1]
      - text:
          en: After that, look up its name
          zh-CN: 改好之后，查询它的名字
        entries: [2]
    goal:
      - objects: { kind: service, name: peers, where: { spec.clusterIP: None } }
      - *both
    solution: *headless
    nearMisses:
      - actions: [{ apply: peers.yaml }, { run: kubectl describe service peers }]
    learned:
      en: 'DNS returns both pods’ addresses, and the client picks one. No rule matches, and no address is rewritten: `kubectl exec client -- wget -qO- -T 3 peers:8080`'
      zh-CN: DNS 返回两个 Pod 的地址，由客户端自己选一个。这个过程不经过转发规则，也不改写地址：`kubectl exec client -- wget -qO- -T 3 peers:8080`

  - ask:
      en: '`legacy` has no selector, so you must list its endpoints. In `endpoints.yaml`, fill in the Service’s name and the outside server 188.184.67.127. Apply it, and call `legacy` from `client`.'
      zh-CN: '`legacy` 没有选择算符，端点得由你来写。在 `endpoints.yaml` 里填上 Service 的名字和集群外服务器的地址 188.184.67.127。应用后从 `client` 访问 `legacy`。'
    hints:
      - text:
          en: Replace each `TODO`. The label ties the EndpointSlice to its Service.
          zh-CN: 把两处 `TODO` 都换掉。EndpointSlice 靠那个标签与 Service 关联。
      - when: { objects: { kind: endpointslices, selector: kubernetes.io/service-name=legacy, count: 0 } }
        text:
          en: 'Write `kubernetes.io/service-name: legacy` and `addresses: [188.184.67.127]`, and apply.'
          zh-CN: '写成 `kubernetes.io/service-name: legacy` 和 `addresses: [188.184.67.127]`，然后应用。'
      - text:
          en: Type `$ kubectl exec client -- wget -qO- -T 3 legacy`
          zh-CN: 输入 `$ kubectl exec client -- wget -qO- -T 3 legacy`
    wanted:
      en: A `wget` from `client` to `legacy` that the outside server answers.
      zh-CN: 在 `client` 里用 `wget` 访问 `legacy`，由外部服务器响应。
    steps:
      - text:
          en: Give `legacy` its endpoint
          zh-CN: 给 `legacy` 添加端点
        goal:
          objects: { kind: endpointslices, selector: kubernetes.io/service-name=legacy, where: { 'endpoints[*].addresses[*]': 188.184.67.127 } }
      - text:
          en: Call `legacy` from `client`
          zh-CN: 从 `client` 访问 `legacy`
        entries: [1]
    goal:
      ran: { command: wget.*legacy, output: { contains: info.cern.ch } }
    solution:
      - apply: endpoints.yaml
        replace:
          - { from: 'service-name: TODO', to: 'service-name: legacy' }
          - { from: '[TODO]', to: '[188.184.67.127]' }
      - run: kubectl exec client -- wget -qO- -T 3 legacy
    learned:
      en: The rules now rewrite the cluster IP to the outside address. If that server moves into the cluster, add a selector and delete your EndpointSlice, or it stays in use. Clients change nothing.
      zh-CN: 现在规则会把集群 IP 改写成外部地址。将来这台服务器搬进集群，就加上选择算符，并删掉手写的 EndpointSlice，否则旧地址仍会分到流量。客户端什么都不用改。

  - ask:
      en: '`archive` is headless and has no selector either. Give it the same server with a second EndpointSlice, such as `archive-1`. Then look up `archive.default.svc.cluster.local` from `client`.'
      zh-CN: '`archive` 是无头 Service，而且也没有选择算符。再写一个 EndpointSlice（比如叫 `archive-1`），让它指向同一台服务器。然后从 `client` 查询 `archive.default.svc.cluster.local`。'
    hints:
      - when: { not: &legacy { objects: { kind: endpointslices, selector: kubernetes.io/service-name=legacy } } }
        text:
          en: '`legacy` has lost its EndpointSlice. Each Service needs its own, with its own `metadata.name`: apply the file once for `legacy`, and once for `archive`.'
          zh-CN: '`legacy` 的 EndpointSlice 没有了。每个 Service 都要有自己的 EndpointSlice，且 `metadata.name` 不能相同：请为 `legacy` 和 `archive` 各应用一次文件。'
      - text:
          en: Reuse `endpoints.yaml`. With a new name, applying it creates a second object.
          zh-CN: 可以接着用 `endpoints.yaml`：换个名字再应用，就会创建第二个对象。
      - when: { objects: { kind: endpointslices, selector: kubernetes.io/service-name=archive, count: 0 } }
        text:
          en: 'Write `name: archive-1` and `kubernetes.io/service-name: archive`, and apply.'
          zh-CN: '写成 `name: archive-1` 和 `kubernetes.io/service-name: archive`，然后应用。'
      - text:
          en: Type `$ kubectl exec client -- nslookup archive.default.svc.cluster.local`
          zh-CN: 输入 `$ kubectl exec client -- nslookup archive.default.svc.cluster.local`
    wanted:
      en: A lookup of `archive` that returns 188.184.67.127, while `legacy` keeps its EndpointSlice.
      zh-CN: 查询 `archive` 得到 188.184.67.127，同时 `legacy` 的 EndpointSlice 仍然保留。
    steps:
      - text:
          en: Give `archive` the same endpoint
          zh-CN: 给 `archive` 添加同样的端点
        entries: [3]
      - text:
          en: After that, look up its name from `client`
          zh-CN: 添加之后，从 `client` 查询它的名字
        entries: [1]
    goal:
      - ran: { command: '(?:nslookup|getent|ping).*archive', output: { contains: 188.184.67.127 } }
      - *legacy
      - objects: { kind: endpointslices, selector: kubernetes.io/service-name=archive, where: { 'endpoints[*].addresses[*]': 188.184.67.127 } }
    solution:
      - apply: endpoints.yaml
        replace:
          - { from: 'name: legacy-1', to: 'name: archive-1' }
          - { from: 'service-name: legacy', to: 'service-name: archive' }
      - run: kubectl exec client -- nslookup archive.default.svc.cluster.local
    learned:
      en: DNS returns the address that you wrote, and the client connects straight to it. Nothing can translate a port on the way, so `port` and `targetPort` must be equal.
      zh-CN: DNS 直接返回你写的地址，客户端直接连接该地址。途中无法转换端口，所以 `port` 和 `targetPort` 必须相同。

  - ask:
      en: 'A partner has a name, example.com, but no fixed address. In `partner.yaml`, add `type: ExternalName`, and that name as `externalName`. Apply it, and call `partner` from `client`.'
      zh-CN: '合作方只有域名 example.com，没有固定地址。在 `partner.yaml` 里加上 `type: ExternalName`，并把域名写进 `externalName`。应用后从 `client` 访问 `partner`。'
    hints:
      - when: { objects: { kind: service, name: partner, count: 0 } }
        text:
          en: 'Below `spec:`, indented by two spaces, write `type: ExternalName` and `externalName: example.com`.'
          zh-CN: '在 `spec:` 下面缩进两格，写上 `type: ExternalName` 和 `externalName: example.com` 两行。'
      - text:
          en: Type `$ kubectl exec client -- wget -qO- -T 3 partner`
          zh-CN: 输入 `$ kubectl exec client -- wget -qO- -T 3 partner`
    wanted:
      en: A `wget` from `client` to `partner` that example.com answers.
      zh-CN: 在 `client` 里用 `wget` 访问 `partner`，由 example.com 响应。
    steps:
      - text:
          en: Make `partner` a name for example.com
          zh-CN: 让 `partner` 指向 example.com
        goal:
          objects: { kind: service, name: partner, where: { spec.type: ExternalName, spec.externalName: example.com } }
      - text:
          en: Call `partner` from `client`
          zh-CN: 从 `client` 访问 `partner`
        entries: [1]
    goal:
      ran: { command: wget.*partner, output: { contains: Example Domain } }
    solution:
      - apply: partner.yaml
        replace: [{ from: "spec:\n", to: "spec:\n  type: ExternalName\n  externalName: example.com\n" }]
      - run: kubectl exec client -- wget -qO- -T 3 partner
    learned:
      en: 'It is only a CNAME record in DNS: another name for example.com. It has no cluster IP, no endpoints and no rules.'
      zh-CN: 这个 Service 只是 DNS 中的一条 CNAME 记录，也就是 example.com 的别名。它没有集群 IP，没有端点，也没有规则。

debrief:
  en: Without a cluster IP, DNS returns the endpoints themselves, and without a selector, you write the endpoints. An ExternalName Service has no endpoints at all, and is only an alias in DNS.
  zh-CN: 没有集群 IP，DNS 就直接返回端点的地址；没有选择算符，端点就由你自己写。ExternalName Service 连端点也没有，只是 DNS 里的一个别名。
ability:
  en: Choose a Service without a cluster IP or without a selector.
  zh-CN: 按需选用没有集群 IP 或没有选择算符的 Service。
docs: /docs/concepts/services-networking/service/
