id: dashboard-and-metrics
revision: 3
title:
  en: The Dashboard and monitoring
  zh-CN: Dashboard 与监控
about:
  en: Use a web client of the API server, and see how much CPU your pods use.
  zh-CN: 使用 API 服务器的网页客户端，看看 Pod 实际用了多少 CPU。
view: { name: dashboard, section: resources }

files:
  - include: dashboard.yaml
  - name: worker.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: worker
      spec:
        selector:
          matchLabels:
            app: worker
        template:
          metadata:
            labels:
              app: worker
          spec:
            terminationGracePeriodSeconds: 1
            containers:
              - name: worker
                image: busybox:1.36
                command: [sh, -c, 'while true; do :; done']
                resources:
                  requests: {cpu: 200m, memory: 32Mi}
                  limits: {cpu: 600m, memory: 64Mi}

setup:
  - apply: worker.yaml
  - run: kubectl create serviceaccount intern

tasks:
  - ask:
      en: The Dashboard is an add-on that runs in a pod. Press **Install the Dashboard**.
      zh-CN: Dashboard 是运行在 Pod 里的附加组件。点击**安装 Dashboard**。
    wanted:
      en: A ready pod of the Dashboard.
      zh-CN: Dashboard 的 Pod 已就绪。
    goal:
      objects: { kind: deployment, name: kubernetes-dashboard, namespace: kubernetes-dashboard, where: { status.readyReplicas: 1 } }
    solution:
      apply: dashboard.yaml
    learned:
      en: The Dashboard stores nothing. Each table answers the request below it. The real project was retired in January 2026, and recommends Headlamp. The grey note means that Wheelhouse only imitates the Dashboard.
      zh-CN: Dashboard 自己不保存任何数据。每张表都来自表下方那个请求的响应。真实的 Dashboard 项目已于 2026 年 1 月停止维护，官方推荐改用 Headlamp。灰色的提示表示 Wheelhouse 只是模仿 Dashboard，并没有真的运行它。

  - ask:
      en: Choose the kind **Deployment**, and scale `worker` to two replicas.
      zh-CN: 选择资源类型 **Deployment**，把 `worker` 扩到两个副本。
    hint:
      en: Click the name `worker`, then **Scale**.
      zh-CN: 点击名称 `worker`，再点击**扩缩**。
    wanted:
      en: Exactly two ready pods of `worker`.
      zh-CN: '`worker` 正好有两个就绪的 Pod。'
    goal:
      objects: { kind: deployment, name: worker, where: { status.readyReplicas: 2 } }
    solution:
      run: kubectl scale deployment worker --replicas=2
    learned:
      en: The Dashboard’s button sends the same request as kubectl. The controllers cannot tell the difference.
      zh-CN: Dashboard 的按钮和 kubectl 发出的是同样的请求，控制器看不出区别。

  - ask:
      en: Open **Monitoring**, and press **Pods** below the charts. How much CPU does one `worker` pod use? Enter it in millicores, rounded to a hundred.
      zh-CN: 打开**监控**，点击图表下方的 **Pod**。一个 `worker` Pod 用了多少 CPU？请以毫核（m）为单位，取整到百位后填入。
    predict:
      - ask:
          en: Each `worker` pod runs an endless loop, with a CPU request of 200m and a limit of 600m, on a node with CPUs to spare. You are about to look up its use. What will the chart show?
          zh-CN: 每个 `worker` Pod 都在跑死循环，CPU 请求是 200m，限制是 600m，所在节点还有空闲的 CPU。接下来你要查看它的用量。图表会显示多少？
        options:
          - text:
              en: Its request, 200m
              zh-CN: 请求值 200m
            because:
              en: The request is the lower dashed line. It reserves room on a node, but does not cap the pod.
              zh-CN: 请求值是下面那条虚线。它只是在节点上预留资源，并不限制 Pod。
          - text:
              en: Its limit, 600m
              zh-CN: 限制值 600m
            right: true
            because:
              en: The chart shows measured use. The scheduler still counts only 200m for this pod.
              zh-CN: 图表显示的是实测用量。调度器仍然只按 200m 计算这个 Pod 的占用。
          - text:
              en: A whole CPU, 1000m
              zh-CN: 一整个 CPU，即 1000m
            because:
              en: The kernel throttles it at its limit, even when the node has CPUs to spare.
              zh-CN: 即使节点有空闲的 CPU，用量一到限制值，内核也会对容器限流。
        experiment:
          actions:
            run: sleep 45
          goal:
            - ran: { command: sleep }
            - output: { of: kubectl top pods -l app=worker --no-headers, matches: '^(worker-\S+ +(59\d|60\d)m .*\n?){2}$' }
    hints:
      - text:
          en: Click the name of a `worker` pod to chart it. A new pod has no measurement at first.
          zh-CN: 点击一个 `worker` Pod 的名字，就能看到它的图表。刚启动的 Pod 暂时还没有数据。
      - text:
          en: 'The terminal has the same numbers: `$ kubectl top pods`'
          zh-CN: 终端里也能查到同样的数字：`$ kubectl top pods`
    wanted:
      en: In the answer box, the millicores that one worker pod uses.
      zh-CN: 在答案框里填入一个 worker Pod 用了多少毫核。
    goal:
      answer: { is: [600m, 600, 600 m, 599m, 599, 601m, 601] }
    learned:
      en: Each kubelet measures its containers, and metrics-server collects the latest values for autoscalers and `kubectl top pods`. In older books this is the job of Heapster, which was retired in 1.13.
      zh-CN: 每个 kubelet 测量本节点容器的用量，metrics-server 收集最新的数值，供自动扩缩器和 `kubectl top pods` 使用。旧教材里做这件事的是 Heapster，它已在 1.13 退役。

  - ask:
      en: Set **View as** to `default:intern`, and read the refusal. Then give this ServiceAccount the built-in ClusterRole `view`, in this namespace only.
      zh-CN: 把**查看身份**设为 `default:intern`，读一读拒绝的原因。然后把内置的 ClusterRole `view` 授予这个 ServiceAccount，范围仅限当前命名空间。
    view: { name: dashboard, section: resources }
    hints:
      - text:
          en: Which kind of binding keeps a ClusterRole within one namespace?
          zh-CN: 哪一种绑定能把 ClusterRole 限定在一个命名空间内？
      - when: { objects: { kind: clusterrolebindings, where: { 'subjects[*].name': intern } } }
        text:
          en: A ClusterRoleBinding applies in every namespace. Delete yours, and use a RoleBinding.
          zh-CN: ClusterRoleBinding 在所有命名空间都生效。把它删掉，改用 RoleBinding。
      - when: { objects: { kind: rolebindings, where: { 'subjects[*].name': intern, roleRef.kind: Role } } }
        text:
          en: Your binding names a Role, but `view` is a ClusterRole. Delete the binding, and create it with `--clusterrole`.
          zh-CN: 你的绑定引用的是 Role，而 `view` 是 ClusterRole。请删掉这个绑定，改用 `--clusterrole` 重新创建。
      - when: { objects: { kind: rolebindings, where: { 'subjects[*].name': intern, roleRef.name: { not: view } } } }
        text:
          en: A RoleBinding of `intern` names another role than `view`. Its role cannot be changed, so delete that binding.
          zh-CN: '`intern` 有一个 RoleBinding 引用的角色不是 `view`。绑定的角色不能修改，请删掉这个绑定。'
      - text:
          en: Type `$ kubectl create rolebinding intern --clusterrole=view --serviceaccount=default:intern`
          zh-CN: 输入 `$ kubectl create rolebinding intern --clusterrole=view --serviceaccount=default:intern`
    wanted:
      en: '`intern` may list pods in `default`, but neither delete them nor list those in `kube-system`.'
      zh-CN: '`intern` 能列出 `default` 里的 Pod，但不能删除，也不能列出 `kube-system` 里的 Pod。'
    clues:
      objects: { kind: rolebindings, where: { roleRef.name: view, 'subjects[*].name': intern, 'subjects[*].kind': ServiceAccount } }
    goal:
      - output:
          of: kubectl auth can-i list pods --as=system:serviceaccount:default:intern
          contains: 'yes'
      - output:
          of: kubectl auth can-i list pods -n kube-system --as=system:serviceaccount:default:intern
          matches: ^no
      - output: { of: 'kubectl auth can-i delete pods --as=system:serviceaccount:default:intern', matches: ^no }
    solution:
      run: kubectl create rolebinding intern --clusterrole=view --serviceaccount=default:intern
    nearMisses:
      - actions:
          - run: kubectl create rolebinding intern --clusterrole=edit --serviceaccount=default:intern
    learned:
      en: The API server decides what each user sees, not the Dashboard. With the role `view`, the intern can list pods, but cannot delete one or read a Secret.
      zh-CN: 决定每个用户能看到什么的是 API 服务器，而不是 Dashboard。有了 `view` 角色，intern 可以列出 Pod，但不能删除 Pod，也不能读取 Secret。

debrief:
  en: The Dashboard is one more client of the API server, so RBAC decides what it shows. Its charts come from metrics-server, and show what pods use rather than what they request.
  zh-CN: Dashboard 只是 API 服务器的又一个客户端，能显示什么由 RBAC 决定。它的图表数据来自 metrics-server，反映的是 Pod 的实际用量，而不是请求值。
ability:
  en: Manage objects in the Dashboard, and see what pods use.
  zh-CN: 在 Dashboard 里管理对象，查看 Pod 的资源用量。
docs: /docs/tasks/debug/debug-cluster/resource-metrics-pipeline/
