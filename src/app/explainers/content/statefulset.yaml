question:
  en: How is a StatefulSet updated?
  zh-CN: StatefulSet 是怎样更新的？
wordings:
  en: [What does a StatefulSet’s partition do?, In which order do a StatefulSet’s pods start and stop?, How do I run a canary release of a StatefulSet?, What happens to the volumes when a StatefulSet is scaled down?]
  zh-CN: [StatefulSet 有哪些更新策略, partition 分区更新是什么, StatefulSet 的 Pod 按什么顺序启动和删除, 有状态应用如何灰度发布, StatefulSet 缩容后 PVC 还在吗]
answer:
  en: Its members are replaced one at a time, from the last to the first, and each keeps its name and its disk. With the default RollingUpdate strategy, a StatefulSet starts at the highest ordinal, waits for each pod to be ready, and keeps every PersistentVolumeClaim. With a `partition`, only ordinals at or above it are updated, so a canary can test the new version first.
  zh-CN: 从最后一个成员开始，倒序逐个替换，每个成员的名字和磁盘都保持不变。StatefulSet 默认采用滚动更新：从最大的序号开始，前一个 Pod 就绪才换下一个，PVC 全部保留。设置 `partition` 后，只有序号不小于该值的 Pod 才更新，可用于金丝雀发布。

cluster:
  nodes: 3
files:
  - name: db.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: db
      spec:
        clusterIP: None
        selector: {app: db}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: db
      spec:
        replicas: 3
        serviceName: db
        selector:
          matchLabels: {app: db}
        template:
          metadata:
            labels: {app: db}
          spec:
            containers:
              - name: db
                image: redis:7.2
                volumeMounts:
                  - {name: data, mountPath: /data}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec:
              accessModes: [ReadWriteOnce]
              resources:
                requests: {storage: 1Gi}

thumbnail: 1
stops:
  - name: { en: Numbered pods, zh-CN: 带编号的 Pod }
    text:
      en: Your database has three members, and each holds its own data, so they cannot be swapped. Watch [a StatefulSet](statefulsets.apps/default/db) start them. Each [pod](newPods) gets a number, its **ordinal**, and starts only when the one before it is ready. Each also gets [a claim](persistentvolumeclaims/default/data-db-*) (**PVC**) for its own disk, and a DNS name through [a headless Service](services/default/db).
      zh-CN: 你的数据库有三个成员，各存各的数据，不能互换。看 [StatefulSet](statefulsets.apps/default/db) 怎样启动它们。每个 [Pod](newPods) 都有编号，叫作**序号**，前一个就绪后才轮到下一个启动。这些 Pod 还各用一个 **PVC** 申请[自己的磁盘](persistentvolumeclaims/default/data-db-*)，并通过[无头 Service](services/default/db) 得到固定的域名。
    keywords: [volumeClaimTemplates, sts, 有序部署]
    do:
      - apply: db.yaml
    play: [createPods, roundNext, roundLast]
    view: &cluster { name: cluster, layers: [versions] }
    subject: [newPods]
    says:
      en: The pods start in the order `db-0`, `db-1`, `db-2`, each with its own disk.
      zh-CN: Pod 按 `db-0`、`db-1`、`db-2` 的顺序启动，各有自己的磁盘。
    goal:
      - &allOld
        output:
          of: &versions kubectl get pods -o 'jsonpath={.items[*].spec.containers[0].image}'
          equals: redis:7.2 redis:7.2 redis:7.2
      - &threeClaims
        objects: { kind: pvc, where: { status.phase: Bound }, count: 3 }

  - name: { en: A canary, zh-CN: 金丝雀发布 }
    text:
      en: A new version is safer if one member tries it first, as a **canary**. We change the image from 7.2 to 7.4, and also set a **partition**, drawn as [a line](#partition-db) between the ordinals. Only those whose ordinal is at least that number are updated. Choose where the line goes.
      zh-CN: 新版本最好先让一个成员试用，这叫**金丝雀发布**（灰度发布）。我们把镜像从 7.2 改成 7.4，同时设置**分区**（partition），也就是视图中的[这条线](#partition-db)。只有序号不小于分区值的 Pod 才会更新。试试把线画在不同的位置。
    keywords: [partition, canary, updateStrategy, 灰度发布, 分段更新]
    knobs:
      - { name: partition, label: partition, min: 0, max: 4, start: 2 }
    do:
      - apply: db.yaml
        replace:
          - { from: 'redis:7.2', to: 'redis:7.4' }
          - { from: 'replicas: 3', to: "replicas: 3\n  updateStrategy:\n    rollingUpdate: {partition: $KNOB(partition)}" }
    play: [deleteOutdated, createPods, roundReplace, roundLast]
    view: *cluster
    subject: [newPods]
    lines: |
      updateStrategy:
        rollingUpdate: {partition: $KNOB(partition)}
    says:
      en: Only `db-2` runs 7.4. If it misbehaves, the other two still run 7.2.
      zh-CN: 只有 `db-2` 换成了 7.4，即使它出问题，另外两个 Pod 仍运行 7.2。
    goal: &canary
      output: { of: *versions, equals: redis:7.2 redis:7.2 redis:7.4 }
    measures:
      updated: { count: ready, of: db }
    results:
      - seen: { updated: 0 }
        says: { en: 'No ordinal reaches $KNOB(partition), so the update is stored but no pod changes.', zh-CN: 没有哪个序号达到 $KNOB(partition)，更新只是暂存起来，Pod 都不变。 }
      - seen: { updated: 3 }
        says: { en: 'No pod is held back, so all three run 7.4.', zh-CN: 没有 Pod 被拦下，三个 Pod 都换成了 7.4。 }
      - says: { en: '$SEEN(updated|pod runs|pods run) 7.4, from db-$KNOB(partition) up. Lower ordinals keep 7.2.', zh-CN: 从 db-$KNOB(partition) 起的 $SEEN(updated) 个 Pod 换成了 7.4，其余仍是 7.2。 }
    turn:
      ask: { en: update exactly two pods., zh-CN: 恰好更新两个 Pod。 }
      seen: { updated: 2 }
      parts:
        updated: { en: '2 pods updated, now $SEEN(updated)', zh-CN: '更新 2 个 Pod，现在 $SEEN(updated) 个' }
      solution: { partition: 1 }

  - name: { en: A pod is lost, zh-CN: 途中丢了一个 Pod }
    text:
      en: An accident should not spread a version that is still on trial. With the partition at 2, we delete [db-0](pods/default/db-0). It comes back with 7.2, although the StatefulSet now asks for 7.4. The StatefulSet remembers its previous **revision**, or version of the pod’s description, and uses that for the lower ordinals.
      zh-CN: 还在试用的版本，不该因为一次意外就扩散开。分区值为 2 时，我们删掉 [db-0](pods/default/db-0)。StatefulSet 里写的已是 7.4，db-0 重建后却仍是 7.2：StatefulSet 保存着上一个**修订版本**，即旧的 Pod 模板，序号小于分区值的 Pod 都按这个模板重建。
    poll:
      question: { en: We delete db-0 during the canary. What happens?, zh-CN: 金丝雀发布期间删掉 db-0，会怎样？ }
      options:
        - { en: It returns with 7.4, zh-CN: 以 7.4 重建 }
        - { en: It waits for the update, zh-CN: 等轮到它更新时才重建 }
        - { en: It returns with 7.2, zh-CN: 以 7.2 重建 }
      right: 2
      whyNot:
        - en: Only pods whose ordinal is at least the partition get the new version, even after a deletion.
          zh-CN: 只有序号不小于分区值的 Pod 才会用新版本，删除后重建也一样。
        - en: The partition holds back only the new version. A missing pod is still replaced without waiting for the update.
          zh-CN: 分区挡住的只是新版本。缺了的 Pod 照样会重建，不用等更新。
    do:
      - run: kubectl delete pod db-0
    play: [storeTerminate, recreate]
    view: { name: cluster, layers: [versions], without: [lanes] }
    subject: [newPods]
    says:
      en: '`db-0` returns with the old version, because its ordinal is less than the partition.'
      zh-CN: '`db-0` 的序号小于分区值，所以仍以旧版本重建。'
    goal: [*canary, { ran: { command: delete, exitCode: 0 } }]

  - name: { en: The highest goes first, zh-CN: 序号大的先换 }
    text:
      en: The canary works, so we lower the partition to 0, the default, which holds no pod back. The update works from the highest ordinal to the lowest, and we pause halfway. [db-1](pods/default/db-1) has just been replaced, and [db-0](pods/default/db-0) stays at 7.2 until that new pod is ready.
      zh-CN: 试用没有问题，我们把分区值降到默认的 0，放行所有 Pod。更新按序号从大到小进行，播放停在中途：[db-1](pods/default/db-1) 刚被替换，在它就绪之前，[db-0](pods/default/db-0) 仍然运行 7.2。
    do:
      - { apply: db.yaml, replace: [{ from: 'partition: $KNOB(partition)', to: 'partition: 0' }] }
    until: createPods
    play: [deleteOutdated, createPods]
    view: &plain { name: cluster, layers: [versions], without: [lanes] }
    subject: [newPods]
    lines: |
      updateStrategy:
        rollingUpdate: {partition: 0}
    says:
      en: '`db-1` is replaced first, and `db-0` waits until it is ready.'
      zh-CN: 先替换 `db-1`，等它就绪才轮到 `db-0`。
    goal:
      - objects: { kind: pod, name: db-1, where: { status.phase: Pending } }
      - objects: { kind: pod, name: db-0, where: { 'spec.containers[0].image': redis:7.2 } }

  - name: { en: Finish the update, zh-CN: 完成更新 }
    text:
      en: Then [db-0](pods/default/db-0) follows, and all three run 7.4. Unlike a Deployment, a StatefulSet never adds a spare pod. The old one must go first, because the new one takes over its name and [its disk](persistentvolumeclaims/default/data-db-0).
      zh-CN: 随后轮到 [db-0](pods/default/db-0)，三个 Pod 都换成了 7.4。与 Deployment 不同，StatefulSet 从不临时多建 Pod：新 Pod 要接手同一个名字和[同一块磁盘](persistentvolumeclaims/default/data-db-0)，所以必须先删除旧 Pod。
    play: [launch, roundReplace, roundLast]
    view: { name: cluster, layers: [versions], without: [lanes] }
    subject: [newPods]
    says:
      en: All three pods have been replaced, and have the same names and disks.
      zh-CN: 三个 Pod 都换成了新的，名字和磁盘都没变。
    goal:
      - output: { of: *versions, equals: redis:7.4 redis:7.4 redis:7.4 }
      - *threeClaims

  - name: { en: The disks stay, zh-CN: 磁盘会留下 }
    text:
      en: Scaling down follows the same order. We save a file on each disk, and ask for one replica. `db-2` goes before `db-1` does, and [db-0](pods/default/db-0) remains. [All three claims](persistentvolumeclaims/default/data-db-*) stay, and a pod that returns will find its data again. By default they even outlive the StatefulSet, so you have to delete them yourself.
      zh-CN: 缩容也是这个顺序。我们在每块磁盘上存一个文件，再缩到一个副本，于是先删 `db-2`，再删 `db-1`，留下 [db-0](pods/default/db-0)。[三个 PVC](persistentvolumeclaims/default/data-db-*) 却都还在，以后 Pod 重建，还能找到自己的数据。默认情况下，即使删除 StatefulSet，PVC 也会保留，需要手动清理。
    do:
      - run: kubectl exec db-0 -- sh -c 'echo Ann > /data/customers'
      - run: kubectl exec db-1 -- sh -c 'echo Bo > /data/customers'
      - run: kubectl exec db-2 -- sh -c 'echo Chen > /data/customers'
      - run: kubectl scale statefulset db --replicas=1
    since: 4
    play: [deletePods, gone]
    view: *plain
    subject: [persistentvolumeclaims/default/data-db-1, persistentvolumeclaims/default/data-db-2]
    says:
      en: Two pods are gone, but their claims and their data are kept.
      zh-CN: 两个 Pod 删掉了，它们的 PVC 和数据都还在。
    goal:
      - output: { of: kubectl get pods -o name, equals: pod/db-0 }
      - *threeClaims

table:
  - [{ en: Update strategy, zh-CN: 更新策略 }, { en: Updates, zh-CN: 更新哪些 Pod }]
  - [RollingUpdate, { en: 'All pods, highest ordinal first', zh-CN: 全部，序号从大到小 }]
  - [{ en: With a partition, zh-CN: 加上 partition }, { en: Ordinals at or above it, zh-CN: 序号不小于分区值的 }]
  - [OnDelete, { en: Only pods that you delete, zh-CN: 被手动删除的 }]

quiz:
  stop: 2
  ask:
    en: 'A StatefulSet has the pods `mq-0` to `mq-4`, and `partition: 2`. You release an image that never becomes ready. Which pods are down?'
    zh-CN: '某 StatefulSet 有 `mq-0` 到 `mq-4` 五个 Pod，设置了 `partition: 2`。你发布的镜像始终无法就绪，哪些 Pod 会不可用？'
  options:
    - text: { en: 'mq-2, mq-3 and mq-4', zh-CN: mq-2、mq-3 和 mq-4 }
      because: { en: 'All three are due, but each waits for the one before to be ready.', zh-CN: 这三个 Pod 都该更新，但前一个就绪才轮到下一个。 }
    - text: { en: Only mq-4, zh-CN: 只有 mq-4 }
      right: true
      because: { en: 'The update starts at the highest ordinal, and waits there.', zh-CN: 更新从最大的序号开始，然后就卡在那里。 }
    - text: { en: None of them, zh-CN: 全都可用 }
      because: { en: The old pod is deleted before its replacement is created., zh-CN: 旧 Pod 先被删除，然后才会创建新 Pod。 }
lesson: statefulset-partitions
docs: /docs/concepts/workloads/controllers/statefulset/
