id: challenge-own-nodes
revision: 3
variables:
  APP: [render, search, convert]
  COUNT: [3, 2, 4]
  IMAGE: ['nginx:1.27', 'httpd:2.4', 'redis:7']
title:
  en: 'Challenge: a node for each copy'
  zh-CN: 挑战：每个副本一个节点
about:
  en: Write a Deployment whose pods come back, and request so much CPU that no two share a node.
  zh-CN: 自己写一个 Deployment：Pod 删了能重建，CPU 请求又大到两个副本挤不进同一个节点。
cluster:
  nodes: 4
view: { name: cluster, layers: [requests] }

files:
  - name: $APP.yaml
    text: ''

tasks:
  - ask:
      en: There are four nodes with 4 CPUs each. Write a Deployment `$APP` that runs `$IMAGE`. Each pod must request so much CPU that two never fit on one node.
      zh-CN: 这里有四个节点，各有 4 个 CPU。写一个运行 `$IMAGE` 的 Deployment，名叫 `$APP`。每个 Pod 的 CPU 请求要大到一个节点放不下两个。
    checklist:
      - text:
          en: $COUNT pods with the label `app=$APP` are ready
          zh-CN: $COUNT 个带 `app=$APP` 标签的 Pod 已就绪
        goal:
          - &ready
            objects:
              kind: pods
              selector: app=$APP
              where: { 'status.conditions[type=Ready].status': 'True', 'spec.containers[*].image': { contains: $IMAGE } }
              count: $COUNT
          # The old pods of a stuck rollout are ready too.
          - objects: { kind: pods, selector: app=$APP, where: { 'status.conditions[type=Ready].status': 'True' }, every: true }
      - text:
          en: They come back when they are all deleted
          zh-CN: 全部删除后，Pod 能自动重建
        after: [kubectl delete pods -l app=$APP]
        goal: *ready
        unmet:
          - en: The test deleted them, and did not get $COUNT ready pods back.
            zh-CN: 测试删除了这些 Pod，之后就绪的 Pod 没有恢复到 $COUNT 个。
      - text:
          en: Scaled to five, one pod would find no node with enough CPU
          zh-CN: 如果扩容到五个，会有一个 Pod 因 CPU 不足而找不到节点
        after: [kubectl uncordon node-1 node-2 node-3 node-4, kubectl scale deployment $APP --replicas=5]
        goal:
          - objects: { kind: pods, selector: app=$APP, where: { status.phase: Running }, count: { max: 4 } }
          - objects: { kind: pods, selector: app=$APP, where: { status.phase: Running }, count: 4 }
          - objects: { kind: pods, selector: app=$APP, where: { 'status.conditions[type=PodScheduled].message': { contains: 4 Insufficient cpu } } }
          - objects: { kind: pods, selector: app=$APP, count: { max: 5 } }
        unmet:
          - en: The test scaled to five, and all five pods got a node.
            zh-CN: 测试扩容到五个副本，结果五个 Pod 都分到了节点。
          - en: The test tried to scale Deployment `$APP` to five. Fewer than four pods ran.
            zh-CN: 测试尝试把 Deployment `$APP` 扩容到五个副本，但运行起来的 Pod 不到四个。
          - en: The test tried to scale Deployment `$APP` to five. No pod lacked CPU on all four nodes.
            zh-CN: 测试尝试把 Deployment `$APP` 扩容到五个副本，但没有哪个 Pod 是因为四个节点的 CPU 都不够而无法调度。
          - en: The test scaled to five, and found more than five pods. Is an update of the Deployment stuck?
            zh-CN: 测试扩容到五个副本，却发现 Pod 不止五个。Deployment 的更新是不是卡住了？
    hints:
      - text:
          en: The scheduler adds up requests. Which amount fits into 4 CPUs once, but not twice?
          zh-CN: 调度器会把资源请求加起来。请求值设为多少，4 个 CPU 才只够一个 Pod 用，而不够两个？
      - when: { objects: { kind: deployment, name: $APP, count: 0 } }
        text:
          en: 'There is no Deployment named `$APP` yet. This prints one to start from: `$ kubectl create deployment $APP --image=$IMAGE --dry-run=client -o yaml`'
          zh-CN: 还没有名为 `$APP` 的 Deployment。这条命令会打印一份清单，可在此基础上修改：`$ kubectl create deployment $APP --image=$IMAGE --dry-run=client -o yaml`
      - when: { objects: { kind: deployment, name: $APP, where: { spec.template.metadata.labels.app: { not: $APP } } } }
        text:
          en: 'The pod template lacks the label `app: $APP`. The `selector` needs it too, and cannot be changed, so delete the Deployment before you apply the file again.'
          zh-CN: 'Pod 模板里没有 `app: $APP` 标签。`selector` 里也要写这个标签，而这个字段不能修改，所以要先删除 Deployment，再重新应用文件。'
      - when: { objects: { kind: deployment, name: $APP, where: { spec.replicas: { not: $COUNT } } } }
        text:
          en: The number of pods is `replicas`, directly under `spec`.
          zh-CN: Pod 的数量由 `spec` 下的 `replicas` 决定。
      - when: { objects: { kind: pods, where: { 'status.conditions[type=PodScheduled].status': 'False' } } }
        text:
          en: A pod fits on no node. Lower its request, or delete other pods that take up the room.
          zh-CN: 有 Pod 在哪个节点都放不下。请调低资源请求，或者删掉占着资源的其他 Pod。
      - when: { objects: { kind: deployment, name: $APP } }
        text:
          en: 'The request belongs to the container, beside `image`: `resources: {requests: {cpu: "3"}}`'
          zh-CN: '资源请求写在容器里，和 `image` 并列：`resources: {requests: {cpu: "3"}}`'
    solution:
      apply: $APP.yaml
      text: &solution |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: $APP
        spec:
          replicas: $COUNT
          selector:
            matchLabels: {app: $APP}
          template:
            metadata:
              labels: {app: $APP}
            spec:
              containers:
                - name: app
                  image: $IMAGE
                  resources:
                    requests: {cpu: "3"}
    alternatives:
      - - run: kubectl create deployment $APP --image=$IMAGE --replicas=$COUNT
        - run: kubectl set resources deployment $APP --limits=cpu=2500m
    nearMisses:
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: 'cpu: "3"', to: 'cpu: "5"' }] }
        fails: 1
      - actions:
          - run: kubectl run one --image=$IMAGE --labels=app=$APP
          - run: kubectl run two --image=$IMAGE --labels=app=$APP
          - run: kubectl run three --image=$IMAGE --labels=app=$APP
        fails: 2
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: 'cpu: "3"', to: 'cpu: "1"' }] }
        fails: 3
      # The rollout is stuck: the old pods are ready, and the new one fits on no node.
      - actions:
          - { apply: $APP.yaml, text: *solution, replace: [{ from: 'cpu: "3"', to: 'cpu: "1"' }] }
          - { apply: $APP.yaml, text: *solution, replace: [{ from: 'cpu: "3"', to: 'cpu: "5"' }] }
        fails: 1
      # Two pods fit on a node, but two nodes are cordoned.
      - actions:
          - run: kubectl cordon node-3 node-4
          - apply: $APP.yaml
            text: *solution
            replace:
              - { from: 'cpu: "3"', to: 'cpu: 1500m' }
        fails: 3

debrief:
  en: A Deployment stores how many pods you want, and its controllers restore that number. The requests in its template decide how many of them fit on a node.
  zh-CN: Deployment 记下你要多少个 Pod，控制器负责维持这个数量。模板里的资源请求则决定一个节点能放下几个 Pod。
ability:
  en: Write a Deployment whose requests decide how its pods share nodes.
  zh-CN: 写出 Deployment，并用资源请求决定 Pod 如何分布在节点上。
docs: /docs/concepts/workloads/controllers/deployment/
