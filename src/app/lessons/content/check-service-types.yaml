id: check-service-types
revision: 2
variables:
  PORT: [8080, 8000, 9000]
title:
  en: 'Check: one address for visitors'
  zh-CN: 检验：给访客一个地址
about:
  en: Publish an application at an address that belongs to no node.
  zh-CN: 用一个不依赖任何节点的地址发布应用。
cluster: { behaviorVersion: 12, nodes: 3 }
view: { name: cluster, layers: [addresses] }

files:
  - name: library.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: library
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: library
        template:
          metadata:
            labels:
              app: library
          spec:
            containers:
              - name: library
                image: hashicorp/http-echo:1.0
                env:
                  - name: ECHO_TEXT
                    value: The town library
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: library
      spec:
        type: NodePort
        selector:
          app: library
        ports:
          - port: 80
            targetPort: 5678
            nodePort: 30080

setup:
  - apply: library.yaml

tasks:
  - ask:
      en: A library’s posters say port $PORT, at one address that belongs to no node. Make that true.
      zh-CN: 图书馆的海报上写着：只有一个地址，不依赖任何节点，端口是 $PORT。请照此配置。
    checklist:
      - text:
          en: It has such an address
          zh-CN: 有符合要求的地址
        goal:
          objects: { kind: services, where: { spec.selector.app: library, 'status.loadBalancer.ingress[0].ip': { exists: true } } }
        unmet:
          - en: No Service of the library has an EXTERNAL-IP yet.
            zh-CN: 图书馆还没有哪个 Service 拿到 EXTERNAL-IP。
      - text:
          en: Port $PORT answers
          zh-CN: $PORT 端口有响应
        needs: [1]
        goal:
          - objects: { kind: services, where: { spec.type: LoadBalancer, spec.selector.app: library, 'spec.ports[*].port': $PORT } }
          - objects: { kind: services, where: { spec.type: LoadBalancer, spec.selector.app: library, 'spec.ports[port=$PORT].targetPort': 5678 } }
          - objects: { kind: pods, selector: app=library, where: { 'status.conditions[type=Ready].status': 'True' } }
        unmet:
          - en: Nothing answers on port $PORT of that address.
            zh-CN: 这个地址的 $PORT 端口没有响应。
          - en: The Service does not forward to port 5678, on which the library listens.
            zh-CN: Service 没有把请求转到程序监听的 5678 端口。
          - null
    hints:
      - text:
          en: The type of a Service decides how it is reached. Which type puts one address in front of all the nodes?
          zh-CN: Service 的类型决定了访问方式。哪种类型会在所有节点前面放一个统一的地址？
      - text:
          en: A load balancer listens on the Service’s `port`. `targetPort` and `nodePort` can stay as they are.
          zh-CN: 负载均衡器监听的是 Service 的 `port`。`targetPort` 和 `nodePort` 都不用改。
      - text:
          en: 'In the Service, write `type: LoadBalancer` and `port: $PORT`. Then click **Apply**.'
          zh-CN: '在 Service 里写上 `type: LoadBalancer` 和 `port: $PORT`，再点击**应用**。'
    solution:
      apply: library.yaml
      replace:
        - &type { from: 'type: NodePort', to: 'type: LoadBalancer' }
        - { from: '- port: 80', to: '- port: $PORT' }
    alternatives:
      - run: kubectl expose deployment library --name=public --type=LoadBalancer --port=$PORT --target-port=5678
    nearMisses:
      - actions: { apply: library.yaml }
        fails: 1
      - actions: { apply: library.yaml, replace: [*type] }
        fails: 2

debrief:
  en: A load balancer has its own address. Visitors call the Service’s `port` there.
  zh-CN: 负载均衡器有自己的地址。访问时用的端口是 Service 的 `port`。
ability:
  en: Publish an application at one address.
  zh-CN: 用一个地址发布应用。
docs: /docs/concepts/services-networking/service/
