id: check-configuration
revision: 2
variables:
  DAY: [Sunday, Monday, Thursday]
title:
  en: 'Check: one setting, two programs'
  zh-CN: 检验：一项配置，两个程序
about:
  en: Change a setting, and get it to every program that uses it.
  zh-CN: 修改一项配置，让相关程序都用上新值。
cluster: { behaviorVersion: 12, nodes: 2 }
view: { name: cluster, layers: [settings], without: [lanes, versions] }

files:
  - name: concert.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: concert
      data:
        DAY: Friday

setup:
  - apply: concert.yaml
  - run: kubectl apply -f programs.yaml
    files:
      - name: programs.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: posters
          spec:
            selector:
              matchLabels: {app: posters}
            template:
              metadata:
                labels: {app: posters}
              spec:
                containers:
                  - name: posters
                    image: nginx:1.27
                    envFrom:
                      - configMapRef: {name: concert}
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: tickets
          spec:
            selector:
              matchLabels: {app: tickets}
            template:
              metadata:
                labels: {app: tickets}
              spec:
                containers:
                  - name: tickets
                    image: nginx:1.27
                    envFrom:
                      - configMapRef: {name: concert}

tasks:
  - ask:
      en: A concert has moved to $DAY. Let no program go on saying Friday.
      zh-CN: 音乐会改到了 $DAY。别让任何程序再显示 Friday。
    checklist:
      - text:
          en: The setting says $DAY
          zh-CN: 配置里是 $DAY
        goal:
          objects: { kind: configmap, name: concert, where: { data.DAY: $DAY } }
      - text:
          en: Every program has it
          zh-CN: 每个程序都用上了新值
        needs: [1]
        goal:
          - exec: { selector: app=posters, command: printenv DAY, equals: $DAY }
          - exec: { selector: app=tickets, command: printenv DAY, equals: $DAY }
        unmet:
          - en: '`posters` does not have the new day.'
            zh-CN: '`posters` 还没拿到新的日期。'
          - en: '`tickets` does not have the new day.'
            zh-CN: '`tickets` 还没拿到新的日期。'
    hints:
      - text:
          en: Change `concert.yaml`, and apply. A variable is set only when its container starts.
          zh-CN: 修改 `concert.yaml` 并应用。环境变量只在容器启动时设置。
      - text:
          en: 'Then replace the pods of both: `$ kubectl rollout restart deployment posters tickets`'
          zh-CN: 然后把两边的 Pod 都换掉：`$ kubectl rollout restart deployment posters tickets`
    solution:
      - &change { apply: concert.yaml, set: { ConfigMap/concert: { data.DAY: $DAY } } }
      - &restart { run: kubectl rollout restart deployment posters tickets }
    alternatives:
      - [*change, { run: kubectl delete pods -l app }]
    nearMisses:
      - actions: [*change, { run: kubectl rollout restart deployment posters }]
        fails: 2
      - actions: [*restart, *change]
        fails: 2

debrief:
  en: Changing a ConfigMap restarts nothing. Each program that uses it needs a new container.
  zh-CN: 修改 ConfigMap 不会触发重启。用到它的程序都得换用新容器。
ability:
  en: Change a setting in a ConfigMap, and get it to the program.
  zh-CN: 修改 ConfigMap 里的配置，并让程序用上它。
docs: /docs/concepts/configuration/configmap/
