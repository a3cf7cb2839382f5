question:
  en: What happens when a pod is deleted?
  zh-CN: 删除一个 Pod 时会发生什么？
wordings:
  en: [How does graceful shutdown work?, What is a preStop hook for?, Why is my pod stuck in Terminating?, Why does deleting a pod take 30 seconds?, How do I force the deletion of a pod?]
  zh-CN: [Pod 的终止过程, Pod 如何优雅终止, preStop 有什么用, Pod 一直处于 Terminating 怎么办, 如何强制删除 Pod]
answer:
  en: Its program is asked to stop, gets some time to finish, and is killed if it takes too long. The pod is marked Terminating and leaves its Services’ ready endpoints, while the kubelet runs any preStop hook and then sends SIGTERM. After the grace period, 30 seconds by default, whatever still runs gets SIGKILL, and the pod’s object is removed once its containers have stopped.
  zh-CN: 先请程序自己停下，给它一些时间收尾，超时就强行结束。Pod 被标记为 Terminating，并从 Service 的就绪端点中摘除，与此同时，kubelet 执行 preStop 回调（如果有），然后发送 SIGTERM。宽限期默认 30 秒，期满仍未退出的进程会收到 SIGKILL，容器全部停止后，Pod 对象才真正删除。

cluster: { nodes: 2 }
files:
  - name: cache.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: cache-1
        labels: {app: cache}
        annotations: {wheelhouse.dev/behavior: ignore-term}
      spec:
        nodeName: node-1
        terminationGracePeriodSeconds: 30
        containers:
          - name: app
            image: nginx:1.27
            lifecycle:
              preStop:
                sleep: {seconds: 10}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: cache-2
        labels: {app: cache}
      spec:
        nodeName: node-2
        tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists}]
        containers:
          - name: app
            image: nginx:1.27
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: cache
      spec:
        selector: {app: cache}
        ports: [{port: 80}]
  - name: web.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
              - name: app
                image: nginx:1.27
                readinessProbe:
                  tcpSocket: {port: 80}
                  periodSeconds: 1
                lifecycle:
                  preStop:
                    sleep: {seconds: $KNOB(pause)}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector: {app: web}
        ports: [{port: 80}]
  - name: worker.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: worker
      spec:
        nodeName: node-1
        terminationGracePeriodSeconds: $KNOB(grace)
        containers:
          - name: app
            image: busybox:1.36
            command: [sh, -c, 'trap "sleep $KNOB(needs); exit 0" TERM; sleep infinity & wait']
            lifecycle:
              preStop:
                sleep: {seconds: 10}
setup:
  - run: ssh node-1 crictl pull nginx:1.27
  - run: ssh node-2 crictl pull nginx:1.27
  - apply: cache.yaml
  # An idle node updates its rules within milliseconds, and no request would be late.
  - fault: { type: link, a: kube-proxy/node-1, b: kube-apiserver, extraUs: 7500000 }
  - fault: { type: link, a: kube-proxy/node-2, b: kube-apiserver, extraUs: 7500000 }
  - visitors: { service: cache, rate: 10 }

thumbnail: 4
stops:
  - name: { en: 'Marked, and out of the Service', zh-CN: 先做标记，摘除流量 }
    text:
      en: A shop that closes stops letting people in, but serves those who are inside. A server should end in the same way. Watch as we delete [cache-1](pods/default/cache-1). It keeps running, and is only marked as **Terminating**. [The Service](services/default/cache) drops it from its ready endpoints, so it gets no new connections. Existing ones stay open.
      zh-CN: 餐馆打烊时不再放人进来，但会招待完店里的顾客。服务器也应该这样结束。看，我们删除 [cache-1](pods/default/cache-1)：它仍在运行，只是被标记为 **Terminating**。[Service](services/default/cache) 把它从就绪端点中摘除，新连接不会再来，已有的连接不受影响。
    keywords: [graceful termination, 优雅终止, 优雅退出, 优雅关闭]
    do:
      - run: kubectl delete pod cache-1
    until: endpointRemoved
    play: [storeTerminate, endpointRemoved]
    view: { name: cluster, without: [lanes] }
    subject: [pods/default/cache-1]
    says:
      en: cache-1 is Terminating and still runs, but it is no longer a ready endpoint.
      zh-CN: cache-1 处于 Terminating，仍在运行，但已不是就绪端点。
    goal:
      - &terminating
        objects: { kind: pod, name: cache-1, where: { metadata.deletionGracePeriodSeconds: 30, status.phase: Running } }
      - objects: { kind: endpointslices, where: { 'endpoints[*].conditions.terminating': true } }

  - name: { en: The preStop hook, zh-CN: preStop 回调 }
    text:
      en: The change of endpoints takes a moment to reach every node, which we have slowed down here. The kubelet, which stops the pod, does not wait. A late request could find the server gone. So [this pod’s container](pods/default/cache-1) has a **preStop hook**, an action that the kubelet runs first. Ours just sleeps for ten seconds, while the server goes on answering.
      zh-CN: 端点的变化要过一会儿（这里我们特意放慢了）才能传到所有节点，而负责停止 Pod 的 kubelet 并不会等，晚到的请求就可能扑空。所以[这个 Pod 的容器](pods/default/cache-1)配置了 **preStop 回调**（钩子），kubelet 会先执行它。这里的回调只是休眠十秒，服务器在此期间照常响应。
    keywords: [preStop, lifecycle hook, 生命周期钩子]
    until: wait_termination
    play: [wait_termination]
    view: { name: cluster, without: [lanes] }
    subject: [pods/default/cache-1, visitorWindow]
    lines: |
      lifecycle:
        preStop:
          sleep: {seconds: 10}
    says:
      en: The preStop hook keeps the server running while the nodes stop sending to it.
      zh-CN: preStop 回调让服务器继续运行，等各节点不再向它转发请求。
    goal:
      - *terminating
      - traffic: { service: cache, failed: { max: 0 } }

  - name: { en: SIGTERM, zh-CN: 发送 SIGTERM }
    text:
      en: After the hook, the container’s main process gets **SIGTERM**, the default signal that asks it to finish its work and exit. It has until the end of the **grace period**, 30 seconds by default. That time began before the hook, so [the countdown](pods/default/cache-1) has only 20 seconds left.
      zh-CN: 回调结束后，容器的主进程收到默认的停止信号 **SIGTERM**，意思是请它做完手头的工作后退出。留给它的时间叫**宽限期**，默认 30 秒。宽限期在回调之前就开始计时了，所以[倒计时](pods/default/cache-1)只剩 20 秒。
    keywords: [SIGTERM, terminationGracePeriodSeconds]
    until: stop
    play: [stop]
    view: &cluster { name: cluster }
    subject: [pods/default/cache-1]
    lines: 'terminationGracePeriodSeconds: 30'
    says:
      en: SIGTERM asks the program to exit. After the hook, 20 seconds are left.
      zh-CN: SIGTERM 请程序退出。回调结束后，只剩 20 秒。
    goal: *terminating

  - name: { en: 'Exit, or be killed', zh-CN: 自己退出，或被杀死 }
    text:
      en: The grace period is a deadline, and not a fixed wait. A program that misses it gets **SIGKILL**, which ends it with no chance to save anything. We have set `cache-1` to ignore SIGTERM, as a shell script around a server often does, while `cache-2` obeys it. See [how long each takes](#lanes).
      zh-CN: 宽限期只是时间上限，不一定要等满。到期还没退出的程序会收到 **SIGKILL**，当场结束，来不及保存任何东西。我们特意让 `cache-1` 忽略 SIGTERM，用 shell 脚本启动的服务常有这个毛病；`cache-2` 则会正常处理。比较一下[两者退出各用了多久](#lanes)。
    keywords: [SIGKILL]
    label: { en: SIGTERM is ignored, zh-CN: 忽略 SIGTERM }
    play: [wait_termination, teardown, gone]
    view: *cluster
    subject: [removedPod:cache-1]
    says:
      en: cache-1 ran until the deadline, and was killed.
      zh-CN: cache-1 运行到宽限期满，然后被杀死。
    goal:
      objects: { kind: pod, name: cache-1, count: 0 }
    choices:
      - label: { en: SIGTERM is obeyed, zh-CN: 处理 SIGTERM }
        do:
          - run: sleep 25
          - run: kubectl delete pod cache-2
        since: 2
        until: teardown
        play: [stop, teardown]
        subject: [pods/default/cache-2]
        says:
          en: We delete cache-2 too. It exits at once, and needs no SIGKILL.
          zh-CN: cache-2 被删除后立即退出，用不着 SIGKILL。
        goal:
          objects: { kind: pod, name: cache-2, where: { 'status.containerStatuses[0].state.terminated.exitCode': 0 } }

  - name: { en: The record goes last, zh-CN: 最后才删除记录 }
    text:
      en: Only the kubelet on a pod’s node knows that its containers have stopped, so the pod’s record stays until that kubelet confirms it. This is why a pod on a dead node is [stuck in Terminating](#chapter-output). `--force` removes the record without confirmation, which is risky if the program might still be running. The other common cause is a **finalizer**, an entry in `metadata.finalizers` that a controller removes once it has cleaned up. While one is left, the record stays, even with `--force`.
      zh-CN: 容器停了没有，只有所在节点上的 kubelet 知道。所以在 kubelet 确认之前，Pod 的记录会一直保留，故障节点上的 Pod [卡在 Terminating](#chapter-output) 就是这个原因。`--force` 不等确认就删除记录，万一程序其实还在运行，就有风险。另一个常见原因是 **Finalizer**：它写在 `metadata.finalizers` 里，由控制器做完清理后移除。只要还剩一个 Finalizer，记录就删不掉，加 `--force` 也不行。
    keywords: [stuck Terminating, finalizer, --force, 强制删除]
    poll:
      question:
        en: node-2 loses power, and we delete cache-2. What happens to that pod?
        zh-CN: node-2 断电后，我们删除 cache-2。这个 Pod 会怎样？
      options:
        - { en: It stays Terminating, zh-CN: 一直是 Terminating }
        - { en: It disappears at once, zh-CN: 立即消失 }
        - { en: It disappears after 30 seconds, zh-CN: 等 30 秒的宽限期结束后，自动消失 }
      right: 0
      whyNot:
        - en: Kubernetes cannot tell whether the program has really stopped, so it keeps the pod’s record.
          zh-CN: Kubernetes 无法确定程序是不是真的停了，所以会保留 Pod 的记录。
        - en: The end of the grace period does not remove the record. The kubelet must do that, and its node has no power.
          zh-CN: 宽限期结束并不会删除记录，还得由 kubelet 来确认，可节点已经断电了。
    label: { en: Node off, zh-CN: 节点断电 }
    do:
      - &noVisitors
        visitors: { service: cache, rate: 0 }
      - &powerOff
        fault: { type: nodeStop, node: node-2 }
      - run: kubectl delete pod cache-2 --wait=false
      - run: sleep 60
      - run: kubectl get pods
    since: 2
    cause: { kind: delete, of: cache-2 }
    play: [nodeStop, storeTerminate]
    view: *cluster
    output: true
    subject: [pods/default/cache-2]
    says:
      en: On node-2 nobody can confirm the end, so cache-2 stays Terminating.
      zh-CN: node-2 无法确认程序已经结束，所以 cache-2 一直是 Terminating。
    goal:
      - objects: { kind: pod, name: cache-1, count: 0 }
      - &stuck
        objects: { kind: pod, name: cache-2, where: { metadata.deletionTimestamp: { exists: true } } }
    choices:
      - label: { en: 'Off, and forced', zh-CN: 断电后强制删除 }
        do:
          - *noVisitors
          - *powerOff
          - run: kubectl delete pod cache-2 --force
        since: 3
        subject: [output]
        says:
          en: cache-2’s record is gone, although the cluster cannot know whether the program has stopped.
          zh-CN: cache-2 的记录删掉了，但集群并不知道程序究竟停了没有。
        goal:
          objects: { kind: pods, count: 0 }
      - label: { en: A finalizer, zh-CN: 带有 Finalizer }
        do:
          - *noVisitors
          - run: kubectl patch pod cache-2 -p '{"metadata":{"finalizers":["example.com/backup"]}}'
          - run: kubectl delete pod cache-2 --wait=false
          - run: kubectl get pods -o custom-columns=NAME:.metadata.name,FINALIZERS:.metadata.finalizers
        since: 3
        view: { name: cluster, without: [lanes, labels] }
        subject: [pods/default/cache-2]
        says:
          en: The node is on and the container has stopped, but the finalizer keeps the record.
          zh-CN: 节点正常，容器也停了，可是 Finalizer 还在，记录就删不掉。
        goal: *stuck

  - name: { en: Late requests, zh-CN: 晚到的请求 }
    text:
      en: Is the hook worth it? Every update deletes pods. We replace the pod of [a web server](deployments.apps/default/web) that exits as soon as it is asked to, while [visitors](#lanes) keep coming.
      zh-CN: 回调真的有必要吗？每次更新都要删除 Pod。趁[访客](#lanes)不断到来，我们替换[一个 Web 服务器](deployments.apps/default/web)的 Pod。这个服务器一收到信号就会退出。
    knobs:
      - { name: pause, label: { en: The preStop hook sleeps, zh-CN: preStop 回调休眠 }, min: 0, max: 6, step: 2, unit: s, start: 0 }
    do:
      - fault: { type: linkRestore, a: kube-proxy/node-1, b: kube-apiserver }
      - fault: { type: linkRestore, a: kube-proxy/node-2, b: kube-apiserver }
      - fault: { type: nodeStart, node: node-2 }
      - run: kubectl delete service cache
      - apply: web.yaml
      - visitors: { service: web, rate: 20 }
      - run: kubectl rollout restart deployment web
    since: 7
    play: [createReplicaSet, roundReplace, roundLast]
    cause: signal
    view: *cluster
    lines: |
      preStop:
        sleep: {seconds: $KNOB(pause)}
    subject: [deployments.apps/default/web, visitorWindow]
    says:
      en: Without a pause, some requests reach the pod after its server has stopped.
      zh-CN: 如果不等待，有些请求到达时，服务器已经停了。
    goal:
      - objects: { kind: pods, count: 1 }
      - traffic: { service: web, failed: { min: 1 }, seconds: 300 }
    measures:
      failed: { failedVisits: true }
    results:
      - seen: { failed: 0 }
        says: { en: The nodes stopped sending before the server stopped. No request failed., zh-CN: 各节点先停止转发，服务器才停下，没有请求失败。 }
      - says: { en: '$SEEN(failed|request|requests) reached the stopped server, and failed.', zh-CN: 有 $SEEN(failed) 个请求发给了已经停止的服务器，因而失败。 }

  - name: { en: Time to finish, zh-CN: 留够收尾的时间 }
    text:
      en: The hook and the program share [one grace period](#lanes). We delete a worker with a hook of ten seconds, which must then save its work.
      zh-CN: 回调和程序共用[同一段宽限期](#lanes)。我们删除一个 worker，它的回调耗时十秒，之后程序还得保存数据。
    knobs:
      - { name: needs, label: { en: 'After SIGTERM, the program needs', zh-CN: 收到 SIGTERM 后程序还需要 }, min: 22, max: 42, step: 10, unit: s, start: 22 }
      - { name: grace, label: { en: Grace period, zh-CN: 宽限期 }, min: 15, max: 60, step: 5, unit: s, start: 30 }
    do:
      - visitors: { service: web, rate: 0 }
      - run: kubectl delete service/web deployment/web
      - apply: worker.yaml
      - run: kubectl delete pod worker
    since: 4
    play: [storeTerminate, stop, wait_termination]
    view: *cluster
    lines: 'terminationGracePeriodSeconds: $KNOB(grace)'
    subject: [removedPod:worker]
    says:
      en: The hook and the program need more than 30 seconds together, so SIGKILL comes first.
      zh-CN: 回调和程序加起来超过 30 秒，所以 SIGKILL 先到了。
    goal:
      objects: { kind: pods, count: 0 }
    measures:
      killed: { first: graceOver }
    results:
      - seen: { killed: null }
        says: { en: 'The program finished in time, and the rest of the grace period was not used.', zh-CN: 程序按时完成收尾，剩下的宽限期不必等满。 }
      - says: { en: 'It was killed after $SEEN(killed) s, before it had saved its work.', zh-CN: 程序在第 $SEEN(killed) 秒被杀死，数据还没保存完。 }
    turn:
      ask: { en: let the worker finish without SIGKILL., zh-CN: 让 worker 做完收尾，不被 SIGKILL 杀死。 }
      seen: { killed: null }
      parts:
        killed: { en: 'finishes without SIGKILL', zh-CN: '不被 SIGKILL 杀死' }
      solution: { grace: 35 }

quiz:
  stop: 7
  ask:
    en: A pod has the default grace period, and a preStop hook of 20 seconds. After SIGTERM, its program needs 15 seconds to save its data. What happens?
    zh-CN: 一个 Pod 使用默认的宽限期，preStop 回调耗时 20 秒，程序收到 SIGTERM 后需要 15 秒保存数据。结果会怎样？
  options:
    - text: { en: It exits cleanly after 35 seconds, zh-CN: 35 秒后正常退出 }
      because:
        en: The grace period does not start again after the hook.
        zh-CN: 回调结束后，宽限期不会重新计时。
    - text: { en: It is killed while saving, zh-CN: 保存途中被杀死 }
      right: true
      because:
        en: The hook leaves only 10 of the 30 seconds.
        zh-CN: 30 秒的宽限期在回调之后只剩 10 秒。
    - text: { en: It exits cleanly after 20 seconds, zh-CN: 20 秒后正常退出 }
      because:
        en: SIGTERM comes after the hook, so the two times add up.
        zh-CN: SIGTERM 在回调之后才发送，两段时间要相加。
lesson: no-request-lost
docs: /docs/concepts/workloads/pods/pod-lifecycle/#pod-termination
