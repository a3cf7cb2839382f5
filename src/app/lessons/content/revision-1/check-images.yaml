same: id variables about view quiet nodeDetails ability docs
title:
  en: "Check: your site’s own image"
  zh-CN: 检验：网站自己的镜像
cluster:
  nodes: 2
files:
  - name: site.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: site
        template:
          metadata:
            labels:
              app: site
          spec:
            containers:
              - name: site
                image: student/site:$TAG
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        type: NodePort
        selector:
          app: site
        ports:
          - port: 80
            targetPort: 5678
            nodePort: 30080
  - name: Dockerfile
    text: |
      FROM hashicorp/http-echo:1.0
      COPY about.txt /about.txt
  - name: about.txt
    text: |
      This is my own image.
setup:
  - run: docker build -t student/site:v1 .
  - run: docker push student/site:v1
  - run: docker rmi student/site:v1
  - apply: site.yaml
tasks:
  - ask:
      en: Your site asks for a new version of its own image, which does not exist yet. The Dockerfile for it is ready. Get the pods to run with the image that `site.yaml` names.
      zh-CN: 你的网站要用自己镜像的一个新版本，可这个版本还不存在。Dockerfile 已经写好了。请让 Pod 用 `site.yaml` 里写的那个镜像运行起来。
    wanted:
      en: Two ready pods of `site`, with the image `student/site:$TAG`.
      zh-CN: "`site` 有两个就绪的 Pod，镜像是 `student/site:$TAG`。"
    steps:
      - text:
          en: The image exists
          zh-CN: 镜像已经做好
        goal:
          output:
            of: docker image inspect student/site:$TAG
            exitCode: 0
      - text:
          en: The nodes run it
          zh-CN: 节点运行了它
        entries:
          - 1
          - 2
    goal:
      - objects:
          kind: deployment
          name: site
          where:
            spec.template.spec.containers[0].image:
              matches: student/site:$TAG$
      - objects:
          kind: pods
          selector: app=site
          where:
            status.conditions[type=Ready].status: "True"
          count:
            min: 2
          every: true
    hints:
      - text:
          en: An image is built first. The nodes can pull it only after it has been pushed, under exactly the name that the pods ask for.
          zh-CN: 镜像要先构建，再推送，节点才能拉取。它的名字必须和 Pod 要求的完全一致。
      - text:
          en: "Build it, with the dot at the end: `$ docker build -t student/site:$TAG .`"
          zh-CN: 先构建，别漏了末尾的点：`$ docker build -t student/site:$TAG .`
      - text:
          en: Upload it with `$ docker push student/site:$TAG`
          zh-CN: 用 `$ docker push student/site:$TAG` 上传镜像。
    solution:
      - run: docker build -t student/site:$TAG .
      - run: docker push student/site:$TAG
    nearMisses:
      - actions:
          - run: docker build -t student/site:$TAG .
      - actions:
          - run: docker build -t student/site .
          - run: docker push student/site
debrief:
  en: Building makes an image on one machine. The nodes get it only after you push it, and they ask for it by its full name.
  zh-CN: 构建只是在一台机器上做出镜像。推送之后节点才拿得到，而且它们是按完整的名字来找的。
