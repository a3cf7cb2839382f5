id: sticky-sessions
title:
  en: A fixed address and sticky sessions
  zh-CN: 固定地址与会话亲和性
about:
  en: Choose a Service’s cluster IP yourself, and control which pod a client gets.
  zh-CN: 自己指定 Service 的集群 IP，并控制客户端访问到哪个 Pod。
view: {name: network, section: overview}

files:
  - name: service.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        sessionAffinity: None
        selector:
          app: web
        ports:
          - port: 80
            targetPort: 8080
  - name: client.yaml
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

setup:
  - run: kubectl create deployment web --image=gcr.io/google-samples/hello-app:1.0 --replicas=3
  - apply: client.yaml

tasks:
  - ask:
      en: An old program has the address 10.96.0.80 built in. In `service.yaml`, ask for exactly that address with the field `clusterIP`, and apply it.
      zh-CN: 有个旧程序把地址 10.96.0.80 写死了。在 `service.yaml` 里用 `clusterIP` 字段指定这个地址，然后应用。
    hints:
      - when: { objects: { kind: service, name: web } }
        text:
          en: 'The Service already has another address, which cannot change. Delete it first: `$ kubectl delete service web`'
          zh-CN: Service 已经分到了别的地址，且地址不能修改。请先删除 Service：`$ kubectl delete service web`
      - text:
          en: The field belongs under `spec`, in line with `selector`.
          zh-CN: 这个字段写在 `spec` 下面，与 `selector` 对齐。
      - text:
          en: 'Add the line `clusterIP: 10.96.0.80`.'
          zh-CN: '加一行 `clusterIP: 10.96.0.80`。'
    wanted:
      en: A Service `web` with the cluster IP 10.96.0.80. One with another address must be deleted first.
      zh-CN: Service `web` 的集群 IP 是 10.96.0.80。如果已分到别的地址，要先删除 Service。
    goal:
      objects: { kind: service, name: web, where: { spec.clusterIP: 10.96.0.80 } }
    solution:
      apply: service.yaml
      replace: [{ from: "spec:\n", to: "spec:\n  clusterIP: 10.96.0.80\n" }]
    learned:
      en: You may choose any free address in the Service range, and `kubectl get service web` shows it. It cannot be changed afterwards.
      zh-CN: 你可以在 Service 网段里任选一个空闲地址，用 `kubectl get service web` 可以查看所选的地址。地址一经分配就不能修改。

  - ask:
      en: 'Call the Service, and note which pod answers. This loop does so six times: `$ kubectl exec client -- sh -c ''for i in $(seq 6); do wget -qO- 10.96.0.80; done''`'
      zh-CN: 访问这个 Service，注意是哪个 Pod 响应的。这个循环会连续访问六次：`$ kubectl exec client -- sh -c 'for i in $(seq 6); do wget -qO- 10.96.0.80; done'`
    predict:
      - ask:
          en: One client will send six requests to this Service, one after another. Three pods stand behind it. Which of them answer?
          zh-CN: 同一个客户端将向这个 Service 连续发六次请求，Service 后面有三个 Pod。由谁来响应？
        options:
          - text:
              en: All three, strictly in turn
              zh-CN: 三个 Pod 严格轮流
            because:
              en: By default the node keeps no count. The shares even out only over many connections.
              zh-CN: 默认情况下节点并不计数，连接足够多时各 Pod 的比例才接近相等。
          - text:
              en: Always the one nearest to the client
              zh-CN: 总是离客户端最近的那个
            because:
              en: By default a pod on the client’s own node has no advantage.
              zh-CN: 默认情况下，与客户端同在一个节点的 Pod 不会被优先选中。
          - text:
              en: Any of them, by chance
              zh-CN: 每次随机选一个
            right: true
            because:
              en: The node draws again for each connection, so one pod may answer twice in a row.
              zh-CN: 节点为每个连接都随机选一次 Pod，所以同一个 Pod 可能连续响应两次。
        experiment:
          actions:
            run: kubectl exec client -- sh -c 'for i in $(seq 20); do wget -qO- 10.96.0.80; done | grep Hostname | uniq | wc -l'
          goal:
            # Taking turns would give 20 runs of one pod, and a fixed choice 1.
            ran: { command: uniq, output: { matches: '^(?:[5-9]|1\d)$' } }
    hints:
      - text:
          en: The loop must run inside the pod, so keep the single quotes. Each answer names its pod after `Hostname`.
          zh-CN: 循环要在 Pod 里运行，所以别漏掉单引号。响应中 `Hostname` 后面就是处理该请求的 Pod。
    wanted:
      en: Answers to `wget` from 10.96.0.80.
      zh-CN: 用 `wget` 访问 10.96.0.80 并得到响应。
    goal: &answered
      ran: { command: wget, output: { contains: Hello } }
    solution: &six
      run: kubectl exec client -- sh -c 'for i in $(seq 6); do wget -qO- 10.96.0.80; done'
    learned:
      en: A server that keeps a shopping cart in memory would lose track of it, because the next request may go to another pod.
      zh-CN: 如果服务器把购物车放在内存里，下一个请求一旦发到别的 Pod，购物车就找不到了。

  - ask:
      en: 'Keep each client on one pod: set `sessionAffinity` to `ClientIP`, apply the file, and call the Service again, best with the same loop.'
      zh-CN: 让每个客户端固定访问一个 Pod：把 `sessionAffinity` 改为 `ClientIP`，应用后再访问 Service，最好还用刚才的循环。
    hints:
      - when: { objects: { kind: service, name: web, where: { spec.sessionAffinity: None } } }
        text:
          en: 'The Service still has `sessionAffinity: None`. Change the line and apply.'
          zh-CN: 'Service 仍然是 `sessionAffinity: None`。修改这一行并应用。'
      - text:
          en: 'The up arrow brings the loop back: `$ kubectl exec client -- sh -c ''for i in $(seq 6); do wget -qO- 10.96.0.80; done''`'
          zh-CN: 按 ↑ 可以调出刚才的循环：`$ kubectl exec client -- sh -c 'for i in $(seq 6); do wget -qO- 10.96.0.80; done'`
    wanted:
      en: '`sessionAffinity: ClientIP` in the Service, and the requests sent again.'
      zh-CN: '为 Service 设置 `sessionAffinity: ClientIP`，再重新发送这些请求。'
    steps:
      - text:
          en: 'Apply `sessionAffinity: ClientIP`'
          zh-CN: '应用 `sessionAffinity: ClientIP`'
        entries: [1]
      - text:
          en: Call the Service again
          zh-CN: 再次访问 Service
        entries: [2]
    goal:
      - objects: { kind: service, name: web, where: { spec.sessionAffinity: ClientIP } }
      - *answered
    solution:
      - apply: service.yaml
        replace: [{ from: 'sessionAffinity: None', to: 'sessionAffinity: ClientIP' }]
      - *six
    learned:
      en: Now one pod answers every time. The client’s node remembers the choice until the client has been silent for three hours, or the pod goes.
      zh-CN: 现在每次都是同一个 Pod 响应。客户端所在的节点会记住这个选择，直到客户端连续三小时没有发出请求，或者那个 Pod 消失。

debrief:
  en: 'A cluster IP can be chosen when the Service is created, but never changed. Each connection goes to a random pod, unless `sessionAffinity: ClientIP` ties the client’s address to one.'
  zh-CN: '集群 IP 可以在创建 Service 时指定，之后不能修改。每个连接默认随机发往一个 Pod，设置 `sessionAffinity: ClientIP` 后，来自同一客户端地址的连接会固定发往一个 Pod。'
ability:
  en: Fix a Service’s address, and keep a client on one pod.
  zh-CN: 指定 Service 的地址，并让客户端始终访问同一个 Pod。
docs: /docs/reference/networking/virtual-ips/
