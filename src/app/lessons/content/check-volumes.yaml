id: check-volumes
revision: 2
variables:
  APP: [guestbook, comments, photos]
  DIR: [/entries, /posts, /uploads]
  CLAIM: [book, archive, album]
title:
  en: 'Check: files that stay'
  zh-CN: 检验：保住文件
about:
  en: Keep a program’s files when its pod is replaced.
  zh-CN: 换了 Pod，程序的文件也不丢。
cluster: { behaviorVersion: 12, nodes: 2 }
view: { name: cluster, layers: [claims] }

files:
  - name: $APP.yaml
    text: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: $CLAIM
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $APP
      spec:
        replicas: 1
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: $APP
        template:
          metadata:
            labels:
              app: $APP
          spec:
            containers:
              - name: $APP
                image: nginx:1.27
                volumeMounts:
                  - name: files
                    mountPath: /data
            volumes:
              - name: files
                emptyDir: {}

setup:
  - apply: $APP.yaml

tasks:
  - ask:
      en: '`$APP` saves its files in `$DIR`, and loses them with every pod. Make them stay.'
      zh-CN: '`$APP` 把文件保存在 `$DIR` 里，可每换一次 Pod，文件就丢了。请保住这些文件。'
    checklist:
      - text:
          en: Its pod has a lasting disk
          zh-CN: Pod 有一块持久磁盘
        goal:
          objects:
            kind: pods
            selector: app=$APP
            where: { 'spec.volumes[*].persistentVolumeClaim.claimName': { exists: true }, 'status.conditions[type=Ready].status': 'True' }
        unmet:
          - en: No ready pod of `$APP` uses a claim.
            zh-CN: '`$APP` 还没有已就绪且使用 PVC 的 Pod。'
      - text:
          en: The next pod finds the files
          zh-CN: 下一个 Pod 能找到这些文件
        after:
          - kubectl exec deploy/$APP -- sh -c 'echo kept > $DIR/test-note'
          - kubectl delete pods -l app=$APP
        goal:
          exec: { selector: app=$APP, command: cat $DIR/test-note, equals: kept }
        unmet:
          - en: The test tried to save a file in `$DIR`, and replaced the pod. The new pod did not have it. Where is the volume mounted?
            zh-CN: 测试先往 `$DIR` 里写文件，再替换 Pod，结果新 Pod 里没有这个文件。卷挂载在哪里？
    hints:
      - text:
          en: 'Two things decide whether a file stays: what kind of volume the pod has, and where the container mounts it.'
          zh-CN: 文件能不能留下取决于两点：Pod 用的是哪种卷，以及容器把卷挂载在哪里。
      - text:
          en: 'An `emptyDir` dies with its pod. Replace that line with `persistentVolumeClaim: {claimName: $CLAIM}`.'
          zh-CN: '`emptyDir` 会随 Pod 一起消失。把那一行换成 `persistentVolumeClaim: {claimName: $CLAIM}`。'
      - text:
          en: 'Only the files under the mount path are in the volume. Write `mountPath: $DIR`, and apply.'
          zh-CN: '只有挂载路径下的文件才在卷里。写上 `mountPath: $DIR`，再应用。'
    solution:
      apply: $APP.yaml
      replace:
        - &claim { from: 'emptyDir: {}', to: 'persistentVolumeClaim: {claimName: $CLAIM}' }
        - &path { from: 'mountPath: /data', to: 'mountPath: $DIR' }
    nearMisses:
      - actions: { apply: $APP.yaml, replace: [*path] }
        fails: 1
      - actions: { apply: $APP.yaml, replace: [*claim] }
        fails: 2

debrief:
  en: A claim’s disk outlives the pod. It keeps only what is under its mount path.
  zh-CN: PVC 的磁盘不会随 Pod 消失。不过，只有挂载路径下的文件才会存进磁盘。
ability:
  en: Keep a program’s files.
  zh-CN: 保住程序的文件。
docs: /docs/concepts/storage/persistent-volumes/
