question:
  en: How does a Dockerfile become a running container?
  zh-CN: Dockerfile 是怎样变成运行中的容器的？
wordings:
  en: [What is a container image?, What are image layers?, Which image pull policies are there?, How do command and args relate to ENTRYPOINT and CMD?, How does an image differ from a container?, Why does my pod still run the old image?]
  zh-CN: [镜像和容器的区别, 镜像为什么要分层, 镜像拉取策略有哪几种, CMD 和 ENTRYPOINT 的区别, command 和 args 怎样覆盖启动命令, 镜像更新了 Pod 为什么还是旧的]
answer:
  en: You pack the program with its files, upload the package, and each machine downloads and starts it. The package is an image, and it travels through a registry.
  zh-CN: 把程序连同文件打成包，上传，再由各台机器下载并启动。这个包就是镜像，靠镜像仓库中转。

cluster: { nodes: 2 }
files:
  - name: Dockerfile
    text: |
      FROM busybox:1.36
      COPY start.sh /
      COPY open.html /www/index.html
      ENTRYPOINT ["sh", "/start.sh"]
      CMD ["/www"]
  - name: start.sh
    text: |
      echo "Serving $1"
      exec httpd -f -p 80 -h "$1"
  - name: open.html
    text: |
      <h1>Hello from my site</h1>
      <p>Open</p>
  - name: service.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        type: NodePort
        selector: {app: site}
        ports:
          - {port: 80, targetPort: 80, nodePort: 30080}
  - name: old.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: old
        labels: {app: site}
      spec:
        nodeName: node-1
        containers:
          - name: site
            image: hashicorp/http-echo:1.0
            args: [-listen=:80]
            env:
              - name: ECHO_TEXT
                value: Hello from my site
  - name: first.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: site
        labels: {app: site}
      spec:
        nodeName: node-2
        restartPolicy: Never
        terminationGracePeriodSeconds: 1
        containers:
          - name: site
            image: student/site:v1
  - name: second.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: $KNOB(policy.pod)
        labels: {app: site}
      spec:
        nodeName: $KNOB(node)
        restartPolicy: Never
        terminationGracePeriodSeconds: 1
        containers:
          - name: site
            image: student/site:v1
            imagePullPolicy: $KNOB(policy)
  - name: third.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: third$KNOB(command.suffix)$KNOB(args.suffix)
        labels: {app: site}
      spec:
        nodeName: node-2
        restartPolicy: Never
        terminationGracePeriodSeconds: 1
        containers:
          - name: site
            image: student/site:v1
            $KNOB(command.line)
            $KNOB(args.line)
setup:
  - apply: old.yaml
  - apply: service.yaml
  - visitors: { service: site, rate: 2 }

thumbnail: 2
stops:
  - name: { en: Build, zh-CN: 构建 }
    text:
      en: 'Visitors still get one line. To reach every container, a page must be in the image. A **Dockerfile** is [the recipe](#image-dockerfile): `FROM` names an image to start from, each `COPY` adds files, and the rest says what to run. We **build** it.'
      zh-CN: 访客看到的还是那句欢迎语。要让每个容器都有页面，就得把页面放进镜像。**Dockerfile** 就是镜像的[配方](#image-dockerfile)：`FROM` 指定基础镜像，每条 `COPY` 加入一些文件，其余两行说明运行什么。我们来**构建**镜像。
    keywords: [docker build, FROM, COPY, 镜像分层]
    do:
      - run: docker build -t student/site:v1 .
    play: [machine_built]
    view: &images { name: node, section: images }
    subject: [imageLayer]
    says:
      en: The base and each COPY became a layer of the image.
      zh-CN: 基础镜像和每条 COPY 分别构成镜像的一层。
    goal:
      output: { of: 'docker history student/site:v1', matches: '(?s)COPY open.*COPY start' }

  - name: { en: 'Push, pull and run', zh-CN: 推送、拉取、运行 }
    text:
      en: We stop the old site. Kubernetes cannot use Docker’s copy. So we upload, or **push**, the image to [a server](#image-registry), the **image registry**, and run the site from it on [node-2](#image-node-node-2).
      zh-CN: 先停掉旧网站。Docker 里的镜像，Kubernetes 用不了。所以我们把镜像上传（**推送**）到[一台服务器](#image-registry)，也就是**镜像仓库**，再在 [node-2](#image-node-node-2) 上用该镜像运行网站。
    aside:
      en: Kubernetes once called Docker, but since version 1.24 it calls a container runtime such as containerd, which runs the same images and keeps its own copies. The layers are read-only, and each container gets a writable layer on top.
      zh-CN: Kubernetes 以前调用的是 Docker，从 1.24 版起改为调用 containerd 等容器运行时：镜像仍然通用，但各存各的。镜像的各层都是只读的，每个容器在最上面另有一个可写层。
    keywords: [docker push, writable layer]
    label: { en: Push first, zh-CN: 先推送 }
    do:
      - run: kubectl delete pod old
      - &push
        run: docker push student/site:v1
      - apply: first.yaml
    since: 2
    play: [machine_pushed, pull]
    view: *images
    subject: [imagesOn:node-2]
    says:
      en: node-2 downloaded, or pulled, the layers. Visitors get the new page.
      zh-CN: node-2 下载（拉取）了各层，访客看到了新页面。
    goal:
      traffic: { service: site, page: { contains: Open } }
    choices:
      - label: { en: Forget to push, zh-CN: 忘了推送 }
        do:
          - run: kubectl delete pod old
          - apply: first.yaml
        since: 2
        play: [pullFailed]
        subject: [registry]
        says:
          en: The registry does not have the image, so the pull fails and nothing starts.
          zh-CN: 仓库里没有这个镜像，拉取失败，容器无法启动。
        goal:
          objects: { kind: pod, name: site, where: { 'status.containerStatuses[0].state.waiting.reason': { contains: ImagePull } } }

  - name: { en: Why layers?, zh-CN: 为什么要分层 }
    text:
      en: We swap the page for `sale.html`, and build and push again. The version in the name, the **image tag**, stays `v1`. Watch [the layers](#image-layer), and the visitors.
      zh-CN: 我们把页面换成 `sale.html`，重新构建并推送。镜像名里表示版本的部分叫**镜像标签**，这次仍用 `v1`。留意[各层](#image-layer)，也留意访客。
    keywords: [build cache, 构建缓存]
    poll:
      question:
        en: We change only the page. How many layers are built anew?
        zh-CN: 只改了页面，要重新构建几层？
      options:
        - { en: All three, zh-CN: 三层都要 }
        - { en: Only one, zh-CN: 只要一层 }
        - { en: None, zh-CN: 一层也不用 }
      right: 1
      whyNot:
        - en: The first two layers have not changed, so they are reused.
          zh-CN: 前两层没有变，直接复用。
        - en: The new page needs a new layer.
          zh-CN: 新页面需要新建一层。
    do:
      - run: docker build -t student/site:v1 .
        files:
          - name: sale.html
            text: |
              <h1>Hello from my site</h1>
              <p>Sale</p>
          - name: Dockerfile
            text: |
              FROM busybox:1.36
              COPY start.sh /
              COPY sale.html /www/index.html
              ENTRYPOINT ["sh", "/start.sh"]
              CMD ["/www"]
      - *push
    play: [machine_built, machine_pushed]
    view: *images
    subject: [registry]
    says:
      en: One layer is new, but node-2 keeps its old v1. Give each build a new tag.
      zh-CN: 只有一层是新的，但 node-2 还在用旧的 v1。每次构建都应该换个镜像标签。
    goal:
      - ran: { command: build, output: { matches: 'CACHED \[2/3\] COPY start.*\n => \[3/3\]' } }
      - ran: { command: push, output: { contains: already exists } }
      - traffic: { service: site, page: { contains: Open } }

  - name: { en: The pull policy, zh-CN: 拉取策略 }
    deeper: true
    text:
      en: Two images are now called `v1`. A pod’s **pull policy** decides whether its node asks [the registry](#image-registry) or trusts [its own copy](#image-node-node-2). The default is `IfNotPresent`, or `Always` if the tag is `latest` or missing. We replace the site’s pod.
      zh-CN: 现在 `v1` 对应新旧两个镜像。Pod 的**拉取策略**决定节点是查询[仓库](#image-registry)，还是直接用[本地的镜像](#image-node-node-2)。默认策略是 `IfNotPresent`；镜像标签是 `latest` 或者没写时，默认是 `Always`。我们换掉网站的 Pod 试试。
    keywords: [imagePullPolicy, IfNotPresent, latest, ErrImageNeverPull, 镜像下载策略]
    poll:
      question:
        en: What will a new pod of v1 serve on node-2, by default?
        zh-CN: 默认情况下，node-2 上新建的 v1 Pod 会返回什么？
      options:
        - { en: The old page, zh-CN: 旧页面 }
        - { en: The new page, zh-CN: 新页面 }
        - { en: An error about the tag, zh-CN: 镜像标签冲突的报错 }
      right: 0
      whyNot:
        - en: node-2 already has an image called v1, so by default it does not ask the registry for a newer one.
          zh-CN: node-2 上已经有叫 v1 的镜像，默认就不会再向仓库查询有无更新。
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
      - run: kubectl delete pod site
      - apply: second.yaml
    play: [pull, start]
    view: *images
    subject: [imagesOn:$KNOB(node)]
    lines: 'imagePullPolicy: $KNOB(policy)'
    says:
      en: The node already had a v1, so visitors still get the old page.
      zh-CN: 节点上已经有 v1，所以访客看到的还是旧页面。
    goal:
      traffic: { service: site, page: { contains: Open } }
    measures:
      page: { output: kubectl exec $KNOB(policy.pod) -- cat /www/index.html, match: '<p>(\w+)' }
    results:
      - seen: { page: null }
        says: { en: 'The runtime on $KNOB(node) has no v1 and may not pull it, so nothing starts.', zh-CN: $KNOB(node) 的容器运行时里没有 v1，又不允许拉取，容器无法启动。 }
      - seen: { page: Open }
        says: { en: '$KNOB(node) used its old v1, whose page says $SEEN(page).', zh-CN: $KNOB(node) 用的是本地的旧 v1，页面上写着 $SEEN(page)。 }
      - says: { en: '$KNOB(node) pulled the new v1, whose page says $SEEN(page).', zh-CN: $KNOB(node) 拉取了新的 v1，页面上写着 $SEEN(page)。 }
    turn:
      ask: { en: get the Sale page without the policy Always., zh-CN: 不用 Always 策略，也让访客看到 Sale。 }
      seen: { page: Sale }
      goal:
        objects: { kind: pods, count: 1, where: { 'spec.containers[0].imagePullPolicy': { not: Always } } }
      parts:
        page: { en: 'says Sale, now $SEEN(page)', zh-CN: '显示 Sale，现在是 $SEEN(page)' }
        goal: { en: 'without Always', zh-CN: '不用 Always' }
      solution: { node: node-1 }

  - name: { en: Another command, zh-CN: 更换启动命令 }
    deeper: true
    text:
      en: In [the Dockerfile](#image-dockerfile), **ENTRYPOINT** is the program and **CMD** holds its default arguments, here the folder to serve. A pod can replace them, with `command` and `args`. We start such a pod in place of the site’s, and read [what it prints](#chapter-output).
      zh-CN: 在 [Dockerfile](#image-dockerfile) 里，**ENTRYPOINT** 是要运行的程序，**CMD** 是默认参数，这里指网页所在的目录。Pod 可以用 `command` 和 `args` 覆盖这两项。我们用这样一个 Pod 换掉网站的 Pod，看看[它的输出](#chapter-output)。
    keywords: [ENTRYPOINT, CMD, command, args]
    knobs:
      - { name: command, label: { en: Set command, zh-CN: 设置 command }, switch: { on: { line: 'command: [echo, Closed]', suffix: -with-command, program: instruction:ENTRYPOINT, arguments: instruction:CMD } }, start: 'off' }
      - { name: args, label: { en: Set args, zh-CN: 设置 args }, switch: { on: { line: 'args: [/tmp]', suffix: -with-args, arguments: instruction:CMD } }, start: 'on' }
    do:
      - run: kubectl delete pod pull-if-not-present
      - apply: third.yaml
      - run: kubectl logs third$KNOB(command.suffix)$KNOB(args.suffix)
    view: *images
    output: true
    subject: [$KNOB(command.program), $KNOB(command.arguments), $KNOB(args.arguments), output]
    lines: |
      image: student/site:v1
      $KNOB(command.line)
      $KNOB(args.line)
    says:
      en: args replaced only CMD, so start.sh serves /tmp, which has no page.
      zh-CN: args 只覆盖了 CMD，start.sh 改用 /tmp 目录，那里没有页面。
    goal:
      output: { of: kubectl logs third-with-args, contains: Serving /tmp }
    measures:
      printed: { output: kubectl logs third$KNOB(command.suffix)$KNOB(args.suffix), match: '^(.*)' }
    results:
      - seen: { printed: Serving /tmp }
        says: { en: 'args replaced only CMD, so start.sh printed “$SEEN(printed)”.', zh-CN: args 只覆盖了 CMD，start.sh 打印出“$SEEN(printed)”。 }
      - seen: { printed: Serving /www }
        says: { en: 'The image’s own ENTRYPOINT and CMD printed “$SEEN(printed)”.', zh-CN: 镜像自带的 ENTRYPOINT 和 CMD 打印出“$SEEN(printed)”。 }
      - says: { en: 'command replaced ENTRYPOINT and dropped CMD. echo printed “$SEEN(printed)”.', zh-CN: command 覆盖了 ENTRYPOINT，CMD 也随之失效，echo 打印出“$SEEN(printed)”。 }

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
lesson: site-image
docs: /docs/concepts/containers/images/
