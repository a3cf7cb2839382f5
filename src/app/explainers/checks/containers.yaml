cases:
  - cluster: { nodes: 1 }
    setup:
      - run: kubectl run blog --image=nginx:1.27
      - run: kubectl run tool --image=busybox:1.36 -- sleep infinity
    situation:
      en: Two pods share a node. `blog` runs the web server nginx.
      zh-CN: 一个节点上有两个 Pod，其中 `blog` 运行着 Web 服务器 nginx。
    prediction:
      ask:
        en: Inside `tool`, you kill every process named nginx. What happens to the web server?
        zh-CN: 你在 `tool` 里杀死所有叫 nginx 的进程。Web 服务器会怎样？
      options:
        - text: { en: 'It is killed, and then restarted', zh-CN: 先被杀死，然后又被重启 }
          because:
            en: That would happen if you ran the command on the node itself.
            zh-CN: 在节点上直接运行这条命令，才会有这种结果。
        - text: { en: 'It is killed, and stays dead', zh-CN: 被杀死，不再启动 }
          because:
            en: The command cannot reach a process in another container.
            zh-CN: 这条命令影响不到其他容器里的进程。
        - text: { en: 'It runs on, and notices nothing', zh-CN: 照常运行，不受影响 }
          right: true
          because:
            en: The command finds no nginx.
            zh-CN: 命令找不到 nginx。
    reasons:
      - text: { en: Each container has a kernel of its own, zh-CN: 每个容器都运行在自己独立的内核上 }
        because:
          en: That describes virtual machines. Containers share the node’s kernel.
          zh-CN: 那是虚拟机。容器共用节点的内核。
      - text: { en: Containers on one kernel see each other’s processes, zh-CN: 共用内核的容器能看到彼此的进程 }
        because:
          en: The node sees all processes, but a container sees only its own.
          zh-CN: 节点看得到所有进程，容器只看得到自己的。
      - text: { en: A container is only a package of files, zh-CN: 容器只是一包文件，没有隔离作用 }
        because:
          en: The package is the image. A running container is a process that is fenced off.
          zh-CN: 那包文件指的是镜像。运行中的容器是被隔开的进程。
      - text: { en: A container is shown only its own processes, zh-CN: 内核只让每个容器看到自己的进程 }
        right: true
        because:
          en: The shared kernel gives each its own view.
          zh-CN: 内核虽然共用，各容器看到的内容却不同。
    do:
      - run: kubectl exec tool -- pkill -9 nginx
      - run: kubectl exec tool -- ps
    view: { name: cluster, layers: [processes], without: [lanes], select: pods/default/blog, nodeDetails: [] }
    output: true
    subject: [pods/default/blog]
    goal:
      - ran: { command: pkill, exitCode: 1 }
      - objects: { kind: pod, name: blog, where: { 'status.containerStatuses[0].restartCount': 0 } }
    says:
      en: tool sees no nginx among its processes, so nothing was killed.
      zh-CN: tool 看到的进程里没有 nginx，所以没有进程被杀死。

  - cluster: { nodes: 1 }
    setup:
      - run: kubectl run old --image=ubuntu:22.04 --labels=app=report -- sh -c 'uname -r; sleep infinity'
    situation:
      en: The pod `old` runs Ubuntu 22.04. A colleague wants a newer kernel, and suggests the image Ubuntu 24.04.
      zh-CN: Pod `old` 运行的是 Ubuntu 22.04。同事想用新版内核，建议改用 Ubuntu 24.04 镜像。
    prediction:
      ask:
        en: You start it on the same node. Which kernel does it use?
        zh-CN: 你在同一个节点上启动了这个镜像。容器用的是哪个内核？
      options:
        - text: { en: The same old kernel as before, zh-CN: 还是原来那个旧内核 }
          right: true
          because:
            en: It uses the node’s kernel. A newer one takes a node upgrade or a virtual machine.
            zh-CN: 容器用的是节点的内核。想要新内核，得升级节点或者用虚拟机。
        - text: { en: 'A newer one, just for itself', zh-CN: 新版内核，只给它自己用 }
          because:
            en: A virtual machine would boot its own kernel, but a container boots nothing.
            zh-CN: 虚拟机会启动自己的内核，容器不会。
        - text: { en: 'A newer one, as the whole node now does', zh-CN: 新版内核，整个节点也跟着换 }
          because:
            en: Starting a container does not change the node’s kernel.
            zh-CN: 启动容器不会改变节点的内核。
    reasons:
      - text: { en: A container is a process of the machine that it runs on, zh-CN: 容器是所在机器上的一个进程 }
        right: true
        because:
          en: The image supplies programs and files. The kernel is the one that is already running.
          zh-CN: 镜像只提供程序和文件，内核则由节点提供。
      - text: { en: 'An image holds a whole system, with its kernel', zh-CN: 镜像里是完整的系统，包括内核 }
        because:
          en: An image of Ubuntu has Ubuntu’s programs and files, but no kernel to boot.
          zh-CN: Ubuntu 镜像里有 Ubuntu 的程序和文件，但不带可启动的内核。
      - text: { en: The first container on a node sets the kernel for the others, zh-CN: 节点上的第一个容器决定其他容器的内核 }
        because:
          en: The kernel was running before any container. No image has a say in it.
          zh-CN: 内核在所有容器启动之前就已运行，不由任何镜像决定。
      - text: { en: A node installs the newest kernel among its images, zh-CN: 节点会装上各个镜像里最新的内核 }
        because:
          en: An image’s files stay inside its containers, and install nothing on the node.
          zh-CN: 镜像的文件只存在于容器里，不会往节点上装任何东西。
    do:
      - run: kubectl run new --image=ubuntu:24.04 --labels=app=report -- sh -c 'uname -r; sleep infinity'
      - run: kubectl logs -l app=report --prefix
    view: { name: cluster, layers: [versions], without: [lanes], nodeDetails: [] }
    output: true
    subject: [output]
    goal:
      - ran: { command: logs, output: { matches: '(?s)deb13.*deb13' } }
      - output: { of: ssh node-1 uname -r, contains: deb13 }
    says:
      en: Both print the same kernel version.
      zh-CN: 两个容器打印的内核版本相同。
