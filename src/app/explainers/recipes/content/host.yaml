- id: host-network
  question:
    en: How do I let a pod use the node’s network?
    zh-CN: 怎样让 Pod 直接使用节点的网络？
  wordings:
    en: [Use hostNetwork, A hostNetwork pod cannot resolve Service names]
    zh-CN: [使用宿主机网络, hostNetwork 模式下无法解析 Service 域名]
  answer:
    en: 'With `hostNetwork: true`, the pod has the node’s address and listens on the node’s ports, so only one such pod per node can use a port. Add `dnsPolicy: ClusterFirstWithHostNet`, or it cannot resolve the names of Services. Such a pod can reach whatever listens on the node, and NetworkPolicies usually do not apply to it, so keep this for system agents.'
    zh-CN: '设置 `hostNetwork: true` 后，Pod 使用节点的地址，直接监听节点的端口，所以同一节点上的这类 Pod 不能使用相同的端口。还要加上 `dnsPolicy: ClusterFirstWithHostNet`，否则它解析不了 Service 的名字。这样的 Pod 能访问节点上监听的所有端口，通常也不受 NetworkPolicy 约束，所以只适合系统组件。'
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
      spec:
        hostNetwork: true
        dnsPolicy: ClusterFirstWithHostNet
        containers:
          - name: nginx
            image: nginx:1.27
  commands:
    - kubectl apply -f pod.yaml
    - run: kubectl get pod web -o wide
      prints: Running.* 172\.18\.
    - run: curl -s $(kubectl get pod web -o jsonpath='{.status.hostIP}') | grep title
      prints: Welcome to nginx
  docs: /docs/concepts/services-networking/dns-pod-service/#pod-s-dns-policy
  explainer: pod-network

- id: host-port
  question:
    en: How do I publish a pod on port 80 of its node?
    zh-CN: 怎样用所在节点的 80 端口暴露 Pod？
  wordings:
    en: [hostPort versus NodePort, Use a NodePort below 30000, Change the node port range]
    zh-CN: [hostPort 和 NodePort 的区别, 修改 NodePort 的端口范围, 映射到宿主机端口]
  answer:
    en: A `hostPort` forwards one port of the pod’s own node to the pod, so each node has room for only one replica. A NodePort works on every node, but must lie in the API server’s `--service-node-port-range`, by default 30000 to 32767. For websites, an ingress controller on ports 80 and 443 is the usual way.
    zh-CN: '`hostPort` 只把 Pod 所在节点的一个端口转发给它，所以每个节点只能放一个副本。NodePort 在所有节点上都有效，但必须位于 API 服务器的 `--service-node-port-range` 之内，默认是 30000 到 32767。对于网站，通常的做法是让 Ingress 控制器监听 80 和 443 端口。'
  simulated: false
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
      spec:
        containers:
          - name: nginx
            image: nginx:1.27
            ports:
              - {containerPort: 80, hostPort: 80}
  commands:
    - kubectl --context CONTEXT apply -f pod.yaml
  docs: /docs/concepts/services-networking/service/#type-nodeport
  explainer: service-types

- id: reach-host
  question:
    en: How do I reach a program on my own computer from a pod?
    zh-CN: Pod 怎样访问宿主机上的服务？
  wordings:
    en: [Connect to a database on localhost from minikube, Use host.docker.internal]
    zh-CN: [容器里访问本机的数据库, Pod 里的 localhost 连不上宿主机]
  answer:
    en: In a pod, `localhost` is the pod itself. Your computer is `host.minikube.internal` in minikube and `host.docker.internal` in Docker Desktop, and a pod’s node is at its `status.hostIP`. The program usually has to listen on `0.0.0.0`, which opens it to your whole network, so let the firewall admit only the cluster.
    zh-CN: 在 Pod 里，`localhost` 指的是 Pod 自己。你的电脑在 minikube 里叫 `host.minikube.internal`，在 Docker Desktop 里叫 `host.docker.internal`；Pod 所在节点的地址是它的 `status.hostIP`。宿主机程序通常要监听 `0.0.0.0`，这样整个局域网都能访问，所以防火墙应只对集群放行。
  simulated: false
  commands:
    - kubectl --context minikube run test --image=busybox:1.36 --rm -it --restart=Never -- nc -zv host.minikube.internal 5432
  docs: https://minikube.sigs.k8s.io/docs/handbook/host-access/
  explainer: pod-network

- id: host-aliases
  question:
    en: How do I add an entry to a pod’s /etc/hosts?
    zh-CN: 怎样给 Pod 的 /etc/hosts 添加记录？
  wordings:
    en: [Resolve a custom host name in a pod, Use hostAliases]
    zh-CN: [Pod 里自定义域名解析, 节点的 hosts 在容器里不生效]
  answer:
    en: The kubelet writes each pod’s `/etc/hosts`, and an ordinary pod does not get the node’s entries. List yours under `hostAliases`. For all pods at once, add a `hosts` block to the ConfigMap of CoreDNS.
    zh-CN: 每个 Pod 的 `/etc/hosts` 由 kubelet 生成，普通的 Pod 不会继承节点上的记录。把需要的记录写在 `hostAliases` 下即可。要对所有 Pod 生效，就在 CoreDNS 的 ConfigMap 里添加 `hosts` 配置块。
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: app
      spec:
        hostAliases:
          - ip: 192.0.2.10
            hostnames: [db.example.com]
        containers:
          - name: app
            image: nginx:1.27
  commands:
    - kubectl apply -f pod.yaml
    - run: kubectl exec app -- cat /etc/hosts
      prints: 192\.0\.2\.10\s+db\.example\.com
  docs: /docs/tasks/network/customize-hosts-file-for-pods/
  explainer: dns

- id: client-ip
  question:
    en: How do I see the client’s real IP address?
    zh-CN: 怎样获取客户端的真实 IP？
  wordings:
    en: [Preserve the source IP, What does externalTrafficPolicy Local do?, Find out where a visitor comes from]
    zh-CN: [保留源 IP, 日志里只有节点的 IP, 获取访客的真实地址]
  answer:
    en: 'A node normally replaces the source address of traffic to a NodePort or LoadBalancer with its own. `externalTrafficPolicy: Local` keeps it, but then only nodes that run one of the pods answer. Behind an ingress controller, read the `X-Forwarded-For` header.'
    zh-CN: '对于发往 NodePort 或 LoadBalancer 的流量，节点通常会把源地址换成自己的地址。`externalTrafficPolicy: Local` 可以保留源地址，但这时只有运行着相应 Pod 的节点才会响应。如果流量经过 Ingress 控制器，请读取 `X-Forwarded-For` 请求头。'
  cluster: {nodes: 1}
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27
      - kubectl expose deployment web --port=80 --type=NodePort
  commands:
    - curl -s -o /dev/null $(minikube service web --url)
    - kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'
    - curl -s -o /dev/null $(minikube service web --url)
    - run: kubectl logs deployment/web --tail=2
      prints: ^(\S+) .*GET.*\n(?!\1 )\S+ .*GET
  docs: /docs/tutorials/services/source-ip/
  explainer: kube-proxy
