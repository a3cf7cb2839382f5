id: rolling-update
revision: 4
title:
  en: Roll out, roll back
  zh-CN: 滚动更新与回滚
about:
  en: How a Deployment replaces its pods, and what it does with a bad version.
  zh-CN: Deployment 怎样更换 Pod，遇到有问题的版本又会怎样。
cluster:
  nodes: 3
view: { name: cluster, layers: [versions] }

files:
  - name: servers.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 4
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi
                volumeMounts:
                  - {name: page, mountPath: /etc/nginx/conf.d}
            volumes:
              - name: page
                configMap: {name: page}
  - include: version-page.yaml

setup:
  - apply: version-page.yaml
  - apply: servers.yaml
  - run: kubectl create service nodeport web --tcp=80 --node-port=30080
  - visit: http://172.18.0.2:30080/
  - keepReloading: true

tasks:
  - ask:
      en: 'Four pods run nginx 1.27. Change the image to `nginx:1.28` in `servers.yaml` and apply it. Then click **Browser**, and see which version answers.'
      zh-CN: '四个 Pod 运行着 nginx 1.27。在 `servers.yaml` 里把镜像改成 `nginx:1.28` 并应用。然后点击 **浏览器**，看看是哪个版本在响应。'
    hints:
      - text:
          en: 'The image is in the pod template. Change that line to `image: nginx:1.28`, and apply.'
          zh-CN: '镜像写在 Pod 模板里。把那一行改成 `image: nginx:1.28`，然后应用。'
    wanted:
      en: Exactly four pods of `web`, all ready and with `nginx:1.28`.
      zh-CN: '`web` 正好有四个 Pod，全部就绪，镜像都是 `nginx:1.28`。'
    clues:
      objects: { kind: deployment, name: web, where: { 'spec.template.spec.containers[0].image': 'nginx:1.28', spec.replicas: 4 } }
    goal:
      output:
        of: kubectl get pods -l app=web -o 'jsonpath={.items[*].spec.containers[0].image}/{.items[*].status.containerStatuses[0].ready}'
        matches: ^(?:nginx:1\.28 ?){4}/true true true true$
    solution:
      apply: servers.yaml
      replace: [{ from: 'nginx:1.27', to: 'nginx:1.28' }]
    learned:
      en: 'A changed template gets its own ReplicaSet, which grew while the old one shrank. A failed visit, shown in red, met a pod that was starting or stopping; the next lesson is about that. `open http://172.18.0.2:30080`'
      zh-CN: '模板一变，Deployment 就为它新建一个 ReplicaSet。如图表所示，新 ReplicaSet 逐步扩容，旧的逐步缩容。如果有请求失败（标红），那是碰上了正在启动或停止的 Pod，下一课会讲这个问题。`open http://172.18.0.2:30080`'

  - ask:
      en: 'Now make a typo: use a version that does not exist, such as `nginx:1.82`, and apply it. Wait until a new pod shows **ImagePullBackOff**: its node could not download the image, and will try again later.'
      zh-CN: 现在故意写一个不存在的镜像，比如 `nginx:1.82`，再应用。等到有新 Pod 显示 **ImagePullBackOff**。这个状态表示节点拉取不到镜像，稍后会重试。
    predict:
      - ask:
          en: 'You will apply a typo: `nginx:1.82`, an image that does not exist. A quarter of an hour later, how many of the four working pods are running?'
          zh-CN: 接下来你要把镜像误写成并不存在的 `nginx:1.82`。一刻钟之后，原来四个正常的 Pod 还有几个在运行？
        options:
          - text:
              en: 'None: all have been replaced'
              zh-CN: 一个不剩：全被替换了
            because:
              en: The Deployment counts available pods, not created ones. A pod without an image never becomes available.
              zh-CN: Deployment 统计的是可用的 Pod，而不是已创建的 Pod。拉不到镜像的 Pod 永远不会变为可用。
          - text:
              en: 'Three: the rollout is stuck halfway'
              zh-CN: 三个：更新卡在了半路上
            right: true
            because:
              en: One old pod may go at once. The next must wait for a new pod that is ready.
              zh-CN: 第一个旧 Pod 可以立即撤走，下一个就得等有新 Pod 就绪了。
          - text:
              en: 'Four: it has rolled itself back'
              zh-CN: 四个：它自动回滚了
            because:
              en: A Deployment never rolls back by itself. After ten minutes it only reports that it is stuck.
              zh-CN: Deployment 从不自动回滚，十分钟后也只是报告更新卡住了。
        experiment:
          actions:
            - &typo
              apply: servers.yaml
              replace: [{ from: 'nginx:1.28', to: 'nginx:1.82' }]
            # One action runs for at most three minutes.
            - run: sleep 180
            - run: sleep 180
            - run: sleep 180
            - run: sleep 180
            - run: sleep 180
          goal:
            - objects: { kind: pods, where: { 'spec.containers[0].image': 'nginx:1.28', status.phase: Running }, count: 3 }
            - objects: { kind: deployment, name: web, where: { 'status.conditions[type=Progressing].reason': ProgressDeadlineExceeded } }
    hints:
      - text:
          en: 'Write `image: nginx:1.82` and apply. The new pods then show `ImagePullBackOff`.'
          zh-CN: '改成 `image: nginx:1.82` 并应用，新 Pod 随后会显示 `ImagePullBackOff`。'
    wanted:
      en: A pod of `web` in ImagePullBackOff.
      zh-CN: '`web` 有 Pod 处于 ImagePullBackOff。'
    clues:
      objects: { kind: deployment, name: web, where: { 'spec.template.spec.containers[0].image': 'nginx:1.82' } }
    passing: true
    goal:
      output:
        of: kubectl get pods -l app=web -o 'jsonpath={.items[*].status.containerStatuses[0].state.waiting.reason}'
        contains: ImagePullBackOff
    solution: *typo
    learned:
      en: 'The rollout is stuck. `maxSurge` and `maxUnavailable` both default to 25%: with four replicas, that allows five pods at most, and leaves three old ones serving.'
      zh-CN: 更新卡住了。`maxSurge` 和 `maxUnavailable` 默认都是 25%：对四个副本来说，就是 Pod 最多五个，并且保留三个旧 Pod 继续提供服务。

  - ask:
      en: Roll `web` back to a version that worked, without touching the file. The command is `$ kubectl rollout undo`, followed by the object’s kind and name.
      zh-CN: 不改文件，把 `web` 回滚到能用的版本。命令是 `$ kubectl rollout undo`，后面跟对象的类型和名字。
    hints:
      - text:
          en: The Deployment has kept its older ReplicaSets. `$ kubectl rollout --help` lists what you can do with them.
          zh-CN: Deployment 保留着以前的 ReplicaSet。`$ kubectl rollout --help` 会列出可用的操作。
      - when:
          - ran: { command: rollout undo, output: { contains: rolled back } }
          - not: &working { objects: { kind: deployment, name: web, where: { 'spec.template.spec.containers[0].image': { matches: '^nginx:1\.2\d$' } } } }
        text:
          en: That revision has a wrong image too. List the revisions with `$ kubectl rollout history deployment web`, and choose an earlier one with `--to-revision`.
          zh-CN: 这个修订版本的镜像也是错的。用 `$ kubectl rollout history deployment web` 列出各个修订版本，再用 `--to-revision` 选一个更早的。
      - when: [*working, not: &undone { ran: { command: rollout undo, exitCode: 0 } }]
        text:
          en: The image is right again, but not through a rollback. Apply `nginx:1.82` once more, and then use `$ kubectl rollout undo`.
          zh-CN: 镜像改回来了，但用的不是回滚。请再应用一次 `nginx:1.82`，然后使用 `$ kubectl rollout undo`。
      - text:
          en: Type `$ kubectl rollout undo deployment web`
          zh-CN: 输入 `$ kubectl rollout undo deployment web`
    wanted:
      en: A rollback, and then exactly four pods of `web`, all ready and with an image that exists.
      zh-CN: 回滚之后，`web` 正好有四个 Pod，全部就绪，用的是真实存在的镜像。
    clues:
      objects: { kind: deployment, name: web, where: { 'spec.template.spec.containers[0].image': { matches: '^nginx:1\.2\d$' }, spec.replicas: 4 } }
    goal:
      - output:
          of: kubectl get pods -l app=web -o 'jsonpath={.items[*].spec.containers[0].image}/{.items[*].status.containerStatuses[0].ready}'
          matches: ^(?:nginx:1\.2\d ?){4}/true true true true$
      - *undone
    solution:
      run: kubectl rollout undo deployment web
    learned:
      en: A rollback is an ordinary rollout to an older template. That is why old ReplicaSets are kept, scaled to zero. It changes the cluster, but not your file.
      zh-CN: 回滚也是一次普通的更新，只是换回了旧模板。每次更新后被换下的 ReplicaSet 只缩容到零而不删除，就是为了能够回滚。回滚改的是集群里的对象，不是你的文件。

  - ask:
      en: 'A rollback does not correct the file, so `nginx:1.82` may be applied again. Make that harmless: under `spec`, set `strategy.rollingUpdate.maxUnavailable` so that all four old pods stay. Apply it, with that typo.'
      zh-CN: 回滚不会改正文件，`nginx:1.82` 还可能再被应用一次。想办法让这种错误不影响服务：在 `spec` 下设置 `strategy.rollingUpdate.maxUnavailable`，使四个旧 Pod 全部保留。然后保留写错的镜像，应用文件。
    hints:
      - text:
          en: The field says how many of the four pods may be missing during a rollout.
          zh-CN: 这个字段表示更新期间四个 Pod 里最多允许缺几个。
      - when:
          objects:
            kind: deployment
            name: web
            where: { spec.strategy.rollingUpdate.maxUnavailable: &none { matches: '^(?:0|1?\d%|2[0-4]%)$' }, status.readyReplicas: 0 }
        text:
          en: Your `maxUnavailable` is right now, but an earlier apply has already removed the old pods. Bring them back with `$ kubectl rollout undo deployment web`, and then apply the file again.
          zh-CN: 现在的 `maxUnavailable` 写对了，但旧 Pod 在之前应用时已经被撤光了。请先用 `$ kubectl rollout undo deployment web` 恢复旧 Pod，再应用一次文件。
      - when: { objects: { kind: deployment, name: web, where: { 'spec.template.spec.containers[0].image': { not: 'nginx:1.82' } } } }
        text:
          en: To see the effect, the file must say `nginx:1.82` when you apply it.
          zh-CN: 要看到效果，应用时文件里必须写着 `nginx:1.82`。
      - text:
          en: 'Below `replicas`, and in line with it, add `strategy: {rollingUpdate: {maxUnavailable: 0}}`.'
          zh-CN: '在 `replicas` 下面加一行 `strategy: {rollingUpdate: {maxUnavailable: 0}}`，与它对齐。'
    wanted:
      en: '`nginx:1.82` applied, with a `maxUnavailable` that keeps all four old pods.'
      zh-CN: 已应用 `nginx:1.82`，且 `maxUnavailable` 能让四个旧 Pod 全部保留。
    goal:
      objects:
        kind: deployment
        name: web
        where:
          spec.strategy.rollingUpdate.maxUnavailable: *none
          spec.template.spec.containers[0].image: nginx:1.82
          status.replicas: { min: 5 }
    solution:
      apply: servers.yaml
      replace: [{ from: "replicas: 4\n", to: "replicas: 4\n  strategy:\n    rollingUpdate:\n      maxUnavailable: 0\n" }]
    learned:
      en: 'Now an old pod goes only after a new one is ready, which takes room for an extra pod. After a real rollback, fix the file too: it is what people will apply.'
      zh-CN: 现在要等新 Pod 就绪，旧 Pod 才会撤走，代价是要多占一个 Pod 的资源。实际回滚之后，记得把文件也改好，因为大家以后还会应用它。

debrief:
  en: A Deployment replaces its pods step by step, within `maxSurge` and `maxUnavailable`. A bad version stalls the rollout, and it stays stalled until you roll back or apply a good one.
  zh-CN: Deployment 在 `maxSurge` 和 `maxUnavailable` 允许的范围内逐步更换 Pod。有问题的版本会让更新卡住，直到你回滚或者应用一个正常的版本。
ability:
  en: Roll out a new version, and roll back a bad one.
  zh-CN: 滚动更新到新版本，并回滚有问题的版本。
docs: /docs/concepts/workloads/controllers/deployment/
