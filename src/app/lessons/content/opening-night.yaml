id: opening-night
title:
  en: Opening night
  zh-CN: 开业之夜
about:
  en: Keep your site up through its first big evening.
  zh-CN: 守住你的网站，撑过开业的第一个夜晚。
cluster: { nodes: 3 }
view: cluster
hide: [faults]
site:
  stage: uploads
  fixed: { Deployment/site: [spec.replicas] }

setup:
  - assume: { visitsPerSecond: 100 }
  - run: docker build -t student/site:hotfix .
    files:
      - name: start.sh
        text: |
          echo "cannot read menu.json"; exit 1
  - run: docker push student/site:hotfix
  # The pod with the disk would be stuck after the loss of its node, which is another lesson.
  - run: kubectl cordon node-2
  - run: kubectl delete pods -l app=uploads
  - run: kubectl uncordon node-2
  - run: kubectl exec deployment/uploads -- sh -c 'echo Five stars > /uploads/review'

tasks:
  - title: { en: '8 pm: the doors open', zh-CN: 晚上八点，开门迎客 }
    ask:
      en: 'Tonight, a pod serves 100 visits a second, and costs money. If things go wrong, repair them and **Try again**: the clock goes back, and your changes stay.'
      zh-CN: 今晚，一个 Pod 每秒能处理 100 次访问，而每个 Pod 都要花钱。要是出了岔子，先修好，再点击**再试一次**：时间会倒回去，你的修改则会保留。
    events:
      - visitors: { service: site, rate: 450 }
        says: { en: Word has got around. 450 visitors a second., zh-CN: 消息传开了，每秒涌来 450 位访客。 }
      - run: sleep 20
    tryAgain: changes
    wanted:
      en: No visit fails, with at most five pods.
      zh-CN: 最多用五个 Pod，不能有访问失败。
    hints:
      - when: &tooFew { objects: { kind: deployment, name: site, where: { spec.replicas: { max: 4 } } } }
        text:
          en: Your pods cannot serve 450 visits a second. How many would it take?
          zh-CN: 现有的 Pod 处理不了每秒 450 次访问。算一算，需要几个 Pod？
      - when: &tooMany { objects: { kind: deployment, name: site, where: { spec.replicas: { min: 6 } } } }
        text:
          en: That is more pods than you need, and than you can pay for so far.
          zh-CN: 用不了这么多 Pod，眼下你也付不起。
      - text:
          en: 'In `site.yaml`, give the Deployment `site` `replicas: 5`. Apply, and press **Try again**.'
          zh-CN: '在 `site.yaml` 里，把 Deployment `site` 改成 `replicas: 5`。应用之后，点击**再试一次**。'
    goal:
      - &lossless { traffic: { service: site, rate: { min: 450 }, failed: { max: 0 }, since: task } }
      - &five { objects: { kind: deployment, name: site, where: { spec.replicas: { max: 5 } } } }
    solution:
      apply: site.yaml
      set: { Deployment/site: { spec.replicas: 5 } }
    alternatives:
      - run: kubectl scale deployment site --replicas=5
    nearMisses:
      - actions: { run: kubectl scale deployment site --replicas=4 }
      - actions: { run: kubectl scale deployment site --replicas=7 }
    learned:
      en: Everyone was served.
      zh-CN: 每位访客都接待到了。

  - title: { en: '9 pm: all is well', zh-CN: 晚上九点，一切顺利 }
    ask:
      en: The crowd stays, and your colleague has had an idea.
      zh-CN: 人潮还没散，你的同事又有了新点子。
    events:
      - run: kubectl set image deployment/site site=student/site:hotfix
        says:
          en: 'They release a version that crashes. A Deployment’s `spec` defaults to `strategy: {rollingUpdate: {maxUnavailable: 25%}}`, which stops a good pod.'
          zh-CN: '同事发布了一个一启动就崩溃的版本。Deployment 的 `spec` 里默认是 `strategy: {rollingUpdate: {maxUnavailable: 25%}}`，因此更新时会停掉一个正常的 Pod。'
      - run: sleep 20
    tryAgain: changes
    wanted:
      en: No visit fails, with the same five replicas.
      zh-CN: 仍然只用五个副本，不能有访问失败。
    hints:
      - &lostReplicas
        when: *tooFew
        text:
          en: The Deployment now has too few replicas. Applying `site.yaml` also sets the number that is written there.
          zh-CN: 现在 Deployment 的副本太少了。应用 `site.yaml` 时，副本数也会变成文件里写的值。
      - when: { ran: { command: rollout undo } }
        text:
          en: Rolling back ends the trouble, but visits have failed by then. Prepare the Deployment, so that none does.
          zh-CN: 回滚能结束故障，可那时已经有访问失败了。请事先设置好 Deployment，让访问一次也不失败。
      - when: *tooMany
        text:
          en: A spare pod would work, but you cannot pay for one yet.
          zh-CN: 多留一个 Pod 也行得通，只是眼下你还付不起。
      - text:
          en: The crowd needs all five good pods. How many may an update stop before a new one is ready?
          zh-CN: 这么多访客，五个正常的 Pod 一个也少不得。那么新 Pod 就绪之前，更新最多可以停掉几个？
      - text:
          en: 'In `site.yaml`, add `strategy: {rollingUpdate: {maxUnavailable: 0}}` below `replicas`. Apply, and press **Try again**.'
          zh-CN: '在 `site.yaml` 的 `replicas` 下面加上 `strategy: {rollingUpdate: {maxUnavailable: 0}}`。应用之后，点击**再试一次**。'
    goal:
      - *lossless
      - *five
    solution:
      apply: site.yaml
      set: { Deployment/site: { spec.strategy.rollingUpdate.maxUnavailable: 0 } }
    alternatives:
      - run: kubectl patch deployment site -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":"10%"}}}}'
    nearMisses:
      - actions: { apply: site.yaml, set: { Deployment/site: { spec.strategy.rollingUpdate.maxSurge: 3 } } }
      - actions: { apply: site.yaml, set: { Deployment/site: { spec.replicas: 3, spec.strategy.rollingUpdate.maxUnavailable: 0 } } }
    learned:
      en: The broken pods got no visits, and all five good ones stayed.
      zh-CN: 坏掉的 Pod 没有收到请求，五个正常的 Pod 也都还在。

  - title: { en: '10 pm: clean up', zh-CN: 晚上十点，收拾残局 }
    ask:
      en: The update is still stuck, and the colleague has gone home.
      zh-CN: 更新还卡在那里，同事却已经下班了。
    tryAgain: files
    wanted:
      en: Only your own version runs, and no visit fails.
      zh-CN: 只留下你自己的版本，不能有访问失败。
    hints:
      - *lostReplicas
      - text:
          en: Deleted pods come back, because the Deployment still asks for that version. It remembers the one before.
          zh-CN: 删掉的 Pod 还会回来，因为 Deployment 要的仍是那个版本。不过 Deployment 还记得上一个版本。
      - text:
          en: Type `$ kubectl rollout undo deployment site`
          zh-CN: 输入 `$ kubectl rollout undo deployment site`
    goal:
      - *lossless
      - objects: { kind: deployment, name: site, where: { 'spec.template.spec.containers[0].image': { not: 'student/site:hotfix' } } }
      - objects: { kind: pods, selector: app=site, where: { 'status.conditions[type=Ready].status': 'True' }, every: true }
    solution:
      run: kubectl rollout undo deployment site
    alternatives:
      - apply: site.yaml
    nearMisses:
      - actions: { run: kubectl rollout restart deployment site }
      - actions: { run: kubectl delete pods -l app=site }
    learned:
      en: The broken pods are gone, and no visitor ever knew.
      zh-CN: 坏掉的 Pod 清理掉了，访客自始至终毫无察觉。

  - title: { en: '11 pm: one hour to go', zh-CN: 晚上十一点，最后一小时 }
    ask:
      en: Business is good, so you can afford more pods. What else could go wrong?
      zh-CN: 生意不错，你用得起更多的 Pod 了。还能出什么事呢？
    events:
      - fault: { type: nodeStop, node: node-2 }
        says:
          en: node-2 loses power. Visits to its pods fail until Kubernetes notices, which you cannot prevent.
          zh-CN: node-2 断电了。在 Kubernetes 发现之前，发往该节点 Pod 的请求都会失败，这一点谁也避免不了。
      - run: sleep 60
    tryAgain: changes
    wanted:
      en: After the first minute, no visit fails, with as few pods as that takes.
      zh-CN: 用尽量少的 Pod，做到一分钟之后不再有访问失败。
    hints:
      - when:
          - events: { count: 2 }
          - not: &hit { traffic: { service: site, failed: { min: 1 }, since: task } }
        text:
          en: On a real night, you would not know which node fails. Let your pods use all three.
          zh-CN: 现实中没法预知哪个节点会出故障，请把 Pod 分散到三个节点上。
      - when: { objects: { kind: deployment, name: site, where: { spec.replicas: { min: 9 } } } }
        text:
          en: That is more pods than you need. Five must remain when a node with a third of them is lost.
          zh-CN: 用不了这么多 Pod。只要在失去约三分之一的 Pod 后，还能剩下五个就够了。
      - text:
          en: Kubernetes replaces a dead node’s pods only after five minutes. Until then, the other nodes’ pods must serve all 450 visits a second.
          zh-CN: Kubernetes 要过五分钟才替换故障节点上的 Pod。在这之前，每秒 450 次访问全得靠其他节点上的 Pod。
      - text:
          en: 'Eight pods leave at least five, whichever node fails. Write `replicas: 8`, apply, and press **Try again**.'
          zh-CN: '有八个 Pod，不管哪个节点出故障，至少还剩五个。写上 `replicas: 8`，应用之后，点击**再试一次**。'
    goal:
      - traffic: { service: site, rate: { min: 450 }, failed: { max: 0 }, since: task, after: 60 }
      - objects: { kind: deployment, name: site, where: { spec.replicas: { max: 8 } } }
      - *hit
    solution:
      apply: site.yaml
      set: { Deployment/site: { spec.replicas: 8 } }
    alternatives:
      - run: kubectl scale deployment site --replicas=8
    nearMisses:
      - actions: { run: kubectl scale deployment site --replicas=6 }
    learned:
      en: Once Kubernetes had noticed, two nodes served everyone.
      zh-CN: 'Kubernetes 发现故障之后，剩下的两个节点处理了全部访问。'

  - title: { en: Midnight, zh-CN: 午夜 }
    ask:
      en: 'You have watched other people’s visits all night. Now it is your turn: `open http://203.0.113.2`'
      zh-CN: 看别人访问了一整晚，现在轮到你了：`open http://203.0.113.2`
    events:
      - visitors: { service: site, rate: 5 }
        says: { en: The crowd goes home., zh-CN: 人潮散去了。 }
      - fault: { type: nodeStart, node: node-2 }
        says: { en: The power is back., zh-CN: 来电了。 }
    browser: true
    wanted:
      en: Be the night’s last visitor.
      zh-CN: 做今晚的最后一位访客。
    hint:
      en: Click the address in the task.
      zh-CN: 点击任务里的地址。
    goal:
      visited: { url: '203\.0\.113\.|:{{port}}', page: { matches: '\S' } }
    solution:
      visit: http://203.0.113.2/
    learned:
      en: Still open.
      zh-CN: 网站还开着。

debrief:
  en: Your site came through a crowd, a bad release and a lost node. Now it is ready for all three.
  zh-CN: 人潮、发布出错、节点断电，你的网站都挺过来了。今后再遇到这些情况，网站也能应对。
ability:
  en: Prepare a site for a bad night.
  zh-CN: 让网站提前为各种意外做好准备。
docs: /docs/concepts/workloads/pods/disruptions/
