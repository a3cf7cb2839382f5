cases:
  - cluster: { nodes: 2 }
    files: &cafe
      - name: Dockerfile
        text: |
          FROM busybox:1.36
          COPY menu.txt /
          CMD ["sh", "-c", "cat /menu.txt; sleep infinity"]
      - name: menu.txt
        text: |
          Coffee
    setup:
      - run: docker build -t student/cafe:v1 .
    situation:
      en: You built this image, which prints `menu.txt`, when the file said “Coffee”. Now you change the file to “Tea”.
      zh-CN: 这个镜像会打印 `menu.txt`。构建时，文件里写的是 Coffee，现在你改成了 Tea。
    prediction:
      ask:
        en: You push the image, and start a pod. What does it print?
        zh-CN: 你推送镜像，再启动一个 Pod。Pod 会打印什么？
      options:
        - text: Tea
          because:
            en: Your change is only in your folder. It gets into an image with the next build.
            zh-CN: 改动只在你的文件夹里，要再构建一次才会进入镜像。
        - text: Coffee
          right: true
          because:
            en: The image has the file as it was during the build.
            zh-CN: 镜像里的文件还是构建时的样子。
        - text: { en: 'Nothing, as it cannot start', zh-CN: 什么都不打印，它启动不了 }
          because:
            en: The image is complete and has been pushed, so it starts.
            zh-CN: 镜像是完整的，也已经推送，所以 Pod 能启动。
    reasons:
      - text: { en: A push uploads your folder as it is then, zh-CN: 推送上传的是文件夹当时的内容 }
        because:
          en: A push uploads the built image, and does not look at your folder.
          zh-CN: 推送上传的是构建好的镜像，与你的文件夹无关。
      - text: { en: Files are copied in during the build, zh-CN: 文件是在构建时复制进镜像的 }
        right: true
        because:
          en: Pushing and pulling only carry the image around.
          zh-CN: 推送和拉取只是搬运镜像。
      - text: { en: An image must match your folder, zh-CN: 镜像和文件夹一致时才能用 }
        because:
          en: An image needs nothing from your folder. That is why it runs on other machines.
          zh-CN: 镜像完全不依赖你的文件夹，所以才能在别的机器上运行。
      - text: { en: An edit takes minutes to reach the nodes, zh-CN: 改动要过几分钟才会传到节点 }
        because:
          en: Waiting does not help. You must build and push again.
          zh-CN: 等也没用，必须重新构建并推送。
    do:
      - run: docker push student/cafe:v1
        files: [{ name: menu.txt, text: "Tea\n" }]
      - run: kubectl run cafe --image=student/cafe:v1
      - run: kubectl logs cafe
    view: { name: node, section: images }
    output: true
    subject: [registry]
    goal:
      ran: { command: logs, output: { equals: Coffee } }
    says:
      en: The pod prints Coffee.
      zh-CN: Pod 打印的是 Coffee。

  - cluster: { nodes: 2 }
    files: *cafe
    setup:
      - run: docker build -t student/cafe:v1 .
    situation:
      en: You have built `student/cafe:v1` with Docker on node-1, and done nothing else.
      zh-CN: 你在 node-1 上用 Docker 构建了 `student/cafe:v1`，别的什么都没做。
    prediction:
      ask:
        en: You ask for two pods of it, one on each node. Which start?
        zh-CN: 你要用该镜像运行两个 Pod，每个节点一个。哪些 Pod 能启动？
      options:
        - text: { en: Neither of the two, zh-CN: 两个都启动不了 }
          right: true
          because:
            en: Even node-1 asks the registry.
            zh-CN: 就连 node-1 也得从仓库拉取镜像。
        - text: { en: Only the one on node-1, zh-CN: 只有 node-1 上的能 }
          because:
            en: The image is in Docker’s own store, which Kubernetes does not use.
            zh-CN: Docker 的镜像单独存放，Kubernetes 不会去用。
        - text: { en: Both of them, zh-CN: 两个都能 }
          because:
            en: A build uploads nothing.
            zh-CN: 构建不会上传任何东西。
    reasons:
      - text: { en: Nodes get an image from the machine that built it, zh-CN: 节点从构建镜像的机器获取镜像 }
        because:
          en: Nodes never copy images from each other.
          zh-CN: 节点之间从不互相复制镜像。
      - text: { en: A node runs whatever Docker has there, zh-CN: Docker 里有的镜像，所在节点就能用 }
        because:
          en: A node keeps its own images, apart from Docker’s.
          zh-CN: 节点的镜像和 Docker 的镜像是分开存放的。
      - text: { en: Nodes get their images from the registry, zh-CN: 节点从镜像仓库获取镜像 }
        right: true
        because:
          en: So an image must be pushed first.
          zh-CN: 所以镜像要先推送。
      - text: { en: Nodes build a missing image themselves, zh-CN: 缺少镜像时，节点会自己构建 }
        because:
          en: Kubernetes builds nothing, and never sees your Dockerfile.
          zh-CN: Kubernetes 不构建镜像，也不会读取你的 Dockerfile。
    do:
      - run: kubectl create deployment cafe --image=student/cafe:v1 --replicas=2
    view: { name: node, section: images }
    subject: [registry]
    goal:
      - objects: { kind: pods, count: 1, where: { spec.nodeName: node-1 } }
      - objects: { kind: pods, count: 2, where: { 'status.containerStatuses[0].state.waiting.reason': { contains: ImagePull } } }
    says:
      en: The registry does not have the image, so both pulls fail.
      zh-CN: 仓库里没有这个镜像，两个节点都拉取失败。
