same: id variables title view docs
about:
  en: Prepare your site for the loss of a node.
  zh-CN: 让你的网站经得起一个节点的故障。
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
        replicas: 1
        selector:
          matchLabels:
            app: site
        template:
          metadata:
            labels:
              app: site
          spec:
            nodeName: $NODE
            containers:
              - name: site
                image: hashicorp/http-echo:1.0
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
                readinessProbe:
                  tcpSocket: {port: 5678}
                lifecycle:
                  preStop:
                    sleep: {seconds: 5}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        type: LoadBalancer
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
      en: If `$NODE` loses power, your site is gone for good. Change that. Whichever node fails, a pod of your site must already be running on another.
      zh-CN: 一旦 `$NODE` 断电，你的网站就再也起不来了。请改变这种状况：不管哪个节点出故障，别的节点上都已经有网站的 Pod 在运行。
    checklist:
      - text:
          en: Your site has ready pods on at least two nodes
          zh-CN: 网站在至少两个节点上有就绪的 Pod
        goal:
          - objects:
              kind: pods
              selector: app=site
              where:
                spec.nodeName:
                  not: node-1
                status.conditions[type=Ready].status: "True"
          - objects:
              kind: pods
              selector: app=site
              where:
                spec.nodeName:
                  not: node-2
                status.conditions[type=Ready].status: "True"
          - objects:
              kind: pods
              selector: app=site
              where:
                spec.nodeName:
                  not: node-3
                status.conditions[type=Ready].status: "True"
        unmet:
          - en: No pod of your site would be left if node-1 failed.
            zh-CN: 如果 node-1 出故障，网站一个 Pod 也不剩。
          - en: No pod of your site would be left if node-2 failed.
            zh-CN: 如果 node-2 出故障，网站一个 Pod 也不剩。
          - en: No pod of your site would be left if node-3 failed.
            zh-CN: 如果 node-3 出故障，网站一个 Pod 也不剩。
      - text:
          en: It recovers from the loss of a node
          zh-CN: 失去一个节点后，网站能恢复
        needs:
          - 1
        goal:
          trials:
            kinds:
              - nodeLoss
    solution:
      apply: site.yaml
      replace:
        - from: "replicas: 1"
          to: "replicas: 3"
        - from: |2
                  nodeName: $NODE
          to: ""
    alternatives:
      - apply: site.yaml
        replace:
          - from: "replicas: 1"
            to: "replicas: 2"
          - from: |2
                    nodeName: $NODE
            to: ""
    nearMisses:
      - actions:
          apply: site.yaml
          replace:
            - from: "replicas: 1"
              to: "replicas: 3"
        fails: 1
      - actions:
          apply: site.yaml
          replace:
            - from: |2
                      nodeName: $NODE
              to: ""
        fails: 1
debrief:
  en: Replicas protect a site only if they do not all fail together. Leave the choice of nodes to the scheduler, which spreads them.
  zh-CN: 副本要分散部署，才不会一起宕机。把选节点的事交给调度器，它会把副本分散开。
ability:
  en: Make a site survive the loss of a node.
  zh-CN: 让网站经得起一个节点的故障。
