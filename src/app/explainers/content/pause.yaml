question:
  en: What is the pause container for?
  zh-CN: pause 容器有什么用？
wordings:
  en: [What is the infra container?, What is a pod’s sandbox?, Why does a pod keep its IP address when a container restarts?]
  zh-CN: [pause 容器的作用, 什么是 infra 容器或根容器, 容器重启后 Pod 的 IP 为什么不变]
answer:
  en: It holds on to the network address that a group of programs shares, so that they can restart without losing it. The pause (or infra) container starts first, and holds the pod’s network, IPC and UTS namespaces, which the other containers join. If the pod shares its process namespace, pause is also its PID 1, and clears away zombie processes.
  zh-CN: pause 替一组程序保管共用的网络地址，这样程序重启之后地址也不变。pause 容器（又叫 infra 容器）最先启动，持有 Pod 的网络、IPC 和 UTS 命名空间，供其他容器加入。如果 Pod 开启了进程命名空间共享，pause 还会充当 1 号进程，回收僵尸进程。

cluster: { nodes: 1 }
files:
  - name: web.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
      spec:
        shareProcessNamespace: false
        terminationGracePeriodSeconds: 1
        containers:
          - name: app
            image: gcr.io/google-samples/hello-app:1.0
          - name: shell
            image: busybox:1.36
            command: [sleep, infinity]
setup:
  - apply: web.yaml

thumbnail: 3
stops:
  - name: { en: A container that nobody asked for, zh-CN: 多出来的容器 }
    text:
      en: 'Two programs share one address, and either may crash at any time. Who keeps the address? Look at the node: beside `app` and `shell` it runs a third container, [pause](#sandbox). That holds their **network namespace**, Linux’s name for a private set of network devices and ports, with [the pod’s IP address](#sandbox-address). It only sleeps, and so hardly ever fails.'
      zh-CN: 两个程序共用一个地址，又都随时可能崩溃，地址交给谁保管？看看节点：除了 `app` 和 `shell`，还多出一个容器 [pause](#sandbox)。它持有两者共用的 Linux **网络命名空间**，也就是一套独立的网卡和端口，[Pod 的 IP 地址](#sandbox-address)就配在里面。pause 一直休眠，几乎不会出错。
    view: &processes { name: cluster, layers: [processes], without: [lanes], nodeDetails: [] }
    cause: none
    subject: [sandbox]
    says:
      en: pause holds the pod’s network namespace, and app and shell have joined it.
      zh-CN: pause 持有 Pod 的网络命名空间，app 和 shell 都加入其中。
    goal:
      - output: { of: ssh node-1 lsns -t net, contains: /pause }
      - &firstAddress
        objects: { kind: pod, name: web, where: { status.podIP: 10.244.1.253 } }

  - name: { en: Kill the application, zh-CN: 杀死应用进程 }
    text:
      en: Now we kill [the application](#sandbox-container:name=app). The kubelet, the agent that runs this node’s pods, [starts a new container](#lanes) for it. That container joins the namespace that [pause](#sandbox) has held all along. So a request to [the old address](#sandbox-address), 10.244.1.253, is still answered.
      zh-CN: 现在杀死[应用进程](#sandbox-container:name=app)。负责在本节点运行 Pod 的 kubelet 会为它[启动一个新容器](#lanes)。命名空间一直由 [pause](#sandbox) 保管着，新容器直接加入就行，所以发往[原地址](#sandbox-address) 10.244.1.253 的请求仍然有响应。
    do:
      - run: ssh node-1 pkill -9 hello-app
      - &call
        run: ssh node-1 curl -sm 3 10.244.1.253:8080
    play: [crash, restart]
    subject: [podAddress]
    view: &inside { name: cluster, layers: [processes], without: [addresses], nodeDetails: [] }
    says:
      en: Only app was restarted, and the pod has kept its address.
      zh-CN: 只有 app 重启了，Pod 的地址没有变。
    goal:
      - *firstAddress
      - ran: { command: curl, exitCode: 0 }
      - objects: { kind: pod, name: web, where: { 'status.containerStatuses[0].restartCount': 1, 'status.containerStatuses[1].restartCount': 0 } }

  - name: { en: The sandbox, zh-CN: 沙箱 }
    text:
      en: pause and its namespaces are the pod’s [sandbox](#sandbox). An ordinary container can be replaced inside it, but a broken sandbox is thrown away with [everything in it](#sandbox-container). We kill a process, and call the old address again.
      zh-CN: pause 和它持有的命名空间合称 Pod 的[沙箱](#sandbox)。普通容器坏了，在沙箱里换一个就行；沙箱坏了，则要连同[里面的一切](#sandbox-container)推倒重来。我们杀死进程，再访问一次原来的地址。
    keywords: [SandboxChanged, Pod sandbox changed]
    poll:
      question: { en: What happens if we kill pause?, zh-CN: 杀死 pause 会怎样？ }
      options:
        - { en: Only pause is restarted, zh-CN: 只有 pause 重启 }
        - { en: The pod is deleted, zh-CN: Pod 被删除 }
        - { en: All containers restart, zh-CN: 所有容器都重启 }
      right: 2
      whyNot:
        - en: The other containers use the namespace that pause held, so they must restart to join the new one.
          zh-CN: 其他容器用的是 pause 保管的命名空间，所以也得重启，才能加入新的命名空间。
        - en: The pod stays, with the same name and on the same node. The kubelet only builds a new sandbox for it.
          zh-CN: Pod 还在，名字和节点都不变，kubelet 只是给它重建了沙箱。
    knobs:
      - name: victims
        label: { en: Kill (or click it in the view), zh-CN: 杀死谁（也可以在视图中点击） }
        set:
          - { value: pause, target: sandbox }
          - { value: app, target: container:app }
          - { value: shell, target: container:shell }
        start: pause
    do:
      - { when: { victims: app }, run: ssh node-1 pkill -9 hello-app }
      - { when: { victims: shell }, run: ssh node-1 pkill -9 sleep }
      - { when: { victims: pause }, run: ssh node-1 pkill -9 -n pause }
      - *call
    play: [crash, prepare, restart]
    subject: [podAddress]
    view: *inside
    says:
      en: Both containers were restarted in a new sandbox, and the address is no longer 10.244.1.253.
      zh-CN: 两个容器都在新沙箱里重启了，地址也不再是 10.244.1.253。
    goal:
      - not: *firstAddress
      - objects: { kind: pod, name: web, where: { 'status.containerStatuses[0].restartCount': 2, 'status.containerStatuses[1].restartCount': 1 } }
    measures:
      address: { output: "kubectl get pod web -o 'jsonpath={.status.podIP}'" }
      app: { output: "kubectl get pod web -o 'jsonpath={.status.containerStatuses[0].restartCount}'" }
      shell: { output: "kubectl get pod web -o 'jsonpath={.status.containerStatuses[1].restartCount}'" }
    results:
      - seen: { app: 1, shell: 0 }
        says: { en: 'Nothing was restarted, and the address is still $SEEN(address).', zh-CN: 没有容器重启，地址仍是 $SEEN(address)。 }
      - goal: *firstAddress
        says: { en: 'Restarted: $KNOB(victims). The sandbox has lasted, so the address is still $SEEN(address).', zh-CN: $KNOB(victims) 重启了，但沙箱还在，所以地址仍是 $SEEN(address)。 }
      - says: { en: 'Both containers start again in a new sandbox, at $SEEN(address).', zh-CN: 两个容器都在新沙箱里重启了，地址变成了 $SEEN(address)。 }
    turn:
      ask: { en: 'restart both containers, but keep the address.', zh-CN: 让两个容器都重启，同时保住原来的地址。 }
      seen: { app: { min: 2 }, shell: { min: 1 } }
      goal: *firstAddress
      parts:
        app: { en: 'app restarts again', zh-CN: 'app 再次重启' }
        shell: { en: 'shell restarts', zh-CN: 'shell 重启' }
        goal: { en: 'the address stays', zh-CN: '地址不变' }
      solution: { victims: 'app,shell' }

  - name: { en: A zombie, zh-CN: 僵尸进程 }
    text:
      en: A process that has ended remains as a **zombie** until its parent collects its exit code. If the parent is gone, that duty passes to the first process, **PID 1**. In Kubernetes 1.7 that could be pause, but since 1.8 each container has its own by default. We leave a short-lived process behind in `shell`. PID 1 there never collects it, so [the zombie](#process-sleep:state=Z) stays and uses up a process ID.
      zh-CN: 进程结束后，要等父进程取走退出码才会消失，在此之前它就是**僵尸进程**。如果父进程先退出，就改由 **1 号进程**回收。在 Kubernetes 1.7 里，1 号进程可能是 pause，1.8 起默认每个容器各有 1 号进程。我们在 `shell` 里留下一个很快结束的进程，这里的 1 号进程从不回收，于是[僵尸进程](#process-sleep:state=Z)一直占着一个进程号。
    keywords: [zombie, orphan, PID 1, 僵尸进程, 孤儿进程]
    do:
      - &orphan
        run: kubectl exec web -c shell -- sh -c 'sleep 1 &'
      - &wait
        run: sleep 3
    view: *processes
    cause: none
    subject: [processInState:Z]
    says:
      en: PID 1 in shell is sleep, which collects no exit codes, so a zombie remains.
      zh-CN: shell 里的 1 号进程是 sleep，它不回收子进程，于是留下了一个僵尸进程。
    goal: &zombie
      output: { of: kubectl exec web -c shell -- ps -o stat, matches: '(?m)^Z' }

  - name: { en: pause as PID 1, zh-CN: 让 pause 当 1 号进程 }
    text:
      en: With `shareProcessNamespace`, all containers of a pod have [one list of processes](#chapter-output), and [pause](#process-pause) is the only PID 1. Collecting exit codes is its second job. We create the pod again, and leave the same process behind. With that field, no zombie remains.
      zh-CN: 打开 `shareProcessNamespace` 后，Pod 里的所有容器共用[一张进程表](#chapter-output)，[pause](#process-pause) 是唯一的 1 号进程，回收僵尸进程正是它的第二项职责。我们重建 Pod，再做一遍同样的实验：有了这个字段，就不会留下僵尸进程。
    keywords: [shareProcessNamespace]
    label: { en: Shared, zh-CN: 共享 }
    do:
      - run: kubectl delete pod web
      - { apply: web.yaml, replace: [{ from: 'false', to: 'true' }] }
      - *orphan
      - *wait
      - &list
        run: kubectl exec web -c shell -- ps -o pid,stat,comm
    since: 2
    view: *processes
    cause: none
    output: true
    subject: [process:pause]
    lines: 'shareProcessNamespace: true'
    says:
      en: With a shared process namespace, pause is PID 1, and no zombie remains.
      zh-CN: 共享进程命名空间后，pause 是 1 号进程，没有留下僵尸进程。
    goal:
      - output: { of: 'kubectl exec web -c shell -- ps -o pid,comm', matches: '(?m)^ *1 +/?pause' }
      - not: *zombie
    choices:
      - label: { en: Not shared, zh-CN: 不共享 }
        do: [{ run: kubectl delete pod web }, { apply: web.yaml }, *orphan, *wait, *list]
        since: 2
        subject: [processInState:Z]
        lines: 'shareProcessNamespace: false'
        says:
          en: shell sees only its own processes, and the zombie, marked Z, is among them.
          zh-CN: shell 只看得到自己的进程，其中就有标着 Z 的僵尸进程。
        goal: *zombie

quiz:
  stop: 2
  ask:
    en: A pod declares one container, which crashes and is restarted five times. How many IP addresses has the pod had?
    zh-CN: 一个 Pod 只声明了一个容器，该容器崩溃并重启了五次。这个 Pod 先后用过几个 IP 地址？
  options:
    - text: { en: One, zh-CN: 一个 }
      right: true
      because: { en: 'The address belongs to the sandbox, which pause has kept alive.', zh-CN: 地址属于沙箱，而沙箱一直由 pause 维持着。 }
    - text: { en: 'Six, one for each start', zh-CN: 六个，每次启动换一个 }
      because: { en: A restarted container joins the existing network namespace., zh-CN: 重启的容器加入的是原有的网络命名空间。 }
    - text: { en: 'Two, because pause has its own', zh-CN: 两个，其中一个是 pause 的 }
      because: { en: 'pause and the container share one network namespace, and so one address.', zh-CN: pause 和应用容器共用一个网络命名空间，也就共用一个地址。 }
lesson: pause-container
docs: /docs/tasks/configure-pod-container/share-process-namespace/
