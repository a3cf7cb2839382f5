cases:
  - cluster: { nodes: 2 }
    setup:
      - run: kubectl cordon node-2
      - run: kubectl create deployment shop --image=nginx:1.27 --replicas=3
      - run: kubectl uncordon node-2
      - run: kubectl expose deployment shop --port=80
      - visitors: { service: shop, rate: 10 }
    situation:
      en: A shop stores nothing. Its three replicas all run on node-1.
      zh-CN: 一家网店不保存任何数据，它的三个副本都在 node-1 上。
    prediction:
      ask:
        en: node-1 loses power for good. How long is the shop down?
        zh-CN: node-1 断电后再也没有恢复。网店会中断多久？
      options:
        - text: { en: A few seconds, zh-CN: 最多几秒钟 }
          because:
            en: That would take a replica that already runs on another node.
            zh-CN: 除非别的节点上已有副本在运行。
        - text: { en: Until someone steps in, zh-CN: 直到有人来处理 }
          because:
            en: The shop needs no disk, so new pods can start on node-2 without help.
            zh-CN: 网店不需要磁盘，新 Pod 无需人工干预就能在 node-2 上启动。
        - text: { en: About six minutes, zh-CN: 大约六分钟 }
          right: true
          because:
            en: All replicas are lost together.
            zh-CN: 所有副本同时宕机了。
    reasons:
      - text: { en: 'Of three replicas, one always remains', zh-CN: 有三个副本，总会剩下一个来响应 }
        because:
          en: Replicas on the same node fail together.
          zh-CN: 同一个节点上的副本会一起宕机。
      - text: { en: Kubernetes first waits for the node, zh-CN: Kubernetes 会先等节点恢复 }
        right: true
        because:
          en: Replicas protect you from a lost node only if they are on different nodes.
          zh-CN: 副本分布在不同节点上，才防得住节点故障。
      - text: { en: Pods are replaced only on their node, zh-CN: Pod 只会在原来的节点上被替换 }
        because:
          en: The scheduler can give a new pod any working node.
          zh-CN: 调度器可以把新 Pod 分到任何正常的节点。
      - text: { en: Copying pods elsewhere takes long, zh-CN: 把 Pod 复制到别的节点要花很长时间 }
        because:
          en: Nothing is copied, and new pods start in seconds. The time goes on waiting for node-1.
          zh-CN: 不需要复制任何东西，新 Pod 几秒就能启动。时间都花在等 node-1 上了。
    do:
      - fault: { type: nodeStop, node: node-1 }
      - run: sleep 120
    since: 1
    view: { name: cluster }
    subject: [services/default/shop, nodes//node-1]
    goal:
      - traffic: { service: shop, failed: { min: 3000 }, seconds: 900 }
      - objects: { kind: pods, count: 3, where: { spec.nodeName: node-2, status.phase: Running } }
    says:
      en: Visits failed for about six minutes, until new pods ran on node-2.
      zh-CN: 网店中断了大约六分钟，直到新 Pod 在 node-2 上运行起来。

  - cluster: { nodes: 2 }
    files:
      - name: photos.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: photos
          spec:
            replicas: 2
            selector:
              matchLabels: {app: photos}
            template:
              metadata:
                labels: {app: photos}
              spec:
                containers:
                  - name: photos
                    image: nginx:1.27
                    readinessProbe:
                      httpGet: {path: /, port: 80}
                    lifecycle:
                      preStop:
                        sleep: {seconds: 3}
    setup:
      - apply: photos.yaml
      - run: kubectl expose deployment photos --port=80
      - run: kubectl exec $POD(photos@node-1) -- touch /home/cat.jpg
      - run: kubectl exec $POD(photos@node-2) -- touch /home/dog.jpg
      - visitors: { service: photos, rate: 10 }
    situation:
      en: A photo site has two replicas on different nodes, a readiness probe, and a short pause before a pod stops. Each pod saves uploaded photos inside its container.
      zh-CN: 一个照片网站有两个副本，分布在不同节点上，Pod 配有就绪探针，停止前还会稍等片刻。每个 Pod 都把上传的照片存在自己的容器里。
    prediction:
      ask:
        en: You release a working new version while visitors use the site. What does the update cost?
        zh-CN: 访客正在使用网站时，你发布了一个正常的新版本。这次更新会损失什么？
      options:
        - text: { en: 'The photos, but no visits', zh-CN: 照片丢了，访问没有失败 }
          right: true
          because:
            en: A ready pod answers at every moment, but each old container takes its photos with it.
            zh-CN: 始终有就绪的 Pod 在响应，但照片都随旧容器一起没了。
        - text: { en: Neither photos nor visits, zh-CN: 照片没丢，访问也没有失败 }
          because:
            en: The site stays up, but the new containers start from the image, without photos.
            zh-CN: 网站没有中断，但新容器是从镜像启动的，里面没有照片。
        - text: { en: 'The photos, and some visits', zh-CN: 照片丢了，部分访问也失败 }
          because:
            en: The probe and the pause keep visitors away from pods that are starting or stopping.
            zh-CN: 有了探针和停止前的等待，访客不会碰上正在启动或停止的 Pod。
    reasons:
      - text: { en: Replicas keep copies of each other’s files, zh-CN: 副本之间会互相保存文件 }
        because:
          en: Replicas run the same program, but each has only the files that it wrote.
          zh-CN: 副本运行的是同一个程序，但文件各存各的，互不共享。
      - text: { en: Replacing a pod always drops its files and some visits, zh-CN: 换 Pod 总会丢文件，也总有访问失败 }
        because:
          en: Visits need not fail. The probe and the pause prevent that.
          zh-CN: 访问不一定失败，探针和停止前的等待就能避免失败。
      - text: { en: 'Replicas and probes protect visits, but not files', zh-CN: 副本和探针保护的是访问，不是文件 }
        right: true
        because:
          en: Data needs a place that outlives the pods, such as a PersistentVolumeClaim.
          zh-CN: 数据得放在不随 Pod 消失的地方，比如 PVC。
      - text: { en: Files are lost only if the new pod gets another node, zh-CN: 新 Pod 换了节点，文件才会丢 }
        because:
          en: A container’s files go with the container, even on the same node.
          zh-CN: 就算节点不变，容器的文件也会随容器一起消失。
    do:
      - run: kubectl set image deployment/photos photos=nginx:1.28
      - run: kubectl exec deployment/photos -- ls /home/cat.jpg /home/dog.jpg
    view: { name: cluster, layers: [versions], without: [lanes] }
    output: true
    subject: [services/default/photos]
    goal:
      - objects: { kind: pods, count: 2, every: true, where: { 'spec.containers[0].image': 'nginx:1.28' } }
      - traffic: { service: photos, failed: { max: 0 }, seconds: 900 }
      - exec: { selector: app=photos, command: 'test ! -f /home/cat.jpg && test ! -f /home/dog.jpg' }
    says:
      en: No visit failed, but the new pods have none of the photos.
      zh-CN: 没有一次访问失败，但新 Pod 里一张照片也没有。
