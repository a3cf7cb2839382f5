same: id title quiet nodeDetails docs
about:
  en: Keep several copies of your site running, and then write a Deployment from an empty file.
  zh-CN: 让你的网站一直运行着好几份，再从空白文件写出一个 Deployment。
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
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: TODO
        selector:
          matchLabels:
            TODO
        template:
          metadata:
            labels:
              TODO
          spec:
            containers:
              - name: site
                image: TODO
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
  - name: blog.yaml
    text: ""
tasks:
  - ask:
      en: "`site.yaml` is now a Deployment, with gaps to fill later. `replicas:` says how many pods you want, `selector:` how to recognise them, and `template:` how to make one. Read lines 14 to 20. What do they describe?"
      zh-CN: "`site.yaml` 现在是一个 Deployment，里面有四处空缺，下一步再填。它的 `spec` 分三部分。`replicas:` 写要几个 Pod，`selector:` 写怎样认出它们，`template:` 写怎样造出一个。把第 14 到 20 行和上一课的 Pod 比一比，这几行描述的是什么？"
    options:
      - text:
          en: Only the first pod of the Deployment
          zh-CN: 只是 Deployment 的第一个 Pod
        because:
          en: There is one template, however many pods you ask for. All are made from it.
          zh-CN: 不管要几个 Pod，模板都只有一份，所有 Pod 都照着它来造。
      - text:
          en: Every pod of the Deployment
          zh-CN: Deployment 的每一个 Pod
        right: true
        because:
          en: "The template is a pod without a name, from which each replica is made. That is why `spec` appears twice: line 5 is the Deployment’s, and line 14 is each pod’s."
          zh-CN: 模板就是一个没有名字的 Pod，每个副本都照着它来造。所以 `spec` 出现了两次：第 5 行的属于 Deployment，第 14 行的属于每个 Pod。
      - text:
          en: A container that manages the pods
          zh-CN: 一个负责管理这些 Pod 的容器
        because:
          en: A Deployment has no container of its own. It is a stored request, and controllers act on it.
          zh-CN: Deployment 自己没有容器。它只是一条存下来的要求，由控制器去落实。
    experiment:
      actions:
        apply: site.yaml
        replace:
          - from: "replicas: TODO"
            to: "replicas: 2"
          - from: |-
              matchLabels:
                    TODO
            to: |-
              matchLabels:
                    app: site
          - from: |-
              labels:
                      TODO
            to: |-
              labels:
                      app: site
          - from: "image: TODO"
            to: "image: hashicorp/http-echo:1.0"
      goal:
        objects:
          kind: pods
          where:
            spec.containers[0].name: site
          count: 2
          every: true
  - ask:
      en: "A **label** is a tag on a pod. The template puts it on each pod, and the **selector** looks for it. Replace each `TODO` in `site.yaml`: 2 replicas, `app: site` in lines 9 and 13, and the image `hashicorp/http-echo:1.0`. Apply it."
      zh-CN: "**标签**是贴在 Pod 上的记号，比如 `app: site`。模板给每个 Pod 贴上它，**选择算符**（selector）再按它来找，所以两处必须一致。替换 `site.yaml` 里的每个 `TODO`：`replicas` 写 2，第 9 行和第 13 行都写 `app: site`，`image` 写 `hashicorp/http-echo:1.0`。然后应用。"
    hints:
      - when:
          objects:
            kind: deployment
            name: site
            where:
              spec.selector.matchLabels.app:
                not: site
        text:
          en: "A selector cannot be changed later. Type `$ kubectl delete deployment site`, and apply the file with `app: site` in both places."
          zh-CN: "选择算符一旦创建就不能再改。输入 `$ kubectl delete deployment site`，把两处都写成 `app: site`，再应用文件。"
      - text:
          en: "Replace only the word `TODO`, and keep the spaces before it. A colon is followed by a space, as in `replicas: 2` and `app: site`."
          zh-CN: "只替换 `TODO` 这个词，它前面的空格要保留。冒号后面要有一个空格，例如 `replicas: 2` 和 `app: site`。"
    wanted:
      en: "A Deployment `site` with two ready pods of `hashicorp/http-echo:1.0`, labelled `app: site`."
      zh-CN: "Deployment `site` 有两个就绪的 Pod，镜像是 `hashicorp/http-echo:1.0`，标签是 `app: site`。"
    goal:
      objects:
        kind: deployment
        name: site
        where:
          spec.selector.matchLabels.app: site
          spec.template.spec.containers[0].image:
            contains: hashicorp/http-echo
          spec.replicas: 2
          status.readyReplicas: 2
    solution:
      apply: site.yaml
      replace:
        - from: "replicas: TODO"
          to: "replicas: 2"
        - from: |-
            matchLabels:
                  TODO
          to: |-
            matchLabels:
                  app: site
        - from: |-
            labels:
                    TODO
          to: |-
            labels:
                    app: site
        - from: "image: TODO"
          to: "image: hashicorp/http-echo:1.0"
    nearMisses:
      - actions:
          apply: site.yaml
      - actions:
          apply: site.yaml
          replace:
            - from: "replicas: TODO"
              to: "replicas: 2"
            - from: |-
                matchLabels:
                      TODO
              to: |-
                matchLabels:
                      app: site
            - from: "image: TODO"
              to: "image: hashicorp/http-echo:1.0"
            - from: TODO
              to: "app: web"
    learned:
      en: "Two copies of your site run, each with a generated name. Two details for your own files: a Deployment has `apiVersion: apps/v1`, where a Pod has `v1`, and its selector has the label under `matchLabels`."
      zh-CN: "你的网站运行着两份了，名字都是自动生成的。自己写文件时记住两个细节：Deployment 写的是 `apiVersion: apps/v1`，而 Pod 写的是 `v1`；它的选择算符要把标签放在 `matchLabels` 下面。"
  - ask:
      en: Note the IP addresses of your two pods. Then delete one of them. `$ kubectl get pods` lists their names, and Tab completes a name as you type it.
      zh-CN: 先记下两个 Pod 的 IP 地址，再删掉其中一个。`$ kubectl get pods` 会列出它们的名字，输入名字时可以按 Tab 补全。
    predict:
      - ask:
          en: You are about to delete one of the two pods of your Deployment. What will you have a minute later?
          zh-CN: 接下来你要删除 Deployment 的两个 Pod 中的一个。一分钟后会是什么情况？
        options:
          - text:
              en: One pod, as a deleted pod stays gone
              zh-CN: 只剩一个 Pod，删掉的不会回来
            because:
              en: That pod does stay gone. But the Deployment still asks for two, so another is made from the template.
              zh-CN: 那个 Pod 确实不会回来。但 Deployment 要的仍是两个，所以会照着模板再造一个。
          - text:
              en: Two pods, with the same addresses as before
              zh-CN: 两个 Pod，地址都和原来一样
            because:
              en: The replacement is a new pod. It inherits neither the name nor the address.
              zh-CN: 补上来的是一个新 Pod，既不继承名字，也不继承地址。
          - text:
              en: Two pods, one with a new address
              zh-CN: 两个 Pod，其中一个地址是新的
            right: true
            because:
              en: The selector finds one pod where two are wanted, so a new one is made from the template.
              zh-CN: 应有两个 Pod，选择算符却只找到一个，于是照着模板新造一个。
        experiment:
          actions:
            run: kubectl delete pods --field-selector spec.nodeName=node-1
          goal:
            - objects:
                kind: pods
                where:
                  status.phase: Running
                count: 2
            - objects:
                kind: pods
                where:
                  status.podIP:
                    matches: ^10\.244\.(1\.18|2\.70)$
                count: 1
    hints:
      - text:
          en: Type `$ kubectl delete pod NAME`, with a name from the list.
          zh-CN: 输入 `$ kubectl delete pod NAME`，把 NAME 换成列表里的一个名字。
    wanted:
      en: One pod of `site` deleted, and replaced by a new one.
      zh-CN: 删除 `site` 的一个 Pod，并由新的 Pod 顶替。
    goal:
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
      run: kubectl delete pods --field-selector spec.nodeName=node-1
    nearMisses:
      - actions:
          run: kubectl delete deployment site
    learned:
      en: Your site has two pods again, and you did nothing to repair it. The new one has a new name and a new IP address. A visitor who knew the old address would be lost, and the next topic solves that.
      zh-CN: 你什么也没做，网站就恢复成了两个 Pod。新 Pod 的名字和 IP 地址都变了。只知道旧地址的访客就找不到它了，下一个主题会解决这个问题。
  - ask:
      en: "Your site is getting popular. Changing the number of replicas is called **scaling**. You could edit the file, but there is also a command: `$ kubectl scale deployment site --replicas=4`"
      zh-CN: 你的网站越来越受欢迎了。改变副本的数量叫**扩缩**。你可以修改文件，也可以直接用命令：`$ kubectl scale deployment site --replicas=4`
    hints:
      - text:
          en: Type the command in the terminal. `--replicas` is the number that you want in all, and not the number to add.
          zh-CN: 在终端里输入这条命令。`--replicas` 是你要的总数，而不是要增加的数量。
    wanted:
      en: Exactly four ready pods of `site`.
      zh-CN: "`site` 正好有四个就绪的 Pod。"
    goal:
      objects:
        kind: deployment
        name: site
        where:
          spec.replicas: 4
          status.readyReplicas: 4
    solution:
      run: kubectl scale deployment site --replicas=4
    alternatives:
      - apply: site.yaml
        replace:
          - from: "replicas: 2"
            to: "replicas: 4"
    learned:
      en: Two pods were added, and the first two kept running. The command does not change your file. Applying the file sets the number to what the file says.
      zh-CN: 新增了两个 Pod，原来的两个照常运行。这条命令不会修改你的文件；再应用文件，副本数就以文件里写的为准。
  - ask:
      en: "Now write one yourself. In the empty `blog.yaml`, write a Deployment `blog` with 2 replicas of the image `httpd:2.4`. Give its pods the label `app: blog`, and apply it. Your model is the tab `site.yaml`. The blog needs no `env`."
      zh-CN: "现在自己写一个。在空白的 `blog.yaml` 里写一个名为 `blog` 的 Deployment：2 个副本，镜像是另一种 Web 服务器 `httpd:2.4`，Pod 的标签是 `app: blog`。写好后应用。可以切换到 `site.yaml` 对照着写；博客不需要 `env`。"
    hints:
      - when:
          objects:
            kind: deployment
            name: blog
            where:
              spec.selector.matchLabels.app:
                not: blog
        text:
          en: "The blog needs its own label, and a selector cannot be changed later. Type `$ kubectl delete deployment blog`, and apply the file with `app: blog` in both places."
          zh-CN: "博客要用自己的标签，而选择算符创建后不能再改。输入 `$ kubectl delete deployment blog`，把两处都写成 `app: blog`，再应用文件。"
      - text:
          en: "Four lines start at the left edge: `apiVersion: apps/v1`, `kind: Deployment`, `metadata:` and `spec:`. The name goes under `metadata`, two spaces further in."
          zh-CN: "顶格写的有四行：`apiVersion: apps/v1`、`kind: Deployment`、`metadata:` 和 `spec:`。名字写在 `metadata` 下面，缩进两格。"
      - text:
          en: "`spec` answers three questions. How many pods? `replicas`. Which are mine? `selector`, with the label under `matchLabels`. How is one made? `template`."
          zh-CN: "`spec` 回答三个问题。要几个 Pod？写在 `replicas`。哪些是我的？写在 `selector`，标签放在 `matchLabels` 下面。怎样造出一个？写在 `template`。"
      - text:
          en: "`template` has its own `metadata`, with the label under `labels`, and its own `spec`, with `containers`. A container needs a `name` and an `image`. Compare with lines 10 to 17 of `site.yaml`."
          zh-CN: "`template` 有自己的 `metadata`（标签放在 `labels` 下面）和自己的 `spec`（里面是 `containers`）。容器要有 `name` 和 `image`。可以对照 `site.yaml` 的第 10 到 17 行。"
    wanted:
      en: "A Deployment `blog` from your file, with two ready pods of `httpd:2.4`, labelled `app: blog`."
      zh-CN: "用文件创建的 Deployment `blog` 有两个就绪的 `httpd:2.4` Pod，标签是 `app: blog`。"
    goal:
      - objects:
          kind: deployment
          name: blog
          where:
            spec.selector.matchLabels.app: blog
            spec.template.spec.containers[0].image:
              contains: httpd
            spec.replicas: 2
            status.readyReplicas: 2
      - ran:
          command: (apply|create|replace).* -f
          output:
            contains: deployment.apps/blog
    solution:
      apply: blog.yaml
      text: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: blog
        spec:
          replicas: 2
          selector:
            matchLabels:
              app: blog
          template:
            metadata:
              labels:
                app: blog
            spec:
              containers:
                - name: blog
                  image: httpd:2.4
    nearMisses:
      - actions:
          apply: blog.yaml
          text: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: blog
            spec:
              replicas: 2
              selector:
                matchLabels:
                  app: blog
              template:
                metadata:
                  labels:
                    app: blog
                spec:
                  containers:
                    - name: blog
                      image: httpd:2.4
          replace:
            - from: |-
                labels:
                        app: blog
              to: |-
                labels:
                        app: site
      - actions:
          run: kubectl create deployment blog --image=httpd:2.4 --replicas=2
    learned:
      en: You wrote a Deployment from nothing. For any other program, the shape stays the same. You change only the name, the label, the image and the number.
      zh-CN: 你从零写出了一个 Deployment。换成任何别的程序，结构都是这样，要改的只有名字、Pod 的标签、镜像和数量。
debrief:
  en: A Deployment says how many pods you want, which label they have, and how to make one. A lost pod is replaced by a new one, with a new name and a new address.
  zh-CN: Deployment 写明要几个 Pod、它们带什么标签、怎样造出一个。少了的 Pod 会由新的补上，名字和地址都是新的。
ability:
  en: Write a Deployment from an empty file, and scale it.
  zh-CN: 从空白文件写出 Deployment，并对它扩缩。
