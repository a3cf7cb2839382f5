id: settings
title:
  en: Settings that change
  zh-CN: 会变的配置
about:
  en: A ConfigMap reaches a container in two ways, and only one of them picks up changes.
  zh-CN: ConfigMap 有两种方式传入容器，只有一种会跟着变化。
cluster:
  nodes: 2
view:
  name: apps
  section: settings

files:
  - name: painter.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        color: blue
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: painter
      spec:
        selector:
          matchLabels:
            app: painter
        template:
          metadata:
            labels:
              app: painter
          spec:
            containers:
              - name: painter
                image: busybox:1.36
                command: [sh, -c, 'while sleep 5; do echo variable $COLOR, file $(cat /settings/color); done']
                env:
                  - name: COLOR
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: color
                volumeMounts:
                  - name: settings
                    mountPath: /settings
            volumes:
              - name: settings
                configMap:
                  name: settings

tasks:
  - ask:
      en: 'The container in `painter.yaml` reads a colour in two ways: from an environment variable and from a file. Apply it.'
      zh-CN: '`painter.yaml` 里的容器用两种方式读取颜色：环境变量和文件。应用它。'
    goal:
      output:
        of: kubectl logs deploy/painter --tail=1
        equals: variable blue, file blue
    solution:
      apply: painter.yaml
    learned:
      en: 'Follow its log: `kubectl logs -f deploy/painter`. Both say blue. The kubelet read the ConfigMap before it started the container, set the variable and wrote the file.'
      zh-CN: 看看它的日志：`kubectl logs -f deploy/painter`。两处都是 blue：kubelet 在启动容器之前读取了 ConfigMap，设好环境变量，写好文件。

  - ask:
      en: 'Set `color: green` in the ConfigMap and apply it. Wait a minute or so, and read the log: `kubectl logs deploy/painter --tail=3`'
      zh-CN: '把 ConfigMap 里的颜色改成 `color: green` 并应用，等上一分多钟，再看日志：`kubectl logs deploy/painter --tail=3`'
    goal:
      output:
        of: kubectl logs deploy/painter --tail=1
        equals: variable blue, file green
    solution:
      apply: painter.yaml
      replace:
        - from: 'color: blue'
          to: 'color: green'
    learned:
      en: 'Read the log once more: `kubectl logs deploy/painter --tail=3`. The file has changed: the kubelet updates volumes about once a minute. The variable has not: a process keeps the environment it was started with.'
      zh-CN: '再看一次日志：`kubectl logs deploy/painter --tail=3`。文件变了：kubelet 大约每分钟更新一次卷。环境变量没变：进程启动时是什么，就一直是什么。'

  - ask:
      en: Make the variable green as well.
      zh-CN: 让环境变量也变成 green。
    hint:
      en: 'That takes new containers: `kubectl rollout restart deployment painter`'
      zh-CN: 需要新的容器：`kubectl rollout restart deployment painter`
    goal:
      output:
        of: kubectl logs deploy/painter --tail=1
        equals: variable green, file green
    solution:
      run: kubectl rollout restart deployment painter
    learned:
      en: 'Look: `kubectl logs deploy/painter`. A new container gets the new value. `rollout restart` writes a timestamp to the pod template, so the Deployment replaces its pods.'
      zh-CN: 看看：`kubectl logs deploy/painter`。新容器拿到的是新值。`rollout restart` 把时间写进 Pod 模板，模板变了，Deployment 就更换 Pod。
