id: writing-a-manifest
revision: 2
title:
  en: Write your own manifest
  zh-CN: 自己动手写清单
about:
  en: 'From a Pod to a Deployment and a Service: fill in gaps, generate a file, then write one.'
  zh-CN: 从 Pod 到 Deployment 再到 Service：先填空，再生成，最后自己写。
cluster:
  nodes: 2
view: apps

files:
  - name: pod.yaml
    text: |
      apiVersion: v1
      kind:
      metadata:
        name:
      spec:
        containers:
          - name: nginx
            image:
  - name: site.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: site
        template:
          metadata:
            labels:
              TODO
          spec:
            TODO
  - name: hello.yaml
    text: ''
  - name: service.yaml
    text: ''

setup:
  - run: kubectl run client --image=busybox:1.36 -- sleep infinity

tasks:
  - ask:
      en: Start small. Fill in the three missing values in `pod.yaml`, so that it describes a Pod named `trial` that runs `nginx:1.27`. Apply it.
      zh-CN: 先从简单的开始。补上 `pod.yaml` 里缺少的三个值，让它描述一个名为 `trial`、运行 `nginx:1.27` 的 Pod，然后应用。
    hints:
      - when: &trial { objects: { kind: pod, name: trial, where: { 'spec.containers[0].image': 'nginx:1.27', status.phase: Running } } }
        text:
          en: '`trial` runs, but did not come from the file. Type `$ kubectl delete pod trial`, and apply `pod.yaml`.'
          zh-CN: '`trial` 在运行，但不是用文件创建的。输入 `$ kubectl delete pod trial`，再应用 `pod.yaml`。'
      - text:
          en: 'A kind starts with a capital letter, and a name has none: `kind: Pod`, `name: trial` and `image: nginx:1.27`.'
          zh-CN: '类型的首字母要大写，名字只能小写：`kind: Pod`、`name: trial`、`image: nginx:1.27`。'
    wanted:
      en: A running Pod `trial` with the image `nginx:1.27`, made from a file.
      zh-CN: 用文件创建的 Pod `trial` 正在运行，镜像是 `nginx:1.27`。
    goal:
      - *trial
      - any:
          - objects: { kind: pod, name: trial, where: { 'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]': { exists: true } } }
          - &fromFile { ran: { command: '(create|replace|--server-side).* -f', exitCode: 0 } }
    solution:
      apply: pod.yaml
      replace:
        - { from: "kind:\n", to: "kind: Pod\n" }
        - { from: "name:\n", to: "name: trial\n" }
        - { from: "image:\n", to: "image: nginx:1.27\n" }
    learned:
      en: A pod needs only a name, and a container with a name and an image. You will use the three lines under `spec` again.
      zh-CN: Pod 只需要一个名字，再加一个写明名字和镜像的容器。`spec` 下面的这三行马上还会用到。

  - ask:
      en: 'A Deployment’s `template` is a pod without a name. Fill the two gaps in `site.yaml`: the label that its selector looks for, and the same `containers` as in your pod. Apply it.'
      zh-CN: Deployment 的 `template` 就是一个没有名字的 Pod。补全 `site.yaml` 的两处空缺：一处是选择算符要找的标签，另一处是和刚才的 Pod 一样的 `containers`。然后应用。
    hints:
      - when: &site { objects: { kind: deployment, name: site, where: { 'spec.template.spec.containers[0].image': 'nginx:1.27', status.readyReplicas: { min: 2 } } } }
        text:
          en: '`site` runs, but did not come from the file. Complete `site.yaml`, and apply it.'
          zh-CN: '`site` 在运行，但不是用文件创建的。请补全 `site.yaml` 并应用。'
      - text:
          en: 'The first gap repeats the line under `matchLabels`: `app: site`.'
          zh-CN: '第一处照抄 `matchLabels` 下面那一行：`app: site`。'
      - text:
          en: 'The second is `containers:`. Below it, two spaces further in, write `- name: nginx`, and then `image: nginx:1.27` in line with `name`.'
          zh-CN: '第二处写 `containers:`。下一行再缩进两格，写 `- name: nginx`；再下一行写 `image: nginx:1.27`，与 `name` 对齐。'
    wanted:
      en: A Deployment `site` with two ready pods of `nginx:1.27`, made from a file.
      zh-CN: 用文件创建的 Deployment `site` 有两个就绪的 `nginx:1.27` Pod。
    goal:
      - *site
      - any:
          - objects: { kind: deployment, name: site, where: { 'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]': { exists: true } } }
          - *fromFile
    solution:
      apply: site.yaml
      replace:
        - { from: "labels:\n        TODO", to: "labels:\n        app: site" }
        - &containers { from: "spec:\n      TODO", to: "spec:\n      containers:\n        - name: nginx\n          image: nginx:1.27" }
    nearMisses:
      - actions: { apply: site.yaml, replace: [{ from: TODO, to: 'app: other' }, *containers] }
    learned:
      en: 'That is why `spec` appears twice: the outer one is the Deployment’s, and the inner one is each pod’s. The API server refuses a template whose labels do not match the selector.'
      zh-CN: 所以 `spec` 会出现两次：外层的属于 Deployment，内层的属于每个 Pod。模板的标签如果与选择算符不匹配，API 服务器会拒绝这个文件。

  - ask:
      en: 'kubectl can write such a file for you. Try it for a second application: `$ kubectl create deployment hello --image=gcr.io/google-samples/hello-app:1.0 --dry-run=client -o yaml`'
      zh-CN: 这样的文件可以让 kubectl 替你写。换一个应用试试：`$ kubectl create deployment hello --image=gcr.io/google-samples/hello-app:1.0 --dry-run=client -o yaml`
    predict:
      - ask:
          en: You are about to run `$ kubectl create deployment` with `--dry-run=client -o yaml`. What will it add to the cluster?
          zh-CN: 接下来你要运行 `$ kubectl create deployment`，并加上 `--dry-run=client -o yaml`。集群里会多出什么？
        options:
          - text:
              en: A Deployment without pods
              zh-CN: 一个没有 Pod 的 Deployment
            because:
              en: A stored Deployment would get its pods. In a dry run, nothing is stored.
              zh-CN: Deployment 只要存进了集群，就会有 Pod。而试运行什么也不保存。
          - text:
              en: A test pod that is soon removed
              zh-CN: 一个很快就被删掉的测试 Pod
            because:
              en: A dry run starts nothing, so it cannot tell whether the image exists.
              zh-CN: 试运行不启动任何东西，所以连镜像是否存在都检查不出来。
          - text:
              en: Nothing at all
              zh-CN: 什么也不会多
            right: true
            because:
              en: kubectl builds the object, and prints it instead of sending it.
              zh-CN: kubectl 生成对象后只是打印出来，并不发送。
        experiment:
          actions: &generate
            run: kubectl create deployment hello --image=gcr.io/google-samples/hello-app:1.0 --dry-run=client -o yaml
          goal:
            - ran: { command: dry-run, exitCode: 0 }
            - objects: { kind: deployment, name: hello, count: 0 }
            - objects: { kind: events, where: { involvedObject.name: { contains: hello } }, count: 0 }
    hints:
      - text:
          en: Type or paste the whole command in the terminal. `--dry-run=client` keeps the object out of the cluster, and `-o yaml` prints it.
          zh-CN: 在终端里输入或粘贴整条命令。`--dry-run=client` 表示不提交给集群，`-o yaml` 表示把对象打印出来。
    wanted:
      en: The YAML of a Deployment `hello` with that image, printed by `--dry-run=client -o yaml`.
      zh-CN: 用 `--dry-run=client -o yaml` 打印出 Deployment `hello` 的 YAML，镜像与任务里的一致。
    goal:
      ran: { command: create deploy.*--dry-run, output: { matches: '(?s)kind: Deployment.*name: hello\n.*gcr\.io/google-samples/hello-app:1\.0' } }
    solution: *generate
    nearMisses:
      - actions: { run: 'kubectl create deployment hello --image=gcr.io/google-samples/hello-app:1.0 -o yaml' }
    learned:
      en: 'The selector and the label `app: hello` already match. Empty fields such as `status: {}` do no harm, and a list’s dash may line up with its key.'
      zh-CN: '选择算符和标签 `app: hello` 已经配好了。`status: {}` 这样的空字段留着也无妨；列表的短横线也可以和上一层的键对齐。'

  - ask:
      en: 'Save that output: press ↑ in the terminal, add `> hello.yaml` to the command, and run it. Then make `hello.yaml` ask for two replicas, and apply it.'
      zh-CN: 把输出存成文件：在终端里按 ↑ 调出刚才的命令，在末尾加上 `> hello.yaml` 再运行。然后把 `hello.yaml` 的副本数改成 2，并应用。
    hints:
      - when: &hello { objects: { kind: deployment, name: hello, where: { 'spec.template.spec.containers[0].image': { contains: hello-app }, spec.replicas: 2, status.readyReplicas: 2 } } }
        text:
          en: 'Two pods run, but that number did not come from the file. Apply `hello.yaml` with `replicas: 2`.'
          zh-CN: '两个 Pod 在运行，但这个数量不是通过文件设置的。请在 `hello.yaml` 里写上 `replicas: 2` 并应用。'
      - text:
          en: 'This fills the file: `$ kubectl create deployment hello --image=gcr.io/google-samples/hello-app:1.0 --dry-run=client -o yaml > hello.yaml`'
          zh-CN: 这条命令会写好文件：`$ kubectl create deployment hello --image=gcr.io/google-samples/hello-app:1.0 --dry-run=client -o yaml > hello.yaml`
      - text:
          en: 'Open `hello.yaml` in the editor, set `replicas: 2`, and click **Apply**.'
          zh-CN: '在编辑器里打开 `hello.yaml`，改成 `replicas: 2`，再点击**应用**。'
    wanted:
      en: A Deployment `hello` with exactly two ready pods of `hello-app`, because the applied file says so.
      zh-CN: Deployment `hello` 正好有两个就绪的 `hello-app` Pod，副本数通过应用文件设置。
    goal:
      - *hello
      - any:
          - objects: { kind: deployment, name: hello, where: { 'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]': { contains: '"replicas":2' } } }
          - *fromFile
    solution:
      - *generate
      - apply: hello.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            labels:
              app: hello
            name: hello
          spec:
            replicas: 2
            selector:
              matchLabels:
                app: hello
            template:
              metadata:
                labels:
                  app: hello
              spec:
                containers:
                - image: gcr.io/google-samples/hello-app:1.0
                  name: hello-app
    learned:
      en: 'Two `hello` pods run. Generate, edit, apply: that is the quickest way to a correct manifest, and you can keep the file in version control.'
      zh-CN: 两个 `hello` Pod 运行起来了。先生成，再修改，最后应用，这样写清单又快又不容易错，文件还能放进版本库。

  - ask:
      en: 'The pods need a Service. Look up its fields by their path: `$ kubectl explain service.spec.ports`. One field of a port is marked `-required-`. Enter its name.'
      zh-CN: 这些 Pod 还需要一个 Service。按路径查一查它有哪些字段：`$ kubectl explain service.spec.ports`。其中有一个字段标着 `-required-`（必填），填入它的名字。
    hints:
      - text:
          en: 'A field’s name begins its line, and the word in angle brackets is its type. To find the line, filter the output: `$ kubectl explain service.spec.ports | grep required-`'
          zh-CN: 每行开头是字段的名字，尖括号里是它的类型。可以过滤输出，找到那一行：`$ kubectl explain service.spec.ports | grep required-`
    wanted:
      en: In the answer box, the field that is marked `-required-`.
      zh-CN: 在答案框里填入标有 `-required-` 的字段。
    goal:
      answer: { is: [port, service.spec.ports.port] }
    solution:
      run: kubectl explain service.spec.ports
    learned:
      en: '`explain` works for any kind and path, and also gives each field’s type. `ports` is `<[]ServicePort>`: the `[]` means a list, so each port starts with a dash.'
      zh-CN: 任何类型、任何路径都能用 `explain` 查，它还会给出字段的数据类型。`ports` 是 `<[]ServicePort>`，`[]` 表示列表，所以每个端口都以短横线开头。

  - ask:
      en: In the empty `service.yaml`, write a Service `hello` that sends its port 80 to port 8080 of the pods with `app=hello`, and apply it. On a computer, the editor suggests fields, and Ctrl+Space lists them.
      zh-CN: 在空白的 `service.yaml` 里写一个名为 `hello` 的 Service，把 80 端口转到带 `app=hello` 标签的 Pod 的 8080 端口，然后应用。在电脑上，输入字段的头几个字母或按 Ctrl+Space，编辑器就会给出补全建议。
    view: { name: network, section: overview }
    hints:
      - when: { objects: { kind: service, name: hello, where: { 'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]': { exists: false } } } }
        text:
          en: The Service `hello` exists, but this task is about writing one. Write it in `service.yaml`, and apply that.
          zh-CN: Service `hello` 已经有了，但这个任务练的是自己写清单。请把它写进 `service.yaml` 并应用。
      - text:
          en: 'Begin with `apiVersion: v1` and `kind: Service`, so that the editor knows which fields to offer. Then come `metadata` with the name, and `spec`.'
          zh-CN: '先写 `apiVersion: v1` 和 `kind: Service`，编辑器才知道该提示哪些字段。接着写 `metadata`（里面是名字）和 `spec`。'
      - text:
          en: '`spec` needs two fields: `selector` with the pods’ label, and the list `ports`, with one item that has `port` and `targetPort`.'
          zh-CN: '`spec` 里要有两个字段：`selector` 写 Pod 的标签；`ports` 是列表，只需一项，写上 `port` 和 `targetPort`。'
      - text:
          en: 'Compare your file with a generated one: `$ kubectl expose deployment hello --port=80 --target-port=8080 --dry-run=client -o yaml`'
          zh-CN: 生成一份清单来对照：`$ kubectl expose deployment hello --port=80 --target-port=8080 --dry-run=client -o yaml`
    wanted:
      en: A Service `hello`, made from a file, that selects `app=hello` and whose port 80 reaches port 8080.
      zh-CN: 用文件创建的 Service `hello` 选中 `app=hello`，它的 80 端口指向 8080 端口。
    goal:
      - objects: { kind: service, name: hello, where: { spec.selector.app: hello } }
      - connects: { from: run=client, to: hello, port: 80 }
      - any:
          - objects: { kind: service, name: hello, where: { 'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]': { exists: true } } }
          - *fromFile
    solution:
      apply: service.yaml
      text: &service |
        apiVersion: v1
        kind: Service
        metadata:
          name: hello
        spec:
          selector:
            app: hello
          ports:
            - port: 80
              targetPort: 8080
    nearMisses:
      - actions: { apply: service.yaml, text: *service, replace: [{ from: '8080', to: '80' }] }
      - actions: { apply: service.yaml, text: *service, replace: [{ from: '8080', to: '80' }, { from: 'app: hello', to: 'app: site' }] }
    learned:
      en: 'Try it: `kubectl exec client -- wget -qO- hello`. One label ties it all together: in the pod template, in the Deployment’s selector and in the Service’s.'
      zh-CN: 试一试：`kubectl exec client -- wget -qO- hello`。把这一切连起来的是同一个标签：Pod 模板、Deployment 的选择算符和 Service 的选择算符里都有它。

debrief:
  en: 'A Deployment wraps a pod template, and a Service selects that template’s labels. You need not know the fields by heart: generate a start with `--dry-run`, and find the rest with completion and `explain`.'
  zh-CN: Deployment 里包着 Pod 模板，Service 按模板里的标签选择 Pod。字段不必死记：用 `--dry-run` 生成初稿，其余的靠补全和 `explain` 来查。
ability:
  en: Write a Deployment and a Service yourself.
  zh-CN: 自己写出 Deployment 和 Service。
docs: /docs/tasks/manage-kubernetes-objects/declarative-config/
