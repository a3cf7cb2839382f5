id: challenge-zones
revision: 3
variables:
  APP: [tickets, maps, chat]
  COUNT: [3, 4, 5]
  POOL: [spare, rented, backup]
title:
  en: 'Challenge: survive the loss of a zone'
  zh-CN: 挑战：扛住可用区故障
about:
  en: Spread an application over three zones, so that it returns to full strength when one is lost.
  zh-CN: 把应用程序分布到三个可用区，任一可用区故障后仍能恢复全部副本。
cluster:
  nodes:
    - { name: node-1, zone: zone-a }
    - { name: node-2, zone: zone-a }
    - { name: node-3, zone: zone-a }
    - { name: node-4, zone: zone-b }
    - { name: node-5, zone: zone-c }
view: { name: cluster, layers: [zones] }

files:
  - name: $APP.yaml
    text: ''
  - name: residents.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: batch-b}
      spec:
        nodeName: node-4
        containers:
          - {name: batch, image: redis:7, resources: {requests: {cpu: 3200m, memory: 6600Mi}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: batch-c}
      spec:
        nodeName: node-5
        containers:
          - {name: batch, image: redis:7, resources: {requests: {cpu: 3200m, memory: 6600Mi}}}

setup:
  - apply: residents.yaml
  - run: kubectl taint node node-5 pool=$POOL:NoSchedule

tasks:
  - ask:
      en: Run `nginx:1.27` so that it survives the loss of a zone. The label `topology.kubernetes.io/zone` names a node’s zone. The only node of zone-c has the taint `pool=$POOL:NoSchedule`, which must stay.
      zh-CN: 运行 `nginx:1.27`，让它能扛住一个可用区的故障。节点的可用区写在 `topology.kubernetes.io/zone` 标签里。zone-c 唯一的节点带有污点 `pool=$POOL:NoSchedule`，不能去掉。
    checklist:
      - text:
          en: $COUNT pods with the label `app=$APP` are ready
          zh-CN: $COUNT 个带 `app=$APP` 标签的 Pod 已就绪
        goal:
          - objects: { kind: pods, selector: app=$APP, where: { 'status.conditions[type=Ready].status': 'True' }, count: $COUNT, every: true }
          - objects: { kind: pods, selector: app=$APP, where: { 'spec.containers[*].image': { contains: 'nginx:1.27' } }, every: true }
        unmet:
          - null
          - en: One of them does not run `nginx:1.27`.
            zh-CN: 其中有 Pod 运行的不是 `nginx:1.27`。
      - text:
          en: Each of the three zones has at least one
          zh-CN: 三个可用区各自至少分到一个
        goal:
          - &inA
            objects: { kind: pods, selector: app=$APP, where: { spec.nodeName: { matches: 'node-[123]' } } }
          - &inB
            objects: { kind: pods, selector: app=$APP, where: { spec.nodeName: node-4 } }
          - &inC
            objects: { kind: pods, selector: app=$APP, where: { spec.nodeName: node-5 } }
          - objects: { kind: node, name: node-5, where: { 'spec.taints[key=pool].effect': NoSchedule } }
        unmet:
          - en: No pod with `app=$APP` is in zone-a. A rollout can leave the spread uneven, so try deleting the pods.
            zh-CN: zone-a 里还没有带 `app=$APP` 标签的 Pod。滚动更新可能让分布不均，可以试着删除 Pod，触发重建。
          - en: No pod with `app=$APP` is in zone-b. A rule must spread them by the zone label. During a rollout it counts the old pods too, so delete the pods afterwards.
            zh-CN: zone-b 里还没有带 `app=$APP` 标签的 Pod。需要一条按可用区标签分布 Pod 的规则。滚动更新时旧 Pod 也计入分布，所以更新后可以删除 Pod，让它们重建。
          - en: No pod with `app=$APP` is in zone-c. Check the toleration, and that a rule spreads these pods by the zone label.
            zh-CN: zone-c 里还没有带 `app=$APP` 标签的 Pod。请检查容忍度，以及是否有规则按可用区标签分布这些 Pod。
          - en: The taint of node-5 has been removed or changed.
            zh-CN: node-5 的污点被去掉或改动了。
      - text:
          en: If zone-a is lost, all $COUNT run in the other zones
          zh-CN: zone-a 故障后，$COUNT 个 Pod 都能在其他可用区运行
        after: ['kubectl taint nodes node-1 node-2 node-3 zone-lost=yes:NoExecute']
        goal:
          objects:
            kind: pods
            selector: app=$APP
            where: { spec.nodeName: { matches: 'node-[45]' }, 'status.conditions[type=Ready].status': 'True' }
            count: $COUNT
        unmet:
          - en: The test emptied zone-a. The other zones did not reach $COUNT ready pods.
            zh-CN: 测试清空了 zone-a，其他可用区没能凑齐 $COUNT 个就绪的 Pod。
      - text:
          en: New pods spread over the three zones too
          zh-CN: 重新创建的 Pod 也分布在三个可用区
        needs: [1, 2]
        # The scheduler is stopped until the old pods are gone, because they would count for anti-affinity.
        after:
          - fault: { type: componentStop, component: kube-scheduler }
          - kubectl delete pods -l app=$APP
          - fault: { type: componentStart, component: kube-scheduler }
          - sleep 20
        goal:
          all: [*inA, *inB, *inC]
        unmet:
          - en: The test replaced the pods. At least one zone got none of the new ones.
            zh-CN: 测试重建了 Pod，至少有一个可用区没有分到新 Pod。
    hints:
      - text:
          en: You need a Deployment whose pod template has a toleration, and a rule that spreads the pods by zone.
          zh-CN: 需要一个 Deployment，其 Pod 模板里要有容忍度，还要有一条按可用区分布 Pod 的规则。
      - when: { objects: { kind: deployments, count: 0 } }
        text:
          en: 'This prints a Deployment to start from: `$ kubectl create deployment $APP --image=nginx:1.27 --dry-run=client -o yaml`'
          zh-CN: 这条命令会打印一份 Deployment 的清单，可在此基础上修改：`$ kubectl create deployment $APP --image=nginx:1.27 --dry-run=client -o yaml`
      - when:
          objects:
            kind: deployments
            where: { 'spec.template.spec.tolerations[key=pool].value': { not: $POOL }, 'spec.template.spec.tolerations[*].operator': { not: Exists } }
        text:
          en: 'No pod may enter zone-c yet. Next to `containers`, write `tolerations: [{key: pool, value: $POOL, effect: NoSchedule}]`.'
          zh-CN: 'Pod 还进不了 zone-c。在 `containers` 旁边写上 `tolerations: [{key: pool, value: $POOL, effect: NoSchedule}]`。'
      - when: { objects: { kind: deployments, where: { 'spec.template.spec.topologySpreadConstraints[*].topologyKey': { not: topology.kubernetes.io/zone } } } }
        text:
          en: zone-a has the most room, so it attracts the pods. An entry of `topologySpreadConstraints` needs `maxSkew`, the zone label as `topologyKey`, `whenUnsatisfiable` and `labelSelector`.
          zh-CN: zone-a 的资源最多，所以 Pod 都被调度到那里。`topologySpreadConstraints` 的条目需要 `maxSkew`、`topologyKey`（填可用区标签）、`whenUnsatisfiable` 和 `labelSelector`。
      - when:
          objects:
            kind: deployments
            where:
              spec.template.spec.topologySpreadConstraints: { exists: true }
              'spec.template.spec.topologySpreadConstraints[*].labelSelector.matchLabels.app': { not: $APP }
        text:
          en: 'A constraint counts only the pods that its `labelSelector` selects. Give it `matchLabels: {app: $APP}`.'
          zh-CN: '分布约束只统计 `labelSelector` 选中的 Pod。请在其中写上 `matchLabels: {app: $APP}`。'
      - when: { objects: { kind: deployments, where: { 'spec.template.spec.topologySpreadConstraints[*].whenUnsatisfiable': DoNotSchedule } } }
        text:
          en: A lost zone still counts, with 0 pods, so `DoNotSchedule` can leave the replacements Pending. Try `ScheduleAnyway`.
          zh-CN: 故障的可用区仍按 0 个 Pod 参与计算，所以 `DoNotSchedule` 可能让补建的 Pod 一直 Pending。试试 `ScheduleAnyway`。
      - when: { objects: { kind: deployments, where: { metadata.generation: { min: 2 } } } }
        text:
          en: 'During an update the old pods count too, which can leave a zone empty. Have all placed afresh: `$ kubectl delete pods -l app=$APP`'
          zh-CN: 更新期间旧 Pod 也参与计数，可能导致某个可用区分不到 Pod。请让所有 Pod 重新调度：`$ kubectl delete pods -l app=$APP`
    solution:
      apply: $APP.yaml
      text: &solution |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: $APP
        spec:
          replicas: $COUNT
          selector:
            matchLabels: {app: $APP}
          template:
            metadata:
              labels: {app: $APP}
            spec:
              tolerations: [{key: pool, value: $POOL, effect: NoSchedule}]
              topologySpreadConstraints:
                - maxSkew: 1
                  topologyKey: topology.kubernetes.io/zone
                  whenUnsatisfiable: ScheduleAnyway
                  labelSelector:
                    matchLabels: {app: $APP}
              containers:
                - name: nginx
                  image: nginx:1.27
    alternatives:
      - apply: $APP.yaml
        text: |
          apiVersion: apps/v1
          kind: ReplicaSet
          metadata:
            name: $APP
          spec:
            replicas: $COUNT
            selector:
              matchLabels: {app: $APP}
            template:
              metadata:
                labels: {app: $APP}
              spec:
                tolerations: [{key: pool, operator: Exists}]
                affinity:
                  podAntiAffinity:
                    preferredDuringSchedulingIgnoredDuringExecution:
                      - weight: 100
                        podAffinityTerm:
                          topologyKey: topology.kubernetes.io/zone
                          labelSelector:
                            matchLabels: {app: $APP}
                containers:
                  - name: nginx
                    image: nginx:1.27
    nearMisses:
      - actions:
          - run: kubectl create deployment $APP --image=nginx:1.27 --replicas=0
          - run: >-
              kubectl patch deployment $APP -p
              '{"spec": {"replicas": $COUNT, "template": {"spec": {"tolerations": [{"key": "pool", "operator": "Exists"}]}}}}'
        fails: 2
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: 'key: pool', to: 'key: zone' }] }
        fails: 2
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: topology.kubernetes.io/zone, to: kubernetes.io/hostname }] }
        fails: 2
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: ScheduleAnyway, to: DoNotSchedule }] }
        fails: 3
      # The rollout is stuck, and its new pod never becomes ready.
      - actions:
          - { apply: $APP.yaml, text: *solution }
          - run: >-
              kubectl patch deployment $APP -p '{"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": 0}},
              "template": {"spec": {"containers": [{"name": "nginx", "readinessProbe": {"tcpSocket": {"port": 81}}}]}}}}'
        fails: 1
      # No rule spreads the pods. They are placed by cordoning nodes.
      - actions:
          - run: kubectl cordon node-1 node-2 node-3
          - apply: $APP.yaml
            text: *solution
            replace:
              - { from: 'replicas: $COUNT', to: 'replicas: 2' }
              - { from: 'topology.kubernetes.io/zone', to: 'kubernetes.io/hostname' }
          - run: kubectl uncordon node-1 node-2 node-3
          - run: kubectl scale deployment $APP --replicas=$COUNT
        fails: 4

debrief:
  en: Replicas protect you from the loss of a zone only if they are spread by zone. A strict rule keeps the balance, but can also keep the replacements from starting.
  zh-CN: 副本只有按可用区分布，才能扛住可用区故障。严格的规则能保证均衡，但也可能让补建的 Pod 无法启动。
ability:
  en: Spread an application so that it recovers from the loss of a zone.
  zh-CN: 合理分布应用，让它在一个可用区故障后仍能恢复。
docs: /docs/concepts/scheduling-eviction/topology-spread-constraints/
