id: check-crash-loop
revision: 2
# Each variant has another mistake: in the name of a key, in the command, or in the image's tag.
variables:
  PROGRAM: [redis-server, redis-servre, redis-server]
  KEY: [memory, size, size]
  TAG: [7, 7, 77]
  WRONG: ['key: memory', redis-servre, 'redis:77']
  RIGHT: ['key: size', redis-server, 'redis:7']
title:
  en: 'Check: find the mistake'
  zh-CN: 检验：找出错误
about:
  en: Find out why a pod does not run, and repair it.
  zh-CN: 查出 Pod 为什么运行不起来，并修复问题。
cluster: { behaviorVersion: 12, nodes: 2 }
view: cluster

files:
  - name: cache.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cache
      spec:
        selector:
          matchLabels:
            app: cache
        template:
          metadata:
            labels:
              app: cache
          spec:
            containers:
              - name: cache
                image: redis:$TAG
                command: [$PROGRAM]
                env:
                  - name: SIZE
                    valueFrom:
                      configMapKeyRef:
                        name: cache
                        key: $KEY

setup:
  - run: kubectl create configmap cache --from-literal=size=64mb
  - apply: cache.yaml

tasks:
  - ask:
      en: '`cache` does not run. Find the one mistake, and repair it.'
      zh-CN: '`cache` 运行不起来。错误只有一处，请找出来并修好。'
    wanted:
      en: A ready pod of `cache`, and no broken one.
      zh-CN: '`cache` 有就绪的 Pod，没有出错的 Pod。'
    goal:
      objects:
        kind: pods
        selector: app=cache
        where: { 'spec.containers[0].image': { contains: redis }, 'status.conditions[type=Ready].status': 'True' }
        every: true
    hints:
      - text:
          en: Has the program ever run? If not, it has no log, and only the events can tell.
          zh-CN: 程序运行过吗？如果没有，就不会有日志，只能去看事件。
      - text:
          en: Type `$ kubectl events --types=Warning`
          zh-CN: 输入 `$ kubectl events --types=Warning`
      - text:
          en: 'Change `$WRONG` to `$RIGHT`, and apply.'
          zh-CN: '把 `$WRONG` 改成 `$RIGHT`，再应用。'
    solution:
      apply: cache.yaml
      replace: [{ from: $WRONG, to: $RIGHT }]
    nearMisses:
      - actions: { apply: cache.yaml }
      - actions: { run: kubectl delete pods -l app=cache }

debrief:
  en: A file can be accepted and still be wrong. The events say where.
  zh-CN: 文件应用成功，不代表没有错。错在哪里，事件会告诉你。
ability:
  en: Repair a pod that does not start.
  zh-CN: 修好启动不了的 Pod。
docs: /docs/tasks/debug/debug-application/debug-pods/
