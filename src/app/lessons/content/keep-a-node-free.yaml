id: keep-a-node-free
revision: 4
title:
  en: A dedicated node
  zh-CN: 专用节点
about:
  en: Reserve a node for databases, and find out what a taint and a toleration do.
  zh-CN: 把一个节点留给数据库，看看污点和容忍度各起什么作用。
cluster:
  nodes: 3
view: cluster

files:
  - name: database.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: database
      spec:
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: database}
        template:
          metadata:
            labels: {app: database}
          spec:
            tolerations: []
            containers:
              - name: redis
                image: redis:7
  - name: residents.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: archive}
      spec:
        nodeName: node-1
        containers:
          - {name: archive, image: nginx:1.27, resources: {requests: {cpu: "2", memory: 4Gi}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: batch}
      spec:
        nodeName: node-2
        containers:
          - {name: batch, image: nginx:1.27, resources: {requests: {cpu: "2", memory: 4Gi}}}

setup:
  - apply: residents.yaml

tasks:
  - ask:
      en: 'node-1 has a fast disk and should be reserved for databases. Taint it: `kubectl taint nodes node-1 only=data:NoSchedule`'
      zh-CN: node-1 有高速磁盘，要留给数据库。给它加一个污点：`kubectl taint nodes node-1 only=data:NoSchedule`
    hints:
      - when: { objects: { kind: node, name: node-1, where: { 'spec.taints[*].key': only } } }
        text:
          en: node-1 has a taint `only`, but with another value or effect. Remove it with `$ kubectl taint nodes node-1 only-`, and add it again.
          zh-CN: node-1 上有键为 `only` 的污点，但值或效果不对。先用 `$ kubectl taint nodes node-1 only-` 删除，再重新添加。
    wanted:
      en: The taint `only=data:NoSchedule` on node-1.
      zh-CN: node-1 带有污点 `only=data:NoSchedule`。
    goal:
      objects: { kind: node, name: node-1, where: { 'spec.taints[key=only].value': data, 'spec.taints[key=only].effect': NoSchedule } }
    solution:
      run: kubectl taint nodes node-1 only=data:NoSchedule
    nearMisses:
      - actions: { run: 'kubectl taint nodes node-1 only=date:NoSchedule' }
    learned:
      en: NoSchedule keeps new pods out. A pod that was there already, like `archive`, can stay; the effect NoExecute would evict it. `kubectl describe node node-1` lists the taint.
      zh-CN: NoSchedule 只挡新的 Pod。像 `archive` 这样已在节点上的 Pod 可以留下；换成 NoExecute 才会驱逐。`kubectl describe node node-1` 会列出这个污点。

  - ask:
      en: Test the taint. Create a Deployment `web` with three replicas of `nginx:1.27`, and follow the decisions.
      zh-CN: 检验一下这个污点。创建名为 `web` 的 Deployment，运行三个 `nginx:1.27` 副本，并观察调度决策。
    view: scheduling
    wanted:
      en: A Deployment `web` with three ready pods of `nginx:1.27`, while node-1 keeps its taint.
      zh-CN: Deployment `web` 有三个就绪的 `nginx:1.27` Pod，node-1 的污点保持不变。
    goal:
      - objects: { kind: deployment, name: web, where: { 'spec.template.spec.containers[0].image': 'nginx:1.27', spec.replicas: 3, status.readyReplicas: 3 } }
      - objects: { kind: node, name: node-1, where: { 'spec.taints[*].key': only } }
    hints:
      - when: { objects: { kind: deployment, name: web, where: { spec.replicas: { not: 3 } } } }
        text:
          en: 'It must have three replicas: `$ kubectl scale deployment web --replicas=3`'
          zh-CN: 副本数应当是三个：`$ kubectl scale deployment web --replicas=3`
      - when: { objects: { kind: deployment, name: web, where: { 'spec.template.spec.containers[0].image': { not: 'nginx:1.27' } } } }
        text:
          en: Its image is not `nginx:1.27`. Run `$ kubectl delete deployment web`, and create it again.
          zh-CN: Deployment 的镜像不是 `nginx:1.27`。先运行 `$ kubectl delete deployment web`，再重新创建。
      - text:
          en: One command is enough. `$ kubectl create deployment --help` lists its flags.
          zh-CN: 一条命令就够了。`$ kubectl create deployment --help` 会列出它的参数。
      - text:
          en: '`$ kubectl create deployment web --image=nginx:1.27 --replicas=3`'
          zh-CN: '`$ kubectl create deployment web --image=nginx:1.27 --replicas=3`'
    solution:
      run: kubectl create deployment web --image=nginx:1.27 --replicas=3
    nearMisses:
      - actions:
          - run: kubectl taint nodes node-1 only-
          - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
    learned:
      en: In each decision TaintToleration rejected node-1, even though it has room.
      zh-CN: 尽管 node-1 还有空闲资源，TaintToleration 在每次决策中都排除了它。

  - ask:
      en: Let the database tolerate the taint. In `database.yaml`, add an entry to `tolerations` with the taint’s `key`, `value` and `effect`, and apply it. The taint is `only=data:NoSchedule`.
      zh-CN: 让数据库容忍污点 `only=data:NoSchedule`。在 `database.yaml` 的 `tolerations` 里加一项，写上污点的 `key`、`value` 和 `effect`，再应用。
    view: { name: cluster, layers: [requests] }
    wanted:
      en: A scheduled database pod that tolerates `only=data:NoSchedule`.
      zh-CN: 数据库的 Pod 容忍 `only=data:NoSchedule`，并完成调度。
    goal:
      - any:
          - objects: { kind: pods, selector: app=database, where: { 'spec.tolerations[key=only].value': data } }
          - objects: { kind: pods, selector: app=database, where: { 'spec.tolerations[key=only].operator': Exists } }
      - objects: { kind: pods, selector: app=database, where: { 'spec.tolerations[key=only].effect': { matches: '^(NoSchedule)?$' }, spec.nodeName: { exists: true } } }
    hints:
      - text:
          en: A taint is written as `key=value:effect`.
          zh-CN: 污点的写法是 `key=value:effect`。
      - text:
          en: '`tolerations: [{key: only, value: data, effect: NoSchedule}]`'
          zh-CN: '`tolerations: [{key: only, value: data, effect: NoSchedule}]`'
    solution: &tolerate
      apply: database.yaml
      replace: [{ from: 'tolerations: []', to: 'tolerations: [{key: only, value: data, effect: NoSchedule}]' }]
    predict:
      - ask:
          en: You will start a database that tolerates the taint of node-1. Half of node-1 and of node-2 is requested, and next to nothing of node-3. Which node gets the database?
          zh-CN: 接下来你要启动一个数据库，它容忍 node-1 的污点。按资源请求算，node-1 和 node-2 都占了一半，node-3 几乎没有占用。数据库会去哪个节点？
        options:
          - text: node-1
            at: nodes//node-1
            because:
              en: A toleration is only a permission. It earns the tainted node no points.
              zh-CN: 容忍度只是许可，不会给带污点的节点加分。
          - text: node-2
            at: nodes//node-2
            because:
              en: It passes the filters, but the default scores favour the node with the most room.
              zh-CN: 该节点能通过过滤，但默认打分偏向剩余资源最多的节点。
          - text: node-3
            at: nodes//node-3
            right: true
            because:
              en: All three nodes pass the filters, and the emptiest has the best score.
              zh-CN: 三个节点都通过了过滤，最空闲的节点得分最高。
        experiment:
          actions: *tolerate
          goal:
            objects: { kind: pods, selector: app=database, where: { spec.nodeName: node-3 } }
    nearMisses:
      - actions:
          - { apply: database.yaml, replace: [{ from: "tolerations: []", to: "tolerations: [{key: only, value: data, effect: NoExecute}]" }] }
    learned:
      en: The toleration lets the database run on node-1, but does not say that it must.
      zh-CN: 容忍度只是允许数据库在 node-1 上运行，并不要求它必须去那里。

  - ask:
      en: Make the database require a node with the label `disk=fast`. Add a `nodeSelector`, the short form of required node affinity, next to `tolerations`, and apply it.
      zh-CN: 让数据库只在带 `disk=fast` 标签的节点上运行。在 `tolerations` 旁边加上 `nodeSelector`（硬性节点亲和性的简写），再应用。
    view: scheduling
    wanted:
      en: 'A database pod whose `nodeSelector` is `disk: fast`.'
      zh-CN: '数据库 Pod 的 `nodeSelector` 是 `disk: fast`。'
    goal:
      objects: { kind: pods, selector: app=database, where: { spec.nodeSelector.disk: fast, 'status.conditions[type=PodScheduled].status': { exists: true } } }
    hints:
      - text:
          en: '`nodeSelector` is a mapping of labels, indented as far as `tolerations`.'
          zh-CN: '`nodeSelector` 是一组标签的键值对，缩进和 `tolerations` 相同。'
      - text:
          en: '`nodeSelector: {disk: fast}`'
          zh-CN: '`nodeSelector: {disk: fast}`'
    solution:
      apply: database.yaml
      replace: [{ from: 'containers:', to: "nodeSelector: {disk: fast}\n      containers:" }]
    learned:
      en: Until some node has the label `disk=fast`, all of them are rejected. A taint that the pod tolerates is not among the reasons.
      zh-CN: 只要还没有节点带 `disk=fast` 标签，所有节点就都会被排除。Pod 已经容忍的污点不会列为排除原因。

  - ask:
      en: Make it possible for the database to start on node-1.
      zh-CN: 想办法让数据库在 node-1 上启动。
    view: { name: cluster, layers: [labels] }
    wanted:
      en: A database pod that is Running on node-1.
      zh-CN: 数据库的 Pod 在 node-1 上运行。
    goal:
      objects: { kind: pods, selector: app=database, where: { spec.nodeName: node-1, status.phase: Running } }
    hints:
      - when: { objects: { kind: pods, selector: app=database, where: { spec.nodeName: { matches: '^node-[23]$' } } } }
        text:
          en: The database is on another node, and a pod never moves. Keep the `nodeSelector`, leave the label `disk=fast` on node-1 only, and then delete the pod.
          zh-CN: 数据库在别的节点上，而 Pod 不会自己换节点。保留 `nodeSelector`，只让 node-1 带 `disk=fast` 标签，然后删除这个 Pod。
      - text:
          en: The node lacks the label that the pod requires.
          zh-CN: 节点缺少 Pod 要求的标签。
      - text:
          en: '`$ kubectl label node node-1 disk=fast`'
          zh-CN: '`$ kubectl label node node-1 disk=fast`'
    solution:
      run: kubectl label node node-1 disk=fast
    learned:
      en: The database runs on node-1. When a node gets a label that a pending pod needs, the scheduler retries that pod at once.
      zh-CN: 数据库在 node-1 上运行起来了。节点一旦有了 Pod 所需的标签，调度器就会立即重试。

debrief:
  en: A taint keeps pods out, and a toleration only lets one in. To dedicate a node, also label it and make its pods select that label.
  zh-CN: 污点把 Pod 挡在外面，容忍度只是放行。要让节点专用，还得给节点打上标签，并让指定的 Pod 选择这个标签。
ability:
  en: Reserve a node with a taint, a toleration and a label.
  zh-CN: 用污点、容忍度和标签预留一个节点。
docs: /docs/concepts/scheduling-eviction/taint-and-toleration/
