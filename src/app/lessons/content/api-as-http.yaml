id: api-as-http
revision: 3
title:
  en: The API as HTTP and JSON
  zh-CN: API 就是 HTTP 加 JSON
about:
  en: Read and change the cluster without kubectl, one request at a time.
  zh-CN: 不用 kubectl，直接发送 HTTP 请求来读取和修改集群。
cluster:
  nodes: 2
view: flow

setup:
  - run: kubectl create deployment web --image=nginx:1.27

tasks:
  - ask:
      en: 'Every object has a URL. Click **Send** in the API explorer to get the Deployment `web`. The response has four marked parts: enter the name of the one that says how many pods are actually ready.'
      zh-CN: 每个对象都有一个 URL。API 浏览器里已经填好 Deployment `web` 的 URL，点击**发送**。响应中标出了四个部分：哪一部分说明实际有多少 Pod 已就绪？填入它的名字。
    view:
      name: flow
      request: { url: /apis/apps/v1/namespaces/default/deployments/web }
    hints:
      - when: { answer: { is: spec } }
        text:
          en: '`spec` says how many pods are wanted, not how many are ready.'
          zh-CN: '`spec` 说的是想要几个 Pod，而不是有几个已经就绪。'
      - text:
          en: Scroll down through the response, and look for `readyReplicas`.
          zh-CN: 向下滚动查看响应，找到 `readyReplicas`。
      - text:
          en: 'It is one of `kind`, `metadata`, `spec` and `status`: the one that you never write yourself.'
          zh-CN: 答案是 `kind`、`metadata`、`spec` 和 `status` 之一，这部分从来不用你自己写。
    wanted:
      en: A GET of the Deployment `web`, and in the answer box the name of the part.
      zh-CN: 对 Deployment `web` 发一次 GET，并在答案框里填入那一部分的名字。
    steps:
      - text:
          en: Send the GET
          zh-CN: 发出 GET 请求
        entries: [1]
      - text:
          en: Enter the part’s name
          zh-CN: 填入那一部分的名字
        entries: [2]
    goal:
      - request: { method: GET, url: /deployments/web }
      - answer: { is: [status, .status] }
    solution:
      request: { url: /apis/apps/v1/namespaces/default/deployments/web }
    learned:
      en: You write `spec`, and controllers report in `status`. The URL names the API group, version, namespace, resource and object. `kubectl get deployment web` sends this same request.
      zh-CN: '`spec` 由你填写，`status` 由控制器上报。URL 依次写明 API 组、版本、命名空间、资源和对象。`kubectl get deployment web` 发送的正是这个请求。'

  - ask:
      en: The method says what to do. Change `replicas` in the body to **3**, and send this PATCH. Then read `status` in the response.
      zh-CN: 请求方法决定操作。把请求体中的 `replicas` 改成 **3**，发送这个 PATCH，再看看响应里的 `status`。
    view:
      name: flow
      request: { method: PATCH, url: /apis/apps/v1/namespaces/default/deployments/web, body: '{ "spec": { "replicas": 1 } }' }
    predict:
      - ask:
          en: '`web` has one ready pod. You are about to send a PATCH that asks for three, and the response will be the Deployment. How many ready pods will it report?'
          zh-CN: '`web` 现在有一个就绪的 Pod。接下来你要发送 PATCH，把副本数改成三，响应的内容就是这个 Deployment。响应里会显示几个 Pod 就绪？'
        options:
          - text:
              en: One, as before
              zh-CN: 还是一个
            right: true
            because:
              en: 200 OK means that the change is stored, not that it has been carried out.
              zh-CN: 200 OK 只表示修改已经保存，不表示已经完成。
          - text:
              en: Three, once they have started
              zh-CN: 三个，等它们启动后才响应
            because:
              en: The API server waits for no pod. To see the result, a client reads the object again, or watches it.
              zh-CN: API 服务器不会等待任何 Pod。想知道结果，客户端得再读一次对象，或者监视它。
          - text:
              en: None, while they all restart
              zh-CN: 零个，因为全部要重启
            because:
              en: Scaling leaves the existing pod alone, and a change to `spec` does not reset `status`.
              zh-CN: 扩容不会动已有的 Pod，修改 `spec` 也不会清空 `status`。
        experiment:
          actions:
            run: >-
              kubectl patch deployment web -p '{"spec":{"replicas":3}}' -o 'jsonpath={.spec.replicas} {.status.readyReplicas}'
          goal:
            ran: { command: patch, output: { equals: 3 1 } }
    wanted:
      en: A PATCH from the API explorer, and exactly three ready pods of `web`.
      zh-CN: 从 API 浏览器发送 PATCH，让 `web` 恰好有三个就绪的 Pod。
    goal:
      - objects: { kind: deployment, name: web, where: { status.readyReplicas: 3 } }
      - request: { method: PATCH, url: /deployments/web }
    hints:
      - when: { ran: { command: 'kubectl (scale|patch|edit)' } }
        text:
          en: 'This time, do without kubectl: send the PATCH from the API explorer, with `replicas` at 3.'
          zh-CN: 这次不用 kubectl：在 API 浏览器里把 `replicas` 改成 3，发送这个 PATCH。
    nearMisses:
      - actions: { run: kubectl scale deployment web --replicas=3 }
    solution:
      request: { method: PATCH, url: /apis/apps/v1/namespaces/default/deployments/web, body: '{ "spec": { "replicas": 3 } }' }
    learned:
      en: The response to such a PATCH still has the old `status`, because it comes before any new pod exists. The API server only stores the new `spec`, and the controllers do the rest.
      zh-CN: 这种 PATCH 的响应里，`status` 还是旧的，因为响应返回时新 Pod 还不存在。API 服务器只保存新的 `spec`，其余的事由控制器完成。

  - ask:
      en: Now try to delete the Deployment as the user `alice`, who has no roles. Click **Send**, and enter the HTTP status code of the response.
      zh-CN: 现在以没有任何角色的用户 `alice` 的身份，试着删除这个 Deployment。点击**发送**，再填入响应的 HTTP 状态码。
    view:
      name: flow
      request: { method: DELETE, url: /apis/apps/v1/namespaces/default/deployments/web, user: alice }
    hints:
      - when: { answer: { is: 401 } }
        text:
          en: 401 would mean that the server does not know who alice is. It does.
          zh-CN: 401 表示服务器不知道 alice 是谁，而这里她已通过认证。
      - text:
          en: It is the number with three digits at the start of the response, before `Forbidden`.
          zh-CN: 就是响应开头、`Forbidden` 前面的那个三位数。
    wanted:
      en: The DELETE sent as `alice`, and its status code in the answer box.
      zh-CN: 以 `alice` 的身份发送 DELETE，并在答案框里填入状态码。
    steps:
      - text:
          en: Send the request as `alice`
          zh-CN: 以 `alice` 的身份发出请求
        entries: [1]
      - text:
          en: Enter the status code
          zh-CN: 填入状态码
        entries: [2]
    goal:
      - request: { method: DELETE, url: /deployments, user: alice }
      - answer: { is: [403, 403 Forbidden] }
    solution:
      request: { method: DELETE, url: /apis/apps/v1/namespaces/default/deployments/web, user: alice }
    learned:
      en: Authenticate accepted who she is, but Authorize found no rule for her. A wrong token fails one stage earlier, with 401.
      zh-CN: 认证阶段确认了她的身份，但鉴权阶段找不到允许她这样做的规则。令牌错误则会早一步失败，返回 401。

  - ask:
      en: The administrator may do anything. Send this POST, which creates a pod in a namespace that does not exist. Enter the name of the stage that refuses it.
      zh-CN: 管理员什么都可以做。发送这个 POST，在一个不存在的命名空间里创建 Pod。请求在哪个阶段被拒绝？填入阶段名。
    view:
      name: flow
      request:
        method: POST
        url: /api/v1/namespaces/nowhere/pods
        body: |-
          { "metadata": { "name": "hello" },
            "spec": { "containers": [
              { "name": "web", "image": "nginx:1.27" } ] } }
    hints:
      - text:
          en: 'The stages are listed above the response: Authenticate, Authorize, Admit and Store. Which one failed?'
          zh-CN: 响应上方列出了各个阶段：认证、鉴权、准入、存储。哪一个没有通过？
    wanted:
      en: The POST sent to the namespace `nowhere`, and the refusing stage in the answer box.
      zh-CN: 向命名空间 `nowhere` 发送 POST，并在答案框里填入拒绝该请求的阶段。
    steps:
      - text:
          en: Send the POST
          zh-CN: 发出 POST 请求
        entries: [1]
      - text:
          en: Enter the stage’s name
          zh-CN: 填入阶段的名字
        entries: [2]
    goal:
      - request: { method: POST, url: /nowhere/pods }
      - answer: { is: [Admit, admission, NamespaceLifecycle, 准入, 准入阶段, 准入控制] }
    solution:
      request:
        method: POST
        url: /api/v1/namespaces/nowhere/pods
        body: '{ "metadata": { "name": "hello" }, "spec": { "containers": [{ "name": "web", "image": "nginx:1.27" }] } }'
    learned:
      en: Admit looks at the object itself. It can fill in fields or refuse, even for the administrator, and then nothing reaches etcd.
      zh-CN: 准入阶段检查的是对象本身。它可以补全字段，也可以拒绝请求，对管理员也不例外；被拒绝的请求到不了 etcd。

  - ask:
      en: A client can ask the server which URLs exist. Send this request, then choose **batch/v1** in the response. Enter the other resource that this group has beside `jobs`.
      zh-CN: 客户端可以向服务器询问有哪些 URL。发送这个请求，然后在响应中选择 **batch/v1**。除了 `jobs`，这个组还有哪种资源？填入它的名字。
    view:
      name: flow
      request: { url: /apis }
    hints:
      - text:
          en: The response to `/apis/batch/v1` lists the resources. Names with a `/` are only parts of them.
          zh-CN: '`/apis/batch/v1` 的响应列出了各种资源。名字里带 `/` 的只是子资源。'
    wanted:
      en: A GET of `/apis/batch/v1`, and the other resource in the answer box.
      zh-CN: 对 `/apis/batch/v1` 发一次 GET，并在答案框里填入另一种资源。
    steps:
      - text:
          en: Request **batch/v1**
          zh-CN: 请求 **batch/v1**
        entries: [1]
      - text:
          en: Enter the other resource
          zh-CN: 填入另一种资源
        entries: [2]
    goal:
      - request: { method: GET, url: ^/apis/batch/v1 }
      - answer: { is: [cronjobs, cronjob] }
    solution:
      request: { url: /apis/batch/v1 }
    learned:
      en: This is discovery. It is how kubectl finds the URL for `jobs`, and for kinds that are added later.
      zh-CN: 这就是 API 发现。kubectl 靠它找到 `jobs` 的 URL，后来添加的资源类型也是这样找到的。

  - ask:
      en: Behind the Deployment’s URL is one key in etcd, now open on the right. Several components follow its changes, but only one talks to etcd itself. Enter its name.
      zh-CN: 这个 Deployment 的 URL 背后是 etcd 中的一个键，已在右侧打开。关注这个对象的组件不止一个，但直接与 etcd 通信的只有一个。填入这个组件的名字。
    view: { name: flow, explorer: etcd, select: /registry/deployments/default/web }
    hints:
      - text:
          en: In the view, follow the line from etcd. It ends at the component that answered all your requests.
          zh-CN: 在视图中顺着 etcd 的连线找，另一端就是一直在响应你的请求的那个组件。
    wanted:
      en: In the answer box, the component that talks to etcd.
      zh-CN: 在答案框里填入与 etcd 通信的组件。
    goal:
      answer: { is: [API server, the API server, apiserver, api-server, kube-apiserver, API 服务器, API服务器] }
    learned:
      en: Controllers watch over HTTP, like any other client, and so pass the same checks as your requests.
      zh-CN: 控制器和其他客户端一样通过 HTTP 监视对象，所以也要通过同样的检查。

debrief:
  en: An object is a JSON document at a URL. Every request is authenticated and authorized, and every write is admitted before it is stored.
  zh-CN: 对象就是某个 URL 上的一份 JSON 文档。每个请求都要经过认证和鉴权，每次写入还要通过准入才会被存储。
ability:
  en: Read and change objects with plain HTTP requests.
  zh-CN: 直接用 HTTP 请求读取和修改对象。
docs: /docs/concepts/overview/kubernetes-api/
