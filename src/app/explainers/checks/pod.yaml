cases:
  - cluster: { nodes: 2 }
    files:
      - name: shop.yaml
        text: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: shop
          spec:
            containers:
              - name: front
                image: nginx:1.27
              - name: admin
                image: nginx:1.27
    situation:
      en: You plan a pod with two web servers, both on port 80.
      zh-CN: 你打算在一个 Pod 里放两个 Web 服务器，都监听 80 端口。
    prediction:
      ask:
        en: You start the pod. What happens?
        zh-CN: 启动这个 Pod 后会怎样？
      options:
        - text: { en: 'One runs, and one fails', zh-CN: 一个运行，另一个失败 }
          right: true
          because:
            en: The second finds port 80 in use.
            zh-CN: 第二个服务器发现 80 端口已被占用。
        - text: { en: 'Both run, on one node', zh-CN: 两个都运行，在同一节点 }
          because:
            en: They would if they used different ports.
            zh-CN: 两者使用不同的端口才能都运行。
        - text: { en: 'Both run, on two nodes', zh-CN: 两个都运行，各占一个节点 }
          because:
            en: A pod is never split between nodes, even if its containers get in each other’s way.
            zh-CN: 就算容器互相妨碍，Pod 也不会被拆到不同的节点上。
    reasons:
      - text: { en: Each container has its own address, zh-CN: 每个容器都有自己的地址 }
        because:
          en: The address belongs to the pod, not to a container.
          zh-CN: 地址属于 Pod，不属于某个容器。
      - text: { en: Containers are spread over nodes, zh-CN: 容器会分散到各个节点 }
        because:
          en: It can spread pods, but never the containers of one pod.
          zh-CN: 不同的 Pod 可以分散，同一个 Pod 里的容器不会分开。
      - text: { en: A pod runs one container at a time, zh-CN: Pod 一次只运行一个容器 }
        because:
          en: They all run together. Only the port is the trouble here.
          zh-CN: 这些容器是同时运行的，这里的问题只出在端口上。
      - text: { en: A pod’s containers share an address, zh-CN: Pod 里的容器共用地址 }
        right: true
        because:
          en: At one address, each port can lead to only one program.
          zh-CN: 在同一个地址上，一个端口只能对应一个程序。
    do:
      - apply: shop.yaml
      - run: kubectl logs shop -c admin --tail=3
    view: { name: cluster, layers: [inside], without: [lanes], nodeDetails: [] }
    output: true
    cause: none
    subject: [pods/default/shop]
    goal:
      - output: { of: kubectl get pod shop, contains: 1/2 }
      - output: { of: kubectl logs shop -c admin, contains: in use }
    says:
      en: One server runs. The other finds port 80 in use.
      zh-CN: 一个服务器在运行，另一个发现 80 端口已被占用。

  - cluster: { nodes: 1 }
    setup:
      - run: kubectl run blog --image=nginx:1.27
    situation:
      en: The pod `blog` runs a web server on the only node. You start a second pod there, `wiki`, with another web server. Both listen on port 80.
      zh-CN: 集群只有一个节点，上面的 Pod `blog` 运行着 Web 服务器。你再启动一个 Pod `wiki`，运行另一个 Web 服务器。两个服务器都监听 80 端口。
    prediction:
      ask:
        en: Inside `blog`, you then ask `localhost` for its page. Which server answers?
        zh-CN: 接着你在 `blog` 里访问 `localhost`。哪个服务器会响应？
      options:
        - text: { en: Always that of wiki, zh-CN: 总是 wiki 的 }
          because:
            en: A new pod takes nothing over. `wiki` has its own address and its own `localhost`.
            zh-CN: 新 Pod 不会接管请求。`wiki` 有自己的地址，也有自己的 `localhost`。
        - text: { en: Always that of blog, zh-CN: 总是 blog 的 }
          right: true
          because:
            en: Inside a pod, `localhost` means that pod.
            zh-CN: 在 Pod 里，`localhost` 指的就是这个 Pod。
        - text: { en: 'Either one, by chance', zh-CN: 不一定，看运气 }
          because:
            en: The pods share a node, but not a `localhost`.
            zh-CN: 这两个 Pod 共用节点，但不共用 `localhost`。
    reasons:
      - text: { en: Each pod has a network of its own, zh-CN: 每个 Pod 都有自己的网络 }
        right: true
        because:
          en: So two pods can run the same kind of server on one node, and never get in each other’s way.
          zh-CN: 所以两个 Pod 可以在同一个节点上运行同类服务器，互不干扰。
      - text: { en: All pods on a node share one address, zh-CN: 同一节点上的 Pod 共用一个地址 }
        because:
          en: Only the containers of one pod share an address. Each pod gets its own.
          zh-CN: 只有同一个 Pod 里的容器才共用地址，每个 Pod 各有各的地址。
      - text: { en: The first server on a node blocks later ones, zh-CN: 节点上先启动的服务器会挡住后来的 }
        because:
          en: Both servers run. Inside `wiki`, `localhost` would give you the page of `wiki`.
          zh-CN: 两个服务器都在运行。在 `wiki` 里访问 `localhost`，得到的就是 `wiki` 的页面。
      - text: { en: The newest server on a node takes over, zh-CN: 节点上最新的服务器会接手 }
        because:
          en: Starting a pod changes nothing inside the other pods.
          zh-CN: 启动一个 Pod，不会改变其他 Pod 里的任何东西。
    do:
      - run: kubectl run wiki --image=httpd:2.4
      - run: kubectl exec blog -- curl -s localhost
    view: { name: cluster, layers: [addresses, inside], without: [lanes], select: pods/default/blog, nodeDetails: [] }
    output: true
    subject: [pods/default/blog]
    goal:
      - objects: { kind: pods, count: 2, where: { 'status.conditions[type=Ready].status': 'True' } }
      - ran: { command: curl, output: { contains: Welcome to nginx } }
    says:
      en: Both pods run, each with its own address. In blog, localhost gives blog’s own page.
      zh-CN: 两个 Pod 都在运行，各有各的地址。在 blog 里访问 localhost，得到的是 blog 自己的页面。
