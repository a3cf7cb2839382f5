same: id ability docs
variables:
  WORDS:
    - Open on Sunday
    - Closed for lunch
    - Back on Monday
title:
  en: "Check: new words for your site"
  zh-CN: 检验：给网站换句话
about:
  en: Change a setting, and get it to the running site.
  zh-CN: 修改一项配置，并让它在运行中的网站上生效。
cluster:
  behaviorVersion: 11
  nodes: 2
view:
  name: cluster
  layers:
    - settings
files:
  - name: site.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: words
      data:
        text: Welcome
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: 1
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
                    valueFrom:
                      configMapKeyRef:
                        name: words
                        key: text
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
      en: Your site now takes its words from a ConfigMap. Make it tell visitors `$WORDS`. The words must still come from the ConfigMap.
      zh-CN: 你的网站现在从 ConfigMap 里读取要显示的话。请让访客看到 `$WORDS`，这句话仍然要来自 ConfigMap。
    checklist:
      - text:
          en: The ConfigMap `words` holds the new words
          zh-CN: ConfigMap `words` 里是新的那句话
        goal:
          objects:
            kind: configmap
            name: words
            where:
              data.text:
                contains: $WORDS
      - text:
          en: Visitors get them from there
          zh-CN: 访客看到的就是其中的这句话
        needs:
          - 1
        goal:
          - objects:
              kind: deployment
              name: site
              where:
                spec.template.spec.containers[0].env[*].valueFrom.configMapKeyRef.name: words
          - output:
              of: curl -s http://172.18.0.2:30080
              contains: $WORDS
        unmet:
          - en: The Deployment no longer takes `ECHO_TEXT` from the ConfigMap `words`.
            zh-CN: Deployment 的 `ECHO_TEXT` 已经不是从 ConfigMap `words` 读取的了。
          - en: The site does not answer with the new words yet.
            zh-CN: 网站还没有返回新的那句话。
    hints:
      - text:
          en: "The ConfigMap is at the top of `site.yaml`. Write `text: $WORDS`, and apply."
          zh-CN: "ConfigMap 在 `site.yaml` 的开头。写上 `text: $WORDS`，再应用。"
      - text:
          en: The site reads its words from an environment variable. That is set only when a container starts.
          zh-CN: 网站从环境变量里读取这句话，而环境变量只在容器启动时设置一次。
      - text:
          en: "Delete the pod, or let the Deployment replace it: `$ kubectl rollout restart deployment site`"
          zh-CN: 删除这个 Pod，或者让 Deployment 替换它：`$ kubectl rollout restart deployment site`
    solution:
      - apply: site.yaml
        replace:
          - from: "text: Welcome"
            to: "text: $WORDS"
      - run: kubectl rollout restart deployment site
    alternatives:
      - - apply: site.yaml
          replace:
            - from: "text: Welcome"
              to: "text: $WORDS"
        - run: kubectl delete pods -l app=site
    nearMisses:
      - actions:
          - apply: site.yaml
            replace:
              - from: "text: Welcome"
                to: "text: $WORDS"
        fails: 2
      - actions:
          - run: kubectl rollout restart deployment site
          - apply: site.yaml
            replace:
              - from: "text: Welcome"
                to: "text: $WORDS"
        fails: 2
debrief:
  en: Changing a ConfigMap restarts nothing. A variable gets the new value only in a new container.
  zh-CN: 修改 ConfigMap 不会重启任何东西。只有新启动的容器，环境变量才是新的值。
