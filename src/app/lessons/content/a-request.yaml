id: a-request
revision: 3
title:
  en: What happens to a request
  zh-CN: 一个请求的处理过程
about:
  en: What the API server checks before it stores anything.
  zh-CN: API 服务器在存储对象之前，会先检查些什么。
cluster:
  nodes: 1
view: flow

files:
  - name: greeter.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: Greeter_1
      spec:
        containers:
          - name: greeter
            image: nginx:1.27
            envFrom:
              - configMapRef:
                  name: greeting

tasks:
  - ask:
      en: 'Store something small, a ConfigMap with one setting, and watch the stages in the API server light up: `kubectl create configmap greeting --from-literal=WORD=hello`'
      zh-CN: 创建一个小对象：只有一项配置的 ConfigMap。观察 API 服务器里的各个阶段依次亮起：`kubectl create configmap greeting --from-literal=WORD=hello`
    wanted:
      en: A ConfigMap named `greeting`.
      zh-CN: 一个名为 `greeting` 的 ConfigMap。
    clues:
      objects: { kind: configmap, name: greeting }
    goal:
      output:
        of: kubectl get configmap greeting -o name
        contains: greeting
    solution:
      run: kubectl create configmap greeting --from-literal=WORD=hello
    learned:
      en: The API server checks who is asking, whether they may, and whether the object is acceptable. Only a request that passes every stage is written to etcd.
      zh-CN: API 服务器要检查是谁在请求、有没有权限、对象是否合格。每个阶段都通过，对象才会写进 etcd。

  - ask:
      en: 'See what each stage decided: step back with the button to the left of Play, then click “Why?” beside the caption.'
      zh-CN: 查看每个阶段的处理结果：用播放按钮左边的后退按钮退回一步，再点解说旁边的“为什么？”。
    look: reason
    hint:
      en: At the Messages level, every mark in the timeline leads there too.
      zh-CN: 在“消息”级别，点击时间线上的任何标记也能查看。
    learned:
      en: You can inspect any message this way, even those between cluster components. Its causes are listed below it, all the way back to your command.
      zh-CN: 每条消息都可以这样查看，包括集群各组件之间的消息。消息下方列出了起因，一直追溯到你的命令。

  - ask:
      en: 'Apply `greeter.yaml`. One stage rejects it: find out which, correct the file, and apply it again.'
      zh-CN: 应用 `greeter.yaml`。有一个阶段会拒绝这个请求：找出是哪个阶段，改好文件，再应用一次。
    view: flow
    hints:
      - when: { ran: { command: kubectl run, exitCode: 0 } }
        text:
          en: '`kubectl run` makes a pod of its own. This task is about the one in `greeter.yaml`.'
          zh-CN: '`kubectl run` 创建的是另一个 Pod。这个任务要的是 `greeter.yaml` 里的那个。'
      - text:
          en: The editor marks the line. A pod name can contain only lower-case letters, digits, “-” and “.”.
          zh-CN: 编辑器会标出那一行。Pod 的名称只能用小写字母、数字、“-”和“.”。
      - text:
          en: 'Set `name: greeter-1` under `metadata`.'
          zh-CN: '把 `metadata` 下的名称改成 `name: greeter-1`。'
    wanted:
      en: The pod of `greeter.yaml` accepted and Running.
      zh-CN: '`greeter.yaml` 里的 Pod 被接受，并处于 Running。'
    steps:
      - text:
          en: Apply `greeter.yaml`, and read the answer
          zh-CN: 应用 `greeter.yaml`，看看返回了什么
        goal:
          ran: { command: 'apply' }
      - text:
          en: Apply a corrected file, so that its pod runs
          zh-CN: 改正后再应用，让 Pod 运行起来
        entries: [1, 2]
    goal:
      - output:
          of: kubectl get pods -o 'jsonpath={.items[*].status.phase}'
          contains: Running
      - ran: { command: 'apply|create|replace', output: { contains: pod/ }, exitCode: 0 }
    solution:
      apply: greeter.yaml
      replace:
        - from: Greeter_1
          to: greeter-1
    nearMisses:
      - actions: { run: kubectl run other --image=nginx:1.27 }
    learned:
      en: 'Validation, which is part of Admit, rejects a name like `Greeter_1`: nothing is written to etcd, so no other component ever sees it. A valid pod passes, and the scheduler takes over.'
      zh-CN: '`Greeter_1` 这样的名字通不过准入阶段的校验：对象不会写入 etcd，其他组件也就无从得知。Pod 通过校验之后，才由调度器接手。'

  - ask:
      en: 'Send an invalid name again, this time as alice: `$ kubectl run Greeter_2 --image=nginx:1.27 --as=alice`'
      zh-CN: 再提交一个无效的名称，这次以 alice 的身份：`$ kubectl run Greeter_2 --image=nginx:1.27 --as=alice`
    predict:
      - ask:
          en: You are about to send another pod with an invalid name, this time as alice, a user who has no permissions. What will the API server answer?
          zh-CN: 接下来你要再提交一个名称无效的 Pod，这次的身份是没有任何权限的用户 alice。API 服务器会返回什么？
        options:
          - text:
              en: The name is invalid
              zh-CN: 名称无效
            because:
              en: It is, but the request stops before anything examines the pod.
              zh-CN: 名称确实无效，但还没轮到检查 Pod，请求就被拦下了。
          - text:
              en: She may not create pods
              zh-CN: 她无权创建 Pod
            right: true
            because:
              en: Being authenticated is not enough. She also needs permission for this verb on this resource.
              zh-CN: 只通过身份认证还不够，她还得有权对这种资源执行这个操作。
          - text:
              en: Both errors, in one answer
              zh-CN: 两个错误一起报告
            because:
              en: The stages run in order, and the first refusal ends the request.
              zh-CN: 各阶段依次执行，一旦被拒绝，请求就到此为止。
        experiment:
          actions:
            run: kubectl run Greeter_2 --image=nginx:1.27 --as=alice
          goal:
            - ran: { command: run, output: { matches: 'Forbidden.*"alice" cannot create resource "pods"' } }
            - objects: { kind: pods, count: 1 }
    hints:
      - text:
          en: Type the command in the terminal. `--as` lets an administrator act as another user.
          zh-CN: 在终端里输入这条命令。管理员可以用 `--as` 以其他用户的身份发出请求。
    wanted:
      en: An attempt to create the pod `Greeter_2` with `--as=alice`.
      zh-CN: 带上 `--as=alice`，尝试创建 Pod `Greeter_2`。
    goal:
      ran: { command: '[A-Z_].*--as[= ]alice\b|--as[= ]alice\b.*[A-Z_]', output: { matches: 'Forbidden.*cannot create' } }
    solution:
      run: kubectl run Greeter_2 --image=nginx:1.27 --as=alice
    nearMisses:
      - actions: { run: kubectl run Greeter_2 --image=nginx:1.27 --as=bob }
      - actions: { run: kubectl run greeter-2 --image=nginx:1.27 --as=alice }
    learned:
      en: Authorization comes before admission, so the answer is 403 Forbidden, whatever the pod contains.
      zh-CN: 鉴权在准入之前，所以不管 Pod 里写了什么，返回的都是 403 Forbidden。

debrief:
  en: A write passes authentication, authorization and admission, in that order, before it is stored. The first stage that refuses ends the request, and no other component hears of it.
  zh-CN: 一次写入要依次通过认证、鉴权和准入，对象才会被存储。只要有一个阶段拒绝，请求就此结束，其他组件也毫不知情。
ability:
  en: Tell which check of the API server has refused a request.
  zh-CN: 判断请求是被 API 服务器的哪一道检查拒绝的。
docs: /docs/concepts/security/controlling-access/
