question:
  en: How do I keep pods on a node, together or apart?
  zh-CN: 怎样让 Pod 去指定节点、彼此靠近或彼此分开？
wordings:
  en:
    - How do I assign a pod to a specific node?
    - How do nodeSelector and node affinity differ?
    - What are pod affinity and anti-affinity?
    - How can I influence scheduling?
    - How do I keep replicas on different nodes?
  zh-CN:
    - 如何把 Pod 调度到指定节点
    - 节点亲和性和 Pod 亲和性、反亲和性
    - Pod 有哪些调度方式
    - 硬亲和与软亲和的区别
    - 如何让副本运行在不同的节点上
answer:
  en: You give each program rules about machines and neighbours. A node selector or affinity chooses by label, and anti-affinity keeps pods apart. A required rule filters nodes, and a preferred one only scores them.
  zh-CN: 给程序定下规则：在哪些机器上运行，和谁做邻居。nodeSelector 和亲和性按标签挑选，反亲和性让 Pod 彼此分开。必需的规则用于过滤，偏好规则只影响打分。
cluster:
  nodes:
    - { name: node-1, labels: { disk: hdd } }
    - { name: node-2, labels: { disk: ssd } }
    - { name: node-3, labels: { disk: hdd, price: low } }

files:
  - name: site.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: 1
        selector:
          matchLabels: {app: site}
        template:
          metadata:
            labels: {app: site}
          spec:
            affinity:
              podAntiAffinity:
                $KNOB(rule.lines)
            containers:
              - name: site
                image: hashicorp/http-echo:1.0
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        selector: {app: site}
        ports: [{port: 80, targetPort: 5678}]
  - name: db.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: db
        labels: {app: db}
      spec:
        nodeSelector: {disk: ssd}
        containers:
          - name: app
            image: nginx:1.27
  - name: preferred.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: search
        labels: {app: search}
      spec:
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              preference:
                matchExpressions:
                - key: disk
                  operator: In
                  values: [nvme]
        containers:
          - name: app
            image: nginx:1.27
  - name: required.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: search
        labels: {app: search}
      spec:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
              - matchExpressions:
                - key: disk
                  operator: In
                  values: [nvme]
        containers:
          - name: app
            image: nginx:1.27
  - name: api.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: api
        labels: {app: api}
      spec:
        affinity:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: db}
        containers:
          - name: app
            image: nginx:1.27
  - name: cache.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: cache
      spec:
        affinity:
          nodeAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - weight: $KNOB(ssd)
              preference:
                matchExpressions:
                - {key: disk, operator: In, values: [ssd]}
            - weight: $KNOB(cheap)
              preference:
                matchExpressions:
                - {key: price, operator: In, values: [low]}
        containers:
          - name: app
            image: nginx:1.27
setup:
  - apply: site.yaml
  - visitors: { service: site, rate: 3 }

thumbnail: 3
stops:
  - name: { en: The database needs a fast disk, zh-CN: 数据库需要快速磁盘 }
    text:
      en: Your site gets a database, which needs a fast disk. Each [node](nodes//*) has a **label** that says which disk it has. A **node selector** lists the labels that a pod insists on. Watch where [the database](#decision-pod) goes.
      zh-CN: 你的网站要加一个数据库，它需要快速磁盘。每个[节点](nodes//*)都用**标签**写明自己的磁盘类型，Pod 则用 **nodeSelector** 列出必须具备的标签。看看[数据库](#decision-pod)去了哪里。
    aside:
      en: You could also write the node’s name into the pod, as `nodeName`. That bypasses the scheduler, and no other node can ever take its place.
      zh-CN: 也可以用 `nodeName` 直接把节点名写进 Pod。这样就绕过了调度器，也不能再改用别的节点。
    keywords: [ nodeSelector, nodeName, didn't match Pod's node affinity/selector, 定向调度 ]
    label: nodeSelector
    do:
      - apply: db.yaml
    view: { name: scheduling, select: pods/default/db }
    lines: 'nodeSelector: {disk: ssd}'
    subject: [podToPlace]
    says:
      en: Only node-2 has the label disk=ssd, so db goes there.
      zh-CN: 只有 node-2 带着 disk=ssd 标签，db 就去了那里。
    goal:
      objects: { kind: pods, selector: app=db, where: { spec.nodeName: node-2 }, count: 1 }
    choices:
      - label: nodeName
        do:
          - fault: { type: componentStop, component: kube-scheduler }
          - apply: db.yaml
            replace: [ { from: 'nodeSelector: {disk: ssd}', to: 'nodeName: node-2' } ]
        subject: [ pods/default/db ]
        view: { name: cluster, layers: [ control-plane ], without: [ lanes ] }
        lines: 'nodeName: node-2'
        says:
          en: The scheduler is never asked, so db starts on node-2 even while the scheduler is stopped.
          zh-CN: 这种写法完全绕过调度器：即使停掉调度器，db 照样在 node-2 上启动。
        goal:
          objects: { kind: pods, selector: app=db, where: { spec.nodeName: node-2 }, count: 1 }

  - name: { en: A rule or a wish, zh-CN: 必需还是偏好 }
    text:
      en: '**Node affinity** is a richer selector, which can be **required** or only **preferred**. [Your site’s search](#decision-pod) asks for `disk=nvme`, which [no node](nodes//*) has. Try it both ways.'
      zh-CN: '**节点亲和性**是加强版的 nodeSelector，可以是**必需**的（硬性），也可以只是**偏好**（软性）。[网站的搜索服务](#decision-pod)想要 `disk=nvme`，而[所有节点](nodes//*)都没有这个标签。两种写法都试试。'
    aside:
      en: Both field names end in “IgnoredDuringExecution”, because a running pod stays even if the labels change.
      zh-CN: 两个长字段名都以 IgnoredDuringExecution 结尾，意思是 Pod 运行之后，标签再变化也不受影响。
    keywords: [ nodeAffinity ]
    label: { en: Preferred, zh-CN: 偏好 }
    do:
      - apply: preferred.yaml
    view: { name: scheduling, select: pods/default/search }
    lines: |
      preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 100
        preference:
          matchExpressions:
          - key: disk
            operator: In
            values: [nvme]
    subject: [podToPlace]
    says:
      en: 'It is only a wish: no node has the label, and search is placed anyway.'
      zh-CN: 这只是偏好：没有节点带这个标签，search 照样被调度。
    goal:
      objects: { kind: pods, selector: app=search, where: { spec.nodeName: { exists: true } }, count: 1 }
    choices:
      - label: { en: Required, zh-CN: 必需 }
        do:
          - apply: required.yaml
        lines: |
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
            - matchExpressions:
              - key: disk
                operator: In
                values: [nvme]
        subject: [podToPlace]
        says:
          en: Every node is ruled out, and the pod stays Pending.
          zh-CN: 所有节点都被排除，Pod 一直处于 Pending。
        goal:
          objects: { kind: pods, selector: app=search, where: { 'status.conditions[type=PodScheduled].message': { contains: node affinity } }, count: 1 }

  - name: { en: api must be beside the database, zh-CN: api 必须挨着数据库 }
    text:
      en: 'Sometimes the neighbours matter more than the node. [Your site’s api](#decision-pod) calls `db` all the time, so its **pod affinity** asks to be near a pod labelled `app=db`. The `topologyKey` says what “near” means: here the same node, though it could be the same zone.'
      zh-CN: 有时邻居是谁比节点本身更重要。[网站的 api](#decision-pod) 频繁访问 `db`，于是用 **Pod 亲和性**要求靠近带 `app=db` 标签的 Pod。怎样才算“靠近”由 `topologyKey` 决定：这里指同一个节点，也可以改成同一个可用区。
    keywords: [ podAffinity ]
    do:
      - apply: api.yaml
    view: { name: scheduling, select: pods/default/api }
    lines: |
      # affinity.podAffinity
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels: {app: db}
    subject: [podToPlace]
    says:
      en: Only node-2 has a pod labelled app=db, so api joins it.
      zh-CN: 只有 node-2 上有 app=db 的 Pod，api 也就去了那里。
    goal:
      objects: { kind: pods, selector: app=api, where: { spec.nodeName: node-2 }, count: 1 }

  - name: { en: Apart, zh-CN: 彼此分开 }
    text:
      en: The copies of your site should not fail together. So they have a **pod anti-affinity** against their own label, which keeps them on [different nodes](nodes//*). We remove `search` and `api`, and you ask for more copies than there are nodes.
      zh-CN: 网站的几个副本不该一起出故障，所以它们针对自己的标签设置了 **Pod 反亲和性**，好分到[不同的节点](nodes//*)上。我们先撤掉 `search` 和 `api`，再让副本数超过节点数。
    keywords: [ podAntiAffinity, didn't match pod anti-affinity rules ]
    poll:
      question:
        en: Four copies of site must avoid each other. How many run?
        zh-CN: site 的四个副本必须互相避开，能运行几个？
      options:
        - { en: All four, zh-CN: 四个都能 }
        - { en: Three, zh-CN: 三个 }
        - { en: None, zh-CN: 一个也不能 }
      right: 1
      whyNot:
        - en: The rule is required, so two copies may not share a node, even if it has room for both.
          zh-CN: 规则是必需的，所以即使节点放得下，两个副本也不能共用一个节点。
        - en: Each copy is placed separately, so the one that finds no node does not hold back the others.
          zh-CN: 每个副本是单独调度的，某个副本找不到节点，不会影响其他副本。
    knobs:
      - { name: replicas, label: { en: Replicas, zh-CN: 副本数 }, min: 2, max: 6, start: 4 }
      - name: rule
        label: { en: The rule is, zh-CN: 规则类型 }
        options:
          - value: required
            label: { en: Required, zh-CN: 必需 }
            parts:
              lines: |
                requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector: {matchLabels: {app: site}}
          - value: preferred
            label: { en: Preferred, zh-CN: 偏好 }
            parts:
              lines: |
                preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  podAffinityTerm:
                    topologyKey: kubernetes.io/hostname
                    labelSelector: {matchLabels: {app: site}}
        start: required
    do:
      - run: kubectl delete pod search api --ignore-not-found
      - { when: { rule: preferred }, run: kubectl delete deployment site }
      - { apply: site.yaml, replace: [{ from: 'replicas: 1', to: 'replicas: $KNOB(replicas)' }] }
    since: 3
    play: [ schedule, bind ]
    view: { name: scheduling }
    lines: |
      # affinity.podAntiAffinity
      $KNOB(rule.lines)
    subject: [podToPlace]
    says:
      en: Each node takes one copy. The fourth stays Pending, although there is room.
      zh-CN: 每个节点分到一个副本。资源虽然还够，第四个副本却一直处于 Pending。
    goal:
      objects: { kind: pods, selector: app=site, where: { 'status.conditions[type=PodScheduled].message': { contains: anti-affinity } }, count: 1 }
    measures:
      ready: { output: 'kubectl get deployment site -o jsonpath={.status.readyReplicas}' }
      waiting: { output: 'kubectl get deployment site -o jsonpath={.status.unavailableReplicas}' }
    results:
      - seen: { waiting: { min: 1 } }
        says: { en: 'Each node takes one, which leaves $SEEN(waiting|pod|pods) Pending.', zh-CN: 每个节点分到一个副本，剩下 $SEEN(waiting) 个一直处于 Pending。 }
      - seen: { ready: { min: 4 } }
        says: { en: 'All $SEEN(ready) run, because a preference lets them share a node.', zh-CN: $SEEN(ready) 个副本都在运行，因为偏好规则允许共用节点。 }
      - says: { en: 'Each of the $SEEN(ready) pods has a node of its own.', zh-CN: $SEEN(ready) 个 Pod 各占一个节点。 }

  - name: { en: Two wishes, zh-CN: 两个偏好 }
    text:
      en: Preferences can conflict. [Your site’s cache](#decision-pod) would like the SSD of [node-2](nodes//node-2), and the low price of [node-3](nodes//node-3). Each preference has a **weight** from 1 to 100. The best node gets full [points](#decision-score), and the others a share, so only the ratio of the weights matters.
      zh-CN: 偏好之间可能互相冲突。[网站的缓存](#decision-pod)既想用带 SSD 的 [node-2](nodes//node-2)，又想用便宜的 [node-3](nodes//node-3)。每条偏好有一个 1 到 100 的**权重**。最符合的节点得[满分](#decision-score)，其余按比例得分，所以起作用的只是权重之比。
    keywords: [ weight, 权重 ]
    knobs:
      - { name: ssd, label: { en: The weight of an SSD, zh-CN: SSD 的权重 }, min: 10, max: 100, step: 10, start: 80 }
      - { name: cheap, label: { en: The weight of a low price, zh-CN: 低价的权重 }, min: 10, max: 100, step: 10, start: 40 }
    do:
      - apply: cache.yaml
    view: { name: scheduling, select: pods/default/cache }
    lines: |
      # disk=ssd
      - weight: $KNOB(ssd)
      # price=low
      - weight: $KNOB(cheap)
    subject: [score]
    says:
      en: The SSD weighs twice as much as the price, so node-2 wins.
      zh-CN: SSD 的权重是低价的两倍，node-2 胜出。
    goal:
      objects: { kind: pod, name: cache, where: { spec.nodeName: node-2 } }
    measures:
      node: { output: 'kubectl get pod cache -o jsonpath={.spec.nodeName}' }
      ssd: { output: 'kubectl get pod cache -o jsonpath={..weight}', match: '^\d+' }
    results:
      - seen: { ssd: $KNOB(cheap) }
        says: { en: 'The weights tie, so other scores or chance decide: $SEEN(node).', zh-CN: 权重相同，只能看其他得分或随机决定，结果是 $SEEN(node)。 }
      - seen: { node: node-2 }
        says: { en: 'At $KNOB(ssd) to $KNOB(cheap), the pod goes to node-2, which has the SSD.', zh-CN: 权重为 $KNOB(ssd) 比 $KNOB(cheap)，Pod 去了有 SSD 的 node-2。 }
      - says: { en: 'At $KNOB(ssd) to $KNOB(cheap), the pod goes to the cheap $SEEN(node).', zh-CN: 权重为 $KNOB(ssd) 比 $KNOB(cheap)，Pod 去了便宜的 $SEEN(node)。 }

table:
  - [ { en: Field, zh-CN: 字段 }, { en: Looks at, zh-CN: 依据 }, { en: Can be preferred, zh-CN: 可设为偏好 } ]
  - [ nodeName, { en: The node’s name, zh-CN: 节点名 }, { en: No, zh-CN: 否 } ]
  - [ nodeSelector, { en: Labels of nodes, zh-CN: 节点的标签 }, { en: No, zh-CN: 否 } ]
  - [ nodeAffinity, { en: Labels of nodes, zh-CN: 节点的标签 }, { en: Yes, zh-CN: 是 } ]
  - [ 'podAffinity, podAntiAffinity', { en: Labels of other pods, zh-CN: 其他 Pod 的标签 }, { en: Yes, zh-CN: 是 } ]

quiz:
  stop: 1
  ask:
    en: A Deployment’s pod requires the node label `disk=ssd`. Somebody removes that label from its node. What happens to the pod?
    zh-CN: 某 Deployment 的 Pod 要求节点带有 `disk=ssd` 标签。有人删除了 Pod 所在节点的这个标签，Pod 会怎样？
  options:
    - text:
        en: It keeps running there
        zh-CN: 继续在原处运行
      right: true
      because:
        en: The rule applies when the pod is placed, and is ignored during execution.
        zh-CN: 规则只在调度时起作用，运行期间不再检查。
    - text:
        en: It moves to another node with an SSD
        zh-CN: 迁移到另一个有 SSD 的节点
      because:
        en: A pod never changes its node.
        zh-CN: Pod 从不更换节点。
    - text:
        en: It becomes Pending again
        zh-CN: 回到 Pending 状态
      because:
        en: A pod that has a node is never scheduled again.
        zh-CN: 已分到节点的 Pod 不会再被调度。
lesson: node-affinity
docs: /docs/concepts/scheduling-eviction/assign-pod-node/
