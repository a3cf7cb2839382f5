id: pods-and-templates
revision: 2
title:
  en: Pods and their templates
  zh-CN: Pod 与模板
about:
  en: What separates pods on one node, and what ties a pod to its template.
  zh-CN: 同一节点上的 Pod 怎样彼此隔开，Pod 和它的模板又是什么关系。
cluster:
  nodes: 1
view: apps

files:
  - name: web.yaml
    text: |
      apiVersion: apps/v1
      kind: ReplicaSet
      metadata:
        name: web
      spec:
        replicas: 2
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
              - name: nginx
                image: nginx:1.27

setup:
  - apply: web.yaml
  - run: kubectl run neighbour --image=busybox:1.36 -- sleep infinity

tasks:
  - ask:
      en: 'Two nginx pods listen on port 80, on the same node as the pod `neighbour`. Try to reach them from there: run `wget -qO- -T 3 localhost` inside `neighbour`.'
      zh-CN: 两个 nginx Pod 都监听 80 端口，和 Pod `neighbour` 在同一个节点上。试着访问 nginx：在 `neighbour` 里运行 `wget -qO- -T 3 localhost`。
    hints:
      - text:
          en: '`exec` runs a command in a pod. The pod’s name comes first, then `--`, then the command.'
          zh-CN: '`exec` 可以在 Pod 里运行命令：先写 Pod 名，再写 `--`，最后是命令。'
      - text:
          en: Type `$ kubectl exec neighbour -- wget -qO- -T 3 localhost`
          zh-CN: 输入 `$ kubectl exec neighbour -- wget -qO- -T 3 localhost`
    wanted:
      en: A `wget` to `localhost`, run with `kubectl exec` in `neighbour`.
      zh-CN: 用 `kubectl exec` 在 `neighbour` 里运行 `wget`，访问 `localhost`。
    goal:
      - ran: { command: 'neighbour.*wget.*localhost', output: { contains: refused } }
    solution:
      run: kubectl exec neighbour -- wget -qO- -T 3 localhost
    nearMisses:
      - actions:
          - run: kubectl exec neighbours -- wget -qO- -T 3 localhost
    learned:
      en: Refused. Each pod has its own address and ports. Only the containers inside one pod share localhost.
      zh-CN: 连接被拒绝。每个 Pod 有自己的地址和端口。只有同一个 Pod 里的容器才共享 localhost。

  - ask:
      en: Change the ReplicaSet’s image to `nginx:1.28`, for example by editing and applying `web.yaml`. Then look at the pods’ versions.
      zh-CN: 把 ReplicaSet 的镜像改成 `nginx:1.28`，比如修改 `web.yaml` 并应用。再看看各个 Pod 的版本。
    predict:
      - ask:
          en: A ReplicaSet keeps a number of pods running, and makes each from a model, its template. This one keeps two pods of `nginx:1.27`. You are about to change the template’s image to `nginx:1.28`. What will happen to the two pods?
          zh-CN: ReplicaSet 负责维持一定数量的 Pod，每个 Pod 都按模板创建。这里的 ReplicaSet 维持着两个 `nginx:1.27` 的 Pod。接下来你要把模板里的镜像改成 `nginx:1.28`，这两个 Pod 会怎样？
        options:
          - text:
              en: New pods replace them
              zh-CN: 被新的 Pod 替换
            because:
              en: A Deployment would do that. A ReplicaSet only counts, and two pods still match.
              zh-CN: Deployment 才会这样做。ReplicaSet 只管数量，而符合条件的 Pod 仍然是两个。
          - text:
              en: They go on running 1.27
              zh-CN: 继续运行 1.27
            right: true
            because:
              en: The ReplicaSet compares the number of pods, not their contents.
              zh-CN: ReplicaSet 比较的是 Pod 的数量，而不是内容。
          - text:
              en: Their containers restart with 1.28
              zh-CN: 容器重启，换成 1.28
            because:
              en: The kubelet reads only the pod’s own `spec`, which still names 1.27.
              zh-CN: kubelet 只看 Pod 自己的 `spec`，那里写的仍然是 1.27。
        experiment:
          actions: &upgrade
            apply: web.yaml
            replace: [{ from: 'nginx:1.27', to: 'nginx:1.28' }]
          goal:
            - ran: { command: apply, output: { contains: configured } }
            - objects: { kind: pods, selector: app=web, where: { 'status.containerStatuses[0].image': { contains: '1.27' } }, count: 2, every: true }
    hints:
      - text:
          en: 'Change the last line to `image: nginx:1.28`, and click **Apply**.'
          zh-CN: '把最后一行改成 `image: nginx:1.28`，再点击**应用**。'
    wanted:
      en: The image `nginx:1.28` in the template of the ReplicaSet `web`.
      zh-CN: ReplicaSet `web` 模板里的镜像是 `nginx:1.28`。
    goal:
      objects:
        kind: replicaset
        name: web
        where:
          spec.template.spec.containers[0].image: nginx:1.28
    solution: *upgrade
    learned:
      en: A template is copied when a pod is created, and the pod never looks at it again.
      zh-CN: 模板只在创建 Pod 时复制一次，之后就与 Pod 无关了。

  - ask:
      en: Get both pods to run 1.28.
      zh-CN: 让两个 Pod 都运行 1.28。
    hints:
      - text:
          en: Only new pods are made from the template. When does a ReplicaSet make one?
          zh-CN: 只有新建的 Pod 才会用到模板。ReplicaSet 什么时候会新建 Pod？
      - text:
          en: 'Pods are disposable: `$ kubectl delete pods -l app=web`'
          zh-CN: Pod 可以随时丢弃：`$ kubectl delete pods -l app=web`
    wanted:
      en: Exactly two web pods, both ready and with `nginx:1.28`.
      zh-CN: 正好两个 web Pod，都已就绪，镜像都是 `nginx:1.28`。
    goal:
      objects:
        kind: pods
        selector: app=web
        count: 2
        every: true
        where:
          status.conditions[type=Ready].status: 'True'
          spec.containers[0].image: nginx:1.28
    solution:
      run: kubectl delete pods -l app=web
    learned:
      en: Both run 1.28. A replacement gets a new name and address, and the current template. A Deployment does this replacing for you, a few pods at a time.
      zh-CN: 两个 Pod 都运行 1.28 了。补建的 Pod 有新的名字和地址，用的是当前的模板。Deployment 可以替你分批完成这种替换。

debrief:
  en: Each pod has its own address and ports, even beside others on one node. A template affects only the pods that are made from it later, so pods are replaced rather than changed.
  zh-CN: 即使在同一个节点上，每个 Pod 也有自己的地址和端口。模板只影响之后创建的 Pod，所以更新靠的是替换 Pod，而不是修改 Pod。
ability:
  en: Say which pods a change to a template affects.
  zh-CN: 说出修改模板会影响哪些 Pod。
docs: /docs/concepts/workloads/pods/
