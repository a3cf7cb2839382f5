question:
  en: How does a pod find a Service?
  zh-CN: Pod 怎样找到 Service？
wordings:
  en: [How does service discovery work?, What does CoreDNS do?, What is the full DNS name of a Service?, How do I call a Service in another namespace?, Why can my pod not resolve a name?]
  zh-CN: [服务发现有哪几种方式, CoreDNS 的作用, 集群内的域名解析过程, 如何跨命名空间访问 Service, Service 的域名格式]
answer:
  en: Usually by its name, which is looked up as a website’s is. The cluster’s DNS server, CoreDNS, resolves `SERVICE.NAMESPACE.svc.cluster.local` to the cluster IP, and within one namespace the short name is enough. A container also gets environment variables, but only for the API server’s Service and those that were in its namespace when it started.
  zh-CN: 通常靠名字，就像按域名查找网站一样。集群的 DNS 服务器 CoreDNS 把 `SERVICE.NAMESPACE.svc.cluster.local` 解析为集群 IP，在同一个命名空间里写短名字就够了。另一种方式是环境变量，但除了 API 服务器的 Service，其中只有容器启动时本命名空间里已经存在的 Service。

cluster: { nodes: 2 }
files:
  - name: pods.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: client
      spec:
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
        clusterIP: 10.96.0.80
        selector:
          app: web
        ports:
          - port: 80
            targetPort: 8080
setup:
  - run: kubectl create namespace team
  - apply: pods.yaml
  - apply: web.yaml
  - run: kubectl run guest -n team --image=busybox:1.36 -- sleep infinity

thumbnail: 1
stops:
  - name: { en: Ask by name, zh-CN: 按名字查找 }
    text:
      en: 'You call a friend by name, and your phone knows the number. Programs need the same, which is called **service discovery**. Watch [our client](pods/default/client) call `web`: [the cluster’s DNS server](#cluster-dns) returns the address of [that Service](services/default/web). The server is **CoreDNS**, which replaced kube-dns as the default in Kubernetes 1.13. Its own Service is still named `kube-dns`.'
      zh-CN: 给朋友打电话，你只管找名字，号码由手机记着。程序也需要这样，这叫做**服务发现**。看，[客户端](pods/default/client)只管访问 `web`，[集群的 DNS](#cluster-dns) 就会返回[这个 Service](services/default/web) 的地址。这台 DNS 服务器是 **CoreDNS**，从 Kubernetes 1.13 起取代 kube-dns 成为默认选择，不过它自己的 Service 仍然叫 `kube-dns`。
    keywords: [CoreDNS, kube-dns, service discovery, 服务发现]
    do:
      - &byName
        run: kubectl exec client -- wget -qO- web
    view: &cluster { name: cluster, layers: [addresses, namespaces], without: [lanes] }
    subject: &dns [nameLookup]
    says:
      en: DNS turns the name web into the Service’s cluster IP.
      zh-CN: DNS 把 web 这个名字解析成了 Service 的集群 IP。
    goal: &answered
      ran: { command: wget, output: { contains: 'Hostname: web-a' } }

  - name: { en: The full name, zh-CN: 完整的名字 }
    text:
      en: Why was one word enough? We print [the pod’s DNS settings](#chapter-output), which the kubelet wrote. They give the server’s address and the **search domains**, endings that are tried in turn. The first has the pod’s own namespace, `default`, so `web` became [the full name](#cluster-dns), `web.default.svc.cluster.local`.
      zh-CN: 为什么只写 `web` 就够了？看看 kubelet 写好的 [DNS 配置](#chapter-output)：里面有服务器的地址，还有**搜索域**，即解析时依次尝试的后缀。第一个后缀带着 Pod 自己的命名空间 `default`，于是 `web` 被补成了[完整的名字](#cluster-dns) `web.default.svc.cluster.local`。
    keywords: [resolv.conf, FQDN, svc.cluster.local, 搜索域]
    do:
      - run: kubectl exec client -- nslookup web
      - run: kubectl exec client -- cat /etc/resolv.conf
    view: *cluster
    output: true
    subject: *dns
    says:
      en: The first search domain completes a short name with the pod’s own namespace.
      zh-CN: 第一个搜索域用 Pod 自己的命名空间把短名字补全。
    goal:
      ran: { command: resolv.conf, output: { contains: search default.svc.cluster.local } }

  - name: { en: From another namespace, zh-CN: 从另一个命名空间访问 }
    text:
      en: A short name therefore depends on who asks. [A second client](pods/team/guest) runs in the namespace `team`. For this pod, `web` means a Service in `team`, and [DNS](#cluster-dns) knows none. To reach [ours](services/default/web), it must spell out more of the full name.
      zh-CN: 可见短名字指的是谁，要看是谁在问。[第二个客户端](pods/team/guest)运行在命名空间 `team` 里。对它来说，`web` 指的是 `team` 里的 Service，[DNS](#cluster-dns) 自然查不到。要访问[我们的 Service](services/default/web)，就得把名字写得更完整一些。
    keywords: [bad address, NXDOMAIN, no such host, Could not resolve host, 跨命名空间]
    poll:
      question: { en: A pod in another namespace calls just “web”. What happens?, zh-CN: 另一个命名空间里的 Pod 只用 web 这个名字访问，会怎样？ }
      options:
        - { en: It gets an answer, zh-CN: 得到响应 }
        - { en: The name is not found, zh-CN: 查不到名字 }
        - { en: A firewall blocks the call, zh-CN: 被防火墙拦下 }
      right: 1
      whyNot:
        - en: A short name is looked up in the caller’s own namespace, which has no Service called web.
          zh-CN: 短名字是在调用方自己的命名空间里查找的，而那里没有叫 web 的 Service。
        - en: Namespaces do not block calls. The same pod gets an answer if it calls web.default.
          zh-CN: 命名空间不会拦截请求。同一个 Pod 改为访问 web.default，就能得到响应。
    knobs:
      - name: caller
        label: { en: Who calls (or click the pod), zh-CN: 由谁访问（也可以点击 Pod） }
        options:
          - { value: client, parts: { namespace: default }, target: pods/default/client }
          - { value: guest, parts: { namespace: team }, target: pods/team/guest }
        start: guest
      - { name: host, label: { en: Type any name, zh-CN: 输入任意名字 }, suggestions: [web, web.team, default.web, example.com], start: web }
    do:
      - run: kubectl exec $KNOB(caller) -n $KNOB(caller.namespace) -- wget -T 3 -qO- $KNOB(host)
    view: *cluster
    subject: *dns
    play: [stream]
    says:
      en: The namespace team has no web. From there, the name is web.default.
      zh-CN: team 里没有 web，从那里访问要写 web.default。
    goal:
      ran: { command: wget, output: { contains: bad address } }
    measures:
      answer: { printed: Hostname|Example Domain|bad address }
    results:
      - seen: { answer: Hostname }
        says: { en: 'From the namespace $KNOB(caller.namespace), $KNOB(host) leads to our server.', zh-CN: 在命名空间 $KNOB(caller.namespace) 里，用 $KNOB(host) 能访问到我们的服务器。 }
      - seen: { answer: Example Domain }
        says: { en: CoreDNS passes a name from outside the cluster on to another DNS server., zh-CN: 集群之外的名字，CoreDNS 会转给上游的 DNS 服务器去查。 }
      - seen: { answer: bad address }
        says: { en: 'From the namespace $KNOB(caller.namespace), DNS finds no address for $KNOB(host).', zh-CN: 在命名空间 $KNOB(caller.namespace) 里，DNS 查不到 $KNOB(host) 的地址。 }
      - says: { en: '$KNOB(host) does not lead to our server.', zh-CN: 用 $KNOB(host) 访问不到我们的服务器。 }
    turn:
      ask: { en: 'reach our Service from guest, by name.', zh-CN: 从 guest 用名字访问到我们的 Service。 }
      seen: { answer: Hostname }
      goal: { ran: { command: '(?i)exec guest.*web\.default' } }
      parts:
        answer: { en: 'our server answers', zh-CN: '我们的服务器应答' }
        goal: { en: 'called by name from guest', zh-CN: '从 guest 用名字访问' }
      solution: { host: web.default }

  - name: { en: When DNS is down, zh-CN: DNS 停止工作时 }
    text:
      en: CoreDNS runs in ordinary pods, so it can fail. We scale it to zero, and call [the Service](services/default/web) again. The name no longer works, but the address does, because DNS only finds addresses and carries no requests. Trying both is a quick way to tell a DNS fault from a broken Service.
      zh-CN: CoreDNS 运行在普通的 Pod 里，也会出故障。我们把它缩容到零，再访问 [Service](services/default/web)：用名字不通了，用地址却仍然通，因为 DNS 只负责查地址，不经手请求。两种都试一下，就能很快分清是 DNS 的问题还是 Service 的问题。
    keywords: [Temporary failure in name resolution, 域名解析失败]
    label: { en: by name, zh-CN: 用名字 }
    do:
      - &stopDns
        run: kubectl scale deployment coredns -n kube-system --replicas=0
      - *byName
    view: *cluster
    subject: [pods/default/client]
    play: [stream]
    says:
      en: Without CoreDNS the name cannot be resolved, although the Service is healthy.
      zh-CN: 没有 CoreDNS，Service 虽然正常，名字却解析不了。
    goal:
      ran: { command: wget, output: { contains: bad address } }
    choices:
      - label: { en: by address, zh-CN: 用地址 }
        do:
          - *stopDns
          - run: kubectl exec client -- wget -qO- 10.96.0.80
        subject: [services/default/web]
        play: [stream]
        says:
          en: A call to the cluster IP needs no DNS, and is answered.
          zh-CN: 直接访问集群 IP 用不着 DNS，请求得到了响应。
        goal: *answered

  - name: { en: Environment variables, zh-CN: 环境变量 }
    deeper: true
    text:
      en: We restore CoreDNS, and try an older way that does without it. When a container starts, it gets **environment variables**, such as `WEB_SERVICE_HOST`, for the Services in its namespace. Those for `kubernetes`, the API server’s Service, are set in every namespace. None changes while the container runs. We started [our client](pods/default/client) before the Service existed, so it has none for `web`, while [a new pod](pods/default/late) has them.
      zh-CN: 恢复 CoreDNS 之后，再看一种不依赖 DNS 的老办法：容器启动时，会得到本命名空间各个 Service 的**环境变量**，如 `WEB_SERVICE_HOST`，运行期间不再更新。API 服务器的 Service `kubernetes` 比较特殊，它的变量在每个命名空间里都有。[原来的客户端](pods/default/client)比 Service 启动得早，所以没有 `web` 的变量，[新建的 Pod](pods/default/late) 才有。
    keywords: [SERVICE_HOST, 环境变量]
    do:
      - run: kubectl delete pod guest -n team
      - run: kubectl scale deployment coredns -n kube-system --replicas=2
      - run: kubectl run late --image=busybox:1.36 -- sleep infinity
      - run: kubectl exec client -- env
      - run: kubectl exec late -- env
    view: { name: network, section: overview }
    subject: [pods/default/late]
    play: [stream]
    says:
      en: Only the pod that started after the Service has its address in a variable.
      zh-CN: 只有晚于 Service 启动的 Pod，环境变量里才有它的地址。
    goal:
      - output: { of: kubectl exec client -- printenv WEB_SERVICE_HOST, exitCode: 1 }
      - output: { of: kubectl exec late -- printenv WEB_SERVICE_HOST, equals: 10.96.0.80 }
      - output: { of: kubectl exec client -- wget -qO- web, contains: 'Hostname: web-a' }

quiz:
  stop: 3
  ask:
    en: The namespaces `test` and `prod` each have a Service `db`. A pod in `test` connects to `db`. Which does it reach?
    zh-CN: 命名空间 `test` 和 `prod` 里各有一个名为 `db` 的 Service。`test` 里的 Pod 连接 `db`，连到的是哪一个？
  options:
    - text: { en: The one in test, zh-CN: test 里的那个 }
      right: true
      because: { en: The first search domain adds the pod’s own namespace., zh-CN: 第一个搜索域补上的是 Pod 自己的命名空间。 }
    - text: { en: The one that was created first, zh-CN: 先创建的那一个 }
      because: { en: 'Their full names differ, so their age plays no part.', zh-CN: 两者的完整名字不同，与创建的先后无关。 }
    - text: { en: 'Either of them, at random', zh-CN: 两个当中随机的一个 }
      because: { en: 'To reach the other, the pod must ask for `db.prod`.', zh-CN: 要访问另一个，必须写 `db.prod`。 }
lesson: service-discovery
docs: /docs/concepts/services-networking/dns-pod-service/
