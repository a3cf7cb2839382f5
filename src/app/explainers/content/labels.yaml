question:
  en: How do labels and selectors connect objects?
  zh-CN: 标签和选择算符如何把对象关联起来？
wordings:
  en: [What are labels for?, How does a ReplicaSet differ from a ReplicationController?, What happens if I change a pod’s label?, How do labels and annotations differ?, How does a ReplicaSet know its pods?, What does the selector of a Deployment do?]
  zh-CN: [Label 有什么作用, ReplicaSet 和 ReplicationController 的区别, 修改 Pod 的标签会怎样, 标签和注解的区别, ReplicaSet 如何维持副本数, selector 和 labels 是什么关系]
answer:
  en: Things carry name tags, and whatever needs them asks for a tag, not for a name. A label is such a key and value, and Services and ReplicaSets find their pods with a selector. A pod must meet every condition of the selector, so changing one label can move it in or out.
  zh-CN: 给东西贴上记号，要用时按记号去找，而不是按名字。标签就是这样的键值对，Service 和 ReplicaSet 都用选择算符找到自己的 Pod。Pod 必须满足选择算符的每个条件，所以改一个标签就可能让它加入或退出。

cluster:
  nodes: 1
files:
  - name: pods.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: apple
        labels: {app: shop, env: prod}
      spec:
        containers:
          - {name: web, image: nginx:1.27}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: berry
        labels: {app: shop, env: test}
      spec:
        containers:
          - {name: web, image: nginx:1.27}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: cherry
        labels: {app: blog, env: prod}
      spec:
        containers:
          - {name: web, image: nginx:1.27}
  - name: service.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: shop
      spec:
        selector: {app: shop}
        ports:
          - port: 80
  - name: replicaset.yaml
    text: |
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata:
        name: shop
      spec:
        replicas: 3
        selector:
          matchLabels: {app: shop}
        template:
          metadata:
            labels: {app: shop}
          spec:
            containers:
              - {name: web, image: nginx:1.27}
  - name: others.yaml
    text: |
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata:
        name: others
      spec:
        replicas: 2
        selector:
          matchExpressions:
            - key: app
              operator: In
              values: [blog, debug]
        template:
          metadata:
            labels: {app: blog}
          spec:
            containers:
              - {name: web, image: nginx:1.27}
  - name: others-rc.yaml
    text: |
      apiVersion: v1
      kind: ReplicationController
      metadata:
        name: others
      spec:
        replicas: 2
        selector: {app: blog}
        template:
          metadata:
            labels: {app: blog}
          spec:
            containers:
              - {name: web, image: nginx:1.27}
setup:
  - apply: pods.yaml

thumbnail: 4
stops:
  - name: { en: Pick pods by label, zh-CN: 按标签挑选 Pod }
    text:
      en: 'Your site’s pods have one label, `app: site`. A pod can have many. [These three](pods/default/*) have two each: `app` says what they run, and `env` whether it is for real use or a test. A selector can have several conditions too. Change it below, and see which pods it picks.'
      zh-CN: '你的网站的 Pod 只有 `app: site` 这一个标签，其实一个 Pod 可以有很多个。[这三个 Pod](pods/default/*) 各有两个：`app` 表示运行的是什么，`env` 表示是正式使用还是测试。选择算符也可以有多个条件。在下面改一改，看看选中了哪些 Pod。'
    keywords: [label selector, 标签选择器]
    knobs:
      - name: conditions
        label: { en: The selector asks for, zh-CN: 选择算符的条件 }
        set: [app=shop, app=blog, env=prod, env=test]
        start: app=shop
    do:
      - run: kubectl get pods --selector=$KNOB(conditions)
    view: &labels { name: apps, section: labels }
    subject: [pods/default/apple, pods/default/berry]
    says:
      en: Two pods have `app=shop`. Their other labels do not matter.
      zh-CN: 两个 Pod 带有 `app=shop`，其余标签不影响结果。
    goal:
      ran: { command: get pods, output: { matches: '^NAME.*\napple.*\nberry.*$' } }
    measures:
      names: { output: 'kubectl get pods "--selector=$KNOB(conditions)" -o jsonpath={.items[*].metadata.name}' }
    results:
      - seen: { names: null }
        says: { en: 'All conditions must hold, and no pod meets them all.', zh-CN: 所有条件必须同时满足，没有一个 Pod 做得到。 }
      - seen: { names: apple berry cherry }
        says: { en: 'Without a condition, every pod is listed.', zh-CN: 不提条件，所有 Pod 都会列出来。 }
      - says: { en: 'It selects: $SEEN(names).', zh-CN: 选中的是：$SEEN(names)。 }
    turn:
      ask: { en: select apple alone., zh-CN: 只选中 apple。 }
      seen: { names: apple }
      parts:
        names: { en: 'only apple is selected', zh-CN: '只选中 apple' }
      solution: { conditions: 'app=shop,env=prod' }

  - name: { en: A Service selects, zh-CN: Service 也靠标签 }
    text:
      en: 'We add [a Service](services/default/shop), which names no pod. Its selector finds [apple](pods/default/apple) and [berry](pods/default/berry), and their addresses become its endpoints, the places to which it sends requests. If a selector matches no pod, there is no error. The Service just has no endpoints.'
      zh-CN: '我们添加一个 [Service](services/default/shop)，里面没有写任何 Pod 的名字。它的选择算符找到了 [apple](pods/default/apple) 和 [berry](pods/default/berry)，两者的地址就成了它的端点，也就是请求的去处。选择算符一个 Pod 都没选中也不会报错，只是 Service 没有端点。'
    aside:
      en: '**Annotations** are keys and values too, but they hold notes for people and tools. Selectors ignore them.'
      zh-CN: '**注解**也是键值对，但只是给人和工具看的附加信息，不能用来挑选对象。'
    keywords: [annotation, 注解]
    do:
      - apply: service.yaml
    play: [endpoints]
    view: *labels
    subject: [services/default/shop]
    lines: 'selector: {app: shop}'
    says:
      en: The Service names no pod. It sends requests to the ready pods that match.
      zh-CN: Service 不指名任何 Pod，哪个就绪的 Pod 标签匹配，请求就发给谁。
    goal:
      output: { of: &endpoints "kubectl get endpointslices -o 'jsonpath={..targetRef.name}'", matches: '^(apple berry|berry apple)$' }

  - name: { en: A ReplicaSet counts, zh-CN: ReplicaSet 按标签清点 }
    text:
      en: A ReplicaSet counts its pods with a selector too. We create [one that wants three](replicasets.apps/default/shop) with `app=shop`. Two such pods exist and have no owner, so it **adopts** them as its own, and makes only [one more](newPods). [The Service](services/default/shop) picks that one up too, without being told.
      zh-CN: ReplicaSet 清点 Pod，靠的也是选择算符。我们创建[一个 ReplicaSet](replicasets.apps/default/shop)，要求三个带 `app=shop` 的 Pod。现成的两个还没有属主，就被它**收养**了，所以只需[再建一个](newPods)。[Service](services/default/shop) 不用任何改动，也选中了这个新 Pod。
    keywords: [matchLabels, adoption]
    poll:
      question: { en: We add a ReplicaSet that keeps three app=shop pods running. How many does it create?, zh-CN: 我们加一个 ReplicaSet，让它维持三个 app=shop 的 Pod。它会新建几个？ }
      options:
        - { en: Only one, zh-CN: 只建一个 }
        - { en: Three of its own, zh-CN: 自己另建三个 }
        - { en: 'None: the label is taken', zh-CN: 不建，标签已被占用 }
      right: 0
      whyNot:
        - en: A ReplicaSet also counts matching pods that have no owner yet, and two of those already exist.
          zh-CN: 标签匹配、还没有属主的 Pod，ReplicaSet 也会算进来，而这样的 Pod 已经有两个了。
        - en: Any number of pods can have the same label, and any number of objects can select it.
          zh-CN: 同一个标签可以贴在任意多个 Pod 上，也可以被任意多个对象用来挑选 Pod。
    do:
      - apply: replicaset.yaml
    play: [adoptAndCreate]
    view: *labels
    subject: [newPods]
    lines: |
      replicas: 3
      selector:
        matchLabels: {app: shop}
    says:
      en: The ReplicaSet adopted the two pods that match, and created only one.
      zh-CN: ReplicaSet 收养了两个匹配的 Pod，只新建了一个。
    goal:
      - &threeOwned
        objects: { kind: pods, where: { 'metadata.ownerReferences[0].name': shop }, count: 3 }
      - objects: { kind: pods, count: 4 }
      - output: { of: *endpoints, contains: shop- }

  - name: { en: Change a label, zh-CN: 改一个标签 }
    text:
      en: Change a pod’s label. The selectors are checked again at once, and [the ReplicaSet](replicasets.apps/default/shop) keeps its count at three. That is a handy way to take a faulty pod out of [the Service](services/default/shop) and examine it. It also means that a careless label can cost you a pod.
      zh-CN: 改掉一个 Pod 的标签。选择算符会立刻重新匹配，[ReplicaSet](replicasets.apps/default/shop) 则把数量维持在三个。用这个办法，可以把有问题的 Pod 从 [Service](services/default/shop) 里摘出来慢慢排查；反过来，随手打错一个标签，也可能害得某个 Pod 被删。
    keywords: [kubectl label, relabel]
    knobs:
      - name: pod
        label: { en: The pod (or click it), zh-CN: 哪个 Pod（也可以在视图中点击） }
        options:
          - { value: apple, target: pods/default/apple }
          - { value: berry, target: pods/default/berry }
          - { value: cherry, target: pods/default/cherry }
        start: apple
      - { name: label, label: { en: Gets the label, zh-CN: 打上的标签 }, options: [app=debug, app=shop, env=dev], start: app=debug }
    do:
      - run: kubectl label pod $KNOB(pod) $KNOB(label) --overwrite
    play: [releaseAndReplace, deletePods]
    view: *labels
    subject: [pods/default/$KNOB(pod), newPods]
    says:
      en: '`apple` still runs, but nothing selects it. The ReplicaSet has made a replacement.'
      zh-CN: '`apple` 还在运行，但不再被选中，ReplicaSet 另外补了一个。'
    goal:
      - *threeOwned
      - objects: { kind: pod, name: apple, where: { status.phase: Running, metadata.ownerReferences: { exists: false } } }
      - not: { output: { of: *endpoints, contains: apple } }
    results:
      - goal: &noneMade
          objects: { kind: pods, where: { metadata.generateName: shop- }, count: 0 }
        says: { en: 'With $KNOB(pod), four pods matched, so the ReplicaSet deleted the one that it had made.', zh-CN: 算上 $KNOB(pod) 就有四个，于是 ReplicaSet 删掉了自己建的那个。 }
      - goal: { objects: { kind: pods, count: 5 } }
        says: { en: '$KNOB(pod) still runs, but nothing selects it. The ReplicaSet has made a replacement.', zh-CN: $KNOB(pod) 还在运行，但不再被选中，ReplicaSet 另外补了一个。 }
      - says: { en: 'The same three pods match, so nothing happens.', zh-CN: 匹配的仍是原来那三个 Pod，所以什么也没发生。 }
    turn:
      ask: { en: make the ReplicaSet delete a pod., zh-CN: 让 ReplicaSet 删掉一个 Pod。 }
      goal: *noneMade
      parts:
        goal: { en: 'the ReplicaSet deletes a pod', zh-CN: 'ReplicaSet 删掉一个 Pod' }
      solution: { pod: cherry, label: app=shop }

  - name: { en: Sets of values, zh-CN: 基于集合的选择 }
    deeper: true
    text:
      en: With [apple](pods/default/apple) moved out, can one controller select both its `app` label and [cherry’s](pods/default/cherry)? That takes a **set-based** selector, which allows several values. The ReplicaSet, added in Kubernetes 1.2, supports this. Its predecessor, the **ReplicationController**, allows only one value. We ask each for two pods. Today you would write a Deployment, which manages ReplicaSets for you.
      zh-CN: '移出的 [apple](pods/default/apple) 和 [cherry](pods/default/cherry) 的 `app` 标签不同，还能按这个标签把它们交给同一个控制器吗？这需要**基于集合**的选择算符，它能列出多个可选的值。Kubernetes 1.2 引入的 ReplicaSet 支持这种写法，它的前身 **ReplicationController** 则做不到。我们让两者各维持两个 Pod 试试。如今一般直接写 Deployment，由它管理 ReplicaSet。'
    keywords: [RC, RS, ReplicationController, matchExpressions, equality-based, 副本控制器, 副本集]
    label: ReplicaSet
    do:
      - apply: others.yaml
    play: [adopt]
    view: *labels
    subject: [replicasets.apps/default/others]
    lines: |
      selector:
        matchExpressions:
          - key: app
            operator: In
            values: [blog, debug]
    says:
      en: The ReplicaSet accepts either value, so it adopts both pods and creates none.
      zh-CN: ReplicaSet 两个值都接受，于是收养了这两个 Pod，不必新建。
    goal:
      objects: { kind: pods, selector: env=prod, where: { 'metadata.ownerReferences[0].name': others }, count: 2 }
    choices:
      - label: ReplicationController
        do:
          - apply: others-rc.yaml
        play: [adoptAndCreate]
        subject: [replicationcontrollers/default/others]
        lines: 'selector: {app: blog}'
        says:
          en: It can name only one value, so it misses `apple` and creates another pod.
          zh-CN: 它只能写一个值，选不到 `apple`，只好再建一个 Pod。
        goal:
          objects: { kind: pods, selector: app=blog, where: { 'metadata.ownerReferences[0].name': others }, count: 2 }

table:
  - [{ en: Selector, zh-CN: 选择算符 }, { en: Tests, zh-CN: 条件 }, { en: Used by, zh-CN: 用于 }]
  - [{ en: Equality, zh-CN: 等值 }, 'app: shop', 'Service, ReplicationController, ReplicaSet, Deployment']
  - [{ en: Set-based, zh-CN: 集合 }, 'In, NotIn, Exists, DoesNotExist', 'ReplicaSet, Deployment']

quiz:
  stop: 4
  ask:
    en: A ReplicaSet selects `app=api`. A Service selects `app=api` and `live=yes`. You remove the label `live` from one of their pods. What happens to it?
    zh-CN: ReplicaSet 选择 `app=api`，Service 则同时要求 `app=api` 和 `live=yes`。去掉其中一个 Pod 的 `live` 标签，它会怎样？
  options:
    - text: { en: It leaves both and is replaced, zh-CN: 同时退出两者，并被替换 }
      because: { en: 'It still has `app=api`, so the ReplicaSet misses nothing.', zh-CN: 它还带着 `app=api`，ReplicaSet 一个也不缺。 }
    - text: { en: It stays in both, zh-CN: 仍然属于两者 }
      because: { en: A pod must meet every condition of a selector., zh-CN: 选择算符的每个条件都必须满足。 }
    - text: { en: It leaves only the Service, zh-CN: 只退出 Service }
      right: true
      because: { en: 'Each selector is checked separately, and only the Service’s asks for `live`.', zh-CN: 两个选择算符互不相干，只有 Service 要求 `live`。 }
lesson: ports-and-selectors
docs: /docs/concepts/overview/working-with-objects/labels/
