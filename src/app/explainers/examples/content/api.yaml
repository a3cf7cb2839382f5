- id: access
  kind: file
  title:
    en: API access for pods
    zh-CN: Pod 的 API 访问权限
  about:
    en: 'The pod asks the API server for pods every five seconds: kubectl logs -f asker. Delete the RoleBinding and its requests are denied.'
    zh-CN: Pod 每五秒向 API 服务器查询一次 Pod 列表：kubectl logs -f asker。删除 RoleBinding，请求就会被拒绝。
  topic: rbac
  file:
    name: access.yaml
    text: |
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: reader
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: read-pods
      rules:
        #2
        - apiGroups: [""]
          resources: [pods]
          verbs: [get, list]
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: reader-reads-pods
      roleRef:
        apiGroup: rbac.authorization.k8s.io
        kind: Role
        name: read-pods
      subjects:
        - kind: ServiceAccount
          name: reader
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: asker
      spec:
        #1
        serviceAccountName: reader
        containers:
          - name: asker
            image: busybox:1.36
            command: ["sh", "-c"]
            args:
              - |
                #3
                TOKEN=$(cat /var/run/secrets/kubernetes.io/serviceaccount/token)
                URL=https://kubernetes.default.svc/api/v1/namespaces/default/pods
                while sleep 5; do
                  wget -qO- --header "Authorization: Bearer $TOKEN" $URL | grep '"name": "asker"'
                done
    comments:
      - en: The identity the pod uses with the API server.
        zh-CN: Pod 访问 API 服务器用的身份。
      - en: What its service account is allowed to do.
        zh-CN: 这个账号只能做这些事。
      - en: Its token is mounted as a file in every container.
        zh-CN: 每个容器里都有该账号的令牌文件。

- id: fairness
  kind: file
  title:
    en: API Priority and Fairness
    zh-CN: API 优先级和公平性
  about:
    en: 'Eight requests compete for three seats: three wait, two get 429 and are retried. Click the API server to see its priority levels.'
    zh-CN: 八个请求争用三个并发名额：三个排队，两个收到 429 后重试。点击 API 服务器可查看各个优先级。
  topic: api-request
  file:
    name: fairness.yaml
    text: |
      apiVersion: flowcontrol.apiserver.k8s.io/v1
      kind: PriorityLevelConfiguration
      metadata:
        name: narrow
      spec:
        type: Limited
        limited:
          #1
          nominalConcurrencyShares: 1
          borrowingLimitPercent: 0
          limitResponse:
            type: Queue
            queuing:
              queues: 1
              handSize: 1
              #2
              queueLengthLimit: 3
      ---
      apiVersion: flowcontrol.apiserver.k8s.io/v1
      kind: FlowSchema
      metadata:
        name: new-pods
      spec:
        priorityLevelConfiguration:
          name: narrow
        matchingPrecedence: 700
        #3
        rules:
          - subjects:
              - kind: ServiceAccount
                serviceAccount:
                  namespace: kube-system
                  name: replicaset-controller
            resourceRules:
              - verbs: [create]
                apiGroups: [""]
                resources: [pods]
                namespaces: [default]
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: crowd
      spec:
        #4
        replicas: 15
        selector:
          matchLabels:
            app: crowd
        template:
          metadata:
            labels:
              app: crowd
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
    comments:
      - en: 3 of the API server's 600 seats.
        zh-CN: 从 API 服务器的 600 个并发名额中分到 3 个。
      - en: Any more are rejected with 429.
        zh-CN: 超出的请求会收到 429。
      - en: Which requests use that level.
        zh-CN: 哪些请求归入这个优先级。
      - en: Created in batches of 1, 2, 4 and 8.
        zh-CN: 按 1、2、4、8 个分批创建。

- id: customResource
  kind: file
  title:
    en: A custom resource
    zh-CN: 自定义资源
  about:
    en: 'Apply it twice: first the API server registers a new kind with its schema, rule and columns, then it stores an object of that kind.'
    zh-CN: 应用两次：第一次 API 服务器注册新的资源类型，包括它的结构定义、校验规则和显示列；第二次才能保存这种对象。
  topic: operators
  file:
    name: custom-resource.yaml
    text: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata:
        name: crews.harbor.example
      spec:
        group: harbor.example
        scope: Namespaced
        names:
          plural: crews
          singular: crew
          kind: Crew
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                required: ["spec"]
                properties:
                  spec:
                    type: object
                    required: ["ship", "sailors"]
                    #1
                    x-kubernetes-validations:
                      - rule: self.sailors >= self.minimum
                        message: a ship does not sail without its smallest crew
                    properties:
                      ship:
                        type: string
                        maxLength: 40
                      sailors:
                        type: integer
                      minimum:
                        type: integer
                        default: 4
                  status:
                    type: object
                    properties:
                      aboard:
                        type: integer
            #2
            additionalPrinterColumns:
              - name: Ship
                type: string
                jsonPath: .spec.ship
              - name: Sailors
                type: integer
                jsonPath: .spec.sailors
              - name: Age
                type: date
                jsonPath: .metadata.creationTimestamp
            subresources:
              status: {}
              #3
              scale:
                specReplicasPath: .spec.sailors
                statusReplicasPath: .status.aboard
      ---
      #4
      apiVersion: harbor.example/v1
      kind: Crew
      metadata:
        name: aurora
      spec:
        ship: Aurora
        sailors: 12
    comments:
      - en: 'A CEL rule. Set sailors: 1 below and apply: the API server rejects it with this message.'
        zh-CN: '一条 CEL 规则。把下面改成 sailors: 1 再应用，API 服务器会拒绝并返回这句话。'
      - en: What kubectl get prints, and what the inspector shows for a Crew.
        zh-CN: kubectl get 打印的列，检查器里也显示它们。
      - en: With this, kubectl scale crew/aurora --replicas=20 changes spec.sailors.
        zh-CN: 有了它，kubectl scale crew/aurora --replicas=20 就会修改 spec.sailors。
      - en: The first apply creates the CRD, but kubectl does not know this kind yet. Apply again.
        zh-CN: 第一次应用只创建定义，那时还不支持这种资源。再应用一次。
  expect: {twice: true}
