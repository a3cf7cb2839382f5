question:
  en: Which kinds of object are there?
  zh-CN: Kubernetes 有哪些种类的对象？
wordings:
  en: [What are the main resource types?, An overview of the objects, A map of the concepts, How do the objects fit together?]
  zh-CN: [有哪些资源类型, 资源对象概览, 核心概念一览, 各种对象之间是什么关系]
answer:
  en: You describe an application on forms, with a different form for each need. A filled-in form is an object, and its type is its kind. The common kinds say what runs, how it is reached, what it stores and reads, which rules bind it, and who it is.
  zh-CN: 描述一个应用就像填表，每种需求各有一种表格。填好的一张表叫对象，表格的种类叫 kind。常用的种类分别说明：运行什么、怎样访问、存取什么、受哪些规则约束，以及用什么身份。

cluster: { nodes: 1 }
files:
  - include: ingress-nginx.yaml
  - name: shop.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: $KNOB(copies)
        revisionHistoryLimit: 0
        selector:
          matchLabels: {app: shop}
        template:
          metadata:
            labels: {app: shop}
          spec:
            containers:
              - name: shop
                image: nginx:1.27
  - name: entrance.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: shop
      spec:
        selector: {app: shop}
        ports: [{port: 80}]
      ---
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata:
        name: shop
      spec:
        ingressClassName: nginx
        rules:
          - host: shop.example
            http:
              paths:
                - path: /
                  pathType: Prefix
                  backend:
                    service: {name: shop, port: {number: 80}}
  - name: data.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data: {CURRENCY: EUR}
      ---
      apiVersion: v1
      kind: Secret
      metadata:
        name: password
      stringData: {PASSWORD: example}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: photos
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 2
        revisionHistoryLimit: 0
        selector:
          matchLabels: {app: shop}
        template:
          metadata:
            labels: {app: shop}
          spec:
            containers:
              - name: shop
                image: nginx:1.27
                envFrom:
                  - configMapRef: {name: settings}
                  - secretRef: {name: password}
                volumeMounts:
                  - {name: photos, mountPath: /photos}
            volumes:
              - name: photos
                persistentVolumeClaim: {claimName: photos}
  - name: rules.yaml
    text: |
      apiVersion: v1
      kind: ResourceQuota
      metadata:
        name: budget
      spec:
        hard: {pods: '5'}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: only-web
      spec:
        podSelector:
          matchLabels: {app: shop}
        ingress:
          - ports: [{port: 80}]
  - name: identity.yaml
    text: |
      apiVersion: v1
      kind: ServiceAccount
      metadata:
        name: shop
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: Role
      metadata:
        name: reader
      rules:
        - {apiGroups: [''], resources: [configmaps], verbs: [get]}
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: RoleBinding
      metadata:
        name: shop-reads
      subjects:
        - {kind: ServiceAccount, name: shop, namespace: default}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 2
        revisionHistoryLimit: 0
        selector:
          matchLabels: {app: shop}
        template:
          metadata:
            labels: {app: shop}
          spec:
            serviceAccountName: shop
            containers:
              - name: shop
                image: nginx:1.27
                envFrom:
                  - configMapRef: {name: settings}
                  - secretRef: {name: password}
                volumeMounts:
                  - {name: photos, mountPath: /photos}
            volumes:
              - name: photos
                persistentVolumeClaim: {claimName: photos}

thumbnail: 5
stops:
  - name: { en: What runs, zh-CN: 运行什么 }
    text:
      en: 'You want to open a small web shop, so you fill in a form that says which program to run, and how many copies. Kubernetes calls such a form an **object**, and its type a **kind**. Ours is [a Deployment](deployments.apps/default/shop). From it Kubernetes makes [a ReplicaSet](replicasets.apps/default/shop-*), which keeps count, and one [Pod](pods/default/shop-*) for each running copy. Change the number.'
      zh-CN: 你想开一家小网店，于是填了一张表：运行哪个程序，运行几份。Kubernetes 把这样一张表叫作**对象**，表的种类叫 **kind**。我们填的是 [Deployment](deployments.apps/default/shop)。Kubernetes 据此生成一个维持数量的 [ReplicaSet](replicasets.apps/default/shop-*)，再为每个运行中的副本生成一个 [Pod](pods/default/shop-*)。改改数量试试。
    knobs:
      - { name: copies, label: { en: Copies of the shop, zh-CN: 网店的副本数 }, min: 1, max: 4, start: 2 }
    do:
      - apply: shop.yaml
    play: [createReplicaSet, createPods]
    view: { name: cluster, layers: [versions, namespaces], without: [lanes] }
    cause: create
    subject: [deployments.apps/default/shop]
    says:
      en: We wrote one Deployment. Kubernetes added a ReplicaSet and two Pods.
      zh-CN: 我们只写了一个 Deployment，Kubernetes 自动创建了一个 ReplicaSet 和两个 Pod。
    goal: &ready
      objects: { kind: deployment, name: shop, where: { status.readyReplicas: 2 } }
    measures:
      pods: { output: 'kubectl get deployment shop -o jsonpath={.status.readyReplicas}' }
    results:
      - says: { en: 'We wrote one Deployment. Kubernetes added a ReplicaSet and $SEEN(pods|Pod|Pods).', zh-CN: 我们只写了一个 Deployment，Kubernetes 自动创建了一个 ReplicaSet 和 $SEEN(pods) 个 Pod。 }

  - name: { en: How it is reached, zh-CN: 怎样访问 }
    text:
      en: Pods come and go, and each has another address. [A Service](services/default/shop) gives them one address that stays. [An Ingress](ingresses.networking.k8s.io/default/shop) leads visitors from outside to that Service, by the name of the site. It needs an add-on, which we install with it.
      zh-CN: Pod 随时会换，地址也各不相同。[Service](services/default/shop) 给它们一个固定的地址。[Ingress](ingresses.networking.k8s.io/default/shop) 则按网站的域名，把外面的访客引到这个 Service。Ingress 需要一个插件，我们一并装上。
    do:
      - run: kubectl apply -f entrance.yaml -f ingress-nginx.yaml
    view: { name: cluster, layers: [versions, namespaces], without: [lanes] }
    cause: none
    subject: [services/default/shop, ingresses.networking.k8s.io/default/shop]
    says:
      en: A visitor passes the Ingress and the Service, and arrives at a Pod.
      zh-CN: 访客经过 Ingress 和 Service，到达某个 Pod。
    goal:
      - objects: { kind: ingress, name: shop }
      - objects: { kind: endpoints, name: shop, where: { 'subsets[0].addresses[1].ip': { exists: true } } }

  - name: { en: Storage and settings, zh-CN: 存储与配置 }
    text:
      en: A new Pod starts with nothing but its program, so whatever must last is an object of its own. [A ConfigMap](configmaps/default/settings) holds settings, and [a Secret](secrets/default/password) holds passwords. [A PersistentVolumeClaim](persistentvolumeclaims/default/photos) asks for a disk, and gets one as [a PersistentVolume](persistentvolumes//*). The Pods only name what they use.
      zh-CN: 新的 Pod 除了程序本身什么都没有，所以要长期保留的东西都放在独立对象里。[ConfigMap](configmaps/default/settings) 存放配置，[Secret](secrets/default/password) 存放密码。[PersistentVolumeClaim](persistentvolumeclaims/default/photos) 用来申请磁盘，申请到的磁盘就是 [PersistentVolume](persistentvolumes//*)。Pod 只需写明自己用哪几个。
    poll:
      question: { en: 'The shop needs a password, which must outlast its Pods. Where does it go?', zh-CN: 网店需要一个密码，Pod 换了也不能丢。该放在哪里？ }
      options:
        - { en: Into each Pod’s files, zh-CN: 每个 Pod 的文件里 }
        - { en: Into the Service, zh-CN: Service 里 }
        - { en: Into an object of its own, zh-CN: 单独的一个对象里 }
      right: 2
      whyNot:
        - en: A Pod’s own files are lost when the Pod is replaced, and the password would be lost with them.
          zh-CN: Pod 一被替换，它自己的文件就没了，密码也会跟着丢失。
        - en: A Service only gives the Pods an address. It stores no data for them.
          zh-CN: Service 只给 Pod 提供地址，不替它们保存数据。
    do:
      - apply: data.yaml
      - run: kubectl get configmap/settings secret/password pvc/photos
    since: 2
    view: { name: cluster, layers: [versions, namespaces, claims, settings], without: [lanes, zones] }
    cause: none
    subject: [configmaps/default/settings, secrets/default/password, persistentvolumeclaims/default/photos]
    says:
      en: Settings, passwords and disks are objects beside the Pods, and outlast them.
      zh-CN: 配置、密码和磁盘都是 Pod 之外的对象，不随 Pod 消失。
    goal:
      - *ready
      - objects: { kind: pvc, name: photos, where: { status.phase: Bound } }

  - name: { en: Policy, zh-CN: 策略 }
    text:
      en: Several teams may share the machines, so some objects are rules. A **Namespace** is one team’s area, drawn as the frame around our objects. [A ResourceQuota](resourcequotas/default/budget) limits what that area may use, here to five Pods. [A NetworkPolicy](networkpolicies.networking.k8s.io/default/only-web) says which connections may reach the shop.
      zh-CN: 几个团队可能共用同一批机器，所以要用对象定规则。**命名空间**是一个团队的地盘，也就是图中围住这些对象的框。[ResourceQuota](resourcequotas/default/budget) 限制这块地盘的用量，这里最多允许五个 Pod。[NetworkPolicy](networkpolicies.networking.k8s.io/default/only-web) 规定哪些连接可以到达网店。
    do:
      - apply: rules.yaml
    view: { name: cluster, layers: [versions, namespaces, claims, settings, policies], without: [lanes, zones] }
    cause: none
    subject: [resourcequotas/default/budget, networkpolicies.networking.k8s.io/default/only-web]
    says:
      en: A policy runs nothing. It limits what other objects may do.
      zh-CN: 策略本身不运行任何东西，只限制其他对象能做什么。
    goal:
      - objects: { kind: resourcequota, name: budget, where: { status.used.pods: '2' } }
      - objects: { kind: networkpolicy, name: only-web }

  - name: { en: 'Identity, and the whole map', zh-CN: 身份与全图 }
    text:
      en: Last, a program may itself ask Kubernetes for something, and must say who it is. [A ServiceAccount](serviceaccounts/default/shop) is its identity, [a Role](roles.rbac.authorization.k8s.io/default/reader) lists what is allowed, and [a RoleBinding](rolebindings.rbac.authorization.k8s.io/default/shop-reads) joins the two. That completes the map, with the two solid Pods at its centre. Printing gives it a page of its own, and in the table below, each kind leads to its topic.
      zh-CN: 最后，程序自己也可能向 Kubernetes 发送请求，这时得表明身份。[ServiceAccount](serviceaccounts/default/shop) 是程序的身份，[Role](roles.rbac.authorization.k8s.io/default/reader) 列出允许做的事，[RoleBinding](rolebindings.rbac.authorization.k8s.io/default/shop-reads) 把两者连起来。至此全图就完整了，正中两个实心的方框就是 Pod。打印时全图单独占一页。下表中的每个种类都链接到相应的主题。
    poster: true
    do:
      - apply: identity.yaml
      - run: kubectl get serviceaccount/shop role/reader rolebinding/shop-reads
    since: 2
    view: { name: cluster, layers: [versions, namespaces, claims, settings, policies, access], without: [lanes, zones] }
    cause: none
    subject: [serviceaccounts/default/shop, rolebindings.rbac.authorization.k8s.io/default/shop-reads, roles.rbac.authorization.k8s.io/default/reader]
    says:
      en: One small application uses all five groups of kinds.
      zh-CN: 一个小小的应用，就用到了全部五组对象。
    goal:
      - *ready
      - objects: { kind: pods, count: 2, every: true, where: { spec.serviceAccountName: shop } }

table:
  - [{ en: Group, zh-CN: 分组 }, { en: Kinds, zh-CN: 种类 }]
  - - { en: What runs, zh-CN: 运行什么 }
    - '[Pod](topic:pod) · [Deployment](topic:rolling-update) · [ReplicaSet](topic:labels) · [StatefulSet](topic:statefulset) · [DaemonSet](topic:workloads) · [Job](topic:jobs) · [CronJob](topic:jobs) · [HorizontalPodAutoscaler](topic:autoscaling)'
  - - { en: How it is reached, zh-CN: 怎样访问 }
    - '[Service](topic:services) · [Ingress](topic:ingress)'
  - - { en: Storage and settings, zh-CN: 存储与配置 }
    - '[ConfigMap](topic:configuration) · [Secret](topic:configuration) · [PersistentVolumeClaim](topic:volumes) · [PersistentVolume](topic:volumes)'
  - - { en: Policy, zh-CN: 策略 }
    - '[Namespace](topic:namespaces) · [ResourceQuota](topic:namespaces) · [NetworkPolicy](topic:network-policy) · [PodDisruptionBudget](topic:drain)'
  - - { en: Identity, zh-CN: 身份 }
    - '[ServiceAccount](topic:rbac) · [Role](topic:rbac) · [RoleBinding](topic:rbac)'
  - - { en: Kinds of your own, zh-CN: 自定义的种类 }
    - '[CustomResourceDefinition](topic:operators)'

quiz:
  stop: 2
  ask:
    en: The shop’s Pods are replaced, and get new addresses. Which object lets its callers go on as before?
    zh-CN: 网店的 Pod 被替换，地址也变了。靠哪个对象，调用方才能照常访问？
  options:
    - text: { en: The ReplicaSet, zh-CN: ReplicaSet }
      because: { en: It only keeps the number of Pods right., zh-CN: 该对象只负责维持 Pod 的数量。 }
    - text: { en: The ServiceAccount, zh-CN: ServiceAccount }
      because: { en: 'Despite its name, that is an identity, and no address.', zh-CN: 名字虽然相近，但它表示身份，不提供地址。 }
    - text: { en: The Service, zh-CN: Service }
      right: true
      because: { en: 'Its address stays, and leads to whichever Pods are there.', zh-CN: 它的地址不变，请求总能转给现有的 Pod。 }
lesson: yaml-and-objects
docs: /docs/concepts/overview/working-with-objects/
