id: from-outside
revision: 3
title:
  en: Exposing a Service
  zh-CN: 对外暴露 Service
about:
  en: 'Three types of Service, each reaching further: ClusterIP, NodePort, LoadBalancer.'
  zh-CN: Service 的三种类型，可访问的范围依次扩大：ClusterIP、NodePort、LoadBalancer。
cluster:
  nodes: 3
view: { name: cluster, layers: [addresses] }

files:
  - name: shop.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: shop
      spec:
        type: ClusterIP
        selector:
          app: shop
        ports:
          - port: 80
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
              - name: nginx
                image: nginx:1.27

setup:
  - run: kubectl cordon node-1
  - apply: shop.yaml
  - run: kubectl uncordon node-1

tasks:
  - ask:
      en: 'The shop is running, and pods can reach it as `http://shop`. Your browser and your terminal are outside the cluster. Try that address in the browser, or with `curl`.'
      zh-CN: '网店在运行，Pod 用 `http://shop` 就能访问它。而你的浏览器和终端都在集群外面。在浏览器里输入这个地址试试，用 `curl` 也可以。'
    browser: true
    hints:
      - text:
          en: 'Type the address into the browser’s address bar, and press Enter. In the terminal, it is `$ curl http://shop`'
          zh-CN: '在浏览器的地址栏里输入这个地址，然后按 Enter。在终端里则是 `$ curl http://shop`'
    wanted:
      en: 'A request to `http://shop` from your browser or your terminal, not from a pod.'
      zh-CN: '用你的浏览器或终端（而不是从 Pod 里）访问 `http://shop`。'
    goal:
      any:
        - ran: { command: ^curl.*shop }
        - visited: { url: //shop }
    solution:
      run: curl http://shop
    alternatives:
      - visit: http://shop/
    learned:
      en: Only pods can look up a Service’s name. The cluster IP would not work either, because only the nodes know where it leads.
      zh-CN: 只有 Pod 能解析 Service 的名字。改用集群 IP 也不行，因为只有节点知道这个 IP 指向哪里。

  - ask:
      en: 'In `shop.yaml`, set the type to `NodePort`, add `nodePort: 30080` under `port: 80`, and apply it. Then open that port on a node, such as node-1: `open http://172.18.0.2:30080`'
      zh-CN: '在 `shop.yaml` 中把类型改为 `NodePort`，在 `port: 80` 下面加一行 `nodePort: 30080` 并应用。再打开任一节点（比如 node-1）的这个端口：`open http://172.18.0.2:30080`'
    predict:
      - ask:
          en: You will publish the shop on a node port, and connect to that port of node-1. The shop’s pods run on node-2 and node-3. What does node-1 do with the connection?
          zh-CN: 接下来你要通过节点端口发布网店，再访问 node-1 的这个端口。网店的 Pod 在 node-2 和 node-3 上。node-1 会怎样处理这个连接？
        options:
          - text:
              en: Refuses it, because it runs no shop pod
              zh-CN: 拒绝，因为它上面没有网店的 Pod
            because:
              en: A node port belongs to the Service, and is open on every node, wherever the pods run.
              zh-CN: 节点端口属于 Service，在每个节点上都开放，与 Pod 在哪里运行无关。
          - text:
              en: Hands it to the API server
              zh-CN: 交给 API 服务器
            because:
              en: The API server only stores the Service. Visitors’ requests never pass through it, so the shop stays open even if it stops.
              zh-CN: API 服务器只负责保存 Service，访客的请求从不经过它。即使它停了，网店也照样营业。
          - text:
              en: Forwards it to a shop pod on another node
              zh-CN: 转给其他节点上的 Pod
            right: true
            because:
              en: Every node knows all endpoints of the Service, so any node will do.
              zh-CN: 每个节点都知道 Service 的全部端点，所以访问哪个节点都行。
        experiment:
          actions:
            - &open
              apply: shop.yaml
              replace:
                - { from: 'type: ClusterIP', to: 'type: NodePort' }
                - { from: "- port: 80\n", to: "- port: 80\n      nodePort: 30080\n" }
            - run: kubectl get pods -l app=shop --sort-by=.spec.nodeName -o 'jsonpath={.items[*].spec.nodeName}'
            - fault: { type: componentStop, component: kube-apiserver }
          goal:
            - ran: { command: get pods, output: { equals: node-2 node-3 } }
            - output: { of: 'curl http://172.18.0.2:30080', contains: Welcome to nginx }
    hints:
      - when: { objects: { kind: service, name: shop, where: { 'spec.ports[0].nodePort': { not: 30080 } } } }
        text:
          en: 'The Service does not have node port 30080 yet. It needs `type: NodePort`, and a line `nodePort: 30080` aligned with the p of `port`, without a dash.'
          zh-CN: 'Service 还没有使用节点端口 30080。请写上 `type: NodePort`，再加一行 `nodePort: 30080`：与 `port` 的 p 对齐，前面不加短横线。'
      - text:
          en: 'Click the address in the task, or type `$ curl http://172.18.0.2:30080`'
          zh-CN: '点击任务里的地址，或者输入 `$ curl http://172.18.0.2:30080`'
    wanted:
      en: 'The shop’s page from port 30080 of a node, in the browser or with `curl`.'
      zh-CN: '用浏览器或 `curl` 通过某个节点的 30080 端口访问网店的页面。'
    steps:
      - text:
          en: Open node port 30080
          zh-CN: 开放节点端口 30080
        goal:
          objects: { kind: service, name: shop, where: { spec.type: { not: ClusterIP }, 'spec.ports[0].nodePort': 30080 } }
      - text:
          en: Get the page from that port of a node
          zh-CN: 通过节点的这个端口访问页面
        entries: [1]
    goal:
      any:
        - ran: { command: 'curl.*:30080', output: { matches: Welcome to nginx|200 OK } }
        - visited: { url: ':30080', page: { contains: Welcome to nginx } }
    solution:
      - *open
      - run: curl http://172.18.0.2:30080
    alternatives:
      - [*open, { visit: 'http://172.18.0.2:30080/' }]
    learned:
      en: The shop answers on this port of any node. But customers would need to know a node’s IP address and an unusual port, and if that node fails they cannot reach the shop.
      zh-CN: 通过任何一个节点的这个端口都能访问网店。可是顾客得记住某个节点的地址和一个不常见的端口，而且那个节点一坏，网店就访问不到了。

  - ask:
      en: 'Put a load balancer in front of the nodes: set the type to `LoadBalancer` and apply it. Find its EXTERNAL-IP with `$ kubectl get service shop`, and click that address to open it.'
      zh-CN: '在节点前面放一个负载均衡器：把类型改为 `LoadBalancer` 并应用。用 `$ kubectl get service shop` 查出 EXTERNAL-IP，再点击这个地址打开网店。'
    hints:
      - when: { objects: { kind: service, name: shop, where: { spec.type: { not: LoadBalancer } } } }
        text:
          en: 'Write `type: LoadBalancer` in `shop.yaml`, and apply.'
          zh-CN: '在 `shop.yaml` 里写上 `type: LoadBalancer`，然后应用。'
      - text:
          en: The address is in the view, and in `$ kubectl get service shop`.
          zh-CN: 视图中有这个地址，`$ kubectl get service shop` 的输出里也有。
      - text:
          en: 'The load balancer listens on the Service’s port, 80: `$ curl http://203.0.113.2`'
          zh-CN: 负载均衡器监听的是 Service 的 80 端口：`$ curl http://203.0.113.2`
    wanted:
      en: 'The shop’s page from the Service’s EXTERNAL-IP, in the browser or with `curl`.'
      zh-CN: '用浏览器或 `curl` 通过 Service 的 EXTERNAL-IP 访问网店的页面。'
    steps:
      - text:
          en: Make the Service a `LoadBalancer`
          zh-CN: 把 Service 改成 `LoadBalancer`
        goal:
          objects: { kind: service, name: shop, where: { spec.type: LoadBalancer } }
      - text:
          en: Get the page from its EXTERNAL-IP
          zh-CN: 通过 EXTERNAL-IP 访问页面
        entries: [1]
    goal:
      any:
        - ran: { command: 'curl.*203\.0\.113\.', output: { matches: Welcome to nginx|200 OK } }
        - visited: { url: '//203\.0\.113\.', page: { contains: Welcome to nginx } }
    solution:
      - apply: shop.yaml
        replace: [{ from: 'type: NodePort', to: 'type: LoadBalancer' }]
      - run: kubectl wait service/shop --for=jsonpath={.status.loadBalancer.ingress[0].ip} --timeout=120s
      - run: curl http://203.0.113.2
    learned:
      en: Kubernetes requested a load balancer from the cloud and recorded its IP address. Customers now need only that address, and no particular node.
      zh-CN: Kubernetes 向云平台申请了负载均衡器，并记下它的地址。顾客现在只需要这个地址，不再依赖某一个节点。

debrief:
  en: 'A ClusterIP Service is reachable only inside the cluster. Each further type builds on the one before: NodePort opens a port on every node, and LoadBalancer puts one address in front of the nodes.'
  zh-CN: ClusterIP 类型的 Service 只能在集群内访问。后两种类型逐层叠加：NodePort 在每个节点上开一个端口，LoadBalancer 再在这些节点前面放一个统一的地址。
ability:
  en: Choose the type of Service that lets clients in from outside.
  zh-CN: 选对 Service 的类型，让集群外的客户端也能访问。
docs: /docs/concepts/services-networking/service/
