question:
  en: Where do logs and metrics come from?
  zh-CN: 日志和监控指标从哪里来？
wordings:
  en: [How does centralised logging work?, What is the EFK stack?, Where are container logs stored?, How is a cluster monitored?, What does metrics-server do?, What is Heapster?, How do I see a pod’s CPU and memory use?]
  zh-CN: [如何收集集群的日志, EFK 日志方案的原理, 容器日志保存在哪里, 如何监控 Kubernetes 集群, metrics-server 的作用, Heapster 是什么, 如何查看 Pod 的资源用量]
answer:
  en: Each machine keeps what its programs print, and measures what they use. To keep a container’s log for longer, an agent on every node, such as Fluentd, ships it to a store such as Elasticsearch. Each kubelet also measures CPU and memory, and metrics-server collects the latest values for `kubectl top` and autoscalers.
  zh-CN: 每台机器都会保存程序的输出，并测量程序的资源用量。要长期保存容器日志，可以在每个节点上运行 Fluentd 等采集程序，把日志送到 Elasticsearch 等存储中。CPU 和内存用量由各节点的 kubelet 测量，metrics-server 汇总最新值，供 `kubectl top` 和自动扩缩使用。

cluster: { nodes: 2 }
files:
  - include: logging.yaml
  - include: dashboard.yaml
  - name: shop.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: shop
      spec:
        nodeName: node-1
        containers:
          - name: shop
            image: busybox:1.36
            command: [sh, -c, 'echo "order 17 placed"; sleep infinity']
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: pay
      spec:
        nodeName: node-2
        terminationGracePeriodSeconds: 1
        containers:
          - name: pay
            image: busybox:1.36
            command: [sh, -c, 'echo "card declined"; sleep infinity']
  - name: busy.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: busy
      spec:
        containers:
          - name: busy
            image: busybox:1.36
            command: [sh, -c, 'while true; do :; done']
            resources:
              requests: {cpu: 200m}
              limits: {cpu: 600m}

thumbnail: 2
stops:
  - name: { en: A log is a file on a node, zh-CN: 日志是节点上的文件 }
    text:
      en: A payment has failed, and you want to know what the program said. It only prints, to its **standard output**, and the container runtime writes each line into [a file on the node](#logs-file). Watch us ask for the log of [the pod](pods/default/pay) `pay`. The kubelet, the agent on [its node](#logs-node-node-2), reads that file and returns [the line](#chapter-output).
      zh-CN: 一笔付款失败了，你想知道程序当时的输出。程序只管往**标准输出**打印，容器运行时会把每一行写进[节点上的文件](#logs-file)。看，我们查看 [pay 这个 Pod](pods/default/pay) 的日志：[所在节点](#logs-node-node-2)的代理程序 kubelet 读取该文件，返回了[这一行](#chapter-output)。
    keywords: [stdout, kubectl logs]
    do:
      - apply: shop.yaml
      - &logs { run: kubectl logs pay }
    view: &pipeline { name: dashboard, section: logs }
    output: true
    subject: [logFile:pay]
    says:
      en: kubectl logs reads a file on the pod’s node. There is no other copy.
      zh-CN: kubectl logs 读的是 Pod 所在节点上的文件，别处没有保存。
    goal:
      ran: { command: logs, output: { contains: card declined } }

  - name: { en: Collect the logs, zh-CN: 集中收集日志 }
    text:
      en: Files on many nodes are hard to search, and Kubernetes does not collect them. So we install **Fluentd** as a DaemonSet, which runs [one copy on every node](#logs-collector). It follows the files, adds each pod’s name, and sends the lines to [one store](#logs-store), **Elasticsearch**. With Kibana for [searching](#logs-search), these are known as EFK.
      zh-CN: 文件散落在各个节点上，很难查找，而 Kubernetes 自己并不收集。于是我们用 DaemonSet 部署 **Fluentd**，[每个节点一份](#logs-collector)。它持续读取文件，附上 Pod 的名字，再发往[统一的存储](#logs-store) **Elasticsearch**。加上用来[查询](#logs-search)的 Kibana，就是常说的 EFK。
    keywords: [EFK, Kibana, 日志采集]
    do:
      - apply: logging.yaml
    play: [logsFlowing]
    view: *pipeline
    subject: [logCollector]
    says:
      en: A Fluentd on each node copies the lines to Elasticsearch, where one search finds them all.
      zh-CN: 各节点的 Fluentd 把日志复制到 Elasticsearch，在一处就能查到全部日志。
    goal: &stored
      output: { of: 'kubectl exec -n logging elasticsearch-0 -- curl -s localhost:9200/_search?q=declined', contains: card declined }

  - name: { en: The pod is gone, zh-CN: Pod 消失之后 }
    text:
      en: You often need a log most when its pod has gone. We delete `pay`, and its file on [node-2](#logs-node-node-2) goes with it. `kubectl logs` now gives [an error](#chapter-output), because it knows nothing of Elasticsearch. But [the copied line](#logs-hit:pod=pay) is still there for anyone who searches.
      zh-CN: 最需要日志的时候，Pod 往往已经不在了。我们删除 `pay`，它在 [node-2](#logs-node-node-2) 上的文件也随之消失。`kubectl logs` 只能[报错](#chapter-output)，因为它并不知道 Elasticsearch 的存在。但[复制过去的那行日志](#logs-hit:pod=pay)还在，照样查得到。
    poll:
      question: { en: We delete the pod pay. What does kubectl logs show then?, zh-CN: 删除 pay 这个 Pod 之后，kubectl logs 会显示什么？ }
      options:
        - { en: The copy in Elasticsearch, zh-CN: Elasticsearch 里的记录 }
        - { en: The file on its node, zh-CN: 节点上的文件 }
        - { en: An error, zh-CN: 错误信息 }
      right: 2
      whyNot:
        - en: The copy is still there, but kubectl logs reads only from the pod’s node, and never from Elasticsearch.
          zh-CN: 记录确实还在，但 kubectl logs 只从 Pod 所在的节点读取，不会去查 Elasticsearch。
        - en: The file on the node is deleted together with the pod.
          zh-CN: 节点上的文件会随 Pod 一起删除。
    do:
      - run: kubectl delete pod pay
      - *logs
    play: [gone]
    view: *pipeline
    output: true
    subject: [foundLog:pay]
    says:
      en: The file went with the pod, but Elasticsearch still has the line.
      zh-CN: 文件随 Pod 一起消失了，Elasticsearch 里的记录还在。
    goal: [{ ran: { command: logs, output: { contains: not found } } }, *stored]

  - name: { en: Where metrics come from, zh-CN: 指标从哪里来 }
    text:
      en: Logs say what happened, while **metrics** say how much is being used. [Each kubelet](#metrics-kubelet) measures its containers with cAdvisor, and [metrics-server](#metrics-server) collects the numbers every 15 seconds. Its predecessor, Heapster, was retired in Kubernetes 1.13. We have installed a dashboard, and start a busy pod. [Its CPU use](#usage-chart-cpu) reaches its limit of 600m, or 0.6 cores.
      zh-CN: 日志说明发生了什么，**指标**则反映用了多少资源。[每个 kubelet](#metrics-kubelet) 用 cAdvisor 测量容器，[metrics-server](#metrics-server) 每 15 秒汇总一次（其前身 Heapster 已在 Kubernetes 1.13 退役）。Dashboard 已经装好，我们启动一个繁忙的 Pod，[它的 CPU 用量](#usage-chart-cpu)达到了限制值 600m，即 0.6 核。
    keywords: [Heapster, cAdvisor, monitoring, 监控]
    do:
      - apply: dashboard.yaml
      - apply: busy.yaml
      - run: sleep 60
    since: 2
    view: &monitoring { name: dashboard, section: monitoring, select: pods/default/busy }
    subject: [kubeletMetrics, metricsServer]
    says:
      en: The kubelets measure, and metrics-server collects. The busy pod uses 600m of CPU.
      zh-CN: kubelet 负责测量，metrics-server 负责汇总。Pod busy 用了 600m 的 CPU。
    goal:
      output: { of: kubectl top pod busy, matches: &used '(59\d|60\d)m' }

  - name: { en: Who reads the metrics, zh-CN: 谁在使用指标 }
    text:
      en: '[Autoscalers](#metrics-autoscaler) and [kubectl top](#metrics-top) ask [the API server](#metrics-api), which passes the question to [metrics-server](#metrics-server). That is an add-on, and many clusters start without it. It keeps only the latest values, so for a long history and alerts you add a monitoring system such as **Prometheus**, which is not simulated here.'
      zh-CN: '[自动扩缩器](#metrics-autoscaler)和 [kubectl top](#metrics-top) 向 [API 服务器](#metrics-api)查询，后者再转给 [metrics-server](#metrics-server)。metrics-server 是插件，很多集群默认没有安装。它只保留最新的数值，要看长期历史、做告警，还得用 **Prometheus** 等监控系统，这里没有模拟。'
    keywords: [kubectl top, Metrics API not available]
    label: { en: With metrics-server, zh-CN: 有 metrics-server }
    do:
      - &top { run: kubectl top pod busy }
    view: *monitoring
    output: true
    subject: [kubectlTop]
    says:
      en: kubectl top prints the latest measurement, about 600m.
      zh-CN: kubectl top 显示最近一次的测量值，约 600m。
    goal:
      ran: { command: top, output: { matches: *used } }
    choices:
      - label: { en: Without metrics-server, zh-CN: 没有 metrics-server }
        do:
          - run: kubectl delete apiservice v1beta1.metrics.k8s.io
          - *top
        subject: [metricsServer]
        says:
          en: We disconnect metrics-server. The pods run on, but kubectl top gets no numbers.
          zh-CN: 断开 metrics-server 后，Pod 照常运行，kubectl top 却拿不到数据了。
        goal:
          ran: { command: top, output: { contains: Metrics API not available } }

table:
  - [{ en: Data, zh-CN: 数据 }, { en: Source, zh-CN: 来源 }, { en: Now, zh-CN: 看当前 }, { en: History, zh-CN: 查历史 }]
  - [{ en: Logs, zh-CN: 日志 }, { en: Files on nodes, zh-CN: 节点上的文件 }, kubectl logs, Elasticsearch]
  - [{ en: Metrics, zh-CN: 指标 }, kubelet, kubectl top, Prometheus]

quiz:
  stop: 2
  ask:
    en: An application prints nothing, and writes its log to `/app/app.log` inside its container. Where do its lines appear in our cluster?
    zh-CN: 某个应用什么也不打印，只把日志写到容器内的 `/app/app.log`。在这个集群里，哪里能看到这些日志？
  options:
    - text: { en: In that file and in Elasticsearch, zh-CN: 该文件和 Elasticsearch 里 }
      because: { en: Fluentd follows only the files that hold what containers print., zh-CN: Fluentd 只读取保存容器输出的那些文件。 }
    - text: { en: Only in that file, zh-CN: 只在该文件里 }
      right: true
      because: { en: 'To collect them, make it print, or add a sidecar container that prints the file.', zh-CN: 要收集这些日志，得让应用打印到标准输出，或者加一个边车容器代为输出。 }
    - text: { en: In that file and in kubectl logs, zh-CN: 该文件和 kubectl logs 里 }
      because: { en: It shows only standard output and standard error., zh-CN: 该命令只显示标准输出和标准错误。 }
lesson: cluster-logging
docs: /docs/concepts/cluster-administration/logging/
