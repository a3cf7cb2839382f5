id: challenge-release
revision: 4
variables:
  APP: [news, wiki, forum]
  COUNT: [4, 5, 6]
  MOST: [8, 9, 10]
title:
  en: 'Challenge: ready for a crowd and a bad release'
  zh-CN: 挑战：经得起人潮和坏版本
about:
  en: Write a Deployment that scales with its load, and that a broken version cannot harm.
  zh-CN: 自己写出一个能随负载扩缩、又不怕坏版本的 Deployment。
view: apps

files:
  - name: $APP.yaml
    text: ''

tasks:
  - ask:
      en: Run `nginx:1.27`, which listens on port 80, as the Deployment `$APP`. Prepare it for more load and for a broken release. Start from the empty file.
      zh-CN: 用名为 `$APP` 的 Deployment 运行 `nginx:1.27`（监听 80 端口），让它能应对负载升高和有问题的新版本。请从空文件写起。
    checklist:
      - text:
          en: At least $COUNT pods with the label `app=$APP` are ready
          zh-CN: 至少 $COUNT 个带 `app=$APP` 标签的 Pod 已就绪
        goal:
          - objects: { kind: deployment, name: $APP }
          - objects: { kind: pods, selector: app=$APP, where: &ready { 'status.conditions[type=Ready].status': 'True' }, count: { min: $COUNT }, every: true }
          - objects: { kind: pods, selector: app=$APP, where: { 'spec.containers[*].image': { contains: 'nginx:1.27' } }, every: true }
        unmet:
          - null
          - null
          - en: One of them does not run `nginx:1.27`.
            zh-CN: 其中有 Pod 运行的不是 `nginx:1.27`。
      - text:
          en: Its autoscaler has minimum $COUNT and maximum $MOST
          zh-CN: 自动扩缩器的最小副本数为 $COUNT，最大为 $MOST
        goal:
          - objects: { kind: hpa, where: { spec.scaleTargetRef.name: $APP } }
          - objects: { kind: hpa, where: { spec.scaleTargetRef.name: $APP, spec.minReplicas: $COUNT, spec.maxReplicas: $MOST } }
        unmet:
          - en: No autoscaler targets `$APP`.
            zh-CN: 还没有以 `$APP` 为目标的自动扩缩器。
          - en: The autoscaler has another minimum or maximum.
            zh-CN: 自动扩缩器的最小或最大副本数不符。
      - text:
          en: The autoscaler knows the pods’ CPU utilisation
          zh-CN: 自动扩缩器能算出 Pod 的 CPU 利用率
        goal:
          objects:
            kind: hpa
            where:
              spec.scaleTargetRef.name: $APP
              status.currentMetrics[*]: { contains: '"name":"cpu"', matches: averageUtilization }
        unmet:
          - en: No autoscaler for `$APP` has a CPU percentage yet.
            zh-CN: 还没有自动扩缩器算出 `$APP` 的 CPU 百分比。
      - text:
          en: At $COUNT pods, all stay ready if a new version starts but never listens
          zh-CN: 只有 $COUNT 个 Pod 时，即使新版本启动后一直不监听端口，旧 Pod 也都保持就绪
        needs: [1]
        after:
          # The test runs at the minimum. The autoscaler would restore a recent higher number.
          - kubectl delete hpa --all
          - kubectl scale deployment $APP --replicas=$COUNT
          - >-
            kubectl patch deployment $APP -p
            '{"spec":{"template":{"metadata":{"labels":{"release":"broken"},"annotations":{"wheelhouse.dev/behavior":"ready-after=1d"}}}}}'
        goal:
          - objects: { kind: pods, selector: release=broken }
          - objects: { kind: pods, selector: 'app=$APP,release!=broken', where: *ready, count: { min: $COUNT } }
        unmet:
          - en: The test released such a version, but no pod of it was created.
            zh-CN: 测试发布了这样一个版本，但新版本的 Pod 一个也没有创建。
          - en: The test released such a version at $COUNT pods, and lost ready old pods.
            zh-CN: 测试在只有 $COUNT 个 Pod 时发布了这样一个版本，就绪的旧 Pod 变少了。
    hints:
      - text:
          en: You need a Deployment and a HorizontalPodAutoscaler. Separate them with a line of `---`.
          zh-CN: 需要一个 Deployment 和一个 HorizontalPodAutoscaler，两者之间用一行 `---` 分隔。
      - when: { objects: { kind: deployment, name: $APP, count: 0 } }
        text:
          en: 'There is no Deployment named `$APP` yet. This prints one to start from: `$ kubectl create deployment $APP --image=nginx:1.27 --dry-run=client -o yaml`'
          zh-CN: 还没有名为 `$APP` 的 Deployment。这条命令会打印一份清单，可在此基础上修改：`$ kubectl create deployment $APP --image=nginx:1.27 --dry-run=client -o yaml`
      - when: { objects: { kind: deployment, name: $APP, where: { spec.template.metadata.labels.app: { not: $APP } } } }
        text:
          en: 'The pod template lacks the label `app: $APP`. The `selector` needs it too, and cannot be changed, so delete the Deployment before you apply the file again.'
          zh-CN: 'Pod 模板里没有 `app: $APP` 标签。`selector` 里也要写这个标签，而这个字段不能修改，所以要先删除 Deployment，再重新应用文件。'
      - when: { objects: { kind: hpa, count: 0 } }
        text:
          en: 'Once the Deployment exists, this prints an autoscaler: `$ kubectl autoscale deployment $APP --min=$COUNT --max=$MOST --cpu=50% --dry-run=client -o yaml`'
          zh-CN: 有了 Deployment 之后，这条命令会打印一份自动扩缩器的清单：`$ kubectl autoscale deployment $APP --min=$COUNT --max=$MOST --cpu=50% --dry-run=client -o yaml`
      - when: { objects: { kind: deployment, name: $APP, where: { 'spec.template.spec.containers[0].resources.requests.cpu': { exists: false } } } }
        text:
          en: 'Utilisation is a share of the CPU request. Give the container `resources: {requests: {cpu: 100m}}`.'
          zh-CN: '利用率是用量与 CPU 请求之比。给容器加上 `resources: {requests: {cpu: 100m}}`。'
      - when: { objects: { kind: deployment, name: $APP, where: { 'spec.template.spec.containers[0].readinessProbe': { exists: false } } } }
        text:
          en: 'A pod that never listens still counts as ready. Give the container `readinessProbe: {httpGet: {path: /, port: 80}}`.'
          zh-CN: '不监听端口的 Pod 现在也会被当作就绪。给容器加上 `readinessProbe: {httpGet: {path: /, port: 80}}`。'
      - when: { objects: { kind: deployment, name: $APP, where: { 'spec.template.spec.containers[0].readinessProbe.*.port': { min: 1, not: 80 } } } }
        text:
          en: nginx listens on port 80, but the readiness probe checks another port.
          zh-CN: nginx 监听的是 80 端口，就绪探针检查的却是别的端口。
      - when: { objects: { kind: deployment, name: $APP, where: { spec.strategy.rollingUpdate.maxUnavailable: 25% } } }
        text:
          en: By default a rollout may remove a quarter of the pods at once. Set `strategy.rollingUpdate.maxUnavailable`.
          zh-CN: 默认情况下，更新一开始就可以撤走四分之一的 Pod。请设置 `strategy.rollingUpdate.maxUnavailable`。
      - when:
          any:
            - objects: { kind: deployment, name: $APP, where: { spec.strategy.type: Recreate } }
            - objects: { kind: deployment, name: $APP, where: { spec.strategy.rollingUpdate.maxUnavailable: { min: 1 } } }
        text:
          en: 'This strategy removes old pods before new ones are ready. Use a rolling update with `maxUnavailable: 0`.'
          zh-CN: '按现在的策略，新 Pod 还没就绪，旧 Pod 就会被撤走。请使用滚动更新，并设置 `maxUnavailable: 0`。'
    solution:
      apply: $APP.yaml
      text: &solution |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: $APP
        spec:
          replicas: $COUNT
          strategy:
            rollingUpdate: {maxUnavailable: 0}
          selector:
            matchLabels: {app: $APP}
          template:
            metadata:
              labels: {app: $APP}
            spec:
              containers:
                - name: nginx
                  image: nginx:1.27
                  resources: {requests: {cpu: 100m}}
                  readinessProbe: {httpGet: {path: /, port: 80}}
        ---
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata:
          name: $APP
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: $APP}
          minReplicas: $COUNT
          maxReplicas: $MOST
          metrics:
            - type: Resource
              resource:
                name: cpu
                target: {type: Utilization, averageUtilization: 50}
    alternatives:
      - - run: kubectl create deployment $APP --image=nginx:1.27
        - run: kubectl set resources deployment $APP --limits=cpu=200m
        - run: >-
            kubectl patch deployment $APP -p
            '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":"10%"}},"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"tcpSocket":{"port":80}}}]}}}}'
        - run: kubectl autoscale deployment $APP --min=$COUNT --max=$MOST --cpu=70%
      # The autoscaler measures one container.
      - - apply: $APP.yaml
          text: *solution
          replace:
            - { from: 'type: Resource', to: 'type: ContainerResource' }
            - { from: 'resource:', to: "containerResource:\n        container: nginx" }
    nearMisses:
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: '{requests: {cpu: 100m}}', to: '{}' }] }
        fails: 3
      - actions: [{ apply: $APP.yaml, text: *solution, replace: [{ from: readinessProbe, to: livenessProbe }] }, run: sleep 60]
        fails: 4
      - actions: [{ apply: $APP.yaml, text: *solution, replace: [{ from: 'maxUnavailable: 0', to: 'maxSurge: 1' }] }, run: sleep 60]
        fails: 4
      # The rollout is stuck: the old pods are ready, and the new probe never passes.
      - actions:
          - { apply: $APP.yaml, text: *solution }
          - { apply: $APP.yaml, text: *solution, replace: [{ from: 'port: 80', to: 'port: 8080' }] }
          - run: sleep 60
        fails: 1
      # Spare replicas help only until the autoscaler removes them.
      - actions:
          - apply: $APP.yaml
            text: *solution
            replace: [{ from: 'maxUnavailable: 0', to: 'maxSurge: 25%' }, { from: 'replicas: $COUNT', to: 'replicas: 7' }]
          - run: sleep 60
        fails: 4

debrief:
  en: An autoscaler needs a CPU request to measure against. A rollout is safe when a readiness probe tells good pods from bad ones, and `maxUnavailable` keeps the old ones until then.
  zh-CN: 自动扩缩器要以 CPU 请求为基准才能算出利用率。就绪探针分辨新 Pod 的好坏，`maxUnavailable` 在新 Pod 就绪前保留旧 Pod，两者配合，更新才安全。
ability:
  en: Write a Deployment that scales by itself and survives a broken version.
  zh-CN: 写出能自动扩缩、也不怕坏版本的 Deployment。
docs: /docs/concepts/workloads/controllers/deployment/
