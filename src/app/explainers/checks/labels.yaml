cases:
  - cluster: { nodes: 2 }
    files:
      - name: service.yaml
        text: |
          apiVersion: v1
          kind: Service
          metadata:
            name: shop
          spec:
            selector:
              app: shop
              env: prod
            ports:
              - port: 80
    setup:
      - run: kubectl run ant --image=nginx:1.27 --labels=app=shop,env=prod
      - run: kubectl run bee --image=nginx:1.27 --labels=app=shop,env=prod,team=red
      - run: kubectl run cat --image=nginx:1.27 --labels=app=shop
    situation:
      en: Three pods have `app=shop`. `ant` and `bee` also have `env=prod`, and `bee` has `team=red`.
      zh-CN: 三个 Pod 都有 `app=shop`。`ant` 和 `bee` 还有 `env=prod`，`bee` 另有 `team=red`。
    prediction:
      ask:
        en: A new Service selects `app=shop` and `env=prod`. Which pods does it find?
        zh-CN: 新建的 Service 要求 `app=shop` 和 `env=prod`。它会找到哪些 Pod？
      options:
        - text: { en: ant and bee, zh-CN: ant 和 bee }
          right: true
          because:
            en: The third label of `bee` does not matter.
            zh-CN: '`bee` 多出的那个标签没有影响。'
        - text: { en: Only ant, zh-CN: 只有 ant }
          because:
            en: '`bee` has both labels too. A pod may have more labels than the selector names.'
            zh-CN: '`bee` 也有这两个标签。Pod 的标签可以比选择算符里写的多。'
        - text: { en: 'ant, bee and cat', zh-CN: ant、bee 和 cat }
          because:
            en: '`cat` lacks `env=prod`, and one missing label is enough to be left out.'
            zh-CN: '`cat` 没有 `env=prod`，缺少任何一个标签都不会被选中。'
    reasons:
      - text: { en: A pod needs exactly these labels, zh-CN: Pod 的标签必须和选择算符完全一样 }
        because:
          en: Extra labels do no harm, so several selectors can find the same pod.
          zh-CN: 多出的标签不碍事，所以同一个 Pod 能被多个选择算符选中。
      - text: { en: A pod needs one of these labels, zh-CN: 选择算符里的标签，Pod 有一个就行 }
        because:
          en: All conditions must hold. A longer selector finds fewer pods, not more.
          zh-CN: 所有条件都要满足。条件越多，选中的 Pod 只会越少。
      - text: { en: Only a selector’s last label counts, zh-CN: 选择算符里只有最后一个标签算数 }
        because:
          en: All of them count. A pod with `env=prod` alone would be left out.
          zh-CN: 每个标签都算数。只带 `env=prod` 的 Pod 不会被选中。
      - text: { en: A pod needs at least these labels, zh-CN: 选择算符里的标签，Pod 必须都有 }
        right: true
        because:
          en: Each is a condition.
          zh-CN: 每个标签都是一个条件。
    do:
      - apply: service.yaml
    view: { name: apps, section: labels }
    subject: [services/default/shop]
    goal:
      output: { of: "kubectl get endpointslices -o 'jsonpath={..targetRef.name}'", matches: '^(ant bee|bee ant)$' }
    says:
      en: The Service finds ant and bee.
      zh-CN: Service 找到了 ant 和 bee。

  - cluster: { nodes: 2 }
    files:
      - name: api.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: api
          spec:
            replicas: 2
            selector:
              matchLabels: {app: api}
            template:
              metadata:
                labels: {app: api, env: prod}
              spec:
                containers:
                  - name: api
                    image: nginx:1.27
          ---
          apiVersion: v1
          kind: Service
          metadata:
            name: api
          spec:
            selector: {app: api, env: prod}
            ports:
              - port: 80
    setup:
      - apply: api.yaml
    situation:
      en: A Deployment selects `app=api`. Its Service selects both `app=api` and `env=prod`. Both pods have both labels.
      zh-CN: Deployment 按 `app=api` 选择，Service 则要求同时有 `app=api` 和 `env=prod`。两个 Pod 都带着这两个标签。
    prediction:
      ask:
        en: You change `env` to `test` on one pod. What happens to that pod?
        zh-CN: 你把其中一个 Pod 的 `env` 改成 `test`。这个 Pod 会怎样？
      options:
        - text: { en: 'It leaves the Service, and a new pod is added', zh-CN: 离开 Service，并有新 Pod 顶替 }
          because:
            en: It still has `app=api`, so no replica is missing.
            zh-CN: 该 Pod 仍带有 `app=api`，所以副本一个也不少。
        - text: { en: 'It leaves the Service, and is not replaced', zh-CN: 离开 Service，也没有新 Pod 顶替 }
          right: true
          because:
            en: It no longer matches the Service, but still counts as one of the two replicas.
            zh-CN: 该 Pod 不再符合 Service 的选择算符，但仍计入副本数。
        - text: { en: It goes on getting requests, zh-CN: 继续收到请求 }
          because:
            en: The Service wants `env=prod`, which this pod no longer has.
            zh-CN: Service 要求 `env=prod`，而该 Pod 已不再符合。
    reasons:
      - text: { en: 'Each selector is checked separately, at every change', zh-CN: 每次变化后，各个选择算符分别重新判断 }
        right: true
        because:
          en: A pod can match one selector and fail another.
          zh-CN: 一个 Pod 可以符合某个选择算符，却不符合另一个。
      - text: { en: A selector is checked only when a pod is created, zh-CN: 选择算符只在 Pod 创建时判断一次 }
        because:
          en: Selectors always go by the labels that a pod has now.
          zh-CN: 选择算符始终以 Pod 当前的标签为准。
      - text: { en: A Deployment counts the pods that its Service reaches, zh-CN: Deployment 数的是 Service 能访问到的 Pod }
        because:
          en: It counts with its own selector, and knows nothing about the Service.
          zh-CN: Deployment 按自己的选择算符清点，与 Service 无关。
      - text: { en: A pod is replaced only after it has stopped running, zh-CN: Pod 停止运行之后才会被顶替 }
        because:
          en: A running pod is replaced too if it stops matching. Changing `app` would have done that.
          zh-CN: 运行中的 Pod 一旦不符合选择算符，也会被顶替。如果改的是 `app`，就会这样。
    do:
      - run: kubectl label pod $POD(api) env=test --overwrite
    view: { name: apps, section: labels }
    subject: [services/default/api, pods/default/$POD(api)]
    goal:
      - objects: { kind: pods, count: 2 }
      - objects: { kind: pods, selector: env=test, where: { metadata.ownerReferences: { exists: true } } }
      - output: { of: "kubectl get endpointslices -o 'jsonpath={..targetRef.name}'", matches: '^api-\S+$' }
    says:
      en: The Service has one pod left. The Deployment still counts two, and adds none.
      zh-CN: Service 后端只剩一个 Pod。Deployment 的副本仍是两个，所以不会新建 Pod。
