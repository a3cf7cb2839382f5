id: service-accounts
revision: 3
title:
  en: A pod’s identity
  zh-CN: Pod 的身份
about:
  en: How a pod gets a ServiceAccount, and how it gets to see the nodes.
  zh-CN: Pod 如何获得 ServiceAccount，又如何获准查看节点。
cluster:
  nodes: 2
view:
  name: apps
  section: roles

files:
  - name: monitor.yaml
    text: |
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: monitor
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: monitor
      spec:
        containers:
          - name: shell
            image: busybox:1.36
            command: [sleep, infinity]

tasks:
  - ask:
      en: People are users; programs in pods are ServiceAccounts. `monitor.yaml` has an account and a pod. Make the pod use the account, with `serviceAccountName` in its `spec`, and apply the file.
      zh-CN: 人以用户的身份访问集群，Pod 里的程序则使用 ServiceAccount。`monitor.yaml` 里有一个账号和一个 Pod。在 Pod 的 `spec` 里用 `serviceAccountName` 指定这个账号，然后应用。
    hints:
      - text:
          en: 'Add `serviceAccountName: monitor` above `containers`, with the same indentation.'
          zh-CN: '在 `containers` 上方加一行 `serviceAccountName: monitor`，缩进和它相同。'
      - when: { objects: { kind: pod, name: monitor, where: { spec.serviceAccountName: default } } }
        text:
          en: The pod already runs as `default`, and its account cannot be changed. Type `$ kubectl delete pod monitor`, and apply the file again.
          zh-CN: 这个 Pod 已经以 `default` 的身份运行，而账号不能修改。输入 `$ kubectl delete pod monitor`，再重新应用文件。
    wanted:
      en: 'A ready pod `monitor` with `serviceAccountName: monitor`.'
      zh-CN: '带 `serviceAccountName: monitor` 的 Pod `monitor` 已就绪。'
    goal:
      objects: { kind: pod, name: monitor, where: { spec.serviceAccountName: monitor, 'status.conditions[type=Ready].status': 'True' } }
    solution:
      apply: monitor.yaml
      replace: [{ from: '  containers:', to: "  serviceAccountName: monitor\n  containers:" }]
    learned:
      en: The pod runs as `monitor`. A pod that names no account gets the one called `default` in its namespace.
      zh-CN: 这个 Pod 以 `monitor` 的身份运行。没有指定账号的 Pod 会使用所在命名空间里名为 `default` 的账号。

  - ask:
      en: 'Find the pod’s credentials: list the directory `/var/run/secrets/kubernetes.io/serviceaccount` inside `monitor`.'
      zh-CN: 找到这个 Pod 的凭据：列出 `monitor` 里的 `/var/run/secrets/kubernetes.io/serviceaccount` 目录。
    hints:
      - text:
          en: '`exec` runs a command in a pod, and `ls` lists a directory.'
          zh-CN: '`exec` 在 Pod 里运行命令，`ls` 列出目录。'
      - text:
          en: Type `$ kubectl exec monitor -- ls /var/run/secrets/kubernetes.io/serviceaccount`
          zh-CN: 输入 `$ kubectl exec monitor -- ls /var/run/secrets/kubernetes.io/serviceaccount`
    wanted:
      en: The files in that directory of `monitor`, listed with `ls`.
      zh-CN: 用 `ls` 列出 `monitor` 里这个目录下的文件。
    goal:
      ran: { command: '\b(ls|find)\b', output: { matches: '(?s)ca\.crt.*token' } }
    solution:
      run: kubectl exec monitor -- ls /var/run/secrets/kubernetes.io/serviceaccount
    learned:
      en: The program sends `token` with each API request. It expires and the kubelet renews it; before 1.24, each account had a permanent token in a Secret.
      zh-CN: 程序每次请求 API 都会带上 `token`。这个令牌会过期，由 kubelet 续期；在 1.24 之前，每个账号都有一个存放在 Secret 里的永久令牌。

  - ask:
      en: 'The program must list nodes. Nodes are in no namespace, so define a ClusterRole: `kubectl create clusterrole node-reader --verb=list --resource=nodes`'
      zh-CN: 这个程序需要列出节点。节点不属于任何命名空间，所以要定义 ClusterRole：`kubectl create clusterrole node-reader --verb=list --resource=nodes`
    hints:
      - &noRule
        when:
          - objects: { kind: clusterrole, name: node-reader }
          - not: &rule { objects: { kind: clusterrole, name: node-reader, where: { 'rules[*].verbs[*]': list, 'rules[*].resources[*]': nodes } } }
        text:
          en: '`node-reader` has no rule with `list` on `nodes`. Delete it, and type `$ kubectl create clusterrole node-reader --verb=list --resource=nodes`'
          zh-CN: '`node-reader` 里没有对 `nodes` 执行 `list` 的规则。先删除这个角色，再输入 `$ kubectl create clusterrole node-reader --verb=list --resource=nodes`'
    wanted:
      en: A ClusterRole named `node-reader` that allows `list` on `nodes`.
      zh-CN: 名为 `node-reader` 的 ClusterRole 允许对 `nodes` 执行 `list`。
    goal: *rule
    solution:
      run: kubectl create clusterrole node-reader --verb=list --resource=nodes
    learned:
      en: A ClusterRole belongs to no namespace. Like a Role, it does nothing until it is bound to somebody.
      zh-CN: ClusterRole 不属于任何命名空间。和 Role 一样，绑定给某个身份之后才起作用。

  - ask:
      en: Create a RoleBinding that gives the ClusterRole `node-reader` to the service account `default:monitor`. Then list the nodes with `--as=system:serviceaccount:default:monitor`.
      zh-CN: 创建一个 RoleBinding，把 ClusterRole `node-reader` 授予服务账号 `default:monitor`。然后加上 `--as=system:serviceaccount:default:monitor` 列出节点。
    predict:
      - ask:
          en: You will give the ClusterRole `node-reader` to the account with a RoleBinding in `default`, and then list the nodes in its name. What will you get?
          zh-CN: 接下来你要用 `default` 里的 RoleBinding 把 ClusterRole `node-reader` 授予这个账号，再以它的身份列出节点。结果会是什么？
        options:
          - text:
              en: A refusal
              zh-CN: 请求被拒绝
            right: true
            because:
              en: kubectl accepts the binding without a warning. But it is the binding, not the role, that decides where the rules apply.
              zh-CN: 创建绑定时没有任何警告，但规则在哪里生效取决于绑定，而不是角色。
          - text:
              en: All the nodes
              zh-CN: 所有节点
            because:
              en: A ClusterRole is not cluster-wide access by itself. It reaches only as far as its binding.
              zh-CN: ClusterRole 本身并不等于整个集群的权限，它的作用范围由绑定决定。
          - text:
              en: The nodes with pods of `default`
              zh-CN: 运行着 `default` 中 Pod 的节点
            because:
              en: RBAC allows or refuses a request as a whole. It never filters a list.
              zh-CN: RBAC 对一个请求要么放行，要么拒绝，从不过滤列表。
        experiment:
          actions: &bind
            - run: kubectl create rolebinding monitor --clusterrole=node-reader --serviceaccount=default:monitor
            - run: kubectl get nodes --as=system:serviceaccount:default:monitor
          goal:
            - ran: { command: create rolebinding, exitCode: 0 }
            - ran: { command: get nodes, output: { contains: Forbidden } }
    hints:
      - when:
          - objects: { kind: rolebindings }
          - not: &bound
              objects:
                kind: rolebindings
                where:
                  roleRef.kind: ClusterRole
                  roleRef.name: node-reader
                  subjects: { matches: '"name":"monitor","namespace":"default"|"system:serviceaccount:default:monitor"' }
        text:
          en: Your RoleBinding names another role or account. Create one under a new name, with `--clusterrole=node-reader` and `--serviceaccount=default:monitor`.
          zh-CN: 你的 RoleBinding 指向的角色或账号不对。换个名字再建一个，写上 `--clusterrole=node-reader` 和 `--serviceaccount=default:monitor`。
      - text:
          en: Bind it as you did for the robot, but with `--clusterrole` for `--role`.
          zh-CN: 和给 robot 绑定时一样，只是把 `--role` 换成 `--clusterrole`。
      - text:
          en: Type `$ kubectl create rolebinding monitor --clusterrole=node-reader --serviceaccount=default:monitor`, and then `$ kubectl get nodes --as=system:serviceaccount:default:monitor`
          zh-CN: 先输入 `$ kubectl create rolebinding monitor --clusterrole=node-reader --serviceaccount=default:monitor`，再输入 `$ kubectl get nodes --as=system:serviceaccount:default:monitor`
    wanted:
      en: A RoleBinding of `node-reader` to `monitor`, and a `kubectl get nodes` as that account.
      zh-CN: 用 RoleBinding 把 `node-reader` 授予 `monitor`，再以该账号运行 `kubectl get nodes`。
    steps:
      - text:
          en: Create the RoleBinding
          zh-CN: 创建 RoleBinding
        entries: [1]
      - text:
          en: Try to list the nodes as that account
          zh-CN: 以这个账号的身份试着列出节点
        entries: [2]
    goal:
      - *bound
      - ran: { command: 'get no(des?)? .*--as[= ]system:serviceaccount:default:monitor\b|--as[= ]system:serviceaccount:default:monitor .*\bno(des?)?\b' }
    solution: *bind
    learned:
      en: A RoleBinding applies only inside its namespace. Nodes are in none, so it cannot grant access to them.
      zh-CN: RoleBinding 只在它所在的命名空间内有效。节点不属于任何命名空间，所以无法用 RoleBinding 授予节点的访问权限。

  - ask:
      en: Give `node-reader` to `default:monitor` for the whole cluster, with a ClusterRoleBinding.
      zh-CN: 改用 ClusterRoleBinding，在整个集群范围内把 `node-reader` 授予 `default:monitor`。
    hints:
      - *noRule
      - when:
          - objects: { kind: clusterrolebindings, where: { roleRef.name: node-reader } }
          - objects: { kind: clusterrolebindings, where: { roleRef.name: node-reader, 'subjects[name=monitor].namespace': default }, count: 0 }
        text:
          en: Your ClusterRoleBinding does not name the service account `default:monitor`. Create another under a new name, with `--serviceaccount=default:monitor`.
          zh-CN: 你的 ClusterRoleBinding 指向的不是服务账号 `default:monitor`。换个名字再建一个，并写上 `--serviceaccount=default:monitor`。
      - when:
          - &allowed
            output: { of: 'kubectl get nodes --as=system:serviceaccount:default:monitor', contains: node-1 }
          - objects: { kind: clusterrolebindings, where: { roleRef.name: node-reader }, count: 0 }
        text:
          en: The account may list nodes, but through another role than `node-reader`. Delete that binding, and create one with `--clusterrole=node-reader`.
          zh-CN: 这个账号能列出节点了，但靠的不是 `node-reader`。删掉那个绑定，再用 `--clusterrole=node-reader` 建一个。
      - text:
          en: 'Only one word of your binding command changes: the kind that you create.'
          zh-CN: 刚才的绑定命令只需改一个词：要创建的资源类型。
      - text:
          en: Type `$ kubectl create clusterrolebinding monitor --clusterrole=node-reader --serviceaccount=default:monitor`
          zh-CN: 输入 `$ kubectl create clusterrolebinding monitor --clusterrole=node-reader --serviceaccount=default:monitor`
    wanted:
      en: The account `default:monitor` may list nodes, through `node-reader`.
      zh-CN: 账号 `default:monitor` 通过 `node-reader` 获准列出节点。
    goal:
      - *allowed
      - objects: { kind: clusterrolebindings, where: { roleRef.name: node-reader } }
    solution:
      run: kubectl create clusterrolebinding monitor --clusterrole=node-reader --serviceaccount=default:monitor
    learned:
      en: 'The view shows the chain: pod, ServiceAccount, binding, role. Now the request is allowed: `kubectl get nodes --as=system:serviceaccount:default:monitor`'
      zh-CN: 视图中可以看到整条链：Pod、ServiceAccount、绑定、角色。现在请求能通过了：`kubectl get nodes --as=system:serviceaccount:default:monitor`

debrief:
  en: 'A pod calls the API with the token of its ServiceAccount. The binding sets the reach of a role: a RoleBinding one namespace, and a ClusterRoleBinding the whole cluster.'
  zh-CN: Pod 凭 ServiceAccount 的令牌调用 API。角色的作用范围由绑定决定：RoleBinding 限于一个命名空间，ClusterRoleBinding 覆盖整个集群。
ability:
  en: Give a pod its own account, and permissions across the cluster.
  zh-CN: 给 Pod 配上专用的服务账号和集群范围的权限。
docs: /docs/concepts/security/service-accounts/
