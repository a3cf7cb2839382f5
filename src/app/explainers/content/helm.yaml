question:
  en: What does Helm do?
  zh-CN: Helm 是做什么的？
wordings:
  en: ['What are a chart, a release and values?', Why use Helm instead of plain YAML?, How does helm rollback work?, Why did helm upgrade forget my values?, What happened to Tiller?]
  zh-CN: [什么是 Helm，它有什么优势, Chart 和 Release 是什么关系, Helm 如何升级和回滚, helm upgrade 后之前的值为什么丢了, Kubernetes 的包管理工具]
answer:
  en: It is a package manager, which installs, upgrades and removes a whole application with one command. Helm fills the templates of a package, called a chart, with your values, and sends the resulting objects to the cluster. Each installation is a release, whose numbered revisions let you upgrade or roll back all its objects together.
  zh-CN: Helm 是包管理工具，一条命令就能安装、升级或卸载整个应用。它的软件包叫 Chart。Helm 把你给的值填进 Chart 的模板，再把生成的对象提交给集群。每安装一次就得到一个 Release，每次变更都记为一个修订版本，所以整套对象可以一起升级、一起回滚。

cluster:
  nodes: 2
files:
  - name: web/Chart.yaml
    text: |
      apiVersion: v2
      name: web
      version: 0.1.0
  - name: web/values.yaml
    text: |
      replicas: 1
      image: nginx:1.27
  - name: web/templates/deployment.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: {{ .Release.Name }}
      spec:
        replicas: {{ .Values.replicas }}
        selector:
          matchLabels:
            app: {{ .Release.Name }}
        template:
          metadata:
            labels:
              app: {{ .Release.Name }}
          spec:
            containers:
              - name: web
                image: {{ .Values.image }}

thumbnail: 2
stops:
  - name: { en: A value becomes a field, zh-CN: 把值填进模板 }
    text:
      en: You install one application for testing and again for customers, and the two copies of its YAML soon drift apart. A **chart** packages that YAML once, as [templates](#release-template) with gaps, and default **values** to fill them. Watch us install a small one. Helm puts [each value](#release-values) in its place, and sends [an ordinary Deployment](#release-object).
      zh-CN: 同一个应用，测试环境装一套，生产环境再装一套，两份 YAML 很快就对不上了。**Chart** 把 YAML 写成留有空位的[模板](#release-template)，再附上用来填空的默认**值**。看，我们安装一个自己写的小 Chart：Helm 把[每个值](#release-values)填进去，提交给集群的是[一个普通的 Deployment](#release-object)。
    keywords: [chart, values.yaml, helm install, template, 模板渲染]
    do:
      - run: helm install shop ./web
    view: &release { name: apps, section: release }
    subject: [releaseObject]
    says:
      en: Helm fills the template with values. The cluster gets an ordinary Deployment.
      zh-CN: Helm 把值填进模板，集群收到的是普通的 Deployment。
    goal:
      objects: { kind: deployment, name: shop, where: { status.readyReplicas: 1 } }

  - name: { en: An upgrade, zh-CN: 升级 }
    text:
      en: An installed chart is a **release**, and ours is called `shop`. To get more pods, we upgrade it with [a value of our own](#release-values). If a default has the same name, ours overrides it, and the unchanged template carries it into [the Deployment](#release-object). Helm records each change as a numbered **revision** in [the history](#release-history).
      zh-CN: 装好的一份 Chart 叫做 **Release**，这里的 Release 名叫 `shop`。想要更多 Pod，就在升级时给出[自己的值](#release-values)。这个值会覆盖同名的默认值，不用改模板就能填进 [Deployment](#release-object)。每次变更，Helm 都在[历史](#release-history)里记下一个带编号的**修订版本**。
    keywords: [helm upgrade, release, --set]
    knobs:
      - { name: key, label: { en: The value’s name, zh-CN: 值的名字 }, options: [replicas, replicaCount], start: replicas }
      - { name: count, label: { en: Set it to, zh-CN: 设为 }, min: 2, max: 5, start: 3 }
    do:
      - run: helm upgrade shop ./web --set $KNOB(key)=$KNOB(count)
    view: *release
    subject: [revision:2]
    says:
      en: Our value overrides the chart’s default, and the release is at revision 2.
      zh-CN: 我们的值覆盖了 Chart 的默认值，Release 的修订版本变为 2。
    goal: &threeOld
      objects: { kind: deployment, name: shop, where: { status.readyReplicas: 3, 'spec.template.spec.containers[0].image': nginx:1.27 } }
    measures:
      pods: { output: 'kubectl get deployment shop -o jsonpath={.status.readyReplicas}' }
    results:
      - seen: { pods: $KNOB(count) }
        says: { en: 'Revision 2 runs $SEEN(pods|pod|pods).', zh-CN: 修订版本 2 运行着 $SEEN(pods) 个 Pod。 }
      - says: { en: 'Helm accepts $KNOB(key), but no template reads it, so the shop still has $SEEN(pods|pod|pods).', zh-CN: Helm 接受了 $KNOB(key)，但模板没有用到这个值，所以仍然只有 $SEEN(pods) 个 Pod。 }

  - name: { en: The earlier values, zh-CN: 之前的值还在吗 }
    text:
      en: Next we set only a new image. An upgrade that is given any value starts again from the chart’s defaults, unless you ask it to reuse the earlier ones. See what [revision 3](#revision-3) has changed. To be safe, teams keep all [their values](#release-values) in a file, and pass it with `-f` every time.
      zh-CN: 接下来只指定新镜像。升级时只要给了值，Helm 就从 Chart 的默认值重新算起，除非你要求沿用上次的值。看看[修订版本 3](#revision-3) 改了什么。保险起见，实际工作中会把[所有的值](#release-values)写进文件，每次都用 `-f` 传入。
    keywords: [--reuse-values]
    label: { en: Without --reuse-values, zh-CN: 不加 --reuse-values }
    poll:
      question: { en: Revision 2 has three replicas. How many after an upgrade that sets only the image?, zh-CN: 修订版本 2 有三个副本。再升级一次，只指定镜像，之后有几个副本？ }
      options:
        - { en: 'Three, as in revision 2', zh-CN: 三个，沿用上一次的值 }
        - { en: 'Six, old and new', zh-CN: 六个，新旧各三个 }
        - { en: 'One, as in the chart', zh-CN: 一个，回到默认值 }
      right: 2
      whyNot:
        - en: An upgrade that sets any value drops the values that you set earlier, unless you ask Helm to reuse them.
          zh-CN: 升级时只要给了值，之前设的值就不再保留，除非你要求 Helm 沿用。
        - en: An upgrade changes the existing Deployment. It does not install a second one beside it.
          zh-CN: 升级修改的是现有的 Deployment，不会另外再装一个。
    do:
      - run: helm upgrade shop ./web --set image=nginx:1.28
    view: *release
    subject: [revision:3]
    says:
      en: The image is new, but `replicas` fell back to 1. We lost two pods by accident.
      zh-CN: 镜像换了，`replicas` 却退回到 1，无意中少了两个 Pod。
    goal:
      objects: { kind: pods, where: &newImage { 'spec.containers[0].image': nginx:1.28 }, count: 1, every: true }
    choices:
      - label: { en: With it, zh-CN: 加上该参数 }
        do:
          - run: helm upgrade shop ./web --set image=nginx:1.28 --reuse-values
        subject: [revision:3]
        says:
          en: Only the image changes, and the shop keeps its three replicas.
          zh-CN: 只有镜像变了，副本仍然是三个。
        goal:
          objects: { kind: pods, where: *newImage, count: 3, every: true }

  - name: { en: A rollback, zh-CN: 回滚 }
    text:
      en: To undo the upgrade that lost two pods, we roll back to revision 2. Helm sends [the objects](#release-object) that it saved then, so the three replicas and the old image return together. The history keeps the last ten revisions by default, and the rollback becomes [revision 4](#revision-4). It restores only objects, and never the data that an application has written.
      zh-CN: 为了撤销那次导致少了两个 Pod 的升级，我们回滚到修订版本 2。Helm 重新提交当时保存的[对象](#release-object)，三个副本和旧镜像一起恢复。历史默认保留最近十条，这次回滚记为[修订版本 4](#revision-4)。注意，恢复的只是对象，不包括应用写入的数据。
    keywords: [helm rollback, helm history]
    do:
      - run: helm rollback shop 2
    view: *release
    subject: [revision:4]
    says:
      en: The rollback is a new revision, with the objects of revision 2.
      zh-CN: 回滚产生一个新的修订版本，内容与修订版本 2 相同。
    goal:
      - *threeOld
      - objects: { kind: secrets, selector: 'owner=helm,name=shop', count: 4 }

  - name: { en: A second release, zh-CN: 第二个 Release }
    text:
      en: One chart can be installed many times. We add the release `test`, which gets [its own Deployment](deployments.apps/default/test) beside [the shop’s](deployments.apps/default/shop). Helm is only a client, and keeps each revision in the cluster as [a Secret](#chapter-output). Helm 2 also needed a server, Tiller, which Helm 3 removed.
      zh-CN: 一个 Chart 可以安装多次。再装一个名叫 `test` 的 Release，它有[自己的 Deployment](deployments.apps/default/test)，与 [shop 的](deployments.apps/default/shop)互不影响。Helm 只是客户端，每个修订版本都以 [Secret](#chapter-output) 的形式存在集群里。Helm 2 还需要服务端 Tiller，Helm 3 已将它移除。
    keywords: [Tiller, Helm 2, Helm 3]
    do:
      - run: helm install test ./web
      - run: kubectl get secrets -o name
    play: [createReplicaSet]
    cause: none
    view: { name: cluster, without: [lanes, versions] }
    output: true
    subject: [deployments.apps/default/test]
    says:
      en: One chart now runs as two releases, each with its own values and history.
      zh-CN: 一个 Chart 装出了两个 Release，值和历史互相独立。
    goal:
      - *threeOld
      - objects: { kind: deployment, name: test, where: { status.readyReplicas: 1 } }
      - objects: { kind: secrets, selector: owner=helm, count: 5 }

quiz:
  stop: 5
  ask:
    en: You install a chart with a Deployment in a remote cluster, and switch off your laptop. That night one of its pods is deleted. What replaces it?
    zh-CN: 你在远程集群装好一个带 Deployment 的 Chart，就合上了电脑。夜里其中一个 Pod 被删了，谁来补上？
  options:
    - text: { en: The Deployment’s ReplicaSet, zh-CN: ReplicaSet 控制器 }
      right: true
      because: { en: 'Helm sent ordinary objects, and Kubernetes looks after them as usual.', zh-CN: Helm 提交的是普通对象，Kubernetes 会照常维护。 }
    - text: { en: Helm’s server in the cluster, zh-CN: 集群里的 Helm 服务端 }
      because: { en: Helm has no server. It only keeps records in the cluster., zh-CN: Helm 没有服务端，只在集群里保存记录。 }
    - text: { en: 'Nothing, until the next helm upgrade', zh-CN: 没人补，要等下次 helm upgrade }
      because: { en: 'Helm created the Deployment, not its pods.', zh-CN: Helm 创建的是 Deployment，并不直接管理 Pod。 }
lesson: helm-releases
docs: https://helm.sh/docs/intro/using_helm/
