id: challenge-repair
revision: 2
variables:
  APP: [tickets, parcels, recipes]
  COUNT: [2, 3, 4]
  KEY: [currency, region, language]
title:
  en: 'Challenge: bring $APP back'
  zh-CN: 挑战：修好 $APP
about:
  en: An application has several faults, and nobody has its manifests. Ask the cluster.
  zh-CN: 一个应用程序有好几处故障，清单也找不到了。线索都在集群里。
view: apps

files:
  - name: fix.yaml
    text: ''

setup:
  - run: kubectl run customer --image=busybox:1.36 -- sleep infinity
  - run: kubectl run stranger --image=busybox:1.36 -- sleep infinity
  - run: kubectl apply -f broken.yaml
    files:
      - name: broken.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: $APP
          spec:
            replicas: $COUNT
            selector:
              matchLabels: {app: $APP}
            template:
              metadata:
                labels: {app: $APP}
              spec:
                nodeSelector: {disk: ssd}
                containers:
                  - name: web
                    image: nginx:1.27
                    ports:
                      - containerPort: 80
                    env:
                      - name: SETTING
                        valueFrom:
                          configMapKeyRef: {name: settings, key: $KEY}
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: $APP
          spec:
            selector: {app: $APP}
            ports:
              - {port: 80, targetPort: 8080}
          ---
          apiVersion: networking.k8s.io/v1
          kind: NetworkPolicy
          metadata:
            name: $APP
          spec:
            podSelector:
              matchLabels: {app: $APP}
            ingress:
              - from:
                  - podSelector:
                      matchLabels: {role: customer}

tasks:
  - ask:
      en: The Deployment and the Service `$APP` do not work, and their manifests are lost. Find every fault and repair it, with commands or in the empty file. Any value will do for a missing setting.
      zh-CN: Deployment 和 Service `$APP` 都不能用，清单也丢了。找出所有故障并修好，可以用命令，也可以写在空文件里。缺少的配置项填什么值都行。
    checklist:
      - text:
          en: $COUNT pods with the label `app=$APP` have a node
          zh-CN: $COUNT 个带 `app=$APP` 标签的 Pod 分到了节点
        goal:
          objects: { kind: pods, selector: app=$APP, where: { spec.nodeName: { exists: true } }, count: { min: $COUNT } }
        unmet:
          - en: Fewer than $COUNT of these pods have been given a node.
            zh-CN: 分到节点的 Pod 还不到 $COUNT 个。
      - text:
          en: The Deployment has $COUNT ready pods
          zh-CN: Deployment 有 $COUNT 个就绪的 Pod
        needs: [1]
        goal:
          - objects: { kind: deployment, name: $APP }
          - objects: { kind: pods, selector: app=$APP, where: { 'status.conditions[type=Ready].status': 'True' }, count: { min: $COUNT } }
          - objects: { kind: deployment, name: $APP, where: { status.readyReplicas: { min: $COUNT } } }
        unmet:
          - null
          - null
          - en: Fewer than $COUNT of the ready pods belong to the Deployment `$APP`.
            zh-CN: 就绪的 Pod 里，属于 Deployment `$APP` 的不到 $COUNT 个。
      - text:
          en: Pod `customer` can connect to `http://$APP`
          zh-CN: Pod `customer` 能连上 `http://$APP`
        goal:
          connects: { from: run=customer, to: $APP, port: 80, reaches: app=$APP }
      - text:
          en: Pod `stranger` is kept out, and so is any new stranger
          zh-CN: Pod `stranger` 和新来的陌生 Pod 都被挡在外面
        needs: [3]
        after: ['kubectl run test-stranger --image=busybox:1.36 -- sleep infinity']
        goal:
          - connects: { from: run=test-stranger, to: $APP, port: 80, blocked: true }
          - connects: { from: 'run in (stranger, test-stranger)', to: $APP, port: 80, blocked: true }
        unmet:
          - en: The test started a new pod. No NetworkPolicy kept it out.
            zh-CN: 测试启动了一个新 Pod，但没有 NetworkPolicy 拦截它的连接。
          - en: No NetworkPolicy keeps `stranger` out.
            zh-CN: 没有 NetworkPolicy 拦住 `stranger`。
    hints:
      - text:
          en: 'Follow a pod’s life: does it have a node, does its container start, and does a request reach it? `describe` shows each object’s settings and events.'
          zh-CN: 按 Pod 的启动过程排查：有没有分到节点，容器有没有启动，请求能不能到达。`describe` 会显示每个对象的配置和事件。
      - when: { objects: { kind: pods, selector: app=$APP, where: { spec.nodeName: { exists: false } } } }
        text:
          en: The pods ask for a node label that no node has. Give it to a node, or remove the `nodeSelector` with `$ kubectl edit deployment $APP`
          zh-CN: 没有哪个节点带有 Pod 要求的标签。请给某个节点加上该标签，或者用 `$ kubectl edit deployment $APP` 去掉 `nodeSelector`。
      - when: { objects: { kind: pods, where: { 'status.containerStatuses[*].state.waiting.reason': CreateContainerConfigError } } }
        text:
          en: A variable comes from the key `$KEY` of the ConfigMap `settings`. The ConfigMap must exist, and have that key.
          zh-CN: 有个变量取自 ConfigMap `settings` 的 `$KEY` 键。这个 ConfigMap 必须存在，并且带有这个键。
      - when: { objects: { kind: service, name: $APP, where: { 'spec.ports[*].targetPort': { not: 80 } } } }
        text:
          en: Compare the Service’s `targetPort` with the port on which nginx listens.
          zh-CN: 把 Service 的 `targetPort` 和 nginx 监听的端口对比一下。
      - when: { connects: { from: run=customer, to: $APP, port: 80, blocked: true } }
        text:
          en: A NetworkPolicy keeps `customer` out. Keep the policy, and give the pod the label that it admits, which at the start is `role=customer`.
          zh-CN: NetworkPolicy 拦住了 `customer`。保留策略，给这个 Pod 加上策略所放行的标签（最初是 `role=customer`）。
      - when: { objects: { kind: networkpolicies, count: 0 } }
        text:
          en: Without a NetworkPolicy, anybody gets in. Write one that selects `app=$APP` and admits only `run=customer`.
          zh-CN: 没有 NetworkPolicy 时，任何 Pod 都能连接。写一条策略，选中 `app=$APP`，只放行 `run=customer`。
    solution:
      - &node { run: kubectl label node node-1 disk=ssd }
      - &fix
        apply: fix.yaml
        text: &text |
          apiVersion: v1
          kind: ConfigMap
          metadata:
            name: settings
          data:
            $KEY: default
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: $APP
          spec:
            selector: {app: $APP}
            ports:
              - {port: 80, targetPort: 80}
      - &admit { run: kubectl label pod customer role=customer }
    alternatives:
      - - run: kubectl patch deployment $APP --type=json -p '[{"op":"remove","path":"/spec/template/spec/nodeSelector"}]'
        - run: kubectl set env deployment/$APP SETTING=default
        - run: kubectl delete service $APP
        - run: kubectl expose deployment $APP --port=80
        - run: kubectl patch networkpolicy $APP --type=merge -p '{"spec":{"ingress":[{"from":[{"podSelector":{"matchLabels":{"run":"customer"}}}]}]}}'
    nearMisses:
      - actions: [*node, { apply: fix.yaml, text: *text, replace: [{ from: '$KEY:', to: 'SETTING:' }] }, *admit]
        fails: 2
      - actions: [*node, { run: kubectl create configmap settings --from-literal=$KEY=default }, *admit]
        fails: 3
      - actions: [*node, *fix, { run: kubectl delete networkpolicy $APP }]
        fails: 4
      # Bare pods replace the Deployment.
      - actions:
          - run: kubectl delete deployment $APP
          - run: kubectl run one --image=nginx:1.27 --labels=app=$APP
          - run: kubectl run two --image=nginx:1.27 --labels=app=$APP
          - *fix
          - *admit
        fails: 2
      # The policy blocks only the existing stranger.
      - actions:
          - *node
          - *fix
          - run: kubectl patch networkpolicy $APP --type=merge -p '{"spec":{"ingress":[{"from":[{"podSelector":{"matchExpressions":[{"key":"run","operator":"NotIn","values":["stranger"]}]}}]}]}}'
        fails: 4

debrief:
  en: One fault hides the next, so follow a pod from scheduling to its first request. Remove the cause, and not the protection that is in your way.
  zh-CN: 前一个故障会遮住后一个，所以要从调度一路查到第一次请求。要解决的是故障的根源，不要为了省事把防护措施一并删掉。
ability:
  en: Find and fix several faults that hide each other.
  zh-CN: 找出并修复多个互相掩盖的故障。
docs: /docs/tasks/debug/debug-application/debug-pods/
