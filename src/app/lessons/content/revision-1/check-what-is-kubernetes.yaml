same: id view quiet nodeDetails docs
variables:
  OLD:
    - shop
    - chat
    - forum
  NEW:
    - blog
    - wiki
    - news
title:
  en: "Check: one pod for another"
  zh-CN: 检验：换一个 Pod
about:
  en: Start one pod and remove another, by yourself.
  zh-CN: 自己动手，启动一个 Pod，再删掉另一个。
cluster:
  behaviorVersion: 11
  nodes: 2
files:
  - name: pod.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: example
      spec:
        containers:
          - name: server
            image: nginx:1.27
setup:
  - run: kubectl run $OLD --image=nginx:1.27
  - run: kubectl run mail --image=nginx:1.27
tasks:
  - ask:
      en: You no longer need the pod `$OLD`. Get rid of it, and start a web server in a pod named `$NEW`. You can use the file below.
      zh-CN: Pod `$OLD` 已经用不着了。把它去掉，再启动一个名为 `$NEW` 的 Pod 来运行 Web 服务器。可以利用下面的文件。
    checklist:
      - text:
          en: A pod named `$NEW` is running
          zh-CN: 名为 `$NEW` 的 Pod 正在运行
        goal:
          objects:
            kind: pod
            name: $NEW
            where:
              status.conditions[type=Ready].status: "True"
      - text:
          en: "`$OLD` is gone, and `mail` still runs"
          zh-CN: "`$OLD` 没有了，`mail` 仍在运行"
        goal:
          - objects:
              kind: pod
              name: $OLD
              count: 0
          - objects:
              kind: pod
              name: mail
              where:
                status.phase: Running
    hints:
      - text:
          en: These are two separate jobs. Starting a pod with a new name does not remove an old one.
          zh-CN: 这是两件事。用新名字启动一个 Pod，并不会去掉原来的 Pod。
      - text:
          en: "The pod’s name is in line 4 of the file. Write `name: $NEW` there, and click **Apply**."
          zh-CN: "Pod 的名字在文件第 4 行。把它改成 `name: $NEW`，再点击**应用**。"
      - text:
          en: Type `$ kubectl delete pod $OLD`
          zh-CN: 输入 `$ kubectl delete pod $OLD`
      - when:
          objects:
            kind: pod
            name: mail
            count: 0
        text:
          en: "`mail` was still needed. Start a pod with that name again, from the same file."
          zh-CN: "`mail` 还有用。请用同一个文件，再启动一个叫这个名字的 Pod。"
    solution:
      - apply: pod.yaml
        replace:
          - from: "name: example"
            to: "name: $NEW"
      - run: kubectl delete pod $OLD
    alternatives:
      - - run: kubectl delete pod $OLD
        - run: kubectl run $NEW --image=nginx:1.27
    nearMisses:
      - actions:
          - apply: pod.yaml
          - run: kubectl delete pod $OLD
        fails: 1
      - actions:
          - apply: pod.yaml
            replace:
              - from: "name: example"
                to: "name: $NEW"
        fails: 2
debrief:
  en: Kubernetes knows each pod by its name. You say which pods you want, and it finds a node for them.
  zh-CN: Kubernetes 靠名字区分 Pod。你只要说想要哪些 Pod，节点由它来找。
ability:
  en: Start a pod, and remove one that is no longer needed.
  zh-CN: 启动一个 Pod，并删除不再需要的 Pod。
