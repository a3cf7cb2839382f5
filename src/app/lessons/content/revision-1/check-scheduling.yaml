same: id variables title view ability docs
about:
  en: Work out how much CPU your site’s pods can reserve.
  zh-CN: 算一算网站的每个 Pod 能预留多少 CPU。
cluster:
  behaviorVersion: 11
  nodes:
    - name: node-1
      cpu: $CPUS
    - name: node-2
      cpu: $CPUS
files:
  - name: site.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: $COUNT
        strategy:
          type: Recreate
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
                resources:
                  requests:
                    cpu: "5"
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
  - ask:
      en: Your site has $COUNT pods, but not all of them get a node. Each of the two nodes has $CPUS CPUs. Reserve for each pod the largest whole number of CPUs with which all $COUNT run.
      zh-CN: 你的网站有 $COUNT 个 Pod，但有的分不到节点。两个节点各有 $CPUS 个 CPU。请在 $COUNT 个 Pod 都能运行的前提下，给每个 Pod 预留尽量多的 CPU，取整数。
    checklist:
      - text:
          en: All $COUNT pods of your site run
          zh-CN: 网站的 $COUNT 个 Pod 都在运行
        goal:
          objects:
            kind: pods
            selector: app=site
            where:
              status.conditions[type=Ready].status: "True"
            count: $COUNT
            every: true
      - text:
          en: Each reserves as many whole CPUs as can fit
          zh-CN: 每个 Pod 都预留了放得下的最多整数个 CPU
        needs:
          - 1
        goal:
          objects:
            kind: pods
            selector: app=site
            where:
              spec.containers[0].resources.requests.cpu:
                quantity: $FIT
            every: true
        unmet:
          - en: They run, but this is not the largest whole number of CPUs that fits on the two nodes.
            zh-CN: Pod 都运行了，但这还不是两个节点放得下的最大整数。
    hints:
      - text:
          en: A pod cannot be split between nodes. How many of the $COUNT pods must the fuller node hold?
          zh-CN: 一个 Pod 不能拆到两个节点上。$COUNT 个 Pod 里，较满的那个节点要放几个？
      - text:
          en: Divide one node’s $CPUS CPUs by that number, and round down. The result goes under `requests` in `site.yaml`.
          zh-CN: 用一个节点的 $CPUS 个 CPU 除以这个数，再向下取整。结果写在 `site.yaml` 的 `requests` 下面。
      - text:
          en: 'Write `cpu: "$FIT"`, and click **Apply**.'
          zh-CN: '写上 `cpu: "$FIT"`，再点击**应用**。'
    solution:
      apply: site.yaml
      replace:
        - from: 'cpu: "5"'
          to: 'cpu: "$FIT"'
    alternatives:
      - run: kubectl set resources deployment site --requests=cpu=$FIT
    nearMisses:
      - actions:
          apply: site.yaml
          replace:
            - from: 'cpu: "5"'
              to: 'cpu: "$SHARE"'
        fails: 1
      - actions:
          apply: site.yaml
          replace:
            - from: 'cpu: "5"'
              to: 'cpu: "1"'
        fails: 2
debrief:
  en: The scheduler adds up what the pods on each node request. CPUs that are left over on different nodes cannot be put together for one pod.
  zh-CN: 调度器按节点累加 Pod 的请求值。不同节点上剩下的 CPU，不能凑起来给同一个 Pod 用。
