id: challenge-private-database
revision: 2
variables:
  APP: [shop, cafe, kiosk]
  DB: [db, orders, ledger]
  PORT: [30080, 31000, 32100]
title:
  en: 'Challenge: keep the database private'
  zh-CN: 挑战：不让外人碰数据库
about:
  en: Publish an application, and let nobody else near its database.
  zh-CN: 对外发布应用程序，同时不让其他任何 Pod 访问其数据库。
view: { name: network, section: overview }

files:
  - name: network.yaml
    text: ''

setup:
  - run: kubectl create deployment $APP --image=nginx:1.27-alpine --replicas=2
  - run: kubectl run $DB --image=postgres:17-alpine --labels=app=$DB --env=POSTGRES_PASSWORD=tulip
  - run: kubectl run stranger --image=busybox:1.36 -- sleep infinity
  - run: kubectl run report --image=busybox:1.36 --labels=app=report -- sleep infinity

tasks:
  - ask:
      en: The pods `app=$APP` listen on port 80, and their database, `app=$DB`, on 5432. Publish the $APP, and keep its database private. Start from the empty file.
      zh-CN: 带 `app=$APP` 标签的 Pod 监听 80 端口，它们的数据库（`app=$DB`）监听 5432。请对外发布 $APP，同时保护好数据库。从空文件写起。
    checklist:
      - text:
          en: From outside, the $APP is reached on node port $PORT
          zh-CN: 从集群外能通过节点端口 $PORT 访问 $APP
        goal:
          - objects: { kind: services, where: { 'spec.ports[*].nodePort': $PORT } }
          - connects: { port: $PORT, reaches: app=$APP }
        unmet:
          - en: No Service in `default` has the node port $PORT.
            zh-CN: 命名空间 `default` 里还没有 Service 使用节点端口 $PORT。
          - null
      - text:
          en: The $APP can connect to `$DB:5432`
          zh-CN: $APP 能连接 `$DB:5432`
        goal:
          connects: { from: app=$APP, to: $DB, port: 5432, reaches: app=$DB }
      - text:
          en: No other pod can, even a new one or one in another namespace
          zh-CN: 其他 Pod 都连不上数据库，新建的和其他命名空间里的也不例外
        needs: [2]
        after:
          - kubectl run test-stranger --image=nginx:1.27-alpine
          - kubectl run test-app --image=nginx:1.27-alpine --labels=app=test-app
          - kubectl create namespace test-elsewhere
          - kubectl run test-namesake -n test-elsewhere --image=nginx:1.27-alpine --labels=app=$APP
        goal:
          - connects: { from: 'app notin ($APP, $DB)', to: $DB, port: 5432, blocked: true }
          - connects: { from: app=$APP, namespace: test-elsewhere, to: $DB.default, port: 5432, blocked: true }
        unmet:
          - en: The test tried old and new pods without `app=$APP`. At least one got through. Check which pods a policy protects, and whom each of its rules admits.
            zh-CN: 测试用不带 `app=$APP` 标签的新旧 Pod 尝试连接，至少有一个没被拦住。请检查策略保护的是哪些 Pod，每条规则又放行了谁。
          - en: The test started a pod with `app=$APP` in another namespace. It got through.
            zh-CN: 测试在另一个命名空间里启动了带 `app=$APP` 标签的 Pod，其连接没有被拦截。
      - text:
          en: The database cannot connect to the internet
          zh-CN: 数据库不能连接互联网
        goal:
          - connects: { from: app=$DB, to: 188.184.67.127, port: 80, blocked: true }
          - connects: { from: app=$DB, to: 188.184.67.127, port: 443, blocked: true }
          - connects: { from: app=$DB, to: 188.184.67.127, port: 5432, blocked: true }
        unmet:
          - en: No NetworkPolicy blocks its connections to port 80 on the internet.
            zh-CN: 没有 NetworkPolicy 拦截数据库发往互联网 80 端口的连接。
          - en: No NetworkPolicy blocks its connections to port 443 on the internet.
            zh-CN: 没有 NetworkPolicy 拦截数据库发往互联网 443 端口的连接。
          - en: No NetworkPolicy blocks its connections to port 5432 on the internet.
            zh-CN: 没有 NetworkPolicy 拦截数据库发往互联网 5432 端口的连接。
    hints:
      - text:
          en: You need two Services and a NetworkPolicy, separated by lines of `---`. Test a connection with `$ kubectl exec stranger -- nc -zv -w 2 $DB 5432`
          zh-CN: 需要两个 Service 和一个 NetworkPolicy，彼此用一行 `---` 分隔。测试连接可以用 `$ kubectl exec stranger -- nc -zv -w 2 $DB 5432`
      - when: { objects: { kind: services, where: { 'spec.ports[*].nodePort': $PORT }, count: 0 } }
        text:
          en: 'The Service for the $APP needs `type: NodePort`, and `nodePort: $PORT` in the entry under `ports`.'
          zh-CN: '$APP 的 Service 需要 `type: NodePort`，并在 `ports` 的条目里写上 `nodePort: $PORT`。'
      - when: { objects: { kind: service, name: $DB, count: 0 } }
        text:
          en: 'The name `$DB` needs a Service. This prints one: `$ kubectl create service clusterip $DB --tcp=5432 --dry-run=client -o yaml`'
          zh-CN: 要用 `$DB` 这个名字，就得有同名的 Service。这条命令会打印一份清单：`$ kubectl create service clusterip $DB --tcp=5432 --dry-run=client -o yaml`
      - when: { objects: { kind: networkpolicies, where: { spec.podSelector.matchLabels.app: $DB }, count: 0 } }
        text:
          en: 'A NetworkPolicy has `apiVersion: networking.k8s.io/v1`. Its `podSelector` names the pods to protect, here with `matchLabels: {app: $DB}`.'
          zh-CN: 'NetworkPolicy 要写 `apiVersion: networking.k8s.io/v1`。它的 `podSelector` 指定要保护的 Pod，这里是 `matchLabels: {app: $DB}`。'
      - when: { objects: { kind: networkpolicies, where: { 'spec.ingress[*].from[*].podSelector.matchLabels.app': $APP }, count: 0 } }
        text:
          en: 'Admit the $APP by its label: `ingress: [{from: [{podSelector: {matchLabels: {app: $APP}}}]}]`'
          zh-CN: '按标签放行 $APP：`ingress: [{from: [{podSelector: {matchLabels: {app: $APP}}}]}]`'
      - when: { objects: { kind: networkpolicies, where: { 'spec.policyTypes[*]': Egress }, count: 0 } }
        text:
          en: A direction that is in `policyTypes` but has no rules is closed. List both `Ingress` and `Egress`.
          zh-CN: 某个方向写进了 `policyTypes` 却没有规则，该方向的流量就会全部被拦截。把 `Ingress` 和 `Egress` 都写上。
      - when: { objects: { kind: networkpolicies, where: { 'spec.ingress[1].ports': { exists: true }, 'spec.ingress[1].from': { exists: false } } } }
        text:
          en: With a dash of its own, `ports` is a second rule, which admits everybody on that port. Remove the dash, so that `ports` lines up with `from`.
          zh-CN: '`ports` 前面有了短横线，就成了另一条规则，谁都能连这个端口。去掉短横线，让 `ports` 与 `from` 对齐。'
    solution:
      apply: network.yaml
      text: &solution |
        apiVersion: v1
        kind: Service
        metadata:
          name: $APP
        spec:
          type: NodePort
          selector: {app: $APP}
          ports:
            - {port: 80, nodePort: $PORT}
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: $DB
        spec:
          selector: {app: $DB}
          ports:
            - port: 5432
        ---
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata:
          name: $DB-private
        spec:
          podSelector:
            matchLabels: {app: $DB}
          policyTypes: [Ingress, Egress]
          ingress:
            - from:
                - podSelector:
                    matchLabels: {app: $APP}
              ports:
                - port: 5432
    alternatives:
      - - run: kubectl create service nodeport $APP --tcp=80 --node-port=$PORT
        - run: kubectl expose pod $DB --port=5432 --cluster-ip=None
        - apply: network.yaml
          text: |
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: deny-all}
            spec:
              podSelector: {}
              policyTypes: [Ingress, Egress]
            ---
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: open-$APP}
            spec:
              podSelector: {matchLabels: {app: $APP}}
              ingress: [{}]
              egress: [{}]
            ---
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: open-$DB}
            spec:
              podSelector: {matchLabels: {app: $DB}}
              ingress: [{from: [{podSelector: {}}], ports: [{port: 5432}]}]
      # The policy is right, and no stranger is left to try it.
      - - apply: network.yaml
          text: *solution
        - run: kubectl delete pod stranger report --now
    nearMisses:
      - actions: { apply: network.yaml, text: *solution, replace: [{ from: 'matchLabels: {app: $APP}', to: 'matchLabels: {app: web}' }] }
        fails: 2
      # With a dash of its own, `ports` is a second rule, which admits everybody.
      - actions: { apply: network.yaml, text: *solution, replace: [{ from: "      ports:\n        - port", to: "    - ports:\n        - port" }] }
        fails: 3
      - actions: { apply: network.yaml, text: *solution, replace: [{ from: '[Ingress, Egress]', to: '[Ingress]' }] }
        fails: 4
      - actions:
          apply: network.yaml
          text: *solution
          replace: [{ from: 'matchLabels: {app: $APP}', to: 'matchExpressions: [{key: run, operator: NotIn, values: [stranger]}]' }]
        fails: 3
      # Only the two existing strangers are blocked.
      - actions:
          - apply: network.yaml
            text: *solution
            replace:
              - from: 'matchLabels: {app: $APP}'
                to: 'matchExpressions: [{key: run, operator: NotIn, values: [stranger]}, {key: app, operator: NotIn, values: [report]}]'
        fails: 3
      # The label is admitted from every namespace.
      - actions:
          - apply: network.yaml
            text: *solution
            replace:
              - { from: '- podSelector:', to: "- namespaceSelector: {}\n          podSelector:" }
        fails: 3
      # HTTPS is left open.
      - actions:
          - apply: network.yaml
            text: *solution
            replace:
              - { from: '  ingress:', to: "  egress: [{ports: [{port: 443}]}]\n  ingress:" }
        fails: 4

debrief:
  en: A Service makes pods easy to find, but does not decide who may connect. A NetworkPolicy does, by labels and for each direction, so it also covers pods that do not exist yet.
  zh-CN: Service 让 Pod 容易被找到，但不限制谁可以连接。这由 NetworkPolicy 按标签、分方向来规定，所以对以后创建的 Pod 同样有效。
ability:
  en: Publish an application, and keep everyone else away from its database.
  zh-CN: 发布应用，同时不让别人连上其数据库。
docs: /docs/concepts/services-networking/network-policies/
