id: who-may-what
revision: 4
title:
  en: Who can do what
  zh-CN: 谁可以做什么
about:
  en: How the API server decides whether a program’s request is allowed.
  zh-CN: API 服务器如何判断一个程序的请求该不该放行。
cluster:
  nodes: 1
view:
  name: apps
  section: roles

files:
  - name: reader.yaml
    text: |
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: reader
      rules:
        - apiGroups: [""]
          resources: []
          verbs: []

setup:
  - run: kubectl create deployment web --image=nginx:1.27

tasks:
  - ask:
      en: 'A program needs to monitor the pods here. Give it a service account: `kubectl create serviceaccount robot`'
      zh-CN: 有个程序要监控这里的 Pod。先为它创建一个服务账号：`kubectl create serviceaccount robot`
    wanted:
      en: A service account named `robot`.
      zh-CN: 已创建名为 `robot` 的服务账号。
    clues:
      objects: { kind: serviceaccount, name: robot }
    goal:
      output:
        of: kubectl get serviceaccount robot -o name
        contains: robot
    solution:
      run: kubectl create serviceaccount robot
    learned:
      en: 'To the API server, this account is the user `system:serviceaccount:default:robot`: a prefix, its namespace and its name.'
      zh-CN: 在 API 服务器看来，这个账号就是用户 `system:serviceaccount:default:robot`：固定前缀，加上命名空间和名字。

  - ask:
      en: 'Ask whether you may list pods: `kubectl auth can-i list pods`. Then ask the same for the robot, by adding `--as=system:serviceaccount:default:robot`.'
      zh-CN: 先查查你自己能不能列出 Pod：`kubectl auth can-i list pods`。再加上 `--as=system:serviceaccount:default:robot`，替 robot 也查一次。
    predict:
      - ask:
          en: No rule mentions the new account `robot`. You are about to ask the API server about its permissions. Where may `robot` list pods?
          zh-CN: 还没有任何规则提到新账号 `robot`。接下来你要向 API 服务器查询它的权限。`robot` 可以列出哪些命名空间里的 Pod？
        options:
          - text:
              en: In its own namespace only
              zh-CN: 只有它自己的命名空间
            because:
              en: The namespace is only part of the account’s name. It gives no access to the objects there.
              zh-CN: 命名空间只是账号名字的一部分，并不附带访问其中对象的权限。
          - text:
              en: In no namespace
              zh-CN: 哪个命名空间都不行
            right: true
            because:
              en: Even reading needs a rule, in the account’s own namespace too.
              zh-CN: 即使只是读取，即使在账号自己的命名空间里，也得有规则允许。
          - text:
              en: Everywhere, as nothing forbids it
              zh-CN: 全都可以，因为没有规则禁止
            because:
              en: That is how pod traffic works before the first NetworkPolicy. Access to the API starts closed.
              zh-CN: 没有 NetworkPolicy 时，Pod 之间的流量确实如此。但对 API 的访问默认是关闭的。
        experiment:
          actions:
            run: kubectl get pods --as=system:serviceaccount:default:robot
          goal:
            - ran: { command: get pods, output: { contains: Forbidden } }
            - output: { of: 'kubectl auth can-i list pods -A --as=system:serviceaccount:default:robot', equals: 'no' }
    hints:
      - text:
          en: '`--as` sends the request in somebody else’s name, as it did for mei.'
          zh-CN: '`--as` 会以别人的身份发出请求，和之前的 `--as=mei` 一样。'
      - text:
          en: Type `$ kubectl auth can-i list pods --as=system:serviceaccount:default:robot`
          zh-CN: 输入 `$ kubectl auth can-i list pods --as=system:serviceaccount:default:robot`
    wanted:
      en: '`can-i list pods` asked twice: as it is, and with `--as=system:serviceaccount:default:robot`.'
      zh-CN: 用 `can-i list pods` 查两次：一次直接查，一次带上 `--as=system:serviceaccount:default:robot`。
    steps:
      - text:
          en: Ask for yourself
          zh-CN: 查询你自己的权限
        entries: [1]
      - text:
          en: Ask for the robot
          zh-CN: 查询 robot 的权限
        entries: [2]
    goal:
      - ran: { command: can-i.* list po, output: { matches: ^yes } }
      - ran: { command: 'can-i.* list po.*--as[= ]system:serviceaccount:default:robot\b|--as[= ]system:serviceaccount:default:robot .*list po' }
    solution:
      - run: kubectl auth can-i list pods
      - run: kubectl auth can-i list pods --as=system:serviceaccount:default:robot
    learned:
      en: Role-based access control (RBAC) only grants permissions, and has no deny rules. Without a matching rule, a request stops at the Authorize stage.
      zh-CN: 基于角色的访问控制（RBAC）只授予权限，没有拒绝规则。找不到匹配的规则，请求就会在鉴权阶段被拒绝。

  - ask:
      en: A Role lists what is allowed. Complete `reader.yaml` so that it allows `get`, `list` and `watch` on `pods`, and apply it.
      zh-CN: Role 列出允许的操作。补全 `reader.yaml`，允许对 `pods` 执行 `get`、`list` 和 `watch`，然后应用。
    hints:
      - when:
          - objects: { kind: role, name: reader, where: { 'rules[*].resources[*]': pods } }
          - not: &verbs
              all:
                - objects: { kind: role, name: reader, where: { 'rules[*].verbs[*]': get } }
                - objects: { kind: role, name: reader, where: { 'rules[*].verbs[*]': list } }
                - objects: { kind: role, name: reader, where: { 'rules[*].verbs[*]': watch } }
        text:
          en: '`verbs` lacks one of `get`, `list` and `watch`. The API server accepts any word there, so check the spelling too.'
          zh-CN: '`verbs` 里没有写全 `get`、`list` 和 `watch`。API 服务器不会校验这里写的词，所以也要检查拼写。'
      - text:
          en: '`resources` names the kinds of object, and `verbs` what may be done with them.'
          zh-CN: '`resources` 写对象的类型，`verbs` 写允许对它们做什么。'
      - when: { objects: { kind: role, name: reader, where: { 'rules[0].resources[0]': { not: pods } } } }
        text:
          en: 'A resource is written as in its URL: `pods`, plural and in lower case.'
          zh-CN: 资源名要采用 URL 里的写法：`pods`，小写复数。
      - text:
          en: 'Write `resources: [pods]` and `verbs: [get, list, watch]`.'
          zh-CN: '写成 `resources: [pods]` 和 `verbs: [get, list, watch]`。'
    wanted:
      en: A Role `reader` with the three verbs on the resource `pods`.
      zh-CN: 名为 `reader` 的 Role 允许对资源 `pods` 使用这三个动词。
    goal:
      - objects: { kind: role, name: reader, where: { 'rules[*].resources[*]': pods, 'rules[*].verbs[*]': list } }
      - *verbs
    solution:
      apply: reader.yaml
      replace:
        - { from: 'resources: []', to: 'resources: [pods]' }
        - { from: 'verbs: []', to: 'verbs: [get, list, watch]' }
    nearMisses:
      - actions:
          apply: reader.yaml
          replace:
            - { from: 'resources: []', to: 'resources: [pods]' }
            - { from: 'verbs: []', to: 'verbs: [get, list, wacth]' }
    learned:
      en: A Role says what is allowed in one namespace, but not for whom, so by itself it gives the robot nothing. The API group `""` is that of pods; Deployments are in `apps`.
      zh-CN: Role 只说明在一个命名空间里允许做什么，不说明允许谁来做，所以光有 Role，robot 还得不到权限。API 组 `""` 是 Pod 所在的组；Deployment 在 `apps` 组。

  - ask:
      en: Create a RoleBinding, with any name, that gives the Role `reader` to the service account `default:robot`.
      zh-CN: 创建一个 RoleBinding（名字随意），把 Role `reader` 授予服务账号 `default:robot`。
    hints:
      - when: { output: { of: 'kubectl auth can-i delete pods --as=system:serviceaccount:default:robot', equals: 'yes' } }
        text:
          en: The robot may also delete pods. Delete any binding that gives it another role, and keep only the three verbs in `reader`.
          zh-CN: robot 现在还能删除 Pod。请删掉授予该账号其他角色的绑定，并在 `reader` 里只保留那三个动词。
      - when: { objects: { kind: role, name: reader, where: { 'rules[*].apiGroups[*]': { not: '' } } } }
        text:
          en: 'Pods are in the core API group. Write `apiGroups: [""]` in `reader.yaml`, and apply it.'
          zh-CN: 'Pod 属于核心 API 组。在 `reader.yaml` 里写成 `apiGroups: [""]`，再应用。'
      - when:
          - output: { of: 'kubectl auth can-i list pods --as=system:serviceaccount:default:robot', equals: 'yes' }
          - not: &reader { objects: { kind: rolebindings, where: { roleRef.kind: Role, roleRef.name: reader } } }
        text:
          en: The robot may list pods, but not through the Role `reader`. Delete that binding, and create a RoleBinding with `--role=reader`.
          zh-CN: robot 能列出 Pod 了，但靠的不是 Role `reader`。删掉那个绑定，再用 `--role=reader` 建一个 RoleBinding。
      - text:
          en: The command is the one for mei, with `--role` for `--clusterrole`, and `--serviceaccount` for `--user`.
          zh-CN: 命令和给 mei 授权时一样，只是把 `--clusterrole` 换成 `--role`，把 `--user` 换成 `--serviceaccount`。
      - when: { objects: { kind: rolebindings, where: { 'subjects[*].kind': User } } }
        text:
          en: Your binding names a user, and the robot is a service account. Create another binding under a new name.
          zh-CN: 你的绑定指向的是用户，而 robot 是服务账号。换个名字再建一个绑定。
      - text:
          en: Type `$ kubectl create rolebinding robot-reads --role=reader --serviceaccount=default:robot`
          zh-CN: 输入 `$ kubectl create rolebinding robot-reads --role=reader --serviceaccount=default:robot`
    wanted:
      en: The account `default:robot` may list pods through `reader`, but not delete them.
      zh-CN: 账号 `default:robot` 通过 `reader` 获准列出 Pod，但不能删除。
    clues:
      objects: { kind: rolebindings, where: { roleRef.kind: Role, roleRef.name: reader, 'subjects[*].name': robot, 'subjects[*].namespace': default } }
    goal:
      - output:
          of: kubectl auth can-i list pods --as=system:serviceaccount:default:robot
          equals: yes
      - output: { of: 'kubectl auth can-i delete pods --as=system:serviceaccount:default:robot', matches: ^no }
      - *reader
    solution:
      run: kubectl create rolebinding robot-reads --role=reader --serviceaccount=default:robot
    nearMisses:
      - actions:
          - run: kubectl create rolebinding robot --clusterrole=edit --serviceaccount=default:robot
    learned:
      en: 'It can now read pods, but not change them: `kubectl auth can-i delete pods --as=system:serviceaccount:default:robot`'
      zh-CN: 现在 robot 可以读取 Pod，但不能修改：`kubectl auth can-i delete pods --as=system:serviceaccount:default:robot`

debrief:
  en: The API server denies whatever no rule allows. A Role lists verbs on resources, and a RoleBinding gives it to a user or a service account in one namespace.
  zh-CN: 没有规则允许的请求，API 服务器一律拒绝。Role 列出可以对哪些资源做哪些操作，RoleBinding 在一个命名空间内把 Role 授予用户或服务账号。
ability:
  en: Give an account just the permissions that it needs.
  zh-CN: 只给账号授予它需要的权限。
docs: /docs/reference/access-authn-authz/rbac/
