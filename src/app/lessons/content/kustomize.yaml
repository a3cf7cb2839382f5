id: kustomize
revision: 2
title:
  en: Two environments with Kustomize
  zh-CN: 用 Kustomize 管理两套环境
about:
  en: Keep one manifest, and write down only what differs in production.
  zh-CN: 清单只保留一份，生产环境只写不同之处。
cluster:
  nodes: 2
view: apps

files:
  - &base
    name: base/kustomization.yaml
    text: |
      resources:
        - shop.yaml
      configMapGenerator:
        - name: settings
          literals:
            - COLOR=blue
  - &overlay
    name: prod/kustomization.yaml
    text: |
      resources:
        - ../base
      namespace: prod
      replicas:
        - name: shop
          count: 3
  - &shop
    name: base/shop.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 1
        selector:
          matchLabels: {app: shop}
        template:
          metadata:
            labels: {app: shop}
          spec:
            containers:
              - name: nginx
                image: nginx:1.28
                envFrom:
                  - configMapRef: {name: settings}

setup:
  - run: kubectl create namespace prod

tasks:
  - ask:
      en: 'Kustomize builds manifests from a folder. `base/kustomization.yaml` lists one file, and generates a ConfigMap. Build the folder and send the result to the cluster: `$ kubectl apply -k base`'
      zh-CN: Kustomize 根据一个目录生成清单。`base/kustomization.yaml` 列出了一个文件，还要求生成一个 ConfigMap。构建这个目录，并把结果提交给集群：`$ kubectl apply -k base`
    hints:
      - text:
          en: Use the terminal in this lesson. The Apply button sends one file as it is, but `-k` takes a folder and builds it first.
          zh-CN: 这一课请使用终端。“应用”按钮只会原样提交一个文件，而 `-k` 接受的是目录，会先构建再提交。
    wanted:
      en: A running shop pod that reads the generated ConfigMap. `-f` does not generate it.
      zh-CN: 网店的 Pod 在运行，并读取生成的 ConfigMap。用 `-f` 不会生成该对象。
    goal:
      objects:
        kind: pods
        selector: app=shop
        where: { 'spec.containers[0].envFrom[0].configMapRef.name': { matches: ^settings- }, status.phase: Running }
    solution:
      run: kubectl apply -k base
      files: [*shop, *base]
    nearMisses:
      - actions: { apply: base/shop.yaml }
    learned:
      en: The shop runs in `default`, your test environment. Kustomize is part of kubectl, so the cluster received only an ordinary Deployment and a ConfigMap.
      zh-CN: 网店在 `default` 里运行起来了，就把这里当作测试环境。Kustomize 内置在 kubectl 里，集群收到的只是普通的 Deployment 和 ConfigMap。

  - ask:
      en: '`prod/kustomization.yaml` is an **overlay**: it takes the base, and changes it. Print what it builds with `$ kubectl kustomize prod`. Then send that folder to the cluster with `-k`.'
      zh-CN: '`prod/kustomization.yaml` 是一个**覆盖层**（overlay）：它引用 `base`，再加以修改。先用 `$ kubectl kustomize prod` 看看构建结果，再用 `-k` 把这个目录提交给集群。'
    hints:
      - text:
          en: '`kustomize` only prints. To create the objects, type `$ kubectl apply -k prod`'
          zh-CN: '`kustomize` 只负责打印。要创建对象，请输入 `$ kubectl apply -k prod`'
    wanted:
      en: The overlay printed, and three ready pods of `shop` in the namespace `prod`.
      zh-CN: 已输出覆盖层的构建结果，且命名空间 `prod` 里的 `shop` 有三个就绪的 Pod。
    steps:
      - text:
          en: Print what `prod` builds
          zh-CN: 输出 `prod` 的构建结果
        entries: [1]
      - text:
          en: Send `prod` to the cluster
          zh-CN: 把 `prod` 提交给集群
        entries: [2]
    goal:
      - ran: { command: 'kustomize .*prod', exitCode: 0 }
      - objects: { kind: deployment, name: shop, namespace: prod, where: { spec.replicas: 3, status.readyReplicas: 3 } }
    solution:
      - run: kubectl kustomize prod
        files: [*shop, *base, *overlay]
      - run: kubectl apply -k prod
        files: [*shop, *base, *overlay]
    learned:
      en: Three pods run in the namespace `prod`. An overlay needs no copy of the Deployment, and never changes the files of its base.
      zh-CN: 命名空间 `prod` 里运行着三个 Pod。覆盖层不需要复制一份 Deployment，也不会改动 `base` 里的文件。

  - ask:
      en: 'Only production must go back to nginx 1.27. In `prod/kustomization.yaml`, add a list `images` with one item: `name: nginx` and `newTag: "1.27"`. Send the folder again with `-k`.'
      zh-CN: '生产环境要退回 nginx 1.27，测试环境不变。在 `prod/kustomization.yaml` 里加一个列表 `images`，其中一项写 `name: nginx` 和 `newTag: "1.27"`，再用 `-k` 提交这个目录。'
    hints:
      - text:
          en: '`images` has the same shape as `replicas` above it. Keep the quotes, or YAML reads the tag as a number.'
          zh-CN: '`images` 的结构和上面的 `replicas` 一样。引号要保留，否则 YAML 会把镜像标签当成数字。'
      - when: { objects: { kind: deployment, name: shop, namespace: prod, where: { 'spec.template.spec.containers[0].image': 'nginx:1.28' } } }
        text:
          en: '`prod` still asks for `nginx:1.28`. Under `images`, `name` must be the image’s name, `nginx`. An edit takes effect only with `$ kubectl apply -k prod`'
          zh-CN: '`prod` 用的仍是 `nginx:1.28`。`images` 里的 `name` 要写镜像的名字 `nginx`。改完之后还要运行 `$ kubectl apply -k prod` 才会生效。'
      - when: { objects: { kind: deployment, name: shop, where: { 'spec.template.spec.containers[0].image': { not: 'nginx:1.28' } } } }
        text:
          en: The test environment has changed its image. It needs `nginx:1.28` in `base`, and then `$ kubectl apply -k base`
          zh-CN: 测试环境的镜像被改动了。请让 `base` 里的镜像保持 `nginx:1.28`，再运行 `$ kubectl apply -k base`
      - when:
          - objects: { kind: deployment, name: shop, namespace: prod, where: { 'spec.template.spec.containers[0].image': 'nginx:1.27' } }
          - not: &built
              objects: { kind: deployment, name: shop, namespace: prod, where: { 'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]': { contains: 'nginx:1.27' } } }
        text:
          en: The image was changed by hand, so the next `-k` would undo it. Write it under `images` in the overlay, and type `$ kubectl apply -k prod`
          zh-CN: 镜像是手动改的，下一次 `-k` 就会把它改回去。请写在覆盖层的 `images` 里，再输入 `$ kubectl apply -k prod`
      - text:
          en: 'Add the line `images: [{name: nginx, newTag: "1.27"}]`, and type `$ kubectl apply -k prod`'
          zh-CN: '加一行 `images: [{name: nginx, newTag: "1.27"}]`，再输入 `$ kubectl apply -k prod`'
    wanted:
      en: '`nginx:1.27` in all pods of `prod`, set by the overlay, and still `nginx:1.28` in `default`.'
      zh-CN: 应用 `prod` 目录后，`prod` 的 Pod 都是 `nginx:1.27`，`default` 里仍是 `nginx:1.28`。
    goal:
      - objects: { kind: pods, namespace: prod, where: { 'spec.containers[0].image': 'nginx:1.27', status.phase: Running }, every: true }
      - objects: { kind: deployment, name: shop, where: { 'spec.template.spec.containers[0].image': 'nginx:1.28' } }
      - *built
    solution:
      run: kubectl apply -k prod
      files:
        - *shop
        - *base
        - &pinned
          name: prod/kustomization.yaml
          text: |
            resources:
              - ../base
            namespace: prod
            replicas:
              - name: shop
                count: 3
            images:
              - name: nginx
                newTag: "1.27"
    learned:
      en: Production runs 1.27, and the test environment keeps 1.28. For a field that has no such shortcut, an overlay lists `patches`.
      zh-CN: 生产环境运行 1.27，测试环境仍是 1.28。如果字段没有这类现成的写法，可以在覆盖层里用 `patches` 修改。

  - ask:
      en: Change the colour to `green` in `base/kustomization.yaml`. Then send the folder `prod` again with `-k`, and watch its pods.
      zh-CN: 在 `base/kustomization.yaml` 里把颜色改成 `green`，再用 `-k` 提交 `prod` 目录，观察它的 Pod。
    view: { name: apps, section: settings }
    predict:
      - ask:
          en: The pods read `COLOR` from the generated ConfigMap, as a variable. You will change the colour in the base, and apply `prod`. What happens to the pods there?
          zh-CN: Pod 以环境变量的形式，从生成的 ConfigMap 里读取 `COLOR`。接下来你要在 `base` 里修改颜色，再应用 `prod`。那里的 Pod 会怎样？
        options:
          - text:
              en: They stay blue until you restart them
              zh-CN: 保持 blue，直到你重启它们
            because:
              en: That is so if a ConfigMap keeps its name. A generated one gets a new name.
              zh-CN: ConfigMap 名字不变时确实如此，但生成的 ConfigMap 会换一个名字。
          - text:
              en: Green pods replace them
              zh-CN: 被替换成 green 的新 Pod
            right: true
            because:
              en: The Deployment changes too, although you did not edit it.
              zh-CN: 虽然你没有修改 Deployment，但它也随之发生了变化。
          - text:
              en: They turn green while they run
              zh-CN: 不用重启，直接变成 green
            because:
              en: A process keeps the variables that it was started with.
              zh-CN: 进程的环境变量在启动之后不会再变。
        experiment:
          actions: &green
            run: kubectl apply -k prod
            files:
              - *shop
              - *pinned
              - name: base/kustomization.yaml
                text: |
                  resources:
                    - shop.yaml
                  configMapGenerator:
                    - name: settings
                      literals:
                        - COLOR=green
          goal:
            - objects: { kind: replicasets, namespace: prod, count: 3 }
            - &isGreen
              output: { of: kubectl exec -n prod deploy/shop -- printenv COLOR, equals: green }
    hints:
      - text:
          en: Write `COLOR=green`, and type `$ kubectl apply -k prod`. Applying `base` changes only the test environment.
          zh-CN: 改成 `COLOR=green`，再输入 `$ kubectl apply -k prod`。应用 `base` 只会改变测试环境。
    wanted:
      en: The variable `COLOR` is `green` in the pods of `prod`.
      zh-CN: '`prod` 里 Pod 的变量 `COLOR` 是 `green`。'
    goal:
      - objects: { kind: configmaps, namespace: prod, where: { data.COLOR: green } }
      - *isGreen
    solution: *green
    learned:
      en: 'A generated ConfigMap’s name ends in a hash of its data: `kubectl get configmaps -n prod`. Kustomize writes that name into the pod template, so new data starts a rollout.'
      zh-CN: 生成的 ConfigMap 以内容的哈希值作为名字的后缀：`kubectl get configmaps -n prod`。Kustomize 把这个名字写进 Pod 模板，所以内容一变就会触发滚动更新。

debrief:
  en: A base holds what all environments share, and an overlay holds what differs in one. A change to the base reaches an environment when you next apply its folder with `-k`.
  zh-CN: 各环境共用的内容放在 `base` 里，不同之处写在各自的覆盖层里。`base` 改动之后，要用 `-k` 重新应用某个环境的目录，改动才会在那里生效。
ability:
  en: Keep one manifest, and adapt it to each environment with an overlay.
  zh-CN: 只维护一份清单，再用 Kustomize 适配各个环境。
docs: /docs/tasks/manage-kubernetes-objects/kustomization/
