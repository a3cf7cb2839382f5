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
  en: The less important programs do. A pod’s PriorityClass puts it ahead in the queue. If it fits nowhere, the scheduler preempts pods of lower priority, and never of equal or higher.
  zh-CN: 由不太重要的程序让位。PriorityClass 决定 Pod 排队的先后。Pod 无处可放时，调度器会抢占优先级更低的 Pod，但从不抢占同级或更高级的 Pod。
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
            priorityClassName: medium
            containers:
              - name: site
                image: hashicorp/http-echo:1.0
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
                resources:
                  requests: {cpu: 4}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        selector: {app: site}
        ports: [{port: 80, targetPort: 5678}]
  - name: api.yaml
    text: |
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
        name: mail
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
  - apply: site.yaml
  - apply: api.yaml
  - apply: batch.yaml
  - visitors: { service: site, rate: 3 }

thumbnail: 4
stops:
  - name: { en: The order of the queue, zh-CN: 排队的顺序 }
    text:
      en: 'In a full hospital, the urgent patient goes first. A pod’s urgency is its **priority**, a number that it gets from a **PriorityClass**. Your site and `api` fill [both nodes](#board-node), and `batch`, with priority 10, waits in [the queue](#board-queue). Now `mail` arrives, with 100.'
      zh-CN: 医院满员时，医生会先看急症病人。Pod 有多急，看的是**优先级**，这个数值来自 Pod 引用的 **PriorityClass**。你的网站和 `api` 占满了[两个节点](#board-node)，优先级 10 的 `batch` 正在[队列](#board-queue)里等。这时，优先级 100 的 `mail` 来了。
    do:
      - apply: mail.yaml
    view: { name: scheduling, section: board, without: [ lanes ] }
    subject: [ queue ]
    lines: 'priorityClassName: medium'
    says:
      en: mail came after batch, but its higher priority puts it first in the queue.
      zh-CN: mail 比 batch 来得晚，但优先级更高，排在队首。
    goal:
      - objects: { kind: pods, selector: app=batch, where: { 'status.conditions[type=PodScheduled].message': { contains: Insufficient cpu } }, count: 1 }
      - objects: { kind: pods, selector: app=mail, where: { 'status.conditions[type=PodScheduled].message': { contains: Insufficient cpu } }, count: 1 }

  - name: { en: api ends and frees a node, zh-CN: api 结束，空出一个节点 }
    text:
      en: '[mail](pods/default/mail) cannot push anybody out, because the running pods are just as important. Now we delete `api`. One node is free, and [batch](pods/default/batch) has waited longer for it.'
      zh-CN: '[mail](pods/default/mail) 谁也赶不走，因为正在运行的 Pod 和它一样重要。现在删掉 `api`，空出一个节点，而 [batch](pods/default/batch) 等得更久。'
    do:
      - run: kubectl delete pod api
    view: { name: scheduling, section: board, without: [ lanes ] }
    subject: [ pods/default/mail ]
    says:
      en: The free node goes to mail, and batch keeps waiting.
      zh-CN: 空出的节点给了 mail，batch 继续等待。
    goal:
      - objects: { kind: pods, selector: app=mail, where: { spec.nodeName: { exists: true } }, count: 1 }
      - objects: { kind: pods, selector: app=batch, where: { 'status.conditions[type=PodScheduled].message': { contains: Insufficient cpu } }, count: 1 }

  - name: { en: mail ends and frees it again, zh-CN: mail 结束，节点又空了 }
    text:
      en: '`mail` has done its work, and we delete it. Only [batch](pods/default/batch) still waits. Will the scheduler save the node for a more important pod, which may come later?'
      zh-CN: '`mail` 的任务完成了，我们把它删掉。还在等的只剩 [batch](pods/default/batch)。调度器会不会空着节点，留给以后更重要的 Pod？'
    do:
      - run: kubectl delete pod mail
    view: { name: scheduling, section: board, without: [ lanes ] }
    subject: [ pods/default/batch ]
    says:
      en: 'The node is not kept free: batch gets it, and the cluster is full again.'
      zh-CN: 调度器不会预留节点：batch 分到了节点，集群又满了。
    goal:
      objects: { kind: pods, selector: app=batch, where: { spec.nodeName: { exists: true } }, count: 1 }

  - name: { en: The site needs a second copy, zh-CN: 网站需要第二个副本 }
    text:
      en: A crowd is coming, and your site needs [a second copy](#decision-pod), which takes a whole [node](nodes//*). It has priority 100. Making room for a pod by deleting less important ones is called **preemption**.
      zh-CN: 访客马上要多起来，网站需要[第二个副本](#decision-pod)。这个副本要占一整个[节点](nodes//*)，优先级是 100。删除不那么重要的 Pod 来腾位置，叫作**抢占**。
    aside:
      en: 'The deleted pod, the **victim**, gets its usual time to shut down. Where several nodes would do, the scheduler prefers the one whose victim has the lowest priority. A class with `preemptionPolicy: Never` only waits.'
      zh-CN: '**被抢占者**仍有时间体面终止。如果几个节点都能腾出位置，调度器会挑被抢占者优先级最低的那个节点。PriorityClass 如果写了 `preemptionPolicy: Never`，就表示放弃抢占。'
    keywords: [Preempted, preemptionPolicy]
    poll:
      question:
        en: site needs a second copy, and both nodes are full. What happens?
        zh-CN: site 需要第二个副本，两个节点却都满了。会怎样？
      options:
        - { en: batch is deleted, zh-CN: batch 被删除 }
        - { en: batch is paused, zh-CN: batch 被暂停 }
        - { en: The copy waits, zh-CN: 副本排队等待 }
      right: 0
      whyNot:
        - en: Kubernetes cannot pause a pod. To free its CPUs, it must delete the pod.
          zh-CN: Kubernetes 不能暂停 Pod。要腾出 CPU，只能删除 Pod。
        - en: It would wait among pods that are as important as itself, but batch has a lower priority.
          zh-CN: 别的 Pod 都同样重要时，副本才会等待，而 batch 的优先级更低。
    label: { en: May preempt, zh-CN: 可以抢占 }
    do:
      - run: kubectl scale deployment site --replicas=2
    view: { name: scheduling, lastStep: 3 }
    subject: [podToPlace]
    says:
      en: 'Preemption: the scheduler deletes batch, of lower priority, to make room.'
      zh-CN: 这就是抢占：调度器删除优先级更低的 batch，腾出位置。
    goal:
      - objects: { kind: pods, selector: app=batch, count: 0 }
      - objects: { kind: pods, selector: app=site, where: { spec.nodeName: { exists: true } }, count: 2 }
    choices:
      - label: { en: A pod that never preempts, zh-CN: 换一个从不抢占的 Pod }
        do:
          - apply: pay.yaml
            replace: [ { from: high, to: high-but-patient } ]
        lines: |
          kind: PriorityClass
          preemptionPolicy: Never
        subject: [podToPlace]
        says:
          en: pay has the highest priority, but it waits until a node is free.
          zh-CN: pay 的优先级最高，但也只能等节点空出来。
        goal:
          - objects: { kind: pods, selector: app=batch, where: { spec.nodeName: { exists: true } }, count: 1 }
          - objects: { kind: pods, selector: app=pay, where: { 'status.conditions[type=PodScheduled].message': { contains: Insufficient cpu } }, count: 1 }

  - name: { en: Start again and choose the victim, zh-CN: 从头再来，决定谁让位 }
    deeper: true
    text:
      en: We clear the cluster. Now [node-1](nodes//node-1) is filled by two pods of priority 100, and [node-2](nodes//node-2) by `db` alone. [pay](#decision-pod) needs a whole node. Disruption budgets aside, the scheduler compares each node’s most important victim first, and only then the others.
      zh-CN: 我们清空集群。现在 [node-1](nodes//node-1) 被两个优先级 100 的 Pod 占满，[node-2](nodes//node-2) 被 `db` 独占，而 [pay](#decision-pod) 需要一整个节点。不考虑干扰预算时，调度器先比较各节点上最重要的那个被抢占者，优先级相同时才比较其余的被抢占者。
    knobs:
      - { name: db, label: { en: The priority of db, zh-CN: db 的优先级 }, min: 50, max: 300, step: 50, start: 200 }
      - { name: pay, label: { en: The priority of pay, zh-CN: pay 的优先级 }, min: 50, max: 300, step: 50, start: 300 }
    do:
      - visitors: { service: site, rate: 0 }
      - run: kubectl delete -f site.yaml
      - apply: full.yaml
      - apply: pay.yaml
        replace: [ { from: high, to: pay } ]
    since: 4
    view: { name: scheduling, select: pods/default/pay, lastStep: 3 }
    lines: |
      # PriorityClass db
      value: $KNOB(db)
      # PriorityClass pay
      value: $KNOB(pay)
    subject: [podToPlace]
    says:
      en: Two less important pods are preempted, rather than one that is more important.
      zh-CN: 宁可抢占两个次要的 Pod，也不动一个更重要的 Pod。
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
        says: { en: 'The priorities tie, so one victim is better than two, and db goes.', zh-CN: 优先级相同，抢占一个总比两个好，于是 db 让位。 }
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
        zh-CN: 清空一个节点也放不下这个 Pod。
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
