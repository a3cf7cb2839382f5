question:
  en: How does a container differ from a virtual machine?
  zh-CN: 容器和虚拟机有什么区别？
title:
  en: Containers, namespaces and cgroups
  zh-CN: 容器、命名空间与 cgroup
wordings:
  en: [What is a container?, Containers versus VMs, How are containers isolated?, What are Linux namespaces?, Why do containers start so quickly?]
  zh-CN: [什么是容器, 容器和虚拟机的区别, 容器隔离的底层原理, 容器化部署有什么优点]
answer:
  en: A container is an ordinary program that is fenced off from the others, while a virtual machine is a whole computer made of software. Containers share one kernel, so they start faster but are less strongly isolated.
  zh-CN: 容器只是被隔离起来的普通程序，虚拟机则是用软件造出来的一整台计算机。容器共用一个内核，所以启动更快，隔离性却不如虚拟机。

cluster: { nodes: 1 }
files:
  - name: two-pods.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: site
        labels: {app: site}
      spec:
        nodeName: node-1
        containers:
          - name: app
            image: hashicorp/http-echo:1.0
            env:
              - name: ECHO_TEXT
                value: Hello from my site
          - name: shell
            image: busybox:1.36
            command: [sleep, infinity]
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: blog
      spec:
        nodeName: node-1
        containers:
          - name: blog
            image: gcr.io/google-samples/hello-app:1.0
  - name: busy.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: busy
      spec:
        restartPolicy: Never
        containers:
          - name: app
            image: polinux/stress
            command: [sh, -c, 'sleep 4; exec stress --cpu 2']
            resources:
              limits:
                cpu: 500m
  - name: greedy.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: greedy
      spec:
        restartPolicy: Never
        containers:
          - name: app
            image: polinux/stress
            command: [sh, -c, 'sleep 4; exec stress --vm 1 --vm-bytes 200M']
            resources:
              limits:
                memory: 100Mi

thumbnail: 1
stops:
  - name:
      en: Containers and virtual machines
      zh-CN: 容器与虚拟机
    text:
      en: Your site must share a machine with someone’s blog. Each could get a **virtual machine**, with its own **kernel**, the core of an operating system. Or both use [the machine’s kernel](#shared-kernel), as containers. We start them both ways.
      zh-CN: 你的网站要和别人的博客共用一台机器。可以给两者各开一台**虚拟机**，各用各的**内核**（操作系统的核心）；也可以让两者以容器的形式运行，共用[这台机器的内核](#shared-kernel)。两种方式同时启动，比一比。
    aside:
      en: The program that makes virtual machines is called a hypervisor. The figures for the virtual machine are estimates.
      zh-CN: 用来创建虚拟机的软件叫 Hypervisor。图中虚拟机的数字是估计值。
    note:
      en: 'No machine boots: each container is an ordinary process on the node’s kernel. The figures for virtual machines are estimates.'
      zh-CN: 这里没有启动任何虚拟机：每个容器都只是节点内核上的普通进程。图中虚拟机的数字是估计值。
    do:
      - apply: two-pods.yaml
    play: [start, startMany]
    subject: [sharedKernel]
    view: { name: node, section: virtual-machines, select: nodes//node-1 }
    says:
      en: Containers start in seconds, because they boot no kernel of their own.
      zh-CN: 容器不用启动自己的内核，几秒钟就运行起来了。
    goal:
      objects: { kind: pods, count: 2, where: { 'status.conditions[type=Ready].status': 'True' } }
    keywords: [hypervisor, VM, virtualisation, 虚拟化]

  - name:
      en: Linux namespaces
      zh-CN: Linux 命名空间
    text:
      en: What keeps them apart, then? With **Linux namespaces**, the kernel gives each container its own files, and its own list of running programs, or **processes**, numbered by **PID**. We ask [the site’s helper, shell](#sandbox-container:name=shell), for its list, with `ps`.
      zh-CN: 那么，容器靠什么相互隔离呢？内核用 **Linux 命名空间**让每个容器都有自己的文件，也有自己的**进程**（运行中的程序）列表，进程的编号叫 **PID**。我们用 `ps` 命令看看[网站的辅助容器 shell](#sandbox-container:name=shell) 的进程列表。
    aside:
      en: The containers of a pod share one network namespace, which is why they have one IP address. A small helper process, `pause`, holds it open.
      zh-CN: 同一个 Pod 里的容器共用一个网络命名空间，所以只有一个 IP 地址。这个命名空间由辅助进程 `pause` 持有。
    note:
      en: Namespaces decide what a process sees. Each container has its own files and process list, in which it is PID 1. The pod’s containers share one network, which a third process, pause, holds.
      zh-CN: 命名空间决定进程能看到什么。每个容器都有自己的文件和进程列表，容器的程序在其中就是 PID 1。同一个 Pod 的容器共用网络，这个网络由第三个进程 pause 持有。
    label: { en: From inside, zh-CN: 从容器里看 }
    do:
      - run: kubectl exec site -c shell -- ps -o pid,comm
    play: all
    output: true
    subject: [process:sleep]
    view: { name: cluster, layers: [process-ids], without: [lanes], nodeDetails: [] }
    unnamed: all
    says:
      en: Besides ps, it sees only its own `sleep`, and not `http-echo` next door.
      zh-CN: 除了 ps，列表里只有本容器的程序 `sleep`，看不到隔壁的 `http-echo`。
    goal:
      ran: { command: ps, output: { matches: 'COMMAND\s+1 +sleep\s+\d+ +ps\s*$' } }
    choices:
      - label: { en: From the node, zh-CN: 从节点上看 }
        do:
          - run: ssh node-1 'ps -eo pid,comm | grep -E "kubelet|http-echo|hello-app|sleep"'
        output: true
        subject: [hostPid]
        says:
          en: The node, their host, sees them all, and gives them other numbers.
          zh-CN: 节点是容器的宿主机，看得到所有进程，只是编号不同。
        goal:
          ran: { command: grep, output: { matches: '(?s)kubelet.*http-echo.*sleep' } }

  - name:
      en: Kill the app
      zh-CN: 杀死 app 的进程
    deeper: true
    text:
      en: A host cannot list the processes inside a virtual machine, but a container’s process is one of its own. We kill `http-echo`, the program in [the container app](#sandbox-container:name=app), with an ordinary command on the host. Watch [the other container](#sandbox-container:name=shell) too.
      zh-CN: 宿主机看不到虚拟机里的进程，而容器的进程就是宿主机上的进程。我们在宿主机上用一条普通命令杀死[容器 app](#sandbox-container:name=app) 里的程序 `http-echo`，同时留意[另一个容器](#sandbox-container:name=shell)。
    note:
      en: The host can kill it like any other process. The kubelet starts app again, with a new PID on the host. It joins the namespaces that pause still holds, so the IP address stays. shell runs on untouched.
      zh-CN: 在宿主机上可以像杀死普通进程一样杀死 app 的进程。kubelet 重启 app 后，进程在宿主机上的 PID 变了。新进程加入 pause 仍然持有的命名空间，所以 IP 不变。shell 完全不受影响。
    poll:
      question:
        en: We kill app’s process from the host. What happens to the pod?
        zh-CN: 在宿主机上杀死 app 的进程，这个 Pod 会怎样？
      options:
        - en: app restarts; same IP
          zh-CN: app 重启，IP 不变
        - en: app restarts; new IP
          zh-CN: app 重启，换了新 IP
        - en: app and shell restart
          zh-CN: app 和 shell 都重启
      right: 0
      whyNot:
        - en: The IP address belongs to the whole pod, and pause keeps it while app restarts.
          zh-CN: IP 地址属于整个 Pod，app 重启期间由 pause 保留着。
        - en: Each container has its own processes, so killing the process of app does not affect shell.
          zh-CN: 每个容器都有自己的进程，杀死 app 的进程不会影响 shell。
    do:
      - run: ssh node-1 pkill -9 http-echo
    play: [crash, restart]
    subject: [container:app]
    view: &inside { name: cluster, layers: [process-ids], nodeDetails: [] }
    unnamed: all
    says:
      en: Only app was restarted, as a new process. The pod keeps its IP address.
      zh-CN: 只有 app 重启了，换成了一个新进程。Pod 的 IP 不变。
    goal:
      objects: { kind: pod, name: site, where: { 'status.containerStatuses[0].restartCount': 1, 'status.containerStatuses[1].restartCount': 0 } }

  - name:
      en: Kill pause
      zh-CN: 杀死 pause
    note:
      en: Without pause, the pod’s sandbox is broken. The kubelet makes a new one, with new namespaces and a new IP address, and starts app and shell in it. The pod keeps its name.
      zh-CN: 没有了 pause，Pod 的沙箱就失效了。kubelet 新建一个沙箱，命名空间和 IP 都是新的，再在里面启动 app 和 shell。Pod 的名字不变。
    poll:
      question:
        en: pause does nothing but sleep. What happens if we kill it?
        zh-CN: pause 只是一直在休眠。杀死这个进程会怎样？
      options:
        - en: Nothing at all
          zh-CN: 什么也不会发生
        - en: Only pause is restarted
          zh-CN: 只有 pause 自己会重启
        - en: All restart; new IP
          zh-CN: 全部重启，IP 也变了
      right: 2
      whyNot:
        - en: Even while it sleeps, pause holds the pod’s network open. Without it, Kubernetes has to set the pod up again.
          zh-CN: pause 虽然在休眠，却维持着 Pod 的网络。一旦它被杀死，Kubernetes 只能把 Pod 的环境重建一遍。
        - en: The other containers use the network that pause held open, so they must restart to join the new one.
          zh-CN: 其他容器用的是 pause 维持的网络，所以也得重启，才能加入新的网络。
    do:
      - run: ssh node-1 pkill -9 pause
    play: [crash, prepare]
    subject: [sandbox]
    view: *inside
    unnamed: all
    says:
      en: The pod got a new pause process and a new IP address, and app and shell were restarted.
      zh-CN: Pod 换了新的 pause 进程和新的 IP，app 和 shell 都重启了。
    goal:
      objects: { kind: pod, name: site, where: { 'status.containerStatuses[0].restartCount': 2, 'status.containerStatuses[1].restartCount': 1 } }

  - name:
      en: A CPU limit
      zh-CN: CPU 限制
    note:
      en: We replace both pods with busy. Its cgroup decides what it may use, here 500m.
      zh-CN: 我们把两个 Pod 换成 busy。cgroup 决定了 busy 能用多少资源，这里是 500m。
    do:
      - run: kubectl delete pods site blog
      - apply: busy.yaml
    since: 2
    until: start
    play: [start]
    subject: [pods/default/busy]
    view: { name: cluster, layers: [cpu-use], without: [lanes] }
    unnamed: all
    says:
      en: 'busy is still asleep. The red line is its limit: 0.5 CPU.'
      zh-CN: busy 还在休眠。红线表示限制值：0.5 个 CPU。
    goal:
      objects: { kind: pod, name: busy, where: { status.phase: Running, 'spec.containers[0].resources.limits.cpu': 500m } }

  - name:
      en: At the CPU limit
      zh-CN: 达到 CPU 限制
    deeper: true
    text:
      en: A process could take all of a node’s CPUs. So each container gets a **cgroup**, the kernel’s meter of what it uses, and a **resource limit** is the most that it allows. On the emptied node, [busy](pods/default/busy) wants two CPUs. Its limit is half of one, written `500m`.
      zh-CN: 普通进程可能把节点的 CPU 全部占满。所以每个容器都有一个 **cgroup**，内核借此统计用量，允许的最大用量叫**限制值**。清空节点后，我们运行的 [busy](pods/default/busy) 想用两个 CPU，限制值却只有半个，写作 `500m`。
    note:
      en: The pod busy wants two CPUs, and its cgroup allows half of one. The kernel gives it 50 ms of CPU time in every 100 ms, then makes it wait. It stays at the red line, even with CPUs to spare.
      zh-CN: Pod busy 想用两个 CPU，而 cgroup 只允许用半个。内核每 100 ms 只给它 50 ms 的 CPU 时间，用完就得等。即使节点还有空闲的 CPU，用量也停在表示限制值的红线处。
    poll:
      question:
        en: On an idle node, busy may use half a CPU, and wants two. What happens?
        zh-CN: 节点很空闲，busy 只准用半个 CPU，却想用两个。它会怎样？
      options:
        - en: It is killed
          zh-CN: 被杀死
        - en: It is slowed down
          zh-CN: 运行变慢
        - en: It borrows the idle CPUs
          zh-CN: 借用空闲的 CPU
      right: 1
      whyNot:
        - en: A process can wait for more CPU time, so the kernel has no need to kill it.
          zh-CN: CPU 时间不够，进程可以等，内核用不着杀死它。
        - en: The limit applies even when the node has idle CPUs.
          zh-CN: 即使节点还有空闲的 CPU，限制值也照样生效。
    play: [doneRunning]
    cause: throttle
    subject: [pods/default/busy]
    view: { name: cluster, layers: [cpu-use], without: [lanes] }
    unnamed: all
    says:
      en: The kernel holds busy at 0.5 CPU, although the node has CPUs to spare.
      zh-CN: 尽管节点还有空闲的 CPU，内核仍只给 busy 0.5 个 CPU。
    goal:
      objects: { kind: pod, name: busy, where: { status.phase: Running, 'spec.containers[0].resources.limits.cpu': 500m } }
    lines: |
      resources:
        limits:
          cpu: 500m

  - name:
      en: A memory limit
      zh-CN: 内存限制
    note:
      en: We replace busy with greedy. This time the red line limits memory.
      zh-CN: 我们把 busy 换成 greedy。这一次，红线限制的是内存。
    do:
      - run: kubectl delete pod busy
      - apply: greedy.yaml
    since: 2
    until: start
    play: [start]
    cause: none
    subject: [pods/default/greedy]
    view: { name: cluster, layers: [memory-use], without: [lanes] }
    unnamed: all
    says:
      en: greedy is still asleep, in a cgroup that allows 100 MiB of memory.
      zh-CN: greedy 还在休眠，cgroup 只允许它使用 100 MiB 内存。
    goal:
      objects: { kind: pod, name: greedy, where: { status.phase: Running, 'spec.containers[0].resources.limits.memory': 100Mi } }

  - name:
      en: At the memory limit
      zh-CN: 达到内存限制
    text:
      en: A neighbour could take all the memory that your site needs. So the kernel meters each container with a **cgroup**. We try [greedy](pods/default/greedy) on the emptied node, with a **memory limit**. **OOMKilled** stands for “out of memory”.
      zh-CN: 别的容器可能占光内存，导致网站无内存可用。所以内核用 **cgroup** 统计每个容器的用量。我们清空节点，运行设了**内存限制值**的 [greedy](pods/default/greedy)。**OOMKilled** 表示内存不足。
    aside:
      en: A CPU limit only slows a program down, because a process can wait for CPU time, but not for memory. One kernel enforces all these boundaries, so a flaw in it endangers every container on the machine.
      zh-CN: CPU 限制值只会让程序变慢，因为 CPU 时间不够可以等，内存不够却等不来。所有这些隔离都靠同一个内核来保证，内核一旦有漏洞，整台机器上的容器都有危险。
    note:
      en: 'A new pod, greedy, wants 200 MiB, and its cgroup allows 100. The kernel kills it, although the node has memory to spare, and the container shows OOMKilled. To sum up: a container is a process, with namespaces for what it sees and cgroups for what it uses.'
      zh-CN: 新建的 Pod greedy 要用 200 MiB，而 cgroup 只允许使用 100 MiB。即使节点还有空闲的内存，内核也会直接杀死进程，容器显示 OOMKilled。总结：容器就是进程，命名空间决定能看到什么，cgroup 决定能用多少资源。
    poll:
      question:
        en: On an idle node, greedy may use 100 MiB, and wants more. What happens?
        zh-CN: 节点很空闲，greedy 只准用 100 MiB 内存，却还想要更多。它会怎样？
      options:
        - en: It is killed
          zh-CN: 被杀死
        - en: It is slowed down
          zh-CN: 运行变慢
        - en: It borrows memory
          zh-CN: 借用空闲的内存
      right: 0
      whyNot:
        - en: Running more slowly would not make the program need less memory.
          zh-CN: 程序跑得再慢，需要的内存也不会变少。
        - en: A container may never go above its memory limit, however much memory the node has free.
          zh-CN: 不管节点还有多少空闲内存，容器都不能超过自己的限制值。
    play: [outOfMemory]
    subject: [pods/default/greedy]
    view: { name: cluster, layers: [memory-use] }
    unnamed: all
    says:
      en: The kernel killed greedy at its limit of 100 MiB.
      zh-CN: greedy 的内存用量一到 100 MiB 的限制值，就被内核杀死了。
    goal:
      objects: { kind: pod, name: greedy, where: { 'status.containerStatuses[0].state.terminated.reason': OOMKilled } }
    lines: |
      resources:
        limits:
          memory: 100Mi

table:
  - [{ en: Aspect, zh-CN: 对比项 }, { en: Container, zh-CN: 容器 }, { en: Virtual machine, zh-CN: 虚拟机 }]
  - [{ en: Kernel, zh-CN: 内核 }, { en: The host’s, zh-CN: 共用宿主机的 }, { en: Its own, zh-CN: 各有一个 }]
  - [{ en: Isolated by, zh-CN: 隔离手段 }, { en: 'Linux namespaces, cgroups', zh-CN: Linux 命名空间、cgroup }, { en: 'A hypervisor, which imitates hardware', zh-CN: 模拟硬件的 Hypervisor }]
  - [{ en: Typical start, zh-CN: 启动时间 }, { en: About a second, zh-CN: 一秒左右 }, { en: Tens of seconds, zh-CN: 几十秒 }]
  - [{ en: Typical size, zh-CN: 体积 }, { en: Megabytes, zh-CN: MB 级 }, { en: Gigabytes, zh-CN: GB 级 }]

quiz:
  stop: 1
  ask:
    en: A program needs a newer Linux kernel than its host has. Where can it run on that host?
    zh-CN: 某程序要求的 Linux 内核版本比宿主机的高。在这台宿主机上，该程序可以在哪里运行？
  options:
    - text: { en: In a virtual machine, zh-CN: 虚拟机里 }
      right: true
      because:
        en: A virtual machine boots whichever kernel you give it.
        zh-CN: 虚拟机启动的是自己的内核，版本可以任选。
    - text: { en: In a container of the newest Ubuntu, zh-CN: 最新版 Ubuntu 的容器里 }
      because:
        en: The image brings Ubuntu’s files, but the container uses the host’s kernel.
        zh-CN: 镜像只提供 Ubuntu 的文件，容器用的仍是宿主机的内核。
    - text: { en: In either, zh-CN: 两者都可以 }
      because:
        en: Namespaces change what a process sees, but not the kernel that runs it.
        zh-CN: 命名空间只改变进程看到的内容，换不了内核。
lesson: site-container
docs: /docs/concepts/containers/
