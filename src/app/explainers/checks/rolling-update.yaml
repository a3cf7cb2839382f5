cases:
  - cluster: { nodes: 2 }
    files:
      - name: shop.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 3
            strategy:
              rollingUpdate:
                maxSurge: 1
                maxUnavailable: 2
            selector:
              matchLabels: {app: shop}
            template:
              metadata:
                labels: {app: shop}
              spec:
                containers:
                  - name: shop
                    image: nginx:1.27
                    readinessProbe:
                      httpGet: {path: /, port: 80}
    setup:
      - apply: shop.yaml
      - run: kubectl expose deployment shop --port=80
    situation:
      en: '`shop` has three replicas, a readiness probe, `maxSurge: 1` and `maxUnavailable: 2`.'
      zh-CN: 'Deployment `shop` 有三个副本，带就绪探针。它的更新策略是 `maxSurge: 1`、`maxUnavailable: 2`。'
    prediction:
      ask:
        en: A new version never passes the probe. How many old pods keep serving?
        zh-CN: 你发布了一个新版本，该版本能启动，但始终通不过探针检查。还有几个旧 Pod 继续提供服务？
      options:
        - text: { en: All three, zh-CN: 三个都在 }
          because:
            en: 'That would take `maxUnavailable: 0`. Here two may go before any new pod is ready.'
            zh-CN: '要全部保留，得设成 `maxUnavailable: 0`。这里不等新 Pod 就绪，就可以先停两个。'
        - text: { en: None, zh-CN: 一个不剩 }
          because:
            en: The new pods run, but are not ready, so they do not count as available.
            zh-CN: 新 Pod 虽然在运行，却没有就绪，不算可用。
        - text: { en: Just one, zh-CN: 只剩一个 }
          right: true
          because:
            en: Two may be missing, so two go at once.
            zh-CN: 策略允许缺两个，所以两个旧 Pod 立即停止。
    reasons:
      - text: { en: maxSurge keeps old pods in reserve, zh-CN: maxSurge 规定留几个旧 Pod 作后备 }
        because:
          en: '`maxSurge` limits the extra pods. It does not protect old ones.'
          zh-CN: '`maxSurge` 限制的是多出来的 Pod，并不保护旧 Pod。'
      - text: { en: A failed probe rolls the update back by itself, zh-CN: 新 Pod 通不过探针时，Kubernetes 会自动回滚 }
        because:
          en: It never goes back by itself. You must undo the update.
          zh-CN: 回滚不会自动发生，得由你来撤销更新。
      - text: { en: Old pods go once new containers start, zh-CN: 新容器一启动，就会停掉一个旧 Pod }
        because:
          en: With a readiness probe, starting is not enough. The new pod must pass it.
          zh-CN: 有就绪探针时，光启动还不够，新 Pod 必须通过探针检查。
      - text: { en: maxUnavailable limits the missing pods, zh-CN: maxUnavailable 限制就绪的 Pod 最多能缺几个 }
        right: true
        because:
          en: The update goes as far as that allows, and then stays stuck.
          zh-CN: 缺少的 Pod 达到这个数，更新就会卡住。
    do:
      - run: kubectl set image deployment/shop shop=gcr.io/google-samples/hello-app:2.0
    view: { name: cluster, layers: [versions], without: [lanes] }
    subject: [deployments.apps/default/shop]
    goal:
      - objects: { kind: pods, count: 1, where: { 'spec.containers[0].image': 'nginx:1.27' } }
      - objects: { kind: deployment, name: shop, where: { status.readyReplicas: 1, status.updatedReplicas: 3 } }
    says:
      en: The update is stuck. One old pod serves, and no new pod is ready.
      zh-CN: 更新卡住了：一个旧 Pod 在提供服务，新 Pod 都没有就绪。

  - cluster: { nodes: 2 }
    files:
      - name: shop.yaml
        text: |
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: shop
          spec:
            replicas: 3
            strategy:
              rollingUpdate:
                maxSurge: 1
                maxUnavailable: 0
            selector:
              matchLabels: {app: shop}
            template:
              metadata:
                labels: {app: shop}
              spec:
                containers:
                  - name: shop
                    image: nginx:1.27
    setup:
      - apply: shop.yaml
      - run: kubectl expose deployment shop --port=80
      - visitors: { service: shop, rate: 10 }
    situation:
      en: 'The Deployment `shop` has three replicas, `maxSurge: 1` and `maxUnavailable: 0`. It has no readiness probe. Visitors are using it.'
      zh-CN: 'Deployment `shop` 有三个副本，设置了 `maxSurge: 1` 和 `maxUnavailable: 0`，没有就绪探针。访客正在访问这个应用。'
    prediction:
      ask:
        en: You release a version that starts and keeps running, but answers no requests. How does the update end?
        zh-CN: 你发布了一个新版本，该版本能启动并持续运行，却不响应任何请求。这次更新的结果会怎样？
      options:
        - text: { en: 'It finishes, and all requests fail', zh-CN: 更新完成，请求全部失败 }
          right: true
          because:
            en: Each new pod counts as ready, so every old pod is replaced.
            zh-CN: 每个新 Pod 都被当作已就绪，所以旧 Pod 全被换掉了。
        - text: { en: 'It stops, and the old pods go on serving', zh-CN: 更新停住，旧 Pod 继续服务 }
          because:
            en: It would stop only if a new pod were not ready, and nothing here tests that.
            zh-CN: 新 Pod 没就绪，更新才会停住，而这里没有任何检查。
        - text: { en: It is rolled back after some requests fail, zh-CN: 一些请求失败后，自动回滚 }
          because:
            en: Kubernetes does not watch your visitors’ requests, and never rolls back by itself.
            zh-CN: Kubernetes 不看访客的请求，也从不自动回滚。
    reasons:
      - text: { en: 'Without a probe, a running container counts as ready', zh-CN: 没有探针时，容器在运行就算就绪 }
        right: true
        because:
          en: The strategy protects you only if “ready” means that the program works.
          zh-CN: 只有“就绪”真的代表程序能用，更新策略才起作用。
      - text: { en: 'maxUnavailable: 0 ensures that working pods remain', zh-CN: 'maxUnavailable: 0 保证总有能用的 Pod' }
        because:
          en: It ensures that ready pods remain. Without a probe, a broken pod can be ready.
          zh-CN: 该设置只保证总有就绪的 Pod。没有探针，有故障的 Pod 也能就绪。
      - text: { en: The Service tells the Deployment about failed requests, zh-CN: Service 会把失败的请求告诉 Deployment }
        because:
          en: A Service only passes requests on, and reports nothing.
          zh-CN: Service 只转发请求，什么都不报告。
      - text: { en: 'An update always replaces every pod, ready or not', zh-CN: 不管是否就绪，更新总会换掉所有 Pod }
        because:
          en: It waits for new pods to be ready. A readiness probe would have stopped this one.
          zh-CN: 更新会等新 Pod 就绪。如果有就绪探针，这次更新就会停住。
    do:
      - run: kubectl set image deployment/shop shop=gcr.io/google-samples/hello-app:2.0
    view: { name: cluster, layers: [versions], without: [lanes] }
    subject: [services/default/shop, newPods]
    goal:
      - objects: { kind: pods, count: 0, where: { 'spec.containers[0].image': 'nginx:1.27' } }
      - traffic: { service: shop, failed: { min: 90 }, seconds: 10 }
    says:
      en: All three new pods count as ready, the old ones are gone, and every request fails.
      zh-CN: 三个新 Pod 都算就绪，旧的全没了，每个请求都失败。
