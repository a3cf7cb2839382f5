question:
  en: How do the three probes differ?
  zh-CN: 三种探针有什么区别？
wordings:
  en: [What is the difference between liveness and readiness probes?, What is a startup probe for?, How does Kubernetes do health checks?, Why is my pod Running but not Ready?, In which ways can a probe check a container?, Why is my slow application killed before it has started?]
  zh-CN: [存活探针和就绪探针的区别, Pod 的健康检查方式, 启动探针有什么用, 探针有哪几种检测方式, Pod 是 Running 却没有就绪, 应用启动慢，被探针反复重启]
answer:
  en: One probe asks whether a program can take visitors, another whether it needs a restart, and the third whether it has finished starting. A failed readiness probe takes the pod out of its Services, a failed liveness probe restarts the container, and a startup probe holds both back, and restarts it if the start takes too long. The kubelet runs each as an HTTP request, a TCP connection, a gRPC call or a command.
  zh-CN: 一种探针问程序能不能接待访客，一种问它要不要重启，一种问它启动完了没有。就绪探针失败，Pod 不再从 Service 接收流量；存活探针失败，容器会被重启；启动探针通过之前，另外两种都不执行，超过时限仍未通过也会重启容器。探针由 kubelet 执行，方式有 HTTP 请求、TCP 连接、gRPC 调用和执行命令四种。

cluster: { nodes: 1 }
files:
  - name: web.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: readiness
        labels: {app: web}
      spec:
        containers:
          - name: app
            image: nginx:1.27
            workingDir: /usr/share/nginx/html
            readinessProbe:
              httpGet: {path: /index.html, port: 80}
              periodSeconds: 3
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: liveness
        labels: {app: web}
      spec:
        containers:
          - name: app
            image: nginx:1.27
            workingDir: /usr/share/nginx/html
            livenessProbe:
              httpGet: {path: /index.html, port: 80}
              periodSeconds: 3
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: startup
        labels: {app: web}
      spec:
        containers:
          - name: app
            image: nginx:1.27
            workingDir: /usr/share/nginx/html
            startupProbe:
              httpGet: {path: /index.html, port: 80}
              periodSeconds: 3
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector: {app: web}
        ports: [{port: 80}]
  - name: slow.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: slow
        labels: {app: web}
        annotations: {wheelhouse.dev/behavior: ready-after=$KNOB(needs)s}
      spec:
        containers:
          - name: app
            image: nginx:1.27
            readinessProbe:
              httpGet: {path: /, port: 80}
              periodSeconds: 3
            livenessProbe:
              httpGet: {path: /, port: 80}
              periodSeconds: 3
              failureThreshold: $KNOB(failures)
  - name: hangs.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: hangs
        labels: {app: web}
        annotations: {wheelhouse.dev/behavior: 'ready-after=30s,unhealthy-after=50s'}
      spec:
        containers:
          - name: app
            image: nginx:1.27
            readinessProbe:
              httpGet: {path: /, port: 80}
              periodSeconds: 3
            livenessProbe:
              httpGet: {path: /, port: 80}
              periodSeconds: $KNOB(period)
              failureThreshold: 3
            $KNOB(startup.probe)
  - name: shop.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: db
      spec:
        selector:
          matchLabels: {app: db}
        template:
          metadata:
            labels: {app: db}
          spec:
            containers:
              - name: db
                image: redis:7.4
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: db
      spec:
        selector: {app: db}
        ports: [{port: 6379}]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 3
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
              - name: app
                image: nginx:1.27-alpine
                readinessProbe:
                  exec: {command: [nc, -z, db, '6379']}
                  periodSeconds: 3
                livenessProbe:
                  $KNOB(asks.check)
                  periodSeconds: 5
setup:
  - run: ssh node-1 crictl pull nginx:1.27

thumbnail: 2
stops:
  - name: { en: 'Running, but does it work?', zh-CN: 在运行不等于正常 }
    text:
      en: A frozen program still runs, but answers nobody. So the **kubelet**, the agent on each node, can test it with a **probe**. Watch three web servers, each named after [its one probe](#lanes). All three probes fetch the same page, here every three seconds, and act after three failures in a row.
      zh-CN: 卡死的程序还在运行，却谁也不理。所以每个节点上的代理 **kubelet** 可以用**探针**来检查它。看，这三个 Web 服务器各有[一种探针](#lanes)，Pod 就以探针命名。三种探针请求的是同一个页面，这里设为每三秒一次，连续失败三次才采取行动。
    keywords: [httpGet, tcpSocket, exec, grpc, periodSeconds, health check]
    do:
      - apply: web.yaml
      - visitors: { service: web, rate: 3 }
    view: &cluster { name: cluster }
    cause: probe
    subject: [pods/default/readiness, pods/default/liveness, pods/default/startup]
    says:
      en: Three servers have the same check, each as a different kind of probe.
      zh-CN: 三个服务器做同样的检查，只是探针的种类不同。
    goal:
      objects: { kind: pods, count: 3, where: { 'status.conditions[type=Ready].status': 'True' } }

  - name: { en: Readiness, zh-CN: 就绪探针 }
    text:
      en: 'A **readiness probe** asks whether a pod can take requests now. [The Service](services/default/web), the common address of our servers, sends requests only to pods that are Ready. We take the page away from [the pod with that probe](pods/default/readiness). Nothing is restarted: the pod is left out for as long as its probe fails, which suits a temporary problem.'
      zh-CN: '**就绪探针**问的是：这个 Pod 现在能处理请求吗？[Service](services/default/web) 是三个服务器共同的访问地址，它只把请求发给就绪的 Pod。我们把[带就绪探针的 Pod](pods/default/readiness) 的页面移走。容器不会重启，只是在探针失败期间 Service 不再转发给它，这很适合暂时性的故障。'
    keywords: [readinessProbe, Readiness probe failed, 0/1 Running]
    poll:
      question:
        en: A readiness probe keeps failing. What happens to the pod?
        zh-CN: 就绪探针一直失败，Pod 会怎样？
      options:
        - { en: Its container is restarted, zh-CN: 里面的容器被重启 }
        - { en: It is replaced, zh-CN: 被新的 Pod 替换 }
        - { en: The Service skips it, zh-CN: Service 不再转发给它 }
      right: 2
      whyNot:
        - en: A readiness probe never restarts anything. It only decides whether the pod gets requests.
          zh-CN: 就绪探针从不重启容器，它只决定 Pod 能不能收到请求。
        - en: A pod is not replaced just because it is not Ready. It stays, and gets requests again once its probe passes.
          zh-CN: Pod 不会只因为未就绪就被替换。它会留在原处，探针通过后又能收到请求。
    label: { en: The page stays away, zh-CN: 页面一直缺失 }
    do:
      - &hidePage
        run: kubectl exec readiness -- mv index.html hidden
    play: [probeFails, notReady]
    view: *cluster
    subject: [pods/default/readiness]
    lines: |
      readinessProbe:
        httpGet: {path: /index.html, port: 80}
    says:
      en: The pod runs on, but it is not Ready, and the Service leaves it out.
      zh-CN: Pod 仍在运行，但不再就绪，Service 不再把请求发给它。
    goal:
      - objects: { kind: pod, name: readiness, where: { 'status.conditions[type=Ready].status': 'False', 'status.containerStatuses[0].restartCount': 0 } }
      - objects: { kind: endpoints, name: web, where: { 'subsets[0].notReadyAddresses[0].targetRef.name': readiness } }
    choices:
      - label: { en: The page comes back, zh-CN: 页面随后恢复 }
        do:
          - *hidePage
          - run: kubectl exec readiness -- mv hidden index.html
        play: [notReady, ready]
        subject: [pods/default/readiness]
        says:
          en: The probe passes again, and the pod rejoins the Service without a restart.
          zh-CN: 探针重新通过，Pod 没有重启就回到了 Service 中。
        goal:
          objects: { kind: pod, name: readiness, where: { 'status.conditions[type=Ready].status': 'True', 'status.containerStatuses[0].restartCount': 0 } }

  - name: { en: Liveness, zh-CN: 存活探针 }
    text:
      en: Some faults, such as a deadlock, never clear by themselves. A **liveness probe** asks whether the container must be restarted. We take the same page away from [the pod with that probe](pods/default/liveness). After [three failures](#lanes), the kubelet kills its container. The new one gets fresh files from the image, so the probe passes again. Use it only for faults that a restart cures.
      zh-CN: 死锁之类的故障不会自己消失。**存活探针**问的是：这个容器需要重启吗？我们把[带存活探针的 Pod](pods/default/liveness) 的页面也移走。[连续失败三次](#lanes)后，kubelet 杀死了它的容器。新容器的文件重新取自镜像，所以探针又通过了。只有重启能解决的故障，才适合用它来检查。
    keywords: [livenessProbe, Liveness probe failed]
    do:
      - run: kubectl exec liveness -- mv index.html hidden
    play: [stream, container_fileRemoved]
    view: *cluster
    subject: [pods/default/liveness]
    lines: |
      livenessProbe:
        httpGet: {path: /index.html, port: 80}
    says:
      en: The kubelet restarted the container in the same pod, and the page is back.
      zh-CN: kubelet 在原来的 Pod 里重启了容器，页面恢复了。
    goal:
      - objects: { kind: pod, name: liveness, where: { 'status.conditions[type=Ready].status': 'True', 'status.containerStatuses[0].restartCount': 1 } }
      - output: { of: kubectl exec liveness -- ls, contains: index.html }

  - name: { en: Startup, zh-CN: 启动探针 }
    text:
      en: A **startup probe** asks only whether the program has finished starting, and stops at its first success. We start [the pod with that probe](pods/default/startup) afresh, then take its page away, and nobody notices. It stays Ready and answers with errors, just as a pod without probes would. One fault has now had three different results.
      zh-CN: '**启动探针**只问程序启动完了没有，成功一次之后就不再执行。我们重新启动[带启动探针的 Pod](pods/default/startup)，再移走它的页面，结果谁也没有发现。它依然就绪，对请求却只能返回错误，和没有探针一样。同一个故障，得到了三种不同的结果。'
    do:
      - run: kubectl delete pod startup
      - apply: web.yaml
      - run: kubectl exec startup -- mv index.html hidden
    since: 2
    view: { name: cluster, without: [addresses] }
    subject: [pods/default/startup, visitorWindow]
    says:
      en: Readiness stopped the traffic, liveness restarted the container, and startup did not notice.
      zh-CN: 就绪探针切断了流量，存活探针重启了容器，启动探针则毫无察觉。
    goal:
      - objects: { kind: pod, name: startup, where: { 'status.conditions[type=Ready].status': 'True', 'status.containerStatuses[0].restartCount': 0 } }
      - output: { of: kubectl exec startup -- curl -s localhost/index.html, contains: '404' }

  - name: { en: A slow start, zh-CN: 启动很慢的程序 }
    text:
      en: Why have a startup probe, then? To a liveness probe, a program that is still starting looks dead. With the first settings below, [this one](pods/default/slow) is killed each time before it can answer.
      zh-CN: 那还要启动探针做什么？因为在存活探针看来，还没启动完的程序和卡死的没有两样。按下面最初的设置，[这个服务器](pods/default/slow)每次还没来得及响应，就被杀死了。
    keywords: [failureThreshold]
    knobs:
      - { name: needs, label: { en: 'The program needs, to start', zh-CN: 程序启动所需的时间 }, min: 5, max: 40, step: 5, unit: s, start: 30 }
      - { name: failures, label: { en: Liveness acts after this many failures, zh-CN: 存活探针连续失败几次才重启 }, min: 1, max: 15, start: 3 }
    do:
      - run: kubectl delete pods -l app=web
      - apply: slow.yaml
    since: 2
    play: [start, exit, crashAgain]
    view: *cluster
    lines: |
      livenessProbe:
        periodSeconds: 3
        failureThreshold: $KNOB(failures)
    subject: [pods/default/slow]
    says:
      en: The liveness probe fails first every time, so the server never finishes starting.
      zh-CN: 服务器每次还没启动完，就因存活探针失败而被重启。
    goal:
      objects: { kind: pod, name: slow, where: { 'status.containerStatuses[0].restartCount': { min: 2 } } }
    measures:
      kills: { count: killed }
      ready: { first: ready }
    results:
      - seen: { ready: null }
        says: { en: 'It was killed $SEEN(kills|time|times), and has never finished starting.', zh-CN: 它被杀死了 $SEEN(kills) 次，一次也没能启动完。 }
      - seen: { kills: 0 }
        says: { en: 'It was ready after $SEEN(ready) s, without a restart.', zh-CN: 它在 $SEEN(ready) 秒后就绪，没有被重启。 }
      - says: { en: 'It was killed $SEEN(kills|time|times), and then just made it.', zh-CN: 它被杀死了 $SEEN(kills) 次，之后才勉强启动成功。 }

  - name: { en: Patient and quick, zh-CN: 既要等得起，又要发现得快 }
    deeper: true
    text:
      en: A patient liveness probe lets the program start, but is as slow to notice a real fault. [This server](pods/default/hangs) needs 30 seconds, and hangs at 50. A startup probe holds the other probes back until it has passed once, so they can afford to be quick.
      zh-CN: 存活探针放宽之后，程序能启动了，可是真出故障时发现得也慢。[这个服务器](pods/default/hangs)启动要 30 秒，到第 50 秒会卡死。启动探针通过之前，其他探针都不执行，所以它们可以放心地设得灵敏一些。
    keywords: [startupProbe, Startup probe failed]
    knobs:
      - { name: period, label: { en: Liveness checks every, zh-CN: 存活探针的间隔 }, min: 2, max: 14, step: 2, unit: s, start: 14 }
      - name: startup
        label: { en: A startup probe, zh-CN: 加上启动探针 }
        switch: { on: { probe: "startupProbe:\n  httpGet: {path: /, port: 80}\n  periodSeconds: 3\n  failureThreshold: 20" } }
        start: 'off'
    do:
      - run: kubectl delete pod slow
      - apply: hangs.yaml
      - run: sleep 45
    since: 2
    play: [start, exit]
    view: *cluster
    lines: |
      livenessProbe:
        periodSeconds: $KNOB(period)
      $KNOB(startup.probe)
    subject: [pods/default/hangs]
    says:
      en: With a slow liveness probe the server starts, but it hangs for long before it is restarted.
      zh-CN: 存活探针很慢时，服务器能启动，但卡死后要过很久才会被重启。
    goal:
      objects: { kind: pod, name: hangs, where: { 'status.containerStatuses[0].restartCount': { min: 1 } } }
    measures:
      ready: { first: ready }
      killed: { first: killed }
      late: { first: killed, after: hangs }
    results:
      - seen: { ready: null }
        says: { en: 'It was killed after $SEEN(killed) s, and has never finished starting.', zh-CN: 它在第 $SEEN(killed) 秒就被杀死，一次也没能启动完。 }
      - says: { en: 'It started, and its hang was caught after $SEEN(late) s.', zh-CN: 它启动成功了，卡死 $SEEN(late) 秒后被发现。 }
    turn:
      ask: { en: 'let it start, yet catch the hang within 10 s.', zh-CN: 让它能启动，又能在卡死后 10 秒内被发现。 }
      seen: { killed: { min: 50 }, late: { max: 10 } }
      parts:
        killed: { en: 'it may start', zh-CN: '能启动' }
        late: { en: 'the hang is caught within 10 s', zh-CN: '卡死后 10 秒内被发现' }
      solution: { period: 2, startup: 'on' }

  - name: { en: One outage becomes many, zh-CN: 一处故障变成一片 }
    text:
      en: In [these three servers](pods/default/shop-*), both probes ask the database. We stop [it](pods/default/db-*) for a while. All three fail their liveness probe and are restarted, which cures nothing. After each restart the kubelet waits twice as long, the **back-off**. So when the database returns, [they are still waiting](#lanes), and the outage outlasts its cause.
      zh-CN: '[这三个服务器](pods/default/shop-*)的两种探针都去检查数据库。我们把[数据库](pods/default/db-*)停掉一段时间。三个服务器的存活探针全部失败，容器被重启，却无济于事。每重启一次，kubelet 的等待时间就翻一倍，这叫**退避**。所以数据库恢复时，[它们还在等](#lanes)，故障比起因持续得更久。'
    keywords: [cascading failure, dependency, 级联故障, 雪崩]
    knobs:
      - name: outage
        label: { en: Stop the database for about, zh-CN: 数据库大约停多久 }
        # The command that stops it is played for about 50 seconds, and the sleep adds the rest.
        options:
          - { value: 2, label: { en: 2 min, zh-CN: 2 分钟 }, parts: { sleep: 70 } }
          - { value: 3, label: { en: 3 min, zh-CN: 3 分钟 }, parts: { sleep: 130 } }
          - { value: 4, label: { en: 4 min, zh-CN: 4 分钟 }, parts: { sleep: 190 } }
        start: 3
      - name: asks
        label: { en: The liveness probe asks, zh-CN: 存活探针检查的是 }
        options:
          - { value: database, label: { en: The database, zh-CN: 数据库 }, parts: { check: "exec: {command: [nc, -z, db, '6379']}" } }
          - { value: server, label: { en: Only the server itself, zh-CN: 服务器自身 }, parts: { check: 'httpGet: {path: /, port: 80}' } }
        start: database
    do:
      - run: kubectl delete pod hangs
      - apply: shop.yaml
      - run: kubectl scale deployment db --replicas=0
      - run: sleep $KNOB(outage.sleep)
      - run: kubectl scale deployment db --replicas=1
      - run: kubectl wait --for=condition=Ready pod -l app=web --timeout=300s
    since: 3
    play: [exit]
    view: *cluster
    lines: |
      livenessProbe:
        $KNOB(asks.check)
    subject: [pods/default/shop-*]
    says:
      en: All three servers were restarted, and stayed down after the database had returned.
      zh-CN: 三个服务器全被重启，数据库恢复之后它们仍迟迟不能工作。
    goal:
      objects: { kind: pods, selector: app=web, count: 3, where: { 'status.containerStatuses[0].restartCount': { min: 3 } } }
    measures:
      kills: { count: killed, of: shop }
      back: { first: ready, of: db }
      late: { last: ready, after: ready }
    results:
      - seen: { kills: 0 }
        says: { en: 'No server was restarted, and all were ready $SEEN(late) s after the database.', zh-CN: 没有服务器被重启，数据库恢复 $SEEN(late) 秒后它们就全部就绪了。 }
      - says: { en: 'The servers were killed $SEEN(kills) times, and were all ready only $SEEN(late) s after the database.', zh-CN: 服务器共被杀死 $SEEN(kills) 次，数据库恢复 $SEEN(late) 秒后才全部就绪。 }
    turn:
      ask: { en: 'make the servers recover as soon as the database does, even after three minutes.', zh-CN: 即使数据库停了三分钟，也要让服务器随它一起立即恢复。 }
      seen: { back: { min: 170 }, late: { max: 5 } }
      parts:
        back: { en: 'the database stops for 3 min', zh-CN: '数据库停三分钟' }
        late: { en: 'all are ready within 5 s of it', zh-CN: '随后 5 秒内全部就绪' }
      solution: { asks: server }

table:
  - [{ en: Probe, zh-CN: 探针 }, { en: Runs, zh-CN: 何时执行 }, { en: If it keeps failing, zh-CN: 连续失败后 }]
  - [{ en: Startup, zh-CN: 启动探针 }, { en: Until it passes once, zh-CN: 直到首次成功 }, { en: Restart, zh-CN: 重启容器 }]
  - [{ en: Readiness, zh-CN: 就绪探针 }, { en: From then on, zh-CN: 此后一直执行 }, { en: No Service traffic, zh-CN: 从 Service 摘除 }]
  - [{ en: Liveness, zh-CN: 存活探针 }, { en: From then on, zh-CN: 此后一直执行 }, { en: Restart, zh-CN: 重启容器 }]

quiz:
  stop: 4
  ask:
    en: Once an hour, a server spends a minute reloading its data, and cannot answer. Which probe should fail during that minute?
    zh-CN: 一个服务器每小时要花一分钟重新加载数据，期间无法处理请求。这一分钟里，应该让哪种探针失败？
  options:
    - text: { en: Readiness, zh-CN: 就绪探针 }
      right: true
      because:
        en: Requests go to other pods, and the reload can finish.
        zh-CN: 请求会转给其他 Pod，加载也能顺利完成。
    - text: { en: Liveness, zh-CN: 存活探针 }
      because:
        en: That would restart a healthy server in the middle of its work.
        zh-CN: 服务器并没有故障，却会在加载途中被重启。
    - text: { en: Startup, zh-CN: 启动探针 }
      because:
        en: It no longer runs once the container has started.
        zh-CN: 容器启动完成后，它就不再执行了。
lesson: three-probes
docs: /docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
