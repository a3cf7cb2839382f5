id: puzzle-fast-disks
revision: 2
title:
  en: 'Puzzle: fast disks'
  zh-CN: 谜题：高速磁盘
about:
  en: Keep pods off a slow disk, every time and not by chance.
  zh-CN: 让 Pod 每次都避开慢速磁盘，而不是碰巧避开。
cluster:
  # With this seed, the ties of the lucky near misses go the right way.
  seed: 2
  addons: [cloud-controller-manager, kube-proxy]
  nodes:
    - { name: node-1, zone: zone-a, labels: { disk: ssd } }
    - { name: node-2, zone: zone-a, labels: { disk: hdd } }
    - { name: node-3, zone: zone-a, labels: { disk: nvme } }
view: scheduling

files:
  - name: db.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: db
      spec:
        replicas: 2
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: db}
        template:
          metadata:
            labels: {app: db}
          spec:
            containers:
              - name: db
                image: gcr.io/google-samples/hello-app:1.0
                resources:
                  requests: {cpu: "1", memory: 2Gi}

tasks:
  - ask:
      en: Get one `db` pod onto each node with a fast disk, `ssd` or `nvme`. Add rules to `db.yaml`. Do not name a node, or change the nodes or the requests.
      zh-CN: 让每个带高速磁盘（`ssd` 或 `nvme`）的节点各运行一个 `db` Pod。请在 `db.yaml` 里添加规则；不能写节点的名字，也不能改节点和资源请求。
    checklist:
      - text:
          en: The scheduler puts one on node-1 and one on node-3, and not by chance
          zh-CN: 调度器在 node-1 和 node-3 上各放一个 Pod，且不靠运气
        goal: &target
          placement: { selector: app=db, nodes: { node-1: 1, node-3: 1 } }
      - text:
          en: No node is named, and the rest is unchanged
          zh-CN: 没有写节点的名字，其余一切未改动
        needs: [1]
        goal:
          - objects:
              kind: pods
              selector: app=db
              where:
                'spec.nodeSelector["kubernetes.io/hostname"]': { exists: false }
                'spec.containers[0].resources.requests.cpu': '1'
                'spec.containers[0].resources.requests.memory': 2Gi
              every: true
          - objects: { kind: deployments, where: { spec.template.spec.affinity.nodeAffinity: { matches: 'node-\d' } }, count: 0 }
          - objects: { kind: pods, namespace: '*', selector: 'app notin (db)', where: { metadata.namespace: { not: kube-system } }, count: 0 }
          - objects:
              kind: nodes
              where:
                spec.taints: { exists: false }
                metadata.labels: { matches: '^\{("([a-z.]*kubernetes\.io/[a-z-]+|disk)":"[^"]*",?)+\}$' }
              count: 3
              every: true
          - objects: { kind: node, name: node-1, where: { metadata.labels.disk: ssd } }
          - objects: { kind: node, name: node-2, where: { metadata.labels.disk: hdd } }
          - objects: { kind: node, name: node-3, where: { metadata.labels.disk: nvme } }
          - objects:
              kind: pods
              selector: app=db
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
          - en: The `disk` label of node-1 has changed.
            zh-CN: node-1 的 `disk` 标签被改动了。
          - en: The `disk` label of node-2 has changed.
            zh-CN: node-2 的 `disk` 标签被改动了。
          - en: The `disk` label of node-3 has changed.
            zh-CN: node-3 的 `disk` 标签被改动了。
          - en: A container has been added to the pods.
            zh-CN: Pod 里多了容器。
      - text:
          en: New pods land the same way
          zh-CN: 重新创建的 Pod 也落在同样的位置
        after: [kubectl scale deployment db --replicas=0, kubectl scale deployment db --replicas=2]
        goal: *target
        unmet:
          - en: The test replaced the pods. The new ones missed the target, or needed luck.
            zh-CN: 测试重建了 Pod，新 Pod 没有落在目标位置，或者只是碰巧落对。
    hints:
      - text:
          en: Without a rule, the three nodes tie and chance decides. Use their `disk` label to rule one out.
          zh-CN: 没有规则时，三个节点得分相同，结果全凭运气。请用 `disk` 标签排除其中一个节点。
      - when: { objects: { kind: pods, selector: app=db, where: { spec.nodeSelector: { exists: true } } } }
        text:
          en: A `nodeSelector` allows one value for a label. Node affinity allows a list.
          zh-CN: '`nodeSelector` 的每个标签只能写一个值，节点亲和性则可以写一组值。'
      - when:
          objects:
            kind: pods
            selector: app=db
            where:
              'status.conditions[type=PodScheduled].reason': Unschedulable
              spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[*].matchExpressions[1].key: disk
        text:
          en: All `matchExpressions` of one term must hold, and no node has two kinds of disk. Put both values in one expression.
          zh-CN: 同一项里的 `matchExpressions` 必须全部满足，而没有节点同时带两种磁盘。请把两个值写进同一个表达式。
      - when: { objects: { kind: pods, selector: app=db, where: { 'status.conditions[type=PodScheduled].reason': Unschedulable } } }
        text:
          en: 'No node can take a pod. Compare the keys and values in your rules with the nodes’ labels: `$ kubectl get nodes --show-labels`'
          zh-CN: 有 Pod 找不到合适的节点。把规则里的键和值与节点的标签对比一下：`$ kubectl get nodes --show-labels`
      - text:
          en: 'Under `affinity.nodeAffinity`, write `requiredDuringSchedulingIgnoredDuringExecution` with `nodeSelectorTerms`. Its `matchExpressions` needs `{key: disk, operator: In, values: [ssd, nvme]}`.'
          zh-CN: '在 `affinity.nodeAffinity` 下写 `requiredDuringSchedulingIgnoredDuringExecution` 和 `nodeSelectorTerms`，其中的 `matchExpressions` 写 `{key: disk, operator: In, values: [ssd, nvme]}`。'
    solution:
      apply: db.yaml
      replace:
        - from: 'containers:'
          to: |-
            affinity:
                    nodeAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                        nodeSelectorTerms:
                          - matchExpressions:
                              - {key: disk, operator: In, values: [ssd, nvme]}
                  containers:
    alternatives:
      - apply: db.yaml
        replace:
          - from: 'containers:'
            to: |-
              affinity:
                      nodeAffinity:
                        preferredDuringSchedulingIgnoredDuringExecution:
                          - weight: 100
                            preference:
                              matchExpressions:
                                - {key: disk, operator: In, values: [ssd]}
                          - weight: 100
                            preference:
                              matchExpressions:
                                - {key: disk, operator: In, values: [nvme]}
                    containers:
    nearMisses:
      # The file as it is reaches the target by luck.
      - actions:
          apply: db.yaml
        fails: 1
      # No node has both disks.
      - actions:
          apply: db.yaml
          replace:
            - from: 'containers:'
              to: |-
                affinity:
                        nodeAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            nodeSelectorTerms:
                              - matchExpressions:
                                  - {key: disk, operator: In, values: [ssd]}
                                  - {key: disk, operator: In, values: [nvme]}
                      containers:
        fails: 1
      # The pods skip the scheduler.
      - actions:
          apply: db.yaml
          replace:
            - from: 'containers:'
              to: |-
                nodeName: node-1
                      containers:
        fails: 1
      # A node is named.
      - actions:
          apply: db.yaml
          replace:
            - from: 'containers:'
              to: |-
                affinity:
                        nodeAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            nodeSelectorTerms:
                              - matchExpressions:
                                  - {key: kubernetes.io/hostname, operator: NotIn, values: [node-2]}
                      containers:
        fails: 2

debrief:
  en: The scheduler picks at random among nodes with the same score, so one good result proves nothing. Required node affinity takes the wrong nodes out of the draw.
  zh-CN: 得分相同时，调度器会随机挑一个节点，所以一次调度正确说明不了问题。硬性节点亲和性会直接排除不合适的节点。
ability:
  en: Rule out the wrong nodes, so that a placement is no matter of luck.
  zh-CN: 排除不合适的节点，让调度结果不靠运气。
docs: /docs/concepts/scheduling-eviction/assign-pod-node/
