id: challenge-workloads
revision: 3
variables:
  AGENT: [monitor, scanner, logger]
  STORE: [ledger, archive, stock]
  RUNS: [3, 4, 2]
title:
  en: 'Challenge: the right kind for each job'
  zh-CN: 挑战：选对工作负载
about:
  en: An agent, a data store and an import each need a different kind of workload.
  zh-CN: 代理、数据存储和导入任务，各需要一种不同的工作负载。
cluster:
  nodes: 2
view: cluster

files:
  - name: workloads.yaml
    text: ''

tasks:
  - ask:
      en: Write three workloads, each of the right kind. `$AGENT` and `$STORE` run `nginx:1.27`, and `import` runs `date` in `busybox:1.36`. Label their pods `app=$AGENT`, and so on.
      zh-CN: 为三个工作负载各选一种资源类型，并写出清单。`$AGENT` 和 `$STORE` 用 `nginx:1.27`，`import` 用 `busybox:1.36` 运行 `date` 命令。Pod 都要带 `app` 标签，值为各自的名字。
    checklist:
      - text:
          en: Each node runs one `$AGENT`
          zh-CN: 每个节点运行一个 `$AGENT`
        goal:
          - objects: { kind: pods, selector: app=$AGENT, where: { 'status.conditions[type=Ready].status': 'True' } }
          - objects: { kind: pods, selector: app=$AGENT, where: { 'status.conditions[type=Ready].status': 'True', spec.nodeName: node-1 }, count: 1 }
          - objects: { kind: pods, selector: app=$AGENT, where: { 'status.conditions[type=Ready].status': 'True', spec.nodeName: node-2 }, count: 1 }
          - objects: { kind: pods, selector: app=$AGENT, where: { 'spec.containers[*].image': { contains: 'nginx:1.27' } }, every: true }
        unmet:
          - null
          - en: node-1 has no ready `$AGENT`, or several.
            zh-CN: node-1 上没有就绪的 `$AGENT`，或者不止一个。
          - en: node-2 has no ready `$AGENT`, or several.
            zh-CN: node-2 上没有就绪的 `$AGENT`，或者不止一个。
          - en: One of them does not run `nginx:1.27`.
            zh-CN: 其中有 Pod 运行的不是 `nginx:1.27`。
      - text:
          en: A new node would get one too
          zh-CN: 新增的节点也会运行一个
        after: [fault: { type: nodeAdd, node: { name: test-node } }, sleep 10]
        goal:
          objects: { kind: pods, selector: app=$AGENT, where: { spec.nodeName: test-node }, count: 1 }
        unmet:
          - en: The test added a node. It got no `$AGENT`.
            zh-CN: 测试新增了一个节点，上面没有出现 `$AGENT`。
      - text:
          en: '`$STORE-0` and `$STORE-1` are ready, and keep their names when replaced'
          zh-CN: '`$STORE-0` 和 `$STORE-1` 已就绪，重建后名字不变'
        goal:
          - objects: { kind: pods, selector: app=$STORE, where: { 'status.conditions[type=Ready].status': 'True' }, count: { min: 2 } }
          - objects:
              kind: pods
              selector: app=$STORE
              where:
                metadata.name: { matches: '^$STORE-[01]$' }
                status.conditions[type=Ready].status: 'True'
                metadata.ownerReferences[0].kind: StatefulSet
              count: 2
          - objects: { kind: pods, selector: app=$STORE, where: { 'spec.containers[*].image': { contains: 'nginx:1.27' } }, every: true }
        unmet:
          - null
          - en: The ready pods have other names, or would not come back under theirs.
            zh-CN: 就绪的 Pod 名称不符，或者删除后不会以原名重建。
          - en: One of them does not run `nginx:1.27`.
            zh-CN: 其中有 Pod 运行的不是 `nginx:1.27`。
      - text:
          en: Each of the two has its own claim, mounted at `/data`
          zh-CN: 两者各有自己的 PVC，挂载在 `/data`
        needs: [3]
        after:
          - kubectl exec $STORE-0 -- sh -c 'echo kept > /data/test-note'
          - kubectl delete pod $STORE-0
        goal:
          - objects: { kind: pod, name: $STORE-0, where: { 'spec.volumes[*].persistentVolumeClaim.claimName': { matches: '-0$' } } }
          - objects: { kind: pod, name: $STORE-0, where: { 'spec.containers[*].volumeMounts[*].mountPath': { matches: '^/data/?$' } } }
          - objects: { kind: pvc, where: { status.phase: Bound }, count: { min: 2 } }
          - output: { of: kubectl exec $STORE-0 -- cat /data/test-note, equals: kept }
          - objects: { kind: pods, selector: app=$STORE, where: { 'spec.volumes[*].hostPath': { exists: false } } }
        unmet:
          - en: '`$STORE-0` has no claim of its own.'
            zh-CN: '`$STORE-0` 没有自己的 PVC。'
          - en: '`$STORE-0` has no mount at `/data`.'
            zh-CN: '`$STORE-0` 没有在 `/data` 挂载卷。'
          - en: Fewer than two claims are bound to a volume.
            zh-CN: 已绑定卷的 PVC 还不到两个。
          - en: The test saved a file in `/data` and replaced the pod. The file was gone.
            zh-CN: 测试在 `/data` 里保存文件，再重建 Pod，结果文件丢失了。
          - en: The pod uses a `hostPath`, whose files stay on one node.
            zh-CN: Pod 使用了 `hostPath`，里面的文件只留在一个节点上。
      - text:
          en: '`import` has run to its end $RUNS times, and stopped'
          zh-CN: '`import` 成功运行 $RUNS 次后停止'
        goal:
          - objects: { kind: pods, selector: app=import, where: { status.phase: Succeeded }, count: { min: $RUNS } }
          - objects: { kind: pods, selector: app=import, where: { status.phase: Succeeded }, count: $RUNS, every: true }
          - output: { of: kubectl logs -l app=import, matches: '\d\d' }
          - objects: { kind: cronjobs, where: { spec.jobTemplate.spec.template.metadata.labels.app: import, spec.suspend: false }, count: 0 }
          - objects: { kind: pods, selector: app=import, where: { 'spec.containers[*].image': { contains: 'busybox:1.36' } }, every: true }
        unmet:
          - en: Fewer than $RUNS pods with `app=import` have completed.
            zh-CN: 带 `app=import` 标签且成功结束的 Pod 还不到 $RUNS 个。
          - en: There are more than $RUNS pods with `app=import`.
            zh-CN: 带 `app=import` 标签的 Pod 超过了 $RUNS 个。
          - en: Their logs show no date.
            zh-CN: Pod 日志里没有日期。
          - en: A CronJob will start it again, so it has not stopped.
            zh-CN: CronJob 还会再次启动该任务，所以不算停止。
          - en: It did not run in `busybox:1.36`. Delete the Job before you apply the corrected file.
            zh-CN: 所用的镜像不是 `busybox:1.36`。先删除这个 Job，再应用改好的文件。
    hints:
      - text:
          en: One kind follows the nodes, one gives its pods names and claims, and one counts successes. Separate the objects with a line of `---`.
          zh-CN: 三种工作负载中，一种按节点运行，一种给 Pod 固定的名字和 PVC，一种统计成功次数。对象之间用一行 `---` 分隔。
      - when: { objects: { kind: daemonsets, count: 0 } }
        text:
          en: A DaemonSet is a Deployment without `replicas` and `strategy`. Start from `$ kubectl create deployment $AGENT --image=nginx:1.27 --dry-run=client -o yaml`.
          zh-CN: DaemonSet 的写法就是去掉 `replicas` 和 `strategy` 的 Deployment。可以从 `$ kubectl create deployment $AGENT --image=nginx:1.27 --dry-run=client -o yaml` 改起。
      - when: { objects: { kind: statefulsets, count: 0 } }
        text:
          en: 'A StatefulSet is written like a Deployment, plus `volumeClaimTemplates`: a list of claims, each with `metadata.name`, `spec.accessModes` and `spec.resources.requests.storage`.'
          zh-CN: StatefulSet 的写法和 Deployment 相似，再加上 `volumeClaimTemplates`，即一组 PVC 模板，每项要有 `metadata.name`、`spec.accessModes` 和 `spec.resources.requests.storage`。
      - when: { objects: { kind: statefulsets, where: { spec.volumeClaimTemplates: { exists: false } } } }
        text:
          en: The StatefulSet needs `volumeClaimTemplates`. They cannot be added later, so first run `$ kubectl delete statefulset $STORE`.
          zh-CN: StatefulSet 需要 `volumeClaimTemplates`。这个字段不能事后添加，所以先运行 `$ kubectl delete statefulset $STORE`。
      - when: { objects: { kind: statefulsets, where: { spec.volumeClaimTemplates: { exists: true }, 'spec.template.spec.containers[*].volumeMounts[*].mountPath': { not: /data } } } }
        text:
          en: 'The container needs an entry in `volumeMounts`, with the `name` of the claim template and `mountPath: /data`.'
          zh-CN: '容器的 `volumeMounts` 里要有一项：`name` 与 PVC 模板的名字相同，再写上 `mountPath: /data`。'
      - when: { not: { objects: { kind: jobs, where: { spec.completions: $RUNS, spec.template.metadata.labels.app: import } } } }
        text:
          en: Start from `$ kubectl create job import --image=busybox:1.36 --dry-run=client -o yaml -- date`. Add `completions`, and the label in the pod template. Delete an earlier Job first.
          zh-CN: 可以从 `$ kubectl create job import --image=busybox:1.36 --dry-run=client -o yaml -- date` 改起，加上 `completions`，并在 Pod 模板里加上标签。已有的 Job 要先删除。
    solution:
      apply: workloads.yaml
      text: &solution |
        apiVersion: apps/v1
        kind: DaemonSet
        metadata:
          name: $AGENT
        spec:
          selector:
            matchLabels: {app: $AGENT}
          template:
            metadata:
              labels: {app: $AGENT}
            spec:
              containers:
                - {name: agent, image: nginx:1.27}
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata:
          name: $STORE
        spec:
          replicas: 2
          selector:
            matchLabels: {app: $STORE}
          template:
            metadata:
              labels: {app: $STORE}
            spec:
              containers:
                - name: store
                  image: nginx:1.27
                  volumeMounts: [{name: data, mountPath: /data}]
          volumeClaimTemplates:
            - metadata: {name: data}
              spec:
                accessModes: [ReadWriteOnce]
                resources:
                  requests: {storage: 1Gi}
        ---
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: import
        spec:
          completions: $RUNS
          template:
            metadata:
              labels: {app: import}
            spec:
              restartPolicy: Never
              containers:
                - {name: import, image: busybox:1.36, command: [date]}
    alternatives:
      # The store adopts a claim that exists and is scaled up later. The import is started from a suspended CronJob, and runs in parallel.
      - - apply: workloads.yaml
          text: |
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: agents}
            spec:
              selector: {matchLabels: {app: $AGENT}}
              template:
                metadata: {labels: {app: $AGENT}}
                spec:
                  tolerations: [{operator: Exists}]
                  containers: [{name: agent, image: nginx:1.27}]
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: disk-$STORE-0}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: $STORE}
            spec:
              podManagementPolicy: Parallel
              selector: {matchLabels: {app: $STORE}}
              template:
                metadata: {labels: {app: $STORE}}
                spec:
                  containers: [{name: store, image: nginx:1.27, volumeMounts: [{name: disk, mountPath: /data/}]}]
              volumeClaimTemplates:
                - metadata: {name: disk}
                  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: batch/v1
            kind: CronJob
            metadata: {name: import}
            spec:
              schedule: '0 3 * * *'
              suspend: true
              jobTemplate:
                spec:
                  parallelism: $RUNS
                  template:
                    metadata: {labels: {app: import}}
                    spec:
                      restartPolicy: OnFailure
                      containers: [{name: import, image: busybox:1.36, command: [date]}]
        - run: kubectl scale statefulset $STORE --replicas=2
        - run: kubectl create job import --from=cronjob/import
    nearMisses:
      - actions:
          - { apply: workloads.yaml, text: *solution, replace: [{ from: 'kind: DaemonSet', to: 'kind: Deployment' }] }
          - run: kubectl scale deployment $AGENT --replicas=2
        fails: 2
      - actions: { apply: workloads.yaml, text: *solution, replace: [{ from: '[{name: data, mountPath: /data}]', to: '[]' }] }
        fails: 4
      - actions: { apply: workloads.yaml, text: *solution, replace: [{ from: 'completions:', to: 'backoffLimit:' }] }
        fails: 5
      # The agent needs a label that a new node lacks.
      - actions:
          - run: kubectl label node node-1 node-2 agent=wanted
          - apply: workloads.yaml
            text: *solution
            replace:
              - { from: 'containers:', to: "nodeSelector: {agent: wanted}\n      containers:" }
        fails: 2
      # The claim is unused, and /data is an emptyDir.
      - actions:
          - apply: workloads.yaml
            text: *solution
            replace:
              - from: '[{name: data, mountPath: /data}]'
                to: "[{name: scratch, mountPath: /data}]\n      volumes: [{name: scratch, emptyDir: {}}]"
        fails: 4
      # The Job does nothing.
      - actions:
          - apply: workloads.yaml
            text: *solution
            replace:
              - { from: '[date]', to: '["true"]' }
        fails: 5

debrief:
  en: 'The kind of a workload says how its pods are counted: by node, by name or by success. The pod template inside is written the same way in all of them.'
  zh-CN: 工作负载的类型决定了 Pod 怎么计数：按节点、按名字，还是按成功次数。各类型的 Pod 模板写法都一样。
ability:
  en: Choose the right kind of workload for a program, and write it.
  zh-CN: 为程序选对工作负载的类型，并写出清单。
docs: /docs/concepts/workloads/controllers/
