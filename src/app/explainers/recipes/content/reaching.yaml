- id: port-forward
  question:
    en: How do I open a pod or a Service on localhost?
    zh-CN: 怎样在本机通过 localhost 访问 Pod 或 Service？
  wordings:
    en: [Use kubectl port-forward, Connect to a database in the cluster from my computer, Have a quick look at my application from my laptop]
    zh-CN: [端口转发怎么用, 本地连接集群里的数据库, 在本机临时访问一下应用]
  answer:
    en: '`kubectl port-forward` connects a port of your computer to one pod through the API server, for as long as it runs. It works for any TCP port, such as a database’s, but is meant for testing: it balances nothing, and ends with that pod.'
    zh-CN: '`kubectl port-forward` 经由 API 服务器把本机的端口连到一个 Pod，命令运行多久，连接就保持多久。它适用于任何 TCP 端口（例如数据库），但只适合调试：没有负载均衡，那个 Pod 消失时转发也就结束。'
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
      - kubectl expose deployment web --port=80
  commands:
    - kubectl port-forward service/web 8080:80 &
    - run: curl -s localhost:8080 | grep title
      prints: Welcome to nginx
  docs: /docs/tasks/access-application-cluster/port-forward-access-application-cluster/
  explainer: service-types

- id: expose
  question:
    en: How do I reach my application from outside the cluster?
    zh-CN: 怎样从集群外部访问我的应用？
  wordings:
    en: [Expose a Deployment with a NodePort, Open my app in the browser on minikube, The NodePort is not reachable, Let other people visit my application, Put my application on the internet]
    zh-CN: [如何对外暴露服务, 浏览器访问不了 NodePort, 外网访问集群内的服务, 让别人能打开我的应用]
  answer:
    en: A cluster IP works only inside the cluster, so create a Service of type NodePort or LoadBalancer. A NodePort answers at every node’s address, on a port from 30000 to 32767, which firewalls and security groups must allow. If the nodes are containers in Docker Desktop, use `minikube service` or `kubectl port-forward`.
    zh-CN: 集群 IP 只在集群内部有效，所以要创建 NodePort 或 LoadBalancer 类型的 Service。NodePort 在每个节点的地址上开放一个 30000 到 32767 之间的端口，防火墙和安全组必须放行它。如果节点是 Docker Desktop 里的容器，请用 `minikube service` 或 `kubectl port-forward`。
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
  commands:
    - kubectl expose deployment web --port=80 --type=NodePort
    - run: kubectl get service web
      prints: 80:3\d{4}/TCP
    - run: curl -s $(minikube service web --url) | grep title
      prints: Welcome to nginx
  docs: /docs/tutorials/kubernetes-basics/expose/expose-intro/
  explainer: service-types

- id: external-ip-pending
  question:
    en: How do I reach a LoadBalancer whose EXTERNAL-IP stays pending?
    zh-CN: LoadBalancer 的 EXTERNAL-IP 一直是 pending，怎样访问？
  wordings:
    en: [A Service gets no external IP, LoadBalancer on bare metal with MetalLB]
    zh-CN: [自建集群没有外部 IP, 裸机如何使用 LoadBalancer]
  answer:
    en: Kubernetes has no load balancer of its own, so the address stays pending until something provides one. In a cloud that is the provider’s controller; elsewhere, install MetalLB or run `minikube tunnel`. Meanwhile the Service already answers on its node port.
    zh-CN: Kubernetes 自己不带负载均衡器，没有组件分配地址，就会一直显示 pending。在云上由云厂商的控制器分配；其他环境可以安装 MetalLB，或者运行 `minikube tunnel`。在此之前，这个 Service 已经可以通过节点端口访问。
  cluster: {nodes: 2, addons: [kube-proxy, coredns]}
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
      - kubectl expose deployment web --port=80 --type=LoadBalancer
  commands:
    - run: kubectl get service web
      prints: <pending>
    - run: curl -s $(minikube ip):$(kubectl get service web -o jsonpath='{.spec.ports[0].nodePort}') | grep title
      prints: Welcome to nginx
  docs: /docs/concepts/services-networking/service/#loadbalancer
  explainer: service-types

- id: debug-service
  question:
    en: How do I find out why a Service does not answer?
    zh-CN: Service 访问不通，怎样排查？
  wordings:
    en: [A Service is not working, A Service has no endpoints, Connection refused although the pod is running, I cannot ping the cluster IP, targetPort versus containerPort, My application does not respond, The page does not load]
    zh-CN: [Service 没有 Endpoints, 连接被拒绝, ClusterIP ping 不通, 页面没有响应]
  answer:
    en: 'Look at its endpoints: if there are none, the selector matches no ready pod. If there are some, check that `targetPort` is the port on which the program listens (`containerPort` only documents it, and opens nothing), and that it listens on `0.0.0.0` and not on `127.0.0.1`. Test with `curl`, because a cluster IP usually does not answer `ping`.'
    zh-CN: 先看它的端点：一个都没有，说明选择算符没有匹配到就绪的 Pod。有端点时，检查 `targetPort` 是不是程序监听的端口（`containerPort` 只起说明作用，不会开放端口），并确认程序监听的是 `0.0.0.0` 而非 `127.0.0.1`。请用 `curl` 测试，因为集群 IP 通常不响应 `ping`。
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
      - kubectl expose deployment web --port=80 --selector=app=website
  commands:
    - run: kubectl describe service web | grep -E 'Selector|TargetPort|Endpoints'
      prints: 'Endpoints: *(?:<none>)?\n'
    - run: kubectl get pods --show-labels
      prints: app=web,
    - kubectl set selector service web app=web
    - run: kubectl exec deployment/web -- curl -s -o /dev/null -w '%{http_code}\n' web
      prints: ^200
  docs: /docs/tasks/debug/debug-application/debug-service/
  explainer: unreachable

- id: across-nodes
  question:
    en: How do I find out why pods on different nodes cannot reach each other?
    zh-CN: 不同节点上的 Pod 互相不通，怎样排查？
  wordings:
    en: [A NodePort answers only on the node that runs the pod, Cannot ping a pod on another node, Flannel or Calico fails across nodes]
    zh-CN: [跨节点 ping 不通 Pod, NodePort 只有 Pod 所在的节点能访问, Flannel 或 Calico 跨主机网络不通]
  answer:
    en: 'Check that the network plugin’s pod runs on every node, and that firewalls and security groups pass its traffic: UDP 8472 for Flannel, and for Calico TCP 179 and IP-in-IP, or UDP 4789. The pods’ address range must not overlap the machines’ own network. The same faults make a NodePort answer only on the pod’s node, which `externalTrafficPolicy: Local` does on purpose.'
    zh-CN: '确认每个节点上网络插件的 Pod 都在运行，并且防火墙和安全组放行了它的流量：Flannel 用 UDP 8472，Calico 用 TCP 179 和 IP-in-IP，或者 UDP 4789。Pod 的网段也不能与机器所在的网段重叠。这些故障同样会让 NodePort 只在 Pod 所在的节点上响应，而 `externalTrafficPolicy: Local` 本就这样设计。'
  setup:
    commands:
      - kubectl run web --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}'
      - kubectl run client --image=busybox:1.36 --overrides='{"spec":{"nodeName":"node-2"}}' -- sleep infinity
  commands:
    - run: kubectl get pods -A -o wide
      prints: client .*node-2[^]*web .*node-1
    - run: kubectl exec client -- ping -c 1 $(kubectl get pod web -o jsonpath='{.status.podIP}')
      prints: ' 0% packet loss'
  docs: /docs/concepts/cluster-administration/networking/
  explainer: pod-network

- id: call-service
  question:
    en: How do I call one service from another, also across namespaces?
    zh-CN: 服务之间怎样互相调用，跨命名空间又怎么写？
  wordings:
    en: [Connect the frontend to the backend, Test DNS from inside a pod, Communication between two pods, Let one application talk to another, Which address or URL does another application have?]
    zh-CN: [前端如何访问后端服务, 跨命名空间访问, 测试集群内的 DNS 解析, 两个应用怎么互相调用]
  answer:
    en: 'Give the called pods a Service, and use its name and port as the address: `web` in the same namespace, and `web.shop` from another. Only pods can resolve these names, so code that runs in a visitor’s browser needs an Ingress or another public address.'
    zh-CN: 给被调用的 Pod 建一个 Service，用它的名字和端口作地址：同一命名空间里写 `web`，其他命名空间里写 `web.shop`。这些名字只有 Pod 能解析，访客浏览器里的代码要通过 Ingress 或其他公开地址访问。
  setup:
    commands:
      - kubectl create namespace shop
      - kubectl run web --image=nginx:1.27 --port=80 --expose -n shop
  commands:
    - kubectl run client --image=busybox:1.36 -- sleep infinity
    - run: kubectl exec client -- nslookup web.shop.svc.cluster.local
      prints: 'Address: 10\.'
    - run: kubectl exec client -- wget -qO- http://web.shop | grep title
      prints: Welcome to nginx
  docs: /docs/concepts/services-networking/dns-pod-service/
  explainer: dns

- id: external-service
  question:
    en: How do I connect to a database or an API outside the cluster?
    zh-CN: Pod 怎样访问集群外部的数据库或接口？
  wordings:
    en: [Reach an external MySQL server from a pod, Create a Service for an external address]
    zh-CN: [访问集群外的 MySQL, 把外部服务映射成 Service]
  answer:
    en: A pod can simply use the outside name or address, if firewalls and NetworkPolicies allow it. For a stable name inside the cluster, an ExternalName Service is a DNS alias of the outside name. For a bare IP address, use a Service without a selector, and write its EndpointSlice yourself.
    zh-CN: 只要防火墙和 NetworkPolicy 允许，Pod 可以直接使用外部的域名或地址。想在集群内有一个固定的名字，可以建 ExternalName 类型的 Service，它是外部域名的 DNS 别名。只有 IP 地址时，就建一个不带选择算符的 Service，再自己编写 EndpointSlice。
  setup:
    commands:
      - kubectl run client --image=busybox:1.36 -- sleep infinity
  commands:
    - kubectl create service externalname partner --external-name=example.com
    - run: kubectl exec client -- nslookup partner.default.svc.cluster.local
      prints: example\.com
  docs: /docs/concepts/services-networking/service/#externalname
  explainer: service-types

- id: ingress-route
  question:
    en: How do I serve my application under a domain name?
    zh-CN: 怎样通过域名访问我的应用？
  wordings:
    en: [An Ingress is not working, An Ingress returns 404 or has no address, Use port 80 instead of a NodePort, Create an Ingress rule, A Service is unreachable behind an Ingress, Give my application a real URL or host name]
    zh-CN: [Ingress 访问返回 404, Ingress 没有 ADDRESS, 用 80 端口访问服务, Ingress 后面的服务访问不通, 给应用绑定域名]
  answer:
    en: Create an Ingress that leads from the host name to a Service in its namespace, at the Service’s `port` and not its `targetPort`, and point the name at the ingress controller’s address. Without a controller of that class, the Ingress does nothing and gets no address. A 404 from the controller means that no rule matches the request’s host and path, and a 503 usually that the Service’s name or port is wrong, or that it has no ready pod.
    zh-CN: 创建一个 Ingress，把域名指向同一命名空间里的 Service（端口写 Service 的 `port`，而不是 `targetPort`），再把域名解析到 Ingress 控制器的地址。没有与其 IngressClass 对应的控制器时，Ingress 不起作用，也不会有地址。控制器返回 404 表示没有规则匹配请求的域名和路径，503 通常表示 Service 的名字或端口写错了，或者它没有就绪的 Pod。
  setup:
    commands:
      - minikube addons enable ingress
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
      - kubectl expose deployment web --port=80
  commands:
    - kubectl create ingress web --class=nginx --rule='shop.example.com/*=web:80'
    - run: curl -s -H Host:shop.example.com $(minikube ip) | grep title
      prints: Welcome to nginx
  docs: /docs/concepts/services-networking/ingress/
  explainer: ingress

- id: kubectl-refused
  question:
    en: How do I fix “The connection to the server localhost:8080 was refused”?
    zh-CN: kubectl 提示 localhost:8080 连接被拒绝，怎么办？
  wordings:
    en: [kubectl cannot connect to the cluster, Use kubectl from another machine, Connection to port 6443 refused, Reach the API server from outside]
    zh-CN: [kubectl 连不上集群, 在工作节点或本机上使用 kubectl, 6443 端口拒绝连接, 远程连接 API 服务器]
  answer:
    en: kubectl is only a client, to be installed wherever you work, and tries `localhost:8080` when it finds no kubeconfig, as on a worker node or under `sudo`. Copy the cluster’s kubeconfig to your account’s `~/.kube/config`; with kubeadm, that is `admin.conf` on a control-plane machine, which gives full rights, so keep it private. If port 6443 is refused instead, the address is wrong or the API server is down; from outside, the firewall must open that port, and the server’s certificate must list the address that you use.
    zh-CN: kubectl 只是客户端，要装在你操作的机器上；它找不到 kubeconfig 时就会去连 `localhost:8080`，在工作节点上或使用 `sudo` 时很常见。把集群的 kubeconfig 复制到当前账户的 `~/.kube/config` 即可；kubeadm 集群用的是控制平面机器上的 `admin.conf`，该文件有全部权限，不要外传。如果被拒绝的是 6443 端口，说明地址有误或 API 服务器没有运行；从外部访问时，防火墙要放行这个端口，API 服务器的证书里也要包含你使用的地址。
  simulated: false
  commands:
    - mkdir -p ~/.kube
    - sudo cp -i /etc/kubernetes/admin.conf ~/.kube/config
    - sudo chown "$USER" ~/.kube/config
    - kubectl --context CONTEXT cluster-info
  docs: /docs/tasks/debug/debug-cluster/troubleshoot-kubectl/
  explainer: api-request
