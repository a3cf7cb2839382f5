id: a-reason-per-node
revision: 2
title:
  en: A telescope without a roof
  zh-CN: 望远镜无处安放
about:
  en: A pod is Pending, and each node is ruled out for a different reason. Learn to read the scheduler’s message.
  zh-CN: 一个 Pod 停在 Pending，每个节点被排除的理由各不相同。学会读懂调度器的消息。
cluster:
  nodes: 3
view: scheduling

files:
  - name: telescope.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: telescope
      spec:
        selector:
          matchLabels:
            app: telescope
        template:
          metadata:
            labels:
              app: telescope
          spec:
            nodeSelector:
              roof: open
            containers:
              - name: telescope
                image: redis:7
                resources:
                  requests:
                    cpu: "2"
  - name: archive.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: archive
      spec:
        nodeSelector:
          kubernetes.io/hostname: node-1
        containers:
          - name: archive
            image: redis:7
            resources:
              requests:
                cpu: "3"

setup:
  - run: kubectl label nodes node-1 node-2 roof=open
  - apply: archive.yaml
  - run: kubectl taint nodes node-2 cleaning=today:NoSchedule

tasks:
  - ask:
      en: Apply `telescope.yaml`. Its pod stays Pending. Have kubectl print the scheduler’s message about it.
      zh-CN: 应用 `telescope.yaml`，其中的 Pod 会停在 Pending。用 kubectl 打印出调度器对此给出的消息。
    hints:
      - when: { ran: { command: kubectl logs } }
        text:
          en: A Pending pod has no log, because no container has started. The scheduler’s message is among the pod’s events.
          zh-CN: Pending 的 Pod 还没有启动容器，所以没有日志。调度器的消息在 Pod 的事件里。
      - text:
          en: The scheduler records its reasons as an event of the pod.
          zh-CN: 调度器把理由记在 Pod 的事件里。
      - text:
          en: Type `$ kubectl describe pods -l app=telescope`, and read the last line.
          zh-CN: 输入 `$ kubectl describe pods -l app=telescope`，查看最后一行。
    wanted:
      en: The scheduler’s message about the Pending pod, printed in the terminal.
      zh-CN: 在终端里输出调度器对这个 Pending Pod 的说明。
    steps:
      - text:
          en: Apply `telescope.yaml`
          zh-CN: 应用 `telescope.yaml`
        goal:
          objects: { kind: deployment, name: telescope }
      - text:
          en: Print the scheduler’s message
          zh-CN: 输出调度器的说明
        entries: [1]
    goal:
      ran: { command: kubectl, output: { contains: 0/3 nodes are available } }
    solution:
      - apply: telescope.yaml
      - run: kubectl describe pods -l app=telescope
    learned:
      en: 'The message, which begins with “0/3 nodes”, is a tally: each node is counted under the first reason that rules it out. It does not say which node has which.'
      zh-CN: 这条以“0/3 nodes”开头的消息是一份统计：每个节点只按第一条排除理由计数。至于哪个节点对应哪条，消息里没有说。

  - ask:
      en: One of the three obstacles was left behind by a cleaning that finished long ago. Find the node that has it, and remove it.
      zh-CN: 三个障碍里，有一个是很久以前打扫时留下、忘了去掉的。找出它在哪个节点上，然后去掉。
    predict:
      - ask:
          en: Three nodes are ruled out, for three different reasons. You are about to remove one reason, and leave the pod alone. What will the pod do?
          zh-CN: 三个节点因为三条不同的理由被排除。接下来你只消除其中一条，不去动 Pod。Pod 会怎样？
        options:
          - text:
              en: Start on that node
              zh-CN: 在那个节点上启动
            right: true
            because:
              en: One feasible node is enough, so look for the reason that is easiest to remove.
              zh-CN: 有一个可行节点就够了，所以挑最容易消除的那条理由就行。
          - text:
              en: Wait until all three are removed
              zh-CN: 继续等，直到三条都消除
            because:
              en: The message looks like a list of the pod’s faults, but each entry is about other nodes. The pod needs only one node.
              zh-CN: 这条消息看着像 Pod 的问题清单，其实每一条说的是不同的节点，而 Pod 只需要一个节点。
          - text:
              en: Wait until it is created anew
              zh-CN: 继续等，直到被删除重建
            because:
              en: FailedScheduling is not final. The pod stays in the scheduler’s queue.
              zh-CN: FailedScheduling 不是最终结论，Pod 仍然留在调度器的队列里。
        experiment:
          actions: &untaint
            run: kubectl taint nodes node-2 cleaning-
          goal:
            objects: { kind: pods, selector: app=telescope, where: { spec.nodeName: node-2, status.phase: Running } }
    hints:
      - text:
          en: The view gives each node’s reason, and `$ kubectl describe node node-2` shows the details of one.
          zh-CN: 视图中标出了每个节点的理由，`$ kubectl describe node node-2` 可以查看某个节点的详情。
      - text:
          en: 'A trailing minus removes a taint: `$ kubectl taint nodes node-2 cleaning-`'
          zh-CN: 末尾加减号表示删除污点：`$ kubectl taint nodes node-2 cleaning-`
    wanted:
      en: The obstacle from the cleaning removed, and `telescope` ready.
      zh-CN: 打扫时留下的障碍已去掉，`telescope` 已就绪。
    goal:
      - objects: { kind: node, name: node-2, where: { 'spec.taints[*].key': { not: cleaning } } }
      - objects: { kind: deployment, name: telescope, where: { status.readyReplicas: 1 } }
    solution: *untaint
    learned:
      en: The scheduler watches the nodes, and retries a pending pod as soon as a change could help it. The other two obstacles were too little CPU on node-1, and no label `roof=open` on node-3.
      zh-CN: 调度器监视着节点，一旦节点有了变化，可能放得下这个 Pod，就重新尝试调度。另外两个障碍分别是 node-1 的 CPU 不够，以及 node-3 没有 `roof=open` 标签。

debrief:
  en: For a pod without a node, the scheduler’s event counts the nodes by the reason that ruled them out. Make one node fit, and the pod is scheduled by itself.
  zh-CN: Pod 分不到节点时，调度器的事件会按排除理由统计节点。只要让一个节点满足条件，Pod 就会自动得到调度。
ability:
  en: Read the scheduler’s message, and get a pending pod a node.
  zh-CN: 读懂调度器的消息，帮等待中的 Pod 找到节点。
docs: /docs/tasks/debug/debug-application/debug-running-pod/
