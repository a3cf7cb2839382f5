- id: non-root
  question:
    en: How do I run a container as a user other than root?
    zh-CN: 怎样让容器以非 root 用户运行？
  wordings:
    en: [Set runAsUser and runAsNonRoot, Permission denied on a mounted volume, Use fsGroup]
    zh-CN: [指定容器的运行用户, 挂载目录没有写权限]
  answer:
    en: Set `runAsUser` in the `securityContext`; `runAsNonRoot` alone only refuses to start an image that would run as root. If that user gets “Permission denied” on a volume, `fsGroup` makes most kinds of volume writable for it, though not `hostPath`.
    zh-CN: 在 `securityContext` 里设置 `runAsUser`；单写 `runAsNonRoot` 不会切换用户，只会拒绝启动以 root 运行的镜像。如果写入卷时遇到“Permission denied”，可以设置 `fsGroup`，它对多数类型的卷有效，但对 `hostPath` 无效。
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: app
      spec:
        securityContext:
          runAsNonRoot: true
          runAsUser: 1000
          runAsGroup: 1000
          fsGroup: 1000
        containers:
          - name: app
            image: busybox:1.36
            command: [sleep, infinity]
            securityContext:
              allowPrivilegeEscalation: false
  commands:
    - kubectl apply -f pod.yaml
    - run: kubectl exec app -- id
      prints: uid=1000
  docs: /docs/tasks/configure-pod-container/security-context/
  explainer: pod-security

- id: access-refused
  question:
    en: How do I fix a Forbidden or Unauthorized error?
    zh-CN: 请求返回 Forbidden 或 Unauthorized，怎么办？
  wordings:
    en: [You must be logged in to the server, 'User system:anonymous cannot get path', The API server answers 401 or 403, Which user does kubectl use?, I am not allowed to do something]
    zh-CN: [访问 API 服务器返回 401 或 403, 提示没有权限, kubectl 用的是哪个用户的身份, 操作被拒绝]
  answer:
    en: Unauthorized (401) means that your token or certificate is wrong or has expired; kubectl takes it from the kubeconfig, whatever your Linux user is. If Forbidden (403) says that a user cannot use a verb on a resource, bind a role that allows it to that user. The user `system:anonymous` means that the request had no credentials, as from a browser.
    zh-CN: Unauthorized（401）表示令牌或证书有误或已过期；kubectl 的凭据来自 kubeconfig，与操作系统的用户名无关。如果 Forbidden（403）说某个用户不能对某种资源执行某个操作，给这个用户绑定一个有相应权限的角色即可。如果用户是 `system:anonymous`，说明请求没有带任何凭据，用浏览器直接访问时就是这样。
  commands:
    - run: kubectl auth whoami
      prints: Username
    - run: kubectl get pods --as=anna
      prints: User "anna" cannot list
      fails: true
    - kubectl create rolebinding anna-views --clusterrole=view --user=anna
    - run: kubectl auth can-i list pods --as=anna
      prints: ^yes
  docs: /docs/concepts/security/controlling-access/
  explainer: rbac

- id: namespace-access
  question:
    en: How do I give someone access to only one namespace?
    zh-CN: 怎样让某个用户只能访问一个命名空间？
  wordings:
    en: [Create a read-only user, Check what a user may do, 'Let a user look, but not change anything']
    zh-CN: [创建只读权限的用户, 限制用户的权限, 查看用户有哪些权限, 只让别人看，不让改]
  answer:
    en: Bind one of the built-in ClusterRoles `view`, `edit` or `admin` with a RoleBinding, which holds only in its own namespace; the last two can also read its Secrets. Rights only add up, so this takes nothing from a user who has a wider binding or the administrator’s kubeconfig. `kubectl auth can-i --as` checks the result without that user’s credentials.
    zh-CN: 用 RoleBinding 绑定内置的 ClusterRole `view`、`edit` 或 `admin`，权限只在 RoleBinding 所在的命名空间里有效；后两者还能读取其中的 Secret。权限只会叠加，如果用户另有范围更大的绑定，或者用的是管理员的 kubeconfig，这样做就限制不了他。`kubectl auth can-i --as` 可以检查结果，不需要该用户的凭据。
  setup:
    commands:
      - kubectl create namespace shop
  commands:
    - kubectl create rolebinding anna-views --clusterrole=view --user=anna -n shop
    - run: kubectl auth can-i list pods -n shop --as=anna
      prints: ^yes
    - run: kubectl auth can-i list pods -n default --as=anna
      prints: ^no
      fails: true
  docs: /docs/reference/access-authn-authz/rbac/#user-facing-roles
  explainer: rbac

- id: service-account
  question:
    en: How do I let a pod or a script use the Kubernetes API?
    zh-CN: 怎样让 Pod 或脚本访问 Kubernetes API？
  wordings:
    en: ['Forbidden: system:serviceaccount cannot list resource', Get a token for a ServiceAccount, A ServiceAccount has no Secret]
    zh-CN: [获取 ServiceAccount 的 token, 服务账号没有权限, 创建服务账号后没有生成 Secret]
  answer:
    en: Create a ServiceAccount and bind a Role to it, because the `default` one may do almost nothing. A pod that names it in `serviceAccountName` gets a token as a file. For a program outside, `kubectl create token` issues one that expires; no Secret is created automatically.
    zh-CN: 创建一个服务账号并给它绑定 Role，因为 `default` 服务账号几乎没有任何权限。Pod 用 `serviceAccountName` 指定该账号，就能从文件里读到令牌。集群外的程序可以用 `kubectl create token` 申请有时限的令牌；系统不会自动生成 Secret。
  commands:
    - kubectl create serviceaccount robot
    - kubectl create role pod-reader --verb=get,list --resource=pods
    - kubectl create rolebinding robot-reads --role=pod-reader --serviceaccount=default:robot
    - run: kubectl auth can-i list pods --as=system:serviceaccount:default:robot
      prints: ^yes
    - run: kubectl create token robot --duration=1h
      prints: ^eyJ
  docs: /docs/tasks/configure-pod-container/configure-service-account/
  explainer: rbac

- id: add-user
  question:
    en: How do I add a user and give them a kubeconfig?
    zh-CN: 怎样添加用户，并为其生成 kubeconfig？
  wordings:
    en: [Create a user account with a client certificate, Let another person use my cluster, Share the cluster with my team]
    zh-CN: [创建普通用户, 给同事签发客户端证书, 让其他用户也能使用集群]
  answer:
    en: 'Kubernetes has no user objects: a user is the name in a client certificate, or in a token of your identity provider. With kubeadm, one command on a control-plane machine writes a kubeconfig with such a certificate; without `--config`, it names that machine and not the cluster’s `controlPlaneEndpoint`. The certificate cannot be revoked, so keep it short-lived, and grant the rights with a RoleBinding.'
    zh-CN: Kubernetes 没有用户对象：用户就是客户端证书或身份提供方的令牌里写的名字。用 kubeadm 搭建的集群，在控制平面机器上用一条命令就能生成带这种证书的 kubeconfig；不加 `--config` 的话，里面写的是这台机器的地址，而不是集群的 `controlPlaneEndpoint`。证书无法吊销，所以有效期要短，权限则通过 RoleBinding 授予。
  simulated: false
  commands:
    - kubectl --context CONTEXT get configmap kubeadm-config -n kube-system -o jsonpath='{.data.ClusterConfiguration}' > cluster.yaml
    - sudo kubeadm kubeconfig user --config=cluster.yaml --client-name=anna --validity-period=720h > anna.conf
    - kubectl --context CONTEXT create rolebinding anna-edits --clusterrole=edit --user=anna -n shop
  docs: /docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#kubeconfig-additional-users
  explainer: rbac

- id: restrict-traffic
  question:
    en: How do I allow only certain pods to reach mine?
    zh-CN: 怎样只允许特定的 Pod 访问我的应用？
  wordings:
    en: [Block traffic between pods, Write a NetworkPolicy, A NetworkPolicy has no effect, Stop other pods from connecting to my database]
    zh-CN: [限制 Pod 之间的访问, 网络隔离怎么做, 网络策略不生效, 不让其他 Pod 连我的数据库]
  answer:
    en: By default every pod can reach every other, also across namespaces. Once a NetworkPolicy selects a pod, only what some policy allows gets in. The network plugin must enforce policies, which Calico and Cilium do, and Flannel alone does not.
    zh-CN: 默认情况下所有 Pod 都能互相访问，跨命名空间也一样。一个 Pod 被 NetworkPolicy 选中之后，只有某条策略允许的流量才能进入。策略要靠网络插件执行：Calico 和 Cilium 支持，单独使用 Flannel 则不支持。
  cluster: {nodes: 2, options: {network.plugin: calico}}
  setup:
    commands:
      - kubectl run web --image=nginx:1.27 --port=80 --expose
      - kubectl run friend --image=busybox:1.36 --labels=role=frontend -- sleep infinity
      - kubectl run stranger --image=busybox:1.36 -- sleep infinity
  files:
    policy.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata:
        name: only-frontend
      spec:
        podSelector:
          matchLabels: {run: web}
        ingress:
          - from:
              - podSelector:
                  matchLabels: {role: frontend}
  commands:
    - kubectl apply -f policy.yaml
    - run: kubectl exec friend -- wget -qO- -T 3 web | grep title
      prints: Welcome to nginx
    - run: kubectl exec stranger -- wget -qO- -T 3 web
      prints: timed out
      fails: true
  docs: /docs/tasks/administer-cluster/declare-network-policy/
  explainer: network-policy

- id: forbid-privileged
  question:
    en: How do I forbid privileged pods in a namespace?
    zh-CN: 怎样禁止在命名空间里运行特权 Pod？
  wordings:
    en: [What replaces PodSecurityPolicy?, Enforce the Pod Security Standards, violates PodSecurity]
    zh-CN: [禁止特权容器, PodSecurityPolicy 的替代方案]
  answer:
    en: Label the namespace with a Pod Security level, which replaces the removed PodSecurityPolicy. `baseline` refuses privileged containers, `hostPath` and the node’s network, and `restricted` also requires a user other than root, dropped capabilities and a seccomp profile. Pods that already run are left alone.
    zh-CN: 给命名空间打上 Pod 安全级别的标签，这种方式取代了已被移除的 PodSecurityPolicy。`baseline` 拒绝特权容器、`hostPath` 和节点网络，`restricted` 还要求以非 root 用户运行、去掉全部权能并设置 seccomp。已经在运行的 Pod 不受影响。
  commands:
    - kubectl label namespace default pod-security.kubernetes.io/enforce=baseline
    - run: kubectl run admin --image=nginx:1.27 --privileged
      prints: violates PodSecurity
      fails: true
    - run: kubectl run web --image=nginx:1.27
      prints: created
  docs: /docs/tasks/configure-pod-container/enforce-standards-namespace-labels/
  explainer: pod-security

- id: encrypt-secrets
  question:
    en: How do I keep Secrets safe in etcd and in Git?
    zh-CN: 怎样保护 etcd 和 Git 里的 Secret？
  wordings:
    en: [Encrypt Secrets at rest, Can I commit a Secret to Git?]
    zh-CN: [Secret 如何加密存储, Secret 能不能提交到代码仓库]
  answer:
    en: 'By default, etcd holds Secrets unencrypted. Give the API server an EncryptionConfiguration with `--encryption-provider-config`, and then write all Secrets again, as below; back up its key, without which they cannot be read. Never commit a plain Secret: encrypt it with Sealed Secrets or SOPS, or fetch it from an external store.'
    zh-CN: 默认情况下，Secret 在 etcd 里没有加密。用 `--encryption-provider-config` 给 API 服务器指定一份 EncryptionConfiguration，然后像下面这样把所有 Secret 重写一遍；务必备份密钥，丢了就再也读不出来。不要把明文的 Secret 提交到 Git：可以用 Sealed Secrets 或 SOPS 加密，或者从外部的密钥库获取。
  simulated: false
  commands:
    - kubectl --context CONTEXT get secrets -A -o json | kubectl --context CONTEXT replace -f -
  docs: /docs/tasks/administer-cluster/encrypt-data/
  explainer: configuration
