question:
  en: How does a Dockerfile become a running container?
  zh-CN: Dockerfile 是怎样变成运行中的容器的？
wordings:
  en: [What is a container image?, What are image layers?, Which image pull policies are there?, How do command and args relate to ENTRYPOINT and CMD?, How does an image differ from a container?, Why does my pod still run the old image?]
  zh-CN: [镜像和容器的区别, 镜像为什么要分层, 镜像拉取策略有哪几种, CMD 和 ENTRYPOINT 的区别, command 和 args 怎样覆盖启动命令, 镜像更新了 Pod 为什么还是旧的]
answer:
  en: You pack the program with its files, upload the package, and each machine downloads and starts it. A build turns the Dockerfile into an image made of layers, and you push that to a registry. A node pulls the layers that it lacks, and runs the image as a container.
  zh-CN: 把程序连同文件打成包，上传，再由各台机器下载并启动。Dockerfile 经过构建成为分层的镜像，再由你推送到镜像仓库。节点拉取自己缺少的层，然后把镜像作为容器运行起来。

cluster: { nodes: 2 }
files:
  - name: Dockerfile
    text: |
      FROM busybox:1.36
      COPY about.txt /
      COPY noodles.txt /menu.txt
      ENTRYPOINT ["cat"]
      CMD ["/menu.txt"]
  - name: about.txt
    text: |
      Open every day
  - name: noodles.txt
    text: |
      Noodles
  - name: first.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: first
      spec:
        nodeName: node-2
        restartPolicy: Never
        containers:
          - name: app
            image: student/cafe:v1
  - name: second.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: $KNOB(policy.pod)
      spec:
        nodeName: $KNOB(node)
        restartPolicy: Never
        containers:
          - name: app
            image: student/cafe:v1
            imagePullPolicy: $KNOB(policy)
  - name: third.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: third$KNOB(command.suffix)$KNOB(args.suffix)
      spec:
        nodeName: node-2
        restartPolicy: Never
        containers:
          - name: app
            image: student/cafe:v1
            $KNOB(command.line)
            $KNOB(args.line)

thumbnail: 2
stops:
  - name: { en: Build, zh-CN: 构建 }
    text:
      en: So far you have run images that other people made. To make your own, you write a recipe, a **Dockerfile**, and build it. [Ours](#image-dockerfile) is for a program that prints a café’s menu. `FROM` names an image to start from, here the tiny Linux busybox. Each `COPY` adds a set of files to it. That makes [three such sets](#image-layer), called **layers**.
      zh-CN: 到目前为止，你运行的都是别人做好的镜像。想自己做一个，就要写一份配方，叫 **Dockerfile**，再照着它构建。[这一份](#image-dockerfile)打包的程序会打印餐馆的菜单。`FROM` 指定从哪个现成的镜像开始，这里是微型 Linux 系统 busybox；每条 `COPY` 再加上一组文件。这样一共有[三组](#image-layer)，每一组叫一个**层**。
    keywords: [docker build, FROM, COPY, 镜像分层]
    do:
      - run: docker build -t student/cafe:v1 .
    play: [machine_built]
    view: &images { name: node, section: images }
    subject: [imageLayer]
    says:
      en: The base and the two COPY lines have become the image’s three layers.
      zh-CN: 基础镜像加上两条 COPY，构成了镜像的三个层。
    goal:
      output: { of: 'docker history student/cafe:v1', matches: '(?s)COPY noodles.*COPY about' }

  - name: { en: 'Push, pull and run', zh-CN: 推送、拉取、运行 }
    text:
      en: How does the image reach the nodes? You upload, or **push**, it to [a server](#image-registry) called an **image registry**. Each node downloads, or **pulls**, it from there. We ask for a pod with our image on [node-2](#image-node-node-2). See what happens if we forget to push.
      zh-CN: 镜像怎样到节点上去？先把它上传到[一台服务器](#image-registry)，即**镜像仓库**，这叫**推送**。各个节点再从那里下载，这叫**拉取**。我们让 [node-2](#image-node-node-2) 用这个镜像运行一个 Pod。也看看忘了推送会怎样。
    aside:
      en: Even node-1, where we built the image, must pull it. Kubernetes once called Docker, but since version 1.24 it calls a container runtime such as containerd, which runs the same images and keeps its own copies. The layers are read-only, and the runtime gives each container a writable layer on top.
      zh-CN: 镜像是在 node-1 上构建的，可就连它也得拉取。Kubernetes 以前调用的是 Docker，从 1.24 版起改为调用 containerd 等容器运行时：镜像仍然通用，但各存各的。镜像的各层都是只读的，运行时会在最上面给每个容器加一个可写层。
    keywords: [docker push, writable layer]
    label: { en: Push first, zh-CN: 先推送 }
    do:
      - &push
        run: docker push student/cafe:v1
      - apply: first.yaml
      - run: kubectl logs first
    play: [machine_pushed, pull]
    view: *images
    output: true
    subject: [imagesOn:node-2]
    says:
      en: node-2 pulled the three layers. The container printed its menu, Noodles, and ended.
      zh-CN: node-2 拉取了三个层，容器打印出菜单 Noodles 后结束。
    goal:
      output: { of: kubectl logs first, equals: Noodles }
    choices:
      - label: { en: Forget to push, zh-CN: 忘了推送 }
        do:
          - apply: first.yaml
          - run: kubectl logs first
        play: [pullFailed]
        subject: [registry]
        says:
          en: The registry does not have the image, so the pull fails and nothing starts.
          zh-CN: 仓库里没有这个镜像，拉取失败，容器无法启动。
        goal:
          objects: { kind: pod, name: first, where: { 'status.containerStatuses[0].state.waiting.reason': { contains: ImagePull } } }

  - name: { en: Why layers?, zh-CN: 为什么要分层 }
    text:
      en: 'Layers save work. We change the menu from Noodles to Dumplings, and build and push again. [The layers](#image-layer) before the change are reused, and only the last is new. We have also reused the **image tag** `v1`, the version in its name. That is a mistake: [node-2](#image-node-node-2) already has a `v1`, and keeps the old one. Give every build a new tag.'
      zh-CN: 分层能省下很多工作。我们把菜单从 Noodles 改成 Dumplings，重新构建并推送。排在改动前面的[各层](#image-layer)直接复用，只有最后一层是新的。镜像名里表示版本的部分叫**镜像标签**，我们仍然沿用了 `v1`。这样做不好：[node-2](#image-node-node-2) 已经有一个 `v1`，会继续用旧的。每次构建都应该换一个镜像标签。
    keywords: [build cache, 构建缓存]
    poll:
      question:
        en: We change only the menu, which the last COPY adds, and push again. How many layers are uploaded?
        zh-CN: 我们只改了最后一条 COPY 加入的菜单，再推送一次。要上传几层？
      options:
        - { en: All three, zh-CN: 三层都要 }
        - { en: Only one, zh-CN: 只要一层 }
        - { en: None, zh-CN: 一层也不用 }
      right: 1
      whyNot:
        - en: The first two layers have not changed, and the registry already has them.
          zh-CN: 前两层没有变，仓库里已经有了。
        - en: The new menu makes a new layer, which the registry does not have yet.
          zh-CN: 新菜单构成了新的一层，仓库里还没有。
    do:
      - run: docker build -t student/cafe:v1 .
        files:
          - { name: dumplings.txt, text: "Dumplings\n" }
          - name: Dockerfile
            text: |
              FROM busybox:1.36
              COPY about.txt /
              COPY dumplings.txt /menu.txt
              ENTRYPOINT ["cat"]
              CMD ["/menu.txt"]
      - *push
    play: [machine_built, machine_pushed]
    view: *images
    subject: [registry]
    says:
      en: Only the last layer is new. The registry’s v1 says Dumplings, but node-2 still has the old v1.
      zh-CN: 只有最后一层是新的。仓库里的 v1 已经换成 Dumplings，node-2 上还是旧的。
    goal:
      - ran: { command: build, output: { matches: 'CACHED \[2/3\] COPY about.*\n => \[3/3\]' } }
      - ran: { command: push, output: { contains: already exists } }

  - name: { en: The pull policy, zh-CN: 拉取策略 }
    deeper: true
    text:
      en: Two images are now called `v1`. A pod’s **pull policy** decides whether its node asks [the registry](#image-registry) or trusts [its own copy](#image-node-node-2). The default is `IfNotPresent`, or `Always` if the tag is `latest` or missing. To avoid the doubt, give every build a new tag.
      zh-CN: 现在 `v1` 有新旧两个。Pod 的**拉取策略**决定节点是去问[仓库](#image-registry)，还是直接用[本地的镜像](#image-node-node-2)。默认策略是 `IfNotPresent`；镜像标签是 `latest` 或者没写时，默认是 `Always`。想避免混淆，每次构建都应该换一个镜像标签。
    keywords: [imagePullPolicy, IfNotPresent, latest, ErrImageNeverPull, 镜像下载策略]
    poll:
      question:
        en: What will a new pod of v1 print on node-2, by default?
        zh-CN: 默认情况下，node-2 上新建的 v1 Pod 会打印什么？
      options:
        - { en: The old menu, zh-CN: 旧菜单 }
        - { en: The new menu, zh-CN: 新菜单 }
        - { en: An error about the tag, zh-CN: 镜像标签冲突的报错 }
      right: 0
      whyNot:
        - en: node-2 already has an image called v1, so by default it does not ask the registry for a newer one.
          zh-CN: node-2 上已经有叫 v1 的镜像，默认就不会再去问仓库有没有新的。
        - en: Reusing a tag is not an error here. The node does not even know that the registry has a different v1.
          zh-CN: 在这里，重复使用镜像标签不算错误。节点根本不知道仓库里的 v1 已经变了。
    knobs:
      - name: policy
        label: { en: The pull policy, zh-CN: 拉取策略 }
        options:
          - { value: IfNotPresent, parts: { pod: pull-if-not-present } }
          - { value: Always, parts: { pod: pull-always } }
          - { value: Never, parts: { pod: pull-never } }
        start: IfNotPresent
      - name: node
        label: { en: The pod’s node (or click it), zh-CN: Pod 所在的节点（也可以在视图中点击） }
        options: [{ value: node-1, target: imagesOn:node-1 }, { value: node-2, target: imagesOn:node-2 }]
        start: node-2
    do:
      - run: kubectl delete pod first
      - apply: second.yaml
      - run: kubectl logs $KNOB(policy.pod)
    play: [pull, start]
    view: *images
    output: true
    subject: [imagesOn:$KNOB(node), output]
    lines: 'imagePullPolicy: $KNOB(policy)'
    says:
      en: The node already had a v1, so the pod printed the old menu, Noodles.
      zh-CN: 节点上已经有 v1，所以 Pod 打印的还是旧菜单 Noodles。
    goal:
      output: { of: kubectl logs pull-if-not-present, equals: Noodles }
    measures:
      menu: { output: kubectl logs $KNOB(policy.pod) }
    results:
      - seen: { menu: null }
        says: { en: 'The runtime on $KNOB(node) has no v1 and may not pull it, so nothing starts.', zh-CN: $KNOB(node) 的容器运行时里没有 v1，又不允许拉取，容器无法启动。 }
      - seen: { menu: Noodles }
        says: { en: '$KNOB(node) used its old v1, which printed $SEEN(menu).', zh-CN: $KNOB(node) 用的是本地的旧 v1，打印出 $SEEN(menu)。 }
      - says: { en: '$KNOB(node) pulled the new v1, which printed $SEEN(menu).', zh-CN: $KNOB(node) 拉取了新的 v1，打印出 $SEEN(menu)。 }
    turn:
      ask: { en: get Dumplings without the policy Always., zh-CN: 不用 Always 策略，也让它打印出 Dumplings。 }
      seen: { menu: Dumplings }
      goal:
        objects: { kind: pods, count: 1, where: { 'spec.containers[0].imagePullPolicy': { not: Always } } }
      parts:
        menu: { en: 'prints Dumplings, now $SEEN(menu)', zh-CN: '打印 Dumplings，现在是 $SEEN(menu)' }
        goal: { en: 'without Always', zh-CN: '不用 Always' }
      solution: { node: node-1 }

  - name: { en: Another command, zh-CN: 更换启动命令 }
    deeper: true
    text:
      en: One image can do several jobs. In [the Dockerfile](#image-dockerfile), **ENTRYPOINT** is the program and **CMD** holds its default arguments, so our containers have run `cat /menu.txt`. A pod’s `args` replaces only `CMD`. Its `command`, despite the name, replaces `ENTRYPOINT`, and drops `CMD` too. We start a third pod, and read [what it prints](#chapter-output).
      zh-CN: 同一个镜像可以做不同的事。在 [Dockerfile](#image-dockerfile) 里，**ENTRYPOINT** 是要运行的程序，**CMD** 是默认参数，所以前面的容器执行的都是 `cat /menu.txt`。Pod 的 `args` 只覆盖 `CMD`；`command` 虽然名字像 `CMD`，覆盖的却是 `ENTRYPOINT`，而且会让 `CMD` 一并失效。我们再启动一个 Pod，看看[它的输出](#chapter-output)。
    keywords: [ENTRYPOINT, CMD, command, args]
    knobs:
      - { name: command, label: { en: Set command, zh-CN: 设置 command }, switch: { on: { line: 'command: [echo, Closed]', suffix: -with-command, program: instruction:ENTRYPOINT, arguments: instruction:CMD } }, start: 'off' }
      - { name: args, label: { en: Set args, zh-CN: 设置 args }, switch: { on: { line: 'args: [/about.txt]', suffix: -with-args, arguments: instruction:CMD } }, start: 'on' }
    do:
      - run: kubectl delete pod pull-if-not-present
      - apply: third.yaml
      - run: kubectl logs third$KNOB(command.suffix)$KNOB(args.suffix)
    view: *images
    output: true
    subject: [$KNOB(command.program), $KNOB(command.arguments), $KNOB(args.arguments), output]
    lines: |
      image: student/cafe:v1
      $KNOB(command.line)
      $KNOB(args.line)
    says:
      en: args replaced only CMD, so the container ran cat /about.txt.
      zh-CN: args 只覆盖了 CMD，容器执行的是 cat /about.txt。
    goal:
      output: { of: kubectl logs third-with-args, equals: Open every day }
    measures:
      printed: { output: kubectl logs third$KNOB(command.suffix)$KNOB(args.suffix) }
    results:
      - seen: { printed: Open every day }
        says: { en: 'args replaced only CMD, so cat /about.txt printed “$SEEN(printed)”.', zh-CN: args 只覆盖了 CMD，cat /about.txt 打印出“$SEEN(printed)”。 }
      - seen: { printed: Noodles }
        says: { en: 'The old v1 on node-2 ran its own cat /menu.txt, and printed “$SEEN(printed)”.', zh-CN: node-2 上的旧 v1 执行自带的 cat /menu.txt，打印出“$SEEN(printed)”。 }
      - says: { en: 'Neither cat nor /menu.txt was used. echo printed “$SEEN(printed)”.', zh-CN: cat 和 /menu.txt 都没有用上，echo 打印出“$SEEN(printed)”。 }

table:
  - [{ en: Pull policy, zh-CN: 拉取策略 }, { en: The node has the tag, zh-CN: 节点上已有 }, { en: It does not, zh-CN: 节点上没有 }]
  - [IfNotPresent, { en: Uses its copy, zh-CN: 直接使用 }, { en: Pulls, zh-CN: 拉取 }]
  - [Always, { en: 'Asks the registry, pulls changes', zh-CN: 每次查询仓库，有变化才下载 }, { en: Pulls, zh-CN: 拉取 }]
  - [Never, { en: Uses its copy, zh-CN: 直接使用 }, { en: Fails, zh-CN: 报错 }]

quiz:
  stop: 5
  ask:
    en: An image has `ENTRYPOINT ["python"]` and `CMD ["app.py"]`. A pod sets only `args`, to `test.py`. What runs?
    zh-CN: 镜像里写着 `ENTRYPOINT ["python"]` 和 `CMD ["app.py"]`，Pod 只把 `args` 设为 `test.py`。实际执行什么？
  options:
    - text: python app.py test.py
      because:
        en: The pod’s arguments replace CMD, and are not added to it.
        zh-CN: Pod 的参数会覆盖 CMD，而不是追加在后面。
    - text: python test.py
      right: true
      because:
        en: ENTRYPOINT stays, and args takes the place of CMD.
        zh-CN: ENTRYPOINT 不变，args 取代了 CMD。
    - text: test.py
      because:
        en: Only command would replace ENTRYPOINT.
        zh-CN: 只有 command 才会覆盖 ENTRYPOINT。
lesson: build-push-run
docs: /docs/concepts/containers/images/
