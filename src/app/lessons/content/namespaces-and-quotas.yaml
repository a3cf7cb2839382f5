id: namespaces-and-quotas
revision: 4
title:
  en: Namespaces, quotas and LimitRange
  zh-CN: 命名空间、配额与 LimitRange
about:
  en: Give a team its own names, permissions and share of the cluster.
  zh-CN: 给一个团队划出自己的空间：名字互不冲突，权限和资源配额各自独立。
cluster:
  nodes: 2
view: apps

files:
  - name: quota.yaml
    text: |
      apiVersion: v1
      kind: ResourceQuota
      metadata:
        name: budget
        namespace: team
      spec:
        hard:
          requests.cpu: "1"
  - name: defaults.yaml
    text: |
      apiVersion: v1
      kind: LimitRange
      metadata:
        name: defaults
        namespace: team
      spec:
        limits:
          - type: Container
            defaultRequest: {cpu: AMOUNT}
            max: {cpu: 500m}

setup:
  - run: kubectl create deployment web --image=nginx:1.27

tasks:
  - ask:
      en: 'The name `web` is taken in the namespace `default`. Make another namespace: `kubectl create namespace team`. Then create a Deployment `web` with the image `nginx:1.27` in it, by adding `-n team`.'
      zh-CN: '`web` 这个名字在 `default` 命名空间里已被占用。另建一个命名空间：`kubectl create namespace team`。再加上 `-n team`，在其中创建同名的 Deployment `web`，镜像用 `nginx:1.27`。'
    view: { name: cluster, layers: [namespaces] }
    hints:
      - when: { objects: { kind: deployment, name: web, namespace: team, where: { 'spec.template.spec.containers[0].image': { not: 'nginx:1.27' } } } }
        text:
          en: Its image is not `nginx:1.27`. Run `$ kubectl delete deployment web -n team`, and create it again.
          zh-CN: Deployment 的镜像不是 `nginx:1.27`。先运行 `$ kubectl delete deployment web -n team`，再重新创建。
      - text:
          en: Without `-n team`, kubectl works in `default`, and reports that `web` already exists.
          zh-CN: 不加 `-n team`，kubectl 就在 `default` 里操作，会报告 `web` 已经存在。
      - text:
          en: Type `$ kubectl create deployment web -n team --image=nginx:1.27`
          zh-CN: 输入 `$ kubectl create deployment web -n team --image=nginx:1.27`
    wanted:
      en: In the namespace `team`, a Deployment `web` with one ready pod of `nginx:1.27`.
      zh-CN: '`team` 里有 Deployment `web`，且有一个就绪的 `nginx:1.27` Pod。'
    steps:
      - text:
          en: Create the namespace `team`
          zh-CN: 创建命名空间 `team`
        goal:
          objects: { kind: namespace, name: team }
      - text:
          en: Create the Deployment `web` in it
          zh-CN: 在其中创建 Deployment `web`
        entries: [1]
    goal:
      objects:
        kind: deployment
        name: web
        namespace: team
        where:
          spec.template.spec.containers[0].image: nginx:1.27
          status.readyReplicas: 1
    solution:
      - run: kubectl create namespace team
      - run: kubectl create deployment web -n team --image=nginx:1.27
    learned:
      en: A name only has to be unique within its namespace. The pods of both still share the same nodes.
      zh-CN: 名字只需要在命名空间内唯一。两边的 Pod 仍然共用同一批节点。

  - ask:
      en: 'Let the user mei work in `team`: `kubectl create rolebinding mei -n team --clusterrole=edit --user=mei`. Then act as her with `--as=mei`, and list the pods in `team` and in `default`.'
      zh-CN: 允许用户 mei 在 `team` 里工作：`kubectl create rolebinding mei -n team --clusterrole=edit --user=mei`。然后加上 `--as=mei`，以她的身份分别列出 `team` 和 `default` 里的 Pod。
    view: apps
    hints:
      - text:
          en: '`--as=mei` can be added to any kubectl command. Run one with `-n team`, and one without.'
          zh-CN: 任何 kubectl 命令都可以加上 `--as=mei`。运行两次，一次带 `-n team`，一次不带。
      - text:
          en: Type `$ kubectl get pods -n team --as=mei`, and then `$ kubectl get pods --as=mei`
          zh-CN: 先输入 `$ kubectl get pods -n team --as=mei`，再输入 `$ kubectl get pods --as=mei`
    wanted:
      en: 'The binding for mei, and two lists with `--as=mei`: in `team` and in `default`.'
      zh-CN: 为 mei 创建绑定，再用 `--as=mei` 在 `team` 和 `default` 里各列出一次 Pod。
    steps:
      - text:
          en: Let mei work in `team`
          zh-CN: 允许 mei 在 `team` 里工作
        entries: [3]
      - text:
          en: As mei, list the pods in `team`
          zh-CN: 以 mei 的身份列出 `team` 里的 Pod
        entries: [1]
      - text:
          en: As mei, try that in `default`
          zh-CN: 以 mei 的身份在 `default` 里再试一次
        entries: [2]
    goal:
      - ran: { command: '--as[= ]mei\b', exitCode: 0, output: { contains: web- } }
      - ran: { command: '--as[= ]mei\b', output: { matches: '"pods".* in the namespace "default"' } }
      - output: { of: kubectl auth can-i create deployments -n team --as=mei, equals: 'yes' }
    solution:
      - run: kubectl create rolebinding mei -n team --clusterrole=edit --user=mei
      - run: kubectl get pods -n team --as=mei
      - run: kubectl get pods --as=mei
    learned:
      en: A RoleBinding gives a role, such as the built-in `edit`, in one namespace. Her permissions in `team` do not reach `default`.
      zh-CN: RoleBinding 只在一个命名空间里授予角色，比如内置的 `edit`。mei 在 `team` 里的权限对 `default` 无效。

  - ask:
      en: 'Give the team one CPU: apply `quota.yaml`. Then scale `web` in the namespace `team` to seven.'
      zh-CN: 给团队分配一个 CPU：应用 `quota.yaml`。然后把 `team` 命名空间里的 `web` 扩容到七个副本。
    predict:
      - ask:
          en: You will limit the CPU requests in `team` to one CPU in total, and then scale its `web` from one pod to seven. These pods request nothing. What happens to the six new ones?
          zh-CN: 接下来你要把 `team` 的 CPU 请求总量限制为一个 CPU，再把其中的 `web` 从一个 Pod 扩容到七个。这些 Pod 都没写资源请求。新增的六个会怎样？
        options:
          - text:
              en: They all run, as they count as zero
              zh-CN: 全都运行，因为都按零计算
            because:
              en: Then anybody could get around the quota by leaving out the request.
              zh-CN: 那样的话，只要不写资源请求，谁都能绕过配额。
          - text:
              en: They are created, but stay Pending
              zh-CN: 能创建，但一直是 Pending
            because:
              en: Pending pods exist and wait for a node. A quota acts earlier, before the API server stores the pod.
              zh-CN: Pending 的 Pod 已经存在，只是在等节点。配额的检查要早得多，发生在 API 服务器存储 Pod 之前。
          - text:
              en: They are refused, and not even created
              zh-CN: 全被拒绝，根本创建不出来
            right: true
            because:
              en: A quota is checked at admission, so the error is in the ReplicaSet’s events. The old pod stays, as it was admitted before.
              zh-CN: 配额在准入阶段检查，所以错误记在 ReplicaSet 的事件里。原来的 Pod 早已通过准入，不受影响。
        experiment:
          actions:
            - apply: quota.yaml
            - run: kubectl scale deployment web -n team --replicas=7
          goal:
            - objects: { kind: replicasets, namespace: team, where: { 'status.conditions[type=ReplicaFailure].message': { contains: must specify } } }
            - objects: { kind: pods, namespace: team, count: 1 }
    hints:
      - text:
          en: There are two Deployments called `web`. Name the namespace when you scale.
          zh-CN: 现在有两个叫 `web` 的 Deployment，扩容时要指明命名空间。
      - when: { objects: { kind: pods, namespace: team, count: { min: 7 } } }
        text:
          en: The pods were created before the quota. Apply `quota.yaml`, and then type `$ kubectl delete pods --all -n team`
          zh-CN: 这些 Pod 是在配额生效前创建的。先应用 `quota.yaml`，再输入 `$ kubectl delete pods --all -n team`
      - text:
          en: Type `$ kubectl scale deployment web -n team --replicas=7`
          zh-CN: 输入 `$ kubectl scale deployment web -n team --replicas=7`
    wanted:
      en: The quota applied first, and then `web` in `team` scaled to seven.
      zh-CN: 先应用配额，再把 `team` 里的 `web` 扩到七个副本。
    steps:
      - text:
          en: Apply `quota.yaml`
          zh-CN: 应用 `quota.yaml`
        goal:
          objects: { kind: resourcequotas, namespace: team }
      - text:
          en: Then scale `web` in `team` to seven
          zh-CN: 然后把 `team` 里的 `web` 扩到七个副本
        entries: [1]
    clues:
      - objects: { kind: resourcequotas, namespace: team }
      - objects: { kind: deployment, name: web, namespace: team, where: { spec.replicas: 7 } }
    goal:
      objects:
        kind: deployment
        name: web
        namespace: team
        where:
          spec.replicas: 7
          status.conditions[type=ReplicaFailure].status: 'True'
    solution:
      - apply: quota.yaml
      - run: kubectl scale deployment web -n team --replicas=7
    learned:
      en: New pods are refused. A quota on CPU requests admits only pods that say how much they request, and only while they fit.
      zh-CN: 新的 Pod 被拒绝了。有了 CPU 请求的配额，Pod 必须写明请求值，而且不超出配额，才能创建。

  - ask:
      en: A LimitRange fills in missing requests. In `defaults.yaml`, replace `AMOUNT` so that exactly four new pods fit into the quota. Apply it, and wait for the ReplicaSet to try again.
      zh-CN: LimitRange 可以补上缺少的资源请求。把 `defaults.yaml` 里的 `AMOUNT` 换成合适的值，让配额恰好容纳四个新 Pod。应用后，等 ReplicaSet 再次尝试。
    hints:
      - text:
          en: The quota is one CPU, or 1000m, for all pods together.
          zh-CN: 配额是所有 Pod 合计一个 CPU，即 1000m。
      - text:
          en: 'Write `defaultRequest: {cpu: 250m}`.'
          zh-CN: '写成 `defaultRequest: {cpu: 250m}`。'
      - when: { objects: { kind: pods, namespace: team, where: { 'spec.containers[0].resources.requests.cpu': { exists: true } } } }
        text:
          en: Four requests must fit into 1000m, but not five. Existing pods keep the request that they were given, so after you correct the file, type `$ kubectl delete pods --all -n team`
          zh-CN: 请求值应使 1000m 够四个 Pod 用，但不够五个用。已有的 Pod 会保留当初补上的请求值，所以改好文件后，还要输入 `$ kubectl delete pods --all -n team`
    wanted:
      en: Exactly four ready pods with a CPU request in `team`.
      zh-CN: '`team` 里正好有四个带 CPU 请求值的就绪 Pod。'
    goal:
      - objects: { kind: pods, namespace: team, count: 4, where: { 'spec.containers[0].resources.requests.cpu': { exists: true } } }
      - objects:
          kind: pods
          namespace: team
          count: 4
          where:
            status.conditions[type=Ready].status: 'True'
            spec.containers[0].resources.requests.cpu: { exists: true }
      - objects: { kind: pods, namespace: team, where: { 'spec.containers[0].resources.requests.cpu': { matches: '^(20[1-9]|2[1-4]\d|250)m$' } } }
    solution:
      apply: defaults.yaml
      replace: [{ from: AMOUNT, to: 250m }]
    nearMisses:
      - actions:
          - run: kubectl scale deployment web -n team --replicas=5
          - { apply: defaults.yaml, replace: [{ from: "AMOUNT", to: "100m" }] }
    learned:
      en: 'Four new pods got the default request. A fifth would exceed the quota, so the rest are refused: `kubectl describe quota -n team`'
      zh-CN: 四个新 Pod 得到了默认的请求值。再多一个就会超出配额，所以其余 Pod 都被拒绝：`kubectl describe quota -n team`

debrief:
  en: A namespace separates names and permissions, but not nodes. A ResourceQuota caps its total, and a LimitRange sets defaults and bounds for each container.
  zh-CN: 命名空间隔开的是名字和权限，节点仍然共用。ResourceQuota 限制命名空间的资源总量，LimitRange 为每个容器规定默认值和范围。
ability:
  en: Give a team a namespace, and cap what it uses.
  zh-CN: 给团队分配命名空间，并限制它的资源用量。
docs: /docs/concepts/policy/resource-quotas/
