id: puzzle-reserved-node
revision: 2
title:
  en: 'Puzzle: the reserved node'
  zh-CN: 谜题：专用节点
about:
  en: Get a pod past one taint, but not past another.
  zh-CN: 让 Pod 容忍一个污点，但不容忍另一个。
cluster:
  # With this seed, the ties of the lucky near misses go the right way.
  seed: 6
  addons: [cloud-controller-manager, kube-proxy]
  nodes:
    - { name: node-1, zone: zone-a }
    - { name: node-2, zone: zone-a, labels: { gpu: a100 }, taints: [{ key: repair, value: fan, effect: NoSchedule }] }
    - { name: node-3, zone: zone-a, labels: { gpu: a100 }, taints: [{ key: team, value: ml, effect: NoSchedule }] }
view: scheduling

files:
  - name: train.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: train
      spec:
        replicas: 1
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: train}
        template:
          metadata:
            labels: {app: train}
          spec:
            containers:
              - name: train
                image: gcr.io/google-samples/hello-app:1.0
                resources:
                  requests: {cpu: "2", memory: 4Gi}

tasks:
  - ask:
      en: Two nodes have a GPU, but one is under repair. Get the `train` pod onto the other. Do not name a node, or change the nodes or the requests.
      zh-CN: 两个节点有 GPU，但其中一个正在维修。请让 `train` Pod 调度到另一个节点上。不能写节点的名字，也不能改节点和资源请求。
    checklist:
      - text:
          en: The scheduler puts it on node-3, and not by chance
          zh-CN: 调度器把 Pod 放到 node-3，且不靠运气
        goal: &target
          placement: { selector: app=train, nodes: { node-3: 1 } }
      - text:
          en: No node is named, and the rest is unchanged
          zh-CN: 没有写节点的名字，其余一切未改动
        needs: [1]
        goal:
          - objects:
              kind: pods
              selector: app=train
              where:
                'spec.nodeSelector["kubernetes.io/hostname"]': { exists: false }
                'spec.containers[0].resources.requests.cpu': '2'
                'spec.containers[0].resources.requests.memory': 4Gi
              every: true
          - objects: { kind: deployments, where: { spec.template.spec.affinity.nodeAffinity: { matches: 'node-\d' } }, count: 0 }
          - objects: { kind: pods, namespace: '*', selector: 'app notin (train)', where: { metadata.namespace: { not: kube-system } }, count: 0 }
          - objects:
              kind: nodes
              where:
                spec.unschedulable: false
                metadata.labels: { matches: '^\{("([a-z.]*kubernetes\.io/[a-z-]+|gpu)":"[^"]*",?)+\}$' }
              count: 3
              every: true
          - objects: { kind: node, name: node-1, where: { spec.taints: { exists: false }, metadata.labels.gpu: { exists: false } } }
          - objects: { kind: node, name: node-2, where: { 'spec.taints[*].key': repair, metadata.labels.gpu: a100 } }
          - objects: { kind: node, name: node-3, where: { 'spec.taints[*].key': team, metadata.labels.gpu: a100 } }
          - objects:
              kind: pods
              selector: app=train
              where: { spec.initContainers: { exists: false }, 'spec.containers[1]': { exists: false } }
              every: true
        unmet:
          - en: A pod’s `nodeSelector` names a node, or its requests have changed.
            zh-CN: 有 Pod 的 `nodeSelector` 写了节点的名字，或者资源请求被改动了。
          - en: The node affinity names a node.
            zh-CN: 节点亲和性里写了节点的名字。
          - en: The number of other pods has changed.
            zh-CN: 其他 Pod 的数量变了。
          - en: A node has been added, removed, cordoned or given a new label.
            zh-CN: 节点有增减，或者有节点被封锁或加了新标签。
          - en: The taints or the `gpu` label of node-1 have changed.
            zh-CN: node-1 的污点或 `gpu` 标签被改动了。
          - en: The taints or the `gpu` label of node-2 have changed.
            zh-CN: node-2 的污点或 `gpu` 标签被改动了。
          - en: The taints or the `gpu` label of node-3 have changed.
            zh-CN: node-3 的污点或 `gpu` 标签被改动了。
          - en: A container has been added to the pods.
            zh-CN: Pod 里多了容器。
      - text:
          en: New pods land the same way
          zh-CN: 重新创建的 Pod 也落在同样的位置
        after: [kubectl scale deployment train --replicas=0, kubectl scale deployment train --replicas=1]
        goal: *target
        unmet:
          - en: The test replaced the pods. The new ones missed the target, or needed luck.
            zh-CN: 测试重建了 Pod，新 Pod 没有落在目标位置，或者只是碰巧落对。
    hints:
      - text:
          en: 'The pod needs two things: permission to enter node-3, and a reason not to go to node-1.'
          zh-CN: 这个 Pod 需要两样东西：进入 node-3 的许可，以及不去 node-1 的理由。
      - when: { objects: { kind: pods, selector: app=train, where: { 'status.conditions[type=PodScheduled].reason': Unschedulable } } }
        text:
          en: No node can take the pod. A toleration must match the key, value and effect of node-3’s taint, and a selector must match its label, `gpu=a100`.
          zh-CN: 没有节点能接收这个 Pod。容忍度要和 node-3 污点的键、值、效果都对得上，选择算符也要和该节点的标签 `gpu=a100` 一致。
      - when: { objects: { kind: deployment, name: train, where: { 'spec.template.spec.tolerations[*].operator': Exists, 'spec.template.spec.tolerations[*].key': { exists: false } } } }
        text:
          en: A toleration without a key tolerates every taint, also that of the node under repair.
          zh-CN: 不写键的容忍度会容忍所有污点，包括维修中的那个节点的污点。
      - text:
          en: 'Add `{key: team, value: ml, effect: NoSchedule}` to `tolerations`, and a `nodeSelector` for the `gpu` label.'
          zh-CN: '在 `tolerations` 里加上 `{key: team, value: ml, effect: NoSchedule}`，再用 `nodeSelector` 选择 `gpu` 标签。'
    solution:
      apply: train.yaml
      replace:
        - from: 'containers:'
          to: |-
            tolerations:
                    - {key: team, value: ml, effect: NoSchedule}
                  nodeSelector: {gpu: a100}
                  containers:
    alternatives:
      - apply: train.yaml
        replace:
          - from: 'containers:'
            to: |-
              tolerations:
                      - {key: team, operator: Exists}
                    affinity:
                      nodeAffinity:
                        preferredDuringSchedulingIgnoredDuringExecution:
                          - weight: 50
                            preference:
                              matchExpressions:
                                - {key: gpu, operator: In, values: [a100]}
                    containers:
    nearMisses:
      # The file as it is.
      - actions:
          apply: train.yaml
        fails: 1
      # The pod wins a tie with node-1.
      - actions:
          apply: train.yaml
          replace:
            - from: 'containers:'
              to: |-
                tolerations:
                        - {key: team, value: ml, effect: NoSchedule}
                      containers:
        fails: 1
      # The pod wins a tie with node-2.
      - actions:
          apply: train.yaml
          replace:
            - from: 'containers:'
              to: |-
                tolerations:
                        - {operator: Exists}
                      nodeSelector: {gpu: a100}
                      containers:
        fails: 1
      # The pod skips the scheduler.
      - actions:
          apply: train.yaml
          replace:
            - from: 'containers:'
              to: |-
                nodeName: node-3
                      containers:
        fails: 1

debrief:
  en: A toleration opens a node, and a selector or affinity leads the pod there. Tolerate only the taint that you mean, because the others are there for a reason.
  zh-CN: 容忍度只是允许 Pod 进入节点，要把 Pod 引过去，还得靠选择算符或亲和性。只容忍你需要的那个污点，其他污点各有用处。
ability:
  en: Lead a pod to a tainted node, and tolerate only the taint that you mean.
  zh-CN: 把 Pod 引到有污点的节点上，且只容忍该容忍的污点。
docs: /docs/concepts/scheduling-eviction/taint-and-toleration/
