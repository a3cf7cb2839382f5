id: check-rolling-update
revision: 2
variables:
  APP: [tickets, timetable, weather]
  COUNT: [4, 2, 3]
title:
  en: 'Check: an update without a gap'
  zh-CN: 检验：更新不留空档
about:
  en: Update an application whose last release turned visitors away.
  zh-CN: 上一次发布把访客挡在了门外，这次请你来更新。
cluster: { behaviorVersion: 12, nodes: 3 }
view: { name: cluster, layers: [versions] }

files:
  - name: $APP.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: $APP
      spec:
        replicas: $COUNT
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: $APP
        template:
          metadata:
            labels:
              app: $APP
          spec:
            containers:
              - name: web
                image: nginx:1.27
                readinessProbe:
                  httpGet: {path: /, port: 80}
                lifecycle:
                  preStop:
                    sleep: {seconds: 3}

setup:
  - apply: $APP.yaml
  - run: kubectl expose deployment $APP --port=80 --type=LoadBalancer
  - visitors: { service: $APP, rate: 5 }

tasks:
  - ask:
      en: The last update of `$APP` turned visitors away. Update it to `nginx:1.28`, without a failed visit.
      zh-CN: '`$APP` 上一次更新时，有访客被拒之门外。请把它更新到 `nginx:1.28`，不能有访问失败。'
    tryAgain: files
    wanted:
      en: All pods run `nginx:1.28`, and no visit has failed.
      zh-CN: 所有 Pod 都运行 `nginx:1.28`，而且没有一次访问失败。
    goal:
      - traffic: { service: $APP, failed: { max: 0 }, since: task }
      - objects:
          kind: pods
          selector: app=$APP
          where: { 'spec.containers[0].image': 'nginx:1.28', 'status.conditions[type=Ready].status': 'True' }
          every: true
    hints:
      - text:
          en: The probe and the pause are there. Read the file again. In which order does it replace the pods?
          zh-CN: 探针和停止前的等待都已配置好。再读一遍文件：Pod 是按什么顺序替换的？
      - text:
          en: '`Recreate` stops all old pods first. Write `type: RollingUpdate` and the new image, and apply.'
          zh-CN: '`Recreate` 会先停掉全部旧 Pod。写上 `type: RollingUpdate` 和新的镜像，再应用。'
    solution:
      apply: $APP.yaml
      replace:
        - &rolling { from: 'type: Recreate', to: 'type: RollingUpdate' }
        - &image { from: 'nginx:1.27', to: 'nginx:1.28' }
    alternatives:
      - { apply: $APP.yaml, replace: [*image, { from: "  strategy:\n    type: Recreate\n", to: '' }] }
    nearMisses:
      - actions: { apply: $APP.yaml, replace: [*image] }
      - actions: { apply: $APP.yaml, replace: [*rolling] }

debrief:
  en: Recreate leaves a gap. A rolling update always keeps ready pods.
  zh-CN: Recreate 会留下空档。滚动更新则始终有 Pod 就绪。
ability:
  en: Update without a gap.
  zh-CN: 更新应用而不中断服务。
docs: /docs/concepts/workloads/controllers/deployment/
