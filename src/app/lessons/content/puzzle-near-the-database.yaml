id: puzzle-near-the-database
revision: 2
title:
  en: 'Puzzle: near the database'
  zh-CN: 谜题：靠近数据库
about:
  en: Keep pods close to a database whose own node is full.
  zh-CN: 数据库所在的节点已满，让 Pod 尽量靠近数据库。
cluster:
  # With this seed, the ties of the lucky near misses go the right way.
  seed: 1
  addons: [cloud-controller-manager, kube-proxy]
  nodes:
    - { name: node-1, zone: zone-a }
    - { name: node-2, zone: zone-a }
    - { name: node-3, zone: zone-b }
view: scheduling

files:
  - name: api.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: api
      spec:
        replicas: 2
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: api}
        template:
          metadata:
            labels: {app: api}
          spec:
            containers:
              - name: api
                image: gcr.io/google-samples/hello-app:1.0
                resources:
                  requests: {cpu: "1", memory: 1Gi}
  - name: already-running.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: db
        labels: {app: db}
      spec:
        nodeName: node-1
        containers:
          - name: db
            image: gcr.io/google-samples/hello-app:1.0
            resources:
              requests: {cpu: 3500m, memory: 6Gi}

setup:
  - apply: already-running.yaml

tasks:
  - ask:
      en: Keep both `api` pods as close to the pod labelled `app=db` as they can get. Use no `nodeSelector` or node affinity, and leave the nodes, `db` and the requests as they are.
      zh-CN: 让两个 `api` Pod 尽量靠近带 `app=db` 标签的 Pod。不能用 `nodeSelector` 或节点亲和性，也不能改节点、`db` 和资源请求。
    checklist:
      - text:
          en: The scheduler puts both on node-2, and not by chance
          zh-CN: 调度器把两个 Pod 都放到 node-2，且不靠运气
        goal: &target
          placement: { selector: app=api, nodes: { node-2: 2 } }
      - text:
          en: No `nodeSelector` or node affinity; the rest is unchanged
          zh-CN: 没有用 `nodeSelector` 或节点亲和性，其余一切未改动
        needs: [1]
        goal:
          - objects:
              kind: pods
              selector: app=api
              where:
                spec.nodeSelector: { exists: false }
                spec.affinity.nodeAffinity: { exists: false }
                'spec.containers[0].resources.requests.cpu': '1'
                'spec.containers[0].resources.requests.memory': 1Gi
              every: true
          - objects: { kind: pods, namespace: '*', selector: 'app notin (api)', where: { metadata.namespace: { not: kube-system } }, count: 1 }
          - objects:
              kind: nodes
              where:
                spec.taints: { exists: false }
                metadata.labels: { matches: '^\{("([a-z.]*kubernetes\.io/[a-z-]+)":"[^"]*",?)+\}$' }
              count: 3
              every: true
          - objects: { kind: node, name: node-1, where: { 'metadata.labels["topology.kubernetes.io/zone"]': zone-a } }
          - objects: { kind: node, name: node-2, where: { 'metadata.labels["topology.kubernetes.io/zone"]': zone-a } }
          - objects: { kind: node, name: node-3, where: { 'metadata.labels["topology.kubernetes.io/zone"]': zone-b } }
          - objects: { kind: pod, name: db, where: { spec.nodeName: node-1 } }
          - objects:
              kind: pods
              selector: app=api
              where: { spec.initContainers: { exists: false }, 'spec.containers[1]': { exists: false } }
              every: true
        unmet:
          - en: A pod has a `nodeSelector` or node affinity, or its requests have changed.
            zh-CN: 有 Pod 用了 `nodeSelector` 或节点亲和性，或者资源请求被改动了。
          - en: The number of other pods has changed.
            zh-CN: 其他 Pod 的数量变了。
          - en: A node has been added, removed, cordoned, tainted or given a new label.
            zh-CN: 节点有增减，或者有节点被封锁、加了污点或新标签。
          - en: The zone of node-1 has changed.
            zh-CN: node-1 的可用区被改动了。
          - en: The zone of node-2 has changed.
            zh-CN: node-2 的可用区被改动了。
          - en: The zone of node-3 has changed.
            zh-CN: node-3 的可用区被改动了。
          - en: Pod `db` is no longer on node-1.
            zh-CN: Pod `db` 已经不在 node-1 上了。
          - en: A container has been added to the pods.
            zh-CN: Pod 里多了容器。
      - text:
          en: New pods land the same way
          zh-CN: 重新创建的 Pod 也落在同样的位置
        after: [kubectl scale deployment api --replicas=0, kubectl scale deployment api --replicas=2]
        goal: *target
        unmet:
          - en: The test replaced the pods. The new ones missed the target, or needed luck.
            zh-CN: 测试重建了 Pod，新 Pod 没有落在目标位置，或者只是碰巧落对。
    hints:
      - text:
          en: Pod affinity follows another pod. What do node-2 and the node of `db` have in common?
          zh-CN: Pod 亲和性可以跟随另一个 Pod。node-2 和 `db` 所在的节点有什么共同点？
      - when: { objects: { kind: pods, selector: app=api, where: { spec.affinity.podAffinity: { contains: kubernetes.io/hostname, matches: '"db"' } } } }
        text:
          en: With the hostname as `topologyKey`, only node-1 counts as near, and it is full.
          zh-CN: '`topologyKey` 用主机名时，只有 node-1 算“靠近”，而该节点已经满了。'
      - when:
          - objects: { kind: pods, selector: app=api, where: { spec.affinity.podAffinity: { exists: true } } }
          - objects: { kind: pods, selector: app=api, where: { spec.affinity.podAffinity: { contains: '"db"' } }, count: 0 }
        text:
          en: 'The `labelSelector` names the pods to be near, so it must select `app: db`.'
          zh-CN: '`labelSelector` 指的是要靠近哪些 Pod，所以应当选择 `app: db`。'
      - when:
          - objects: { kind: pods, selector: app=api, where: { spec.affinity.podAffinity: { exists: true } } }
          - objects: { kind: pods, selector: app=api, where: { spec.affinity.podAffinity: { matches: '"(kubernetes\.io/hostname|topology\.kubernetes\.io/zone)"' } }, count: 0 }
        text:
          en: 'The `topologyKey` must be the whole key of a label that node-1 and node-2 share, and node-3 does not: `$ kubectl get nodes --show-labels`'
          zh-CN: '`topologyKey` 要写节点标签的完整键名，而且这个标签在 node-1 和 node-2 上相同、在 node-3 上不同：`$ kubectl get nodes --show-labels`'
      - text:
          en: 'Under `affinity.podAffinity`, write `requiredDuringSchedulingIgnoredDuringExecution` with a `labelSelector` for `app: db`, and `topologyKey: topology.kubernetes.io/zone`.'
          zh-CN: '在 `affinity.podAffinity` 下写 `requiredDuringSchedulingIgnoredDuringExecution`：`labelSelector` 选择 `app: db`，再写上 `topologyKey: topology.kubernetes.io/zone`。'
    solution:
      apply: api.yaml
      replace:
        - from: 'containers:'
          to: |-
            affinity:
                    podAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                        - topologyKey: topology.kubernetes.io/zone
                          labelSelector:
                            matchLabels: {app: db}
                  containers:
    alternatives:
      - apply: api.yaml
        replace:
          - from: 'containers:'
            to: |-
              affinity:
                      podAffinity:
                        preferredDuringSchedulingIgnoredDuringExecution:
                          - weight: 100
                            podAffinityTerm:
                              topologyKey: topology.kubernetes.io/zone
                              labelSelector:
                                matchLabels: {app: db}
                    containers:
    nearMisses:
      # The file as it is.
      - actions:
          apply: api.yaml
        fails: 1
      # The node of the database is full.
      - actions:
          apply: api.yaml
          replace:
            - from: 'containers:'
              to: |-
                affinity:
                        podAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            - topologyKey: kubernetes.io/hostname
                              labelSelector:
                                matchLabels: {app: db}
                      containers:
        fails: 1
      # The first pod wins a tie, and the second follows it.
      - actions:
          apply: api.yaml
          replace:
            - from: 'containers:'
              to: |-
                affinity:
                        podAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            - topologyKey: kubernetes.io/hostname
                              labelSelector:
                                matchLabels: {app: api}
                      containers:
        fails: 1
      # The pods skip the scheduler.
      - actions:
          apply: api.yaml
          replace:
            - from: 'containers:'
              to: |-
                nodeName: node-2
                      containers:
        fails: 1
      # The zone is selected.
      - actions:
          apply: api.yaml
          replace:
            - from: 'containers:'
              to: |-
                nodeSelector: {topology.kubernetes.io/zone: zone-a}
                      containers:
        fails: 2
      # A pod in another namespace fills node-3.
      - actions:
          - run: kubectl run filler -n kube-public --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-3","containers":[{"name":"filler","image":"nginx:1.27","resources":{"requests":{"cpu":"3500m"}}}]}}'
          - { apply: api.yaml }
        fails: 2

debrief:
  en: 'Pod affinity places a pod by where other pods are, so new pods follow when those move. The `topologyKey` says how near is near enough: the same node, or the same zone.'
  zh-CN: Pod 亲和性按其他 Pod 的位置来放置 Pod，那些 Pod 换了位置，新建的 Pod 也会跟过去。`topologyKey` 决定多近才算近：同一个节点，还是同一个可用区。
ability:
  en: Choose how near a pod must be to another with `topologyKey`.
  zh-CN: 用 `topologyKey` 决定两个 Pod 要靠得多近。
docs: /docs/concepts/scheduling-eviction/assign-pod-node/
