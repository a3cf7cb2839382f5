same: id title about view cluster setup debrief ability docs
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
tasks:
  - from: 1
    same: ask predict hints goal learned
    wanted:
      en: The path of MySQL’s data directory, as the row gives it.
      zh-CN: MySQL 数据目录的路径，那一行里写着。
  - from: 2
    same: ask view hints wanted goal solution nearMisses learned
  - from: 3
    same: ask hints solution alternatives nearMisses learned
    checklist:
      - text:
          en: No visit fails when `web` gets a new version
          zh-CN: "`web` 发布新版本时，没有访问失败"
        goal:
          - any:
              - objects:
                  kind: deployment
                  name: web
                  count: 0
                  where:
                    spec.template.spec.containers[0].readinessProbe:
                      matches: '"port":\d'
              - objects:
                  kind: deployment
                  name: web
                  where:
                    spec.template.spec.containers[0].readinessProbe:
                      matches: '"port":8080\b'
          - trials:
              kinds:
                - update
              target: web
              expect: unharmed
        unmet:
          - en: The real program listens only on port 8080. With a readiness probe on another port, its new pods would never be ready.
            zh-CN: 真实的程序只监听 8080 端口。就绪探针检查别的端口，新 Pod 就永远不会就绪。
          - null
      - text:
          en: No visit fails when a pod of `web` is deleted
          zh-CN: "`web` 的一个 Pod 被删除时，没有访问失败"
        goal:
          trials:
            kinds:
              - deletePod
            target: web
            expect: unharmed
  - from: 4
    same: ask options learned
    experiment:
      actions:
        - fault:
            type: nodeStop
            node: node-1
        - run: sleep 140
        - run: sleep 140
        - run: sleep 140
      goal:
        - objects:
            kind: pods
            selector: app=mysql
            count: 1
            where:
              status.phase: Pending
        - objects:
            kind: events
            where:
              message:
                contains: Multi-Attach
        - objects:
            kind: pvc
            name: data
            where:
              status.phase: Bound
