id: no-pods-at-all
revision: 3
title:
  en: A choir without singers
  zh-CN: 没有歌手的合唱团
about:
  en: A Deployment has no pods, not even pending ones. Where is the error reported?
  zh-CN: Deployment 一个 Pod 都没有，连 Pending 的也没有。错误记录在哪里？
cluster:
  nodes: 2
view: apps

files:
  - name: choir.yaml
    text: |
      apiVersion: v1
      kind: ResourceQuota
      metadata:
        name: stage
      spec:
        hard:
          pods: "2"
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: choir
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: choir
        template:
          metadata:
            labels:
              app: choir
          spec:
            serviceAccountName: singer
            containers:
              - name: singer
                image: busybox:1.36
                command: [sh, -c, 'while sleep 5; do echo la; done']

setup:
  - apply: choir.yaml

tasks:
  - ask:
      en: '`choir` should have two pods but has none. Find the event that says why, and remove that obstacle only.'
      zh-CN: '`choir` 应该有两个 Pod，现在却一个都没有。找到说明原因的那条事件，只排除事件指出的障碍。'
    predict:
      - ask:
          en: The Deployment `choir` has no pods, not even pending ones. You are about to look for the event that says why. Which component wrote it?
          zh-CN: Deployment `choir` 一个 Pod 都没有，连 Pending 的也没有。接下来你要去找说明原因的事件。这条事件是哪个组件记录的？
        options:
          - text:
              en: The Deployment controller
              zh-CN: Deployment 控制器
            because:
              en: It creates only ReplicaSets, and that worked. The Deployment’s status repeats the ReplicaSet’s error, but its events report nothing but success.
              zh-CN: 它只创建 ReplicaSet，而这一步成功了。Deployment 的状态只是转述了 ReplicaSet 的错误，其事件里看不到任何失败。
          - text:
              en: The scheduler
              zh-CN: 调度器
            because:
              en: The scheduler sees only pods that are stored. When it finds no node, there is a Pending pod to describe.
              zh-CN: 调度器只看得到已经保存的 Pod。如果是调度器找不到节点，你会看到一个 Pending 的 Pod。
          - text:
              en: The ReplicaSet controller
              zh-CN: ReplicaSet 控制器
            right: true
            because:
              en: An error goes to whoever sent the request, and this controller is the one that asks for pods.
              zh-CN: 请求是谁发的，错误就返回给谁，而请求创建 Pod 的正是这个控制器。
        experiment:
          goal:
            - objects: { kind: events, where: { message: { contains: not found }, involvedObject.kind: ReplicaSet } }
            - objects: { kind: events, where: { message: { contains: not found }, involvedObject.kind: { not: ReplicaSet } }, count: 0 }
    hints:
      - when: { not: &quota { objects: { kind: resourcequota, name: stage, where: { spec.hard.pods: 2 } } } }
        text:
          en: 'The quota was not the obstacle, because it allowed two pods. Bring it back: apply `choir.yaml` with `pods: "2"`.'
          zh-CN: '配额本来就允许两个 Pod，问题不在配额。请恢复配额：应用写着 `pods: "2"` 的 `choir.yaml`。'
      - text:
          en: 'A Deployment creates pods through a ReplicaSet: `$ kubectl describe replicasets -l app=choir`'
          zh-CN: Deployment 通过 ReplicaSet 来创建 Pod：`$ kubectl describe replicasets -l app=choir`
      - text:
          en: 'The pods name a ServiceAccount that does not exist: `$ kubectl create serviceaccount singer`'
          zh-CN: Pod 指定的 ServiceAccount 不存在：`$ kubectl create serviceaccount singer`
    wanted:
      en: Two ready pods of `choir`, with only that one obstacle removed.
      zh-CN: '`choir` 有两个就绪的 Pod，而且只去掉了那一个障碍。'
    goal:
      - *quota
      - objects: { kind: deployment, name: choir, where: { status.readyReplicas: 2 } }
    solution:
      - run: kubectl describe replicasets -l app=choir
      - run: kubectl create serviceaccount singer
    learned:
      en: The API server rejected every pod because the ServiceAccount `singer` did not exist. The ReplicaSet controller gets the error, records an event and retries with increasing back-off.
      zh-CN: API 服务器拒绝了每一个 Pod，因为没有叫 `singer` 的 ServiceAccount。ReplicaSet 控制器收到错误后记录事件，再重试，间隔一次比一次长。

  - ask:
      en: The choir needs a third singer. Scale it to three, find out what keeps the new pod off the stage, and get all three running.
      zh-CN: 合唱团还缺一位歌手。请扩容到三个副本，查明新 Pod 为什么上不了台，让三个 Pod 都运行起来。
    hints:
      - text:
          en: After scaling, look where you found the last error.
          zh-CN: 扩容之后，到上次找到错误的地方再看看。
      - when: { objects: { kind: deployment, name: choir, where: { spec.replicas: 3 } } }
        text:
          en: '`$ kubectl describe quota` shows how many pods the namespace may have.'
          zh-CN: '`$ kubectl describe quota` 会显示这个命名空间最多能有几个 Pod。'
      - text:
          en: In `choir.yaml`, set both `replicas` and the quota’s `pods` to 3, and apply it.
          zh-CN: 在 `choir.yaml` 里把 `replicas` 和配额的 `pods` 都改成 3，然后应用。
    wanted:
      en: Exactly three replicas of `choir`, all ready.
      zh-CN: '`choir` 正好有三个副本，都已就绪。'
    steps:
      - text:
          en: Scale `choir` to three
          zh-CN: 把 `choir` 扩到三个副本
        goal:
          objects: { kind: deployment, name: choir, where: { spec.replicas: 3 } }
      - text:
          en: Get all three pods running
          zh-CN: 让三个 Pod 都运行起来
        entries: [1]
    goal:
      objects: { kind: deployment, name: choir, where: { spec.replicas: 3, status.readyReplicas: 3 } }
    solution:
      - apply: choir.yaml
        replace: [{ from: 'replicas: 2', to: 'replicas: 3' }]
      - apply: choir.yaml
        replace: [{ from: 'pods: "2"', to: 'pods: "3"' }]
    learned:
      en: A ResourceQuota rejects new objects that would exceed it and leaves existing ones alone. After many failures, the controller’s next attempt can be a quarter of an hour away.
      zh-CN: ResourceQuota 只拒绝会超出配额的新对象，不影响已有对象。失败多次之后，控制器可能要过一刻钟才会再试。

debrief:
  en: A pod that the API server rejects never exists, so there is no pod to describe. Read the events of the owner that tried to create it.
  zh-CN: 被 API 服务器拒绝的 Pod 根本不存在，也就无从查看。这时要查看其属主的事件，因为创建请求是属主发出的。
ability:
  en: Find the error when a Deployment has no pods.
  zh-CN: 在 Deployment 一个 Pod 都没有时找到报错。
docs: /docs/concepts/workloads/controllers/deployment/
