question:
  en: How do ConfigMaps and Secrets reach a container?
  zh-CN: ConfigMap 和 Secret 如何进入容器？
wordings:
  en: [How does a Secret differ from a ConfigMap?, Why does my pod not see a changed ConfigMap?, Are Secrets encrypted?, How do I pass settings and passwords to a pod?, Why is a subPath mount not updated?]
  zh-CN: [ConfigMap 和 Secret 的区别, 修改 ConfigMap 后为什么不生效, ConfigMap 能热更新吗, Secret 有哪些使用方式, Secret 是加密的吗, 如何管理应用的配置和密码]
answer:
  en: Settings are stored apart from the program, and are handed to it as environment variables or as files. A ConfigMap holds ordinary ones, and a Secret confidential ones, which by default are only base64-encoded, not encrypted. Mounted files follow a change after a minute or so, but variables and `subPath` mounts need a new container.
  zh-CN: 配置与程序分开存放，再以环境变量或文件的形式交给程序。ConfigMap 存放普通配置，Secret 存放敏感信息，但默认只做 base64 编码，并没有加密。修改之后，挂载的文件一分钟左右会更新，环境变量和 `subPath` 挂载则要等新容器启动。

cluster:
  nodes: 1
files:
  - name: settings.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        theme: light
  - name: web.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: web}
          spec:
            containers:
              - name: web
                image: nginx:1.27
                env:
                  - name: THEME
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: theme
setup:
  - apply: settings.yaml

thumbnail: 3
stops:
  - name: { en: As a variable, zh-CN: 作为环境变量 }
    text:
      en: Your site’s words are written in its Deployment. Settings can also be kept in an object of their own, a **ConfigMap**, which many pods can share. Passwords go into a **Secret**. Our ConfigMap has [the key theme](#key-theme). When a pod starts, the value is copied into [an environment variable](#copy-THEME) for its program to read.
      zh-CN: 你的网站显示的那句话，是直接写在 Deployment 里的。配置也可以单独放进一个对象，叫 **ConfigMap**，供多个 Pod 共用；密码则放进 **Secret**。我们的 ConfigMap 里有 [theme 这个键](#key-theme)。Pod 启动时，它的值被复制到[环境变量](#copy-THEME)里，供程序读取。
    keywords: [env, configMapKeyRef, 环境变量]
    do:
      - apply: web.yaml
    play: [start]
    view: &settings { name: cluster, layers: [settings], without: [lanes, versions] }
    cause: none
    subject: [variable:THEME]
    lines: |
      env:
        - name: THEME
          valueFrom:
            configMapKeyRef:
              name: settings
              key: theme
    says:
      en: The value is copied into a variable when the container starts.
      zh-CN: 容器启动时，配置的值被复制到环境变量里。
    goal:
      exec: { selector: app=web, command: printenv THEME, equals: light }

  - name: { en: As files, zh-CN: 作为文件 }
    text:
      en: Many programs read files instead. So we also add [the ConfigMap](configmaps/default/settings) to the pod as a volume, [a folder](#copies:form=files) with one file for each key. With **subPath**, we add just [a single file](#copies:form=subPath). The new pod has the value three times.
      zh-CN: 很多程序读的是配置文件。所以我们再把 [ConfigMap](configmaps/default/settings) 挂载为卷，它在容器里是[一个目录](#copies:form=files)，每个键对应一个文件。用 **subPath** 则可以只挂载[一个文件](#copies:form=subPath)。现在新 Pod 里有三份同样的值。
    aside:
      en: A volume hides whatever its folder held before. That is why a single file for `/etc` needs subPath.
      zh-CN: 挂载卷会遮住目录里原有的内容，所以只想往 `/etc` 里加一个文件时，要用 subPath。
    keywords: [subPath, volumeMounts, 挂载配置文件]
    do:
      - apply: web.yaml
        replace:
          - from: 'key: theme'
            to: |-
              key: theme
                        volumeMounts:
                          - name: settings
                            mountPath: /config
                          - name: settings
                            mountPath: /etc/theme
                            subPath: theme
                    volumes:
                      - name: settings
                        configMap: {name: settings}
    view: *settings
    cause: none
    subject: [copies:files, copies:subPath]
    lines: |
      volumeMounts:
        - name: settings
          mountPath: /config
        - name: settings
          mountPath: /etc/theme
          subPath: theme
    says:
      en: The same value is now a variable, a file in a folder, and a subPath file.
      zh-CN: 同一个值现在有三份：环境变量、目录里的文件和 subPath 文件。
    goal:
      exec: { selector: app=web, command: &copies 'echo $THEME $(cat /config/theme) $(cat /etc/theme)', equals: light light light }

  - name: { en: Change the value, zh-CN: 修改配置 }
    text:
      en: We change [the value](#key-theme) to `dark`. After a minute or so the kubelet rewrites [the folder](#copies:form=files), though the program must still read it again. [The variable](#copy-THEME) and [the subPath file](#copies:form=subPath) stay `light`, because they were set when the container started.
      zh-CN: 把[配置的值](#key-theme)改成 `dark`。大约一分钟后，kubelet 更新了[目录](#copies:form=files)，不过程序还得自己重新读取。[环境变量](#copy-THEME)和 [subPath 文件](#copies:form=subPath)在容器启动时就定下了，仍是 `light`。
    keywords: [hot reload, 热更新, 热加载]
    poll:
      question: { en: We change the ConfigMap. Which copies follow?, zh-CN: 修改 ConfigMap 后，哪几份会跟着变？ }
      options:
        - { en: Only the one in /config, zh-CN: 只有 /config 里的 }
        - { en: 'Both files, not the variable', zh-CN: 两个文件都变，环境变量不变 }
        - { en: All three, zh-CN: 三份都变 }
      right: 0
      whyNot:
        - en: A subPath mount stays tied to the file that was there when the container started, so it keeps the old value.
          zh-CN: subPath 挂载一直绑定着容器启动时的那个文件，所以还是旧值。
        - en: The variable and the subPath file are set when the container starts, and changing a ConfigMap does not restart it.
          zh-CN: 环境变量和 subPath 文件在容器启动时就定下了，而修改 ConfigMap 不会重启容器。
    do:
      - { apply: settings.yaml, replace: [{ from: light, to: dark }] }
    play: [store]
    view: *settings
    cause: none
    subject: [copies:files]
    says:
      en: Only the mounted folder follows. The variable and the subPath file keep the old value.
      zh-CN: 只有挂载的目录更新了，环境变量和 subPath 文件还是旧值。
    goal: &onlyFolder
      exec: { selector: app=web, command: *copies, equals: light dark light }

  - name: { en: Getting the new value, zh-CN: 怎样让新值生效 }
    text:
      en: Only a new container gets [the variable](#copy-THEME) and [the subPath file](#copies:form=subPath) afresh, and changing a ConfigMap restarts nothing. The Deployment can replace its pods for us, which is called a **rollout**. Here are two commands that people try.
      zh-CN: 只有新启动的容器才会重新获取[环境变量](#copy-THEME)和 [subPath 文件](#copies:form=subPath)，而修改 ConfigMap 不会触发任何重启。可以让 Deployment 来替换 Pod，这叫**滚动更新**。试试两种常见的做法。
    keywords: [kubectl rollout restart]
    label: { en: Restart it, zh-CN: 重启 Deployment }
    do:
      - run: kubectl rollout restart deployment web
    play: [createReplicaSet, launch]
    view: *settings
    cause: none
    output: true
    subject: [newPods]
    says:
      en: The restart replaces the pod, and all three copies are now `dark`.
      zh-CN: 重启换上了新 Pod，三份都变成了 `dark`。
    goal:
      exec: { selector: app=web, command: *copies, equals: dark dark dark }
    choices:
      - label: { en: Apply it again, zh-CN: 再 apply 一次 }
        do:
          - apply: web.yaml
        cause: none
        subject: [variable:THEME, copies:subPath]
        says:
          en: The Deployment itself is unchanged, so the old pod stays, with its old values.
          zh-CN: Deployment 本身没有变化，旧 Pod 带着旧值继续运行。
        goal: [*onlyFolder, { ran: { command: apply, output: { contains: unchanged } } }]

  - name: { en: A Secret, zh-CN: Secret }
    text:
      en: A password belongs in [a Secret](secrets/default/db), so that fewer people can be allowed to read it. We create one, and it reaches [a variable](#copy-PASSWORD) in the same way. [The value that kubectl prints](#chapter-output) looks scrambled, but that is only **base64**, an encoding that anyone can reverse.
      zh-CN: 密码应该放进 [Secret](secrets/default/db)，这样就能单独限制谁可以读。我们创建一个，它进入[环境变量](#copy-PASSWORD)的方式是一样的。[kubectl 查到的值](#chapter-output)看着像密文，其实只是 **base64** 编码，谁都能还原。
    aside:
      en: The container gets the password as plain text. Protect a Secret by limiting who may read it, and by turning on encryption at rest, so that the cluster stores it encrypted.
      zh-CN: 容器拿到的密码是明文。要保护 Secret，得收紧读取权限，并开启静态加密，让集群把它加密后再保存。
    keywords: [base64, encryption at rest, 敏感信息]
    do:
      - run: kubectl create secret generic db --from-literal=PASSWORD=example
      - run: kubectl set env deployment/web --from=secret/db
      - run: kubectl get secret db --template '{{.data.PASSWORD}} decodes to {{base64decode .data.PASSWORD}}'
    view: *settings
    cause: none
    output: true
    subject: [secrets/default/db, variable:PASSWORD]
    says:
      en: A Secret reaches the container like a ConfigMap. Base64 is not encryption.
      zh-CN: Secret 进入容器的方式和 ConfigMap 一样，base64 并不是加密。
    goal:
      - exec: { selector: app=web, command: printenv PASSWORD, equals: example }
      - ran: { command: get secret, output: { equals: ZXhhbXBsZQ== decodes to example } }

table:
  - [{ en: Used as, zh-CN: 使用方式 }, { en: A change arrives, zh-CN: 修改何时生效 }]
  - [{ en: Environment variable, zh-CN: 环境变量 }, &atStart { en: With a new container, zh-CN: 新容器启动时 }]
  - [{ en: Mounted folder, zh-CN: 挂载的目录 }, { en: After a minute or so, zh-CN: 大约一分钟后 }]
  - [{ en: subPath file, zh-CN: subPath 文件 }, *atStart]

quiz:
  stop: 5
  ask:
    en: Two pods read a password from a Secret as a variable. You change the Secret, and an hour later scale to three pods. Nothing has restarted. Which have the new password?
    zh-CN: 两个 Pod 通过环境变量读取 Secret 里的密码。你修改了 Secret，一小时后扩容到三个，其间没有发生重启。哪些 Pod 拿到的是新密码？
  options:
    - text: { en: All three of the pods, zh-CN: 三个 Pod 全都是 }
      because: { en: A running container’s variables are never updated., zh-CN: 运行中的容器，环境变量不会更新。 }
    - text: { en: None of them, zh-CN: 一个也没有 }
      because: { en: 'The Deployment holds a reference to the Secret, not its old value.', zh-CN: Deployment 里存的是对 Secret 的引用，不是旧值。 }
    - text: { en: Only the third, zh-CN: 只有第三个 }
      right: true
      because: { en: Each container copies the value when it starts., zh-CN: 每个容器都在自己启动时复制当时的值。 }
lesson: settings
docs: /docs/concepts/configuration/configmap/
