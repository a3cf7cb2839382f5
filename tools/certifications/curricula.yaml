# The curricula of the certifications, in our own words, and the topics of the course that belong to each competency.
# After a change, run `npm run certifications`. A competency has these fields:
#
#   topics   The topics that teach it. Each brings its explainer, its lessons and the challenges that it prepares.
#   lessons  Replaces those lessons, if the competency is only a part of its topics.
#   recipes  The recipes that belong to it.
#   gap      The words for the part that nothing covers.

- certification: CKAD
  domains:
    - title: { en: Designing and building applications, zh-CN: 应用的设计与构建 }
      percent: 20
      competencies:
        - name: { en: Writing and changing an image, zh-CN: 编写和修改镜像 }
          topics: [images]
          gap: { en: Multi-stage builds, zh-CN: 多阶段构建 }
        - name: { en: Picking a kind of workload, zh-CN: 选择工作负载的种类 }
          topics: [workloads, statefulset, jobs]
        - name: { en: Several containers in one pod, zh-CN: 一个 Pod 里的多个容器 }
          topics: [pod, pod-lifecycle]
        - name: { en: 'Volumes that last, and volumes that do not', zh-CN: 持久卷与临时卷 }
          topics: [volumes]
          gap: { en: Generic ephemeral volumes, zh-CN: 通用临时卷 }
    - title: { en: Releasing applications, zh-CN: 应用的发布 }
      percent: 20
      competencies:
        - name: { en: Canary and blue-green releases, zh-CN: 金丝雀发布与蓝绿发布 }
          topics: [releases]
          lessons: [a-share-for-the-new, statefulset-partitions]
          recipes: [canary, blue-green]
        - name: { en: Rolling out a Deployment, zh-CN: Deployment 的滚动更新 }
          topics: [rolling-update, pod-deletion]
        - name: { en: Installing a chart with Helm, zh-CN: 用 Helm 安装 Chart }
          topics: [helm]
          lessons: [helm-releases, helm-chart, challenge-helm]
          gap: { en: 'Real repositories: their charts are stand-ins here', zh-CN: 真实的仓库：这里的 Chart 是替身 }
        - name: { en: Variants with Kustomize, zh-CN: 用 Kustomize 管理变体 }
          lessons: [kustomize]
          gap: { en: Components and plugins, zh-CN: Kustomize 的组件和插件 }
    - title: { en: Watching and maintaining applications, zh-CN: 应用的观测与维护 }
      percent: 15
      competencies:
        - name: { en: API versions that are retired, zh-CN: 被弃用的 API 版本 }
          recipes: [removed-api]
          gap: { en: The rules of deprecation, zh-CN: API 的弃用规则 }
        - name: { en: Probes, zh-CN: 探针 }
          topics: [probes]
        - name: { en: Watching an application with kubectl, zh-CN: 用 kubectl 观察应用 }
          topics: [logs-and-metrics]
          lessons: [dashboard-and-metrics, requests-limits-qos, detective]
          recipes: [resource-usage, events]
        - name: { en: Reading logs, zh-CN: 查看日志 }
          topics: [logs-and-metrics]
          lessons: [first-pod, debugging-tools, starts-and-dies]
          recipes: [logs, crashed-logs]
        - name: { en: Finding a fault, zh-CN: 排查故障 }
          topics: [crash-loop, pending]
          recipes: [debug-container]
    - title: { en: Configuration and security, zh-CN: 配置与安全 }
      percent: 25
      competencies:
        - name: { en: Custom resources and operators, zh-CN: 自定义资源与 Operator }
          topics: [operators]
        - name: { en: The checks that a request passes, zh-CN: 请求要通过哪些检查 }
          topics: [api-request, rbac]
          gap: { en: Admission webhooks, zh-CN: 准入 Webhook }
        - name: { en: 'Quotas, and their effect on requests and limits', zh-CN: 配额及其对请求值、限制值的约束 }
          topics: [namespaces]
          gap: { en: 'Quotas on limits, and default limits', zh-CN: 针对限制值的配额，以及默认限制值 }
        - name: { en: Stating what a container needs, zh-CN: 声明容器需要的资源 }
          topics: [requests-and-limits, cgroups, scheduling]
        - name: { en: Settings in a ConfigMap, zh-CN: 用 ConfigMap 保存配置 }
          topics: [configuration]
          lessons: [settings, challenge-configure]
          recipes: [env-vars, mount-file]
        - name: { en: Passwords in a Secret, zh-CN: 用 Secret 保存密码 }
          topics: [configuration]
          lessons: [secrets, challenge-configure]
          recipes: [decode-secret]
        - name: { en: A pod’s identity, zh-CN: Pod 的身份 }
          topics: [rbac]
          recipes: [service-account]
        - name: { en: Restricting a container, zh-CN: 限制容器的权限 }
          topics: [pod-security]
          recipes: [non-root]
          gap: { en: 'AppArmor, and seccomp profiles of your own', zh-CN: AppArmor，以及自定义的 seccomp 配置 }
    - title: { en: Reaching applications, zh-CN: 应用的访问 }
      percent: 20
      competencies:
        - name: { en: Allowing and blocking connections, zh-CN: 放行和拦截连接 }
          topics: [network-policy]
        - name: { en: 'Publishing through a Service, and repairing one', zh-CN: 用 Service 发布应用并排障 }
          topics: [services, labels, service-types, unreachable]
          recipes: [debug-service]
        - name: { en: Routing with an Ingress, zh-CN: 用 Ingress 转发请求 }
          topics: [ingress]
          lessons: [one-address-for-all]
          recipes: [ingress-route, ingress-tls]

- certification: CKA
  domains:
    - title: { en: Building and configuring a cluster, zh-CN: 集群的搭建与配置 }
      percent: 25
      competencies:
        - name: { en: Roles and bindings, zh-CN: 角色与绑定 }
          topics: [rbac]
          recipes: [add-user]
        - name: { en: Getting machines ready, zh-CN: 准备机器 }
          topics: [cluster-setup]
          recipes: [kubeadm-cluster, container-runtime]
          gap: { en: Installing the runtime and the packages, zh-CN: 安装容器运行时和软件包 }
        - name: { en: Setting up a cluster with kubeadm, zh-CN: 用 kubeadm 搭建集群 }
          topics: [cluster-setup]
          recipes: [kubeadm-fails, join-node]
        - name: { en: Keeping a cluster running over time, zh-CN: 集群的长期维护 }
          topics: [drain]
          recipes: [upgrade-cluster, etcd-backup, renew-certificates]
        - name: { en: A control plane that survives a failure, zh-CN: 经得起故障的控制平面 }
          topics: [high-availability, etcd, large-clusters]
          gap: { en: 'Building one: the lessons start with it', zh-CN: 搭建过程：课程里它是现成的 }
        - name: { en: Add-ons from charts and overlays, zh-CN: 用 Chart 和 Kustomize 安装组件 }
          topics: [helm]
          gap: { en: 'The lessons install applications, not cluster components', zh-CN: 课程安装的是应用，不是集群组件 }
        - name: { en: 'The interfaces for runtimes, networks and storage', zh-CN: 运行时、网络和存储的接口 }
          topics: [components, pod-network, volumes]
          lessons: [behind-a-node, packet-between-nodes, calico, data-that-follows]
          gap: { en: Installing a runtime or a CSI driver, zh-CN: 安装容器运行时或 CSI 驱动 }
        - name: { en: Custom resources and operators, zh-CN: 自定义资源与 Operator }
          topics: [operators]
          gap: { en: 'Third-party operators, which do no work here', zh-CN: 第三方 Operator：它们在这里不会真正工作 }
    - title: { en: Running and placing workloads, zh-CN: 工作负载的运行与调度 }
      percent: 15
      competencies:
        - name: { en: Rolling out and rolling back, zh-CN: 滚动更新与回滚 }
          topics: [rolling-update, pod-deletion]
          recipes: [roll-back]
        - name: { en: Settings and passwords, zh-CN: 配置与密码 }
          topics: [configuration]
        - name: { en: Scaling with the load, zh-CN: 随负载自动扩缩 }
          topics: [autoscaling]
          gap: { en: Vertical scaling and custom metrics, zh-CN: 垂直扩缩和自定义指标 }
        - name: { en: Applications that repair themselves, zh-CN: 能够自愈的应用 }
          topics: [self-healing, probes, survival]
        - name: { en: Deciding whether and where a pod runs, zh-CN: 决定 Pod 能否运行、在哪里运行 }
          topics: [scheduling, pending, affinity, spread, taints, preemption, rebalancing, namespaces, pod-security]
    - title: { en: Networking, zh-CN: 网络 }
      percent: 20
      competencies:
        - name: { en: The path from pod to pod, zh-CN: Pod 之间如何通信 }
          topics: [pod-network]
        - name: { en: Allowing and blocking connections, zh-CN: 放行和拦截连接 }
          topics: [network-policy]
        - name: { en: 'The types of Service, and their endpoints', zh-CN: Service 的类型与端点 }
          topics: [services, service-types, kube-proxy]
        - name: { en: Gateways and routes, zh-CN: Gateway 与路由 }
          topics: [ingress]
          lessons: [a-share-for-the-new]
          gap: { en: Routes other than HTTPRoute, zh-CN: HTTPRoute 以外的路由 }
        - name: { en: An Ingress and its controller, zh-CN: Ingress 及其控制器 }
          topics: [ingress]
          lessons: [one-address-for-all]
          recipes: [ingress-controller, ingress-tls]
        - name: { en: Names inside the cluster, zh-CN: 集群内的域名 }
          topics: [dns]
          gap: { en: Forwarding to other DNS servers, zh-CN: 转发到其他 DNS 服务器 }
    - title: { en: Storage, zh-CN: 存储 }
      percent: 10
      competencies:
        - name: { en: 'Storage classes, and volumes on demand', zh-CN: StorageClass 与按需制备卷 }
          topics: [volumes]
          lessons: [data-that-stays, volumes-by-hand]
          recipes: [default-storage]
          gap: { en: The parameters of a class, zh-CN: StorageClass 的参数 }
        - name: { en: 'Sharing a volume, and what happens after its use', zh-CN: 卷的共享方式与回收 }
          topics: [volumes]
          lessons: [data-that-follows, volumes-by-hand, challenge-uploads]
          gap: { en: Block devices, zh-CN: 块设备 }
        - name: { en: Volumes and their claims, zh-CN: PV 与 PVC }
          topics: [volumes]
          lessons: [data-that-stays, volumes-by-hand]
          recipes: [bind-claim]
          gap: { en: Resizing and snapshots, zh-CN: 扩容和快照 }
    - title: { en: Finding faults, zh-CN: 故障排查 }
      percent: 30
      competencies:
        - name: { en: A broken node, zh-CN: 节点故障 }
          topics: [self-healing, drain]
          lessons: [behind-a-node, a-node-dies, a-full-disk, challenge-maintenance]
          recipes: [node-not-ready]
        - name: { en: A broken control plane, zh-CN: 控制平面故障 }
          topics: [components, etcd]
          gap: { en: Repairing the control plane’s static pod files, zh-CN: 修复控制平面的静态 Pod 文件 }
        - name: { en: Measuring CPU and memory, zh-CN: 查看 CPU 和内存用量 }
          topics: [logs-and-metrics, requests-and-limits]
          lessons: [dashboard-and-metrics, requests-limits-qos]
          recipes: [resource-usage]
        - name: { en: The output of containers, zh-CN: 容器的输出 }
          topics: [logs-and-metrics]
          lessons: [debugging-tools, cluster-logging]
          recipes: [logs]
        - name: { en: A connection that fails, zh-CN: 连接不通 }
          topics: [unreachable, dns]
          recipes: [debug-service, across-nodes]

- certification: KCNA
  domains:
    - title: { en: The basics of Kubernetes, zh-CN: Kubernetes 基础 }
      percent: 44
      competencies:
        - name: { en: 'Objects, controllers and the API', zh-CN: 对象、控制器与 API }
          topics: [what-is-kubernetes, components, kinds, flow, declarative, labels, api-request]
        - name: { en: Looking after a cluster, zh-CN: 管理集群 }
          topics: [namespaces, drain]
          recipes: [upgrade-cluster, etcd-backup]
        - name: { en: Choosing a node, zh-CN: 为 Pod 选择节点 }
          topics: [scheduling, pending, affinity, taints, preemption]
        - name: { en: Containers and images, zh-CN: 容器与镜像 }
          topics: [containers, images, cgroups, pause]
          gap: { en: 'Other runtimes, and the OCI standards', zh-CN: 其他容器运行时和 OCI 标准 }
    - title: { en: Orchestrating containers, zh-CN: 容器编排 }
      percent: 28
      competencies:
        - name: { en: Services and the pod network, zh-CN: Service 与 Pod 网络 }
          topics: [services, service-types, dns, pod-network]
          gap: { en: Service meshes, zh-CN: 服务网格 }
        - name: { en: Permissions and isolation, zh-CN: 权限与隔离 }
          topics: [rbac, configuration, pod-security, network-policy]
          gap: { en: Scanning and signing images, zh-CN: 镜像的扫描与签名 }
        - name: { en: Faults in a cluster, zh-CN: 集群的故障 }
          topics: [pending, unreachable, components]
        - name: { en: Keeping data, zh-CN: 保存数据 }
          topics: [volumes]
    - title: { en: Delivering applications, zh-CN: 应用交付 }
      percent: 16
      competencies:
        - name: { en: Packaging and releasing, zh-CN: 打包与发布 }
          topics: [rolling-update, releases, helm]
          gap: { en: Pipelines and GitOps, zh-CN: 流水线和 GitOps }
        - name: { en: Faults in an application, zh-CN: 应用的故障 }
          topics: [crash-loop]
    - title: { en: The cloud native world, zh-CN: 云原生体系 }
      percent: 12
      competencies:
        - name: { en: 'Metrics, logs and traces', zh-CN: 指标、日志与链路追踪 }
          topics: [logs-and-metrics]
          recipes: [monitoring]
          gap: { en: Tracing, zh-CN: 链路追踪 }
        - name: { en: 'Principles, and the projects around Kubernetes', zh-CN: 理念与周边项目 }
          topics: [microservices, declarative, autoscaling, operators, federation]
          gap: { en: 'A survey of the projects, and serverless', zh-CN: 各个项目的概览，以及 Serverless }
        - name: { en: The community and how it works, zh-CN: 社区及其协作方式 }
          gap: { en: All of it, zh-CN: 全部 }
