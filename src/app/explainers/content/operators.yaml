question:
  en: What are a CRD and an operator?
  zh-CN: 什么是 CRD 和 Operator？
wordings:
  en: [What is a CustomResourceDefinition?, How is the Kubernetes API extended?, What is the operator pattern?, How does an operator differ from a controller?, What is a finalizer?]
  zh-CN: [什么是自定义资源, 如何扩展 Kubernetes API, Operator 的工作原理, Operator 和控制器的区别, Finalizer 有什么用]
answer:
  en: A CRD teaches Kubernetes a new word, such as “Website”, and an operator is a program that knows what to do about it. A CustomResourceDefinition, or CRD, adds a kind of object, which the API server then validates and stores. An operator is a custom controller that watches these custom resources, and turns the knowledge of how to run one application into code.
  zh-CN: CRD 教 Kubernetes 认识一个新词，比如“Website”，Operator 则是负责处理这类对象的程序。CRD（CustomResourceDefinition）增加一种对象类型，由 API 服务器校验和保存。Operator 是自定义控制器，它监视这些自定义资源，相当于把某个应用的运维经验写成了程序。

cluster: { nodes: 1 }
files:
  - include: website-crd.yaml
  - include: website-operator.yaml
  - name: blog.yaml
    text: |
      apiVersion: demo.wheelhouse.dev/v1
      kind: Website
      metadata:
        name: blog
      spec:
        replicas: 2

thumbnail: 3
stops:
  - name: { en: An unknown kind, zh-CN: 集群不认识的类型 }
    text:
      en: You set up websites all day, each with the same Deployment and Service. It would be easier to ask for just “a Website”. Watch us try that, and get [an error](#chapter-output). [The API server](kube-apiserver) serves only the **kinds** of object that it knows, and Website is not among them.
      zh-CN: 你整天都在建网站，每个网站都要写差不多的 Deployment 和 Service。要是能直接说“我要一个 Website”就省事了。试一下，结果[报错了](#chapter-output)：[API 服务器](kube-apiserver)只接受它认识的对象**类型**（kind），其中没有 Website。
    keywords: [no matches for kind, ensure CRDs are installed first, resource mapping not found]
    do:
      - &create { apply: blog.yaml }
    lines: |
      kind: Website
      spec:
        replicas: 2
    view: &flow { name: flow }
    output: true
    subject: [kube-apiserver]
    says:
      en: The cluster does not know the kind Website, so nothing is stored.
      zh-CN: 集群不认识 Website 这种类型，所以没有保存任何对象。
    goal:
      ran: { command: apply, output: { contains: no matches for kind } }

  - name: { en: Define the kind, zh-CN: 定义新类型 }
    text:
      en: A **CustomResourceDefinition** teaches the API server a kind’s name and fields. We apply [one for Website](#stored-CustomResourceDefinition-*), and try again. Now [our blog](#stored-Website-blog), a **custom resource**, is stored like any other object. But [the node](nodes//node-1) stays empty. To the API server, `replicas` is only a number, and nobody acts on it.
      zh-CN: '**CustomResourceDefinition** 告诉 API 服务器一种新类型叫什么、有哪些字段。我们先提交 [Website 的定义](#stored-CustomResourceDefinition-*)，再试一次。这回**自定义资源** [blog](#stored-Website-blog) 像别的对象一样保存下来了，[节点](nodes//node-1)却还是空的：对 API 服务器来说，`replicas` 只是个数字，没有程序去落实。'
    keywords: [CRD, CR, custom resource, 定制资源]
    poll:
      question: { en: We define the kind and ask for two replicas. What happens?, zh-CN: 定义好类型，再创建有两个副本的 Website，会怎样？ }
      options:
        - { en: Two pods are started, zh-CN: 启动两个 Pod }
        - { en: It is only stored, zh-CN: 只是存下来 }
        - { en: It is refused again, zh-CN: 再次被拒绝 }
      right: 1
      whyNot:
        - en: The definition only lists the fields of a Website. No program is running yet that would create pods for it.
          zh-CN: 定义只写明了 Website 有哪些字段，还没有程序负责为它创建 Pod。
        - en: It was refused because its kind was unknown. With the definition, the API server knows that kind.
          zh-CN: 之前被拒绝，是因为 API 服务器不认识这种类型。有了定义，它就认识了。
    do:
      - apply: website-crd.yaml
      - *create
    until: store
    play: [store]
    view: *flow
    subject: [stored:Website-blog]
    says:
      en: The Website is stored, but a definition alone starts no pod.
      zh-CN: Website 已保存，但光有定义不会启动任何 Pod。
    goal:
      - objects: { kind: websites, name: blog }
      - objects: { kind: pods, count: 0 }

  - name: { en: Add the operator, zh-CN: 装上 Operator }
    text:
      en: Acting on it is the job of an **operator**, a program that watches this kind and does what a human administrator would. Ours runs in [an ordinary pod](pods/website-system/*). It finds [the Website](#chapter-output), and creates [a Deployment](deployments.apps/default/blog) and [a Service](services/default/blog) for it. A real operator, say for a database, may also handle backups and upgrades.
      zh-CN: 要让 Website 生效，得靠 **Operator**：这个程序监视这类对象，替运维人员做该做的事。Operator 本身就运行在[普通的 Pod](pods/website-system/*) 里，一发现[这个 Website](#chapter-output)，就为它创建了 [Deployment](deployments.apps/default/blog) 和 [Service](services/default/blog)。数据库等应用的 Operator 往往还负责备份和升级。
    keywords: [custom controller, 自定义控制器]
    do:
      - apply: website-operator.yaml
      - &list { run: kubectl get websites }
    output: true
    play: [operatorCreates]
    view: &cluster { name: cluster, without: [lanes, namespaces] }
    cause: operate
    subject: [deployments.apps/default/blog]
    says:
      en: The operator turns the Website into a Deployment with two pods, and a Service.
      zh-CN: Operator 按 Website 创建了一个 Deployment（两个副本）和一个 Service。
    goal:
      - objects: { kind: websites, name: blog, where: { status.readyReplicas: 2 } }
      - objects: { kind: service, name: blog }

  - name: { en: It keeps watching, zh-CN: 持续调谐 }
    text:
      en: An installer would now be finished, but an operator keeps comparing [the Website](#chapter-output) with what exists, and corrects what differs. That changes where you make your edits. Ask for another number of pods on the Website, or directly on [the Deployment](deployments.apps/default/blog), and see which change lasts.
      zh-CN: 换作安装脚本，到这里就结束了，Operator 却会一直比较 [Website](#chapter-output) 与实际情况，有偏差就纠正。所以改配置要改对地方。想改变 Pod 的数量，可以改 Website，也可以直接改 [Deployment](deployments.apps/default/blog)，看看哪种修改能保留下来。
    knobs:
      - name: kind
        label: { en: Scale the, zh-CN: 修改哪个对象 }
        options: [{ value: website, label: Website }, { value: deployment, label: Deployment }]
        start: deployment
      - { name: replicas, label: { en: Replicas, zh-CN: 副本数 }, min: 1, max: 5, start: 3 }
    do:
      - run: kubectl scale $KNOB(kind) blog --replicas=$KNOB(replicas)
      - *list
    output: true
    play: [operatorUpdates]
    view: *cluster
    cause: operate
    subject: [deployments.apps/default/blog]
    says:
      en: We scale the Deployment to three, and the operator sets it back to the Website’s two.
      zh-CN: 我们把 Deployment 扩到三个副本，Operator 又按 Website 改回了两个。
    goal: &two
      objects: { kind: deployment, name: blog, where: { metadata.generation: 3, status.readyReplicas: 2 } }
    measures:
      ready: { output: 'kubectl get deployment blog -o jsonpath={.status.readyReplicas}' }
    results:
      - seen: { ready: $KNOB(replicas) }
        says: { en: 'The Website asks for $SEEN(ready|pod|pods), and the Deployment agrees.', zh-CN: Website 要求 $SEEN(ready) 个 Pod，Deployment 与它一致。 }
      - says: { en: 'The Website still says $SEEN(ready), so the operator undoes your change to $KNOB(replicas).', zh-CN: Website 里写的仍是 $SEEN(ready)，Operator 把你设的 $KNOB(replicas) 改了回去。 }

  - name: { en: Without the operator, zh-CN: Operator 停止之后 }
    text:
      en: An operator often has to clean up before an object goes. So ours has put a **finalizer** on the Website, a mark that holds up its deletion. We stop the operator and delete [the Website](websites.demo.wheelhouse.dev/default/blog). The deletion waits, and [its pods](pods/default/blog-*) run on, until the operator returns and removes the mark.
      zh-CN: 对象消失之前，Operator 往往要先做清理，所以它给 Website 加了 **Finalizer**，即一种暂缓删除的标记。我们停掉 Operator，再删除 [Website](websites.demo.wheelhouse.dev/default/blog)。[Pod](pods/default/blog-*) 照常运行，删除卡住了，要等 Operator 恢复后去掉标记才能完成。
    keywords: [finalizer, stuck in Terminating]
    do:
      - run: kubectl -n website-system scale deployment website-operator --replicas=0
      - run: kubectl delete website blog --wait=false
    play: [storeTerminate]
    view: { name: apps }
    subject: [websites.demo.wheelhouse.dev/default/blog, deployments.apps/website-system/website-operator]
    says:
      en: Without its operator, the Website’s deletion cannot finish, and its pods keep running.
      zh-CN: 没有 Operator，Website 的删除无法完成，Pod 仍在运行。
    goal:
      - objects: { kind: websites, name: blog, where: { metadata.deletionTimestamp: { exists: true } } }
      - *two

table:
  - [{ en: Term, zh-CN: 术语 }, { en: Is, zh-CN: 是什么 }, { en: Here, zh-CN: 本例 }]
  - [CRD, { en: A new kind, zh-CN: 一种新类型 }, Website]
  - [{ en: Custom resource, zh-CN: 自定义资源 }, { en: One object of it, zh-CN: 该类型的一个对象 }, blog]
  - [Operator, { en: Its controller, zh-CN: 该类型的控制器 }, website-operator]

quiz:
  stop: 2
  ask:
    en: You apply an object of the kind Database. kubectl says “created”, but no pod, status or event ever appears. What is most likely missing?
    zh-CN: 你提交了一个 Database 类型的对象，kubectl 显示 created，却始终没有 Pod、状态或事件出现。最可能缺了什么？
  options:
    - text: { en: A running operator, zh-CN: 正在运行的 Operator }
      right: true
      because: { en: 'The object was stored, but nothing acts on it.', zh-CN: 对象已保存，只是没有程序去处理它。 }
    - text: { en: The CRD for Database, zh-CN: Database 的 CRD }
      because: { en: 'Without it, kubectl would have reported an unknown kind.', zh-CN: 没有 CRD，kubectl 会直接报告类型不存在。 }
    - text: { en: A node with enough room, zh-CN: 资源充足的节点 }
      because: { en: 'Then a pod would exist, and be Pending.', zh-CN: 如果缺的是节点，会有 Pod 处于 Pending。 }
lesson: custom-controller
docs: /docs/concepts/extend-kubernetes/operator/
