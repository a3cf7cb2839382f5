id: two-of-three
revision: 3
title:
  en: Two out of three
  zh-CN: 三个里有两个就行
about:
  en: How the three members of etcd agree through Raft, and what happens when they fail.
  zh-CN: etcd 的三个成员如何通过 Raft 达成一致，成员出故障时又会怎样。
cluster:
  nodes: 3
  etcdMembers: 3
view: flow

files:
  - name: servers.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
                resources:
                  requests:
                    cpu: 100m
                    memory: 64Mi

setup:
  - apply: servers.yaml

tasks:
  - ask:
      en: 'etcd keeps three copies of the state, with one leader and two followers. Stop a follower, such as etcd-1: “Faults”, then “Stop a control plane component”. Then scale `web` to four.'
      zh-CN: etcd 把状态存了三份：一个领导者，两个跟随者。停掉一个跟随者，比如 etcd-1：“故障”→“停止控制平面的组件”。然后把 `web` 扩容到四个副本。
    hints:
      - &other
        when: { output: { of: "kubectl get componentstatuses -o 'jsonpath={.items[*].conditions[*].status}'", matches: '^(True )?False' } }
        text:
          en: You have stopped a component that is not a member of etcd. Start it again, and choose one whose name begins with `etcd`.
          zh-CN: 你停掉的组件不是 etcd 的成员。请重新启动它，再选一个名字以 `etcd` 开头的组件。
      - when: &lostLeader
          any:
            - fault: { type: componentStop, component: etcd/etcd-2 }
            - all:
                - fault: { type: componentStop, component: etcd/etcd-0 }
                - fault: { type: componentStop, component: etcd/etcd-1 }
        text:
          en: You have stopped etcd-2, which was the leader, or both followers. That comes later. Press Undo, and stop only one member without a star.
          zh-CN: 你停掉的是原来的领导者 etcd-2，或者两个跟随者都停过了，这是后面的任务。请点击“撤销”，只停掉一个不带星号的成员。
      - text:
          en: Stop the member first, so that the write has to do without it.
          zh-CN: 先停掉这个成员，再看写入是否仍能完成。
      - text:
          en: Type `$ kubectl scale deployment web --replicas=4`
          zh-CN: 输入 `$ kubectl scale deployment web --replicas=4`
    wanted:
      en: One follower stopped, and four ready pods of `web`.
      zh-CN: 只停止一个跟随者，`web` 有四个就绪的 Pod。
    steps:
      - text:
          en: Stop one follower
          zh-CN: 停止一个跟随者
        entries: [2, 3]
      - text:
          en: Scale `web` to four
          zh-CN: 把 `web` 扩到四个副本
        entries: [1]
    goal:
      - objects: { kind: deployment, name: web, where: { status.readyReplicas: 4 } }
      - output:
          of: kubectl get componentstatuses -o 'jsonpath={.items[*].conditions[*].status}'
          matches: ^True True (False True|True False) True$
      - not: *lostLeader
    solution:
      - fault: { type: componentStop, component: etcd/etcd-1 }
      - run: kubectl scale deployment web --replicas=4
    nearMisses:
      - actions:
          - fault: { type: componentStop, component: etcd/etcd-2 }
          - run: kubectl scale deployment web --replicas=4
    learned:
      en: The members agree through **Raft**, a consensus algorithm. The leader adds each write to a log and sends it to the followers. The write is committed once a quorum, more than half of the members, has it.
      zh-CN: 成员之间靠共识算法 **Raft** 达成一致：领导者把每次写入追加到日志，再发给跟随者。只要达到法定人数（quorum），即过半的成员保存了这次写入，就算提交成功。

  - ask:
      en: Start the stopped member again, and watch it catch up.
      zh-CN: 重新启动刚才停掉的成员，看它怎样追上进度。
    hint:
      en: “Faults”, then “Start a control plane component”.
      zh-CN: “故障”→“启动控制平面的组件”。
    wanted:
      en: All members of etcd and all other components running.
      zh-CN: etcd 的所有成员和其他组件都在运行。
    goal:
      output:
        of: kubectl get componentstatuses -o 'jsonpath={.items[*].conditions[*].status}'
        matches: ^(True ?){5}$
    solution:
      fault: { type: componentStart, component: etcd/etcd-1 }
    learned:
      en: The leader sent it the log entries it had missed. All three members are in sync again.
      zh-CN: 领导者向该成员补发了缺失的日志。现在三个成员又完全一致了。

  - ask:
      en: Now stop the leader, marked with a star. To see the votes, open the “Overview” menu and choose Messages.
      zh-CN: 现在停掉领导者，就是带星号的那个成员。想看投票过程，可以打开“概要”菜单，切换到消息级别。
    hints:
      - *other
      - when:
          - any:
              - fault: { type: componentStop, component: etcd/etcd-0 }
              - fault: { type: componentStop, component: etcd/etcd-1 }
          - not: { output: { of: "kubectl get componentstatuses -o 'jsonpath={.items[*].conditions[*].status}'", matches: '^(True ?){5}$' } }
        text:
          en: You have stopped a follower, and losing one needs no election. Press Undo, and stop only the member with the star.
          zh-CN: 你停掉了一个跟随者，而少一个跟随者并不需要选举。请点击“撤销”，只停掉带星号的那个成员。
      - text:
          en: “Faults”, then “Stop a control plane component”.
          zh-CN: “故障”→“停止控制平面的组件”。
    wanted:
      en: Only etcd-2 stopped, which led when this task began.
      zh-CN: 只停止 etcd-2，也就是本任务开始时的领导者。
    goal:
      output:
        of: kubectl get componentstatuses -o 'jsonpath={.items[*].conditions[*].status}'
        equals: True True True True False
    solution:
      fault: { type: componentStop, component: etcd/etcd-2 }
    nearMisses:
      - actions: { fault: { type: componentStop, component: etcd/etcd-0 } }
    learned:
      en: Raft also elects the leader. If the followers hear no heartbeat for a second or two, one starts an election, and with a majority it leads for a new term.
      zh-CN: 领导者也由 Raft 选出。跟随者一两秒收不到心跳，就会发起选举，得票过半者成为新任期的领导者。

  - ask:
      en: When the leader stops, etcd has none for a moment. What happens to a write that arrives during the election?
      zh-CN: 领导者停止后，etcd 会有一小段时间没有领导者。选举期间到达的写入会怎样？
    options:
      - text:
          en: A follower commits it
          zh-CN: 由某个跟随者提交
        because:
          en: Then two followers could commit conflicting entries. Only the leader adds new entries to the log.
          zh-CN: 那样两个跟随者就可能在同一处写下不同的内容。只有领导者能往日志里写。
      - text:
          en: It waits for the new leader
          zh-CN: 等新领导者选出来
        right: true
        because:
          en: An election ends well before a request times out. But a write that went to the old leader, in the second or two before anyone noticed that it was gone, is lost and must be retried.
          zh-CN: 选举很快就会结束，请求不至于超时。不过，在其他成员发现旧领导者停止之前的一两秒里，转发给旧领导者的写入会丢失，需要重试。
      - text:
          en: It fails at once with an error
          zh-CN: 立刻报错，写入失败
        because:
          en: The request is held while there is no leader. It fails only if none is elected before it times out.
          zh-CN: 没有领导者时，请求会先等着。只有到超时还没选出领导者，请求才会失败。
    experiment:
      # The cluster counts as idle 12 seconds after a write, so the next write arrives just after etcd-2 starts, before a leader is elected.
      actions:
        - run: kubectl create rolebinding writer --clusterrole=edit --serviceaccount=default:default
        - run: >-
            kubectl run writer --image=curlimages/curl:8.14.1 --command -- sh -c 'while sleep 12.02; do
            curl -sk -o /dev/null -w "%{http_code} %{time_total}\n" -H "Content-Type: application/json"
            -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)"
            -d "{\"metadata\":{\"generateName\":\"note-\"}}" https://kubernetes/api/v1/namespaces/default/configmaps; done'
        - fault: { type: componentStop, component: etcd/etcd-1 }
        - fault: { type: componentStart, component: etcd/etcd-2 }
      goal:
        output: { of: kubectl logs writer, matches: '(?m)^201 ([1-9]|0\.[1-9])' }

  - ask:
      en: One of the three is down. Stop another one. Then try to list the pods.
      zh-CN: 三个成员已经少了一个。再停一个，然后试着列出 Pod。
    predict:
      - ask:
          en: You are about to stop a second member of etcd. The last one has a full copy of the data. What can kubectl still do then?
          zh-CN: 接下来你要再停掉一个 etcd 成员。剩下的那个成员有完整的数据。到时 kubectl 还能做什么？
        options:
          - text:
              en: Read and write, as the last one will lead
              zh-CN: 读写都行，剩下的那个会当领导者
            because:
              en: It needs two votes to lead. The stopped members still count towards the total of three.
              zh-CN: 当领导者需要两票。停掉的成员仍计入总数，总数还是三个。
          - text:
              en: Read objects, but not change them
              zh-CN: 能读取对象，但不能修改
            because:
              en: An ordinary read must return the latest data. A member alone cannot know whether the other two have gone on without it.
              zh-CN: 普通的读取必须返回最新的数据。孤立的成员无从知道另外两个成员是否又写入了新数据。
          - text:
              en: Neither read nor write
              zh-CN: 既不能读，也不能写
            right: true
            because:
              en: Even a read is confirmed with a quorum, so that it never returns outdated data.
              zh-CN: 连读取也要经法定人数确认，这样才不会返回过时的数据。
        experiment:
          actions:
            - fault: { type: componentStop, component: etcd/etcd-1 }
            - run: kubectl get pods
            - run: kubectl scale deployment web --replicas=5
            - run: sleep 90
          goal:
            - ran: { command: get pods, exitCode: 1 }
            - ran: { command: scale, exitCode: 1 }
    hints:
      - text:
          en: “Faults”, then “Stop a control plane component”.
          zh-CN: “故障”→“停止控制平面的组件”。
      - text:
          en: Type `$ kubectl get pods`, and wait for its answer.
          zh-CN: 输入 `$ kubectl get pods`，等它返回。
    wanted:
      en: Two members of etcd stopped, and after that a kubectl command.
      zh-CN: 停止 etcd 的两个成员，之后再运行一条 kubectl 命令。
    steps:
      - text:
          en: Stop a second member of etcd
          zh-CN: 再停止 etcd 的一个成员
        entries: [2]
      - text:
          en: Try to list the pods
          zh-CN: 试着列出 Pod
        entries: [1]
    goal:
      - ran: { command: ^kubectl, exitCode: 1 }
      - output:
          of: kubectl get componentstatuses -o 'jsonpath={.items[*].conditions[*].status}'
          equals: True True False False False
    solution:
      - fault: { type: componentStop, component: etcd/etcd-1 }
      - run: kubectl get pods
    learned:
      en: 'One member is not a quorum, so it commits nothing, and kubectl’s requests time out. But all pods keep running: kubelets do not need etcd for that.'
      zh-CN: 只剩一个成员时达不到法定人数，什么都提交不了，kubectl 的请求都会超时。但所有 Pod 照常运行，因为 kubelet 运行 Pod 不需要 etcd。

  - ask:
      en: 'Start one of the two stopped members. Then check that writes work again: scale `web` to five.'
      zh-CN: 启动两个已停止成员中的一个。然后确认写入已经恢复：把 `web` 扩容到五个副本。
    hints:
      - text:
          en: “Faults”, then “Start a control plane component”.
          zh-CN: “故障”→“启动控制平面的组件”。
      - text:
          en: Type `$ kubectl scale deployment web --replicas=5`
          zh-CN: 输入 `$ kubectl scale deployment web --replicas=5`
    wanted:
      en: Two members of etcd running, and five ready pods of `web`.
      zh-CN: etcd 有两个成员在运行，`web` 有五个就绪的 Pod。
    steps:
      - text:
          en: Start a stopped member
          zh-CN: 启动一个已停止的成员
        goal:
          fault: { type: componentStart }
      - text:
          en: Scale `web` to five
          zh-CN: 把 `web` 扩到五个副本
        entries: [1]
    goal:
      objects: { kind: deployment, name: web, where: { status.readyReplicas: 5 } }
    solution:
      - fault: { type: componentStart, component: etcd/etcd-1 }
      - run: kubectl scale deployment web --replicas=5
    learned:
      en: 'Quorum is restored: the two members elected a leader, and everything resumed where it left off. Nothing had to be repaired.'
      zh-CN: 法定人数恢复了：两个成员选出领导者，一切从中断处继续，不需要任何修复。

debrief:
  en: With Raft, etcd elects a leader and commits a write once a majority has it. Three members therefore survive the loss of one, and five the loss of two.
  zh-CN: etcd 用 Raft 选出领导者，每次写入都要由过半的成员保存后才提交。所以三个成员可以坏一个，五个成员可以坏两个。
ability:
  en: Say how many members etcd can lose, and why.
  zh-CN: 说出 etcd 最多能失去几个成员，以及原因。
docs: /docs/tasks/administer-cluster/configure-upgrade-etcd/
