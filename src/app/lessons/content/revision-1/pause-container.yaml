same: id title about cluster setup
view: node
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
        shareProcessNamespace: true
        containers:
          - name: app
            image: busybox:1.36
            command: [sleep, 1d]
tasks:
  - from: 1
    same: goal solution
    ask:
      en: "`ssh node-1 lsns -t net -o NS,PID,COMMAND` shows that a /pause holds each pod's network. Note the IP in `kubectl get pod -o wide`, then kill the app: `ssh node-1 pkill -9 sleep`"
      zh-CN: "`ssh node-1 lsns -t net -o NS,PID,COMMAND` 显示每个 Pod 的网络都由一个 /pause 持有。记下 `kubectl get pod -o wide` 里的 IP，然后杀死应用：`ssh node-1 pkill -9 sleep`"
    learned:
      en: The container restarted with the same IP address. The pause process kept the namespaces alive, and the new container joined them.
      zh-CN: 容器重启了，IP 地址没有变。pause 进程保住了命名空间，新容器直接加入其中。
  - from: 2
    same: goal solution learned
    ask:
      en: 'Leave an orphan behind in the pod: `kubectl exec alone -- sh -c "sleep 1 &"`. After it ends, look for state Z: `kubectl exec alone -- ps -o pid,ppid,stat,comm`'
      zh-CN: 在 Pod 里留下一个孤儿进程：`kubectl exec alone -- sh -c "sleep 1 &"`。等它结束后，找找状态 Z：`kubectl exec alone -- ps -o pid,ppid,stat,comm`
  - ask:
      en: 'shared.yaml sets `shareProcessNamespace: true`. Apply it, and when the pod runs, leave an orphan there too: `kubectl exec shared -- sh -c "sleep 1 &"`'
      zh-CN: 'shared.yaml 设置了 `shareProcessNamespace: true`。应用它，等 Pod 运行后同样留下一个孤儿进程：`kubectl exec shared -- sh -c "sleep 1 &"`'
    hint:
      en: "`kubectl apply -f shared.yaml`"
      zh-CN: "`kubectl apply -f shared.yaml`"
    goal:
      ran:
        command: exec .*shared.*&
        exitCode: 0
    solution:
      - apply: shared.yaml
      - run: kubectl wait pod shared --for=condition=Ready --timeout=120s
      - run: kubectl exec shared -- sh -c 'sleep 1 &'
    learned:
      en: The containers of `shared` share one pid namespace. The zombie in the view is still the one in `alone`.
      zh-CN: "`shared` 的所有容器共用一个 pid 命名空间。视图中的僵尸进程仍是 `alone` 里的那个。"
  - ask:
      en: "`kubectl exec shared -- ps -o pid,ppid,stat,comm` shows no zombie. Why?"
      zh-CN: "`kubectl exec shared -- ps -o pid,ppid,stat,comm` 里没有僵尸进程。为什么？"
    options:
      - text:
          en: The kubelet removed it
          zh-CN: kubelet 清理了它
        because:
          en: Only a process's parent can reap it, and the kubelet is not its parent.
          zh-CN: 只有父进程才能回收子进程，而 kubelet 不是它的父进程。
      - text:
          en: /pause is PID 1 and reaped it
          zh-CN: /pause 是 PID 1，回收了它
        right: true
        because:
          en: That is its second job. It applies only with shareProcessNamespace; otherwise each container has its own PID 1.
          zh-CN: 这就是它的第二项职责，但只在开启 shareProcessNamespace 时生效；否则每个容器都有自己的 PID 1。
    experiment:
      actions:
        - run: kubectl exec shared -- sh -c 'sleep 60 &'
        - run: kubectl exec shared -- ps -o pid,ppid,args
        - fault:
            type: kubeletStop
            node: node-1
        - run: sleep 60
      goal:
        - ran:
            command: ps
            output:
              matches: (?s) 1 +0 /pause.* 1 sleep 60
        - output:
            of: ssh node-1 'ps -e -o stat | grep -c Z'
            equals: 1
        - not:
            output:
              of: ssh node-1 ps -ef
              contains: sleep 60
