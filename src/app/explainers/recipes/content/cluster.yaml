- id: local-cluster
  question:
    en: How do I get a real cluster to learn on?
    zh-CN: 怎样在自己的电脑上装一个集群来学习？
  wordings:
    en: ['Install Kubernetes on Windows, macOS or Linux', 'minikube, kind, k3s or kubeadm?', Set up a single-node cluster, Try Kubernetes at home on my laptop]
    zh-CN: [如何安装 k8s 学习环境, minikube、kind 和 k3s 怎么选, 单机部署 Kubernetes, 在自己电脑上玩 k8s]
  answer:
    en: On Windows, macOS or Linux, install Docker, kubectl and either minikube or kind, and allow about 2 CPUs and 2 GB of memory. k3s suits a small Linux server, and kubeadm several machines of your own. For production, a managed cluster such as EKS, GKE or AKS runs the control plane for you.
    zh-CN: 在 Windows、macOS 或 Linux 上安装 Docker、kubectl，再装 minikube 或 kind，并留出大约 2 个 CPU 和 2 GB 内存。k3s 适合小型 Linux 服务器，kubeadm 适合自己的多台机器。生产环境可以用云厂商的托管集群，控制平面由厂商负责运行。
  simulated: false
  commands:
    - minikube start
    - kubectl --context minikube get nodes
  docs: /docs/tasks/tools/
  explainer: cluster-setup

- id: kubeadm-cluster
  question:
    en: How do I set up a cluster on my own machines?
    zh-CN: 怎样用自己的机器搭建集群？
  wordings:
    en: [Install a multi-node cluster with kubeadm, Nodes are NotReady after kubeadm init, Does kubeadm need root?]
    zh-CN: [用 kubeadm 部署多节点集群, 初始化之后节点是 NotReady, 安装集群必须用 root 吗]
  answer:
    en: Install containerd, the kubelet and kubeadm on each machine, turn swap off and IP forwarding on, and open the required ports. As root or with `sudo`, run `kubeadm init` on the first machine and the `kubeadm join` line that it prints on the others; afterwards kubectl needs no root. The nodes stay NotReady until you install a network plugin, such as Flannel, which is under Add-ons here, and on real machines first needs `modprobe br_netfilter`.
    zh-CN: 在每台机器上安装 containerd、kubelet 和 kubeadm，关闭交换分区，开启 IP 转发，并开放所需的端口。以 root 用户或通过 `sudo`，在第一台机器上执行 `kubeadm init`，再到其他机器上执行它输出的 `kubeadm join` 命令；之后使用 kubectl 不需要 root。装上网络插件之前，节点会一直是 NotReady；在这里可以从“附加组件”里安装 Flannel，在真实的机器上还要先执行 `modprobe br_netfilter`。
  cluster: {nodes: [{name: cp-1}, {name: node-1}], options: {machine.bare: 'true'}}
  setup:
    commands:
      - for m in cp-1 node-1; do ssh $m 'swapoff -a; setenforce 0; systemctl disable --now firewalld'; done
  commands:
    - run: ssh cp-1 kubeadm init --pod-network-cidr=10.244.0.0/16
      prints: initialized successfully
    - run: ssh node-1 $(ssh cp-1 kubeadm token create --print-join-command)
      prints: has joined the cluster
    - run: kubectl get nodes
      prints: node-1 +NotReady
  docs: /docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
  explainer: cluster-setup

- id: kubeadm-fails
  question:
    en: How do I find out why kubeadm init or kubeadm join fails?
    zh-CN: kubeadm init 或 kubeadm join 失败，怎样排查？
  wordings:
    en: [kubeadm times out waiting for the control plane, Preflight errors, The kubelet is not running, A node fails to join the cluster]
    zh-CN: [集群初始化失败, 初始化控制平面时卡住或超时, kubelet 启动失败, 节点加入集群失败]
  answer:
    en: Fix each preflight error that it prints, and after a timeout read `journalctl -u kubelet`. The usual causes are swap, a stopped runtime, cgroup v1 (refused since 1.35), a cgroup driver other than the kubelet’s (only before containerd 2, which tells the kubelet its driver), images that cannot be pulled, and for a join, an expired token or a firewall that blocks port 6443. Before you try again, run `kubeadm reset` on that machine only, because it erases the machine’s certificates and any etcd data.
    zh-CN: 先逐条解决它输出的预检错误；如果是超时，就查看 `journalctl -u kubelet`。常见原因有：没有关闭交换分区、容器运行时没有运行、机器使用 cgroup v1（从 1.35 起 kubelet 拒绝启动）、cgroup 驱动与 kubelet 不一致（仅限 containerd 2 以前，新版中 kubelet 会从运行时获知驱动）、镜像拉取失败；加入节点时还可能是令牌过期，或防火墙挡住了 6443 端口。重试之前先执行 `kubeadm reset`，但只能在出错的那台机器上执行，因为它会清除本机的证书和 etcd 数据。
  cluster: {nodes: [{name: cp-1}], options: {machine.bare: 'true'}}
  setup:
    commands:
      - ssh cp-1 'setenforce 0; systemctl disable --now firewalld'
  commands:
    - run: ssh cp-1 kubeadm init --pod-network-cidr=10.244.0.0/16
      fails: true
    - run: ssh cp-1 journalctl -u kubelet -n 4
      prints: swap
    - ssh cp-1 swapoff -a
    - ssh cp-1 kubeadm reset -f
    - run: ssh cp-1 kubeadm init --pod-network-cidr=10.244.0.0/16
      prints: initialized successfully
  docs: /docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/
  explainer: cluster-setup

- id: container-runtime
  question:
    en: How do I choose between containerd and Docker for my nodes?
    zh-CN: 节点的容器运行时该选 containerd 还是 Docker？
  wordings:
    en: [Does Kubernetes still need Docker?, Which container runtime does a node use?, docker ps shows no containers on the node]
    zh-CN: [不安装 Docker 行不行, k8s 弃用 Docker 了吗, 节点上 docker ps 看不到容器]
  answer:
    en: 'A node needs only a runtime that speaks CRI, usually containerd or CRI-O, and since Kubernetes 1.24, Docker Engine works only through the adapter cri-dockerd. Images built with Docker run on all of them. With containerd, use `crictl` on the node: `docker ps` does not show its containers, and images from `docker pull` are not in its store.'
    zh-CN: 节点只需要一个支持 CRI 的容器运行时，通常是 containerd 或 CRI-O；从 Kubernetes 1.24 起，Docker Engine 必须通过适配器 cri-dockerd 才能使用。用 Docker 构建的镜像在这些运行时上都能用。使用 containerd 时，在节点上请用 `crictl`：`docker ps` 看不到这些容器，`docker pull` 拉取的镜像 kubelet 也用不上。
  cluster: {nodes: 1}
  setup:
    commands:
      - kubectl run web --image=nginx:1.27
  commands:
    - run: kubectl get nodes -o wide
      prints: containerd://
    - run: ssh node-1 crictl ps
      prints: Running +web
  docs: /docs/setup/production-environment/container-runtimes/
  explainer: components

- id: join-node
  question:
    en: How do I add a node when the join command is lost or has expired?
    zh-CN: 加入命令丢了或令牌过期了，怎样添加节点？
  wordings:
    en: [Add a worker node to an existing cluster, Get the kubeadm join token again, Add one more machine or server]
    zh-CN: [新节点如何加入集群, 重新生成 kubeadm join 的 token, 给集群再加一台机器]
  answer:
    en: The token of `kubeadm init` expires after 24 hours. Create a new one on a control-plane machine, which prints the whole command, and run that on the new node. A machine that has been in a cluster before needs `kubeadm reset` first, which erases what it has of that cluster.
    zh-CN: '`kubeadm init` 生成的令牌 24 小时后过期。在控制平面机器上新建令牌，把输出的完整命令拿到新节点上执行即可。曾经加入过集群的机器要先执行 `kubeadm reset`，这会清除原集群留下的配置和数据。'
  cluster: {nodes: [{name: cp-1}, {name: node-1}], options: {machine.bare: 'true'}}
  setup:
    commands:
      - for m in cp-1 node-1; do ssh $m 'swapoff -a; setenforce 0; systemctl disable --now firewalld'; done
      - ssh cp-1 kubeadm init --pod-network-cidr=10.244.0.0/16
  commands:
    - JOIN=$(ssh cp-1 kubeadm token create --print-join-command)
    - run: ssh node-1 $JOIN
      prints: has joined the cluster
    - run: kubectl get nodes
      prints: node-1
  docs: /docs/tasks/administer-cluster/kubeadm/adding-linux-nodes/
  explainer: cluster-setup

- id: node-not-ready
  question:
    en: How do I find out why a node is NotReady?
    zh-CN: 节点变成 NotReady，怎样排查？
  wordings:
    en: [A new worker node stays NotReady, The kubelet stopped posting node status, See the logs of the kubelet, A machine is offline or unhealthy]
    zh-CN: [节点状态异常怎么办, kubelet 启动失败, 查看 kubelet 日志, 有台机器掉线了]
  answer:
    en: Read the node’s conditions. `Unknown` means that its kubelet has stopped reporting, so log in and look at `systemctl status kubelet` and `journalctl -u kubelet`. `False` comes with the kubelet’s own reason, often a missing network plugin or a stopped runtime.
    zh-CN: 先看节点的状况（Conditions）。`Unknown` 表示 kubelet 不再上报，请登录节点查看 `systemctl status kubelet` 和 `journalctl -u kubelet`。`False` 则会附带 kubelet 给出的原因，常见的是缺少网络插件或容器运行时没有运行。
  setup:
    commands:
      - ssh node-2 systemctl stop kubelet
      - sleep 60
  commands:
    - run: kubectl describe node node-2 | grep -w Ready
      prints: Unknown.*Kubelet stopped posting
    - run: ssh node-2 systemctl is-active kubelet
      prints: inactive
      fails: true
    - ssh node-2 systemctl start kubelet
    - run: kubectl get nodes
      prints: node-2 +Ready
  docs: /docs/tasks/debug/debug-cluster/
  explainer: self-healing

- id: control-plane-pods
  question:
    en: How do I let pods run on the control-plane node?
    zh-CN: 怎样让 Pod 可以调度到控制平面节点上？
  wordings:
    en: [Remove the taint from the master node, Pods are Pending on a single-node cluster, See the taints of a node]
    zh-CN: [让 master 节点参与调度, 去除污点, 单节点集群的 Pod 一直 Pending]
  answer:
    en: A control-plane machine is a node too, with a kubelet that runs the control plane’s own pods and the network plugin, but kubeadm taints it, so in a cluster of one machine your pods stay Pending. Find the taint with `kubectl describe node`, and remove it by naming it with a minus sign at the end. In production, leave it so that applications cannot starve the control plane, and give a pod that must run there a toleration with the same key and effect.
    zh-CN: 控制平面的机器也是节点，同样装有 kubelet，用来运行控制平面组件和网络插件的 Pod；但 kubeadm 会给它加上污点，所以在只有一台机器的集群里，你的 Pod 会一直 Pending。用 `kubectl describe node` 查看污点，在污点名后面加一个减号就能去掉。生产环境请保留污点，以免应用挤占控制平面的资源；必须在那里运行的 Pod，给它加上键和效果都相同的容忍度。
  cluster: {nodes: 1}
  setup:
    commands:
      - kubectl taint node node-1 node-role.kubernetes.io/control-plane:NoSchedule
      - kubectl run web --image=nginx:1.27
  commands:
    - run: kubectl get pod web
      prints: Pending
    - run: kubectl describe node node-1 | grep Taints
      prints: control-plane:NoSchedule
    - kubectl taint nodes --all node-role.kubernetes.io/control-plane-
    - run: kubectl get pod web
      prints: Running
  docs: /docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/#control-plane-node-isolation
  explainer: taints

- id: ingress-controller
  question:
    en: How do I install an ingress controller?
    zh-CN: 怎样安装 Ingress 控制器？
  wordings:
    en: [What replaces ingress-nginx?, Install Traefik with Helm]
    zh-CN: [ingress-nginx 退役后用什么, 用 Helm 安装 Traefik]
  answer:
    en: Kubernetes comes without one, and ingress-nginx, which most guides use, has had no fixes since March 2026. Install a maintained one, such as Traefik, and name its class in your Ingresses. Its own Service is of type LoadBalancer, so without a cloud you need MetalLB or its node ports.
    zh-CN: Kubernetes 不自带 Ingress 控制器，而多数教程使用的 ingress-nginx 自 2026 年 3 月起已停止维护。请安装一个仍在维护的控制器，例如 Traefik，并在 Ingress 里写明它的 IngressClass。控制器的 Service 是 LoadBalancer 类型，不在云上时需要 MetalLB，或者使用它的节点端口。
  simulated: false
  commands:
    - helm --kube-context CONTEXT install traefik traefik --repo https://traefik.github.io/charts -n traefik --create-namespace
    - kubectl --context CONTEXT get ingressclasses
  docs: /docs/concepts/services-networking/ingress-controllers/
  explainer: ingress

- id: default-storage
  question:
    en: How do I add storage to a cluster whose PVCs stay Pending?
    zh-CN: 自建集群里 PVC 一直 Pending，怎样添加存储？
  wordings:
    en: [Install a provisioner for NFS or local disks, Set the default StorageClass, pod has unbound immediate PersistentVolumeClaims]
    zh-CN: [设置默认的 StorageClass, 用 NFS 动态创建 PV, 集群没有存储类]
  answer:
    en: minikube and kind come with a default StorageClass, but a kubeadm cluster has none, so nothing creates volumes for claims. Install a provisioner, such as local-path-provisioner, whose data stays on one node’s disk, or the NFS CSI driver for a shared server. Then mark its class as the default, for claims that name none.
    zh-CN: minikube 和 kind 自带默认的 StorageClass，kubeadm 搭建的集群却没有，所以没有组件为 PVC 创建卷。请安装一个制备器，例如 local-path-provisioner（数据只存在一个节点的磁盘上），或 NFS CSI 驱动（用共享服务器）。然后把它的 StorageClass 设为默认，供没有指定 StorageClass 的 PVC 使用。
  simulated: false
  commands:
    - kubectl --context CONTEXT get storageclasses
    - kubectl --context CONTEXT apply -f https://raw.githubusercontent.com/rancher/local-path-provisioner/v0.0.37/deploy/local-path-storage.yaml
    - kubectl --context CONTEXT annotate storageclass local-path storageclass.kubernetes.io/is-default-class=true
  docs: /docs/tasks/administer-cluster/change-default-storage-class/
  explainer: volumes

- id: metrics-server
  question:
    en: How do I install metrics-server?
    zh-CN: 怎样安装 metrics-server？
  wordings:
    en: [kubectl top says Metrics API not available, The HPA shows unknown targets]
    zh-CN: [kubectl top 报错 Metrics API not available, HPA 显示 unknown]
  answer:
    en: '`kubectl top` and the autoscaler need metrics-server, which kubeadm and kind do not install. If its pod stays unready with an x509 error, the kubelets have self-signed certificates; in a test cluster, add the argument `--kubelet-insecure-tls`. An autoscaler also shows `<unknown>` while its pods have no CPU request.'
    zh-CN: '`kubectl top` 和自动扩缩都依赖 metrics-server，而 kubeadm 和 kind 不会安装它。如果它的 Pod 因 x509 错误一直未就绪，说明 kubelet 用的是自签名证书，测试集群里可以加上参数 `--kubelet-insecure-tls`。Pod 没有设置 CPU 请求值时，HPA 同样会显示 `<unknown>`。'
  simulated: false
  commands:
    - kubectl --context CONTEXT apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml
    - kubectl --context CONTEXT top nodes
  docs: https://github.com/kubernetes-sigs/metrics-server
  explainer: logs-and-metrics

- id: dashboard
  question:
    en: How do I install a web dashboard and log in?
    zh-CN: 怎样安装图形界面（Dashboard）并登录？
  wordings:
    en: [Get a token for the Kubernetes Dashboard, Is there a GUI for Kubernetes?, Click around in a web page instead of typing commands]
    zh-CN: [Dashboard 的登录 token 怎么获取, 可视化管理界面, 有没有网页界面]
  answer:
    en: The Kubernetes Dashboard is no longer maintained, and the project points to Headlamp, which runs on your desktop or in the cluster. If either runs in the cluster, reach it through `kubectl port-forward`, and log in with the token of a ServiceAccount. You then have exactly that account’s rights.
    zh-CN: Kubernetes Dashboard 已停止维护，官方建议改用 Headlamp，它可以装在桌面上，也可以装在集群里。这两者装在集群里时都可以通过 `kubectl port-forward` 访问，并用服务账号的令牌登录。登录后的权限就是这个服务账号的权限。
  simulated: false
  commands:
    - helm --kube-context CONTEXT install headlamp headlamp --repo https://kubernetes-sigs.github.io/headlamp/ -n kube-system
    - kubectl --context CONTEXT create serviceaccount viewer
    - kubectl --context CONTEXT create clusterrolebinding viewer --clusterrole=view --serviceaccount=default:viewer
    - kubectl --context CONTEXT create token viewer
    - kubectl --context CONTEXT port-forward -n kube-system service/headlamp 8080:80
  docs: https://headlamp.dev/docs/latest/installation/

- id: monitoring
  question:
    en: How do I monitor a cluster with Prometheus and Grafana?
    zh-CN: 怎样用 Prometheus 和 Grafana 监控集群？
  wordings:
    en: [Set up monitoring and alerts, 'Draw graphs, and be warned when something breaks']
    zh-CN: [搭建监控和告警, 出故障时收到通知]
  answer:
    en: 'Kubernetes keeps no history of metrics, and sends no alerts. The Helm chart kube-prometheus-stack installs Prometheus, Alertmanager and Grafana, with dashboards for nodes and pods. To collect your application’s own metrics, add a ServiceMonitor with the label `release: monitoring`.'
    zh-CN: 'Kubernetes 不保存历史指标，也不发送告警。Helm Chart kube-prometheus-stack 会安装 Prometheus、Alertmanager 和 Grafana，并带有节点和 Pod 的仪表板。要采集应用自己的指标，再添加一个带 `release: monitoring` 标签的 ServiceMonitor。'
  simulated: false
  commands:
    - helm --kube-context CONTEXT install monitoring kube-prometheus-stack --repo https://prometheus-community.github.io/helm-charts -n monitoring --create-namespace
    - kubectl --context CONTEXT get secret monitoring-grafana -n monitoring -o jsonpath='{.data.admin-password}' | base64 -d
    - kubectl --context CONTEXT port-forward -n monitoring service/monitoring-grafana 3000:80
  docs: https://github.com/prometheus-community/helm-charts/tree/main/charts/kube-prometheus-stack
  explainer: logs-and-metrics
