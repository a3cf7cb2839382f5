cases:
  - cluster: { nodes: 2 }
    setup:
      - run: kubectl create deployment db --image=mysql:8.4
    situation:
      en: The pod of the Deployment `db` keeps crashing, for lack of a password.
      zh-CN: Deployment `db` 的 Pod 不断崩溃，因为缺少密码。
    prediction:
      ask:
        en: A colleague deletes the pod. What do you find later?
        zh-CN: 同事删掉了这个 Pod，想重新来过。几分钟后你会看到什么？
      options:
        - text: { en: A new pod that keeps crashing, zh-CN: 一个不断崩溃的新 Pod }
          right: true
          because:
            en: It lacks the same password.
            zh-CN: 新 Pod 同样缺少密码。
        - text: { en: A new pod that runs normally, zh-CN: 一个正常运行的新 Pod }
          because:
            en: Nothing has supplied the password, so the program fails as before.
            zh-CN: 仍然没有提供密码，程序照样失败。
        - text: { en: 'No pod, as Kubernetes has given up', zh-CN: 没有 Pod，Kubernetes 放弃了 }
          because:
            en: The Deployment still asks for one pod, so one is created.
            zh-CN: Deployment 仍要求一个 Pod，所以会再建一个。
    reasons:
      - text: { en: The fault belongs to that one pod, zh-CN: 出故障的只是那一个 Pod 自己 }
        because:
          en: The fault is the missing password, and any pod of this Deployment lacks it.
          zh-CN: 故障在于缺少密码，而这个 Deployment 的每个 Pod 都缺。
      - text: { en: Kubernetes stops after several crashes, zh-CN: 崩溃若干次后，Kubernetes 就不再尝试 }
        because:
          en: It waits longer each time, but never gives up.
          zh-CN: 等待会越来越久，但重试不会停止。
      - text: { en: A new pod inherits the damaged files, zh-CN: 新 Pod 会继承旧 Pod 损坏的文件 }
        because:
          en: A new pod starts clean, from the image. It fails because its settings are the same.
          zh-CN: 新 Pod 是从镜像全新启动的。之所以失败，是因为配置没变。
      - text: { en: Every new pod gets the same settings, zh-CN: 每个新 Pod 用的都是同一份配置 }
        right: true
        because:
          en: A fresh start helps only if the cause has gone.
          zh-CN: 先解决问题，重建才有用。
    do:
      - run: kubectl delete pod $POD(db)
      - run: kubectl logs deployment/db
    view: { name: cluster, without: [lanes] }
    output: true
    subject: [deployments.apps/default/db]
    goal:
      - objects: { kind: pods, count: 1, every: true, where: { 'status.containerStatuses[0].restartCount': { min: 2 } } }
      - ran: { command: logs, output: { contains: MYSQL_ROOT_PASSWORD } }
    says:
      en: The new pod crashes too, and its log asks for the same password.
      zh-CN: 新 Pod 同样崩溃，日志显示还是缺少密码。

  - cluster: { nodes: 2 }
    files:
      - name: shop.yaml
        text: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: shop
          spec:
            containers:
              - name: shop
                image: busybox:1.36
                command: [sh, -c, 'wget -T 2 -qO /dev/null http://stock || exit 1; sleep infinity']
    setup:
      - apply: shop.yaml
    situation:
      en: The pod `shop` keeps crashing, because it needs the Service `stock`, which does not exist yet.
      zh-CN: Pod `shop` 不断崩溃，因为它要访问 Service `stock`，而这个 Service 还不存在。
    prediction:
      ask:
        en: You start `stock` with its Service, and leave `shop` alone. What do you find some minutes later?
        zh-CN: 你启动了 `stock` 和它的 Service，没有动 `shop`。几分钟后你会看到什么？
      options:
        - text: { en: 'The same pod, still crashing', zh-CN: 还是这个 Pod，仍在崩溃 }
          because:
            en: The cause was outside the pod, and it has gone.
            zh-CN: 问题出在 Pod 之外，而且已经解决。
        - text: { en: 'The same pod, running', zh-CN: 还是这个 Pod，正常运行 }
          right: true
          because:
            en: Its next attempt reaches `stock`, and the program stays up.
            zh-CN: 程序再次启动时连上了 `stock`，就不再退出。
        - text: { en: A new pod in its place, zh-CN: 它被一个新 Pod 换掉了 }
          because:
            en: Crashes restart the container. They do not replace the pod.
            zh-CN: 崩溃只会让容器重启，不会换掉 Pod。
    reasons:
      - text: { en: 'The kubelet keeps trying, with waits in between', zh-CN: kubelet 隔一段时间就再试一次 }
        right: true
        because:
          en: CrashLoopBackOff is only the wait. Once the cause has gone, a later attempt works.
          zh-CN: CrashLoopBackOff 只表示正在等待。问题一解决，再重试就会成功。
      - text: { en: CrashLoopBackOff means that the kubelet has given up, zh-CN: CrashLoopBackOff 表示 kubelet 已经放弃 }
        because:
          en: It never gives up. It only waits longer after each crash.
          zh-CN: kubelet 从不放弃，只是每次崩溃后等得更久。
      - text: { en: 'Kubernetes reads the log, and waits for what is missing', zh-CN: Kubernetes 会读日志，等缺的东西出现 }
        because:
          en: Kubernetes does not know why a program ends. It simply tries again.
          zh-CN: Kubernetes 不知道程序为什么退出，只会不断重试。
      - text: { en: A pod that crashes too often is thrown away, zh-CN: 崩溃太多次的 Pod 会被丢弃 }
        because:
          en: The pod stays, however often it crashes. Only its count of restarts grows.
          zh-CN: 不管崩溃多少次，Pod 都还在，只是重启次数在增加。
    do:
      - run: kubectl create deployment stock --image=nginx:1.27
      - run: kubectl expose deployment stock --port=80
      - run: sleep 300
    view: { name: cluster, without: [lanes] }
    subject: [pods/default/shop]
    goal:
      objects:
        kind: pod
        name: shop
        where: { 'status.containerStatuses[0].ready': true, 'status.containerStatuses[0].restartCount': { min: 2 } }
    says:
      en: The kubelet tried again, and this time shop stayed up.
      zh-CN: kubelet 又试了一次，这回 shop 没有再退出。
