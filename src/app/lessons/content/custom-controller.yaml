id: custom-controller
revision: 3
title:
  en: A kind of your own
  zh-CN: 自定义一种资源
about:
  en: Teach the cluster a new kind with a CustomResourceDefinition, and put it to work.
  zh-CN: 用 CustomResourceDefinition 给集群增加一种资源，再让它派上用场。
cluster:
  nodes: 2
view: apps

files:
  - include: website-crd.yaml
  - name: website.yaml
    text: |
      apiVersion: demo.wheelhouse.dev/v1
      kind: Website
      metadata:
        name: blog
  - include: website-operator.yaml

tasks:
  - ask:
      en: Apply `website-crd.yaml`, which adds the kind Website. Then give the Website in `website.yaml` a `spec` that asks for two replicas, and apply it. The definition’s schema names the fields.
      zh-CN: 应用 `website-crd.yaml`，增加 Website 这种资源。再给 `website.yaml` 里的 Website 补上 `spec`，要求两个副本，然后应用。字段名见定义里的 schema。
    view: flow
    predict:
      - ask:
          en: You are about to define a new kind, Website, with the fields `image` and `replicas`. Then you create a Website with two replicas. What will the cluster do?
          zh-CN: 接下来你要定义一种新资源 Website，它有 `image` 和 `replicas` 两个字段，再创建一个两副本的 Website。集群会怎么做？
        options:
          - text:
              en: Store it, and start two pods
              zh-CN: 保存它，并启动两个 Pod
            because:
              en: To the API server, `replicas` is only a number. A definition describes fields, and says nothing about what to do with them.
              zh-CN: 对 API 服务器来说，`replicas` 只是一个数字。定义只描述有哪些字段，并没有说这些字段的用途。
          - text:
              en: Store it, and nothing more
              zh-CN: 保存它，仅此而已
            right: true
            because:
              en: There is not even an error or an event, because no controller is responsible for it.
              zh-CN: 连错误和事件都不会有，因为没有哪个控制器负责这种资源。
          - text:
              en: Refuse it until the API server restarts
              zh-CN: 拒绝它，直到 API 服务器重启
            because:
              en: The API server serves a new kind as soon as its definition is stored.
              zh-CN: 定义一保存，API 服务器就开始提供这种新资源，不用重启。
        experiment:
          actions:
            - &define { apply: website-crd.yaml }
            - &create
              apply: website.yaml
              replace: [{ from: "name: blog\n", to: "name: blog\nspec:\n  replicas: 2\n" }]
            - run: sleep 60
          goal:
            - objects: { kind: websites, name: blog }
            - objects: { kind: pods, count: 0 }
            - objects: { kind: events, where: { involvedObject.kind: Website }, count: 0 }
    hints:
      - when: { objects: { kind: customresourcedefinitions, count: 0 } }
        text:
          en: The cluster does not know the kind yet. Apply `website-crd.yaml` first.
          zh-CN: 集群还不认识这种资源。先应用 `website-crd.yaml`。
      - text:
          en: 'Add the line `spec:` to `website.yaml`, and below it, indented, `replicas: 2`. The image has a default.'
          zh-CN: '在 `website.yaml` 里加一行 `spec:`，下一行缩进后写 `replicas: 2`。镜像有默认值，可以不写。'
    wanted:
      en: The kind Website, and a Website `blog` that asks for two replicas.
      zh-CN: 已定义 Website 这种资源，且名为 `blog` 的 Website 要求两个副本。
    steps:
      - text:
          en: Add the kind Website
          zh-CN: 增加 Website 这种资源
        goal:
          objects: { kind: customresourcedefinitions }
      - text:
          en: Apply a Website with two replicas
          zh-CN: 应用要求两个副本的 Website
        entries: [1]
    goal:
      objects: { kind: websites, name: blog, where: { spec.replicas: 2 } }
    solution: [*define, *create]
    learned:
      en: 'The API server validates and stores the Website, and `kubectl get websites` lists it. That alone starts no pod: it takes a controller that watches this kind.'
      zh-CN: API 服务器校验并保存了这个 Website，`kubectl get websites` 也能列出它。但光是这样不会有 Pod，还得有控制器来监视这种资源。

  - ask:
      en: Apply `website-operator.yaml`. It runs an **operator**, a controller for the new kind, in an ordinary pod. Watch what happens to `blog` once that pod runs.
      zh-CN: 应用 `website-operator.yaml`。它会在一个普通的 Pod 里运行 **Operator**，也就是这种新资源的控制器。看看这个 Pod 启动后 `blog` 有什么变化。
    view: apps
    wanted:
      en: A running operator, and two ready replicas of `blog`.
      zh-CN: Operator 在运行，`blog` 有两个就绪的副本。
    goal:
      objects: { kind: websites, name: blog, where: { status.readyReplicas: 2 } }
    solution:
      apply: website-operator.yaml
    learned:
      en: The operator created a Deployment and a Service that the Website owns, and wrote the Website’s status. The built-in controllers did the rest.
      zh-CN: Operator 创建了属于这个 Website 的 Deployment 和 Service，并写入了 Website 的 status。其余工作由内置控制器完成。

  - ask:
      en: 'Break something: delete the Deployment that the operator made.'
      zh-CN: 搞点破坏：删除 Operator 创建的那个 Deployment。
    hints:
      - text:
          en: 'It has the Website’s name: `$ kubectl delete deployment blog`'
          zh-CN: 它和 Website 同名：`$ kubectl delete deployment blog`
    wanted:
      en: The Deployment `blog` deleted, while the operator runs.
      zh-CN: 在 Operator 运行时删除 Deployment `blog`。
    goal:
      - ran: { command: delete, output: { matches: 'deployment.*blog.* deleted' } }
      - objects: { kind: deployment, name: blog, where: { status.readyReplicas: 2 } }
    solution:
      run: kubectl delete deployment blog
    learned:
      en: The Deployment came back. The operator compares what each Website asks for with what exists, so to change the site, change the Website.
      zh-CN: Deployment 又建好了。Operator 不断比较每个 Website 的要求和实际情况，所以要改网站，就得改 Website。

  - ask:
      en: 'Stop the operator, for example by scaling the Deployment `website-operator` in the namespace `website-system` to zero. When its pod is gone, delete the Service `blog`.'
      zh-CN: 停掉 Operator，比如把 `website-system` 命名空间里的 Deployment `website-operator` 缩容到零。等它的 Pod 消失后，删除 Service `blog`。
    hints:
      - when: { objects: { kind: pods, namespace: website-system } }
        text:
          en: The operator still runs. Type `$ kubectl scale deployment website-operator -n website-system --replicas=0`
          zh-CN: Operator 还在运行。输入 `$ kubectl scale deployment website-operator -n website-system --replicas=0`
      - when:
          - ran: { command: delete, output: { matches: 'service "blog" deleted' } }
          - objects: { kind: services, name: blog }
        text:
          en: The operator was still running when you deleted the Service, and restored it. Delete it again once the operator’s pod is gone.
          zh-CN: 删除 Service 时 Operator 还在运行，所以 Service 又被重建了。等 Operator 的 Pod 消失后，再删一次。
      - text:
          en: Once the operator’s pod is gone, type `$ kubectl delete service blog`
          zh-CN: 等 Operator 的 Pod 消失后，输入 `$ kubectl delete service blog`
    wanted:
      en: No pod in `website-system`, and no Service `blog`.
      zh-CN: '`website-system` 里没有 Pod，Service `blog` 也不存在。'
    steps:
      - text:
          en: Stop the operator
          zh-CN: 停止 Operator
        entries: [1]
      - text:
          en: Delete the Service `blog`
          zh-CN: 删除 Service `blog`
        entries: [2]
    goal:
      - objects: { kind: pods, namespace: website-system, count: 0 }
      - objects: { kind: services, name: blog, count: 0 }
    solution:
      - run: kubectl scale deployment website-operator -n website-system --replicas=0
      - run: kubectl delete service blog
    learned:
      en: This time nothing heals. Running pods do not need the operator, but without it nobody restores the Service.
      zh-CN: 这一次没有自愈。已在运行的 Pod 不依赖 Operator，但少了 Operator，Service 就无法恢复。

  - ask:
      en: With the operator still stopped, delete the Website `blog`. Add `--wait=false`, so that kubectl returns at once.
      zh-CN: 趁 Operator 还停着，删除 Website `blog`。加上 `--wait=false`，让 kubectl 立即返回。
    hints:
      - text:
          en: 'kubectl treats the new kind like any other: `$ kubectl delete website blog --wait=false`'
          zh-CN: 删除新资源的命令和其他资源一样：`$ kubectl delete website blog --wait=false`
    wanted:
      en: The Website `blog` deleted, while the operator is stopped.
      zh-CN: 在 Operator 停止时删除 Website `blog`。
    goal:
      objects: { kind: websites, name: blog, where: { metadata.deletionTimestamp: { exists: true } } }
    solution:
      run: kubectl delete website blog --wait=false
    learned:
      en: It stays Terminating because of its finalizer. The operator must first remove its entry from the ConfigMap `website-directory`.
      zh-CN: 因为有 Finalizer，Website 停在 Terminating。Operator 必须先从 ConfigMap `website-directory` 里删掉对应条目。

  - ask:
      en: Let the deletion finish, without skipping the clean-up.
      zh-CN: 让删除顺利完成，但不要跳过清理工作。
    hints:
      - when:
          - objects: { kind: websites, count: 0 }
          - &listed
            objects: { kind: configmap, name: website-directory, namespace: website-system, where: { 'data["default.blog"]': { exists: true } } }
        text:
          en: The Website is gone, but `website-directory` still lists it, so the clean-up was skipped. Press Undo until it is back, and let the operator remove the finalizer.
          zh-CN: Website 没了，但 `website-directory` 里还有它的条目，说明清理被跳过了。请点击“撤销”，直到 Website 重新出现，再让 Operator 来移除 Finalizer。
      - text:
          en: The finalizer waits for the one who added it.
          zh-CN: Finalizer 是谁加上的，就得由谁来移除。
      - when: { objects: { kind: deployment, name: website-operator, namespace: website-system, count: 0 } }
        text:
          en: The operator’s Deployment has been deleted. Apply `website-operator.yaml` again.
          zh-CN: Operator 的 Deployment 已被删除。请重新应用 `website-operator.yaml`。
      - text:
          en: 'Start the operator again: `$ kubectl scale deployment website-operator -n website-system --replicas=1`'
          zh-CN: 重新启动 Operator：`$ kubectl scale deployment website-operator -n website-system --replicas=1`
    wanted:
      en: The Website and its pods gone, cleaned up by the operator.
      zh-CN: Website 及其 Pod 都由 Operator 清理掉。
    goal:
      - objects: { kind: pods, namespace: website-system }
      - objects: { kind: websites, count: 0 }
      - objects: { kind: pods, count: 0 }
      - not: *listed
    solution:
      run: kubectl scale deployment website-operator -n website-system --replicas=1
    nearMisses:
      - actions:
          - run: kubectl patch website blog --type=merge -p '{"metadata":{"finalizers":null}}'
          - run: kubectl scale deployment website-operator -n website-system --replicas=1
    learned:
      en: The Website is gone. A running operator cleans up first, and then removes its finalizer. After that, the garbage collector follows the owner references and deletes the rest.
      zh-CN: Website 删掉了。Operator 运行时会先做清理，再移除自己的 Finalizer；随后垃圾收集器沿着属主引用删除其余对象。

debrief:
  en: A CustomResourceDefinition adds a kind, which the API server only validates and stores. An operator gives it a meaning, and only for as long as it runs.
  zh-CN: CustomResourceDefinition 增加一种资源，API 服务器只负责校验和保存。这种资源要靠 Operator 才能起作用，Operator 一停就不再生效。
ability:
  en: Add a kind to the cluster, and let an operator act on it.
  zh-CN: 给集群添加新的对象类型，并交给 Operator 处理。
docs: /docs/concepts/extend-kubernetes/operator/
