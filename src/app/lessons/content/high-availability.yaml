id: high-availability
revision: 3
title:
  en: High availability
  zh-CN: 高可用
about:
  en: Three control-plane machines, their leaders, and what happens when one or two fail.
  zh-CN: 了解三台控制平面机器、领导者选举，以及坏掉一台或两台时会发生什么。
cluster:
  controlPlanes: 3
view: flow

setup:
  - run: kubectl create deployment web --image=nginx:1.27 --replicas=3
  - run: kubectl expose deployment web --port=80
  - visitors: { service: web, rate: 10 }

tasks:
  - ask:
      en: Each machine runs a scheduler, but only the one with the star works. Select the scheduler on **cp-1** and click **Cut off from the API server**. Watch its Lease.
      zh-CN: 每台机器上都有调度器，但只有带星号的那个在工作。选中 **cp-1** 上的调度器，点击**切断与 API 服务器的连接**，留意调度器的 Lease。
    predict:
      - ask:
          en: Three machines each run a scheduler, and only the leader on cp-1 works. You are about to cut it off from the API server, although it is healthy. What happens?
          zh-CN: 三台机器上各有一个调度器，只有 cp-1 上的领导者在工作。它本身没有故障，但接下来你要切断它与 API 服务器的连接。会发生什么？
        options:
          - text:
              en: It stays the leader, and scheduling waits for it
              zh-CN: 它仍是领导者，调度暂停，等它恢复
            because:
              en: Being alive is not enough. A leader must keep renewing its Lease through the API server.
              zh-CN: 光是进程活着还不够，领导者必须不断通过 API 服务器为 Lease 续约。
          - text:
              en: It gives up, and another takes over
              zh-CN: 它自行退出，由另一个接手
            right: true
            because:
              en: Two schedulers could give the same free space to different pods. A leader therefore gives up before its Lease can expire.
              zh-CN: 两个调度器可能把同一块空闲资源分给不同的 Pod，所以领导者会赶在 Lease 过期之前退出。
          - text:
              en: The other two vote it out, and tell it to stop
              zh-CN: 另外两个投票罢免它，通知它停下
            because:
              en: Only etcd’s members vote. The schedulers never talk to each other; they only read and write a Lease.
              zh-CN: 只有 etcd 的成员才投票。调度器之间从不通信，它们只读写一个 Lease。
        experiment:
          actions:
            - fault: { type: componentStop, component: kube-scheduler/cp-2 }
            - fault: { type: componentStop, component: kube-scheduler/cp-3 }
            - fault: { type: link, a: kube-apiserver, b: kube-scheduler/cp-1, cut: true }
            - run: sleep 20
            - fault: { type: linkRestore, a: kube-apiserver, b: kube-scheduler/cp-1 }
            - run: sleep 30
            - run: kubectl get lease kube-scheduler -n kube-system -o 'jsonpath={.spec.holderIdentity} {.spec.leaseTransitions}'
            - fault: { type: componentStart, component: kube-scheduler/cp-2 }
            - fault: { type: link, a: kube-apiserver, b: kube-scheduler/cp-1, cut: true }
            - run: sleep 30
          # No other scheduler runs at first, so a transition means that cp-1 stopped by itself and came back as a new candidate.
          goal:
            - ran: { command: get lease, output: { matches: '^cp-1_\w+ 1$' } }
            - objects: { kind: lease, namespace: kube-system, name: kube-scheduler, where: { spec.holderIdentity: { matches: ^cp-2_ } } }
    hints:
      - when:
          - any: [{ fault: { type: componentStop, component: kube-scheduler/cp-1 } }, { fault: { type: componentStop, component: control-plane/cp-1 } }]
          - not: &cut { fault: { type: link, b: kube-scheduler/cp-1, cut: true } }
        text:
          en: You stopped the scheduler, but it must keep running and lose only its link. Press Undo, and cut it off instead.
          zh-CN: 你把调度器停掉了，而这里要让它继续运行，只断开连接。请点击“撤销”，改为切断连接。
      - text:
          en: Or use “Faults”, then “Cut a link”, and choose the link to kube-scheduler/cp-1.
          zh-CN: 也可以打开“故障”菜单，切断 kube-scheduler/cp-1 的连接。
    wanted:
      en: The scheduler on cp-1 cut off, until its Lease has run out.
      zh-CN: cp-1 上的调度器保持断开，直到它的 Lease 到期。
    goal:
      - *cut
      - objects: { kind: lease, namespace: kube-system, name: kube-scheduler, where: { spec.holderIdentity: { matches: '^cp-[23]_' } } }
    solution:
      - fault: { type: link, a: kube-apiserver, b: kube-scheduler/cp-1, cut: true }
      - run: sleep 20
    learned:
      en: The leader did not renew its Lease, so a standby took it. A leader that is cut off stops itself a few seconds before its Lease expires.
      zh-CN: 领导者没能续约 Lease，于是备用实例接手了。断连的领导者会在 Lease 过期前几秒自行退出。

  - ask:
      en: The Lease is an ordinary object, called `kube-scheduler`, in the namespace `kube-system`. Read it. For how many seconds does it last without a renewal?
      zh-CN: 这个 Lease 是个普通的对象，名叫 `kube-scheduler`，位于 `kube-system` 命名空间。查看一下：如果不续约，Lease 的有效期是多少秒？
    view: flow
    hints:
      - when: { answer: { is: [15s, 15 s, 15 seconds, 15秒, 15 秒] } }
        text:
          en: Enter only the number, without a unit.
          zh-CN: 只填数字，不用带单位。
      - text:
          en: Print it as YAML, and look for a duration under `spec`.
          zh-CN: 以 YAML 格式输出这个 Lease，在 `spec` 下找表示时长的字段。
      - text:
          en: Type `$ kubectl get lease kube-scheduler -n kube-system -o yaml`, and read `leaseDurationSeconds`.
          zh-CN: 输入 `$ kubectl get lease kube-scheduler -n kube-system -o yaml`，查看 `leaseDurationSeconds`。
    wanted:
      en: In the answer box, the Lease’s duration in seconds.
      zh-CN: 在答案框里填入 Lease 的有效秒数。
    goal:
      answer: { from: "kubectl get lease kube-scheduler -n kube-system -o 'jsonpath={.spec.leaseDurationSeconds}'" }
    learned:
      en: That is how long a standby waits before it takes over. `holderIdentity` names the leader, and `renewTime` is its last sign of life.
      zh-CN: 备用实例要等这么久才会接手。`holderIdentity` 记着谁是领导者，`renewTime` 是它最近一次续约的时间。

  - ask:
      en: 'Now lose a whole machine: click the power switch of **cp-1**. Then test the cluster by scaling `web` to four.'
      zh-CN: 现在让一整台机器出故障：点击 **cp-1** 的电源开关。然后把 `web` 扩容到四个副本，检验集群是否正常。
    hints:
      - when:
          - any: [{ fault: { type: componentStop, component: control-plane/cp-2 } }, { fault: { type: componentStop, component: control-plane/cp-3 } }]
          - not: { output: { of: kubectl get deployment web, exitCode: 0 } }
        text:
          en: You have powered off cp-2 or cp-3, and the API does not answer. In this task, both must be on.
          zh-CN: 你给 cp-2 或 cp-3 断过电，现在 API 没有响应。在这个任务里，这两台都要保持通电。
      - text:
          en: The load balancer needs a few seconds to notice. If your command fails, repeat it.
          zh-CN: 负载均衡器要过几秒才能察觉。如果命令失败了，再执行一次。
      - text:
          en: Type `$ kubectl scale deployment web --replicas=4`
          zh-CN: 输入 `$ kubectl scale deployment web --replicas=4`
    wanted:
      en: cp-1 powered off, and four ready pods of `web`.
      zh-CN: cp-1 已断电，`web` 有四个就绪的 Pod。
    steps:
      - text:
          en: Power off cp-1
          zh-CN: 给 cp-1 断电
        entries: [1]
      - text:
          en: Scale `web` to four
          zh-CN: 把 `web` 扩到四个副本
        entries: [2]
    goal:
      - fault: { type: componentStop, component: control-plane/cp-1 }
      - objects: { kind: deployment, name: web, where: { status.readyReplicas: 4 } }
    solution:
      - fault: { type: componentStop, component: control-plane/cp-1 }
      - run: sleep 30
      - run: kubectl scale deployment web --replicas=4
    learned:
      en: The load balancer moves cp-1’s clients to the other API servers, and standbys take over its Leases. Two etcd members of three are a quorum, so writes are still stored.
      zh-CN: 负载均衡器会把 cp-1 的客户端转到其他 API 服务器，cp-1 持有的 Lease 由备用实例接手。三个 etcd 成员还剩两个，仍达到法定人数，所以写入照常进行。

  - ask:
      en: Power off **cp-2** as well. Then try to scale `web` to five.
      zh-CN: 把 **cp-2** 也断电，再试着把 `web` 扩容到五个副本。
    hints:
      - when:
          - ran: { command: scale, exitCode: 1 }
          - not: &refused { ran: { command: 'scale.*(\bweb .*replicas[= ]5\b|replicas[= ]5 .*\bweb\b)', exitCode: 1 } }
        text:
          en: 'The command is meant to fail, but it must name `web` and five replicas: `$ kubectl scale deployment web --replicas=5`'
          zh-CN: 命令失败是正常的，但名字须是 `web`，副本数须是五：`$ kubectl scale deployment web --replicas=5`
      - text:
          en: Each machine has its own power switch. Use it before you type the command.
          zh-CN: 每台机器都有自己的电源开关。先断电，再输入命令。
      - text:
          en: Type `$ kubectl scale deployment web --replicas=5`
          zh-CN: 输入 `$ kubectl scale deployment web --replicas=5`
    wanted:
      en: cp-1 and cp-2 both off, and after that a `kubectl scale` of `web` to five.
      zh-CN: cp-1 和 cp-2 都已断电，之后再用 `kubectl scale` 把 `web` 扩到五个副本。
    steps:
      - text:
          en: Power off cp-2
          zh-CN: 给 cp-2 断电
        entries: [1]
      - text:
          en: After that, try to scale `web` to five
          zh-CN: 断电之后，试着把 `web` 扩到五个副本
        entries: [2]
    goal:
      - fault: { type: componentStop, component: control-plane/cp-2 }
      - *refused
    solution:
      - fault: { type: componentStop, component: control-plane/cp-2 }
      - run: sleep 30
      - run: kubectl scale deployment web --replicas=5
    learned:
      en: One etcd member is no quorum, even if everything on its machine runs. It cannot tell whether the other two are dead or carrying on without it.
      zh-CN: 即使这台机器上的组件都在运行，仅剩的一个 etcd 成员也达不到法定人数。它无从判断另外两个成员是停了，还是仍在撇开它继续工作。

  - ask:
      en: Visitors have been using `web` all along. The card **Visitors** shows how they are doing now, while the chart also counts the past. How many of their requests are failing now? Enter the number.
      zh-CN: 一直有访客在访问 `web`。**访客**卡片显示的是当前的情况，图表里还算上了之前的请求。现在有多少请求失败？请填入数字。
    view: apps
    hints:
      - text:
          en: Follow a request from the visitors to a pod. Does it pass through the control plane?
          zh-CN: 想一想请求从访客到 Pod 的路径：它经过控制平面吗？
    wanted:
      en: In the answer box, the number of requests that fail now.
      zh-CN: 在答案框里填入现在失败的请求数。
    goal:
      answer: { is: [0, 0%, 0 %, none, zero, 零, 0个, 0 个] }
    learned:
      en: Requests go from a node straight to a pod, by rules that are already in place. Only the API is down, so a lost pod would not be replaced.
      zh-CN: 请求按早已写好的规则，从节点直接到达 Pod。不可用的只是 API，所以这时 Pod 没了也不会补建。

  - ask:
      en: Power one machine on again, and scale `web` to five once more.
      zh-CN: 给其中一台机器重新通电，再次尝试把 `web` 扩容到五个副本。
    view: flow
    hints:
      - text:
          en: The machine needs a moment to start. If your command fails, repeat it.
          zh-CN: 机器启动需要一点时间。如果命令失败了，再执行一次。
      - text:
          en: Type `$ kubectl scale deployment web --replicas=5`
          zh-CN: 输入 `$ kubectl scale deployment web --replicas=5`
    wanted:
      en: A working control plane, and five ready pods of `web`.
      zh-CN: 控制平面恢复工作，`web` 有五个就绪的 Pod。
    steps:
      - text:
          en: Power one machine on
          zh-CN: 给一台机器通电
        goal:
          fault: { type: componentStart }
      - text:
          en: Scale `web` to five
          zh-CN: 把 `web` 扩到五个副本
        entries: [1]
    goal:
      objects: { kind: deployment, name: web, where: { status.readyReplicas: 5 } }
    solution:
      - fault: { type: componentStart, component: control-plane/cp-2 }
      - run: sleep 40
      - run: kubectl scale deployment web --replicas=5
    learned:
      en: With a quorum, etcd accepted writes again and new leaders took the Leases. Nothing that had been stored was lost.
      zh-CN: 达到法定人数后，etcd 恢复写入，新的领导者接过了 Lease。已经写入的数据一条也没丢。

debrief:
  en: All API servers work at once behind a load balancer, while controller managers and schedulers each elect one leader through a Lease. etcd needs a majority, so three machines survive the loss of one.
  zh-CN: 多个 API 服务器在负载均衡器后面同时工作，控制器管理器和调度器则各自通过 Lease 选出一个领导者。etcd 需要过半成员可用，所以三台机器中允许有一台故障。
ability:
  en: Say what still works when control-plane machines fail.
  zh-CN: 说出控制平面的机器故障后，哪些功能仍然可用。
docs: /docs/setup/production-environment/tools/kubeadm/ha-topology/
