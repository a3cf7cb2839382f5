id: cluster-logging
revision: 3
title:
  en: Logs that outlive their pod
  zh-CN: Pod 没了，日志还在
about:
  en: Fluentd copies every container's output to Elasticsearch, where you can search it.
  zh-CN: Fluentd 把每个容器的输出送到 Elasticsearch，供你随时搜索。
cluster:
  nodes: 2
view: { name: dashboard, section: logs }

files:
  - include: logging.yaml

setup:
  - run: kubectl create deployment shop --image=busybox:1.36 --replicas=2 -- sh -c 'i=0; while true; do i=$((i+1)); echo "order $i paid"; sleep 2; done'
  - run: kubectl run payment --image=busybox:1.36 --labels=app=payment -- sh -c 'trap exit TERM; echo "card declined, ticket 4711"; while true; do echo "waiting"; sleep 5; done'

tasks:
  - ask:
      en: Whatever a container prints goes into a file on its node. List the folder `/var/log/containers` on a node, such as `node-1`.
      zh-CN: 容器打印的所有内容都会写进所在节点上的文件。列出某个节点（比如 `node-1`）上的 `/var/log/containers` 目录。
    hints:
      - text:
          en: The folder is on the machine, not in a pod, so you need `ssh`.
          zh-CN: 这个目录在机器上，不在 Pod 里，所以要用 `ssh`。
      - text:
          en: Type `$ ssh node-1 ls /var/log/containers`
          zh-CN: 输入 `$ ssh node-1 ls /var/log/containers`
    wanted:
      en: The files in `/var/log/containers` of node-1, listed with `ls`.
      zh-CN: 用 `ls` 列出 node-1 上 `/var/log/containers` 里的文件。
    goal:
      ran: { command: '\bls\b', output: { contains: _default_ } }
    solution:
      run: ssh node-1 ls /var/log/containers
    nearMisses:
      - actions: { run: ssh node-1 ls /var/log/pods }
    learned:
      en: Each file is named after a pod, its namespace and a container. A node has only the files of its own pods.
      zh-CN: 文件名由 Pod、命名空间和容器的名字组成。每个节点只保存本机 Pod 的文件。

  - ask:
      en: Apply `logging.yaml`. It runs Fluentd on every node, and one Elasticsearch. Wait until lines appear in the search.
      zh-CN: 应用 `logging.yaml`：它会在每个节点上运行一个 Fluentd，另外运行一个 Elasticsearch。等到搜索结果里出现日志。
    wanted:
      en: The lines of the pod `payment` in Elasticsearch.
      zh-CN: Pod `payment` 的日志进入 Elasticsearch。
    goal:
      output:
        of: kubectl exec -n logging elasticsearch-0 -- curl -s localhost:9200/_search?q=declined
        contains: payment
    solution:
      apply: logging.yaml
    learned:
      en: Fluentd is a DaemonSet because the files are on every node. It adds each pod's name, namespace and labels to the lines.
      zh-CN: 每个节点上都有日志文件，所以 Fluentd 用 DaemonSet 部署。它还会给每行日志加上 Pod 的名字、命名空间和标签。

  - ask:
      en: Delete the pod `payment`, and watch its file. When the pod is gone, ask kubectl for its log.
      zh-CN: 删除 Pod `payment`，留意它的日志文件。等 Pod 消失后，再用 kubectl 查看它的日志。
    predict:
      - ask:
          en: Elasticsearch now has every line. You are about to delete the pod `payment`, and then ask kubectl for its log. What will you get?
          zh-CN: 现在每行日志都进了 Elasticsearch。接下来你要删除 Pod `payment`，再用 kubectl 查看它的日志。会得到什么？
        options:
          - text:
              en: Its lines, from Elasticsearch
              zh-CN: 它的日志，来自 Elasticsearch
            because:
              en: kubectl knows nothing about Elasticsearch. The API server asks the pod’s kubelet, with or without a logging add-on.
              zh-CN: kubectl 并不知道有 Elasticsearch。不管装没装日志组件，API 服务器都是从 Pod 所在节点的 kubelet 获取日志。
          - text:
              en: Its lines, but only with `--previous`
              zh-CN: 它的日志，但要加 `--previous`
            because:
              en: '`--previous` shows the container before the last restart, in a pod that still exists.'
              zh-CN: '`--previous` 显示的是上次重启之前的日志，前提是 Pod 还在。'
          - text:
              en: An error, whatever the flags
              zh-CN: 报错，加什么参数都一样
            right: true
            because:
              en: The API server needs the pod to know which kubelet to ask.
              zh-CN: API 服务器要先找到 Pod，才知道该问哪个 kubelet。
        experiment:
          actions:
            - run: kubectl delete pod payment
            - run: kubectl logs payment
            - run: kubectl logs payment --previous
          goal:
            - ran: { command: 'logs payment$', output: { contains: not found } }
            - ran: { command: previous, output: { contains: not found } }
    hints:
      - when: { objects: { kind: pod, name: payment } }
        text:
          en: Type `$ kubectl delete pod payment`
          zh-CN: 输入 `$ kubectl delete pod payment`
      - text:
          en: Once the pod is gone, type `$ kubectl logs payment`
          zh-CN: 等 Pod 消失后，输入 `$ kubectl logs payment`
    wanted:
      en: The pod `payment` gone, and after that `kubectl logs` for it.
      zh-CN: Pod `payment` 已消失，之后再对它运行 `kubectl logs`。
    steps:
      - text:
          en: Delete the pod `payment`
          zh-CN: 删除 Pod `payment`
        entries: [1]
      - text:
          en: Once it is gone, ask for its log
          zh-CN: 等它消失后，查看它的日志
        entries: [2]
    goal:
      - objects: { kind: pods, name: payment, count: 0 }
      - ran: { command: 'logs.*payment', output: { matches: 'not found|No resources' } }
    solution:
      - run: kubectl delete pod payment
      - run: kubectl logs payment
    learned:
      en: kubectl reads the file on the node. That file is deleted with the pod, and lost with the node.
      zh-CN: kubectl 读的就是节点上的那个文件。一旦 Pod 被删除或节点损坏，文件也就没了。

  - ask:
      en: Before it was deleted, `payment` logged that a card was **declined**. Search for that line. What is its ticket number?
      zh-CN: '`payment` 被删除之前记录过一次刷卡被拒（**declined**）。搜索这行日志，其中的单号（ticket）是多少？'
    wanted:
      en: In the answer box, the ticket number in the line with `declined`.
      zh-CN: 在答案框里填入含有 `declined` 的那一行里的单号。
    goal:
      answer: { is: '4711' }
    hints:
      - text:
          en: Type `declined` into the first field under **Search all logs**.
          zh-CN: 在**搜索全部日志**下面的第一个输入框里输入 `declined`。
    learned:
      en: Elasticsearch has its own copy. **Run with curl** sends the same query to its HTTP API.
      zh-CN: Elasticsearch 自己存了一份日志。**用 curl 查询**会把同一个查询发给它的 HTTP API。

  - ask:
      en: Scale the StatefulSet `elasticsearch` in the namespace `logging` to zero. Then click **Let 30 s pass**, and watch Fluentd's buffers.
      zh-CN: 把 `logging` 命名空间里的 StatefulSet `elasticsearch` 缩容到零。然后点击**快进 30 秒**，观察 Fluentd 的缓冲区。
    hints:
      - when: { objects: { kind: statefulset, name: elasticsearch, namespace: logging, count: 0 } }
        text:
          en: The StatefulSet has been deleted, and you will need it again. Apply `logging.yaml`, and then scale it to zero.
          zh-CN: StatefulSet 被删除了，可后面还要用到它。重新应用 `logging.yaml`，再把它缩容到零。
      - text:
          en: A StatefulSet is scaled like a Deployment. Name the namespace with `-n`.
          zh-CN: StatefulSet 的扩缩方法和 Deployment 一样。用 `-n` 指定命名空间。
      - text:
          en: Type `$ kubectl scale statefulset elasticsearch -n logging --replicas=0`, and then `$ sleep 30`
          zh-CN: 输入 `$ kubectl scale statefulset elasticsearch -n logging --replicas=0`，再输入 `$ sleep 30`
    wanted:
      en: The pod `elasticsearch-0` gone, and 30 s passed with the button.
      zh-CN: Pod `elasticsearch-0` 已消失，再用按钮让时间过去 30 秒。
    steps:
      - text:
          en: Scale `elasticsearch` to zero
          zh-CN: 把 `elasticsearch` 缩到零个副本
        entries: [1, 3]
      - text:
          en: Let 30 seconds pass
          zh-CN: 让时间过去 30 秒
        entries: [2]
    goal:
      - objects: { kind: pods, name: elasticsearch-0, namespace: logging, count: 0 }
      - ran: { command: sleep }
      - objects: { kind: statefulset, name: elasticsearch, namespace: logging, where: { spec.replicas: 0 } }
    solution:
      - run: kubectl scale statefulset elasticsearch -n logging --replicas=0
      - run: sleep 30
    nearMisses:
      - actions: [{ run: kubectl delete statefulset elasticsearch -n logging }, { run: sleep 30 }]
    learned:
      en: The pods of `shop` do not notice, because they only print to stdout. Their lines wait in Fluentd’s buffers.
      zh-CN: '`shop` 的 Pod 毫无察觉，因为它们只管往 stdout 打印。这些日志都积压在 Fluentd 的缓冲区里。'

  - ask:
      en: Elasticsearch might stay down for hours. How many lines can wait in each Fluentd? Find the setting in `logging.yaml`.
      zh-CN: Elasticsearch 也许要停几个小时。每个 Fluentd 最多能积压多少行？在 `logging.yaml` 里找到这项配置。
    wanted:
      en: In the answer box, the number of lines that a buffer holds.
      zh-CN: 在答案框里填入一个缓冲区能存的行数。
    goal:
      answer: { is: '500' }
    hints:
      - text:
          en: Look at the `env` of the DaemonSet, near the end of the file.
          zh-CN: 看看文件末尾 DaemonSet 的 `env`。
      - text:
          en: It is the value of `BUFFER_LINES`.
          zh-CN: 就是 `BUFFER_LINES` 的值。
    learned:
      en: Beyond that, the oldest lines are dropped. A real Fluentd does so only with `overflow_action drop_oldest_chunk`. By default, a full buffer refuses new lines.
      zh-CN: 超过这个数，最旧的日志就被丢弃。真实的 Fluentd 只有配置了 `overflow_action drop_oldest_chunk` 才会这样；默认情况下，缓冲区满了会拒收新日志。

  - ask:
      en: Bring Elasticsearch back, and watch the buffers drain.
      zh-CN: 让 Elasticsearch 恢复运行，看缓冲区如何清空。
    hints:
      - text:
          en: 'Scale it to one again: `$ kubectl scale statefulset elasticsearch -n logging --replicas=1`'
          zh-CN: 把它扩容回一个副本：`$ kubectl scale statefulset elasticsearch -n logging --replicas=1`
    wanted:
      en: One ready pod of `elasticsearch`, and a successful retry by Fluentd.
      zh-CN: '`elasticsearch` 有一个就绪的 Pod，且 Fluentd 重试成功。'
    goal:
      - objects: { kind: statefulset, name: elasticsearch, namespace: logging, where: { status.readyReplicas: 1 } }
      - output: { of: kubectl logs -n logging -l app=fluentd, contains: retry succeeded }
    solution:
      run: kubectl scale statefulset elasticsearch -n logging --replicas=1
    learned:
      en: The old lines were on the StatefulSet's volume, and the new ones in the buffers.
      zh-CN: 旧日志保存在 StatefulSet 的卷上，新日志则暂存在缓冲区里。

debrief:
  en: Kubernetes keeps logs only as files on nodes. An agent on each node ships them to a store, so applications just print to stdout.
  zh-CN: Kubernetes 自己只把日志存成节点上的文件。每个节点上的采集程序负责把日志送到存储系统，应用程序只需往 stdout 打印。
ability:
  en: Collect the logs of all pods in one place, and search them.
  zh-CN: 把所有 Pod 的日志收集到一处，并在其中搜索。
docs: /docs/concepts/cluster-administration/logging/
