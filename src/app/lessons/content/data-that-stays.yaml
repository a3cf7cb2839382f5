id: data-that-stays
revision: 3
title:
  en: Persistent data
  zh-CN: 留得住的数据
about:
  en: Why a database can lose its pod and keep its data.
  zh-CN: 为什么数据库的 Pod 没了，数据还在。
cluster:
  nodes: 3
view: { name: cluster, layers: [claims] }

files:
  - name: diary.yaml
    text: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: book
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: diary
      spec:
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: diary}
        template:
          metadata:
            labels: {app: diary}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - name: writer
                image: busybox:1.36
                command: [sh, -c, 'echo $HOSTNAME was here >> /book/page; cat /book/page; sleep infinity']
                volumeMounts:
                  - name: book
                    mountPath: /book
            volumes:
              - name: book
                emptyDir: {}

tasks:
  - ask:
      en: 'The pod in `diary.yaml` writes in a diary at each start, but its `emptyDir` dies with it. Use the file’s PersistentVolumeClaim: replace `emptyDir` with a `persistentVolumeClaim` whose `claimName` is `book`, and apply.'
      zh-CN: '`diary.yaml` 里的 Pod 每次启动都写一行日记，但 `emptyDir` 会随 Pod 一起消失。改用文件里的持久卷申领（PVC）：把 `emptyDir` 换成 `persistentVolumeClaim`，其 `claimName` 为 `book`，再应用。'
    wanted:
      en: A running pod of `diary` whose volume is the claim `book`.
      zh-CN: '`diary` 有运行中的 Pod，它的卷是 PVC `book`。'
    goal:
      - objects: { kind: pods, selector: app=diary, where: { 'spec.volumes[*].persistentVolumeClaim.claimName': book, status.phase: Running } }
    hints:
      - when: { objects: { kind: pvc, name: book, where: { status.phase: Pending } } }
        text:
          en: The claim is Pending, because no scheduled pod uses it yet.
          zh-CN: PVC 还是 Pending，因为还没有已调度的 Pod 使用它。
      - text:
          en: 'Change the last line of the file to `persistentVolumeClaim: {claimName: book}`.'
          zh-CN: '把文件的最后一行改成 `persistentVolumeClaim: {claimName: book}`。'
    solution:
      apply: diary.yaml
      replace: [{ from: 'emptyDir: {}', to: 'persistentVolumeClaim: {claimName: book}' }]
    learned:
      en: The claim waited until the scheduler had chosen a node for the pod. Then the cluster made a PersistentVolume for it, which the container sees as the folder `/book`.
      zh-CN: 调度器为 Pod 选好节点后，集群才为 PVC 创建了持久卷（PV）。这个卷在容器里就是 `/book` 这个目录。

  - ask:
      en: Delete the pod, and watch the diary when its replacement starts.
      zh-CN: 删除这个 Pod，等新的 Pod 启动时看看日记。
    wanted:
      en: A replacement pod that writes into the same diary.
      zh-CN: 补建的 Pod 接着写同一本日记。
    goal:
      output:
        of: kubectl logs deploy/diary
        matches: was here\n.*was here$
    hints:
      - text:
          en: The pod’s name is generated, but it has the label `app=diary`.
          zh-CN: Pod 的名字是自动生成的，不过它带有 `app=diary` 标签。
      - text:
          en: '`$ kubectl delete pods -l app=diary`'
          zh-CN: '`$ kubectl delete pods -l app=diary`'
    solution:
      run: kubectl delete pods -l app=diary
    learned:
      en: 'The old line is still there, above the new one: `kubectl logs deploy/diary`. Every pod that names the same claim gets the same volume.'
      zh-CN: 原来那一行还在，新的一行写在它下面：`kubectl logs deploy/diary`。只要引用同一个 PVC，Pod 得到的就是同一个卷。

  - ask:
      en: Now delete the Deployment, and only that.
      zh-CN: 现在删除 Deployment，别的不要删。
    wanted:
      en: The Deployment `diary` and its pod gone, and the claim `book` still there.
      zh-CN: Deployment `diary` 及其 Pod 已删除，而 PVC `book` 还在。
    goal:
      - objects: { kind: deployment, name: diary, count: 0 }
      - objects: { kind: pods, selector: app=diary, count: 0 }
      - objects: { kind: pvc, name: book, where: { status.phase: Bound, metadata.deletionTimestamp: { exists: false } } }
    hints:
      - text:
          en: '`$ kubectl delete deployment diary`'
          zh-CN: '`$ kubectl delete deployment diary`'
    solution:
      run: kubectl delete deployment diary
    nearMisses:
      - actions:
          - run: kubectl delete -f diary.yaml
    learned:
      en: Nothing is running any more. The Deployment did not own the claim, which is still Bound, and the volume still holds the diary.
      zh-CN: 现在没有 Pod 在运行了。Deployment 不是 PVC 的属主，所以 PVC 仍然是 Bound，日记还在卷里。

  - ask:
      en: Delete the claim `book`, and watch its volume. For kubectl, its kind is `pvc`.
      zh-CN: 删除 PVC `book`，看看它的卷会怎样。在 kubectl 里，这种类型写作 `pvc`。
    wanted:
      en: The claim `book` deleted, with no pod that still uses it.
      zh-CN: PVC `book` 已删除，也没有 Pod 还在用它。
    goal: &gone
      - objects: { kind: pvc, name: book, count: 0 }
      - objects: { kind: pv, count: 0 }
    hints:
      - text:
          en: '`pvc` is short for PersistentVolumeClaim.'
          zh-CN: PersistentVolumeClaim 可以简写为 `pvc`。
      - text:
          en: '`$ kubectl delete pvc book`'
          zh-CN: '`$ kubectl delete pvc book`'
    solution: &release
      run: kubectl delete pvc book
    predict:
      - ask:
          en: You will now delete the claim. What happens to the PersistentVolume, with the diary on it?
          zh-CN: 接下来你要删除 PVC。存着日记的持久卷会怎样？
        options:
          - text:
              en: It is deleted, with the diary
              zh-CN: 连同日记一起被删除
            right: true
            because:
              en: “Persistent” means that it outlives pods, not that it outlives its claim.
              zh-CN: “持久”指的是 删除 Pod 后卷还在，并不保证删除 PVC 后卷也还在。
          - text:
              en: It waits for a new claim named `book`
              zh-CN: 等待下一个名为 `book` 的 PVC
            because:
              en: A volume is bound to one claim object, not to a name. A new `book` would get a new, empty volume.
              zh-CN: 卷绑定的是某一个 PVC 对象，而不是名字。新建的 `book` 会得到一个新的空卷。
          - text:
              en: It is kept until you delete it too
              zh-CN: 一直保留，直到你另行删除它
            because:
              en: You can ask for that, but it is not the default.
              zh-CN: 可以这样设置，但默认并非如此。
        experiment: { actions: *release, goal: *gone }
    learned:
      en: The volume is gone, and the diary with it. A volume’s **reclaim policy** decides this, and here it was the default, Delete. Use Retain for data that you cannot afford to lose.
      zh-CN: 卷没了，日记也没了。这由卷的**回收策略**决定，这里用的是默认的 Delete。丢不起的数据应当使用 Retain。

debrief:
  en: A pod names a claim, and the claim is bound to a volume that outlives the pod. Deleting the claim deletes the data, unless the reclaim policy is Retain.
  zh-CN: Pod 引用 PVC，PVC 绑定持久卷，Pod 没了卷还在。删除 PVC 则会删除数据，除非回收策略是 Retain。
ability:
  en: Keep a database’s data when its pod is replaced.
  zh-CN: 让数据库换了 Pod 也不丢数据。
docs: /docs/concepts/storage/persistent-volumes/
