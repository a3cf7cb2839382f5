- id: daemonSet
  kind: file
  title:
    en: One pod on each node
    zh-CN: 每个节点一个 Pod
  about:
    en: A DaemonSet has no replica count. Add a node from the Faults menu and it gets a pod too.
    zh-CN: DaemonSet 没有副本数。在“故障”菜单里添加一个节点，上面也会启动一个 Pod。
  topic: workloads
  file:
    name: daemon.yaml
    text: |
      apiVersion: apps/v1
      kind: DaemonSet
      metadata:
        name: agent
      spec:
        #1
        selector:
          matchLabels:
            app: agent
        template:
          metadata:
            labels:
              app: agent
          spec:
            containers:
              - name: agent
                image: busybox:1.36
                command: ["sleep", "infinity"]
    comments:
      - en: 'No replica count: there is one pod per node.'
        zh-CN: 没有副本数：有多少个节点，就有多少个 Pod。

- id: jobs
  kind: file
  title:
    en: Running to completion
    zh-CN: 做完就结束的任务
  about:
    en: 'A Job runs until three pods have succeeded. A CronJob creates a Job every minute: keep playing to see the next one.'
    zh-CN: Job 等三个 Pod 成功结束才算完成。CronJob 每分钟创建一个新的 Job：继续播放就能看到下一个。
  topic: jobs
  file:
    name: jobs.yaml
    text: |
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: report
      spec:
        #1
        completions: 3
        parallelism: 2
        template:
          spec:
            restartPolicy: Never
            containers:
              - name: worker
                image: busybox:1.36
                command: ["sh", "-c", "sleep 5; echo done"]
      ---
      apiVersion: batch/v1
      kind: CronJob
      metadata:
        name: backup
      spec:
        #2
        schedule: "* * * * *"
        jobTemplate:
          spec:
            template:
              spec:
                restartPolicy: Never
                containers:
                  - name: worker
                    image: busybox:1.36
                    command: ["sh", "-c", "sleep 5; echo saved"]
    comments:
      - en: Three pods must succeed; two can run at once.
        zh-CN: 要有三个 Pod 成功结束，最多两个同时运行。
      - en: At the beginning of every minute.
        zh-CN: 每到整分运行。

- id: initAndSidecar
  kind: file
  title:
    en: Init container and sidecar
    zh-CN: Init 容器与边车容器
  about:
    en: The init container completes, then the sidecar starts, then the main container. The sidecar prints what the others write.
    zh-CN: 注意顺序：Init 容器先运行完，边车容器再启动，最后才是主容器。其他容器写下的内容由边车容器打印。
  topic: pod
  file:
    name: sidecar.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: order
      spec:
        initContainers:
          #1
          - name: prepare
            image: busybox:1.36
            command: [sh, -c, 'sleep 3; echo prepared > /shared/log']
            volumeMounts:
              - name: shared
                mountPath: /shared
          #2
          - name: logs
            image: busybox:1.36
            restartPolicy: Always
            command: [tail, -n+1, -f, /shared/log]
            volumeMounts:
              - name: shared
                mountPath: /shared
        containers:
          - name: app
            image: busybox:1.36
            command: [sh, -c, 'while sleep 5; do date >> /shared/log; done']
            volumeMounts:
              - name: shared
                mountPath: /shared
        volumes:
          - name: shared
            emptyDir: {}
    comments:
      - en: Runs to completion before anything else starts.
        zh-CN: 它运行完，其他容器才启动。
      - en: 'An init container that is always restarted is a sidecar: it starts in order and keeps running.'
        zh-CN: 总是重启的 Init 容器就是边车容器：按顺序启动，然后一直运行。

- id: autoscaler
  kind: file
  title:
    en: More pods under load
    zh-CN: 负载升高，Pod 增多
  about:
    en: 'Every 15 seconds the autoscaler compares the pods’ CPU usage with the target: one pod becomes four, then five. Watch with kubectl top pods and kubectl get hpa -w.'
    zh-CN: 自动扩缩器每 15 秒比较一次实际用量与目标：一个 Pod 变成四个，再变成五个。用 kubectl top pods 和 kubectl get hpa -w 观察。
  topic: autoscaling
  file:
    name: autoscaler.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: php-apache
      spec:
        selector:
          matchLabels:
            app: php-apache
        template:
          metadata:
            labels:
              app: php-apache
          spec:
            containers:
              - name: php-apache
                image: registry.k8s.io/hpa-example
                ports:
                  - containerPort: 80
                resources:
                  #1
                  requests:
                    cpu: 200m
                  limits:
                    cpu: 500m
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: php-apache
      spec:
        selector:
          app: php-apache
        ports:
          - port: 80
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: php-apache
      spec:
        scaleTargetRef:
          apiVersion: apps/v1
          kind: Deployment
          name: php-apache
        minReplicas: 1
        maxReplicas: 10
        metrics:
          - type: Resource
            resource:
              name: cpu
              target:
                type: Utilization
                averageUtilization: 50
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: load
      spec:
        containers:
          - name: load
            image: busybox:1.36
            #2
            command: ["sh", "-c", "while sleep 0.01; do wget -q -O- http://php-apache; done"]
    comments:
      - en: 'The target: pods use half of this on average.'
        zh-CN: 目标是让 Pod 平均使用其中的一半。
      - en: Sends requests non-stop. Delete this pod and the others scale down after five minutes.
        zh-CN: 不停地发请求。删除这个 Pod，五分钟后，副本数就会降下来。
