question:
  en: How is a node taken out for maintenance?
  zh-CN: 怎样安全地让节点下线维护？
wordings:
  en:
    - How do cordon and drain differ?
    - What is a PodDisruptionBudget?
    - Why does kubectl drain hang?
    - How do I empty a node safely?
  zh-CN:
    - 节点关机维护前要做什么
    - cordon 和 drain 的区别
    - PDB 的作用
    - 如何驱逐节点上的 Pod
answer:
  en: You stop new work from going to the machine, and move its programs elsewhere before you switch it off. `kubectl drain` cordons the node and evicts its pods, whose controllers replace them, and a PodDisruptionBudget makes an eviction wait if too few would remain available. After the work, `kubectl uncordon` opens the node again.
  zh-CN: 先停止给这台机器派新任务，把上面的程序挪到别处，然后才断电。`kubectl drain` 先封锁节点，再驱逐上面的 Pod，由各自的控制器重建；如果驱逐会让可用的 Pod 太少，干扰预算（PDB）会让驱逐暂缓。维护结束后，用 `kubectl uncordon` 解除封锁。
cluster:
  nodes:
    - { name: node-1, zone: zone-a }
    - { name: node-2, zone: zone-a }
    - { name: node-3, zone: zone-a }

files:
  - name: web.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 3
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
            annotations: {wheelhouse.dev/behavior: ready-after=6s}
          spec:
            containers:
              - name: app
                image: nginx:1.27
                readinessProbe:
                  httpGet: {path: /, port: 80}
                  periodSeconds: 2
                resources:
                  requests: {cpu: 500m}
                lifecycle:
                  preStop:
                    sleep: {seconds: 2}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector: {app: web}
        ports: [{port: 80}]
  - name: budget.yaml
    text: |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: web
      spec:
        minAvailable: $KNOB(budget)
        selector:
          matchLabels: {app: web}
setup:
  - apply: web.yaml
  - visitors: { service: web, rate: 3 }

thumbnail: 4
stops:
  - name: { en: No new pods, zh-CN: 不再接收新 Pod }
    text:
      en: A machine needs a repair, but your site runs on it. If you just cut the power to [node-1](nodes//node-1), its pods would be missing for over five minutes. So first you **cordon** it, which closes it to new pods. Its pod keeps running. Watch where [a fourth replica](newPods) goes.
      zh-CN: 一台机器要检修，可你的网站还在上面运行。直接给 [node-1](nodes//node-1) 断电的话，上面的 Pod 要过五分多钟才会被补上。所以先**封锁**（cordon）该节点，使其不再接收新 Pod，原有的 Pod 照常运行。看看[第四个副本](newPods)去了哪里。
    keywords: [ cordon, SchedulingDisabled, were unschedulable ]
    do:
      - run: kubectl cordon node-1
      - run: kubectl scale deployment web --replicas=4
    view: &plain { name: cluster, without: [ lanes ] }
    cause: node
    subject: [ newPods ]
    says:
      en: The cordoned node keeps its pod, and gets no new one.
      zh-CN: 被封锁的节点保留原有的 Pod，但不再接收新的。
    goal:
      - objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-1 }, count: 1 }
      - objects: { kind: pods, selector: app=web, where: { spec.nodeName: { exists: true } }, count: 4 }

  - name: { en: Evict the pods, zh-CN: 驱逐 Pod }
    text:
      en: To **drain** a node is to cordon it and **evict** its pods, that is, to ask the API server to delete them gracefully. The Deployment creates [a replacement](newPods), and [node-1](nodes//node-1) is ready for the work. `--ignore-daemonsets` skips the pods that a DaemonSet runs on every node. A pod without a controller would be lost, so the drain demands `--force`.
      zh-CN: '**腾空**（drain）就是封锁节点，再**驱逐**上面的 Pod，即请 API 服务器体面终止这些 Pod。Deployment 随即[补上一个](newPods)，[node-1](nodes//node-1) 就可以维护了。`--ignore-daemonsets` 跳过 DaemonSet 放在各节点的 Pod；没有控制器的 Pod 删了就没了，要加 `--force` 才会被驱逐。'
    keywords: [ cannot delete DaemonSet-managed Pods ]
    do:
      - run: kubectl drain node-1 --ignore-daemonsets --timeout=30s
    play: [ schedule, bind ]
    view: *plain
    subject: [ newPods ]
    says:
      en: The pod on node-1 is evicted, and its replacement runs on another node.
      zh-CN: node-1 上的 Pod 被驱逐，补建的 Pod 在别的节点上运行。
    goal:
      - objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-1 }, count: 0 }
      - objects: { kind: pods, selector: app=web, where: { spec.nodeName: { exists: true } }, count: 4 }

  - name: { en: Open the node again, zh-CN: 解除封锁 }
    text:
      en: When the work is done, you **uncordon** [the node](nodes//node-1), and it may take pods again. It stays empty for now, because the scheduler places only new pods and never moves running ones back. That suits us, as the next node’s pods will need somewhere to go.
      zh-CN: 维护结束后**解除封锁**（uncordon），[节点](nodes//node-1)就又能接收 Pod 了。节点暂时还空着，因为调度器只安排新 Pod，不会把运行中的 Pod 搬回来。这样也好，下一个节点上的 Pod 正需要去处。
    poll:
      question:
        en: We uncordon node-1. What happens to the pods?
        zh-CN: 解除 node-1 的封锁后，Pod 会怎样？
      options:
        - { en: They stay where they are, zh-CN: 都留在原处 }
        - { en: The evicted one returns, zh-CN: 被驱逐的那个回来 }
        - { en: They are spread anew, zh-CN: 重新均匀分布 }
      right: 0
      whyNot:
        - en: The evicted pod was deleted, and its replacement already runs on another node.
          zh-CN: 被驱逐的 Pod 已经删除了，补建的 Pod 正在别的节点上运行。
        - en: The scheduler places only new pods. It does not move running ones to even out the nodes.
          zh-CN: 调度器只安排新 Pod，不会为了均匀而搬动运行中的 Pod。
    do:
      - run: kubectl uncordon node-1
    view: *plain
    subject: [ nodes//node-1 ]
    says:
      en: node-1 can take pods again, but none moves back.
      zh-CN: node-1 又能接收 Pod 了，但没有 Pod 搬回来。
    goal:
      - objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-1 }, count: 0 }
      - objects: { kind: node, name: node-1, where: { spec.unschedulable: false } }

  - name: { en: A budget sets the pace, zh-CN: 由预算控制节奏 }
    text:
      en: Draining [node-2](nodes//node-2) could evict two pods at once, and a new one needs six seconds to start. A **PodDisruptionBudget** says how many must stay available. The API server refuses any eviction that would break it, and the drain [tries again](#lanes) every five seconds, here for half a minute.
      zh-CN: 腾空 [node-2](nodes//node-2) 可能同时驱逐两个 Pod，而新 Pod 启动要六秒。**干扰预算**（PodDisruptionBudget）规定至少要有几个 Pod 保持可用：超出预算的驱逐，API 服务器一律拒绝，drain 则每五秒[重试](#lanes)一次，这里最多等半分钟。
    keywords: [ PDB, minAvailable, Cannot evict pod as it would violate the pod's disruption budget ]
    knobs:
      - { name: budget, label: { en: Pods that must stay available, zh-CN: 至少保持可用的 Pod 数 }, min: 1, max: 5, start: 3 }
      - { name: replicas, label: { en: Replicas, zh-CN: 副本数 }, min: 4, max: 6, start: 4 }
    do:
      - run: kubectl scale deployment web --replicas=$KNOB(replicas)
      - apply: budget.yaml
      - run: kubectl drain node-2 --ignore-daemonsets --timeout=30s
    since: 3
    play: [ schedule, bind ]
    view: { name: cluster }
    cause: refuse
    lines: |
      kind: PodDisruptionBudget
      spec:
        minAvailable: $KNOB(budget)
    subject: [nodes//node-2]
    says:
      en: The second pod is evicted only after the first one’s replacement is ready.
      zh-CN: 等补上的新 Pod 就绪之后，第二个 Pod 才被驱逐。
    goal:
      - objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-2 }, count: 0 }
      - ran: { command: drain, exitCode: 0, output: { contains: disruption budget } }
    measures:
      drained: { printed: node-2 drained }
      least: { least: ready, of: web }
      took: { last: ready, of: web }
      replicas: { output: 'kubectl get deployment web -o jsonpath={.spec.replicas}' }
    results:
      - seen: { drained: null }
        says: { en: 'The budget can spare none of the $SEEN(replicas) pods, so the drain times out.', zh-CN: 预算要求保留全部 $SEEN(replicas) 个 Pod，drain 最终超时。 }
      - says: { en: 'Both pods were replaced in $SEEN(took) s, and at least $SEEN(least) were always ready.', zh-CN: 两个 Pod 在 $SEEN(took) 秒内换完，其间至少有 $SEEN(least) 个就绪。 }
    turn:
      ask: { en: 'finish the drain with four pods always ready, and as few replicas as possible.', zh-CN: 完成腾空，始终保持四个 Pod 就绪，副本数越少越好。 }
      seen: { drained: node-2 drained, least: { min: 4 }, replicas: 5 }
      parts:
        drained: { en: 'drained', zh-CN: '完成腾空' }
        least: { en: '4 always ready, now $SEEN(least)', zh-CN: '始终 4 个就绪，现在 $SEEN(least) 个' }
        replicas: { en: 'fewest replicas', zh-CN: '副本最少' }
      solution: { budget: 4, replicas: 5 }

quiz:
  stop: 4
  ask:
    en: 'Three pods have a budget of `minAvailable: 3`. Which of these does it prevent?'
    zh-CN: '三个 Pod 设置了 `minAvailable: 3` 的干扰预算。该预算能阻止哪种情况？'
  options:
    - text:
        en: Losing a pod when a node fails
        zh-CN: 节点故障导致 Pod 丢失
      because:
        en: A failing node asks nobody.
        zh-CN: 节点故障不受干扰预算的约束。
    - text:
        en: Deleting a pod with kubectl delete
        zh-CN: 用 kubectl delete 删除 Pod
      because:
        en: A plain deletion does not consult the budget.
        zh-CN: 直接删除不经过预算检查。
    - text:
        en: Evicting a pod in a drain
        zh-CN: 腾空节点时驱逐 Pod
      right: true
      because:
        en: A drain uses the eviction API, which checks the budget.
        zh-CN: drain 调用的是驱逐 API，该 API 会检查预算。
lesson: maintenance
docs: /docs/tasks/administer-cluster/safely-drain-node/
