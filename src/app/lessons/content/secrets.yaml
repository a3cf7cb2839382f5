id: secrets
revision: 3
title:
  en: Secrets
  zh-CN: Secret
about:
  en: Give a pod a password as a file and as a variable, and find out how well it is protected.
  zh-CN: 把密码以文件和环境变量两种方式交给 Pod，再看看密码是否真的安全。
cluster:
  nodes: 1
view:
  name: apps
  section: settings

files:
  - name: app.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: app
      spec:
        containers:
          - name: app
            image: busybox:1.36
            command: [sleep, infinity]
            env:
              - name: DB_USER
                valueFrom:
                  secretKeyRef: {name: db, key: user}
            volumeMounts:
              - {name: db, mountPath: /etc/db, readOnly: true}
        volumes:
          - name: db
            secret: {secretName: db}

setup:
  - apply: app.yaml
  - run: kubectl create secret generic mail --from-literal=password=orchid

tasks:
  - ask:
      en: 'Pod `app` cannot start, because its Secret is missing. Create it: `kubectl create secret generic db --from-literal=user=shop --from-literal=password=tulip`'
      zh-CN: Pod `app` 无法启动，因为它需要的 Secret 不存在。请创建这个 Secret：`kubectl create secret generic db --from-literal=user=shop --from-literal=password=tulip`
    hints:
      - when:
          - objects: { kind: secret, name: db }
          - not: &filled { objects: { kind: secret, name: db, where: { data.user: c2hvcA==, data.password: dHVsaXA= } } }
        text:
          en: A key or a value of the Secret `db` differs from the task’s. Run `$ kubectl delete secret db`, and create it again.
          zh-CN: Secret `db` 的键或值与任务里的不一样。运行 `$ kubectl delete secret db`，再重新创建。
    wanted:
      en: A Secret `db` with `user=shop` and `password=tulip`, so that `app` is ready.
      zh-CN: 名为 `db` 的 Secret 含有 `user=shop` 和 `password=tulip`，`app` 因此就绪。
    goal:
      - *filled
      - objects: { kind: pod, name: app, where: { 'status.conditions[type=Ready].status': 'True' } }
    solution:
      run: kubectl create secret generic db --from-literal=user=shop --from-literal=password=tulip
    nearMisses:
      - actions: { run: kubectl create secret generic db --from-literal=user=shop }
    learned:
      en: The kubelet kept retrying, and started the pod once the Secret existed. The password is in neither the image nor the manifest.
      zh-CN: kubelet 一直在重试，所以 Secret 一创建，Pod 就启动了。密码既不在镜像里，也不在清单里。

  - ask:
      en: Look at both forms inside the pod `app`. Print the variable `DB_USER` with `printenv`, and the file `/etc/db/password` with `cat`.
      zh-CN: 在 Pod `app` 里看看这两种形式：用 `printenv` 打印环境变量 `DB_USER`，用 `cat` 打印文件 `/etc/db/password`。
    hints:
      - when:
          - output: { of: kubectl exec app -- printenv DB_USER, exitCode: 0 }
          - not: { output: { of: kubectl exec app -- printenv DB_USER, contains: shop } }
        text:
          en: The container started while the Secret had another `user`, and keeps that value. Run `$ kubectl delete pod app`, and apply `app.yaml`.
          zh-CN: 容器启动时，Secret 里的 `user` 还是别的值，环境变量就一直保持那个值。运行 `$ kubectl delete pod app`，再应用 `app.yaml`。
      - text:
          en: Both commands must run inside the pod, so begin each with `$ kubectl exec app --`
          zh-CN: 两条命令都要在 Pod 里运行，所以都以 `$ kubectl exec app --` 开头。
      - text:
          en: Type `$ kubectl exec app -- printenv DB_USER`, and then `$ kubectl exec app -- cat /etc/db/password`
          zh-CN: 先输入 `$ kubectl exec app -- printenv DB_USER`，再输入 `$ kubectl exec app -- cat /etc/db/password`
    wanted:
      en: 'Two commands in `app`: one prints the user `shop`, the other the password `tulip`.'
      zh-CN: 在 `app` 里运行两条命令：一条输出用户 `shop`，一条输出密码 `tulip`。
    steps:
      - text:
          en: Print the variable
          zh-CN: 输出环境变量
        entries: [1]
      - text:
          en: Print the file
          zh-CN: 输出文件内容
        entries: [2]
    goal:
      - ran: { command: 'env|DB_USER', output: { contains: shop } }
      - ran: { command: cat, output: { contains: tulip } }
    solution:
      - run: kubectl exec app -- printenv DB_USER
      - run: kubectl exec app -- cat /etc/db/password
    learned:
      en: Each key is a file, kept in the node’s memory. Files follow later changes to the Secret; variables are fixed when the container starts.
      zh-CN: 每个键对应一个文件，保存在节点的内存里。Secret 修改后文件会跟着更新，环境变量则在容器启动时就固定了。

  - ask:
      en: 'Read the Secret: `$ kubectl get secret mail -o yaml`. Decode its value with `$ echo VALUE | base64 -d`, and enter the password.'
      zh-CN: 读取这个 Secret：`$ kubectl get secret mail -o yaml`。用 `$ echo VALUE | base64 -d` 解码其中的值，再填入密码。
    predict:
      - ask:
          en: Somebody else has stored a password in the Secret `mail`. You are about to fetch that Secret as YAML. What will you get?
          zh-CN: 别人在 Secret `mail` 里存了一个密码。接下来你要以 YAML 格式读取这个 Secret。你会得到什么？
        options:
          - text:
              en: Text that only the cluster’s key decrypts
              zh-CN: 要用集群的密钥才能解开的密文
            because:
              en: It looks encrypted, but no key is involved. Base64 only lets any bytes be written as text.
              zh-CN: 它看起来像密文，其实没有用到任何密钥。base64 只是把任意字节写成文本。
          - text:
              en: Text that anyone can decode, without any key
              zh-CN: 谁都能解码的文本
            right: true
            because:
              en: Base64 is an encoding, not encryption, so keep such YAML out of Git.
              zh-CN: base64 是编码，不是加密，所以这样的 YAML 不要提交到 Git。
          - text:
              en: Only the length of the password
              zh-CN: 只有密码的长度
            because:
              en: '`describe` shows only the length, but that is a courtesy of kubectl. The API returns the value.'
              zh-CN: '`describe` 确实只显示长度，但那只是 kubectl 替你隐藏了内容。API 返回的是完整的值。'
        experiment:
          goal:
            output: { of: "kubectl get secret mail -o 'go-template={{base64decode .data.password}}'", equals: orchid }
    hints:
      - when: { answer: { is: b3JjaGlk } }
        text:
          en: That is still the base64 form. Decode it first.
          zh-CN: 这还是 base64 编码后的样子，需要先解码。
      - text:
          en: The value is under `data`, after `password:`. Put it in place of VALUE.
          zh-CN: 这个值在 `data` 下的 `password:` 后面，用它替换 VALUE。
      - text:
          en: Type `$ echo b3JjaGlk | base64 -d`, and enter what it prints.
          zh-CN: 输入 `$ echo b3JjaGlk | base64 -d`，把输出填进来。
    wanted:
      en: In the answer box, the decoded password of the Secret `mail`.
      zh-CN: 在答案框里填入 Secret `mail` 解码后的密码。
    goal:
      answer: { is: orchid }
    solution:
      run: kubectl get secret mail -o yaml
    learned:
      en: Whoever may read a Secret has the password. Permissions limit who that is, and encrypting Secrets in etcd is a separate setting.
      zh-CN: 能读到 Secret 的人就能得到密码。谁能读取由权限决定；要在 etcd 里加密 Secret，则需要另外配置。

debrief:
  en: A Secret keeps a password out of the image and the manifest, and reaches a pod as a file or a variable. It is only encoded, so its protection is who may read it.
  zh-CN: 有了 Secret，密码就不必写进镜像和清单，而是以文件或环境变量的形式交给 Pod。Secret 只做了编码，真正的保护要靠限制读取权限。
ability:
  en: Give a pod a password with a Secret, and say who can read it.
  zh-CN: 用 Secret 把密码交给 Pod，并说出谁能读到它。
docs: /docs/concepts/configuration/secret/
