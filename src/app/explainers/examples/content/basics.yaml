- id: firstDeployment
  kind: file
  title:
    en: First Deployment
    zh-CN: 第一个 Deployment
  about:
    en: One object is applied; a ReplicaSet and three pods follow. Count the components that write to the API server.
    zh-CN: 只应用一个对象，随后出现一个 ReplicaSet 和三个 Pod。数一数有哪些组件向 API 服务器写过数据。
  topic: flow
  file: {include: web.yaml}

- id: rollingUpdate
  kind: file
  title:
    en: Rolling update
    zh-CN: 滚动更新
  about:
    en: 'Apply it, then change the image tag and apply again: new pods come up before old ones go.'
    zh-CN: 应用之后改一下镜像标签，再应用一次：新 Pod 就绪之后，旧 Pod 才停止。
  topic: rolling-update
  file:
    name: rolling-update.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 4
        selector:
          matchLabels:
            app: shop
        strategy:
          type: RollingUpdate
          rollingUpdate:
            #1
            maxSurge: 1
            #2
            maxUnavailable: 1
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
              - name: nginx
                #3
                image: nginx:1.26
                readinessProbe:
                  httpGet:
                    path: /
                    port: 80
                  periodSeconds: 2
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
    comments:
      - en: At most one pod above the desired four.
        zh-CN: 最多额外多出一个 Pod。
      - en: At most one of the four may be unavailable.
        zh-CN: 四个 Pod 中最多一个不可用。
      - en: Apply first, then change this to nginx:1.27 and apply again.
        zh-CN: 先应用一次，再把这里改成 nginx:1.27，然后再次应用。
