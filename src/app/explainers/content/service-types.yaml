question:
  en: Which types of Service are there?
  zh-CN: Service 有哪几种类型？
wordings:
  en: ['How do ClusterIP, NodePort and LoadBalancer differ?', How do I expose an application outside the cluster?, What is a headless Service?, What is ExternalName for?, What is the range of node ports?]
  zh-CN: [ClusterIP、NodePort 和 LoadBalancer 的区别, 集群外部如何访问服务, 什么是无头 Service, 怎样对外暴露应用, ExternalName 有什么用, NodePort 的端口范围]
answer:
  en: 'There are four, which differ in who can call: programs inside only, or visitors from outside too. ClusterIP, the default, is private; NodePort adds a port on every node; and LoadBalancer adds one address in front of the nodes. The fourth, ExternalName, is only another name for a server elsewhere.'
  zh-CN: 一共四种，区别在于谁能访问：只限内部的程序，还是也对外部的访客开放。默认的 ClusterIP 只在集群内可用，NodePort 再在每个节点上开一个端口，LoadBalancer 又在节点前面加上一个统一的地址。第四种 ExternalName 只是给别处的服务器起个别名。

cluster: { nodes: 2 }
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
          - name: hello
            image: gcr.io/google-samples/hello-app:1.0
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-b
        labels:
          app: web
      spec:
        nodeName: node-2
        containers:
          - name: hello
            image: gcr.io/google-samples/hello-app:1.0
  - name: web.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        type: ClusterIP
        clusterIP: 10.96.0.80
        selector:
          app: web
        ports:
          - port: 80
            targetPort: 8080
  - name: headless.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        clusterIP: None
        selector:
          app: web
        ports:
          - port: 80
            targetPort: 8080
  - name: alias.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        type: ExternalName
        externalName: example.com
setup:
  - run: kubectl apply -f pods.yaml -f web.yaml

thumbnail: 3
stops:
  - name: { en: ClusterIP, zh-CN: ClusterIP }
    text:
      en: You could open your site in the browser because its Service had the type NodePort. [This Service](services/default/web) has the default type, ClusterIP. Its address, the cluster IP, is private, because most Services are called only by other pods. Send a request from outside the cluster, and it fails. Send one from [a pod](pods/default/client), and it works.
      zh-CN: 你能在浏览器里打开自己的网站，是因为它的 Service 是 NodePort 类型。[这个 Service](services/default/web) 用的是默认类型 ClusterIP。它的地址叫集群 IP，不对外开放，因为多数 Service 只供其他 Pod 调用。从集群外发一个请求，不通；从 [Pod](pods/default/client) 里发，就通了。
    keywords: [ClusterIP, internal, 集群内部]
    label: { en: from outside, zh-CN: 从集群外访问 }
    do:
      - run: curl -sS -m 3 10.96.0.80
    view: &cluster { name: cluster, layers: [addresses], without: [lanes] }
    subject: &service [services/default/web]
    lines: 'type: ClusterIP'
    play: [request_gaveUp]
    says:
      en: The request fails, because no route leads from outside to a cluster IP.
      zh-CN: 请求失败了：集群外没有通往集群 IP 的路由。
    goal:
      ran: { command: curl, output: { matches: 'curl: \((7|28)\)' } }
    choices:
      - label: { en: from a pod, zh-CN: 从 Pod 访问 }
        do:
          - run: kubectl exec client -- wget -qO- 10.96.0.80
        subject: *service
        lines: 'type: ClusterIP'
        play: [request_status]
        says:
          en: Inside the cluster, the cluster IP leads to one of the two pods.
          zh-CN: 在集群内部，集群 IP 把请求带到两个 Pod 之一。
        goal: &answered
          ran: { command: wget|curl, output: { contains: 'Hostname: web-' } }

  - name: { en: NodePort, zh-CN: NodePort }
    text:
      en: Outsiders can often reach the nodes, though. NodePort keeps the cluster IP, and also opens [one port on every node](#cluster-node-port), by default between 30000 and 32767. Send a request to that port of [node-1](nodes//node-1). [Both pods](pods/default/web-*) run on node-2, yet the request is answered, because node-1 passes it on.
      zh-CN: 不过，外部往往能访问到节点。NodePort 保留集群 IP，同时[在每个节点上开放同一个端口](#cluster-node-port)，默认范围是 30000 到 32767。向 [node-1 的这个端口](nodes//node-1)发一个请求。[两个 Pod](pods/default/web-*) 都在 node-2 上，请求却照样得到响应，因为 node-1 会把它转发过去。
    keywords: [NodePort, 30000-32767, 节点端口, provided port is not in the valid range]
    poll:
      question: { en: 'Every node now opens a port for the Service. We call it on node-1, where no server runs. What does node-1 do?', zh-CN: 现在每个节点都为 Service 开放一个端口。node-1 上没有服务器，访问它的这个端口，它会怎么做？ }
      options:
        - { en: It passes the call on, zh-CN: 把请求转发出去 }
        - { en: It refuses the call, zh-CN: 拒绝连接 }
        - { en: It tells us to call node-2, zh-CN: 让我们改去访问 node-2 }
      right: 0
      whyNot:
        - en: The port is open on every node, including those that run none of the Service’s pods.
          zh-CN: 这个端口在每个节点上都开放，即使节点上没有这个 Service 的 Pod。
        - en: The caller never learns where the pods run. It talks only to node-1, and gets its answer from there.
          zh-CN: 调用方并不知道 Pod 在哪里。它只和 node-1 通信，响应也从那里返回。
    do:
      - apply: web.yaml
        replace: [{ from: 'type: ClusterIP', to: 'type: NodePort' }, { from: '8080', to: "8080\n      nodePort: 30080" }]
      - run: curl 172.18.0.2:30080
    since: 2
    view: *cluster
    subject: [nodePort]
    lines: 'type: NodePort'
    play: [service_nodePort]
    says:
      en: Port 30080 works on every node, even on one that runs neither pod.
      zh-CN: 每个节点的 30080 端口都能访问，哪怕上面没有后端 Pod。
    goal: *answered

  - name: { en: LoadBalancer, zh-CN: LoadBalancer }
    text:
      en: Visitors should not depend on one node, which may fail. The type **LoadBalancer** asks the cloud for a **load balancer**, which has [an address of its own](#cluster-balancer), and usually passes each call to a healthy node’s port. The cluster IP and [the node ports](#cluster-node-port) remain. Power off node-1, and see which address still works.
      zh-CN: 节点会出故障，不能让访客只认某一个节点。**LoadBalancer** 向云平台申请一个**负载均衡器**，它有[独立的地址](#cluster-balancer)，通常把请求交给某个健康节点的端口。集群 IP 和[节点端口](#cluster-node-port)仍然保留。给 node-1 断电，看看哪个地址还能用。
    aside:
      en: Kubernetes has no load balancer of its own. Without a cloud, or an add-on such as MetalLB, the Service’s EXTERNAL-IP stays `<pending>`.
      zh-CN: Kubernetes 自己并不带负载均衡器。如果既没有云平台，也没有 MetalLB 之类的插件，Service 的 EXTERNAL-IP 会一直显示 `<pending>`。
    keywords: [LoadBalancer, EXTERNAL-IP pending, MetalLB, 负载均衡器]
    knobs:
      - name: address
        label: { en: 'From outside, call', zh-CN: 从集群外访问 }
        options:
          - { value: 10.96.0.80, label: { en: the cluster IP, zh-CN: 集群 IP } }
          - { value: '172.18.0.2:30080', label: { en: node-1’s port, zh-CN: node-1 的端口 } }
          - { value: 203.0.113.2, label: { en: the load balancer, zh-CN: 负载均衡器 } }
        start: 203.0.113.2
      - { name: outage, label: { en: Power off node-1 (or click it), zh-CN: 给 node-1 断电（也可以点击它） }, switch: { target: nodes//node-1 }, start: 'off' }
    do:
      - { apply: web.yaml, replace: [{ from: 'type: NodePort', to: 'type: LoadBalancer' }] }
      - { when: { outage: 'on' }, fault: { type: nodeStop, node: node-1 } }
      - { when: { outage: 'on' }, run: sleep 60 }
      - run: curl -sS -m 3 $KNOB(address)
    since: 2
    view: *cluster
    subject: [balancer]
    lines: 'type: LoadBalancer'
    play: [balancer, service_balancer]
    says:
      en: The load balancer has its own address, and passes each connection to a node.
      zh-CN: 负载均衡器有自己的地址，它把每条连接交给某个节点。
    goal: *answered
    results:
      - goal: { ran: { command: '10\.96\.0\.80' } }
        says: { en: The cluster IP still works only inside the cluster., zh-CN: 集群 IP 仍然只能在集群内部使用。 }
      - goal: *answered
        says: { en: 'The call to $KNOB(address) reaches a pod on node-2.', zh-CN: 发往 $KNOB(address) 的请求到达了 node-2 上的 Pod。 }
      - says: { en: 'Both servers run, but nothing answers at the address of node-1.', zh-CN: 两个服务器都在运行，node-1 的地址却没有应答。 }

  - name: { en: Headless, zh-CN: 无头 Service }
    deeper: true
    text:
      en: Some clients must choose the pod themselves, such as one member of a database. We create [the Service](services/default/web) again with `None` as its cluster IP, which makes it a **headless Service**. Now [DNS](#cluster-dns) answers with the address of each ready pod, and the client connects directly, to the pod’s own port.
      zh-CN: 有些客户端需要自己选 Pod，比如要连接数据库的某个成员。我们重建 [Service](services/default/web)，把集群 IP 设为 `None`，它就成了**无头 Service**（Headless）。现在 [DNS](#cluster-dns) 返回每个就绪 Pod 的地址，客户端直接连接 Pod 自己的端口。
    keywords: [headless, 'clusterIP: None', 无头服务]
    do:
      - run: kubectl replace --force -f headless.yaml
      - run: kubectl exec client -- nslookup web.default.svc.cluster.local
      - run: kubectl exec client -- wget -qO- web:8080
    view: *cluster
    subject: *service
    lines: 'clusterIP: None'
    play: [service_headless]
    says:
      en: DNS returns both pods’ addresses, and the client picks one itself.
      zh-CN: DNS 返回两个 Pod 的地址，由客户端自己挑一个。
    goal:
      - *answered
      - ran: { command: nslookup, output: { matches: '(?s)10\.244\..*10\.244\.' } }

  - name: { en: ExternalName, zh-CN: ExternalName }
    deeper: true
    text:
      en: Suppose that the application leaves the cluster, but its clients should keep the name `web`. **ExternalName** makes [the Service](services/default/web) a mere alias in DNS, a CNAME record. We call `web`, and reach [example.com](#cluster-external) directly. A real website may refuse this, because the request still names `web`.
      zh-CN: 假如应用搬到了集群外，而客户端还想沿用 `web` 这个名字呢？**ExternalName** 让 [Service](services/default/web) 变成一个别名，也就是 DNS 里的 CNAME 记录。再访问 `web`，就直接连到了 [example.com](#cluster-external)。不过请求里的域名仍是 `web`，真实的网站可能会拒绝。
    keywords: [ExternalName, CNAME, 外部服务]
    do:
      - run: kubectl delete pods -l app=web
      - run: kubectl replace --force -f alias.yaml
      - run: kubectl exec client -- wget -qO- web
    since: 3
    view: *cluster
    subject: [externalHost]
    lines: |
      type: ExternalName
      externalName: example.com
    play: [service_alias]
    says:
      en: The name web is now only a DNS alias of example.com.
      zh-CN: web 现在只是 example.com 的一个 DNS 别名。
    goal:
      ran: { command: wget, output: { contains: Example Domain } }

table:
  - [Service, { en: Clients connect to, zh-CN: 客户端连接到 }, { en: From outside, zh-CN: 外部可访问 }]
  - [ClusterIP, { en: The cluster IP, zh-CN: 集群 IP }, &no { en: 'No', zh-CN: 否 }]
  - [NodePort, { en: Also any node, zh-CN: 还可以是任一节点 }, &yes { en: 'Yes', zh-CN: 是 }]
  - [LoadBalancer, { en: Also a load balancer, zh-CN: 还可以是负载均衡器 }, *yes]
  - [ExternalName, { en: Another host, zh-CN: 另一台主机 }, *no]
  - [{ en: Headless, zh-CN: 无头 }, { en: A pod’s own IP, zh-CN: Pod 自己的 IP }, *no]

quiz:
  stop: 3
  ask:
    en: You change a Service from ClusterIP to LoadBalancer. What must the pods that call it by name change?
    zh-CN: 你把一个 Service 从 ClusterIP 改成了 LoadBalancer。原来用名字访问它的 Pod 需要改什么？
  options:
    - text: { en: They must use the node port, zh-CN: 改用节点端口 }
      because: { en: 'The node port is an extra way in, for clients outside.', zh-CN: 节点端口只是给外部客户端多开的一个入口。 }
    - text: { en: They must use the external address, zh-CN: 改用外部地址 }
      because: { en: The name still leads to the cluster IP., zh-CN: 名字仍然解析到集群 IP。 }
    - text: { en: Nothing at all, zh-CN: 什么都不用改 }
      right: true
      because: { en: A LoadBalancer Service keeps its name and its cluster IP., zh-CN: LoadBalancer 类型的 Service 保留了名字和集群 IP。 }
lesson: from-outside
docs: /docs/concepts/services-networking/service/
