same: id view quiet componentNames nodeDetails setup docs
title:
  en: Your site in a pod
  zh-CN: 把你的网站放进 Pod
about:
  en: Start a site with your own words, visit it, and give it a second container.
  zh-CN: 用你自己写的话启动一个网站，访问它，再给它加一个容器。
cluster:
  nodes: 2
files:
  - name: site.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: site
      spec:
        containers:
          - name: site
            image: hashicorp/http-echo:1.0
            env:
              - name: ECHO_TEXT
                value: Hello from my site
tasks:
  - ask:
      en: "This is your site: a small server that answers every visitor with one line of text. It takes that text from `env`, its settings. In the last line of `site.yaml`, write your own words after `value:`. Then click **Apply**."
      zh-CN: 这就是你的网站：一个小小的服务器，用一行文字回答每位访客，这行文字来自它的设置 `env`。在 `site.yaml` 最后一行的 `value:` 后面写上你自己想说的话，然后点击**应用**。
    hints:
      - text:
          en: 'Keep the space after `value:`. If your words have a colon, or are only a number, put them in quotes: `value: "Open: 9 to 5"`.'
          zh-CN: '`value:` 后面的空格要保留。如果你的话里有英文冒号，或者只是一个数字，请加上英文引号：`value: "Open: 9 to 5"`。'
    wanted:
      en: A running pod `site`, with your words as the value of `ECHO_TEXT`.
      zh-CN: 一个正在运行的 Pod `site`，`ECHO_TEXT` 的值是你写的话。
    goal:
      objects:
        kind: pod
        name: site
        where:
          spec.containers[0].env[name=ECHO_TEXT].value:
            matches: \S
          status.phase: Running
    solution:
      apply: site.yaml
    alternatives:
      - apply: site.yaml
        replace:
          - from: Hello from my site
            to: 欢迎来到我的小店
    learned:
      en: Your site runs. Such a file is a **manifest**, written in **YAML**. `kind` says what you want, `metadata` names it, and `spec` describes it. An indented line belongs to the one it is under, and a dash starts an item of a list.
      zh-CN: 你的网站运行起来了。这样的文件叫**清单**，它的格式叫 **YAML**。`kind` 写明你要什么，`metadata` 给它起名字，`spec` 描述它的具体内容。缩进表示从属于上一层，短横线表示列表中的一项。
  - from: 1
    same: goal solution nearMisses
    ask:
      en: "Your site listens on port 5678. Find its IP address with `kubectl get pods -o wide`, or in the view. Then call it from the pod `visitor`, with that address in place of IP: `$ kubectl exec visitor -- curl IP:5678`"
      zh-CN: 你的网站监听 5678 端口。用 `kubectl get pods -o wide` 查出它的 IP 地址，视图里也能看到。然后从 Pod `visitor` 访问它，把命令里的 IP 换成这个地址：`$ kubectl exec visitor -- curl IP:5678`
    hints:
      - text:
          en: The address is in the column IP, in the line of `site`. It begins with `10.244`.
          zh-CN: 地址在 `site` 那一行的 IP 列，以 `10.244` 开头。
      - text:
          en: Put a colon and the port after the address, without spaces, as in `$ kubectl exec visitor -- curl 10.244.1.91:5678`
          zh-CN: 地址后面紧跟英文冒号和端口，中间不留空格，例如 `$ kubectl exec visitor -- curl 10.244.1.91:5678`
    wanted:
      en: Your words, fetched from the pod `visitor` with the IP address of `site` and port 5678.
      zh-CN: 在 Pod `visitor` 里，通过 `site` 的 IP 地址和 5678 端口取到你写的话。
    learned:
      en: Those are your words. Any pod can reach any other by its IP address, even on another node. The address picks the pod, and the port picks the program in it.
      zh-CN: 这正是你写的话。任何 Pod 都能通过 IP 地址访问别的 Pod，跨节点也行。地址决定找哪个 Pod，端口决定找其中的哪个程序。
  - from: 2
    same: goal solution
    ask:
      en: Next, your site gets a second container. A running pod cannot take another one, so you have to replace the pod. First delete `site`, as you deleted `hello` in the last lesson.
      zh-CN: 接下来要给网站加第二个容器。运行中的 Pod 不能再添容器，只能换一个新的。先删除 `site`，方法和上一课删除 `hello` 一样。
    hints:
      - text:
          en: Type `$ kubectl delete pod site`
          zh-CN: 输入 `$ kubectl delete pod site`
    wanted:
      en: No pod named `site`.
      zh-CN: 不再有名为 `site` 的 Pod。
    learned:
      en: Your site is gone, and so is its address. Nothing brings back a pod that was created on its own. You still have its file.
      zh-CN: 网站没有了，它的地址也随之作废。单独创建的 Pod，没有谁会替你恢复。好在文件还在。
  - from: 3
    same: view
    ask:
      en: "Add a second container at the end of `site.yaml`, and apply it. It needs two lines, `- name: helper` and `image: nginx:1.27`. Line them up with lines 7 and 8, which describe the first container."
      zh-CN: "在 `site.yaml` 的末尾加上第二个容器，然后应用。一共两行：`- name: helper` 和 `image: nginx:1.27`。第 7、8 行写的是第一个容器，新的两行要分别和它们对齐。"
    predict:
      - ask:
          en: Your pod is about to start again, now with two containers. The cluster has two nodes. Where will the containers run?
          zh-CN: 你的 Pod 即将重新启动，这次有两个容器。集群里有两个节点。这两个容器会在哪里运行？
        options:
          - text:
              en: One on each node, to share the work
              zh-CN: 每个节点一个，分担工作
            because:
              en: The scheduler picks a node for a whole pod. It never splits one.
              zh-CN: 调度器是为整个 Pod 挑选节点的，从不把它拆开。
          - text:
              en: On one node, with one IP address
              zh-CN: 同一个节点，共用一个 IP 地址
            right: true
            because:
              en: The node and the address belong to the pod, and its containers share both.
              zh-CN: 节点和地址都属于 Pod，由其中的容器共用。
          - text:
              en: On one node, with an IP address each
              zh-CN: 同一个节点，各有各的 IP 地址
            because:
              en: An address belongs to a pod. Its containers share it, and use different ports.
              zh-CN: 地址属于 Pod。其中的容器共用这个地址，各用各的端口。
        experiment:
          actions:
            apply: site.yaml
            replace:
              - from: |
                  my site
                to: |
                  my site
                      - name: helper
                        image: nginx:1.27
          goal:
            - objects:
                kind: pod
                name: site
                where:
                  spec.containers[name=helper].image:
                    contains: nginx
                  spec.containers[name=site].image:
                    contains: http-echo
                  status.conditions[type=Ready].status: "True"
            - objects:
                kind: pod
                name: site
                where:
                  status.podIPs[1]:
                    exists: false
    hints:
      - when:
          objects:
            kind: pod
            name: site
        text:
          en: A pod `site` exists again, and its containers cannot be changed. Type `$ kubectl delete pod site`, and then apply the file with both containers.
          zh-CN: Pod `site` 又存在了，而它的容器不能再改。先输入 `$ kubectl delete pod site`，再应用写有两个容器的文件。
      - text:
          en: "Put four spaces before `- name: helper`, and six before `image: nginx:1.27`. With more, the lines would belong to `env`."
          zh-CN: "`- name: helper` 前面是四个空格，`image: nginx:1.27` 前面是六个。缩进再多，这两行就归到 `env` 下面去了。"
    wanted:
      en: A running pod `site` with two containers, `site` and `helper`.
      zh-CN: 一个正在运行的 Pod `site`，里面有 `site` 和 `helper` 两个容器。
    goal:
      objects:
        kind: pod
        name: site
        where:
          spec.containers[name=helper].image:
            contains: nginx
          spec.containers[name=site].image:
            contains: http-echo
          status.conditions[type=Ready].status: "True"
    solution:
      apply: site.yaml
      replace:
        - from: |
            my site
          to: |
            my site
                - name: helper
                  image: nginx:1.27
    nearMisses:
      - actions:
          apply: site.yaml
    learned:
      en: Both containers run in one shared space on one node. That space is the pod’s **sandbox**, and it has the IP address. The pod has its old name, but it is a new pod, so the address is new too.
      zh-CN: 两个容器运行在同一个节点上的同一片空间里。这片空间叫 Pod 的**沙箱**，IP 地址就属于它。Pod 的名字虽然没变，却是一个新 Pod，所以地址也是新的。
  - from: 4
    same: view solution
    ask:
      en: "`visitor` needed your site’s IP address. `helper` is in the same pod, so it can use `localhost`. Try it, with `-c` to choose the container: `$ kubectl exec site -c helper -- curl localhost:5678`"
      zh-CN: "`visitor` 得知道网站的 IP 地址才能访问。`helper` 和网站同在一个 Pod 里，用 `localhost` 就行。试一试，其中 `-c` 用来指定容器：`$ kubectl exec site -c helper -- curl localhost:5678`"
    hints:
      - text:
          en: Type the command in the terminal. `site` is the pod, `helper` is the container in it, and what follows `--` runs there.
          zh-CN: 在终端里输入这条命令。`site` 是 Pod，`helper` 是其中的容器，`--` 后面的内容就在这个容器里运行。
    wanted:
      en: Your words, fetched from `localhost:5678` inside the container `helper`.
      zh-CN: 在容器 `helper` 里，从 `localhost:5678` 取到你写的话。
    goal:
      ran:
        command: (curl|wget).*(localhost|127\.0\.0\.1):5678
        exitCode: 0
    nearMisses:
      - actions:
          run: kubectl exec visitor -- curl localhost:5678
    learned:
      en: "`helper` got your words from the container beside it. That is why pods exist: containers that work together stay on one node, and share one address. Programs that need not be so close get separate pods."
      zh-CN: "`helper` 从身边的容器那里取到了你写的话。这就是为什么要有 Pod：互相配合的容器待在同一个节点上，共用一个地址。不必靠这么近的程序，就各用各的 Pod。"
debrief:
  en: A pod keeps its containers together, on one node and with one IP address. On its own it does not come back after a deletion, so next you will give your site a Deployment.
  zh-CN: Pod 让其中的容器待在一起：同一个节点，同一个 IP 地址。单独的 Pod 删掉就不会回来，所以下一步要为你的网站写一个 Deployment。
ability:
  en: Run your own site in a pod, and say why pods exist.
  zh-CN: 在 Pod 里运行自己的网站，并说出为什么要有 Pod。
