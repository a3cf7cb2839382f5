id: maintenance
revision: 3
title:
  en: Drain a node without downtime
  zh-CN: 不中断服务，腾空节点
about:
  en: Drain a node for maintenance, while a PodDisruptionBudget protects your users.
  zh-CN: 腾空节点进行维护，同时用 PodDisruptionBudget 保护用户。
cluster:
  nodes: 3
view: cluster

files:
  - name: budget.yaml
    text: |
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata:
        name: web
      spec:
        minAvailable: 1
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
      en: node-1 needs a new kernel. Three web servers are running, and all three are needed at any time. Change the PodDisruptionBudget in `budget.yaml` to say so, and apply it.
      zh-CN: node-1 要更换内核。三个 Web 服务器在运行，任何时候一个都不能少。修改 `budget.yaml` 里的 PodDisruptionBudget 来声明这一点，然后应用。
    hints:
      - text:
          en: '`minAvailable` is the number of selected pods that must stay ready.'
          zh-CN: '`minAvailable` 表示选中的 Pod 里必须保持就绪的数量。'
      - text:
          en: 'Write `minAvailable: 3`.'
          zh-CN: '写成 `minAvailable: 3`。'
    wanted:
      en: A budget `web` that needs all three healthy pods.
      zh-CN: 名为 `web` 的干扰预算要求三个 Pod 全部健康。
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
      replace: [{ from: 'minAvailable: 1', to: 'minAvailable: 3' }]
    learned:
      en: Like a Service, the budget finds its pods by their labels. It counts three healthy ones, and wants three.
      zh-CN: 和 Service 一样，干扰预算按标签找到 Pod。目前健康的 Pod 有三个，预算要求的也是三个。

  - ask:
      en: 'Now try to drain the node: `kubectl drain node-1 --ignore-daemonsets`'
      zh-CN: 现在试着腾空节点：`kubectl drain node-1 --ignore-daemonsets`
    predict:
      - ask:
          en: A drain evicts a node’s pods, and waits while a budget forbids that. Your budget wants all three web servers. You are about to drain node-1, and change nothing else. What happens to its web server in the end?
          zh-CN: 腾空节点就是驱逐它上面的 Pod，干扰预算不允许时就先等着。你的预算要求三个 Web 服务器一个不少。接下来你要腾空 node-1，别的都不改。该节点上的 Web 服务器最终会怎样？
        options:
          - text:
              en: It leaves once a replacement has started
              zh-CN: 先补建一个，再驱逐它
            because:
              en: That is how a rolling update works. A drain only evicts, and a ReplicaSet replaces a pod only after that.
              zh-CN: 滚动更新才是这样。腾空只负责驱逐，而 ReplicaSet 要等 Pod 被驱逐之后才会补建。
          - text:
              en: It is evicted anyway, once the wait times out
              zh-CN: 等待超时后，仍然被强制驱逐
            because:
              en: The API server refuses the eviction every time. With `--timeout`, kubectl only gives up, and the pod stays.
              zh-CN: API 服务器每次都会拒绝驱逐。即使加上 `--timeout`，也只是 kubectl 放弃，Pod 仍然留着。
          - text:
              en: It stays where it is, and the drain is stuck
              zh-CN: 它留在原处，腾空一直卡着
            right: true
            because:
              en: A budget that equals the number of replicas allows no eviction, and nobody adds a pod for you.
              zh-CN: 预算要求的数量等于副本数时，一个 Pod 也不许驱逐，集群也不会替你多加一个。
        experiment:
          actions:
            run: kubectl drain node-1 --ignore-daemonsets --timeout=60s
          goal:
            - ran: { command: drain, output: { contains: disruption budget }, exitCode: 1 }
            - objects: { kind: pods, where: { spec.nodeName: node-1 }, count: 1 }
            - objects: { kind: pods, count: 3 }
    hints:
      - when:
          - objects: { kind: node, name: node-1, where: { spec.unschedulable: true } }
          - not: &drained { ran: { command: 'drain.*node-1' } }
        text:
          en: 'A cordon only keeps new pods away. A drain also evicts those that are there: `$ kubectl drain node-1 --ignore-daemonsets`'
          zh-CN: 封锁只是不让新的 Pod 进来，腾空还会驱逐已有的 Pod：`$ kubectl drain node-1 --ignore-daemonsets`
    wanted:
      en: A drain of node-1 that has begun.
      zh-CN: 已开始腾空 node-1。
    goal:
      - objects: { kind: node, name: node-1, where: { spec.unschedulable: true } }
      - *drained
    solution:
      run: kubectl drain node-1 --ignore-daemonsets
    learned:
      en: The node is cordoned, so no new pods are scheduled there. A drain then evicts its pods. While that would violate a budget, kubectl retries every five seconds. If yours is retrying, leave it running.
      zh-CN: 节点已被封锁，新的 Pod 不会再调度到这里。腾空的下一步是驱逐 Pod；只要驱逐会违反干扰预算，kubectl 就每五秒重试一次。如果命令正在重试，就让它继续运行。

  - ask:
      en: 'The budget lets no drain finish. Let it succeed while the budget still asks for three: change the Deployment, for example in `servers.yaml`. If the drain is not running, start it again.'
      zh-CN: 有干扰预算拦着，腾空完成不了。请在预算仍要求三个 Pod 的前提下，想办法让腾空成功：修改 Deployment，比如改好 `servers.yaml` 再应用。如果腾空命令没在运行，就再运行一次。
    hints:
      - when: { objects: { kind: pdb, name: web, where: { status.desiredHealthy: { min: 3 } }, count: 0 } }
        text:
          en: 'No budget asks for three pods any more. Apply `budget.yaml` with `minAvailable: 3`.'
          zh-CN: '现在没有干扰预算要求三个 Pod 了。请应用写着 `minAvailable: 3` 的 `budget.yaml`。'
      - when:
          - objects: { kind: deployment, name: web, where: { status.readyReplicas: { min: 4 } } }
          - objects: { kind: pdb, name: web, where: { status.disruptionsAllowed: { min: 1 } } }
          - objects: { kind: pods, selector: app=web, where: { spec.nodeName: node-1 } }
        text:
          en: 'The budget now allows an eviction, but only a running drain asks for one: `$ kubectl drain node-1 --ignore-daemonsets`'
          zh-CN: 干扰预算现在允许驱逐了，但得有腾空命令在运行，才会发起驱逐：`$ kubectl drain node-1 --ignore-daemonsets`
      - text:
          en: Three web servers must be left after one is evicted. How many does that take?
          zh-CN: 驱逐一个 Pod 后还得剩下三个，那么一共需要几个？
      - text:
          en: 'Set `replicas: 4`. If you stopped the drain, type `$ kubectl drain node-1 --ignore-daemonsets` again.'
          zh-CN: '改成 `replicas: 4`。如果你已经结束了腾空命令，再输入一次 `$ kubectl drain node-1 --ignore-daemonsets`。'
    wanted:
      en: No web pod on node-1, with three always ready and the budget kept. If you stopped the drain, start it again.
      zh-CN: 保留干扰预算，始终有三个 Pod 就绪，且 node-1 上不再有 web 的 Pod。如果腾空被你中止了，请重新运行。
    clues:
      objects: { kind: deployment, name: web, where: { spec.replicas: { min: 4 } } }
    goal:
      - output:
          of: kubectl get pods -l app=web --field-selector spec.nodeName=node-1 -o name
          equals: ''
      - objects: { kind: deployment, name: web, where: { spec.replicas: { min: 4 } } }
      - objects: { kind: pdb, name: web, where: { status.desiredHealthy: { min: 3 } } }
    solution:
      apply: servers.yaml
      replace:
        - from: 'replicas: 3'
          to: 'replicas: 4'
    nearMisses:
      - actions:
          - run: kubectl delete pdb web
    learned:
      en: No web server is left on the node. A budget of three allows an eviction only once a fourth pod is ready, so a drain never leaves fewer than three.
      zh-CN: 这个节点上已经没有 Web 服务器了。预算要求三个 Pod 时，要等第四个 Pod 就绪才允许驱逐，所以腾空不会让可用的服务器少于三个。

  - ask:
      en: The new kernel is installed, but node-1 is still cordoned. Let it take pods again, with kubectl’s verb `uncordon`.
      zh-CN: 内核换好了，但 node-1 仍处于封锁状态。用 kubectl 的 `uncordon` 子命令让该节点重新接收 Pod。
    hints:
      - text:
          en: Like `drain`, it takes the name of the node.
          zh-CN: 和 `drain` 一样，后面跟节点的名字。
      - text:
          en: Type `$ kubectl uncordon node-1`
          zh-CN: 输入 `$ kubectl uncordon node-1`
    wanted:
      en: node-1 schedulable again.
      zh-CN: node-1 恢复为可调度。
    clues:
      objects: { kind: node, name: node-1, where: { spec.unschedulable: false } }
    goal:
      output:
        of: kubectl get node node-1 -o jsonpath={.spec.unschedulable}
        equals: ''
    solution:
      run: kubectl uncordon node-1
    learned:
      en: Its pod does not come back by itself, but the next new pod will find the most room here.
      zh-CN: 原来的 Pod 不会自己回来，但这个节点现在最空闲，之后新建的 Pod 会优先调度过来。

debrief:
  en: A drain cordons a node and evicts its pods, as far as their budgets allow. A budget needs a spare replica, and does not protect against a node failure or a direct deletion.
  zh-CN: 腾空会先封锁节点，再在干扰预算允许的范围内驱逐 Pod。干扰预算需要有富余的副本，而且防不了节点故障和直接删除。
ability:
  en: Drain a node, and protect an application with a budget meanwhile.
  zh-CN: 腾空节点，同时用干扰预算保护应用。
docs: /docs/tasks/administer-cluster/safely-drain-node/
