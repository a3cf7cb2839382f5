id: no-request-lost
revision: 4
title:
  en: A rollout that drops no request
  zh-CN: 不丢请求的滚动更新
about:
  en: Release a new version of a program that starts slowly, while visitors are using it.
  zh-CN: 在访客持续访问时，为一个启动缓慢的应用程序发布新版本。
cluster:
  nodes: 3
view: cluster

files:
  - name: shop.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
            annotations:
              wheelhouse.dev/behavior: ready-after=5s
          spec:
            containers:
              - name: nginx
                image: nginx:1.26
                #readinessProbe:
                #  httpGet: {path: /, port: 80}
                #  periodSeconds: 2
                lifecycle:
                  preStop:
                    sleep: {seconds: 3}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: shop
      spec:
        selector:
          app: shop
        ports:
          - port: 80

setup:
  - apply: shop.yaml

tasks:
  - ask:
      en: Click the arrow on the Service’s bar, then **Send visitors**. While they shop, change the image to `nginx:1.27` in `shop.yaml` and apply it. Watch the dots.
      zh-CN: 点击 Service 横条上的箭头，再选择**发送访客流量**。趁访客还在，在 `shop.yaml` 中把镜像改为 `nginx:1.27` 并应用。注意那些圆点。
    predict:
      - ask:
          en: This shop needs five seconds after its start before it listens. You will roll out a new image while visitors send requests. What happens to their requests?
          zh-CN: 这个网店启动后要过五秒才开始监听。接下来你要在访客不断发来请求的同时，滚动更新它的镜像。这些请求会怎样？
        options:
          - text:
              en: Some are refused by the new pods
              zh-CN: 一部分被新 Pod 拒绝
            right: true
            because:
              en: Kubernetes knows that the process runs, but not whether it can answer.
              zh-CN: Kubernetes 只知道进程在运行，不知道进程能不能响应请求。
          - text:
              en: All are answered by old pods until new ones listen
              zh-CN: 新 Pod 开始监听前，全部由旧 Pod 响应
            because:
              en: A rolling update waits for pods to be ready, but nobody looks at their port unless you ask for it.
              zh-CN: 滚动更新确实会等 Pod 就绪，但如果没有明确要求，集群就不会检查端口。
          - text:
              en: The Service retries them on another pod
              zh-CN: Service 会换一个 Pod 重试
            because:
              en: The node picks one pod for each connection. If that pod refuses, the client gets the error.
              zh-CN: 节点为每个连接只选一次 Pod。这个 Pod 一旦拒绝，错误就直接返回给客户端。
        experiment:
          actions: &release
            - visitors: { service: shop, rate: 10 }
            - apply: shop.yaml
              replace: [{ from: 'nginx:1.26', to: 'nginx:1.27' }]
          goal: &failures
            traffic: { service: shop, failed: { min: 1 }, seconds: 300 }
    hints:
      - text:
          en: The visitors must be sending requests during the rollout, so start them first.
          zh-CN: 更新期间必须有访客在发送请求，所以要先发送访客流量。
      - when: { objects: { kind: deployment, name: shop, where: { 'spec.template.spec.containers[0].readinessProbe': { exists: true } } } }
        text:
          en: The readiness probe belongs to the next task. Put the `#` back before its three lines, and apply while the visitors are there.
          zh-CN: 就绪探针是下一个任务的内容。把那三行前面的 `#` 加回去，趁访客还在时再应用一次。
      - when: { objects: { kind: deployment, name: shop, where: { 'spec.template.spec.containers[0].image': 'nginx:1.27' } } }
        text:
          en: 'If the rollout ended before they came, start another: `$ kubectl rollout restart deployment/shop`'
          zh-CN: 如果访客到来之前更新就结束了，再触发一次：`$ kubectl rollout restart deployment/shop`
    wanted:
      en: Visitors first, and then an update of all three pods to `nginx:1.27`, still without a probe.
      zh-CN: 先发送访客流量，再把三个 Pod 都更新到 `nginx:1.27`，此时还不加探针。
    steps:
      - text:
          en: Send visitors
          zh-CN: 让访客访问 Service
        goal:
          traffic: { service: shop }
      - text:
          en: Change the image while they shop
          zh-CN: 在访问期间更换镜像
        entries: [1, 2]
    goal:
      - objects:
          kind: pods
          selector: app=shop
          where: { 'spec.containers[0].image': 'nginx:1.27' }
          count: 3
          every: true
      - *failures
      - objects: { kind: deployment, name: shop, where: { 'spec.template.spec.containers[0].readinessProbe': { exists: false } } }
    solution: *release
    nearMisses:
      - actions:
          - { visitors: { service: shop, rate: 1 } }
          - { apply: shop.yaml, replace: [{ from: "nginx:1.26", to: "nginx:1.27" }, { from: "#readinessProbe:", to: "readinessProbe: {tcpSocket: {port: 80}}" }] }
          - run: kubectl delete pods -l app=shop
    learned:
      en: Without a probe, a pod counts as ready the moment its container starts. It got requests that it could not answer, and an old pod was stopped too early.
      zh-CN: 没有探针时，容器一启动，Pod 就被当作就绪。新 Pod 还无法响应就收到了请求，旧 Pod 也被过早地停掉了。

  - ask:
      en: Remove the `#` before the three lines of `readinessProbe`, change the image to `nginx:1.28`, and apply. In the Apps view, **Compare two futures** shows the difference beforehand.
      zh-CN: 去掉 `readinessProbe` 那三行前面的 `#`，把镜像改为 `nginx:1.28` 并应用。对象视图里的**对比实验**可以预先展示差别。
    hints:
      - when: { objects: { kind: deployment, name: shop, where: { 'spec.template.spec.containers[0].readinessProbe': { exists: false } } } }
        text:
          en: The Deployment has no readiness probe yet. Without the `#`, `readinessProbe` must line up with `image`, and its two fields go two spaces further in.
          zh-CN: Deployment 还没有就绪探针。去掉 `#` 之后，`readinessProbe` 要与 `image` 对齐，它下面的两个字段再缩进两格。
      - when: { objects: { kind: deployment, name: shop, where: { 'spec.template.spec.containers[0].image': { not: 'nginx:1.28' } } } }
        text:
          en: The Deployment’s image is not `nginx:1.28` yet. Change it in `shop.yaml`, and apply.
          zh-CN: Deployment 的镜像还不是 `nginx:1.28`。在 `shop.yaml` 里改好再应用。
      - text:
          en: Keep the visitors on, and wait until no request has failed for 30 seconds.
          zh-CN: 保持访客流量，等到连续 30 秒没有请求失败。
    wanted:
      en: Three ready pods of `nginx:1.28` with a `readinessProbe`, and visitors whose requests do not fail.
      zh-CN: 三个运行 `nginx:1.28`、带 `readinessProbe` 的就绪 Pod，并且访客的请求没有失败。
    goal:
      - objects:
          kind: pods
          selector: app=shop
          where: { 'spec.containers[0].image': 'nginx:1.28', 'spec.containers[0].readinessProbe': { exists: true }, 'status.conditions[type=Ready].status': 'True' }
          count: 3
          every: true
      - traffic: { service: shop, failed: { max: 0 } }
    solution:
      apply: shop.yaml
      replace:
        - { from: 'nginx:1.27', to: 'nginx:1.28' }
        - { from: '#readinessProbe', to: readinessProbe }
        - { from: '#  httpGet', to: '  httpGet' }
        - { from: '#  periodSeconds', to: '  periodSeconds' }
    learned:
      en: Now a pod joins the Service only when it answers the probe, and only then may an old one go. The rollout takes longer and loses nothing.
      zh-CN: 现在 Pod 通过就绪探针的检查后才加入 Service，旧 Pod 也要到这时才能停止。更新慢了一些，但没有请求失败。

  - ask:
      en: 'The template also has a `preStop` pause: a pod that is deleted runs on for three seconds before its program is told to stop. What would happen in a rollout without that?'
      zh-CN: 模板里还有一段 `preStop` 等待：Pod 被删除后先继续运行三秒，程序才会收到停止通知。如果去掉这段等待，更新时会怎样？
    options:
      - text:
          en: Nothing, because the readiness probe covers it
          zh-CN: 没有影响，有就绪探针就足够了
        because:
          en: The probe protects a pod’s start, not its end.
          zh-CN: 探针保护的是 Pod 的启动，而不是停止。
      - text:
          en: The old pods would be killed without warning
          zh-CN: 旧 Pod 收不到通知就被杀死
        because:
          en: The kubelet tells the program to stop in either case. `preStop` only delays that.
          zh-CN: 无论如何 kubelet 都会通知程序停止，`preStop` 只是把通知推迟了。
      - text:
          en: A few requests would reach stopped pods
          zh-CN: 少数请求会发到已停止的 Pod
        right: true
        because:
          en: The nodes need a moment to learn that a pod has left the Service, and send it requests until then. The pause keeps it answering.
          zh-CN: Pod 退出 Service 后，各个节点要过一会儿才知道，在此之前仍会把请求发给它。多等片刻再停止，Pod 就仍能响应这些请求。
    experiment:
      actions:
        - run: kubectl patch deployment shop --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/lifecycle"}]'
        - run: sleep 60
        - run: kubectl rollout restart deployment shop
      goal:
        - objects: { kind: pods, where: { 'spec.containers[0].lifecycle': { exists: false } }, count: 3, every: true }
        - traffic: { service: shop, failed: { min: 1, max: 20 }, seconds: 60 }

debrief:
  en: A readiness probe keeps requests away from a pod until it can answer, and makes the rollout wait for it. A short `preStop` pause gives the nodes time to stop sending to a pod that is leaving.
  zh-CN: 就绪探针让 Pod 在能够响应之前收不到请求，也让滚动更新等待 Pod 就绪。`preStop` 里的短暂等待则给节点留出时间，不再向即将退出的 Pod 转发请求。
ability:
  en: Release a new version without a failed request.
  zh-CN: 发布新版本，不让任何请求失败。
docs: /docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
