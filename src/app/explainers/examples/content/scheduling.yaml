# The pods of a `setup` have a nodeName. They bypass the scheduler, so that each cluster has only one decision.

- id: resources
  kind: cluster
  title:
    en: Requests
    zh-CN: 资源请求
  about:
    en: Which node has enough CPU and memory?
    zh-CN: 哪个节点的 CPU 和内存都够用？
  topic: scheduling
  cluster: {nodes: 3}
  setup:
    - apply: resources-setup.yaml
      text: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: batch
          labels:
            app: batch
        spec:
          nodeName: node-1
          containers:
            - name: batch
              image: nginx:1.27
              resources:
                requests:
                  cpu: "3"
                  memory: 3Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: cache
          labels:
            app: cache
        spec:
          nodeName: node-2
          containers:
            - name: cache
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 7Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: queue
          labels:
            app: queue
        spec:
          nodeName: node-3
          containers:
            - name: queue
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 1Gi
  file:
    name: resources.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        labels:
          app: web
      spec:
        containers:
          - name: web
            image: nginx:1.27
            resources:
              requests:
                cpu: "2"
                memory: 2Gi
  pod: default/web
  expect:
    verdicts: [NodeResourcesFit, NodeResourcesFit, chosen]

- id: taints
  kind: cluster
  title:
    en: Taints
    zh-CN: 污点
  about:
    en: Three tainted nodes and one toleration.
    zh-CN: 三个节点都有污点，Pod 只容忍一个。
  topic: taints
  cluster: {nodes: 3}
  setup:
    - run: kubectl taint node node-1 gpu=true:NoSchedule
    - run: kubectl taint node node-2 team=web:NoSchedule
    - run: kubectl taint node node-3 team=data:NoSchedule
  file:
    name: taints.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        labels:
          app: web
      spec:
        tolerations:
          - key: team
            value: web
            effect: NoSchedule
        containers:
          - name: web
            image: nginx:1.27
            resources:
              requests:
                cpu: "1"
                memory: 1Gi
  pod: default/web
  expect:
    verdicts: [TaintToleration, chosen, TaintToleration]

- id: node-affinity
  kind: cluster
  title:
    en: Node affinity
    zh-CN: 节点亲和性
  about:
    en: One label is required, another preferred.
    zh-CN: 一个标签必须有，另一个最好有。
  topic: affinity
  cluster: {nodes: 3}
  setup:
    - run: kubectl label node node-1 disk=hdd
    - run: kubectl label nodes node-2 node-3 disk=ssd
    - run: kubectl label nodes node-1 node-3 network=fast
  file:
    name: node-affinity.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        labels:
          app: web
      spec:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - matchExpressions:
                    - key: disk
                      operator: In
                      values: [ssd]
            preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 100
                preference:
                  matchExpressions:
                    - key: network
                      operator: In
                      values: [fast]
        containers:
          - name: web
            image: nginx:1.27
            resources:
              requests:
                cpu: "1"
                memory: 1Gi
  pod: default/web
  expect:
    verdicts: [NodeAffinity, feasible, chosen]

- id: pod-affinity
  kind: cluster
  title:
    en: Pod affinity
    zh-CN: Pod 亲和性
  about:
    en: A web server must run next to its cache.
    zh-CN: Web 服务器必须和缓存在一起。
  topic: affinity
  cluster: {nodes: 3}
  setup:
    - apply: pod-affinity-setup.yaml
      text: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: cache
          labels:
            app: cache
        spec:
          nodeName: node-2
          containers:
            - name: cache
              image: nginx:1.27
              resources:
                requests:
                  cpu: "2"
                  memory: 2Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: queue
          labels:
            app: queue
        spec:
          nodeName: node-3
          containers:
            - name: queue
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 1Gi
  file:
    name: pod-affinity.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        labels:
          app: web
      spec:
        affinity:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: cache
        containers:
          - name: web
            image: nginx:1.27
            resources:
              requests:
                cpu: "1"
                memory: 1Gi
  pod: default/web
  expect:
    verdicts: [InterPodAffinity, chosen, InterPodAffinity]

- id: anti-affinity
  kind: cluster
  title:
    en: Anti-affinity
    zh-CN: 反亲和性
  about:
    en: No two replicas may share a node.
    zh-CN: 两个副本不能共用一个节点。
  topic: affinity
  cluster: {nodes: 3}
  setup:
    - apply: anti-affinity-setup.yaml
      text: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: web-1
          labels:
            app: web
        spec:
          nodeName: node-1
          containers:
            - name: web
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 1Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: web-2
          labels:
            app: web
        spec:
          nodeName: node-3
          containers:
            - name: web
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 1Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: batch
          labels:
            app: batch
        spec:
          nodeName: node-2
          containers:
            - name: batch
              image: nginx:1.27
              resources:
                requests:
                  cpu: "2"
                  memory: 2Gi
  file:
    name: anti-affinity.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-3
        labels:
          app: web
      spec:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              - topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: web
        containers:
          - name: web
            image: nginx:1.27
            resources:
              requests:
                cpu: "1"
                memory: 1Gi
  pod: default/web-3
  expect:
    verdicts: [InterPodAffinity, chosen, InterPodAffinity]

- id: spread
  kind: cluster
  title:
    en: Topology spread
    zh-CN: 拓扑分布
  about:
    en: Replicas stay balanced across zones.
    zh-CN: 让副本在各可用区保持均衡。
  topic: spread
  cluster: {nodes: 3}
  setup:
    - apply: spread-setup.yaml
      text: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: web-1
          labels:
            app: web
        spec:
          nodeName: node-1
          containers:
            - name: web
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 1Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: web-2
          labels:
            app: web
        spec:
          nodeName: node-1
          containers:
            - name: web
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 1Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: web-3
          labels:
            app: web
        spec:
          nodeName: node-2
          containers:
            - name: web
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 1Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: web-4
          labels:
            app: web
        spec:
          nodeName: node-2
          containers:
            - name: web
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 1Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: web-5
          labels:
            app: web
        spec:
          nodeName: node-3
          containers:
            - name: web
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 1Gi
  file:
    name: spread.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web-6
        labels:
          app: web
      spec:
        topologySpreadConstraints:
          - maxSkew: 1
            topologyKey: topology.kubernetes.io/zone
            whenUnsatisfiable: DoNotSchedule
            labelSelector:
              matchLabels:
                app: web
        containers:
          - name: web
            image: nginx:1.27
            resources:
              requests:
                cpu: "1"
                memory: 1Gi
  pod: default/web-6
  expect:
    verdicts: [PodTopologySpread, PodTopologySpread, chosen]

- id: volumes
  kind: cluster
  title:
    en: Volumes
    zh-CN: 卷的位置
  about:
    en: A pod must run where its disk is.
    zh-CN: 磁盘在哪里，Pod 就得去哪里。
  topic: volumes
  cluster: {nodes: 3}
  setup:
    - apply: volumes-setup.yaml
      text: |
        apiVersion: v1
        kind: PersistentVolume
        metadata:
          name: disk-a
        spec:
          storageClassName: zonal
          capacity:
            storage: 10Gi
          accessModes: [ReadWriteOnce]
          hostPath:
            path: /mnt/disk-a
          nodeAffinity:
            required:
              nodeSelectorTerms:
                - matchExpressions:
                    - key: topology.kubernetes.io/zone
                      operator: In
                      values: [zone-a]
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata:
          name: data
        spec:
          storageClassName: zonal
          accessModes: [ReadWriteOnce]
          resources:
            requests:
              storage: 10Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: batch
          labels:
            app: batch
        spec:
          nodeName: node-1
          containers:
            - name: batch
              image: nginx:1.27
              resources:
                requests:
                  cpu: "2"
                  memory: 2Gi
  file:
    name: volumes.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: database
        labels:
          app: database
      spec:
        volumes:
          - name: data
            persistentVolumeClaim:
              claimName: data
        containers:
          - name: database
            image: redis:7
            volumeMounts:
              - name: data
                mountPath: /data
            resources:
              requests:
                cpu: "1"
                memory: 1Gi
  pod: default/database
  expect:
    verdicts: [chosen, VolumeBinding, VolumeBinding]

- id: preemption
  kind: cluster
  title:
    en: Preemption
    zh-CN: 抢占
  about:
    en: An important pod arrives in a full cluster.
    zh-CN: 集群已满，又来了一个重要的 Pod。
  topic: preemption
  cluster: {nodes: 3}
  setup:
    - apply: preemption-setup.yaml
      text: |
        apiVersion: scheduling.k8s.io/v1
        kind: PriorityClass
        metadata:
          name: high
        value: 1000
        ---
        apiVersion: scheduling.k8s.io/v1
        kind: PriorityClass
        metadata:
          name: low
        value: 10
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: db
          labels:
            app: db
        spec:
          nodeName: node-1
          priorityClassName: high
          containers:
            - name: db
              image: nginx:1.27
              resources:
                requests:
                  cpu: "3"
                  memory: 3Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: batch
          labels:
            app: batch
        spec:
          nodeName: node-2
          priorityClassName: low
          containers:
            - name: batch
              image: nginx:1.27
              resources:
                requests:
                  cpu: "3"
                  memory: 3Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: auth
          labels:
            app: auth
        spec:
          nodeName: node-3
          priorityClassName: high
          containers:
            - name: auth
              image: nginx:1.27
              resources:
                requests:
                  cpu: "3"
                  memory: 3Gi
  file:
    name: preemption.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: shop
        labels:
          app: shop
      spec:
        priorityClassName: high
        containers:
          - name: shop
            image: nginx:1.27
            resources:
              requests:
                cpu: "2"
                memory: 2Gi
  pod: default/shop
  expect:
    verdicts: [NodeResourcesFit, NodeResourcesFit, NodeResourcesFit]
    victims: [default/batch]

- id: pending
  kind: cluster
  title:
    en: A pending pod
    zh-CN: Pending 的 Pod
  about:
    en: Each node is rejected for a different reason.
    zh-CN: 每个节点被排除的原因都不同。
  topic: pending
  cluster: {nodes: 3}
  setup:
    - run: kubectl taint node node-1 gpu=true:NoSchedule
    - run: kubectl label nodes node-1 node-3 disk=ssd
    - run: kubectl label node node-2 disk=hdd
    - apply: pending-setup.yaml
      text: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: batch
          labels:
            app: batch
        spec:
          nodeName: node-3
          containers:
            - name: batch
              image: nginx:1.27
              resources:
                requests:
                  cpu: "3"
                  memory: 3Gi
  file:
    name: pending.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        labels:
          app: web
      spec:
        nodeSelector:
          disk: ssd
        containers:
          - name: web
            image: nginx:1.27
            resources:
              requests:
                cpu: "2"
                memory: 2Gi
  pod: default/web
  expect:
    verdicts: [TaintToleration, NodeAffinity, NodeResourcesFit]
    problem: true

- id: bin-packing
  kind: cluster
  title:
    en: Bin packing
    zh-CN: 装箱
  about:
    en: The scheduler is set to fill nodes up.
    zh-CN: 让调度器优先把节点装满。
  topic: scheduling
  cluster: {nodes: 3}
  setup:
    - scheduler: |
        apiVersion: kubescheduler.config.k8s.io/v1
        kind: KubeSchedulerConfiguration
        profiles:
          - schedulerName: default-scheduler
            pluginConfig:
              - name: NodeResourcesFit
                args:
                  scoringStrategy:
                    type: MostAllocated
                    resources:
                      - name: cpu
                        weight: 1
                      - name: memory
                        weight: 1
    - apply: bin-packing-setup.yaml
      text: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: batch
          labels:
            app: batch
        spec:
          nodeName: node-2
          containers:
            - name: batch
              image: nginx:1.27
              resources:
                requests:
                  cpu: "2"
                  memory: 4Gi
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: queue
          labels:
            app: queue
        spec:
          nodeName: node-3
          containers:
            - name: queue
              image: nginx:1.27
              resources:
                requests:
                  cpu: "1"
                  memory: 2Gi
  file:
    name: bin-packing.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
        labels:
          app: web
      spec:
        containers:
          - name: web
            image: nginx:1.27
            resources:
              requests:
                cpu: "1"
                memory: 2Gi
  pod: default/web
  expect:
    verdicts: [feasible, chosen, feasible]

- id: taints
  kind: file
  title:
    en: Taints and tolerations
    zh-CN: 污点与容忍度
  about:
    en: One pod can run on a tainted node and the other cannot. The scheduler reports why each node was ruled out.
    zh-CN: 一个 Pod 可以运行在带污点的节点上，另一个不行。调度器会说明每个节点被排除的原因。
  topic: taints
  file:
    name: taints.yaml
    text: |
      #1
      apiVersion: v1
      kind: Node
      metadata:
        name: node-1
      spec:
        taints:
          - key: dedicated
            value: batch
            effect: NoSchedule
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: tolerant
      spec:
        #2
        tolerations:
          - key: dedicated
            operator: Equal
            value: batch
            effect: NoSchedule
        nodeSelector:
          kubernetes.io/hostname: node-1
        containers:
          - name: job
            image: nginx:1.27
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: intolerant
      spec:
        #3
        nodeSelector:
          kubernetes.io/hostname: node-1
        containers:
          - name: job
            image: nginx:1.27
    comments:
      - en: Same as kubectl taint nodes node-1 dedicated=batch:NoSchedule.
        zh-CN: 相当于 `kubectl taint nodes node-1 dedicated=batch:NoSchedule`。
      - en: Tolerates the taint, so it can run on node-1.
        zh-CN: 能容忍这个污点，所以可以去 node-1。
      - en: 'Selects the same node without tolerating its taint: it stays Pending.'
        zh-CN: 想去同一个节点，却不容忍它的污点，于是停在 Pending。
  expect: {problem: true}

- id: tooLarge
  kind: file
  title:
    en: Too large for any node
    zh-CN: 所有节点都放不下的 Pod
  about:
    en: No node has enough resources. The pod stays Pending and the scheduler lists the reasons.
    zh-CN: 所有节点的资源都不够。Pod 停在 Pending，调度器逐条统计原因。
  topic: pending
  file:
    name: too-large.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: giant
      spec:
        containers:
          - name: giant
            image: nginx:1.27
            resources:
              requests:
                #1
                cpu: "64"
                memory: 512Gi
    comments:
      - en: More than any node has. Use 500m and 256Mi, rename the pod, and it fits.
        zh-CN: 哪个节点都没这么大。改成 500m 和 256Mi，并换个名字，就放得下了。
  expect: {problem: true}

- id: devices
  kind: file
  title:
    en: Two pods and one GPU
    zh-CN: 两个 Pod，一块 GPU
  about:
    en: One pod gets the device; the other waits until the first has finished. Watch with kubectl get resourceclaims -w.
    zh-CN: 一个 Pod 分到设备，另一个要等它结束。用 kubectl get resourceclaims -w 观察。
  topic: scheduling
  file:
    name: devices.yaml
    text: |
      #1
      apiVersion: resource.k8s.io/v1
      kind: ResourceSlice
      metadata:
        name: node-1-gpus
      spec:
        driver: gpu.example.com
        nodeName: node-1
        pool:
          name: node-1
          generation: 1
          resourceSliceCount: 1
        devices:
          - name: gpu-0
            attributes:
              model:
                string: a100
            capacity:
              memory:
                value: 40Gi
      ---
      #2
      apiVersion: resource.k8s.io/v1
      kind: DeviceClass
      metadata:
        name: gpu
      spec:
        selectors:
          - cel:
              expression: device.driver == "gpu.example.com"
      ---
      #3
      apiVersion: resource.k8s.io/v1
      kind: ResourceClaimTemplate
      metadata:
        name: large-gpu
      spec:
        spec:
          devices:
            requests:
              - name: gpu
                exactly:
                  deviceClassName: gpu
                  selectors:
                    - cel:
                        expression: device.capacity["gpu.example.com"].memory.compareTo(quantity("20Gi")) >= 0
      ---
      apiVersion: batch/v1
      kind: Job
      metadata:
        name: training
      spec:
        #4
        parallelism: 2
        completions: 2
        template:
          spec:
            restartPolicy: Never
            resourceClaims:
              - name: gpu
                resourceClaimTemplateName: large-gpu
            containers:
              - name: train
                image: busybox:1.37
                command: [sleep, "30"]
                resources:
                  claims:
                    - name: gpu
    comments:
      - en: 'What a GPU driver would publish: node-1 has one.'
        zh-CN: 相当于 GPU 驱动发布的内容：node-1 上有一块。
      - en: The devices that workloads can request by this name.
        zh-CN: 工作负载写的这个名字指哪些设备。
      - en: Each pod gets its own claim from this template.
        zh-CN: 每个 Pod 都会得到由它生成的 ResourceClaim。
      - en: Both pods are created at once and compete for one GPU.
        zh-CN: 两个 Pod 同时创建，GPU 却只有一块。
