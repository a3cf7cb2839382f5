id: one-address-for-all
revision: 4
title:
  en: One address for all
  zh-CN: 共用一个地址
about:
  en: 'What an Ingress does, and what implements it: requests are routed to Services by host and path.'
  zh-CN: Ingress 有什么用，由谁来实现：请求按域名和路径找到各自的 Service。
cluster:
  nodes: 3
view: {name: network, section: overview}

files:
  - name: ingress.yaml
    text: |
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: web
      spec:
        ingressClassName: nginx
        rules:
          - host: TODO
            http:
              paths:
                - path: /
                  pathType: Prefix
                  backend:
                    service:
                      name: TODO
                      port:
                        number: 80
  - include: ingress-nginx.yaml
  - name: apps.yaml
    text: |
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

setup:
  - apply: apps.yaml

tasks:
  - ask:
      en: A shop and a blog run in the cluster. Complete `ingress.yaml`, so that requests for the host example.com go to the Service `shop`, and apply it.
      zh-CN: 集群里有一个网店和一个博客。补全 `ingress.yaml`，让发给域名 example.com 的请求都转到 Service `shop`，然后应用。
    hints:
      - text:
          en: Replace each `TODO`. A rule has a host, and each of its paths has a Service as its backend.
          zh-CN: 把两处 `TODO` 都换掉。一条规则对应一个域名，其中每条路径以一个 Service 为后端。
      - text:
          en: 'Write `host: example.com`, and `name: shop` under `service`.'
          zh-CN: '写上 `host: example.com`，并在 `service` 下写 `name: shop`。'
    wanted:
      en: An Ingress `web` whose first rule sends example.com to `shop`.
      zh-CN: 名为 `web` 的 Ingress，第一条规则把 example.com 转给 `shop`。
    goal:
      objects:
        kind: ingress
        name: web
        where: { 'spec.rules[0].host': example.com, 'spec.rules[0].http.paths[0].backend.service.name': shop }
    solution:
      apply: ingress.yaml
      replace:
        - { from: 'host: TODO', to: 'host: example.com' }
        - { from: 'name: TODO', to: 'name: shop' }
    learned:
      en: 'The API server has stored it: `kubectl get ingress web`. Until an ingress controller runs, an Ingress has no address and no effect.'
      zh-CN: API 服务器已经保存了这个 Ingress：`kubectl get ingress web`。在 Ingress 控制器运行之前，Ingress 没有地址，也不起任何作用。

  - ask:
      en: Install an ingress controller. `ingress-nginx.yaml` has one, with the permissions it needs and a load balancer in front. Apply it, and wait for the address.
      zh-CN: 安装一个控制器。`ingress-nginx.yaml` 里有 Ingress 控制器、所需的权限，以及位于控制器前面的负载均衡器。应用该文件，等待地址出现。
    wanted:
      en: A running controller that has given the Ingress an address.
      zh-CN: 控制器在运行，并已给 Ingress 分配地址。
    goal:
      output:
        of: kubectl get ingress web -o jsonpath={.status.loadBalancer.ingress[0].ip}
        matches: ^203\.
    solution:
      apply: ingress-nginx.yaml
    learned:
      en: The controller is an ordinary pod. It watches Ingresses, generates an nginx configuration from them, and writes its address to each Ingress’s status. This one was retired in March 2026, so do not use it in a new cluster.
      zh-CN: 控制器就是一个普通的 Pod：监视 Ingress，据此生成 nginx 配置，并在每个 Ingress 的 `status` 里写上访问地址。这个控制器已于 2026 年 3 月停止维护，新集群不要再用它。

  - ask:
      en: 'Open the shop: `open http://example.com/`. This browser finds an Ingress’s host by itself. With `curl`, use the Ingress’s address and add `-H Host:example.com`.'
      zh-CN: '打开网店：`open http://example.com/`。这个浏览器会自己找到 Ingress 的主机名。用 `curl` 的话，要访问 Ingress 的地址，并加上 `-H Host:example.com`。'
    hints:
      - when: { ran: { command: curl, output: { contains: '404' } } }
        text:
          en: 'The 404 comes from the controller: no rule matched the request’s host.'
          zh-CN: 404 是控制器返回的：没有规则匹配请求里的域名。
      - text:
          en: Type `$ curl -H Host:example.com http://203.0.113.2/`
          zh-CN: 输入 `$ curl -H Host:example.com http://203.0.113.2/`
    wanted:
      en: A request for the host example.com that the controller passes to `shop`.
      zh-CN: 向域名 example.com 发出请求，由控制器转给 `shop`。
    goal:
      output:
        of: kubectl logs -n ingress-nginx -l app.kubernetes.io/name=ingress-nginx --tail=-1
        matches: \[default-shop-80\]
    solution:
      run: curl -H Host:example.com http://203.0.113.2/
    alternatives:
      - visit: http://example.com/
    learned:
      en: 'Load balancer, node, then nginx, which read the Host header and proxied the request to a shop pod. Without that host name no rule matches: 404.'
      zh-CN: 请求依次经过负载均衡器、节点和 nginx。nginx 读取 Host 请求头，把请求转发给网店的一个 Pod。不指定这个域名，就没有规则匹配，结果是 404。

  - ask:
      en: 'In `ingress.yaml`, add a second path below the first: `/blog`, for the Service `blog`. Apply it, and open `open http://example.com/blog/today`'
      zh-CN: '在 `ingress.yaml` 的第一条路径下面再加一条 `/blog`，指向 Service `blog`。应用之后，打开 `open http://example.com/blog/today`'
    predict:
      - ask:
          en: Below the path `/` for the shop, you will add `/blog` for the blog, both of type Prefix. Who answers a request for `/blog/today`?
          zh-CN: 接下来你要在网店的路径 `/` 下面，为博客加一条 `/blog`，两条的类型都是 Prefix。请求 `/blog/today` 由谁响应？
        options:
          - text:
              en: The blog, whose path is longer
              zh-CN: 博客，因为它的路径更长
            at: services/default/blog
            right: true
            because:
              en: Both paths match, and the longest match wins.
              zh-CN: 两条路径都匹配，较长的路径优先。
          - text:
              en: The shop, whose path comes first
              zh-CN: 网店，因为它的路径写在前面
            at: services/default/shop
            because:
              en: The order in the file does not matter. The longest matching path wins.
              zh-CN: 文件里的先后顺序不起作用，匹配的路径中最长的优先。
          - text:
              en: 'The Ingress, with 404: no path is equal'
              zh-CN: Ingress 返回 404，因为没有相同的路径
            at: ingresses.networking.k8s.io/default/web
            because:
              en: 'That would be `pathType: Exact`. A prefix also covers everything below it.'
              zh-CN: '`pathType: Exact` 才要求完全相同。前缀匹配还包括其下的所有子路径。'
        experiment:
          actions: &blog
            - apply: ingress.yaml
              replace:
                - from: "number: 80\n"
                  to: |
                    number: 80
                              - path: /blog
                                pathType: Prefix
                                backend:
                                  service:
                                    name: blog
                                    port:
                                      number: 80
            - run: curl -H Host:example.com http://203.0.113.2/blog/today
          goal: &answered
            any:
              - ran: { command: curl.*/blog/today, output: { contains: 'Hostname: blog-' } }
              - visited: { url: /blog/today, page: { contains: 'Hostname: blog-' } }
    hints:
      - when: { not: &shopKept { objects: { kind: ingress, name: web, where: { 'spec.rules[*].http.paths[path=/].backend.service.name': shop } } } }
        text:
          en: The Ingress `web` no longer sends `/` to `shop`. Keep that path, and add `/blog` as a second one, with its own `- path:`.
          zh-CN: Ingress `web` 不再把 `/` 转给 `shop` 了。请保留这条路径，另起一个 `- path:` 来写 `/blog`。
      - when: { objects: { kind: ingress, name: web, where: { 'spec.rules[*].http.paths[*].backend.service.name': { not: blog } } } }
        text:
          en: 'Copy the seven lines from `- path: /` to the end, and paste them below. Change the copy to `/blog` and `name: blog`.'
          zh-CN: '复制从 `- path: /` 到末尾的七行，粘贴在下面，再把其中的路径改为 `/blog`，名字改为 `blog`。'
      - text:
          en: Type `$ curl -H Host:example.com http://203.0.113.2/blog/today`
          zh-CN: 输入 `$ curl -H Host:example.com http://203.0.113.2/blog/today`
    wanted:
      en: A rule for `/blog` beside the shop’s `/`, and a request for `/blog/today` that a blog pod answers.
      zh-CN: 保留 `/` 的规则，加上 `/blog` 的规则，再请求 `/blog/today`，由 blog 的 Pod 响应。
    steps:
      - text:
          en: Apply the path `/blog` for the Service `blog`
          zh-CN: 应用指向 Service `blog` 的路径 `/blog`
        entries: [3]
      - text:
          en: Request `/blog/today` of example.com
          zh-CN: 访问 example.com 的 `/blog/today`
        entries: [1]
    goal:
      - *answered
      - *shopKept
      - objects: { kind: ingress, name: web, where: { 'spec.rules[*].http.paths[*].backend.service.name': blog, 'spec.rules[*].http.paths[*].path': { matches: ^/blog/?$ } } }
    solution: *blog
    nearMisses:
      - actions:
          - { apply: ingress.yaml, replace: [{ from: 'path: /', to: 'path: /blog' }, { from: 'name: shop', to: 'name: blog' }] }
          - run: curl -H Host:example.com http://203.0.113.2/blog/today
    learned:
      en: Two Services, one address, one load balancer to pay for. The blog does not need its own entry point.
      zh-CN: 两个 Service 共用一个地址，只需为一个负载均衡器付费。博客不需要单独的入口。

  - ask:
      en: Find out which Service gets a request for `/blogger`, and enter its name.
      zh-CN: 试试 `/blogger` 的请求会交给哪个 Service，填入该 Service 的名字。
    browser: true
    hints:
      - when: { answer: { is: blog } }
        text:
          en: A prefix is compared by whole parts of the path, not letter by letter. Send the request, and see who answers.
          zh-CN: 前缀是按路径逐段比较的，不是逐个字母比较。发出请求，看看是谁响应的。
      - text:
          en: 'Change the path in the browser’s address bar to `/blogger`. The line below the page names the pod.'
          zh-CN: '把浏览器地址栏里的路径改成 `/blogger`。页面下方的那一行会给出 Pod 的名字。'
    wanted:
      en: In the answer box, the Service that answers `/blogger`.
      zh-CN: 在答案框里填入响应 `/blogger` 的 Service。
    goal:
      answer: { is: shop }
    solution:
      run: curl -H Host:example.com http://203.0.113.2/blogger
    learned:
      en: Prefix compares whole path segments, not letters. `/blogger` is not below `/blog`, so only `/` matches.
      zh-CN: Prefix 按路径逐段比较，而不是逐个字符比较。`/blogger` 不在 `/blog` 之下，所以只有 `/` 匹配。

debrief:
  en: An Ingress routes HTTP requests to Services by host and longest path, but only if a controller runs. The Ingress API remains but is frozen, and its successor is the Gateway API.
  zh-CN: Ingress 按域名和最长的匹配路径把 HTTP 请求分给各个 Service，前提是有控制器在运行。Ingress API 仍可使用，但不再增加功能，今后由 Gateway API 接替。
ability:
  en: Route requests to Services by host and path with an Ingress.
  zh-CN: 用 Ingress 按主机名和路径把请求转给不同的 Service。
docs: /docs/concepts/services-networking/ingress/
