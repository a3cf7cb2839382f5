id: cluster-setup
revision: 3
title:
  en: Setting up a cluster
  zh-CN: 搭建集群
about:
  en: Turn three bare machines into a cluster with kubeadm, and see what each step is for.
  zh-CN: 用 kubeadm 把三台裸机组成集群，看清每一步的作用。
cluster:
  nodes: [{ name: cp-1 }, { name: node-1 }, { name: node-2 }]
  options: { machine.bare: 'true' }
view: flow

files:
  - include: flannel.yaml

tasks:
  - ask:
      en: You have three machines, with containerd, the kubelet and kubeadm installed. Try to list the nodes with kubectl. Which port does it fail to connect to?
      zh-CN: 你有三台机器，都装好了 containerd、kubelet 和 kubeadm。试着用 kubectl 列出节点。kubectl 连不上的是哪个端口？
    hints:
      - text:
          en: Type `$ kubectl get nodes`. In the error, the port follows the address and a colon.
          zh-CN: 输入 `$ kubectl get nodes`。错误信息里，地址和冒号后面的就是端口。
    wanted:
      en: In the answer box, the port in kubectl’s error.
      zh-CN: 在答案框里填入 kubectl 报错里的端口。
    goal:
      answer: { is: 6443 }
    solution:
      run: kubectl get nodes
    learned:
      en: 'kubectl only talks to the API server, and there is none yet: nothing listens on its port, 6443.'
      zh-CN: kubectl 只和 API 服务器通信，而现在还没有 API 服务器：6443 端口上没有程序监听。

  - ask:
      en: 'Start the control plane on cp-1 without preparing the machine, and watch what happens: `ssh cp-1 kubeadm init`'
      zh-CN: 先不做任何准备，直接在 cp-1 上启动控制平面，看看会怎样：`ssh cp-1 kubeadm init`
    predict:
      - ask:
          en: Swap is still on, as on many new machines. You are about to start the control plane on cp-1 with `kubeadm init` all the same. How will that end?
          zh-CN: 和许多新装的机器一样，cp-1 还开着 swap。接下来你要直接用 `kubeadm init` 在上面启动控制平面。结果会怎样？
        options:
          - text:
              en: kubeadm refuses at once
              zh-CN: kubeadm 立刻拒绝执行
            because:
              en: Older versions did, and older guides say so. Today its preflight check lets you go on.
              zh-CN: 旧版本确实如此，旧教程也这么写。如今它的预检不会再拦住你。
          - text:
              en: kubeadm waits, and then gives up
              zh-CN: kubeadm 等待许久后放弃
            right: true
            because:
              en: kubeadm starts no component itself. It writes files, and waits four minutes for a healthy kubelet.
              zh-CN: kubeadm 自己不启动任何控制平面组件。它只写文件，然后用四分钟等待 kubelet 正常运行。
          - text:
              en: It works, but the cluster is slower
              zh-CN: 能成功，只是集群会慢一些
            because:
              en: 'A node can run with swap, but only if its kubelet is configured with `failSwapOn: false`.'
              zh-CN: '节点可以开着 swap 运行，但前提是给 kubelet 配置了 `failSwapOn: false`。'
        experiment:
          actions:
            - run: ssh cp-1 kubeadm init
            - run: sleep 90
          goal:
            ran: { command: kubeadm init, output: { contains: kubelet is not healthy after } }
    wanted:
      en: A `kubeadm init` on cp-1 that gets as far as waiting for the kubelet.
      zh-CN: 在 cp-1 上运行 `kubeadm init`，直到它开始等待 kubelet。
    goal:
      ran: { command: kubeadm init, output: { matches: 'kubelet is (not )?healthy after' } }
    solution:
      run: ssh cp-1 kubeadm init
    learned:
      en: 'For kubeadm, swap is only a warning. It is the kubelet that by default refuses to run with swap on: `ssh cp-1 journalctl -u kubelet -n 4`. Without a kubelet, nothing starts the control plane.'
      zh-CN: 对 kubeadm 来说，swap 只是一条警告。真正拒绝运行的是 kubelet，因为它默认不允许开启 swap：`ssh cp-1 journalctl -u kubelet -n 4`。没有 kubelet，控制平面也就启动不了。

  - ask:
      en: 'Undo the attempt with `ssh cp-1 kubeadm reset --force`. Then turn swap off now, `ssh cp-1 swapoff -a`, and for later boots: `ssh cp-1 sed -i /swap/d /etc/fstab`'
      zh-CN: 先用 `ssh cp-1 kubeadm reset --force` 撤销这次尝试。再关闭 swap：`ssh cp-1 swapoff -a`，并确保重启后也不再开启：`ssh cp-1 sed -i /swap/d /etc/fstab`
    wanted:
      en: cp-1 reset, with swap off and no swap line in `/etc/fstab`.
      zh-CN: cp-1 已重置，swap 已关闭，`/etc/fstab` 里没有 swap 那一行。
    steps:
      - text:
          en: Reset cp-1
          zh-CN: 重置 cp-1
        entries: [1]
      - text:
          en: Turn swap off now
          zh-CN: 立即关闭 swap
        entries: [2]
      - text:
          en: Remove swap from `/etc/fstab`
          zh-CN: 从 `/etc/fstab` 里删掉 swap
        entries: [3]
    goal:
      - output: { of: ssh cp-1 test -e /etc/kubernetes/kubelet.conf, exitCode: 1 }
      - output: { of: ssh cp-1 free, matches: 'Swap: +0 ' }
      - not:
          output: { of: ssh cp-1 cat /etc/fstab, matches: '(?m)^/swapfile' }
    solution:
      - run: ssh cp-1 kubeadm reset --force
      - run: ssh cp-1 swapoff -a
      - run: ssh cp-1 sed -i /swap/d /etc/fstab
    learned:
      en: '`swapoff` lasts until the next boot. With swap still in /etc/fstab, the first reboot would take the cluster down.'
      zh-CN: '`swapoff` 只在下次开机前有效。如果 /etc/fstab 里还留着 swap，第一次重启就会让集群停摆。'

  - ask:
      en: Run `kubeadm init` on cp-1 again. This time name the range of pod addresses, with `--pod-network-cidr=10.244.0.0/16`.
      zh-CN: 在 cp-1 上再运行一次 `kubeadm init`，这次用 `--pod-network-cidr=10.244.0.0/16` 指定 Pod 网段。
    hints:
      - text:
          en: Type `$ ssh cp-1 kubeadm init --pod-network-cidr=10.244.0.0/16`
          zh-CN: 输入 `$ ssh cp-1 kubeadm init --pod-network-cidr=10.244.0.0/16`
      - when: { output: { of: ssh cp-1 test -e /etc/kubernetes/kubelet.conf, exitCode: 0 } }
        text:
          en: cp-1 has the files of a `kubeadm init` already. To try again, with the range `10.244.0.0/16`, first run `$ ssh cp-1 kubeadm reset --force`.
          zh-CN: cp-1 上已经有 `kubeadm init` 写下的文件。要用网段 `10.244.0.0/16` 重来一次，先运行 `$ ssh cp-1 kubeadm reset --force`。
    wanted:
      en: A control plane on cp-1, with the pod range `10.244.0.0/16`.
      zh-CN: cp-1 上有控制平面，Pod 网段是 `10.244.0.0/16`。
    goal:
      - objects: { kind: node, name: cp-1, where: { spec.podCIDR: { matches: '^10\.244\.' } } }
      - objects: { kind: deployment, name: coredns, namespace: kube-system }
      - output: { of: ssh cp-1 cat /etc/kubernetes/manifests/kube-controller-manager.yaml, contains: 10.244.0.0/16 }
    solution:
      run: ssh cp-1 kubeadm init --pod-network-cidr=10.244.0.0/16
    learned:
      en: 'kubeadm wrote four files, and the kubelet started them as static pods: `ssh cp-1 ls /etc/kubernetes/manifests`. The control plane is made of pods: `kubectl get pods -n kube-system`'
      zh-CN: kubeadm 写了四个文件，kubelet 把它们作为静态 Pod 启动：`ssh cp-1 ls /etc/kubernetes/manifests`。控制平面本身就是 Pod：`kubectl get pods -n kube-system`

  - ask:
      en: 'cp-1 is NotReady, because it has no network plugin. The plugin must write to the machine’s disk, so first relax SELinux: run `setenforce 0` on cp-1. Then apply `flannel.yaml`.'
      zh-CN: cp-1 没有网络插件，所以是 NotReady。插件要写入机器的磁盘，因此先放宽 SELinux：在 cp-1 上运行 `setenforce 0`。然后应用 `flannel.yaml`。
    hints:
      - text:
          en: Type `$ ssh cp-1 setenforce 0`, and then `$ kubectl apply -f flannel.yaml`
          zh-CN: 先输入 `$ ssh cp-1 setenforce 0`，再输入 `$ kubectl apply -f flannel.yaml`
      - when: { objects: { kind: pods, namespace: kube-flannel } }
        text:
          en: If SELinux has already stopped the plugin, relax it, and type `$ kubectl delete pods --all -n kube-flannel` to retry at once.
          zh-CN: 如果插件已经被 SELinux 拦住，先放宽 SELinux，再输入 `$ kubectl delete pods --all -n kube-flannel` 让插件立刻重试。
    wanted:
      en: Flannel running on cp-1, so that the node is Ready.
      zh-CN: Flannel 在 cp-1 上运行，节点变为 Ready。
    steps:
      - text:
          en: Relax SELinux on cp-1
          zh-CN: 放宽 cp-1 上的 SELinux
        goal:
          output: { of: 'ssh cp-1 getenforce', matches: 'Permissive|Disabled' }
      - text:
          en: Apply `flannel.yaml`, so that cp-1 is Ready
          zh-CN: 应用 `flannel.yaml`，让 cp-1 变为 Ready
        entries: [1]
    goal:
      objects:
        kind: node
        name: cp-1
        where:
          status.conditions[type=Ready].status: 'True'
    solution:
      - run: ssh cp-1 setenforce 0
      - apply: flannel.yaml
    learned:
      en: Flannel is a DaemonSet, so every node that joins will get it too. To keep SELinux permissive after a reboot, you would also edit /etc/selinux/config. The grey note means that Wheelhouse simulates only Flannel’s effect.
      zh-CN: Flannel 是一个 DaemonSet，以后加入的每个节点都会运行它。要让 SELinux 重启后仍是 permissive，还得修改 /etc/selinux/config。灰色的提示表示 Wheelhouse 只模拟了 Flannel 的效果。

  - ask:
      en: 'Prepare the first worker, and turn off its firewall too: `ssh node-1 "swapoff -a; sed -i /swap/d /etc/fstab; setenforce 0; systemctl disable --now firewalld"`. Then do the same on node-2.'
      zh-CN: 准备第一台工作节点，顺便关掉它的防火墙：`ssh node-1 "swapoff -a; sed -i /swap/d /etc/fstab; setenforce 0; systemctl disable --now firewalld"`。然后在 node-2 上照做一遍。
    hints:
      - when:
          any:
            - output: { of: &node1 ssh node-1 "free; getenforce; systemctl is-active firewalld; grep -c ^/swapfile /etc/fstab", matches: &partly '(?s)Swap: +0 .*(Enforcing|\nactive|\n1$)' }
            - output: { of: &node2 ssh node-2 "free; getenforce; systemctl is-active firewalld; grep -c ^/swapfile /etc/fstab", matches: *partly }
        text:
          en: A worker is only partly prepared. Each needs all four commands.
          zh-CN: 有一台工作节点的准备工作还没做完。每台都要执行全部四条命令。
      - text:
          en: In the terminal, the Up key brings back the last command. Change the name of the machine.
          zh-CN: 在终端里按 ↑ 可以调出上一条命令，改掉机器名即可。
      - text:
          en: Type `$ ssh node-2 "swapoff -a; sed -i /swap/d /etc/fstab; setenforce 0; systemctl disable --now firewalld"`
          zh-CN: 输入 `$ ssh node-2 "swapoff -a; sed -i /swap/d /etc/fstab; setenforce 0; systemctl disable --now firewalld"`
    wanted:
      en: 'On both node-1 and node-2: swap off and out of `/etc/fstab`, SELinux relaxed, and `firewalld` stopped.'
      zh-CN: 在 node-1 和 node-2 上都做到：关闭 swap 并把它从 `/etc/fstab` 中去掉，放宽 SELinux，停止 `firewalld`。
    steps:
      - text:
          en: Prepare node-1
          zh-CN: 准备好 node-1
        entries: [1]
      - text:
          en: Prepare node-2
          zh-CN: 准备好 node-2
        entries: [2]
    goal:
      - output: { of: *node1, matches: &prepared '(?s)Swap: +0 .*(Permissive|Disabled)\s+inactive\s+0$' }
      - output: { of: *node2, matches: *prepared }
    solution:
      - run: ssh node-1 "swapoff -a; sed -i /swap/d /etc/fstab; setenforce 0; systemctl disable --now firewalld"
      - run: ssh node-2 "swapoff -a; sed -i /swap/d /etc/fstab; setenforce 0; systemctl disable --now firewalld"
    nearMisses:
      - actions:
          - run: ssh node-1 "swapoff -a; sed -i /swap/d /etc/fstab; setenforce 0; systemctl disable --now firewalld"
          - run: ssh node-2 "swapoff -a; setenforce 0"
    learned:
      en: Every node runs a kubelet and the network plugin, so every machine needs the same preparation.
      zh-CN: 每个节点都运行 kubelet 和网络插件，所以每台机器都要做同样的准备。

  - ask:
      en: 'kubeadm on cp-1 prints the command that joins a worker. Run that command on a worker, and read how it ends: `ssh node-1 $(ssh cp-1 kubeadm token create --print-join-command)`'
      zh-CN: cp-1 上的 kubeadm 会打印加入集群的命令。在一台工作节点上运行这条命令，看看最后的结果：`ssh node-1 $(ssh cp-1 kubeadm token create --print-join-command)`
    hints:
      - text:
          en: The part in `$(…)` runs first, and its output becomes the command for node-1. kubeadm keeps trying for five minutes.
          zh-CN: '`$(…)` 里的部分先运行，它的输出就是交给 node-1 的命令。kubeadm 会持续尝试五分钟。'
    wanted:
      en: The whole `kubeadm join` command, run on node-1 to its end.
      zh-CN: 在 node-1 上把完整的 `kubeadm join` 命令运行到结束。
    goal:
      any:
        - ran: { command: kubeadm join, output: { contains: validate the identity } }
        - objects: { kind: node, name: node-1 }
    solution:
      - run: ssh cp-1 kubeadm token create abcdef.0123456789abcdef
      - run: ssh node-1 kubeadm join 172.18.0.2:6443 --token abcdef.0123456789abcdef --discovery-token-unsafe-skip-ca-verification
    learned:
      en: A worker must reach the API server on port 6443 of cp-1. While the firewall there rejects it, kubeadm ends with “no route to host”. Your kubectl gets through because it counts as running on cp-1.
      zh-CN: 工作节点必须连上 cp-1 的 6443 端口才能找到 API 服务器。只要 cp-1 的防火墙还拦着，kubeadm 最终就会报“no route to host”。你的 kubectl 能连上，是因为它相当于在 cp-1 上运行。

  - ask:
      en: Turn off `firewalld` on cp-1, as you did on the workers. Then join node-1 and node-2.
      zh-CN: 像在工作节点上那样，关闭 cp-1 的 `firewalld`。然后让 node-1 和 node-2 加入集群。
    hints:
      - text:
          en: 'Type `$ ssh cp-1 systemctl disable --now firewalld`. Opening the one port works too: `$ ssh cp-1 firewall-cmd --add-port=6443/tcp`'
          zh-CN: 输入 `$ ssh cp-1 systemctl disable --now firewalld`。只放行那一个端口也可以：`$ ssh cp-1 firewall-cmd --add-port=6443/tcp`
      - text:
          en: Type `$ ssh node-1 $(ssh cp-1 kubeadm token create --print-join-command)`, and the same for node-2. After a join that failed halfway, run `kubeadm reset --force` on that worker.
          zh-CN: 输入 `$ ssh node-1 $(ssh cp-1 kubeadm token create --print-join-command)`，node-2 同理。如果加入到一半失败了，先在那台机器上运行 `kubeadm reset --force`。
    wanted:
      en: Three nodes that are Ready.
      zh-CN: 三个节点都是 Ready。
    steps:
      - text:
          en: Turn off `firewalld` on cp-1, or open port 6443
          zh-CN: 关闭 cp-1 上的 `firewalld`，或放行 6443 端口
        goal:
          output: { of: 'ssh cp-1 "systemctl is-active firewalld; firewall-cmd --list-ports"', matches: 'inactive|6443/tcp' }
      - text:
          en: Join node-1
          zh-CN: 让 node-1 加入集群
        goal:
          objects: { kind: node, name: node-1 }
      - text:
          en: Join node-2
          zh-CN: 让 node-2 加入集群
        goal:
          objects: { kind: node, name: node-2 }
      - text:
          en: All three nodes are Ready
          zh-CN: 三个节点都变为 Ready
        entries: [1]
    goal:
      objects:
        kind: node
        where:
          status.conditions[type=Ready].status: 'True'
        count: 3
    solution:
      - run: ssh cp-1 systemctl disable --now firewalld
      - run: ssh cp-1 kubeadm token create worker.0123456789abcdef
      - run: ssh node-1 kubeadm join 172.18.0.2:6443 --token worker.0123456789abcdef --discovery-token-unsafe-skip-ca-verification
      - run: ssh node-2 kubeadm join 172.18.0.2:6443 --token worker.0123456789abcdef --discovery-token-unsafe-skip-ca-verification
    learned:
      en: 'Three nodes are Ready: `kubectl get nodes`. In production, keep the firewall. Open 6443 and etcd’s 2379–2380 on the control plane, and on every node 10250, 10256, Flannel’s UDP 8472 and the node ports 30000–32767.'
      zh-CN: 三个节点都已 Ready：`kubectl get nodes`。生产环境应保留防火墙：控制平面放行 6443 和 etcd 的 2379–2380；每个节点放行 10250、10256、Flannel 的 UDP 8472，以及节点端口 30000–32767。

debrief:
  en: The kubelet needs swap off by default, SELinux must not block the network plugin, and workers must reach port 6443. kubeadm only writes files and objects; the kubelet starts everything.
  zh-CN: kubelet 默认要求关闭 swap，网络插件不能被 SELinux 拦住，工作节点要能连上 6443 端口。kubeadm 只负责写文件和对象，真正启动各组件的是 kubelet。
ability:
  en: Build a cluster from bare machines with kubeadm.
  zh-CN: 用 kubeadm 把几台新装的机器搭成集群。
docs: /docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
