id: site-uploads
title:
  en: Uploads that stay
  zh-CN: 保住上传的文件
about:
  en: Keep your visitors’ uploads when a pod is replaced.
  zh-CN: Pod 换了，访客上传的文件也不丢。
cluster: { nodes: 3 }
view: { name: cluster, layers: [claims] }
site:
  stage: release
  edit:
    add: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: uploads
      spec:
        replicas: 1
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: uploads
        template:
          metadata:
            labels:
              app: uploads
          spec:
            containers:
              - name: uploads
                image: nginx:1.27
                volumeMounts:
                  - name: uploads
                    mountPath: /uploads
            volumes:
              - name: uploads
                emptyDir: {}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: uploads
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: TODO

setup:
  - run: kubectl apply -f uploads.yaml
    files:
      - name: uploads.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: uploads
          spec:
            replicas: 1
            strategy:
              type: Recreate
            selector:
              matchLabels:
                app: uploads
            template:
              metadata:
                labels:
                  app: uploads
              spec:
                containers:
                  - name: uploads
                    image: nginx:1.27
                    volumeMounts:
                      - name: uploads
                        mountPath: /uploads
                volumes:
                  - name: uploads
                    emptyDir: {}

tasks:
  - title: { en: Where is Ann’s review?, zh-CN: Ann 的评价去哪了 }
    ask:
      en: Your site has a new part, `uploads`. Inside its pod, `ls` lists a folder.
      zh-CN: 你的网站多了一个模块：`uploads`。在这个模块的 Pod 里，用 `ls` 能列出目录中的文件。
    events:
      - run: kubectl exec deployment/uploads -- sh -c 'echo Lovely > /uploads/ann'
        says: { en: Ann uploads a review., zh-CN: 顾客 Ann 上传了一条评价。 }
      - run: kubectl rollout restart deployment uploads
        says: { en: The pod is replaced., zh-CN: Pod 被换掉了。 }
    wanted:
      en: Look into its folder `/uploads`.
      zh-CN: 看看 Pod 的 `/uploads` 目录里有什么。
    hints:
      - text:
          en: '`kubectl exec` runs a command inside a pod.'
          zh-CN: '`kubectl exec` 能在 Pod 里运行命令。'
      - text:
          en: Type `$ kubectl exec deployment/uploads -- ls /uploads`
          zh-CN: 输入 `$ kubectl exec deployment/uploads -- ls /uploads`
    goal:
      - any:
          - ran: { command: '(ls|find) .*/uploads', exitCode: 0 }
          - ran: { command: 'cat .*/uploads', output: { contains: No such file } }
      - exec: { selector: app=uploads, command: test ! -f /uploads/ann }
      - &ready { objects: { kind: pods, selector: app=uploads, where: { 'status.conditions[type=Ready].status': 'True' }, every: true } }
    solution:
      run: kubectl exec deployment/uploads -- ls /uploads
    nearMisses:
      - actions: { run: kubectl exec deployment/site -- ls /uploads }
    learned:
      en: Nothing. The emptyDir went with the old pod.
      zh-CN: 什么都没有。emptyDir 随旧 Pod 一起消失了。

  - title: { en: Give it a disk, zh-CN: 给它一块磁盘 }
    ask:
      en: '`site.yaml` ends with a claim. Choose its size, such as `1Gi`. Then replace `emptyDir` with `persistentVolumeClaim: {claimName: uploads}`.'
      zh-CN: '`site.yaml` 的末尾有一个 PVC，请给它选个大小，比如 `1Gi`。再把 `emptyDir` 那一行换成 `persistentVolumeClaim: {claimName: uploads}`。'
    wanted:
      en: '`/uploads` is on a disk of its own.'
      zh-CN: '`/uploads` 放在一块独立的磁盘上。'
    hints:
      - when:
          - objects: { kind: pvc, name: uploads }
          - not: &claimed
              objects: { kind: deployment, name: uploads, where: { 'spec.template.spec.volumes[0].persistentVolumeClaim.claimName': { exists: true } } }
        text:
          en: The claim exists, but no pod uses it. The volume is still an `emptyDir`.
          zh-CN: PVC 有了，但还没有 Pod 使用它，卷仍然是 `emptyDir`。
      - text:
          en: 'Two lines change: the one with `TODO`, and the one with `emptyDir`. Then apply.'
          zh-CN: 要改的有两行：写着 `TODO` 的那行，和写着 `emptyDir` 的那行。改完再应用。
    goal:
      - *claimed
      - objects: { kind: pvc, where: { status.phase: Bound } }
      - *ready
    solution:
      apply: site.yaml
      set:
        PersistentVolumeClaim/uploads: &size { spec.resources.requests.storage: 1Gi }
        Deployment/uploads: &volume
          'spec.template.spec.volumes[0].emptyDir': null
          'spec.template.spec.volumes[0].persistentVolumeClaim': { claimName: uploads }
    nearMisses:
      - actions: { apply: site.yaml, set: { PersistentVolumeClaim/uploads: *size } }
      - actions: { apply: site.yaml, set: { Deployment/uploads: *volume } }
      - actions: { apply: site.yaml, set: { PersistentVolumeClaim/uploads: { spec.resources.requests.storage: 1GB }, Deployment/uploads: *volume } }
    learned:
      en: The cluster made a disk for your claim.
      zh-CN: 集群按你的 PVC 创建了一块磁盘。

  - title: { en: Prove it, zh-CN: 亲手验证一下 }
    ask:
      en: 'Upload your own review: `$ kubectl exec deployment/uploads -- sh -c ''echo Five stars > /uploads/review''`'
      zh-CN: '自己写一条评价上传：`$ kubectl exec deployment/uploads -- sh -c ''echo Five stars > /uploads/review''`'
    wanted:
      en: A new pod shows you that review.
      zh-CN: 在一个新 Pod 里读到这条评价。
    steps:
      - text: { en: Upload, zh-CN: 上传评价 }
        entries: [1]
      - text: { en: Replace the pod, zh-CN: 换掉 Pod }
        entries: [2]
      - text: { en: Read it with `cat`, zh-CN: 用 `cat` 读出评价 }
        entries: [3]
    hints:
      - text:
          en: 'One way to get a new pod: `$ kubectl delete pod -l app=uploads`'
          zh-CN: 想换一个新 Pod，可以输入 `$ kubectl delete pod -l app=uploads`
      - text:
          en: Type `$ kubectl exec deployment/uploads -- cat /uploads/review`
          zh-CN: 输入 `$ kubectl exec deployment/uploads -- cat /uploads/review`
    goal:
      - ran: { command: &write '> ?/uploads/', exitCode: 0 }
      - ran: { command: &replace 'delete|restart|drain|scale', since: *write, output: { contains: uploads } }
      - ran: { command: '(cat|ls) .*/uploads', since: *replace, output: { matches: '\S' }, exitCode: 0 }
    solution:
      - &upload { run: "kubectl exec deployment/uploads -- sh -c 'echo Five stars > /uploads/review'" }
      - run: kubectl delete pod -l app=uploads
      - &read { run: kubectl exec deployment/uploads -- cat /uploads/review }
    nearMisses:
      - actions: [*upload, *read]
    learned:
      en: The pod is new, and your words are still there.
      zh-CN: Pod 是新的，你的评价还在。

debrief:
  en: Pods come and go. A claim’s disk stays.
  zh-CN: Pod 随时可能被替换。PVC 的磁盘却一直都在。
ability:
  en: Keep files beyond a pod.
  zh-CN: 让文件不随 Pod 消失。
docs: /docs/concepts/storage/persistent-volumes/
