- id: configMap
  kind: file
  title:
    en: Configuration from outside
    zh-CN: 从外部传入配置
  about:
    en: 'The same ConfigMap is used twice: as an environment variable and as a file. Read the log, then change the greeting.'
    zh-CN: 同一个 ConfigMap 用了两次：一次作为环境变量，一次作为文件。看看日志，再改一改 greeting。
  topic: configuration
  file:
    name: config.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        greeting: hello
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: reader
      spec:
        containers:
          - name: reader
            image: busybox:1.36
            command: [sh, -c, 'while sleep 5; do echo "variable $GREETING, file $(cat /settings/greeting)"; done']
            env:
              #1
              - name: GREETING
                valueFrom:
                  configMapKeyRef:
                    name: settings
                    key: greeting
            volumeMounts:
              - name: settings
                mountPath: /settings
        volumes:
          #2
          - name: settings
            configMap:
              name: settings
    comments:
      - en: Read once, when the container starts.
        zh-CN: 只在容器启动时读取一次。
      - en: When the ConfigMap changes, the file is updated within a minute or so.
        zh-CN: ConfigMap 修改后，文件会在一分钟左右跟着更新。

- id: volumeClaim
  kind: file
  title:
    en: A volume for data
    zh-CN: 用卷保存数据
  about:
    en: The claim waits until a pod needs it. Then a volume is provisioned, bound, attached and mounted.
    zh-CN: 有 Pod 用到 PVC 时，才会创建卷，再绑定、挂接、挂载。
  topic: volumes
  file:
    name: volume.yaml
    text: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        #1
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: diary
      spec:
        containers:
          - name: writer
            image: busybox:1.36
            command: [sh, -c, 'date >> /data/starts; cat /data/starts; sleep infinity']
            volumeMounts:
              - name: data
                mountPath: /data
        volumes:
          - name: data
            persistentVolumeClaim:
              #2
              claimName: data
    comments:
      - en: Only one node at a time can mount it read-write.
        zh-CN: 同一时间只有一个节点可以写入。
      - en: 'Delete the pod, apply again: the log still has the old line.'
        zh-CN: 删除 Pod 后再次应用：日志里还有原来那一行。

- id: statefulSet
  kind: file
  title:
    en: Pods with names and volumes
    zh-CN: 有名字、有卷的 Pod
  about:
    en: 'A StatefulSet starts db-0, db-1 and db-2 one after the other. Delete one: it comes back with the same name and volume.'
    zh-CN: StatefulSet 依次启动 db-0、db-1、db-2。删掉其中一个，重建后名字和卷都不变。
  topic: statefulset
  file:
    name: stateful.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: db
      spec:
        #1
        clusterIP: None
        selector:
          app: db
        ports:
          - port: 6379
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: db
      spec:
        serviceName: db
        replicas: 3
        selector:
          matchLabels:
            app: db
        template:
          metadata:
            labels:
              app: db
          spec:
            containers:
              - name: redis
                image: redis:7
                volumeMounts:
                  - name: data
                    mountPath: /data
        #2
        volumeClaimTemplates:
          - metadata:
              name: data
            spec:
              accessModes:
                - ReadWriteOnce
              resources:
                requests:
                  storage: 1Gi
    comments:
      - en: 'Headless: no cluster IP, but a DNS name for each pod.'
        zh-CN: 它没有自己的地址，只为每个 Pod 提供一个 DNS 名称。
      - en: 'Creates a claim for each pod: data-db-0, data-db-1 …'
        zh-CN: 为每个 Pod 各建一个 PVC：data-db-0、data-db-1……
