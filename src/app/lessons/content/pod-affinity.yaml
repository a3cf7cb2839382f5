id: pod-affinity
revision: 3
title:
  en: Next to another pod
  zh-CN: 和另一个 Pod 在一起
about:
  en: Use pod affinity to run a web server on the same node as its cache.
  zh-CN: 用 Pod 亲和性让 Web 服务器和缓存运行在同一个节点上。
cluster:
  nodes: 3
view: scheduling

files:
  - name: pod-affinity.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        labels:
          app: web
      spec:
        affinity:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: cache
        containers:
          - name: web
            image: nginx:1.27
            resources:
              requests:
                cpu: "1"
                memory: 1Gi
  - name: pod-affinity-setup.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: cache
        labels:
          app: cache
      spec:
        nodeName: node-2
        containers:
          - name: cache
            image: redis:7
            resources:
              requests:
                cpu: "2"
                memory: 2Gi
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: queue
        labels:
          app: queue
      spec:
        nodeName: node-3
        containers:
          - name: queue
            image: redis:7
            resources:
              requests:
                cpu: "1"
                memory: 1Gi

setup:
  - apply: pod-affinity-setup.yaml

tasks:
  - ask:
      en: The pod must share a node with a pod labelled `app=cache`. Apply `pod-affinity.yaml`, then follow the decision.
      zh-CN: 这个 Pod 必须和带 `app=cache` 标签的 Pod 在同一个节点。应用 `pod-affinity.yaml`，然后观察这次决策。
    wanted:
      en: A pod `web` on the node of the pod `cache`.
      zh-CN: Pod `web` 与 Pod `cache` 在同一个节点上。
    goal:
      objects: { kind: pod, name: web, where: { spec.nodeName: node-2 } }
    solution:
      apply: pod-affinity.yaml
    learned:
      en: 'Only node-2 runs the cache, so it wins although it is the fullest. The `topologyKey` defines “together”: here, the same hostname.'
      zh-CN: 只有 node-2 上有缓存，所以该节点虽然剩余资源最少，仍然胜出。`topologyKey` 定义了什么叫“在一起”：这里指主机名相同。

  - ask:
      en: 'Move the cache to node-3: delete the pod `cache`, and give the pod `queue` the label `app=cache`.'
      zh-CN: 把缓存换到 node-3：删除 Pod `cache`，再给 Pod `queue` 打上 `app=cache` 标签。
    view: { name: cluster, layers: [labels, control-plane] }
    wanted:
      en: No pod `cache`, the label `app=cache` on `queue`, and `web` left alone.
      zh-CN: Pod `cache` 已删除，`queue` 带有标签 `app=cache`，`web` 保持不动。
    steps:
      - text:
          en: Delete the pod `cache`
          zh-CN: 删除 Pod `cache`
        entries: [1]
      - text:
          en: Give `queue` the label `app=cache`
          zh-CN: 给 `queue` 加上标签 `app=cache`
        entries: [2]
    goal:
      - objects: { kind: pod, name: cache, count: 0 }
      - objects: { kind: pod, name: queue, where: { metadata.labels.app: cache } }
      - objects: { kind: pod, name: web, where: { spec.nodeName: node-2 } }
    hints:
      - text:
          en: You need `kubectl`’s verbs `delete` and `label`.
          zh-CN: 要用到 `kubectl` 的 `delete` 和 `label` 两个子命令。
      - when: { objects: { kind: pod, name: cache } }
        text:
          en: 'The pod `cache` is still there: `$ kubectl delete pod cache`'
          zh-CN: Pod `cache` 还在：`$ kubectl delete pod cache`
      - text:
          en: '`queue` already has a label `app`, so overwrite it: `$ kubectl label pod queue app=cache --overwrite`'
          zh-CN: '`queue` 已经有 `app` 标签，所以需要覆盖原值：`$ kubectl label pod queue app=cache --overwrite`'
    solution:
      - &remove { run: kubectl delete pod cache }
      - &relabel { run: kubectl label pod queue app=cache --overwrite }
    predict:
      - ask:
          en: '`web` requires a pod labelled `app=cache` on its node. You will delete the one on node-2, and give that label to a pod on node-3. Where is `web` afterwards?'
          zh-CN: '`web` 要求所在节点上有带 `app=cache` 标签的 Pod。接下来你要删除 node-2 上的缓存 Pod，再把这个标签打给 node-3 上的一个 Pod。之后 `web` 会在哪里？'
        options:
          - text: node-3
            at: nodes//node-3
            because:
              en: A pod is bound to one node for its whole life. Nothing moves it.
              zh-CN: Pod 一旦绑定到节点，就不会再被移到别的节点。
          - text: node-2
            at: nodes//node-2
            right: true
            because:
              en: The scheduler looks only at pods that have no node yet.
              zh-CN: 调度器只处理还没有节点的 Pod。
          - text:
              en: Evicted, and back at the scheduler
              zh-CN: 被驱逐，回到调度器
            at: kube-scheduler
            because:
              en: “Required” applies to scheduling only. No component evicts a pod whose affinity no longer holds.
              zh-CN: 硬性规则只针对调度。亲和性不再满足时，没有组件会因此驱逐 Pod。
        experiment:
          actions: [*remove, *relabel, { run: sleep 120 }]
          goal:
            - objects: { kind: pod, name: cache, count: 0 }
            - objects: { kind: pod, name: web, where: { spec.nodeName: node-2, status.phase: Running } }
    nearMisses:
      - actions:
          - run: kubectl delete pods cache web
          - run: kubectl label pod queue app=cache --overwrite
    learned:
      en: '`web` keeps running where it is. That is what `IgnoredDuringExecution` in the rule’s name means.'
      zh-CN: '`web` 留在原处继续运行。规则名字里的 `IgnoredDuringExecution` 就是这个意思。'

  - ask:
      en: 'Get a web server next to the new cache: start a pod `web-2` with the same rule.'
      zh-CN: 让新的缓存旁边也有 Web 服务器：用同样的规则启动一个名为 `web-2` 的 Pod。
    view: { name: scheduling, select: pods/default/web }
    wanted:
      en: A pod `web-2` that its pod affinity has put on node-3.
      zh-CN: Pod `web-2` 凭 Pod 亲和性调度到 node-3。
    goal:
      objects: { kind: pod, name: web-2, where: { spec.nodeName: node-3, spec.affinity.podAffinity: { exists: true } } }
    hints:
      - text:
          en: Only a new pod is scheduled, and a new name makes a new pod.
          zh-CN: 只有新的 Pod 才会被调度，换个名字就能创建新的 Pod。
      - text:
          en: 'In `pod-affinity.yaml`, write `name: web-2` under `metadata`, and apply it.'
          zh-CN: '在 `pod-affinity.yaml` 的 `metadata` 下改成 `name: web-2`，再应用。'
    solution:
      apply: pod-affinity.yaml
      replace: [{ from: 'name: web', to: 'name: web-2' }]
    learned:
      en: 'The same rule now leads to node-3. Pod affinity names no node: it follows the labels of other pods.'
      zh-CN: 同样的规则，这次选中了 node-3。Pod 亲和性不指定节点，而是跟随其他 Pod 的标签。

debrief:
  en: Pod affinity places a pod in the same node or zone as the pods that it selects. It is checked once, when the pod is scheduled.
  zh-CN: Pod 亲和性让 Pod 与选中的其他 Pod 位于同一节点或可用区。这条规则只在调度时检查一次。
ability:
  en: Place a pod beside the pods that it needs.
  zh-CN: 把 Pod 放到它所依赖的 Pod 旁边。
docs: /docs/concepts/scheduling-eviction/assign-pod-node/
