same: id view docs
variables:
  GOOD:
    - "1.0"
    - 1.0.0
    - 0.2.3
  BAD:
    - 9.9.9
    - "1.999"
    - "99"
  COUNT:
    - 4
    - 5
    - 3
title:
  en: "Check: a release that is stuck"
  zh-CN: 检验：卡住的发布
about:
  en: Get your site out of an update that cannot finish.
  zh-CN: 让网站摆脱一次无法完成的更新。
cluster:
  behaviorVersion: 11
  nodes: 3
files:
  - name: site.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: $COUNT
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
                image: hashicorp/http-echo:$BAD
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        type: LoadBalancer
        selector:
          app: site
        ports:
          - port: 80
            targetPort: 5678
            nodePort: 30080
setup:
  - run: kubectl apply -f before.yaml
    files:
      - name: before.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: site
          spec:
            replicas: $COUNT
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
                    image: hashicorp/http-echo:$GOOD
                    env:
                      - name: ECHO_TEXT
                        value: Hello from my site
  - apply: site.yaml
tasks:
  - ask:
      en: A colleague has released a new version of your site, and the update is stuck. Bring all $COUNT pods back to the version that worked, with no broken pod left.
      zh-CN: 同事给你的网站发布了新版本，更新却卡住了。请让 $COUNT 个 Pod 都回到之前能用的版本，不要留下有问题的 Pod。
    wanted:
      en: Exactly $COUNT pods of `site`, all ready and with the image that they had before.
      zh-CN: "`site` 正好有 $COUNT 个 Pod，全部就绪，用的是更新前的镜像。"
    goal:
      - objects:
          kind: deployment
          name: site
          where:
            spec.template.spec.containers[0].image:
              matches: http-echo:$GOOD$
      - objects:
          kind: pods
          selector: app=site
          where:
            status.conditions[type=Ready].status: "True"
          count: $COUNT
          every: true
    hints:
      - text:
          en: Deleting the broken pods does not help, because the Deployment still asks for the new version. It never goes back by itself.
          zh-CN: 删除有问题的 Pod 没有用，因为 Deployment 要的仍然是新版本。它不会自己退回去。
      - text:
          en: The Deployment has kept its old ReplicaSet, and can roll back to it. You could also write the old pods’ image into the file.
          zh-CN: Deployment 还留着旧的 ReplicaSet，可以回滚过去。也可以把旧 Pod 的镜像写回文件里。
      - text:
          en: Type `$ kubectl rollout undo deployment site`
          zh-CN: 输入 `$ kubectl rollout undo deployment site`
    solution:
      run: kubectl rollout undo deployment site
    alternatives:
      - apply: site.yaml
        replace:
          - from: http-echo:$BAD
            to: http-echo:$GOOD
    nearMisses:
      - actions:
          apply: site.yaml
      - actions:
          run: kubectl rollout restart deployment site
debrief:
  en: A bad version stops a rolling update halfway, and the old pods go on serving. It stays stuck until you ask for a version that works.
  zh-CN: 有问题的版本会让滚动更新停在半路，旧 Pod 则继续提供服务。在你换成能用的版本之前，它会一直卡着。
ability:
  en: Take a stuck update back to the version that worked.
  zh-CN: 把卡住的更新退回到能用的版本。
