id: challenge-maintenance
revision: 2
variables:
  APP: [billing, booking, tickets]
  COUNT: [3, 4, 5]
  NODE: [node-1, node-2, node-3]
title:
  en: 'Challenge: a maintenance window'
  zh-CN: 挑战：维护窗口
about:
  en: Repair one node and empty another, while a budget protects the application.
  zh-CN: 修好一个节点，腾空另一个，同时用干扰预算保护应用程序。
cluster:
  nodes: 4
view: cluster

files:
  - name: budget.yaml
    text: ''

setup:
  - run: ssh node-4 systemctl stop kubelet
  - run: kubectl wait node node-4 --for=condition=Ready=Unknown --timeout=300s
  - run: kubectl create deployment $APP --image=nginx:1.27 --replicas=$COUNT

tasks:
  - ask:
      en: The Deployment `$APP` (label `app=$APP`) always needs $COUNT ready pods. You may scale it. Protect it, repair the NotReady node (you can log in with ssh), and get $NODE ready for a new kernel.
      zh-CN: Deployment `$APP`（标签为 `app=$APP`）始终需要 $COUNT 个就绪的 Pod，副本数可以调整。请保护好这个应用，修好 NotReady 的节点（可以用 ssh 登录），并让 $NODE 做好更换内核的准备。
    checklist:
      - text:
          en: All four nodes are Ready
          zh-CN: 四个节点都是 Ready
        goal:
          objects: { kind: nodes, where: { 'status.conditions[type=Ready].status': 'True' }, count: 4 }
      - text:
          en: No drain could leave `$APP` with fewer than $COUNT pods
          zh-CN: 无论怎样腾空节点，`$APP` 的 Pod 都不会少于 $COUNT 个
        needs: []
        after:
          - kubectl drain -l kubernetes.io/hostname --pod-selector=app=$APP --force --delete-emptydir-data --timeout=3s
        goal:
          objects:
            kind: pods
            selector: app=$APP
            where: { 'status.conditions[type=Ready].status': 'True', metadata.deletionTimestamp: { exists: false } }
            count: { min: $COUNT }
        unmet:
          - en: The test tried to drain every node, and fewer than $COUNT pods stayed ready. A disruption budget must guarantee that number.
            zh-CN: 测试尝试腾空所有节点，之后就绪的 Pod 不足 $COUNT 个。需要用干扰预算来保证这个数量。
      - text:
          en: Its budget still allows an eviction
          zh-CN: 干扰预算仍然允许驱逐 Pod
        needs: [2]
        goal:
          objects: { kind: pdb, where: { status.expectedPods: { min: 1 }, status.disruptionsAllowed: 0 }, count: 0 }
        unmet:
          - en: A disruption budget has no pod to spare.
            zh-CN: 某个干扰预算已经没有余量，不允许再驱逐 Pod。
      - text:
          en: '$NODE is cordoned, and has no pod of `$APP`'
          zh-CN: '$NODE 已封锁，上面没有 `$APP` 的 Pod'
        goal:
          - objects: { kind: node, name: $NODE, where: { spec.unschedulable: true } }
          - objects: { kind: pods, selector: app=$APP, where: { spec.nodeName: $NODE }, count: 0 }
        unmet:
          - en: $NODE is not cordoned.
            zh-CN: $NODE 还没有封锁。
          - en: A pod of `$APP` is still on $NODE.
            zh-CN: $NODE 上还有 `$APP` 的 Pod。
    hints:
      - text:
          en: Repair the broken node first. Then write a PodDisruptionBudget, make room in it, and drain $NODE.
          zh-CN: 先修好出故障的节点。然后写一个 PodDisruptionBudget，留出余量，再腾空 $NODE。
      - when: { objects: { kind: node, name: node-4, where: { 'status.conditions[type=Ready].status': Unknown } } }
        text:
          en: 'Log in to the node that is NotReady, and check its kubelet: `$ ssh node-4 systemctl status kubelet`'
          zh-CN: 登录那个 NotReady 的节点，查看 kubelet 的状态：`$ ssh node-4 systemctl status kubelet`
      - when: { objects: { kind: pdb, count: 0 } }
        text:
          en: 'This prints a budget to start from: `$ kubectl create pdb $APP --selector=app=$APP --min-available=1 --dry-run=client -o yaml`'
          zh-CN: 可以先用这条命令生成干扰预算的 YAML，再按需修改：`$ kubectl create pdb $APP --selector=app=$APP --min-available=1 --dry-run=client -o yaml`
      - when: { objects: { kind: pdb, where: { status.expectedPods: 0 } } }
        text:
          en: 'The budget selects no pod. Its `selector` needs `matchLabels: {app: $APP}`.'
          zh-CN: '干扰预算没有选中任何 Pod。它的 `selector` 应写成 `matchLabels: {app: $APP}`。'
      - when: { objects: { kind: pdb, where: { spec.minAvailable: { exists: true, not: $COUNT } } } }
        text:
          en: '`minAvailable` is the number of pods that a drain must leave, and `$APP` needs $COUNT.'
          zh-CN: '`minAvailable` 是腾空节点时必须留下的 Pod 数量，而 `$APP` 需要 $COUNT 个。'
      - when: { objects: { kind: deployment, name: $APP, where: { spec.replicas: { max: $COUNT } } } }
        text:
          en: With only $COUNT replicas, none can be spared. Scale the Deployment up.
          zh-CN: 只有 $COUNT 个副本时，一个 Pod 也不能驱逐。请给 Deployment 扩容。
      - when: { objects: { kind: pods, selector: app=$APP, where: { spec.nodeName: $NODE } } }
        text:
          en: A cordon alone moves no pod. Type `$ kubectl drain $NODE --ignore-daemonsets`
          zh-CN: 光是封锁不会移走任何 Pod。输入 `$ kubectl drain $NODE --ignore-daemonsets`
    solution:
      - &repair
        run: ssh node-4 systemctl start kubelet
      - &protect
        apply: budget.yaml
        text: &budget |
          apiVersion: policy/v1
          kind: PodDisruptionBudget
          metadata:
            name: $APP
          spec:
            minAvailable: $COUNT
            selector:
              matchLabels: {app: $APP}
      - &scale
        run: kubectl scale deployment $APP --replicas=6
      - &drain
        run: kubectl drain $NODE --ignore-daemonsets
    alternatives:
      - - run: ssh node-4 systemctl restart kubelet
        - run: kubectl cordon $NODE
        - *scale
        - run: kubectl create pdb spare --selector=app=$APP --max-unavailable=1
        - run: kubectl rollout restart deployment $APP
    nearMisses:
      - actions:
          - *repair
          - { apply: budget.yaml, text: *budget, replace: [{ from: '{app: $APP}', to: '{app: web}' }] }
          - *scale
          - *drain
        fails: 2
      - actions: [*repair, *protect, { run: kubectl cordon $NODE }]
        fails: 3
      - actions: [*repair, *protect, *scale, { run: kubectl cordon $NODE }]
        fails: 4
      # The budget protects other pods.
      - actions:
          - *repair
          - run: kubectl create deployment other --image=nginx:1.27 --replicas=6
          - apply: budget.yaml
            text: *budget
            replace:
              - { from: '{app: $APP}', to: '{app: other}' }
          - *drain
        fails: 2

debrief:
  en: Before maintenance, make sure that the other nodes are healthy and that each budget has a replica to spare. A drain then empties the node without taking the application below its minimum.
  zh-CN: 维护之前，先确认其他节点都健康，每个干扰预算都有富余的副本。这样腾空节点时，应用程序的 Pod 就不会少于最低要求。
ability:
  en: Take a node out for maintenance while the application keeps serving.
  zh-CN: 在应用不中断的情况下维护节点。
docs: /docs/concepts/workloads/pods/disruptions/
