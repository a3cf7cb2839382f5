same: id variables title view docs
about:
  en: Keep what your site’s visitors leave when a pod is replaced.
  zh-CN: 让访客留下的内容在 Pod 替换后依然还在。
cluster:
  behaviorVersion: 11
  nodes: 2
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
  - name: site.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: site
        template:
          metadata:
            labels:
              app: site
          spec:
            containers:
              - name: site
                image: hashicorp/http-echo:1.0
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        type: LoadBalancer
        selector:
          app: site
        ports:
          - port: 80
            targetPort: 5678
            nodePort: 30080
setup:
  - apply: site.yaml
  - apply: $APP.yaml
tasks:
  - from: 1
    same: hints solution nearMisses
    ask:
      en: Your site has a new part, `$APP`, which saves its files in `$DIR`. They are lost whenever its pod is replaced. Make them stay. `$APP.yaml` already asks for a disk.
      zh-CN: 你的网站多了一个部分 `$APP`，它把文件保存在 `$DIR` 里。可每次 Pod 被替换，文件就丢了。请让它们保留下来。`$APP.yaml` 里已经申请了一块磁盘。
    checklist:
      - text:
          en: The pod of `$APP` runs with a disk that outlives it
          zh-CN: "`$APP` 的 Pod 正在运行，并使用一块不随它消失的磁盘"
        goal:
          objects:
            kind: pods
            selector: app=$APP
            where:
              spec.volumes[*].persistentVolumeClaim.claimName:
                exists: true
              status.conditions[type=Ready].status: "True"
        unmet:
          - en: No ready pod of `$APP` uses a claim.
            zh-CN: "`$APP` 还没有使用 PVC 的就绪 Pod。"
      - text:
          en: A file in `$DIR` is still there in the next pod
          zh-CN: "`$DIR` 里的文件在下一个 Pod 里还在"
        after:
          - kubectl exec deploy/$APP -- sh -c 'echo kept > $DIR/test-note'
          - kubectl delete pods -l app=$APP
        goal:
          exec:
            selector: app=$APP
            command: cat $DIR/test-note
            equals: kept
        unmet:
          - en: The test tried to save a file in `$DIR`, and replaced the pod. The new pod did not have it. Where is the volume mounted?
            zh-CN: 测试尝试在 `$DIR` 里保存文件，再替换 Pod，结果新 Pod 里没有这个文件。卷挂载在哪里？
debrief:
  en: A claim’s disk outlives the pod. It keeps only the files under the path at which it is mounted.
  zh-CN: PVC 的磁盘不会随 Pod 消失。但它只保存挂载路径下的文件。
ability:
  en: Keep a program’s files when its pod is replaced.
  zh-CN: 让程序的文件在 Pod 替换后依然保留。
