id: yaml-and-objects
revision: 2
title:
  en: YAML and the shape of an object
  zh-CN: YAML 与对象的结构
about:
  en: Indentation, dashes and dotted paths, and the five parts of an object.
  zh-CN: 读懂缩进、短横线和字段路径，认识对象的五个部分。
cluster:
  nodes: 2
view: apps

files:
  - name: page.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
      name: page
      spec:
        containers:
          - name: nginx
            image: nginx:1.27
  - name: pair.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: pair
      spec:
        containers:
          - name: nginx
            image: nginx:1.27
          - name: redis
          - image: redis:7
  - name: two.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: left
      spec:
        containers:
          - {name: nginx, image: "nginx:1.27"}

      apiVersion: v1
      kind: Pod
      metadata:
        name: right
      spec:
        containers:
          - {name: nginx, image: "nginx:1.27"}
  - name: site.yaml
    text: |
      apiVersion: v1
      kind: Deployment
      metadata:
        name: site
      spec:
        selector:
          matchLabels: {app: site}
        template:
          metadata:
            labels: {app: site}
          spec:
            containers:
              - name: nginx
                image: nginx:1.27

tasks:
  - ask:
      en: 'A file that describes an object is a **manifest**. Its format, YAML, has lines of `key: value`, and indenting one puts it inside the one above. In `page.yaml`, move `name: page` inside `metadata` with two spaces, and apply it.'
      zh-CN: '描述对象的文件叫**清单**。它的格式是 YAML，每行写成 `key: value`，向右缩进就表示属于上一层。在 `page.yaml` 里给 `name: page` 缩进两个空格，把它放进 `metadata`，然后应用。'
    hints:
      - when: &page { objects: { kind: pod, name: page, where: { status.phase: Running } } }
        text:
          en: '`page` runs, but did not come from the file. Type `$ kubectl delete pod page`, and apply `page.yaml`.'
          zh-CN: '`page` 在运行，但不是用文件创建的。输入 `$ kubectl delete pod page`，再应用 `page.yaml`。'
      - text:
          en: Type two spaces at the start of line 4. Keep the space after the colon.
          zh-CN: 在第 4 行的行首输入两个空格。冒号和空格都要用半角，冒号后面的空格不能省。
    wanted:
      en: A running pod named `page`, made from the file.
      zh-CN: 用文件创建的 Pod `page` 正在运行。
    goal:
      - *page
      - any:
          - objects: { kind: pod, name: page, where: { 'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]': { exists: true } } }
          - &fromFile { ran: { command: '(create|replace|--server-side).* -f', exitCode: 0 } }
    solution:
      apply: page.yaml
      replace: [{ from: 'name: page', to: '  name: page' }]
    nearMisses:
      - actions: { apply: page.yaml }
    learned:
      en: Four fields start at the left edge. `apiVersion` and `kind` give the object’s type, `metadata` its name, and `spec` what you want of it. The view shows it in `default`, a **namespace**, which is a folder for objects.
      zh-CN: 有四个字段顶格写：`apiVersion` 和 `kind` 说明对象的类型，`metadata` 里有它的名字，`spec` 是你对它的要求。视图中的 `default` 是它所在的**命名空间**，相当于存放对象的文件夹。

  - ask:
      en: The path `metadata.name` means `name` inside `metadata`. A **label** is a name tag on an object, and a **selector** is a search for labels. In `page.yaml`, add `metadata.labels.team` with the value `blue`, and apply it.
      zh-CN: 字段可以用路径来表示：`metadata.name` 就是 `metadata` 里的 `name`。**标签**是贴在对象上的记号，按标签查找的条件叫**选择算符**。在 `page.yaml` 里添加标签 `metadata.labels.team`，值为 `blue`，然后应用。
    view: { name: apps, section: labels }
    hints:
      - when: &label { objects: { kind: pod, name: page, where: { metadata.labels.team: blue } } }
        text:
          en: The pod has the label, but not from the file. Write it in `page.yaml`, and apply that.
          zh-CN: Pod 有了这个标签，但文件里没有写。请把它写进 `page.yaml` 并应用。
      - text:
          en: Do not type the dots. Each dot means a new line, two spaces further in, and `metadata` is already there.
          zh-CN: 不要照抄路径里的点。每个点表示另起一行，再缩进两格；`metadata` 已经有了，不用再写。
      - text:
          en: 'Below `name: page`, and in line with it, write `labels:`. On the next line, after four spaces, write `team: blue`.'
          zh-CN: '在 `name: page` 下面写 `labels:`，与它对齐；下一行空四格，写 `team: blue`。'
    wanted:
      en: 'The file of `page` applied, with `team: blue` inside `labels`, inside `metadata`.'
      zh-CN: '应用 `page` 的文件，其中 `metadata` 下的 `labels` 里有 `team: blue`。'
    goal:
      - *label
      - any:
          - objects: { kind: pod, name: page, where: { 'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]': { contains: '"team":"blue"' } } }
          - *fromFile
    solution:
      apply: page.yaml
      replace: [{ from: "name: page\n", to: "name: page\n  labels:\n    team: blue\n" }]
    nearMisses:
      - actions: { apply: page.yaml, replace: [{ from: "name: page\n", to: "name: page\n  labels.team: blue\n" }] }
    learned:
      en: 'The pod has the label `team=blue`. Fields that line up have the same parent, and their order does not matter. Braces say the same in one line: `labels: {team: blue}`.'
      zh-CN: 'Pod 有了标签 `team=blue`。对齐的字段属于同一层，先后顺序无所谓。也可以用花括号写成一行：`labels: {team: blue}`。'

  - ask:
      en: A dash starts one item of a list. The pod in `pair.yaml` should have two containers, each with a `name` and an `image`, but its list has three items. Correct it, and apply it.
      zh-CN: 短横线表示列表中一项的开始。`pair.yaml` 里的 Pod 应该有两个容器，各有 `name` 和 `image`，可现在容器列表里有三项。改正后应用。
    view: apps
    hints:
      - text:
          en: 'The first container is right: only its first field has a dash.'
          zh-CN: 第一个容器写得没错：只有第一个字段前面有短横线。
      - text:
          en: Replace the dash in the last line with a space, so that `image` lines up with `name`.
          zh-CN: 把最后一行的短横线换成空格，让 `image` 与 `name` 对齐。
    wanted:
      en: A running pod `pair` with exactly two containers.
      zh-CN: Pod `pair` 在运行，正好有两个容器。
    goal:
      objects:
        kind: pod
        name: pair
        where: { 'spec.containers[1]': { exists: true }, 'spec.containers[2]': { exists: false }, status.phase: Running }
    solution:
      apply: pair.yaml
      replace: [{ from: '- image', to: '  image' }]
    nearMisses:
      - actions: { apply: pair.yaml, replace: [{ from: "    - name: redis\n    - image: redis:7\n", to: '' }] }
    learned:
      en: 'Two items make two containers. A path counts items from 0, so an error about `spec.containers[1].image` means the second container. A short list also fits in brackets: `[a, b]`.'
      zh-CN: 列表有两项，就是两个容器。路径里的序号从 0 开始，所以如果报错里出现 `spec.containers[1].image`，指的就是第二个容器。简短的列表也可以写成 `[a, b]`。

  - ask:
      en: One file can hold several objects, with a line of `---` between them. An empty line is not enough. Separate the two pods in `two.yaml`, and apply it.
      zh-CN: 一个文件可以写多个对象，中间用一行 `---` 隔开，只留空行是不够的。把 `two.yaml` 里的两个 Pod 隔开，然后应用。
    hints:
      - text:
          en: Write `---` on the empty line 8, with no spaces before it.
          zh-CN: 在空着的第 8 行顶格写上 `---`。
    wanted:
      en: Two running pods, `left` and `right`.
      zh-CN: '`left` 和 `right` 两个 Pod 都在运行。'
    goal:
      - objects: { kind: pod, name: left, where: { status.phase: Running } }
      - objects: { kind: pod, name: right, where: { status.phase: Running } }
    solution:
      apply: two.yaml
      replace: [{ from: "\n\n", to: "\n---\n" }]
    nearMisses:
      - actions: { apply: two.yaml }
    learned:
      en: Both pods run. kubectl sends the objects one by one, so each needs its own `apiVersion`, `kind` and `metadata`.
      zh-CN: 两个 Pod 都运行起来了。kubectl 会把对象逐个发送，所以每个对象都要有自己的 `apiVersion`、`kind` 和 `metadata`。

  - ask:
      en: '`apiVersion` must fit the `kind`, and in `site.yaml` it does not. The right one is in the third column of `kubectl api-resources | grep Deployment`. Correct the file, and apply it.'
      zh-CN: '`apiVersion` 必须与 `kind` 配套，`site.yaml` 里的这两项却对不上。正确的值在 `kubectl api-resources | grep Deployment` 输出的第三列，改好文件后应用。'
    hints:
      - when: &site { objects: { kind: deployment, name: site, where: { status.readyReplicas: { min: 1 } } } }
        text:
          en: '`site` runs, but did not come from the file. Correct `site.yaml`, and apply it.'
          zh-CN: '`site` 在运行，但不是用文件创建的。请改正 `site.yaml` 并应用。'
      - text:
          en: 'It is the word with a slash. Write `apiVersion: apps/v1` in the first line.'
          zh-CN: '就是带斜杠的那一列。把第一行改成 `apiVersion: apps/v1`。'
    wanted:
      en: A Deployment `site` with a ready pod, made from the file.
      zh-CN: 用文件创建的 Deployment `site` 有就绪的 Pod。
    goal:
      - *site
      - any:
          - objects: { kind: deployment, name: site, where: { 'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]': { exists: true } } }
          - *fromFile
    solution:
      apply: site.yaml
      replace: [{ from: 'apiVersion: v1', to: 'apiVersion: apps/v1' }]
    learned:
      en: '`apps/v1` is version 1 of `apps`, a family of kinds, or API group. Pods are in the core group, which is written without a name: just `v1`.'
      zh-CN: '`apps/v1` 表示 `apps` 的第 1 版。这样的一组资源类型叫 API 组。Pod 属于核心组，不写组名，只写 `v1`。'

  - ask:
      en: 'Read the first pod back from the cluster: `$ kubectl get pod page -o yaml`. Find the field `status.podIP`, and enter its value.'
      zh-CN: 从集群里把第一个 Pod 读出来：`$ kubectl get pod page -o yaml`。找到字段 `status.podIP`，填入它的值。
    predict:
      - ask:
          en: You are about to ask the cluster for the pod `page` as YAML. What will you get?
          zh-CN: 接下来你要让集群以 YAML 格式返回 Pod `page`。你会得到什么？
        options:
          - text:
              en: The file, exactly as you wrote it
              zh-CN: 你写的那个文件，一字不差
            because:
              en: The cluster stores an object, not your file, and its components add fields to that object.
              zh-CN: 集群保存的是对象而不是文件，各个组件还会往对象里添加字段。
          - text:
              en: Your fields, and many more
              zh-CN: 你写的字段，外加许多字段
            right: true
            because:
              en: The API server filled in defaults, and the scheduler and the kubelet added theirs.
              zh-CN: API 服务器补上了默认值，调度器和 kubelet 也写入了各自的字段。
          - text:
              en: Only a report on how it runs
              zh-CN: 只有一份运行状况的报告
            because:
              en: The `spec` stays in the object, so that it can be compared with what is running.
              zh-CN: '`spec` 一直留在对象里，这样才能拿它和实际状况对比。'
        experiment:
          goal:
            output: { of: kubectl get pod page -o yaml, matches: '(?s)team: blue.*\nspec:.*restartPolicy: Always.*\nstatus:.*podIP' }
    hints:
      - when: { answer: { is: [172.18.0.2, 172.18.0.3, 172.18.0.4] } }
        text:
          en: That is `hostIP`, the address of the node.
          zh-CN: 这是 `hostIP`，即节点的地址。
      - text:
          en: '`status` is the last part of the output, and `podIP` is a few lines from its end. `hostIP` is the node’s address.'
          zh-CN: '`status` 是输出的最后一部分，`podIP` 就在倒数几行。`hostIP` 是节点的地址，别看错了。'
    wanted:
      en: In the answer box, the IP address of the pod `page`.
      zh-CN: 在答案框里填入 Pod `page` 的 IP 地址。
    goal:
      answer: { from: "kubectl get pod page -o 'jsonpath={.status.podIP}'" }
    solution:
      run: kubectl get pod page -o yaml
    learned:
      en: '`status` is the fifth part: the cluster’s report on how things are. You read it, and leave it out of your files.'
      zh-CN: '`status` 是对象的第五个部分，是集群报告的实际状况。它是给你读的，不用写进文件。'

debrief:
  en: Indentation nests fields, a dash starts a list item, and `---` starts another object. You write `apiVersion`, `kind`, `metadata` and `spec`, and the cluster reports in `status`.
  zh-CN: 缩进表示层级，短横线表示列表中的一项，`---` 用来分隔对象。`apiVersion`、`kind`、`metadata` 和 `spec` 由你来写，`status` 由集群填写。
ability:
  en: Read a manifest, and find a field by its path.
  zh-CN: 读懂清单，并按路径找到字段。
docs: /docs/concepts/overview/working-with-objects/
