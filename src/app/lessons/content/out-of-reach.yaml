id: out-of-reach
revision: 3
title:
  en: The ferry does not come
  zh-CN: 渡船不来
about:
  en: Refused or timed out? What a failed connection says about its cause.
  zh-CN: 被拒绝，还是超时？根据连接失败的现象判断原因。
cluster:
  nodes: 3
view: {name: network, section: overview}

files:
  - name: ferry.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: ferry
      spec:
        selector:
          app: ferry
        ports:
          - port: 80
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: ferry
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: ferry
        template:
          metadata:
            labels:
              app: ferry
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                readinessProbe:
                  httpGet:
                    path: /ready
                    port: 80
                  periodSeconds: 2
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: ferry
      spec:
        podSelector:
          matchLabels:
            app: ferry
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    ticket: valid
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: passenger
      spec:
        containers:
          - name: shell
            image: curlimages/curl:8.14.1
            command: [sleep, infinity]
  - name: night.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: night
      spec:
        selector:
          app: ferry
        ports:
          - port: 80
            targetPort: 8080

setup:
  - apply: ferry.yaml

tasks:
  - ask:
      en: 'Both pods are running, yet the passenger cannot connect: `$ kubectl exec passenger -- curl -sS -m 3 http://ferry`. Find out why the Service sends them nothing, and correct that, for example in `ferry.yaml`.'
      zh-CN: 两个 Pod 都在运行，乘客却连不上：`$ kubectl exec passenger -- curl -sS -m 3 http://ferry`。查明 Service 为什么不把请求转给这些 Pod，再排除故障，比如修改 `ferry.yaml`。
    hints:
      - text:
          en: '`$ kubectl get pods` shows 0/1: running, but not ready. The pods’ events say why.'
          zh-CN: '`$ kubectl get pods` 显示 0/1：在运行，但没有就绪。原因见 Pod 的事件。'
      - text:
          en: nginx does not serve the `path` that the probe requests. Change it to `/`, and apply the file.
          zh-CN: 探针请求的 `path` 在 nginx 上不存在。请将路径改成 `/`，再应用文件。
    wanted:
      en: Exactly two pods of `ferry`, to which the Service can send requests.
      zh-CN: '`ferry` 正好有两个 Pod，且 Service 能把请求发给它们。'
    goal:
      objects: { kind: pods, selector: app=ferry, where: { 'status.conditions[type=Ready].status': 'True' }, count: 2, every: true }
    solution:
      - &try
        run: kubectl exec passenger -- curl -sS -m 3 http://ferry
      - apply: ferry.yaml
        replace: [{ from: 'path: /ready', to: 'path: /' }]
    learned:
      en: A Service sends connections to ready pods only. If there are none, the node refuses the connection at once. A failing readiness probe restarts nothing, so it is easily overlooked.
      zh-CN: Service 只把连接交给就绪的 Pod；没有就绪的 Pod 时，节点会立刻拒绝连接。就绪探针失败不会引起重启，所以容易被忽略。

  - ask:
      en: Send the passenger’s request again, and see where it ends. Then let the passenger through, without deleting anything.
      zh-CN: 再发一次乘客的请求，看它停在哪里。然后让乘客连上，但不要删除任何对象。
    predict:
      - ask:
          en: 'You are about to send the request again. This time it is not refused: it gets no reply at all, and times out. Where does it fail?'
          zh-CN: 接下来你要再发一次请求。这回不是被拒绝，而是毫无响应，直到超时。请求会在哪里失败？
        options:
          - text:
              en: At the Service, which has no endpoint for it
              zh-CN: 在 Service：没有端点可用
            at: services/default/ferry
            because:
              en: A Service without ready endpoints refuses at once, as it did before.
              zh-CN: Service 没有就绪的端点时会立刻拒绝连接，刚才就是这样。
          - text:
              en: At a pod, where the port is closed
              zh-CN: 在 Pod：端口没有程序监听
            at: pods/default/ferry-*
            because:
              en: 'A closed port answers too: the pod’s kernel refuses the connection at once.'
              zh-CN: 即使端口没有程序监听，也会有响应：内核会立刻拒绝连接。
          - text:
              en: At the NetworkPolicy
              zh-CN: 在 NetworkPolicy
            at: networkpolicies.networking.k8s.io/default/ferry
            right: true
            because:
              en: It drops packets without a word, so the client can only wait.
              zh-CN: 策略会悄悄丢弃数据包，客户端只能干等。
        experiment:
          actions:
            - *try
            - run: kubectl delete networkpolicy ferry
          goal:
            - ran: { command: curl, output: { contains: timed out } }
            - output: { of: 'kubectl exec passenger -- curl -sS -m 3 http://ferry', contains: Welcome to nginx }
    hints:
      - text:
          en: 'See which pods are allowed in: `$ kubectl describe networkpolicy ferry`'
          zh-CN: 看看哪些 Pod 可以进来：`$ kubectl describe networkpolicy ferry`
      - when: { objects: { kind: networkpolicies, count: 0 } }
        text:
          en: Without the policy, anybody can board. Apply `ferry.yaml` to bring it back.
          zh-CN: 没有这条策略，谁都能上船。请应用 `ferry.yaml` 恢复该策略。
      - text:
          en: 'The passenger needs a ticket: `$ kubectl label pod passenger ticket=valid`'
          zh-CN: 乘客需要一张船票：`$ kubectl label pod passenger ticket=valid`
    wanted:
      en: 'The request sent again, `passenger` able to reach `http://ferry`, and nothing deleted.'
      zh-CN: '已重发一次请求，`passenger` 能访问 `http://ferry`，且没有删除任何对象。'
    steps:
      - text:
          en: Send the passenger’s request again
          zh-CN: 再从 `passenger` 发一次请求
        entries: [3]
      - text:
          en: Let the passenger through
          zh-CN: 让 `passenger` 能够访问
        entries: [2]
    goal:
      - objects: { kind: networkpolicy, name: ferry }
      - output: { of: 'kubectl exec passenger -- curl -sS -m 2 http://ferry', exitCode: 0 }
      - ran: { command: '(passenger.*|^)(curl|wget)' }
    solution:
      - *try
      - run: kubectl label pod passenger ticket=valid
    learned:
      en: 'A timeout usually means that packets were lost on the way: to a NetworkPolicy, a firewall or a dead node. A refused connection did reach a machine, which rejected it.'
      zh-CN: 超时通常说明数据包在半路丢了：可能是 NetworkPolicy、防火墙，也可能是节点宕机。连接被拒绝则说明数据包已到达某台机器，只是对方不接受连接。

  - ask:
      en: '`night.yaml` is a second Service for the same pods. Apply it, and have the passenger request `http://night`. Work out the fault from how that fails, correct it, and try once more.'
      zh-CN: '`night.yaml` 为同一批 Pod 定义了第二个 Service。应用该文件，让乘客访问 `http://night`。根据失败的现象判断问题，改好后再请求一次。'
    hints:
      - text:
          en: 'Refused, although the pods are ready: so the connection reaches a pod, and nothing listens there.'
          zh-CN: Pod 已经就绪，连接却还是被拒绝，说明请求到达了 Pod，只是那里没有程序监听。
      - when: { objects: { kind: service, name: night, where: { 'spec.ports[*].targetPort': { not: 80 } } } }
        text:
          en: 'Compare the Service’s `targetPort` with that of the Service `ferry`, which works: `$ kubectl describe service ferry`'
          zh-CN: Service `ferry` 是能用的，把两者的 `targetPort` 对比一下：`$ kubectl describe service ferry`
      - text:
          en: After the fix, type `$ kubectl exec passenger -- curl -sS -m 3 http://night`
          zh-CN: 改好之后输入 `$ kubectl exec passenger -- curl -sS -m 3 http://night`
    wanted:
      en: A `curl` from `passenger` to `http://night` that succeeds.
      zh-CN: 从 `passenger` 用 `curl` 成功访问 `http://night`。
    steps:
      - text:
          en: Apply `night.yaml`
          zh-CN: 应用 `night.yaml`
        goal:
          objects: { kind: service, name: night }
      - text:
          en: Correct the fault, with the Service still on port 80
          zh-CN: 排除故障，Service 自己的端口仍是 80
        goal:
          objects: { kind: service, name: night, where: { 'spec.ports[*].targetPort': 80, 'spec.ports[*].port': 80, spec.selector.app: ferry } }
      - text:
          en: Get an answer from `http://night`
          zh-CN: 从 `http://night` 得到响应
        entries: [1]
    goal:
      ran: { command: 'curl.*night', exitCode: 0 }
    solution:
      - apply: night.yaml
      - &night
        run: kubectl exec passenger -- curl -sS -m 3 http://night
      - apply: night.yaml
        replace: [{ from: 'targetPort: 8080', to: 'targetPort: 80' }]
      - *night
    learned:
      en: '`port` is where the Service can be reached, `targetPort` where its pods listen. nginx listens on 80. Declaring a `containerPort` does not open or close any port.'
      zh-CN: '`port` 是访问 Service 的端口，`targetPort` 是 Pod 监听的端口，nginx 监听的是 80。Pod 里声明的 `containerPort` 既不打开也不关闭任何端口。'

debrief:
  en: 'A refusal is an answer: there is no ready endpoint, or nothing listens on the port. A timeout is no answer, so look for what drops the packets.'
  zh-CN: 被拒绝也是一种响应：要么没有就绪的端点，要么端口上没有程序监听。超时则是毫无响应，要去查是谁丢弃了数据包。
ability:
  en: Tell from a refusal or a timeout where to look for the cause.
  zh-CN: 根据连接是被拒绝还是超时，判断该去哪里找原因。
docs: /docs/tasks/debug/debug-application/debug-service/
