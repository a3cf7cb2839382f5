id: detective
revision: 4
title:
  en: Three mistakes in the bakery
  zh-CN: 面包店里的三个错误
about:
  en: A manifest that looks right but does not work. Find out why, one clue at a time.
  zh-CN: 看着没错却跑不起来的清单。顺着线索，一处一处找出原因。
cluster:
  nodes: 3
view: apps

files:
  - name: bakery.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: bakery
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: bakery
        template:
          metadata:
            labels:
              app: bakery
          spec:
            containers:
              - name: nginx
                image: ngnix:1.27
                #livenessProbe:
                #  httpGet: {path: /, port: 8080}
                #  periodSeconds: 5
  - name: service.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: bakery
      spec:
        selector:
          app: bakrey
        ports:
          - port: 80

setup:
  - run: kubectl run customer --image=busybox:1.36 -- sleep infinity
  - apply: bakery.yaml

tasks:
  - ask:
      en: '`bakery.yaml` was accepted without complaint, and yet no pod of the bakery starts. Find the mistake and apply the file again.'
      zh-CN: '`bakery.yaml` 提交时没有报错，面包店的 Pod 却一个也起不来。找出错误，改好后再应用。'
    hints:
      - when:
          - objects: { kind: deployment, name: bakery, where: { 'spec.template.spec.containers[0].image': { not: 'ngnix:1.27' } } }
          - &misspelt
            objects: { kind: deployment, name: bakery, where: { 'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]': { contains: ngnix } } }
        text:
          en: You changed the Deployment, but the file that was last applied still has the mistake. Correct `bakery.yaml`, and apply it.
          zh-CN: 你改了 Deployment，但上次应用的文件里仍有错误。请改好 `bakery.yaml` 再应用。
      - text:
          en: 'List the pods and read their status. Then describe one: its events are at the end.'
          zh-CN: 先列出 Pod，看看状态，再用 `describe` 查看其中一个，事件在输出的末尾。
      - text:
          en: '`$ kubectl describe pods -l app=bakery` names the image that cannot be pulled. Read it letter by letter.'
          zh-CN: '`$ kubectl describe pods -l app=bakery` 会指出哪个镜像拉不下来。请逐个字母核对镜像名。'
    wanted:
      en: Exactly two pods of `bakery`, both ready, and the corrected file applied.
      zh-CN: '`bakery` 正好有两个 Pod，都已就绪，而且改好的文件已经应用。'
    goal:
      - objects: { kind: pods, selector: app=bakery, where: { 'status.conditions[type=Ready].status': 'True' }, count: 2, every: true }
      - not: *misspelt
    solution:
      apply: bakery.yaml
      replace: [{ from: ngnix, to: nginx }]
    learned:
      en: 'ErrImagePull: there is no image `ngnix`. The API server cannot know that; only the kubelet that pulls it finds out.'
      zh-CN: ErrImagePull：没有叫 `ngnix` 的镜像。API 服务器无从得知，只有拉取镜像的 kubelet 才会发现。

  - ask:
      en: 'Try the colleague’s probe as it is: remove the `#` before its three lines in `bakery.yaml`, apply the file, and watch the pods.'
      zh-CN: 先照原样试用同事写的探针：在 `bakery.yaml` 里去掉那三行前面的 `#`，应用文件，观察 Pod。
    predict:
      - ask:
          en: Both servers are healthy. You are about to add a colleague’s liveness probe, which has a mistake and always fails. What will happen?
          zh-CN: 两个服务器都很健康。接下来你要加上同事写的存活探针，但探针配置有误，每次检查都会失败。结果会怎样？
        options:
          - text:
              en: The new pods run on, but are never ready
              zh-CN: 新 Pod 一直运行，但始终不就绪
            because:
              en: That is what a failing readiness probe does. A liveness probe decides whether the container may go on running.
              zh-CN: 那是就绪探针失败的结果。存活探针决定的是容器能不能继续运行。
          - text:
              en: The containers restart again and again
              zh-CN: 容器一次又一次地重启
            right: true
            because:
              en: The kubelet cannot tell a wrong probe from a server that hangs.
              zh-CN: kubelet 分不清是探针写错了，还是服务器真的卡死了。
          - text:
              en: The Deployment goes back to the old pods
              zh-CN: Deployment 回滚到旧的 Pod
            because:
              en: A Deployment never rolls back by itself. Here the new pods even counted as ready, so the old ones are gone.
              zh-CN: Deployment 从不自动回滚。何况新 Pod 一启动就算就绪，旧 Pod 已经被删掉了。
        experiment:
          actions:
            - &probe
              apply: bakery.yaml
              replace:
                - { from: '#livenessProbe', to: livenessProbe }
                - { from: '#  httpGet', to: '  httpGet' }
                - { from: '#  periodSeconds', to: '  periodSeconds' }
            - run: sleep 60
          goal:
            objects: { kind: pods, selector: app=bakery, where: { 'status.containerStatuses[0].restartCount': { min: 2 } }, count: 2, every: true }
    hints:
      - when: { objects: { kind: deployment, name: bakery, where: { 'spec.template.spec.containers[0].livenessProbe.httpGet.port': 80 } } }
        text:
          en: You have already corrected the probe. Put its port back to 8080 for now, to see what the mistake does.
          zh-CN: 你已经把探针改对了。先把端口改回 8080，看看这个错误会造成什么后果。
      - text:
          en: '`livenessProbe` must line up with `image`. Change none of its values yet.'
          zh-CN: '`livenessProbe` 要和 `image` 对齐。里面的值先不要改。'
    wanted:
      en: The `livenessProbe` applied as the colleague wrote it, until it has an effect on a pod.
      zh-CN: 原样应用同事写的 `livenessProbe`，等到它对 Pod 起作用。
    goal:
      objects: { kind: pods, selector: app=bakery, where: { 'status.containerStatuses[0].restartCount': { min: 1 } } }
    solution: *probe
    learned:
      en: After three failures in a row, the kubelet stops the container and starts another. A wrong probe is worse than no probe.
      zh-CN: 连续失败三次，kubelet 就终止容器，再启动一个新的。错误的探针比没有探针更糟。

  - ask:
      en: Find out why the probe fails on a healthy server, and correct it.
      zh-CN: 查明探针为什么在健康的服务器上也会失败，并加以改正。
    hints:
      - when: { objects: { kind: deployment, name: bakery, where: { 'spec.template.spec.containers[0].livenessProbe': { exists: false } } } }
        text:
          en: The probe is gone, so nothing would notice a server that hangs. Put it back, and correct it.
          zh-CN: 探针被去掉了，服务器卡死时就没人发现。请把探针加回来，再改正。
      - text:
          en: 'Each failure is an event: `$ kubectl get events --field-selector reason=Unhealthy`'
          zh-CN: 每次失败都会留下事件：`$ kubectl get events --field-selector reason=Unhealthy`
      - text:
          en: The connection is refused. nginx listens on port 80, so the probe must use that port.
          zh-CN: 连接被拒绝了。nginx 监听的是 80 端口，探针也要用这个端口。
    wanted:
      en: Two ready pods of `bakery`, with a liveness probe that succeeds.
      zh-CN: '`bakery` 有两个就绪的 Pod，且存活探针能通过。'
    goal:
      objects:
        kind: pods
        selector: app=bakery
        where: { 'spec.containers[0].livenessProbe': { matches: '"port":80\b' }, 'status.conditions[type=Ready].status': 'True' }
        count: 2
        every: true
    solution:
      apply: bakery.yaml
      replace: [{ from: 'port: 8080', to: 'port: 80' }]
    nearMisses:
      - actions:
          - apply: bakery.yaml
            replace: [{ from: 'port: 8080', to: 'port: 80' }, { from: 'path: /', to: 'path: /health' }]
    learned:
      en: Nothing listened on port 8080. When a container restarts and its log shows no error, read the pod’s events.
      zh-CN: 8080 端口上没有程序监听。容器不断重启，日志里却没有错误，这时就该看 Pod 的事件。

  - ask:
      en: 'Open the shop: apply `service.yaml`. It holds the third mistake. Find and correct it, so that the pod `customer` can reach `http://bakery`. All of them are in one **namespace**, a named group of objects.'
      zh-CN: 开门营业：应用 `service.yaml`。第三个错误就在里面。请找出并改正，让 Pod `customer` 能访问 `http://bakery`。这些对象同属一个**命名空间**，即一个有名字的对象分组。
    hints:
      - text:
          en: Does the Service have endpoints? `$ kubectl describe service bakery`
          zh-CN: 这个 Service 有端点吗？`$ kubectl describe service bakery`
      - when: { objects: { kind: service, name: bakery, where: { spec.selector.app: { not: bakery } } } }
        text:
          en: 'Compare its `selector` with the labels of the pods: `$ kubectl get pods --show-labels`'
          zh-CN: 把 Service 的 `selector` 和 Pod 的标签对比一下：`$ kubectl get pods --show-labels`
    wanted:
      en: A request from `customer` to `http://bakery` that can reach a server.
      zh-CN: 从 `customer` 访问 `http://bakery` 的请求能到达服务器。
    steps:
      - text:
          en: Apply `service.yaml`
          zh-CN: 应用 `service.yaml`
        goal:
          objects: { kind: service, name: bakery }
      - text:
          en: Correct it, so that `customer` gets through
          zh-CN: 改正后让 `customer` 能访问
        entries: [1]
    goal:
      connects: { from: run=customer, to: bakery, port: 80 }
    solution:
      - apply: service.yaml
      - apply: service.yaml
        replace: [{ from: bakrey, to: bakery }]
    learned:
      en: 'A selector that matches nothing is not an error: the pods might be created later. When a Service does not respond, first check that it has endpoints.'
      zh-CN: 选择算符没有选中任何 Pod 并不算错误，因为 Pod 可能稍后才创建。所以 Service 没有响应时，先看它有没有端点。

debrief:
  en: The API server checks a manifest’s form, not whether it will work. Read a pod’s status, then its events, and then the endpoints of its Service.
  zh-CN: API 服务器只检查清单的格式，不管应用能不能跑起来。排查时先看 Pod 的状态，再看事件，最后看 Service 的端点。
ability:
  en: Find out why an application does not work, from its status, events and endpoints.
  zh-CN: 根据状态、事件和端点，查出应用为什么不能用。
docs: /docs/tasks/debug/debug-application/debug-pods/
