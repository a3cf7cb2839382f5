id: maintenance
title:
  en: Drain a node without downtime
  zh-CN: 不中断服务，腾空节点
about:
  en: Drain a node for maintenance, while a PodDisruptionBudget protects your users.
  zh-CN: 腾空节点进行维护，同时用 PodDisruptionBudget 保护用户。
cluster:
  nodes: 3
view: flow

files:
  - name: budget.yaml
    text: |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: web
      spec:
        minAvailable: 3
        selector:
          matchLabels:
            app: web
  - name: servers.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi

setup:
  - apply: servers.yaml

tasks:
  - ask:
      en: node-1 needs a new kernel. Three web servers are running, and all three are needed. To declare that, apply `budget.yaml`.
      zh-CN: node-1 要更换内核。三个 Web 服务器在运行，一个都不能少。应用 `budget.yaml` 来声明这一点。
    goal:
      objects:
        kind: pdb
        name: web
        where:
          status.currentHealthy: 3
          status.desiredHealthy: 3
          status.disruptionsAllowed: 0
    solution:
      apply: budget.yaml
    learned:
      en: 'A PodDisruptionBudget does not prevent node failures or a direct pod deletion. It limits voluntary evictions, such as a drain: right now it allows none.'
      zh-CN: PodDisruptionBudget 防不了节点故障，也拦不住直接删除 Pod。它限制的是腾空节点这类主动驱逐：现在一个都不许驱逐。

  - ask:
      en: 'Now try to drain the node: `kubectl drain node-1 --ignore-daemonsets`'
      zh-CN: 现在试着腾空节点：`kubectl drain node-1 --ignore-daemonsets`
    goal:
      objects:
        kind: node
        name: node-1
        where:
          spec.unschedulable: true
    solution:
      run: kubectl drain node-1 --ignore-daemonsets
    learned:
      en: The node is cordoned, so no new pods are scheduled there. But evicting its pod would violate the budget. kubectl retries every five seconds; leave it running.
      zh-CN: 节点已被封锁，不再接收新 Pod。但它上面的 Pod 不许驱逐，否则会违反预算。kubectl 每五秒重试一次，让它继续。

  - ask:
      en: 'With a fourth web server, one can be evicted. Set `replicas: 4` in `servers.yaml` and apply it; kubectl is still trying to drain the node.'
      zh-CN: '有了第四个 Web 服务器，就可以撤走一个。在 `servers.yaml` 里写上 `replicas: 4` 并应用；kubectl 还在尝试腾空节点。'
    hint:
      en: 'If you stopped the command, run it again: `kubectl drain node-1 --ignore-daemonsets`'
      zh-CN: 如果你已经结束了那个命令，就再执行一次：`kubectl drain node-1 --ignore-daemonsets`
    goal:
      output:
        of: kubectl get pods -l app=web --field-selector spec.nodeName=node-1 -o name
        equals: ''
    solution:
      apply: servers.yaml
      replace:
        - from: 'replicas: 3'
          to: 'replicas: 4'
    learned:
      en: The new pod had to be ready before the old one could be evicted. The node is empty, and at least three servers were available throughout.
      zh-CN: 新 Pod 就绪之后，旧的才能离开。节点腾空了，而应答的服务器始终不少于三个。

  - ask:
      en: The new kernel is installed. Make node-1 schedulable again.
      zh-CN: 内核换好了。重新让 node-1 接收 Pod。
    hint:
      en: '`kubectl uncordon node-1`'
      zh-CN: '`kubectl uncordon node-1`'
    goal:
      output:
        of: kubectl get node node-1 -o jsonpath={.spec.unschedulable}
        equals: ''
    solution:
      run: kubectl uncordon node-1
    learned:
      en: Its pod does not come back by itself, but the next new pod will find the most room here.
      zh-CN: 原来的 Pod 不会自己回来，但下一个 Pod 会发现这里最空。
