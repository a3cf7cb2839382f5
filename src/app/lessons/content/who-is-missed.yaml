id: who-is-missed
revision: 2
title:
  en: When a component stops
  zh-CN: 组件停止之后
about:
  en: 'What each control plane component does: stop one and see what no longer happens.'
  zh-CN: 控制平面的各个组件各管什么：停掉一个，看看集群少了哪些功能。
cluster:
  nodes: 3
view: flow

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
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        type: LoadBalancer
        selector:
          app: web
        ports:
          - port: 80

setup:
  - apply: servers.yaml

tasks:
  - ask:
      en: 'Three web servers run behind a load balancer. Stop the controller manager: “Faults”, then “Stop a control plane component”. Then request `http://203.0.113.2` with curl.'
      zh-CN: 三个 Web 服务器在负载均衡器后面运行。停掉控制器管理器：“故障”→“停止控制平面的组件”。然后用 curl 访问 `http://203.0.113.2`。
    hints:
      - when: { output: { of: "kubectl get componentstatuses -o 'jsonpath={.items[*].conditions[*].status}'", matches: '^False' } }
        text:
          en: The scheduler is stopped, but this task is about `kube-controller-manager`. Start the scheduler again, because later tasks need it.
          zh-CN: 现在停止的是调度器，而这个任务要停的是 `kube-controller-manager`。请重新启动调度器，后面的任务还要用到它。
      - text:
          en: In the menu, the component is called `kube-controller-manager`.
          zh-CN: 在菜单里，这个组件叫 `kube-controller-manager`。
      - text:
          en: Type `$ curl http://203.0.113.2`
          zh-CN: 输入 `$ curl http://203.0.113.2`
    wanted:
      en: The controller manager stopped, and a `curl` to 203.0.113.2.
      zh-CN: 停止控制器管理器后，用 `curl` 访问 203.0.113.2。
    steps:
      - text:
          en: Stop the controller manager
          zh-CN: 停止控制器管理器
        entries: [2]
      - text:
          en: Request the page with `curl`
          zh-CN: 用 `curl` 访问页面
        entries: [1]
    goal:
      - ran: { command: curl, output: { matches: 'nginx' } }
      - output:
          of: kubectl get componentstatuses -o jsonpath={.items[1].conditions[0].status}
          equals: 'False'
    solution:
      - fault: { type: componentStop, component: kube-controller-manager }
      - run: curl http://203.0.113.2
    learned:
      en: The servers respond as before. The control plane manages workloads; it does not run them.
      zh-CN: Web 服务器照常响应。控制平面负责管理工作负载，并不负责运行。

  - ask:
      en: Now scale `web` to five.
      zh-CN: 现在把 `web` 扩容到五个副本。
    predict:
      - ask:
          en: The controller manager is stopped. You are about to scale `web` from three pods to five. What happens?
          zh-CN: 控制器管理器已经停止。接下来你要把 `web` 从三个 Pod 扩容到五个。会发生什么？
        options:
          - text:
              en: kubectl reports success, but no new pod appears
              zh-CN: 命令成功，但没有新 Pod
            right: true
            because:
              en: A successful command means that the change is stored, and not that it has been carried out.
              zh-CN: 命令成功只表示变更已经保存，不表示已经执行。
          - text:
              en: kubectl reports an error
              zh-CN: kubectl 报错
            because:
              en: kubectl talks only to the API server, which does not wait for any controller.
              zh-CN: kubectl 只和 API 服务器通信，而 API 服务器不会等待任何控制器。
          - text:
              en: Two new pods appear, and stay Pending
              zh-CN: 出现两个新 Pod，一直是 Pending
            because:
              en: That is the sign of a stopped scheduler. Creating the pods is the job of the ReplicaSet controller.
              zh-CN: 那是调度器停止时的现象。创建 Pod 是 ReplicaSet 控制器的工作。
        experiment:
          actions:
            - run: kubectl scale deployment web --replicas=5
            - run: sleep 60
          goal:
            - ran: { command: scale, exitCode: 0 }
            - objects: { kind: pods, count: 3 }
    hints:
      - text:
          en: Use `scale` with `--replicas`.
          zh-CN: 用 `scale`，加上 `--replicas`。
      - text:
          en: Type `$ kubectl scale deployment web --replicas=5`
          zh-CN: 输入 `$ kubectl scale deployment web --replicas=5`
    wanted:
      en: Five replicas of `web` asked for, while the controller manager is stopped.
      zh-CN: 在控制器管理器停止期间，把 `web` 的副本数改成五。
    goal:
      objects:
        kind: deployment
        name: web
        where:
          spec.replicas: 5
          status.readyReplicas: 3
    solution:
      run: kubectl scale deployment web --replicas=5
    learned:
      en: kubectl says “scaled” as soon as the API server has stored the desired state. Acting on it is the controllers’ job, so no pod is added while they are stopped.
      zh-CN: API 服务器一保存期望状态，kubectl 就显示“scaled”。具体执行是控制器的事，所以控制器停着的时候，Pod 不会增加。

  - ask:
      en: Start the controller manager again, and wait.
      zh-CN: 重新启动控制器管理器，然后等一等。
    hint:
      en: “Faults”, then “Start a control plane component”.
      zh-CN: “故障”→“启动控制平面的组件”。
    wanted:
      en: A running controller manager, and five ready pods of `web`.
      zh-CN: 控制器管理器在运行，`web` 有五个就绪的 Pod。
    goal:
      objects:
        kind: deployment
        name: web
        where:
          spec.replicas: 5
          status.readyReplicas: 5
    solution:
      fault: { type: componentStart, component: kube-controller-manager }
    learned:
      en: 'It did not need to be told what it had missed: it compares desired and current state and makes up the difference. First it waited for the old process’s leader Lease to expire, so that two are never active at once.'
      zh-CN: 控制器管理器不必知道停止期间发生了什么，它会比较期望状态与当前状态，补上差额。在那之前，它会先等旧进程的 Lease 到期，这样就不会有两个实例同时工作。

  - ask:
      en: 'Now stop the API server itself. Then try both: list the pods with kubectl, and request `http://203.0.113.2` with curl.'
      zh-CN: 现在停掉 API 服务器本身。然后分别试试：用 kubectl 列出 Pod，用 curl 访问 `http://203.0.113.2`。
    hints:
      - text:
          en: “Faults”, then “Stop a control plane component”.
          zh-CN: “故障”→“停止控制平面的组件”。
      - text:
          en: Type `$ kubectl get pods`, and then `$ curl http://203.0.113.2`
          zh-CN: 先输入 `$ kubectl get pods`，再输入 `$ curl http://203.0.113.2`
    wanted:
      en: The API server stopped, and then both a kubectl command and a `curl`.
      zh-CN: 停止 API 服务器后，kubectl 命令和 `curl` 各试一次。
    steps:
      - text:
          en: Stop the API server
          zh-CN: 停止 API 服务器
        entries: [1]
      - text:
          en: Try to list the pods
          zh-CN: 试着列出 Pod
        entries: [2]
      - text:
          en: Request the page with `curl`
          zh-CN: 用 `curl` 访问页面
        entries: [1, 3]
    goal:
      - fault: { type: componentStop, component: kube-apiserver }
      - ran: { command: ^kubectl, exitCode: 1 }
      - ran: { command: curl, output: { matches: 'nginx' } }
    solution:
      - fault: { type: componentStop, component: kube-apiserver }
      - run: kubectl get pods
      - run: curl http://203.0.113.2
    learned:
      en: kubectl cannot connect, nor can the controllers, the scheduler or the kubelets. But the nodes keep their pods and their forwarding rules, so the web servers still respond.
      zh-CN: kubectl 连不上，控制器、调度器和 kubelet 也一样。但节点保留着已有的 Pod 和转发规则，所以 Web 服务器照常响应。

debrief:
  en: Running pods do not need the control plane, but every change does. A component that comes back compares desired and current state, and catches up by itself.
  zh-CN: 正在运行的 Pod 不依赖控制平面，但任何变更都离不开它。组件恢复后会比较期望状态与当前状态，自己把落下的工作补上。
ability:
  en: Say what stops when a control plane component does.
  zh-CN: 说出控制平面的某个组件停止后，哪些功能会失效。
docs: /docs/concepts/overview/components/
