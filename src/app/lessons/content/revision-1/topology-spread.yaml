same: id title about setup
cluster:
  nodes: 3
view: scheduling
files:
  - name: spread.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-6
        labels:
          app: web
      spec:
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: DoNotSchedule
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
  - name: spread-setup.yaml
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
        name: web-3
        labels:
          app: web
      spec:
        nodeName: node-2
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
        name: web-4
        labels:
          app: web
      spec:
        nodeName: node-2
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
        name: web-5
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
tasks:
  - from: 1
    same: solution
    ask:
      en: The three zones run 2, 2 and 1 web pods, and `maxSkew` is 1. Apply `spread.yaml`, then follow the decision.
      zh-CN: 三个可用区分别有 2、2、1 个 web Pod，`maxSkew` 是 1。应用 `spread.yaml`，然后观察这次决策。
    goal:
      output:
        of: kubectl get pod web-6 -o jsonpath={.spec.nodeName}
        matches: ^node-3
    learned:
      en: In zone-a or zone-b the pod would make 3 against 1 in zone-c, a skew of 2. Only zone-c is allowed.
      zh-CN: 如果放进 zone-a 或 zone-b，就是 3 个对 zone-c 的 1 个，偏差为 2。所以只能去 zone-c。
  - ask:
      en: The view shows the counts from before `web-6` was placed. With it, every zone has 2 web pods. Where may the next one go?
      zh-CN: 视图中的计数是放置 `web-6` 之前的。算上它，每个可用区都有 2 个 web Pod。下一个可以去哪里？
    options:
      - text:
          en: Nowhere
          zh-CN: 哪里都不行
        because:
          en: Unlike anti-affinity, spread limits the difference, not the number.
          zh-CN: 和反亲和性不同，拓扑分布限制的是差距，而不是数量。
      - text:
          en: To any zone
          zh-CN: 任意可用区
        right: true
        because:
          en: 3 against 2 is a skew of 1, which is allowed.
          zh-CN: 3 比 2，偏差为 1，是允许的。
    experiment:
      actions:
        - run: kubectl cordon node-2 node-3
        - apply: spread.yaml
          replace:
            - from: web-6
              to: in-a
        - run: kubectl delete pod in-a
        - run: kubectl cordon node-1
        - run: kubectl uncordon node-2
        - apply: spread.yaml
          replace:
            - from: in-a
              to: in-b
        - run: kubectl delete pod in-b
        - run: kubectl cordon node-2
        - run: kubectl uncordon node-3
        - apply: spread.yaml
          replace:
            - from: in-b
              to: in-c
      goal:
        objects:
          kind: events
          where:
            message:
              matches: in-a to node-1|in-b to node-2|in-c to node-3
          count: 3
  - ask:
      en: "Check it: rename the pod to `web-7` in `spread.yaml` and apply it."
      zh-CN: 验证一下：在 `spread.yaml` 里把 Pod 改名为 `web-7`，再应用。
    goal:
      output:
        of: kubectl get pod web-7 -o jsonpath={.spec.nodeName}
        matches: ^node-
    solution:
      apply: spread.yaml
      replace:
        - from: "name: web-6"
          to: "name: web-7"
    learned:
      en: All three nodes pass the filter. The zone that got this pod is then closed until the others catch up.
      zh-CN: 三个节点都通过了过滤。得到这个 Pod 的可用区，要等其他可用区追上后才能再接收。
