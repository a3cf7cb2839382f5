id: anti-affinity
revision: 3
title:
  en: Replicas apart
  zh-CN: 把副本分开
about:
  en: Keep replicas apart with anti-affinity, and see what happens when nodes run out.
  zh-CN: 用反亲和性把副本分开，并看看节点不够时会怎样。
cluster:
  nodes: 3
view: scheduling

files:
  - name: anti-affinity.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-3
        labels:
          app: web
      spec:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: web
        containers:
          - name: web
            image: nginx:1.27
            resources:
              requests:
                cpu: "1"
                memory: 1Gi
  - name: anti-affinity-setup.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-1
        labels:
          app: web
      spec:
        nodeName: node-1
        containers:
          - name: web
            image: nginx:1.27
            resources:
              requests:
                cpu: "1"
                memory: 1Gi
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-2
        labels:
          app: web
      spec:
        nodeName: node-3
        containers:
          - name: web
            image: nginx:1.27
            resources:
              requests:
                cpu: "1"
                memory: 1Gi
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: batch
        labels:
          app: batch
      spec:
        nodeName: node-2
        containers:
          - name: batch
            image: redis:7
            resources:
              requests:
                cpu: "2"
                memory: 2Gi

setup:
  - apply: anti-affinity-setup.yaml

tasks:
  - ask:
      en: Two web pods are running. The third must not share a node with them. Apply `anti-affinity.yaml`, then follow the decision.
      zh-CN: 已有两个 web Pod 在运行，第三个不能和它们共用节点。应用 `anti-affinity.yaml`，然后观察这次决策。
    wanted:
      en: A pod `web-3` on the node that has no web pod.
      zh-CN: Pod `web-3` 位于还没有 web Pod 的节点上。
    goal:
      objects: { kind: pod, name: web-3, where: { spec.nodeName: node-2 } }
    solution:
      apply: anti-affinity.yaml
    learned:
      en: The rule rejects every node that already runs a pod labelled `app=web`. With one replica on each node, a node failure can take down only one.
      zh-CN: 凡是已经运行着 `app=web` Pod 的节点，都会被这条规则排除。每个节点只放一个副本，坏一个节点最多损失一个副本。

  - ask:
      en: Add a fourth replica, `web-4`, with the same rule.
      zh-CN: 用同样的规则再加第四个副本 `web-4`。
    view: { name: cluster, layers: [control-plane] }
    wanted:
      en: A pod `web-4` with the same rule, while the other three still run.
      zh-CN: 其他三个 Pod 还在运行时，再加一个规则相同的 Pod `web-4`。
    goal: &waits
      objects: { kind: pod, name: web-4, where: { 'status.conditions[type=PodScheduled].reason': Unschedulable } }
    hints:
      - when: { objects: { kind: pod, name: web-4, where: { spec.nodeName: { exists: true } } } }
        text:
          en: '`web-4` found a node. Check that its rule still selects `app: web`, and that the other three still run. Then run `$ kubectl delete pod web-4`, and apply the file again.'
          zh-CN: '`web-4` 分到了节点。请检查它的规则是否仍然匹配 `app: web`，其他三个 Pod 是否还在运行。然后运行 `$ kubectl delete pod web-4`，再重新应用。'
      - text:
          en: The same file makes another pod if you change the name.
          zh-CN: 只要改个名字，同一个文件就能再创建一个 Pod。
      - text:
          en: 'In `anti-affinity.yaml`, write `name: web-4` and apply it.'
          zh-CN: '在 `anti-affinity.yaml` 里改成 `name: web-4`，再应用。'
    solution: &fourth
      apply: anti-affinity.yaml
      replace: [{ from: 'name: web-3', to: 'name: web-4' }]
    predict:
      - ask:
          en: Each node now runs one web pod, and has room for more. You will add a fourth with the same anti-affinity. Where does it end up?
          zh-CN: 现在每个节点上都有一个 web Pod，资源也都有富余。接下来你要加上第四个 Pod，反亲和性规则不变。它最后会在哪里？
        options:
          - text:
              en: node-1, next to `web-1`
              zh-CN: node-1，和 `web-1` 挤在一起
            at: nodes//node-1
            because:
              en: The scheduler never relaxes a required rule, even if no other node is left.
              zh-CN: 即使没有别的节点可选，调度器也不会放宽硬性规则。
          - text:
              en: node-2, in place of `web-3`
              zh-CN: node-2，顶替原来的 `web-3`
            at: nodes//node-2
            because:
              en: Anti-affinity keeps the new pod out. It does not push a running pod away.
              zh-CN: 反亲和性挡住的是新 Pod，不会赶走正在运行的 Pod。
          - text:
              en: Pending, at the scheduler
              zh-CN: 留在调度器，Pending
            at: kube-scheduler
            right: true
            because:
              en: The rule is a filter, and all three nodes fail it.
              zh-CN: 这条规则用于过滤，三个节点都会被排除。
        experiment: { actions: *fourth, goal: *waits }
    learned:
      en: '`web-4` stays Pending. Required anti-affinity by hostname lets no more replicas run than there are nodes.'
      zh-CN: '`web-4` 一直 Pending。按主机名设置硬性反亲和性后，能运行的副本不会多于节点数。'

  - ask:
      en: Free a node for `web-4`, by deleting one of the running web pods, such as the one on node-1.
      zh-CN: 删除一个运行中的 web Pod（比如 node-1 上的那个），给 `web-4` 腾出一个节点。
    view: { name: scheduling, select: pods/default/web-4 }
    wanted:
      en: One of the other web pods deleted, and a node for `web-4`.
      zh-CN: 删除另外三个 web Pod 中的一个，让 `web-4` 分到节点。
    goal:
      - &placed
        objects: { kind: pod, name: web-4, where: { spec.nodeName: { exists: true } } }
      - objects: { kind: pods, where: { metadata.name: { matches: '^web-[123]$' } }, count: { max: 2 } }
    hints:
      - when: *placed
        text:
          en: '`web-4` got a node in another way. This task asks you to delete `web-1`, `web-2` or `web-3`.'
          zh-CN: '`web-4` 是靠别的办法分到节点的。这个任务要求删除 `web-1`、`web-2` 或 `web-3`。'
      - when:
          - objects: { kind: pod, name: batch, count: 0 }
          - objects: { kind: pods, selector: app=web, count: 4 }
        text:
          en: '`web-4` does not lack room. The pods with `app=web` keep it out, and `batch` was not one of them.'
          zh-CN: '`web-4` 缺的不是资源。挡住它的是带 `app=web` 标签的 Pod，而 `batch` 没有这个标签。'
      - text:
          en: '`$ kubectl get pods -o wide` shows each pod’s node.'
          zh-CN: '`$ kubectl get pods -o wide` 会显示每个 Pod 所在的节点。'
      - text:
          en: '`$ kubectl delete pod web-1`'
          zh-CN: '`$ kubectl delete pod web-1`'
    solution:
      run: kubectl delete pod web-1
    nearMisses:
      - actions: { fault: { type: nodeAdd, node: { name: node-4 } } }
    learned:
      en: The scheduler retries once the pod is gone. To let replicas share a node when they must, use preferred anti-affinity.
      zh-CN: 旧 Pod 一消失，调度器就会重新尝试调度。如果允许副本在必要时共用节点，可以改用偏好规则。

debrief:
  en: Anti-affinity keeps replicas apart, so that one failure takes only one of them. If it is required, the replicas beyond the number of nodes stay Pending.
  zh-CN: 反亲和性把副本分开，一次故障只会影响其中一个。如果是硬性规则，超出节点数的副本会一直 Pending。
ability:
  en: Keep replicas on different nodes.
  zh-CN: 让副本分散在不同的节点上。
docs: /docs/concepts/scheduling-eviction/assign-pod-node/
