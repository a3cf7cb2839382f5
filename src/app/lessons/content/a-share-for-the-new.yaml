id: a-share-for-the-new
revision: 3
title:
  en: A canary release
  zh-CN: 金丝雀发布
about:
  en: 'The Gateway API: an entry point, the routes behind it, and a new version that gets only some of the traffic.'
  zh-CN: Gateway API：一个入口、入口后的路由，以及只接收部分流量的新版本。
cluster:
  nodes: 3
view: {name: network, section: overview}

files:
  - name: gateway.yaml
    text: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: GatewayClass
      metadata:
        name: nginx
      spec:
        controllerName: gateway.nginx.org/nginx-gateway-controller
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata:
        name: web
      spec:
        gatewayClassName: nginx
        listeners:
          - name: http
            port: 80
            protocol: HTTP
  - name: route.yaml
    text: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: shop
      spec:
        parentRefs:
          - name: TODO
        rules:
          - backendRefs:
              - name: shop-v1
                port: 80
                weight: 1
              - name: shop-v2
                port: 80
                weight: 0
  - name: shop.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: shop-v1
      spec:
        selector:
          app: shop-v1
        ports:
          - port: 80
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop-v1
      spec:
        selector:
          matchLabels:
            app: shop-v1
        template:
          metadata:
            labels:
              app: shop-v1
          spec:
            containers:
              - name: hello
                image: nginx:1.27
                volumeMounts:
                  - {name: page, mountPath: /usr/share/nginx/html}
            volumes:
              - name: page
                configMap: {name: shop-v1}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: shop-v1
      data:
        index.html: |
          <body style="background: #ffe08a; font: bold 18vmin sans-serif; text-align: center">
          Hello!<br>Version 1.0.0
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: shop-v2
      spec:
        selector:
          app: shop-v2
        ports:
          - port: 80
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop-v2
      spec:
        selector:
          matchLabels:
            app: shop-v2
        template:
          metadata:
            labels:
              app: shop-v2
          spec:
            containers:
              - name: hello
                image: nginx:1.27
                volumeMounts:
                  - {name: page, mountPath: /usr/share/nginx/html}
            volumes:
              - name: page
                configMap: {name: shop-v2}
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: shop-v2
      data:
        index.html: |
          <body style="background: #173f8a; color: white; font: bold 18vmin sans-serif; text-align: center">
          Hello!<br>Version 2.0.0
  - include: nginx-gateway.yaml

setup:
  - apply: nginx-gateway.yaml
  - apply: shop.yaml

tasks:
  - ask:
      en: 'Two versions of a shop are running and a Gateway API controller is installed, but no traffic can get in yet. `gateway.yaml` defines an entry point: apply it and wait for its address.'
      zh-CN: 网店同时运行着两个版本，Gateway API 的控制器也已装好，但流量还进不来。`gateway.yaml` 定义了一个入口：应用该文件，等地址出现。
    wanted:
      en: A Gateway `web` that has an address.
      zh-CN: 名为 `web` 的 Gateway 已有地址。
    clues:
      objects: { kind: gateway, name: web }
    goal:
      output:
        of: kubectl get gateway web -o jsonpath={.status.addresses[0].value}
        matches: ^203\.
    solution:
      apply: gateway.yaml
    learned:
      en: 'The controller has deployed nginx for this Gateway, with a load balancer in front: `kubectl get deployments,services`. The cluster operator writes this file, so application developers do not have to.'
      zh-CN: 控制器为这个 Gateway 创建了一个 nginx，前面还有负载均衡器：`kubectl get deployments,services`。这个文件由集群运维人员编写，开发者不必操心。

  - ask:
      en: 'The Gateway has no routes, so it answers 404. In `route.yaml`, name the Gateway under `parentRefs`. Apply it, and open the Gateway’s address: `open http://203.0.113.2`'
      zh-CN: 'Gateway 还没有路由，所以只会返回 404。在 `route.yaml` 的 `parentRefs` 下写上 Gateway 的名字。应用之后，打开 Gateway 的地址：`open http://203.0.113.2`'
    hints:
      - text:
          en: 'This shows its name and address: `$ kubectl get gateways`'
          zh-CN: 这条命令会显示它的名字和地址：`$ kubectl get gateways`
      - text:
          en: 'Replace `TODO` with `web` and apply. Then click the address, or type `$ curl http://203.0.113.2`'
          zh-CN: '把 `TODO` 改成 `web` 并应用。然后点击地址，或者输入 `$ curl http://203.0.113.2`'
    wanted:
      en: 'The shop’s page from the Gateway’s address, in the browser or with `curl`.'
      zh-CN: '用浏览器或 `curl` 通过 Gateway 的地址访问网店的页面。'
    steps:
      - text:
          en: Apply a route that names the Gateway
          zh-CN: 应用指向 Gateway 的路由
        goal:
          objects: { kind: httproute, where: { 'spec.parentRefs[*].name': web } }
      - text:
          en: 'Get the page from the Gateway’s address'
          zh-CN: '通过 Gateway 的地址访问页面'
        entries: [1]
    goal:
      any:
        - ran: { command: 'curl.*203\.0\.113\.', output: { contains: Hello } }
        - visited: { url: '//203\.0\.113\.', page: { contains: Hello } }
    solution:
      - &attach
        apply: route.yaml
        replace: [{ from: 'name: TODO', to: 'name: web' }]
      - run: curl http://203.0.113.2
    alternatives:
      - [*attach, { visit: 'http://203.0.113.2/' }]
    learned:
      en: An HTTPRoute belongs to the team that runs the shop. It asks to attach to a Gateway, and the Gateway decides which routes can.
      zh-CN: HTTPRoute 由网店团队管理。它申请关联到某个 Gateway，接不接受则由 Gateway 决定。

  - ask:
      en: All requests go to version 1. In `route.yaml`, give `shop-v1` the weight 3 and `shop-v2` the weight 1, and apply it.
      zh-CN: 现在所有请求都发往版本 1。在 `route.yaml` 中把 `shop-v1` 的权重设为 3，`shop-v2` 设为 1，然后应用。
    predict:
      - ask:
          en: Each version has one pod. In the route, you will give version 1 the weight 3, and version 2 the weight 1. How many of 100 requests reach version 2?
          zh-CN: 两个版本各有一个 Pod。接下来你要在路由里把版本 1 的权重设为 3，版本 2 设为 1。100 个请求中有多少会到达版本 2？
        options:
          - text:
              en: 'None: the weights must add up to 100'
              zh-CN: 一个也没有：权重之和必须为 100
            because:
              en: A weight is not a percentage, so the route is valid. Each weight is divided by the sum of the weights.
              zh-CN: 权重不是百分比，所以这条路由是有效的。各项的比例等于其权重除以权重之和。
          - text:
              en: About 25
              zh-CN: 大约 25 个
            right: true
            because:
              en: Its share is 1 out of 3 + 1. The weights need not add up to 100.
              zh-CN: 版本 2 的比例是 1 ÷ (3 + 1)。权重加起来不必等于 100。
          - text:
              en: About half
              zh-CN: 大约一半
            because:
              en: The number of pods decides only behind a single Service. A route first chooses the Service, by weight.
              zh-CN: 只有在同一个 Service 内部，比例才取决于 Pod 数量。路由会先按权重选出 Service。
        experiment:
          actions:
            - &quarter
              apply: route.yaml
              replace:
                - { from: 'weight: 1', to: 'weight: 3' }
                - { from: 'weight: 0', to: 'weight: 1' }
            - run: ssh node-1 'for i in $(seq 100); do curl -s 203.0.113.2; done | grep -c 2.0.0'
          goal:
            ran: { command: curl, output: { matches: '^(?:1[4-9]|2\d|3[0-6])$' } }
    hints:
      - text:
          en: 'Each entry under `backendRefs` has its own `weight`. Write `weight: 3` in the first and `weight: 1` in the second.'
          zh-CN: '`backendRefs` 下每一项都有自己的 `weight`。第一项写 `weight: 3`，第二项写 `weight: 1`。'
    wanted:
      en: In the HTTPRoute `shop`, weight 3 for `shop-v1` and 1 for `shop-v2`.
      zh-CN: HTTPRoute `shop` 里 `shop-v1` 的权重是 3，`shop-v2` 是 1。
    goal:
      objects:
        kind: httproute
        name: shop
        where: { 'spec.rules[0].backendRefs[name=shop-v1].weight': 3, 'spec.rules[0].backendRefs[name=shop-v2].weight': 1 }
    solution: *quarter
    learned:
      en: 'No pod was replaced: nginx now picks a version at random, by weight. Open `open http://203.0.113.2` and tick **Keep reloading**: about one page in four is blue.'
      zh-CN: '没有任何 Pod 被替换：nginx 现在按权重随机选择版本。打开 `open http://203.0.113.2` 并勾选 **持续刷新**，大约每四个页面里有一个是蓝色的。'

  - ask:
      en: Version 2 is losing orders. Send all requests to version 1 again, but keep the faulty pod running, so that it can be examined.
      zh-CN: 版本 2 会丢订单。让所有请求回到版本 1，但要让有问题的 Pod 继续运行，以便排查。
    hints:
      - when: { objects: { kind: pods, selector: app=shop-v2, count: 0 } }
        text:
          en: Version 2 has no pod left to examine. Scale `shop-v2` up again, or apply `shop.yaml` if you deleted the Deployment.
          zh-CN: 版本 2 已经没有可供排查的 Pod 了。请给 `shop-v2` 重新扩容；如果删掉了 Deployment，就应用 `shop.yaml`。
      - text:
          en: Only the route has to change.
          zh-CN: 只需要修改路由。
      - text:
          en: Give `shop-v2` the weight 0, and apply.
          zh-CN: 把 `shop-v2` 的权重设为 0，然后应用。
    wanted:
      en: A route that sends nothing to `shop-v2`, whose pod still runs.
      zh-CN: 路由不再把请求发给 `shop-v2`，但该版本的 Pod 仍在运行。
    goal:
      - objects:
          kind: httproute
          name: shop
          where: { 'spec.rules[0].backendRefs[name=shop-v1].weight': { min: 1 }, 'spec.rules[0].backendRefs[name=shop-v2].weight': 0 }
      - objects: { kind: pods, selector: app=shop-v2, where: { status.phase: Running } }
    solution:
      apply: route.yaml
      replace: [{ from: 'weight: 1', to: 'weight: 0' }]
    learned:
      en: Version 2 gets no more requests once nginx has the new configuration. No pod has to start, so this is the quickest way back.
      zh-CN: nginx 的新配置一生效，版本 2 就不再收到请求。不用等任何 Pod 启动，所以这是最快的回退办法。

debrief:
  en: A Gateway is the entry point, and each team attaches its own HTTPRoutes to it. Weights split the traffic between Services, whatever their numbers of pods.
  zh-CN: Gateway 是入口，各团队把自己的 HTTPRoute 关联上去。权重决定流量在各 Service 之间怎样分配，与 Pod 的数量无关。
ability:
  en: Send a share of the traffic to a new version with the Gateway API.
  zh-CN: 用 Gateway API 把一部分流量分给新版本。
docs: /docs/concepts/services-networking/gateway/
