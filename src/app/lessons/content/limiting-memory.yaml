id: limiting-memory
revision: 3
title:
  en: Limiting memory
  zh-CN: 限制内存
about:
  en: Let a process grow into its cgroup’s limit, and see who steps in.
  zh-CN: 让进程的内存涨到 cgroup 的限制值，看看由谁来处理。
cluster:
  nodes: 1
view: node
nodeDetails: [cgroups]

files:
  - name: leak.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: leak
        annotations:
          wheelhouse.dev/behavior: memory=+10Mi/s
      spec:
        restartPolicy: Never
        containers:
          - name: app
            image: nginx:1.27
            resources:
              limits:
                memory: 100Mi

tasks:
  - ask:
      en: Log in with `ssh node-1`. Make a cgroup named `memorydemo`, as you did for the CPU, and write `100M` to its file `memory.max`.
      zh-CN: 用 `ssh node-1` 登录。像限制 CPU 时那样，创建一个名为 `memorydemo` 的 cgroup，再把 `100M` 写入它的 `memory.max` 文件。
    wanted:
      en: '`100M` written to `/sys/fs/cgroup/memorydemo/memory.max` on node-1.'
      zh-CN: 把 `100M` 写入 node-1 的 `/sys/fs/cgroup/memorydemo/memory.max`。
    steps:
      - text:
          en: Make the cgroup `memorydemo` on node-1
          zh-CN: 在 node-1 上创建 cgroup `memorydemo`
        goal:
          output: { of: 'ssh node-1 test -d /sys/fs/cgroup/memorydemo', exitCode: 0 }
      - text:
          en: Write `100M` to its `memory.max`
          zh-CN: 把 `100M` 写入它的 `memory.max`
        entries: [1]
    goal:
      - output: { of: ssh node-1 cat /sys/fs/cgroup/memorydemo/memory.max, equals: '104857600' }
    hints:
      - text:
          en: 'A cgroup is a directory: `$ mkdir /sys/fs/cgroup/memorydemo`'
          zh-CN: cgroup 就是一个目录：`$ mkdir /sys/fs/cgroup/memorydemo`
      - when:
          - output: { of: ssh node-1 cat /sys/fs/cgroup/memorydemo/memory.max, matches: '^\d' }
          - not: { output: { of: ssh node-1 cat /sys/fs/cgroup/memorydemo/memory.max, equals: '104857600' } }
        text:
          en: '`memory.max` holds another limit than 100 MiB. Write `100M` to it, with the `M`.'
          zh-CN: '`memory.max` 里的限制值不是 100 MiB。请写入 `100M`，别漏了 `M`。'
      - text:
          en: '`$ echo 100M > /sys/fs/cgroup/memorydemo/memory.max`'
          zh-CN: '`$ echo 100M > /sys/fs/cgroup/memorydemo/memory.max`'
    solution:
      run: ssh node-1 'mkdir -p /sys/fs/cgroup/memorydemo; echo 100M > /sys/fs/cgroup/memorydemo/memory.max'
    nearMisses:
      - actions:
          - run: ssh node-1 'mkdir /sys/fs/cgroup/memorydemo; echo 10M > /sys/fs/cgroup/memorydemo/memory.max'
    learned:
      en: The processes in this cgroup may use 100 MiB together. In cgroup version 1, this file was memory.limit_in_bytes.
      zh-CN: 这个 cgroup 里的进程合计最多使用 100 MiB。在 cgroup v1 中，这个文件叫 memory.limit_in_bytes。

  - ask:
      en: Start a program that keeps allocating, `$ malloc &`, and move it into `memorydemo`. Watch it until it reaches the limit.
      zh-CN: 启动一个不断申请内存的程序：`$ malloc &`，把它移进 `memorydemo`。持续观察，直到内存用量达到限制值。
    wanted:
      en: '`malloc` in the cgroup `memorydemo`, until it reaches the limit.'
      zh-CN: '`malloc` 在 cgroup `memorydemo` 里运行，直到内存达到限制值。'
    steps:
      - text:
          en: Start `malloc`
          zh-CN: 启动 `malloc`
        goal:
          ran: { command: 'malloc *&' }
      - text:
          en: Move it into `memorydemo`, until it reaches the limit
          zh-CN: 把它移进 `memorydemo`，等它达到限制值
        entries: [1]
    goal: &killed
      output:
        of: ssh node-1 cat /sys/fs/cgroup/memorydemo/memory.events
        matches: oom_kill [1-9]
    hints:
      - text:
          en: Write its PID to the cgroup’s file `cgroup.procs`.
          zh-CN: 把该进程的 PID 写入这个 cgroup 的 `cgroup.procs` 文件。
      - text:
          en: '`$ pidof malloc > /sys/fs/cgroup/memorydemo/cgroup.procs`'
          zh-CN: '`$ pidof malloc > /sys/fs/cgroup/memorydemo/cgroup.procs`'
    solution: &grow
      run: ssh node-1 'malloc & echo $! > /sys/fs/cgroup/memorydemo/cgroup.procs'
    predict:
      - ask:
          en: You will put a program that keeps allocating memory into this cgroup. The node has gigabytes free. What happens when the program reaches 100 MiB?
          zh-CN: 接下来你要把一个不断申请内存的程序放进这个 cgroup。节点还有好几 GB 空闲内存。程序用到 100 MiB 时会怎样？
        options:
          - text:
              en: The kernel kills it
              zh-CN: 内核杀死它
            right: true
            because:
              en: Free memory elsewhere on the node does not help, and Kubernetes takes no part.
              zh-CN: 节点的空闲内存再多也没用，这个过程也与 Kubernetes 无关。
          - text:
              en: The kubelet evicts it
              zh-CN: kubelet 驱逐它
            because:
              en: The kubelet evicts pods when the whole node runs low. It does not enforce memory limits, and this is no pod.
              zh-CN: 整个节点内存不足时，kubelet 才会驱逐 Pod。内存限制不由它执行，何况这也不是 Pod。
          - text:
              en: It is slowed down, as with CPU
              zh-CN: 像 CPU 那样被限流
            because:
              en: CPU time returns with every period, but memory in use does not. Only the softer limit memory.high throttles.
              zh-CN: CPU 时间每个周期都会恢复，已占用的内存却不会。只有较宽松的 memory.high 才会让进程慢下来。
        experiment:
          actions: [{ fault: { type: kubeletStop, node: node-1 } }, *grow, { run: sleep 60 }]
          goal: *killed
    learned:
      en: At memory.max the kernel could not free enough, so its OOM killer sent SIGKILL. `dmesg` has the report.
      zh-CN: 达到 memory.max 后，内核无法回收足够的内存，于是 OOM killer 发出了 SIGKILL。`dmesg` 里有记录。

  - ask:
      en: A pod’s memory limit is the same file. Leave the node with `$ exit`, and apply `leak.yaml`, a pod that leaks memory.
      zh-CN: Pod 的内存限制用的也是这个文件。用 `$ exit` 离开节点，然后应用 `leak.yaml`，这是一个内存泄漏的 Pod。
    wanted:
      en: The pod `leak` applied, until it reaches its memory limit.
      zh-CN: 应用 Pod `leak`，等它达到内存限制值。
    goal:
      objects: { kind: pods, name: leak, where: { 'status.containerStatuses[*].state.terminated.reason': OOMKilled } }
    solution:
      apply: leak.yaml
    learned:
      en: The pod shows OOMKilled. With a leak, a higher limit would only delay the kill.
      zh-CN: Pod 显示 OOMKilled。内存泄漏时，提高限制值只能让容器晚一点被杀死。

  - ask:
      en: Find the exit code of the container in `leak`, and enter it.
      zh-CN: 查出 `leak` 里容器的退出码，填入答案框。
    wanted:
      en: In the answer box, the exit code of the container in `leak`.
      zh-CN: 在答案框里填入 `leak` 中容器的退出码。
    goal:
      answer: { from: "kubectl get pod leak -o 'jsonpath={.status.containerStatuses[0].state.terminated.exitCode}'" }
    hints:
      - when: { answer: { is: OOMKilled } }
        text:
          en: OOMKilled is the reason. The exit code is the number beside it.
          zh-CN: OOMKilled 是原因，退出码是它旁边的数字。
      - text:
          en: The kubelet reports it in the pod’s status.
          zh-CN: kubelet 把它记录在 Pod 的状态里。
      - text:
          en: Look for Exit Code in `$ kubectl describe pod leak`.
          zh-CN: 在 `$ kubectl describe pod leak` 的输出里找 Exit Code。
    learned:
      en: '137 is 128 plus signal 9, SIGKILL. The kubelet only reported it: `ssh node-1 dmesg` has the same report from the kernel as for malloc.'
      zh-CN: 137 就是 128 加上信号 9，即 SIGKILL。kubelet 只是报告了这件事：`ssh node-1 dmesg` 里有内核的记录，和 malloc 的那条记录一样。

debrief:
  en: 'A memory limit is the cgroup’s `memory.max`: Kubernetes sets it, and Linux enforces it. A container that needs more is killed, and shows OOMKilled with exit code 137.'
  zh-CN: 内存限制就是 cgroup 的 `memory.max`：Kubernetes 负责设置，Linux 负责执行。超出限制的容器会被杀死，显示为 OOMKilled，退出码是 137。
ability:
  en: Limit a process’s memory, and recognise a container that was killed for it.
  zh-CN: 限制进程的内存，并认出因内存超限而被杀死的容器。
docs: /docs/tasks/configure-pod-container/assign-memory-resource/
