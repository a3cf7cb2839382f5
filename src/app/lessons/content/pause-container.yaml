id: pause-container
revision: 2
title:
  en: The pause container
  zh-CN: pause 容器
about:
  en: Every pod has a container that you did not ask for. Find out what its two jobs are.
  zh-CN: 每个 Pod 里都有一个你没有声明的容器。看看它的两项职责是什么。
cluster:
  nodes: 1
view: node
nodeDetails: []

files:
  - name: alone.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: alone
      spec:
        containers:
          - name: app
            image: busybox:1.36
            command: [sleep, 1d]
  - name: shared.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: shared
      spec:
        shareProcessNamespace: false
        containers:
          - name: app
            image: busybox:1.36
            command: [sleep, 1d]

setup:
  - apply: alone.yaml
  - run: kubectl wait pod alone --for=condition=Ready --timeout=120s

tasks:
  - ask:
      en: Note the pod’s IP address in `$ kubectl get pod -o wide`. Then kill its program, `$ ssh node-1 pkill -9 sleep`, and compare the address once it runs again.
      zh-CN: 记下 `$ kubectl get pod -o wide` 里 Pod 的 IP 地址。然后杀死 Pod 里的程序：`$ ssh node-1 pkill -9 sleep`，等程序重新运行后再比较地址。
    nodeDetails: [veth]
    wanted:
      en: The pod `alone` ready again, after a restart of its container.
      zh-CN: Pod `alone` 在容器重启之后再次就绪。
    goal: &restarted
      objects:
        kind: pods
        name: alone
        where:
          status.containerStatuses[*].restartCount: { min: 1 }
          status.conditions[type=Ready].status: 'True'
    hints:
      - text:
          en: Keep the `-9`. As PID 1 of its container, sleep ignores a gentler signal.
          zh-CN: '`-9` 不能少。sleep 是容器里的 PID 1，会忽略更温和的信号。'
    solution: &kill
      run: ssh node-1 pkill -9 sleep
    predict:
      - ask:
          en: A network namespace lasts only while something holds it. Pod `alone` declares one container, and you will kill its program. What happens to the pod’s IP address?
          zh-CN: 网络命名空间只在有进程使用时才存在。Pod `alone` 只声明了一个容器，接下来你要杀死其中的程序。这个 Pod 的 IP 地址会怎样？
        options:
          - text:
              en: The new container gets a new one
              zh-CN: 新容器得到一个新地址
            because:
              en: That happens when a pod is replaced. The address belongs to the pod, not to its container.
              zh-CN: Pod 被替换时才会这样。地址属于 Pod，而不属于它的容器。
          - text:
              en: The pod keeps it throughout
              zh-CN: 地址始终保持不变
            right: true
            because:
              en: The program was not the only process in that namespace.
              zh-CN: 这个程序并不是该命名空间里唯一的进程。
          - text:
              en: It is released, and then assigned again
              zh-CN: 先被释放，再重新分配回来
            because:
              en: The network plugin is called when the pod is set up, and not when a container restarts.
              zh-CN: 网络插件只在准备 Pod 时被调用，容器重启时不会再调用。
        experiment:
          actions:
            - run: ssh node-1 'lsns -t net -o NS,PID,COMMAND > /tmp/before'
            - *kill
            - run: sleep 30
          goal:
            - *restarted
            - output:
                of: ssh node-1 'test "$(lsns -t net -o NS,PID,COMMAND)" = "$(cat /tmp/before)"'
                exitCode: 0
    learned:
      en: 'The address is the same. A /pause process holds each pod’s namespaces: `ssh node-1 lsns -t net -o NS,PID,COMMAND`. It kept them alive, and the new container joined them.'
      zh-CN: 地址没有变。每个 Pod 的命名空间都由一个 /pause 进程持有：`ssh node-1 lsns -t net -o NS,PID,COMMAND`。有这个进程在，命名空间就不会消失，新容器直接加入其中。

  - ask:
      en: 'Leave an orphan behind in the pod: `$ kubectl exec alone -- sh -c "sleep 1 &"`. After it ends, look for state Z: `$ kubectl exec alone -- ps -o pid,ppid,stat,comm`'
      zh-CN: 在 Pod 里留下一个孤儿进程：`$ kubectl exec alone -- sh -c "sleep 1 &"`。等它结束后，查找状态为 Z 的进程：`$ kubectl exec alone -- ps -o pid,ppid,stat,comm`
    wanted:
      en: A process in state Z in the pod `alone`.
      zh-CN: Pod `alone` 里有状态为 Z 的进程。
    goal:
      output:
        of: kubectl exec alone -- ps -o stat
        matches: (?m)^Z
    hints:
      - text:
          en: The `&` belongs inside the quotes. It lets the shell exit before its child does.
          zh-CN: '`&` 要写在引号里面，它让 shell 先于子进程退出。'
    solution:
      run: kubectl exec alone -- sh -c 'sleep 1 &'
    learned:
      en: An orphan goes to PID 1, which must collect its exit code. Here PID 1 is sleep, which never does, so each orphan stays as a zombie.
      zh-CN: PID 1 会收养孤儿进程，并回收其退出码。这里的 PID 1 是 sleep，它从不回收，所以每个孤儿进程都会变成僵尸进程。

  - ask:
      en: Turn on `shareProcessNamespace` in `shared.yaml`, and apply it. When the pod `shared` runs, leave an orphan there too.
      zh-CN: 在 `shared.yaml` 里开启 `shareProcessNamespace` 并应用。等 Pod `shared` 运行后，在里面同样留下一个孤儿进程。
    wanted:
      en: 'A pod `shared` with `shareProcessNamespace: true`, and an orphan started in it with `&`.'
      zh-CN: 'Pod `shared` 带有 `shareProcessNamespace: true`，且已在其中用 `&` 留下孤儿进程。'
    steps:
      - text:
          en: Apply the pod with `shareProcessNamespace` on
          zh-CN: 应用开启了 `shareProcessNamespace` 的 Pod
        entries: [1]
      - text:
          en: Leave an orphan in `shared`
          zh-CN: 在 `shared` 里留下孤儿进程
        entries: [2]
    goal:
      - objects: { kind: pod, name: shared, where: { spec.shareProcessNamespace: true } }
      - ran: { command: exec .*shared.*&, exitCode: 0 }
    hints:
      - when: { objects: { kind: pod, name: shared, where: { spec.shareProcessNamespace: false } } }
        text:
          en: This field cannot be changed in a pod. First run `$ kubectl delete pod shared`.
          zh-CN: 已有 Pod 的这个字段不能修改。先运行 `$ kubectl delete pod shared`。
      - text:
          en: 'Write `shareProcessNamespace: true`, apply the file, and run `$ kubectl exec shared -- sh -c "sleep 1 &"`.'
          zh-CN: '改成 `shareProcessNamespace: true` 并应用，然后运行 `$ kubectl exec shared -- sh -c "sleep 1 &"`。'
    solution:
      - { apply: shared.yaml, replace: [{ from: 'false', to: 'true' }] }
      - run: kubectl wait pod shared --for=condition=Ready --timeout=120s
      - run: kubectl exec shared -- sh -c 'sleep 1 &'
    learned:
      en: The containers of `shared` share one pid namespace. The zombie in the view is still the one in `alone`.
      zh-CN: '`shared` 的所有容器共用一个 PID 命名空间。视图中的僵尸进程仍是 `alone` 里的那个。'

  - ask:
      en: '`shared` has no zombie, so its PID 1 collected the orphan. List the pod’s processes, and enter the name of that program.'
      zh-CN: '`shared` 里没有僵尸进程，说明它的 PID 1 回收了孤儿进程。列出这个 Pod 的进程，填入 PID 1 的程序名。'
    wanted:
      en: In the answer box, the program with PID 1 in `shared`.
      zh-CN: 在答案框里填入 `shared` 中 PID 为 1 的程序。
    goal:
      answer: { is: [pause, /pause] }
    hints:
      - when: { answer: { is: [sleep, sh] } }
        text:
          en: That is PID 1 in a container with its own process namespace. `shared` has one namespace for the whole pod.
          zh-CN: 容器有自己的进程命名空间时，这个程序才是 PID 1。而 `shared` 是整个 Pod 共用一个进程命名空间。
      - text:
          en: Run `ps` in the pod, and read the row of PID 1.
          zh-CN: 在 Pod 里运行 `ps`，看 PID 为 1 的那一行。
      - text:
          en: '`$ kubectl exec shared -- ps -o pid,ppid,stat,comm`'
          zh-CN: '`$ kubectl exec shared -- ps -o pid,ppid,stat,comm`'
    learned:
      en: Reaping orphans is its second job. It applies only with `shareProcessNamespace`; otherwise each container has its own PID 1.
      zh-CN: 回收孤儿进程是 pause 的第二项职责，但只在开启 `shareProcessNamespace` 时生效；否则每个容器都有自己的 PID 1。

debrief:
  en: The pause container holds a pod’s namespaces, so the address outlives the other containers. With `shareProcessNamespace` it is also PID 1, and reaps orphans.
  zh-CN: pause 容器持有 Pod 的命名空间，所以其他容器重启时地址不变。开启 `shareProcessNamespace` 后，pause 还充当 PID 1，负责回收孤儿进程。
ability:
  en: Explain what the pause container does for a pod.
  zh-CN: 讲清 pause 容器为 Pod 做了什么。
docs: /docs/tasks/configure-pod-container/share-process-namespace/
