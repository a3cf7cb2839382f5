id: puzzle-cheap-first
revision: 2
title:
  en: 'Puzzle: cheapest first'
  zh-CN: 谜题：先用便宜的
about:
  en: Fill the cheapest node, and send the rest to the next cheapest.
  zh-CN: 先填满最便宜的节点，剩下的 Pod 放到第二便宜的节点。
cluster:
  # With this seed, the ties of the lucky near misses go the right way.
  seed: 4
  addons: [cloud-controller-manager, kube-proxy]
  nodes:
    - { name: node-1, zone: zone-a, labels: { price: high } }
    - { name: node-2, zone: zone-a, labels: { price: low } }
    - { name: node-3, zone: zone-a, labels: { price: medium } }
view: scheduling

files:
  - name: worker.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: worker
      spec:
        replicas: 3
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: worker}
        template:
          metadata:
            labels: {app: worker}
          spec:
            containers:
              - name: worker
                image: gcr.io/google-samples/hello-app:1.0
                resources:
                  requests: {cpu: 1500m, memory: 1Gi}

tasks:
  - ask:
      en: Fill the cheapest node with `worker` pods, and send the one that is left to the next cheapest. Do not name a node, or change the nodes or the requests.
      zh-CN: 先用 `worker` Pod 填满最便宜的节点，剩下的一个放到第二便宜的节点。不能写节点的名字，也不能改节点和资源请求。
    checklist:
      - text:
          en: The scheduler puts two on node-2 and one on node-3, and not by chance
          zh-CN: 调度器在 node-2 上放两个 Pod、node-3 上放一个，且不靠运气
        goal: &target
          placement: { selector: app=worker, nodes: { node-2: 2, node-3: 1 } }
      - text:
          en: No node is named, and the rest is unchanged
          zh-CN: 没有写节点的名字，其余一切未改动
        needs: [1]
        goal:
          - objects:
              kind: pods
              selector: app=worker
              where:
                'spec.nodeSelector["kubernetes.io/hostname"]': { exists: false }
                'spec.containers[0].resources.requests.cpu': 1500m
                'spec.containers[0].resources.requests.memory': 1Gi
              every: true
          - objects: { kind: deployments, where: { spec.template.spec.affinity.nodeAffinity: { matches: 'node-\d' } }, count: 0 }
          - objects: { kind: pods, namespace: '*', selector: 'app notin (worker)', where: { metadata.namespace: { not: kube-system } }, count: 0 }
          - objects:
              kind: nodes
              where:
                spec.taints: { exists: false }
                metadata.labels: { matches: '^\{("([a-z.]*kubernetes\.io/[a-z-]+|price)":"[^"]*",?)+\}$' }
              count: 3
              every: true
          - objects: { kind: node, name: node-1, where: { metadata.labels.price: high } }
          - objects: { kind: node, name: node-2, where: { metadata.labels.price: low } }
          - objects: { kind: node, name: node-3, where: { metadata.labels.price: medium } }
          - objects:
              kind: pods
              selector: app=worker
              where: { spec.initContainers: { exists: false }, 'spec.containers[1]': { exists: false } }
              every: true
        unmet:
          - en: A pod’s `nodeSelector` names a node, or its requests have changed.
            zh-CN: 有 Pod 的 `nodeSelector` 写了节点的名字，或者资源请求被改动了。
          - en: The node affinity names a node.
            zh-CN: 节点亲和性里写了节点的名字。
          - en: The number of other pods has changed.
            zh-CN: 其他 Pod 的数量变了。
          - en: A node has been added, removed, cordoned, tainted or given a new label.
            zh-CN: 节点有增减，或者有节点被封锁、加了污点或新标签。
          - en: The `price` label of node-1 has changed.
            zh-CN: node-1 的 `price` 标签被改动了。
          - en: The `price` label of node-2 has changed.
            zh-CN: node-2 的 `price` 标签被改动了。
          - en: The `price` label of node-3 has changed.
            zh-CN: node-3 的 `price` 标签被改动了。
          - en: A container has been added to the pods.
            zh-CN: Pod 里多了容器。
      - text:
          en: New pods land the same way
          zh-CN: 重新创建的 Pod 也落在同样的位置
        after: [kubectl scale deployment worker --replicas=0, kubectl scale deployment worker --replicas=3]
        goal: *target
        unmet:
          - en: The test replaced the pods. The new ones missed the target, or needed luck.
            zh-CN: 测试重建了 Pod，新 Pod 没有落在目标位置，或者只是碰巧落对。
    hints:
      - text:
          en: A requirement only says yes or no. To rank the nodes by `price`, give them points with preferred node affinity.
          zh-CN: 硬性规则只判断节点是否可用。要按 `price` 给节点排先后，就用节点亲和性的偏好规则加分。
      - when:
          - objects: { kind: pods, selector: app=worker, where: { 'status.conditions[type=PodScheduled].reason': Unschedulable } }
          - objects: { kind: pods, selector: app=worker, where: { spec.nodeName: node-2 }, count: 2 }
        text:
          en: The cheapest node has room for two pods, and your requirement leaves the third no other node.
          zh-CN: 最便宜的节点只放得下两个 Pod，而你写的硬性规则没给第三个 Pod 留别的去处。
      - when: { objects: { kind: pods, selector: app=worker, where: { 'status.conditions[type=PodScheduled].reason': Unschedulable }, count: 3 } }
        text:
          en: No node can take any of the pods. The nodes’ label is `price`, with the values `low`, `medium` and `high`.
          zh-CN: 没有哪个节点能接收这些 Pod。节点上的标签是 `price`，取值有 `low`、`medium` 和 `high`。
      - when:
          - objects: { kind: deployment, name: worker, where: { spec.template.spec.affinity.nodeAffinity: { contains: '"low"', matches: preferred } } }
          - objects: { kind: deployment, name: worker, where: { spec.template.spec.affinity.nodeAffinity: { matches: '"(medium|high)"' } }, count: 0 }
        text:
          en: Once the cheapest node is full, nothing in your rule tells `medium` from `high`.
          zh-CN: 最便宜的节点满了之后，你的规则分不出 `medium` 和 `high` 哪个更好。
      - when: { objects: { kind: pods, selector: app=worker, where: { spec.nodeName: node-3 }, count: 2 } }
        text:
          en: Two pods went to node-3. Give `low` a much larger weight than `medium`, because the scheduler also gives points for empty nodes.
          zh-CN: 有两个 Pod 去了 node-3。`low` 的权重要比 `medium` 大得多，因为调度器也会给空闲的节点加分。
      - text:
          en: 'Under `affinity.nodeAffinity`, write two entries in `preferredDuringSchedulingIgnoredDuringExecution`: `weight` 100 with a `preference` for `low`, and `weight` 10 for `medium`.'
          zh-CN: 在 `affinity.nodeAffinity` 的 `preferredDuringSchedulingIgnoredDuringExecution` 下写两项：`preference` 为 `low` 的一项 `weight` 取 100，`medium` 的一项取 10。
    solution:
      apply: worker.yaml
      replace:
        - from: 'containers:'
          to: |-
            affinity:
                    nodeAffinity:
                      preferredDuringSchedulingIgnoredDuringExecution:
                        - weight: 100
                          preference:
                            matchExpressions:
                              - {key: price, operator: In, values: [low]}
                        - weight: 10
                          preference:
                            matchExpressions:
                              - {key: price, operator: In, values: [medium]}
                  containers:
    alternatives:
      - apply: worker.yaml
        replace:
          - from: 'containers:'
            to: |-
              affinity:
                      nodeAffinity:
                        requiredDuringSchedulingIgnoredDuringExecution:
                          nodeSelectorTerms:
                            - matchExpressions:
                                - {key: price, operator: NotIn, values: [high]}
                        preferredDuringSchedulingIgnoredDuringExecution:
                          - weight: 1
                            preference:
                              matchExpressions:
                                - {key: price, operator: In, values: [low]}
                    containers:
    nearMisses:
      # The file as it is.
      - actions:
          apply: worker.yaml
        fails: 1
      # The third pod wins a tie.
      - actions:
          apply: worker.yaml
          replace:
            - from: 'containers:'
              to: |-
                affinity:
                        nodeAffinity:
                          preferredDuringSchedulingIgnoredDuringExecution:
                            - weight: 100
                              preference:
                                matchExpressions:
                                  - {key: price, operator: In, values: [low]}
                      containers:
        fails: 1
      # The third pod has nowhere to go.
      - actions:
          apply: worker.yaml
          replace:
            - from: 'containers:'
              to: |-
                nodeSelector: {price: low}
                      containers:
        fails: 1
      # The pods skip the scheduler.
      - actions:
          apply: worker.yaml
          replace:
            - from: 'containers:'
              to: |-
                nodeName: node-2
                      containers:
            - { from: 'replicas: 3', to: 'replicas: 2' }
        fails: 1

debrief:
  en: Preferred node affinity ranks the nodes and leaves a way out when the best one is full. Its points compete with the other scores, so the gap between the weights matters.
  zh-CN: 节点亲和性的偏好给节点排出先后，首选节点满了也还有退路。这项得分要与其他得分相加后再比较，所以权重之间的差距很重要。
ability:
  en: Rank nodes with preferred node affinity.
  zh-CN: 用节点亲和性的偏好规则给节点排出先后。
docs: /docs/concepts/scheduling-eviction/assign-pod-node/
