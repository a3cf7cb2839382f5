id: sticky-sessions
title:
  en: A fixed address and sticky sessions
  zh-CN: 固定地址与会话保持
about:
  en: Choose a Service’s cluster IP yourself, and keep each client on one pod.
  zh-CN: 自己指定 Service 的集群 IP，并让每个客户端始终访问同一个 Pod。
view: {name: network, section: overview}

files:
  - name: service.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        clusterIP: 10.96.0.80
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
      en: An old program has the address 10.96.0.80 built in. `service.yaml` asks for exactly that cluster IP. Apply it.
      zh-CN: 有个旧程序把地址 10.96.0.80 写死了。`service.yaml` 指定的正是这个集群 IP。应用它。
    goal:
      objects:
        kind: service
        name: web
        where:
          spec.clusterIP: 10.96.0.80
    solution:
      apply: service.yaml
    learned:
      en: You may choose any free address in the Service range, and `kubectl get service web` shows it. It cannot be changed afterwards.
      zh-CN: 你可以在 Service 网段里任选一个空闲地址，用 `kubectl get service web` 就能看到。它之后不能修改。

  - ask:
      en: 'Send six requests, and note which pods answer: `kubectl exec client -- sh -c ''for i in $(seq 6); do wget -qO- 10.96.0.80; done''`'
      zh-CN: 发六次请求，注意是哪些 Pod 应答的：`kubectl exec client -- sh -c 'for i in $(seq 6); do wget -qO- 10.96.0.80; done'`
    goal:
      ran:
        command: wget
        output:
          contains: Hello
    solution:
      run: kubectl exec client -- sh -c 'for i in $(seq 6); do wget -qO- 10.96.0.80; done'
    learned:
      en: Each connection goes to a random pod. A server that keeps a shopping cart in memory would lose track of it.
      zh-CN: 每个连接都随机发往一个 Pod。如果服务器把购物车放在内存里，就会找不到它。

  - ask:
      en: 'Set `sessionAffinity: ClientIP`, apply it, and send the six requests again: `kubectl exec client -- sh -c ''for i in $(seq 6); do wget -qO- 10.96.0.80; done''`'
      zh-CN: '改成 `sessionAffinity: ClientIP` 并应用，再发六次请求：`kubectl exec client -- sh -c ''for i in $(seq 6); do wget -qO- 10.96.0.80; done''`'
    goal:
      - objects:
          kind: service
          name: web
          where:
            spec.sessionAffinity: ClientIP
      - ran:
          command: wget
          output:
            contains: Hello
    solution:
      - apply: service.yaml
        replace:
          - from: 'sessionAffinity: None'
            to: 'sessionAffinity: ClientIP'
      - run: kubectl exec client -- sh -c 'for i in $(seq 6); do wget -qO- 10.96.0.80; done'
    learned:
      en: Now one pod answers every time. The client’s node remembers the choice until the client has been silent for three hours, or the pod goes.
      zh-CN: 现在每次都是同一个 Pod 应答。客户端所在的节点会记住这个选择，直到客户端三小时没有请求，或者那个 Pod 消失。
