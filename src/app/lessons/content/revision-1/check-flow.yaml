same: id view quiet nodeDetails docs
variables:
  COUNT:
    - 5
    - 3
    - 6
title:
  en: "Check: more of your site"
  zh-CN: 检验：让网站多跑几份
about:
  en: Have the cluster keep more pods of your site running.
  zh-CN: 让集群为你的网站保持更多的 Pod。
cluster:
  behaviorVersion: 11
  nodes: 3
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
                image: hashicorp/http-echo:1.0
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
setup:
  - apply: site.yaml
tasks:
  - ask:
      en: Your site runs in two pods, and more visitors are coming. Have the cluster keep exactly $COUNT pods of it running, even if one is deleted later.
      zh-CN: 你的网站现在有两个 Pod，而访客越来越多。让集群为它保持正好 $COUNT 个 Pod，即使以后有 Pod 被删除也不会少。
    wanted:
      en: The Deployment `site` with exactly $COUNT running pods.
      zh-CN: Deployment `site` 正好有 $COUNT 个运行中的 Pod。
    goal:
      - objects:
          kind: deployment
          name: site
          where:
            spec.replicas: $COUNT
      - objects:
          kind: pods
          selector: app=site
          where:
            status.conditions[type=Ready].status: "True"
          count: $COUNT
          every: true
    hints:
      - text:
          en: Do not start the pods yourself. Tell the Deployment how many you want.
          zh-CN: 不用自己去启动 Pod。告诉 Deployment 你想要几个就行。
      - text:
          en: "In `site.yaml`, write `replicas: $COUNT`, and click **Apply**."
          zh-CN: "在 `site.yaml` 里写上 `replicas: $COUNT`，再点击**应用**。"
    solution:
      apply: site.yaml
      replace:
        - from: "replicas: 2"
          to: "replicas: $COUNT"
    alternatives:
      - run: kubectl scale deployment site --replicas=$COUNT
    nearMisses:
      - actions:
          apply: site.yaml
debrief:
  en: You changed one number. A controller created the pods, the scheduler picked their nodes, and the kubelets started them.
  zh-CN: 你只改了一个数字。控制器创建了 Pod，调度器为它们选好节点，kubelet 再把它们启动起来。
ability:
  en: Change how many pods a Deployment keeps running.
  zh-CN: 调整 Deployment 保持运行的 Pod 数量。
