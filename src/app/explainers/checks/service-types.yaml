cases:
  - cluster: { nodes: 2 }
    setup:
      - run: kubectl create deployment shop --image=nginx:1.27 --replicas=2
      - run: kubectl expose deployment shop --port=80
      - run: kubectl run client --image=busybox:1.36 -- sleep infinity
    situation:
      en: The pod `client` calls `http://shop`, a Service of type ClusterIP. Now customers outside the cluster need the shop too.
      zh-CN: Pod `client` 通过 `http://shop` 访问一个 ClusterIP 类型的 Service。现在集群外的顾客也要访问这家商店。
    prediction:
      ask:
        en: You change the type to LoadBalancer. What must `client` call from now on?
        zh-CN: 你把类型改成 LoadBalancer。从此 `client` 得访问哪个地址？
      options:
        - text: { en: The same name as before, zh-CN: 还是原来的名字 }
          right: true
          because:
            en: The Service keeps its name and its cluster IP.
            zh-CN: Service 的名字和集群 IP 都还在。
        - text: { en: The load balancer’s address, zh-CN: 负载均衡器的地址 }
          because:
            en: That address is for callers outside. Pods do not need it.
            zh-CN: 那是给集群外用的，Pod 用不着。
        - text: { en: A port on one of the nodes, zh-CN: 某个节点上的端口 }
          because:
            en: The nodes do open a port, but the way from inside is still there.
            zh-CN: 节点确实开了端口，但集群内原来的入口还在。
    reasons:
      - text: { en: 'A Service has just one way in, which its type sets', zh-CN: Service 只有一个入口，由类型决定 }
        because:
          en: The types build on each other, so one Service can serve callers inside and outside.
          zh-CN: 这几种类型层层叠加，一个 Service 可以同时服务集群内外。
      - text: { en: 'The new type adds ways in, and keeps the old one', zh-CN: 新类型增加入口，原来的入口保留 }
        right: true
        because:
          en: A LoadBalancer Service has a cluster IP, a port on each node, and an outside address.
          zh-CN: LoadBalancer 类型的 Service 同时有集群 IP、各节点上的端口和一个外部地址。
      - text: { en: The name now leads out to the load balancer, zh-CN: 这个名字现在指向外面的负载均衡器 }
        because:
          en: The name still leads to the cluster IP. The call never leaves the cluster.
          zh-CN: 名字仍然指向集群 IP，请求不会离开集群。
      - text: { en: Pods can reach a public Service only through a node, zh-CN: Pod 只能经由节点访问公开的 Service }
        because:
          en: Pods reach a public Service just as they reach a private one.
          zh-CN: 不管 Service 是否公开，Pod 访问它的方式都一样。
    do:
      - run: kubectl patch service shop -p '{"spec":{"type":"LoadBalancer"}}'
      - run: kubectl exec client -- wget -T 3 -qO- http://shop
    view: { name: cluster, layers: [addresses], without: [lanes] }
    output: true
    subject: [services/default/shop, pods/default/client]
    goal:
      - objects: { kind: service, name: shop, where: { spec.type: LoadBalancer } }
      - ran: { command: wget, output: { contains: Welcome to nginx } }
    says:
      en: The Service has gained an outside address, and client still reaches it by name.
      zh-CN: Service 多了一个外部地址，client 仍然用名字就能访问。

  - cluster: { nodes: 3 }
    setup:
      - run: kubectl cordon node-1 node-3
      - run: kubectl create deployment shop --image=nginx:1.27
      - run: kubectl uncordon node-1 node-3
      - run: kubectl create service nodeport shop --tcp=80:80 --node-port=30080
    situation:
      en: A shop has a NodePort Service on port 30080. The cluster has three nodes, and the shop’s only pod runs on node-2. Customers use the address of node-1.
      zh-CN: 一家商店用的是 NodePort 类型的 Service，端口为 30080。集群有三个节点，商店唯一的 Pod 在 node-2 上。顾客用的是 node-1 的地址。
    prediction:
      ask:
        en: node-1 loses power. At which nodes’ addresses does port 30080 still answer?
        zh-CN: node-1 断电了。用哪些节点的地址，还能访问 30080 端口？
      options:
        - text: { en: Only node-2, zh-CN: 只有 node-2 }
          because:
            en: node-3 has no pod, but passes the call on to node-2.
            zh-CN: node-3 上没有 Pod，但它会把请求转给 node-2。
        - text: { en: node-2 and node-3, zh-CN: node-2 和 node-3 }
          right: true
          because:
            en: Every working node passes calls on. Customers who know only node-1 are locked out.
            zh-CN: 每个正常的节点都会转发请求，但只知道 node-1 的顾客进不来了。
        - text: { en: 'All three, as before', zh-CN: 和以前一样，三个都行 }
          because:
            en: The address of node-1 is dead, like the machine. A load balancer would avoid it.
            zh-CN: 机器停了，node-1 的地址也就不通了。负载均衡器才会绕开它。
    reasons:
      - text: { en: The port is open only on nodes that run one of the pods, zh-CN: 只有运行着 Pod 的节点才打开端口 }
        because:
          en: The port is open on every node, wherever the pods run.
          zh-CN: 不管 Pod 在哪里，每个节点都会打开这个端口。
      - text: { en: The cluster answers for the address of a failed node, zh-CN: 节点故障后，集群会替它的地址应答 }
        because:
          en: Nothing takes over a node’s address. The caller has to use another.
          zh-CN: 没有谁会接管节点的地址，调用方得自己换一个。
      - text: { en: 'Each node opens the port itself, and forwards to the pod', zh-CN: 每个节点各自打开端口，再转发给 Pod }
        right: true
        because:
          en: So any node will do, as long as that node works.
          zh-CN: 所以找哪个节点都行，只要它还正常。
      - text: { en: The port moves to the other nodes when one fails, zh-CN: 一个节点故障后，端口会转移到其他节点 }
        because:
          en: Nothing moves. The other nodes had the port open all along.
          zh-CN: 没有什么转移，其他节点上的端口本来就开着。
    do:
      - fault: { type: nodeStop, node: node-1 }
      - run: curl -sS -m 3 172.18.0.2:30080
    view: { name: cluster, layers: [addresses], without: [lanes] }
    output: true
    subject: [nodes//node-1, services/default/shop]
    goal:
      - ran: { command: curl, output: { matches: 'curl: \((7|28)\)' } }
      - output: { of: 'curl -s 172.18.0.3:30080', contains: Welcome to nginx }
      - output: { of: 'curl -s 172.18.0.4:30080', contains: Welcome to nginx }
    says:
      en: The call to node-1 fails. node-2 and node-3 still lead to the shop.
      zh-CN: 访问 node-1 失败了，通过 node-2 和 node-3 仍能访问商店。
