id: pods-come-back
revision: 4
title:
  en: Pods come back
  zh-CN: Pod 会回来
about:
  en: 'Stop a container, delete a pod, delete a ReplicaSet: see who repairs what.'
  zh-CN: 停掉容器、删除 Pod、删除 ReplicaSet：看看分别由谁来修复。
cluster:
  nodes: 3
view: cluster

files:
  - name: servers.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 3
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

setup:
  - apply: servers.yaml

tasks:
  - ask:
      en: 'Three web servers are running. Stop the program in one of them, which `deploy/web` picks for you: `$ kubectl exec deploy/web -- nginx -s quit`'
      zh-CN: 三个 Web 服务器正在运行。让其中一个服务器的程序退出，`deploy/web` 会替你选一个 Pod：`$ kubectl exec deploy/web -- nginx -s quit`
    predict:
      - ask:
          en: A Deployment runs three web servers. You are about to tell the program in one of them to quit. What will take its place?
          zh-CN: 一个 Deployment 运行着三个 Web 服务器。接下来你要让其中一个服务器的程序退出。之后由什么来接替它？
        options:
          - text:
              en: A new container in the same pod
              zh-CN: 原来那个 Pod 里的一个新容器
            right: true
            because:
              en: The ReplicaSet counts pods, and there were three all along, so it had nothing to do.
              zh-CN: ReplicaSet 只统计 Pod 的数量，而 Pod 始终是三个，所以无需处理。
          - text:
              en: A new pod, perhaps on another node
              zh-CN: 一个新的 Pod，也许在别的节点上
            because:
              en: A pod does not end with its container, and never moves. The ReplicaSet still counted three.
              zh-CN: 容器退出不等于 Pod 结束，Pod 也从不换节点。在 ReplicaSet 看来，Pod 仍是三个。
          - text:
              en: Nothing, as it quit without an error
              zh-CN: 无需接替，因为它是正常退出的
            because:
              en: A web server should always run, so the kubelet restarts it however it ended.
              zh-CN: Web 服务器应该一直运行，所以不管它是怎么结束的，kubelet 都会重启它。
        experiment:
          actions:
            run: kubectl exec deploy/web -- nginx -s quit
          goal:
            - objects: { kind: pods, where: { 'status.containerStatuses[0].restartCount': 1, 'status.containerStatuses[0].ready': true }, count: 1 }
            - objects: { kind: pods, count: 3 }
    hints:
      - text:
          en: Type the command in the terminal. `deploy/web` picks one of the Deployment’s pods, and what follows `--` runs inside it.
          zh-CN: 在终端里输入这条命令。`deploy/web` 会选中这个 Deployment 的一个 Pod，`--` 后面的内容在其中运行。
    wanted:
      en: A container of `web` that was restarted inside its pod.
      zh-CN: '`web` 的某个容器在原来的 Pod 里重启过。'
    goal:
      output:
        of: kubectl get pods -l app=web -o 'jsonpath={.items[*].status.containerStatuses[0].restartCount}'
        matches: '[1-9]'
    solution:
      run: kubectl exec deploy/web -- nginx -s quit
    learned:
      en: The kubelet on the pod’s node restarted the container. It is still the same pod, with the same name and IP address. `kubectl get pods` counts its restarts.
      zh-CN: 是 Pod 所在节点的 kubelet 重新启动了容器。Pod 还是原来那个，名字和地址都没变，只是 `kubectl get pods` 里的重启次数增加了。

  - ask:
      en: Now delete a whole pod. Any one will do, and `$ kubectl get pods` lists their names.
      zh-CN: 现在把一个 Pod 整个删掉，哪个都行。`$ kubectl get pods` 会列出它们的名字。
    hints:
      - when:
          - objects: { kind: events, where: { reason: SuccessfulCreate }, count: { min: 4 } }
          - not: &deleted
              any:
                - ran: { command: 'delete.* (pods?|po)\b', output: { contains: 'pod "web-' } }
                # The Dashboard deletes a pod without a command.
                - not: { ran: { command: 'kubectl (delete|rollout|scale|set|apply)', exitCode: 0 } }
        text:
          en: There are new pods, but not because you deleted a pod. Delete just a pod, with `$ kubectl delete pod NAME`
          zh-CN: 有新的 Pod 了，但并不是因为你删除了某个 Pod。请用 `$ kubectl delete pod NAME` 只删除 Pod。
      - text:
          en: It works as with the pods of your site. Tab completes a long name.
          zh-CN: 方法和删除你网站的 Pod 时一样。名字太长时可以按 Tab 补全。
      - text:
          en: Type `$ kubectl delete pod NAME`, with a name from the list.
          zh-CN: 输入 `$ kubectl delete pod NAME`，把 NAME 换成列表里的一个名字。
    wanted:
      en: One pod of `web` deleted, and replaced by a new one.
      zh-CN: 删除 `web` 的一个 Pod，等新的 Pod 补上。
    goal:
      - output:
          of: kubectl get events --field-selector reason=SuccessfulCreate -o name
          matches: (?:event\S+\s*){4}
      - objects: { kind: events, where: { reason: Killing } }
      - objects: { kind: deployment, name: web }
      - *deleted
    solution:
      run: kubectl delete pods --field-selector spec.nodeName=node-1
    nearMisses:
      - actions:
          - run: kubectl scale deployment web --replicas=4
    learned:
      en: 'The ReplicaSet created another pod, with a new name and none of the old one’s files. This web server keeps no data, so nothing is lost: it is **stateless**. A database is **stateful**, and needs storage that outlives its pods.'
      zh-CN: ReplicaSet 补建了一个 Pod：名字是新的，旧 Pod 写入的文件也都不在了。这个 Web 服务器不保存数据，所以没有损失，这叫**无状态**。数据库则是**有状态**的，需要不随 Pod 消失的存储。

  - ask:
      en: The ReplicaSet is the **owner** of the pods, and the Deployment is the owner of the ReplicaSet. Find the ReplicaSet’s name with `$ kubectl get replicasets`, and delete it as you deleted the pod.
      zh-CN: Pod 归 ReplicaSet 所有，ReplicaSet 就是它们的**属主**；ReplicaSet 的属主则是 Deployment。用 `$ kubectl get replicasets` 查出 ReplicaSet 的名字，再像删除 Pod 那样把它删掉。
    view: apps
    hints:
      - text:
          en: '`get` and `delete` work for every kind. Write `replicaset` where you wrote `pod`.'
          zh-CN: '`get` 和 `delete` 适用于所有资源类型，把 `pod` 换成 `replicaset` 就行。'
      - text:
          en: Type `$ kubectl get replicasets`, and then `$ kubectl delete replicaset NAME`
          zh-CN: 先输入 `$ kubectl get replicasets`，再输入 `$ kubectl delete replicaset NAME`
    wanted:
      en: The ReplicaSet deleted with `kubectl delete`, and then three ready pods.
      zh-CN: 用 `kubectl delete` 删除 ReplicaSet，之后有三个就绪的 Pod。
    goal:
      - ran: { command: delete, output: { matches: 'replicaset.* deleted' } }
      - objects: { kind: replicasets, where: { status.readyReplicas: 3 } }
    solution:
      run: kubectl delete replicasets -l app=web
    learned:
      en: 'The pods went too: a controller called the **garbage collector** removes whatever has lost its owner. But the Deployment controller missed its ReplicaSet and created another, which created three new pods.'
      zh-CN: Pod 也被删除了：失去属主的对象，会由一个叫**垃圾收集器**的控制器清理。但 Deployment 控制器发现 ReplicaSet 不见了，又建了一个，新的 ReplicaSet 再创建出三个 Pod。

  - ask:
      en: Get rid of the web servers for good, and of everything that would bring them back.
      zh-CN: 彻底删除这些 Web 服务器，连同所有会重建它们的对象。
    view: apps
    hints:
      - text:
          en: Follow the owners upwards. Which object has none?
          zh-CN: 顺着属主往上找：哪个对象没有属主？
      - text:
          en: 'Everything here belongs to the Deployment: `$ kubectl delete deployment web`'
          zh-CN: 这里的一切都属于这个 Deployment：`$ kubectl delete deployment web`
    wanted:
      en: No Deployment, ReplicaSet or pod left.
      zh-CN: 不再有任何 Deployment、ReplicaSet 和 Pod。
    clues:
      - objects: { kind: deployments, count: 0 }
      - objects: { kind: replicasets, count: 0 }
      - objects: { kind: pods, count: 0 }
    goal:
      output:
        of: kubectl get deployments,replicasets,pods -o name
        equals: ''
    solution:
      run: kubectl delete deployment web
    learned:
      en: 'Nothing asks for pods any more. Deleting a Deployment is enough, because the garbage collector follows the owners: first to the ReplicaSet, then to its pods.'
      zh-CN: 现在这些 Pod 不会再重建了。只删 Deployment 就够了，垃圾收集器会顺着从属关系逐级清理：先是 ReplicaSet，然后是它的 Pod。

debrief:
  en: The kubelet restarts a container, a ReplicaSet replaces a pod, and a Deployment replaces a ReplicaSet. A replacement starts empty, which only a stateless application does not mind.
  zh-CN: 容器由 kubelet 重启，Pod 由 ReplicaSet 补建，ReplicaSet 由 Deployment 补建。接替的容器和 Pod 都是全新的，只有无状态应用才不受影响。
ability:
  en: Say who repairs a stopped container, a lost pod and a lost ReplicaSet.
  zh-CN: 说出容器退出、Pod 丢失、ReplicaSet 丢失时分别由谁修复。
docs: /docs/concepts/architecture/self-healing/
