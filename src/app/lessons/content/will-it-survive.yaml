id: will-it-survive
revision: 2
title:
  en: Will it survive?
  zh-CN: 扛得住吗？
about:
  en: Predict what failures would cost a fragile shop, try them in copies, and make the shop survive.
  zh-CN: 预测各种故障会给一个脆弱的网店带来什么损失，在集群副本里模拟一遍，再动手加固。
# The map in Apps would give the first prediction away.
view: flow
cluster: { behaviorVersion: 7 }

files:
  - name: mysql.yaml
    text: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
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
        name: mysql
      spec:
        strategy: {type: Recreate}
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
                  - name: MYSQL_ROOT_PASSWORD
                    value: example
  - name: web.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 1
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
            annotations: {wheelhouse.dev/behavior: port=8080}
          spec:
            containers:
              - name: web
                image: student/shop:v1
                ports:
                  - containerPort: 8080
                env:
                  - name: DATABASE_URL
                    value: mysql://root:example@mysql:3306/shop
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: web
      spec:
        type: LoadBalancer
        selector: {app: web}
        ports:
          - {port: 80, targetPort: 8080}

setup:
  - apply: mysql.yaml
  - apply: web.yaml
  - run: kubectl wait --for=condition=Available deployment/mysql deployment/web --timeout=180s

tasks:
  - ask:
      en: In the **Apps** view, the shield button, **Will it survive?**, plays each failure in a copy of the cluster. Run it. Open the row that lost data. In which directory does MySQL keep its files?
      zh-CN: 在**对象**视图里点击盾牌按钮**扛得住吗？**，系统会在集群副本里把每种故障模拟一遍。展开丢了数据的那一行：MySQL 把文件存在哪个目录？
    predict:
      - ask:
          en: In this shop, `web` stores each visit in `mysql`. Read `mysql.yaml`. What would it cost if the pod of `mysql` were deleted?
          zh-CN: 这里运行着一个网店：`web` 把每次访问存进 `mysql`。读一读 `mysql.yaml`：如果 `mysql` 的 Pod 被删除，会有什么损失？
        options:
          - text:
              en: Some visits, and all the data
              zh-CN: 部分请求失败，数据全部丢失
            right: true
            because:
              en: The file has a claim, but no pod mounts it. MySQL writes inside its container.
              zh-CN: 文件里虽然有 PVC，却没有 Pod 挂载它，MySQL 把数据写在了容器里。
          - text:
              en: Some visits, but the claim keeps the data
              zh-CN: 部分请求失败，但 PVC 保住了数据
            because:
              en: A claim keeps only what is written where it is mounted, and no pod mounts this one.
              zh-CN: PVC 只保存写到挂载目录里的内容，而这个 PVC 根本没有被挂载。
          - text:
              en: Nothing, because the pod is replaced
              zh-CN: 没有损失，Pod 会被替换
            because:
              en: The new pod needs time to start, and has none of the old one’s files.
              zh-CN: 新 Pod 启动需要时间，而且没有旧 Pod 的任何文件。
        experiment:
          goal:
            not: { trials: { kinds: [deletePod], target: mysql, expect: dataKept } }
      - ask:
          en: Now read `web.yaml`. Its program needs five seconds to start. What would a rolling update of `web` cost?
          zh-CN: 再读一读 `web.yaml`。它的程序启动需要五秒。滚动更新 `web` 会有什么损失？
        options:
          - text:
              en: Visits fail for some seconds
              zh-CN: 有几秒钟访问会失败
            right: true
            because:
              en: Without a readiness probe, the new pod counts as ready at once, and the old one is stopped.
              zh-CN: 没有就绪探针，新 Pod 一启动就算就绪，旧 Pod 随即被停止。
          - text:
              en: Nothing, since the old pod waits
              zh-CN: 没有损失，旧 Pod 会等着
            because:
              en: It waits only until the new pod counts as ready, which without a probe is at once.
              zh-CN: 旧 Pod 只等到新 Pod 就绪为止；没有探针时，新 Pod 启动即就绪。
          - text:
              en: The shop stays down
              zh-CN: 网店一直无法访问
            because:
              en: Once the new program listens, visits are answered again.
              zh-CN: 新程序开始监听后，访问就恢复了。
        experiment:
          goal:
            - trials: { kinds: [update], target: web }
            - not: { trials: { kinds: [update], target: web, expect: unharmed } }
    hints:
      - text:
          en: The button is at the top right of the view. Then click the row that says “Data was lost”. Its sentence names a path that begins with `/var`.
          zh-CN: 按钮在视图的右上方。然后点击写着“数据丢失”的那一行，说明里提到了一个以 `/var` 开头的路径。
    wanted:
      en: In the answer box, the path of MySQL’s data directory, as the row gives it.
      zh-CN: 在答案框里填入那一行提到的 MySQL 数据目录的路径。
    goal:
      answer: { is: [/var/lib/mysql, /var/lib/mysql/] }
    learned:
      en: Red rows did not heal, or lost data. Amber ones healed after some visits had failed. Your own cluster has not changed, and **Watch** plays any row step by step.
      zh-CN: 红色的行表示应用没能恢复或丢了数据；黄色的行表示有部分请求失败，随后应用自行恢复。你自己的集群没有任何变化，点击**观看**可以逐步播放任何一行。

  - ask:
      en: Lost data is the worst result, so begin there. Change `mysql.yaml` so that the data outlives the pod, and apply it.
      zh-CN: 丢数据是最坏的结果，先解决这个问题。修改 `mysql.yaml`，让数据不随 Pod 消失，然后应用。
    view: apps
    hints:
      - text:
          en: The claim `data` exists already. The pod needs a volume that names it, and the container has to mount that volume at `/var/lib/mysql`.
          zh-CN: 名为 `data` 的 PVC 已经有了。Pod 需要一个引用它的卷，容器还要把这个卷挂载到 `/var/lib/mysql`。
      - text:
          en: 'In line with `env`, add `volumeMounts: [{name: data, mountPath: /var/lib/mysql}]`. In line with `containers`, add `volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]`.'
          zh-CN: '与 `env` 对齐，加上 `volumeMounts: [{name: data, mountPath: /var/lib/mysql}]`；与 `containers` 对齐，加上 `volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]`。'
    wanted:
      en: One pod of `mysql`, which keeps its data when it is deleted.
      zh-CN: '`mysql` 只有一个 Pod，并且这个 Pod 被删除后，数据还在。'
    goal:
      - objects: { kind: deployment, name: mysql, where: { spec.replicas: 1, status.readyReplicas: 1 } }
      - trials: { kinds: [deletePod], target: mysql }
    solution:
      apply: mysql.yaml
      replace:
        - from: 'value: example'
          to: "value: example\n          volumeMounts:\n            - name: data\n              mountPath: /var/lib/mysql\n      volumes:\n        - name: data\n          persistentVolumeClaim: {claimName: data}"
    nearMisses:
      - actions:
          - apply: mysql.yaml
            replace:
              - from: 'value: example'
                to: "value: example\n          volumeMounts: [{name: data, mountPath: /data}]\n      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]"
      - actions:
          - apply: mysql.yaml
            replace:
              - from: 'value: example'
                to: "value: example\n          volumeMounts: [{name: data, mountPath: /var/lib/mysql}]\n      volumes: [{name: data, emptyDir: {}}]"
    learned:
      en: The data now outlives the pod. Visits still fail while MySQL restarts, which is normal for one database. More replicas would not help, because each would need its own data.
      zh-CN: 现在数据不再随 Pod 消失。MySQL 重启期间访问仍会失败，这对单个数据库来说是正常的。多加副本也没用，因为每个副本都得有自己的一份数据。

  - ask:
      en: '`web` stores nothing, so it can do better. Change `web.yaml` until it loses no visit at all. After each Apply, simulate the failures again to see what is left.'
      zh-CN: '`web` 不存数据，所以可以做得更好。修改 `web.yaml`，直到没有任何访问失败。每次应用之后都重新模拟一遍，看看还剩什么问题。'
    hints:
      - text:
          en: Three things lose visits. No other pod answers while one is replaced, a new pod gets visits before it listens, and an old one stops while it still gets them.
          zh-CN: 访问失败有三个原因：Pod 被替换时没有别的 Pod 顶上；新 Pod 还没监听就收到了请求；旧 Pod 还在接收请求就停止了。
      - text:
          en: 'Set `replicas: 2`. In line with `image`, add `readinessProbe: {tcpSocket: {port: 8080}}` and `lifecycle: {preStop: {sleep: {seconds: 5}}}`.'
          zh-CN: '把 `replicas` 设为 2。再与 `image` 对齐，加上 `readinessProbe: {tcpSocket: {port: 8080}}` 和 `lifecycle: {preStop: {sleep: {seconds: 5}}}`。'
    checklist:
      - text:
          en: No visit fails when `web` gets a new version
          zh-CN: '`web` 发布新版本时，没有访问失败'
        goal:
          trials: { kinds: [update], target: web, expect: unharmed }
      - text:
          en: No visit fails when a pod of `web` is deleted
          zh-CN: '`web` 的一个 Pod 被删除时，没有访问失败'
        goal:
          trials: { kinds: [deletePod], target: web, expect: unharmed }
    solution:
      apply: web.yaml
      replace:
        - &replicas { from: 'replicas: 1', to: 'replicas: 2' }
        - &probe { from: '          ports:', to: "          readinessProbe:\n            tcpSocket: {port: 8080}\n          ports:" }
        - &pause { from: '          env:', to: "          lifecycle:\n            preStop:\n              sleep: {seconds: 5}\n          env:" }
    alternatives:
      - apply: web.yaml
        replace:
          - { from: 'replicas: 1', to: 'replicas: 3' }
          - { from: '          ports:', to: "          readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 2}\n          ports:" }
          - { from: '          env:', to: "          lifecycle: {preStop: {exec: {command: [sleep, '3']}}}\n          env:" }
    nearMisses:
      - actions: [{ apply: web.yaml, replace: [*replicas, *probe] }]
      - actions: [{ apply: web.yaml, replace: [*replicas, *pause] }]
      - actions: [{ apply: web.yaml, replace: [*probe, *pause] }]
        fails: 2
      - actions:
          - apply: web.yaml
            replace: [*replicas, *pause, { from: '          ports:', to: "          readinessProbe: {tcpSocket: {port: 80}}\n          ports:" }]
        fails: 1
    learned:
      en: It took all three. A second replica answers meanwhile, the probe keeps visits from a pod that is starting, and the pause lets traffic move away from a pod before it stops.
      zh-CN: 三样缺一不可：第二个副本在替换期间继续响应；探针不让请求发到还在启动的 Pod 上；preStop 的等待则让 Pod 在流量撤走后才停止。

  - ask:
      en: Simulate the failures again. One node that loses power still brings the shop down for good. **Watch** that row, and then come back. Why does the shop not recover?
      zh-CN: 再模拟一次这些故障。仍有一个节点一旦断电，网店就无法恢复。点击那一行的**观看**，看完再回来：网店为什么没能恢复？
    options:
      - text:
          en: The disk stays attached to the lost node
          zh-CN: 磁盘还挂在失联的节点上
        right: true
        because:
          en: The node might only be cut off, and still be writing. So a ReadWriteOnce disk stays there until an administrator confirms that the node is off.
          zh-CN: 节点也许只是失联，其实还在写盘。所以 ReadWriteOnce 的磁盘会留在那里，直到管理员确认节点确实已经断电。
      - text:
          en: No new pod of `mysql` is ever created
          zh-CN: '`mysql` 的新 Pod 始终没有创建'
        because:
          en: After about six minutes there is a new pod on another node. Watch what it waits for.
          zh-CN: 大约六分钟后，别的节点上就有了新 Pod。看看它在等什么。
      - text:
          en: The data was lost together with the node
          zh-CN: 数据和节点一起丢失了
        because:
          en: The data is safe on the claim’s disk, which is not a part of the node.
          zh-CN: 数据好好地存在 PVC 的磁盘上，那块磁盘并不是节点的一部分。
    experiment:
      actions:
        - fault: { type: nodeStop, node: node-2 }
        - run: sleep 140
        - run: sleep 140
        - run: sleep 140
      goal:
        - objects: { kind: pods, selector: app=mysql, count: 1, where: { status.phase: Pending } }
        - objects: { kind: events, where: { message: { contains: Multi-Attach } } }
        - objects: { kind: pvc, name: data, where: { status.phase: Bound } }
    learned:
      en: No line in these files cures that. It takes a replicated or managed database. The other red row, the crowd, needs an **autoscaler**, which adds pods under load and has a lesson of its own.
      zh-CN: 只改这两个文件解决不了这个问题，得用支持复制的数据库或托管数据库。另一个红色的行对应访客暴增，这需要**自动扩缩器**按负载增加 Pod，有专门的一课来讲。

debrief:
  en: Ready pods show that an application works now, and only a failure shows whether it survives. Keep data in a claim, give a web server a second replica, a readiness probe and a pause before it stops, and know which risks remain.
  zh-CN: Pod 就绪只说明应用此刻能用，扛不扛得住要经过故障才知道。把数据放进 PVC，给 Web 服务器加上第二个副本、就绪探针和停止前的等待，并且清楚还剩下哪些风险。
ability:
  en: Try an application against failures, and make it keep its data and lose fewer visits.
  zh-CN: 用模拟故障检验应用，让它保住数据、减少访问失败。
docs: /docs/concepts/workloads/pods/disruptions/
