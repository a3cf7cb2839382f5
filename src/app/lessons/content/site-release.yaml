id: site-release
title:
  en: A new version, and no visit lost
  zh-CN: 换上新版本，访问不中断
about:
  en: Release the second version of your site while visitors use it.
  zh-CN: 在访客源源不断时，发布网站的第二个版本。
cluster: { nodes: 3 }
view: { name: cluster, layers: [versions] }
site: address

setup:
  - assume: { startSeconds: 3 }

tasks:
  - title: { en: Rehearse first, zh-CN: 先彩排一遍 }
    ask:
      en: 'Protect your visitors. Below `image`, add `readinessProbe: {httpGet: {path: /, port: 80}}` and `lifecycle: {preStop: {sleep: {seconds: 5}}}`. Apply, then **Try again** rehearses with your changes.'
      zh-CN: '为了不影响访客，请在 `image` 下面加上 `readinessProbe: {httpGet: {path: /, port: 80}}` 和 `lifecycle: {preStop: {sleep: {seconds: 5}}}`。应用修改之后，点击**再试一次**，就会按新配置重新彩排。'
    predict:
      - ask:
          en: As a rehearsal, all pods of your site will be replaced, one by one. Each needs three seconds to start. What do visitors notice?
          zh-CN: 先彩排一次：把网站的 Pod 逐个换掉，每个新 Pod 启动需要三秒。访客会受什么影响？
        options:
          - text: { en: Some of their visits fail, zh-CN: 有一部分访问失败 }
            right: true
            because:
              en: In the first try, pods counted as ready before they could answer.
              zh-CN: 第一次彩排时，Pod 还不能响应，就已经被当作就绪了。
          - text: { en: 'Nothing, as old pods wait', zh-CN: 没有影响，旧 Pod 会等 }
            because:
              en: They wait until a new pod counts as ready, and nothing tests that yet.
              zh-CN: 新 Pod 一就绪，旧 Pod 就停，而目前还没有真正的就绪检查。
          - text: { en: Some visits take longer, zh-CN: 有一部分访问变慢 }
            because:
              en: A Service neither waits nor tries another pod.
              zh-CN: Service 既不会等待，也不会换一个 Pod 重试。
        experiment:
          actions: { run: kubectl rollout restart deployment site }
          goal: { traffic: { service: site, failed: { min: 1 }, seconds: 60 } }
    events:
      - run: kubectl rollout restart deployment site
        says: { en: 'The rehearsal: every pod is replaced.', zh-CN: 彩排开始：所有 Pod 都要换一遍。 }
    tryAgain: changes
    wanted:
      en: No visit fails in the rehearsal.
      zh-CN: 彩排期间，没有一次访问失败。
    hints:
      - when:
          - &probe { objects: { kind: deployment, name: site, where: { 'spec.template.spec.containers[0].readinessProbe': { exists: true } } } }
          - not: &pause { objects: { kind: deployment, name: site, where: { 'spec.template.spec.containers[0].lifecycle.preStop': { exists: true } } } }
        text:
          en: The probe protects a pod’s start. Without the pause, the last visits to an old pod still fail.
          zh-CN: 探针只管 Pod 启动的阶段。如果旧 Pod 停止前不等待片刻，最后几次访问还是会失败。
      - when: [*pause, { not: *probe }]
        text:
          en: The pause protects a pod’s end. Without the probe, new pods get visits too early.
          zh-CN: 停止前的等待只管旧 Pod。没有探针，新 Pod 还是会过早收到请求。
      - when: [*probe, *pause]
        text:
          en: The pods that have just stopped had no pause yet. The new ones have, so press **Try again**.
          zh-CN: 刚停掉的 Pod 还没设置停止前的等待。新 Pod 已有这项设置，请点击**再试一次**。
      - text:
          en: In `site.yaml`, put both lines below `image`, lined up with it. Apply, and press **Try again**.
          zh-CN: 在 `site.yaml` 里，把这两行写在 `image` 下面，与它对齐。应用之后，点击**再试一次**。
    goal:
      - &lossless { traffic: { service: site, failed: { max: 0 }, since: task } }
      - *probe
      - *pause
      - &allReady { objects: { kind: pods, selector: app=site, where: { 'status.conditions[type=Ready].status': 'True', metadata.deletionTimestamp: { exists: false } }, every: true } }
    solution:
      apply: site.yaml
      set:
        Deployment/site:
          'spec.template.spec.containers[0].readinessProbe': &http { httpGet: { path: /, port: 80 } }
          'spec.template.spec.containers[0].lifecycle': &sleep { preStop: { sleep: { seconds: 5 } } }
    alternatives:
      - apply: site.yaml
        set:
          Deployment/site:
            'spec.template.spec.containers[0].readinessProbe': { tcpSocket: { port: 80 }, periodSeconds: 2 }
            'spec.template.spec.containers[0].lifecycle': { preStop: { exec: { command: [sleep, '3'] } } }
    nearMisses:
      - actions: { apply: site.yaml, set: { Deployment/site: { 'spec.template.spec.containers[0].readinessProbe': *http } } }
      - actions: { apply: site.yaml, set: { Deployment/site: { 'spec.template.spec.containers[0].lifecycle': *sleep } } }
      - actions: { apply: site.yaml, set: { Deployment/site: { 'spec.template.spec.readinessProbe': *http } } }
    learned:
      en: Not one failed. New pods got visits only once they answered, and old ones answered until no more came.
      zh-CN: 一次也没有失败。新 Pod 准备好了才接收请求，旧 Pod 处理完请求才停止。

  - title: { en: Make version 2, zh-CN: 制作第二个版本 }
    ask:
      en: What is new in your shop? Say it in `index.html`, in a line that begins with `NEW`, directly below the heading.
      zh-CN: 你的网店有什么新消息？在 `index.html` 的标题正下方加一行，以 `NEW` 开头。
    wanted:
      en: The registry has your new page, as `student/site:v2`.
      zh-CN: 镜像仓库里有包含新网页的镜像 `student/site:v2`。
    steps:
      - text: { en: Build it, zh-CN: 构建镜像 }
        entries: [1]
      - text: { en: Push it, zh-CN: 推送镜像 }
        entries: [2]
    hints:
      - text:
          en: 'Add a line such as `<p>NEW: we deliver</p>`. Then build and push, as you did for version 1.'
          zh-CN: '比如加上 `<p>NEW：支持外送</p>`，然后像第一个版本那样构建、推送。'
      - text:
          en: Type `$ docker build -t student/site:v2 .` and then `$ docker push student/site:v2`
          zh-CN: 先输入 `$ docker build -t student/site:v2 .`，再输入 `$ docker push student/site:v2`
    goal:
      - output: { of: 'docker run --rm student/site:v2 cat /index.html', matches: '(?i)new' }
      - ran: { command: 'push (docker.io/)?student/site:v2', since: build, exitCode: 0 }
    solution:
      - &build
        run: docker build -t student/site:v2 .
        append: { index.html: '<p>NEW: we deliver</p>' }
      - run: docker push student/site:v2
    nearMisses:
      - actions: *build
      - actions: [{ run: 'docker build -t student/site:v2 .' }, { run: 'docker push student/site:v2' }]
    learned:
      en: Version 2 waits in the registry. Your visitors still get version 1.
      zh-CN: 第二个版本已经放进镜像仓库，访客看到的还是第一个版本。

  - title: { en: Now for real, zh-CN: 正式发布 }
    ask:
      en: Release version 2, and watch the visitor’s window.
      zh-CN: 发布第二个版本，留意访客的窗口。
    tryAgain: files
    wanted:
      en: Every visitor gets your news, and no visit fails.
      zh-CN: 每位访客都看到你的新消息，而且没有一次访问失败。
    hints:
      - text:
          en: A rolling update begins when the pod template changes.
          zh-CN: Pod 模板一变，滚动更新就开始了。
      - text:
          en: 'In `site.yaml`, write `image: student/site:v2`, and apply.'
          zh-CN: '在 `site.yaml` 里写上 `image: student/site:v2`，然后应用。'
    goal:
      - *lossless
      - objects: { kind: pods, selector: app=site, where: { 'spec.containers[0].image': { matches: 'site:v2$' } }, every: true }
      - *allReady
      - traffic: { service: site, page: { matches: '(?i)new' } }
    solution:
      apply: site.yaml
      set: { Deployment/site: { 'spec.template.spec.containers[0].image': 'student/site:v2' } }
    alternatives:
      - run: kubectl set image deployment/site site=student/site:v2
    nearMisses:
      - actions: { apply: site.yaml, set: { Deployment/site: { 'spec.template.spec.containers[0].image': 'student/site:2' } } }
      - actions: { apply: site.yaml, set: { Deployment/site: { 'spec.template.spec.containers[0].image': 'student/site:v2', spec.strategy: { type: Recreate, rollingUpdate: null } } } }
    learned:
      en: 'For a while, both versions answered. Now only the new one does, and nobody was turned away. See the whole page: `open http://203.0.113.2`'
      zh-CN: 有一阵子，两个版本同时在响应。现在只剩新版本，而且没有一位访客被拒之门外。看看完整的网页：`open http://203.0.113.2`

debrief:
  en: A rolling update trusts every pod that is ready. A probe and a pause make that safe.
  zh-CN: 滚动更新只看 Pod 是否就绪。有了探针和停止前的等待，更新才稳妥。
ability:
  en: Release a new version without a failed visit.
  zh-CN: 发布新版本，同时保证访问不中断。
docs: /docs/concepts/workloads/controllers/deployment/
