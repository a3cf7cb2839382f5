- id: zero-downtime
  question:
    en: How do I release without dropping requests?
    zh-CN: 怎样在发布时不中断服务、不丢请求？
  wordings:
    en: [Zero-downtime deployment, 502 errors during a rolling update, Shut down gracefully with a preStop hook, Update without the visitors noticing]
    zh-CN: [滚动更新时出现 502, 零停机发布, 优雅停机和无损上下线, 更新时用户不受影响]
  answer:
    en: 'A readiness probe keeps traffic from a new pod until it can answer, and `maxUnavailable: 0` keeps an old pod until then. A stopping pod still gets requests for a moment, so let a `preStop` hook wait a few seconds. On SIGTERM, the program should finish its open requests within the grace period, by default 30 seconds including the hook.'
    zh-CN: '就绪探针确保新 Pod 能响应后才接收流量，`maxUnavailable: 0` 让旧 Pod 一直保留到那时。正在终止的 Pod 短时间内还会收到请求，所以用 `preStop` 回调等待几秒。程序收到 SIGTERM 后，应在宽限期（默认 30 秒，包含回调的时间）内处理完已有的请求。'
  files:
    web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 2
        selector:
          matchLabels: {app: web}
        strategy:
          rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                readinessProbe:
                  httpGet: {path: /, port: 80}
                lifecycle:
                  preStop:
                    sleep: {seconds: 5}
  commands:
    - kubectl apply -f web.yaml
    - kubectl expose deployment web --port=80
    - kubectl run visitor --image=busybox:1.36 -- sh -c 'while sleep 1; do wget -qO /dev/null -T 1 web && echo ok || echo failed; done'
    - kubectl set image deployment/web nginx=nginx:1.28
    - run: kubectl rollout status deployment/web
      prints: successfully rolled out
    - run: kubectl logs visitor | sort | uniq -c
      prints: ^ *\d+ ok\n$
  docs: /docs/concepts/containers/container-lifecycle-hooks/
  explainer: pod-deletion

- id: stuck-rollout
  question:
    en: How do I find out why old pods remain after an update?
    zh-CN: 更新 Deployment 之后旧 Pod 还在，怎样排查？
  wordings:
    en: [A rollout is stuck, There are more pods than replicas, The Deployment exceeded its progress deadline, The update never finishes]
    zh-CN: [滚动更新卡住, Pod 数量比副本数多, 新旧版本的 Pod 同时存在, 更新一直完成不了]
  answer:
    en: Beyond what `maxUnavailable` allows, a rolling update removes old pods only as new ones become ready, so while it is stuck there are usually more pods than replicas. Describe a new pod to see what stops it, often its image, its readiness probe or a lack of room, and fix that or roll back. Old ReplicaSets without pods are normal, and are kept for rollbacks.
    zh-CN: 滚动更新用完 `maxUnavailable` 的名额后，要等新 Pod 就绪才继续删旧 Pod，所以卡住时 Pod 的数量通常多于副本数。用 `kubectl describe` 查看新 Pod 卡在哪里，多是镜像、就绪探针有问题或资源不足，然后修复或回滚。没有 Pod 的旧 ReplicaSet 是正常的，留着供回滚使用。
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27
      - kubectl set image deployment/web nginx=nginx:1.288
  commands:
    - run: kubectl get replicasets,pods
      prints: ErrImagePull|ImagePullBackOff
    - kubectl set image deployment/web nginx=nginx:1.28
    - run: kubectl rollout status deployment/web
      prints: successfully rolled out
  docs: /docs/concepts/workloads/controllers/deployment/#failed-deployment
  explainer: rolling-update

- id: roll-back
  question:
    en: How do I roll back a bad release?
    zh-CN: 发布出了问题，怎样回滚？
  wordings:
    en: [Undo a deployment, Return to a specific revision, Cancel a stuck rollout, 'The new version is broken, and I want the old one back', Undo the last deploy]
    zh-CN: [回退到上一个版本, 回滚到指定版本, 新版本有问题，换回旧版本]
  answer:
    en: Kubernetes never rolls back by itself. `kubectl rollout undo` returns to the previous pod template, or with `--to-revision` to one from the history. It does not restore ConfigMaps, Secrets or data.
    zh-CN: Kubernetes 不会自动回滚。`kubectl rollout undo` 恢复上一个 Pod 模板，加 `--to-revision` 可以回到历史中的指定版本。它不会恢复 ConfigMap、Secret 或数据。
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
      - kubectl set image deployment/web nginx=nginx:1.277
  commands:
    - run: kubectl rollout history deployment/web
      prints: '\n2 '
    - kubectl rollout undo deployment/web
    - run: kubectl get deployment web -o wide
      prints: 2/2 +2 +2 .*nginx:1.27\s
  docs: /docs/concepts/workloads/controllers/deployment/#rolling-back-a-deployment
  explainer: rolling-update

- id: canary
  question:
    en: How do I send a part of the traffic to a new version?
    zh-CN: 怎样把一部分流量分给新版本？
  wordings:
    en: [Do a canary release, Split traffic by percentage, Try a new version on a few users first]
    zh-CN: [灰度发布怎么做, 金丝雀发布, 按比例分配流量, 先让一小部分用户试用新版本]
  answer:
    en: Run the new version as a second Deployment whose pods the same Service selects. Connections are then shared roughly by the number of pods, here three to one. For exact percentages or routing by header, use an HTTPRoute of the Gateway API.
    zh-CN: 再建一个 Deployment 运行新版本，让同一个 Service 也选中它的 Pod。连接大致按 Pod 的数量分配，这里是三比一。需要精确的比例或按请求头分流时，请使用 Gateway API 的 HTTPRoute。
  setup:
    commands:
      - kubectl create deployment stable --image=gcr.io/google-samples/hello-app:1.0 --replicas=3
      - kubectl create deployment canary --image=gcr.io/google-samples/hello-app:2.0
      - kubectl run client --image=busybox:1.36 -- sleep infinity
  commands:
    - kubectl patch deployment stable canary -p '{"spec":{"template":{"metadata":{"labels":{"service":"shop"}}}}}'
    - kubectl expose deployment stable --name=shop --selector=service=shop --port=80 --target-port=8080
    - run: kubectl exec client -- sh -c 'for i in $(seq 20); do wget -qO- shop; done' | grep Version | sort | uniq -c
      prints: 1\.0\.0[^]*2\.0\.0
  docs: /docs/concepts/workloads/management/#canary-deployments
  explainer: releases

- id: blue-green
  question:
    en: How do I switch all traffic to a new version at once?
    zh-CN: 怎样把全部流量一次切换到新版本？
  wordings:
    en: [Do a blue-green deployment]
    zh-CN: [蓝绿发布怎么做]
  answer:
    en: Run both versions side by side, and change the Service’s selector once the new one is ready. New connections then go to it, while open ones stay where they are. To go back, change the selector again.
    zh-CN: 让两个版本同时运行，等新版本就绪后修改 Service 的选择算符。之后的新连接都会到达新版本，已经建立的连接保持不变。要回退，把选择算符改回去即可。
  setup:
    commands:
      - kubectl create deployment blue --image=gcr.io/google-samples/hello-app:1.0
      - kubectl expose deployment blue --name=shop --port=80 --target-port=8080 --type=NodePort
  commands:
    - kubectl create deployment green --image=gcr.io/google-samples/hello-app:2.0
    - kubectl rollout status deployment/green
    - kubectl set selector service shop app=green
    - run: curl -s $(minikube service shop --url)
      prints: 'Version: 2\.0\.0'
  docs: /docs/reference/kubectl/generated/kubectl_set/kubectl_set_selector/
  explainer: releases

- id: sticky-sessions
  question:
    en: How do I keep a client on the same pod?
    zh-CN: 怎样让同一个客户端总是访问同一个 Pod？
  wordings:
    en: [Sticky sessions, Set session affinity on a Service, Users are logged out when they reach another replica]
    zh-CN: [会话保持怎么配置, Session 粘滞, 登录状态总是丢]
  answer:
    en: 'With `sessionAffinity: ClientIP`, a Service sends all connections from one address to the same pod. Stickiness by cookie is a feature of ingress controllers instead. Either ends when a release replaces the pod, so keep sessions in a shared store.'
    zh-CN: '设置 `sessionAffinity: ClientIP` 后，Service 会把来自同一地址的连接都交给同一个 Pod。基于 Cookie 的会话亲和性则是 Ingress 控制器的功能。发布时 Pod 一被替换，两种方式都会失效，所以会话最好放在共享的存储里。'
  setup:
    commands:
      - kubectl create deployment shop --image=gcr.io/google-samples/hello-app:1.0 --replicas=3
      - kubectl expose deployment shop --port=80 --target-port=8080
      - kubectl run client --image=busybox:1.36 -- sleep infinity
  commands:
    - kubectl patch service shop -p '{"spec":{"sessionAffinity":"ClientIP"}}'
    - run: kubectl exec client -- sh -c 'for i in $(seq 10); do wget -qO- shop; done' | grep Hostname | uniq -c
      prints: ^ *10 Hostname
  docs: /docs/reference/networking/virtual-ips/#session-affinity
  explainer: services
