cases:
  - cluster: { nodes: 2 }
    files: &shop
      - name: shop.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            selector:
              matchLabels: {app: shop}
            template:
              metadata:
                labels: {app: shop}
              spec:
                containers:
                  - name: shop
                    image: nginx:1.27
                    env:
                      - name: PRICE
                        valueFrom:
                          configMapKeyRef: {name: prices, key: price}
    setup:
      - run: kubectl create configmap prices --from-literal=price=10
      - apply: shop.yaml
    situation:
      en: The Deployment `shop` has one pod. Its environment variable `PRICE` comes from a ConfigMap, which says 10.
      zh-CN: Deployment `shop` 有一个 Pod，它的环境变量 `PRICE` 来自一个 ConfigMap，值是 10。
    prediction:
      ask:
        en: You change the ConfigMap to 20. Five minutes later you scale to two pods. Which prices do they have?
        zh-CN: 你把 ConfigMap 改成 20，五分钟后扩到两个 Pod。它们的价格各是多少？
      options:
        - text: { en: Both of them have 20, zh-CN: 两个 Pod 的价格都是 20 }
          because:
            en: Neither the change nor the scaling restarts the old container.
            zh-CN: 修改和扩容都不会重启旧容器。
        - text: { en: 'One has 10, and one 20', zh-CN: 一个是 10，一个是 20 }
          right: true
          because:
            en: The old container keeps 10. The new one reads the ConfigMap as it is now.
            zh-CN: 旧容器还是 10，新容器读到的是 ConfigMap 现在的值。
        - text: { en: Both of them still have 10, zh-CN: 两个 Pod 的价格都还是 10 }
          because:
            en: The new pod is not a copy of the old one. It reads the ConfigMap itself.
            zh-CN: 新 Pod 不是照着旧 Pod 复制的，它自己去读 ConfigMap。
    reasons:
      - text: { en: A variable follows its ConfigMap after about a minute, zh-CN: 变量过一分钟左右就会跟上 ConfigMap }
        because:
          en: Files from a ConfigMap do that. Variables do not.
          zh-CN: 来自 ConfigMap 的文件会这样，变量不会。
      - text: { en: A variable is filled in when the Deployment is created, zh-CN: 变量的值是在创建 Deployment 时填入的 }
        because:
          en: The Deployment only says where to find the value.
          zh-CN: Deployment 里只写了去哪里取值。
      - text: { en: A change reaches the running pods one at a time, zh-CN: 改动会逐个传到运行中的 Pod }
        because:
          en: The old container would keep its 10, however long you waited.
          zh-CN: 不管等多久，旧容器里都还是 10。
      - text: { en: A variable is filled in when its container starts, zh-CN: 变量的值是在容器启动时填入的 }
        right: true
        because:
          en: So pods that started at different times can have different values.
          zh-CN: 所以启动时间不同的 Pod，值可能不一样。
    do:
      - run: kubectl patch configmap prices -p '{"data":{"price":"20"}}'
      - run: sleep 300
      - run: kubectl scale deployment shop --replicas=2
    view: { name: cluster, layers: [settings], without: [lanes, versions] }
    subject: [variable:PRICE]
    goal:
      - objects: { kind: pods, count: 2, where: { status.phase: Running } }
      - exec: { selector: app=shop, command: printenv PRICE, matches: '^[12]0$' }
      - not: { exec: { selector: app=shop, command: printenv PRICE, equals: '10' } }
      - not: { exec: { selector: app=shop, command: printenv PRICE, equals: '20' } }
    says:
      en: The old pod still has 10, and the new pod has 20.
      zh-CN: 旧 Pod 还是 10，新 Pod 是 20。

  - cluster: { nodes: 2 }
    files: *shop
    setup:
      - run: kubectl create configmap prices --from-literal=price=10
      - apply: shop.yaml
      - run: kubectl patch configmap prices -p '{"data":{"price":"20"}}'
      - run: sleep 120
    situation:
      en: A pod’s environment variable `PRICE` comes from a ConfigMap. The pod started when that said 10. Some minutes ago you changed the ConfigMap to 20.
      zh-CN: 一个 Pod 的环境变量 `PRICE` 来自 ConfigMap。Pod 启动时，值是 10。几分钟前，你把 ConfigMap 改成了 20。
    prediction:
      ask:
        en: The program crashes, and the kubelet restarts it in the same pod. What is `PRICE` then?
        zh-CN: 程序崩溃了，kubelet 在同一个 Pod 里重启了它。这时 `PRICE` 是多少？
      options:
        - text: '10'
          because:
            en: The pod is the same, but the container is new, and so are its variables.
            zh-CN: Pod 没变，但容器是新的，变量也是新取的。
        - text: { en: It is empty, zh-CN: 是空的 }
          because:
            en: Every new container gets its variables, also after a crash.
            zh-CN: 每个新容器都会拿到变量，崩溃之后也一样。
        - text: '20'
          right: true
          because:
            en: A restart makes a new container, which gets the current value.
            zh-CN: 重启会创建新容器，它拿到的是现在的值。
    reasons:
      - text: { en: The ConfigMap is read for each new container, zh-CN: 每个新容器启动时都会读 ConfigMap }
        right: true
        because:
          en: So a change can take effect by surprise, long after you made it.
          zh-CN: 所以一次改动可能在很久以后才突然生效。
      - text: { en: The ConfigMap is read only once in a pod’s life, zh-CN: Pod 的一生只读一次 ConfigMap }
        because:
          en: Variables belong to a container, and a pod can have one container after another.
          zh-CN: 变量属于容器，而 Pod 里的容器可以一个接一个地换。
      - text: { en: Variables follow their ConfigMap by themselves, zh-CN: 变量会自动跟着 ConfigMap 变 }
        because:
          en: Until the crash, the variable was still 10. Only files follow by themselves.
          zh-CN: 崩溃之前变量一直是 10。只有文件会自动更新。
      - text: { en: A crash wipes the settings that the pod was given, zh-CN: 崩溃会清空 Pod 得到的配置 }
        because:
          en: The settings are kept outside the container, so a crash cannot harm them.
          zh-CN: 配置保存在容器之外，崩溃影响不到它们。
    do:
      - fault: { type: containerKill, pod: $POD(shop), container: shop }
      - run: kubectl exec deployment/shop -- printenv PRICE
    view: { name: cluster, layers: [settings], without: [lanes, versions] }
    output: true
    subject: [variable:PRICE]
    cause: restart
    goal:
      - objects: { kind: pods, count: 1, where: { 'status.containerStatuses[0].restartCount': 1 } }
      - ran: { command: printenv, output: { equals: '20' } }
    says:
      en: The new container read the ConfigMap again, and has 20.
      zh-CN: 新容器重新读了 ConfigMap，值是 20。
