id: puzzle-bad-neighbours
revision: 2
title:
  en: 'Puzzle: bad neighbours'
  zh-CN: 谜题：不做邻居
about:
  en: Keep replicas away from each other and from a noisy pod, even if one must wait.
  zh-CN: 让副本彼此分开，也避开抢资源的 Pod，哪怕有一个副本只能等待。
cluster:
  addons: [cloud-controller-manager, kube-proxy]
  nodes:
    - { name: node-1, zone: zone-a }
    - { name: node-2, zone: zone-a }
    - { name: node-3, zone: zone-a }
view: scheduling

files:
  - name: web.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 3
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
                  requests: {cpu: 500m, memory: 1Gi}
  - name: already-running.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: noisy
        labels: {app: noisy}
      spec:
        nodeName: node-2
        containers:
          - name: noisy
            image: gcr.io/google-samples/hello-app:1.0
            resources:
              requests: {cpu: "1", memory: 2Gi}

setup:
  - apply: already-running.yaml

tasks:
  - ask:
      en: No `web` pod may share a node with another, or with the pod labelled `app=noisy`. Use no `nodeSelector` or node affinity, and leave the nodes, `noisy` and the requests as they are.
      zh-CN: '`web` Pod 之间不能共用节点，也不能和带 `app=noisy` 标签的 Pod 共用。不能用 `nodeSelector` 或节点亲和性，也不能改节点、`noisy` 和资源请求。'
    checklist:
      - text:
          en: One is on node-1, one on node-3, and the third stays Pending
          zh-CN: node-1 和 node-3 上各一个 Pod，第三个保持 Pending
        goal: &target
          placement: { selector: app=web, nodes: { node-1: 1, node-3: 1 }, pending: 1 }
      - text:
          en: No `nodeSelector` or node affinity; the rest is unchanged
          zh-CN: 没有用 `nodeSelector` 或节点亲和性，其余一切未改动
        needs: [1]
        goal:
          - objects:
              kind: pods
              selector: app=web
              where:
                spec.nodeSelector: { exists: false }
                spec.affinity.nodeAffinity: { exists: false }
                'spec.containers[0].resources.requests.cpu': 500m
                'spec.containers[0].resources.requests.memory': 1Gi
              every: true
          - objects: { kind: pods, namespace: '*', selector: 'app notin (web)', where: { metadata.namespace: { not: kube-system } }, count: 1 }
          - objects:
              kind: nodes
              where:
                spec.taints: { exists: false }
                metadata.labels: { matches: '^\{("([a-z.]*kubernetes\.io/[a-z-]+)":"[^"]*",?)+\}$' }
              count: 3
              every: true
          - objects: { kind: pod, name: noisy, where: { spec.nodeName: node-2 } }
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
          - en: Pod `noisy` is no longer on node-2.
            zh-CN: Pod `noisy` 已经不在 node-2 上了。
          - en: A container has been added to the pods.
            zh-CN: Pod 里多了容器。
      - text:
          en: New pods land the same way
          zh-CN: 重新创建的 Pod 也落在同样的位置
        after: [kubectl scale deployment web --replicas=0, kubectl scale deployment web --replicas=3]
        goal: *target
        unmet:
          - en: The test replaced the pods. The new ones missed the target, or needed luck.
            zh-CN: 测试重建了 Pod，新 Pod 没有落在目标位置，或者只是碰巧落对。
    hints:
      - text:
          en: There are two kinds of pod to stay away from, and a pod must wait rather than break the rule.
          zh-CN: 要避开的 Pod 有两种，而且宁可等待也不能违反规则。
      - when: { objects: { kind: pods, selector: app=web, where: { spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution: { exists: true } } } }
        text:
          en: A preference never leaves a pod Pending. Only a required rule does.
          zh-CN: 偏好不会让 Pod 停在 Pending，只有硬性规则才会。
      - when:
          any:
            - objects: { kind: pods, selector: app=web, where: { 'spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[0].topologyKey': { exists: true, not: kubernetes.io/hostname } } }
            - objects: { kind: pods, selector: app=web, where: { 'spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[1].topologyKey': { exists: true, not: kubernetes.io/hostname } } }
        text:
          en: 'A rule’s `topologyKey` is not `kubernetes.io/hostname`. Only that label tells these nodes apart: they are all in one zone.'
          zh-CN: 有一条规则的 `topologyKey` 不是 `kubernetes.io/hostname`。这些节点都在同一个可用区，只有这个标签能把它们区分开。
      - when: { objects: { kind: pods, selector: app=web, where: { spec.affinity.podAffinity: { exists: true } } } }
        text:
          en: '`podAffinity` draws pods together. `podAntiAffinity` keeps them apart.'
          zh-CN: '`podAffinity` 让 Pod 聚在一起，`podAntiAffinity` 才让它们分开。'
      - when: { objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-2, spec.affinity: { exists: true } } } }
        text:
          en: 'A pod is still next to `noisy`. Check that a required entry selects `app: noisy`. A `labelSelector` that demands both `web` and `noisy` matches no pod.'
          zh-CN: '还有 Pod 和 `noisy` 在一起。检查硬性规则里是否有一项选中了 `app: noisy`。一个 `labelSelector` 如果同时要求 `web` 和 `noisy`，就选不中任何 Pod。'
      - text:
          en: 'Under `affinity.podAntiAffinity`, write two entries in `requiredDuringSchedulingIgnoredDuringExecution`, for `app: web` and `app: noisy`. Both need `topologyKey: kubernetes.io/hostname`.'
          zh-CN: '在 `affinity.podAntiAffinity` 的 `requiredDuringSchedulingIgnoredDuringExecution` 下写两项，分别选择 `app: web` 和 `app: noisy`，都带上 `topologyKey: kubernetes.io/hostname`。'
    solution:
      apply: web.yaml
      replace:
        - from: 'containers:'
          to: |-
            affinity:
                    podAntiAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                        - topologyKey: kubernetes.io/hostname
                          labelSelector:
                            matchLabels: {app: web}
                        - topologyKey: kubernetes.io/hostname
                          labelSelector:
                            matchLabels: {app: noisy}
                  containers:
    alternatives:
      - apply: web.yaml
        replace:
          - from: 'containers:'
            to: |-
              affinity:
                      podAntiAffinity:
                        requiredDuringSchedulingIgnoredDuringExecution:
                          - topologyKey: kubernetes.io/hostname
                            labelSelector:
                              matchLabels: {app: noisy}
                    topologySpreadConstraints:
                      - maxSkew: 1
                        topologyKey: kubernetes.io/hostname
                        whenUnsatisfiable: DoNotSchedule
                        labelSelector:
                          matchLabels: {app: web}
                    containers:
    nearMisses:
      # The file as it is.
      - actions:
          apply: web.yaml
        fails: 1
      # One pod joins the noisy one.
      - actions:
          apply: web.yaml
          replace:
            - from: 'containers:'
              to: |-
                affinity:
                        podAntiAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            - topologyKey: kubernetes.io/hostname
                              labelSelector:
                                matchLabels: {app: web}
                      containers:
        fails: 1
      # Two pods share a node.
      - actions:
          apply: web.yaml
          replace:
            - from: 'containers:'
              to: |-
                affinity:
                        podAntiAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            - topologyKey: kubernetes.io/hostname
                              labelSelector:
                                matchLabels: {app: noisy}
                      containers:
        fails: 1
      # The pods skip the scheduler.
      - actions:
          apply: web.yaml
          replace:
            - from: 'containers:'
              to: |-
                nodeName: node-1
                      containers:
        fails: 1

debrief:
  en: Anti-affinity can keep a pod away from its own replicas and from any other pods. A required rule leaves a pod Pending when no node is left, however much room there is.
  zh-CN: 反亲和性既能让 Pod 避开自己的副本，也能避开别的 Pod。没有节点可选时，硬性规则会让 Pod 停在 Pending，资源再多也没用。
ability:
  en: Keep pods away from each other, and from a noisy neighbour.
  zh-CN: 让 Pod 彼此分开，也远离会干扰它们的 Pod。
docs: /docs/concepts/scheduling-eviction/assign-pod-node/
