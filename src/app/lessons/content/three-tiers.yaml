id: three-tiers
revision: 2
title:
  en: Connecting three tiers
  zh-CN: 连接三层应用
about:
  en: Tell a front end where its API is, and the API where its database is. Follow a visit through them, and repair a wrong host and a wrong password.
  zh-CN: 告诉前端 API 在哪里，告诉 API 数据库在哪里，跟踪请求在各层的去向，修好写错的主机名和密码。
view: apps
cluster: { behaviorVersion: 7 }

files:
  - name: api.yaml
    text: |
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
                  - name: DB_HOST
                    value: localhost
                  - name: DB_PORT
                    value: "3306"
                  - name: DB_NAME
                    value: shop
                  - name: DB_USER
                    value: shop
                  - name: DB_PASSWORD
                    valueFrom:
                      secretKeyRef:
                        name: db
                        key: root-password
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
  - name: front.yaml
    text: |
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
                  - name: API_URL
                    value: ""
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
            nodePort: 30080
  - name: mysql.yaml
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

setup:
  - apply: mysql.yaml
  - run: kubectl wait --for=condition=Available deployment/mysql --timeout=180s

tasks:
  - ask:
      en: A shop has three tiers, a front end, an API and a database. The database already runs. Apply `api.yaml`, whose settings come from a developer’s laptop.
      zh-CN: 一个网店分三层：前端、API 和数据库。数据库已经在运行。应用 `api.yaml`，它的配置是从开发者的笔记本上照搬来的。
    predict:
      - ask:
          en: '`api.yaml` gives the API a wrong address for its database. The API connects only when a request comes, and has no probes. What happens when you apply the file?'
          zh-CN: '`api.yaml` 里的数据库地址写错了。这个 API 收到请求时才连接数据库，也没有配置探针。应用这个文件后会怎样？'
        options:
          - text:
              en: The pods become ready
              zh-CN: Pod 照常就绪
            right: true
            because:
              en: To Kubernetes a variable is only text. Without a probe, a container that runs is ready.
              zh-CN: 对 Kubernetes 来说，环境变量只是一段文本。没有探针时，容器只要在运行就算就绪。
          - text:
              en: The API server refuses the file
              zh-CN: API 服务器拒绝这个文件
            because:
              en: It checks the form of each field, and does not know that this one is an address.
              zh-CN: API 服务器只检查字段格式，并不知道这个值是一个地址。
          - text:
              en: The pods stay Pending
              zh-CN: Pod 一直处于 Pending
            because:
              en: A pod waits for a node, a volume or a Secret, but never for something that it will call.
              zh-CN: Pod 会等节点、卷或 Secret，但不会等它将要调用的服务。
        experiment:
          actions:
            - apply: api.yaml
          goal:
            - objects: { kind: deployment, name: api, where: { status.readyReplicas: 2 } }
    wanted:
      en: The Deployment `api`, with two ready pods.
      zh-CN: Deployment `api` 有两个就绪的 Pod。
    goal:
      - objects: { kind: deployment, name: api, where: { status.readyReplicas: { min: 2 } } }
    solution:
      apply: api.yaml
    learned:
      en: The pods are ready, and yet the API cannot work. Kubernetes does not check addresses. Wheelhouse reads them from the settings, and draws each as a dashed arrow.
      zh-CN: Pod 都已就绪，API 却无法工作。Kubernetes 不会检查地址。Wheelhouse 从配置里读出这些地址，各画成一条虚线箭头。

  - ask:
      en: The front end’s server passes requests on to the API. In `front.yaml`, set `API_URL` to the API’s address, in the form `http://HOST:PORT`, and apply the file.
      zh-CN: 前端的服务器会把请求转发给 API。在 `front.yaml` 里把 `API_URL` 设为 API 的地址，格式为 `http://HOST:PORT`，然后应用这个文件。
    hints:
      - text:
          en: Callers use the Service’s name and its `port`. The `targetPort` is only between the Service and its pods.
          zh-CN: 调用方用的是 Service 的名字和它的 `port`。`targetPort` 只用于 Service 和它的 Pod 之间。
      - text:
          en: 'Write `value: http://api:8080`, and click **Apply**.'
          zh-CN: '写成 `value: http://api:8080`，再点击**应用**。'
    wanted:
      en: Ready pods of `front`, whose `API_URL` has the name and the port of the API’s Service.
      zh-CN: '`front` 的 Pod 已就绪，且 `API_URL` 的值是 API 层 Service 的名字和端口。'
    goal:
      - objects:
          kind: pods
          selector: app=front
          every: true
          where:
            spec.containers[*].env[name=API_URL].value: { matches: '^http://api(\.default(\.svc(\.cluster\.local\.?)?)?)?:8080/?$' }
            status.conditions[type=Ready].status: 'True'
    solution:
      apply: front.yaml
      replace: [{ from: 'value: ""', to: 'value: http://api:8080' }]
    nearMisses:
      - actions:
          - apply: front.yaml
            replace: [{ from: 'value: ""', to: 'value: http://api:3000' }]
      - actions:
          - apply: front.yaml
    learned:
      en: Read the map from left to right. Visitors come in through the node port, the front end calls the API, and the API calls the database. Only the first tier is open to the outside.
      zh-CN: 从左往右看这个视图：访客从节点端口进来，前端调用 API，API 调用数据库。只有第一层对外开放。

  - ask:
      en: 'All pods are ready. Visit the shop as a customer would, at `open http://172.18.0.2:30080`, and follow the visit on the map.'
      zh-CN: '所有 Pod 都已就绪。像顾客一样打开网店：`open http://172.18.0.2:30080`，并在视图中看这个请求到了哪里。'
    browser: true
    hints:
      - text:
          en: Click the address above, or type it into the browser’s address bar and press Enter.
          zh-CN: 点击上面的地址，或者把它输入浏览器的地址栏，再按 Enter。
    wanted:
      en: A visit to the shop’s node port, 30080.
      zh-CN: 访问一次网店的节点端口 30080。
    goal:
      any:
        - visited: { url: ':30080' }
        - ran: { command: '^(curl|wget).*:30080' }
    solution:
      visit: http://172.18.0.2:30080/
    alternatives:
      - run: curl http://172.18.0.2:30080/
    learned:
      en: The error came from `front`, but `front` is sound. The visit went on to `api`, whose call to its database failed. The tier that reports an error is often not the one at fault.
      zh-CN: 错误是 `front` 返回的，但 `front` 本身没有问题。请求已经到了 `api`，但在调用数据库时失败了。报告错误的那一层，往往不是出错的那一层。

  - ask:
      en: On the laptop the database was at `localhost`. In a pod, that is the pod itself. Select the red `DB_HOST` on the map to go to its line, enter the right host, and apply.
      zh-CN: 在笔记本上，数据库就在 `localhost`；而在 Pod 里，`localhost` 指的是 Pod 自己。在视图中选中红色的 `DB_HOST`，跳到对应的行，填上正确的主机名，再应用。
    hints:
      - text:
          en: A pod reaches another tier by the name of that tier’s Service. It is at the top of the database’s card.
          zh-CN: 要访问另一层，就用那一层的 Service 名字。这个名字就在数据库卡片的顶部。
      - text:
          en: In `api.yaml`, change `localhost` to `mysql`, and click **Apply**.
          zh-CN: 在 `api.yaml` 里把 `localhost` 改成 `mysql`，再点击**应用**。
    wanted:
      en: In every pod of `api`, `DB_HOST` is the name of the database’s Service.
      zh-CN: '`api` 的每个 Pod 里，`DB_HOST` 都是数据库 Service 的名字。'
    goal:
      - &host
        objects:
          kind: pods
          selector: app=api
          every: true
          where:
            spec.containers[*].env[name=DB_HOST].value: { matches: '^mysql(\.default(\.svc(\.cluster\.local\.?)?)?)?$' }
            status.conditions[type=Ready].status: 'True'
    solution:
      apply: api.yaml
      replace: [{ from: 'value: localhost', to: 'value: mysql' }]
    alternatives:
      - apply: api.yaml
        replace: [{ from: 'value: localhost', to: 'value: mysql.default.svc.cluster.local' }]
    nearMisses:
      - actions:
          - apply: api.yaml
            replace: [{ from: 'value: localhost', to: 'value: db' }]
    learned:
      en: The host is the Service’s name, which stays the same when the database’s pod is replaced. Variables are read at the start, so the Deployment replaced the API’s pods.
      zh-CN: 主机名就是 Service 的名字，即使数据库的 Pod 换了，这个名字也不变。环境变量只在启动时读取，所以 Deployment 替换了 API 的 Pod。

  - ask:
      en: The call now reaches MySQL, which refuses the login. Compare `DB_PASSWORD` in `api.yaml` with the password of the user `shop` in `mysql.yaml`. Repair `api.yaml`, and apply it.
      zh-CN: 现在调用能到达 MySQL 了，但登录会被拒绝。对比 `api.yaml` 里的 `DB_PASSWORD` 和 `mysql.yaml` 里用户 `shop` 的密码，修好 `api.yaml` 并应用。
    hints:
      - text:
          en: The Secret `db` has two keys. `MYSQL_PASSWORD` is the password of `MYSQL_USER`. Which key does it read?
          zh-CN: Secret `db` 有两个键。`MYSQL_PASSWORD` 是 `MYSQL_USER` 的密码，它读的是哪个键？
      - text:
          en: In `api.yaml`, change `root-password` to `shop-password`, and click **Apply**.
          zh-CN: 在 `api.yaml` 里把 `root-password` 改成 `shop-password`，再点击**应用**。
    wanted:
      en: Every pod of `api` reads `DB_PASSWORD` from the same key of the Secret as MySQL does for the user `shop`.
      zh-CN: '`api` 的每个 Pod 都从 Secret 读取 `DB_PASSWORD`，所用的键与 MySQL 为用户 `shop` 读取的相同。'
    goal:
      - *host
      - objects:
          kind: pods
          selector: app=api
          every: true
          where:
            spec.containers[*].env[name=DB_PASSWORD].valueFrom.secretKeyRef.key: shop-password
    solution:
      apply: api.yaml
      replace: [{ from: 'key: root-password', to: 'key: shop-password' }]
    nearMisses:
      - actions:
          - apply: api.yaml
            replace: [{ from: 'key: root-password', to: 'key: password' }]
    learned:
      en: Both tiers now read one key of one Secret, so the password is written in only one place. After a visit, “Access denied” in the API’s log is the clue to this mistake.
      zh-CN: 现在两层读的是同一个 Secret 的同一个键，密码只写在一处。有人访问之后，API 日志中的“Access denied”就是这类错误的线索。

  - ask:
      en: 'Visit the shop again, at `open http://172.18.0.2:30080`. Then click **Reload** a few times, and watch the count of stored visits.'
      zh-CN: '再次打开网店：`open http://172.18.0.2:30080`。然后多点几次**刷新**，留意已保存的访问次数。'
    browser: true
    hints:
      - text:
          en: Click the address above. The page still shows the last visit until you ask again.
          zh-CN: 点击上面的地址。在你重新请求之前，页面显示的还是上一次访问的结果。
    wanted:
      en: A visit to the shop that is answered without an error.
      zh-CN: 访问一次网店，并且没有出错。
    goal: &answered
      any:
        - visited: { url: ':30080', page: { contains: 200 OK } }
        - ran: { command: '^(curl|wget).*:30080', output: { contains: 200 OK } }
    solution:
      visit: http://172.18.0.2:30080/
    alternatives:
      - run: curl http://172.18.0.2:30080/
    learned:
      en: The visit now passes all three tiers, and MySQL stores it. Any pod of `front` and `api` can serve it, because only the database remembers anything.
      zh-CN: 现在请求通过了三层，MySQL 记下了这次访问。`front` 和 `api` 的任何一个 Pod 都能处理请求，因为只有数据库需要保存数据。

  - ask:
      en: 'Pods get replaced, for example when a node is drained. Try that on the database, with `$ kubectl delete pod -l app=mysql`'
      zh-CN: 'Pod 总会被替换，比如节点被腾空的时候。拿数据库试一试：`$ kubectl delete pod -l app=mysql`'
    hints:
      - text:
          en: Click the command above, or type it into the terminal.
          zh-CN: 点击上面的命令，或者在终端里输入它。
    wanted:
      en: The pod of `mysql` is deleted, and a new one is ready.
      zh-CN: '`mysql` 的 Pod 已被删除，新的 Pod 已就绪。'
    goal:
      - ran: { command: 'delete (po|pod|pods)\b.*mysql', exitCode: 0 }
      - objects: { kind: pods, selector: app=mysql, every: true, where: { 'status.conditions[type=Ready].status': 'True' } }
    solution:
      run: kubectl delete pod -l app=mysql
    learned:
      en: The Deployment has made a new pod, and the Service leads to it. The API’s settings did not have to change.
      zh-CN: Deployment 创建了新的 Pod，Service 也指向了它。API 的配置不需要任何改动。

  - ask:
      en: 'Visit the shop once more, at `open http://172.18.0.2:30080`, and read the count of stored visits. If MySQL is still starting, reload.'
      zh-CN: '再打开一次网店：`open http://172.18.0.2:30080`，看看已保存的访问次数。如果 MySQL 还在启动，就再刷新一下。'
    browser: true
    hints:
      - text:
          en: Click the address above. The count is in the line of `mysql:3306`.
          zh-CN: 点击上面的地址。次数写在 `mysql:3306` 那一行。
    wanted:
      en: A visit to the shop that the new database stores.
      zh-CN: 访问一次网店，让新的数据库记下这次访问。
    goal: *answered
    solution:
      visit: http://172.18.0.2:30080/
    learned:
      en: The shop works, but the count began again at 1. MySQL kept its data in the container, so the data went with the pod. A database needs a PersistentVolumeClaim, which the chapter on storage adds.
      zh-CN: 网店恢复了，但计数又从 1 开始。MySQL 把数据存在容器里，所以数据随 Pod 一起消失了。数据库需要 PersistentVolumeClaim，存储那一章会讲到。

debrief:
  en: A tier finds the next one by the name and port of its Service, and takes its password from a Secret. Kubernetes checks neither, so ready pods do not prove that the tiers are connected, but a visit does.
  zh-CN: 每一层都通过 Service 的名字和端口找到下一层，并从 Secret 读取密码。Kubernetes 对这两者都不做检查，所以 Pod 就绪并不代表各层已经连通，只有真正发一次请求才能证明。
ability:
  en: Connect a front end, an API and a database, and find a broken link.
  zh-CN: 把前端、API 和数据库连起来，并找出断开的环节。
docs: /docs/tasks/access-application-cluster/connecting-frontend-backend/
