id: check-scheduling
revision: 2
variables:
  CPUS: [7, 8, 9]
  COUNT: [3, 5, 3]
  FIT: [3, 2, 4]
  SHARE: [4, 3, 6]
title:
  en: 'Check: room for every pod'
  zh-CN: 检验：让每个 Pod 都放得下
about:
  en: Work out how much CPU each pod can reserve.
  zh-CN: 算一算每个 Pod 能预留多少 CPU。
cluster:
  behaviorVersion: 12
  nodes:
    - { name: node-1, cpu: $CPUS }
    - { name: node-2, cpu: $CPUS }
view: { name: cluster, layers: [requests] }

files:
  - name: video.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: video
      spec:
        replicas: $COUNT
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: video
        template:
          metadata:
            labels:
              app: video
          spec:
            containers:
              - name: video
                image: nginx:1.27
                resources:
                  requests:
                    cpu: "5"

setup:
  - apply: video.yaml

tasks:
  - ask:
      en: A video service has $COUNT pods, and two nodes with $CPUS CPUs each. Give its pods as much CPU as you can.
      zh-CN: 一个视频服务有 $COUNT 个 Pod，两个节点各有 $CPUS 个 CPU。请给每个 Pod 预留尽量多的 CPU。
    checklist:
      - text:
          en: All $COUNT pods run
          zh-CN: $COUNT 个 Pod 都在运行
        goal:
          objects: { kind: pods, selector: app=video, where: { 'status.conditions[type=Ready].status': 'True' }, count: $COUNT, every: true }
      - text:
          en: Each reserves as many whole CPUs as can fit
          zh-CN: 每个 Pod 预留尽量多的 CPU（取整数）
        needs: [1]
        goal:
          objects: { kind: pods, selector: app=video, where: { 'spec.containers[0].resources.requests.cpu': { quantity: $FIT } }, every: true }
        unmet:
          - en: They run, but this is not the largest whole number of CPUs that fits on the two nodes.
            zh-CN: Pod 都运行了，但即使 CPU 请求取更大的整数，两个节点也放得下。
    hints:
      - text:
          en: A pod cannot be split between nodes. How many of the $COUNT pods must the fuller node hold?
          zh-CN: 一个 Pod 不能拆到两个节点上。共 $COUNT 个 Pod，较满的那个节点要放几个？
      - text:
          en: Divide one node’s $CPUS CPUs by that number, and round down. The result goes under `requests` in `video.yaml`.
          zh-CN: 用一个节点的 $CPUS 个 CPU 除以这个数，再向下取整。结果写在 `video.yaml` 的 `requests` 下面。
      - text:
          en: 'Write `cpu: "$FIT"`, and click **Apply**.'
          zh-CN: '写上 `cpu: "$FIT"`，再点击**应用**。'
    solution:
      apply: video.yaml
      replace: [{ from: 'cpu: "5"', to: 'cpu: "$FIT"' }]
    alternatives:
      - run: kubectl set resources deployment video --requests=cpu=$FIT
    nearMisses:
      # The cluster has this many CPUs for each pod, but no node has.
      - actions: { apply: video.yaml, replace: [{ from: 'cpu: "5"', to: 'cpu: "$SHARE"' }] }
        fails: 1
      - actions: { apply: video.yaml, replace: [{ from: 'cpu: "5"', to: 'cpu: "1"' }] }
        fails: 2

debrief:
  en: Requests add up node by node. What is left on different nodes cannot serve one pod.
  zh-CN: 请求值按节点累加。不同节点上剩下的 CPU，不能凑起来给同一个 Pod 用。
ability:
  en: Choose requests with which every pod gets a node.
  zh-CN: 选择合适的请求值，让每个 Pod 都分到节点。
docs: /docs/concepts/scheduling-eviction/kube-scheduler/
