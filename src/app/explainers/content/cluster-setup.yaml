question:
  en: How is a cluster built?
  zh-CN: 集群是怎样搭建起来的？
wordings:
  en: [How do I install Kubernetes with kubeadm?, What does kubeadm init do?, How does a node join a cluster?, Why is a new node NotReady?, Why must swap be turned off?, 'How do minikube, kind and kubeadm differ?', How do I set up a cluster?]
  zh-CN: [如何用 kubeadm 部署集群, kubeadm init 做了什么, 节点如何加入集群, 新装的节点为什么是 NotReady, 安装前为什么要关闭 swap, minikube、kind 和 kubeadm 的区别, 如何搭建一个集群]
answer:
  en: You install a few programs on each machine, make the first one the manager, and let the others join it. Each gets a container runtime, the kubelet and kubeadm; then come `kubeadm init` for the control plane, a network plugin, and `kubeadm join`. For learning, minikube and kind do all this on your own computer.
  zh-CN: 先在每台机器上装好几个程序，让第一台负责管理，再让其他机器加入。要装的是容器运行时、kubelet 和 kubeadm。装好后，先用 `kubeadm init` 启动控制平面，再安装网络插件，最后执行 `kubeadm join`。如果只是学习，minikube 和 kind 能在你的电脑上完成这些步骤。

cluster:
  nodes: [{ name: cp-1 }, { name: node-1 }, { name: node-2 }]
  options: { machine.bare: 'true' }
files:
  - include: flannel.yaml

thumbnail: 4
stops:
  - name: { en: Three bare machines, zh-CN: 三台空机器 }
    text:
      en: You have [three Linux machines](#zone-workers), and want them to work as one. Each has a container runtime, the **kubelet**, which runs pods, and the set-up tool **kubeadm**, and IP forwarding is on. Watch us ask them with kubectl. [Nobody answers](#chapter-output), because there is [no control plane](#zone-control-plane) to manage them yet.
      zh-CN: 你有[三台 Linux 机器](#zone-workers)，想让它们协同工作。每台都装好了容器运行时、负责运行 Pod 的 **kubelet**，以及搭建工具 **kubeadm**，也开启了 IP 转发。运行 kubectl 试试：[得不到响应](#chapter-output)，因为负责管理的[控制平面还不存在](#zone-control-plane)。
    keywords: [kubeadm, 安装, 搭建]
    do:
      - run: kubectl get nodes
    view: &flow { name: flow }
    output: true
    subject: [output]
    says:
      en: Without a control plane there is no cluster, and kubectl has nobody to talk to.
      zh-CN: 没有控制平面就没有集群，kubectl 自然连不上。
    goal:
      ran: { command: get nodes, exitCode: 1 }

  - name: { en: The first machine, zh-CN: 第一台机器 }
    text:
      en: On [cp-1](nodes//cp-1) we turn off swap, and run `kubeadm init`. It makes certificates, and writes four pod manifests into a folder that the kubelet watches. Such **static pods** need no API server, which is how [the control plane](#zone-control-plane) can start at all. cp-1 becomes the first node, but it is not Ready.
      zh-CN: 我们在 [cp-1](nodes//cp-1) 上关闭 swap，运行 `kubeadm init`。这条命令会生成证书，再把四份 Pod 清单写进 kubelet 监视的目录。这种**静态 Pod** 不需要 API 服务器，[控制平面](#zone-control-plane)正是这样从无到有启动的。cp-1 成了第一个节点，但还没有就绪。
    keywords: [kubeadm init, static pod, /etc/kubernetes/manifests, 静态 Pod]
    poll:
      question: { en: There is no API server yet. What will start the first one?, zh-CN: 现在还没有 API 服务器，该由谁来启动它？ }
      options:
        - { en: The kubelet, zh-CN: kubelet }
        - { en: The scheduler, zh-CN: 调度器 }
        - { en: A Deployment, zh-CN: 一个 Deployment }
      right: 0
      whyNot:
        - en: The scheduler only chooses nodes for pods and starts nothing. It also needs a running API server.
          zh-CN: 调度器只给 Pod 挑选节点，并不启动 Pod，而且调度器本身也离不开 API 服务器。
        - en: A Deployment is created through the API server, so there cannot be one yet.
          zh-CN: Deployment 要通过 API 服务器才能创建，所以这时还无法使用。
    do:
      - run: ssh cp-1 swapoff -a
      - run: ssh cp-1 kubeadm init --pod-network-cidr=10.244.0.0/16
      - run: ssh cp-1 ls /etc/kubernetes/manifests
    play: [setup_manifestsWritten, setup_etcdStarted, setup_apiServerStarted]
    view: *flow
    output: true
    subject: [output]
    says:
      en: kubeadm wrote four files, and the kubelet started the control plane from them.
      zh-CN: kubeadm 写入四个文件，kubelet 据此启动了控制平面。
    goal:
      - objects: { kind: node, name: cp-1, where: { 'status.conditions[type=Ready].status': 'False' } }
      - ran: { command: manifests, output: { contains: kube-apiserver.yaml } }

  - name: { en: The pod network, zh-CN: Pod 网络 }
    text:
      en: Kubernetes leaves the pods’ addresses to a **network plugin**, and kubeadm installs none. Until there is one, the node is NotReady, and even the cluster’s DNS pods wait. We apply Flannel, after relaxing SELinux so that it may write its files. With [the plugin](cni/cp-1) in place, [cp-1](nodes//cp-1) reports that it is Ready.
      zh-CN: Pod 的地址由**网络插件**分配，而 kubeadm 并不自带这种插件。安装插件之前，节点一直是 NotReady，连集群的 DNS Pod 也只能等着。我们先放宽 SELinux，好让插件写入自己的文件，再安装 Flannel。有了[插件](cni/cp-1)，[cp-1](nodes//cp-1) 随即上报自己已经就绪。
    keywords: [cni plugin not initialized, NetworkPluginNotReady]
    do:
      - run: ssh cp-1 setenforce 0
      - apply: flannel.yaml
      - run: kubectl get nodes
    play: [setup_networkInstalled]
    view: *flow
    output: true
    subject: [cni/cp-1, nodes//cp-1]
    says:
      en: With a network plugin, the first node becomes Ready.
      zh-CN: 有了网络插件，第一个节点就绪了。
    goal:
      objects: { kind: nodes, count: 1, where: &ready { 'status.conditions[type=Ready].status': 'True' } }

  - name: { en: A worker joins, zh-CN: 工作节点加入 }
    text:
      en: A worker must reach the API server, so we open port 6443 on cp-1, and prepare [node-1](nodes//node-1) as before. The `kubeadm join` command, which init has printed, holds a short-lived **token**, which lets the worker in, and a hash, by which it recognises the right cluster. Its kubelet receives a certificate, and registers the node.
      zh-CN: 工作节点必须连得上 API 服务器，所以我们在 cp-1 上开放 6443 端口，并同样准备好 [node-1](nodes//node-1)。init 打印出的 `kubeadm join` 命令里有一个短期有效的**令牌**，是加入的凭证；还有一个哈希值，用来确认没有连错集群。随后 node-1 的 kubelet 领到证书，注册为节点。
    keywords: [kubeadm join, bootstrap token, discovery-token-ca-cert-hash, '6443']
    do:
      - run: ssh cp-1 firewall-cmd --add-port=6443/tcp
      - run: ssh node-1 'swapoff -a; setenforce 0'
      # The token and the hash are those that kubeadm init prints in this cluster.
      - run: ssh node-1 kubeadm join 172.18.0.2:6443 --token 2ac193.ce98084ebd2c5295 --discovery-token-ca-cert-hash sha256:d04af036959fd8d76c59093cab2b56352d28423256fb6603ed80dd7852712021
    until: nodeReady
    play: [setup_discovered, setup_joined]
    view: *flow
    subject: [nodes//node-1]
    says:
      en: node-1 has joined, and got the network plugin by itself. node-2 is still a bare machine.
      zh-CN: node-1 已经加入，网络插件也自动装上了。node-2 还是一台空机器。
    goal:
      objects: { kind: nodes, count: 2, where: *ready }

  - name: { en: An unprepared machine, zh-CN: 没做准备的机器 }
    text:
      en: Guides list steps of preparation, but seldom say why. By default, the kubelet refuses to run while swap is on. SELinux can block the network plugin, and a firewall can block other nodes’ traffic. We join [node-2](#swap-node-2), at first without any preparation.
      zh-CN: 安装教程都会列出准备步骤，却很少说明原因。默认情况下，只要 swap 开着，kubelet 就拒绝运行；SELinux 可能拦住网络插件，防火墙则可能拦住其他节点的流量。我们让 [node-2](#swap-node-2) 加入，一开始什么准备也不做。
    keywords: [swapoff, SELinux, firewalld, 关闭防火墙]
    knobs:
      - name: steps
        label: { en: Prepare node-2, zh-CN: 给 node-2 做的准备 }
        set:
          - { value: swap, label: { en: Turn off swap, zh-CN: 关闭 swap } }
          - { value: selinux, label: { en: Relax SELinux, zh-CN: 放宽 SELinux } }
          - { value: firewall, label: { en: Stop the firewall, zh-CN: 关闭防火墙 } }
        start: ''
    do:
      - { when: { steps: swap }, run: ssh node-2 swapoff -a }
      - { when: { steps: selinux }, run: ssh node-2 setenforce 0 }
      - { when: { steps: firewall }, run: ssh node-2 systemctl stop firewalld }
      - &joinSecond
        run: ssh node-2 kubeadm join 172.18.0.2:6443 --token 2ac193.ce98084ebd2c5295 --discovery-token-ca-cert-hash sha256:d04af036959fd8d76c59093cab2b56352d28423256fb6603ed80dd7852712021
    play: [setup_kubeletSwap, setup_joined]
    view: *flow
    subject: [machine:node-2]
    says:
      en: With swap on, the kubelet does not start, so node-2 never becomes a node.
      zh-CN: swap 开着，kubelet 无法启动，node-2 也就无法注册为节点。
    goal:
      objects: { kind: nodes, count: 2 }
    measures:
      status: { output: kubectl get node node-2 --no-headers, match: '(\w*Ready)' }
      firewall: { output: ssh node-2 systemctl is-active firewalld }
    results:
      - seen: { status: null }
        says: { en: 'Swap stops the kubelet, so node-2 never registers.', zh-CN: swap 导致 kubelet 无法启动，node-2 始终没有注册。 }
      - seen: { status: NotReady }
        says: { en: 'node-2 has joined, but SELinux stops the network plugin, so it is NotReady.', zh-CN: node-2 加入了，但网络插件被 SELinux 拦住，所以节点处于 NotReady。 }
      - seen: { firewall: active }
        says: { en: 'node-2 is Ready, as it is the kubelet that calls cp-1. Traffic from other nodes still needs open ports.', zh-CN: node-2 就绪了，因为 kubelet 是主动向外连接的。要接收其他节点的流量，仍需开放端口。 }
      - says: { en: 'node-2 is Ready, but has no firewall. In production, open only the ports that it needs.', zh-CN: node-2 就绪了，但失去了防火墙的保护。生产环境应该只开放必要的端口。 }
    turn:
      ask: { en: make node-2 Ready with only two of the steps., zh-CN: 只做其中两步，就让 node-2 就绪。 }
      seen: { status: Ready, firewall: active }
      parts:
        status: { en: 'node-2 is Ready', zh-CN: 'node-2 就绪' }
        firewall: { en: 'only two steps', zh-CN: '只做两步' }
      solution: { steps: 'swap,selinux' }

  - name: { en: The finished cluster, zh-CN: 搭好的集群 }
    text:
      en: We repair node-2, and start [an application](deployments.apps/default/web). [Its pods](pods/default/web-*) go to the workers, because kubeadm has reserved [cp-1](nodes//cp-1) with a **taint**. You will seldom do all this by hand. **kind** runs kubeadm in containers that act as machines, **minikube** in a container or a virtual machine, and cloud services run the control plane for you.
      zh-CN: 修好 node-2 之后，我们部署[一个应用](deployments.apps/default/web)。[它的 Pod](pods/default/web-*) 都去了工作节点，因为 kubeadm 用**污点**把 [cp-1](nodes//cp-1) 留给了控制平面。这些步骤其实很少需要手动完成：**kind** 用容器充当机器，在里面运行 kubeadm；**minikube** 用的是容器或虚拟机；云上的托管服务则直接替你运行控制平面。
    keywords: [minikube, kind cluster, managed Kubernetes, 托管集群]
    do:
      - run: ssh node-2 'kubeadm reset --force; swapoff -a; setenforce 0'
      - *joinSecond
      - run: kubectl create deployment web --image=nginx:1.27 --replicas=2
    since: 3
    play: [createPods, start]
    view: { name: cluster, without: [lanes, namespaces] }
    cause: { kind: schedule, of: web }
    subject: [deployments.apps/default/web]
    says:
      en: Three nodes are Ready, and the application runs on the two workers.
      zh-CN: 三个节点都已就绪，应用运行在两个工作节点上。
    goal:
      - objects: { kind: nodes, count: 3, where: *ready }
      - objects: { kind: pods, count: 2, where: { status.phase: Running, spec.nodeName: { not: cp-1 } } }

table:
  - [{ en: Tool, zh-CN: 工具 }, { en: The nodes are, zh-CN: 节点是什么 }, { en: Suits, zh-CN: 适用场景 }]
  - [kubeadm, { en: Your own machines, zh-CN: 自己的机器 }, { en: A cluster that you run, zh-CN: 自建集群 }]
  - [kind, { en: Containers, zh-CN: 容器 }, { en: Tests, zh-CN: 测试 }]
  - [minikube, { en: Containers or virtual machines, zh-CN: 容器或虚拟机 }, { en: Learning, zh-CN: 学习 }]
  - [{ en: A cloud service, zh-CN: 托管服务 }, { en: Rented machines, zh-CN: 租用的机器 }, { en: Production, zh-CN: 生产环境 }]

quiz:
  stop: 3
  ask:
    en: '`kubeadm init` and two joins have succeeded. kubectl lists three nodes, but all stay NotReady. What is most likely missing?'
    zh-CN: '`kubeadm init` 和两次 join 都成功了，kubectl 能列出三个节点，但节点一直处于 NotReady。最可能缺了什么？'
  options:
    - text: { en: A valid token for the workers, zh-CN: 工作节点的有效令牌 }
      because: { en: 'Without one, the workers would not be listed at all.', zh-CN: 没有令牌，工作节点根本不会出现在列表里。 }
    - text: { en: A network plugin, zh-CN: 网络插件 }
      right: true
      because: { en: 'kubeadm installs none, and a node is not Ready without one.', zh-CN: kubeadm 不会安装网络插件，节点因此无法就绪。 }
    - text: { en: A running API server, zh-CN: 正在运行的 API 服务器 }
      because: { en: It has just answered kubectl., zh-CN: API 服务器刚刚还响应了 kubectl。 }
lesson: cluster-setup
docs: /docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
