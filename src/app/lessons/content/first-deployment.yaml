id: first-deployment
title:
  en: From a file to running pods
  zh-CN: 从 YAML 文件到运行中的 Pod
about:
  en: Who does what when you apply a Deployment.
  zh-CN: 应用一个 Deployment 之后，各组件分别做了什么。
cluster:
  nodes: 3
view: flow

files:
  - name: servers.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi

tasks:
  - ask:
      en: '`servers.yaml` in the editor asks for three web servers. Apply it, and follow the steps until all three are running.'
      zh-CN: 编辑器里的 `servers.yaml` 要求运行三个 Web 服务器。应用该文件，逐步观察，直到三个服务器都运行起来。
    hint:
      en: The Apply button is below the editor; Ctrl+Enter does the same. “Skip to result” goes straight to the end.
      zh-CN: “应用”按钮在编辑器下方，也可以按 Ctrl+Enter。点“跳到结果”可以直接看到结果。
    wanted:
      en: A Deployment `web` with exactly three ready pods.
      zh-CN: 名为 `web` 的 Deployment 正好有三个就绪的 Pod。
    goal:
      objects:
        kind: deployment
        name: web
        where:
          status.readyReplicas: 3
    solution:
      apply: servers.yaml
    learned:
      en: You sent one object. The Deployment controller created a ReplicaSet for it, and the ReplicaSet controller created three pods. Only the API server ever talks to the cluster’s database, etcd.
      zh-CN: 你只提交了一个对象。Deployment 控制器为它创建了 ReplicaSet，ReplicaSet 控制器又创建了三个 Pod。能读写集群数据库 etcd 的始终只有 API 服务器。

  - ask:
      en: A new pod has no node yet. Which component assigns one?
      zh-CN: 新建的 Pod 还没有节点。由哪个组件来分配节点？
    options:
      - text:
          en: The Deployment controller
          zh-CN: Deployment 控制器
        because:
          en: It only manages ReplicaSets, and never looks at nodes.
          zh-CN: 它只管 ReplicaSet，不关心节点。
      - text:
          en: The scheduler
          zh-CN: 调度器
        right: true
        because:
          en: It watches for pods without a node, picks a node for each and binds the pod to it. That node’s kubelet then starts the pod.
          zh-CN: 它监视还没有节点的 Pod，逐一选好节点并完成绑定；启动 Pod 则由那个节点的 kubelet 负责。
      - text:
          en: The kubelet with the most room
          zh-CN: 最空闲的 kubelet
        because:
          en: A kubelet runs the pods that are bound to its node. It never chooses them.
          zh-CN: kubelet 只接手绑定到本节点的 Pod，不会自己挑选 Pod。
    experiment:
      actions:
        - fault: { type: componentStop, component: kube-scheduler }
        - run: kubectl scale deployment web --replicas=4
      goal:
        - objects: { kind: pods, where: { spec.nodeName: { exists: false } }, count: 1 }
        - objects: { kind: events, where: { reason: Scheduled, reportingComponent: default-scheduler }, count: 3 }

  - ask:
      en: Now go one step back in time, with the button to the left of Play, or the ← key.
      zh-CN: 现在后退一步，回到过去：点击播放按钮左边的后退按钮，或按 ← 键。
    look: past
    learned:
      en: You can go back to any moment, and what came after it is kept. “Next” takes you back to the present.
      zh-CN: 你可以回到任何时刻，之后发生的事也会保留。点“继续”就回到最新时刻。

  - ask:
      en: 'Scale to five, which means to ask for five pods. One way is to set `replicas: 5` in line 6 of `servers.yaml`, and apply it again.'
      zh-CN: '把 Pod 增加到五个，这叫扩容。一种办法是在 `servers.yaml` 第 6 行写上 `replicas: 5`，再应用一次。'
    hint:
      en: 'In the terminal it is one line: `kubectl scale deployment web --replicas=5`'
      zh-CN: 在终端里只要一行：`kubectl scale deployment web --replicas=5`
    wanted:
      en: Exactly five ready pods of the Deployment `web`.
      zh-CN: Deployment `web` 正好有五个就绪的 Pod。
    goal:
      objects:
        kind: deployment
        name: web
        where:
          status.readyReplicas: 5
    solution:
      apply: servers.yaml
      replace:
        - from: 'replicas: 3'
          to: 'replicas: 5'
    learned:
      en: You never said “start two more”. You declared the desired state, and the controllers made up the difference. All of Kubernetes works this way.
      zh-CN: 你从没说过“再启动两个”，只声明了期望状态，差额由控制器补上。整个 Kubernetes 都是这样工作的。

debrief:
  en: You store the desired state through the API server, and controllers create the pods for it. The scheduler gives each pod a node, and that node’s kubelet starts it.
  zh-CN: 你通过 API 服务器保存期望状态，控制器据此创建 Pod。调度器为每个 Pod 选定节点，再由那个节点的 kubelet 负责启动。
ability:
  en: Apply a Deployment, and say which component does what with it.
  zh-CN: 应用 Deployment，并说出各个组件分别做了什么。
docs: /docs/concepts/overview/components/
