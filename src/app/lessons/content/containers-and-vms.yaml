id: containers-and-vms
revision: 5
title:
  en: Containers and virtual machines
  zh-CN: 容器与虚拟机
about:
  en: Find out what a container is, and compare its start time and size with a virtual machine’s.
  zh-CN: 弄清容器到底是什么，再和虚拟机比一比启动时间和大小。
cluster:
  nodes: 1
view: node
quiet: true
componentNames: false
nodeDetails: []

setup:
  - run: docker pull nginx:1.27

tasks:
  - ask:
      en: Start the web server nginx with Docker, and time it. Here ssh runs the command on node-1, and `-d` means in the background. Read the line `real` in the output of `ssh node-1 time docker run -d --name web nginx:1.27`
      zh-CN: 用 Docker 启动 Web 服务器 nginx，并统计耗时。ssh 的作用是到机器 node-1 上执行命令，`-d` 让容器在后台运行。运行之后看 `real` 那一行：`ssh node-1 time docker run -d --name web nginx:1.27`
    predict:
      - ask:
          en: A virtual machine needs tens of seconds to boot. You are about to start a web server in a container instead, from an image that is already downloaded. How long will that take?
          zh-CN: 虚拟机开机要几十秒。接下来你要改用容器启动一个 Web 服务器，镜像已经下载好了。这要多久？
        shuffle: false
        options:
          - text:
              en: Less than a second
              zh-CN: 不到一秒
            right: true
            because:
              en: Nothing has to boot.
              zh-CN: 容器不需要开机。
          - text:
              en: About five seconds
              zh-CN: 五秒左右
            because:
              en: Even a small system would need that long to boot, but a container boots nothing.
              zh-CN: 一个很小的系统开机也许要这么久，可容器根本不用开机。
          - text:
              en: About as long as a virtual machine
              zh-CN: 和虚拟机差不多
            because:
              en: A virtual machine first boots a whole operating system. A container boots nothing.
              zh-CN: 虚拟机要先启动整个操作系统，容器则不用开机。
        experiment:
          actions: &timed
            run: ssh node-1 time docker run -d --name web nginx:1.27
          goal: &fast
            ran: { command: 'time docker run .*nginx', output: { matches: 'real\s+0m ?0\.' }, exitCode: 0 }
    hints:
      - when:
          - &exists { output: { of: docker inspect web, exitCode: 0 } }
          - not: { output: { of: 'docker inspect --format {{.Config.Image}} web', matches: 'nginx:1\.27$' } }
        text:
          en: '`web` has another image than `nginx:1.27`, the one that was already downloaded. To try again, first free the name: `$ docker rm -f web`'
          zh-CN: '`web` 用的不是事先下载好的镜像 `nginx:1.27`。想再试一次，先删除同名容器：`$ docker rm -f web`'
      - when: *exists
        text:
          en: 'The start of `web` must be timed with `time`, and `-d` must keep it running. To try again, first free the name: `$ docker rm -f web`'
          zh-CN: 启动 `web` 时要用 `time` 计时，并用 `-d` 让它在后台运行。想再试一次，先删除同名容器：`$ docker rm -f web`
    wanted:
      en: A running container of `nginx:1.27` named `web`, started with `time` on node-1.
      zh-CN: 在 node-1 上用 `time` 计时，启动一个名为 `web`、运行 `nginx:1.27` 的容器。
    goal:
      - output: { of: 'docker inspect --format {{.State.Status}},{{.Config.Image}} web', matches: '^running,.*nginx:1\.27$' }
      - *fast
    solution: *timed
    nearMisses:
      - actions:
          - run: ssh node-1 time docker run -d --name web ngnix:1.27
      - actions:
          - run: docker run -d --name web nginx:1.27
    learned:
      en: Docker only started a process, the web server nginx. The view shows it beside the machine’s other processes, each with its number, the PID.
      zh-CN: Docker 只是启动了一个进程，也就是 Web 服务器 nginx。从视图中可以看到，它和机器上的其他进程一起运行，每个进程都有一个编号（PID）。

  - ask:
      en: 'Print node-1’s kernel version: `ssh node-1 uname -r`. Docker works there too. Choose a Linux, such as `alpine`, `ubuntu` or `fedora`, for a container that `--rm` removes afterwards. Type: `$ docker run --rm … uname -r`'
      zh-CN: 先查看机器的内核版本：`ssh node-1 uname -r`。再挑一种 Linux，比如 `alpine`、`ubuntu` 或 `fedora`，把名字填在省略号处。这里的 Docker 总是在 node-1 上运行，`--rm` 表示用完就删掉容器。自己输入：`$ docker run --rm … uname -r`
    predict:
      - ask:
          en: The kernel is the core of an operating system. node-1 runs Debian Linux, and you are about to start a container of another Linux on it. Which kernel will that container use?
          zh-CN: 内核是操作系统的核心。node-1 装的是 Debian Linux，接下来你要在上面启动另一种 Linux 的容器。这个容器会用哪个内核？
        options:
          - text:
              en: The kernel in its image
              zh-CN: 镜像自带的内核
            because:
              en: An image brings the files of its Linux, but no kernel. Whichever you choose, the version stays the same.
              zh-CN: 镜像里只有那种 Linux 的文件，不含内核。无论选哪一种，内核版本都一样。
          - text:
              en: The kernel of node-1
              zh-CN: node-1 的内核
            right: true
            because:
              en: The container’s process calls the kernel that is already running.
              zh-CN: 容器里的进程直接调用已经在运行的内核。
          - text:
              en: A small kernel that Docker boots
              zh-CN: Docker 另外启动的小内核
            because:
              en: On Linux, Docker boots nothing. Only on macOS and Windows does it need a virtual machine, to have a Linux kernel at all.
              zh-CN: 在 Linux 上，Docker 不会另外启动内核。只有在 macOS 和 Windows 上，Docker 才需要一台虚拟机来提供 Linux 内核。
        experiment:
          actions:
            - run: ssh node-1 'for image in alpine ubuntu fedora; do docker run --rm $image uname -r; done | grep -c "$(uname -r)"'
            - run: docker run --rm alpine ls /boot
          goal:
            - ran: { command: uname, output: { matches: '(?m)^3$' } }
            - ran: { command: /boot, output: { contains: No such file } }
    hints:
      - when: { ran: { command: docker run, exitCode: 125 } }
        text:
          en: Docker could not start that container. After `--rm` comes the exact name of an image, such as `alpine`, `ubuntu` or `fedora`.
          zh-CN: Docker 没能启动这个容器。`--rm` 后面要写镜像的准确名字，比如 `alpine`、`ubuntu` 或 `fedora`。
      - text:
          en: 'A command that is not a button is for you to type in the terminal. For example: `$ docker run --rm alpine uname -r`'
          zh-CN: 没有显示成按钮的命令，需要你自己在终端里输入。例如：`$ docker run --rm alpine uname -r`
    wanted:
      en: The output of `uname -r` on node-1, and in a container of the image that you chose.
      zh-CN: 分别在 node-1 上和你所选镜像的容器里运行 `uname -r`。
    steps:
      - text:
          en: Print the machine’s kernel version
          zh-CN: 输出机器的内核版本
        entries: [2]
      - text:
          en: Print a container’s kernel version
          zh-CN: 输出容器的内核版本
        entries: [1]
    goal:
      - ran: { command: 'docker .*uname +-\w*[ra]', output: &version { matches: '\d+\.\d+\.\d+' }, exitCode: 0 }
      - ran: { command: '^(ssh \S+ )?uname', output: *version }
    solution:
      - run: ssh node-1 uname -r
      - run: docker run --rm alpine uname -r
    alternatives:
      - - run: docker run --rm fedora uname -r
        - run: ssh node-1 uname -r
    nearMisses:
      - actions:
          - run: ssh node-1 uname -r
          - run: docker run --rm ubunto uname -r
    learned:
      en: The two versions are the same, because all containers on a machine share its one kernel. Each virtual machine boots its own.
      zh-CN: 两个版本一模一样，因为一台机器上的所有容器共用同一个内核。每台虚拟机则要启动自己的内核。

  - ask:
      en: 'Start it, with a new name of your own in the gap: `$ docker run -d --name … nginx:1.27`. Then see what each container adds to the disk: `docker ps --size --format "{{.Names}} {{.Size}}"`'
      zh-CN: 给容器起个新名字，填在省略号处，然后启动：`$ docker run -d --name … nginx:1.27`。再看看每个容器多占了多少磁盘：`docker ps --size --format "{{.Names}} {{.Size}}"`
    view: { name: node, section: virtual-machines }
    predict:
      - ask:
          en: A second virtual machine needs a second disk, of several gigabytes. You are about to start a second nginx container, whose image has about 70 MB. What will it add to the disk?
          zh-CN: 多一台虚拟机，就要多一块好几个 GB 的磁盘。接下来你要启动第二个 nginx 容器，它的镜像约有 70 MB。它会多占多少磁盘？
        options:
          - text:
              en: The size of the image again
              zh-CN: 再多一份镜像的大小
            because:
              en: The image is read-only, so one copy serves every container that uses it.
              zh-CN: 镜像是只读的，所有用它的容器共用一份。
          - text:
              en: Only the files that it writes
              zh-CN: 只多出它自己写入的文件
            right: true
            because:
              en: Each container gets a thin writable layer on top of the shared image.
              zh-CN: 每个容器只是在共用的镜像上加了薄薄的一个可写层。
          - text:
              en: A virtual disk of a fixed size
              zh-CN: 一块大小固定的虚拟磁盘
            because:
              en: That is how a virtual machine works. A container uses the node’s file system, and reserves nothing in it.
              zh-CN: 虚拟机才是这样。容器直接使用节点的文件系统，不预留任何空间。
        experiment:
          actions:
            run: >-
              ssh node-1 'set -- $(df / | tail -n 1); before=$3; docker run -d --name second nginx:1.27;
              docker exec second fallocate -l 5M /big; set -- $(df / | tail -n 1); echo "added $(($3 - before)) KiB"'
          goal:
            ran: { command: docker run, output: { contains: added 5120 KiB } }
    hints:
      - when: { ran: { command: docker, output: { matches: 'Invalid container name|already in use' } } }
        text:
          en: The name must be new, and can have letters from a to z, digits and hyphens, as in `li-hua`.
          zh-CN: 名字不能和已有的容器重复，可以用英文字母、数字和连字符，比如 `li-hua`。
      - when: [{ ran: { command: docker ps } }, { not: &two { output: { of: 'docker ps --format {{.Image}}', matches: '(?s)nginx:1\.27.*nginx:1\.27' } } }]
        text:
          en: There are not yet two nginx containers to compare. Type the `$ docker run` command first.
          zh-CN: 现在还没有两个 nginx 容器可以比较。请先输入 `$ docker run` 那条命令。
      - text:
          en: 'For example, type `$ docker run -d --name li-hua nginx:1.27`. Once it runs, click the other command.'
          zh-CN: 例如输入 `$ docker run -d --name li-hua nginx:1.27`。容器运行起来之后，再点击另一条命令。
    wanted:
      en: Two running containers of `nginx:1.27` with different names, and then a list of their sizes.
      zh-CN: 运行两个名字不同的 `nginx:1.27` 容器，然后列出它们的大小。
    steps:
      - text:
          en: Start a second container
          zh-CN: 启动第二个容器
        entries: [1]
      - text:
          en: List the sizes of both
          zh-CN: 列出两个容器的大小
        entries: [2]
    goal:
      - *two
      - ran: { command: docker, output: { matches: '(?s)\(virtual .*\(virtual ' } }
    solution:
      - run: docker run -d --name mine nginx:1.27
      - &sizes { run: 'docker ps --size --format "{{.Names}} {{.Size}}"' }
    alternatives:
      - - run: docker run -d --name li-hua nginx:1.27
        - run: docker ps -s
    nearMisses:
      - actions: [*sizes]
      - actions: [{ run: 'docker run -d --name web nginx:1.27' }, *sizes]
    learned:
      en: Your container added a few bytes. The “virtual” size includes the image, which the disk holds only once.
      zh-CN: 你的容器只多占了几个字节。“virtual”后面的大小包含镜像，而镜像在磁盘上只有一份。

debrief:
  en: Containers are small and start fast because they share a kernel. That also isolates them less than virtual machines, so clusters often run containers inside virtual machines.
  zh-CN: 容器又小又快，是因为共用一个内核。也正因如此，容器的隔离性不如虚拟机，所以集群里的容器常常运行在虚拟机中。
ability:
  en: Start a container, and say why it is faster and smaller than a virtual machine.
  zh-CN: 启动容器，并说出它为什么比虚拟机更快、更小。
docs: /docs/concepts/containers/
