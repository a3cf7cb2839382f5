id: check-self-healing
revision: 2
variables:
  COUNT: [2, 3, 4]
  APP: [forum, wiki, blog]
title:
  en: 'Check: pods that come back'
  zh-CN: 检验：让 Pod 自动恢复
about:
  en: Make sure that lost pods are replaced.
  zh-CN: 确保 Pod 丢了以后有新的补上。
cluster: { behaviorVersion: 12, nodes: 2 }
view: cluster
quiet: true
nodeDetails: []

files:
  - name: $APP.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: $APP
        labels:
          app: $APP
      spec:
        containers:
          - name: $APP
            image: httpd:2.4
  - name: mail.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: mail
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: mail
        template:
          metadata:
            labels:
              app: mail
          spec:
            containers:
              - name: mail
                image: nginx:1.27

setup:
  - apply: mail.yaml

tasks:
  - title: { en: Lost again last night, zh-CN: 昨晚又没了 }
    ask:
      en: The pod from `$APP.yaml` was lost for good. Rewrite that file like `mail.yaml`, whose pod always comes back.
      zh-CN: 用 `$APP.yaml` 启动的 Pod 丢了，再也没回来。`mail` 却总能恢复，请参照 `mail.yaml` 改写前一个文件。
    checklist:
      - text:
          en: '$COUNT pods labelled `app: $APP` run `httpd:2.4`'
          zh-CN: '$COUNT 个带 `app: $APP` 标签的 Pod 运行着 `httpd:2.4`'
        goal:
          - objects: { kind: pods, selector: app=$APP, where: { 'status.conditions[type=Ready].status': 'True' }, count: { min: $COUNT } }
          - objects: { kind: pods, selector: app=$APP, where: { 'spec.containers[*].image': { contains: httpd } }, every: true }
        unmet:
          - null
          - en: One of them does not run the image `httpd:2.4`.
            zh-CN: 其中有 Pod 运行的不是镜像 `httpd:2.4`。
      - text:
          en: If all are deleted, $COUNT new ones come
          zh-CN: 全部删除后，会补上 $COUNT 个新的
        after: [kubectl delete pods -l app=$APP]
        goal:
          objects: { kind: pods, selector: app=$APP, where: { 'status.conditions[type=Ready].status': 'True' }, count: $COUNT }
        unmet:
          - en: The test deleted the pods. The number that came back was not $COUNT.
            zh-CN: 测试删除了所有 Pod，补上的数量不是 $COUNT 个。
    hints:
      - text:
          en: Compare the two files. Nothing replaces a pod that was created by itself.
          zh-CN: 比较一下两个文件。单独创建的 Pod 丢了，不会自动补上。
      - text:
          en: 'Copy the text of `mail.yaml` into `$APP.yaml`, and replace each `mail` with `$APP`. Write `replicas: $COUNT` and `image: httpd:2.4`.'
          zh-CN: '把 `mail.yaml` 的内容复制到 `$APP.yaml`，每个 `mail` 都换成 `$APP`，再写上 `replicas: $COUNT` 和 `image: httpd:2.4`。'
    solution:
      apply: $APP.yaml
      text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: $APP
        spec:
          replicas: $COUNT
          selector:
            matchLabels:
              app: $APP
          template:
            metadata:
              labels:
                app: $APP
            spec:
              containers:
                - name: $APP
                  image: httpd:2.4
    alternatives:
      - run: kubectl create deployment $APP --image=httpd:2.4 --replicas=$COUNT
    nearMisses:
      - actions: { apply: $APP.yaml }
        fails: 1
      - actions: [{ apply: $APP.yaml }, { run: 'kubectl run second --image=httpd:2.4 --labels=app=$APP' }]

debrief:
  en: A pod comes back only if something counts. A Deployment’s ReplicaSet does.
  zh-CN: 有控制器清点数量，丢了的 Pod 才会补上。Deployment 的 ReplicaSet 就负责这件事。
ability:
  en: Write a Deployment.
  zh-CN: 写出一个 Deployment。
docs: /docs/concepts/architecture/self-healing/
