id: check-flow
revision: 2
variables:
  COUNT: [4, 3, 5]
title:
  en: 'Check: a busy wiki'
  zh-CN: 检验：忙不过来的维基
about:
  en: Have the cluster keep more pods of a wiki running.
  zh-CN: 让集群为维基多运行几个 Pod。
cluster: { behaviorVersion: 12, nodes: 3 }
view: cluster
quiet: true
nodeDetails: []

setup:
  - run: kubectl create deployment wiki --image=httpd:2.4 --replicas=2

tasks:
  - title: { en: The file is lost, zh-CN: 文件找不到了 }
    ask:
      en: A wiki runs in two pods, and nobody has its file. Use the terminal, or the view.
      zh-CN: 维基网站有两个 Pod，可清单文件找不到了。你可以用终端，也可以直接在视图里操作。
    wanted:
      en: It keeps exactly $COUNT pods, even if one is deleted later.
      zh-CN: 维基正好有 $COUNT 个 Pod，删掉一个也会自动补上。
    goal:
      - objects: { kind: deployment, name: wiki, where: { spec.replicas: $COUNT } }
      - objects: { kind: pods, selector: app=wiki, where: { 'status.conditions[type=Ready].status': 'True' }, count: $COUNT, every: true }
    hints:
      - when: { ran: { command: 'kubectl run' } }
        text:
          en: Nothing would replace a pod that you start by hand.
          zh-CN: 手动启动的 Pod，删掉后不会自动补上。
      - text:
          en: Do not start the pods yourself. Tell the Deployment how many you want, with a command or on its card in the view.
          zh-CN: 不用自己启动 Pod。用命令，或者点击视图里的 Deployment，修改副本数就行。
      - text:
          en: Type `$ kubectl scale deployment wiki --replicas=$COUNT`
          zh-CN: 输入 `$ kubectl scale deployment wiki --replicas=$COUNT`
    solution:
      run: kubectl scale deployment wiki --replicas=$COUNT
    nearMisses:
      - actions: { run: kubectl run wiki-3 --image=httpd:2.4 }

debrief:
  en: You changed one number. The cluster’s parts did the rest.
  zh-CN: 你只改了一个数字。其余工作由集群的各个组件完成。
ability:
  en: Change how many pods a Deployment keeps.
  zh-CN: 调整 Deployment 的 Pod 数量。
docs: /docs/concepts/workloads/controllers/deployment/
