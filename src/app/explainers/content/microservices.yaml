question:
  en: Why split an application, and why does that need Kubernetes?
  zh-CN: 为什么要拆分应用？这和 Kubernetes 有什么关系？
title:
  en: Microservices
  zh-CN: 微服务
wordings:
  en: [What are microservices?, What is the difference between a monolith and microservices?, What are the drawbacks of microservices?, What is DevOps?, Should I split my large application?, Why did applications move to the cloud?]
  zh-CN: [什么是微服务, 单体应用和微服务的区别, 微服务有什么缺点, 什么是 DevOps, 应用为什么要上云]
answer:
  en: One large program has to be copied whole and fails whole, while several small ones can grow, change and fail separately. The price is calls that can fail, and many more programs to place and keep running. Kubernetes takes over that placing and restarting.
  zh-CN: 一个大程序只能整个复制，出了故障也是整个停掉；拆成几个小程序，就能各自扩容、各自更新，故障也互不牵连。代价是程序之间的调用可能失败，要调度和维护的程序也多得多。调度和重启这些事，正是 Kubernetes 替你做的。

cluster: { nodes: 3 }
files:
  - name: shop.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: whole-shop
      spec:
        replicas: $KNOB(shops)
        strategy: {type: Recreate}
        selector:
          matchLabels: {app: whole-shop}
        template:
          metadata:
            labels: {app: whole-shop}
            annotations: {wheelhouse.dev/behavior: 'port=80'}
          spec:
            containers:
              - name: whole-shop
                image: student/shop:v1
                ports: [{containerPort: 80}]
                resources:
                  requests: {cpu: 3}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: whole-shop
      spec:
        selector: {app: whole-shop}
        ports: [{port: 80}]
  - name: search.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: search
      spec:
        replicas: $KNOB(searches)
        selector:
          matchLabels: {app: search}
        template:
          metadata:
            labels: {app: search}
            annotations: {wheelhouse.dev/behavior: 'port=80'}
          spec:
            containers:
              - name: search
                image: student/search:v1
                ports: [{containerPort: 80}]
                resources:
                  requests: {cpu: 1}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: search
      spec:
        selector: {app: search}
        ports: [{port: 80}]
  - name: checkout.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: checkout
      spec:
        replicas: 1
        selector:
          matchLabels: {app: checkout}
        template:
          metadata:
            labels: {app: checkout}
            annotations: {wheelhouse.dev/behavior: 'port=80'}
          spec:
            containers:
              - name: checkout
                image: student/checkout:v1
                ports: [{containerPort: 80}]
                resources:
                  requests: {cpu: 1}
                env:
                  - {name: SEARCH_URL, value: 'http://search'}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: checkout
      spec:
        selector: {app: checkout}
        ports: [{port: 80}]
  - name: reviews.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: reviews
      spec:
        replicas: 1
        selector:
          matchLabels: {app: reviews}
        template:
          metadata:
            labels: {app: reviews}
            annotations: {wheelhouse.dev/behavior: 'port=80'}
          spec:
            containers:
              - name: reviews
                image: student/reviews:v1
                ports: [{containerPort: 80}]
                resources:
                  requests: {cpu: 1}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: reviews
      spec:
        selector: {app: reviews}
        ports: [{port: 80}]

thumbnail: 3
stops:
  - name: { en: One large program, zh-CN: 一个大程序 }
    text:
      en: An online shop has three parts, for search, checkout and reviews, and each needs one processor, or CPU. Here they are all one program, a **monolith**. Before a sale only search gets busy, but the only way to get more of it is to copy [the whole shop](pods/default/whole-shop-*). Each running copy is called a **pod**, and the **scheduler** puts it on a machine, a **node**. Move the slider, and see how fast the nodes fill up.
      zh-CN: 一家网店有搜索、结账和评论三个部分，各需要一个处理器（CPU）。这里它们写在同一个程序里，这叫**单体应用**。大促之前只有搜索变忙了，可要给搜索加个副本，就只能把[整个网店](pods/default/whole-shop-*)复制一份。每个运行中的副本叫 **Pod**，由**调度器**安排到某台机器（**节点**）上。拖动滑块，看看节点多快就被占满。
    keywords: [monolith, 单体]
    knobs:
      - { name: shops, label: { en: Copies of search that we need, zh-CN: 搜索的副本数 }, min: 1, max: 4, start: 3 }
    do:
      - apply: shop.yaml
    play: [schedule]
    view: &sizes { name: cluster, layers: [requests], without: [lanes] }
    cause: none
    subject: [pods/default/whole-shop-*]
    says:
      en: Three copies of search mean three whole shops, and each takes most of a machine.
      zh-CN: 搜索要三个副本，就得运行三套网店，每套都要占用大半台机器。
    goal:
      objects: { kind: deployment, name: whole-shop, where: { status.readyReplicas: 3 } }
    measures:
      running: { output: 'kubectl get deployment whole-shop -o jsonpath={.status.readyReplicas}' }
      waiting: { output: 'kubectl get pods --field-selector=status.phase=Pending -o name' }
    results:
      - seen: { waiting: null }
        says: { en: 'Each copy takes 3 CPUs, although search needs only one. We run $SEEN(running).', zh-CN: 搜索只需要 1 个 CPU，每个副本却要占 3 个。现有 $SEEN(running) 个副本运行。 }
      - says: { en: 'Only $SEEN(running) copies fit. The next one needs another machine.', zh-CN: 只放得下 $SEEN(running) 个副本，再多就得添机器。 }

  - name: { en: One bug stops everything, zh-CN: 一处出错，全部停摆 }
    text:
      en: The people who write the reviews release version 2, with a bug that crashes the program after a few seconds. It is the same program that searches and takes payments. So [every copy](pods/default/whole-shop-*) goes down again and again. At the shop’s address, its **Service**, [visitors](#lanes) who only wanted to pay are turned away too.
      zh-CN: 负责评论的同事发布了第 2 版，里面有个错误，程序运行几秒就会崩溃。可搜索和结账也在这个程序里。于是[每个副本](pods/default/whole-shop-*)都反复崩溃。只想付款的[访客](#lanes)来到网店的地址（**Service**），同样被挡在了门外。
    do:
      - visitors: { service: whole-shop, rate: 5 }
      - apply: shop.yaml
        replace: [{ from: 'shop:v1', to: 'shop:v2' }, { from: 'port=80', to: 'port=80,exit=1@5s' }]
    since: 2
    play: [exit]
    view: &cluster { name: cluster }
    cause: none
    subject: [pods/default/whole-shop-*, visitorWindow]
    says:
      en: A bug in the reviews has stopped the whole shop.
      zh-CN: 评论部分的一个错误，让整个网店都停了。
    goal:
      - objects: { kind: pods, count: 3, where: { 'status.containerStatuses[0].restartCount': { min: 1 } } }
      - traffic: { service: whole-shop, failed: { min: 1 } }

  - name: { en: Three small programs, zh-CN: 三个小程序 }
    text:
      en: Now we run the same shop as three programs, called **microservices**. Each can be copied alone. Three copies of [search](pods/default/search-*), with one each of [checkout](pods/default/checkout-*) and [reviews](pods/default/reviews-*), take five CPUs, where the monolith took nine.
      zh-CN: 现在把同一家网店拆成三个程序，这叫**微服务**。每个程序都可以单独复制。[搜索](pods/default/search-*)三个副本，[结账](pods/default/checkout-*)和[评论](pods/default/reviews-*)各一个，一共只占 5 个 CPU，而单体应用要占 9 个。
    knobs:
      - { name: searches, label: { en: Copies of search that we need, zh-CN: 搜索的副本数 }, min: 1, max: 7, start: 3 }
    do:
      - visitors: { service: whole-shop, rate: 0 }
      - run: kubectl delete -f shop.yaml
      - run: kubectl apply -f checkout.yaml -f reviews.yaml -f search.yaml
    since: 3
    play: [schedule]
    view: *sizes
    cause: none
    subject: [pods/default/search-*]
    says:
      en: Only search is copied, so the same machines have room to spare.
      zh-CN: 只给搜索加副本，机器没变，却还有不少余量。
    goal:
      objects: { kind: pods, count: 5, where: { 'status.conditions[type=Ready].status': 'True' } }
    measures:
      running: { output: 'kubectl get deployment search -o jsonpath={.status.readyReplicas}' }
    results:
      - says: { en: 'The same machines run $SEEN(running|copy|copies) of search, at one CPU each.', zh-CN: 还是这些机器，却运行着 $SEEN(running) 个搜索副本，各占 1 个 CPU。 }

  - name: { en: The same bug again, zh-CN: 同样的错误再来一次 }
    text:
      en: Each program is also updated alone. The same faulty version 2 now replaces only [reviews](pods/default/reviews-*), and only that crashes. [Search](pods/default/search-*) and [checkout](pods/default/checkout-*) were not even restarted, and [the visitors](#lanes) go on paying.
      zh-CN: 每个程序也可以单独更新。这次发布同样有错的第 2 版，只替换了[评论](pods/default/reviews-*)，崩溃的也只有它。[搜索](pods/default/search-*)和[结账](pods/default/checkout-*)连重启都不用，[访客](#lanes)照常付款。
    poll:
      question: { en: The reviews get the same bug again. What stops?, zh-CN: 评论部分又出了同样的错误，哪些程序会停止？ }
      options:
        - { en: The whole shop, zh-CN: 整个网店 }
        - { en: Only the reviews, zh-CN: 只有评论 }
        - { en: Everything on that machine, zh-CN: 同一台机器上的所有程序 }
      right: 1
      whyNot:
        - en: Search and checkout are now separate programs, so they do not contain the faulty code.
          zh-CN: 搜索和结账现在是独立的程序，里面没有那段出错的代码。
        - en: Each program runs in its own pod, so its crash does not stop the others on that machine.
          zh-CN: 每个程序都在自己的 Pod 里运行，一个崩溃不会让同一台机器上的其他程序停下。
    do:
      - visitors: { service: checkout, rate: 5 }
      - apply: reviews.yaml
        replace: [{ from: 'reviews:v1', to: 'reviews:v2' }, { from: 'port=80', to: 'port=80,exit=1@5s' }]
    since: 2
    play: [exit]
    view: *cluster
    cause: none
    subject: [pods/default/reviews-*, visitorWindow]
    says:
      en: Only the reviews are down. Every visitor can still pay.
      zh-CN: 只有评论停了，每位访客都还能付款。
    goal:
      - objects: { kind: pods, selector: app=reviews, where: { 'status.containerStatuses[0].restartCount': { min: 1 } } }
      - traffic: { service: checkout, failed: { max: 0 } }

  - name: { en: Calls can fail, zh-CN: 调用可能失败 }
    text:
      en: Splitting has a price. Checkout needs the prices from search. In the monolith that call stayed inside one program, but now it crosses the network. We repair the reviews, and stop [search](deployments.apps/default/search). [Checkout](deployments.apps/default/checkout) is healthy, and yet its visitors get errors. So each program must be written to expect calls that fail.
      zh-CN: 拆分是有代价的。结账需要向搜索查询价格。在单体应用里，这只是程序内部的调用，现在却要经过网络。我们修好评论，再停掉[搜索](deployments.apps/default/search)。[结账](deployments.apps/default/checkout)本身没有问题，来结账的访客却遇到了错误。所以每个程序都得为调用失败做好准备。
    label: { en: Stop search, zh-CN: 停掉搜索 }
    do:
      - run: kubectl delete deployment reviews
      - apply: reviews.yaml
        replace: [{ from: 'reviews:v2', to: 'reviews:v1' }, { from: 'port=80,exit=1@5s', to: 'port=80' }]
      - run: kubectl scale deployment search --replicas=0
    since: 3
    view: { name: cluster, without: [lanes] }
    cause: none
    subject: [deployments.apps/default/search, visitorWindow]
    says:
      en: Checkout runs, but its call to search fails, and so do its visitors.
      zh-CN: 结账还在运行，但它调用搜索失败，访客的请求也跟着失败。
    goal:
      - objects: { kind: deployment, name: checkout, where: { status.readyReplicas: 1 } }
      - traffic: { service: checkout, failed: { min: 1 } }
    choices:
      - label: { en: Stop reviews, zh-CN: 停掉评论 }
        do:
          - run: kubectl delete deployment reviews
        subject: [deployments.apps/default/checkout, visitorWindow]
        says:
          en: Checkout does not call the reviews, so its visitors notice nothing.
          zh-CN: 结账不调用评论，所以来结账的访客毫无察觉。
        goal:
          traffic: { service: checkout, failed: { max: 0 } }

  - name: { en: Too many to look after, zh-CN: 多到管不过来 }
    text:
      en: A real shop may have hundreds of copies, too many to place and restart by hand. That is the work of Kubernetes. With search back, we power off [a machine](nodes//node-1), and it makes up for the lost copies with [new ones](newPods) on the others. Two more changes came with microservices. Companies moved from their own machines to the **cloud**, where machines are rented as needed. And rare, large releases gave way to **DevOps**, in which one team writes a program, releases it often and runs it.
      zh-CN: 真实的网店可能有几百个副本，靠人工调度和重启根本忙不过来，这正是 Kubernetes 的工作。搜索恢复后，我们给[一台机器](nodes//node-1)断电，Kubernetes 就在别处补上了[新副本](newPods)。伴随微服务的还有两个变化。企业从自购机器转向了按需租用的**云**。低频的大版本发布也让位于 **DevOps**：同一个团队负责开发、频繁发布和运维。
    keywords: [DevOps, cloud, 云计算]
    do:
      - visitors: { service: checkout, rate: 0 }
      - run: kubectl scale deployment search --replicas=3
      - fault: { type: nodeStop, node: node-1 }
    since: 3
    play: [nodeStop, evictAndReplace, launch]
    view: { name: cluster, without: [lanes] }
    cause: create
    subject: [newPods]
    says:
      en: Kubernetes replaced the copies of the lost machine, and nobody had to step in.
      zh-CN: 故障机器上的副本由 Kubernetes 补齐，不用任何人插手。
    goal:
      objects: { kind: pods, count: 5, where: { spec.nodeName: { not: node-1 }, 'status.conditions[type=Ready].status': 'True' } }

table:
  - ['', { en: Monolith, zh-CN: 单体应用 }, { en: Microservices, zh-CN: 微服务 }]
  - [{ en: One part is busy, zh-CN: 某部分很忙 }, { en: Copy everything, zh-CN: 整个复制 }, { en: Copy that part, zh-CN: 只复制那部分 }]
  - [{ en: One part crashes, zh-CN: 某部分崩溃 }, { en: Everything stops, zh-CN: 全部停止 }, { en: It and its callers fail, zh-CN: 它和调用它的部分失败 }]
  - [{ en: A call between parts, zh-CN: 各部分之间的调用 }, { en: Stays in the program, zh-CN: 在程序内部完成 }, { en: Crosses the network, zh-CN: 要经过网络 }]
  - [{ en: Programs to look after, zh-CN: 要维护的程序 }, { en: One, zh-CN: 一个 }, { en: Many, zh-CN: 很多 }]

quiz:
  stop: 5
  ask:
    en: A team splits its monolith into ten microservices. Which problem is new?
    zh-CN: 一个团队把单体应用拆成了十个微服务。哪个问题是新出现的？
  options:
    - text: { en: A busy part needs more copies than before, zh-CN: 繁忙的部分需要比以前更多的副本 }
      because: { en: 'It needs as many as before, and each is smaller.', zh-CN: 副本数和以前一样，而且每个副本更小了。 }
    - text: { en: Each release restarts every part, zh-CN: 每次发布都要重启所有部分 }
      because: { en: That was true of the monolith. Now each part is released alone., zh-CN: 那是单体应用的问题，现在各部分可以单独发布。 }
    - text: { en: A call between parts can fail, zh-CN: 各部分之间的调用可能失败 }
      right: true
      because: { en: 'It crosses the network, to a program that may be down.', zh-CN: 调用要经过网络，而对方可能已经停了。 }
lesson: three-tiers
docs: https://glossary.cncf.io/microservices-architecture/
