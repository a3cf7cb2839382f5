id: check-labels
revision: 2
variables:
  KEY: [team, owner, group]
  ONE: [red, anna, north]
  TWO: [blue, omar, south]
title:
  en: 'Check: only the right pods'
  zh-CN: 检验：选对 Pod
about:
  en: Let a Service find a pod that it misses.
  zh-CN: 让 Service 找到漏掉的 Pod。
cluster: { behaviorVersion: 12, nodes: 2 }
view: { name: cluster, layers: [labels] }

files:
  - name: chat.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: chat
      spec:
        selector:
          app: chat
          $KEY: $ONE
        ports:
          - port: 80

setup:
  - run: kubectl run chat-1 --image=nginx:1.27 --labels=app=chat,$KEY=$ONE,env=prod
  - run: kubectl run chat-2 --image=nginx:1.27 --labels=app=chat,$KEY=$TWO,env=prod
  - run: kubectl run beta --image=nginx:1.27 --labels=app=chat,$KEY=$TWO,env=test
  - apply: chat.yaml

tasks:
  - ask:
      en: One pod of a chat gets all its users, and another none. Mend the Service.
      zh-CN: 聊天应用的用户全挤在一个 Pod 上，另一个却闲着。请修好这个应用的 Service。
    checklist:
      - text:
          en: It reaches `chat-1` and `chat-2`
          zh-CN: 指向 `chat-1` 和 `chat-2`
        goal:
          output: { of: &reached "kubectl get endpointslices -l kubernetes.io/service-name=chat -o 'jsonpath={..targetRef.name}'", matches: 'chat-\d.*chat-\d' }
        unmet:
          - en: One of them lacks a label that the selector asks for.
            zh-CN: 其中有 Pod 缺少选择算符要求的标签。
      - text:
          en: It does not reach `beta`
          zh-CN: 不指向 `beta`
        goal:
          not: { output: { of: *reached, contains: beta } }
        unmet:
          - en: '`beta` has every label of the selector too.'
            zh-CN: '`beta` 也带有选择算符里的所有标签。'
    hints:
      - text:
          en: Which labels do both chat pods have, and which of them does `beta` lack?
          zh-CN: 哪些标签是两个 chat Pod 都有的？其中哪个是 `beta` 没有的？
      - text:
          en: 'In the selector, replace `$KEY: $ONE` with `env: prod`, and apply.'
          zh-CN: '把选择算符里的 `$KEY: $ONE` 换成 `env: prod`，再应用。'
    solution: { apply: chat.yaml, set: { Service/chat: { spec.selector: { app: chat, env: prod } } } }
    alternatives:
      - run: kubectl label pod chat-2 $KEY=$ONE --overwrite
    nearMisses:
      - actions: { apply: chat.yaml, set: { Service/chat: { spec.selector.env: prod } } }
        fails: 1
      - actions: { apply: chat.yaml, set: { Service/chat: { spec.selector: { app: chat } } } }
        fails: 2

debrief:
  en: Each label in a selector narrows it. Ask only for those that all the right pods share.
  zh-CN: 选择算符每多一个标签，匹配范围就小一些。只写目标 Pod 共有的标签。
ability:
  en: Use labels to decide which pods a Service reaches.
  zh-CN: 用标签决定 Service 指向哪些 Pod。
docs: /docs/concepts/overview/working-with-objects/labels/
