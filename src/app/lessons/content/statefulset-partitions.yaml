id: statefulset-partitions
revision: 4
title:
  en: 'StatefulSet: order and partitions'
  zh-CN: StatefulSet：顺序与分区
about:
  en: What a stateful application needs, and an update that you release one pod at a time.
  zh-CN: 有状态的应用程序需要什么，以及怎样控制更新，做到一次只更新一个 Pod。
cluster:
  nodes: 3
view: apps

files:
  - name: db.yaml
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: db
      spec:
        replicas: 4
        serviceName: db
        updateStrategy:
          rollingUpdate:
            partition: 5
        selector:
          matchLabels: {app: db}
        template:
          metadata:
            labels: {app: db}
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                volumeMounts:
                  - {name: data, mountPath: /data}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec:
              accessModes: [ReadWriteOnce]
              resources:
                requests: {storage: 1Gi}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: db
      spec:
        clusterIP: None
        selector: {app: db}

setup:
  - run: kubectl create deployment web --image=nginx:1.27

tasks:
  - ask:
      en: '`web` is **stateless**: it keeps no data, so any pod can replace another. A database is **stateful**: each member has its own data. Apply the StatefulSet in `db.yaml`, and watch the names and the order of its pods.'
      zh-CN: '`web` 是**无状态**的：它不保存数据，Pod 之间可以互相替代。数据库是**有状态**的：每个成员都有自己的数据。应用 `db.yaml` 里的 StatefulSet，注意 Pod 的名字和启动顺序。'
    view: cluster
    wanted:
      en: Four ready pods of `db`.
      zh-CN: '`db` 有四个就绪的 Pod。'
    goal: &four
      objects:
        kind: pods
        selector: app=db
        where: { 'status.conditions[type=Ready].status': 'True', metadata.deletionTimestamp: { exists: false } }
        count: 4
    solution:
      apply: db.yaml
    learned:
      en: The pods are db-0 to db-3, and each waits until the one before it is ready. The number is the pod’s ordinal. `volumeClaimTemplates` gave each its own claim, and the Service in the file gives each a DNS name.
      zh-CN: Pod 依次叫 db-0 到 db-3，每一个都等前一个就绪后才启动。这个数字叫作序号。`volumeClaimTemplates` 为每个 Pod 各创建了一个 PVC，文件里的 Service 则让每个 Pod 有自己的 DNS 名字。

  - ask:
      en: Delete the pod of `web`, and then one of `db`, such as `db-0`. Compare the names of their replacements.
      zh-CN: 先删除 `web` 的 Pod，再删除 `db` 的一个 Pod，比如 `db-0`。比较两个新 Pod 的名字。
    view: cluster
    wanted:
      en: A pod of `web` and one of `db` deleted, and then four ready pods of `db`.
      zh-CN: '`web` 和 `db` 各删除一个 Pod，之后 `db` 有四个就绪的 Pod。'
    steps:
      - text:
          en: Delete the pod of `web`
          zh-CN: 删除 `web` 的 Pod
        entries: [1]
      - text:
          en: Delete a pod of `db`, such as `db-0`
          zh-CN: 删除 `db` 的一个 Pod，比如 `db-0`
        entries: [2, 3]
    goal:
      - ran: { command: delete, output: { contains: 'pod "web-' }, exitCode: 0 }
      - ran: { command: delete, output: { contains: 'pod "db-' }, exitCode: 0 }
      - *four
      - objects: { kind: deployment, name: web }
    hints:
      - when: { objects: { kind: deployment, name: web, count: 0 } }
        text:
          en: 'The Deployment `web` itself is gone, so nothing replaces its pod. Create it again: `$ kubectl create deployment web --image=nginx:1.27`'
          zh-CN: Deployment `web` 本身被删除了，它的 Pod 也就不会补建。请重新创建 Deployment：`$ kubectl create deployment web --image=nginx:1.27`
      - text:
          en: The pod of `web` has the label `app=web`.
          zh-CN: '`web` 的 Pod 带有 `app=web` 标签。'
      - text:
          en: '`$ kubectl delete pods -l app=web`, and then `$ kubectl delete pod db-0`'
          zh-CN: 先运行 `$ kubectl delete pods -l app=web`，再运行 `$ kubectl delete pod db-0`
    solution:
      - run: kubectl delete pods -l app=web
      - run: kubectl delete pod db-0
    nearMisses:
      - actions:
          - run: kubectl delete deployment web
          - run: kubectl delete pod db-0
    learned:
      en: 'A Deployment’s pod gets a new random name. A StatefulSet’s pod keeps its name, and by that name finds its claim again: `data-db-0` for `db-0`.'
      zh-CN: Deployment 补建的 Pod 会得到新的随机名字。StatefulSet 的 Pod 名字不变，并凭名字找回自己的 PVC：`db-0` 对应 `data-db-0`。

  - ask:
      en: 'Stage an update: change the image to `nginx:1.28` and apply it. Leave `partition: 5` as it is.'
      zh-CN: '先把更新准备好：把镜像改成 `nginx:1.28` 并应用。`partition: 5` 保持不变。'
    view: apps
    wanted:
      en: The image `nginx:1.28` in the template of `db`, with the partition still 5.
      zh-CN: '`db` 的模板里镜像是 `nginx:1.28`，分区仍是 5。'
    goal:
      - objects: { kind: statefulset, name: db, where: { 'spec.template.spec.containers[0].image': 'nginx:1.28' } }
      - objects: { kind: statefulset, name: db, where: { spec.updateStrategy.rollingUpdate.partition: 5 } }
    hints:
      - text:
          en: 'In `db.yaml`, write `image: nginx:1.28`.'
          zh-CN: '在 `db.yaml` 里改成 `image: nginx:1.28`。'
    solution:
      apply: db.yaml
      replace: [{ from: 'nginx:1.27', to: 'nginx:1.28' }]
    nearMisses:
      - actions:
          - { apply: db.yaml, replace: [{ from: "nginx:1.27", to: "nginx:1.28" }, { from: "partition: 5", to: "partition: 3" }] }
    learned:
      en: No pod changed. A pod is updated only if its ordinal is at least the partition, and no ordinal here reaches 5.
      zh-CN: 没有 Pod 被更新。只有序号大于等于 `partition` 的 Pod 才会更新；这里所有 Pod 的序号都小于 5。

  - ask:
      en: Try the new version as a canary. Set the partition so that exactly one pod is updated, and apply it.
      zh-CN: 用金丝雀发布试试新版本：调整 `partition`，让恰好一个 Pod 得到更新，再应用。
    wanted:
      en: Four ready pods of `db`, exactly one of them with `nginx:1.28`.
      zh-CN: '`db` 有四个就绪的 Pod，其中正好一个是 `nginx:1.28`。'
    clues:
      objects: { kind: statefulset, name: db, where: { spec.updateStrategy.rollingUpdate.partition: 3, 'spec.template.spec.containers[0].image': 'nginx:1.28' } }
    goal: &canary
      output:
        of: &versions kubectl get pods -l app=db -o 'jsonpath={.items[*].spec.containers[0].image}/{.items[*].status.containerStatuses[0].ready}'
        equals: nginx:1.27 nginx:1.27 nginx:1.27 nginx:1.28/true true true true
    hints:
      - when: { objects: { kind: statefulset, name: db, where: { 'spec.template.spec.containers[0].image': { not: 'nginx:1.28' } } } }
        text:
          en: The template does not have `nginx:1.28` now. Apply that image together with the new partition.
          zh-CN: 模板里的镜像现在不是 `nginx:1.28`。把这个镜像和新的 `partition` 一起写好，再应用。
      - when: { objects: { kind: statefulset, name: db, where: { status.updatedReplicas: { min: 2 }, 'spec.template.spec.containers[0].image': 'nginx:1.28' } } }
        text:
          en: 'Too many were updated. Apply `nginx:1.27` with `partition: 0` to go back, and then try again.'
          zh-CN: '更新的 Pod 太多了。先用 `nginx:1.27` 和 `partition: 0` 应用一次，退回旧版本，再重试。'
      - text:
          en: The ordinals are 0 to 3, and only the highest should reach the partition.
          zh-CN: 序号是 0 到 3，应当只有最大的序号达到 `partition`。
      - text:
          en: 'Write `partition: 3`.'
          zh-CN: '改成 `partition: 3`。'
    solution:
      apply: db.yaml
      replace: [{ from: 'partition: 5', to: 'partition: 3' }]
    learned:
      en: Only db-3 runs 1.28. If it misbehaves, three pods are unaffected.
      zh-CN: 只有 db-3 运行 1.28。即使它出问题，另外三个 Pod 也不受影响。

  - ask:
      en: Delete a pod that still runs 1.27, such as `db-1`, and look at the version of its replacement.
      zh-CN: 删除一个仍运行 1.27 的 Pod，比如 `db-1`，看看新 Pod 的版本。
    wanted:
      en: A pod with 1.27 deleted and replaced, with the partition unchanged.
      zh-CN: 分区不变，一个运行 1.27 的 Pod 被删除并重建。
    goal: &returned
      - ran: { command: 'delete .*db-[012]', exitCode: 0 }
      - *canary
    hints:
      - text:
          en: '`$ kubectl delete pod db-1`'
          zh-CN: '`$ kubectl delete pod db-1`'
    solution: &delete
      run: kubectl delete pod db-1
    predict:
      - ask:
          en: The template says 1.28, the partition is 3, and `db-1` runs 1.27. You will delete `db-1`. What happens?
          zh-CN: 模板里的版本是 1.28，`partition` 是 3，`db-1` 运行着 1.27。接下来你要删除 `db-1`。结果会怎样？
        options:
          - text:
              en: It returns with 1.28
              zh-CN: 重建后是 1.28
            because:
              en: A new pod is not always made from the newest template. The StatefulSet keeps the old revision as well.
              zh-CN: 新 Pod 不一定按最新的模板创建。StatefulSet 还保存着旧的修订版本。
          - text:
              en: It returns with 1.27
              zh-CN: 重建后是 1.27
            right: true
            because:
              en: Below the partition, pods are made from the old revision, which the StatefulSet keeps.
              zh-CN: 序号低于 `partition` 的 Pod，按 StatefulSet 保存的旧修订版本创建。
          - text:
              en: It waits until the partition is lowered
              zh-CN: 要等 `partition` 调低后才重建
            because:
              en: The partition holds back updates, not repairs. A missing pod is always recreated.
              zh-CN: '`partition` 拦住的是更新，而不是修复。缺少的 Pod 总会被重建。'
        experiment: { actions: *delete, goal: *returned }
    learned:
      en: The pod is back with 1.27, so a failure in the middle of a canary does not spread the new version.
      zh-CN: Pod 重建后仍是 1.27。所以，即使金丝雀发布期间出了故障，新版本也不会扩散。

  - ask:
      en: Finish the rollout, at once or in phases, and watch the order.
      zh-CN: 完成这次更新，一步到位或分阶段都可以，注意更新的顺序。
    wanted:
      en: Four ready pods of `db`, all with `nginx:1.28`.
      zh-CN: '`db` 有四个就绪的 Pod，全部是 `nginx:1.28`。'
    clues:
      objects: { kind: statefulset, name: db, where: { spec.updateStrategy.rollingUpdate.partition: 0, 'spec.template.spec.containers[0].image': 'nginx:1.28' } }
    goal:
      output:
        of: *versions
        equals: nginx:1.28 nginx:1.28 nginx:1.28 nginx:1.28/true true true true
    hints:
      - text:
          en: Every ordinal has to reach the partition.
          zh-CN: 要让每个序号都达到 `partition`。
      - text:
          en: 'Write `partition: 0`, and apply the file.'
          zh-CN: '改成 `partition: 0`，再应用。'
    solution:
      apply: db.yaml
      replace: [{ from: 'partition: 3', to: 'partition: 0' }]
    learned:
      en: A StatefulSet updates one pod at a time, from the highest ordinal down, so db-0 goes last.
      zh-CN: StatefulSet 每次更新一个 Pod，按序号从大到小进行，所以 db-0 最后更新。

debrief:
  en: A Deployment’s stateless pods are interchangeable, while each pod of a StatefulSet keeps its name and its claim. Updates go from the highest ordinal down, and stop at the partition.
  zh-CN: Deployment 的无状态 Pod 可以互相替代，StatefulSet 的每个 Pod 则有固定的名字和自己的 PVC。更新按序号从大到小进行，到 `partition` 为止。
ability:
  en: Run a StatefulSet, and update it one pod at a time.
  zh-CN: 运行 StatefulSet，并逐个更新它的 Pod。
docs: /docs/concepts/workloads/controllers/statefulset/
