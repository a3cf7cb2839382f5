question:
  en: Rolling, Recreate, blue-green or canary?
  zh-CN: 滚动、重建、蓝绿和金丝雀发布该选哪种？
wordings:
  en: [Which release strategies are there?, How does a blue-green deployment work?, How do I run a canary release?, How do blue-green and canary differ?, How do I send some traffic to a new version?]
  zh-CN: [常见的发布策略有哪些, 蓝绿部署是怎么做的, 如何做金丝雀发布, 蓝绿发布和灰度发布的区别, 如何把一部分流量分给新版本]
answer:
  en: 'You can replace the old version bit by bit, stop it first, switch everybody at once, or try the new one on a few visitors. The first two are a Deployment’s strategies: RollingUpdate mixes the versions for a while, and Recreate leaves a gap. Blue-green and canary are built from two Deployments and a Service, whose selector moves all visitors or gives the new version a small share.'
  zh-CN: 可以逐步替换旧版本，可以先全部停掉，可以一次切走所有访客，也可以先让少数人试用。前两种是 Deployment 自带的策略：RollingUpdate 会让新旧版本并存一段时间，Recreate 则会中断服务。后两种要用两个 Deployment 加一个 Service 搭出来：蓝绿发布靠修改选择算符一次切走全部流量，金丝雀发布只把一小部分流量分给新版本。

files:
  - name: service.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: shop
      spec:
        clusterIP: 10.96.0.80
        selector: {app: shop}
        ports: [{port: 80, targetPort: 8080}]
  - name: shop.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 3
        strategy: {type: RollingUpdate}
        selector:
          matchLabels: {app: shop}
        template:
          metadata:
            labels: {app: shop}
            annotations: {wheelhouse.dev/behavior: ready-after=4s}
          spec:
            containers:
              - name: shop
                image: gcr.io/google-samples/hello-app:1.0
                readinessProbe:
                  tcpSocket: {port: 8080}
                  periodSeconds: 1
                lifecycle:
                  preStop:
                    sleep: {seconds: 1}
  - name: both.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: old
      spec:
        replicas: 3
        selector:
          matchLabels: {app: shop, track: old}
        template:
          metadata:
            labels: {app: shop, track: old}
          spec:
            containers:
              - name: shop
                image: gcr.io/google-samples/hello-app:1.0
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: new
      spec:
        replicas: 3
        selector:
          matchLabels: {app: shop, track: new}
        template:
          metadata:
            labels: {app: shop, track: new}
          spec:
            containers:
              - name: shop
                image: gcr.io/google-samples/hello-app:2.0
setup:
  - apply: service.yaml
  - apply: shop.yaml
  - visitors: { service: shop, rate: 10 }

thumbnail: 2
stops:
  - name: { en: Rolling, zh-CN: 滚动更新 }
    text:
      en: 'Your shop has a new version, and customers are in it right now. By default, [a Deployment](deployments.apps/default/shop) makes a **rolling update**, which replaces a few pods at a time. Watch ours go from 1.0 to 2.0: no request fails. But [for a while](#lanes) both versions answer, so they must be able to work with the same data.'
      zh-CN: 网店有了新版本，可此刻正有顾客在用。[Deployment](deployments.apps/default/shop) 默认采用**滚动更新**，每次替换少量 Pod。看，我们的网店从 1.0 升到 2.0，没有一个请求失败。不过[有一段时间](#lanes)两个版本都在响应，所以新旧版本必须能共用同一份数据。
    do:
      - run: kubectl set image deployment/shop shop=gcr.io/google-samples/hello-app:2.0
    play: [createReplicaSet, roundReplace, roundLast]
    view: &overTime { name: cluster, layers: [versions] }
    lines: 'strategy: {type: RollingUpdate}'
    subject: [deployments.apps/default/shop, visitorWindow]
    says:
      en: No request failed, but for a while both versions were answering.
      zh-CN: 没有请求失败，但有一段时间新旧版本同时在响应。
    goal:
      - &allNew
        objects: { kind: pods, count: 3, every: true, where: { 'spec.containers[0].image': 'gcr.io/google-samples/hello-app:2.0' } }
      - traffic: { service: shop, failed: { max: 0 }, seconds: 300 }

  - name: { en: Recreate, zh-CN: 重建 }
    text:
      en: Some versions must not run together, perhaps because the new one changes the format of the data. **Recreate** stops all old pods before it creates any new one. We go back to 1.0, and release again in that way. The versions never meet, but [every request fails](#lanes) until a new pod is ready. Ours needs four seconds to start.
      zh-CN: 有些版本不能同时运行，比如新版本改了数据的格式。**Recreate** 先停掉全部旧 Pod，然后才创建新 Pod。我们退回 1.0，用这种策略再发布一次。两个版本不会同时运行，但在新 Pod 就绪之前，[所有请求都会失败](#lanes)。这里的程序启动需要四秒。
    do:
      - run: kubectl rollout undo deployment/shop
      - apply: shop.yaml
        replace:
          - { from: 'type: RollingUpdate', to: 'type: Recreate' }
          - { from: 'hello-app:1.0', to: 'hello-app:2.0' }
    since: 2
    play: [replace, launch]
    view: *overTime
    lines: 'strategy: {type: Recreate}'
    subject: [deployments.apps/default/shop, visitorWindow]
    says:
      en: The versions never ran together, and in the gap between them the shop was down.
      zh-CN: 两个版本从未同时运行，但在交接的空档，网店无法访问。
    goal:
      - *allNew
      - traffic: { service: shop, failed: { min: 1 }, seconds: 300 }

  - name: { en: Blue-green, zh-CN: 蓝绿发布 }
    text:
      en: 'A **blue-green** release avoids both the mix and the gap, at the price of twice the pods. The colours are only nicknames for two full sets. We start again with two Deployments: [old](deployments.apps/default/old) runs 1.0, and [new](deployments.apps/default/new) runs 2.0. [The Service](services/default/shop) selects only the label `track=old`, so we can test the new set in peace. We send 24 requests, and count who answers.'
      zh-CN: '**蓝绿发布**既不混用版本，也不中断服务，代价是 Pod 的数量翻倍。“蓝”“绿”只是两整套 Pod 的代号。我们从头再来，这次用两个 Deployment：[old](deployments.apps/default/old) 运行 1.0，[new](deployments.apps/default/new) 运行 2.0。[Service](services/default/shop) 只选带 `track=old` 标签的 Pod，新的一套可以从容测试。我们发 24 个请求，数数各版本响应了多少个。'
    keywords: [blue-green, blue/green deployment, 蓝绿部署]
    do:
      - visitors: { service: shop, rate: 0 }
      - run: kubectl delete deployment shop
      - { apply: service.yaml, replace: [{ from: '{app: shop}', to: '{app: shop, track: old}' }] }
      - apply: both.yaml
      - &count
        run: ssh node-1 'for i in $(seq 24); do curl -s 10.96.0.80; done | grep Version | sort | uniq -c'
    since: 4
    play: [launch]
    view: &tracks { name: cluster, layers: [versions, labels], without: [lanes, addresses] }
    lines: 'selector: {app: shop, track: old}'
    subject: [services/default/shop]
    says:
      en: Both versions are ready, but every request goes to 1.0.
      zh-CN: 两个版本都已就绪，但请求全都发给了 1.0。
    goal:
      - &sixReady
        objects: { kind: pods, count: 6, where: { 'status.conditions[type=Ready].status': 'True' } }
      - ran: { command: curl, output: { contains: '24 Version: 1.0.0' } }

  - name: { en: Change the selector, zh-CN: 修改选择算符 }
    text:
      en: The release itself is one edit. We make [the Service](services/default/shop) select `track=new`, and within moments all new connections go to 2.0. Those that are already open stay where they are. No pod starts or stops, so the way back is just as quick, for as long as we keep [the old pods](pods/default/old-*). A fault, however, reaches every visitor at once.
      zh-CN: 真正发布时，只需改一处配置。我们让 [Service](services/default/shop) 改选 `track=new`，片刻之后新连接就全部转向 2.0，已经建立的连接则留在原处。其间没有 Pod 启动或停止，所以只要[旧 Pod](pods/default/old-*) 还留着，切回去也一样快。不过新版本一旦有问题，所有访客会同时受影响。
    poll:
      question:
        en: We make the Service select the new pods. What happens to the old ones?
        zh-CN: 让 Service 改选新的 Pod，旧 Pod 会怎样？
      options:
        - { en: They are deleted one by one, zh-CN: 被一个接一个地删除 }
        - { en: They are updated to 2.0, zh-CN: 被更新到 2.0 }
        - { en: They keep running, zh-CN: 继续运行 }
      right: 2
      whyNot:
        - en: A Service only chooses which pods get the requests. It never deletes a pod.
          zh-CN: Service 只决定把请求发给哪些 Pod，从不删除 Pod。
        - en: The old pods belong to their own Deployment, which we have not changed, so they stay at 1.0.
          zh-CN: 旧 Pod 所属的 Deployment 没有改动，所以这些 Pod 仍是 1.0。
    do:
      - { apply: service.yaml, replace: [{ from: 'track: old', to: 'track: new' }] }
      - *count
    play: [endpoints]
    view: *tracks
    lines: 'selector: {app: shop, track: new}'
    subject: [services/default/shop]
    says:
      en: Every request now goes to 2.0, and the old pods stand by.
      zh-CN: 现在请求全都发给 2.0，旧 Pod 留着备用。
    goal:
      - *sixReady
      - ran: { command: curl, output: { contains: '24 Version: 2.0.0' } }

  - name: { en: A canary, zh-CN: 金丝雀发布 }
    text:
      en: A **canary** tries the new version on a small share of the traffic. [The Service](services/default/shop) now selects both versions, so their shares follow their numbers of pods. To set the share directly, use the weights of a Gateway API route.
      zh-CN: '**金丝雀发布**（灰度发布）先把一小部分流量交给新版本，有问题也只影响这部分请求。现在 [Service](services/default/shop) 同时选中两个版本，流量的比例就取决于各自的 Pod 数。想让比例与 Pod 数无关，可以用 Gateway API 路由的权重。'
    keywords: [canary, traffic splitting, weight, 灰度发布, 流量切分]
    knobs:
      - { name: old, label: { en: Pods with 1.0, zh-CN: 1.0 的 Pod 数 }, min: 1, max: 6, start: 3 }
      - { name: new, label: { en: Pods with 2.0, zh-CN: 2.0 的 Pod 数 }, min: 0, max: 3, start: 1 }
    do:
      - run: kubectl scale deployment old --replicas=$KNOB(old)
      - run: kubectl scale deployment new --replicas=$KNOB(new)
      - { apply: service.yaml, replace: [{ from: ', track: new', to: '' }] }
      - *count
    since: 3
    play: [endpoints]
    view: *tracks
    lines: 'selector: {app: shop}'
    subject: [services/default/shop]
    says:
      en: One pod in four runs 2.0, so on average it gets a quarter of the requests.
      zh-CN: 四个 Pod 里有一个是 2.0，平均能分到四分之一的请求。
    goal:
      - objects: { kind: pods, count: 4 }
      - ran: { command: curl, output: { matches: '\d Version: 1.0.0\s+\d+ Version: 2.0.0' } }
    measures:
      answers: { printed: '(\d+) Version: 2' }
      oldPods: { output: 'kubectl get deployment old -o jsonpath={.spec.replicas}' }
      newPods: { output: 'kubectl get deployment new -o jsonpath={.spec.replicas}' }
    results:
      - seen: { answers: null }
        says: { en: 2.0 answered none of the 24 requests., zh-CN: 24 个请求里，没有一个由 2.0 响应。 }
      - says:
          en: 2.0 has $SEEN(newPods|pod|pods) against $SEEN(oldPods), and answered $SEEN(answers) of 24 requests. Each goes to a pod at random.
          zh-CN: 新旧 Pod 数为 $SEEN(newPods) 比 $SEEN(oldPods)，24 个请求里有 $SEEN(answers) 个由 2.0 响应。每个请求都随机分给一个 Pod。
    turn:
      ask: { en: 'give 2.0 one request in six, on average.', zh-CN: 让 2.0 平均分到六分之一的请求。 }
      seen: { oldPods: 5, newPods: 1 }
      parts:
        oldPods: { en: 'five shares for 1.0', zh-CN: '1.0 占五份' }
        newPods: { en: 'one for 2.0', zh-CN: '2.0 占一份' }
      solution: { old: 5 }

table:
  - [{ en: Strategy, zh-CN: 策略 }, { en: Visitors get, zh-CN: 访客遇到的 }, { en: Extra pods, zh-CN: 额外的 Pod }, { en: Way back, zh-CN: 如何回退 }]
  - [{ en: Rolling, zh-CN: 滚动 }, { en: Both for a while, zh-CN: 新旧短暂并存 }, { en: A few, zh-CN: 少量 }, { en: Another rollout, zh-CN: 再滚动一次 }]
  - [{ en: Recreate, zh-CN: 重建 }, { en: An outage, zh-CN: 服务中断 }, { en: None, zh-CN: 不需要 }, { en: Another outage, zh-CN: 再中断一次 }]
  - [{ en: Blue-green, zh-CN: 蓝绿 }, { en: 'Old, then new', zh-CN: 先旧后新 }, { en: A full set, zh-CN: 一整套 }, { en: The selector, zh-CN: 改回选择算符 }]
  - [{ en: Canary, zh-CN: 金丝雀 }, { en: A share of each, zh-CN: 按比例分配 }, { en: A few, zh-CN: 少量 }, { en: Scale it to 0, zh-CN: 把新版缩到 0 }]

quiz:
  stop: 5
  ask:
    en: A new version passes all your tests, but you fear that real traffic will show a fault. As few visitors as possible should meet it. Which release fits?
    zh-CN: 新版本通过了所有测试，但你担心真实流量会暴露问题，希望受影响的访客越少越好。该用哪种发布方式？
  options:
    - text: { en: Blue-green, zh-CN: 蓝绿发布 }
      because: { en: 'The way back is quick, but until then every visitor gets the new version.', zh-CN: 回退虽快，可在回退之前，所有访客用的都是新版本。 }
    - text: { en: A rolling update, zh-CN: 默认的滚动更新 }
      because: { en: 'It goes on to the end as long as the new pods are ready, whatever they answer.', zh-CN: 只要新 Pod 就绪，更新就会进行到底，不管响应的内容对不对。 }
    - text: { en: A canary, zh-CN: 金丝雀发布 }
      right: true
      because: { en: The new version keeps its small share until you decide., zh-CN: 在你做出决定之前，新版本始终只接收一小部分流量。 }
lesson: a-share-for-the-new
docs: /docs/concepts/workloads/management/#canary-deployments
