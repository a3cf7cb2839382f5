id: behind-a-node
revision: 4
title:
  en: The machine behind a node
  zh-CN: 节点背后的机器
about:
  en: Log in to a node, fix its kubelet, and run a static pod.
  zh-CN: 登录节点，修好 kubelet，再运行一个静态 Pod。
cluster:
  nodes: 3
view: flow

files:
  - name: hello.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: hello
      spec:
        containers:
          - name: nginx
            image: nginx:1.27

setup:
  - run: kubectl run web --image=nginx:1.27 '--overrides={"spec":{"nodeName":"node-2","tolerations":[{"operator":"Exists"}]}}'
  - run: ssh node-2 systemctl stop kubelet
  - run: kubectl wait node node-2 --for=condition=Ready=Unknown --timeout=300s

tasks:
  - ask:
      en: 'node-2 is NotReady. Log in and check its kubelet: `ssh node-2 systemctl status kubelet`. Which state does systemd report? Enter the word.'
      zh-CN: node-2 是 NotReady。登录那台机器，查看它的 kubelet：`ssh node-2 systemctl status kubelet`。systemd 报告的状态是什么？请填入那个英文单词。
    hints:
      - text:
          en: Read the line that starts with `Active:`, and enter the word that follows.
          zh-CN: 找到以 `Active:` 开头的那一行，填入紧跟其后的单词。
    wanted:
      en: In the answer box, the word after `Active:` in the status.
      zh-CN: 在答案框里填入状态中 `Active:` 后面的单词。
    goal:
      answer: { is: [inactive, inactive (dead), dead] }
    learned:
      en: Somebody stopped the kubelet; after a crash, systemd would have restarted it. The node’s Lease has not been renewed since, so the cluster considers the node unreachable although the machine is fine.
      zh-CN: kubelet 是被人停掉的；如果是崩溃，systemd 会重新启动它。从那以后节点的 Lease 再没有续约，所以尽管机器好好的，集群仍认为节点已失联。

  - ask:
      en: 'The kubelet tells a runtime to run containers, through the Container Runtime Interface (CRI). `crictl` uses the CRI too, so it can show what still runs: `ssh node-2 crictl ps`. Now start the kubelet.'
      zh-CN: kubelet 通过容器运行时接口（CRI），调用容器运行时来运行容器。`crictl` 用的也是 CRI，可以用它看看还有什么在运行：`ssh node-2 crictl ps`。现在请启动 kubelet。
    hints:
      - text:
          en: '`systemctl` has the verbs `start` and `stop` as well as `status`.'
          zh-CN: 除了 `status`，`systemctl` 还有 `start` 和 `stop`。
      - text:
          en: Type `$ ssh node-2 systemctl start kubelet`
          zh-CN: 输入 `$ ssh node-2 systemctl start kubelet`
    wanted:
      en: A running kubelet on node-2, so that the node is Ready.
      zh-CN: node-2 上的 kubelet 在运行，节点变为 Ready。
    goal:
      objects:
        kind: node
        name: node-2
        where:
          status.conditions[type=Ready].status: 'True'
    solution:
      run: ssh node-2 systemctl start kubelet
    learned:
      en: Containers do not stop with the kubelet, because they run under the runtime, containerd. A kubelet that starts finds them through the CRI and leaves them alone. Any runtime with this interface would do, such as CRI-O.
      zh-CN: 容器由运行时 containerd 管理，不会随 kubelet 一起停止。kubelet 启动后通过 CRI 找到这些容器，让它们继续运行。任何实现了这个接口的运行时都能使用，比如 CRI-O。

  - ask:
      en: 'The kubelet also watches a directory. Put the manifest of the pod `hello` there: `$ ssh node-2 tee /etc/kubernetes/manifests/hello.yaml < hello.yaml`'
      zh-CN: kubelet 还监视着一个目录。把 Pod `hello` 的清单放进去：`$ ssh node-2 tee /etc/kubernetes/manifests/hello.yaml < hello.yaml`
    hints:
      - when: { objects: { kind: pod, name: hello } }
        text:
          en: The pod `hello` was created through the API server, so it is an ordinary pod. For a static pod, the file must be on the node.
          zh-CN: Pod `hello` 是通过 API 服务器创建的，只是普通的 Pod。要运行静态 Pod，得把文件放到节点上。
      - text:
          en: Type the command in the terminal. `<` sends it your `hello.yaml`, and `tee` writes that to a file on the node.
          zh-CN: 在终端里输入这条命令。`<` 把你的 `hello.yaml` 传给命令，`tee` 再把内容写进节点上的文件。
    wanted:
      en: A running static pod `hello-node-2`, from a file on node-2.
      zh-CN: node-2 上放好了清单文件，静态 Pod `hello-node-2` 正在运行。
    goal:
      objects:
        kind: pods
        name: hello-node-2
        where:
          status.phase: Running
    solution:
      run: ssh node-2 tee /etc/kubernetes/manifests/hello.yaml < hello.yaml
    learned:
      en: The kubelet runs any pod defined there as a static pod, and the API lists it as `hello-node-2`. On many clusters, the API server and the scheduler run as static pods themselves.
      zh-CN: 目录里定义了什么 Pod，kubelet 就运行什么，这叫静态 Pod，在 API 里显示为 `hello-node-2`。在很多集群里，API 服务器和调度器自己就是静态 Pod。

  - ask:
      en: Delete the pod `hello-node-2` with kubectl, and watch node-2.
      zh-CN: 用 kubectl 删除 Pod `hello-node-2`，留意 node-2。
    predict:
      - ask:
          en: You are about to delete the static pod `hello-node-2` with kubectl. What happens to its container?
          zh-CN: 接下来你要用 kubectl 删除静态 Pod `hello-node-2`。它的容器会怎样？
        options:
          - text:
              en: It stops, and is gone for good
              zh-CN: 停止，不再启动
            because:
              en: That is true of a pod that was created through the API. This one was not.
              zh-CN: 通过 API 创建的 Pod 才会这样，静态 Pod 则不同。
          - text:
              en: It stops, and a new one starts
              zh-CN: 停止，再启动一个新的
            because:
              en: It can look like a restart, because the pod’s age starts again. But only the API object is new.
              zh-CN: Pod 的存在时间从头算起，看上去像是重启了。其实只有 API 对象是新的。
          - text:
              en: It keeps running
              zh-CN: 继续运行
            right: true
            because:
              en: So deleting a static pod is no way to restart it, although kubectl says “deleted”.
              zh-CN: 所以，尽管 kubectl 显示“deleted”，删除静态 Pod 并不能让它重启。
        experiment:
          actions:
            run: kubectl delete pod hello-node-2
          goal:
            - ran: { command: delete, output: { contains: deleted } }
            - objects: { kind: pod, name: hello-node-2, where: { 'metadata.ownerReferences[0].kind': Node, status.phase: Running } }
            - objects: { kind: events, where: { involvedObject.name: hello-node-2, reason: Killing }, count: 0 }
    hints:
      - text:
          en: Delete it like any other pod.
          zh-CN: 和删除普通 Pod 一样。
      - text:
          en: Type `$ kubectl delete pod hello-node-2`
          zh-CN: 输入 `$ kubectl delete pod hello-node-2`
    wanted:
      en: '`hello-node-2` deleted with kubectl, while its file stays on the node.'
      zh-CN: 用 kubectl 删除 `hello-node-2`，而它的文件仍留在节点上。
    goal:
      - ran: { command: delete, output: { matches: 'hello-node-2.* deleted' } }
      - objects: { kind: pod, name: hello-node-2, where: { status.phase: Running } }
    solution:
      run: kubectl delete pod hello-node-2
    learned:
      en: The API server only holds a mirror pod for a static pod. The kubelet recreated it at once, and the container kept running.
      zh-CN: 静态 Pod 在 API 里只有一个镜像 Pod（Mirror Pod）。kubelet 马上又建了一个，容器一直在运行，不受影响。

  - ask:
      en: 'Get rid of the static pod for good. To look around the machine, open a shell there: `ssh node-2`. Type `exit` to leave.'
      zh-CN: 彻底去掉这个静态 Pod。想在那台机器上四处看看，可以打开节点的 shell：`ssh node-2`，用 `exit` 离开。
    hints:
      - when: { ran: { command: kubectl delete, output: { matches: 'hello-node-2.* deleted' } } }
        text:
          en: kubectl deletes only the mirror pod. The kubelet recreates it for as long as the file is on the node.
          zh-CN: kubectl 删掉的只是镜像 Pod。只要文件还在节点上，kubelet 就会把它重新建出来。
      - when:
          - ran: { command: '\b(mv|cp) ' }
          - output: { of: "ssh node-2 'cat /etc/kubernetes/manifests/*'", contains: 'name: hello' }
        text:
          en: The kubelet reads every file in that directory that is not hidden, even one that ends in `.bak`. Move the file out, or delete it.
          zh-CN: 除了隐藏文件，kubelet 会读取该目录里的所有文件，以 `.bak` 结尾的也不例外。请把文件移出目录，或者删掉。
      - text:
          en: The kubelet does what the files in `/etc/kubernetes/manifests` say.
          zh-CN: kubelet 以 `/etc/kubernetes/manifests` 里的文件为准。
      - text:
          en: In the node’s shell, type `$ rm /etc/kubernetes/manifests/hello.yaml`
          zh-CN: 在节点的 shell 里输入 `$ rm /etc/kubernetes/manifests/hello.yaml`
    wanted:
      en: The static pod stopped by its kubelet, with nothing left on node-2 that would start it again.
      zh-CN: kubelet 停掉这个静态 Pod，而且以后也不会再启动它。
    goal:
      - output:
          of: kubectl get events --field-selector involvedObject.name=hello-node-2,reason=Killing -o name
          matches: .
      - objects: { kind: pod, name: hello-node-2, count: 0 }
      - not:
          output: { of: "ssh node-2 'cat /etc/kubernetes/manifests/*'", contains: 'name: hello' }
    solution:
      run: ssh node-2 rm /etc/kubernetes/manifests/hello.yaml
    alternatives:
      - run: ssh node-2 mv /etc/kubernetes/manifests/hello.yaml /tmp/hello.yaml
      - run: ssh node-2 mv /etc/kubernetes/manifests/hello.yaml /etc/kubernetes/manifests/.hello.yaml
    nearMisses:
      - actions:
          - run: ssh node-2 mv /etc/kubernetes/manifests/hello.yaml /etc/kubernetes/manifests/hello.yaml.bak
      - actions:
          - run: ssh node-2 mv /etc/kubernetes/manifests/hello.yaml /tmp/hello.yaml
          - run: ssh node-2 mv /tmp/hello.yaml /etc/kubernetes/manifests/hello.yaml
    learned:
      en: The kubelet stopped the container and then deleted the mirror pod. For a static pod, the source of truth is the file, not etcd.
      zh-CN: kubelet 停止了容器，再从 API 里删除镜像 Pod。对静态 Pod 来说，说了算的是文件，不是 etcd。

debrief:
  en: The kubelet is a service on the machine, and drives the container runtime through the CRI. It runs the pods that the API server assigns to it, and static pods from files.
  zh-CN: kubelet 是机器上的一个系统服务，通过 CRI 指挥容器运行时。它既运行 API 服务器分配来的 Pod，也运行文件里定义的静态 Pod。
ability:
  en: Repair a node’s kubelet, and run a static pod.
  zh-CN: 修复节点的 kubelet，并运行静态 Pod。
docs: /docs/tasks/configure-pod-container/static-pod/
