id: ports-and-selectors
revision: 5
title:
  en: Ports and selectors
  zh-CN: 端口与选择算符
about:
  en: The selector says which pods a Service reaches, and targetPort says on which port.
  zh-CN: 选择算符决定 Service 指向哪些 Pod，targetPort 决定指向哪个端口。
view: { name: cluster, layers: [labels, addresses] }

files:
  - name: service.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector:
          app: website
        ports:
          - port: 80
            targetPort: 80
  - name: pods.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: client
      spec:
        nodeName: node-1
        containers:
          - name: shell
            image: busybox:1.36
            command: [sleep, infinity]
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-a
        labels:
          app: web
      spec:
        nodeName: node-2
        containers:
          - name: hello
            image: gcr.io/google-samples/hello-app:1.0
            ports:
              - name: http
                containerPort: 8080
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-b
        labels:
          app: web
      spec:
        nodeName: node-3
        containers:
          - name: hello
            image: gcr.io/google-samples/hello-app:1.0
            ports:
              - name: http
                containerPort: 8080

setup:
  - apply: pods.yaml
  - apply: service.yaml

tasks:
  - ask:
      en: 'The Service `web` has two mistakes. Call it from the pod `client`, and see where the request stops. Use **Send a request**, or run `wget`, which fetches a page, inside that pod: `$ kubectl exec client -- wget -qO- -T 3 web`'
      zh-CN: Service `web` 有两处错误。从 Pod `client` 访问它，看看请求停在哪里。可以用**发送请求**按钮，也可以在这个 Pod 里运行获取网页的工具 `wget`：`$ kubectl exec client -- wget -qO- -T 3 web`
    hints:
      - text:
          en: Run `wget` inside `client`. `-T 3` makes it give up after three seconds.
          zh-CN: 在 `client` 里运行 `wget`。加上 `-T 3`，命令最多等待三秒。
      - &type
        text:
          en: Send the request with `$ kubectl exec client -- wget -qO- -T 3 web`
          zh-CN: 发请求的命令是 `$ kubectl exec client -- wget -qO- -T 3 web`
    wanted:
      en: A `wget` from `client` to `web`, before you correct the Service.
      zh-CN: 在改正 Service 之前，从 `client` 用 `wget` 访问 `web`。
    goal:
      - &refused
        ran: { command: wget.*web, output: { contains: refused } }
      - objects: { kind: service, name: web, where: { spec.selector.app: { not: web } } }
    solution: &call
      run: kubectl exec client -- wget -qO- -T 3 web
    nearMisses:
      - actions:
          - { apply: service.yaml, replace: [{ from: "app: website", to: "app: web" }] }
          - *call
      - actions:
          - *call
          - { apply: service.yaml, replace: [{ from: 'app: website', to: 'app: web' }] }
    learned:
      en: 'The name `web` exists, but the Service has no endpoints: its selector matches no pod. The request ends there, and reaches no pod.'
      zh-CN: '`web` 这个名字能够解析，但 Service 没有端点：它的选择算符没有匹配到任何 Pod。请求到此为止，到不了任何 Pod。'

  - ask:
      en: Make the selector in `service.yaml` match the web pods, and change nothing else. Apply it, and send the request again.
      zh-CN: 修改 `service.yaml` 的选择算符，使它匹配两个 web Pod，其他地方先不要动。应用后再发一次请求。
    predict:
      - ask:
          en: 'You will fix only the selector, and call `web` again. The Service has `targetPort: 80`, but the pods listen on 8080. Where does the request fail?'
          zh-CN: '接下来你只修好选择算符，再访问一次 `web`。Service 写的是 `targetPort: 80`，而 Pod 监听 8080。请求会在哪里失败？'
        options:
          - text:
              en: 'At the client: the name `web` is not found'
              zh-CN: 在客户端：找不到 `web` 这个名字
            at: pods/default/client
            because:
              en: The name works as long as the Service exists, whatever its ports are.
              zh-CN: 只要 Service 存在，名字就找得到，与端口写得对不对无关。
          - text:
              en: 'At the Service: it leaves out pods without port 80'
              zh-CN: 在 Service：没有 80 端口的 Pod 不会成为端点
            at: services/default/web
            because:
              en: Nobody compares a `targetPort` number with the pod’s `containerPort`. Both pods became endpoints.
              zh-CN: 集群不会拿 `targetPort` 的数字去核对 Pod 的 `containerPort`，两个 Pod 都成了端点。
          - text:
              en: 'At a web pod: it refuses the connection'
              zh-CN: 在 web Pod：它拒绝连接
            at: pods/default/web-*
            right: true
            because:
              en: A Service with endpoints can still be wrong. It forwards to `targetPort` without checking it.
              zh-CN: 有端点不代表 Service 写对了。Service 只管转发到 `targetPort`，并不检查这个端口。
        experiment:
          actions: &select
            - apply: service.yaml
              replace: [{ from: 'app: website', to: 'app: web' }]
            - *call
          goal:
            - output: { of: kubectl describe service web, matches: 'Endpoints: +10\.244\.\S+:80' }
            - *refused
    hints:
      - text:
          en: 'Compare the selector with the labels: `$ kubectl get pods --show-labels`'
          zh-CN: 把选择算符和 Pod 的标签对照一下：`$ kubectl get pods --show-labels`
      - when: { objects: { kind: service, name: web, where: { spec.selector.app: { not: web } } } }
        text:
          en: 'Both web pods have the label `app: web`. Write that under `selector`, and apply.'
          zh-CN: '两个 web Pod 的标签都是 `app: web`。把这个标签写在 `selector` 下面，然后应用。'
      - when: { objects: { kind: service, name: web, where: { 'spec.ports[0].targetPort': { not: 80 } } } }
        text:
          en: Leave `targetPort` at 80 for now, to see how that mistake looks.
          zh-CN: '`targetPort` 先保持 80，看看这个错误有什么表现。'
      - *type
    wanted:
      en: A selector that matches the web pods, `targetPort` still 80, and another `wget` to `web`.
      zh-CN: 选择算符能选中 web 的 Pod，`targetPort` 仍是 80，再用 `wget` 访问一次 `web`。
    steps:
      - text:
          en: Correct only the selector
          zh-CN: 只改正选择算符
        entries: [1]
      - text:
          en: Send the request again
          zh-CN: 再发一次请求
        entries: [2]
    goal:
      - objects: { kind: service, name: web, where: { spec.selector.app: web, 'spec.ports[0].targetPort': 80 } }
      - ran: { command: wget.*web, output: { contains: refused }, since: &change '^kubectl (apply|patch|edit|replace|set) ' }
      - objects: { kind: pods, selector: app=web }
    solution: *select
    nearMisses:
      - actions:
          - run: kubectl delete pods -l app=web
          - { apply: service.yaml, replace: [{ from: "app: website", to: "app: web" }] }
          - *call
    learned:
      en: Now a request reaches a pod, but on port 80, where nothing listens. The error reads as before, so look at the endpoints to tell the two apart.
      zh-CN: 现在请求能到达 Pod 了，但到的是 80 端口，那里没有程序监听。报错和刚才一样，要看有没有端点才能区分这两种错误。

  - ask:
      en: The pods listen on 8080, and call that port `http`. Make the Service send there by that name, apply it, and send the request again.
      zh-CN: Pod 监听的是 8080，并把这个端口命名为 `http`。让 Service 按这个名字转发，应用后再发一次请求。
    hints:
      - text:
          en: '`port` is where clients call, and `targetPort` is where the pods listen.'
          zh-CN: '`port` 是客户端访问的端口，`targetPort` 是 Pod 监听的端口。'
      - when: { objects: { kind: service, name: web, where: { 'spec.ports[*].port': { not: 80 } } } }
        text:
          en: '`http://web` calls port 80, so `port` must stay 80. The pods’ port belongs in `targetPort`.'
          zh-CN: '`http://web` 访问的是 80 端口，所以 `port` 要保持 80。Pod 的端口应当写在 `targetPort` 里。'
      - when: { objects: { kind: service, name: web, where: { 'spec.ports[0].targetPort': 8080 } } }
        text:
          en: The number works too, but this task asks for the port’s name, `http`.
          zh-CN: 写端口号也能通，但这个任务要求写端口的名字 `http`。
      - text:
          en: 'Set `targetPort: http`, and apply.'
          zh-CN: '改成 `targetPort: http`，然后应用。'
      - *type
    wanted:
      en: The port’s name as `targetPort`, and a `wget` from `client` to `web` that gets an answer.
      zh-CN: '`targetPort` 写的是端口的名字，并且从 `client` 用 `wget` 访问 `web` 能得到响应。'
    steps:
      - text:
          en: Make the Service send to the pods’ port by its name
          zh-CN: 让 Service 按名字转发到 Pod 的端口
        entries: [1]
      - text:
          en: Send the request again
          zh-CN: 再发一次请求
        entries: [2]
    goal:
      - objects: { kind: service, name: web, where: { 'spec.ports[*].targetPort': http } }
      - ran: { command: wget.*web, output: { contains: Hello }, since: *change }
    solution:
      - apply: service.yaml
        replace: [{ from: 'targetPort: 80', to: 'targetPort: http' }]
      - *call
    nearMisses:
      - actions:
          - { apply: service.yaml, replace: [{ from: 'targetPort: 80', to: 'targetPort: 8080' }] }
          - run: sleep 5
          - *call
          - { apply: service.yaml, replace: [{ from: 'targetPort: 8080', to: 'targetPort: http' }] }
    learned:
      en: The Service now forwards to the pods’ port `http`, which is 8080. The number works as `targetPort` too, but with a name, each pod may use a different number.
      zh-CN: Service 现在转发到 Pod 的 `http` 端口，也就是 8080。`targetPort` 写数字也行，但写成名字时，各个 Pod 可以使用不同的端口号。

  - ask:
      en: Clients want to call `web:9000` instead. Make that work without touching the pods, and try it from `client`.
      zh-CN: 客户端想改用 `web:9000` 访问。不改动 Pod，让这个地址能用，再从 `client` 试一试。
    hints:
      - when: { objects: { kind: service, name: web, where: { 'spec.ports[0].targetPort': 9000 } } }
        text:
          en: The pods still listen on `http`, so `targetPort` must stay as it was.
          zh-CN: Pod 监听的仍然是 `http` 端口，所以 `targetPort` 不能变。
      - text:
          en: Only the port that clients call has to change.
          zh-CN: 要改的只是客户端访问的那个端口。
      - text:
          en: 'Set `port: 9000`, and apply.'
          zh-CN: '改成 `port: 9000` 并应用。'
      - text:
          en: Try it with `$ kubectl exec client -- wget -qO- -T 3 web:9000`
          zh-CN: 试一试：`$ kubectl exec client -- wget -qO- -T 3 web:9000`
    wanted:
      en: A `wget` from `client` to `web:9000` that gets an answer.
      zh-CN: 从 `client` 用 `wget` 访问 `web:9000` 并得到响应。
    steps:
      - text:
          en: Make `web:9000` lead to the pods
          zh-CN: 让 `web:9000` 指向 Pod
        goal:
          objects: { kind: service, name: web, where: { 'spec.ports[*].port': 9000, 'spec.ports[*].targetPort': { matches: ^(http|8080)$ } } }
      - text:
          en: Try it from `client`
          zh-CN: 从 `client` 试一次
        entries: [1]
    goal:
      ran: { command: 'wget.*:9000', output: { contains: Hello } }
    solution:
      - apply: service.yaml
        replace: [{ from: '- port: 80', to: '- port: 9000' }]
      - run: kubectl exec client -- wget -qO- -T 3 web:9000
    learned:
      en: 'A Service’s address answers only on its own `port`. A call to it on the pods’ port times out: `kubectl exec client -- wget -qO- -T 3 web:8080`'
      zh-CN: Service 的地址只在它自己的 `port` 上响应。用 Pod 的端口访问这个地址，只会超时：`kubectl exec client -- wget -qO- -T 3 web:8080`

debrief:
  en: Clients call `port`, and the Service forwards to `targetPort` on the pods that its selector matches. If a connection is refused, check first whether there are endpoints, and then their port.
  zh-CN: 客户端访问 `port`，Service 把连接转到选择算符所匹配的 Pod 的 `targetPort`。连接被拒绝时，先看有没有端点，再看端点的端口对不对。
ability:
  en: Repair a Service whose selector or port is wrong.
  zh-CN: 修复选择算符或端口写错的 Service。
docs: /docs/concepts/services-networking/service/
