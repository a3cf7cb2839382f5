id: a-lost-name
revision: 3
title:
  en: A name that does not resolve
  zh-CN: 解析不了的域名
about:
  en: DNS is broken. Follow a query from the pod that sends it to the server that should answer it.
  zh-CN: DNS 坏了。从发出查询的 Pod 开始，一路排查到本该响应的服务器。
cluster:
  nodes: 3
  addons: [metrics-server, cloud-controller-manager, kube-proxy]
view: {name: network, section: overview}

files:
  - name: shop.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: shop
      spec:
        clusterIP: 10.96.0.80
        selector:
          app: shop
        ports:
          - port: 80
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: customer
      spec:
        containers:
          - name: shell
            image: busybox:1.36
            command: ["sh", "-c", "while sleep 5; do wget -qO /dev/null http://shop && echo bought; done"]
  - name: coredns.yaml
    text: |
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: coredns
        namespace: kube-system
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata:
        name: system:coredns
      rules:
        - apiGroups: [""]
          resources: [endpoints, services, pods, namespaces]
          verbs: [list, watch]
        - apiGroups: [discovery.k8s.io]
          resources: [endpointslices]
          verbs: [list, watch]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata:
        name: system:coredns
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: ClusterRole
        name: system:coredns
      subjects:
        - kind: ServiceAccount
          name: coredns
          namespace: kube-system
      ---
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: coredns
        namespace: kube-system
      data:
        Corefile: |
          .:53 {
              errors
              health {
                 lameduck 5s
              }
              ready
              kubernetes cluster.local in-addr.arpa ip6.arpa {
                 pods insecure
                 fallthrough in-addr.arpa ip6.arpa
                 ttl 30
              }
              prometheus :9153
              foward . /etc/resolv.conf {
                 max_concurrent 1000
              }
              cache 30 {
                 disable success cluster.local
                 disable denial cluster.local
              }
              loop
              reload
              loadbalance
          }
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: kube-dns
        namespace: kube-system
        labels:
          k8s-app: kube-dns
          kubernetes.io/cluster-service: "true"
          kubernetes.io/name: CoreDNS
        annotations:
          prometheus.io/port: "9153"
          prometheus.io/scrape: "true"
      spec:
        clusterIP: 10.96.0.10
        selector:
          k8s-app: kube-dns
        ports:
          - name: dns
            port: 53
            protocol: UDP
          - name: dns-tcp
            port: 53
          - name: metrics
            port: 9153
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: coredns
        namespace: kube-system
        labels:
          k8s-app: kube-dns
      spec:
        replicas: 2
        strategy:
          type: RollingUpdate
          rollingUpdate:
            maxUnavailable: 1
        selector:
          matchLabels:
            k8s-app: kube-dns
        template:
          metadata:
            labels:
              k8s-app: kube-dns
          spec:
            priorityClassName: system-cluster-critical
            serviceAccountName: coredns
            dnsPolicy: Default
            nodeSelector:
              kubernetes.io/os: linux
            tolerations:
              - key: CriticalAddonsOnly
                operator: Exists
              - key: node-role.kubernetes.io/control-plane
                effect: NoSchedule
            affinity:
              podAntiAffinity:
                preferredDuringSchedulingIgnoredDuringExecution:
                  - weight: 100
                    podAffinityTerm:
                      topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchLabels:
                          k8s-app: kube-dns
            containers:
              - name: coredns
                image: registry.k8s.io/coredns/coredns:v1.14.2
                imagePullPolicy: IfNotPresent
                args: [-conf, /etc/coredns/Corefile]
                ports:
                  - name: dns
                    containerPort: 53
                    protocol: UDP
                  - name: dns-tcp
                    containerPort: 53
                  - name: metrics
                    containerPort: 9153
                  - name: liveness-probe
                    containerPort: 8080
                  - name: readiness-probe
                    containerPort: 8181
                livenessProbe:
                  httpGet:
                    path: /health
                    port: liveness-probe
                  initialDelaySeconds: 60
                  timeoutSeconds: 5
                  failureThreshold: 5
                readinessProbe:
                  httpGet:
                    path: /ready
                    port: readiness-probe
                resources:
                  limits:
                    memory: 170Mi
                  requests:
                    cpu: 100m
                    memory: 70Mi
                securityContext:
                  allowPrivilegeEscalation: false
                  capabilities:
                    add: [NET_BIND_SERVICE]
                    drop: [ALL]
                  readOnlyRootFilesystem: true
                volumeMounts:
                  - name: config-volume
                    mountPath: /etc/coredns
                    readOnly: true
            volumes:
              - name: config-volume
                configMap:
                  name: coredns
                  items:
                    - key: Corefile
                      path: Corefile

setup:
  - apply: coredns.yaml
  - apply: shop.yaml
  - run: kubectl wait pods -n kube-system -l k8s-app=kube-dns --for=jsonpath={.status.containerStatuses[0].restartCount}=3 --timeout=300s

tasks:
  - ask:
      en: The pod `customer` tries to buy something from `http://shop` every few seconds, and always fails. Read its log.
      zh-CN: Pod `customer` 每隔几秒就到 `http://shop` 买一次东西，却总是买不成。看看它的日志。
    hints:
      - text:
          en: Type `$ kubectl logs customer --tail=3`
          zh-CN: 输入 `$ kubectl logs customer --tail=3`
    wanted:
      en: The error in the log of `customer`, printed with `kubectl logs`.
      zh-CN: 用 `kubectl logs` 输出 `customer` 日志里的错误。
    goal:
      ran: { command: logs, output: { contains: bad address } }
    solution:
      run: kubectl logs customer --tail=3
    learned:
      en: '`bad address` means that wget could not resolve `shop` to an IP address. It never got as far as connecting.'
      zh-CN: '`bad address` 的意思是 wget 无法把 `shop` 解析成 IP 地址。请求还没走到建立连接那一步。'

  - ask:
      en: Look up the cluster IP of the Service `shop`, and request that address from the pod `customer`, with `wget -qO-`.
      zh-CN: 查出 Service `shop` 的集群 IP，在 Pod `customer` 里用 `wget -qO-` 直接请求这个地址。
    predict:
      - ask:
          en: The shop’s pod is ready, but no name in the cluster resolves. You are about to request the shop’s Service by its cluster IP. What will happen?
          zh-CN: 网店的 Pod 已经就绪，但集群里的域名全都解析不了。接下来你要直接用集群 IP 访问网店的 Service。结果会怎样？
        options:
          - text:
              en: It fails, as a Service finds its pods by DNS
              zh-CN: 失败，因为 Service 靠 DNS 找到 Pod
            because:
              en: kube-proxy gets the pods’ addresses from EndpointSlices. DNS only turns the name into the cluster IP.
              zh-CN: kube-proxy 是从 EndpointSlice 得到 Pod 地址的。DNS 只负责把名字变成集群 IP。
          - text:
              en: It fails, as no machine has that address
              zh-CN: 失败，因为没有机器使用这个地址
            because:
              en: None has it, but every node’s rules rewrite it to a pod’s address. A request by name goes the same way.
              zh-CN: 确实没有机器使用这个地址，但每个节点上的规则都会把它改写成 Pod 的地址。用名字访问，走的也是这条路。
          - text:
              en: The shop answers
              zh-CN: 网店正常响应
            right: true
            because:
              en: The request skips one step only, the look-up of the name. That makes it a good test.
              zh-CN: 这次请求只跳过了域名解析这一步，所以很适合用来排查。
        experiment:
          actions: &direct
            run: kubectl exec customer -- wget -qO- http://10.96.0.80
          goal:
            ran: { command: wget, output: { contains: Welcome to nginx } }
    hints:
      - when: { ran: { command: 'wget.*10\.244\.' } }
        text:
          en: An address in `10.244.` belongs to a pod, so a request to it bypasses the Service. Use the Service’s cluster IP.
          zh-CN: '`10.244.` 开头的是 Pod 的地址，访问它就绕过了 Service。请改用 Service 的集群 IP。'
      - text:
          en: '`$ kubectl get service shop` shows the address.'
          zh-CN: '`$ kubectl get service shop` 会显示这个地址。'
      - text:
          en: Type `$ kubectl exec customer -- wget -qO- http://10.96.0.80`
          zh-CN: 输入 `$ kubectl exec customer -- wget -qO- http://10.96.0.80`
    wanted:
      en: A request to the cluster IP that arrives at a shop pod.
      zh-CN: 发往集群 IP 的请求到达网店的某个 Pod。
    goal:
      - output: { of: kubectl logs -l app=shop --tail=-1, contains: 'GET / ' }
      - ran: { command: 'wget.*10\.96\.0\.80' }
    solution: *direct
    nearMisses:
      - actions:
          - run: kubectl exec deploy/shop -- sh -c 'curl -s $(hostname -i)'
    learned:
      en: 'The shop answers. A request to a cluster IP needs no DNS: if it gets through while the name fails, then the pods, the Service and the network work, and only name resolution is broken.'
      zh-CN: 网店有响应。访问集群 IP 不需要 DNS：如果用地址能通、用名字不通，就说明 Pod、Service 和网络都正常，坏的只是域名解析。

  - ask:
      en: The customer’s `/etc/resolv.conf` has the address of its DNS server. Which Service, in any namespace, has that address? Enter its name.
      zh-CN: '`customer` 的 `/etc/resolv.conf` 里写着 DNS 服务器的地址。在所有命名空间里，哪个 Service 用的是这个地址？填入它的名字。'
    view: { name: network, section: overview, system: true }
    hints:
      - text:
          en: 'Read the `nameserver` line: `$ kubectl exec customer -- cat /etc/resolv.conf`'
          zh-CN: 查看 `nameserver` 那一行：`$ kubectl exec customer -- cat /etc/resolv.conf`
      - text:
          en: Find that address in `$ kubectl get services -A`
          zh-CN: 在 `$ kubectl get services -A` 的输出里找这个地址。
    wanted:
      en: In the answer box, the name of the Service with the DNS server’s address.
      zh-CN: 在答案框里填入 DNS 服务器地址对应的 Service 的名字。
    goal:
      answer: { is: [kube-dns, kube-system/kube-dns, kube-dns.kube-system] }
    learned:
      en: Every kubelet gives its pods this address. Older books describe a DNS server called kube-dns. CoreDNS has replaced it, and the Service has kept the old name.
      zh-CN: 每个 kubelet 都把这个地址写进 Pod。旧教材里的 DNS 服务器叫 kube-dns，如今已被 CoreDNS 取代，只有 Service 还沿用旧名。

  - ask:
      en: Follow this Service to its pods, in `kube-system`, and find out what is wrong with them. Correct `coredns.yaml` and apply it.
      zh-CN: 顺着这个 Service 找到 `kube-system` 里的后端 Pod，查明出了什么问题。改好 `coredns.yaml` 并应用。
    view: { name: network, section: overview, system: true }
    hints:
      - text:
          en: '`$ kubectl get pods -n kube-system` shows them. A program that crashes usually says why in its log.'
          zh-CN: '`$ kubectl get pods -n kube-system` 会列出这些 Pod。程序崩溃之前，通常会在日志里说明原因。'
      - text:
          en: '`$ kubectl logs -n kube-system -l k8s-app=kube-dns` names a word in the Corefile. It should be `forward`.'
          zh-CN: '`$ kubectl logs -n kube-system -l k8s-app=kube-dns` 会指出 Corefile 里写错的词，应改为 `forward`。'
    wanted:
      en: A corrected `coredns.yaml`, applied to the cluster.
      zh-CN: 改正后的 `coredns.yaml` 已应用到集群。
    goal:
      objects: { kind: configmap, name: coredns, namespace: kube-system, where: { data.Corefile: { matches: '(?m)^\s+forward \. ' } } }
    solution:
      apply: coredns.yaml
      replace: [{ from: foward ., to: forward . }]
    learned:
      en: 'To the API server, a ConfigMap is just text. Only CoreDNS parses the Corefile, when it starts, and it exits at the first unknown directive: `foward`.'
      zh-CN: 对 API 服务器来说，ConfigMap 只是一段文字。只有 CoreDNS 会在启动时解析 Corefile，遇到不认识的指令 `foward` 就退出了。

  - ask:
      en: A pod that has crashed often may restart soon, or only after minutes. Get CoreDNS running, most quickly by giving the Deployment `coredns` new pods, and watch the customer.
      zh-CN: 多次崩溃的 Pod 也许很快重启，也许要等几分钟。让 CoreDNS 重新运行起来，最快的办法是给 Deployment `coredns` 换一批新 Pod。然后看看顾客能否买到东西。
    view: { name: network, section: overview, system: true }
    hints:
      - text:
          en: A new pod has no back-off. Delete the old ones, or restart the rollout.
          zh-CN: 新 Pod 不用等退避结束。可以删掉旧 Pod，也可以触发一次滚动更新。
      - text:
          en: Type `$ kubectl rollout restart deployment coredns -n kube-system`
          zh-CN: 输入 `$ kubectl rollout restart deployment coredns -n kube-system`
    wanted:
      en: The line `bought` in the log of `customer`.
      zh-CN: '`customer` 的日志里出现 `bought`。'
    goal:
      output:
        of: kubectl logs customer --tail=2
        matches: (?m)^bought$
    solution:
      run: kubectl rollout restart deployment coredns -n kube-system
    learned:
      en: 'The customer is buying again, and needed no change. See the look-up work: `kubectl exec customer -- wget -qO- http://shop`'
      zh-CN: 顾客这边没做任何改动，就又能买到东西了。看看域名解析的过程：`kubectl exec customer -- wget -qO- http://shop`

debrief:
  en: If the address works and the name does not, the fault is in DNS. Follow the query from `resolv.conf` to the Service, its pods and their logs.
  zh-CN: 用地址能访问，用名字却不行，问题就在 DNS。从 `resolv.conf` 开始，依次排查 Service、后端 Pod 及其日志。
ability:
  en: Follow a failing DNS query to its cause.
  zh-CN: 顺着一次失败的 DNS 查询找到原因。
docs: /docs/tasks/administer-cluster/dns-debugging-resolution/
