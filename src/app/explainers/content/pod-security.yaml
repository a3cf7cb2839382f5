question:
  en: How is a container kept from doing harm?
  zh-CN: 怎样防止容器搞破坏？
wordings:
  en: [What is a securityContext?, How do I run a container as a non-root user?, What are the Pod Security Standards?, What is a privileged container?, What replaced PodSecurityPolicy?]
  zh-CN: [安全上下文有什么用, 如何以非 root 用户运行容器, Pod 安全性标准有哪几级, 什么是特权容器, 如何加固 Pod]
answer:
  en: You take away every power that the program does not need, so that an intruder who takes it over lacks them too. A `securityContext` removes such things as the root user, a writable file system and Linux capabilities. A label on a namespace makes the API server refuse pods that ask for too much.
  zh-CN: 把程序用不着的权限全部收走，这样即使程序被攻破，入侵者也得不到这些权限。`securityContext` 可以收走 root 身份、文件系统写权限和 Linux 权能等。给命名空间加一个标签，API 服务器还会拒绝权限过大的 Pod。

cluster: { nodes: 1 }
files:
  - name: servers.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: as-root
        labels: {app: web}
      spec:
        containers:
          - name: app
            image: nginx:1.27
            workingDir: /usr/share/nginx/html
            readinessProbe:
              httpGet: {path: /index.html, port: 80}
              periodSeconds: 3
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: as-user
        labels: {app: web}
      spec:
        containers:
          - name: app
            image: nginxinc/nginx-unprivileged:1.27
            workingDir: /usr/share/nginx/html
            securityContext:
              runAsUser: 1000
              runAsNonRoot: true
            readinessProbe:
              httpGet: {path: /index.html, port: 8080}
              periodSeconds: 3
  - name: read-only.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: read-only
        labels: {app: web}
      spec:
        containers:
          - name: app
            image: nginxinc/nginx-unprivileged:1.27
            workingDir: /usr/share/nginx/html
            securityContext:
              runAsUser: 0
              readOnlyRootFilesystem: true
            volumeMounts:
              - {name: scratch, mountPath: /tmp}
            readinessProbe:
              httpGet: {path: /index.html, port: 8080}
              periodSeconds: 3
        volumes:
          - {name: scratch, emptyDir: {}}
  - name: roots.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: drop-all
      spec:
        restartPolicy: Never
        containers:
          - name: app
            image: busybox:1.36
            command: [$KNOB(deed.command)]
            securityContext:
              capabilities: {drop: [ALL]}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: ordinary
      spec:
        restartPolicy: Never
        containers:
          - name: app
            image: busybox:1.36
            command: [$KNOB(deed.command)]
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: privileged
      spec:
        restartPolicy: Never
        containers:
          - name: app
            image: busybox:1.36
            command: [$KNOB(deed.command)]
            securityContext:
              privileged: true
  - name: three.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: hardened
      spec:
        selector:
          matchLabels: {app: hardened}
        template:
          metadata:
            labels: {app: hardened}
          spec:
            containers:
              - name: app
                image: nginxinc/nginx-unprivileged:1.27
                securityContext:
                  runAsNonRoot: true
                  allowPrivilegeEscalation: false
                  capabilities: {drop: [ALL]}
                  seccompProfile: {type: RuntimeDefault}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: ordinary
      spec:
        selector:
          matchLabels: {app: ordinary}
        template:
          metadata:
            labels: {app: ordinary}
          spec:
            containers:
              - name: app
                image: nginx:1.27
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: privileged
      spec:
        selector:
          matchLabels: {app: privileged}
        template:
          metadata:
            labels: {app: privileged}
          spec:
            containers:
              - name: app
                image: nginx:1.27
                securityContext:
                  privileged: true
  - name: yours.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: yours
      spec:
        selector:
          matchLabels: {app: yours}
        template:
          metadata:
            labels: {app: yours}
          spec:
            containers:
              - name: app
                image: nginxinc/nginx-unprivileged:1.27
                securityContext:
                  $KNOB(settings.line)
setup:
  - apply: servers.yaml

thumbnail: 4
stops:
  - name: { en: Not as root, zh-CN: 不用 root 运行 }
    text:
      en: An intruder has broken into two web servers. Watch them try to delete the home pages. [One](pods/default/as-root) runs as root, as many images do. It loses the page, and fails its health check. [The other](pods/default/as-user) has a **security context** that names an ordinary user, and an image built for that. The kernel [refuses](#chapter-output), because only root may change the page’s directory.
      zh-CN: 入侵者闯进了两个 Web 服务器。看看他能否删掉首页。[第一个](pods/default/as-root)像许多镜像那样以 root 运行，结果首页被删，健康检查随之失败。[第二个](pods/default/as-user)用**安全上下文**指定了普通用户，镜像也做了相应的适配。首页所在的目录只有 root 能改，所以内核[拒绝了](#chapter-output)删除。
    keywords: [runAsUser, runAsNonRoot, container has runAsNonRoot and image will run as root]
    do:
      - run: kubectl exec as-root -- rm index.html
      - run: kubectl exec as-user -- rm index.html
    view: &plain { name: cluster, without: [lanes] }
    cause: none
    output: true
    lines: |
      securityContext:
        runAsUser: 1000
        runAsNonRoot: true
    subject: [pods/default/as-root, pods/default/as-user]
    says:
      en: As root, the intruder breaks the server. As an ordinary user, the same deletion is denied.
      zh-CN: 以 root 运行时，入侵者弄坏了服务器；以普通用户运行时，删除操作被拒绝。
    goal:
      - objects: { kind: pod, name: as-root, where: { 'status.conditions[type=Ready].status': 'False' } }
      - objects: { kind: pod, name: as-user, where: { 'status.conditions[type=Ready].status': 'True' } }
      - ran: { command: exec as-user, output: { contains: Permission denied } }

  - name: { en: Read-only files, zh-CN: 只读的文件 }
    text:
      en: Most programs never need to change their image’s files. [A third server](pods/default/read-only) runs as root again, but with a **read-only root file system**, which [stops even root](#chapter-output). Volumes can still be writable, so it gets one at `/tmp`, where it keeps its temporary files.
      zh-CN: 多数程序根本不需要改动镜像里的文件。[第三个服务器](pods/default/read-only)仍以 root 运行，但**根文件系统是只读的**，[连 root 也改不了](#chapter-output)。卷仍然可以写入，所以我们在 `/tmp` 挂载了一个卷，用来存放临时文件。
    keywords: [readOnlyRootFilesystem, Read-only file system]
    do:
      - apply: read-only.yaml
      - run: kubectl exec read-only -- rm index.html
    view: *plain
    cause: none
    output: true
    subject: [pods/default/read-only]
    lines: |
      securityContext:
        runAsUser: 0
        readOnlyRootFilesystem: true
    says:
      en: On a read-only file system, not even root can delete the page.
      zh-CN: 文件系统只读时，连 root 也删不掉首页。
    goal:
      - objects: { kind: pod, name: read-only, where: { 'status.conditions[type=Ready].status': 'True' } }
      - ran: { command: exec read-only, output: { contains: Read-only file system } }

  - name: { en: Capabilities, zh-CN: 权能 }
    text:
      en: Linux divides root’s powers into **capabilities**. [An ordinary container](pods/default/ordinary) gets some, and should [drop all](pods/default/drop-all) that it does not need. [A privileged one](pods/default/privileged) gets every one, and can take over its node. These three run the same command as root.
      zh-CN: Linux 把 root 的特权拆成了一项项**权能**（capability）。[普通容器](pods/default/ordinary)默认拥有其中一部分，用不着的权能应该[全部去掉](pods/default/drop-all)。[特权容器](pods/default/privileged)则拥有全部权能，足以控制整个节点。这三个容器都以 root 执行同一条命令。
    keywords: [capabilities, privileged, Operation not permitted]
    knobs:
      - name: deed
        label: { en: Each tries to, zh-CN: 让它们尝试 }
        options:
          - { value: touch, label: { en: Create a file, zh-CN: 创建文件 }, parts: { command: 'touch, /tmp/note' } }
          - { value: chown, label: { en: Change an owner, zh-CN: 更改文件属主 }, parts: { command: 'chown, nobody, /etc/passwd' } }
          - { value: hostname, label: { en: Set the hostname, zh-CN: 修改主机名 }, parts: { command: 'hostname, mine' } }
        start: chown
    do:
      - run: kubectl delete pods --all
      - apply: roots.yaml
      - run: kubectl logs drop-all
    since: 2
    play: [start, exit]
    view: *plain
    cause: none
    output: true
    lines: |
      command: [$KNOB(deed.command)]
      # only in drop-all
      capabilities: {drop: [ALL]}
    subject: [pods/default/drop-all]
    says:
      en: Without its capabilities, root may not even change a file’s owner.
      zh-CN: 去掉权能之后，root 连文件的属主都改不了。
    goal:
      - objects: { kind: pod, name: drop-all, where: { status.phase: Failed } }
      - objects: { kind: pods, count: 2, where: { status.phase: Succeeded } }
    measures:
      dropped: { output: 'kubectl get pod drop-all -o jsonpath={.status.phase}' }
      ordinary: { output: 'kubectl get pod ordinary -o jsonpath={.status.phase}' }
    results:
      - seen: { dropped: Succeeded }
        says: { en: 'That needs no capability, so all three succeed.', zh-CN: 此操作不需要权能，三个容器都成功了。 }
      - seen: { ordinary: Succeeded }
        says: { en: 'That needs CHOWN, a default capability, so only drop-all is refused.', zh-CN: 此操作需要默认就有的 CHOWN 权能，所以只有 drop-all 被拒绝。 }
      - says: { en: 'That needs SYS_ADMIN, which only the privileged container has.', zh-CN: 此操作需要 SYS_ADMIN，只有特权容器才有这项权能。 }

  - name: { en: A rule for the namespace, zh-CN: 给命名空间立规矩 }
    text:
      en: So far, each pod’s author decides. With **Pod Security admission**, a label on the namespace sets a level, and the API server refuses new pods that break it. [A Deployment](deployments.apps/default/privileged) of such pods is still stored, but gets no pods. The feature replaces PodSecurityPolicy, which Kubernetes 1.25 removed.
      zh-CN: 到目前为止，全凭写 Pod 的人自觉。有了 **Pod 安全性准入**，就能用命名空间的标签规定一个级别，不符合该级别的新 Pod 会被 API 服务器拒绝。这类 Pod 的 [Deployment](deployments.apps/default/privileged) 仍能保存，只是创建不出 Pod。这项功能取代了 Kubernetes 1.25 移除的 PodSecurityPolicy。
    keywords: [Pod Security Admission, PSA, baseline, restricted, violates PodSecurity, Pod 安全准入]
    poll:
      question:
        en: A namespace forbids privileged pods. You apply a Deployment of them. What happens?
        zh-CN: 命名空间禁止特权 Pod，你却提交了这样一个 Deployment，会怎样？
      options:
        - { en: 'It is stored, but gets no pods', zh-CN: 能保存，但没有 Pod }
        - { en: Its pods run without the privileges, zh-CN: Pod 被去掉特权后照常运行 }
        - { en: It is refused, zh-CN: 直接被拒绝 }
      right: 0
      whyNot:
        - en: Pod Security admission never changes a pod. It either accepts the pod as it is, or refuses it.
          zh-CN: Pod 安全性准入从不修改 Pod，要么原样放行，要么拒绝。
        - en: The level is enforced on pods, and not on Deployments. The refusal comes later, when the pods are to be created.
          zh-CN: 这个级别只拦 Pod，不拦 Deployment。要到创建 Pod 时，请求才会被拒绝。
    knobs:
      - { name: level, label: { en: The level that is enforced, zh-CN: 强制执行的级别 }, options: [privileged, baseline, restricted], start: baseline }
    do:
      - run: kubectl delete pods --all
      - run: kubectl label namespace default pod-security.kubernetes.io/enforce=$KNOB(level)
      - apply: three.yaml
    since: 2
    view: &unlabelled { name: cluster, without: [lanes, labels] }
    subject: [deployments.apps/default/privileged]
    says:
      en: The level baseline admits ordinary pods, and refuses the privileged one.
      zh-CN: baseline 级别放行普通的 Pod，拒绝特权 Pod。
    goal:
      - objects: { kind: deployments, count: 3 }
      - objects: { kind: pods, count: 2 }
      - objects: { kind: pods, selector: app=privileged, count: 0 }
    results:
      - goal: { objects: { kind: pods, count: 3 } }
        says: { en: 'All three run. This is the default, and it forbids nothing.', zh-CN: 三个 Pod 都在运行。这是默认级别，什么也不禁止。 }
      - goal: { objects: { kind: pods, count: 2 } }
        says: { en: 'Two run, and the privileged pod is refused.', zh-CN: 两个 Pod 在运行，特权 Pod 被拒绝。 }
      - says: { en: Only the hardened pod runs. Even the ordinary one is refused., zh-CN: 只有加固过的 Pod 在运行，连普通 Pod 也被拒绝了。 }

  - name: { en: The strictest level, zh-CN: 最严格的级别 }
    text:
      en: The level `restricted` demands several settings, and [its warning](#chapter-output) names those that [your Deployment](deployments.apps/default/yours) lacks. One keeps programs such as `sudo` from gaining rights. Another, **seccomp**, blocks risky calls to the kernel.
      zh-CN: '`restricted` 级别对好几项设置都有要求，[警告](#chapter-output)会列出[你的 Deployment](deployments.apps/default/yours) 还缺哪些。其中一项不让 `sudo` 之类的程序提升权限；另一项 **seccomp** 则拦截危险的系统调用。'
    keywords: [allowPrivilegeEscalation, seccompProfile, would violate PodSecurity]
    knobs:
      - name: settings
        label: { en: Its security context, zh-CN: 安全上下文 }
        set:
          - { value: user, label: { en: Not root, zh-CN: 非 root }, parts: { line: 'runAsNonRoot: true' } }
          - { value: files, label: { en: Read-only, zh-CN: 只读 }, parts: { line: 'readOnlyRootFilesystem: true' } }
          - { value: drop, label: { en: No capabilities, zh-CN: 去掉权能 }, parts: { line: 'capabilities: {drop: [ALL]}' } }
          - { value: escalation, label: { en: No escalation, zh-CN: 禁止提权 }, parts: { line: 'allowPrivilegeEscalation: false' } }
          - { value: seccomp, label: seccomp, parts: { line: 'seccompProfile: {type: RuntimeDefault}' } }
        start: user,files
    do:
      - run: kubectl delete -f three.yaml
      - run: kubectl label namespace default pod-security.kubernetes.io/enforce=restricted --overwrite
      - apply: yours.yaml
    since: 2
    view: *unlabelled
    output: true
    lines: |
      securityContext:
        $KNOB(settings.line)
    subject: [deployments.apps/default/yours]
    says:
      en: The pod is refused until its security context has everything that the level demands.
      zh-CN: 安全上下文只要有一项不符合该级别，Pod 就会被拒绝。
    goal:
      - objects: { kind: pods, count: 0 }
      - ran: { command: apply, output: { contains: would violate PodSecurity } }
    measures:
      missing: { printed: 'allowPrivilegeEscalation|capabilities|runAsNonRoot|seccompProfile' }
      failures: { count: exited, of: yours }
    results:
      - seen: { missing: null, failures: 0 }
        says: { en: 'The pod is admitted, and runs.', zh-CN: Pod 获准创建，正常运行。 }
      - seen: { missing: null }
        says: { en: 'The pod is admitted, but crashes: this nginx has no volume in which to write.', zh-CN: Pod 获准创建，却崩溃了：这个 nginx 没有可供写入的卷。 }
      - says: { en: 'The pod is refused. The first setting that it lacks is $SEEN(missing).', zh-CN: Pod 被拒绝，缺少的第一项设置是 $SEEN(missing)。 }
    turn:
      ask: { en: 'get the pod admitted, and keep it running.', zh-CN: 让 Pod 获准创建，并且正常运行。 }
      seen: { missing: null, failures: 0 }
      parts:
        missing: { en: 'admitted', zh-CN: '获准创建' }
        failures: { en: 'no crash', zh-CN: '不崩溃' }
      solution: { settings: 'user,drop,escalation,seccomp' }

table:
  - [{ en: Level, zh-CN: 级别 }, { en: Refuses, zh-CN: 拒绝什么 }]
  - [privileged, { en: Nothing, zh-CN: 什么也不拒绝 }]
  - [baseline, { en: 'Privileged pods, access to the node', zh-CN: 特权容器、直接访问节点 }]
  - [restricted, { en: 'Also root, and most capabilities', zh-CN: 还有 root 和绝大多数权能 }]

quiz:
  stop: 4
  ask:
    en: A privileged pod is running. You label its namespace to enforce the level `baseline`. What happens to the pod?
    zh-CN: 一个特权 Pod 正在运行。你给所在的命名空间加上标签，强制执行 `baseline` 级别。这个 Pod 会怎样？
  options:
    - text: { en: It loses its privileges, zh-CN: 它的特权被收回 }
      because: { en: Pod Security admission never changes a pod., zh-CN: Pod 安全性准入从不修改 Pod。 }
    - text: { en: It keeps running, zh-CN: 继续运行 }
      right: true
      because: { en: 'You get a warning, but only its replacement would be refused.', zh-CN: 你会收到警告，但 Pod 要到重建时才会被拒绝。 }
    - text: { en: It is evicted at once, zh-CN: 立即被驱逐 }
      because: { en: 'Admission checks requests to the API server, and stops nothing that runs.', zh-CN: 准入检查的是发给 API 服务器的请求，不会停掉运行中的 Pod。 }
lesson: security-context
docs: /docs/concepts/security/pod-security-standards/
