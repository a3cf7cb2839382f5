id: site-address
title:
  en: One address for everyone
  zh-CN: 给所有访客一个地址
about:
  en: Give your site an address that outlives any node.
  zh-CN: 给网站一个不受节点故障影响的地址。
cluster: { nodes: 3 }
view: { name: cluster, layers: [addresses] }
site: settings

files:
  - name: orders.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: orders
      spec:
        type: LoadBalancer
        selector:
          app: orders
        ports:
          - port: 80
            targetPort: 5678
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: orders
        labels:
          app: orders
      spec:
        containers:
          - name: orders
            image: hashicorp/http-echo:1.0
            env:
              - name: ECHO_TEXT
                value: Ann, 5 Mill Lane

setup:
  - visitors: { service: site, rate: 5, node: node-1 }

tasks:
  - title: { en: Locked out, zh-CN: 访客进不来了 }
    ask:
      en: Your visitors know only the address of node-1.
      zh-CN: 你的访客只知道 node-1 的地址。
    events:
      - fault: { type: nodeStop, node: node-1 }
        says: { en: node-1 loses power., zh-CN: node-1 断电了。 }
    browser: true
    wanted:
      en: Find another way in, and see your page.
      zh-CN: 另找一个入口，打开你的网页。
    hints:
      - text:
          en: Your port, {{port}}, is open on every node. Each node shows its address.
          zh-CN: 每个节点都开放了 {{port}} 端口，地址就标在节点上。
      - text:
          en: 'Try node-2: `open http://172.18.0.3:{{port}}`'
          zh-CN: '试试 node-2：`open http://172.18.0.3:{{port}}`'
    goal:
      any:
        - visited: { url: ':{{port}}', page: { matches: '\S' } }
        - ran: { command: '(curl|wget).*:{{port}}', exitCode: 0 }
    solution:
      - run: sleep 60
      - visit: 'http://172.18.0.3:{{port}}/'
    nearMisses:
      - actions: { visit: 'http://172.18.0.2:{{port}}/' }
      - actions: { visit: 'http://172.18.0.3/' }
    learned:
      en: Your site is alive. Only its entrance died.
      zh-CN: 网站还好好的，坏的只是那个入口。

  - title: { en: Let them back in, zh-CN: 让访客回来 }
    ask:
      en: node-2 could be next. Your visitors will switch only to an address that belongs to no node.
      zh-CN: 下一个出故障的也许就是 node-2。只有不依赖任何节点的地址，访客才肯用。
    wanted:
      en: Every visitor gets your page, while node-1 is off.
      zh-CN: node-1 仍然断电，但每位访客都能看到你的网页。
    hints:
      - text:
          en: The `type` of your Service decides how visitors come in.
          zh-CN: 访客从哪里进来，由 Service 的 `type` 决定。
      - text:
          en: 'In `site.yaml`, write `type: LoadBalancer`, and apply.'
          zh-CN: '在 `site.yaml` 里写上 `type: LoadBalancer`，然后应用。'
    goal:
      - traffic: { service: site, page: { matches: '.' } }
      - objects: { kind: service, name: site, where: { spec.type: LoadBalancer } }
    solution:
      apply: site.yaml
      set: { Service/site: { spec.type: LoadBalancer } }
    alternatives:
      - run: kubectl patch service site -p '{"spec":{"type":"LoadBalancer"}}'
    nearMisses:
      - actions: { apply: site.yaml, set: { Service/site: { spec.type: Loadbalancer } } }
      - actions: { run: kubectl scale deployment site --replicas=5 }
    learned:
      en: They are back. The load balancer uses only healthy nodes.
      zh-CN: 访客回来了。负载均衡器只把请求转给正常的节点。

  - title: { en: Too public, zh-CN: 不该公开的也公开了 }
    ask:
      en: A colleague likes your idea, and copies it into `orders.yaml`.
      zh-CN: 同事觉得这个办法不错，照样写进了 `orders.yaml`。
    view: { name: cluster, without: [lanes, addresses] }
    events:
      - fault: { type: nodeStart, node: node-1 }
      - apply: orders.yaml
        says: { en: Now anyone can read your customers’ orders., zh-CN: 现在谁都能看到顾客的订单了。 }
    wanted:
      en: Pods can still call `orders`, but nobody outside can.
      zh-CN: Pod 仍能访问 `orders`，集群外的人则不能。
    hints:
      - when: { objects: { kind: service, name: orders, where: { spec.type: NodePort } } }
        text:
          en: A node port is open to outsiders too.
          zh-CN: 节点端口同样对集群外开放。
      - text:
          en: Which type of Service has only an address inside the cluster?
          zh-CN: 哪种 Service 只有集群内部的地址？
      - text:
          en: 'In `orders.yaml`, write `type: ClusterIP`, and apply.'
          zh-CN: '在 `orders.yaml` 里写上 `type: ClusterIP`，然后应用。'
    goal:
      - objects: { kind: service, name: orders, where: { spec.type: ClusterIP, spec.selector.app: orders } }
      - objects: { kind: pods, selector: app=orders, where: { 'status.conditions[type=Ready].status': 'True' } }
    solution:
      apply: orders.yaml
      set: { Service/orders: { spec.type: ClusterIP } }
    alternatives:
      - { apply: orders.yaml, set: { Service/orders: { spec.type: null } } }
    nearMisses:
      - actions: { apply: orders.yaml, set: { Service/orders: { spec.type: NodePort } } }
      - actions: { run: kubectl delete service orders }
    learned:
      en: Its outside address is gone. Most Services should be like this.
      zh-CN: 现在没有外部地址了。大多数 Service 都该是这样。

debrief:
  en: Visitors come through a load balancer. Everything else stays inside.
  zh-CN: 访客经负载均衡器进来。其余 Service 不对外开放。
ability:
  en: Choose the type of a Service.
  zh-CN: 为 Service 选择合适的类型。
docs: /docs/concepts/services-networking/service/
