cases:
  - cluster: { nodes: 2 }
    files: &game
      - name: game.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: game
          spec:
            selector:
              matchLabels: {app: game}
            template:
              metadata:
                labels: {app: game}
              spec:
                containers:
                  - name: game
                    image: nginx:1.27
                    env:
                      - name: LIVES
                        valueFrom:
                          configMapKeyRef: {name: rules, key: lives}
    setup:
      - run: kubectl create configmap rules --from-literal=lives=10
      - apply: game.yaml
    situation:
      en: A game’s one pod gets its variable `LIVES` from a ConfigMap.
      zh-CN: 一个游戏只有一个 Pod，它的环境变量 `LIVES` 来自 ConfigMap。
    prediction:
      ask:
        en: Someone deletes the ConfigMap. Then you scale to two pods. Which run?
        zh-CN: 有人删掉了 ConfigMap，随后你扩容到两个 Pod。哪些 Pod 能运行？
      options:
        - text: { en: Both of them, zh-CN: 两个都能 }
          because:
            en: The new container has nowhere to get its value, and does not start.
            zh-CN: 新容器无处取值，所以启动不了。
        - text: { en: Only the old one, zh-CN: 只有旧的能 }
          right: true
          because:
            en: It has its copy already.
            zh-CN: 旧 Pod 早已读到了这个值。
        - text: { en: Neither of the two, zh-CN: 两个都运行不了 }
          because:
            en: Nothing that happens to a ConfigMap stops a running container.
            zh-CN: ConfigMap 不管怎么变，都不会让运行中的容器停下。
    reasons:
      - text: { en: A variable follows its ConfigMap after a minute, zh-CN: 变量过一分钟左右就会跟上 ConfigMap }
        because:
          en: Files from a ConfigMap do that. Variables do not.
          zh-CN: 会自动更新的是来自 ConfigMap 的文件，不是变量。
      - text: { en: The Deployment keeps the value, zh-CN: Deployment 里存着这个值 }
        because:
          en: The Deployment only says where to find the value.
          zh-CN: Deployment 里只写了去哪里取值。
      - text: { en: A new pod copies an old one, zh-CN: 新 Pod 是照着旧 Pod 复制的 }
        because:
          en: Each pod is made from the template, and reads the ConfigMap itself.
          zh-CN: 每个 Pod 都按模板创建，各自读取 ConfigMap。
      - text: { en: A variable is set as its container starts, zh-CN: 变量的值是在容器启动时填入的 }
        right: true
        because:
          en: Only then is the ConfigMap needed.
          zh-CN: 只有启动时才需要 ConfigMap。
    do:
      - run: kubectl delete configmap rules
      - run: kubectl scale deployment game --replicas=2
    view: { name: cluster, layers: [settings], without: [lanes, versions] }
    subject: [pods/default/game-*]
    goal:
      - objects: { kind: deployment, name: game, where: { status.readyReplicas: 1 } }
      - objects: { kind: pods, count: 1, where: { 'status.containerStatuses[0].state.waiting.reason': CreateContainerConfigError } }
    says:
      en: The old pod runs on, and the new one cannot start.
      zh-CN: 旧 Pod 照常运行，新 Pod 启动不了。

  - cluster: { nodes: 2 }
    files: *game
    setup:
      - run: kubectl create configmap rules --from-literal=lives=10
      - apply: game.yaml
      - run: kubectl patch configmap rules -p '{"data":{"lives":"20"}}'
      - run: sleep 120
    situation:
      en: A game’s variable `LIVES` comes from a ConfigMap. That said 10 when the pod started, and now says 20.
      zh-CN: 游戏的环境变量 `LIVES` 来自 ConfigMap。Pod 启动时该值为 10，现在已经改成了 20。
    prediction:
      ask:
        en: The program crashes, and the kubelet restarts it in the same pod. What is `LIVES` then?
        zh-CN: 程序崩溃了，kubelet 在同一个 Pod 里重启了它。这时 `LIVES` 是多少？
      options:
        - text: '10'
          because:
            en: The pod is the same, but the container is new, and so are its variables.
            zh-CN: Pod 没变，但容器是新的，变量会重新读取。
        - text: { en: It is empty, zh-CN: 是空的 }
          because:
            en: Every new container gets its variables, also after a crash.
            zh-CN: 每个新容器都会拿到变量，崩溃之后也一样。
        - text: '20'
          right: true
          because:
            en: A restart makes a new container, which gets the current value.
            zh-CN: 重启会创建新容器，新容器读到的是当前值。
    reasons:
      - text: { en: The ConfigMap is read for each new container, zh-CN: 每个新容器启动时都会读 ConfigMap }
        right: true
        because:
          en: So a change can take effect by surprise, long after you made it.
          zh-CN: 所以一次改动可能在很久以后才突然生效。
      - text: { en: The ConfigMap is read only once in a pod’s life, zh-CN: 每个 Pod 只读一次 ConfigMap }
        because:
          en: Variables belong to a container, and a pod can have one container after another.
          zh-CN: 变量属于容器，而 Pod 里的容器可以反复重建。
      - text: { en: Variables follow their ConfigMap by themselves, zh-CN: 变量会自动跟着 ConfigMap 变 }
        because:
          en: Until the crash, the variable was still 10. Only files follow by themselves.
          zh-CN: 崩溃之前变量一直是 10。只有文件会自动更新。
      - text: { en: A crash wipes the settings that the pod was given, zh-CN: 崩溃会清空 Pod 得到的配置 }
        because:
          en: The settings are kept outside the container, so a crash cannot harm them.
          zh-CN: 配置保存在容器之外，崩溃不会影响配置。
    do:
      - fault: { type: containerKill, pod: $POD(game), container: game }
      - run: kubectl exec deployment/game -- printenv LIVES
    view: { name: cluster, layers: [settings], without: [lanes, versions] }
    output: true
    subject: [variable:LIVES]
    cause: restart
    goal:
      - objects: { kind: pods, count: 1, where: { 'status.containerStatuses[0].restartCount': 1 } }
      - ran: { command: printenv, output: { equals: '20' } }
    says:
      en: The new container read the ConfigMap again, and has 20.
      zh-CN: 新容器重新读了 ConfigMap，值是 20。
