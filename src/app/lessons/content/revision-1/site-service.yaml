same: id quiet nodeDetails docs
title:
  en: Open your site
  zh-CN: 打开你的网站
about:
  en: Give your site one address, open it in the browser, and see it survive a lost pod.
  zh-CN: 给你的网站一个固定的地址，在浏览器里打开它，再看它丢了 Pod 也照常运行。
cluster:
  nodes: 2
view:
  name: cluster
  layers:
    - addresses
    - names
files:
  - name: site.yaml
    text: |
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        selector:
          TODO
        ports:
          - port: TODO
            targetPort: TODO
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: site
        template:
          metadata:
            labels:
              app: site
          spec:
            containers:
              - name: site
                image: hashicorp/http-echo:1.0
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
  - name: blog.yaml
    text: ""
setup:
  - run: kubectl run visitor --image=curlimages/curl:8.14.1 --command -- sleep infinity
  - run: kubectl create deployment blog --image=httpd:2.4
tasks:
  - ask:
      en: "`site.yaml` now begins with a Service. Fill its three gaps, and apply it. `selector` is the label of your pods, `app: site`. `port` is the one that visitors will call, 80. `targetPort` is the one on which your site listens, 5678."
      zh-CN: "`site.yaml` 里现在多了一个 Service，`---` 下面是你的 Deployment。填好三处空缺，然后应用。`selector` 写你的 Pod 的标签 `app: site`；`port` 是访客要访问的端口，写 80；`targetPort` 是网站实际监听的端口，写 5678。"
    hints:
      - text:
          en: "Replace only the word `TODO`. Line 7 becomes `app: site`. In a Service, the label goes directly under `selector`, without `matchLabels`."
          zh-CN: "只替换 `TODO` 这个词。第 7 行写 `app: site`。在 Service 里，标签直接写在 `selector` 下面，不需要 `matchLabels`。"
      - text:
          en: "Line 9 becomes `- port: 80`, and line 10 `targetPort: 5678`."
          zh-CN: "第 9 行是 `- port: 80`，第 10 行是 `targetPort: 5678`。"
    wanted:
      en: "A Service `site` that selects `app: site`, and whose port 80 leads to port 5678 of those pods."
      zh-CN: "Service `site` 选中 `app: site`，它的 80 端口通向这些 Pod 的 5678 端口。"
    goal:
      - objects:
          kind: service
          name: site
          where:
            spec.selector.app: site
      - objects:
          kind: deployment
          name: site
          where:
            status.readyReplicas:
              min: 2
      - connects:
          from: run=visitor
          to: site
          port: 80
          reaches: app=site
    solution:
      apply: site.yaml
      replace:
        - from: |-
            selector:
                TODO
          to: |-
            selector:
                app: site
        - from: "- port: TODO"
          to: "- port: 80"
        - from: "targetPort: TODO"
          to: "targetPort: 5678"
    nearMisses:
      - actions:
          apply: site.yaml
          replace:
            - from: |-
                selector:
                    TODO
              to: |-
                selector:
                    app: site
            - from: "- port: TODO"
              to: "- port: 80"
            - from: "targetPort: TODO"
              to: "targetPort: 80"
      - actions:
          apply: site.yaml
          replace:
            - from: "- port: TODO"
              to: "- port: 80"
            - from: "targetPort: TODO"
              to: "targetPort: 5678"
            - from: TODO
              to: "app: blog"
    learned:
      en: The Service found your two pods by their label. Unlike a Deployment, it has no `matchLabels`. Your file now holds two objects. The line `---` between them is needed, or the second would overwrite the first.
      zh-CN: Service 按标签找到了你的两个 Pod。和 Deployment 不同，它不写 `matchLabels`。现在这个文件里有两个对象，中间必须用一行 `---` 隔开，否则后一个会盖掉前一个。
  - from: 2
    same: goal
    ask:
      en: "Earlier, `visitor` had to look up a pod’s IP address. Now the name of the Service is enough: `$ kubectl exec visitor -- curl http://site`"
      zh-CN: 之前 `visitor` 得先查出 Pod 的 IP 地址，现在只要知道 Service 的名字就够了：`$ kubectl exec visitor -- curl http://site`
    hints:
      - text:
          en: Type the command in the terminal. An address with `http://` and no port means port 80.
          zh-CN: 在终端里输入这条命令。以 `http://` 开头的地址不写端口，就表示 80 端口。
    wanted:
      en: Your words, fetched from `http://site` inside the pod `visitor`.
      zh-CN: 在 Pod `visitor` 里，从 `http://site` 取到你写的话。
    solution:
      run: kubectl exec visitor -- curl http://site
    nearMisses:
      - actions:
          run: kubectl exec visitor -- curl -m 3 http://site:5678
    learned:
      en: "`visitor` called port 80 of the Service, and a pod answered on port 5678. The name works only inside the cluster. This command made the caller: `kubectl run visitor --image=curlimages/curl --command -- sleep 1d`"
      zh-CN: "`visitor` 访问的是 Service 的 80 端口，你的某个 Pod 在 5678 端口上作了应答。这个名字只在集群内部有效。发起访问的 Pod 是用这条命令创建的：`kubectl run visitor --image=curlimages/curl --command -- sleep 1d`"
  - ask:
      en: "A **NodePort** Service lets your browser in, through a port on each node. Add `type: NodePort` above `selector` in line 6, and `nodePort: 30080` below `targetPort`, lined up. Apply, and visit node-1: `open http://172.18.0.2:30080`"
      zh-CN: "你的浏览器在集群外面。**NodePort** 类型的 Service 会在每个节点上开一个端口，让外面也能访问。在 `site.yaml` 里，给 `targetPort` 下面加一行 `nodePort: 30080`，给第 6 行的 `selector` 上面加一行 `type: NodePort`。应用之后，打开 node-1 的这个端口：`open http://172.18.0.2:30080`"
    hints:
      - when:
          not:
            objects:
              kind: service
              name: site
              where:
                spec.type: NodePort
                spec.ports[0].nodePort: 30080
        text:
          en: "Line up `type: NodePort` with `selector`, after two spaces. Line up `nodePort: 30080` with `targetPort`, after six spaces and without a dash."
          zh-CN: "`type: NodePort` 与 `selector` 对齐，前面两个空格。`nodePort: 30080` 与 `targetPort` 对齐，前面六个空格，不加短横线。"
      - text:
          en: After you have applied the file, click the address in the task. 172.18.0.2 is the IP address of node-1.
          zh-CN: 应用文件之后，点击任务里的地址。172.18.0.2 是 node-1 的 IP 地址。
    wanted:
      en: Your site in the browser, at port 30080 of a node.
      zh-CN: 在浏览器里通过节点的 30080 端口打开你的网站。
    steps:
      - text:
          en: Open port 30080 on the nodes
          zh-CN: 在节点上开放 30080 端口
        entries:
          - 1
      - text:
          en: Open your site in the browser
          zh-CN: 在浏览器里打开你的网站
        entries:
          - 2
    goal:
      - objects:
          kind: service
          name: site
          where:
            spec.type: NodePort
            spec.ports[0].nodePort: 30080
      - visited:
          url: :30080
          page:
            matches: \S
    solution:
      - apply: site.yaml
        replace:
          - from: |-
              spec:
                selector:
                  app
            to: |-
              spec:
                type: NodePort
                selector:
                  app
          - from: |
              targetPort: 5678
            to: |
              targetPort: 5678
                    nodePort: 30080
      - visit: http://172.18.0.2:30080/
    learned:
      en: That is your own site, running on Kubernetes. The request went to port 30080 of a node, and the Service passed it on to one of your pods.
      zh-CN: 这就是你自己的网站，运行在 Kubernetes 上。请求先到节点的 30080 端口，再由 Service 转给你的某个 Pod。
  - ask:
      en: Try to break it. In the browser, switch on **Keep reloading**. Then delete one of your site’s pods in the terminal, and watch the page.
      zh-CN: 试着弄坏它。在浏览器里打开**持续刷新**，再到终端里删掉网站的一个 Pod，留意页面的变化。
    browser: true
    predict:
      - ask:
          en: Your browser will keep reloading your site, and you will delete one of its two pods. What will the browser show?
          zh-CN: 浏览器会不停地刷新你的网站，而你要删掉它两个 Pod 中的一个。浏览器会显示什么？
        options:
          - text:
              en: An error, until you enter the new pod’s address
              zh-CN: 报错，直到你输入新 Pod 的地址
            because:
              en: The browser never knew a pod’s address. It calls the Service, which finds the pods.
              zh-CN: 浏览器从来就不知道 Pod 的地址。它访问的是 Service，Pod 由 Service 去找。
          - text:
              en: Your site, as before
              zh-CN: 照常显示你的网站
            right: true
            because:
              en: The Service sends the visits to the other pod, and adds the new one when it is ready.
              zh-CN: Service 把访问转给另一个 Pod，等新 Pod 就绪，再把它加进来。
          - text:
              en: An error, until you apply the Service again
              zh-CN: 报错，直到你重新应用 Service
            because:
              en: The Service keeps looking for the label, so it finds the new pod by itself.
              zh-CN: Service 一直在按标签查找，自己就能找到新 Pod。
        experiment:
          actions:
            - keepReloading: true
            - run: kubectl delete pods -l app=site --field-selector spec.nodeName=node-1
          goal:
            - ran:
                command: delete
                output:
                  contains: pod "site-
            - visited:
                url: :30080
                page:
                  matches: \S
    hints:
      - text:
          en: "**Keep reloading** is in the browser, near its address bar. Your site is at `open http://172.18.0.2:30080`"
          zh-CN: "**持续刷新**在浏览器的地址栏附近。你的网站在 `open http://172.18.0.2:30080`"
      - text:
          en: List the pods with `$ kubectl get pods`, and type `$ kubectl delete pod NAME` with a name that begins with `site-`.
          zh-CN: 用 `$ kubectl get pods` 列出 Pod，再输入 `$ kubectl delete pod NAME`，把 NAME 换成一个以 `site-` 开头的名字。
    wanted:
      en: One pod of `site` deleted and replaced, while the browser keeps reloading your site.
      zh-CN: 在浏览器持续刷新网站期间，删除 `site` 的一个 Pod，并由新的顶替。
    steps:
      - text:
          en: Keep reloading your site
          zh-CN: 持续刷新你的网站
        entries:
          - 1
      - text:
          en: Delete one of its pods
          zh-CN: 删除它的一个 Pod
        entries:
          - 2
          - 3
    goal:
      - visited:
          url: :30080
          page:
            matches: \S
      - ran:
          command: delete
          output:
            contains: pod "site-
      - objects:
          kind: pods
          selector: app=site
          where:
            status.conditions[type=Ready].status: "True"
          count:
            min: 2
          every: true
    solution:
      - keepReloading: true
      - run: kubectl delete pods -l app=site --field-selector spec.nodeName=node-1
    learned:
      en: "Your site survived. At most a visit or two failed, just as the pod stopped. The Deployment replaced the pod, and the Service found the new one by its label. That is why a Service exists: pods come and go, and its address stays."
      zh-CN: 你的网站挺过来了，最多在 Pod 停止的那一刻有一两次访问失败。Deployment 补上了 Pod，Service 按标签找到了新的那个。这就是为什么要有 Service：Pod 换来换去，它的地址始终不变。
  - ask:
      en: "The blog’s pod has the label `app: blog`, and listens on port 80. In the empty `blog.yaml`, write a Service `blog` that other pods call on port 8080, and apply it. Your model is `site.yaml`, without `type` and `nodePort`."
      zh-CN: "现在自己写一个。博客的 Pod 带有标签 `app: blog`，监听 80 端口。在空白的 `blog.yaml` 里写一个名为 `blog` 的 Service，让别的 Pod 能通过 8080 端口访问博客，然后应用。可以切换到 `site.yaml` 对照着写；博客不需要 `type` 和 `nodePort`。"
    hints:
      - text:
          en: "Four lines start at the left edge: `apiVersion: v1`, `kind: Service`, `metadata:` and `spec:`. The name goes under `metadata`, two spaces further in."
          zh-CN: "顶格写的有四行：`apiVersion: v1`、`kind: Service`、`metadata:` 和 `spec:`。名字写在 `metadata` 下面，缩进两格。"
      - text:
          en: "`spec` answers two questions. Which pods? `selector`, with the label directly under it. Which ports? `ports`, a list whose one item has `port` and `targetPort`."
          zh-CN: "`spec` 回答两个问题。找哪些 Pod？写在 `selector`，标签直接放在它下面。用哪些端口？写在 `ports`，这是个列表，只需一项，包含 `port` 和 `targetPort`。"
      - text:
          en: "Callers use `port`, so write `- port: 8080`. The program listens on `targetPort`, so write `targetPort: 80`."
          zh-CN: "别人访问的是 `port`，所以写 `- port: 8080`；程序监听的是 `targetPort`，所以写 `targetPort: 80`。"
    wanted:
      en: "A Service `blog` from your file, whose port 8080 leads to port 80 of the pod with `app: blog`."
      zh-CN: "用文件创建的 Service `blog`，它的 8080 端口通向带 `app: blog` 的 Pod 的 80 端口。"
    goal:
      - objects:
          kind: service
          name: blog
          where:
            spec.selector.app: blog
      - connects:
          from: run=visitor
          to: blog
          port: 8080
          reaches: app=blog
      - ran:
          command: (apply|create|replace).* -f
          output:
            contains: service/blog
    solution:
      apply: blog.yaml
      text: |
        apiVersion: v1
        kind: Service
        metadata:
          name: blog
        spec:
          selector:
            app: blog
          ports:
            - port: 8080
              targetPort: 80
    nearMisses:
      - actions:
          apply: blog.yaml
          text: |
            apiVersion: v1
            kind: Service
            metadata:
              name: blog
            spec:
              selector:
                app: blog
              ports:
                - port: 8080
                  targetPort: 80
          replace:
            - from: "targetPort: 80"
              to: "targetPort: 8080"
      - actions:
          apply: blog.yaml
          text: |
            apiVersion: v1
            kind: Service
            metadata:
              name: blog
            spec:
              selector:
                app: blog
              ports:
                - port: 8080
                  targetPort: 80
          replace:
            - from: "app: blog"
              to: "app: site"
    learned:
      en: "You can now run any web server with a Deployment and a Service. One label ties them together: the template puts it on the pods, and both selectors look for it. Visit the blog: `kubectl exec visitor -- curl http://blog:8080`"
      zh-CN: 现在，你能用 Deployment 加 Service 运行任何 Web 服务器了。把两者连起来的是同一个标签：模板把它贴到 Pod 上，两处选择算符都按它来找。访问一下博客：`kubectl exec visitor -- curl http://blog:8080`
debrief:
  en: Pods come and go, so a Service gives them one name and one address that stay. Its selector says which pods it means, `port` is what visitors call, and `targetPort` is where the program listens.
  zh-CN: Pod 换来换去，所以要由 Service 提供固定的名字和地址。选择算符指明是哪些 Pod，`port` 是访客访问的端口，`targetPort` 是程序监听的端口。
ability:
  en: Write a Service from an empty file, and say why a Service exists.
  zh-CN: 从空白文件写出 Service，并说出为什么要有 Service。
