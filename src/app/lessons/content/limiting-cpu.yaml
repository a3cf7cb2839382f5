id: limiting-cpu
revision: 2
title:
  en: Limiting CPU
  zh-CN: 限制 CPU
about:
  en: Give a busy process a quota with a cgroup, as a CPU limit does.
  zh-CN: 用 cgroup 给繁忙的进程设置配额，CPU 限制就是这样实现的。
cluster:
  nodes: 1
view: node
nodeDetails: [cgroups]

tasks:
  - ask:
      en: 'Log in with `ssh node-1` and start a program that only burns CPU: `$ busyloop &`. Watch it with `$ top`, and press `q` to leave.'
      zh-CN: 用 `ssh node-1` 登录，启动一个只消耗 CPU 的程序：`$ busyloop &`。用 `$ top` 观察它，按 `q` 退出。
    wanted:
      en: A running `busyloop` on node-1.
      zh-CN: '`busyloop` 在 node-1 上运行。'
    goal:
      output:
        of: ssh node-1 pgrep busyloop
        matches: \d
    hints:
      - text:
          en: Type it at the node’s prompt. The `&` keeps it running in the background.
          zh-CN: 要在节点的提示符下输入。`&` 让它在后台继续运行。
    solution:
      run: ssh node-1 'busyloop &'
    learned:
      en: Its two threads keep two CPUs busy, which top shows as 200 %. Nothing holds it back yet.
      zh-CN: 程序的两个线程占满了两个 CPU，top 显示为 200%。目前它不受任何限制。

  - ask:
      en: 'A cgroup is a directory. Make one, `$ mkdir /sys/fs/cgroup/cpudemo`, and move the process into it: `$ pidof busyloop > /sys/fs/cgroup/cpudemo/cgroup.procs`'
      zh-CN: cgroup 就是一个目录。先创建目录：`$ mkdir /sys/fs/cgroup/cpudemo`，再把进程移进去：`$ pidof busyloop > /sys/fs/cgroup/cpudemo/cgroup.procs`
    hints:
      - when: { output: { of: ssh node-1 pgrep busyloop, matches: '\d\s+\d' } }
        text:
          en: busyloop runs more than once, and cgroup.procs takes one PID at a time. Stop them with `$ pkill busyloop`, and start one.
          zh-CN: 现在有多个 busyloop 在运行，而 cgroup.procs 一次只接受一个 PID。先用 `$ pkill busyloop` 全部结束，再启动一个。
      - text:
          en: Type both commands at the node’s prompt, while one busyloop runs.
          zh-CN: 两条命令都要在节点的提示符下输入，并且要有一个 busyloop 在运行。
    wanted:
      en: The PID of `busyloop` in `cgroup.procs` of the cgroup `cpudemo`.
      zh-CN: '`busyloop` 的 PID 写在 cgroup `cpudemo` 的 `cgroup.procs` 里。'
    steps:
      - text:
          en: Make the cgroup `cpudemo`
          zh-CN: 创建 cgroup `cpudemo`
        goal:
          output: { of: 'ssh node-1 test -d /sys/fs/cgroup/cpudemo', exitCode: 0 }
      - text:
          en: Move `busyloop` into it
          zh-CN: 把 `busyloop` 移进去
        entries: [1]
    goal:
      output:
        of: ssh node-1 cat /sys/fs/cgroup/cpudemo/cgroup.procs
        matches: \d
    solution:
      run: ssh node-1 'mkdir -p /sys/fs/cgroup/cpudemo; pgrep -n busyloop > /sys/fs/cgroup/cpudemo/cgroup.procs'
    learned:
      en: The kernel filled the directory with control files. A new cgroup has no limit, so moving a process into it does not slow it down.
      zh-CN: 内核在这个目录里生成了各种控制文件。新建的 cgroup 没有任何限制，所以进程仅仅移进去并不会变慢。

  - ask:
      en: 'Allow it 10,000 µs of CPU time in every 100,000 µs: `$ echo "10000 100000" > /sys/fs/cgroup/cpudemo/cpu.max`. Then look at `$ top` again.'
      zh-CN: 每 100,000 微秒只允许该进程使用 10,000 微秒 CPU：`$ echo "10000 100000" > /sys/fs/cgroup/cpudemo/cpu.max`。然后再看看 `$ top`。
    wanted:
      en: One `busyloop` in `cpudemo`, with a quota of 10000 in 100000.
      zh-CN: '`cpudemo` 里有一个 `busyloop`，每 100000 微秒的配额是 10000 微秒。'
    goal: &tenth
      output:
        of: ssh node-1 top -bn1
        matches: R +10\.0 .*busyloop
    hints:
      - text:
          en: 'Count the zeros: four in the quota, and five in the period.'
          zh-CN: 数一数零的个数：配额有四个零，周期有五个零。
    solution: &quota
      run: ssh node-1 'echo "10000 100000" > /sys/fs/cgroup/cpudemo/cpu.max'
    predict:
      - ask:
          en: busyloop has two threads, and the node’s other CPUs are idle. You will allow its cgroup 10,000 µs of CPU time in every 100,000 µs. What will top show for it?
          zh-CN: busyloop 有两个线程，节点的其他 CPU 都闲着。接下来你要规定它的 cgroup 每 100,000 微秒只能用 10,000 微秒 CPU。top 显示的 CPU 用量会是多少？
        options:
          - text:
              en: 20 %, a tenth for each thread
              zh-CN: 20%，每个线程各一成
            because:
              en: The quota is for the whole cgroup. More threads only use it up sooner.
              zh-CN: 配额属于整个 cgroup。线程再多，也只会更快地用完配额。
          - text:
              en: 200 %, while the node is idle
              zh-CN: 200%，因为节点还很空闲
            because:
              en: 'A request works that way: it sets cpu.weight, which matters only when processes compete. A quota always applies.'
              zh-CN: CPU 请求才是这样：它对应 cpu.weight，只在进程争抢时起作用。配额则始终有效。
          - text:
              en: 10 %
              zh-CN: 10%
            right: true
            because:
              en: Once the threads have used the quota between them, both wait for the next period.
              zh-CN: 两个线程合计用完配额后，都要等到下一个周期。
        experiment: { actions: *quota, goal: *tenth }
    learned:
      en: It is throttled, and cpu.stat counts the periods in which it had to wait. In cgroup version 1, the two numbers of cpu.max were in cpu.cfs_quota_us and cpu.cfs_period_us.
      zh-CN: 进程被限流了，cpu.stat 记录了它被迫等待的周期数。在 cgroup v1 中，cpu.max 的两个数分别写在 cpu.cfs_quota_us 和 cpu.cfs_period_us 里。

  - ask:
      en: 'Do what the container runtime does for `limits.cpu: 500m`: change the quota so that busyloop gets that much.'
      zh-CN: '照着容器运行时处理 `limits.cpu: 500m` 的办法，修改配额，让 busyloop 正好得到这么多 CPU。'
    wanted:
      en: '`busyloop` using half a CPU.'
      zh-CN: '`busyloop` 用到半个 CPU。'
    goal:
      output:
        of: ssh node-1 top -bn1
        matches: R +50\.0 .*busyloop
    hints:
      - text:
          en: 500m is half a CPU, so the quota is half of the period.
          zh-CN: 500m 是半个 CPU，所以配额是周期的一半。
      - text:
          en: '`$ echo "50000 100000" > /sys/fs/cgroup/cpudemo/cpu.max`'
          zh-CN: '`$ echo "50000 100000" > /sys/fs/cgroup/cpudemo/cpu.max`'
    solution:
      run: ssh node-1 'echo "50000 100000" > /sys/fs/cgroup/cpudemo/cpu.max'
    learned:
      en: It gets 50 % now, without a restart. The runtime writes the same line to the cpu.max of a container with that limit.
      zh-CN: 进程无需重启，CPU 用量就变成了 50%。对于设置了这个限制的容器，容器运行时写入 cpu.max 的也是这一行。

debrief:
  en: A CPU limit is a quota per period in the cgroup’s `cpu.max`. A process that has used it up waits, even on an idle node, and is not killed.
  zh-CN: CPU 限制就是 cgroup 的 `cpu.max` 里每个周期的配额。用完配额的进程即使在空闲的节点上也得等待，但不会被杀死。
ability:
  en: Limit a process’s CPU with a cgroup, as Kubernetes does.
  zh-CN: 像 Kubernetes 那样，用 cgroup 限制进程的 CPU。
docs: /docs/concepts/architecture/cgroups/
