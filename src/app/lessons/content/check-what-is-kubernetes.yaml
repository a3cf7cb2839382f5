id: check-what-is-kubernetes
revision: 2
variables:
  NEW: [blog, wiki, news]
title:
  en: 'Check: one more pod'
  zh-CN: 检验：再来一个 Pod
about:
  en: Start a second pod, by yourself.
  zh-CN: 自己动手，再启动一个 Pod。
cluster: { behaviorVersion: 12, nodes: 2 }
view: cluster
quiet: true
nodeDetails: []

files:
  - name: pod.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: mail
      spec:
        containers:
          - name: server
            image: nginx:1.27

setup:
  - apply: pod.yaml

tasks:
  - title: { en: A friend wants a pod too, zh-CN: 朋友也想要一个 Pod }
    ask:
      en: '`pod.yaml` started the pod `mail`. Change it to start another.'
      zh-CN: Pod `mail` 是用 `pod.yaml` 启动的。请修改这个文件，再启动一个 Pod。
    checklist:
      - text:
          en: A pod `$NEW` runs the image `httpd:2.4`
          zh-CN: Pod `$NEW` 运行着镜像 `httpd:2.4`
        goal:
          objects: { kind: pod, name: $NEW, where: { 'spec.containers[0].image': { contains: httpd }, 'status.conditions[type=Ready].status': 'True' } }
      - text:
          en: '`mail` runs as before'
          zh-CN: '`mail` 照常运行'
        goal:
          objects: { kind: pod, name: mail, where: { 'spec.containers[0].image': { contains: nginx }, status.phase: Running } }
    hints:
      - when: { objects: { kind: pod, name: mail, where: { 'spec.containers[0].image': { contains: httpd } } } }
        text:
          en: 'The file still named `mail`, so it changed that pod. Apply it with `name: mail` and `image: nginx:1.27` again.'
          zh-CN: '文件里的名字没改，所以你改的是 `mail`。请改回 `name: mail` 和 `image: nginx:1.27`，再应用一次。'
      - text:
          en: Kubernetes knows a pod by the name under `metadata`. Another name means another pod.
          zh-CN: Kubernetes 靠 `metadata` 下面的名字认出 Pod。名字不同，就是另一个 Pod。
      - text:
          en: 'Write `name: $NEW` under `metadata`, and `image: httpd:2.4`. Then apply the file.'
          zh-CN: '在 `metadata` 下面写 `name: $NEW`，镜像写 `image: httpd:2.4`，然后应用文件。'
    solution:
      apply: pod.yaml
      replace: [&name { from: 'name: mail', to: 'name: $NEW' }, &image { from: 'nginx:1.27', to: 'httpd:2.4' }]
    alternatives:
      - run: kubectl run $NEW --image=httpd:2.4
    nearMisses:
      - actions: { apply: pod.yaml, replace: [*name] }
        fails: 1
      - actions: { apply: pod.yaml, replace: [*image] }
        fails: 1

debrief:
  en: Kubernetes knows each pod by its name. It found a node for yours.
  zh-CN: Kubernetes 靠名字区分 Pod。节点不用你来选。
ability:
  en: Start a pod from a file.
  zh-CN: 用文件启动一个 Pod。
docs: /docs/concepts/overview/
