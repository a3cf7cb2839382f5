id: three-probes
revision: 2
title:
  en: The three probes
  zh-CN: 三种探针
about:
  en: 'Readiness, liveness and startup: the same check, with three different consequences.'
  zh-CN: 就绪、存活、启动：同样的检查，三种不同的后果。
cluster:
  nodes: 2
view: cluster

files:
  - name: shop.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 2
        selector:
          matchLabels: {app: shop}
        template:
          metadata:
            labels: {app: shop}
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                readinessProbe:
                  httpGet: {path: /index.html, port: 80}
                  periodSeconds: 3
  - name: slow.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: slow
      spec:
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: slow}
        template:
          metadata:
            labels: {app: slow}
            annotations:
              wheelhouse.dev/behavior: ready-after=30s
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                readinessProbe:
                  httpGet: {path: /, port: 80}
                livenessProbe:
                  httpGet: {path: /, port: 80}
                  periodSeconds: 3

setup:
  - apply: shop.yaml
  - run: kubectl expose deployment shop --port=80

tasks:
  - ask:
      en: 'The kubelet asks each shop pod for `/index.html` as a **readiness** probe. Remove that page from one pod, and watch the Service: `$ kubectl exec deploy/shop -- rm /usr/share/nginx/html/index.html`'
      zh-CN: kubelet 不断向网店的每个 Pod 请求 `/index.html`，这是**就绪探针**。在其中一个 Pod 里删掉这个页面，观察 Service：`$ kubectl exec deploy/shop -- rm /usr/share/nginx/html/index.html`
    predict:
      - ask:
          en: Two pods stand behind a Service. You are about to break one, so that its readiness probe fails from then on. What happens to it?
          zh-CN: Service 后面有两个 Pod。接下来你要弄坏其中一个，让它的就绪探针从此一直失败。这个 Pod 会怎样？
        options:
          - text:
              en: The kubelet restarts its container
              zh-CN: kubelet 会重启它的容器
            because:
              en: A readiness probe never restarts anything, however long it fails.
              zh-CN: 就绪探针失败多久都不会引起重启。
          - text:
              en: It runs on, without requests
              zh-CN: 继续运行，但收不到请求
            right: true
            because:
              en: Readiness says only whether a pod can take requests now.
              zh-CN: 就绪与否，只表示 Pod 现在能不能接收请求。
          - text:
              en: The ReplicaSet replaces it
              zh-CN: ReplicaSet 会换掉它
            because:
              en: A ReplicaSet also counts the pods that are not ready, so it still has two.
              zh-CN: 未就绪的 Pod 也计入副本数，所以在 ReplicaSet 看来仍有两个 Pod。
        experiment:
          actions:
            - &break
              run: kubectl exec deploy/shop -- rm /usr/share/nginx/html/index.html
            - run: sleep 60
          goal:
            - objects: { kind: deployment, name: shop, where: { status.readyReplicas: 1, status.replicas: 2 } }
            - objects: { kind: pods, where: { 'status.containerStatuses[0].restartCount': 0 }, every: true }
    hints:
      - text:
          en: Type the command in the terminal. The probe must then fail three times in a row.
          zh-CN: 在终端里输入这条命令，然后等探针连续失败三次。
    wanted:
      en: One shop pod without its page, and no other probe yet.
      zh-CN: 删掉网店某个 Pod 的页面，暂不添加别的探针。
    goal:
      - objects: { kind: events, where: { message: { matches: 'Readiness probe failed.*404' } } }
      - objects:
          kind: pods
          selector: app=shop
          where:
            status.phase: Running
            status.conditions[type=Ready].status: 'False'
            status.containerStatuses[0].restartCount: 0
    solution: *break
    learned:
      en: The pod is not ready, so the Service leaves it out. That suits a passing problem, such as overload. But a readiness probe repairs nothing.
      zh-CN: Pod 不再就绪，Service 就不把请求发给它。这适合应对过载之类的暂时问题，但就绪探针本身不会修复故障。

  - ask:
      en: A **liveness** probe asks whether the container must be restarted. In `shop.yaml`, add a `livenessProbe` with the same two fields as the `readinessProbe`, and apply it.
      zh-CN: '**存活探针**判断的是容器需不需要重启。在 `shop.yaml` 里再加一个 `livenessProbe`，两个字段都和 `readinessProbe` 的一样，然后应用。'
    hints:
      - text:
          en: Copy the last three lines with their indentation, and rename the copy to `livenessProbe`.
          zh-CN: 把最后三行连同缩进复制一份，再把复制出的探针改名为 `livenessProbe`。
    wanted:
      en: Ready shop pods with both probes on `/index.html` and port 80, every 3 seconds.
      zh-CN: 网店的 Pod 都已就绪，两种探针都是每 3 秒检查一次 80 端口的 `/index.html`。
    goal:
      objects:
        kind: pods
        selector: app=shop
        where:
          spec.containers[0].readinessProbe: { exists: true }
          spec.containers[0].livenessProbe.httpGet.path: /index.html
          spec.containers[0].livenessProbe.httpGet.port: 80
          spec.containers[0].livenessProbe.periodSeconds: 3
          status.conditions[type=Ready].status: 'True'
        every: true
    solution:
      apply: shop.yaml
      replace:
        - from: "periodSeconds: 3\n"
          to: "periodSeconds: 3\n          livenessProbe:\n            httpGet: {path: /index.html, port: 80}\n            periodSeconds: 3\n"
    nearMisses:
      - actions: { apply: shop.yaml, replace: [{ from: readinessProbe, to: livenessProbe }] }
    learned:
      en: The template changed, so the pods are new and have both probes. In place of `httpGet`, any probe can open a port with `tcpSocket`, or run a command with `exec`.
      zh-CN: 模板变了，所以 Pod 都已更换，新 Pod 带有这两种探针。除了 `httpGet`，探针还可以用 `tcpSocket` 连接端口，或者用 `exec` 运行命令。

  - ask:
      en: Remove the page from one pod again, with the same command, and watch until the pod is ready again.
      zh-CN: 用同一条命令再删一次页面，观察那个 Pod，直到它重新就绪。
    hints:
      - text:
          en: Type `$ kubectl exec deploy/shop -- rm /usr/share/nginx/html/index.html`
          zh-CN: 输入 `$ kubectl exec deploy/shop -- rm /usr/share/nginx/html/index.html`
    wanted:
      en: The page removed from a pod that has the liveness probe.
      zh-CN: 从带存活探针的某个 Pod 里删掉页面。
    goal:
      - objects: { kind: events, where: { involvedObject.name: { matches: ^shop- }, message: { contains: failed liveness probe } } }
      - objects:
          kind: pods
          selector: app=shop
          where: { 'status.containerStatuses[0].restartCount': { min: 1 }, 'status.conditions[type=Ready].status': 'True' }
    solution: *break
    learned:
      en: 'The kubelet started a new container from the image, so the page is back. Use liveness only for faults that a restart cures: a database that is down is not one.'
      zh-CN: kubelet 用镜像启动了一个新容器，页面也就恢复了。存活探针只该检查重启能解决的故障；数据库连不上，重启应用程序的容器是没有用的。

  - ask:
      en: The server in `slow.yaml` is healthy, but needs 30 seconds before it listens. It has both probes. Apply it as it is, and watch its pod.
      zh-CN: '`slow.yaml` 里的服务器没有毛病，只是启动 30 秒后才开始监听。它配了这两种探针。请原样应用文件，观察 Pod 的状态。'
    predict:
      - ask:
          en: Another server needs 30 seconds to start. It has a readiness probe, and a liveness probe every 3 seconds. When will it be ready?
          zh-CN: 另一个服务器启动需要 30 秒。它有就绪探针，还有每 3 秒一次的存活探针。它什么时候能就绪？
        options:
          - text:
              en: After about 30 seconds
              zh-CN: 大约 30 秒后
            because:
              en: The liveness probe does not wait for readiness. Both begin when the container starts.
              zh-CN: 存活探针不会等 Pod 就绪，容器一启动，两种探针就都开始了。
          - text:
              en: After a few restarts
              zh-CN: 重启几次之后
            because:
              en: Each new container needs the whole 30 seconds again.
              zh-CN: 每个新容器都得从头再等 30 秒。
          - text:
              en: It will never be ready
              zh-CN: 永远不会就绪
            right: true
            because:
              en: Three failures take about 9 seconds, and then it has to start over.
              zh-CN: 探针失败三次只要 9 秒左右，然后服务器就得从头再来。
        experiment:
          actions:
            - apply: slow.yaml
            - run: sleep 90
          goal:
            objects:
              kind: pods
              selector: app=slow
              where: { 'status.containerStatuses[0].restartCount': { min: 4 }, 'status.conditions[type=Ready].status': 'False' }
    wanted:
      en: '`slow.yaml` applied unchanged, until a probe has an effect.'
      zh-CN: 原样应用 `slow.yaml`，等到探针起作用。
    goal:
      - objects: { kind: pods, selector: app=slow, where: { 'status.containerStatuses[0].restartCount': { min: 1 } } }
      - objects: { kind: events, where: { involvedObject.name: { matches: ^slow- }, message: { contains: failed liveness probe } } }
    solution:
      apply: slow.yaml
    learned:
      en: To a liveness probe, a server that is still starting looks like one that hangs.
      zh-CN: 在存活探针看来，还在启动的服务器和卡死的服务器没有区别。

  - ask:
      en: 'A **startup** probe holds the other two back until it passes. Add a `startupProbe` to `slow.yaml` that allows enough time, such as a minute: `periodSeconds` times `failureThreshold`. Keep the other probes, and apply it.'
      zh-CN: '**启动探针**通过之前，另外两种探针不会开始。给 `slow.yaml` 加上 `startupProbe`，留出足够的时间，比如一分钟（`periodSeconds` 乘以 `failureThreshold`）。保留原有的探针，然后应用。'
    hints:
      - text:
          en: Copy the liveness probe, and rename the copy. `failureThreshold` is the number of failures that it allows, and is 3 unless you set it.
          zh-CN: 复制存活探针，再改个名字。`failureThreshold` 是允许失败的次数，不写就是 3。
      - when: { objects: { kind: pods, selector: app=slow, where: { 'spec.containers[0].startupProbe.httpGet.port': 80, 'spec.containers[0].startupProbe.httpGet.path': /, 'status.containerStatuses[0].restartCount': { min: 1 } } } }
        text:
          en: The startup probe gives up before the 30 seconds are over. Raise its `failureThreshold`, so that `periodSeconds` times that is 60.
          zh-CN: 还没等满 30 秒，启动探针就放弃了。调大它的 `failureThreshold`，让它与 `periodSeconds` 的乘积达到 60。
      - text:
          en: 'Under `startupProbe`, write `httpGet: {path: /, port: 80}`, `periodSeconds: 3` and `failureThreshold: 20`.'
          zh-CN: '在 `startupProbe` 下面写 `httpGet: {path: /, port: 80}`、`periodSeconds: 3` 和 `failureThreshold: 20`。'
    wanted:
      en: A ready pod of `slow`, with a `startupProbe` and its other two probes.
      zh-CN: '`slow` 的 Pod 已就绪，带有 `startupProbe` 和原来的两种探针。'
    goal:
      objects:
        kind: pods
        selector: app=slow
        where:
          spec.containers[0].startupProbe: { exists: true }
          spec.containers[0].livenessProbe: { exists: true }
          spec.containers[0].readinessProbe: { exists: true }
          status.conditions[type=Ready].status: 'True'
    solution:
      apply: slow.yaml
      replace:
        - &startup
          from: "periodSeconds: 3\n"
          to: "periodSeconds: 3\n          startupProbe:\n            httpGet: {path: /, port: 80}\n            periodSeconds: 3\n            failureThreshold: 20\n"
    nearMisses:
      - actions: { apply: slow.yaml, replace: [*startup, { from: 'failureThreshold: 20', to: 'failureThreshold: 3' }] }
    learned:
      en: The server had time to start. The startup probe has passed and does not run again for this container. From now on, the liveness probe watches it.
      zh-CN: 服务器有了足够的启动时间。启动探针通过一次后，就不再检查这个容器，此后由存活探针接手。

debrief:
  en: A failing readiness probe keeps requests away, and a failing liveness probe restarts the container. A startup probe holds both back while a slow program starts.
  zh-CN: 就绪探针失败，Pod 就收不到请求；存活探针失败，容器就被重启。启动探针则让这两者先等一等，给启动慢的程序留出时间。
ability:
  en: Choose between a readiness, a liveness and a startup probe.
  zh-CN: 在就绪探针、存活探针和启动探针之间做出选择。
docs: /docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
