question:
  en: Will my application survive?
  zh-CN: 我的应用扛得住故障吗？
title:
  en: Will it survive?
  zh-CN: 扛得住吗？
wordings:
  en: [How do I make an application highly available?, Is my application ready for production?, How do I find a single point of failure?, Why is my database stuck after its node failed?]
  zh-CN: [如何保证应用的高可用, 应用上生产前要检查什么, 如何通过故障演练找出单点故障, 节点宕机后数据库为什么起不来]
answer:
  en: 'Not by itself: Kubernetes starts lost programs again, but visitors may be turned away meanwhile, and data may be lost. You need several replicas on different nodes, a readiness probe, a pause before a pod stops, and data on a persistent volume. A database with one pod remains a single point of failure.'
  zh-CN: 光靠 Kubernetes 还不行：它会重新启动丢失的程序，但这期间访问可能失败，数据也可能丢失。应用还需要分布在不同节点上的多个副本、就绪探针、停止前的等待，并把数据放在持久卷上。只有一个 Pod 的数据库仍是单点故障。

files:
  - name: shop.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 1
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
            annotations: {wheelhouse.dev/behavior: port=8080}
          spec:
            containers:
              - name: web
                image: student/shop:v1
                ports:
                  - containerPort: 8080
                env:
                  - name: DATABASE_URL
                    value: mysql://root:example@mysql:3306/shop
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        type: LoadBalancer
        selector: {app: web}
        ports:
          - {port: 80, targetPort: 8080}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: mysql
      spec:
        selector: {app: mysql}
        ports:
          - port: 3306
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: mysql
      spec:
        selector:
          matchLabels: {app: mysql}
        template:
          metadata:
            labels: {app: mysql}
          spec:
            containers:
              - name: mysql
                image: mysql:8.4
                env:
                  - {name: MYSQL_DATABASE, value: shop}
                  - {name: MYSQL_ROOT_PASSWORD, value: example}
  - name: sturdy-shop.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 2
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
            annotations: {wheelhouse.dev/behavior: port=8080}
          spec:
            containers:
              - name: web
                image: student/shop:v1
                ports:
                  - containerPort: 8080
                env:
                  - name: DATABASE_URL
                    value: mysql://root:example@mysql:3306/shop
                readinessProbe:
                  httpGet: {path: /, port: 8080}
                lifecycle:
                  preStop:
                    sleep: {seconds: 5}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        type: LoadBalancer
        selector: {app: web}
        ports:
          - {port: 80, targetPort: 8080}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: mysql
      spec:
        selector: {app: mysql}
        ports:
          - port: 3306
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: mysql
      spec:
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: mysql}
        template:
          metadata:
            labels: {app: mysql}
          spec:
            containers:
              - name: mysql
                image: mysql:8.4
                env:
                  - {name: MYSQL_DATABASE, value: shop}
                  - {name: MYSQL_ROOT_PASSWORD, value: example}
                volumeMounts:
                  - {name: data, mountPath: /var/lib/mysql}
            volumes:
              - name: data
                persistentVolumeClaim: {claimName: data}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}

thumbnail: 2
stops:
  - name:
      en: A shop that works
      zh-CN: 一个能用的网店
    text:
      en: 'Your shop works today. Will it still work after an update, or when a machine fails? Ours is built like many first projects: one pod for [the web server](deployments.apps/default/web), and one for [its database](deployments.apps/default/mysql). Everything is green, but that says nothing about a bad day.'
      zh-CN: 你的网店今天一切正常。可是更新之后呢？机器坏了呢？我们这家和很多人的第一个项目一样：[Web 服务器](deployments.apps/default/web)一个 Pod，[数据库](deployments.apps/default/mysql)一个 Pod。眼下全部就绪，并不说明出事时也扛得住。
    aside:
      en: The shop’s own code does not run here. A stand-in plays it, and only calls the database.
      zh-CN: 网店自己的代码并没有真正运行，而是由替身程序模拟，它只负责调用数据库。
    note:
      en: This is what many first projects look like. Everything is green, and every visit is answered. That says nothing about what happens when a pod or a node goes away.
      zh-CN: 很多人的第一个项目就是这个样子：状态全绿，每次访问都有响应。但这并不能说明 Pod 或节点出事时会怎样。
    do:
      - apply: shop.yaml
      - visitors: { service: web, rate: 3 }
    cause: none
    subject: [deployments.apps/default/web, deployments.apps/default/mysql]
    view: &plain { name: cluster, without: [lanes] }
    says:
      en: 'The shop works: one pod of web, which calls one pod of mysql.'
      zh-CN: 网店能用了：一个 web Pod，调用一个 mysql Pod。
    goal:
      objects: { kind: pods, count: 2, where: { 'status.conditions[type=Ready].status': 'True' } }

  - name:
      en: Simulated failures
      zh-CN: 模拟故障
    text:
      en: To find out, Wheelhouse **simulates failures**, each in a copy of the cluster, with [assumed start-up times](#trial-assumptions). The database writes inside its container, so [every new pod starts empty](#trial-row:target=mysql). [A lost node](#trial-row:kind=nodeLoss) stops the shop for about six minutes, because by default Kubernetes waits that long before it replaces the node’s pods.
      zh-CN: 想知道答案，就让 Wheelhouse **模拟故障**：在集群的拷贝里逐一制造故障，程序的[启动时间是假设的](#trial-assumptions)。数据库把数据写在容器里，[每换一次 Pod 就丢光一次](#trial-row:target=mysql)。[节点断电](#trial-row:kind=nodeLoss)则让网店中断约六分钟，因为 Kubernetes 默认要等这么久才替换上面的 Pod。
    note:
      en: Each row is a failure, played in a copy of the cluster. MySQL writes inside its container, so any new pod starts empty. web has one replica and no readiness probe, so it is down whenever its pod is replaced, and a lost node’s pods are evicted only after five minutes. Click Watch to play a row, and press R to come back.
      zh-CN: 每一行是一种故障，都在集群的拷贝里模拟过。MySQL 把数据写在容器里，所以新 Pod 总是从零开始。web 只有一个副本，又没有就绪探针，每次换 Pod 都会中断，而失联节点上的 Pod 要再过五分钟才被驱逐。点击“观看”可以播放某一行，按 R 返回。
    poll:
      question:
        en: The node of web loses power. How long is the shop down?
        zh-CN: web 所在的节点断电后，网店会中断多久？
      options:
        - en: For a few seconds
          zh-CN: 几秒钟
        - en: Until the node is repaired
          zh-CN: 直到有人修好节点
        - en: For about six minutes
          zh-CN: 大约六分钟
      right: 2
      whyNot:
        - en: The node might come back, so by default Kubernetes waits several minutes before it replaces the pod.
          zh-CN: 节点也许还会恢复，所以 Kubernetes 默认要等几分钟才替换 Pod。
        - en: Kubernetes does not wait for the repair. After some minutes, it starts a new pod on another node.
          zh-CN: Kubernetes 不会等节点修好，几分钟后就会在别的节点上启动新 Pod。
    view: { name: apps, section: trials }
    subject: [trialOf:mysql, trialOfKind:nodeLoss]
    says:
      en: A lost node stops the shop for six minutes, and any new pod of mysql loses the data.
      zh-CN: 节点断电会让网店中断六分钟；mysql 每换一次 Pod，数据就丢一次。
    goal:
      - objects: { kind: pods, count: 2, where: { 'status.conditions[type=Ready].status': 'True' } }
      - not:
          trials:
            kinds:
              - deletePod
            target: mysql
            expect: dataKept

  - name:
      en: The cures
      zh-CN: 加固
    text:
      en: We apply a sturdier version. [The database](deployments.apps/default/mysql) gets a claim (PVC), so that its data outlives its pods. [The web server](deployments.apps/default/web) gets a second pod, to answer while the first is replaced. Its readiness probe keeps visitors from a pod that is still starting, and a short pause lets traffic move away before one stops.
      zh-CN: 换上加固后的版本。[数据库](deployments.apps/default/mysql)有了 PVC，数据不再随 Pod 消失。[Web 服务器](deployments.apps/default/web)多了一个 Pod，一个被替换时另一个照常响应。就绪探针不让访问落到还在启动的 Pod 上；停止前稍等几秒，则让流量来得及先撤走。
    aside:
      en: A real shop should also limit how many pods maintenance may stop at once, with a PodDisruptionBudget.
      zh-CN: 真实的网店还应该用 PodDisruptionBudget 限制维护时能同时停掉几个 Pod。
    note:
      en: The claim keeps the data beyond the pod, and the strategy Recreate stops the old database before the new one needs the disk. The second replica answers while the first is replaced. The probe keeps visits from a pod that is starting, and the pause lets the proxies drop a pod before it stops.
      zh-CN: PVC 让数据不随 Pod 消失；Recreate 策略先停掉旧数据库，再把磁盘交给新的。一个副本被替换时，另一个继续响应。探针不让访问落到还在启动的 Pod 上，preStop 等待则让代理先摘除 Pod，再让它停止。
    do:
      - apply: sturdy-shop.yaml
      - run: kubectl get deployments
    since: 2
    play: [replace, attach, roundLast]
    subject: [deployments.apps/default/web, persistentvolumeclaims/default/data]
    lines: |
      readinessProbe:
        httpGet: {path: /, port: 8080}
      lifecycle:
        preStop:
          sleep: {seconds: 5}
    view: *plain
    says:
      en: mysql now has a claim. web has two replicas, a readiness probe and a preStop pause.
      zh-CN: mysql 现在有了 PVC；web 有了两个副本、就绪探针和 preStop 等待。
    goal:
      - objects: { kind: pods, count: 3, where: { 'status.conditions[type=Ready].status': 'True' } }
      - objects: { kind: pvc, name: data, where: { status.phase: Bound } }

  - name:
      en: The same failures again
      zh-CN: 再模拟一次
    deeper: true
    text:
      en: We simulate the same failures again, and no data is lost. The database is still away briefly whenever its only pod is replaced, as when its node is **drained**, or emptied for repairs. [Two failures](#trial-row:result=failed) remain. [A crowd of visitors](#trial-row:kind=load) needs more pods, which a controller called an **autoscaler** could add. And when the database’s node, node-2, loses power, the shop does not come back at all.
      zh-CN: 把这些故障再模拟一遍，数据不再丢了。数据库只有一个 Pod，每次替换仍会短暂中断，比如节点为了检修而清空，即**腾空**的时候。没过关的还有[两项](#trial-row:result=failed)：[访客暴增](#trial-row:kind=load)时 Pod 不够用，可以让一种叫**自动扩缩器**的控制器来增加；而数据库所在的 node-2 断电后，网店再也没有恢复。
    note:
      en: 'A single database is away for some seconds whenever its pod moves, which is normal. The crowd needs an autoscaler. A drain is orderly: the old pod stops and gives up its disk. A power loss is not, as the next chapter shows.'
      zh-CN: 单个数据库每次换 Pod 都会中断一小会儿，这是正常的。访客暴增需要自动扩缩。腾空是有序的：旧 Pod 先停止，再交出磁盘。断电却不是这样，下一节就能看到。
    poll:
      question:
        en: Which of these does the shop still not survive?
        zh-CN: 下面哪种故障，网店仍然扛不住？
      options:
        - en: mysql gets a new version
          zh-CN: mysql 发布新版本
        - en: Its node loses power
          zh-CN: mysql 所在的节点断电
        - en: Its node is emptied for repairs
          zh-CN: mysql 所在的节点清空检修
      right: 1
      whyNot:
        - en: The database is away only briefly, and its new pod finds the data on the same disk.
          zh-CN: 数据库只会短暂中断，新 Pod 用的还是那块磁盘，数据都在。
        - en: The node is still working, so it releases the disk, and the database soon starts on another node.
          zh-CN: 节点还在正常工作，会把磁盘让出来，数据库很快就能在别的节点上启动。
    view: { name: apps, section: trials }
    subject: [trialWithResult:failed]
    says:
      en: No data is lost now. The shop still fails under a crowd, and when mysql’s node loses power.
      zh-CN: 数据不会再丢了。但访客暴增，或 mysql 的节点断电时，网店仍然扛不住。
    goal:
      - trials:
          kinds:
            - deletePod
          target: mysql
          expect: normal
      - not:
          trials:
            kinds:
              - nodeLoss
            expect: recovered

  - name:
      en: Why it stays stuck
      zh-CN: 为什么会卡住
    text:
      en: The data is safe now, but one failure still stops the shop. Pull the plug of node-2, where the database runs. After six minutes there is [a new database pod](newPods), but it cannot start. [Its claim](persistentvolumeclaims/default/data) is **ReadWriteOnce**, so the disk serves one node at a time, and node-2 still has it. Kubernetes cannot tell a dead node from one that is cut off and still writing.
      zh-CN: 数据保住了，但还有一种故障会让网店停摆。拔掉数据库所在的 node-2 的电源。六分钟后有了[新的数据库 Pod](newPods)，它却启动不了：[PVC](persistentvolumeclaims/default/data) 的访问模式是 **ReadWriteOnce**，磁盘同一时间只能给一个节点用，而它还挂在 node-2 上。Kubernetes 分不清节点是真的宕机，还是只是失联、仍在写盘。
    keywords: [Multi-Attach error for volume, FailedAttachVolume]
    note:
      en: The data is safe now, but we power off node-2, where the database runs. Kubernetes cannot tell a dead node from one that is cut off and still writes, so it leaves a ReadWriteOnce disk where it is. An administrator has to confirm that the node is off.
      zh-CN: 数据保住了，现在我们给数据库所在的 node-2 断电。Kubernetes 分不清节点是真的宕机，还是只是失联、仍在写盘，所以不会挪动 ReadWriteOnce 的磁盘，要由管理员确认节点确实已经断电。
    do:
      - fault: { type: nodeStop, node: node-2 }
      - run: sleep 120
    play: [nodeStop, nodeLost, evictAndReplace, multiAttach]
    cause: none
    subject: [persistentvolumeclaims/default/data]
    view: { name: cluster }
    says:
      en: The disk stays attached to the lost node, so the new pod of mysql cannot start.
      zh-CN: 磁盘还挂在失联的节点上，所以 mysql 的新 Pod 无法启动。
    goal:
      objects: { kind: pods, selector: app=mysql, count: 1, where: { status.phase: Pending } }

  - name:
      en: The node returns
      zh-CN: 节点恢复
    text:
      en: Somebody has to step in. Power the node on again or, if it cannot be repaired, make sure that it is off and mark it as **out of service**. Either frees the disk, and the database starts with [the same claim](persistentvolumeclaims/default/data) and its data. To survive without a person, use a replicated database that fails over by itself.
      zh-CN: 这时需要人工介入：节点能修好就重新通电；修不好，就确认它已断电，再标记为**停止服务**（out-of-service）。两种办法都能释放磁盘，让数据库挂上[原来的 PVC](persistentvolumeclaims/default/data) 启动，数据都还在。想在无人干预时也扛得住，可以用多副本、能自动故障切换的数据库。
    keywords: [out-of-service, non-graceful node shutdown]
    label: { en: If it returns, zh-CN: 如果能恢复 }
    note:
      en: The claim has kept the data, but the shop was down until somebody repaired the node. To survive that without a person, use a replicated or managed database.
      zh-CN: PVC 保住了数据，但在有人修好节点之前，网店一直无法访问。想在无人干预时也扛得住，就得用带复制的数据库或托管数据库。
    do:
      - fault: { type: nodeStart, node: node-2 }
    play: [nodeStart, attach, run]
    subject: [deployments.apps/default/mysql]
    view: *plain
    says:
      en: The node has given up the disk, and mysql runs again on its claim.
      zh-CN: 节点交出了磁盘，mysql 挂载原来的 PVC 重新运行。
    goal:
      - objects: { kind: pods, count: 3, where: { 'status.conditions[type=Ready].status': 'True' } }
      - objects: { kind: pvc, name: data, where: { status.phase: Bound } }
    choices:
      - label: { en: If it never does, zh-CN: 如果恢复不了 }
        do:
          - run: kubectl taint node node-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
        play: [goneUnconfirmed, attach, run]
        subject: ['pods/default/$POD(mysql)']
        says:
          en: node-2 stays off. Kubernetes takes the disk from it, and mysql runs on another node.
          zh-CN: node-2 仍未通电。Kubernetes 收回了磁盘，mysql 在另一个节点上运行起来。
        goal:
          - objects: { kind: deployment, name: mysql, where: { status.readyReplicas: 1 } }
          - objects: { kind: node, name: node-2, where: { 'status.conditions[type=Ready].status': Unknown } }

quiz:
  stop: 2
  ask:
    en: A site has three replicas with readiness probes. Each saves uploaded photos inside its container. What happens to the photos in a rolling update?
    zh-CN: 某网站有三个副本，都配了就绪探针，各自把上传的照片存在容器里。一次滚动更新之后，照片会怎样？
  options:
    - text: { en: They are all lost, zh-CN: 全部丢失 }
      right: true
      because: { en: 'Replicas keep the site answering, but only storage outside the pods keeps data.', zh-CN: 多副本保住的是服务，数据只有存在 Pod 之外才保得住。 }
    - text: { en: The other replicas keep copies, zh-CN: 其他副本上还有备份 }
      because: { en: 'Replicas share a template, not their files.', zh-CN: 副本之间相同的是模板，文件并不共享。 }
    - text: { en: They move to the new pods, zh-CN: 被迁移到新的 Pod }
      because: { en: A new container starts with only the files of its image., zh-CN: 新容器里只有镜像自带的文件。 }
lesson: will-it-survive
docs: /docs/concepts/workloads/pods/disruptions/
