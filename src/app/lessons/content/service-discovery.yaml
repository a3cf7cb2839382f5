id: service-discovery
revision: 4
title:
  en: Finding a Service
  zh-CN: 服务发现
about:
  en: 'Two ways for a pod to learn a Service’s address: environment variables and DNS.'
  zh-CN: Pod 获知 Service 地址的两种方式：环境变量和 DNS。
view: {name: network, section: overview}

files:
  - name: late.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: late
      spec:
        nodeName: node-1
        containers:
          - name: shell
            image: busybox:1.36
            command: [sleep, infinity]
  - name: service.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        selector:
          app: web
        ports:
          - port: 80
            targetPort: 8080
  - name: pods.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: early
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
  - run: kubectl wait --for=condition=Ready pod/early --timeout=60s
  - apply: service.yaml
  - run: kubectl create namespace team
  - run: kubectl run guest -n team --image=busybox:1.36 -- sleep infinity

tasks:
  - ask:
      en: The pod `early` started before the Service `web` existed. Run `env` in it, and look for variables that start with WEB.
      zh-CN: Pod `early` 在 Service `web` 创建之前就启动了。在这个 Pod 里运行 `env`，找找以 WEB 开头的变量。
    predict:
      - ask:
          en: Kubernetes gives containers the addresses of Services in environment variables. The pod `early` was already running when the Service `web` was created. When does it get variables for `web`?
          zh-CN: Kubernetes 会通过环境变量把 Service 的地址告诉容器。创建 Service `web` 时，Pod `early` 已经在运行了。这个 Pod 什么时候能得到 `web` 的变量？
        options:
          - text:
              en: Only when it restarts
              zh-CN: 要等它重启
            right: true
            because:
              en: A process gets its environment when it starts. Nobody can change it from outside.
              zh-CN: 进程的环境变量在启动时就确定了，之后无法从外部修改。
          - text:
              en: As soon as the Service exists
              zh-CN: Service 一创建就有
            because:
              en: The kubelet learns of the Service at once, but cannot change the environment of a running process.
              zh-CN: kubelet 马上就知道有了这个 Service，但改不了运行中进程的环境变量。
          - text:
              en: After about a minute
              zh-CN: 大约一分钟后
            because:
              en: That is how files from a ConfigMap are refreshed. Variables never are.
              zh-CN: 来自 ConfigMap 的文件会这样定期刷新，环境变量则不会。
        experiment:
          actions:
            - run: sleep 120
            - run: kubectl exec early -- sh -c 'echo before=$WEB_SERVICE_PORT.'
            - fault: { type: containerKill, namespace: default, pod: early, container: shell }
            - run: sleep 30
          goal:
            - ran: { command: before, output: { equals: before=. } }
            - output: { of: kubectl exec early -- env, contains: WEB_SERVICE_HOST }
    hints:
      - text:
          en: '`env` prints all variables. Run it with `$ kubectl exec`.'
          zh-CN: '`env` 会打印所有环境变量。用 `$ kubectl exec` 运行它。'
      - text:
          en: Type `$ kubectl exec early -- env`
          zh-CN: 输入 `$ kubectl exec early -- env`
    wanted:
      en: '`env`, run with `kubectl exec` in `early`.'
      zh-CN: 用 `kubectl exec` 在 `early` 里运行 `env`。
    goal:
      - ran: { command: 'exec.*early\b.* -- .*(env|sh$)' }
      - any:
          - ran: { command: env, output: { contains: KUBERNETES_ } }
          # A search for the variables prints nothing.
          - ran: { command: '(?i)(^| -- .*)(print)?env.*web' }
      - output: { of: kubectl exec early -- printenv WEB_SERVICE_HOST, exitCode: 1 }
    solution:
      run: kubectl exec early -- env
    nearMisses:
      - actions:
          - run: kubectl delete pod early --now
          - { apply: pods.yaml }
          - run: kubectl exec early -- env
      - actions: { run: kubectl exec early env }
    learned:
      en: The pod has no WEB variables. The kubelet sets variables for the Services that exist when a container starts, and never updates them.
      zh-CN: 这个 Pod 没有以 WEB 开头的变量。kubelet 只为容器启动时已存在的 Service 设置变量，之后不再更新。

  - ask:
      en: Apply `late.yaml`. When the pod `late` runs, list its variables. Which one holds the IP address of `web`, and nothing else?
      zh-CN: 应用 `late.yaml`，等 Pod `late` 运行后列出它的环境变量。哪个变量的值正好是 `web` 的 IP 地址？
    hints:
      - when: { answer: { is: [WEB_PORT, WEB_PORT_80_TCP, WEB_SERVICE_PORT] } }
        text:
          en: That variable holds a port, or more than the address.
          zh-CN: 这个变量的值是端口，或者除了地址还含有别的内容。
      - when: { answer: { from: "kubectl get service web -o 'jsonpath={.spec.clusterIP}'" } }
        text:
          en: That is the address. Enter the name of the variable, which comes before the `=`.
          zh-CN: 这是地址本身。请填入变量的名字，也就是 `=` 前面的部分。
      - text:
          en: Type `$ kubectl exec late -- env`
          zh-CN: 输入 `$ kubectl exec late -- env`
      - text:
          en: Enter the name of the variable that starts with WEB and ends with HOST.
          zh-CN: 填入以 WEB 开头、以 HOST 结尾的那个变量名。
    wanted:
      en: The pod `late`, and the variable’s name in the answer box.
      zh-CN: 创建 Pod `late`，并在答案框里填入变量的名字。
    steps:
      - text:
          en: Apply `late.yaml`
          zh-CN: 应用 `late.yaml`
        entries: [1]
      - text:
          en: Enter the variable’s name
          zh-CN: 填入变量的名字
        entries: [2]
    goal:
      - objects: { kind: pod, name: late }
      - answer: { is: [WEB_SERVICE_HOST, WEB_PORT_80_TCP_ADDR] }
    solution:
      - apply: late.yaml
      - run: kubectl wait --for=condition=Ready pod/late --timeout=60s
      - run: kubectl exec late -- env
    learned:
      en: '`WEB_SERVICE_HOST` and `WEB_SERVICE_PORT` hold the cluster IP and port. Variables work only if the Service comes first.'
      zh-CN: '`WEB_SERVICE_HOST` 和 `WEB_SERVICE_PORT` 就是集群 IP 和端口。只有先创建 Service，环境变量才管用。'

  - ask:
      en: DNS is asked at each request, so the order does not matter. From the pod `early`, call `web` by name.
      zh-CN: DNS 在每次请求时才查询，所以与先后顺序无关。请在 Pod `early` 里按名字访问 `web`。
    hints:
      - text:
          en: Run `wget` inside `early`.
          zh-CN: 在 `early` 里运行 `wget`。
      - text:
          en: Type `$ kubectl exec early -- wget -qO- -T 3 web`
          zh-CN: 输入 `$ kubectl exec early -- wget -qO- -T 3 web`
    wanted:
      en: A `wget` from `early` to `web` that gets an answer.
      zh-CN: 在 `early` 里用 `wget` 访问 `web` 并得到响应。
    goal:
      - ran: { command: exec.*early, output: { contains: Hello } }
      - ran: { command: 'wget.*\bweb\b', output: { contains: Hello } }
    solution:
      run: kubectl exec early -- wget -qO- -T 3 web
    nearMisses:
      - actions:
          - run: kubectl exec early -- wget -qO- -T 3 wbe
          - run: kubectl exec late -- sh -c 'wget -qO- $WEB_SERVICE_HOST'
    learned:
      en: For the short name `web`, the pod adds its first search domain, and asks CoreDNS for web.default.svc.cluster.local. The DNS card shows the lookup. Older texts describe kube-dns, which CoreDNS has replaced.
      zh-CN: 遇到短名字 `web`，Pod 会加上第一个搜索域，向 CoreDNS 查询 web.default.svc.cluster.local。查询过程见 DNS 卡片。旧教材里讲的 kube-dns 已被 CoreDNS 取代。

  - ask:
      en: The pod `guest` is in the namespace `team`, and `web` is in `default`. `$ kubectl exec guest -n team -- wget -qO- -T 3 web` fails. Find a name that works from there.
      zh-CN: Pod `guest` 在命名空间 `team` 里，而 `web` 在 `default` 里。`$ kubectl exec guest -n team -- wget -qO- -T 3 web` 会失败。请找一个跨命名空间也能用的名字。
    hints:
      - text:
          en: Hop 1, below the path, lists the names that were tried. Add the Service’s namespace after a dot.
          zh-CN: 路径下方的第 1 跳列出了尝试过的名字。在名字后面加一个点，再写上 Service 的命名空间。
      - text:
          en: Type `$ kubectl exec guest -n team -- wget -qO- -T 3 web.default`
          zh-CN: 输入 `$ kubectl exec guest -n team -- wget -qO- -T 3 web.default`
    wanted:
      en: A `wget` from `guest` that reaches `web` by a name, not by its address.
      zh-CN: 在 `guest` 里用 `wget` 按名字（不是地址）成功访问 `web`。
    goal:
      - ran: { command: exec.*guest, output: { contains: Hello } }
      - ran: { command: 'wget.*web\.default', output: { contains: Hello } }
    solution:
      run: kubectl exec guest -n team -- wget -qO- -T 3 web.default
    learned:
      en: A short name means a Service in the pod’s own namespace. `web.default` is found with the second search domain, svc.cluster.local.
      zh-CN: 短名字指的是 Pod 所在命名空间里的 Service。`web.default` 是加上第二个搜索域 svc.cluster.local 后找到的。

debrief:
  en: Environment variables name only the Services that existed when the container started, so prefer DNS. Use the Service’s name inside its namespace, and `NAME.NAMESPACE` from any other.
  zh-CN: 环境变量里只有容器启动时已存在的 Service，所以应优先使用 DNS。同一命名空间内直接写 Service 的名字，跨命名空间则写 `NAME.NAMESPACE`。
ability:
  en: Reach a Service by its name, from any namespace.
  zh-CN: 从任何命名空间按名字访问 Service。
docs: /docs/concepts/services-networking/dns-pod-service/
