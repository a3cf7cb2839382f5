id: check-services
revision: 2
variables:
  NAME: [news, board, diary]
  PORT: [8080, 9000, 3000]
title:
  en: 'Check: a name for a blog'
  zh-CN: 检验：给博客起个名字
about:
  en: Decide a Service’s name, selector and ports.
  zh-CN: 自己定下 Service 的名字、选择算符和端口。
cluster: { behaviorVersion: 12, nodes: 2 }
view: { name: cluster, layers: [labels] }
quiet: true
nodeDetails: []

files:
  - name: blog.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: TODO
      spec:
        selector:
          app: TODO
        ports:
          - port: TODO
            targetPort: TODO

setup:
  - run: kubectl create deployment blog --image=httpd:2.4 --replicas=2
  - run: kubectl create deployment mail --image=gcr.io/google-samples/hello-app:1.0
  - run: kubectl expose deployment mail --port=80 --target-port=8080
  - run: kubectl run visitor --image=curlimages/curl:8.14.1 --command -- sleep infinity

tasks:
  - title: { en: A blog without an address, zh-CN: 博客还没有地址 }
    ask:
      en: The blog’s pods listen on port 80. Replace each `TODO` in `blog.yaml`.
      zh-CN: 博客的 Pod 监听 80 端口。请填好 `blog.yaml` 里的所有 `TODO`。
    wanted:
      en: Other pods reach the blog at `http://$NAME:$PORT`.
      zh-CN: 别的 Pod 能通过 `http://$NAME:$PORT` 访问博客。
    goal:
      - objects: { kind: service, name: $NAME }
      - connects: { from: run=visitor, to: $NAME, port: $PORT, reaches: app=blog }
    hints:
      - text:
          en: The name in an address is the name of a Service. Its selector needs the label that the blog’s pods have in the view.
          zh-CN: 地址里的名字就是 Service 的名字。选择算符要写博客 Pod 的标签，可以在视图里查看。
      - text:
          en: 'Write `name: $NAME`, `app: blog`, `port: $PORT` and `targetPort: 80`.'
          zh-CN: '写上 `name: $NAME`、`app: blog`、`port: $PORT` 和 `targetPort: 80`。'
    solution:
      apply: blog.yaml
      text: &service |
        apiVersion: v1
        kind: Service
        metadata:
          name: $NAME
        spec:
          selector:
            app: blog
          ports:
            - port: $PORT
              targetPort: 80
    alternatives:
      - run: kubectl expose deployment blog --name=$NAME --port=$PORT --target-port=80
    nearMisses:
      - actions: { apply: blog.yaml, text: *service, replace: [{ from: 'targetPort: 80', to: 'targetPort: 8080' }] }
      - actions: { apply: blog.yaml, text: *service, replace: [{ from: 'app: blog', to: 'app: $NAME' }] }

debrief:
  en: Callers know only the name and `port`. The selector and `targetPort` lead to the program.
  zh-CN: 调用方只需要知道名字和 `port`。选择算符和 `targetPort` 负责找到程序。
ability:
  en: Write a Service.
  zh-CN: 写出一个 Service。
docs: /docs/concepts/services-networking/service/
