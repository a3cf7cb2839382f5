question:
  en: How do taints and tolerations work?
  zh-CN: 污点和容忍度是怎么回事？
wordings:
  en:
    - How do I reserve a node for certain pods?
    - How do NoSchedule, PreferNoSchedule and NoExecute differ?
    - Why do no pods run on the control plane?
    - How do taints differ from node affinity?
  zh-CN:
    - 污点和容忍的作用
    - 污点的三种效果
    - 如何让节点专用于某些 Pod
    - master 节点为什么不运行 Pod
answer:
  en: A taint is a “keep out” sign on a machine. NoSchedule keeps new pods away, and NoExecute evicts running ones too. A toleration permits a pod there, but does not attract it.
  zh-CN: 污点是挂在机器上的“闲人免进”。NoSchedule 挡住新 Pod，NoExecute 连正在运行的 Pod 也要驱逐。容忍度只是允许 Pod 进入，并不会把 Pod 吸引过去。
cluster:
  nodes:
    - { name: node-1, cpu: 8, zone: zone-a }
    - { name: node-2, zone: zone-a, labels: { team: data } }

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
          matchLabels: {app: site}
        template:
          metadata:
            labels: {app: site}
          spec:
            containers:
              - name: site
                image: hashicorp/http-echo:1.0
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
                resources:
                  requests: {cpu: 1}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        selector: {app: site}
        ports: [{port: 80, targetPort: 5678}]
  - name: report.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: report
        labels: {app: report}
      spec:
        tolerations:
          - {key: team, value: data}
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 1}
  - name: train.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: train
        labels: {app: train}
      spec:
        tolerations:
          - {key: team, value: data}
        nodeSelector: {team: data}
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 1}
  - name: old.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: old
        labels: {app: old}
      spec:
        nodeName: node-2
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 1}
  - name: yours.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: yours
        labels: {app: yours}
      spec:
        $KNOB(tolerates.line)
        $KNOB(selects.line)
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 1}
setup:
  - apply: site.yaml
  - visitors: { service: site, rate: 3 }

thumbnail: 3
stops:
  - name: { en: 'We taint node-2, and add a copy', zh-CN: 给 node-2 打上污点，再加一个副本 }
    text:
      en: Your site has a copy on each node. But [node-2](nodes//node-2) now belongs to the data team, who put a “keep out” sign on it, a **taint**. Its **effect** says how strict it is. Watch where [a third copy](#decision-pod) goes.
      zh-CN: 你的网站在两个节点上各有一个副本。可是 [node-2](nodes//node-2) 现在归数据团队专用，他们给节点挂上了“闲人免进”的牌子，这就是**污点**。污点的**效果**决定它有多严格。看看[第三个副本](#decision-pod)会去哪里。
    aside:
      en: A taint has a key, a value and an effect, as in `team=data:NoSchedule`. Control-plane nodes are kept free in the same way.
      zh-CN: 污点由键、值和效果组成，如 `team=data:NoSchedule`。控制平面节点也是这样挡住普通 Pod 的。
    keywords: [ had untolerated taint, NoSchedule, PreferNoSchedule ]
    label: NoSchedule
    do:
      - run: kubectl taint node node-2 team=data:NoSchedule
      - &third
        run: kubectl scale deployment site --replicas=3
    view: { name: scheduling }
    subject: [nodes//node-2]
    says:
      en: The taint keeps the new copy off node-2. The one already there stays.
      zh-CN: 污点把新副本挡在 node-2 之外，该节点上原有的副本不受影响。
    goal: &oneStays
      - objects: { kind: pods, selector: app=site, where: { spec.nodeName: node-1 }, count: 2 }
      - objects: { kind: pods, selector: app=site, where: { spec.nodeName: node-2 }, count: 1 }
    choices:
      - label: PreferNoSchedule
        do:
          - run: kubectl taint node node-2 team=data:PreferNoSchedule
          - *third
        subject: [nodes//node-2]
        says:
          en: node-2 only loses points. It would still take the copy if node-1 were full.
          zh-CN: node-2 只是得分变低了。要是 node-1 满了，副本仍然可以去那里。
        goal: *oneStays

  - name: { en: A toleration, zh-CN: 容忍度 }
    text:
      en: The team’s own pods need a way in. A **toleration** in a pod names a taint that it will put up with. [Their pod report](#decision-pod) has one for the taint of [node-2](nodes//node-2). Watch the filter, and then the scores.
      zh-CN: 数据团队自己的 Pod 总得进得去。在 Pod 里写上**容忍度**，就表示它不介意某个污点。他们的 Pod [report](#decision-pod) 能容忍 [node-2](nodes//node-2) 的污点。先看过滤，再看打分。
    poll:
      question:
        en: report tolerates the taint of node-2. Where may it run?
        zh-CN: report 容忍 node-2 的污点，它可以去哪里？
      options:
        - { en: Only on node-2, zh-CN: 只能去 node-2 }
        - { en: 'On node-2, unless full', zh-CN: node-2 满了才去别处 }
        - { en: On either node, zh-CN: 两个节点都可以 }
      right: 2
      whyNot:
        - en: A toleration allows a pod onto a tainted node, but does not keep it off the other nodes.
          zh-CN: 容忍度只是允许 Pod 去有污点的节点，并不禁止它去别的节点。
        - en: A toleration does not make the pod prefer that node. The node with the best score still wins.
          zh-CN: 容忍度不会让 Pod 优先去那个节点，仍然是得分最高的节点胜出。
    do:
      - apply: report.yaml
    view: { name: scheduling, select: pods/default/report }
    lines: |
      tolerations:
        - {key: team, value: data}
    subject: [nodes//node-1]
    says:
      en: A toleration permits, but does not attract. The emptier node-1 wins.
      zh-CN: 容忍不等于优先选择。更空的 node-1 胜出。
    goal:
      objects: { kind: pods, selector: app=report, where: { spec.nodeName: node-1 }, count: 1 }

  - name: { en: A dedicated node, zh-CN: 专用节点 }
    text:
      en: To dedicate a node, you therefore need two things. The taint keeps other pods out, and a **node selector** brings yours in by demanding a label. [node-2](nodes//node-2) also has the label `team=data`. [The pod train](#decision-pod) tolerates the taint and selects that label.
      zh-CN: 所以专用节点要两头配合：用污点挡住别人的 Pod，再用 **nodeSelector** 指定节点标签，把自己的 Pod 引进来。[node-2](nodes//node-2) 上还有一个 `team=data` 标签，[train](#decision-pod) 既容忍污点，又指定了这个标签。
    do:
      - apply: train.yaml
    view: { name: scheduling, select: pods/default/train }
    lines: |
      tolerations:
        - {key: team, value: data}
      nodeSelector: {team: data}
    subject: [nodes//node-2]
    says:
      en: With a toleration and a node selector, train can go only to node-2.
      zh-CN: 有了容忍度和 nodeSelector，train 只能去 node-2。
    goal:
      objects: { kind: pods, selector: app=train, where: { spec.nodeName: node-2 }, count: 1 }

  - name: { en: The taint becomes NoExecute, zh-CN: 污点改成 NoExecute }
    text:
      en: One copy of [your site](pods/default/site-*) was on node-2 before the taint, and has been left alone. Now the team changes to the strictest effect, **NoExecute**. Watch that copy, and your visitors.
      zh-CN: '[你的网站](pods/default/site-*)有一个副本在打污点前就到了 node-2，一直没走。现在数据团队改用最严格的效果 **NoExecute**。留意那个副本，还有你的访客。'
    aside:
      en: '`train` stays, because a toleration that names no effect covers all three. A failed node gets a NoExecute taint too, which by default pods tolerate for five minutes.'
      zh-CN: '`train` 留了下来，因为不写效果的容忍度对三种效果都适用。节点故障时，Kubernetes 也会打上 NoExecute 污点，Pod 默认可以容忍五分钟。'
    keywords: [NoExecute]
    do:
      - run: kubectl taint node node-2 team=data:NoExecute team:NoSchedule-
    view: { name: cluster, without: [ lanes, labels, names ] }
    cause: none
    subject: [ nodes//node-2 ]
    says:
      en: NoExecute evicts the site’s copy, and a new one starts on node-1.
      zh-CN: NoExecute 驱逐了网站的副本，新的副本在 node-1 上启动。
    goal:
      - objects: { kind: pods, selector: app=site, where: { spec.nodeName: node-1 }, count: 3 }
      - objects: { kind: pods, selector: app=train, where: { spec.nodeName: node-2 }, count: 1 }

  - name: { en: Start again and claim node-2, zh-CN: 从头再来，独占 node-2 }
    text:
      en: The data team has left, and taken its pods and its taints. A stranger’s pod, `old`, has moved onto [node-2](nodes//node-2). Now you taint that node, and create [a pod of your own](pods/default/yours).
      zh-CN: 数据团队撤走了，他们的 Pod 和污点也都没了。别人的 Pod `old` 调度到了 [node-2](nodes//node-2)。现在轮到你给这个节点打污点，再创建[你自己的 Pod](pods/default/yours)。
    knobs:
      - { name: effect, label: { en: The taint’s effect, zh-CN: 污点的效果 }, options: [ PreferNoSchedule, NoSchedule, NoExecute ], start: NoSchedule }
      - name: tolerates
        label: { en: Your pod tolerates the taint, zh-CN: 你的 Pod 容忍污点 }
        switch: { on: { line: 'tolerations: [{key: team, value: data}]' } }
        start: 'off'
      - name: selects
        label: { en: Your pod selects the node’s label, zh-CN: 你的 Pod 指定节点标签 }
        switch: { on: { line: 'nodeSelector: {team: data}' } }
        start: 'on'
    do:
      - run: kubectl delete pod report train
      - run: kubectl taint node node-2 team-
      - apply: old.yaml
      - run: kubectl taint node node-2 team=data:$KNOB(effect)
      - apply: yours.yaml
    since: 4
    view: { name: cluster, without: [ lanes, names ] }
    cause: none
    lines: |
      spec:
        $KNOB(tolerates.line)
        $KNOB(selects.line)
    subject: [pods/default/yours]
    says:
      en: The selector allows only node-2, where the taint keeps your pod out. old stays.
      zh-CN: nodeSelector 只允许选择 node-2，污点却不让你的 Pod 进去；old 仍在原处。
    goal:
      - objects: { kind: pod, name: yours, where: { status.phase: Pending } }
      - objects: { kind: pod, name: old, where: { spec.nodeName: node-2 } }
    measures:
      node: { output: 'kubectl get pod yours -o jsonpath={.spec.nodeName}' }
      old: { output: kubectl get pods -o name, match: old }
    results:
      - seen: { node: null, old: null }
        says: { en: 'old is evicted, but the taint keeps your own pod out too.', zh-CN: old 被驱逐了，可你自己的 Pod 也被污点挡在外面。 }
      - seen: { node: null }
        says: { en: 'old stays, and the taint keeps your pod from the only node that it selects.', zh-CN: old 还在；你的 Pod 只能去 node-2，却被污点挡住了。 }
      - seen: { old: null }
        says: { en: 'old is evicted, and your pod runs on $SEEN(node).', zh-CN: old 被驱逐了，你的 Pod 在 $SEEN(node) 上运行。 }
      - says: { en: 'old stays, and your pod runs on $SEEN(node).', zh-CN: old 还在，你的 Pod 在 $SEEN(node) 上运行。 }
    turn:
      ask: { en: have node-2 run your pod and no other., zh-CN: 让 node-2 上只运行你的 Pod。 }
      seen: { node: node-2, old: null }
      parts:
        node: { en: 'your pod on node-2', zh-CN: '你的 Pod 在 node-2 上' }
        old: { en: 'no other pod there', zh-CN: '那里没有其他 Pod' }
      solution: { effect: NoExecute, tolerates: 'on', selects: 'on' }

table:
  - [ { en: Effect, zh-CN: 效果 }, { en: New pods, zh-CN: 新 Pod }, { en: Running pods, zh-CN: 运行中的 Pod } ]
  - [ PreferNoSchedule, { en: Avoid the node, zh-CN: 尽量避开 }, { en: Stay, zh-CN: 不受影响 } ]
  - [ NoSchedule, { en: Kept out, zh-CN: 不得进入 }, { en: Stay, zh-CN: 不受影响 } ]
  - [ NoExecute, { en: Kept out, zh-CN: 不得进入 }, { en: Evicted, zh-CN: 被驱逐 } ]

quiz:
  stop: 5
  ask:
    en: A pod’s node selector matches only one node. That node has a NoSchedule taint, which the pod does not tolerate. What happens?
    zh-CN: 某个 Pod 的 nodeSelector 只匹配一个节点，而该节点带有 Pod 不能容忍的 NoSchedule 污点。结果会怎样？
  options:
    - text:
        en: It runs on that node
        zh-CN: 在该节点上运行
      because:
        en: A selector does not override a taint.
        zh-CN: nodeSelector 不能绕过污点。
    - text:
        en: It stays Pending
        zh-CN: 一直处于 Pending
      right: true
      because:
        en: The taint rules out that node, and the selector all the others.
        zh-CN: 污点排除了这个节点，nodeSelector 排除了其余节点。
    - text:
        en: It runs on another node
        zh-CN: 改到其他节点上运行
      because:
        en: A node selector is a requirement, and not a wish.
        zh-CN: nodeSelector 是硬性要求，不是偏好。
lesson: keep-a-node-free
docs: /docs/concepts/scheduling-eviction/taint-and-toleration/
