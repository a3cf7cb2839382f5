id: puzzle-uneven-zones
revision: 2
title:
  en: 'Puzzle: uneven zones'
  zh-CN: 谜题：大小不一的可用区
about:
  en: Balance replicas over zones and over nodes at the same time.
  zh-CN: 让副本在可用区之间和节点之间同时保持均衡。
cluster:
  addons: [cloud-controller-manager, kube-proxy]
  nodes:
    - { name: node-1, zone: zone-a }
    - { name: node-2, zone: zone-a }
    - { name: node-3, zone: zone-b }
view: scheduling

files:
  - name: web.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 4
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
              - name: web
                image: gcr.io/google-samples/hello-app:1.0
                resources:
                  requests: {cpu: 250m, memory: 512Mi}
  - name: already-running.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: search
        labels: {app: search}
      spec:
        nodeName: node-2
        containers:
          - name: search
            image: gcr.io/google-samples/hello-app:1.0
            resources:
              requests: {cpu: "2", memory: 4Gi}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: queue
        labels: {app: queue}
      spec:
        nodeName: node-3
        containers:
          - name: queue
            image: gcr.io/google-samples/hello-app:1.0
            resources:
              requests: {cpu: "2", memory: 4Gi}

setup:
  - apply: already-running.yaml

tasks:
  - ask:
      en: Give each zone two `web` pods, and each node at least one. Use no `nodeSelector` or node affinity, and leave the nodes, the other pods and the requests as they are.
      zh-CN: 让每个可用区有两个 `web` Pod，每个节点至少一个。不能用 `nodeSelector` 或节点亲和性，也不能改节点、其他 Pod 和资源请求。
    checklist:
      - text:
          en: The scheduler puts 1, 1 and 2 on the nodes, and not by chance
          zh-CN: 调度器在三个节点上分别放 1、1、2 个 Pod，且不靠运气
        goal: &target
          placement: { selector: app=web, nodes: { node-1: 1, node-2: 1, node-3: 2 } }
      - text:
          en: No `nodeSelector` or node affinity; the rest is unchanged
          zh-CN: 没有用 `nodeSelector` 或节点亲和性，其余配置保持不变
        needs: [1]
        goal:
          - objects:
              kind: pods
              selector: app=web
              where:
                spec.nodeSelector: { exists: false }
                spec.affinity.nodeAffinity: { exists: false }
                'spec.containers[0].resources.requests.cpu': 250m
                'spec.containers[0].resources.requests.memory': 512Mi
              every: true
          - objects: { kind: pods, namespace: '*', selector: 'app notin (web)', where: { metadata.namespace: { not: kube-system } }, count: 2 }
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
          - objects:
              kind: pods
              selector: app=web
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
          - en: A container has been added to the pods.
            zh-CN: Pod 里多了容器。
      - text:
          en: New pods land the same way
          zh-CN: 重新创建的 Pod 也落在同样的位置
        after: [kubectl scale deployment web --replicas=0, kubectl scale deployment web --replicas=4]
        goal: *target
        unmet:
          - en: The test replaced the pods. The new ones missed the target, or needed luck.
            zh-CN: 测试重建了 Pod，新 Pod 不在目标位置，或者只是碰巧位置正确。
    hints:
      - text:
          en: The empty node attracts the pods. A pod can have several `topologySpreadConstraints`, and all must hold.
          zh-CN: 空闲的节点会把 Pod 吸引过去。一个 Pod 可以有多条 `topologySpreadConstraints`，这些约束必须同时满足。
      - when: { objects: { kind: pods, selector: app=web, where: { 'spec.topologySpreadConstraints[*].topologyKey': { exists: true }, 'spec.topologySpreadConstraints[*].labelSelector': { exists: false } } } }
        text:
          en: A constraint without a `labelSelector` counts no pods, so it has no effect.
          zh-CN: 没有 `labelSelector` 的约束不统计任何 Pod，所以不起作用。
      - when: { objects: { kind: pods, selector: app=web, where: { 'spec.topologySpreadConstraints[*].labelSelector.matchLabels.app': { matches: '^([^w]|w[^e]|we[^b]|web.)' } } } }
        text:
          en: 'A constraint counts the pods that its `labelSelector` selects, so each must select `app: web`.'
          zh-CN: '约束统计的是 `labelSelector` 选中的 Pod，所以每一条都应当选择 `app: web`。'
      - when: { objects: { kind: pods, selector: app=web, where: { 'status.conditions[type=PodScheduled].message': { contains: missing required label } } } }
        text:
          en: A `topologyKey` names a label that the nodes do not have. Copy the whole key from `$ kubectl get nodes --show-labels`
          zh-CN: 有一个 `topologyKey` 写的标签在节点上不存在。请从 `$ kubectl get nodes --show-labels` 的输出里照抄完整的键。
      - when: { objects: { kind: pods, selector: app=web, where: { 'spec.topologySpreadConstraints[*].topologyKey': { equals: topology.kubernetes.io/zone, not: kubernetes.io/hostname } } } }
        text:
          en: A constraint on zones does not care which node of a zone gets the pods.
          zh-CN: 针对可用区的约束并不关心 Pod 落在区内的哪个节点上。
      - when: { objects: { kind: pods, selector: app=web, where: { 'spec.topologySpreadConstraints[*].topologyKey': { equals: kubernetes.io/hostname, not: topology.kubernetes.io/zone } } } }
        text:
          en: A constraint on nodes does not care which zone a node is in.
          zh-CN: 针对节点的约束并不关心节点在哪个可用区。
      - when: { objects: { kind: pods, selector: app=web, where: { 'spec.topologySpreadConstraints[*].maxSkew': { min: 2 } } } }
        text:
          en: '`maxSkew` is the difference that a constraint allows, so only 1 keeps the numbers even.'
          zh-CN: '`maxSkew` 是约束允许的数量差，只有取 1 才能保持均衡。'
      - text:
          en: 'Write two constraints, with the `topologyKey` `topology.kubernetes.io/zone` and `kubernetes.io/hostname`. Each has `maxSkew: 1`, `whenUnsatisfiable: DoNotSchedule` and a `labelSelector` for `app: web`.'
          zh-CN: '写两条约束，`topologyKey` 分别是 `topology.kubernetes.io/zone` 和 `kubernetes.io/hostname`。每条都带 `maxSkew: 1`、`whenUnsatisfiable: DoNotSchedule`，以及选择 `app: web` 的 `labelSelector`。'
    solution:
      apply: web.yaml
      replace:
        - from: 'containers:'
          to: |-
            topologySpreadConstraints:
                    - maxSkew: 1
                      topologyKey: topology.kubernetes.io/zone
                      whenUnsatisfiable: DoNotSchedule
                      labelSelector:
                        matchLabels: {app: web}
                    - maxSkew: 1
                      topologyKey: kubernetes.io/hostname
                      whenUnsatisfiable: DoNotSchedule
                      labelSelector:
                        matchLabels: {app: web}
                  containers:
    alternatives:
      - apply: web.yaml
        replace:
          - from: 'containers:'
            to: |-
              topologySpreadConstraints:
                      - maxSkew: 1
                        topologyKey: topology.kubernetes.io/zone
                        whenUnsatisfiable: DoNotSchedule
                        labelSelector:
                          matchLabels: {app: web}
                    affinity:
                      podAntiAffinity:
                        preferredDuringSchedulingIgnoredDuringExecution:
                          - weight: 100
                            podAffinityTerm:
                              topologyKey: kubernetes.io/hostname
                              labelSelector:
                                matchLabels: {app: web}
                    containers:
    nearMisses:
      # The file as it is.
      - actions:
          apply: web.yaml
        fails: 1
      # The empty node gets both pods of its zone.
      - actions:
          apply: web.yaml
          replace:
            - from: 'containers:'
              to: |-
                topologySpreadConstraints:
                        - maxSkew: 1
                          topologyKey: topology.kubernetes.io/zone
                          whenUnsatisfiable: DoNotSchedule
                          labelSelector:
                            matchLabels: {app: web}
                      containers:
        fails: 1
      # The empty node gets the fourth pod.
      - actions:
          apply: web.yaml
          replace:
            - from: 'containers:'
              to: |-
                topologySpreadConstraints:
                        - maxSkew: 1
                          topologyKey: kubernetes.io/hostname
                          whenUnsatisfiable: DoNotSchedule
                          labelSelector:
                            matchLabels: {app: web}
                      containers:
        fails: 1
      # The pods skip the scheduler.
      - actions:
          apply: web.yaml
          replace:
            - from: 'containers:'
              to: |-
                nodeName: node-3
                      containers:
        fails: 1

debrief:
  en: A spread constraint balances only the domains of its own `topologyKey`. To survive the loss of a zone and of a node, write one for each.
  zh-CN: 一条分布约束只在其 `topologyKey` 划分的拓扑域之间保持均衡。既要扛住可用区故障又要扛住节点故障，就得各写一条约束。
ability:
  en: Balance replicas over zones and nodes at once.
  zh-CN: 同时在可用区和节点两个层面均衡副本。
docs: /docs/concepts/scheduling-eviction/topology-spread-constraints/
