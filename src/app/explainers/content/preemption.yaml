question:
  en: Who gives way when the cluster is full?
  zh-CN: 集群满了，谁给谁让位？
wordings:
  en:
    - How do pod priority and preemption work?
    - What is a PriorityClass?
    - How do I make sure that a critical pod is scheduled?
  zh-CN:
    - Pod 的优先级与抢占
    - PriorityClass 有什么用
    - 抢占式调度的过程
answer:
  en: 'The less important programs do: they wait longer, and may be stopped to make room. Each pod takes a priority from its PriorityClass, and if one fits nowhere, the scheduler may preempt, which deletes pods of lower priority on one node. Pods of equal or higher priority are never its victims.'
  zh-CN: 不太重要的程序让路：它们排在后面，还可能被停掉，好腾出位置。Pod 的优先级来自它的 PriorityClass；如果某个 Pod 哪里都放不下，调度器可以抢占，即删除某个节点上优先级更低的 Pod。优先级相同或更高的 Pod 不会被抢占。
cluster:
  nodes:
    - { name: node-1, zone: zone-a }
    - { name: node-2, zone: zone-a }

files:
  - name: classes.yaml
    text: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata:
        name: low
      value: 10
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata:
        name: medium
      value: 100
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata:
        name: high
      value: 1000
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata:
        name: high-but-patient
      value: 1000
      preemptionPolicy: Never
  - name: running.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        labels: {app: web}
      spec:
        priorityClassName: medium
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 4}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: api
        labels: {app: api}
      spec:
        priorityClassName: medium
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 4}
  - name: batch.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: batch
        labels: {app: batch}
      spec:
        priorityClassName: low
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 4}
  - name: mail.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: mail
        labels: {app: mail}
      spec:
        priorityClassName: medium
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 4}
  - name: pay.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: pay
        labels: {app: pay}
      spec:
        priorityClassName: high
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 4}
  - name: full.yaml
    text: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata:
        name: db
      value: $KNOB(db)
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata:
        name: pay
      value: $KNOB(pay)
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
      spec:
        nodeName: node-1
        priorityClassName: medium
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 2}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: api
      spec:
        nodeName: node-1
        priorityClassName: medium
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 2}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: db
      spec:
        nodeName: node-2
        priorityClassName: db
        containers:
          - name: app
            image: nginx:1.27
            resources:
              requests: {cpu: 4}
setup:
  - apply: classes.yaml
  - apply: running.yaml

thumbnail: 4
stops:
  - name: { en: The order of the queue, zh-CN: 排队的顺序 }
    text:
      en: 'In a full hospital, the urgent patient goes first. A pod’s urgency is its **priority**, a number that it gets from a **PriorityClass**. [Both nodes](#board-node) have all their CPUs reserved by pods of priority 100. Watch [the queue](#board-queue): `batch`, with 10, arrives first and waits. `mail`, with 100, arrives later, and still stands ahead of it.'
      zh-CN: 医院满员时，急症病人先看。Pod 有多急，看的是**优先级**，这个数值来自它引用的 **PriorityClass**。[两个节点](#board-node)的 CPU 都被优先级 100 的 Pod 占满了。看看[队列](#board-queue)：优先级 10 的 `batch` 先到，只能等待；优先级 100 的 `mail` 后到，却排到了它前面。
    do:
      - apply: batch.yaml
      - apply: mail.yaml
    view: { name: scheduling, section: board, without: [ lanes ] }
    subject: [ queue ]
    lines: |
      kind: PriorityClass
      metadata:
        name: medium
      value: 100
    says:
      en: mail came after batch, but its higher priority puts it first in the queue.
      zh-CN: mail 比 batch 来得晚，但优先级更高，排在队首。
    goal:
      - objects: { kind: pods, selector: app=batch, where: { 'status.conditions[type=PodScheduled].message': { contains: Insufficient cpu } }, count: 1 }
      - objects: { kind: pods, selector: app=mail, where: { 'status.conditions[type=PodScheduled].message': { contains: Insufficient cpu } }, count: 1 }

  - name: { en: The first free place, zh-CN: 空位先给谁 }
    text:
      en: '[mail](pods/default/mail) could not push anybody out, because the running pods are just as important. But when we delete `api`, both waiting pods are tried again in the order of their priority. `mail` takes the free node, and [batch](pods/default/batch) goes on waiting, however long it has been there.'
      zh-CN: '[mail](pods/default/mail) 赶不走任何人，因为正在运行的 Pod 和它一样重要。不过我们删掉 `api` 之后，两个等待中的 Pod 会按优先级依次重试：`mail` 得到了空出来的节点，[batch](pods/default/batch) 等得再久，也得继续等。'
    do:
      - run: kubectl delete pod api
    view: { name: scheduling, section: board, without: [ lanes ], lastStep: 3 }
    subject: [ pods/default/mail ]
    says:
      en: The free node goes to mail, and batch keeps waiting.
      zh-CN: 空出的节点给了 mail，batch 继续等待。
    goal:
      - objects: { kind: pods, selector: app=mail, where: { spec.nodeName: { exists: true } }, count: 1 }
      - objects: { kind: pods, selector: app=batch, where: { 'status.conditions[type=PodScheduled].message': { contains: Insufficient cpu } }, count: 1 }

  - name: { en: Low priority runs on spare room, zh-CN: 低优先级用空闲资源 }
    text:
      en: A low priority does not make a pod slower, and no room is saved for future pods. We delete `web` too, and nobody more important is waiting, so [batch](pods/default/batch) finally runs. The cluster is full again, now with one pod of priority 100 and one of priority 10.
      zh-CN: 优先级低并不会让 Pod 跑得慢，集群也不会特意为别人空着位置。我们把 `web` 也删掉，此时没有更重要的 Pod 在等，[batch](pods/default/batch) 终于运行起来。集群又满了：一个 Pod 优先级是 100，另一个是 10。
    do:
      - run: kubectl delete pod web
    view: { name: scheduling, section: board, without: [ lanes ], lastStep: 3 }
    subject: [ pods/default/batch ]
    says:
      en: With nobody ahead of it, batch gets the next free node.
      zh-CN: 前面没人了，batch 得到了下一个空位。
    goal:
      objects: { kind: pods, selector: app=batch, where: { spec.nodeName: { exists: true } }, count: 1 }

  - name: { en: The victim, zh-CN: 谁被抢占 }
    text:
      en: 'Now `pay` arrives with priority 1000. The scheduler may delete less important pods for it, which is called **preemption**. Either [node](nodes//*) would do, so it prefers the one whose **victim** has the lowest priority. The victim gets its usual time to shut down. A class with `preemptionPolicy: Never` only waits.'
      zh-CN: '现在来了优先级 1000 的 `pay`。调度器可以为它删除不那么重要的 Pod，这就是**抢占**。两个[节点](nodes//*)都能腾出位置，它会挑**被抢占者**优先级最低的那个，被抢占的 Pod 照常有时间体面终止。PriorityClass 如果写了 `preemptionPolicy: Never`，就表示放弃抢占。'
    keywords: [Preempted, preemptionPolicy]
    poll:
      question:
        en: A new pod with priority 1000 needs a whole node. Who gives way?
        zh-CN: 新来的 Pod 优先级是 1000，需要一整个节点。谁会让位？
      options:
        - batch
        - mail
        - { en: Both, zh-CN: 两个都让 }
      right: 0
      whyNot:
        - en: Removing mail would also make room, but the scheduler prefers the pod with the lowest priority.
          zh-CN: 删掉 mail 也能腾出位置，但调度器会优先挑优先级最低的 Pod。
        - en: The new pod needs only one node, and the scheduler removes no more pods than it has to.
          zh-CN: 新 Pod 只需要一个节点，调度器不会多删 Pod。
    label: { en: May preempt, zh-CN: 可以抢占 }
    do:
      - apply: pay.yaml
    view: &victims { name: scheduling, select: pods/default/pay, lastStep: 3 }
    lines: 'priorityClassName: high'
    subject: [podToPlace]
    says:
      en: The scheduler deletes batch, the least important pod, to make room for pay.
      zh-CN: 调度器删除了最不重要的 batch，给 pay 腾位置。
    goal:
      - objects: { kind: pods, selector: app=batch, count: 0 }
      - objects: { kind: pods, selector: app=pay, where: { spec.nodeName: { exists: true } }, count: 1 }
      - objects: { kind: pods, selector: app=mail, where: { spec.nodeName: { exists: true } }, count: 1 }
    choices:
      - label: { en: Never preempts, zh-CN: 从不抢占 }
        do:
          - apply: pay.yaml
            replace: [ { from: high, to: high-but-patient } ]
        lines: |
          kind: PriorityClass
          preemptionPolicy: Never
        subject: [podToPlace]
        says:
          en: pay has the highest priority, but it waits until a node is free.
          zh-CN: pay 的优先级最高，但要等到有节点空出来。
        goal:
          - objects: { kind: pods, selector: app=batch, where: { spec.nodeName: { exists: true } }, count: 1 }
          - objects: { kind: pods, selector: app=pay, where: { 'status.conditions[type=PodScheduled].message': { contains: Insufficient cpu } }, count: 1 }

  - name: { en: Choose the victim, zh-CN: 决定谁来让位 }
    text:
      en: Now [node-1](nodes//node-1) is filled by two pods of priority 100, and [node-2](nodes//node-2) by `db` alone. [pay](#decision-pod) needs a whole node. Disruption budgets aside, the scheduler compares each node’s most important victim first, and only then the others.
      zh-CN: 现在 [node-1](nodes//node-1) 被两个优先级 100 的 Pod 占满，[node-2](nodes//node-2) 被 `db` 独占，而 [pay](#decision-pod) 需要一整个节点。不考虑干扰预算时，调度器先比较各节点上最重要的那个被抢占者，打平了才看其余的。
    knobs:
      - { name: db, label: { en: The priority of db, zh-CN: db 的优先级 }, min: 50, max: 300, step: 50, start: 200 }
      - { name: pay, label: { en: The priority of pay, zh-CN: pay 的优先级 }, min: 50, max: 300, step: 50, start: 300 }
    do:
      - run: kubectl delete pods --all
      - apply: full.yaml
      - apply: pay.yaml
        replace: [ { from: high, to: pay } ]
    since: 3
    view: *victims
    lines: |
      # PriorityClass db
      value: $KNOB(db)
      # PriorityClass pay
      value: $KNOB(pay)
    subject: [podToPlace]
    says:
      en: Two less important pods are preempted, rather than one that is more important.
      zh-CN: 宁可抢占两个次要的 Pod，也不动一个更重要的。
    goal:
      - objects: { kind: pod, name: pay, where: { spec.nodeName: node-1 } }
      - objects: { kind: pods, count: 2 }
    measures:
      node: { output: 'kubectl get pod pay -o jsonpath={.spec.nodeName}' }
      db: { output: 'kubectl get priorityclass db -o jsonpath={.value}' }
    results:
      - seen: { node: null }
        says: { en: 'No running pod is below $KNOB(pay), so pay waits.', zh-CN: 没有哪个 Pod 的优先级低于 $KNOB(pay)，pay 只能等待。 }
      - seen: { node: node-1 }
        says: { en: 'Both pods of priority 100 go, and db, with $SEEN(db), stays.', zh-CN: 两个优先级 100 的 Pod 都被抢占，优先级 $SEEN(db) 的 db 留下了。 }
      - seen: { db: 100 }
        says: { en: 'The priorities tie, so one victim is better than two, and db goes.', zh-CN: 优先级打平，抢占一个总比两个好，于是 db 让位。 }
      - says: { en: 'db, with $SEEN(db), is the least important, and goes.', zh-CN: db 的优先级只有 $SEEN(db)，最不重要，由它让位。 }
    turn:
      ask: { en: 'make db the victim, without ranking it below the two small pods.', zh-CN: 让 db 被抢占，但它的优先级不能低于那两个小 Pod。 }
      seen: { node: node-2, db: { min: 100 } }
      parts:
        node: { en: 'db is the victim', zh-CN: 'db 被抢占' }
        db: { en: 'db does not rank lowest', zh-CN: 'db 的优先级不是最低' }
      solution: { db: 100 }

quiz:
  stop: 4
  ask:
    en: Every node has 4 CPUs and is full of pods of priority 10. A pod of priority 1000 requests 6 CPUs. Whom does it preempt?
    zh-CN: 每个节点有 4 个 CPU，都被优先级 10 的 Pod 占满了。一个优先级 1000 的 Pod 请求 6 个 CPU，它会抢占谁？
  options:
    - text:
        en: All pods of one node
        zh-CN: 一个节点上的全部 Pod
      because:
        en: Even an empty node would be too small.
        zh-CN: 就算清空一个节点也放不下。
    - text:
        en: Pods on two nodes
        zh-CN: 两个节点上的 Pod
      because:
        en: A pod runs on one node, so room on two does not help.
        zh-CN: 一个 Pod 只能在一个节点上运行，腾两个节点没有用。
    - text:
        en: Nobody
        zh-CN: 谁也不抢占
      right: true
      because:
        en: The scheduler preempts only if the pod would then fit.
        zh-CN: 只有抢占之后确实放得下，调度器才会动手。
lesson: priority
docs: /docs/concepts/scheduling-eviction/pod-priority-preemption/
