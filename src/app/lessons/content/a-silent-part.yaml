id: a-silent-part
revision: 2
title:
  en: A silent control plane component
  zh-CN: 失联的控制平面组件
about:
  en: Work out which component has failed from what no longer happens.
  zh-CN: 根据哪些事情没有发生，推断是哪个组件出了问题。
cluster:
  nodes: 3
# The Flow view marks the cut link, so it opens only after the prediction.
view: apps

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

setup:
  - apply: servers.yaml
  - fault: { type: link, a: kube-apiserver, b: kube-scheduler, cut: true, factor: 1, extraUs: 0 }

tasks:
  - ask:
      en: 'Something is wrong with this cluster, but users notice nothing: the three web servers still respond. Scale `web` to five, and see how far the change gets.'
      zh-CN: 这个集群出了问题，用户却毫无察觉：三个 Web 服务器照常响应。把 `web` 扩容到五个，看看扩容能进行到哪一步。
    predict:
      - before: noScheduler
        ask:
          en: The two new pods are stored. They will stay Pending, with no node and not a single event. Which component has gone silent?
          zh-CN: 两个新 Pod 已经保存。它们会一直 Pending，没有分到节点，连一条事件也没有。是哪个组件没了动静？
        options:
          - text:
              en: The controller manager
              zh-CN: 控制器管理器
            because:
              en: 'It has done its part: the pods are there. Without it, the Deployment would say five and no pod would be created.'
              zh-CN: 它的工作已完成：Pod 都已创建。如果是它停了，Deployment 的副本数会是五，却不会有新 Pod。
          - text:
              en: The scheduler
              zh-CN: 调度器
            right: true
            because:
              en: It either finds a node or records a FailedScheduling event. If neither happens, it has not seen the pods.
              zh-CN: 调度器要么选出节点，要么写下 FailedScheduling 事件。两样都没有，说明它没有看到这些 Pod。
          - text:
              en: The kubelet on node-1
              zh-CN: node-1 的 kubelet
            because:
              en: Kubelets do not fetch waiting pods. Each runs only those that are bound to its node, and these are bound to none.
              zh-CN: kubelet 不会主动认领等待中的 Pod。它只运行绑定到本节点的 Pod，而这两个还没有绑定。
        experiment:
          actions:
            - &scale { run: kubectl scale deployment web --replicas=5 }
            - run: kubectl get pods
            - &restore { fault: { type: linkRestore, a: kube-apiserver, b: kube-scheduler } }
            - run: sleep 60
          goal:
            - ran: { command: get pods, output: { contains: Pending } }
            - objects: { kind: events, where: { reason: Scheduled, reportingComponent: default-scheduler }, count: 5 }
            - objects: { kind: events, where: { reason: FailedScheduling }, count: 0 }
    hints:
      - text:
          en: Type `$ kubectl scale deployment web --replicas=5`
          zh-CN: 输入 `$ kubectl scale deployment web --replicas=5`
    wanted:
      en: Five replicas of `web`, before anything is repaired.
      zh-CN: 先不做任何修复，把 `web` 的副本数改成五。
    clues:
      objects: { kind: deployment, name: web, where: { spec.replicas: 5 } }
    goal:
      objects: { kind: deployment, name: web, where: { status.replicas: 5, status.readyReplicas: 3 } }
    solution: *scale
    learned:
      en: Five pods exist, so the API server, etcd and the controllers are working. The first step that leaves no trace points to the fault.
      zh-CN: 五个 Pod 都已创建，说明 API 服务器、etcd 和控制器都正常。流程从哪一步起没了动静，故障就在哪一步。

  - ask:
      en: The scheduler still runs, but cannot reach the API server. Repair that, and wait until all five pods are ready.
      zh-CN: 调度器其实还在运行，只是连不上 API 服务器。请恢复连接，等五个 Pod 全部就绪。
    view: flow
    hints:
      - text:
          en: “Faults”, then “Restore a link”.
          zh-CN: “故障”→“恢复连接”。
    wanted:
      en: Five ready pods of `web`.
      zh-CN: '`web` 有五个就绪的 Pod。'
    goal:
      objects: { kind: deployment, name: web, where: { status.readyReplicas: 5 } }
    solution: *restore
    learned:
      en: Nothing had to be redone. Each component compares the current state with the desired state, so it can always pick up where it left off.
      zh-CN: 什么都不用重做。每个组件都在比较当前状态与期望状态，所以随时能接着往下做。

debrief:
  en: A component that has failed reports nothing, and running pods do not miss it. Make a change, and look for the first step that does not happen.
  zh-CN: 出了故障的组件不会发出任何报告，运行中的 Pod 也不受影响。做一次变更，看看流程停在了哪一步。
ability:
  en: Find a failed component from the step that does not happen.
  zh-CN: 根据流程停在哪一步，找出故障的组件。
docs: /docs/tasks/debug/debug-cluster/
