same: id title view docs
variables:
  PROBE:
    - 8080
    - 5678
    - 5678
  SELECTED:
    - site
    - stie
    - site
  TARGET:
    - 5678
    - 5678
    - 5768
  WRONG:
    - "port: 8080"
    - "app: stie"
    - "targetPort: 5768"
  RIGHT:
    - "port: 5678"
    - "app: site"
    - "targetPort: 5678"
about:
  en: Find out why your site does not work, and repair it.
  zh-CN: 查出网站为什么不能用，并把它修好。
cluster:
  behaviorVersion: 11
  nodes: 2
files:
  - name: site.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: 2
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
                livenessProbe:
                  httpGet:
                    path: /
                    port: $PROBE
                  periodSeconds: 5
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        type: LoadBalancer
        selector:
          app: $SELECTED
        ports:
          - port: 80
            targetPort: $TARGET
            nodePort: 30080
setup:
  - apply: site.yaml
tasks:
  - ask:
      en: Since somebody edited `site.yaml`, visitors of your site get errors. There is one mistake. Find it and repair it. Keep the liveness probe.
      zh-CN: 有人改过 `site.yaml` 之后，访问你的网站就会出错。错误只有一处，请找出来并修好。存活探针要保留。
    wanted:
      en: Two ready pods with a liveness probe that succeeds, and a Service that reaches them.
      zh-CN: 两个就绪的 Pod，存活探针能成功，Service 也能通到它们。
    goal:
      - objects:
          kind: pods
          selector: app=site
          where:
            status.conditions[type=Ready].status: "True"
          count:
            min: 2
          every: true
      - objects:
          kind: pods
          selector: app=site
          where:
            spec.containers[0].livenessProbe:
              matches: '"port":5678\b'
          every: true
      - connects:
          port: 30080
          reaches: app=site
    hints:
      - text:
          en: "Begin with the pods: do they restart? If so, read their events. If not, see whether the Service leads to them, and to which port."
          zh-CN: 先看 Pod：它们在反复重启吗？如果是，就读它们的事件；如果不是，就看 Service 有没有通到它们，通到哪个端口。
      - text:
          en: "These show both: `$ kubectl describe pods` and `$ kubectl describe service site`"
          zh-CN: 这两条命令可以查看：`$ kubectl describe pods` 和 `$ kubectl describe service site`
      - when:
          objects:
            kind: deployment
            name: site
            where:
              spec.template.spec.containers[0].livenessProbe:
                exists: false
        text:
          en: The probe is gone, so nothing would notice a site that hangs. Put it back, with port 5678.
          zh-CN: 探针没有了，网站卡死也不会有谁发现。请把它加回去，端口用 5678。
      - text:
          en: "Your site has the label `app: site` and listens on 5678. Change `$WRONG` to `$RIGHT`, and apply."
          zh-CN: "网站的标签是 `app: site`，监听的是 5678。把 `$WRONG` 改成 `$RIGHT`，再应用。"
    solution:
      apply: site.yaml
      replace:
        - from: $WRONG
          to: $RIGHT
    nearMisses:
      - actions:
          apply: site.yaml
      - actions:
          run: kubectl delete pods -l app=site
debrief:
  en: A file can be accepted and still be wrong. Look at the pods, then at their events, and then at the Service.
  zh-CN: 文件被接受了，不代表它没有错。先看 Pod，再看它们的事件，最后看 Service。
ability:
  en: Find and repair the mistake that keeps a site from working.
  zh-CN: 找出并修好让网站无法工作的错误。
