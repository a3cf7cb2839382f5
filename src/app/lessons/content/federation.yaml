id: federation
revision: 2
title:
  en: One application, three clusters
  zh-CN: 一个应用，三个集群
about:
  en: Spread an application over clusters in three zones, and then lose one of them.
  zh-CN: 把应用分发到三个可用区的集群，再让其中一个失联。
cluster:
  nodes: 2
  options:
    federation.members: '3'
view: apps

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
            replicaSchedulingType: Divided
            replicaDivisionPreference: Weighted
            weightPreference:
              staticWeightList:
                - targetCluster: {clusterNames: [member1]}
                  weight: 1
                - targetCluster: {clusterNames: [member2, member3]}
                  weight: 1

setup:
  - run: kubectl create deployment web --image=nginx:1.27 --replicas=8
  - run: kubectl expose deployment web --port=80

tasks:
  - ask:
      en: The host stores Deployment `web` with eight replicas, but no pod runs anywhere. Change `policy.yaml` so that member1 gets half of them and the others a quarter each, and apply it.
      zh-CN: 联邦控制平面上保存着有八个副本的 Deployment `web`，但各集群都没有 Pod。修改 `policy.yaml`，让 member1 分到一半，另外两个各分四分之一，然后应用。
    hints:
      - text:
          en: Replicas are divided by `weight`. The second entry gives its weight to each of its two clusters.
          zh-CN: 副本按 `weight` 分配。第二个条目的权重对其中两个集群分别生效。
      - when:
          - output: { of: "kubectl --context karmada get resourcebinding web-deployment -o 'jsonpath={.spec.clusters[*].replicas}'", matches: '\d' }
          - not: { output: { of: "kubectl --context karmada get resourcebinding web-deployment -o 'jsonpath={.spec.clusters[*].replicas}'", equals: 4 2 2 } }
        text:
          en: The policy divides the replicas, but not as 4, 2 and 2. member1 needs twice the weight of each other member.
          zh-CN: 策略已经分配了副本，但不是 4、2、2。member1 的权重应当是其他每个成员的两倍。
      - text:
          en: 'Give member1 `weight: 2`, and apply the file under **All clusters**.'
          zh-CN: '给 member1 写上 `weight: 2`，在**全部集群**下应用这个文件。'
    wanted:
      en: 'Eight ready replicas: four in member1, and two in each of the others.'
      zh-CN: 八个就绪的副本：member1 四个，另外两个成员各两个。
    goal:
      - output:
          of: kubectl --context karmada get resourcebinding web-deployment -o 'jsonpath={.spec.clusters[*].replicas}'
          equals: 4 2 2
      - output:
          of: kubectl --context karmada get deployment web -o 'jsonpath={.status.readyReplicas}'
          equals: '8'
    solution:
      apply: policy.yaml
      replace: [{ from: 'weight: 1', to: 'weight: 2' }]
    learned:
      en: The policy selects the template, the ResourceBinding records each cluster’s share, and a Work carries it to the member. This is Karmada. Older books use KubeFed, which was archived in 2023.
      zh-CN: 策略选中模板，ResourceBinding 记录每个集群的份额，再由 Work 把份额下发到成员集群。这里用的是 Karmada；旧教材里的 KubeFed 已于 2023 年归档。

  - ask:
      en: Each member is a whole cluster. Click **member2** to enter it, or give kubectl `--context member2`. How many replicas does its own Deployment `web` ask for?
      zh-CN: 每个成员都是一个完整的集群。点击 **member2** 进入，或者给 kubectl 加上 `--context member2`。该集群的 Deployment `web` 要求几个副本？
    hints:
      - text:
          en: Type `$ kubectl --context member2 get deployment web`
          zh-CN: 输入 `$ kubectl --context member2 get deployment web`
    wanted:
      en: In the answer box, the `replicas` of `web` in member2.
      zh-CN: 在答案框里填入 member2 中 `web` 的 `replicas`。
    goal:
      answer: { from: "kubectl --context member2 get deployment web -o 'jsonpath={.spec.replicas}'" }
    learned:
      en: The member has an ordinary Deployment, and its own scheduler chose the nodes. Karmada only chooses clusters.
      zh-CN: 成员集群里只是普通的 Deployment，节点由该集群的调度器选择。Karmada 只负责选集群。

  - ask:
      en: Under **All clusters**, press **Send visitors to web**. They come through a load balancer in front of all three members.
      zh-CN: 在**全部集群**中点击**向 web 发送访客流量**。请求经同一个负载均衡器分发给三个成员。
    wanted:
      en: Visitors on the Service `web`.
      zh-CN: 有访客在访问 Service `web`。
    goal:
      traffic: { service: web }
    solution:
      visitors: { service: web, rate: 2 }

  - ask:
      en: A whole zone can fail. Press **Cut off** on member1, and watch until Karmada has noticed.
      zh-CN: 整个可用区都可能出故障。点击 member1 上的**断开**，等待 Karmada 察觉。
    predict:
      - ask:
          en: You are about to cut off member1, which runs four of the eight replicas. With its default settings, what will Karmada do about those four?
          zh-CN: member1 运行着八个副本中的四个，接下来你要断开它。在默认配置下，Karmada 会怎样处理这四个副本？
        options:
          - text:
              en: Leave them with member1
              zh-CN: 仍然留给 member1
            right: true
            because:
              en: A cluster that does not answer may be running well, and moving everything could overload the others.
              zh-CN: 没有响应的集群也许运行正常，贸然迁走全部副本，还可能压垮其他集群。
          - text:
              en: Start them in the other members
              zh-CN: 在其他成员里重新启动
            because:
              en: A cluster does that for a lost node, after five minutes. Karmada does it for a lost cluster only if you ask for it.
              zh-CN: 节点失联五分钟后，集群会这么做。但集群失联时，除非你明确要求，否则 Karmada 不会这么做。
          - text:
              en: Stop them until member1 is back
              zh-CN: 先停掉，等 member1 恢复
            because:
              en: Karmada has no way to reach them, and a member needs no host to keep its pods running.
              zh-CN: Karmada 已经联系不上这些副本，而成员集群不靠联邦控制平面也能让 Pod 继续运行。
        experiment:
          actions:
            - visitors: { service: web, rate: 0 }
            - &cut { fault: { type: clusterCut, member: member1 } }
            - run: sleep 420
          goal:
            - &noticed { output: { of: kubectl --context karmada get cluster member1 --no-headers, contains: 'False' } }
            - output: { of: "kubectl --context karmada get resourcebinding web-deployment -o 'jsonpath={.spec.clusters[*].replicas}'", equals: 4 2 2 }
            - output: { of: "kubectl --context member1 get deployment web -o 'jsonpath={.status.readyReplicas}'", equals: '4' }
    wanted:
      en: member1 cut off, until Karmada reports it as not ready.
      zh-CN: member1 保持断开，直到 Karmada 报告它未就绪。
    goal: *noticed
    solution: *cut
    learned:
      en: The load balancer avoids member1 within seconds. But its four replicas are out of reach, and the rest carry all the load.
      zh-CN: 负载均衡器几秒内就绕开了 member1。但该集群的四个副本已无法访问，全部负载都压在其余副本上。

  - ask:
      en: Switch **Failover** on, so that all eight replicas run in the clusters that are left.
      zh-CN: 打开**故障转移**，让八个副本全部运行在剩下的集群里。
    hints:
      - text:
          en: The switch is at the top of the host. member1 must still be cut off.
          zh-CN: 开关在联邦控制平面的右上方。member1 必须仍处于断开状态。
    wanted:
      en: Eight ready replicas, assigned only to member2 and member3.
      zh-CN: 八个就绪的副本，只分配给 member2 和 member3。
    goal:
      - output:
          of: kubectl --context karmada get resourcebinding web-deployment -o 'jsonpath={.spec.clusters[*].name}'
          equals: member2 member3
      - output:
          of: kubectl --context karmada get deployment web -o 'jsonpath={.status.readyReplicas}'
          equals: '8'
    solution:
      run: kubectl apply -f failover.yaml --context karmada
      files:
        - name: failover.yaml
          text: |
            apiVersion: policy.karmada.io/v1alpha1
            kind: ClusterTaintPolicy
            metadata:
              name: failover
            spec:
              addOnConditions:
                - { conditionType: Ready, operator: NotIn, statusValues: ["True"] }
              removeOnConditions:
                - { conditionType: Ready, operator: In, statusValues: ["True"] }
              taints:
                - { key: cluster.karmada.io/not-ready, effect: NoExecute }
    learned:
      en: The switch applies a ClusterTaintPolicy. Its NoExecute taint evicts the workload from a cluster, as a node’s taint evicts pods. Real Karmada also needs two flags to allow that.
      zh-CN: 这个开关应用了一条 ClusterTaintPolicy。该策略的 NoExecute 污点会把工作负载逐出集群，就像节点污点驱逐 Pod 一样。真实的 Karmada 还需要开启两个参数才会这样做。

  - ask:
      en: Leave member1 cut off. The host reports eight ready replicas. How many pods of `web` really run, in all three members together?
      zh-CN: 让 member1 保持断开。联邦控制平面报告有八个副本就绪。三个成员加起来，实际运行着多少个 `web` 的 Pod？
    hints:
      - when: { answer: { is: 8 } }
        text:
          en: Eight is what the host can see. member1 is cut off, but has not stopped.
          zh-CN: 八个是联邦控制平面看得到的数量。member1 只是断开了，并没有停止运行。
      - text:
          en: 'Ask each member, also the one that is cut off: `$ kubectl --context member1 get pods`'
          zh-CN: 每个成员都查一遍，包括已断开的成员：`$ kubectl --context member1 get pods`
    wanted:
      en: In the answer box, the sum of the web pods in all three members.
      zh-CN: 在答案框里填入三个成员里 web 的 Pod 总数。
    goal:
      answer: { is: ['12', twelve, 十二] }
    learned:
      en: While member1 is cut off, the host cannot delete its four pods, and a member runs on without the host. After **Reconnect**, Karmada removes them.
      zh-CN: member1 断开期间，联邦控制平面连不上它，删不掉那四个 Pod，而成员集群自己照样运行。点击**恢复**，Karmada 就会清理这些 Pod。

debrief:
  en: A federation does for clusters what a cluster does for nodes. Failover is off by default, because a cluster that looks dead may still be running your application.
  zh-CN: 集群统一管理多个节点，联邦则统一管理多个集群。故障转移默认关闭，因为看似宕机的集群可能仍在运行你的应用程序。
ability:
  en: Spread an application over several clusters, and move it when one fails.
  zh-CN: 把应用分布到多个集群，并在集群故障时转移应用。
docs: /docs/setup/best-practices/multiple-zones/
