id: first-pod
title:
  en: A first pod
  zh-CN: 第一个 Pod
about:
  en: Learn what Kubernetes is for, then start a program, look inside it and delete it.
  zh-CN: 了解 Kubernetes 的用途，然后启动一个程序，看看它的内部，再把它删掉。
cluster:
  nodes: 2
view: flow
introductory: true

files:
  - name: hello.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: hello
      spec:
        containers:
          - name: hello
            image: nginx:1.27

tasks:
  - ask:
      en: Kubernetes (K8s, born of Google’s Borg) orchestrates containers across machines. Its control plane, once called Master, decides; nodes run the containers in pods. Apply `hello.yaml` to start one.
      zh-CN: Kubernetes（简称 K8s，源自 Google 的 Borg）在多台机器上编排容器。控制平面负责决策，旧称 Master（主节点）；工作节点把容器放在 Pod 中运行。应用 `hello.yaml`，启动一个 Pod。
    wanted:
      en: A pod named `hello` that is Running.
      zh-CN: 一个名为 `hello`、处于 Running 的 Pod。
    goal:
      objects:
        kind: pods
        name: hello
        where:
          status.phase: Running
    solution:
      apply: hello.yaml
    learned:
      en: kubectl only told the API server what you want. The scheduler chose a node for the pod, and the kubelet on that node asked the runtime to start the container.
      zh-CN: kubectl 只是把你的要求告诉 API 服务器。调度器为 Pod 选了一个节点，那里的 kubelet 再请容器运行时启动容器。

  - ask:
      en: 'See what has happened to the pod: `kubectl describe pod hello`. Which event comes last?'
      zh-CN: 看看这个 Pod 经历了什么：`kubectl describe pod hello`。最后一个事件是哪个？
    options:
      - text:
          en: Scheduled
          zh-CN: Scheduled
        because:
          en: 'That came first: the pod was assigned to a node.'
          zh-CN: 那是第一个：Pod 有了节点。
      - text:
          en: Pulled
          zh-CN: Pulled
        because:
          en: By then the image was there, but nothing was running yet.
          zh-CN: 那时镜像已经拉取好，但还没有东西在运行。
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
      en: 'Delete the pod, and watch both nodes: `kubectl delete pod hello`'
      zh-CN: 删除这个 Pod，同时留意两个节点：`kubectl delete pod hello`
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
              en: Kubernetes does not replace every lost pod. Another object has to ask for one, and you created only the pod.
              zh-CN: 并不是少了哪个 Pod，Kubernetes 都会补上。得有别的对象提出这个要求，而你只创建了 Pod 本身。
          - text:
              en: 'Nothing at all: the pod stays deleted'
              zh-CN: 什么也不做，删了就没了
            right: true
            because:
              en: The pod object was the only record that you wanted this program to run.
              zh-CN: 你想运行这个程序，这件事只记录在 Pod 对象里。
        experiment:
          actions:
            - run: kubectl delete pod hello
            - run: sleep 120
          goal:
            objects: { kind: pods, count: 0 }
    wanted:
      en: No pod at all, also none that you have added.
      zh-CN: 一个 Pod 都不剩，包括你自己另外创建的。
    goal:
      output:
        of: kubectl get pods -o name
        equals: ''
    solution:
      run: kubectl delete pod hello
    learned:
      en: No controller looks after this pod, so nothing replaces it. That is why pods are rarely created directly. Later you will leave that to a Deployment.
      zh-CN: 没有控制器管理这个 Pod，也就没有谁来重建它。所以很少有人直接创建 Pod，以后你会把这件事交给 Deployment。

debrief:
  en: 'Kubernetes runs containers in pods: the control plane chooses a node, and that node’s kubelet starts them. A pod that you create directly is not replaced when it is deleted.'
  zh-CN: Kubernetes 把容器放在 Pod 中运行：控制平面选出节点，再由那个节点的 kubelet 启动容器。直接创建的 Pod 删除后不会重建。
docs: /docs/concepts/overview/
