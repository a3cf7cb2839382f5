question:
  en: Why does a pod need a Service?
  zh-CN: 为什么 Pod 需要 Service？
wordings:
  en: [What is a Service?, How does a Service find its pods?, What are endpoints and EndpointSlices?, How do port and targetPort differ?, How does a client reach several replicas whose addresses change?]
  zh-CN: [Service 的作用是什么, Service 如何关联 Pod, Endpoints 和 EndpointSlice 是什么, port 和 targetPort 的区别, Pod 的 IP 会变，客户端怎么访问多个副本]
answer:
  en: Programs are replaced all the time and get new addresses, so their callers need one address that stays. A Service gives a group of pods one name and one IP address. It finds the pods by their label, and passes each request on to one of them.
  zh-CN: 程序随时会被替换，地址也跟着变，所以调用方需要一个不变的地址。Service 为一组 Pod 提供固定的名字和 IP 地址。它按标签找到这些 Pod，再把每个请求转给其中一个。

files:
  - name: web-and-client.yaml
    text: |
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
                resources:
                  requests:
                    cpu: 100m
                readinessProbe:
                  httpGet: {path: /, port: 80}
                lifecycle:
                  preStop:
                    sleep: {seconds: 2}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector:
          app: $KNOB(selector)
        ports:
          - port: 80
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: client
        labels:
          app: client
      spec:
        nodeName: node-1
        containers:
          - name: shell
            image: busybox:1.36
            command: [sleep, infinity]

thumbnail: 3
stops:
  - name:
      en: A Service and its pods
      zh-CN: Service 和它的 Pod
    text:
      en: 'Your site runs in [three pods](pods/default/web-*). Each has its own address, and every replacement gets a new one. Which address should a visitor call? A **Service** solves this: it is [one address that stays](services/default/web), in front of pods that come and go. Its selector names a label. The pods that have this label and are ready to answer are its **endpoints**. Change the selector below, and see which pods it finds.'
      zh-CN: 你的网站运行在[三个 Pod](pods/default/web-*) 里。它们各有各的地址，每换一个 Pod，地址又会变。访客该访问哪一个？**Service** 就是为此而生的：Pod 换来换去，它在前面提供[一个不变的地址](services/default/web)。它的选择算符写明一个标签，带这个标签、又已就绪的 Pod 就是它的**端点**。在下面改一改选择算符，看看它找到哪些 Pod。
    keywords: [selector]
    knobs:
      - { name: selector, label: { en: The Service selects the label, zh-CN: Service 选择的标签 }, start: web, options: [{ value: web, label: app=web }, { value: wbe, label: app=wbe }, { value: client, label: app=client }] }
    note:
      en: The Service web selects the three pods with the label app=web. Each pod has an IP address, which lasts only as long as the pod. A fourth pod, client, runs on node-1 and will send our requests.
      zh-CN: Service web 选中了带 app=web 标签的三个 Pod。每个 Pod 都有 IP，但 Pod 一消失，它的 IP 也就失效了。第四个 Pod client 运行在 node-1 上，稍后由它来发送请求。
    do:
      - apply: web-and-client.yaml
    view: { name: cluster, layers: [labels, addresses], without: [lanes] }
    lines: |
      selector:
        app: $KNOB(selector)
    cause: none
    play: [endpoints]
    subject: [services/default/web]
    says:
      en: The Service web selects three pods. A fourth pod, client, will send the requests.
      zh-CN: Service web 选中了三个 Pod。第四个 Pod client 负责发送请求。
    goal:
      - objects: { kind: pods, count: 4, where: { 'status.conditions[type=Ready].status': 'True' } }
      - objects: { kind: pods, count: 3, where: { metadata.labels.app: web } }
    measures:
      endpoints: { output: 'kubectl get endpoints web -o jsonpath={.subsets[0].addresses[0].targetRef.name}', match: '^[a-z]+' }
    results:
      - seen: { endpoints: web }
        says: { en: The web servers are its endpoints. The client has another label., zh-CN: 几个 Web 服务器成了它的端点，client 的标签不同，没有被选中。 }
      - seen: { endpoints: client }
        says: { en: 'Its endpoint is the client. Only the label counts, and not what a pod runs.', zh-CN: 它的端点成了 client：Service 只看标签，不管 Pod 里运行的是什么。 }
      - says: { en: 'With a typo in its selector, the Service is accepted, but has no endpoints.', zh-CN: 选择算符拼错了，Service 照样能创建，却一个端点也没有。 }

  - name:
      en: Look up the name
      zh-CN: 解析名字
    text:
      en: 'The pod [client](pods/default/client) plays the visitor. It needs to know only the Service’s name, `web`. It looks that name up, in its long form, in **DNS**, [the cluster’s phone book](#cluster-dns). The answer is the address on [the Service’s card](services/default/web), called its **cluster IP**. No pod has this address, and it stays the same for as long as the Service exists.'
      zh-CN: '[client 这个 Pod](pods/default/client) 扮演访客。它只需要知道 Service 的名字 `web`，再用它的完整形式到 **DNS** 里去查，那是[集群的电话簿](#cluster-dns)。查到的是 [Service 卡片](services/default/web)上的地址，叫作**集群 IP**。这个地址不属于任何 Pod，只要 Service 还在就不会变。'
    keywords: [cluster IP]
    note:
      en: 'The answer is the cluster IP on the Service’s card. It is virtual: no pod has it, and no process listens there. DNS does not choose a pod.'
      zh-CN: 查询结果就是 Service 卡片上的集群 IP。它是虚拟的：不属于任何 Pod，也没有进程在上面监听。选择 Pod 的并不是 DNS。
    poll:
      question:
        en: The pod client looks up the address for the Service’s name. What does it get?
        zh-CN: Pod client 按 Service 的名字查询地址，会查到什么？
      options:
        - en: The IP of one pod
          zh-CN: 其中一个 Pod 的 IP
        - en: The IPs of all three pods
          zh-CN: 全部三个 Pod 的 IP
        - en: An IP that no pod has
          zh-CN: 不属于任何 Pod 的 IP
      right: 2
      whyNot:
        - en: A pod’s address stops working when the pod is replaced, so DNS gives the Service’s own address instead.
          zh-CN: Pod 一被替换，它的地址就失效了，所以 DNS 给出的是 Service 自己的地址。
        - en: An ordinary Service has one address for all its pods, so clients need not keep track of them.
          zh-CN: 普通的 Service 用一个地址代表所有 Pod，客户端不必关心具体有哪些 Pod。
    do:
      - run: kubectl exec client -- nslookup web.default.svc.cluster.local
    view: &addresses { name: cluster, layers: [addresses], without: [lanes] }
    subject: [ services/default/web ]
    play: [request_resolved]
    says:
      en: DNS returns the Service’s cluster IP, which belongs to no pod.
      zh-CN: DNS 返回的是 Service 的集群 IP，它不属于任何 Pod。
    goal:
      ran: { command: nslookup, output: { contains: 'Address: 10.96.' } }

  - name:
      en: Follow a request
      zh-CN: 跟踪一个请求
    text:
      en: Send a request from [the client](pods/default/client). The Service passes it on to one of its pods. For that, it has two port numbers. **port** is the one that visitors call, and you may choose it freely. **targetPort** is the one on which the program in the pod listens, here 80. If targetPort is wrong, the request reaches a pod, but nothing answers.
      zh-CN: 从 [client](pods/default/client) 发一个请求，Service 会把它转给其中一个 Pod。为此它有两个端口号。**port** 是访客访问的端口，可以随意选。**targetPort** 是 Pod 里的程序实际监听的端口，这里是 80。targetPort 写错了，请求虽然到得了 Pod，却没有程序应答。
    aside:
      en: Without a targetPort, both numbers are the same. A Service is not a program. Still on the client’s node, a rule picks one pod at random, and rewrites the packet’s destination to that pod’s IP address (DNAT). The reply is translated back, so the client never learns which pod answered.
      zh-CN: 不写 targetPort 时，两个端口号相同。Service 并不是一个程序：数据包还没离开客户端所在的节点，一条规则就随机选中一个 Pod，把目的地址改成它的 IP（DNAT）。响应的地址会被改回去，所以客户端看不出是哪个 Pod 在应答。
    keywords: [port, targetPort, Connection refused, 端口]
    knobs:
      - { name: called, label: { en: The client calls port, zh-CN: 客户端访问的端口 }, options: [80, 8080], start: 8080 }
      - { name: port, label: { en: The Service’s port, zh-CN: Service 的 port }, options: [80, 8080], start: 8080 }
      - { name: target, label: { en: The Service’s targetPort, zh-CN: Service 的 targetPort }, options: [80, 8080], start: 80 }
    note:
      en: client calls the Service’s name and its port, 8080. The request is passed on to one of the three pods, at the targetPort, 80, where the web server listens. client needs no pod’s address, and never learns which pod answered.
      zh-CN: client 访问的是 Service 的名字和它的 port，即 8080。请求被转给三个 Pod 中的一个，落在 targetPort，即 Web 服务器监听的 80 端口。client 不需要任何 Pod 的地址，也看不出是哪个 Pod 在应答。
    do:
      - apply: web-and-client.yaml
        replace: [{ from: '- port: 80', to: "- port: $KNOB(port)\n      targetPort: $KNOB(target)" }]
      - run: kubectl exec client -- wget -T 3 -qO- web:$KNOB(called)
    since: 2
    view: *addresses
    lines: |
      - port: $KNOB(port)
        targetPort: $KNOB(target)
    subject: [request]
    says:
      en: The request goes to the Service’s address, and one of its pods answers.
      zh-CN: 请求发往 Service 的地址，由其中一个 Pod 应答。
    goal:
      ran: { command: wget, exitCode: 0 }
    measures:
      answer: { printed: Welcome|refused|timed out }
      port: { output: 'kubectl get service web -o jsonpath={.spec.ports[0].port}' }
    results:
      - seen: { answer: Welcome }
        says: { en: 'The client calls port $KNOB(called), and a pod answers on port $KNOB(target).', zh-CN: 客户端访问 $KNOB(called) 端口，Pod 在 $KNOB(target) 端口上作出了应答。 }
      - seen: { port: $KNOB(called) }
        says: { en: 'The request reaches a pod, but nothing listens on $KNOB(target) there.', zh-CN: 请求到了 Pod，但那里的 $KNOB(target) 端口没有程序监听。 }
      - says: { en: 'The Service has no port $KNOB(called), so the request reaches no pod.', zh-CN: Service 没有 $KNOB(called) 端口，请求到不了任何 Pod。 }
    turn:
      ask: { en: 'call port 80, and get an answer.', zh-CN: 改为访问 80 端口，并得到应答。 }
      seen: { answer: Welcome, port: 80 }
      parts:
        answer: { en: 'an answer', zh-CN: '得到应答' }
        port: { en: 'on port 80, now $SEEN(port)', zh-CN: '使用 80 端口，现在是 $SEEN(port)' }
      solution: { called: 80, port: 80 }

  - name:
      en: Replace a pod
      zh-CN: 换掉一个 Pod
    text:
      en: Delete one of the web pods. [Its replacement](newPods) has a new address, but the same label. So the Service drops the old pod from its endpoints, and adds the new one. The visitors notice nothing, and go on calling [the same name and address](services/default/web). The Deployment keeps your pods running, and the Service keeps them reachable.
      zh-CN: 删掉一个 web Pod。[顶替它的 Pod](newPods) 地址是新的，标签却没变。于是 Service 把旧 Pod 从端点里去掉，再加入新的。访客毫无察觉，访问的仍是[原来的名字和地址](services/default/web)。Deployment 保证 Pod 一直在运行，Service 保证别人一直找得到它们。
    aside:
      en: The list of endpoints is stored in an **EndpointSlice**. On each node, a program called **kube-proxy** watches it, and updates the node’s forwarding rules. The EndpointSlice’s predecessor, the Endpoints object, was deprecated in Kubernetes 1.33.
      zh-CN: 端点列表保存在 **EndpointSlice** 里。每个节点上都有一个叫 **kube-proxy** 的程序监视着它，并随时更新本节点的转发规则。更早的 Endpoints 对象从 Kubernetes 1.33 起已被弃用。
    keywords: [EndpointSlice, Endpoints, pod IP changes]
    note:
      en: The Deployment has replaced the pod. The new one has another address but the same label, so it takes the old one’s place among the Service’s endpoints. The name and the cluster IP are unchanged, which is why a Service exists.
      zh-CN: Deployment 补上了一个 Pod。它的地址不同，标签却一样，所以在 Service 的端点里顶替了旧 Pod。名字和集群 IP 都没有变，这正是 Service 存在的意义。
    poll:
      question:
        en: If a pod is replaced by one with a new IP, what else changes?
        zh-CN: 如果换掉一个 Pod，新 Pod 的 IP 不同，还有什么会跟着变？
      options:
        - en: The Service’s endpoints
          zh-CN: Service 的端点
        - en: The Service’s cluster IP
          zh-CN: Service 的集群 IP
        - en: The address that DNS returns
          zh-CN: DNS 返回的地址
      right: 0
      whyNot:
        - en: The cluster IP belongs to the Service and not to a pod, so it stays the same when pods are replaced.
          zh-CN: 集群 IP 属于 Service，不属于任何 Pod，所以 Pod 换了它也不变。
        - en: DNS holds only the Service’s cluster IP, and that has not changed.
          zh-CN: DNS 里记的只是 Service 的集群 IP，而它并没有变。
    do:
      - visitors: { service: web, rate: 3 }
      - run: kubectl delete pod $POD(web)
    since: 2
    view: { name: cluster, layers: [addresses, labels], without: [lanes] }
    subject: [ newPods ]
    play: [endpointRemoved, launch]
    cause: none
    says:
      en: The new pod has taken the old one’s place. The Service’s address is unchanged.
      zh-CN: 新 Pod 顶替了旧 Pod，Service 的地址没有变。
    goal:
      - objects: { kind: pods, count: 4, where: { 'status.conditions[type=Ready].status': 'True' } }
      - output: { of: ssh node-1 "iptables-save | grep -c 'default/web.*-j KUBE-SEP'", equals: 3 }
      - traffic: { service: web, failed: { max: 0 }, seconds: 120 }

  - name:
      en: Stop kube-proxy
      zh-CN: 停止 kube-proxy
    note:
      en: On each node, kube-proxy turns the endpoints into forwarding rules. We stop it on node-1, the node of our client.
      zh-CN: 每个节点上，kube-proxy 负责把端点写成转发规则。我们停掉 node-1 上的 kube-proxy，client 就在这个节点上。
    deeper: true
    do:
      - visitors: { service: web, rate: 0 }
      - fault: { type: componentStop, component: kube-proxy/node-1 }
    view: { name: network, section: kube-proxy }
    play: [componentStop]
    subject: [proxy]
    says:
      en: kube-proxy has stopped on node-1, our client’s node. Nothing updates these rules now.
      zh-CN: client 所在的 node-1 上，kube-proxy 已停止，这些规则不再更新。
    goal:
      objects: { kind: pod, name: client, where: { spec.nodeName: node-1 } }

  - name:
      en: Send another request
      zh-CN: 再发一个请求
    note:
      en: The request is answered. Despite its name, kube-proxy carries no traffic. It only writes rules, and the kernel goes on applying them. Only the removed userspace mode sent traffic through it.
      zh-CN: 请求得到了响应。kube-proxy 虽然名字里有“代理”，却不经手流量。它只负责写规则，而内核仍在执行这些规则。只有 userspace 模式才让流量经过它，这种模式已被移除。
    deeper: true
    poll:
      question:
        en: client’s node has no kube-proxy now. What happens to a request?
        zh-CN: client 所在的节点上没有 kube-proxy 了，请求会怎样？
      options:
        - en: It fails
          zh-CN: 请求失败
        - en: The kernel forwards it
          zh-CN: 由内核照常转发
        - en: Another node forwards it
          zh-CN: 由其他节点的 kube-proxy 转发
      right: 1
      whyNot:
        - en: Requests never pass through kube-proxy. The rules that it wrote stay on the node and still work.
          zh-CN: 请求根本不经过 kube-proxy。它写好的规则还留在节点上，照样生效。
        - en: kube-proxy forwards no requests on any node. It only writes rules, and the client’s node still has its own.
          zh-CN: 哪个节点的 kube-proxy 都不转发请求。它只负责写规则，而 client 所在节点的规则还在。
    do:
      - run: kubectl exec client -- wget -qO- web:8080
    view: { name: network, section: path }
    subject: [packetPath]
    says:
      en: 'The request is answered: kube-proxy only writes the rules, and the kernel applies them.'
      zh-CN: 请求得到了响应：kube-proxy 只负责写规则，执行规则的是内核。
    goal:
      ran: { command: wget, exitCode: 0 }

  - name:
      en: Stale rules
      zh-CN: 过时的规则
    note:
      en: Four pods are ready, but node-1 still has three rules. Requests from this node cannot reach the new pod through the Service. The other nodes already have four rules.
      zh-CN: 就绪的 Pod 已有四个，node-1 上却还是三条规则，从这个节点访问 Service 的请求到不了新 Pod。其他节点上已经是四条规则了。
    deeper: true
    do:
      - run: kubectl scale deployment web --replicas=4
    view: { name: network, section: kube-proxy }
    subject: [ newPods ]
    play: [endpoints]
    says:
      en: Four pods are ready, but node-1 has three rules, so it sends nothing to the new pod.
      zh-CN: 四个 Pod 已就绪，node-1 却只有三条规则，不会把请求发给新 Pod。
    goal:
      - objects: { kind: pods, count: 5, where: { 'status.conditions[type=Ready].status': 'True' } }
      - output: { of: ssh node-1 "iptables-save | grep -c 'default/web.*-j KUBE-SEP'", equals: 3 }

  - name:
      en: kube-proxy returns
      zh-CN: kube-proxy 恢复
    note:
      en: 'kube-proxy reads the current state and writes the missing rule. To sum up: DNS gives the cluster IP, kube-proxy keeps the rules up to date, and the kernel forwards the packets.'
      zh-CN: kube-proxy 读取当前状态，补上了缺少的规则。总结：DNS 给出集群 IP，kube-proxy 维护规则，内核转发数据包。
    deeper: true
    do:
      - fault: { type: componentStart, component: kube-proxy/node-1 }
    play: [componentStart]
    subject: [proxyRule]
    says:
      en: 'kube-proxy is back and has added the missing rule: four pods, four rules.'
      zh-CN: kube-proxy 恢复后，补上了缺少的规则：四个 Pod，四条规则。
    goal:
      output: { of: ssh node-1 "iptables-save | grep -c 'default/web.*-j KUBE-SEP'", equals: 4 }

quiz:
  stop: 1
  ask:
    en: A Service selects `app=web`. You start a test pod by hand with that label, and it becomes ready. Does it get requests?
    zh-CN: 某个 Service 选择 `app=web`。你手动启动了一个带此标签的测试 Pod，它已就绪。它会收到请求吗？
  options:
    - text: { en: 'No, it is not part of the Deployment', zh-CN: 不会，它不属于 Deployment }
      because: { en: A Service knows nothing about Deployments., zh-CN: Service 并不关心 Deployment。 }
    - text: { en: 'Yes, like the other pods', zh-CN: 会，和其他 Pod 一样 }
      right: true
      because: { en: 'Every ready pod with the label is an endpoint, whoever made it.', zh-CN: 带这个标签且已就绪的 Pod 都是端点，不管是谁创建的。 }
    - text: { en: Only once the Service is applied again, zh-CN: 重新应用 Service 之后才会 }
      because: { en: The endpoints are updated whenever the pods change., zh-CN: Pod 一有变化，端点就会自动更新。 }
lesson: site-service
docs: /docs/concepts/services-networking/service/
