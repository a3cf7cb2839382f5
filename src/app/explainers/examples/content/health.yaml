- id: probes
  kind: file
  title:
    en: Ready or not
    zh-CN: 是否就绪
  about:
    en: 'Running is not Ready: the Service sends no traffic to a pod until its readiness probe succeeds.'
    zh-CN: Running 不等于 Ready：在就绪探针成功之前，Service 不会把流量发给这个 Pod。
  topic: probes
  file:
    name: probes.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: cart
      spec:
        selector:
          app: cart
        ports:
          - port: 80
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cart
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: cart
        template:
          metadata:
            labels:
              app: cart
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                ports:
                  - containerPort: 80
                #1
                readinessProbe:
                  httpGet:
                    path: /
                    port: 80
                  initialDelaySeconds: 10
                  periodSeconds: 5
                #2
                livenessProbe:
                  tcpSocket:
                    port: 80
                  periodSeconds: 10
    comments:
      - en: Until this succeeds, the EndpointSlice of the Service lists the pod as not ready.
        zh-CN: 探针成功之前，Service 的 EndpointSlice 会把这个 Pod 标为未就绪。
      - en: When this fails three times in a row, the kubelet restarts the container.
        zh-CN: 连续失败三次，kubelet 就会重启容器。

- id: badImage
  kind: file
  title:
    en: An image that does not exist
    zh-CN: 不存在的镜像
  about:
    en: The pod is scheduled, the pull fails, and the kubelet waits longer before each retry.
    zh-CN: Pod 已被调度，但镜像拉取失败；kubelet 重试的间隔越来越长。
  topic: crash-loop
  file:
    name: bad-image.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: typo
      spec:
        containers:
          - name: web
            #1
            image: ngnix:1.27
    comments:
      - en: The name is misspelt, so no registry has it. Correct it to nginx:1.27 and apply again.
        zh-CN: 名字拼错了，仓库里没有它。改成 nginx:1.27 再应用一次。
  expect: {problem: true}

- id: crashLoop
  kind: file
  title:
    en: A container that keeps crashing
    zh-CN: 不断崩溃的容器
  about:
    en: It starts, exits, and is restarted after 10, 20, 40 seconds and so on, up to five minutes.
    zh-CN: 启动、退出、再重启，间隔 10、20、40 秒依次加倍，最长五分钟。
  topic: crash-loop
  file:
    name: crash-loop.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: crashing
      spec:
        #1
        restartPolicy: Always
        containers:
          - name: worker
            image: busybox:1.36
            #2
            command: ["sh", "-c", "sleep 2; exit 1"]
    comments:
      - en: Never or OnFailure would behave differently. Try them under another name.
        zh-CN: 换成 Never 或 OnFailure 会有不同的表现，换个名字试试。
      - en: Runs for two seconds, then exits with code 1.
        zh-CN: 工作两秒，然后以退出码 1 结束。
  expect: {problem: true}
