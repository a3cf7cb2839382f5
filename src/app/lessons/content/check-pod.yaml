id: check-pod
revision: 2
variables:
  HELPER: [cache, memory, store]
  IMAGE: ['redis:7', 'memcached:1.6', 'redis:7']
title:
  en: 'Check: two programs together'
  zh-CN: 检验：两个程序一起运行
about:
  en: Run a second program right beside a web server.
  zh-CN: 给 Web 服务器配一个一起运行的程序。
cluster: { behaviorVersion: 12, nodes: 2 }
view: cluster
quiet: true
nodeDetails: []

files:
  - name: forum.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: forum
      spec:
        containers:
          - name: web
            image: nginx:1.27

tasks:
  - title: { en: A forum needs a helper, zh-CN: 论坛需要一个帮手 }
    ask:
      en: Before you start `forum.yaml`, give it a program named `$HELPER`, with the image `$IMAGE`.
      zh-CN: 启动 `forum.yaml` 之前，先在文件里加一个名叫 `$HELPER` 的程序，镜像是 `$IMAGE`。
    wanted:
      en: Both run, and can reach each other at `localhost`.
      zh-CN: 两者都在运行，而且能通过 `localhost` 互相访问。
    goal:
      - objects: { kind: pod, name: forum, where: { 'spec.containers[*].name': $HELPER } }
      - objects: { kind: pod, name: forum, where: { 'spec.containers[*].image': { contains: $IMAGE } } }
      - objects: { kind: pod, name: forum, where: { 'spec.containers[*].image': { contains: nginx } } }
      - objects: { kind: pod, name: forum, where: { 'status.conditions[type=Ready].status': 'True' } }
    hints:
      - when: { objects: { kind: pod, name: forum, where: { 'spec.containers[*].name': { not: $HELPER } } } }
        text:
          en: 'The pod exists already, and a pod cannot gain a container. Delete it in the **Terminal** tab, and then apply the file with both: `kubectl delete pod forum`'
          zh-CN: Pod 已经建好，不能再加容器。先在**终端**里删除它，再应用写有两个容器的文件：`kubectl delete pod forum`
      - text:
          en: Containers share an address when they are in the same pod. `containers` is a list, and each entry begins with a dash.
          zh-CN: 同一个 Pod 里的容器共用地址。`containers` 是一个列表，每一项都以短横线开头。
      - text:
          en: 'At the end of the file, add `- name: $HELPER` in line with `- name: web`. Below it, add `image: $IMAGE` in line with the other `image`.'
          zh-CN: '在文件末尾加一行 `- name: $HELPER`，与 `- name: web` 对齐。下一行写 `image: $IMAGE`，与上面的 `image` 对齐。'
    solution:
      apply: forum.yaml
      replace: [{ from: "nginx:1.27\n", to: "nginx:1.27\n    - name: $HELPER\n      image: $IMAGE\n" }]
    nearMisses:
      - actions: { apply: forum.yaml }
      - actions: [{ apply: forum.yaml }, { run: kubectl run $HELPER --image=$IMAGE }]

debrief:
  en: They are in one pod. So they share a node and an address.
  zh-CN: 两个容器在同一个 Pod 里。因此，它们共用节点和地址。
ability:
  en: Put containers that belong together into one pod.
  zh-CN: 把要一起运行的容器放进同一个 Pod。
docs: /docs/concepts/workloads/pods/
