id: check-images
revision: 2
variables:
  TAG: [v2, v3, v5]
title:
  en: 'Check: a missing image'
  zh-CN: 检验：缺少的镜像
about:
  en: Get an image from a Dockerfile to the nodes that wait for it.
  zh-CN: 用 Dockerfile 构建镜像，让等待中的节点用上它。
cluster: { behaviorVersion: 12, nodes: 2 }
view: cluster
quiet: true
nodeDetails: []

files:
  - name: quiz.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: quiz
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: quiz
        template:
          metadata:
            labels:
              app: quiz
          spec:
            containers:
              - name: quiz
                image: student/quiz:$TAG
  - name: Dockerfile
    text: |
      FROM hashicorp/http-echo:1.0
      COPY about.txt /about.txt
  - name: about.txt
    text: |
      Ten questions a day.

setup:
  # The registry knows the repository, and so knows that the new tag is missing.
  - run: docker build -t student/quiz:v1 .
  - run: docker push student/quiz:v1
  - run: docker rmi student/quiz:v1
  - apply: quiz.yaml

tasks:
  - ask:
      en: The pods of a quiz wait for an image that does not exist yet. Its Dockerfile is ready. Get them to run, and leave `quiz.yaml` as it is.
      zh-CN: 问答游戏的 Pod 要用的镜像还不存在，Dockerfile 已经写好了。请让这些 Pod 运行起来，不要改 `quiz.yaml`。
    wanted:
      en: Two ready pods of `quiz`, with the image `student/quiz:$TAG`.
      zh-CN: '`quiz` 有两个就绪的 Pod，镜像是 `student/quiz:$TAG`。'
    steps:
      - text:
          en: The image exists
          zh-CN: 镜像已构建
        goal:
          output: { of: 'docker image inspect student/quiz:$TAG', exitCode: 0 }
      - text:
          en: The nodes run it
          zh-CN: 镜像已运行
        entries: [1, 2]
    goal:
      - objects: { kind: deployment, name: quiz, where: { 'spec.template.spec.containers[0].image': { matches: 'student/quiz:$TAG$' } } }
      - objects: { kind: pods, selector: app=quiz, where: { 'status.conditions[type=Ready].status': 'True' }, count: { min: 2 }, every: true }
    hints:
      - text:
          en: An image is built first. The nodes can pull it only after it has been pushed, under exactly the name that the pods ask for.
          zh-CN: 镜像要先构建，再推送，节点才能拉取。镜像名必须和 Pod 要求的完全一致。
      - text:
          en: 'Build it, with the dot at the end: `$ docker build -t student/quiz:$TAG .`'
          zh-CN: 先构建，别漏了末尾的点：`$ docker build -t student/quiz:$TAG .`
      - text:
          en: Upload it with `$ docker push student/quiz:$TAG`
          zh-CN: 用 `$ docker push student/quiz:$TAG` 上传镜像。
    solution:
      - &build { run: 'docker build -t student/quiz:$TAG .' }
      - run: docker push student/quiz:$TAG
    nearMisses:
      - actions: [*build]
      - actions: [{ run: 'docker build -t student/quiz .' }, { run: docker push student/quiz }]

debrief:
  en: Nodes get an image only after a push. They ask for it by its full name.
  zh-CN: 推送之后节点才拿得到镜像。节点按完整的名称查找镜像。
ability:
  en: Build and push the image that a pod asks for.
  zh-CN: 构建并推送 Pod 所要求的镜像。
docs: /docs/concepts/containers/images/
