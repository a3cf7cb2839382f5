cases:
  - cluster: { nodes: 2 }
    setup:
      - run: kubectl create deployment shop --image=nginx:1.27 --replicas=2
      - run: kubectl expose deployment shop --port=80
    situation:
      en: 'The Service `shop` selects `app: shop`, and so a Deployment’s two pods.'
      zh-CN: 'Service `shop` 选择 `app: shop`，选中了一个 Deployment 的两个 Pod。'
    prediction:
      ask:
        en: You start a pod `test` by hand, with that label. Which pods get requests?
        zh-CN: 你手动启动一个带同样标签的 Pod `test`。哪些 Pod 会收到请求？
      options:
        - text: { en: Only the old two, zh-CN: 只有原来的两个 }
          because:
            en: The Service takes every matching pod, whoever made it and whenever.
            zh-CN: Pod 只要符合选择算符，不管由谁、在何时创建，都会被 Service 选中。
        - text: { en: All three of them, zh-CN: 三个 Pod 都会 }
          right: true
          because:
            en: The new pod matches the selector, so it gets its share.
            zh-CN: 新 Pod 符合选择算符，所以也会分到请求。
        - text: { en: Only the new one, zh-CN: 只有新的那一个 }
          because:
            en: The old pods still have the label, so they stay in the Service.
            zh-CN: 原来的 Pod 还带着这个标签，所以仍是 Service 的后端。
    reasons:
      - text: { en: A Service belongs to one Deployment, zh-CN: Service 属于某一个 Deployment }
        because:
          en: A Service knows nothing about Deployments. It sees only pods and their labels.
          zh-CN: Service 不关心 Deployment，只看 Pod 和它们的标签。
      - text: { en: A Service’s list of pods is fixed, zh-CN: Service 的 Pod 名单是固定的 }
        because:
          en: The list changes whenever pods come or go. That is why callers can rely on it.
          zh-CN: Pod 一有增减，名单就会更新，所以调用方可以放心用 Service。
      - text: { en: A Service goes by a pod’s image, zh-CN: Service 是按镜像找 Pod 的 }
        because:
          en: The image does not matter. Without the label, `test` would get no requests.
          zh-CN: '这和镜像无关。没有 `app: shop`，`test` 就收不到请求。'
      - text: { en: A Service goes by labels alone, zh-CN: Service 只按标签找 Pod }
        right: true
        because:
          en: It does not care who made a pod.
          zh-CN: Service 不关心 Pod 是谁创建的。
    do:
      - run: kubectl run test --image=nginx:1.27 --labels=app=shop
    view: { name: cluster, layers: [labels], without: [lanes] }
    subject: [pods/default/test, services/default/shop]
    goal:
      output: { of: "kubectl get endpointslices -o 'jsonpath={..targetRef.name}'", matches: '^(?:shop-\S+ )*test(?: shop-\S+)*$' }
    says:
      en: The Service now sends requests to three pods.
      zh-CN: Service 现在把请求转给三个 Pod。

  - cluster: { nodes: 2 }
    setup:
      - run: kubectl create deployment shop --image=nginx:1.27 --replicas=2
      - run: kubectl expose deployment shop --port=80
      - run: kubectl run client --image=busybox:1.36 -- sleep infinity
      - run: kubectl exec client -- wget -qO- http://shop
    situation:
      en: The Deployment `shop` has two pods. The pod `client` calls them at `http://shop`, through the Service `shop`.
      zh-CN: Deployment `shop` 有两个 Pod。Pod `client` 通过 Service `shop`，用 `http://shop` 访问它们。
    prediction:
      ask:
        en: You delete only the Service, and `client` calls again. What happens?
        zh-CN: 你只删除了 Service，`client` 再访问一次。会怎样？
      options:
        - text: { en: 'The pods still run, and the call works', zh-CN: Pod 还在运行，访问也成功 }
          because:
            en: The Deployment is also called `shop`, but only a Service gives callers a name.
            zh-CN: Deployment 虽然也叫 `shop`，但只有 Service 才提供能访问的名字。
        - text: { en: 'The pods are deleted, and the call fails', zh-CN: Pod 也被删除，访问失败 }
          because:
            en: The Deployment still asks for two pods, so they stay.
            zh-CN: Deployment 仍要求两个 Pod，所以 Pod 还在。
        - text: { en: 'The pods still run, but the call fails', zh-CN: Pod 还在运行，但访问失败 }
          right: true
          because:
            en: The name went with the Service. The pods never depended on it.
            zh-CN: 名字随 Service 一起没了，而 Pod 本来就不依赖 Service。
    reasons:
      - text: { en: A Service is only a name and an address in front of pods, zh-CN: Service 只是给 Pod 提供名字和地址 }
        right: true
        because:
          en: The Deployment keeps the pods running, and the Service lets others find them.
          zh-CN: Deployment 让 Pod 保持运行，Service 让调用方找得到 Pod。
      - text: { en: A Service owns the pods that it selects, zh-CN: Service 选中的 Pod 就归它所有 }
        because:
          en: A Service only sends requests to pods. It never creates or deletes one.
          zh-CN: Service 只把请求发给 Pod，从不创建或删除 Pod。
      - text: { en: A Deployment’s name also works as an address, zh-CN: Deployment 的名字也能当地址用 }
        because:
          en: A Deployment has no address, and its name cannot be called.
          zh-CN: Deployment 没有地址，也不能通过名字访问。
      - text: { en: 'Without a Service, pods have no IP addresses of their own', zh-CN: 没有 Service，Pod 就没有自己的 IP 地址 }
        because:
          en: Each pod still has its address. What is missing is one name that leads to them.
          zh-CN: 每个 Pod 仍有自己的地址，只是少了一个用来访问的名字。
    do:
      - run: kubectl delete service shop
      - run: sleep 30
      - run: kubectl exec client -- wget -T 3 -qO- http://shop
    view: { name: cluster, layers: [addresses], without: [lanes] }
    output: true
    subject: [pods/default/client, deployments.apps/default/shop]
    goal:
      - objects: { kind: pods, selector: app=shop, count: 2, where: { status.phase: Running } }
      - ran: { command: wget, output: { contains: bad address } }
    says:
      en: Both pods still run, but the name shop leads nowhere.
      zh-CN: 两个 Pod 都还在运行，但 shop 这个名字已无法解析。
