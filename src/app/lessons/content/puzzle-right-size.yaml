id: puzzle-right-size
revision: 2
title:
  en: 'Puzzle: the right size'
  zh-CN: 谜题：大小正合适
about:
  en: Steer three pods to one node with nothing but their requests.
  zh-CN: 只靠资源请求，让三个 Pod 落到同一个节点上。
cluster:
  addons: [cloud-controller-manager, kube-proxy]
  nodes:
    - { name: node-1, zone: zone-a, cpu: 8, memory: 4Gi }
    - { name: node-2, zone: zone-a, cpu: 4, memory: 16Gi }
    - { name: node-3, zone: zone-a, cpu: 4, memory: 4Gi }
view: scheduling

files:
  - name: cache.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cache
      spec:
        replicas: 3
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: cache}
        template:
          metadata:
            labels: {app: cache}
          spec:
            containers:
              - name: cache
                image: gcr.io/google-samples/hello-app:1.0
                resources:
                  requests: {cpu: 500m, memory: 1Gi}

tasks:
  - ask:
      en: Get all three `cache` pods onto node-2. Change only `resources` in `cache.yaml`, and apply it as often as you like.
      zh-CN: 让三个 `cache` Pod 都落到 node-2 上。只能修改 `cache.yaml` 里的 `resources`，可以反复应用。
    checklist:
      - text:
          en: The scheduler puts all three on node-2, and not by chance
          zh-CN: 调度器把三个 Pod 都放到 node-2，且不靠运气
        goal: &target
          placement: { selector: app=cache, nodes: { node-2: 3 } }
      - text:
          en: Only `resources` has changed
          zh-CN: 只改了 `resources`
        needs: [1]
        goal:
          - objects:
              kind: pods
              selector: app=cache
              where:
                spec.nodeSelector: { exists: false }
                spec.affinity: { exists: false }
                spec.topologySpreadConstraints: { exists: false }
              every: true
          - objects: { kind: pods, namespace: '*', selector: 'app notin (cache)', where: { metadata.namespace: { not: kube-system } }, count: 0 }
          - objects:
              kind: nodes
              where:
                spec.taints: { exists: false }
                metadata.labels: { matches: '^\{("([a-z.]*kubernetes\.io/[a-z-]+)":"[^"]*",?)+\}$' }
              count: 3
              every: true
          - objects:
              kind: pods
              selector: app=cache
              where: { spec.initContainers: { exists: false }, 'spec.containers[1]': { exists: false } }
              every: true
        unmet:
          - en: A pod has a `nodeSelector`, an affinity or a spread constraint.
            zh-CN: 有 Pod 用了 `nodeSelector`、亲和性或分布约束。
          - en: The number of other pods has changed.
            zh-CN: 其他 Pod 的数量变了。
          - en: A node has been added, removed, cordoned, tainted or given a new label.
            zh-CN: 节点有增减，或者有节点被封锁、加了污点或新标签。
          - en: A container has been added to the pods.
            zh-CN: Pod 里多了容器。
      - text:
          en: New pods land the same way
          zh-CN: 重新创建的 Pod 也落在同样的位置
        after: [kubectl scale deployment cache --replicas=0, kubectl scale deployment cache --replicas=3]
        goal: *target
        unmet:
          - en: The test replaced the pods. The new ones missed the target, or needed luck.
            zh-CN: 测试重建了 Pod，新 Pod 不在目标位置，或者只是碰巧位置正确。
    hints:
      - text:
          en: Compare the columns of the nodes. What does node-2 have more of than both others?
          zh-CN: 比较各节点的柱状图：node-2 的哪种资源比另外两个节点都多？
      - when: { objects: { kind: pods, selector: app=cache, where: { 'status.conditions[type=PodScheduled].reason': Unschedulable } } }
        text:
          en: A pod fits nowhere. The requests of all three together must fit on node-2.
          zh-CN: 有 Pod 放不进任何节点。三个 Pod 的资源请求加起来，不能超过 node-2 的容量。
      - text:
          en: Request more `memory` than the 4Gi of the small nodes, but less than a third of 16Gi.
          zh-CN: '`memory` 的请求值要大于小节点的 4Gi，但要小于 16Gi 的三分之一。'
    solution:
      apply: cache.yaml
      replace:
        - from: 'memory: 1Gi'
          to: |-
            memory: 5Gi
    alternatives:
      - apply: cache.yaml
        replace:
          - from: 'requests: {cpu: 500m, memory: 1Gi}'
            to: |-
              limits: {cpu: 1, memory: 4500Mi}
    nearMisses:
      # The file as it is.
      - actions:
          apply: cache.yaml
        fails: 1
      # The third pod does not fit.
      - actions:
          apply: cache.yaml
          replace:
            - from: 'memory: 1Gi'
              to: |-
                memory: 6Gi
        fails: 1
      # The pods skip the scheduler.
      - actions:
          apply: cache.yaml
          replace:
            - from: 'containers:'
              to: |-
                nodeName: node-2
                      containers:
        fails: 1
      # The other nodes are closed only for a while.
      - actions:
          - run: kubectl cordon node-1 node-3
          - apply: cache.yaml
          - run: kubectl uncordon node-1 node-3
        fails: 3
      # An init container asks for the memory.
      - actions:
          - apply: cache.yaml
            replace:
              - from: 'containers:'
                to: "initContainers: [{name: big, image: busybox:1.36, command: [date], resources: {requests: {memory: 5Gi}}}]\n      containers:"
        fails: 2

debrief:
  en: A node is ruled out if its unreserved room is less than the pod requests. Each pod that is placed reserves its share, so the next one finds less.
  zh-CN: 节点上未预留的资源少于 Pod 的请求值时，该节点就会被排除。每放入一个 Pod 都要预留一份资源，留给后续 Pod 的就更少。
ability:
  en: Work out from its requests where a pod will fit.
  zh-CN: 根据资源请求算出 Pod 放得进哪些节点。
docs: /docs/concepts/configuration/manage-resources-containers/
