id: check-survival
revision: 2
variables:
  NODE: [node-2, node-3, node-1]
title:
  en: 'Check: a node may fail'
  zh-CN: 检验：节点可能出故障
about:
  en: Prepare an application for the loss of a node.
  zh-CN: 让应用扛得住一个节点的故障。
cluster: { behaviorVersion: 12, nodes: 3 }
view: cluster

files:
  - name: tickets.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: tickets
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: tickets
        template:
          metadata:
            labels:
              app: tickets
          spec:
            nodeName: $NODE
            containers:
              - name: tickets
                image: hashicorp/http-echo:1.0
                env:
                  - name: ECHO_TEXT
                    value: Concert tickets
                readinessProbe:
                  tcpSocket: {port: 5678}
                lifecycle:
                  preStop:
                    sleep: {seconds: 5}
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: tickets
      spec:
        type: LoadBalancer
        selector:
          app: tickets
        ports:
          - port: 80
            targetPort: 5678
            nodePort: 30080

setup:
  - apply: tickets.yaml

tasks:
  - ask:
      en: If `$NODE` loses power, `tickets` is gone for good. Prepare it for the loss of any node.
      zh-CN: 一旦 `$NODE` 断电，`tickets` 就再也起不来了。请让它扛得住任何一个节点的故障。
    checklist:
      - text:
          en: It runs on several nodes
          zh-CN: 运行在多个节点上
        goal:
          - objects: { kind: pods, selector: app=tickets, where: { spec.nodeName: { not: node-1 }, 'status.conditions[type=Ready].status': 'True' } }
          - objects: { kind: pods, selector: app=tickets, where: { spec.nodeName: { not: node-2 }, 'status.conditions[type=Ready].status': 'True' } }
          - objects: { kind: pods, selector: app=tickets, where: { spec.nodeName: { not: node-3 }, 'status.conditions[type=Ready].status': 'True' } }
        unmet:
          - en: No pod would be left if node-1 failed.
            zh-CN: 如果 node-1 出故障，就一个 Pod 也不剩。
          - en: No pod would be left if node-2 failed.
            zh-CN: 如果 node-2 出故障，就一个 Pod 也不剩。
          - en: No pod would be left if node-3 failed.
            zh-CN: 如果 node-3 出故障，就一个 Pod 也不剩。
      - text:
          en: It recovers
          zh-CN: 出故障后能恢复
        needs: [1]
        goal:
          trials: { kinds: [nodeLoss] }
    hints:
      - text:
          en: One pod is not enough. And more pods help only if they may run on different nodes.
          zh-CN: 一个 Pod 不够。多个 Pod 还得分散在不同节点上才有用。
      - text:
          en: 'The line `nodeName: $NODE` puts every pod on that node. Remove it, so that the scheduler chooses.'
          zh-CN: '`nodeName: $NODE` 这一行把所有 Pod 都放到了这个节点上。删掉它，让调度器来选。'
      - text:
          en: 'Write `replicas: 3`, and click **Apply**. The scheduler spreads the pods over the nodes.'
          zh-CN: '写上 `replicas: 3`，再点击**应用**。调度器会把 Pod 分散到各个节点。'
    solution:
      apply: tickets.yaml
      replace:
        - &more { from: 'replicas: 1', to: 'replicas: 3' }
        - &free { from: "      nodeName: $NODE\n", to: '' }
    alternatives:
      - apply: tickets.yaml
        replace: [{ from: 'replicas: 1', to: 'replicas: 2' }, *free]
    nearMisses:
      - actions: { apply: tickets.yaml, replace: [*more] }
        fails: 1
      - actions: { apply: tickets.yaml, replace: [*free] }
        fails: 1

debrief:
  en: Replicas on one node fail together. Let the scheduler spread them.
  zh-CN: 同一个节点上的副本会一起宕机。要让调度器把它们分散开。
ability:
  en: Survive the loss of a node.
  zh-CN: 让应用扛得住一个节点的故障。
docs: /docs/concepts/workloads/pods/disruptions/
