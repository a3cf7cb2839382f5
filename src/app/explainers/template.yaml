# A small, complete explainer. Copy it to content/ID.yaml, as "Add an explainer" in docs/extending.md says.
# format/schema.ts describes the fields that this file does not use. Quote a text that contains ": ", or a comma inside { } or [ ].

# The title.
question:
  en: What happens when the number of replicas changes?
  zh-CN: 改变副本数会发生什么？

# Other ways to ask the question, for the search.
wordings:
  en: [What does kubectl scale do?]
  zh-CN: [kubectl scale 做了什么]

# Two or three sentences. Of the glossary's terms, the first may use only those of the question.
answer:
  en: You say how many copies of a program you want, and the system starts or stops copies until that many run. The number is the `replicas` field of a Deployment. The pods that are still wanted keep running, so visitors are served all the time.
  zh-CN: 你只要说出想让程序运行几份，系统就会启动或停止其中几份，直到数量相符。这个数字就是 Deployment 的 `replicas` 字段。仍然需要的 Pod 会继续运行，所以访客始终能得到服务。

cluster: { nodes: 2 }

# The stop, counted from 1, whose picture stands for the explainer in Learn and in the preview of a link.
thumbnail: 1

# Three to seven stops, each of which goes on in the cluster that the previous one left.
# Their English paragraphs and the answer have 120 to 560 words in all.
stops:
  - name: { en: One copy, zh-CN: 只有一份 }
    # **Stars** mark a term where it is explained. A link highlights a thing in the picture, and both languages need the same links.
    text:
      en: Imagine a small shop with a website. On a quiet day, one copy of its web server is enough. We ask for that copy with a **Deployment**, an object that says which program to run and how many times. Watch [our Deployment](deployments.apps/default/web) start [one pod](newPods). A **pod** is one running copy of the program, and it lives on one of our two machines. If that copy is busy, every visitor has to wait for it.
      zh-CN: 想象一家有网站的小店。生意清淡的日子里，Web 服务器运行一份就够了。我们用一个 **Deployment** 提出这个要求，这种对象写明了要运行哪个程序、运行几份。看[我们的 Deployment](deployments.apps/default/web) 启动[一个 Pod](newPods)。**Pod** 就是正在运行的一份程序，它位于我们的两台机器之一。这一份忙起来，所有访客都得等它。
    # The actions, as in a lesson.
    do:
      - run: kubectl create deployment web --image=nginx:1.27
    view: { name: cluster }
    # The things that the stop is about. The picture must draw them.
    subject: [newPods]
    # The result in one sentence. The picture must draw each value that it quotes, such as `node-2` or 1.27.
    says: { en: One pod is running., zh-CN: 有一个 Pod 在运行。 }
    # The state of the cluster that makes these texts true, as in a lesson. The tests check it.
    goal:
      objects: { kind: pods, count: 1, where: { status.phase: Running } }

  - name: { en: More copies, zh-CN: 多运行几份 }
    text:
      en: A sale begins, and one copy can no longer serve all the visitors. We do not start more copies by hand. We only change the number in the Deployment, which is called **replicas**, from one to three. Kubernetes compares that number with the pods that exist, finds that two are missing, and creates [two new pods](newPods). The first pod keeps running, because nothing about it has changed.
      zh-CN: 促销开始了，一份程序已经应付不了所有访客。我们不必亲手再启动几份，只要把 Deployment 里的**副本数**从一改成三。Kubernetes 把这个数字和现有的 Pod 比较，发现少了两个，于是创建[两个新 Pod](newPods)。第一个 Pod 没有任何变化，所以继续运行。
    # At least one stop asks a question before it plays. `right` counts from 0.
    poll:
      question: { en: We ask for three copies. How many new pods start?, zh-CN: 我们要求运行三份。会启动几个新 Pod？ }
      options:
        - { en: Two, zh-CN: 两个 }
        - { en: Three, zh-CN: 三个 }
      right: 0
      # Why each wrong option is wrong.
      whyNot:
        - { en: The first pod keeps running and counts as one of the three., zh-CN: 第一个 Pod 继续运行，它也算三个之一。 }
    do:
      - run: kubectl scale deployment web --replicas=3
    view: { name: cluster }
    subject: [newPods]
    says: { en: Two new pods have joined the first., zh-CN: 在第一个 Pod 之外又多了两个。 }
    goal:
      objects: { kind: pods, count: 3, where: { status.phase: Running } }

  - name: { en: Fewer copies, zh-CN: 少运行几份 }
    text:
      en: The sale is over, so we lower the number again. The same comparison now finds too many pods, and Kubernetes stops those that are no longer wanted. You can also choose zero. Then every pod stops, and nobody can reach the website. But [the Deployment](deployments.apps/default/web) stays, and it still knows which program to run, so one command brings the website back in the morning. Nothing has to be set up again.
      zh-CN: 促销结束，我们把数字调低。同样的比较这次发现 Pod 太多了，于是 Kubernetes 停掉不再需要的那些。你也可以选择零，这时所有 Pod 都会停止，谁也访问不了网站。不过 [Deployment](deployments.apps/default/web) 还在，它仍然记得该运行哪个程序，所以第二天早上一条命令就能恢复网站，什么都不用重新设置。
    # At least one stop has `choices` or `knobs`. With choices, `label` names the button of the stop's own actions.
    label: { en: One replica, zh-CN: 一个副本 }
    do:
      - run: kubectl scale deployment web --replicas=1
    view: { name: cluster }
    subject: [deployments.apps/default/web]
    says: { en: One pod is left., zh-CN: 只剩下一个 Pod。 }
    goal:
      objects: { kind: pods, count: 1 }
    choices:
      - label: { en: No replicas, zh-CN: 零个副本 }
        do:
          - run: kubectl scale deployment web --replicas=0
        subject: [deployments.apps/default/web]
        says: { en: Only the Deployment is left., zh-CN: 只剩下 Deployment。 }
        goal:
          - objects: { kind: pods, count: 0 }
          - objects: { kind: deployment, name: web }

# The closing question, with three or more options. Exactly one is right.
quiz:
  # The paragraph whose picture stands beside it.
  stop: 2
  ask:
    en: A Deployment runs two pods, and you ask for five. What happens to the two?
    zh-CN: 一个 Deployment 运行着两个 Pod，你把副本数改成五。原来的两个会怎样？
  options:
    - text: { en: They are replaced by new pods, zh-CN: 它们会被新的 Pod 替换 }
      because: { en: Nothing about them has changed., zh-CN: 它们本身没有任何变化。 }
    - text: { en: They are restarted, zh-CN: 它们会重启 }
      because: { en: A new number restarts nothing., zh-CN: 改变数量不会引起重启。 }
    - text: { en: They keep running, zh-CN: 它们继续运行 }
      right: true
      because: { en: Only the three missing pods are created., zh-CN: 只会创建缺少的三个 Pod。 }

# The id of an existing lesson in which the reader can practise this.
lesson: first-deployment

# The path of a page on kubernetes.io.
docs: /docs/concepts/workloads/controllers/deployment/
