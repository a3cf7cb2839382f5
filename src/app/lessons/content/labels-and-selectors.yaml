id: labels-and-selectors
revision: 3
title:
  en: Labels and selectors
  zh-CN: 标签与选择算符
about:
  en: Select pods by their labels, and see how a controller knows which pods are its own.
  zh-CN: 按标签选出 Pod，再看控制器怎样认出哪些 Pod 归自己管。
cluster:
  nodes: 2
view:
  name: apps
  section: labels

files:
  - name: pods.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: stable
        labels: {app: shop, track: stable}
      spec:
        containers:
          - name: nginx
            image: nginx:1.27
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: canary
        labels: {app: shop, track: canary}
      spec:
        containers:
          - name: nginx
            image: nginx:1.27
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: trial
        labels: {app: shop, track: trial}
      spec:
        containers:
          - name: nginx
            image: nginx:1.27
  - name: controller.yaml
    text: |
      apiVersion: v1
      kind: ReplicationController
      metadata:
        name: blog
      spec:
        replicas: 2
        selector:
          app: [blog, news]
        template:
          metadata:
            labels: {app: blog}
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
  - name: replicaset.yaml
    text: |
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata:
        name: shop
      spec:
        replicas: 3
        selector:
          matchExpressions:
            - {key: track, operator: In, values: [stable, canary]}
        template:
          metadata:
            labels: {app: shop, track: stable}
          spec:
            containers:
              - name: nginx
                image: nginx:1.27

setup:
  - apply: pods.yaml

tasks:
  - ask:
      en: 'Three pods have labels: `$ kubectl get pods --show-labels`. List only those whose `track` is `stable` or `canary`, with a selector of the form `-l "KEY in (A,B)"`.'
      zh-CN: 三个 Pod 都带着标签：`$ kubectl get pods --show-labels`。用 `-l "KEY in (A,B)"` 形式的选择算符，只列出 `track` 为 `stable` 或 `canary` 的 Pod。
    hints:
      - text:
          en: Put the label’s key in place of KEY, and the two values in the brackets. Keep the quotes.
          zh-CN: 把 KEY 换成标签的键，括号里写那两个值。引号要保留。
      - when: { ran: { command: 'track ?==? ?\w' } }
        text:
          en: '`track=stable` tests for one value, and a comma between two tests means “and”. For “one of these”, use `in` with both values in the brackets.'
          zh-CN: '`track=stable` 只匹配一个值，两个条件之间的逗号表示“并且”。要表示“其中之一”，请用 `in`，并把两个值都写进括号。'
      - text:
          en: Type `$ kubectl get pods -l "track in (stable,canary)"`
          zh-CN: 输入 `$ kubectl get pods -l "track in (stable,canary)"`
    wanted:
      en: A list of just the pods `canary` and `stable`, selected by the label `track`.
      zh-CN: 按标签 `track` 筛选，只列出 `canary` 和 `stable` 两个 Pod。
    goal:
      ran: { command: track, output: { matches: '^(NAME.*\n)?(pod/)?canary.*\n(pod/)?stable.*$' } }
    solution:
      run: kubectl get pods -l "track in (stable,canary)"
    learned:
      en: A selector tests labels for equality, as in `track=stable`, or against a set, with `in`, `notin` or a bare key.
      zh-CN: 选择算符可以判断相等，如 `track=stable`；也可以按集合判断，用 `in`、`notin` 或者只写键名。

  - ask:
      en: '`replicaset.yaml` wants three pods with that selector. Apply it, and count the new pods.'
      zh-CN: '`replicaset.yaml` 要求有三个符合这个选择算符的 Pod。应用它，数一数新出现的 Pod。'
    predict:
      - ask:
          en: You are about to create a ReplicaSet that wants three pods with `track in (stable,canary)`. Two such pods were made by hand. How many pods will it create?
          zh-CN: 接下来你要创建一个 ReplicaSet，它要求三个符合 `track in (stable,canary)` 的 Pod。目前已有两个手动创建的 Pod 符合条件。ReplicaSet 会新建几个？
        options:
          - text:
              en: Three of its own
              zh-CN: 三个，都由它自己建
            because:
              en: A ReplicaSet does not ask who made a pod, or from which template. It goes by labels.
              zh-CN: ReplicaSet 不管 Pod 是谁建的、出自哪个模板，它只看标签。
          - text:
              en: None, as the selector is taken
              zh-CN: 一个也不建，因为选择算符冲突
            because:
              en: Nothing checks whether a selector matches existing pods. Choosing labels that do not clash is up to you.
              zh-CN: 集群不会检查选择算符是否命中了已有的 Pod。标签会不会冲突，得靠你自己留意。
          - text:
              en: Only one, to make up the number
              zh-CN: 只建一个，凑够数量
            right: true
            because:
              en: It counts the pods that match, whoever created them.
              zh-CN: 它只统计符合条件的 Pod，不管是谁建的。
        experiment:
          actions:
            apply: replicaset.yaml
          goal:
            - objects: { kind: pods, where: { metadata.generateName: shop- }, count: 1 }
            - objects: { kind: pods, count: 4 }
    wanted:
      en: A ReplicaSet `shop` with three ready pods, and `stable` and `canary` with their labels unchanged.
      zh-CN: 名为 `shop` 的 ReplicaSet 有三个就绪的 Pod，`stable` 和 `canary` 都还在，标签不变。
    goal:
      - objects:
          kind: replicaset
          name: shop
          where:
            status.readyReplicas: 3
      - objects: { kind: pod, name: stable, where: { 'metadata.ownerReferences[0].name': shop } }
      - objects: { kind: pod, name: canary, where: { 'metadata.ownerReferences[0].name': shop } }
    solution:
      apply: replicaset.yaml
    nearMisses:
      - actions:
          - run: kubectl delete pod canary
          - { apply: replicaset.yaml }
    learned:
      en: The ReplicaSet adopted `stable` and `canary`, because they match and had no owner. It created only the third pod.
      zh-CN: '`stable` 和 `canary` 符合选择算符，又没有属主，所以被 ReplicaSet 接管了。它只新建了第三个 Pod。'

  - ask:
      en: 'Take a pod out of the set without deleting it. Give `canary` another `track`, for example: `kubectl label pod canary track=debug --overwrite`'
      zh-CN: 把一个 Pod 移出这个集合，但不删除它。给 `canary` 换一个 `track`，比如：`kubectl label pod canary track=debug --overwrite`
    wanted:
      en: The pod `canary` outside the set, and three ready pods in it.
      zh-CN: Pod `canary` 还在，但已离开集合；集合里有三个就绪的 Pod。
    goal:
      - objects:
          kind: pod
          name: canary
          where:
            metadata.ownerReferences:
              exists: false
      - objects:
          kind: pods
          selector: track in (stable,canary)
          count: 3
          where:
            status.conditions[type=Ready].status: 'True'
    solution:
      run: kubectl label pod canary track=debug --overwrite
    learned:
      en: The ReplicaSet released it and created a replacement. The old pod still runs, so you can examine it in peace.
      zh-CN: ReplicaSet 不再管理这个 Pod，并补建了一个。旧 Pod 还在运行，你可以慢慢检查。

  - ask:
      en: Now the other way round. Change the label `track` of the pod `trial` to `stable` or `canary`, so that four pods match.
      zh-CN: 现在反过来：把 Pod `trial` 的 `track` 标签改成 `stable` 或 `canary`，让符合条件的 Pod 变成四个。
    hints:
      - text:
          en: Use `kubectl` with `label` again. Changing a label that exists needs `--overwrite`.
          zh-CN: 还是用 `kubectl` 的 `label` 命令。修改已有的标签要加 `--overwrite`。
      - when: { objects: { kind: pod, name: trial, where: { metadata.labels.track: trial } } }
        text:
          en: The pod `trial` still has `track=trial`, so the selector does not match it.
          zh-CN: Pod `trial` 的标签还是 `track=trial`，所以选择算符选不中它。
      - text:
          en: Type `$ kubectl label pod trial track=stable --overwrite`
          zh-CN: 输入 `$ kubectl label pod trial track=stable --overwrite`
    wanted:
      en: The pod `trial` relabelled so that it matches, while the ReplicaSet has its three pods.
      zh-CN: 在 ReplicaSet 已有三个 Pod 时，把 Pod `trial` 的标签改为与选择算符匹配。
    goal:
      - objects: { kind: pods, selector: track=trial, count: 0 }
      - objects: { kind: events, where: { reason: SuccessfulDelete } }
      - objects: { kind: pods, selector: 'track in (stable,canary)', count: 3 }
    solution:
      run: kubectl label pod trial track=stable --overwrite
    learned:
      en: The ReplicaSet adopted it, counted four, and deleted one. A careless label can cost a pod.
      zh-CN: ReplicaSet 接管后发现共有四个 Pod，就删掉了一个。乱加标签，可能导致 Pod 被删。

  - ask:
      en: Older texts use a ReplicationController for the same job. It can only test equality, so `controller.yaml` is refused. Make it select just the value `blog`, and apply it.
      zh-CN: 旧教材里用 ReplicationController 做同样的事。它只能判断相等，所以 `controller.yaml` 会被拒绝。改成只选择 `blog` 这一个值，再应用。
    hints:
      - text:
          en: Its `selector` has one value for each key, and cannot take a list.
          zh-CN: 这里的 `selector` 中每个键只能有一个值，不能写列表。
      - text:
          en: 'Under `selector`, write `app: blog`.'
          zh-CN: '在 `selector` 下写 `app: blog`。'
    wanted:
      en: A ReplicationController `blog` with two ready pods.
      zh-CN: 名为 `blog` 的 ReplicationController 有两个就绪的 Pod。
    goal:
      objects:
        kind: replicationcontroller
        name: blog
        where:
          status.readyReplicas: 2
    solution:
      apply: controller.yaml
      replace: [{ from: '[blog, news]', to: blog }]
    learned:
      en: Set-based selectors are the main thing that the ReplicaSet added. Today you write a Deployment, which manages ReplicaSets for you.
      zh-CN: 基于集合的选择算符正是 ReplicaSet 新增的主要能力。如今通常写 Deployment，由它替你管理 ReplicaSet。

debrief:
  en: A selector picks objects by their labels, by equality or from a set. A ReplicaSet counts the pods that match, so changing a label moves a pod in or out.
  zh-CN: 选择算符按标签挑选对象，可以判断相等，也可以按集合判断。ReplicaSet 统计的是符合条件的 Pod，所以改一个标签就能让 Pod 加入或退出。
ability:
  en: Select pods by their labels, and tell which ones a controller owns.
  zh-CN: 按标签选出 Pod，并判断哪些归某个控制器管理。
docs: /docs/concepts/overview/working-with-objects/labels/
