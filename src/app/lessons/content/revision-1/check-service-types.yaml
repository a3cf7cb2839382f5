same: id variables title view docs
about:
  en: Publish your site at an address that belongs to no node.
  zh-CN: 用一个不属于任何节点的地址发布你的网站。
cluster:
  behaviorVersion: 11
  nodes: 3
files:
  - name: site.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: site
        template:
          metadata:
            labels:
              app: site
          spec:
            containers:
              - name: site
                image: hashicorp/http-echo:1.0
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        type: NodePort
        selector:
          app: site
        ports:
          - port: 80
            targetPort: 5678
            nodePort: 30080
setup:
  - apply: site.yaml
tasks:
  - from: 1
    same: hints
    ask:
      en: Visitors reach your site at the address of a node, and that node may fail. Give them one address outside the cluster that belongs to no node. It must answer on port $PORT.
      zh-CN: 访客现在通过某个节点的地址访问你的网站，可这个节点可能出故障。请给他们一个集群外可用、又不属于任何节点的地址，端口是 $PORT。
    checklist:
      - text:
          en: Your site has an outside address of its own
          zh-CN: 网站有了自己的外部地址
        goal:
          objects:
            kind: services
            where:
              spec.selector.app: site
              status.loadBalancer.ingress[0].ip:
                exists: true
        unmet:
          - en: No Service of your site has an EXTERNAL-IP yet.
            zh-CN: 网站还没有哪个 Service 拿到 EXTERNAL-IP。
      - text:
          en: Port $PORT of that address leads to your site
          zh-CN: 这个地址的 $PORT 端口通向网站
        needs:
          - 1
        goal:
          - objects:
              kind: services
              where:
                spec.type: LoadBalancer
                spec.selector.app: site
                spec.ports[*].port: $PORT
          - objects:
              kind: services
              where:
                spec.type: LoadBalancer
                spec.selector.app: site
                spec.ports[port=$PORT].targetPort: 5678
          - objects:
              kind: pods
              selector: app=site
              where:
                status.conditions[type=Ready].status: "True"
        unmet:
          - en: Nothing answers on port $PORT of that address.
            zh-CN: 这个地址的 $PORT 端口没有响应。
          - en: The Service does not forward to port 5678, on which your site listens.
            zh-CN: Service 没有把请求转到网站监听的 5678 端口。
          - null
    solution:
      apply: site.yaml
      replace:
        - from: "type: NodePort"
          to: "type: LoadBalancer"
        - from: "- port: 80"
          to: "- port: $PORT"
    alternatives:
      - run: kubectl expose deployment site --name=public --type=LoadBalancer --port=$PORT --target-port=5678
    nearMisses:
      - actions:
          apply: site.yaml
        fails: 1
      - actions:
          apply: site.yaml
          replace:
            - from: "type: NodePort"
              to: "type: LoadBalancer"
        fails: 2
debrief:
  en: A LoadBalancer Service gets one address in front of all the nodes. Visitors call its `port`, and need not know any node.
  zh-CN: LoadBalancer 类型的 Service 在所有节点前面有一个统一的地址。访客访问它的 `port` 就行，不必知道任何节点。
ability:
  en: Publish a site at an outside address that depends on no single node.
  zh-CN: 用不依赖单个节点的外部地址发布网站。
