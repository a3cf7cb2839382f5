cases:
  - cluster: { nodes: 2 }
    setup:
      - run: kubectl create deployment shop --image=nginx:1.27 --replicas=2
      - run: kubectl expose deployment shop --port=80
      - run: kubectl run client --image=busybox:1.36 -- sleep infinity
      - run: kubectl exec client -- wget -T 3 -qO- http://shop
    situation:
      en: The pod `client` uses `http://shop`, a ClusterIP Service.
      zh-CN: Pod `client` 通过 `http://shop` 访问一个 ClusterIP 类型的 Service。
    prediction:
      ask:
        en: You make it a LoadBalancer. What must `client` call now?
        zh-CN: 你把类型改成 LoadBalancer。从此 `client` 得访问哪个地址？
      options:
        - text: { en: The same name that it used before, zh-CN: 还是用原来的那个名字 }
          right: true
          because:
            en: The Service keeps its name and its cluster IP.
            zh-CN: Service 的名字和集群 IP 都还在。
        - text: { en: The new address of the load balancer, zh-CN: 负载均衡器的地址 }
          because:
            en: That address is for callers outside. Pods do not need it.
            zh-CN: 该地址供集群外使用，Pod 用不着。
        - text: { en: A port on one of the nodes, zh-CN: 某个节点上的端口 }
          because:
            en: The nodes do open a port, but the way from inside is still there.
            zh-CN: 节点确实开了端口，但集群内原来的入口还在。
    reasons:
      - text: { en: A Service has just one way in, zh-CN: Service 只能有一个入口 }
        because:
          en: The types build on each other, so one Service can serve callers inside and outside.
          zh-CN: 这几种类型层层叠加，一个 Service 可以同时服务集群内外。
      - text: { en: The new type only adds ways in, zh-CN: 新类型只是增加了入口 }
        right: true
        because:
          en: Each type builds on the one before.
          zh-CN: 每种类型都建立在前一种之上。
      - text: { en: The name leads to the load balancer, zh-CN: 这个名字现在指向外面的负载均衡器 }
        because:
          en: The name still leads to the cluster IP. The call never leaves the cluster.
          zh-CN: 名字仍然指向集群 IP，请求不会离开集群。
      - text: { en: Public Services are reached through nodes, zh-CN: Pod 只能经由节点访问公开的 Service }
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
      en: client still reaches it by name.
      zh-CN: client 仍能通过名字访问。

  - cluster: { nodes: 2 }
    setup:
      - run: kubectl create deployment shop --image=nginx:1.27
      - run: kubectl create service loadbalancer shop --tcp=80:80
      - run: kubectl patch service shop -p '{"spec":{"ports":[{"port":80,"nodePort":30080}]}}'
    situation:
      en: A shop’s Service has the type LoadBalancer, and the node port 30080. The load balancer costs money.
      zh-CN: 一家网店的 Service 是 LoadBalancer 类型，节点端口为 30080。负载均衡器是要花钱的。
    prediction:
      ask:
        en: You change the type to NodePort. Where can customers outside still reach the shop?
        zh-CN: 你把类型改成 NodePort。集群外的顾客还能从哪里访问网店？
      options:
        - text: { en: At the same address as before, zh-CN: 还是原来那个地址 }
          because:
            en: That address belonged to the load balancer, which is gone.
            zh-CN: 那是负载均衡器的地址，而负载均衡器已被删除。
        - text: { en: At port 30080 of any node, zh-CN: 任一节点的 30080 端口 }
          right: true
          because:
            en: The node port was there all along. Only the load balancer goes.
            zh-CN: 节点端口一直都在，去掉的只是负载均衡器。
        - text: { en: Only on the pod’s node, zh-CN: 只有 Pod 所在的那个节点 }
          because:
            en: Every node opens the port, and passes calls on.
            zh-CN: 每个节点都会打开这个端口，再把请求转发过去。
    reasons:
      - text: { en: The port is open only on nodes that run one of the pods, zh-CN: 只有运行着 Pod 的节点才打开端口 }
        because:
          en: The port is open on every node, wherever the pods run.
          zh-CN: 不管 Pod 在哪里，每个节点都会打开这个端口。
      - text: { en: A Service keeps every address that it has ever had, zh-CN: Service 用过的地址都会一直保留 }
        because:
          en: The outside address goes with the load balancer.
          zh-CN: 外部地址会随负载均衡器一起消失。
      - text: { en: A load balancer only stands in front of the node ports, zh-CN: 负载均衡器只是加在节点端口前面的 }
        right: true
        because:
          en: Each type adds one way in to the type before it.
          zh-CN: 每种类型都是在前一种的基础上多加一个入口。
      - text: { en: The nodes take over the address of the load balancer, zh-CN: 节点会接管负载均衡器原来的地址 }
        because:
          en: Nothing takes that address over. Customers must use a node’s own.
          zh-CN: 那个地址不会被接管，顾客得改用节点自己的地址。
    do:
      - run: kubectl patch service shop -p '{"spec":{"type":"NodePort"}}'
      - visit: http://172.18.0.3:30080/
    view: { name: cluster, layers: [addresses], without: [lanes] }
    subject: [nodePort]
    goal:
      - objects: { kind: service, name: shop, where: { status.loadBalancer.ingress: { exists: false } } }
      - output: { of: 'curl -s 172.18.0.2:30080', contains: Welcome to nginx }
      - output: { of: 'curl -s 172.18.0.3:30080', contains: Welcome to nginx }
    says:
      en: The load balancer is gone, and port 30080 is still open on both nodes.
      zh-CN: 负载均衡器没有了，两个节点的 30080 端口仍然开着。
