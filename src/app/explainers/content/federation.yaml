question:
  en: How does one application run on several clusters?
  zh-CN: 一个应用如何运行在多个集群上？
wordings:
  en: [What is cluster federation?, How are multiple clusters managed?, What are KubeFed and Karmada?, What happens when a whole cluster fails?]
  zh-CN: [什么是集群联邦, 如何管理多集群, KubeFed 和 Karmada 是什么, 跨集群的容灾和故障转移]
answer:
  en: One more manager stands above several independent groups of machines, and shares the application out among them. You give this federation ordinary objects and a propagation policy, and it copies or divides them among the member clusters, and can fail over when one is lost. It is an add-on, such as Karmada, and not part of Kubernetes.
  zh-CN: 在几组互相独立的机器之上再设一个总管，由总管把应用分配下去。你把普通对象和分发策略交给总管，即集群联邦，它就把应用复制或拆分到各成员集群，还可以在成员失联时做故障转移。联邦不是 Kubernetes 自带的功能，要靠 Karmada 等项目实现。

cluster:
  nodes: 1
  options: { federation.members: '3' }
files:
  - name: policy.yaml
    text: |
      apiVersion: policy.karmada.io/v1alpha1
      kind: PropagationPolicy
      metadata:
        name: web
      spec:
        resourceSelectors:
          - {apiVersion: apps/v1, kind: Deployment, name: web}
          - {apiVersion: v1, kind: Service, name: web}
        placement:
          replicaScheduling:
            replicaSchedulingType: $KNOB(type)
            replicaDivisionPreference: Weighted
            weightPreference:
              staticWeightList:
                - targetCluster: {clusterNames: [member1]}
                  weight: $KNOB(weight)
                - targetCluster: {clusterNames: [member2, member3]}
                  weight: 1
  - name: failover.yaml
    text: |
      apiVersion: policy.karmada.io/v1alpha1
      kind: ClusterTaintPolicy
      metadata:
        name: failover
      spec:
        addOnConditions:
          - {conditionType: Ready, operator: NotIn, statusValues: ["True"]}
        removeOnConditions:
          - {conditionType: Ready, operator: In, statusValues: ["True"]}
        taints:
          - key: cluster.karmada.io/not-ready
            effect: NoExecute
setup:
  - run: kubectl create service clusterip web --tcp=80

thumbnail: 3
stops:
  - name: { en: A host and its members, zh-CN: 联邦控制平面与成员 }
    text:
      en: 'A whole data centre can go dark, so some applications run in several. A **federation** manages [these member clusters](#member-*) from one control plane, [the host](#federation-host). Ours is Karmada; an earlier project, KubeFed, was archived in 2023. Watch us give the host [a Deployment](#federation-template) of four pods. None starts: it is only a template.'
      zh-CN: 整个数据中心也可能停电，所以有些应用会部署在好几处。**集群联邦**用[一个控制平面](#federation-host)统一管理[这些成员集群](#member-*)。这里用的是 Karmada，更早的项目 KubeFed 已于 2023 年归档。看，我们提交一个四副本的 [Deployment](#federation-template)，却没有 Pod 启动：Deployment 在这里只是模板。
    keywords: [KubeFed, Karmada, multi-cluster, 多集群]
    do:
      - run: kubectl create deployment web --image=nginx:1.27 --replicas=4
    play: [federationTemplate]
    view: &overview { name: apps }
    subject: [federationTemplate]
    says:
      en: The host stores the Deployment as a template, and runs no pod itself.
      zh-CN: 联邦只把 Deployment 存为模板，自己不运行 Pod。
    goal:
      - output: { of: kubectl --context karmada get deployment web, contains: 0/4 }
      - &firstEmpty
        output: { of: kubectl --context member1 get pods -o name, equals: '' }

  - name: { en: A policy places it, zh-CN: 由策略决定去向 }
    text:
      en: To say where the pods belong, we apply a **PropagationPolicy**. Following [it](#federation-policy), the host records each member’s share in [a ResourceBinding](#federation-binding), and delivers it in [a Work](#work-*). [Each member](#member-*) receives an ordinary Deployment, and its own scheduler chooses the nodes.
      zh-CN: 还得告诉联邦 Pod 该去哪里，所以我们提交一个 **PropagationPolicy**（分发策略）。联邦根据[策略](#federation-policy)把各成员的份额记入 [ResourceBinding](#federation-binding)，再通过 [Work](#work-*) 下发。[每个成员](#member-*)收到的都是普通的 Deployment，节点则由各成员的调度器来选。
    keywords: [PropagationPolicy, ResourceBinding]
    knobs:
      - { name: type, label: { en: The pods are, zh-CN: Pod 的分配方式 }, options: [Divided, Duplicated], start: Divided }
      - { name: replicas, label: { en: Replicas, zh-CN: 副本数 }, min: 3, max: 6, start: 4 }
      - { name: weight, label: { en: Weight of member1, zh-CN: member1 的权重 }, min: 1, max: 8, start: 2 }
    do:
      - { when: { replicas: [3, 5, 6] }, run: kubectl scale deployment web --replicas=$KNOB(replicas) }
      - apply: policy.yaml
    lines: |
      replicaSchedulingType: $KNOB(type)
      weight: $KNOB(weight)
    play: [federationDivide, federationDuplicate, federationWork, federationApply, federationPodsReady]
    view: *overview
    subject: [federationBinding]
    says:
      en: Our policy gives member1 double weight, so the four pods are divided 2, 1 and 1.
      zh-CN: 策略给了 member1 双倍权重，四个 Pod 按 2、1、1 分配。
    goal:
      - &divided
        output: { of: &shares "kubectl --context karmada get resourcebinding web-deployment -o 'jsonpath={.spec.clusters[*].replicas}'", equals: 2 1 1 }
      - &firstRuns
        output: { of: kubectl --context member1 get deployment web, contains: 2/2 }
    measures:
      shares: { output: *shares }
      first: { output: *shares, match: '^\d+' }
    results:
      - goal:
          output: { of: kubectl --context karmada get propagationpolicy web -o yaml, contains: 'replicaSchedulingType: Duplicated' }
        says: { en: 'Every member runs all $KNOB(replicas) pods, whatever the weights.', zh-CN: 每个成员都运行完整的 $KNOB(replicas) 个 Pod，权重不起作用。 }
      - says: { en: 'By weight, and rounded, member1 gets $SEEN(first) of the $KNOB(replicas) pods.', zh-CN: 按权重分配并取整后，member1 分到 $KNOB(replicas) 个 Pod 中的 $SEEN(first) 个。 }
    turn:
      ask: { en: 'run four pods in member1, and one in each of the others.', zh-CN: 让 member1 运行四个 Pod，其他成员各一个。 }
      seen: { shares: 4 1 1 }
      parts:
        shares: { en: 'pods per member 4 1 1, now $SEEN(shares)', zh-CN: '各成员的 Pod 数为 4 1 1，现在是 $SEEN(shares)' }
      solution: { replicas: 6, weight: 4 }

  - name: { en: A member is cut off, zh-CN: 一个成员失联 }
    text:
      en: '[Visitors](#federation-visitors) arrive through a load balancer in front of all members. We cut [member1](#member-member1) off from the network, and the load balancer soon avoids it. The host notices too, but by default leaves [the shares](#federation-binding) alone, because moving everything could overload the others. Two pods now do the work of four.'
      zh-CN: '[访客](#federation-visitors)通过全局负载均衡器访问各成员。我们切断 [member1](#member-member1) 的网络，负载均衡器很快就绕开了该成员。联邦也发现了故障，但默认不调整[份额](#federation-binding)，因为贸然迁移可能压垮其他集群。现在两个 Pod 承担了全部流量。'
    poll:
      question: { en: 'member1 is cut off. By default, what happens to its two pods?', zh-CN: member1 失联了，默认情况下它的两个 Pod 会怎样？ }
      options:
        - { en: They run on, zh-CN: 留在原地运行 }
        - { en: They are moved, zh-CN: 迁移到其他成员 }
        - { en: They are stopped, zh-CN: 被停止 }
      right: 0
      whyNot:
        - en: By default the host moves nothing, because the extra pods could overload the other members.
          zh-CN: 联邦默认不做迁移，因为多出来的 Pod 可能压垮其他成员。
        - en: member1 is a complete cluster, and does not need the host to keep its pods running.
          zh-CN: member1 本身就是完整的集群，不靠联邦也能让自己的 Pod 继续运行。
    do:
      - visitors: { service: web, rate: 2 }
      - fault: { type: clusterCut, member: member1 }
    play: [clusterCut, federationReroute, federationNotReady]
    view: *overview
    subject: [member:member1]
    says:
      en: Visitors avoid member1, but its two pods are not replaced.
      zh-CN: 访客绕开了 member1，但该成员的两个 Pod 没有在别处补建。
    goal:
      - output: { of: kubectl --context karmada get cluster member1 --no-headers, contains: 'False' }
      - *divided
      - *firstRuns

  - name: { en: Failover, zh-CN: 故障转移 }
    text:
      en: Moving a lost member’s share is called **failover**. We ask for it with a policy that marks such a member NoExecute, or “move out”; a real Karmada must also be started with flags that allow it. [The shares](#federation-binding) become 0, 2 and 2. But count the pods, and you find six. The host cannot reach [member1](#member-member1) to stop the old two.
      zh-CN: 把失联成员的份额转给别的成员，叫做**故障转移**。我们再提交一条策略，给失联的成员打上表示“迁出”的 NoExecute 标记（真实的 Karmada 还要加启动参数）。[份额](#federation-binding)变成了 0、2、2。可是数一数，Pod 共有六个：联邦联系不上 [member1](#member-member1)，无法停止原来的两个 Pod。
    keywords: [failover, disaster recovery, 容灾]
    do:
      - apply: failover.yaml
    play: [federationTaint, federationEvict, federationApply]
    view: *overview
    subject: [federationBinding]
    says:
      en: The other members now run four pods, while member1 still runs its two.
      zh-CN: 其他成员共运行着四个 Pod，而 member1 上的两个仍在运行。
    goal:
      - &moved
        output: { of: *shares, equals: 2 2 }
      - *firstRuns

  - name: { en: The member returns, zh-CN: 成员恢复 }
    text:
      en: We reconnect [member1](#member-member1). Only now can the host remove its old pods, so that four are left. [The shares](#federation-binding) do not move back by themselves. Notice also that only definitions have travelled between the clusters. An application that keeps data must arrange its own copies of that data.
      zh-CN: 恢复 [member1](#member-member1) 的网络后，联邦才得以删除该成员上的旧 Pod，总数回到四个。[份额](#federation-binding)不会自动迁回。还要注意，在集群之间传递的始终只是对象的定义；应用如果有数据，得自己想办法同步。
    do:
      - fault: { type: clusterRestore, member: member1 }
    play: [federationReady, federationRemove]
    view: *overview
    subject: [member:member1]
    says:
      en: member1 is back and its old pods are removed. Nothing moves back.
      zh-CN: member1 恢复了，旧 Pod 被清理，份额不会迁回。
    goal: [*moved, *firstEmpty]

quiz:
  stop: 3
  ask:
    en: While a member is cut off from the host, someone deletes one of its web pods. Who replaces it?
    zh-CN: 某个成员与联邦失联期间，该成员上的一个 web Pod 被删除了。谁来补上？
  options:
    - text: { en: 'The host, in another member', zh-CN: 联邦在其他成员上补 }
      because: { en: 'The host hands out shares, and does not manage single pods.', zh-CN: 联邦只分配份额，不管单个 Pod。 }
    - text: { en: 'Nobody, until the link is back', zh-CN: 没人补，要等网络恢复 }
      because: { en: A member needs no host to keep what it has been given., zh-CN: 成员不靠联邦也能维持已下发的应用。 }
    - text: { en: The member itself, zh-CN: 该成员自己补 }
      right: true
      because: { en: 'It is a whole cluster, with its own Deployment and controllers.', zh-CN: 该成员是完整的集群，有自己的 Deployment 和控制器。 }
lesson: federation
docs: https://karmada.io/docs/key-features/features
