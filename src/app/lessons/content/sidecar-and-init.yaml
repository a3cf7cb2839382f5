id: sidecar-and-init
revision: 4
title:
  en: A pod with a sidecar and an init container
  zh-CN: 带边车容器和 Init 容器的 Pod
about:
  en: Three containers share one pod. One prepares, one serves, and one helps.
  zh-CN: 三个容器共用一个 Pod：一个做准备，一个提供服务，一个当帮手。
cluster:
  nodes: 1
view: node
nodeDetails: []
hostProcesses: false

files:
  - name: shop.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: shop
      spec:
        initContainers:
          - name: prepare
            image: busybox:1.36
            command: [sh, -c, 'sleep 10; echo Noodles today > /site/index.html']
            volumeMounts:
              - name: site
                mountPath: /site
          - name: log-reader
            image: busybox:1.36
            restartPolicy: Always # makes it a sidecar
            command: [sh, -c, 'touch /logs/access.log; tail -f /logs/access.log']
            volumeMounts:
              - name: logs
                mountPath: /logs
        containers:
          - name: web
            image: nginx:1.27
            volumeMounts:
              - name: site
                mountPath: /usr/share/nginx/html
              - name: logs
                mountPath: /var/log/nginx
        volumes:
          - name: site
            emptyDir: {}
          - name: logs
            emptyDir: {}
  - name: twins.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: twins
      spec:
        containers:
          - name: first
            image: nginx:1.27
          - name: second
            image: nginx:1.27

tasks:
  - ask:
      en: Apply `shop.yaml`, and watch the order in which its three containers start.
      zh-CN: 应用 `shop.yaml`，观察其中三个容器按什么顺序启动。
    view: { name: cluster, layers: [inside] }
    wanted:
      en: A pod `shop` that is ready.
      zh-CN: 名为 `shop` 的 Pod 已就绪。
    goal:
      objects:
        kind: pods
        name: shop
        where:
          status.conditions[type=Ready].status: 'True'
    solution:
      apply: shop.yaml
    learned:
      en: The init container `prepare` had to finish first. The sidecar `log-reader` only had to start, and keeps running beside `web`. That is why `kubectl get pods` shows 2/2.
      zh-CN: Init 容器 `prepare` 必须先运行结束。边车容器 `log-reader` 只需启动，之后一直和 `web` 一起运行，所以 `kubectl get pods` 显示 2/2。

  - ask:
      en: 'Ask nginx for its page from the sidecar: run `wget -qO- localhost` in the pod `shop`. The option `-c log-reader` chooses the container.'
      zh-CN: 从边车容器向 nginx 请求页面：在 Pod `shop` 里运行 `wget -qO- localhost`，用选项 `-c log-reader` 指定容器。
    view: node
    hints:
      - text:
          en: Use `exec`. The option `-c` goes before `--`, and the command after it.
          zh-CN: 用 `exec`。选项 `-c` 写在 `--` 前面，命令写在后面。
      - text:
          en: Type `$ kubectl exec shop -c log-reader -- wget -qO- localhost`
          zh-CN: 输入 `$ kubectl exec shop -c log-reader -- wget -qO- localhost`
    wanted:
      en: A successful request to nginx, sent with `-c log-reader`.
      zh-CN: 带上 `-c log-reader`，向 nginx 成功发出一次请求。
    goal:
      - output:
          of: kubectl logs shop -c log-reader
          contains: '"GET / HTTP/1.1" 200'
      - ran: { command: exec.*log-reader }
    solution:
      run: kubectl exec shop -c log-reader -- wget -qO- localhost
    nearMisses:
      - actions:
          - run: kubectl exec shop -- curl -s localhost
    learned:
      en: 'The sidecar reached nginx as `localhost`. Volumes carry the rest: `prepare` wrote the page, and `kubectl logs shop -c log-reader` shows the line that nginx wrote.'
      zh-CN: 边车容器通过 `localhost` 访问到了 nginx。文件则通过卷共享：页面是 `prepare` 写的，而用 `kubectl logs shop -c log-reader` 能看到 nginx 写下的那行日志。

  - ask:
      en: Apply `twins.yaml`, and wait until one of its containers restarts. Then read the log of that container.
      zh-CN: 应用 `twins.yaml`，等到其中一个容器重启，再查看那个容器的日志。
    predict:
      - ask:
          en: You are about to create a pod with two nginx containers, both set up for port 80. The pod `shop` serves port 80 on the same node. How many of the two will keep running?
          zh-CN: 接下来你要创建一个 Pod，里面有两个 nginx 容器，都使用 80 端口。同一节点上的 Pod `shop` 也在用 80 端口。这两个容器有几个能一直运行？
        options:
          - text:
              en: 'Both: each has its own ports'
              zh-CN: 两个：每个容器有自己的端口
            because:
              en: That is so for Docker’s containers. In a pod, each has its own files, but all share the ports.
              zh-CN: Docker 的容器是这样。但在 Pod 里，容器各有各的文件，端口却是共用的。
          - text:
              en: 'Neither: `shop` has the port'
              zh-CN: 零个：端口被 `shop` 占了
            because:
              en: Each pod has its own ports, so `first` could bind port 80 too.
              zh-CN: 每个 Pod 都有自己的一套端口，所以 `first` 照样能绑定 80 端口。
          - text:
              en: 'One: they compete for the port'
              zh-CN: 一个：它们要争同一个端口
            right: true
            because:
              en: The first server to bind a port keeps it. Other pods do not matter.
              zh-CN: 端口谁先绑定就归谁，这与别的 Pod 无关。
        experiment:
          actions:
            apply: twins.yaml
          goal:
            - output: { of: kubectl logs twins -c second, contains: Address already in use }
            - objects: { kind: pod, name: twins, where: { 'status.containerStatuses[name=first].ready': true } }
    hints:
      - text:
          en: '`logs` also takes `-c`, with the name of the container.'
          zh-CN: '`logs` 同样可以用 `-c` 指定容器。'
      - text:
          en: Once the pod runs, type `$ kubectl logs twins -c second`
          zh-CN: Pod 运行起来后，输入 `$ kubectl logs twins -c second`
    wanted:
      en: The log of the container that restarts in `twins`. Choose it with `-c`.
      zh-CN: 输出 `twins` 里重启的那个容器的日志。用 `-c` 指定容器。
    steps:
      - text:
          en: Apply `twins.yaml`, and wait for a restart
          zh-CN: 应用 `twins.yaml`，等到有容器重启
        entries: [1]
      - text:
          en: Read the log of that container
          zh-CN: 查看这个容器的日志
        entries: [2]
    goal:
      - objects: { kind: pods, name: twins, where: { 'status.containerStatuses[name=second].restartCount': { min: 1 } } }
      - ran: { command: logs, output: { contains: Address already in use } }
    solution:
      - apply: twins.yaml
      - run: kubectl logs twins -c second
    nodeDetails: [veth]
    learned:
      en: The log of `second` says `Address already in use`. A pod has one address and one set of ports, which is also why `localhost` worked.
      zh-CN: 容器 `second` 的日志里写着 `Address already in use`。一个 Pod 只有一个地址和一套端口，刚才 `localhost` 能访问通，也是这个原因。

  - ask:
      en: Delete the pod `twins`. Then give one of its containers a server that listens on another port, such as `redis:7`, and apply `twins.yaml` again.
      zh-CN: 删除 Pod `twins`。然后把其中一个容器换成监听其他端口的服务器，比如 `redis:7`，再应用一次 `twins.yaml`。
    hints:
      - when: { objects: { kind: pod, name: twins, where: { 'status.containerStatuses[name=second].restartCount': { min: 1 } } } }
        text:
          en: The container `second` has already restarted in this pod. Type `$ kubectl delete pod twins`, and apply the file with a server that does not use port 80.
          zh-CN: 这个 Pod 里的 `second` 已经重启过了。输入 `$ kubectl delete pod twins`，确认文件里换成了不用 80 端口的服务器，再应用。
      - when: { objects: { kind: pod, name: twins, where: { 'spec.containers[1]': { exists: false } } } }
        text:
          en: This pod has only one container. Delete it, and apply the file with both, each with a different server.
          zh-CN: 这个 Pod 只剩一个容器了。请删除 Pod，在文件里保留两个容器，各用一种服务器，再应用。
      - text:
          en: 'Change the last line of `twins.yaml` to `image: redis:7`, and click **Apply**.'
          zh-CN: '把 `twins.yaml` 的最后一行改成 `image: redis:7`，再点击**应用**。'
    wanted:
      en: A new, ready pod `twins`, whose two servers use different ports.
      zh-CN: 新建的 Pod `twins` 已就绪，两个服务器使用不同的端口。
    steps:
      - text:
          en: Delete the pod `twins`
          zh-CN: 删除 Pod `twins`
        goal:
          ran: { command: 'delete .*twins', exitCode: 0 }
      - text:
          en: Apply it with another server in one container
          zh-CN: 给一个容器换上别的服务器，再应用
        entries: [1, 2]
    goal:
      - objects:
          kind: pod
          name: twins
          where: { 'spec.containers[1]': { exists: true }, 'status.conditions[type=Ready].status': 'True', 'status.containerStatuses[name=second].restartCount': 0 }
      - not:
          objects:
            kind: pod
            name: twins
            where: { 'spec.containers[0].image': { matches: '^nginx(:|$)' }, 'spec.containers[1].image': { matches: '^nginx(:|$)' } }
    solution:
      - run: kubectl delete pod twins
      - apply: twins.yaml
        replace: [{ from: "second\n      image: nginx:1.27", to: "second\n      image: redis:7" }]
    nearMisses:
      - actions:
          - run: kubectl delete pod twins
          - apply: twins.yaml
            replace: [{ from: "second\n      image: nginx:1.27", to: "second\n      image: httpd:2.4" }]
    learned:
      en: On different ports, such as nginx’s 80 and Redis’s 6379, two servers fit. Put containers in one pod only if they must share its network or volumes.
      zh-CN: 只要端口不同，比如 nginx 的 80 和 Redis 的 6379，两个服务器就能共存。只有必须共用网络或卷的容器，才该放进同一个 Pod。

debrief:
  en: The containers of a pod share one address and its ports, and can share volumes. An init container finishes before the others start, and a sidecar keeps running beside them.
  zh-CN: 同一个 Pod 的容器共用一个地址和一套端口，还可以共用卷。Init 容器在其他容器启动前运行结束，边车容器则一直和它们一起运行。
ability:
  en: Write a pod with an init container and a sidecar.
  zh-CN: 写出带 Init 容器和边车容器的 Pod。
docs: /docs/concepts/workloads/pods/sidecar-containers/
