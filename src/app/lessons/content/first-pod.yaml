id: first-pod
revision: 2
title:
  en: A first pod
  zh-CN: 第一个 Pod
about:
  en: Let Kubernetes find a machine for a program, start a pod of your own, and look inside one.
  zh-CN: 让 Kubernetes 替程序找一台机器，再启动一个你自己的 Pod，并看看 Pod 的内部。
cluster:
  nodes: 2
view: flow
introductory: true
quiet: true
nodeDetails: []

files:
  - name: hello.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: hello
      spec:
        containers:
          - name: server
            image: nginx:1.27

tasks:
  - ask:
      en: With many programs and many machines, somebody must decide what runs where, and start it there. Kubernetes does that for you. `hello.yaml` asks for one web server and names no machine. Apply it, and watch where it goes.
      zh-CN: 程序多、机器也多的时候，总得有人决定哪个程序放在哪台机器上，再去把它启动起来。Kubernetes 就是替你做这件事的。`hello.yaml` 只要求运行一个 Web 服务器，没有指定机器。应用它，看看它去了哪里。
    wanted:
      en: A pod named `hello` that is Running.
      zh-CN: 一个名为 `hello`、状态为 Running 的 Pod。
    goal:
      objects:
        kind: pods
        name: hello
        where:
          status.phase: Running
    solution:
      apply: hello.yaml
    learned:
      en: You only said what you want. The control plane chose a machine, called a node, and the kubelet on that node started the web server there, in a container inside a pod.
      zh-CN: 你只是提出了要求。控制平面选出一台机器（称为节点），再由这个节点上的 kubelet 启动 Web 服务器：它运行在容器里，容器又包在 Pod 里。

  - ask:
      en: Now start a pod of your own. In line 4 of `hello.yaml`, replace `hello` with a name that you choose, such as your own in lower case. Apply the file, and find your pod in the view.
      zh-CN: 现在启动一个你自己的 Pod。把 `hello.yaml` 第 4 行的 `hello` 换成你起的名字，比如你名字的小写拼音。应用文件，然后在视图中找到你的 Pod。
    predict:
      - ask:
          en: You are about to change the name in the file, and apply it again. What will the cluster have then?
          zh-CN: 接下来你要修改文件里的名字，再应用一次。之后集群里会有什么？
        options:
          - text:
              en: The same pod, with the new name
              zh-CN: 还是这个 Pod，换了新名字
            because:
              en: A pod cannot be renamed. Kubernetes knows it by its name, so another name means another pod.
              zh-CN: Pod 不能改名。Kubernetes 靠名字认出它，名字不同就是另一个 Pod。
          - text:
              en: Two pods
              zh-CN: 两个 Pod
            right: true
            because:
              en: Kubernetes knows a pod by its name, so another name means another pod.
              zh-CN: Kubernetes 靠名字认出 Pod，名字不同就是另一个 Pod。
          - text:
              en: A new pod in place of `hello`
              zh-CN: 一个新 Pod，`hello` 没有了
            because:
              en: The cluster does not remember which file a pod came from. `hello` stays until somebody deletes it.
              zh-CN: 集群不记得 Pod 来自哪个文件。只要没人删除，`hello` 就一直在。
        experiment:
          actions: &own
            apply: hello.yaml
            replace: [{ from: 'name: hello', to: 'name: my-pod' }]
          goal:
            objects: { kind: pods, where: { status.phase: Running }, count: 2 }
    hints:
      - text:
          en: 'Change only the name below `metadata:`, and keep the space before it, as in `name: li-hua`. Then click **Apply**.'
          zh-CN: '只改 `metadata:` 下面的那个名字，冒号后的空格要保留，例如 `name: li-hua`。然后点击**应用**。'
    wanted:
      en: A second pod beside `hello`, named in line 4 with a name such as `li-hua`.
      zh-CN: 除 `hello` 之外再有一个 Pod，名字写在第 4 行，比如 `li-hua`。
    goal:
      - objects: { kind: pods, where: { metadata.name: { not: hello }, status.phase: Running } }
      - objects: { kind: pods, name: hello }
      - ran: { command: kubectl, output: { matches: '(?m)^\S+ created$' } }
    solution: *own
    alternatives:
      - apply: hello.yaml
        replace: [{ from: 'name: hello', to: 'name: li-hua' }]
    nearMisses:
      - actions: { apply: hello.yaml }
      - actions: { apply: hello.yaml, replace: [{ from: 'name: hello', to: 'name: Li Hua' }] }
      - actions: { apply: hello.yaml, replace: [{ from: 'name: server', to: 'name: li-hua' }] }
    learned:
      en: The pod with the new name is yours, and has its own colour in the view. Kubernetes found a node for it too.
      zh-CN: 带着新名字的那个 Pod 就是你的，它在视图中有自己的颜色。Kubernetes 同样替它找好了节点。

  - ask:
      en: 'See what has happened to the first pod: `kubectl describe pod hello`. Which event comes last?'
      zh-CN: 看看第一个 Pod 经历了什么：`kubectl describe pod hello`。最后一个事件是哪个？
    options:
      - text:
          en: Scheduled
          zh-CN: Scheduled
        because:
          en: 'That came first: the pod was assigned to a node.'
          zh-CN: 这是最早的事件，表示 Pod 分到了节点。
      - text:
          en: Pulled
          zh-CN: Pulled
        because:
          en: By then the image was there, but nothing was running yet.
          zh-CN: 那时镜像已经拉取好，但容器还没有启动。
      - text:
          en: Started
          zh-CN: Started
        right: true
        because:
          en: Events are listed at the end of the `describe` output. When a pod does not start, look there first.
          zh-CN: 事件列在 `describe` 输出的末尾。Pod 启动不了的时候，先看这里。
    experiment:
      goal:
        output: { of: kubectl describe pod hello, matches: '(?s)Normal +Scheduled .*Normal +Pulled .*Normal +Started [^\n]*$' }

  - ask:
      en: 'Run a second program inside the container to request a page from the web server: `kubectl exec hello -- curl -s http://hello`'
      zh-CN: 在容器里再运行一个程序，向 Web 服务器请求网页：`kubectl exec hello -- curl -s http://hello`
    wanted:
      en: A request to `http://hello` in the pod’s log. Wheelhouse does not log requests to `localhost` here.
      zh-CN: Pod 的日志里有一条发往 `http://hello` 的请求。Wheelhouse 在这里不记录发往 `localhost` 的请求。
    clues:
      objects: { kind: pod, name: hello }
    goal:
      output:
        of: kubectl logs hello
        contains: 'GET / '
    solution:
      run: kubectl exec hello -- curl -s http://hello
    learned:
      en: 'The web server has logged your request: `kubectl logs hello`. Together, `describe`, `exec` and `logs` tell you most of what you need to know about a pod.'
      zh-CN: Web 服务器记下了你的请求：`kubectl logs hello`。用好 `describe`、`exec` 和 `logs`，一个 Pod 的情况大多都能查清。

  - ask:
      en: 'Delete the first pod, and watch both nodes: `kubectl delete pod hello`'
      zh-CN: 删除第一个 Pod，同时留意两个节点：`kubectl delete pod hello`
    predict:
      - ask:
          en: You are about to delete the pod `hello`. What will the cluster do afterwards?
          zh-CN: 接下来你要删除 Pod `hello`。删除之后，集群会怎么做？
        options:
          - text:
              en: Restart it on the same node
              zh-CN: 在原来的节点上重启它
            because:
              en: A kubelet restarts the containers of a pod that exists. This pod is gone.
              zh-CN: 只要 Pod 还在，kubelet 就会重启它的容器。可现在 Pod 本身已经没有了。
          - text:
              en: Start a replacement for it on another node
              zh-CN: 在另一个节点上新建一个来顶替它
            because:
              en: Kubernetes does not replace every lost pod. Another object has to ask for one, and you created only pods.
              zh-CN: Kubernetes 并不会补建每一个消失的 Pod。只有别的对象提出要求时才会补建，而你创建的只有 Pod 本身。
          - text:
              en: 'Nothing at all: the pod stays deleted'
              zh-CN: 什么也不做，删了就没了
            right: true
            because:
              en: The pod object was the only record that you wanted this program to run.
              zh-CN: “要运行这个程序”这个要求只记录在 Pod 对象里，删掉它，要求也就没有了。
        experiment:
          actions:
            - run: kubectl delete pod hello
            - run: sleep 120
          goal:
            - objects: { kind: pods, name: hello, count: 0 }
            - objects: { kind: pods, count: 1 }
    wanted:
      en: No pod named `hello`. Your own can stay.
      zh-CN: 不再有名为 `hello` 的 Pod。你自己的那个可以留着。
    clues:
      objects: { kind: pods, name: hello, count: 0 }
    goal:
      output:
        of: kubectl get pod hello --ignore-not-found -o name
        equals: ''
    solution:
      run: kubectl delete pod hello
    learned:
      en: No controller looks after this pod, so nothing replaces it. That is why pods are rarely created directly. Later you will leave that to a Deployment.
      zh-CN: 没有控制器管理这个 Pod，也就没有谁来重建它。所以很少有人直接创建 Pod，以后你会把这件事交给 Deployment。

debrief:
  en: Placing and running containers on many machines is called orchestration, and Kubernetes (K8s) learned it from Google’s Borg. Its control plane, once called Master, chooses a node for each pod, and that node’s kubelet starts it.
  zh-CN: 在多台机器上安排和运行容器，叫作容器编排；Kubernetes（简称 K8s）的这套做法源自 Google 的 Borg。它的控制平面旧称 Master（主节点），负责为每个 Pod 选择节点，再由那个节点的 kubelet 启动。
ability:
  en: Start a pod of your own, look inside a pod, and delete it.
  zh-CN: 启动自己的 Pod，查看 Pod 的内部，再把它删除。
docs: /docs/concepts/overview/
