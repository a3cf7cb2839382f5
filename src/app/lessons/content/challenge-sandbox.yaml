id: challenge-sandbox
revision: 3
variables:
  APP: [runner, builder, grader]
  PERCENT: [25, 40, 75]
  MEMORY: [64Mi, 96Mi, 200Mi]
title:
  en: 'Challenge: a pod for careless scripts'
  zh-CN: 挑战：管住失控的脚本
about:
  en: Write a pod whose cgroup and PID 1 keep careless scripts in check.
  zh-CN: 写一个 Pod，借助 cgroup 和 PID 1 管住可能失控的脚本。
cluster:
  nodes: 1
view: node
nodeDetails: [cgroups]

files:
  - name: $APP.yaml
    text: ''

tasks:
  - ask:
      en: People will run careless scripts in a pod named `$APP`. Write it, with one `busybox:1.36` container that only waits, for example with `sleep 1d`.
      zh-CN: 有人要在名为 `$APP` 的 Pod 里运行一些可能失控的脚本。请写出这个 Pod：只有一个 `busybox:1.36` 容器，容器只需一直等待，比如运行 `sleep 1d`。
    checklist:
      - text:
          en: Pod `$APP` is ready, and cannot see the node’s processes
          zh-CN: Pod `$APP` 已就绪，并且看不到节点上的进程
        goal:
          - objects: { kind: pod, name: $APP, where: { 'status.conditions[type=Ready].status': 'True', spec.hostPID: false } }
          - objects: { kind: pod, name: $APP, where: { 'spec.containers[0].image': { contains: 'busybox:1.36' } } }
        unmet:
          - null
          - en: It does not run `busybox:1.36`.
            zh-CN: 容器运行的不是 `busybox:1.36`。
      - text:
          en: Its `cpu.max` allows $PERCENT % of one CPU
          zh-CN: 容器的 `cpu.max` 只允许使用一个 CPU 的 $PERCENT%
        needs: [1]
        goal:
          - output: { of: kubectl exec $APP -- cat /sys/fs/cgroup/cpu.max, matches: '^$PERCENT(000) 100000$' }
        unmet:
          - en: The quota in `cpu.max` (its first value) must be $PERCENT % of the period (its second).
            zh-CN: '`cpu.max` 里的配额（第一项）应当是周期（第二项）的 $PERCENT%。'
      - text:
          en: The kernel kills it if it needs more than $MEMORY
          zh-CN: 内存超过 $MEMORY 时，内核会杀死容器
        needs: [1]
        goal:
          objects: { kind: pod, name: $APP, where: { 'status.containerStatuses[0].resources.limits.memory': { quantity: $MEMORY } } }
        unmet:
          - en: No container of `$APP` runs with a memory limit of exactly $MEMORY.
            zh-CN: 容器的内存限制应当正好是 $MEMORY。
      - text:
          en: An orphan that ends leaves no zombie
          zh-CN: 孤儿进程结束后不会留下僵尸进程
        needs: [1]
        after:
          - kubectl exec $APP -- sh -c 'sleep 1 &'
          - sleep 2
        goal:
          output: { of: kubectl exec $APP -- ps -o stat, matches: '^STAT[^Z]*$' }
        unmet:
          - en: The test let an orphan end, and `ps` did not confirm that PID 1 had reaped it.
            zh-CN: 测试让一个孤儿进程退出，但用 `ps` 检查时，没能确认 PID 1 已将它回收。
    hints:
      - text:
          en: Two items are about the container’s cgroup, and one is about its PID 1. To change the pod, first run `$ kubectl delete pod $APP`.
          zh-CN: 有两项要求和容器的 cgroup 有关，一项和 PID 1 有关。要修改 Pod，先运行 `$ kubectl delete pod $APP`。
      - when: { objects: { kind: pod, name: $APP, count: 0 } }
        text:
          en: 'This prints a pod to start from: `$ kubectl run $APP --image=busybox:1.36 --dry-run=client -o yaml -- sleep 1d`'
          zh-CN: 这条命令会打印一份 Pod 的清单，可在此基础上修改：`$ kubectl run $APP --image=busybox:1.36 --dry-run=client -o yaml -- sleep 1d`
      - when: { objects: { kind: pod, name: $APP, where: { 'spec.containers[0].resources.limits.cpu': { exists: false } } } }
        text:
          en: '`cpu.max` and `memory.max` come from the container’s `resources.limits`, not from its requests. One whole CPU is `1000m`.'
          zh-CN: '`cpu.max` 和 `memory.max` 来自容器的 `resources.limits`，而不是资源请求。一整个 CPU 是 `1000m`。'
      - when: { objects: { kind: pod, name: $APP, where: { spec.shareProcessNamespace: false } } }
        text:
          en: 'sleep never reaps orphans. With `shareProcessNamespace: true` in the pod’s `spec`, /pause is PID 1 instead.'
          zh-CN: 'sleep 从不回收孤儿进程。在 Pod 的 `spec` 里写上 `shareProcessNamespace: true`，PID 1 就换成了 /pause。'
    solution:
      apply: $APP.yaml
      text: &solution |
        apiVersion: v1
        kind: Pod
        metadata:
          name: $APP
        spec:
          shareProcessNamespace: true
          containers:
            - name: shell
              image: busybox:1.36
              command: [sleep, 1d]
              resources:
                limits: {cpu: "0.$PERCENT", memory: $MEMORY}
    alternatives:
      - apply: $APP.yaml
        text: *solution
        replace:
          - { from: "  shareProcessNamespace: true\n", to: '' }
          - { from: '[sleep, 1d]', to: "[sh, -c, 'while true; do sleep 3600; done']" }
    nearMisses:
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: 'limits:', to: 'requests:' }] }
        fails: 2
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: ', memory: $MEMORY}', to: "}\n        requests: {memory: $MEMORY}" }] }
        fails: 3
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: 'true', to: 'false' }] }
        fails: 4
      # The node’s PID 1 reaps the orphans.
      - actions:
          - apply: $APP.yaml
            text: *solution
            replace:
              - { from: 'shareProcessNamespace', to: 'hostPID' }
        fails: 1

debrief:
  en: A container’s limits become files in its cgroup, which the kernel enforces. Its PID 1 decides whether orphans are reaped.
  zh-CN: 容器的资源限制会变成 cgroup 里的文件，由内核执行。孤儿进程能否被回收，则取决于容器的 PID 1。
ability:
  en: Write a pod that keeps careless scripts in check.
  zh-CN: 写出能管住失控脚本的 Pod。
docs: /docs/concepts/architecture/cgroups/
