same: id title cluster view files setup
about:
  en: How etcd survives the loss of a member, and what happens when it loses two.
  zh-CN: etcd 少一个成员为什么没事，少两个又会怎样。
tasks:
  - from: 3
    same: goal
    ask:
      en: "This cluster keeps three copies of its state: etcd has one leader and two followers. Stop etcd-1, a follower: “Faults”, then “Stop a control plane component”."
      zh-CN: 这个集群把状态存了三份：etcd 有三个成员，一个 leader，两个 follower。停掉其中的 follower etcd-1：“故障”→“停止控制平面的组件”。
    solution:
      fault:
        type: componentStop
        component: etcd/etcd-1
    learned:
      en: "Nothing was disrupted. A write only needs a quorum, a majority of the members: the leader and one follower make two out of three."
      zh-CN: 谁都没有察觉。leader 只需要多数成员（法定人数，quorum）确认写入，它自己加上一个 follower，就是三个里的两个。
  - ask:
      en: "See for yourself: scale to four web servers."
      zh-CN: 亲自试试：把 Web 服务器改成四个。
    hint:
      en: "`kubectl scale deployment web --replicas=4`"
      zh-CN: "`kubectl scale deployment web --replicas=4`"
    goal:
      objects:
        kind: deployment
        name: web
        where:
          status.readyReplicas: 4
    solution:
      run: kubectl scale deployment web --replicas=4
    learned:
      en: Every change to an object was a write, and each was committed by two members.
      zh-CN: 对象的每次变更都是一次写入，每次都由两个成员确认后提交。
  - from: 2
    same: ask hint goal solution learned
  - from: 3
    same: goal solution
    ask:
      en: Now stop the leader, marked with a star. To see the votes, open the “Overview” menu and choose Messages.
      zh-CN: 现在停掉 leader，就是带星号的那个。想看投票过程，可以打开“概要”菜单，切换到消息级别。
    learned:
      en: After a second or two without a heartbeat, a follower started an election. It won a majority and is the leader for a new term.
      zh-CN: 一两秒听不到心跳后，一个 follower 开始拉票，得到多数票，成为新任期的 leader。
  - from: 4
    same: ask experiment
    options:
      - text:
          en: A follower committed it
          zh-CN: 由 follower 写入
        because:
          en: Then two followers could commit conflicting entries. Only the leader adds new entries to the log.
          zh-CN: 那样两个 follower 就可能在同一处写下不同的内容。只有 leader 能往日志里写。
      - text:
          en: It waited for the new leader
          zh-CN: 等新 leader 选出来
        right: true
        because:
          en: An election ends well before a request times out. But a write that went to the old leader, in the second or two before anyone noticed that it was gone, is lost and must be retried.
          zh-CN: 选举远比请求超时要快。不过，在大家发现旧 leader 停止之前的一两秒里，转发给它的写入会丢失，需要重试。
  - from: 5
    same: learned
    ask:
      en: One of the three is down. Stop another one, and then try to change something.
      zh-CN: 三个已经少了一个。再停一个，然后试着改点什么。
    goal:
      output:
        of: kubectl get componentstatuses -o 'jsonpath={.items[*].conditions[*].status}'
        equals: True True False False False
    solution:
      fault:
        type: componentStop
        component: etcd/etcd-1
  - from: 3
    same: goal
    ask:
      en: Start one of the two stopped members.
      zh-CN: 把其中一个重新启动。
    hint:
      en: “Faults”, then “Start a control plane component”.
      zh-CN: “故障”→“启动控制平面的组件”。
    solution:
      fault:
        type: componentStart
        component: etcd/etcd-1
    learned:
      en: "Quorum is restored: the two members elected a leader, and everything resumed where it left off. Nothing had to be repaired."
      zh-CN: 又有两个了：它们选出 leader，一切从原处继续，不用谁来修复。
