// The glossary, in alphabetical order.
import type { Language } from '#app/i18n/index.ts';

export interface Term {
  /** A lower-case name also matches when capitalized, and every spelling also matches its plural. */
  readonly name: string;
  readonly headword: Readonly<Record<Language, string>>;
  /** Other spellings in any language, separated by `|`. */
  readonly aliases: string;
  readonly definition: Readonly<Record<Language, string>>;
}

const term = (headword: Term['headword'], aliases: string, definition: Term['definition']): Term => ({
  name: headword.en,
  headword,
  aliases,
  definition,
});

export const TERMS: readonly Term[] = [
  term({ en: 'admission', 'zh-CN': '准入控制' }, 'admit|admits|admitted|admission controller|准入', {
    en: "The API server's checks between authorization and storing a change. They can fill in fields or refuse the object, for example over a quota.",
    'zh-CN': 'API 服务器在鉴权之后、保存变更之前做的检查。它可以补全字段，也可以拒绝对象，比如超出配额时。',
  }),
  term({ en: 'affinity', 'zh-CN': '亲和性' }, 'anti-affinity|亲和性|反亲和性', {
    en: 'A rule in a pod that draws it towards certain nodes or pods. Anti-affinity keeps it away from other pods.',
    'zh-CN': '写在 Pod 里的规则，让它靠近某些节点或 Pod。反亲和性则让它避开其他 Pod。',
  }),
  term({ en: 'annotation', 'zh-CN': '注解' }, '注解', {
    en: 'A note attached to an object for tools to read. Unlike a label, it cannot be used to select objects.',
    'zh-CN': '附在对象上供工具读取的备注。与标签不同，它不能用来筛选对象。',
  }),
  term({ en: 'API server', 'zh-CN': 'API 服务器' }, 'kube-apiserver|API 服务器', {
    en: "The cluster's front door. Every user and component reads and changes objects through it, and only it talks to etcd.",
    'zh-CN': '集群的唯一入口。所有用户和组件都通过它读写对象，也只有它直接访问 etcd。',
  }),
  term({ en: 'authentication', 'zh-CN': '身份认证' }, 'authenticate|authenticates|authenticated|身份认证|认证', {
    en: "The API server's first check: who sent this request?",
    'zh-CN': 'API 服务器的第一道检查：这个请求是谁发来的？',
  }),
  term({ en: 'authorization', 'zh-CN': '鉴权' }, 'authorize|authorizes|authorized|authorisation|authorise|authorises|鉴权', {
    en: "The API server's check after authentication: is this user allowed to do this?",
    'zh-CN': 'API 服务器在身份认证之后做的检查：这个用户有权这样做吗？',
  }),
  term({ en: 'back-off', 'zh-CN': '退避' }, 'backoff|退避', {
    en: 'A wait before the next retry, which grows after each failure.',
    'zh-CN': '重试之前的等待，每失败一次就等得更久。',
  }),
  term({ en: 'binding', 'zh-CN': '绑定' }, '', {
    en: "The scheduler's decision to run a pod on a node, recorded in the pod's nodeName field.",
    'zh-CN': '调度器把 Pod 分配到某个节点的决定，记录在 Pod 的 nodeName 字段里。',
  }),
  term({ en: 'cgroup', 'zh-CN': '控制组' }, 'control group|控制组', {
    en: 'A kernel feature that measures and limits the CPU and memory of a group of processes. It enforces a container’s limits.',
    'zh-CN': '内核的一项功能，统计并限制一组进程使用的 CPU 和内存。容器的资源限制就靠它来执行。',
  }),
  term({ en: 'cloud controller manager', 'zh-CN': '云控制器管理器' }, 'cloud-controller-manager|云控制器管理器', {
    en: "The control plane program that calls the cloud provider's API, for example to create load balancers.",
    'zh-CN': '控制平面中调用云服务商 API 的程序，比如用来创建负载均衡器。',
  }),
  term({ en: 'cluster', 'zh-CN': '集群' }, '集群', {
    en: 'A set of machines that Kubernetes manages as one: a control plane and worker nodes.',
    'zh-CN': '由 Kubernetes 统一管理的一组机器，包括控制平面和工作节点。',
  }),
  term({ en: 'ClusterIP', 'zh-CN': '集群 IP' }, 'cluster IP|集群 IP', {
    en: "A Service's virtual address inside the cluster. Connections to it are forwarded to one of its ready pods.",
    'zh-CN': 'Service 在集群内部的虚拟地址。发往它的连接会被转给某个就绪的 Pod。',
  }),
  term({ en: 'CNI', 'zh-CN': '容器网络接口' }, 'network plugin|网络插件', {
    en: 'The standard interface of network plugins. Such a plugin gives each pod an IP address and connects it to the other pods.',
    'zh-CN': '网络插件的标准接口。这类插件为每个 Pod 分配 IP 地址，并让 Pod 互通。',
  }),
  term({ en: 'ConfigMap', 'zh-CN': 'ConfigMap' }, '', {
    en: 'Settings stored in the cluster, which pods read as environment variables or files.',
    'zh-CN': '保存在集群里的配置，Pod 以环境变量或文件的形式读取。',
  }),
  term({ en: 'container', 'zh-CN': '容器' }, '容器', {
    en: 'A program that runs from an image, isolated from the other programs on its machine.',
    'zh-CN': '从镜像启动的程序，与同一台机器上的其他程序相互隔离。',
  }),
  term({ en: 'container runtime', 'zh-CN': '容器运行时' }, 'containerd|容器运行时', {
    en: 'The program on each node that pulls images and starts containers when the kubelet asks.',
    'zh-CN': '每个节点上的程序，按 kubelet 的要求拉取镜像、启动容器。',
  }),
  term({ en: 'control plane', 'zh-CN': '控制平面' }, '控制平面|控制面', {
    en: 'The components that manage the cluster: the API server, etcd, the scheduler and the controllers.',
    'zh-CN': '管理集群的那些组件：API 服务器、etcd、调度器和各种控制器。',
  }),
  term({ en: 'controller', 'zh-CN': '控制器' }, '控制器', {
    en: 'A loop that compares the state you asked for with the actual state, and acts to close the gap.',
    'zh-CN': '持续运行的控制回路：比较期望状态和实际状态，并消除两者的差距。',
  }),
  term({ en: 'controller manager', 'zh-CN': '控制器管理器' }, 'kube-controller-manager|控制器管理器', {
    en: 'The control plane program that runs the built-in controllers.',
    'zh-CN': '控制平面中运行各个内置控制器的程序。',
  }),
  term({ en: 'cordon', 'zh-CN': '封锁' }, 'cordoned|uncordon|封锁', {
    en: 'Marks a node as unschedulable, until it is uncordoned. Its running pods stay, and of new pods only those of DaemonSets come by default.',
    'zh-CN': '把节点标记为不可调度，直到解除封锁。已在运行的 Pod 不受影响，默认只有 DaemonSet 的新 Pod 还会进来。',
  }),
  term({ en: 'CoreDNS', 'zh-CN': 'CoreDNS' }, '', {
    en: "The cluster's DNS server. It turns a Service's name into its address.",
    'zh-CN': '集群的 DNS 服务器，把 Service 的名字解析成地址。',
  }),
  term({ en: 'CrashLoopBackOff', 'zh-CN': 'CrashLoopBackOff' }, '', {
    en: 'A container keeps exiting, so the kubelet waits longer before each restart. Its previous log usually says why.',
    'zh-CN': '容器反复退出，kubelet 每次重启前都等得更久。原因通常在上一次运行的日志里。',
  }),
  term({ en: 'CRI', 'zh-CN': '容器运行时接口' }, 'Container Runtime Interface|容器运行时接口', {
    en: 'The standard interface through which the kubelet asks a container runtime to pull images and run containers.',
    'zh-CN': 'kubelet 与容器运行时之间的标准接口，拉取镜像、运行容器都通过它。',
  }),
  term({ en: 'CronJob', 'zh-CN': 'CronJob' }, '', { en: 'Creates a Job on a schedule.', 'zh-CN': '按时间表定期创建 Job。' }),
  term({ en: 'CSI', 'zh-CN': '容器存储接口' }, 'Container Storage Interface|容器存储接口', {
    en: 'The standard interface of storage drivers. Such a driver creates volumes, attaches them to nodes and mounts them.',
    'zh-CN': '存储驱动的标准接口。这类驱动负责创建卷、把卷挂接到节点并完成挂载。',
  }),
  term({ en: 'CustomResourceDefinition', 'zh-CN': '自定义资源定义' }, 'CRD|custom resource|自定义资源', {
    en: 'Adds a new kind of object to the API. The objects of that kind are custom resources.',
    'zh-CN': '为 API 增加一种新的对象类型，这种类型的对象叫自定义资源。',
  }),
  term({ en: 'DaemonSet', 'zh-CN': 'DaemonSet' }, '', {
    en: 'Runs one copy of a pod on every node that the pod is eligible for.',
    'zh-CN': '在每个符合条件的节点上各运行一个 Pod 副本。',
  }),
  term({ en: 'Deployment', 'zh-CN': 'Deployment' }, '', {
    en: 'Keeps a number of identical pods running, and replaces them gradually when you change their template.',
    'zh-CN': '维持一定数量的相同 Pod，并在模板改变时逐步替换它们。',
  }),
  term({ en: 'desired state', 'zh-CN': '期望状态' }, '期望状态', {
    en: "What you asked for, as stored in an object's spec. Controllers work to make it true.",
    'zh-CN': '你所要求的状态，保存在对象的 spec 里。由控制器负责实现。',
  }),
  term({ en: 'Docker', 'zh-CN': 'Docker' }, '', {
    en: 'A tool that builds images and runs containers on one machine. Kubernetes runs the same images on many, and does not need Docker for that.',
    'zh-CN': '在单台机器上构建镜像、运行容器的工具。Kubernetes 在多台机器上运行同样的镜像，并不依赖 Docker。',
  }),
  term({ en: 'Dockerfile', 'zh-CN': 'Dockerfile' }, '', {
    en: 'The instructions for building an image: which image to start from, what to add, and which command to run.',
    'zh-CN': '构建镜像的步骤说明：以哪个镜像为基础、加入什么、启动时运行哪条命令。',
  }),
  term({ en: 'drain', 'zh-CN': '腾空' }, 'drained|draining|腾空|排空', {
    en: 'Cordons a node and evicts its pods, so that it can be taken down for maintenance. DaemonSet pods and static pods stay.',
    'zh-CN': '封锁节点并驱逐上面的 Pod，以便停机维护。DaemonSet 的 Pod 和静态 Pod 会留下。',
  }),
  term({ en: 'endpoint', 'zh-CN': '端点' }, 'EndpointSlice|端点', {
    en: "An address behind a Service, usually a pod's. EndpointSlices list them and say which are ready.",
    'zh-CN': 'Service 背后的一个地址，通常属于某个 Pod。EndpointSlice 列出这些地址以及它们是否就绪。',
  }),
  term({ en: 'etcd', 'zh-CN': 'etcd' }, 'etcd cluster|etcd 集群', {
    en: 'The database that holds every object of the cluster.',
    'zh-CN': '保存集群中所有对象的数据库。',
  }),
  term({ en: 'eviction', 'zh-CN': '驱逐' }, 'evict|evicts|evicted|驱逐', {
    en: 'Ending a pod to get it off its node: for a drain, a NoExecute taint, a more important pod, or a shortage of memory or disk. A drain respects disruption budgets; eviction under node pressure ignores them.',
    'zh-CN':
      '终止 Pod，让它离开节点：原因可能是腾空、NoExecute 污点、更重要的 Pod，或内存、磁盘不足。腾空会遵守干扰预算，节点压力驱逐则不会。',
  }),
  term({ en: 'finalizer', 'zh-CN': 'Finalizer' }, '终结器', {
    en: 'A mark that keeps a deleted object until a controller has cleaned up after it.',
    'zh-CN': '一种标记：被删除的对象要等控制器清理完毕才会真正消失。',
  }),
  term({ en: 'garbage collector', 'zh-CN': '垃圾收集器' }, '垃圾收集器|垃圾回收器', {
    en: 'The controller that deletes objects whose owner is gone.',
    'zh-CN': '负责删除那些属主已不存在的对象的控制器。',
  }),
  term({ en: 'Gateway', 'zh-CN': 'Gateway' }, 'HTTPRoute', {
    en: 'An entry point for traffic from outside. HTTPRoutes attach to it and send requests to Services.',
    'zh-CN': '外部流量的入口。HTTPRoute 挂在它上面，把请求送往各个 Service。',
  }),
  term({ en: 'grace period', 'zh-CN': '宽限期' }, '宽限期', {
    en: 'The time that a container gets to stop by itself before it is killed. The default is 30 seconds.',
    'zh-CN': '容器被强制终止前可以自行退出的时间，默认 30 秒。',
  }),
  term({ en: 'headless Service', 'zh-CN': '无头 Service' }, '无头 Service', {
    en: 'A Service without a virtual address. Its name resolves to the addresses of its pods.',
    'zh-CN': '没有虚拟地址的 Service，它的名字直接解析成各个 Pod 的地址。',
  }),
  term({ en: 'Helm', 'zh-CN': 'Helm' }, '', {
    en: 'A package manager for Kubernetes. It fills in a chart’s templates with your values, applies the result, and keeps revisions to roll back to.',
    'zh-CN': 'Kubernetes 的包管理器。它把你给的值填进 Chart 的模板并提交给集群，还会保留历史版本以便回滚。',
  }),
  term({ en: 'Helm chart', 'zh-CN': 'Helm Chart' }, 'Helm Chart', {
    en: 'A package for Helm: the templates of an application’s manifests, and their default values.',
    'zh-CN': 'Helm 的软件包，包含一个应用的清单模板及其默认值。',
  }),
  term({ en: 'HorizontalPodAutoscaler', 'zh-CN': 'Pod 水平自动扩缩器' }, 'HPA|autoscaler|自动扩缩器', {
    en: "Changes a workload's number of replicas to follow its load.",
    'zh-CN': '根据负载自动调整工作负载的副本数。',
  }),
  term({ en: 'image', 'zh-CN': '镜像' }, '镜像', {
    en: 'A packaged program with all its files, downloaded from a registry by name and tag.',
    'zh-CN': '打包好的程序及其全部文件，按镜像名和镜像标签从镜像仓库下载。',
  }),
  term({ en: 'image registry', 'zh-CN': '镜像仓库' }, '镜像仓库', {
    en: 'A server that stores images. You push them to it, and nodes pull them from it.',
    'zh-CN': '保存镜像的服务器。你把镜像推送上去，节点从那里拉取。',
  }),
  term({ en: 'image tag', 'zh-CN': '镜像标签' }, '镜像标签', {
    en: "The part of an image's name after the colon, usually a version, as in nginx:1.27.",
    'zh-CN': '镜像名称中冒号后面的部分，通常是版本，例如 nginx:1.27。',
  }),
  term({ en: 'ImagePullBackOff', 'zh-CN': 'ImagePullBackOff' }, 'ErrImagePull', {
    en: 'The node could not download the image and waits before it tries again. Check the name, the tag and the access to the registry.',
    'zh-CN': '节点下载镜像失败，正等待重试。请检查镜像名、镜像标签和镜像仓库的访问权限。',
  }),
  term({ en: 'informer', 'zh-CN': 'informer' }, '', {
    en: "A component's local copy of objects, kept up to date by a watch.",
    'zh-CN': '组件在本地保存的对象副本，靠 watch 保持最新。',
  }),
  term({ en: 'Ingress', 'zh-CN': 'Ingress' }, '', {
    en: 'Rules that route HTTP requests from outside to Services, by host and path. An ingress controller carries them out.',
    'zh-CN': '按主机名和路径把外部 HTTP 请求转给 Service 的规则，由 Ingress 控制器执行。',
  }),
  term({ en: 'init container', 'zh-CN': 'Init 容器' }, 'Init 容器|init 容器|初始化容器', {
    en: "A container that must finish successfully before the pod's main containers start. A sidecar is the exception: it keeps running beside them.",
    'zh-CN': '先于主容器运行的容器，它成功结束后主容器才会启动。边车容器是例外：它会和主容器一起持续运行。',
  }),
  term({ en: 'Job', 'zh-CN': 'Job' }, '', {
    en: 'Runs pods until a task has completed, and retries those that fail.',
    'zh-CN': '运行 Pod 直到任务完成，失败时会重试。',
  }),
  term({ en: 'Karmada scheduler', 'zh-CN': 'Karmada 调度器' }, 'Karmada 调度器', {
    en: "Chooses the member clusters for a workload, and each one's share of the replicas. It does not choose nodes.",
    'zh-CN': '为工作负载挑选成员集群，并决定各自分到多少副本。它不挑选节点。',
  }),
  term({ en: 'kube-proxy', 'zh-CN': 'kube-proxy' }, '', {
    en: "The program on each node that writes the rules which forward a Service's address to its pods.",
    'zh-CN': '每个节点上的程序，负责写入把 Service 地址转发到 Pod 的规则。',
  }),
  term({ en: 'kubeadm', 'zh-CN': 'kubeadm' }, '', {
    en: 'The tool that turns prepared machines into a cluster: init starts a control plane, and join adds a node.',
    'zh-CN': '把准备好的机器组建成集群的工具：init 启动控制平面，join 加入节点。',
  }),
  term({ en: 'kubeconfig', 'zh-CN': 'kubeconfig' }, '', {
    en: 'The file that tells kubectl where the API server is, and as whom to connect.',
    'zh-CN': '告诉 kubectl API 服务器在哪里、以什么身份连接的文件。',
  }),
  term({ en: 'kubectl', 'zh-CN': 'kubectl' }, '', {
    en: 'The command-line tool that sends your requests to the API server.',
    'zh-CN': '把你的请求发给 API 服务器的命令行工具。',
  }),
  term({ en: 'kubelet', 'zh-CN': 'kubelet' }, '', {
    en: 'The agent on each node. It starts the pods assigned to the node, checks them and reports their status.',
    'zh-CN': '每个节点上的代理。它启动分配到本节点的 Pod，检查它们并上报状态。',
  }),
  term({ en: 'Kubernetes', 'zh-CN': 'Kubernetes' }, 'K8s', {
    en: 'A system that runs containers on a group of machines, and keeps them in the state that you have declared.',
    'zh-CN': '在一组机器上运行容器，并让它们始终保持你所声明的状态的系统。',
  }),
  term({ en: 'label', 'zh-CN': '标签' }, '标签', {
    en: 'A key and value on an object, such as app=web. Selectors find objects by their labels.',
    'zh-CN': '对象上的键值对，例如 app=web。选择算符靠标签找到对象。',
  }),
  term({ en: 'Lease', 'zh-CN': 'Lease' }, '租约', {
    en: 'An object that its holder renews regularly: a node to show that it is alive, or a component to stay the elected leader.',
    'zh-CN': '由持有者定期续约的对象：节点用它上报心跳，组件用它保住选举得来的领导者身份。',
  }),
  term(
    { en: 'Linux namespace', 'zh-CN': 'Linux 命名空间' },
    'network namespace|net namespace|pid namespace|PID namespace|mount namespace|UTS namespace|IPC namespace|cgroup namespace|Linux 命名空间|网络命名空间|挂载命名空间|pid 命名空间|PID 命名空间',
    {
      en: 'A kernel feature that gives some processes their own view of one part of the machine, such as its network, process IDs or mounts. It is unrelated to a Kubernetes namespace.',
      'zh-CN': '内核的一项功能，让一组进程对机器的某一部分（如网络、进程号或挂载点）有自己的视图。它与 Kubernetes 的命名空间无关。',
    },
  ),
  term({ en: 'liveness probe', 'zh-CN': '存活探针' }, '存活探针', {
    en: 'A regular check of a container. If it keeps failing, the kubelet restarts the container.',
    'zh-CN': '对容器的定期检查。连续失败时，kubelet 会重启容器。',
  }),
  term({ en: 'load balancer', 'zh-CN': '负载均衡器' }, '负载均衡器', {
    en: 'Accepts connections at one address and spreads them over several servers.',
    'zh-CN': '在一个地址上接收连接，再把它们分给多台服务器。',
  }),
  term({ en: 'LoadBalancer', 'zh-CN': 'LoadBalancer' }, '', {
    en: 'A type of Service that gets a load balancer with an external address, usually from the cloud provider.',
    'zh-CN': '一种 Service 类型，会得到一个带外部地址的负载均衡器，通常由云服务商提供。',
  }),
  term({ en: 'manifest', 'zh-CN': '清单' }, '清单', {
    en: 'A YAML or JSON file that describes the objects you want.',
    'zh-CN': '描述你想要哪些对象的 YAML 或 JSON 文件。',
  }),
  term({ en: 'metrics-server', 'zh-CN': 'metrics-server' }, '', {
    en: 'The add-on that collects current CPU and memory use from the kubelets, for kubectl top and the autoscaler. It replaced Heapster.',
    'zh-CN': '从各个 kubelet 收集当前 CPU 和内存用量的附加组件，供 kubectl top 和自动扩缩使用。它取代了 Heapster。',
  }),
  term({ en: 'mirror pod', 'zh-CN': '镜像 Pod' }, 'Mirror Pod|镜像 Pod', {
    en: 'The object that shows a static pod in the API. Deleting it does not stop the pod.',
    'zh-CN': '静态 Pod 在 API 里的对应对象。删除它并不会停止那个 Pod。',
  }),
  term({ en: 'namespace', 'zh-CN': '命名空间' }, '命名空间|名字空间', {
    en: 'A named group of Kubernetes objects. Names, quotas and Roles apply within it. Some objects, such as nodes, are in none.',
    'zh-CN': '用来把 Kubernetes 对象分组隔离。名称、配额和 Role 都在其中生效。节点等对象不属于任何命名空间。',
  }),
  term({ en: 'NetworkPolicy', 'zh-CN': '网络策略' }, 'NetworkPolicies|network policy|网络策略', {
    en: 'A firewall rule for pods, which isolates incoming and outgoing connections separately. In a direction for which a policy selects a pod, only what some policy allows gets through. The network plugin must enforce it.',
    'zh-CN':
      'Pod 的防火墙规则，入站和出站两个方向分别隔离。Pod 在某个方向上被策略选中后，该方向就只放行策略允许的连接。它需要网络插件来执行。',
  }),
  term({ en: 'node', 'zh-CN': '节点' }, '节点', { en: 'A machine that runs pods.', 'zh-CN': '运行 Pod 的机器。' }),
  term({ en: 'node grace period', 'zh-CN': '节点宽限期' }, '节点宽限期', {
    en: 'How long a node may miss its heartbeats before it counts as unreachable. The default is 50 seconds.',
    'zh-CN': '节点的心跳中断多久之后才算失联，默认 50 秒。',
  }),
  term({ en: 'node selector', 'zh-CN': '节点选择算符' }, 'nodeSelector|节点选择算符|节点选择器', {
    en: 'The labels that a node must have for a pod to be scheduled on it.',
    'zh-CN': '节点必须带有这些标签，Pod 才能被调度上去。',
  }),
  term({ en: 'NodePort', 'zh-CN': '节点端口' }, 'node port|节点端口', {
    en: 'A port that every node opens for a Service, and the type of Service that has one.',
    'zh-CN': '每个节点都为某个 Service 开放的端口，也指带有这种端口的 Service 类型。',
  }),
  term({ en: 'OOMKilled', 'zh-CN': 'OOMKilled' }, '', {
    en: 'The kernel killed the container for lack of memory: it reached its limit, or the whole node ran out.',
    'zh-CN': '容器因内存不足被内核终止：它达到了内存限制，或者整个节点的内存耗尽了。',
  }),
  term({ en: 'Operator', 'zh-CN': 'Operator' }, '', {
    en: 'A controller that runs one kind of application, which you describe in a custom resource.',
    'zh-CN': '专门运维某一类应用的控制器，你用自定义资源来描述这个应用。',
  }),
  term({ en: 'pause container', 'zh-CN': 'pause 容器' }, 'pause 容器', {
    en: 'A tiny container that starts first in every pod, and holds the Linux namespaces that the others share.',
    'zh-CN': '每个 Pod 里最先启动的小容器，持有其他容器共用的 Linux 命名空间。',
  }),
  term({ en: 'Pending', 'zh-CN': 'Pending' }, '', {
    en: 'A Pending pod exists, but its containers have not started: it waits for a node, a volume or an image. A Pending claim has no volume yet.',
    'zh-CN': 'Pending 的 Pod 已创建，但容器还没启动：它在等节点、卷或镜像。Pending 的 PVC 则是还没有绑定到卷。',
  }),
  term({ en: 'PersistentVolume', 'zh-CN': '持久卷' }, 'PV|persistent volume|持久卷', {
    en: 'A piece of storage that outlives the pods that use it.',
    'zh-CN': '一块持久的存储，不随使用它的 Pod 删除。',
  }),
  term({ en: 'PersistentVolumeClaim', 'zh-CN': '持久卷申领' }, 'PVC|volume claim|持久卷申领', {
    en: 'A request for storage. Pods mount the claim, and Kubernetes binds it to a PersistentVolume.',
    'zh-CN': '对存储的申请。Pod 挂载 PVC，Kubernetes 把它绑定到某个 PersistentVolume。',
  }),
  term({ en: 'pod', 'zh-CN': 'Pod' }, '', {
    en: 'One or more containers that run together on a node and share an IP address. It is the smallest thing that Kubernetes runs.',
    'zh-CN': '在同一节点上一起运行、共用一个 IP 地址的一个或多个容器，是 Kubernetes 运行的最小单位。',
  }),
  term({ en: 'PodDisruptionBudget', 'zh-CN': 'Pod 干扰预算' }, 'PDB|disruption budget|干扰预算', {
    en: "Limits how many pods of an application a drain or another voluntary eviction may take down at once. It does not stop a deletion, a node's failure or eviction under node pressure.",
    'zh-CN': '限制腾空等主动驱逐最多能同时停掉一个应用的多少个 Pod。它拦不住直接删除、节点故障和节点压力驱逐。',
  }),
  term({ en: 'preemption', 'zh-CN': '抢占' }, 'preempt|preempts|preempted|抢占', {
    en: 'The scheduler removes pods of lower priority to make room for a more important one.',
    'zh-CN': '调度器移除优先级较低的 Pod，为更重要的 Pod 腾出位置。',
  }),
  term({ en: 'PriorityClass', 'zh-CN': 'PriorityClass' }, '', {
    en: 'A named priority. Pods with a higher one are scheduled first and may preempt others.',
    'zh-CN': '有名字的优先级。优先级高的 Pod 先被调度，还可以抢占其他 Pod。',
  }),
  term({ en: 'probe', 'zh-CN': '探针' }, '探针', {
    en: 'A check that the kubelet runs against a container at regular intervals.',
    'zh-CN': 'kubelet 定期对容器执行的检查。',
  }),
  term({ en: 'QoS class', 'zh-CN': '服务质量类' }, 'QoS|服务质量类', {
    en: 'Guaranteed, Burstable or BestEffort. It follows from a pod’s requests and limits, and affects which pod is killed first when memory runs out.',
    'zh-CN': '分为 Guaranteed、Burstable 和 BestEffort，由 Pod 的资源请求和限制决定，影响内存耗尽时谁先被终止。',
  }),
  term({ en: 'quorum', 'zh-CN': '法定人数' }, '法定人数|多数派', {
    en: 'The majority of etcd members that must agree before a change is stored.',
    'zh-CN': '保存一项变更之前必须达成一致的过半数 etcd 成员。',
  }),
  term({ en: 'RBAC', 'zh-CN': '基于角色的访问控制' }, 'ClusterRole|Role', {
    en: 'Role-based access control. A Role or ClusterRole lists allowed actions, and a binding grants them to users, groups or service accounts.',
    'zh-CN': '基于角色的访问控制。Role 或 ClusterRole 列出允许的操作，再通过绑定授予用户、组或服务账号。',
  }),
  term({ en: 'readiness probe', 'zh-CN': '就绪探针' }, '就绪探针', {
    en: 'A regular check of a container. While it fails, Services send the pod no traffic.',
    'zh-CN': '对容器的定期检查。失败期间，Service 不会把流量发给这个 Pod。',
  }),
  term({ en: 'reconcile', 'zh-CN': '调谐' }, 'reconciles|reconciliation|调谐', {
    en: "One round of a controller's work: compare the desired and actual state, then act.",
    'zh-CN': '控制器的一轮工作：比较期望状态和实际状态，再做出调整。',
  }),
  term({ en: 'replica', 'zh-CN': '副本' }, '副本', {
    en: 'One of the identical pods of a workload.',
    'zh-CN': '一个工作负载中彼此相同的 Pod 之一。',
  }),
  term({ en: 'ReplicaSet', 'zh-CN': 'ReplicaSet' }, '', {
    en: 'Keeps a fixed number of identical pods. A Deployment creates one for each version of its template.',
    'zh-CN': '维持固定数量的相同 Pod。Deployment 会为模板的每个版本各建一个。',
  }),
  term({ en: 'ReplicationController', 'zh-CN': 'ReplicationController' }, '', {
    en: 'The predecessor of the ReplicaSet. Its selector can only test labels for equality.',
    'zh-CN': 'ReplicaSet 的前身，它的选择算符只能按等值匹配标签。',
  }),
  term({ en: 'resource limit', 'zh-CN': '资源限制' }, 'memory limit|CPU limit|资源限制|内存限制|CPU 限制|限制值|资源上限|内存上限', {
    en: 'The most that a container may use. At its CPU limit it is slowed down. At its memory limit it is killed if the kernel cannot free enough.',
    'zh-CN': '容器最多能用的资源。达到 CPU 限制会被限流；达到内存限制而内核又回收不出内存时，会被终止。',
  }),
  term({ en: 'resource request', 'zh-CN': '资源请求' }, 'memory request|CPU request|资源请求|内存请求|CPU 请求|请求值', {
    en: 'The CPU and memory reserved for a container. The scheduler places pods by their requests, not by what they use.',
    'zh-CN': '为容器预留的 CPU 和内存。调度器按请求值而不是实际用量来调度 Pod。',
  }),
  term({ en: 'ResourceBinding', 'zh-CN': 'ResourceBinding' }, '', {
    en: 'The object in which Karmada records which member clusters get a workload, and how many replicas each.',
    'zh-CN': 'Karmada 用来记录工作负载分到哪些成员集群、各有多少副本的对象。',
  }),
  term({ en: 'ResourceQuota', 'zh-CN': '资源配额' }, 'quota|配额', {
    en: 'Limits the objects and resources that a namespace may have in total.',
    'zh-CN': '限制一个命名空间总共能拥有的对象和资源。',
  }),
  term({ en: 'RoleBinding', 'zh-CN': '角色绑定' }, 'ClusterRoleBinding|role binding|角色绑定', {
    en: 'Grants the permissions of a role to users, groups or service accounts: a RoleBinding in one namespace, a ClusterRoleBinding everywhere.',
    'zh-CN': '把角色的权限授予用户、组或服务账号：RoleBinding 只在一个命名空间内有效，ClusterRoleBinding 在整个集群有效。',
  }),
  term({ en: 'rolling update', 'zh-CN': '滚动更新' }, 'rollout|滚动更新', {
    en: "Replaces a workload's pods a few at a time, so that it keeps serving.",
    'zh-CN': '每次只替换少量 Pod，让应用在更新期间持续提供服务。',
  }),
  term({ en: 'sandbox', 'zh-CN': '沙箱' }, '沙箱', {
    en: "The network and isolation that a pod's containers share. It is created before them.",
    'zh-CN': 'Pod 内各容器共用的网络和隔离环境，先于容器创建。',
  }),
  term({ en: 'scheduler', 'zh-CN': '调度器' }, 'kube-scheduler|调度器', {
    en: 'Chooses a node for each new pod: it filters out the nodes that do not fit and scores the rest.',
    'zh-CN': '为每个新 Pod 挑选节点：先过滤掉不合适的，再给剩下的打分。',
  }),
  term({ en: 'Secret', 'zh-CN': 'Secret' }, '', {
    en: 'Like a ConfigMap, but for passwords and keys. Its values are only encoded, and by default etcd stores them unencrypted.',
    'zh-CN': '与 ConfigMap 类似，但用于密码和密钥。其中的值只是编码，默认在 etcd 里也不加密。',
  }),
  term({ en: 'selector', 'zh-CN': '选择算符' }, '选择算符|选择器', {
    en: 'A condition on labels that says which objects are meant, such as the pods of a Service.',
    'zh-CN': '针对标签的条件，用来指明目标对象，比如某个 Service 对应哪些 Pod。',
  }),
  term({ en: 'Service', 'zh-CN': 'Service' }, '', {
    en: 'A stable name and address for a changing set of pods.',
    'zh-CN': '为一组不断变化的 Pod 提供固定的名字和地址。',
  }),
  term({ en: 'ServiceAccount', 'zh-CN': '服务账号' }, 'service account|服务账号', {
    en: 'The identity with which a pod talks to the API server.',
    'zh-CN': 'Pod 访问 API 服务器时使用的身份。',
  }),
  term({ en: 'session affinity', 'zh-CN': '会话亲和性' }, '会话亲和性', {
    en: "A Service's setting that sends all connections from one client address to the same pod.",
    'zh-CN': 'Service 的一项设置：来自同一个客户端地址的连接都发往同一个 Pod。',
  }),
  term({ en: 'sidecar', 'zh-CN': '边车容器' }, 'sidecar container|边车容器', {
    en: 'A helper container that runs beside the application in the same pod, for example to forward its logs.',
    'zh-CN': '与应用同在一个 Pod 里运行的辅助容器，比如负责转发日志。',
  }),
  term({ en: 'startup probe', 'zh-CN': '启动探针' }, '启动探针', {
    en: 'A check that a container has finished starting. The other probes wait for it, and if it keeps failing, the container is restarted.',
    'zh-CN': '检查容器是否已启动完毕。它成功之前其他探针不会执行；一直失败则重启容器。',
  }),
  term({ en: 'StatefulSet', 'zh-CN': 'StatefulSet' }, '', {
    en: 'Runs pods that each keep their own name and storage, as databases need.',
    'zh-CN': '运行各自拥有固定名字和存储的 Pod，适合数据库等应用。',
  }),
  term({ en: 'static pod', 'zh-CN': '静态 Pod' }, '静态 Pod', {
    en: 'A pod that the kubelet runs from a file on its node, without the scheduler.',
    'zh-CN': 'kubelet 直接根据节点上的文件运行的 Pod，不经过调度器。',
  }),
  term({ en: 'StorageClass', 'zh-CN': 'StorageClass' }, 'storage class|存储类', {
    en: 'A kind of storage on offer. It says how to create a volume for a claim.',
    'zh-CN': '集群提供的一类存储，说明如何为 PVC 制备卷。',
  }),
  term({ en: 'taint', 'zh-CN': '污点' }, 'tainted|污点', {
    en: 'A mark on a node against pods that do not tolerate it. NoSchedule keeps new ones off, PreferNoSchedule tries to, and NoExecute also evicts running ones. A federation taints member clusters likewise.',
    'zh-CN':
      '节点上的标记，针对不容忍它的 Pod：NoSchedule 挡住新 Pod，PreferNoSchedule 尽量挡住，NoExecute 还会驱逐已在运行的。联邦也用同样的方式给成员集群加污点。',
  }),
  term({ en: 'toleration', 'zh-CN': '容忍度' }, 'tolerate|tolerates|容忍度', {
    en: 'Allows a pod to run on a node that has a matching taint.',
    'zh-CN': '允许 Pod 运行在带有对应污点的节点上。',
  }),
  term({ en: 'topology spread', 'zh-CN': '拓扑分布' }, '拓扑分布', {
    en: 'A rule that limits how unevenly pods may be spread over zones or nodes.',
    'zh-CN': '限制 Pod 在各个可用区或节点之间数量差距的规则。',
  }),
  term({ en: 'virtual machine', 'zh-CN': '虚拟机' }, 'VM|虚拟机', {
    en: 'A computer that software provides, with a kernel of its own. Containers share their machine’s kernel instead.',
    'zh-CN': '由软件虚拟出来的计算机，有自己的操作系统内核。容器则共用所在机器的内核。',
  }),
  term({ en: 'volume', 'zh-CN': '卷' }, '存储卷', {
    en: "A directory that a pod's containers can mount: empty at first, or backed by a disk, a ConfigMap or a Secret, for example.",
    'zh-CN': 'Pod 中的容器可以挂载的目录：可以起初为空，也可以来自磁盘、ConfigMap 或 Secret 等。',
  }),
  term({ en: 'watch event', 'zh-CN': 'watch 事件' }, 'watcher', {
    en: 'A message with which the API server tells a watcher, a component that has subscribed, that an object has changed.',
    'zh-CN': 'API 服务器用来通知订阅方某个对象已变化的消息。',
  }),
  term({ en: 'workload', 'zh-CN': '工作负载' }, '工作负载', {
    en: 'An application that runs as pods, managed by a Deployment, StatefulSet, DaemonSet or Job.',
    'zh-CN': '以 Pod 形式运行的应用，由 Deployment、StatefulSet、DaemonSet 或 Job 管理。',
  }),
  term({ en: 'YAML', 'zh-CN': 'YAML' }, '', {
    en: 'The text format of most manifests. Indentation shows what belongs to what, and a dash starts an item of a list.',
    'zh-CN': '清单最常用的文本格式：用缩进表示层级，用短横线表示列表项。',
  }),
  term({ en: 'zone', 'zh-CN': '可用区' }, '可用区', {
    en: 'A group of nodes that can fail together, such as one data centre.',
    'zh-CN': '可能同时出故障的一组节点，比如同一个数据中心。',
  }),
];
