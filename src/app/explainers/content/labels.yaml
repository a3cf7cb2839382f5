question:
  en: How do labels and selectors connect objects?
  zh-CN: 标签和选择算符如何把对象关联起来？
wordings:
  en: [What are labels for?, How does a ReplicaSet differ from a ReplicationController?, What happens if I change a pod’s label?, How do labels and annotations differ?, How does a ReplicaSet know its pods?, What does the selector of a Deployment do?]
  zh-CN: [Label 有什么作用, ReplicaSet 和 ReplicationController 的区别, 修改 Pod 的标签会怎样, 标签和注解的区别, ReplicaSet 如何维持副本数, selector 和 labels 是什么关系]
answer:
  en: Things carry name tags, and whatever needs them asks for a tag, not for a name. A Service or a ReplicaSet takes every pod whose labels meet its selector.
  zh-CN: 给对象贴上标签，查找时只认标签，不认名字。只要 Pod 的标签符合选择算符，Service 或 ReplicaSet 就会选中它。

cluster:
  nodes: 1
files:
  - name: pods.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: site
        labels: {app: site, env: prod}
      spec:
        containers:
          - name: web
            image: hashicorp/http-echo:1.0
            env:
              - name: ECHO_TEXT
                value: Hello from my site
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: draft
        labels: {app: site, env: test}
      spec:
        containers:
          - name: web
            image: hashicorp/http-echo:1.0
            env:
              - name: ECHO_TEXT
                value: TEST
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: blog
        labels: {app: blog, env: prod}
      spec:
        containers:
          - name: web
            image: hashicorp/http-echo:1.0
            env:
              - name: ECHO_TEXT
                value: A blog
  - name: service.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        type: NodePort
        selector: {app: site}
        ports:
          - {port: 80, targetPort: 5678, nodePort: 30080}
  - name: replicaset.yaml
    text: |
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata:
        name: site
      spec:
        replicas: 3
        selector:
          matchLabels: {app: site}
        template:
          metadata:
            labels: {app: site, env: prod}
          spec:
            containers:
              - name: web
                image: hashicorp/http-echo:1.0
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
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
      en: 'A colleague runs a test copy of your site, `draft`. [Each pod](pods/default/*) has two labels: `app` says what it runs, and `env` whether it is for real. Which pods does a selector pick?'
      zh-CN: 同事运行了一份网站的测试版，叫 `draft`。[每个 Pod](pods/default/*) 都有两个标签：`app` 表示运行的是什么，`env` 表示是正式版还是测试版。选择算符会选中哪些 Pod？
    keywords: [label selector, 标签选择器]
    knobs:
      - name: conditions
        label: { en: The selector asks for, zh-CN: 选择算符的条件 }
        set: [app=site, app=blog, env=prod, env=test]
        start: app=site
    do:
      - run: kubectl get pods --selector=$KNOB(conditions)
    view: &labels { name: apps, section: labels }
    subject: [pods/default/site, pods/default/draft]
    says:
      en: '`app=site` picks the test copy too. Other labels do not matter.'
      zh-CN: '`app=site` 把测试版也选中了，其余标签不影响结果。'
    goal:
      ran: { command: get pods, output: { matches: '^NAME.*\ndraft.*\nsite.*$' } }
    measures:
      names: { output: 'kubectl get pods "--selector=$KNOB(conditions)" -o jsonpath={.items[*].metadata.name}' }
    results:
      - seen: { names: null }
        says: { en: 'All conditions must hold, and no pod meets them all.', zh-CN: 没有一个 Pod 能同时满足所有条件。 }
      - seen: { names: blog draft site }
        says: { en: 'Without a condition, every pod is listed.', zh-CN: 不设条件，就会列出所有 Pod。 }
      - says: { en: 'It selects: $SEEN(names).', zh-CN: 选中的是：$SEEN(names)。 }
    turn:
      ask: { en: select site alone., zh-CN: 只选中 site。 }
      seen: { names: site }
      parts:
        names: { en: 'only site is selected', zh-CN: '只选中 site' }
      solution: { conditions: 'app=site,env=prod' }

  - name: { en: A Service selects, zh-CN: Service 也靠标签 }
    text:
      en: We add [the site’s Service](services/default/site), which selects `app=site`, and let the visitors in. Watch their window.
      zh-CN: 我们加上[网站的 Service](services/default/site)，它按 `app=site` 挑选 Pod，再让访客进来。留意访客的窗口。
    aside:
      en: '**Annotations** are keys and values too, but they hold notes for people and tools. Selectors ignore them.'
      zh-CN: '**注解**也是键值对，但只是给人和工具看的附加信息，不能用来挑选对象。'
    keywords: [annotation, 注解]
    do:
      - apply: service.yaml
      - visitors: { service: site, rate: 5 }
    view: &cluster { name: cluster, layers: [labels, names], without: [lanes, versions] }
    subject: [services/default/site, pods/default/draft]
    lines: 'selector: {app: site}'
    says:
      en: The Service takes every pod that matches, so some visitors get the test copy.
      zh-CN: Service 会选中所有标签匹配的 Pod，所以有些访客看到了测试版。
    goal:
      output: { of: &endpoints "kubectl get endpointslices -o 'jsonpath={..targetRef.name}'", matches: '^(site draft|draft site)$' }

  - name: { en: A ReplicaSet counts, zh-CN: ReplicaSet 按标签清点 }
    text:
      en: A ReplicaSet counts its pods with a selector too. We create [one that wants three](replicasets.apps/default/site) with `app=site`.
      zh-CN: ReplicaSet 清点 Pod，靠的也是选择算符。我们创建[一个 ReplicaSet](replicasets.apps/default/site)，要求三个带 `app=site` 的 Pod。
    keywords: [matchLabels, adoption]
    poll:
      question: { en: A new ReplicaSet wants three app=site pods. How many does it make?, zh-CN: 新的 ReplicaSet 要求三个带 app=site 的 Pod。它会新建几个？ }
      options:
        - { en: Only one, zh-CN: 只建一个 }
        - { en: Three of its own, zh-CN: 自己另建三个 }
        - { en: 'None: the label is taken', zh-CN: 不建，标签已被占用 }
      right: 0
      whyNot:
        - en: A ReplicaSet also counts matching pods that have no owner yet, and two of those already exist.
          zh-CN: ReplicaSet 会把标签匹配且没有属主的 Pod 也算进来，而这样的 Pod 已经有两个了。
        - en: Any number of pods can have the same label, and any number of objects can select it.
          zh-CN: 同一个标签可以贴在任意多个 Pod 上，也可以被任意多个对象用来挑选 Pod。
    do:
      - apply: replicaset.yaml
    play: [adoptAndCreate]
    view: *labels
    subject: [replicasets.apps/default/site, newPods]
    lines: |
      replicas: 3
      selector:
        matchLabels: {app: site}
    says:
      en: It adopted both pods that match, even `draft`, and made only one.
      zh-CN: ReplicaSet 收养了两个匹配的 Pod，连 `draft` 也在内，只新建了一个。
    goal:
      - &threeOwned
        objects: { kind: pods, where: { 'metadata.ownerReferences[0].name': site }, count: 3 }
      - objects: { kind: pods, count: 4 }
      - output: { of: *endpoints, contains: site- }

  - name: { en: Change a label, zh-CN: 改一个标签 }
    text:
      en: Selectors are checked again at every change. We give [the test copy](pods/default/draft) another label. Watch [the Service](services/default/site), and count the pods.
      zh-CN: 每次有变化，选择算符都会重新匹配。我们给[测试版](pods/default/draft)换一个标签。留意 [Service](services/default/site)，再数一数 Pod。
    keywords: [kubectl label, relabel]
    knobs:
      - name: pod
        label: { en: The pod (or click it), zh-CN: 哪个 Pod（也可以在视图中点击） }
        options:
          - { value: site, target: pods/default/site }
          - { value: draft, target: pods/default/draft }
          - { value: blog, target: pods/default/blog }
        start: draft
      - { name: label, label: { en: Gets the label, zh-CN: 打上的标签 }, options: [app=debug, app=site, env=dev], start: app=debug }
    do:
      - run: kubectl label pod $KNOB(pod) $KNOB(label) --overwrite
    play: [releaseAndReplace, deletePods]
    view: *cluster
    subject: [pods/default/$KNOB(pod), newPods]
    says:
      en: '`draft` runs on without visitors, and the ReplicaSet has made a replacement.'
      zh-CN: '`draft` 还在运行，但不再收到请求，ReplicaSet 另外补了一个 Pod。'
    goal:
      - *threeOwned
      - objects: { kind: pod, name: draft, where: { status.phase: Running, metadata.ownerReferences: { exists: false } } }
      - traffic: { service: site, page: { lacks: TEST } }
    results:
      - goal: &noneMade
          objects: { kind: pods, where: { metadata.generateName: site- }, count: 0 }
        says: { en: 'With $KNOB(pod), four pods matched, so the ReplicaSet deleted the one that it had made.', zh-CN: 算上 $KNOB(pod) 就有四个 Pod，于是 ReplicaSet 删掉了自己建的那个。 }
      - goal: { objects: { kind: pods, count: 5 } }
        says: { en: '$KNOB(pod) still runs, but nothing selects it. The ReplicaSet has made a replacement.', zh-CN: $KNOB(pod) 还在运行，但不再被选中，ReplicaSet 另外补了一个 Pod。 }
      - says: { en: 'The same three pods match, so nothing happens.', zh-CN: 匹配的仍是原来那三个 Pod，所以什么也没发生。 }
    turn:
      ask: { en: make the ReplicaSet delete a pod., zh-CN: 让 ReplicaSet 删掉一个 Pod。 }
      goal: *noneMade
      parts:
        goal: { en: 'the ReplicaSet deletes a pod', zh-CN: 'ReplicaSet 删掉一个 Pod' }
      solution: { pod: blog, label: app=site }

  - name: { en: Sets of values, zh-CN: 基于集合的选择 }
    deeper: true
    text:
      en: Can one controller select both [draft](pods/default/draft) and [blog](pods/default/blog) by their `app` labels? That takes a **set-based** selector, which allows several values. A ReplicaSet has one. Its predecessor, the **ReplicationController**, does not. We ask each for two pods.
      zh-CN: '[draft](pods/default/draft) 和 [blog](pods/default/blog) 的 `app` 标签不同，还能按这个标签把它们交给同一个控制器吗？这需要**基于集合**的选择算符，其中可以列出多个可选的值。ReplicaSet 支持这种写法，它的前身 **ReplicationController** 则不支持。我们让两者各维持两个 Pod 试试。'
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
      zh-CN: ReplicaSet 能匹配两个值，于是收养了这两个 Pod，不必新建。
    goal:
      objects: { kind: pods, selector: 'app in (blog,debug)', where: { 'metadata.ownerReferences[0].name': others }, count: 2 }
    choices:
      - label: ReplicationController
        do:
          - apply: others-rc.yaml
        play: [adoptAndCreate]
        subject: [replicationcontrollers/default/others]
        lines: 'selector: {app: blog}'
        says:
          en: It can name only one value, so it misses `draft` and creates another pod.
          zh-CN: 选择算符只能写一个值，选不中 `draft`，只好再建一个 Pod。
        goal:
          objects: { kind: pods, selector: app=blog, where: { 'metadata.ownerReferences[0].name': others }, count: 2 }

table:
  - [{ en: Selector, zh-CN: 选择算符 }, { en: Tests, zh-CN: 条件 }, { en: Used by, zh-CN: 用于 }]
  - [{ en: Equality, zh-CN: 等值 }, 'app: site', 'Service, ReplicationController, ReplicaSet, Deployment']
  - [{ en: Set-based, zh-CN: 集合 }, 'In, NotIn, Exists, DoesNotExist', 'ReplicaSet, Deployment']

quiz:
  stop: 4
  ask:
    en: A ReplicaSet selects `app=api`. A Service selects `app=api` and `live=yes`. You remove the label `live` from one of their pods. What happens to it?
    zh-CN: ReplicaSet 选择 `app=api`，Service 则同时要求 `app=api` 和 `live=yes`。去掉其中一个 Pod 的 `live` 标签，这个 Pod 会怎样？
  options:
    - text: { en: It leaves both and is replaced, zh-CN: 同时退出两者，并被替换 }
      because: { en: 'It still has `app=api`, so the ReplicaSet misses nothing.', zh-CN: 该 Pod 仍带有 `app=api`，ReplicaSet 的副本并没有少。 }
    - text: { en: It stays in both, zh-CN: 仍然属于两者 }
      because: { en: A pod must meet every condition of a selector., zh-CN: 选择算符的每个条件都必须满足。 }
    - text: { en: It leaves only the Service, zh-CN: 只退出 Service }
      right: true
      because: { en: 'Each selector is checked separately, and only the Service’s asks for `live`.', zh-CN: 两个选择算符互不相干，只有 Service 要求 `live`。 }
lesson: site-labels
docs: /docs/concepts/overview/working-with-objects/labels/
