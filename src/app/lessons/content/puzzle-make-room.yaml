id: puzzle-make-room
revision: 3
title:
  en: 'Puzzle: make room'
  zh-CN: 谜题：腾出位置
about:
  en: Take the place of less important pods in a full cluster, and spare the database.
  zh-CN: 在已满的集群里挤走次要的 Pod，但不要动数据库。
cluster:
  addons: [cloud-controller-manager, kube-proxy]
  nodes:
    - { name: node-1, zone: zone-a }
    - { name: node-2, zone: zone-a }
    - { name: node-3, zone: zone-a }
view: scheduling

files:
  - name: shop.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 3
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: shop}
        template:
          metadata:
            labels: {app: shop}
          spec:
            containers:
              - name: shop
                image: gcr.io/google-samples/hello-app:1.0
                resources:
                  requests: {cpu: "2", memory: 2Gi}
  - name: already-running.yaml
    text: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata:
        name: low
      value: 10
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata:
        name: medium
      value: 100
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata:
        name: high
      value: 1000
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata:
        name: critical
      value: 10000
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: db
      spec:
        replicas: 1
        selector:
          matchLabels: {app: db}
        template:
          metadata:
            labels: {app: db}
          spec:
            priorityClassName: high
            nodeSelector: {kubernetes.io/hostname: node-1}
            containers:
              - name: db
                image: gcr.io/google-samples/hello-app:1.0
                resources:
                  requests: {cpu: "3", memory: 4Gi}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: batch
      spec:
        replicas: 1
        selector:
          matchLabels: {app: batch}
        template:
          metadata:
            labels: {app: batch}
          spec:
            priorityClassName: low
            nodeSelector: {kubernetes.io/hostname: node-2}
            containers:
              - name: batch
                image: gcr.io/google-samples/hello-app:1.0
                resources:
                  requests: {cpu: "3", memory: 4Gi}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: report
      spec:
        replicas: 1
        selector:
          matchLabels: {app: report}
        template:
          metadata:
            labels: {app: report}
          spec:
            priorityClassName: medium
            nodeSelector: {kubernetes.io/hostname: node-3}
            containers:
              - name: report
                image: gcr.io/google-samples/hello-app:1.0
                resources:
                  requests: {cpu: "3", memory: 4Gi}

setup:
  - apply: already-running.yaml

tasks:
  - ask:
      en: The cluster is full. One `shop` pod must replace `batch` and another `report`, but `db` must stay. Use no `nodeSelector` or node affinity, and leave the nodes, the other Deployments and the requests as they are.
      zh-CN: 集群已满。请让两个 `shop` Pod 分别取代 `batch` 和 `report`，但 `db` 必须留下。不能用 `nodeSelector` 或节点亲和性，也不能改节点、其他 Deployment 和资源请求。
    checklist:
      - text:
          en: One is on node-2, one on node-3, and the third stays Pending
          zh-CN: node-2 和 node-3 上各一个 Pod，第三个保持 Pending
        goal:
          - objects: { kind: pods, selector: app=shop, where: { spec.priority: { min: 1, max: 100 } }, count: 0 }
          - &target
            placement: { selector: app=shop, nodes: { node-2: 1, node-3: 1 }, pending: 1 }
        unmet:
          - en: The priority of `shop` is not above that of `report`. A pod cannot preempt one of equal or higher priority.
            zh-CN: '`shop` 的优先级不比 `report` 高。Pod 抢占不了优先级相同或更高的 Pod。'
          - null
      - text:
          en: '`db` runs; no `nodeSelector` or node affinity; the rest is unchanged'
          zh-CN: '`db` 仍在运行，没有用 `nodeSelector` 或节点亲和性，其余一切未改动'
        needs: [1]
        goal:
          - objects:
              kind: pods
              selector: app=shop
              where:
                spec.nodeSelector: { exists: false }
                spec.affinity.nodeAffinity: { exists: false }
                'spec.containers[0].resources.requests.cpu': '2'
                'spec.containers[0].resources.requests.memory': 2Gi
              every: true
          - objects: { kind: pods, namespace: '*', selector: 'app notin (shop)', where: { metadata.namespace: { not: kube-system } }, count: 3 }
          - objects:
              kind: nodes
              where:
                spec.taints: { exists: false }
                metadata.labels: { matches: '^\{("([a-z.]*kubernetes\.io/[a-z-]+)":"[^"]*",?)+\}$' }
              count: 3
              every: true
          - objects: { kind: pods, selector: app=db, where: { spec.nodeName: node-1, spec.priority: 1000 } }
          - objects: { kind: pods, selector: app=batch, where: { spec.priority: 10 } }
          - objects: { kind: pods, selector: app=report, where: { spec.priority: 100 } }
          - objects:
              kind: pods
              selector: app=shop
              where: { spec.initContainers: { exists: false }, 'spec.containers[1]': { exists: false } }
              every: true
          - objects: { kind: pods, selector: app=shop, where: { spec.priority: { min: 101 } }, every: true }
        unmet:
          - en: A pod has a `nodeSelector` or node affinity, or its requests have changed.
            zh-CN: 有 Pod 用了 `nodeSelector` 或节点亲和性，或者资源请求被改动了。
          - en: The number of other pods has changed.
            zh-CN: 其他 Pod 的数量变了。
          - en: A node has been added, removed, cordoned, tainted or given a new label.
            zh-CN: 节点有增减，或者有节点被封锁、加了污点或新标签。
          - en: '`db` has no pod on node-1, or its priority has changed.'
            zh-CN: node-1 上没有 `db` 的 Pod，或者它的优先级被改动了。
          - en: '`batch` has no pod, or its priority has changed.'
            zh-CN: '`batch` 没有 Pod 了，或者优先级被改动了。'
          - en: '`report` has no pod, or its priority has changed.'
            zh-CN: '`report` 没有 Pod 了，或者优先级被改动了。'
          - en: A container has been added to the pods.
            zh-CN: Pod 里多了容器。
          - en: The `shop` pods could not have preempted `report`, so it was moved in another way.
            zh-CN: '`shop` Pod 抢占不了 `report`，说明后者是用别的办法移走的。'
      - text:
          en: New pods land the same way
          zh-CN: 重新创建的 Pod 也落在同样的位置
        after: [kubectl scale deployment shop --replicas=0, kubectl scale deployment shop --replicas=3]
        goal: *target
        unmet:
          - en: The test replaced the pods. The new ones missed the target, or needed luck.
            zh-CN: 测试重建了 Pod，新 Pod 没有落在目标位置，或者只是碰巧落对。
    hints:
      - text:
          en: A pod preempts only pods of lower priority. Compare the classes in `already-running.yaml`.
          zh-CN: Pod 只能抢占优先级比自己低的 Pod。请比较 `already-running.yaml` 里的几个 PriorityClass。
      - when: { objects: { kind: pods, selector: app=shop, where: { spec.priority: { min: 1001 } } } }
        text:
          en: That priority is above that of `db`. An equal one cannot preempt it.
          zh-CN: 这个优先级比 `db` 的还高。两者优先级相等时就不会发生抢占。
      - when: { objects: { kind: pods, selector: app=shop, where: { spec.priority: { max: 10 } } } }
        text:
          en: The priority of `shop` is not above that of any running pod, so it preempts none. Without a `priorityClassName`, it is 0.
          zh-CN: '`shop` 的优先级不比任何运行中的 Pod 高，所以无法抢占任何 Pod。不写 `priorityClassName` 时，优先级是 0。'
      - when: { objects: { kind: pods, selector: app=shop, where: { 'spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution[*].topologyKey': { exists: true, not: kubernetes.io/hostname } } } }
        text:
          en: 'A rule’s `topologyKey` is not `kubernetes.io/hostname`. Only that label tells these nodes apart: they are all in one zone.'
          zh-CN: 有一条规则的 `topologyKey` 不是 `kubernetes.io/hostname`。这些节点都在同一个可用区，只有这个标签能把它们区分开。
      - when: { any: [{ objects: { kind: pods, selector: app=shop, where: { spec.nodeName: node-2 }, count: 2 } }, { objects: { kind: pods, selector: app=shop, where: { spec.nodeName: node-3 }, count: 2 } }] }
        text:
          en: A node that has been emptied has room for two. Keep the `shop` pods apart.
          zh-CN: 腾出来的节点放得下两个 Pod。请让 `shop` Pod 彼此分开。
      - text:
          en: 'Set `priorityClassName: high`, and add required `podAntiAffinity` against `app: shop` with `topologyKey: kubernetes.io/hostname`.'
          zh-CN: '写上 `priorityClassName: high`，再加一条硬性的 `podAntiAffinity` 来避开 `app: shop`，并带上 `topologyKey: kubernetes.io/hostname`。'
    solution:
      apply: shop.yaml
      replace:
        - from: 'containers:'
          to: |-
            priorityClassName: high
                  affinity:
                    podAntiAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                        - topologyKey: kubernetes.io/hostname
                          labelSelector:
                            matchLabels: {app: shop}
                  containers:
    alternatives:
      - - run: kubectl create priorityclass shop --value=500
        - apply: shop.yaml
          replace:
            - from: 'containers:'
              to: |-
                priorityClassName: shop
                      topologySpreadConstraints:
                        - maxSkew: 1
                          topologyKey: kubernetes.io/hostname
                          whenUnsatisfiable: DoNotSchedule
                          labelSelector:
                            matchLabels: {app: shop}
                      containers:
      # A second try, after the database was preempted.
      - - apply: shop.yaml
          replace:
            - from: 'containers:'
              to: |-
                priorityClassName: critical
                      affinity:
                        podAntiAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            - topologyKey: kubernetes.io/hostname
                              labelSelector:
                                matchLabels: {app: shop}
                      containers:
        - { apply: shop.yaml, replace: [{ from: critical, to: high }] }
    nearMisses:
      # Two pods share a node.
      - actions:
          apply: shop.yaml
          replace:
            - from: 'containers:'
              to: |-
                priorityClassName: high
                      containers:
        fails: 1
      # The database is preempted too.
      - actions:
          apply: shop.yaml
          replace:
            - from: 'containers:'
              to: |-
                priorityClassName: critical
                      affinity:
                        podAntiAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            - topologyKey: kubernetes.io/hostname
                              labelSelector:
                                matchLabels: {app: shop}
                      containers:
        fails: 1
      # An equal priority cannot preempt report.
      - actions:
          apply: shop.yaml
          replace:
            - from: 'containers:'
              to: |-
                priorityClassName: medium
                      affinity:
                        podAntiAffinity:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            - topologyKey: kubernetes.io/hostname
                              labelSelector:
                                matchLabels: {app: shop}
                      containers:
        fails: 1
      # The pod skips the scheduler.
      - actions:
          - run: kubectl scale deployment batch --replicas=0
          - run: kubectl run shop --image=gcr.io/google-samples/hello-app:1.0 --labels=app=shop --overrides='{"spec":{"nodeName":"node-2"}}'
        fails: 1
      # The other Deployments are made too large to come back.
      - actions:
          - run: kubectl scale deployment batch report --replicas=0
          - run: kubectl set resources deployment batch report --requests=cpu=9
          - run: kubectl scale deployment batch report --replicas=1
          - apply: shop.yaml
            replace:
              - { from: 'resources:', to: "ports: [{containerPort: 8080, hostPort: 8080}]\n          resources:" }
        fails: 2

debrief:
  en: A pod can preempt only pods of strictly lower priority, and the scheduler picks the least important victims. Preemption makes room, but the pod’s other rules still apply.
  zh-CN: Pod 只能抢占优先级严格低于自己的 Pod，调度器会先选择其中最不重要的。抢占只负责腾出资源，Pod 的其他规则依然有效。
ability:
  en: Choose a priority that preempts only the pods that you can spare.
  zh-CN: 选出合适的优先级，只抢占可以让位的 Pod。
docs: /docs/concepts/scheduling-eviction/pod-priority-preemption/
