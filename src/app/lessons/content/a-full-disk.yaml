id: a-full-disk
revision: 3
title:
  en: A full disk
  zh-CN: 磁盘满了
about:
  en: What a node does when its disk fills up, and how to stop one pod from affecting the others.
  zh-CN: 节点的磁盘快满时会发生什么，怎样避免一个 Pod 拖累其他 Pod。
cluster:
  nodes: 3
view: cluster

files:
  - name: cache.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cache
      spec:
        selector:
          matchLabels:
            app: cache
        template:
          metadata:
            labels:
              app: cache
          spec:
            containers:
              - name: cache
                image: busybox:1.36
                command: [sleep, infinity]
                volumeMounts:
                  - name: files
                    mountPath: /cache
            volumes:
              - name: files
                emptyDir: {}

setup:
  - apply: cache.yaml

tasks:
  - ask:
      en: 'This pod keeps files in an emptyDir on its node’s disk: 100 GiB shared by all pods there. Fill most of it, for example by running `fallocate -l 90G /cache/big` in `deploy/cache`. Then watch its node.'
      zh-CN: 这个 Pod 把文件放在 emptyDir 里，也就是所在节点的磁盘上：磁盘共 100 GiB，由节点上的所有 Pod 共用。把磁盘几乎占满，比如在 `deploy/cache` 里运行 `fallocate -l 90G /cache/big`，然后留意 Pod 所在的节点。
    hints:
      - text:
          en: '`exec` runs a command in a pod. `fallocate` creates a file of the given size.'
          zh-CN: '`exec` 在 Pod 里运行命令，`fallocate` 会创建指定大小的文件。'
      - text:
          en: Type `$ kubectl exec deploy/cache -- fallocate -l 90G /cache/big`, and let time pass. The kubelet checks the disk every ten seconds.
          zh-CN: 输入 `$ kubectl exec deploy/cache -- fallocate -l 90G /cache/big`，再让时间走一会儿。kubelet 每十秒检查一次磁盘。
    wanted:
      en: A 90G file in `/cache`, until the kubelet reacts.
      zh-CN: '往 `/cache` 写入一个 90G 的文件，等待 kubelet 处理。'
    goal:
      - output:
          of: kubectl get pods --field-selector status.phase=Failed -o 'jsonpath={.items[*].status.reason}'
          equals: Evicted
      - objects: { kind: pods, where: { status.message: { contains: low on resource } } }
    solution:
      run: kubectl exec deploy/cache -- fallocate -l 90G /cache/big
    nearMisses:
      - actions:
          - { apply: cache.yaml, replace: [{ from: "emptyDir: {}", to: "emptyDir: {sizeLimit: 1Gi}" }] }
          - run: kubectl exec deploy/cache -- fallocate -l 2G /cache/big
    learned:
      en: First the kubelet looked for dead containers and unused images to remove. That freed too little, so it evicted the pod using the most disk space, which deleted its files. `kubectl get events` shows the attempt and the eviction.
      zh-CN: kubelet 先查找可以清理的已结束容器和无用镜像。由于腾出的空间不够，它又驱逐了占用磁盘最多的 Pod，文件也随之删除。`kubectl get events` 里能看到清理和驱逐的记录。

  - ask:
      en: The disk has free space again, but a taint still keeps new pods off that node. Find the taint, and enter its key.
      zh-CN: 磁盘已经腾出了空间，那个节点却还带着污点，不接收新的 Pod。找到这个污点，填入它的键。
    hints:
      - text:
          en: '`describe` shows a node’s taints. The key is the part before the colon.'
          zh-CN: '`describe` 会显示节点的污点，冒号前面的部分就是键。'
      - text:
          en: Type `$ kubectl describe nodes | grep Taints`
          zh-CN: 输入 `$ kubectl describe nodes | grep Taints`
      - when: { objects: { kind: nodes, where: { spec.taints: { exists: true } }, count: 0 } }
        text:
          en: The taint is gone by now. Its key was `node.kubernetes.io/disk-pressure`.
          zh-CN: 污点现在已经消失了。它的键是 `node.kubernetes.io/disk-pressure`。
    wanted:
      en: In the answer box, the key of the node’s taint.
      zh-CN: 在答案框里填入该节点上污点的键。
    goal:
      answer: { is: [node.kubernetes.io/disk-pressure, disk-pressure, 'node.kubernetes.io/disk-pressure:NoSchedule'] }
    solution:
      run: kubectl get nodes -o 'jsonpath={.items[*].spec.taints[*].key}'
    learned:
      en: The kubelet clears DiskPressure only after five minutes without pressure, and then the taint is removed. Otherwise pods would arrive, fill the disk and be evicted over and over.
      zh-CN: 连续五分钟空间充足，kubelet 才撤回 DiskPressure，污点也随之消失。否则 Pod 会一次次调度过来、写满磁盘、再被驱逐。

  - ask:
      en: One pod should not put a whole node at risk. In `cache.yaml`, give the `emptyDir` a `sizeLimit` of `1Gi`, and apply the file.
      zh-CN: 一个 Pod 不该拖累整个节点。在 `cache.yaml` 里给 `emptyDir` 加上 `sizeLimit`，值为 `1Gi`，然后应用。
    hints:
      - text:
          en: The field goes between the empty braces in the last line.
          zh-CN: 这个字段写在最后一行的空花括号里。
      - text:
          en: 'Write `emptyDir: {sizeLimit: 1Gi}`.'
          zh-CN: '写成 `emptyDir: {sizeLimit: 1Gi}`。'
    wanted:
      en: 'One running pod, whose `emptyDir` has `sizeLimit: 1Gi`.'
      zh-CN: 'Pod 正在运行，且其 `emptyDir` 带有 `sizeLimit: 1Gi`。'
    clues:
      objects: { kind: deployment, name: cache, where: { 'spec.template.spec.volumes[*].emptyDir.sizeLimit': { quantity: 1Gi } } }
    goal:
      output:
        of: kubectl get pods --field-selector status.phase=Running -o 'jsonpath={.items[*].spec.volumes[*].emptyDir.sizeLimit}'
        equals: 1Gi
    solution:
      apply: cache.yaml
      replace:
        - from: 'emptyDir: {}'
          to: 'emptyDir: {sizeLimit: 1Gi}'
    learned:
      en: The template changed, so the Deployment replaced the pod. No space is reserved for the new volume.
      zh-CN: 模板变了，所以 Deployment 换了一个新 Pod。节点并没有为新的卷预留空间。

  - ask:
      en: 'Test the limit: create `/cache/big` in the pod again, a little above the limit this time, such as `2G`.'
      zh-CN: 试试这个限制：在 Pod 里再创建一次 `/cache/big`，这次比限制稍大一些，比如 `2G`。
    predict:
      - ask:
          en: The volume now has a `sizeLimit` of 1Gi, and its node has plenty of space. You are about to write a file of 2 GiB to it. What happens?
          zh-CN: 现在卷的 `sizeLimit` 是 1Gi，节点的空间很充足。接下来你要往卷里写一个 2 GiB 的文件。会发生什么？
        options:
          - text:
              en: 'The write fails: no space left on device'
              zh-CN: 写入失败，提示设备空间不足
            because:
              en: The volume is only a directory on the node’s disk, and not a file system of that size.
              zh-CN: 这个卷只是节点磁盘上的一个目录，并不是固定大小的文件系统。
          - text:
              en: It is written, and the pod is evicted
              zh-CN: 写入成功，Pod 被驱逐
            right: true
            because:
              en: The program gets no error that it could react to. The limit only sets the point of eviction.
              zh-CN: 程序收不到任何可以处理的错误。这个限制只是规定用量超过多少就驱逐 Pod。
          - text:
              en: It is written, and nothing else happens
              zh-CN: 写入成功，此外什么也不发生
            because:
              en: The kubelet enforces this limit even when the node has room.
              zh-CN: 即使节点还有空间，这个限制也照样生效。
        experiment:
          actions:
            - run: kubectl exec deploy/cache -- fallocate -l 2G /cache/big
            - run: sleep 120
          goal:
            - ran: { command: fallocate, exitCode: 0 }
            - objects: { kind: pods, where: { status.reason: Evicted, status.message: { contains: exceeds the limit } } }
    hints:
      - text:
          en: Use the command of the first task, with another size.
          zh-CN: 用第一个任务里的命令，只改大小。
      - text:
          en: Type `$ kubectl exec deploy/cache -- fallocate -l 2G /cache/big`
          zh-CN: 输入 `$ kubectl exec deploy/cache -- fallocate -l 2G /cache/big`
    wanted:
      en: A 2G file in `/cache` of the pod with the limit, until the kubelet reacts.
      zh-CN: 在设了限制的 Pod 里，往 `/cache` 写入一个 2G 的文件，等待 kubelet 处理。
    goal:
      output:
        of: kubectl get pods --field-selector status.phase=Failed -o 'jsonpath={.items[*].status.message}'
        contains: exceeds the limit "1Gi"
    solution:
      run: kubectl exec deploy/cache -- fallocate -l 2G /cache/big
    learned:
      en: The write itself succeeded; the kubelet measured the volume a moment later and evicted the pod. With a limit, it does not wait until the whole node is short of disk space.
      zh-CN: 写入本身成功了；kubelet 随后测量了卷的大小，驱逐了这个 Pod。有了限制，kubelet 就不必等到整个节点磁盘告急才动手。

debrief:
  en: When a node’s disk runs low, its kubelet evicts pods, and a taint keeps new ones away. A `sizeLimit` has the one pod evicted long before the node is in trouble.
  zh-CN: 节点磁盘告急时，kubelet 会驱逐 Pod，污点则挡住新来的 Pod。设置了 `sizeLimit`，超量的那个 Pod 就会先被驱逐，不至于连累节点。
ability:
  en: Tell why a node evicts pods, and cap the disk space of one pod.
  zh-CN: 判断节点驱逐 Pod 的原因，并限制单个 Pod 占用的磁盘空间。
docs: /docs/concepts/scheduling-eviction/node-pressure-eviction/
