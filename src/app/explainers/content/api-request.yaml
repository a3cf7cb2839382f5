question:
  en: What does the API server do with a request?
  zh-CN: API 服务器如何处理一个请求？
wordings:
  en: [What is the role of kube-apiserver?, How do authentication and authorization differ?, What is an admission controller?, How do spec and status differ?, Which fields does every object have?]
  zh-CN: [kube-apiserver 的作用, 认证、鉴权和准入控制的区别, 什么是准入控制器, spec 和 status 的区别, 资源对象的 YAML 由哪几部分组成, API 访问的安全机制]
answer:
  en: It checks who is asking, whether they may, and whether the request makes sense, and then stores the result. The API server offers every object at a URL, as a REST API, and a write passes authentication, authorization and admission control, which may change or refuse it, before it reaches etcd. Other components carry it out afterwards.
  zh-CN: 先检查请求来自谁、有没有权限、内容是否合理，再把结果存下来。API 服务器提供 REST API，每个对象都有自己的 URL；写请求要通过身份认证、鉴权和准入控制，可能被修改或拒绝，最后才存入 etcd。真正的执行由其他组件随后完成。

cluster: { nodes: 1 }
setup:
  - run: kubectl create deployment web --image=nginx:1.27
  - run: kubectl create rolebinding alice --clusterrole=view --user=alice

thumbnail: 3
stops:
  - name: { en: An object at a URL, zh-CN: 每个对象一个 URL }
    text:
      en: Your browser fetches a page from a web address. Any program can fetch a Kubernetes object in the same way. Watch us get the Deployment `web` from [its URL](#api-sent-url). In the response, [apiVersion and kind](#json-kind) give its type, and [the metadata](#json-metadata) its name. The **spec** is [what you want](#json-spec), and the **status** is [what the cluster reports](#json-status).
      zh-CN: 浏览器凭网址取回网页，任何程序也都能这样取回 Kubernetes 的对象。看，我们通过 [URL](#api-sent-url) 读取名为 `web` 的 Deployment。响应中，[apiVersion 和 kind](#json-kind) 表示类型，[metadata](#json-metadata) 里有名字，**spec** 是[你期望的状态](#json-spec)，**status** 是[集群上报的实际状态](#json-status)。
    aside:
      en: Some tutorials say that `status` is a part of `spec`. It stands beside it, and the cluster writes it.
      zh-CN: 有些教程说，`status` 是 `spec` 的一部分。其实两者是并列的字段，`status` 由集群填写。
    keywords: [REST, apiVersion, kind, metadata]
    do:
      - request: { url: &web /apis/apps/v1/namespaces/default/deployments/web }
    view: &api { name: flow, explorer: api }
    subject: [sentUrl]
    says:
      en: An object is a document at a URL. Most have a spec and a status.
      zh-CN: 对象就是某个 URL 上的文档，大多带有 spec 和 status。
    goal:
      - request: { method: GET, url: /deployments/web }
      - &unchanged
        objects: { kind: deployment, name: web, where: { spec.replicas: 1, status.readyReplicas: 1 } }

  - name: { en: Who are you?, zh-CN: 你是谁？ }
    text:
      en: Whoever controls this API controls the cluster, so a request must pass several checks. The first is **authentication**, in which a certificate or a token proves who is calling. We try to delete `web` with [a made-up token](#api-sender). [Authenticate](#api-phase-Authenticate) does not recognise it and answers [401 Unauthorized](#api-status), so the other checks never see the request.
      zh-CN: 掌握了这个 API 就掌握了集群，所以请求要过好几关。第一关是**身份认证**：用证书或令牌证明你是谁。我们拿[一个编造的令牌](#api-sender)去删除 `web`。[认证](#api-phase-Authenticate)阶段无法识别该令牌，返回 [401 Unauthorized](#api-status)，请求根本到不了后面的关卡。
    keywords: ['401', Unauthorized, You must be logged in to the server, 认证方式]
    do:
      - request: { method: DELETE, url: *web, token: made-up }
    view: *api
    subject: [apiStatus]
    says:
      en: The API server cannot tell who sent this token, and answers 401.
      zh-CN: API 服务器无法识别这个令牌，返回 401。
    goal:
      - request: { method: DELETE, url: /deployments/web }
      - *unchanged

  - name: { en: May you do this?, zh-CN: 你有权限吗？ }
    text:
      en: Being known is not enough. **Authorization** looks for a rule that allows this user to do this to this kind of object. At first, `alice` has a role that only lets her read. She always passes [Authenticate](#api-phase-Authenticate), but at [Authorize](#api-phase-Authorize) it matters [which method](#api-sent-method) she uses.
      zh-CN: 光有身份还不够。**鉴权**（授权）要查有没有规则允许这个用户对这类对象做这个操作。一开始，`alice` 只有一个只读角色。她总能通过[认证](#api-phase-Authenticate)，但能否通过[鉴权](#api-phase-Authorize)，就要看请求用的是[哪种方法](#api-sent-method)。
    keywords: ['403', authorisation, 授权]
    knobs:
      - name: method
        label: { en: alice sends, zh-CN: alice 使用的方法 }
        options: [{ value: GET, parts: { verb: get } }, { value: PATCH, parts: { verb: patch } }, { value: DELETE, parts: { verb: delete } }]
        start: DELETE
      - { name: editor, label: { en: Also give her the role edit, zh-CN: 再给她 edit 角色 }, switch: {}, start: 'off' }
    do:
      - { when: { editor: 'on' }, run: kubectl create rolebinding alice-edits --clusterrole=edit --user=alice }
      - { when: { method: GET }, request: { url: *web, user: alice } }
      - { when: { method: PATCH }, request: { method: PATCH, url: *web, body: '{ "spec": { "replicas": 2 } }', user: alice } }
      - { when: { method: DELETE }, request: { method: DELETE, url: *web, user: alice } }
    view: *api
    subject: [apiStatus]
    says:
      en: No rule lets alice delete a Deployment, so she gets 403 Forbidden.
      zh-CN: 没有规则允许 alice 删除 Deployment，请求返回 403 Forbidden。
    goal:
      - output: { of: kubectl auth can-i delete deployments --as=alice, matches: ^no }
      - *unchanged
    measures:
      allowed: { output: kubectl auth can-i $KNOB(method.verb) deployments --as=alice, match: ^(yes|no) }
    results:
      - seen: { allowed: 'no' }
        says: { en: 'No rule lets alice $KNOB(method.verb) a Deployment, so she gets 403 Forbidden.', zh-CN: 没有规则允许 alice 对 Deployment 执行 $KNOB(method.verb)，请求返回 403 Forbidden。 }
      - says: { en: 'A rule lets alice $KNOB(method.verb) a Deployment, so her request goes on.', zh-CN: 有规则允许 alice 对 Deployment 执行 $KNOB(method.verb)，请求得以继续。 }

  - name: { en: Is the object acceptable?, zh-CN: 对象合规吗？ }
    text:
      en: Even an administrator can ask for something wrong, so **admission** looks at [the content](#api-sent-body) of a write. Mutating plugins may first fill in fields. Then the fields are checked, and validating plugins enforce rules such as quotas. We send a bad request as the administrator. [Admit](#api-phase-Admit) refuses it, and nothing is stored.
      zh-CN: 管理员也会提出错误的要求，所以**准入控制**要检查写请求的[内容](#api-sent-body)：先由变更型插件补充字段，再校验各个字段，最后由验证型插件执行配额等规则。我们以管理员身份发出一个有问题的请求，[准入](#api-phase-Admit)阶段将其拒绝，没有保存任何内容。
    keywords: [admission controller, mutating, validating, '422', Invalid value, 准入控制器]
    label: { en: A negative count, zh-CN: 副本数为负 }
    do:
      - request: { method: PATCH, url: *web, body: '{ "spec": { "replicas": -1 } }' }
    view: *api
    subject: [sentBody]
    says:
      en: Field validation, drawn here as part of Admit, refuses −1 replicas with 422.
      zh-CN: 副本数 −1 通不过字段校验（视图中归入准入阶段），返回 422。
    goal: [{ request: { method: PATCH, url: /deployments/web } }, *unchanged]
    choices:
      - label: { en: A missing namespace, zh-CN: 命名空间不存在 }
        do:
          - request: { method: POST, url: /api/v1/namespaces/nowhere/configmaps, body: '{ "metadata": { "name": "theme" } }' }
        subject: [sentUrl]
        says:
          en: The object is valid, but an admission plugin finds that its namespace does not exist.
          zh-CN: 对象本身合法，但准入插件发现指定的命名空间不存在。
        goal:
          objects: { kind: configmaps, namespace: nowhere, count: 0 }

  - name: { en: A request that succeeds, zh-CN: 一次成功的请求 }
    text:
      en: Finally we send a good request, for three pods instead of one. It passes every check, and [is stored](#api-phase-Store) in etcd, the cluster’s database. The API server answers at once, so [the spec](#json-spec) says 3 while [the status](#json-status) still says 1. Other components notice the change, and start the pods afterwards.
      zh-CN: 最后发一个正确的请求，把 Pod 从一个增加到三个。请求通过了所有检查，修改随即[存入](#api-phase-Store)集群的数据库 etcd。API 服务器这时就返回响应，所以 [spec](#json-spec) 里已经是 3，[status](#json-status) 里却还是 1。其他组件发现变化之后，才会去启动 Pod。
    poll:
      question: { en: We ask for three pods. When does the API server answer?, zh-CN: 增加到三个 Pod，API 服务器什么时候响应？ }
      options:
        - { en: When they are running, zh-CN: Pod 都运行之后 }
        - { en: When they have nodes, zh-CN: Pod 分到节点之后 }
        - { en: When the 3 is stored, zh-CN: 修改保存之后 }
      right: 2
      whyNot:
        - en: The API server does not wait for the pods. Other components start them after it has answered.
          zh-CN: API 服务器不会等 Pod 运行，而是先返回响应，随后才由其他组件启动 Pod。
        - en: Other components create the pods and choose their nodes later. The API server does not wait for that.
          zh-CN: 创建 Pod、挑选节点都由其他组件随后完成，API 服务器不会等待。
    do:
      - request: { method: PATCH, url: *web, body: '{ "spec": { "replicas": 3 } }' }
    view: *api
    subject: [field:spec, field:status]
    says:
      en: 200 OK means that the change is stored, not that the pods are running.
      zh-CN: 200 OK 只表示修改已经保存，不表示 Pod 已经运行。
    goal:
      objects: { kind: deployment, name: web, where: { spec.replicas: 3, status.readyReplicas: 3 } }

table:
  - [{ en: Stage, zh-CN: 阶段 }, { en: Checks, zh-CN: 检查什么 }, { en: Refuses with, zh-CN: 拒绝时返回 }]
  - [{ en: Authenticate, zh-CN: 身份认证 }, { en: Who you are, zh-CN: 你是谁 }, '401']
  - [{ en: Authorize, zh-CN: 鉴权 }, { en: What you may do, zh-CN: 你能做什么 }, '403']
  - [{ en: Admit, zh-CN: 准入与校验 }, { en: What you write, zh-CN: 写入的内容 }, { en: '403, 422 and others', zh-CN: 403、422 等 }]

quiz:
  stop: 4
  ask:
    en: Developers may create pods, but only with images from the company’s registry. Which stage can enforce the rule about images?
    zh-CN: 开发人员可以创建 Pod，但只能用公司仓库里的镜像。哪个阶段能落实这项镜像限制？
  options:
    - text: { en: Authorization, zh-CN: 鉴权 }
      because: { en: 'It sees the user, the verb and the resource, but not the pod’s fields.', zh-CN: 鉴权只看用户、操作和资源，不看 Pod 的字段。 }
    - text: { en: Admission, zh-CN: 准入 }
      right: true
      because: { en: Only this stage looks inside the object., zh-CN: 只有这个阶段会查看对象的内容。 }
    - text: { en: Authentication, zh-CN: 身份认证 }
      because: { en: It only finds out who is calling., zh-CN: 认证只确认请求来自谁。 }
lesson: api-as-http
docs: /docs/concepts/security/controlling-access/
