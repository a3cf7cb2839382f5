question:
  en: Why are my pods not spread evenly?
  zh-CN: Pod 为什么分布不均匀？
wordings:
  en: [How do topology spread constraints work?, What does maxSkew mean?, How do I spread replicas across availability zones?, Why are all my replicas on the same node?]
  zh-CN: [拓扑分布约束是什么, maxSkew 是什么意思, 如何把副本打散到多个可用区, Pod 为什么分布不均匀]
answer:
  en: Spreading is only a preference, unless you make it a rule. That rule, a topology spread constraint, is checked only when a pod is placed. A rollout or a scale-down can undo it, and nothing moves the pods back.
  zh-CN: 如果不写成规则，Kubernetes 只会尽量分散，不作保证。这种规则叫拓扑分布约束，只在调度 Pod 的那一刻检查。滚动更新和缩容都可能破坏分布，事后也没有组件会挪动 Pod。

cluster:
  nodes:
    - { name: node-1, zone: zone-a }
    - { name: node-2, zone: zone-a }
    - { name: node-3, zone: zone-b, cpu: 32 }
# The template has none of the reader's words, which would change the pods' names and with them the scheduler's ties.
files:
  - name: site.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: 3
        selector:
          matchLabels: {app: site}
        template:
          metadata:
            labels: {app: site}
          spec:
            topologySpreadConstraints:
              - maxSkew: 1
                topologyKey: topology.kubernetes.io/zone
                whenUnsatisfiable: DoNotSchedule
                labelSelector:
                  matchLabels: {app: site}
            containers:
              - name: site
                image: hashicorp/http-echo:1.0
                resources:
                  requests: {cpu: 500m}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        selector: {app: site}
        ports: [{port: 80, targetPort: 5678}]
setup:
  - apply: site.yaml
  - visitors: { service: site, rate: 3 }

thumbnail: 3
stops:
  - name: { en: A fourth copy must keep the zones even, zh-CN: 第四个副本不能破坏均衡 }
    text:
      en: 'A power cut can take out a whole building of machines, a **zone**. So your site should run in both of ours. A **topology spread constraint** makes that a rule: no zone may get ahead of another by more than `maxSkew` pods. Add [a fourth copy](#decision-pod). It tries [every node](nodes//*), and the emptiest of those that the rule allows gets it.'
      zh-CN: 一次停电就能让整栋楼的机器停摆，这样的一组机器叫**可用区**。所以你的网站应该分布在两个可用区。**拓扑分布约束**把这变成硬性规则：一个可用区比另一个多出的 Pod，不得超过 `maxSkew` 个。现在加上[第四个副本](#decision-pod)。调度器会逐一检查[各个节点](nodes//*)，在约束允许的节点中选出最空的一个。
    keywords: [topologySpreadConstraints, topologyKey, didn't match pod topology spread constraints]
    do:
      - { apply: site.yaml, replace: [{ from: 'replicas: 3', to: 'replicas: 4' }] }
    view: { name: scheduling }
    lines: |
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
    subject: [podToPlace]
    says:
      en: zone-b is already one ahead, so the copy goes to zone-a. Each has two.
      zh-CN: zone-b 已经多出一个 Pod，所以副本去了 zone-a，两边各两个。
    goal: &even
      - &four
        objects: { kind: pods, count: 4 }
      - objects: { kind: pods, where: { spec.nodeName: node-3 }, count: 2 }

  - name: { en: A rollout, zh-CN: 滚动更新 }
    text:
      en: Now your site gets a new image, and a **rollout** replaces a few pods at a time. Old and new pods have the same label, so [the rule](#board-rule) counts them together. Where it allows both zones, the much larger node-3 scores best. We stop as the last new pod is placed. An old pod still [counts](#board-count) for zone-a.
      zh-CN: 现在网站换用新镜像，**滚动更新**每次换掉几个 Pod。新旧 Pod 的标签相同，[约束](#board-rule)就把它们算在一起。如果两个可用区都符合约束，配置高得多的 node-3 得分最高。播放停在最后一个新 Pod 调度完成时：zone-a 还有一个旧 Pod 被[计入](#board-count)。
    do:
      - { apply: site.yaml, replace: [{ from: 'http-echo:1.0', to: 'http-echo:1.0.0' }] }
    view: { name: scheduling, section: board, lastStep: 8 }
    subject: [podCount]
    says:
      en: Old and new pods count together, so every placement obeys the rule.
      zh-CN: 新旧 Pod 一起计数，所以每次调度都符合约束。
    goal:
      objects: { kind: deployment, name: site, where: { metadata.generation: 3, status.updatedReplicas: 4 } }

  - name: { en: The old pods leave, zh-CN: 旧 Pod 退场 }
    text:
      en: Then that old pod is removed, and nobody checks the rule at a removal. Watch [the two counts](#board-count). Below the nodes, [each line](#board-lines) is one pod from its placement to its removal, so you can see which ones overlapped.
      zh-CN: 接着那个旧 Pod 被删掉了，而删除时没有组件会检查约束。留意[两边的数量](#board-count)。节点下方的[每条线](#board-lines)表示一个 Pod 从调度到删除的过程，可以看出哪些新旧 Pod 曾经并存。
    view: &board { name: scheduling, section: board }
    subject: [podCount]
    says:
      en: The old pods counted while the new ones were placed, so the rollout ends one to three.
      zh-CN: 调度新 Pod 时旧 Pod 也被计入，结果更新完成后是一比三。
    goal:
      - *four
      - objects: { kind: pods, where: { spec.nodeName: node-3 }, count: 3 }

  - name: { en: Count only the new pods, zh-CN: 只数新 Pod }
    text:
      en: The cure is to count each version separately. A Deployment marks the pods of each version with the label `pod-template-hash`, and `matchLabelKeys` makes [the rule](#board-rule) count only the pods of the same version. Adding it starts another rollout. Compare that with simply waiting.
      zh-CN: 解决办法是按版本分别计数。Deployment 会用 `pod-template-hash` 标签区分各版本的 Pod；写上 `matchLabelKeys`，[约束](#board-rule)就只统计同一版本的 Pod。加上这个字段会再触发一次滚动更新。也可以试试什么都不做，只是等着。
    keywords: [matchLabelKeys]
    label: { en: Add matchLabelKeys, zh-CN: 加上 matchLabelKeys }
    do:
      - apply: site.yaml
        replace: [{ from: DoNotSchedule, to: "DoNotSchedule\n          matchLabelKeys: [pod-template-hash]" }]
    view: *board
    lines: 'matchLabelKeys: [pod-template-hash]'
    subject: [podCount]
    says:
      en: With matchLabelKeys only the new pods count, and the rollout ends two and two.
      zh-CN: 加上 matchLabelKeys 后只统计新 Pod，更新完成后是二比二。
    goal: *even
    choices:
      - label: { en: Wait five minutes, zh-CN: 等五分钟 }
        do:
          - run: sleep 300
        subject: [podCount]
        says:
          en: It is still one to three, because the scheduler never moves a running pod.
          zh-CN: 仍然是一比三，因为调度器从不挪动正在运行的 Pod。
        goal:
          objects: { kind: pods, where: { spec.nodeName: node-3 }, count: 3 }

  - name: { en: A scale-down, zh-CN: 缩容 }
    text:
      en: At night your site needs only two copies, so two of the four must go. Watch [the count of each zone](#board-count).
      zh-CN: 到了夜里，网站只需要两个副本，四个副本要删掉两个。留意[各可用区的数量](#board-count)。
    aside:
      en: The ReplicaSet controller chooses. Among healthy pods, it picks those on the most crowded node, without recounting. A `kubectl rollout restart` would spread them again.
      zh-CN: 删除哪些 Pod 由 ReplicaSet 控制器决定。Pod 都健康时，控制器先删挤在同一节点上的 Pod，中途也不重新计数。执行 `kubectl rollout restart`，可以让 Pod 按约束重新调度。
    keywords: [scale down, 缩容]
    poll:
      question: { en: We scale down to two copies. Is each zone sure to keep one?, zh-CN: 缩容到两个副本，两个可用区一定各留一个吗？ }
      options:
        - { en: 'Yes, by the rule', zh-CN: 一定，有约束保证 }
        - { en: 'No, both may be in one', zh-CN: 不一定，可能同在一区 }
        - { en: 'Yes, after a pod moves', zh-CN: 一定，Pod 会被重排 }
      right: 1
      whyNot:
        - en: The scheduler uses the rule only to place new pods, and takes no part in a scale-down.
          zh-CN: 调度器只在安排新 Pod 时才用这条约束，完全不参与缩容。
        - en: Nothing moves a running pod, however uneven the zones are.
          zh-CN: 分布再不均匀，也没有组件会挪动运行中的 Pod。
    do:
      - run: kubectl scale deployment site --replicas=2
    view: *board
    subject: [podCount]
    says:
      en: The rule counts only when a pod is placed. Both copies in zone-b were removed.
      zh-CN: 约束只在调度 Pod 时起作用，zone-b 的两个副本都被删了。
    goal:
      - objects: { kind: pods, count: 2 }
      - objects: { kind: pods, where: { spec.nodeName: node-3 }, count: 0 }

  - name: { en: 'How uneven may it be?', zh-CN: 允许差多少 }
    text:
      en: '`maxSkew` is a ceiling, and not a goal. We create the Deployment afresh. Within the rule, the large node-3 scores best, so [zone-b](#board-count) takes as great a lead as you allow.'
      zh-CN: '`maxSkew` 是上限，不是目标。我们重新创建这个 Deployment。只要约束允许，配置高的 node-3 就得分最高，所以你允许差多少，[zone-b](#board-count) 就尽量多出多少。'
    knobs:
      - { name: replicas, label: { en: Replicas, zh-CN: 副本数 }, min: 2, max: 6, start: 5 }
      - { name: skew, label: maxSkew, min: 1, max: 4, start: 3 }
    do:
      - run: kubectl delete deployment site
      - apply: site.yaml
        replace:
          - { from: 'replicas: 4', to: 'replicas: $KNOB(replicas)' }
          - { from: 'maxSkew: 1', to: 'maxSkew: $KNOB(skew)' }
    since: 2
    view: *board
    lines: |
      replicas: $KNOB(replicas)
      # …
      - maxSkew: $KNOB(skew)
    subject: [podCount]
    says:
      en: With a maxSkew of 3, four of the five pods share one zone.
      zh-CN: maxSkew 为 3 时，五个 Pod 有四个挤在同一个可用区。
    goal:
      objects: { kind: pods, where: { spec.nodeName: node-3 }, count: 4 }
    results:
      - goal: { objects: { kind: pods, where: { spec.nodeName: { not: node-3 } }, count: 0 } }
        says: { en: 'All $KNOB(replicas) pods are in zone-b, and would fail together.', zh-CN: $KNOB(replicas) 个 Pod 全在 zone-b，一出故障就全没了。 }
      - goal: { objects: { kind: pods, where: { spec.nodeName: { not: node-3 } }, count: 1 } }
        says: { en: 'If zone-b failed, only one of the $KNOB(replicas) pods would be left.', zh-CN: 如果 zone-b 出故障，$KNOB(replicas) 个 Pod 还剩一个。 }
      - goal: { objects: { kind: pods, where: { spec.nodeName: { not: node-3 } }, count: 2 } }
        says: { en: 'If zone-b failed, two of the $KNOB(replicas) pods would be left.', zh-CN: 如果 zone-b 出故障，$KNOB(replicas) 个 Pod 还剩两个。 }
      - says: { en: 'If zone-b failed, three of the $KNOB(replicas) pods would be left.', zh-CN: 如果 zone-b 出故障，$KNOB(replicas) 个 Pod 还剩三个。 }

quiz:
  stop: 3
  ask:
    en: 'A Deployment has `maxSkew: 1` over zones, with `DoNotSchedule`. Zone A has three of its pods, and zone B has none. Both have room. You add one replica. What happens?'
    zh-CN: '某 Deployment 按可用区设置了 `maxSkew: 1` 和 `DoNotSchedule`。现在 A 区有三个 Pod，B 区没有，两边资源都够。再增加一个副本，会怎样？'
  options:
    - text: { en: The pods are rearranged to two and two, zh-CN: Pod 被重新排成二比二 }
      because: { en: The scheduler decides only about the new pod., zh-CN: 调度器只为新 Pod 做决定。 }
    - text: { en: The new pod stays Pending, zh-CN: 新 Pod 一直处于 Pending }
      because: { en: The rule only keeps a pod out of a zone that is ahead. Zone B is allowed., zh-CN: 约束只是不让 Pod 进入偏多的可用区，B 区是允许的。 }
    - text: { en: The new pod goes to zone B, zh-CN: 新 Pod 进入 B 区 }
      right: true
      because: { en: 'The other pods stay where they are, so it ends three to one.', zh-CN: 其他 Pod 原地不动，最后是三比一。 }
lesson: topology-spread
docs: /docs/concepts/scheduling-eviction/topology-spread-constraints/
