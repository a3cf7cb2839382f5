id: priority
revision: 4
title:
  en: Priority and preemption
  zh-CN: 优先级与抢占
about:
  en: See what the scheduler does when an important pod finds no room.
  zh-CN: 重要的 Pod 哪里都放不下时，看看调度器会怎么做。
cluster:
  nodes: 3
view: { name: cluster, layers: [requests] }

files:
  - name: preemption.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: shop
        labels:
          app: shop
      spec:
        priorityClassName: high
        containers:
          - name: shop
            image: nginx:1.27
            resources:
              requests:
                cpu: "2"
                memory: 2Gi
  - name: preemption-setup.yaml
    text: |
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: high}
      value: 1000
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: medium}
      value: 100
      ---
      apiVersion: scheduling.k8s.io/v1
      kind: PriorityClass
      metadata: {name: low}
      value: 10
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: db, labels: {app: db}}
      spec:
        nodeName: node-1
        priorityClassName: high
        containers:
          - {name: db, image: redis:7, resources: {requests: {cpu: 3500m, memory: 3Gi}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: mail, labels: {app: mail}}
      spec:
        nodeName: node-2
        priorityClassName: low
        containers:
          - {name: mail, image: redis:7, resources: {requests: {cpu: "3", memory: 3Gi}}}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: report, labels: {app: report}}
      spec:
        nodeName: node-3
        priorityClassName: medium
        containers:
          - {name: report, image: redis:7, resources: {requests: {cpu: 2500m, memory: 3Gi}}}

setup:
  - apply: preemption-setup.yaml

tasks:
  - ask:
      en: '`shop` gets its priority from the PriorityClass `high`. Apply `preemption.yaml`, and watch the other pods.'
      zh-CN: '`shop` 的优先级来自名为 `high` 的 PriorityClass。应用 `preemption.yaml`，留意其他几个 Pod。'
    wanted:
      en: The pod `shop` scheduled, with the file and the other pods unchanged.
      zh-CN: 不改动文件和其他 Pod，让 Pod `shop` 完成调度。
    goal:
      - &placed
        objects: { kind: pod, name: shop, where: { spec.nodeName: node-2 } }
      - objects: { kind: events, where: { reason: Preempted, involvedObject.name: mail } }
    solution: &shop
      apply: preemption.yaml
    predict:
      - ask:
          en: You will start `shop`, which has the high priority 1000 and requests 2 CPUs. No node has that much free, so one running pod has to go. Which one?
          zh-CN: 接下来你要启动 `shop`，它的优先级高达 1000，请求 2 个 CPU。各节点剩余的 CPU 都不够，所以得有一个运行中的 Pod 让位。是哪一个？
        options:
          - text:
              en: '`db`: priority 1000, 3.5 CPUs'
              zh-CN: '`db`：优先级 1000，3.5 个 CPU'
            at: pods/default/db
            because:
              en: It would free the most, but its priority equals that of `shop`. Only a pod of lower priority can be preempted.
              zh-CN: 它能腾出的资源最多，但优先级和 `shop` 相同。只有优先级更低的 Pod 才会被抢占。
          - text:
              en: '`mail`: priority 10, 3 CPUs'
              zh-CN: '`mail`：优先级 10，3 个 CPU'
            at: pods/default/mail
            right: true
            because:
              en: Removing `mail` or `report` would make room, and `mail` has the lower priority.
              zh-CN: 去掉 `mail` 或 `report` 都能腾出资源，而 `mail` 的优先级更低。
          - text:
              en: '`report`: priority 100, 2.5 CPUs'
              zh-CN: '`report`：优先级 100，2.5 个 CPU'
            at: pods/default/report
            because:
              en: It is the smallest that would do, but the scheduler compares the victims’ priorities, not their sizes.
              zh-CN: 在能腾出足够资源的 Pod 里，它的资源请求最小，但调度器比较的是被抢占者的优先级，而不是大小。
        experiment:
          actions: *shop
          goal: [*placed, { objects: { kind: pod, name: mail, count: 0 } }]
    nearMisses:
      - actions:
          - run: kubectl delete pod mail
          - { apply: preemption.yaml }
    learned:
      en: The first attempt found no room, so the scheduler preempted `mail`. Once that had terminated, another attempt chose node-2.
      zh-CN: 第一次调度时所有节点都放不下，于是调度器抢占了 `mail`。等它终止后，调度器再次尝试，选中了 node-2。

  - ask:
      en: Start `shop-2`, with the same priority and a request of 3 CPUs, and follow the decision.
      zh-CN: 再启动 `shop-2`，优先级不变，请求 3 个 CPU，然后观察这次决策。
    view: { name: scheduling, select: pods/default/shop }
    wanted:
      en: A scheduled pod `shop-2`, with the class `high` and a request of 3 CPUs.
      zh-CN: 优先级为 `high`、请求 3 个 CPU 的 Pod `shop-2` 完成调度。
    goal:
      - objects: { kind: pod, name: shop-2, where: { spec.priority: 1000, 'spec.containers[0].resources.requests.cpu': '3', spec.nodeName: node-3 } }
      - &preempted
        objects: { kind: events, where: { reason: Preempted, involvedObject.name: report } }
    hints:
      - when: { objects: { kind: pod, name: shop-2, where: { 'spec.containers[0].resources.requests.cpu': { not: '3' } } } }
        text:
          en: '`shop-2` does not request 3 CPUs. Run `$ kubectl delete pod shop-2`, correct the file, and apply it again.'
          zh-CN: '`shop-2` 的 CPU 请求不对。运行 `$ kubectl delete pod shop-2`，改好文件后重新应用。'
      - when: [objects: { kind: pod, name: report, count: 0 }, not: *preempted]
        text:
          en: '`report` was deleted by hand, so the scheduler has nothing to preempt there. Restart this task.'
          zh-CN: '`report` 是手动删除的，调度器也就用不着抢占它了。请点击**重做本任务**。'
      - text:
          en: 'In `preemption.yaml`, write `name: shop-2` and `cpu: "3"`, and apply it.'
          zh-CN: '在 `preemption.yaml` 里改成 `name: shop-2` 和 `cpu: "3"`，再应用。'
    solution:
      apply: preemption.yaml
      replace:
        - { from: 'name: shop', to: 'name: shop-2' }
        - { from: 'cpu: "2"', to: 'cpu: "3"' }
    learned:
      en: 'This time `report` had to go. A preempted pod is deleted, not moved: only a controller would create another.'
      zh-CN: 这次让位的是 `report`。被抢占的 Pod 会被删除，而不是搬走；只有受控制器管理的 Pod 才会补建。

  - ask:
      en: Start one more of that size, `shop-3`.
      zh-CN: 再启动一个同样大小的 `shop-3`。
    view: { name: scheduling, section: board }
    wanted:
      en: A pod `shop-3` like `shop-2`, while the earlier pods stay.
      zh-CN: 先前的 Pod 都保留，再加一个与 `shop-2` 相同的 Pod `shop-3`。
    goal:
      - &alike
        objects: { kind: pod, name: shop-3, where: { spec.priority: 1000, 'spec.containers[0].resources.requests.cpu': '3' } }
      - objects: { kind: pod, name: shop-3, where: { 'status.conditions[type=PodScheduled].reason': Unschedulable } }
    hints:
      - when: [objects: { kind: pod, name: shop-3 }, not: *alike]
        text:
          en: '`shop-3` needs the class `high` and 3 CPUs, like `shop-2`. Run `$ kubectl delete pod shop-3`, correct the file, and apply it again.'
          zh-CN: '`shop-3` 要和 `shop-2` 一样，优先级为 `high`，请求 3 个 CPU。运行 `$ kubectl delete pod shop-3`，改好文件后重新应用。'
      - text:
          en: Change only the name, to `shop-3`, and apply the file.
          zh-CN: 只把名字改成 `shop-3`，再应用。
    solution:
      apply: preemption.yaml
      replace: [{ from: 'name: shop-2', to: 'name: shop-3' }]
    learned:
      en: 'It stays Pending: no pod of lower priority is left.'
      zh-CN: 这个 Pod 一直 Pending：已经没有优先级更低的 Pod 了。

debrief:
  en: A pod that fits nowhere can preempt pods of lower priority, the lowest first. Priority decides who gets the room, but does not create any.
  zh-CN: 所有节点都放不下某个 Pod 时，它可以抢占优先级更低的 Pod，从最低的开始。优先级只决定资源归谁，并不能增加资源。
ability:
  en: Let an important pod take the place of less important ones.
  zh-CN: 让重要的 Pod 抢占次要 Pod 的资源。
docs: /docs/concepts/scheduling-eviction/pod-priority-preemption/
