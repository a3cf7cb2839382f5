same: id view quiet nodeDetails docs
variables:
  COUNT:
    - 2
    - 3
    - 4
  OTHER:
    - blog
    - wiki
    - shop
title:
  en: "Check: a site that comes back"
  zh-CN: 检验：让网站自己恢复
about:
  en: Make sure that a lost pod of your site is replaced.
  zh-CN: 确保网站的 Pod 丢了以后有新的补上。
cluster:
  behaviorVersion: 11
  nodes: 2
files:
  - name: site.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: site
        labels:
          app: site
      spec:
        containers:
          - name: site
            image: hashicorp/http-echo:1.0
            env:
              - name: ECHO_TEXT
                value: Hello from my site
  - name: $OTHER.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $OTHER
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: $OTHER
        template:
          metadata:
            labels:
              app: $OTHER
          spec:
            containers:
              - name: $OTHER
                image: nginx:1.27
setup:
  - apply: site.yaml
  - run: kubectl create service nodeport site --tcp=80:5678 --node-port=30080
  - apply: $OTHER.yaml
tasks:
  - ask:
      en: If the pod of `$OTHER` is lost, a new one comes. Your site in `site.yaml` would stay down. Run the site as $COUNT pods that are replaced when they are lost.
      zh-CN: "`$OTHER` 的 Pod 丢了，会有新的补上；`site.yaml` 里你的网站却不会恢复。请让网站以 $COUNT 个 Pod 运行，而且丢了就有新的补上。"
    checklist:
      - text:
          en: "At least $COUNT pods with the label `app: site` run your site"
          zh-CN: "至少有 $COUNT 个带 `app: site` 标签的 Pod 在运行网站"
        goal:
          - objects:
              kind: pods
              selector: app=site
              where:
                status.conditions[type=Ready].status: "True"
              count:
                min: $COUNT
          - objects:
              kind: pods
              selector: app=site
              where:
                spec.containers[*].image:
                  contains: http-echo
              every: true
        unmet:
          - null
          - en: One of them does not run your site’s image, `hashicorp/http-echo:1.0`.
            zh-CN: 其中有 Pod 运行的不是网站的镜像 `hashicorp/http-echo:1.0`。
      - text:
          en: If all are deleted, $COUNT new ones come
          zh-CN: 把它们全部删除后，会补上 $COUNT 个新的
        after:
          - kubectl delete pods -l app=site
        goal:
          objects:
            kind: pods
            selector: app=site
            where:
              status.conditions[type=Ready].status: "True"
            count: $COUNT
        unmet:
          - en: The test deleted your site’s pods. The number that came back was not $COUNT.
            zh-CN: 测试删除了网站的所有 Pod，补上的数量不是 $COUNT 个。
    hints:
      - text:
          en: Compare the two files. Nothing replaces a pod that was created by itself.
          zh-CN: 比较一下两个文件。单独创建的 Pod 丢了，没有谁会来补。
      - text:
          en: Your site needs a Deployment. Copy the text of `$OTHER.yaml` into `site.yaml`, and replace each `$OTHER` with `site`.
          zh-CN: 网站需要一个 Deployment。把 `$OTHER.yaml` 的内容复制到 `site.yaml`，再把每个 `$OTHER` 都换成 `site`。
      - text:
          en: "Give that Deployment `replicas: $COUNT` and your site’s container, with `image: hashicorp/http-echo:1.0`. Then click **Apply**."
          zh-CN: "给这个 Deployment 写上 `replicas: $COUNT`，容器换成网站的，镜像是 `hashicorp/http-echo:1.0`。然后点击**应用**。"
    solution:
      apply: site.yaml
      text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: site
        spec:
          replicas: $COUNT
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
                  image: hashicorp/http-echo:1.0
                  env:
                    - name: ECHO_TEXT
                      value: Hello from my site
    alternatives:
      - run: kubectl create deployment site --image=hashicorp/http-echo:1.0 --replicas=$COUNT
    nearMisses:
      - actions:
          apply: site.yaml
        fails: 1
      - actions:
          run: kubectl run second --image=hashicorp/http-echo:1.0 --labels=app=site
debrief:
  en: A pod comes back only if something counts the pods. A Deployment has a ReplicaSet that does so.
  zh-CN: 只有当有谁在清点 Pod 时，丢了的 Pod 才会补上。Deployment 的 ReplicaSet 做的就是这件事。
ability:
  en: Run a program so that its lost pods are replaced.
  zh-CN: 让程序的 Pod 丢失后能自动补上。
