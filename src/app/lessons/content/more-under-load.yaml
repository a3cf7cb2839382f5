id: more-under-load
revision: 2
title:
  en: More pods under load
  zh-CN: 负载升高，Pod 增多
about:
  en: Scale the number of pods automatically with demand.
  zh-CN: 让 Pod 的数量随负载自动增减。
cluster:
  nodes: 3
view: apps

files:
  - name: counter.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: counter
      spec:
        selector:
          matchLabels:
            app: counter
        template:
          metadata:
            labels:
              app: counter
          spec:
            containers:
              - name: php-apache
                image: registry.k8s.io/hpa-example
                readinessProbe:
                  tcpSocket: {port: 80}
                  periodSeconds: 1
                resources:
                  requests:
                    cpu: 500m
                  limits:
                    cpu: 700m
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: counter
      spec:
        selector:
          app: counter
        ports:
          - port: 80
      ---
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: counter
      spec:
        scaleTargetRef:
          apiVersion: apps/v1
          kind: Deployment
          name: counter
        minReplicas: 1
        maxReplicas: 1
        metrics:
          - type: Resource
            resource:
              name: cpu
              target:
                type: Utilization
                averageUtilization: 100
  - name: crowd.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: crowd
      spec:
        containers:
          - name: crowd
            image: busybox:1.36
            command: [sh, -c, 'while sleep 0.05; do wget -qO- http://counter > /dev/null; done']

tasks:
  - ask:
      en: '`counter.yaml` has one server and an autoscaler. Let the autoscaler use up to 6 pods, and aim at a CPU utilisation of 50%. Apply it, and wait for the first measurement.'
      zh-CN: '`counter.yaml` 里有一个服务器和它的自动扩缩器。让自动扩缩器最多使用 6 个 Pod，CPU 利用率的目标为 50%。应用后等待第一次测量结果。'
    hints:
      - text:
          en: Both numbers are in the HorizontalPodAutoscaler, at the end of the file.
          zh-CN: 这两个数都在文件末尾的 HorizontalPodAutoscaler 里。
      - when:
          not: &configured
            objects:
              kind: hpa
              name: counter
              where: { spec.maxReplicas: 6, 'spec.metrics[0].resource.target.averageUtilization': 50 }
        text:
          en: 'Write `maxReplicas: 6` and `averageUtilization: 50`, and apply.'
          zh-CN: '写成 `maxReplicas: 6` 和 `averageUtilization: 50`，然后应用。'
      - text:
          en: '`$ kubectl get hpa` shows its current metrics. The first measurements take about a minute.'
          zh-CN: '`$ kubectl get hpa` 会显示自动扩缩器当前的指标。第一次测量大约需要一分钟。'
    wanted:
      en: An autoscaler with at most 6 pods and a target of 50%, which has measured its one pod.
      zh-CN: 自动扩缩器最多用 6 个 Pod，目标是 50%，并已测出现有 Pod 的用量。
    goal:
      - *configured
      - output:
          of: kubectl get hpa counter -o jsonpath={.status.currentMetrics[0].resource.current.averageUtilization}/{.status.currentReplicas}
          matches: ^\d+/1$
    solution:
      apply: counter.yaml
      replace:
        - { from: 'maxReplicas: 1', to: 'maxReplicas: 6' }
        - { from: 'averageUtilization: 100', to: 'averageUtilization: 50' }
    learned:
      en: metrics-server collects container resource usage from every kubelet. Every 15 seconds, the autoscaler compares that with its target.
      zh-CN: metrics-server 从每个 kubelet 收集容器的资源用量，自动扩缩器每 15 秒将用量与目标值比较一次。

  - ask:
      en: 'Let the crowd in: press **Send visitors** on the Service’s card. Watch the pod’s CPU, the latency and the autoscaler’s arithmetic.'
      zh-CN: 让访客涌进来：点击 Service 卡片上的**发送访客流量**。注意 Pod 的 CPU、请求延迟和自动扩缩器的算式。
    predict:
      - ask:
          en: You will send visitors who need 600m of CPU in all. Each pod has a request of 500m and a limit of 700m, and the target is 50%. At how many pods does the autoscaler settle?
          zh-CN: 接下来你要发送访客流量，总共需要 600m CPU。每个 Pod 的 CPU 请求是 500m，限制是 700m，目标利用率是 50%。自动扩缩器最终会稳定在几个 Pod？
        options:
          - text:
              en: Two
              zh-CN: 两个
            because:
              en: That would be 50% of the limit. Utilisation is measured against the request, so a pod without one cannot be autoscaled this way.
              zh-CN: 那是按限制值的 50% 算的。利用率以请求值为基准，所以没写 CPU 请求的 Pod 无法这样自动扩缩容。
          - text:
              en: Three
              zh-CN: 三个
            right: true
            because:
              en: Half the request is 250m for each pod. 600 ÷ 250 is 2.4, which is rounded up.
              zh-CN: 每个 Pod 的目标用量是请求值的一半，即 250m。600 ÷ 250 = 2.4，向上取整。
          - text:
              en: Six, its maximum
              zh-CN: 六个，即最大值
            because:
              en: The target is not an alarm that starts all pods. The autoscaler computes how many it takes to get back to it.
              zh-CN: 自动扩缩器不会一超过目标就扩到最大，而是计算需要几个 Pod 才能让利用率回到目标值。
        experiment:
          actions:
            - &crowd
              visitors: { service: counter, rate: 10 }
            - run: sleep 150
          goal:
            objects: { kind: deployment, name: counter, where: { spec.replicas: 3, status.readyReplicas: 3 } }
    hint:
      en: Ten requests a second are enough. `crowd.yaml` makes the load with a pod instead, as you would in a real cluster.
      zh-CN: 每秒十个请求就够了。`crowd.yaml` 则用一个 Pod 来制造负载，真实集群里就是这么做的。
    wanted:
      en: Enough visitors that `counter` has at least three ready pods.
      zh-CN: 访客足够多，使 `counter` 至少有三个就绪的 Pod。
    goal:
      output:
        of: kubectl get deployment counter -o jsonpath={.status.readyReplicas}
        matches: ^[3-6]$
    solution: *crowd
    learned:
      en: The autoscaler picks a replica count at which pods use, on average, at most half their CPU request. It only sets that count on the Deployment. The load spreads, and the latency falls.
      zh-CN: 自动扩缩器算出一个副本数，使每个 Pod 的平均用量不超过 CPU 请求的一半。它只把这个数字写进 Deployment，负载随之分散，延迟也降了下来。

  - ask:
      en: 'Send the crowd home: click the arrow on the Service’s bar, then **Stop the visitors**. If you used the pod `crowd`, delete it. Watch the autoscaler’s lane.'
      zh-CN: 让访客散去：点击 Service 横条上的箭头，再选择**停止访客流量**；如果用的是 `crowd` 这个 Pod，就删除它。注意自动扩缩器的那条时间线。
    view: cluster
    wanted:
      en: No load, until `counter` is back to one pod.
      zh-CN: 停止所有负载，等到 `counter` 回到一个 Pod。
    goal:
      objects: { kind: deployment, name: counter, where: { status.replicas: 1 } }
    solution:
      visitors: { service: counter, rate: 0 }
    learned:
      en: Scaling up is quick, but scaling down waits for a five-minute stabilisation window in case the load returns. The clock skips idle time.
      zh-CN: 扩容很快，缩容却要等五分钟的稳定窗口，以防负载再次升高。这段时间里没有别的事发生，时钟会直接跳过。

debrief:
  en: An autoscaler sets the number of replicas so that the pods’ average usage meets a target, as a share of their request. It scales up quickly, and down only after five quiet minutes.
  zh-CN: 自动扩缩器通过调整副本数，让 Pod 的平均用量与请求值之比接近目标。扩容很快，缩容则要等负载回落五分钟之后。
ability:
  en: Let the number of pods follow the load.
  zh-CN: 让 Pod 的数量随负载自动变化。
docs: /docs/tasks/run-application/horizontal-pod-autoscale-walkthrough/
