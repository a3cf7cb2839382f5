- id: service
  kind: file
  title:
    en: A Service and its client
    zh-CN: Service 与它的客户端
  about:
    en: The client sends a request every second, each to a random pod. Scale to 0 and back, then read the client’s log.
    zh-CN: 客户端每秒请求一次，每次随机由一个 Pod 响应。把副本数缩到 0 再恢复，看看它的日志。
  topic: services
  file:
    name: service.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: hello
      spec:
        #1
        selector:
          app: hello
        ports:
          - port: 80
            targetPort: 8080
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: hello
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: hello
        template:
          metadata:
            labels:
              app: hello
          spec:
            containers:
              - name: hello
                image: gcr.io/google-samples/hello-app:1.0
                readinessProbe:
                  httpGet:
                    port: 8080
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: client
      spec:
        containers:
          - name: client
            image: busybox:1.36
            #2
            command: ["sh", "-c", "while sleep 1; do wget -qO- http://hello | grep Host; done"]
    comments:
      - en: Every ready pod with this label is an endpoint.
        zh-CN: 带有此标签且已就绪的 Pod 都是端点。
      - en: 'Sends a request every second. In the terminal: kubectl logs -f client'
        zh-CN: 每秒请求一次。在终端查看：kubectl logs -f client

- id: threeTiers
  kind: file
  title:
    en: Three tiers
    zh-CN: 三层应用
  about:
    en: A front end, an API and MySQL. The Apps view draws a map of who is set to call whom.
    zh-CN: 前端、API 和 MySQL。“对象”视图会根据配置画出调用关系。
  topic: dns
  file:
    name: three-tiers.yaml
    text: |
      apiVersion: v1
      kind: Secret
      metadata:
        name: db
      stringData:
        root-password: only-for-admins
        shop-password: only-for-the-shop
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: mysql
      spec:
        selector:
          matchLabels: {app: mysql}
        template:
          metadata:
            labels: {app: mysql}
          spec:
            containers:
              - name: mysql
                image: mysql:8.4
                env:
                  - name: MYSQL_DATABASE
                    value: shop
                  - name: MYSQL_USER
                    value: shop
                  - name: MYSQL_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: db
                        key: shop-password
                  - name: MYSQL_ROOT_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: db
                        key: root-password
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: mysql
      spec:
        selector: {app: mysql}
        ports:
          - port: 3306
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: api
      spec:
        replicas: 2
        selector:
          matchLabels: {app: api}
        template:
          metadata:
            labels: {app: api}
            annotations: {wheelhouse.dev/behavior: port=3000}
          spec:
            containers:
              - name: api
                image: student/shop-api:v1
                ports:
                  - containerPort: 3000
                env:
                  #2
                  - name: DB_HOST
                    value: mysql
                  - name: DB_PORT
                    value: "3306"
                  - name: DB_NAME
                    value: shop
                  - name: DB_USER
                    value: shop
                  #3
                  - name: DB_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: db
                        key: shop-password
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: api
      spec:
        selector: {app: api}
        ports:
          - port: 8080
            targetPort: 3000
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: front
      spec:
        replicas: 2
        selector:
          matchLabels: {app: front}
        template:
          metadata:
            labels: {app: front}
            annotations: {wheelhouse.dev/behavior: port=80}
          spec:
            containers:
              - name: front
                image: student/shop-front:v1
                ports:
                  - containerPort: 80
                env:
                  #1
                  - name: API_URL
                    value: http://api:8080
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: front
      spec:
        type: NodePort
        selector: {app: front}
        ports:
          - port: 80
    comments:
      - en: The name and the port of the Service api.
        zh-CN: Service api 的名字和端口。
      - en: 'Misspell this host and apply again: the map in Apps shows the broken call.'
        zh-CN: 把这个主机名写错再应用，调用图上就会标出断开的调用。
      - en: The same key that MySQL reads for this user.
        zh-CN: MySQL 也用同一个键配置这个用户。

- id: coreDns
  kind: file
  title:
    en: Cluster DNS
    zh-CN: 集群 DNS
  about:
    en: 'A minimal CoreDNS. From now on every DNS query goes to its pods: kubectl run -it --rm box --image=busybox:1.28 -- nslookup kubernetes.default'
    zh-CN: 精简版 CoreDNS。从此每个域名查询都会发给它的 Pod：kubectl run -it --rm box --image=busybox:1.28 -- nslookup kubernetes.default
  topic: dns
  file: {include: coredns.yaml}

- id: ingressController
  kind: file
  title:
    en: An ingress controller
    zh-CN: Ingress 控制器
  about:
    en: 'A typical ingress-nginx installation: a pod that implements Ingresses, its RBAC permissions and a load balancer in front. The project is retired.'
    zh-CN: ingress-nginx 的典型安装：控制器的 Pod、所需的权限，以及前面的负载均衡器。该项目已停止维护。
  topic: ingress
  file: {include: ingress-nginx.yaml}

- id: ingress
  kind: file
  title:
    en: Hosts and paths
    zh-CN: 域名与路径
  about:
    en: 'Apply the ingress controller first. Then kubectl get ingress shows the address to try in the terminal: curl -H Host:example.com http://ADDRESS/blog'
    zh-CN: 先应用 Ingress 控制器。之后 kubectl get ingress 会给出地址，在终端里访问：curl -H Host:example.com http://地址/blog
  topic: ingress
  file:
    name: ingress.yaml
    text: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: web
      spec:
        #1
        ingressClassName: nginx
        rules:
          - host: example.com
            http:
              #2
              paths:
                - path: /
                  pathType: Prefix
                  backend:
                    service:
                      name: shop
                      port:
                        number: 80
                - path: /blog
                  pathType: Prefix
                  backend:
                    service:
                      name: blog
                      port:
                        number: 80
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: shop
      spec:
        selector:
          app: shop
        ports:
          - port: 80
            targetPort: 8080
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
              - name: hello
                image: gcr.io/google-samples/hello-app:1.0
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: blog
      spec:
        selector:
          app: blog
        ports:
          - port: 80
            targetPort: 8080
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: blog
      spec:
        selector:
          matchLabels:
            app: blog
        template:
          metadata:
            labels:
              app: blog
          spec:
            containers:
              - name: hello
                image: gcr.io/google-samples/hello-app:1.0
    comments:
      - en: Selects the controller that implements it.
        zh-CN: 由哪一类控制器来实现。
      - en: The longest matching path wins.
        zh-CN: 匹配的路径中，最长的优先。
  expect: {after: ingressController}

- id: gatewayController
  kind: file
  title:
    en: The Gateway API
    zh-CN: Gateway API
  about:
    en: 'The successor to Ingress: its CRDs, plus NGINX Gateway Fabric, whose controller deploys nginx for each Gateway.'
    zh-CN: Ingress 的继任者。包含所需的 CRD 和 NGINX Gateway Fabric，后者会为每个 Gateway 创建一个 nginx。
  topic: ingress
  file: {include: nginx-gateway.yaml}

- id: gateway
  kind: file
  title:
    en: One in ten for the new version
    zh-CN: 把一成流量分给新版本
  about:
    en: 'Apply the Gateway API first. Then kubectl get gateway shows the address. Send a few requests: curl -H Host:example.com http://ADDRESS, and once with -H X-Tester:yes'
    zh-CN: 先应用 Gateway API。之后 kubectl get gateway 会给出地址，多访问几次：curl -H Host:example.com http://地址，再加上 -H X-Tester:yes 试一次
  topic: ingress
  file:
    name: gateway.yaml
    text: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: GatewayClass
      metadata:
        name: nginx
      spec:
        controllerName: gateway.nginx.org/nginx-gateway-controller
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata:
        name: web
      spec:
        #1
        gatewayClassName: nginx
        listeners:
          - name: http
            port: 80
            protocol: HTTP
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        name: hello
      spec:
        parentRefs:
          - name: web
        hostnames:
          - example.com
        rules:
          #2
          - matches:
              - headers:
                  - name: X-Tester
                    value: "yes"
            backendRefs:
              - name: hello-v2
                port: 80
          #3
          - backendRefs:
              - name: hello-v1
                port: 80
                weight: 90
              - name: hello-v2
                port: 80
                weight: 10
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: hello-v1
      spec:
        selector:
          app: hello-v1
        ports:
          - port: 80
            targetPort: 8080
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: hello-v1
      spec:
        selector:
          matchLabels:
            app: hello-v1
        template:
          metadata:
            labels:
              app: hello-v1
          spec:
            containers:
              - name: hello
                image: gcr.io/google-samples/hello-app:1.0
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: hello-v2
      spec:
        selector:
          app: hello-v2
        ports:
          - port: 80
            targetPort: 8080
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: hello-v2
      spec:
        selector:
          matchLabels:
            app: hello-v2
        template:
          metadata:
            labels:
              app: hello-v2
          spec:
            containers:
              - name: hello
                image: gcr.io/google-samples/hello-app:2.0
    comments:
      - en: Selects the controller that implements it.
        zh-CN: 由哪一类控制器来实现。
      - en: Testers always get the new version.
        zh-CN: 测试人员只看到新版本。
      - en: One in ten of the other requests goes to it.
        zh-CN: 其他请求中，十分之一转给新版本。
  expect: {after: gatewayController}

- id: networkPolicy
  kind: file
  title:
    en: Who can connect
    zh-CN: 谁可以访问谁
  about:
    en: 'Try it from both pods: kubectl exec front -- wget -qO- -T 2 http://shop. The policy drops every packet from stranger.'
    zh-CN: 从两个 Pod 各试一次：kubectl exec front -- wget -qO- -T 2 http://shop。换成 stranger，数据包会被策略全部丢弃。
  topic: network-policy
  file:
    name: policy.yaml
    text: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: only-front
      spec:
        #1
        podSelector:
          matchLabels:
            app: shop
        policyTypes: [Ingress]
        #2
        ingress:
          - from:
              - podSelector:
                  matchLabels:
                    role: front
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: shop
      spec:
        selector:
          app: shop
        ports:
          - port: 80
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: shop
        labels:
          app: shop
      spec:
        containers:
          - name: shop
            image: nginx:1.28
      ---
      #3
      apiVersion: v1
      kind: Pod
      metadata:
        name: front
        labels:
          role: front
      spec:
        containers:
          - name: front
            image: busybox:1.36
            command: ["sleep", "infinity"]
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: stranger
      spec:
        containers:
          - name: stranger
            image: busybox:1.36
            command: ["sleep", "infinity"]
    comments:
      - en: The pods it protects. Other pods still accept all traffic.
        zh-CN: 保护谁。其他 Pod 仍对所有人开放。
      - en: The pods allowed to connect.
        zh-CN: 允许谁进来。
      - en: Only one of these two has the label.
        zh-CN: 这两个 Pod 中只有一个带有该标签。
