id: challenge-team
revision: 2
variables:
  TEAM: [blue, green, amber]
  ACCOUNT: [auditor, watcher, reporter]
  CPUS: [2, 3, 4]
title:
  en: 'Challenge: a namespace for team $TEAM'
  zh-CN: 挑战：给 $TEAM 团队一个命名空间
about:
  en: Write a namespace with a quota, default requests, and an account that may only look.
  zh-CN: 自己写出一个命名空间，配上配额、默认的资源请求，以及一个只能查看的账号。
cluster:
  nodes: 2
view: { name: apps, section: roles }

files:
  - name: $TEAM.yaml
    text: ''

tasks:
  - ask:
      en: A new team is moving in. Give it the namespace `$TEAM`, a share of the CPUs, and a ServiceAccount `$ACCOUNT` in that namespace for its status page. Grant it no more than it needs.
      zh-CN: 新团队要入驻了。请为其建好命名空间 `$TEAM`，分配一份 CPU，并在其中创建 ServiceAccount `$ACCOUNT`，供团队的状态页面使用，只授予必需的权限。
    checklist:
      - text:
          en: The pods in `$TEAM` may request $CPUS CPUs in total
          zh-CN: '`$TEAM` 里的 Pod 合计最多可以请求 $CPUS 个 CPU'
        goal:
          any:
            - objects:
                kind: resourcequotas
                namespace: $TEAM
                # BestEffort pods request nothing, so only that scope may be left out.
                where:
                  status.hard["requests.cpu"]: { quantity: $CPUS }
                  spec.scopes: &allPods { matches: '^(\["NotBestEffort"\])?$' }
                  spec.scopeSelector: { exists: false }
            - objects:
                kind: resourcequotas
                namespace: $TEAM
                where: { status.hard.cpu: { quantity: $CPUS }, spec.scopes: *allPods, spec.scopeSelector: { exists: false } }
        unmet:
          - en: No quota in `$TEAM` limits the CPU requests of all pods to exactly $CPUS.
            zh-CN: '`$TEAM` 里还没有配额把所有 Pod 的 CPU 请求总量正好限定为 $CPUS。'
      - text:
          en: A pod that names no request still starts there
          zh-CN: 没写资源请求的 Pod 在那里也能启动
        after: [kubectl run trial-pod -n $TEAM --image=nginx:1.27]
        goal:
          objects: { kind: pod, name: trial-pod, namespace: $TEAM, where: { status.phase: Running } }
        unmet:
          - en: The test tried to run such a pod. It was refused, or did not start. Check that `$TEAM` has defaults for all that its quota counts.
            zh-CN: 测试尝试运行这样一个 Pod，但它被拒绝了，或者没能启动。请检查配额限制的每一项在 `$TEAM` 里是否都有默认值。
      - text:
          en: '`$ACCOUNT` may list the Deployments in `$TEAM`'
          zh-CN: '`$ACCOUNT` 可以列出 `$TEAM` 里的 Deployment'
        goal:
          - objects: { kind: serviceaccount, name: $ACCOUNT, namespace: $TEAM }
          - output: { of: 'kubectl get deployments -n $TEAM --as=system:serviceaccount:$TEAM:$ACCOUNT', exitCode: 0 }
        unmet:
          - en: There is no ServiceAccount `$ACCOUNT` in `$TEAM`.
            zh-CN: '`$TEAM` 里还没有 ServiceAccount `$ACCOUNT`。'
          - en: The test tried to list them as `$ACCOUNT`, and was refused. Check the role’s API group, resource and verb, and the binding’s namespace, role and subject.
            zh-CN: 测试以 `$ACCOUNT` 的身份列出 Deployment，请求被拒绝。请检查角色的 API 组、资源和动词，以及绑定的命名空间、角色和主体。
      - text:
          en: Apart from reading those Deployments, it may do nothing anywhere
          zh-CN: 除了读取这些 Deployment，该账号没有任何其他权限
        needs: [3]
        goal:
          permissions:
            serviceAccount: $ACCOUNT
            namespace: $TEAM
            atMost:
              - verbs: [get, list, watch]
                resources: [deployments.apps, deployments.apps/status, deployments.apps/scale]
    hints:
      - text:
          en: 'Start with the Namespace, and give every other object `namespace: $TEAM`. You need a quota, default requests, the account, and a binding to a role.'
          zh-CN: '先写 `Namespace` 对象，其余每个对象都写上 `namespace: $TEAM`。还需要创建配额、默认的资源请求、账号，以及一个指向角色的绑定。'
      - when: { objects: { kind: resourcequotas, namespace: $TEAM, count: 0 } }
        text:
          en: 'This prints a quota to start from: `$ kubectl create quota budget -n $TEAM --hard=requests.cpu=$CPUS --dry-run=client -o yaml`'
          zh-CN: 这条命令会打印一份配额的清单，可以直接拿来用：`$ kubectl create quota budget -n $TEAM --hard=requests.cpu=$CPUS --dry-run=client -o yaml`
      - when: { objects: { kind: limitranges, namespace: $TEAM, count: 0 } }
        text:
          en: 'A LimitRange (`apiVersion: v1`) fills in requests. Its `spec` is `limits: [{type: Container, defaultRequest: {cpu: 250m}}]`.'
          zh-CN: 'LimitRange（`apiVersion: v1`）可以补上资源请求，它的 `spec` 写成 `limits: [{type: Container, defaultRequest: {cpu: 250m}}]`。'
      - when: { objects: { kind: clusterrolebindings, where: { 'subjects[*].name': $ACCOUNT } } }
        text:
          en: A ClusterRoleBinding applies in every namespace. Delete yours, and use a RoleBinding.
          zh-CN: ClusterRoleBinding 在所有命名空间都生效。把它删掉，改用 RoleBinding。
      - when: { objects: { kind: roles, namespace: $TEAM, where: { 'rules[0].apiGroups[0]': { not: apps } } } }
        text:
          en: 'In a Role, Deployments need `apiGroups: [apps]`.'
          zh-CN: '在 Role 里，Deployment 要写 `apiGroups: [apps]`。'
      - when: { objects: { kind: rolebindings, namespace: $TEAM, count: 0 } }
        text:
          en: 'Write a Role `reader` with `resources: [deployments]` and `verbs: [list]`, and bind it: `$ kubectl create rolebinding $ACCOUNT -n $TEAM --role=reader --serviceaccount=$TEAM:$ACCOUNT`'
          zh-CN: '写一个名为 `reader` 的 Role，带上 `resources: [deployments]` 和 `verbs: [list]`，再创建绑定：`$ kubectl create rolebinding $ACCOUNT -n $TEAM --role=reader --serviceaccount=$TEAM:$ACCOUNT`'
      - when: { objects: { kind: roles, namespace: $TEAM, where: { 'rules[*].verbs[*]': { not: list } } } }
        text:
          en: Listing needs the verb `list`. `get` reads only one object, by its name.
          zh-CN: 列出对象要用动词 `list`。`get` 只能按名字读取单个对象。
    solution:
      apply: $TEAM.yaml
      text: &solution |
        apiVersion: v1
        kind: Namespace
        metadata: {name: $TEAM}
        ---
        apiVersion: v1
        kind: ResourceQuota
        metadata: {name: budget, namespace: $TEAM}
        spec:
          hard: {requests.cpu: "$CPUS"}
        ---
        apiVersion: v1
        kind: LimitRange
        metadata: {name: defaults, namespace: $TEAM}
        spec:
          limits:
            - type: Container
              defaultRequest: {cpu: 250m}
        ---
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: $ACCOUNT, namespace: $TEAM}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: {name: reader, namespace: $TEAM}
        rules:
          - apiGroups: [apps]
            resources: [deployments]
            verbs: [list]
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: reader, namespace: $TEAM}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
        subjects:
          - {kind: ServiceAccount, name: $ACCOUNT, namespace: $TEAM}
    alternatives:
      - - run: kubectl create namespace $TEAM
        - run: kubectl create quota share -n $TEAM --hard=cpu=$CPUS
        - run: kubectl create serviceaccount $ACCOUNT -n $TEAM
        - run: kubectl create clusterrole reader --verb=get,list,watch --resource=deployments
        - run: kubectl create rolebinding looks -n $TEAM --clusterrole=reader --serviceaccount=$TEAM:$ACCOUNT
        - apply: $TEAM.yaml
          text: |
            apiVersion: v1
            kind: LimitRange
            metadata: {name: ceiling, namespace: $TEAM}
            spec:
              limits: [{type: Container, max: {cpu: 500m}}]
    nearMisses:
      - actions:
          apply: $TEAM.yaml
          text: *solution
          replace: [{ from: 'name: defaults, namespace: $TEAM', to: 'name: defaults' }]
        fails: 2
      - actions: { apply: $TEAM.yaml, text: *solution, replace: [{ from: '[apps]', to: '[""]' }] }
        fails: 3
      - actions:
          - { apply: $TEAM.yaml, text: *solution }
          - run: kubectl create clusterrolebinding looks --clusterrole=view --serviceaccount=$TEAM:$ACCOUNT
        fails: 4
      - actions: { apply: $TEAM.yaml, text: *solution, replace: [{ from: '[list]', to: '[list, create, update, patch]' }] }
        fails: 4
      # The account may list every resource of the group.
      - actions:
          - apply: $TEAM.yaml
            text: *solution
            replace:
              - { from: '[deployments]', to: '["*"]' }
        fails: 4
      # The account may list Secrets too.
      - actions:
          - apply: $TEAM.yaml
            text: *solution
            replace:
              - { from: 'rules:', to: "rules:\n  - {apiGroups: [\"\"], resources: [secrets], verbs: [list]}" }
        fails: 4
      # The account may delete all Deployments at once.
      - actions:
          - apply: $TEAM.yaml
            text: *solution
            replace:
              - { from: '[list]', to: '[list, deletecollection]' }
        fails: 4
      # The quota covers only pods with a deadline.
      - actions:
          - apply: $TEAM.yaml
            text: *solution
            replace:
              - { from: '  hard:', to: "  scopes: [Terminating]\n  hard:" }
        fails: 1

debrief:
  en: A quota on requests needs a LimitRange beside it, or pods without requests are refused. A RoleBinding keeps an account’s permissions inside the namespace.
  zh-CN: 限制资源请求的配额要搭配 LimitRange，否则没写资源请求的 Pod 会被拒绝。RoleBinding 则把账号的权限限定在命名空间之内。
ability:
  en: Set up a namespace for a team, with a quota and a read-only account.
  zh-CN: 为团队建好命名空间，配上配额和只读账号。
docs: /docs/concepts/security/multi-tenancy/
