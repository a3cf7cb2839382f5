id: a-node-dies
revision: 3
title:
  en: A node dies
  zh-CN: 节点宕机
about:
  en: How the cluster notices, and why it takes its time.
  zh-CN: 集群如何察觉，又为什么不着急。
cluster:
  nodes: 3
view: cluster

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

tasks:
  - ask:
      en: 'A pod runs on every node. Power off node-2: “Faults”, then “Power off a node”. Wait until the cluster notices.'
      zh-CN: 每个节点上都有一个 Pod。给 node-2 断电：“故障”→“给节点断电”。等待集群察觉。
    hints:
      - when:
          - fault: { type: kubeletStop, node: node-2 }
          - not: { fault: { type: nodeStop, node: node-2 } }
        text:
          en: Stopping the kubelet leaves the machine and its containers running. Choose “Power off a node”.
          zh-CN: 停止 kubelet 之后，机器和上面的容器仍在运行。请选择“给节点断电”。
    wanted:
      en: node-2 powered off, until the cluster has noticed.
      zh-CN: node-2 保持断电，直到集群察觉。
    goal:
      - fault: { type: nodeStop, node: node-2 }
      - objects: { kind: node, name: node-2, where: { 'status.conditions[type=Ready].status': Unknown } }
    solution:
      fault: { type: nodeStop, node: node-2 }
    nearMisses:
      - actions: { fault: { type: kubeletStop, node: node-2 } }
    learned:
      en: A dead node cannot report its own failure. Its kubelet just stopped renewing its Lease, and 50 seconds after the last renewal the node lifecycle controller set Ready to Unknown.
      zh-CN: 宕机的节点没法报告自己宕机了。它的 kubelet 只是不再续约 Lease；距上次续约 50 秒后，节点生命周期控制器把 Ready 改成了 Unknown。

  - ask:
      en: '`kubectl get pods` still says Running for the pod on node-2. Why?'
      zh-CN: '`kubectl get pods` 仍然显示 node-2 上的 Pod 是 Running。为什么？'
    options:
      - text:
          en: It really is still running
          zh-CN: 它确实还在运行
        because:
          en: It could be, if only the network had failed. The cluster cannot tell.
          zh-CN: 如果只是断网，倒有可能。集群分不清这两种情况。
      - text:
          en: Its kubelet cannot update it
          zh-CN: 它的 kubelet 无法更新状态
        right: true
        because:
          en: A pod’s phase is whatever its kubelet last reported. The controller only marked the pod as not ready, so that Services stop sending it traffic. The READY column counts containers, and does not show that.
          zh-CN: Pod 的阶段是 kubelet 最后一次上报的。控制器只是把 Pod 标为未就绪，这样 Service 就不会再把请求发过去。READY 列统计的是容器，看不出这一点。
      - text:
          en: It was restarted on another node
          zh-CN: 它已经在别的节点上重启了
        because:
          en: A pod never changes its node. A replacement would be a new pod, with a new name.
          zh-CN: Pod 从不换节点。补建的是一个新 Pod，名字也不一样。
    experiment:
      actions:
        - run: kubectl get pods --field-selector spec.nodeName=node-2
        - fault: { type: nodeStart, node: node-2 }
        - run: sleep 30
      goal:
        - ran: { command: get pods, output: { matches: 'Running +0 ' } }
        - objects: { kind: pods, where: { spec.nodeName: node-2, 'status.containerStatuses[0].lastState.terminated': { exists: true } } }

  - ask:
      en: The pod on node-2 no longer serves, yet nothing replaces it. Leave the node off, wait, and watch the lanes below the machines.
      zh-CN: node-2 上的 Pod 已经不能提供服务，集群却没有补建新 Pod。让节点保持断电，等一等，留意机器下方的时间线。
    hints:
      - when:
          - objects: { kind: node, name: node-2, where: { 'status.conditions[type=Ready].status': 'True' } }
          - objects: { kind: pods, where: { spec.nodeName: node-2 } }
        text:
          en: node-2 is back, so its pod will not be evicted. Power it off again, and wait.
          zh-CN: node-2 已经恢复，上面的 Pod 就不会被驱逐了。请再次给该节点断电，然后等待。
    wanted:
      en: Three ready pods of `web` on the other nodes.
      zh-CN: '`web` 在其他节点上有三个就绪的 Pod。'
    goal:
      - objects: { kind: deployment, name: web, where: { status.readyReplicas: 3 } }
      - objects: { kind: pods, where: { spec.nodeName: node-2, metadata.deletionTimestamp: { exists: false } }, count: 0 }
    nearMisses:
      - actions: { fault: { type: nodeStart, node: node-2 } }
    learned:
      en: By default, pods tolerate an unreachable node for 300 seconds, in case it comes back. Then the pod is evicted, and the ReplicaSet creates a replacement.
      zh-CN: Pod 默认容忍节点失联 300 秒，因为节点也许还会回来。时间一到，Pod 被驱逐，ReplicaSet 随即补建一个。

  - ask:
      en: 'Power on node-2 again. Once it is Ready, how many pods of `web` run on it? Enter the number.'
      zh-CN: 重新给 node-2 通电。等它变为 Ready 之后，上面运行着几个 `web` 的 Pod？请填入数字。
    predict:
      - ask:
          en: All three pods of `web` now run on the other nodes. You are about to power on node-2 again. What will run on it a few minutes later?
          zh-CN: 现在 `web` 的三个 Pod 都在其他节点上运行。接下来你要重新给 node-2 通电。几分钟后，该节点上会运行什么？
        options:
          - text:
              en: No pod of `web`
              zh-CN: 没有 `web` 的 Pod
            right: true
            because:
              en: The ReplicaSet counts three pods, and does not care where they run.
              zh-CN: ReplicaSet 只要求凑够三个 Pod，并不关心它们在哪里。
          - text:
              en: Its old pod, restarted
              zh-CN: 原来那个 Pod，重新启动
            because:
              en: That happens if the node is back before the eviction. This pod is already marked for deletion, so the kubelet only cleans up.
              zh-CN: 只有节点在驱逐前恢复，才会这样。这个 Pod 已被标记删除，kubelet 只会把它清理掉。
          - text:
              en: A pod moved from the fuller node
              zh-CN: 从较满的节点搬来的一个 Pod
            because:
              en: Nothing in Kubernetes evens out running pods. You would have to replace them, for example with a rollout.
              zh-CN: Kubernetes 不会自动均衡正在运行的 Pod。想要均衡就得重建它们，比如触发一次滚动更新。
        experiment:
          actions:
            - fault: { type: nodeStart, node: node-2 }
            - run: sleep 170
          goal:
            - objects: { kind: node, name: node-2, where: { 'status.conditions[type=Ready].status': 'True' } }
            - objects: { kind: pods, where: { spec.nodeName: node-2 }, count: 0 }
    hints:
      - when: { answer: { is: [1, 2, 3] } }
        text:
          en: Count only the pods that run on node-2 now. Its old pod was marked for deletion.
          zh-CN: 只统计目前在 node-2 上运行的 Pod。原来的 Pod 已被标记为删除。
      - text:
          en: “Faults”, then “Power on a node”.
          zh-CN: “故障”→“给节点通电”。
      - text:
          en: Count them in the view, or type `$ kubectl get pods -o wide`
          zh-CN: 在视图中数一数，或者输入 `$ kubectl get pods -o wide`
    wanted:
      en: node-2 Ready, and in the answer box the number of web pods on it.
      zh-CN: node-2 恢复 Ready 后，在答案框里填入该节点上 web 的 Pod 数。
    steps:
      - text:
          en: Power on node-2
          zh-CN: 给 node-2 通电
        entries: [1]
      - text:
          en: Enter the number of pods
          zh-CN: 填入 Pod 的个数
        entries: [2]
    goal:
      - objects: { kind: node, name: node-2, where: { 'status.conditions[type=Ready].status': 'True' } }
      - answer: { is: [0, none, zero, 零, 0个, 0 个] }
    solution:
      fault: { type: nodeStart, node: node-2 }
    learned:
      en: The scheduler places new pods but never moves running ones. node-2 stays empty until a new pod is scheduled there.
      zh-CN: 调度器只安排新 Pod，从不搬动正在运行的。node-2 会一直空着，直到又有新 Pod 需要节点。

debrief:
  en: The cluster notices a dead node after about 50 seconds, and replaces its pods five minutes later. They do not move back when the node returns.
  zh-CN: 节点宕机约 50 秒后集群才会察觉，再过五分钟才替换该节点上的 Pod。节点恢复后，这些 Pod 不会搬回去。
ability:
  en: Say what happens to the pods of a failed node, and when.
  zh-CN: 说出节点故障后，上面的 Pod 何时会有什么变化。
docs: /docs/concepts/architecture/nodes/
