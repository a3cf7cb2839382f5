id: linux-namespaces
revision: 4
title:
  en: Linux namespaces
  zh-CN: Linux 命名空间
about:
  en: A container is an ordinary process with its own view of the machine. Enter that view, then make one yourself.
  zh-CN: 容器只是一个普通进程，但它看到的系统和别的进程不一样。先从容器的视角看看系统，再亲手创建一个命名空间。
cluster:
  nodes: 1
view: node
nodeDetails: []

setup:
  - run: kubectl run web --image=nginx:1.27
  - run: kubectl wait pod web --for=condition=Ready --timeout=120s

tasks:
  - ask:
      en: 'Pod web runs nginx, which is PID 1 inside its container. Which PID does the node give it? Ask the node: `ssh node-1 pgrep -o nginx`'
      zh-CN: Pod web 运行着 nginx，它在容器里是 PID 1。这个进程在节点上的 PID 是多少？到节点上查：`ssh node-1 pgrep -o nginx`
    wanted:
      en: In the answer box, the PID of the first nginx process on node-1.
      zh-CN: 在答案框里填入 node-1 上第一个 nginx 进程的 PID。
    goal:
      answer:
        from: ssh node-1 pgrep -o nginx
    hints:
      - when: { answer: { is: 1 } }
        text:
          en: 1 is its PID inside the container. The node gives the same process another number.
          zh-CN: 1 是它在容器里的 PID。同一个进程在节点上有另一个编号。
      - text:
          en: Enter the number that the command prints.
          zh-CN: 填入这条命令打印的数字。
    learned:
      en: One process has two numbers. Its pid namespace hides the node’s other processes and counts from 1 again.
      zh-CN: 同一个进程有两个编号。PID 命名空间隐藏了节点上的其他进程，并从 1 重新编号。

  - ask:
      en: The folder `/proc/PID/ns` has a link for each namespace of a process. Run `$ ssh node-1 ls -la /proc/PID/ns`, with nginx’s PID on the node in place of PID. Which number does its `ipc` namespace have?
      zh-CN: 进程的每个命名空间在 `/proc/PID/ns` 目录里都有一个链接。把 PID 换成 nginx 在节点上的编号，运行 `$ ssh node-1 ls -la /proc/PID/ns`。nginx 的 `ipc` 命名空间编号是多少？
    wanted:
      en: In the answer box, the number in brackets after `ipc`.
      zh-CN: 在答案框里填入 `ipc` 后面方括号里的数字。
    goal:
      answer:
        from: ssh node-1 'lsns -t ipc -p $(pgrep -o nginx) -n -o NS'
    hints:
      - text:
          en: Enter only the digits between the brackets of `ipc:[…]`.
          zh-CN: 只填入 `ipc:[…]` 方括号里的数字。
      - text:
          en: 'The node can fill in the PID: `$ ssh node-1 ''ls -la /proc/$(pgrep -o nginx)/ns''`'
          zh-CN: 可以让节点自己填入 PID：`$ ssh node-1 'ls -la /proc/$(pgrep -o nginx)/ns'`
    learned:
      en: 'Processes with the same number share that namespace. The node’s own numbers differ: `ssh node-1 ls -la /proc/1/ns`. An IPC namespace keeps shared memory and message queues within the pod.'
      zh-CN: 编号相同的进程共用同一个命名空间。节点自身的命名空间编号则不同：`ssh node-1 ls -la /proc/1/ns`。IPC 命名空间把共享内存和消息队列限制在 Pod 内部。

  - ask:
      en: 'Log in with `ssh node-1` and list the network namespaces: `$ lsns -t net`. Then run a command in nginx’s: `$ nsenter -t $(pgrep -o nginx) -n ip addr`'
      zh-CN: 用 `ssh node-1` 登录，列出网络命名空间：`$ lsns -t net`。然后在 nginx 的网络命名空间里运行命令：`$ nsenter -t $(pgrep -o nginx) -n ip addr`
    nodeDetails: [veth]
    wanted:
      en: '`ip addr`, run through `nsenter` with `-n` and the PID of nginx.'
      zh-CN: 用 nginx 的 PID，通过带 `-n` 的 `nsenter` 运行 `ip addr`。
    goal:
      - ran: { command: 'nsenter .*(-n|--net).* ip a', output: { matches: 'inet 10\.244\..*eth0' } }
    hints:
      - text:
          en: Type both at the node’s prompt. `-t` names the process, and `-n` its network namespace.
          zh-CN: 两条命令都要在节点的提示符下输入。`-t` 指定进程，`-n` 表示该进程的网络命名空间。
    solution:
      run: ssh node-1 'nsenter -t $(pgrep -o nginx) -n ip addr'
    nearMisses:
      - actions:
          - run: ssh node-1 nsenter -t 1 -n ip addr
    learned:
      en: You saw the pod’s eth0 and IP address without kubectl.
      zh-CN: 不用 kubectl，你也看到了 Pod 的 eth0 和 IP 地址。

  - ask:
      en: On the node, run `hostname` in the network namespace of nginx. Then run it in its UTS namespace instead, with `-u`.
      zh-CN: 在节点上，先在 nginx 的网络命名空间里运行 `hostname`，再改用 `-u`，在它的 UTS 命名空间里运行一次。
    nodeDetails: [veth]
    wanted:
      en: '`hostname` run through `nsenter` twice: with `-n`, and with `-u`.'
      zh-CN: 通过 `nsenter` 运行两次 `hostname`：一次带 `-n`，一次带 `-u`。
    steps:
      - text:
          en: Run `hostname` in the network namespace
          zh-CN: 在网络命名空间里运行 `hostname`
        entries: [1]
      - text:
          en: Run it in the UTS namespace
          zh-CN: 在 UTS 命名空间里运行它
        entries: [2]
    goal:
      - ran: { command: 'nsenter .*(-n|--net) .*hostname', output: { matches: '(?m)node-1\r?$' } }
      - ran: { command: 'nsenter .*(-u|--uts) .*hostname', output: { matches: '(?m)\bweb\r?$' } }
    hints:
      - text:
          en: Use the last command again, with `hostname` in place of `ip addr`.
          zh-CN: 沿用上一条命令，把 `ip addr` 换成 `hostname`。
      - text:
          en: '`$ nsenter -t $(pgrep -o nginx) -n hostname`, and then `$ nsenter -t $(pgrep -o nginx) -u hostname`'
          zh-CN: 先运行 `$ nsenter -t $(pgrep -o nginx) -n hostname`，再运行 `$ nsenter -t $(pgrep -o nginx) -u hostname`
    solution:
      - &net { run: ssh node-1 'nsenter -t $(pgrep -o nginx) -n hostname' }
      - &uts { run: ssh node-1 'nsenter -t $(pgrep -o nginx) -u hostname' }
    predict:
      - ask:
          en: You will enter the network namespace of pod `web` again, and run `hostname` there. What does it print?
          zh-CN: 接下来你要再次进入 Pod `web` 的网络命名空间，在里面运行 `hostname`。它会打印什么？
        options:
          - text:
              en: '`web`'
              zh-CN: '`web`'
            because:
              en: A container is not one box that you are in or out of. You entered one of its namespaces, and the name is in another.
              zh-CN: 容器并不是一个整体，可以只进入它的一部分。你进入的是网络命名空间，而主机名属于另一个命名空间。
          - text:
              en: '`node-1`'
              zh-CN: '`node-1`'
            right: true
            because:
              en: Only the network was swapped. Everything else was still the node’s.
              zh-CN: 切换的只有网络，其余命名空间仍然是节点的。
          - text:
              en: '`localhost`'
              zh-CN: '`localhost`'
            because:
              en: A network namespace has devices, addresses and ports, but no name of its own.
              zh-CN: 网络命名空间里有设备、地址和端口，但没有自己的主机名。
        experiment:
          actions: [*net, *uts]
          goal:
            - ran: { command: -n hostname, output: { equals: node-1 } }
            - ran: { command: -u hostname, output: { equals: web } }
    learned:
      en: The host name belongs to the UTS namespace. Each kind of namespace isolates one thing, and a process joins each separately.
      zh-CN: 主机名属于 UTS 命名空间。每种命名空间只隔离一样东西，进程可以分别加入。

  - ask:
      en: nginx serves the folder `/usr/share/nginx/html`, which the node does not have. List it with `ls`, in the mount namespace of nginx.
      zh-CN: nginx 的网页放在 `/usr/share/nginx/html`，节点上却没有这个目录。进入 nginx 的挂载命名空间，用 `ls` 列出该目录的内容。
    wanted:
      en: A listing that shows `index.html`, made through `nsenter`.
      zh-CN: 通过 `nsenter` 列出目录，结果里有 `index.html`。
    goal:
      ran: { command: 'nsenter |^ls', output: { contains: index.html } }
    hints:
      - text:
          en: The flag for the mount namespace is `-m`.
          zh-CN: 挂载命名空间对应的参数是 `-m`。
      - text:
          en: '`$ nsenter -t $(pgrep -o nginx) -m ls /usr/share/nginx/html`'
          zh-CN: '`$ nsenter -t $(pgrep -o nginx) -m ls /usr/share/nginx/html`'
    solution:
      run: ssh node-1 'nsenter -t $(pgrep -o nginx) -m ls /usr/share/nginx/html'
    learned:
      en: In its mount namespace, the image is the root folder. `nsenter --target PID --mount --uts --ipc --net --pid` enters all five, much as the exec command of kubectl does.
      zh-CN: 在 nginx 的挂载命名空间里，根目录就是镜像的内容。`nsenter --target PID --mount --uts --ipc --net --pid` 会同时进入这五个命名空间，kubectl 的 exec 命令原理与此相同。

  - ask:
      en: Now give a process a network namespace of its own. On the node, run `$ unshare -fn sleep 3600 &`, then `$ lsns -t net` again.
      zh-CN: 现在让一个进程拥有自己的网络命名空间。在节点上运行 `$ unshare -fn sleep 3600 &`，再运行一次 `$ lsns -t net`。
    nodeDetails: [veth]
    wanted:
      en: A running `sleep` on node-1, in a network namespace of its own.
      zh-CN: node-1 上有一个 `sleep` 在自己的网络命名空间里运行。
    goal:
      output:
        of: ssh node-1 lsns -t net
        matches: unshare|sleep
    hints:
      - text:
          en: Keep the `&` at the end, so that the process stays in the background.
          zh-CN: 末尾的 `&` 不能少，这样进程才会留在后台。
    solution:
      run: ssh node-1 'unshare -fn sleep 3600 &'
    learned:
      en: That is the first step of making a container. The namespace lasts as long as a process is in it.
      zh-CN: 这就是创建容器的第一步。只要还有进程在里面，命名空间就一直存在。

  - ask:
      en: List the addresses in your new namespace, as you did for nginx. Its process is called `unshare`.
      zh-CN: 像刚才对 nginx 那样，列出这个新命名空间里的地址。对应的进程名是 `unshare`。
    nodeDetails: [veth]
    wanted:
      en: '`ip addr`, run through `nsenter` with the PID of `unshare`.'
      zh-CN: 用 `unshare` 的 PID，通过 `nsenter` 运行 `ip addr`。
    goal:
      ran: { command: 'nsenter .*(unshare|\d|\$!).* ip [al]', output: { contains: 'lo: <LOOPBACK>' } }
    hints:
      - when: { ran: { command: 'nsenter .* ip [al]', output: { contains: eth0 } } }
        text:
          en: A list with eth0 is that of the pod or of the node. Give `-t` the PID of `unshare`, and keep `-n`.
          zh-CN: 列表里有 eth0，说明看到的是 Pod 或节点的网络。`-t` 后面要写 `unshare` 的 PID，`-n` 也不能少。
      - text:
          en: '`$ pgrep unshare` prints the PID for `nsenter`.'
          zh-CN: '`$ pgrep unshare` 会打印 `nsenter` 需要的 PID。'
      - text:
          en: '`$ nsenter -t $(pgrep unshare) -n ip addr`'
          zh-CN: '`$ nsenter -t $(pgrep unshare) -n ip addr`'
    solution:
      run: ssh node-1 'nsenter -t $(pgrep unshare) -n ip addr'
    nearMisses:
      - actions:
          - run: ssh node-1 'nsenter -t $(pgrep -o nginx) -n ip addr'
    learned:
      en: A new network namespace has no eth0, only a loopback device. For a pod, the network plugin adds a veth pair, an address and routes.
      zh-CN: 新的网络命名空间里没有 eth0，只有回环设备。Pod 的 veth 对、地址和路由，都是网络插件加上去的。

debrief:
  en: A container is a process in its own pid, network, mount, UTS and IPC namespaces. `/proc/PID/ns` names them, `nsenter` joins them, and `unshare` makes new ones.
  zh-CN: 容器就是一个进程，只是有自己的 PID、网络、挂载、UTS 和 IPC 命名空间。命名空间可以在 `/proc/PID/ns` 中查看，用 `nsenter` 加入，用 `unshare` 新建。
ability:
  en: Enter a container’s namespaces, and make a new one.
  zh-CN: 进入容器的命名空间，并自己新建一个命名空间。
docs: /docs/concepts/workloads/pods/
