id: starts-and-dies
revision: 3
title:
  en: The mill stands still
  zh-CN: 磨坊停工了
about:
  en: Three ways a container can fail to run, and where to find the reason for each.
  zh-CN: 容器跑不起来的三种情形，以及分别到哪里查原因。
cluster:
  nodes: 2
view: apps

files:
  - name: mill.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: mill
      spec:
        minReadySeconds: 5
        selector:
          matchLabels:
            app: mill
        template:
          metadata:
            labels:
              app: mill
          spec:
            containers:
              - name: mill
                image: polinux/stress
                command:
                  - sh
                  - -c
                  - |
                    test "$GRAIN" || { echo "GRAIN is not set"; exit 1; }
                    exec stress --vm 1 --vm-bytes 50M --vm-hang 1
                env:
                  - name: GRIAN
                    valueFrom:
                      secretKeyRef:
                        name: storehouse
                        key: grain
                resources:
                  limits:
                    memory: 100Mi

setup:
  - apply: mill.yaml

tasks:
  - ask:
      en: The pod has a node and its image has been pulled, but the container is never created. Find out what it is missing, and create that. Any value will do.
      zh-CN: Pod 有了节点，镜像也拉到了，容器却始终没有创建。请查明 Pod 缺少什么对象，并创建该对象，值可以随便填。
    hints:
      - text:
          en: 'The events name it: `$ kubectl describe pods -l app=mill`'
          zh-CN: 事件里写着所缺对象的名字：`$ kubectl describe pods -l app=mill`
      - when:
          - objects: { kind: configmap, name: storehouse }
          - objects: { kind: secret, name: storehouse, count: 0 }
        text:
          en: '`storehouse` is a ConfigMap, but the pod asks for a Secret of that name.'
          zh-CN: '`storehouse` 是一个 ConfigMap，而 Pod 要的是同名的 Secret。'
      - when: { objects: { kind: secret, name: storehouse, where: { data.grain: { exists: false } } } }
        text:
          en: The Secret exists now, but has no key `grain`. Delete it and create it again.
          zh-CN: Secret 有了，但里面没有 `grain` 这个键。请删除 Secret 后重新创建。
      - when: { not: { objects: { kind: deployment, name: mill, where: { 'spec.template.spec.containers[0].env[*].valueFrom.secretKeyRef': { exists: true } } } } }
        text:
          en: '`mill` no longer asks for what it was missing. Apply `mill.yaml` as it was, and create the missing object instead.'
          zh-CN: '`mill` 不再引用缺少的那个对象了。请把 `mill.yaml` 恢复原样并应用，再把缺少的对象创建出来。'
      - text:
          en: Type `$ kubectl create secret generic storehouse --from-literal=grain=rye`
          zh-CN: 输入 `$ kubectl create secret generic storehouse --from-literal=grain=rye`
    wanted:
      en: A pod of `mill` whose container has been created, with no setting removed or replaced by a fixed value.
      zh-CN: '`mill` 的 Pod 已创建出容器，且没有删掉任何配置，也没有把配置写死。'
    goal:
      objects:
        kind: pods
        selector: app=mill
        where:
          status.containerStatuses[*].containerID: { contains: containerd }
          spec.containers[0].env[*].valueFrom.secretKeyRef: { exists: true }
    solution:
      run: kubectl create secret generic storehouse --from-literal=grain=rye
    learned:
      en: 'CreateContainerConfigError: one of its environment variables comes from a Secret that did not exist. The kubelet kept retrying, so there was nothing to reapply.'
      zh-CN: CreateContainerConfigError：有个环境变量取自一个不存在的 Secret。kubelet 一直在重试，所以不必重新应用任何文件。

  - ask:
      en: Now it starts and exits, over and over. Its log says why. Correct `mill.yaml`, and apply it.
      zh-CN: 现在容器反复启动又退出，原因就在日志里。改好 `mill.yaml` 再应用。
    predict:
      - ask:
          en: The container has exited, and waits for its next restart. You are about to ask for its log. What will you get?
          zh-CN: 容器已经退出，正在等待下一次重启。接下来你要查看它的日志。会得到什么？
        options:
          - text:
              en: An error, since nothing is running
              zh-CN: 报错，因为容器没在运行
            because:
              en: '`exec` needs a running container. A log is a file on the node, which stays after the exit.'
              zh-CN: '`exec` 才需要容器正在运行。日志是节点上的文件，容器退出后还在。'
          - text:
              en: What its last run printed
              zh-CN: 它上一次运行时打印的内容
            right: true
            because:
              en: Once the next run has begun, `--previous` still shows that one.
              zh-CN: 即使下一次运行已经开始，加上 `--previous` 仍能看到上一次运行的日志。
          - text:
              en: Nothing, unless you add `--previous`
              zh-CN: 什么也没有，除非加上 `--previous`
            because:
              en: During the wait there is no new container yet, so you get the one that exited. You need `--previous` once the next run has begun.
              zh-CN: 等待期间还没有新容器，所以看到的就是刚退出的容器的日志。下一次运行开始后，才需要加 `--previous`。
        experiment:
          goal:
            - objects: { kind: pods, where: { 'status.containerStatuses[0].state.running': { exists: false } } }
            - output: { of: kubectl logs deploy/mill, equals: GRAIN is not set }
    hints:
      - text:
          en: Type `$ kubectl logs deploy/mill`
          zh-CN: 输入 `$ kubectl logs deploy/mill`
      - text:
          en: The program misses a variable. Compare its name with the one under `env`, letter by letter.
          zh-CN: 程序缺一个变量。把变量名和 `env` 下面写的名字逐个字母核对一遍。
    wanted:
      en: One pod of `mill` that keeps running.
      zh-CN: '`mill` 有一个能持续运行的 Pod。'
    goal:
      objects: { kind: deployment, name: mill, where: { status.availableReplicas: 1 } }
    solution:
      - run: kubectl logs deploy/mill
      - apply: mill.yaml
        replace: [{ from: GRIAN, to: GRAIN }]
    learned:
      en: 'Two letters of the variable’s name were swapped, which validation cannot catch. CrashLoopBackOff is not the fault itself, only the delay before the next restart: 10 seconds, then 20, up to 5 minutes.'
      zh-CN: 变量名里有两个字母写反了，这是校验发现不了的。CrashLoopBackOff 不是故障本身，只是下次重启前的等待：10 秒、20 秒……最长 5 分钟。

  - ask:
      en: The harvest is larger this year. In `mill.yaml`, change `50M` to `150M` and apply it. Find out what stops the new pod, and get it working with `150M`.
      zh-CN: 今年收成更好。在 `mill.yaml` 里把 `50M` 改成 `150M` 并应用。查明新 Pod 为什么停下，让它在 `150M` 下正常运转。
    hints:
      - text:
          en: A program that is killed has no time to say why. Read “Last State” in `$ kubectl describe pods -l app=mill`
          zh-CN: 被杀死的程序来不及说明原因。看看 `$ kubectl describe pods -l app=mill` 里的 “Last State”。
      - text:
          en: It needs over 150 MB. Raise `memory` under `limits`, for example to `200Mi`.
          zh-CN: 程序要用 150 MB 以上的内存。调高 `limits` 下的 `memory`，比如改成 `200Mi`。
    wanted:
      en: One pod of `mill` that keeps running with `150M`.
      zh-CN: '改用 `150M` 后，`mill` 有一个持续运行的 Pod。'
    steps:
      - text:
          en: Apply the file with `150M`
          zh-CN: 改成 `150M` 并应用
        goal:
          objects: { kind: deployment, name: mill, where: { 'spec.template.spec.containers[0].command[*]': { contains: 150M } } }
      - text:
          en: Keep the new pod running
          zh-CN: 让新的 Pod 持续运行
        entries: [1]
    goal:
      objects: { kind: replicasets, where: { 'spec.template.spec.containers[0].command[*]': { contains: 150M }, status.availableReplicas: 1 } }
    solution:
      - apply: mill.yaml
        replace: [{ from: 50M, to: 150M }]
      - apply: mill.yaml
        replace: [{ from: 'memory: 100Mi', to: 'memory: 200Mi' }]
    learned:
      en: '`150M` does not fit a limit of 100Mi. The node’s kernel kills such a container, and its status says OOMKilled. A container that reaches its CPU limit is only throttled.'
      zh-CN: '`150M` 超出了 100Mi 的内存限制。节点的内核会杀死这样的容器，状态显示为 OOMKilled。达到 CPU 限制的容器则只会被限流。'

debrief:
  en: If a container was never created, read the pod’s events. If it exited, read its log, and if it was killed, its last state.
  zh-CN: 容器没能创建，就看 Pod 的事件。容器自己退出，看日志；容器被杀死，看 Last State。
ability:
  en: Find out why a container does not start, exits or is killed.
  zh-CN: 查出容器为什么启动不了、自行退出或被杀死。
docs: /docs/tasks/debug/debug-application/determine-reason-pod-failure/
