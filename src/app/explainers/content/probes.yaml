question:
  en: How do the three probes differ?
  zh-CN: 三种探针有什么区别？
wordings:
  en: [What is the difference between liveness and readiness probes?, What is a startup probe for?, How does Kubernetes do health checks?, Why is my pod Running but not Ready?, In which ways can a probe check a container?, Why is my slow application killed before it has started?]
  zh-CN: [存活探针和就绪探针的区别, Pod 的健康检查方式, 启动探针有什么用, 探针有哪几种检测方式, Pod 是 Running 却没有就绪, 应用启动慢，被探针反复重启]
answer:
  en: They ask a program three different questions. A failed readiness probe takes the pod out of its Services, and a failed liveness probe restarts the container. A startup probe holds both back until it has passed once.
  zh-CN: 三种探针向程序提出的问题各不相同。就绪探针失败，Pod 不再从 Service 接收流量；存活探针失败，容器会被重启。启动探针通过之前，另外两种都不执行。

cluster: { nodes: 3 }
files:
  - name: site.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: readiness
        labels: {app: site}
      spec:
        nodeName: node-1
        containers:
          - name: site
            image: nginx:1.27
            workingDir: /usr/share/nginx/html
            env:
              - name: WORDS
                value: Hello from my site
            command: [sh, -c, 'echo "$WORDS" > index.html; exec nginx -g "daemon off;"']
            readinessProbe:
              httpGet: {path: /index.html, port: 80}
              periodSeconds: 3
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: liveness
        labels: {app: site}
      spec:
        nodeName: node-2
        containers:
          - name: site
            image: nginx:1.27
            workingDir: /usr/share/nginx/html
            env:
              - name: WORDS
                value: Hello from my site
            command: [sh, -c, 'echo "$WORDS" > index.html; exec nginx -g "daemon off;"']
            livenessProbe:
              httpGet: {path: /index.html, port: 80}
              periodSeconds: 3
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: startup
        labels: {app: site}
      spec:
        nodeName: node-3
        containers:
          - name: site
            image: nginx:1.27
            workingDir: /usr/share/nginx/html
            env:
              - name: WORDS
                value: Hello from my site
            command: [sh, -c, 'echo "$WORDS" > index.html; exec nginx -g "daemon off;"']
            startupProbe:
              httpGet: {path: /index.html, port: 80}
              periodSeconds: 3
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        selector: {app: site}
        ports: [{port: 80}]
  - name: slow.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: slow
        labels: {app: site}
        annotations: {wheelhouse.dev/behavior: ready-after=$KNOB(needs)s}
      spec:
        nodeName: node-1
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
        labels: {app: site}
        annotations: {wheelhouse.dev/behavior: 'ready-after=30s,unhealthy-after=50s'}
      spec:
        nodeName: node-1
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
  - name: with-database.yaml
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
        name: site
      spec:
        replicas: 3
        selector:
          matchLabels: {app: site}
        template:
          metadata:
            labels: {app: site}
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
  - apply: site.yaml
  - visitors: { service: site, rate: 3 }

thumbnail: 2
stops:
  - name: { en: 'Running, but does it work?', zh-CN: 在运行不等于正常 }
    text:
      en: A broken program may still run. So the **kubelet**, the agent on each node, can test it with a **probe**. Your site has [three copies](pods/default/*) here, each named after its one probe. All three probes fetch your page every three seconds.
      zh-CN: 程序坏了也可能还在运行。所以每个节点上的代理 **kubelet** 可以用**探针**来检查程序。这里你的网站有[三个副本](pods/default/*)，各带一种探针，Pod 就以探针命名。三种探针都是每三秒请求一次你的页面。
    aside:
      en: A probe can be an HTTP request, a TCP connection, a gRPC call or a command. By default it acts after three failures in a row.
      zh-CN: 探针可以是 HTTP 请求、TCP 连接、gRPC 调用或执行命令，默认连续失败三次才采取行动。
    keywords: [httpGet, tcpSocket, exec, grpc, periodSeconds, health check]
    view: { name: cluster, without: [lanes] }
    cause: probe
    subject: [pods/default/readiness, pods/default/liveness, pods/default/startup]
    says:
      en: Three copies of the site, each with another kind of probe for its page.
      zh-CN: 网站有三个副本，各用一种探针检查自己的页面。
    goal:
      objects: { kind: pods, count: 3, where: { 'status.conditions[type=Ready].status': 'True' } }

  - name: { en: Readiness, zh-CN: 就绪探针 }
    text:
      en: 'A **readiness probe** suits a problem that passes, such as a busy minute. We delete the page in [the copy with that probe](pods/default/readiness). Watch its line to [the Service](services/default/site), and your visitors.'
      zh-CN: '**就绪探针**适合暂时性的故障，比如一时忙不过来。我们删掉[带就绪探针的副本](pods/default/readiness)里的页面。留意该副本与 [Service](services/default/site) 之间的连线，还有你的访客。'
    keywords: [readinessProbe, Readiness probe failed, 0/1 Running]
    poll:
      question:
        en: The readiness copy loses its page. What happens to it?
        zh-CN: 带就绪探针的副本丢了页面，它会怎样？
      options:
        - { en: It is restarted, zh-CN: 容器被重启 }
        - { en: It is replaced, zh-CN: 被新的 Pod 替换 }
        - { en: It gets no visits, zh-CN: 不再收到请求 }
      right: 2
      whyNot:
        - en: A readiness probe never restarts anything. It only decides whether the pod gets requests.
          zh-CN: 就绪探针从不重启容器，它只决定 Pod 能不能收到请求。
        - en: A pod is not replaced just because it is not Ready. It stays, and gets requests again once its probe passes.
          zh-CN: Pod 不会只因为未就绪就被替换。它会留在原处，探针通过后又能收到请求。
    label: { en: The page stays away, zh-CN: 页面一直缺失 }
    do:
      - &hidePage
        run: kubectl exec readiness -- rm index.html
    play: [probeFails, notReady]
    view: &cluster { name: cluster }
    subject: [pods/default/readiness]
    lines: |
      readinessProbe:
        httpGet: {path: /index.html, port: 80}
    says:
      en: The pod runs on, but the Service sends it no more visits.
      zh-CN: Pod 仍在运行，但不再就绪，Service 不再把请求发给它。
    goal:
      - objects: { kind: pod, name: readiness, where: { 'status.conditions[type=Ready].status': 'False', 'status.containerStatuses[0].restartCount': 0 } }
      - objects: { kind: endpoints, name: site, where: { 'subsets[0].notReadyAddresses[0].targetRef.name': readiness } }
    choices:
      - label: { en: The page comes back, zh-CN: 页面随后恢复 }
        do:
          - *hidePage
          - run: kubectl exec readiness -- sh -c 'echo "$WORDS" > index.html'
        play: [notReady, ready]
        subject: [pods/default/readiness]
        says:
          en: The probe passes again, and the pod rejoins the Service without a restart.
          zh-CN: 探针重新通过，Pod 没有重启就回到了 Service 中。
        goal:
          objects: { kind: pod, name: readiness, where: { 'status.conditions[type=Ready].status': 'True', 'status.containerStatuses[0].restartCount': 0 } }

  - name: { en: The liveness copy loses its page, zh-CN: 带存活探针的副本丢了页面 }
    text:
      en: Some faults, such as a deadlock, never clear by themselves. They are the job of a **liveness probe**. We delete the same page in [the copy with that probe](pods/default/liveness). Count [the failures](#lanes), and see what the kubelet does then.
      zh-CN: 死锁之类的故障不会自己消失。这类故障归**存活探针**管。我们把[带存活探针的副本](pods/default/liveness)里的页面也删掉。数一数[失败的次数](#lanes)，再看 kubelet 怎么做。
    keywords: [livenessProbe, Liveness probe failed]
    do:
      - run: kubectl exec liveness -- rm index.html
    play: [stream, container_fileRemoved]
    view: *cluster
    subject: [pods/default/liveness]
    lines: |
      livenessProbe:
        httpGet: {path: /index.html, port: 80}
    cause: { kind: restart, of: liveness }
    says:
      en: The kubelet restarts the container, and a fresh start brings the page back.
      zh-CN: kubelet 重启了容器，页面随之恢复。
    goal:
      - objects: { kind: pod, name: liveness, where: { 'status.conditions[type=Ready].status': 'True', 'status.containerStatuses[0].restartCount': 1 } }
      - output: { of: kubectl exec liveness -- ls, contains: index.html }

  - name: { en: Startup, zh-CN: 启动探针 }
    text:
      en: '[The third copy](pods/default/startup) has only a **startup probe**, which asks whether the program has finished starting. We delete its page too. Watch your visitors.'
      zh-CN: '[第三个副本](pods/default/startup)只有**启动探针**，它问的是程序启动完了没有。我们把它的页面也删掉，留意你的访客。'
    poll:
      question: { en: The startup copy loses its page. What happens to it?, zh-CN: 带启动探针的副本丢了页面，它会怎样？ }
      options:
        - { en: It is restarted, zh-CN: 容器被重启 }
        - { en: It serves errors, zh-CN: 向访客返回错误 }
        - { en: It gets no visits, zh-CN: 不再收到请求 }
      right: 1
      whyNot:
        - en: A startup probe restarts only a container that has never passed it. This one passed long ago.
          zh-CN: 启动探针只在从未通过时才重启容器，而这个探针早就通过了。
        - en: That takes a readiness probe. Without one, a running pod counts as Ready.
          zh-CN: 那得靠就绪探针。没有就绪探针，Pod 一运行就算就绪。
    do:
      - run: kubectl exec startup -- rm index.html
    view: { name: cluster, without: [addresses, lanes] }
    cause: none
    subject: [pods/default/startup, visitorWindow]
    says:
      en: A startup probe stops once it has passed. Nobody notices, except the visitors.
      zh-CN: 启动探针通过一次就不再执行。除了访客，谁也没发现故障。
    goal:
      - objects: { kind: pod, name: startup, where: { 'status.conditions[type=Ready].status': 'True', 'status.containerStatuses[0].restartCount': 0 } }
      - traffic: { service: site, failed: { min: 1 }, seconds: 10 }

  - name: { en: A new version starts slowly, zh-CN: 新版本启动很慢 }
    text:
      en: Why have a startup probe, then? To a liveness probe, a program that is still starting looks dead. We replace the three copies with [a version that starts slowly](pods/default/slow).
      zh-CN: 那还要启动探针做什么？因为在存活探针看来，还没启动完的程序和卡死的程序没有两样。我们把三个副本换成[一个启动很慢的版本](pods/default/slow)。
    keywords: [failureThreshold]
    knobs:
      - { name: needs, label: { en: 'The program needs, to start', zh-CN: 程序启动所需的时间 }, min: 5, max: 40, step: 5, unit: s, start: 30 }
      - { name: failures, label: { en: Liveness acts after this many failures, zh-CN: 存活探针连续失败几次才重启 }, min: 1, max: 15, start: 3 }
    do:
      - run: kubectl delete pods -l app=site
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
        says: { en: 'It was killed $SEEN(kills|time|times), and has never finished starting.', zh-CN: 程序被杀死了 $SEEN(kills) 次，一次也没能启动完。 }
      - seen: { kills: 0 }
        says: { en: 'It was ready after $SEEN(ready) s, without a restart.', zh-CN: 程序在 $SEEN(ready) 秒后就绪，没有被重启。 }
      - says: { en: 'It was killed $SEEN(kills|time|times), and then just made it.', zh-CN: 程序被杀死了 $SEEN(kills) 次，之后才勉强启动成功。 }

  - name: { en: Patient and quick, zh-CN: 既要等得起，又要发现得快 }
    deeper: true
    text:
      en: A patient liveness probe lets the program start, but is as slow to notice a real fault. [This server](pods/default/hangs) needs 30 seconds, and hangs at 50. A startup probe holds the other probes back until it has passed once, so they can afford to be quick.
      zh-CN: 存活探针放宽之后，程序能启动了，可是真出了故障，也要很久才能发现。[这个服务器](pods/default/hangs)启动要 30 秒，到第 50 秒会卡死。启动探针通过之前，其他探针都不执行，所以可以放心把存活探针设得灵敏些。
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
      zh-CN: 探测间隔很长时，服务器能启动，但卡死后要过很久才会被重启。
    goal:
      objects: { kind: pod, name: hangs, where: { 'status.containerStatuses[0].restartCount': { min: 1 } } }
    measures:
      ready: { first: ready }
      killed: { first: killed }
      late: { first: killed, after: hangs }
    results:
      - seen: { ready: null }
        says: { en: 'It was killed after $SEEN(killed) s, and has never finished starting.', zh-CN: 程序在第 $SEEN(killed) 秒就被杀死，一次也没能启动完。 }
      - says: { en: 'It started, and its hang was caught after $SEEN(late) s.', zh-CN: 程序启动成功了，卡死 $SEEN(late) 秒后被发现。 }
    turn:
      ask: { en: 'let it start, yet catch the hang within 10 s.', zh-CN: 既要让程序能启动，又要在 10 秒内发现卡死。 }
      seen: { killed: { min: 50 }, late: { max: 10 } }
      parts:
        killed: { en: 'it may start', zh-CN: '能启动' }
        late: { en: 'the hang is caught within 10 s', zh-CN: '卡死后 10 秒内被发现' }
      solution: { period: 2, startup: 'on' }

  - name: { en: One outage becomes many, zh-CN: 一处故障拖垮一片 }
    text:
      en: Your site now has a database, and in [all three copies](pods/default/site-*) both probes ask it. We stop [the database](pods/default/db-*) for a while. After each restart the kubelet waits twice as long, the **back-off**. Watch [when the copies return](#lanes).
      zh-CN: '现在网站有了数据库，[三个副本](pods/default/site-*)的两种探针都会检查数据库。我们把[数据库](pods/default/db-*)停掉一段时间。每重启一次，kubelet 的等待时间就翻一倍，这叫**退避**。留意[副本什么时候恢复](#lanes)。'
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
      - apply: with-database.yaml
      - run: kubectl scale deployment db --replicas=0
      - run: sleep $KNOB(outage.sleep)
      - run: kubectl scale deployment db --replicas=1
      - run: kubectl wait --for=condition=Ready pod -l app=site --timeout=300s
    since: 3
    play: [exit]
    cause: none
    view: *cluster
    lines: |
      livenessProbe:
        $KNOB(asks.check)
    subject: [pods/default/site-*]
    says:
      en: All three servers were restarted, and stayed down after the database had returned.
      zh-CN: 三个服务器全被重启，在数据库恢复之后仍迟迟不能工作。
    goal:
      objects: { kind: pods, selector: app=site, count: 3, where: { 'status.containerStatuses[0].restartCount': { min: 3 } } }
    measures:
      kills: { count: killed, of: site }
      back: { first: ready, of: db }
      late: { last: ready, after: ready }
    results:
      - seen: { kills: 0 }
        says: { en: 'No server was restarted, and all were ready $SEEN(late) s after the database.', zh-CN: 没有服务器被重启，数据库恢复 $SEEN(late) 秒后，服务器就全部就绪了。 }
      - says: { en: 'The servers were killed $SEEN(kills) times, and were all ready only $SEEN(late) s after the database.', zh-CN: 服务器共被杀死 $SEEN(kills) 次，数据库恢复 $SEEN(late) 秒后，服务器才全部就绪。 }
    turn:
      ask: { en: 'make the servers recover as soon as the database does, even after three minutes.', zh-CN: 即使数据库停了三分钟，也要让服务器紧随数据库恢复。 }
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
        zh-CN: 容器启动完成后，启动探针就不再执行。
lesson: three-probes
docs: /docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/
