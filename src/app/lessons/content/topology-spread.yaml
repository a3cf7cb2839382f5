id: topology-spread
revision: 3
title:
  en: Balanced across zones
  zh-CN: 在可用区之间保持均衡
about:
  en: Limit the difference between zones with a topology spread constraint.
  zh-CN: 用拓扑分布约束限制各可用区的 Pod 数量差。
cluster:
  nodes:
    - { name: node-1, zone: zone-a }
    - { name: node-2, zone: zone-a }
    - { name: node-3, zone: zone-b }
view: { name: cluster, layers: [zones, control-plane] }

files:
  - name: spread.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-4
        labels:
          app: web
      spec:
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels:
                app: web
        containers:
          - name: web
            image: nginx:1.27
            resources:
              requests:
                cpu: "1"
                memory: 1Gi
  - name: spread-setup.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web-1, labels: {app: web}}
      spec:
        nodeName: node-1
        containers:
          - {name: web, image: nginx:1.27, resources: {requests: {cpu: "1", memory: 1Gi}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web-2, labels: {app: web}}
      spec:
        nodeName: node-2
        containers:
          - {name: web, image: nginx:1.27, resources: {requests: {cpu: "1", memory: 1Gi}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web-3, labels: {app: web}}
      spec:
        nodeName: node-3
        containers:
          - {name: web, image: nginx:1.27, resources: {requests: {cpu: "1", memory: 1Gi}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: batch, labels: {app: batch}}
      spec:
        nodeName: node-3
        containers:
          - {name: batch, image: redis:7, resources: {requests: {cpu: 1500m, memory: 2Gi}}}

setup:
  - apply: spread-setup.yaml

tasks:
  - ask:
      en: In `spread.yaml`, `maxSkew` is the difference allowed between zones. Apply it.
      zh-CN: '`spread.yaml` 里的 `maxSkew` 是各可用区之间允许的 Pod 数量差。应用这个文件。'
    wanted:
      en: The pod `web-4` scheduled, with the file and the other pods unchanged.
      zh-CN: 不改动文件和其他 Pod，让 Pod `web-4` 完成调度。
    goal: &placed
      objects: { kind: pod, name: web-4, where: { spec.nodeName: node-3 } }
    solution: &fourth
      apply: spread.yaml
    predict:
      - ask:
          en: 'Each node runs one web pod. node-1 and node-2 are in zone-a; node-3, the fullest, is in zone-b. You will add a web pod with `maxSkew: 1`, a limit on how uneven the zones may be. Where does it end up?'
          zh-CN: '每个节点上各有一个 web Pod。node-1 和 node-2 在 zone-a，最满的 node-3 在 zone-b。接下来你要再加一个 web Pod，用 `maxSkew: 1` 限制可用区之间的不均衡程度。这个 Pod 最后会在哪里？'
        options:
          - text: node-1
            at: nodes//node-1
            because:
              en: It has more room, and between nodes the difference would be only 1. But this rule adds up the pods of a whole zone.
              zh-CN: 这个节点剩余资源更多，按节点算也只差 1 个 Pod，但这条规则统计的是整个可用区的 Pod。
          - text:
              en: Pending, at the scheduler
              zh-CN: 留在调度器，一直 Pending
            at: kube-scheduler
            because:
              en: The 1 does not mean one pod per zone. It limits the difference between the zones, and 2 against 2 is even.
              zh-CN: 这个 1 不是“每个可用区一个 Pod”，它限制的是可用区之间的差距，而 2 比 2 正好均衡。
          - text: node-3
            at: nodes//node-3
            right: true
            because:
              en: Only pods labelled `app=web` count, so `batch` does not.
              zh-CN: 只有带 `app=web` 标签的 Pod 才计数，`batch` 不算。
        experiment: { actions: *fourth, goal: *placed }
    learned:
      en: In zone-a the pod would make 3 against 1 in zone-b, a skew of 2. Only zone-b is allowed.
      zh-CN: 如果放进 zone-a，两个可用区就是 3 比 1，相差 2 个。所以新 Pod 只能去 zone-b。

  - ask:
      en: Each zone now has two web pods, and node-3 has no room for more. Add two more with the same rule, such as `web-5` and then `web-6`, and follow the decisions.
      zh-CN: 现在每个可用区都有两个 web Pod，node-3 已经放不下更多了。用同样的规则再依次添加两个 Pod，比如 `web-5` 和 `web-6`，并观察决策。
    view: { name: scheduling, select: pods/default/web-4 }
    wanted:
      en: Two more web pods, which differ from `web-4` only in their names.
      zh-CN: 再添加两个 web Pod，它们与 `web-4` 只有名字不同。
    steps:
      - text:
          en: Add a fifth web pod
          zh-CN: 添加第五个 web Pod
        entries: [1]
      - text:
          en: After that, add a sixth with the same rule
          zh-CN: 再用同样的规则添加第六个
        entries: [2]
    goal:
      - objects: { kind: pods, selector: app=web, where: { spec.nodeName: { exists: true } }, count: { min: 5 } }
      - objects:
          kind: pods
          selector: app=web
          where:
            spec.topologySpreadConstraints[*].topologyKey: topology.kubernetes.io/zone
            status.conditions[type=PodScheduled].message: { contains: topology spread }
    hints:
      - text:
          en: Change the pod’s name in `spread.yaml`, and apply it. Do that twice.
          zh-CN: 在 `spread.yaml` 里修改 Pod 的名字并应用，一共做两次。
      - when:
          - objects: { kind: pod, name: web-5, where: { spec.nodeName: { exists: true } } }
          - objects: { kind: pod, name: web-6, count: 0 }
        text:
          en: '`web-5` was allowed. Now write `name: web-6`, and apply again.'
          zh-CN: '`web-5` 已经调度成功。现在改成 `name: web-6`，再应用一次。'
      - when:
          - objects: { kind: pod, name: web-5, where: { spec.nodeName: { exists: true } } }
          - objects: { kind: pod, name: web-6, where: { spec.nodeName: { exists: true } } }
        text:
          en: Both got a node, so more than the name differs from `web-4`, or an earlier pod is gone. Put that back, and create them again.
          zh-CN: 两个 Pod 都分到了节点，说明它们与 `web-4` 不只是名字不同，或者原有的 Pod 少了。请恢复原样，再重新创建这两个 Pod。
    solution:
      - { apply: spread.yaml, replace: [{ from: web-4, to: web-5 }] }
      - { apply: spread.yaml, replace: [{ from: web-5, to: web-6 }] }
    learned:
      en: 3 against 2 is allowed, but 4 against 2 is not. A zone that cannot take pods still counts, so a pod can wait although zone-a has room.
      zh-CN: 3 比 2 可以，4 比 2 就不行。放不下 Pod 的可用区也照样参与计算，所以即使 zone-a 还放得下，Pod 也可能只能等着。

  - ask:
      en: Better unbalanced than not running. Start another pod, such as `web-7`, with `ScheduleAnyway` in place of `DoNotSchedule`.
      zh-CN: 不均衡总比不运行好。把 `DoNotSchedule` 换成 `ScheduleAnyway`，再启动一个 Pod，比如 `web-7`。
    view: { name: scheduling, section: board }
    wanted:
      en: 'A scheduled pod with `whenUnsatisfiable: ScheduleAnyway`.'
      zh-CN: '带 `whenUnsatisfiable: ScheduleAnyway` 的 Pod 完成调度。'
    goal:
      objects:
        kind: pods
        where: { 'spec.topologySpreadConstraints[*].whenUnsatisfiable': ScheduleAnyway, spec.nodeName: { exists: true } }
    hints:
      - text:
          en: The constraint of an existing pod cannot be changed, so the pod needs a new name.
          zh-CN: 已有 Pod 的约束不能修改，所以要换一个名字。
      - text:
          en: 'Write `name: web-7` and `whenUnsatisfiable: ScheduleAnyway`, and apply the file.'
          zh-CN: '改成 `name: web-7` 和 `whenUnsatisfiable: ScheduleAnyway`，再应用。'
    solution:
      apply: spread.yaml
      replace:
        - { from: web-6, to: web-7 }
        - { from: DoNotSchedule, to: ScheduleAnyway }
    learned:
      en: 'It has a node. The constraint is now a score: it favours the zone with fewer web pods, but rejects no node. zone-b is full, so the pod goes to zone-a anyway.'
      zh-CN: Pod 分到节点了。这条约束现在只用来打分：优先选择 web Pod 较少的可用区，但不排除任何节点。zone-b 已经满了，所以 Pod 还是去了 zone-a。

debrief:
  en: A spread constraint limits the difference between zones, not the number of pods in one. `DoNotSchedule` makes it a filter, and `ScheduleAnyway` a score.
  zh-CN: 拓扑分布约束限制的是可用区之间的差距，而不是每个可用区的 Pod 数量。设为 `DoNotSchedule` 时约束用于过滤，设为 `ScheduleAnyway` 时用于打分。
ability:
  en: Spread replicas evenly over zones.
  zh-CN: 把副本均匀地分布到各个可用区。
docs: /docs/concepts/scheduling-eviction/topology-spread-constraints/
