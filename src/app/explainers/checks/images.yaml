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
          Tea
    setup:
      - run: docker build -t student/cafe:v1 .
    situation:
      en: You built an image whose Dockerfile copies in `menu.txt`, and whose program prints that file. The file said “Tea”. After the build, you change it to “Coffee” in your folder.
      zh-CN: 你构建了一个镜像：Dockerfile 把 `menu.txt` 复制进去，程序会打印这个文件。当时文件里写的是 Tea。构建之后，你把自己文件夹里的这个文件改成了 Coffee。
    prediction:
      ask:
        en: Without building again, you push the image and start a pod of it. What does the pod print?
        zh-CN: 你没有重新构建，直接推送镜像，再用它启动一个 Pod。Pod 会打印什么？
      options:
        - text: Coffee
          because:
            en: Your change is only in your folder. It gets into an image with the next build.
            zh-CN: 改动只在你的文件夹里，要再构建一次才会进入镜像。
        - text: Tea
          right: true
          because:
            en: The image has the file as it was during the build.
            zh-CN: 镜像里的文件还是构建时的样子。
        - text: { en: 'Nothing, as it cannot start', zh-CN: 什么都不打印，它启动不了 }
          because:
            en: The image is complete and has been pushed, so it starts.
            zh-CN: 镜像是完整的，也已经推送，所以能启动。
    reasons:
      - text: { en: A push uploads your folder as it is at that moment, zh-CN: 推送上传的是文件夹当时的内容 }
        because:
          en: A push uploads the built image, and does not look at your folder.
          zh-CN: 推送上传的是构建好的镜像，不会去看你的文件夹。
      - text: { en: Files are copied into an image when it is built, zh-CN: 文件是在构建时复制进镜像的 }
        right: true
        because:
          en: After that the image does not change. Pushing and pulling only carry it around.
          zh-CN: 之后镜像就不再变了，推送和拉取只是搬运它。
      - text: { en: An image works only while it matches your folder, zh-CN: 镜像和文件夹一致时才能用 }
        because:
          en: An image needs nothing from your folder. That is why it runs on other machines.
          zh-CN: 镜像完全不依赖你的文件夹，所以才能在别的机器上运行。
      - text: { en: An edit needs a few minutes to reach the nodes, zh-CN: 改动要过几分钟才会传到节点 }
        because:
          en: Waiting does not help. You must build and push again.
          zh-CN: 等也没用，必须重新构建并推送。
    do:
      - run: docker push student/cafe:v1
        files: [{ name: menu.txt, text: "Coffee\n" }]
      - run: kubectl run cafe --image=student/cafe:v1
      - run: kubectl logs cafe
    view: { name: node, section: images }
    output: true
    subject: [registry]
    goal:
      ran: { command: logs, output: { equals: Tea } }
    says:
      en: The pod prints Tea, which the file said when the image was built.
      zh-CN: Pod 打印的是 Tea，也就是构建镜像时文件里的内容。

  - cluster: { nodes: 2 }
    files: *cafe
    setup:
      - run: docker build -t student/cafe:v1 .
      - run: docker push student/cafe:v1
    situation:
      en: You built the image `student/cafe:v1` with Docker on node-1, and pushed it. No pod has used it yet.
      zh-CN: 你在 node-1 上用 Docker 构建了镜像 `student/cafe:v1`，并且已经推送。还没有 Pod 用过它。
    prediction:
      ask:
        en: You delete Docker’s copy on node-1, and then ask for two pods of the image, one on each node. Which start?
        zh-CN: 你删掉 node-1 上 Docker 里的那份镜像，再用这个镜像要两个 Pod，每个节点一个。哪些能启动？
      options:
        - text: { en: Neither of them, zh-CN: 两个都不能 }
          because:
            en: You deleted only Docker’s copy. The one that you pushed is still there.
            zh-CN: 你删的只是 Docker 里的那份，推送上去的那份还在。
        - text: { en: Only the one on node-2, zh-CN: 只有 node-2 上的能 }
          because:
            en: node-1 pulls the image just as node-2 does. It never used Docker’s copy.
            zh-CN: node-1 和 node-2 一样去拉取镜像，它本来就不用 Docker 里的那份。
        - text: { en: Both of them, zh-CN: 两个都能 }
          right: true
          because:
            en: Each node pulls the image that you pushed.
            zh-CN: 每个节点都会拉取你推送过的镜像。
    reasons:
      - text: { en: Nodes get an image from the machine that built it, zh-CN: 节点从构建镜像的机器获取镜像 }
        because:
          en: The registry keeps a full copy, and not a link to your machine.
          zh-CN: 镜像仓库保存的是完整的一份，不是指向你机器的链接。
      - text: { en: A push puts a copy on every other node, zh-CN: 推送会给其他每个节点发一份 }
        because:
          en: A push goes only to the registry. A node pulls when a pod needs the image.
          zh-CN: 推送只到镜像仓库。有 Pod 需要时，节点才去拉取。
      - text: { en: Nodes get their images from the registry, zh-CN: 节点从镜像仓库获取镜像 }
        right: true
        because:
          en: After a push, the machine that built the image is no longer needed.
          zh-CN: 推送之后，就用不着构建镜像的那台机器了。
      - text: { en: Nodes build a missing image from its Dockerfile, zh-CN: 缺少镜像时，节点会按 Dockerfile 构建 }
        because:
          en: Kubernetes builds nothing, and never sees your Dockerfile.
          zh-CN: Kubernetes 不做构建，也见不到你的 Dockerfile。
    do:
      - run: docker rmi student/cafe:v1
      - run: kubectl create deployment cafe --image=student/cafe:v1 --replicas=2
    view: { name: node, section: images }
    subject: [registry, imagesOn:node-2]
    goal:
      - ran: { command: rmi, exitCode: 0 }
      - objects: { kind: pods, count: 1, where: { spec.nodeName: node-1, status.phase: Running } }
      - objects: { kind: pods, count: 1, where: { spec.nodeName: node-2, status.phase: Running } }
    says:
      en: Both nodes pulled the image from the registry, and both pods run.
      zh-CN: 两个节点都从镜像仓库拉取了镜像，两个 Pod 都在运行。
