id: a-name-for-many
revision: 3
title:
  en: One name for many pods
  zh-CN: 多个 Pod，一个名字
about:
  en: What a Service is, and how it finds its pods.
  zh-CN: Service 是什么，它怎样找到自己的 Pod。
cluster:
  nodes: 3
view: { name: cluster, layers: [labels] }

files:
  - name: service.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: shop
      spec:
        ports:
          - port: 80
  - name: shop.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 3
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
        name: customer
      spec:
        containers:
          - name: shell
            image: busybox:1.36
            command: [sleep, infinity]

setup:
  - apply: shop.yaml

tasks:
  - ask:
      en: Three shop pods have the label `app=shop`. `service.yaml` gives them one name, but does not yet say which pods it means. Add `spec.selector`, with that label directly inside it, and apply the file.
      zh-CN: 网店的三个 Pod 都带有标签 `app=shop`。`service.yaml` 要给它们起一个共同的名字，但还没写明是哪些 Pod。加上 `spec.selector`，在该字段下直接写这个标签，然后应用。
    hints:
      - text:
          en: A Service’s `selector` takes the labels directly, without `matchLabels`.
          zh-CN: Service 的 `selector` 下面直接写标签，不用 `matchLabels`。
      - text:
          en: 'Add `selector:` in line with `ports:`. Below it, two spaces further in, write `app: shop`.'
          zh-CN: '加一行 `selector:`，与 `ports:` 对齐；下一行再缩进两格，写 `app: shop`。'
    wanted:
      en: A Service `shop` whose selector matches the ready pods with `app=shop`.
      zh-CN: 名为 `shop` 的 Service，其选择算符能选中带 `app=shop` 的就绪 Pod。
    clues:
      objects: { kind: service, name: shop, where: { spec.selector.app: shop } }
    goal:
      objects:
        kind: endpointslices
        selector: kubernetes.io/service-name=shop
        where: { 'endpoints[*].conditions.ready': true }
    solution:
      apply: service.yaml
      replace: [{ from: "spec:\n", to: "spec:\n  selector:\n    app: shop\n" }]
    learned:
      en: A Service is not a process. It is a name, a virtual IP address and a selector. A controller finds the pods with the label `app=shop` and lists them in an EndpointSlice.
      zh-CN: Service 不是进程，只是一个名字、一个虚拟 IP 地址和一个选择算符。控制器找出带有标签 `app=shop` 的 Pod，列进 EndpointSlice。

  - ask:
      en: The pod `customer` wants to shop. From inside it, fetch `http://shop` with `wget -qO-`, which prints a page.
      zh-CN: Pod `customer` 扮演顾客。在这个 Pod 里用 `wget -qO-` 访问 `http://shop`，这条命令会把网页打印出来。
    hints:
      - text:
          en: Run a command in a pod with `$ kubectl exec POD -- COMMAND`.
          zh-CN: 在 Pod 里运行命令的写法是 `$ kubectl exec POD -- COMMAND`。
      - text:
          en: Type `$ kubectl exec customer -- wget -qO- http://shop`
          zh-CN: 输入 `$ kubectl exec customer -- wget -qO- http://shop`
    wanted:
      en: A `wget` from `customer` to the name `shop`, which arrives at a shop pod.
      zh-CN: 在 `customer` 里用 `wget` 按名字访问 `shop`，请求到达网店的 Pod。
    goal:
      - output: { of: kubectl logs -l app=shop --tail=-1, contains: 'GET / ' }
      - ran: { command: 'wget.*shop' }
    solution: &call
      run: kubectl exec customer -- wget -qO- http://shop
    nearMisses:
      - actions:
          - run: kubectl exec deploy/shop -- sh -c 'curl -s $(hostname)'
      - actions: { run: 'kubectl exec customer -- wget -q0- http://shop' }
    learned:
      en: DNS resolved the name to the Service’s cluster IP, and the customer’s node forwarded the connection to one of the three pods. In the Network view, **Packet path** shows each hop, with the rule that it used.
      zh-CN: DNS 把名字解析为 Service 的集群 IP，顾客所在的节点再把连接转给三个 Pod 之一。网络视图里的**数据包路径**会画出每一跳，以及用到的规则。

  - ask:
      en: 'Close the shop for the night: scale the Deployment `shop` to zero. When its pods are gone, send the customer’s request again.'
      zh-CN: 网店打烊了：把 Deployment `shop` 缩容到零。等 Pod 都消失后，让顾客再访问一次。
    predict:
      - ask:
          en: You will scale the shop to zero pods, and the customer will call `http://shop` again. What happens to that request?
          zh-CN: 接下来你要把网店缩容到零个 Pod，再让顾客访问 `http://shop`。这个请求会怎样？
        options:
          - text:
              en: DNS no longer knows the name
              zh-CN: DNS 解析不了这个名字
            because:
              en: The DNS record belongs to the Service, not to its pods. The error still names the cluster IP.
              zh-CN: DNS 记录属于 Service，与 Pod 无关。报错里仍然写着集群 IP。
          - text:
              en: The connection is refused at once
              zh-CN: 连接被拒绝
            right: true
            because:
              en: The Service has no pod to forward to, so the customer’s node refuses at once.
              zh-CN: Service 后面没有 Pod 可接收请求，所以顾客所在的节点会立即拒绝连接。
          - text:
              en: It is queued until a pod is back
              zh-CN: 排队等待，直到又有 Pod 可用
            because:
              en: A Service has no queue, and starts no pods. The client has to try again.
              zh-CN: Service 没有队列，也不会启动 Pod，只能由客户端自己重试。
        experiment:
          actions: &close
            - run: kubectl scale deployment shop --replicas=0
            - *call
          goal:
            ran: { command: wget, output: { matches: '10\.\d+\.\d+\.\d+.*refused' } }
    hints:
      - text:
          en: Use `$ kubectl scale` with `--replicas`. The up arrow brings back earlier commands.
          zh-CN: 用 `$ kubectl scale` 和 `--replicas`。按 ↑ 可以调出之前的命令。
      - text:
          en: Type `$ kubectl scale deployment shop --replicas=0`
          zh-CN: 输入 `$ kubectl scale deployment shop --replicas=0`
      - text:
          en: Send the request with `$ kubectl exec customer -- wget -qO- http://shop`
          zh-CN: 发请求的命令是 `$ kubectl exec customer -- wget -qO- http://shop`
    wanted:
      en: Zero replicas of `shop`, and after that a `wget` from `customer`.
      zh-CN: '`shop` 的副本数为零，之后再从 `customer` 运行一次 `wget`。'
    steps:
      - text:
          en: Scale `shop` to zero
          zh-CN: 把 `shop` 缩到零个副本
        entries: [1]
      - text:
          en: Once its pods are gone, send the customer’s request again
          zh-CN: 等 Pod 都消失后，再从 `customer` 发一次请求
        entries: [2]
    goal:
      - objects: { kind: deployment, name: shop, where: { spec.replicas: 0 } }
      - ran: { command: wget, output: { contains: refused } }
    solution: *close
    learned:
      en: The name and the cluster IP last as long as the Service does. Only its list of endpoints is empty.
      zh-CN: 只要 Service 还在，名字和集群 IP 就都在，只是端点列表空了。

  - ask:
      en: Reopen the shop with several pods, such as three. Then press **Send visitors** on the Service’s card, and follow the dots.
      zh-CN: 网店重新开张：扩容到多个 Pod（比如三个），再点击 Service 卡片上的**发送访客流量**，看看圆点去了哪里。
    view: apps
    hints:
      - when: { objects: { kind: deployment, name: shop, where: { spec.replicas: { max: 1 } } } }
        text:
          en: Type `$ kubectl scale deployment shop --replicas=3`
          zh-CN: 输入 `$ kubectl scale deployment shop --replicas=3`
      - text:
          en: The button is on the card of the Service `shop`.
          zh-CN: 按钮在 Service `shop` 的卡片上。
    wanted:
      en: At least two ready pods of `shop`, and visitors on its Service.
      zh-CN: '`shop` 至少有两个就绪的 Pod，并且对应的 Service 有访客流量。'
    steps:
      - text:
          en: Get several pods of `shop` ready again
          zh-CN: 让 `shop` 重新有多个就绪的 Pod
        entries: [1, 3]
      - text:
          en: Send visitors
          zh-CN: 让访客访问 Service
        entries: [2]
    goal:
      - objects: { kind: deployment, name: shop, where: { status.readyReplicas: { min: 2 } } }
      - traffic: { service: shop }
      - objects: { kind: endpointslices, selector: kubernetes.io/service-name=shop, where: { 'endpoints[*].conditions.ready': true } }
    solution:
      - run: kubectl scale deployment shop --replicas=3
      - visitors: { service: shop, rate: 10 }
    nearMisses:
      - actions:
          - run: kubectl set selector service shop app=shopp
          - run: kubectl scale deployment shop --replicas=3
          - { visitors: { service: shop, rate: 1 } }
    learned:
      en: Each dot is a request. The pods are new and have new addresses, but the visitors changed nothing. All call the one Service, and every pod gets about the same share.
      zh-CN: 每个圆点是一个请求。Pod 是新的，地址也是新的，访客却什么都不用改：请求都发往同一个 Service，每个 Pod 分到的比例大致相同。

debrief:
  en: A Service gives a changing set of pods one name and one address. Its selector decides which pods are its endpoints, and the nodes forward each connection to one of them.
  zh-CN: Service 给一组不断变化的 Pod 提供固定的名字和地址。选择算符决定哪些 Pod 成为端点，节点把每个连接转给其中之一。
ability:
  en: Give a set of pods one name with a Service.
  zh-CN: 用 Service 给一组 Pod 起一个统一的名字。
docs: /docs/concepts/services-networking/service/
