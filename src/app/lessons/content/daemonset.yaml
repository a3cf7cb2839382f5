id: daemonset
revision: 3
title:
  en: 'DaemonSet: an agent for the nodes'
  zh-CN: DaemonSet：节点上的代理
about:
  en: Run an agent on each node, and see it follow the nodes that come and go.
  zh-CN: 在每个节点上运行一个代理，看它如何随节点增减。
cluster:
  nodes: 2
view: cluster

files:
  - name: agent.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: agent
      spec:
        replicas: 2
        selector:
          matchLabels: {app: agent}
        template:
          metadata:
            labels: {app: agent}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - name: agent
                image: busybox:1.36
                command: [sleep, infinity]

setup:
  - run: kubectl taint node node-2 only=data:NoSchedule

tasks:
  - ask:
      en: Turn the Deployment in `agent.yaml` into a DaemonSet, which has no `replicas`, and apply it.
      zh-CN: 把 `agent.yaml` 里的 Deployment 改成 DaemonSet（它没有 `replicas`），再应用。
    wanted:
      en: A DaemonSet `agent` with a ready pod.
      zh-CN: 名为 `agent` 的 DaemonSet 有就绪的 Pod。
    goal:
      objects: { kind: daemonset, name: agent, where: { status.numberReady: { min: 1 } } }
    hints:
      - when: { objects: { kind: deployment, name: agent } }
        text:
          en: 'That made a Deployment. Remove it first: `$ kubectl delete deployment agent`'
          zh-CN: 这样创建的是 Deployment。先删除它：`$ kubectl delete deployment agent`
      - text:
          en: 'Write `kind: DaemonSet`, and delete the line with `replicas`.'
          zh-CN: '改成 `kind: DaemonSet`，并删掉 `replicas` 那一行。'
    solution: &convert
      apply: agent.yaml
      replace:
        - { from: 'kind: Deployment', to: 'kind: DaemonSet' }
        - { from: "  replicas: 2\n", to: '' }
    predict:
      - ask:
          en: A DaemonSet runs one pod per node. You will create one in this cluster of two nodes, where node-2 has the taint `only=data:NoSchedule`. Which pods do you get?
          zh-CN: DaemonSet 在每个节点上运行一个 Pod。这个集群有两个节点，其中 node-2 带有污点 `only=data:NoSchedule`。接下来你要创建一个 DaemonSet，会得到哪些 Pod？
        options:
          - text:
              en: One running on each node
              zh-CN: 两个节点上各运行一个
            because:
              en: A DaemonSet tolerates some taints by itself, such as that of a node that is not ready, but not yours.
              zh-CN: DaemonSet 会自动容忍一些污点，比如节点未就绪的污点，但不包括你自己加的。
          - text:
              en: One running, and one Pending
              zh-CN: 一个在运行，另一个 Pending
            because:
              en: The controller checks the taints first, and creates no pod for a node that would refuse it.
              zh-CN: 控制器会先检查污点，不会为进不去的节点创建 Pod。
          - text:
              en: Only one, on node-1
              zh-CN: 只有 node-1 上的一个
            right: true
            because:
              en: The controller counts only the nodes that the pod may run on.
              zh-CN: 控制器只计入允许这个 Pod 运行的节点。
        experiment:
          actions: *convert
          goal:
            objects: { kind: pods, selector: app=agent, where: { spec.nodeName: node-1 }, count: 1, every: true }
    learned:
      en: Without a toleration, a DaemonSet skips a tainted node such as node-2, and still looks healthy. That is easy to miss.
      zh-CN: 没有容忍度时，DaemonSet 会跳过 node-2 这样带污点的节点，看上去却一切正常。这一点很容易被忽略。

  - ask:
      en: Get an agent onto node-2 as well, and leave its taint `only=data:NoSchedule` in place.
      zh-CN: 让 node-2 上也运行代理，但不要去掉该节点的污点 `only=data:NoSchedule`。
    wanted:
      en: A ready agent on node-2, which keeps its taint.
      zh-CN: node-2 保留污点，上面也有就绪的 agent。
    goal:
      - objects: { kind: daemonset, name: agent, where: { status.numberReady: { min: 2 }, status.updatedNumberScheduled: { min: 2 } } }
      - objects: { kind: node, name: node-2, where: { 'spec.taints[*].key': only } }
      - objects: { kind: pods, selector: app=agent, where: { spec.nodeName: node-2 } }
    hints:
      - when: { objects: { kind: node, name: node-2, where: { 'spec.taints[*].key': { not: only } } } }
        text:
          en: 'node-2 has lost its taint. Put it back: `$ kubectl taint node node-2 only=data:NoSchedule`'
          zh-CN: node-2 的污点被去掉了。请重新添加：`$ kubectl taint node node-2 only=data:NoSchedule`
      - when: { objects: { kind: daemonset, name: agent, where: { spec.template.spec.tolerations: { exists: true }, status.desiredNumberScheduled: 1 } } }
        text:
          en: The DaemonSet still skips a node. A toleration must match the taint’s key `only`, its value `data` and its effect `NoSchedule`.
          zh-CN: DaemonSet 仍然跳过了一个节点。容忍度要和污点的键 `only`、值 `data`、效果 `NoSchedule` 都对得上。
      - text:
          en: The pod template needs a toleration.
          zh-CN: Pod 模板里需要一条容忍度。
      - text:
          en: 'Next to `containers`, add `tolerations: [{key: only, value: data, effect: NoSchedule}]`.'
          zh-CN: '在 `containers` 旁边加上 `tolerations: [{key: only, value: data, effect: NoSchedule}]`。'
    solution:
      apply: agent.yaml
      replace: [{ from: 'containers:', to: "tolerations: [{key: only, value: data, effect: NoSchedule}]\n      containers:" }]
    nearMisses:
      - actions:
          - { fault: { type: nodeAdd, node: { name: node-3 } } }
    learned:
      en: Now there is one on each node. Log collectors, network plugins and kube-proxy run this way, and often tolerate every taint.
      zh-CN: 现在每个节点上都有一个代理了。日志收集器、网络插件和 kube-proxy 都是这样运行的，而且往往容忍所有污点。

  - ask:
      en: Add a node from the Faults menu.
      zh-CN: 在“故障”菜单里添加一个节点。
    wanted:
      en: A third node, with a ready agent on each of the three.
      zh-CN: 添加第三个节点，三个节点上都有就绪的 agent。
    goal:
      objects: { kind: daemonset, name: agent, where: { status.numberReady: { min: 3 } } }
    solution:
      fault: { type: nodeAdd, node: { name: node-3 } }
    learned:
      en: The new node got its own pod, although nobody changed the DaemonSet.
      zh-CN: 没有人修改 DaemonSet，新节点却也有了自己的 Pod。

  - ask:
      en: 'Now remove a node: click its name, then **Remove this node** in the inspector.'
      zh-CN: 现在移除一个节点：点击节点名称，再在检查器里点击**移除这个节点**。
    hints:
      - when: { objects: { kind: deployment, name: agent } }
        text:
          en: The Deployment `agent` from before is still there, and its pods count as agents too. Type `$ kubectl delete deployment agent`
          zh-CN: 之前创建的 Deployment `agent` 还在，它的 Pod 也被算作代理。输入 `$ kubectl delete deployment agent`
      - when:
          - fault: { type: nodeStop }
          - not: { fault: { type: nodeRemove } }
        text:
          en: Powering a node off does not take it out of the cluster. Use **Remove this node**.
          zh-CN: 断电并不会让节点离开集群。请使用**移除这个节点**。
      - when:
          - fault: { type: nodeRemove }
          - objects: { kind: nodes, count: { min: 3 } }
        text:
          en: More than two nodes are left, so remove another.
          zh-CN: 剩下的节点还多于两个，请再移除一个。
    wanted:
      en: A node removed, and at most two agents left.
      zh-CN: 移除一个节点，最多剩下两个 agent。
    goal:
      - fault: { type: nodeRemove }
      - objects: { kind: pods, selector: app=agent, count: { max: 2 } }
    solution:
      fault: { type: nodeRemove, node: node-1 }
    learned:
      en: Its pod was cleaned up and not replaced. A Deployment would have started one on another node.
      zh-CN: 该节点上的 Pod 被清理了，而且不会补建。换成 Deployment，就会在别的节点上再启动一个 Pod。

debrief:
  en: A DaemonSet runs one pod on every node that its template allows, and follows the nodes as they come and go. A tainted node is left out unless the template tolerates it.
  zh-CN: DaemonSet 在模板允许的每个节点上运行一个 Pod，并随节点增减。带污点的节点会被跳过，除非模板容忍该污点。
ability:
  en: Run one pod on every node with a DaemonSet.
  zh-CN: 用 DaemonSet 在每个节点上运行一个 Pod。
docs: /docs/concepts/workloads/controllers/daemonset/
