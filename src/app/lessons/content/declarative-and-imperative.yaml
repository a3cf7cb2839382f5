id: declarative-and-imperative
revision: 4
title:
  en: Declarative and imperative
  zh-CN: 声明式与命令式
about:
  en: Get two web servers in two ways, then break both.
  zh-CN: 用两种方式各启动两个 Web 服务器，再让它们都出故障。
cluster:
  nodes: 2
view: flow

files:
  - name: web.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 0
        selector:
          matchLabels: { app: web }
        template:
          metadata:
            labels: { app: web }
          spec:
            containers:
              - name: web
                image: nginx:1.27

tasks:
  - ask:
      en: The goal is two web servers. **Imperative** means giving the steps. The first is `kubectl run one --image=nginx:1.27`. Type the second, for a pod named `two`.
      zh-CN: 目标是两个 Web 服务器。**命令式**就是给出步骤。第一步是 `kubectl run one --image=nginx:1.27`。第二步请自己输入，Pod 名叫 `two`。
    hints:
      - when: { objects: { kind: pods, selector: 'run in (one,two)', where: { 'spec.containers[0].image': { not: 'nginx:1.27' } } } }
        text:
          en: A pod has another image than `nginx:1.27`. Remove it with `$ kubectl delete pod NAME`, and run it again.
          zh-CN: 有一个 Pod 的镜像不是 `nginx:1.27`。用 `$ kubectl delete pod NAME` 删除它，再重新运行。
      - text:
          en: 'Only the name differs: `$ kubectl run two --image=nginx:1.27`'
          zh-CN: 只有名字不同：`$ kubectl run two --image=nginx:1.27`
    wanted:
      en: Two running pods of `nginx:1.27`, named `one` and `two`.
      zh-CN: 两个运行着 `nginx:1.27` 的 Pod，名字分别是 `one` 和 `two`。
    steps:
      - text:
          en: Run the first pod
          zh-CN: 运行第一个 Pod
        entries: [1]
      - text:
          en: Run the second pod
          zh-CN: 运行第二个 Pod
        entries: [2]
    goal:
      - objects: { kind: pod, name: one, where: &server { 'spec.containers[0].image': 'nginx:1.27', status.phase: Running } }
      - objects: { kind: pod, name: two, where: *server }
    solution:
      - run: kubectl run one --image=nginx:1.27
      - run: kubectl run two --image=nginx:1.27
    learned:
      en: The pods run. The number two is stored nowhere, because only you know the goal.
      zh-CN: Pod 都运行起来了。“两个”这个数字没有记录在任何地方，目标只有你自己知道。

  - ask:
      en: '**Declarative** means stating the result. Make `web.yaml` ask for two web servers, and apply it.'
      zh-CN: '**声明式**就是说明结果。修改 `web.yaml`，声明需要两个 Web 服务器，然后应用。'
    hints:
      - when:
          - objects: { kind: deployment, name: web, where: { spec.replicas: 2 } }
          - not: &declared
              objects: { kind: deployment, name: web, where: { 'metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"]': { contains: '"replicas":2,' } } }
        text:
          en: '`web` has two replicas, but not from an applied file. Write `replicas: 2` in `web.yaml`, and click **Apply**.'
          zh-CN: '`web` 有两个副本了，但这个数不是通过文件设置的。在 `web.yaml` 里写上 `replicas: 2`，再点击**应用**。'
      - text:
          en: One field says how many pods there should be.
          zh-CN: 有一个字段用来指定 Pod 的数量。
      - text:
          en: 'Set `replicas: 2`, and click **Apply**.'
          zh-CN: '改成 `replicas: 2`，再点击**应用**。'
    wanted:
      en: A Deployment `web` with exactly two ready pods, because the applied file says so.
      zh-CN: 名为 `web` 的 Deployment 正好有两个就绪的 Pod，而且数量是通过应用文件设置的。
    goal:
      - objects: { kind: deployment, name: web, where: { status.readyReplicas: 2 } }
      - *declared
    solution:
      apply: web.yaml
      replace: [{ from: 'replicas: 0', to: 'replicas: 2' }]
    learned:
      en: The same result, but this time the goal itself is in etcd, and a controller worked out the steps.
      zh-CN: 结果相同，但这一次目标本身存进了 etcd，步骤由控制器自己决定。

  - ask:
      en: 'Now let a failure take all the pods: delete them, and nothing else. One command is enough. Watch the controller’s loop on the right.'
      zh-CN: 现在模拟一次故障：删除全部 Pod，别的不要删，一条命令就够了。留意右侧的控制回路。
    view: { name: flow, explorer: loop, select: replicaset-controller }
    hints:
      - when: { ran: { command: delete, output: { matches: '(deployment|replicaset).* deleted' } } }
        text:
          en: 'You deleted the owner of the pods too. Apply `web.yaml` if `web` is gone, and then delete only pods: `$ kubectl delete pods --all`'
          zh-CN: 你把 Pod 的属主也删掉了。如果 `web` 不在了，先应用 `web.yaml`，然后只删除 Pod：`$ kubectl delete pods --all`
      - when:
          - objects: { kind: pods, selector: run, count: 0 }
          - objects: { kind: deployment, name: web, where: { spec.replicas: 2 } }
          - objects: { kind: events, where: { reason: SuccessfulCreate }, count: { max: 3 } }
        text:
          en: The pods that you ran yourself are gone. Delete both pods of `web` as well.
          zh-CN: 你手动运行的 Pod 已经删掉了，`web` 的两个 Pod 也要删除。
      - text:
          en: '`--all` takes the place of a name.'
          zh-CN: 用 `--all` 代替名字。
      - text:
          en: Type `$ kubectl delete pods --all`
          zh-CN: 输入 `$ kubectl delete pods --all`
    wanted:
      en: All pods deleted, with the Deployment left in place.
      zh-CN: 删除所有 Pod，保留 Deployment。
    goal:
      - objects: { kind: pods, selector: run, count: 0 }
      - objects: { kind: deployment, name: web, where: { status.readyReplicas: 2 } }
      - objects: { kind: events, where: { reason: SuccessfulCreate }, count: { min: 4 } }
      - ran: { command: 'delete.* (pods?|po)\b', output: { contains: 'pod "web-' } }
    solution:
      run: kubectl delete pods --all
    nearMisses:
      - actions:
          - run: kubectl delete pods one two
      - actions:
          - run: kubectl delete all --all
          - apply: web.yaml
    learned:
      en: 'The pods that you ran yourself have no controller. The controller of `web` saw too few pods and created new ones, so now it has nothing to do. Scroll down to **Recent passes**, and choose one that creates pods.'
      zh-CN: '你手动运行的 Pod 没有控制器管理。`web` 的控制器发现 Pod 少了，已经将其补齐，所以现在无事可做。向下滚动到**最近几轮**，选中创建了 Pod 的那一轮看看。'

  - ask:
      en: 'Repair it by hand: run the pod `one` again. Suppose that your script breaks off there. Start it from the top, by giving the same command a **second** time.'
      zh-CN: 手动修复：重新运行 Pod `one`。假设你的脚本到这里就中断了，只好从头再来：把同一条命令**再运行一次**。
    view: flow
    hints:
      - when: { objects: { kind: pod, name: one } }
        text:
          en: The pod `one` exists now. Give the command that created it once more.
          zh-CN: Pod `one` 已经有了。把创建它的那条命令再运行一次。
      - text:
          en: The ↑ key in the terminal brings back earlier commands.
          zh-CN: 在终端里按 ↑ 可以调出之前的命令。
      - text:
          en: Type `$ kubectl run one --image=nginx:1.27` twice.
          zh-CN: 把 `$ kubectl run one --image=nginx:1.27` 运行两次。
    wanted:
      en: The `kubectl run` command for the pod `one`, given twice.
      zh-CN: 把创建 Pod `one` 的 `kubectl run` 命令运行两次。
    steps:
      - text:
          en: Run the pod `one`
          zh-CN: 运行 Pod `one`
        goal:
          objects: { kind: pod, name: one }
      - text:
          en: Give the same command again
          zh-CN: 再运行一次同样的命令
        entries: [1]
    goal:
      ran: { command: 'kubectl run ', output: { contains: '"one" already exists' } }
    solution:
      - run: kubectl run one --image=nginx:1.27
      - run: kubectl run one --image=nginx:1.27
    learned:
      en: The step fails, because it assumed where you start. You must find out what is missing yourself.
      zh-CN: 这一步失败了，因为命令假定 Pod 还不存在。还缺什么，只能由你自己查清楚。

  - ask:
      en: Scale `web` to five with a command. Then apply `web.yaml` again, without changing it.
      zh-CN: 用命令把 `web` 扩容到五个副本。然后不改 `web.yaml`，再应用一次。
    predict:
      - ask:
          en: 'You are about to scale `web` to five pods with a command, and then apply the unchanged file with `replicas: 2` again. How many pods will `web` end with?'
          zh-CN: '接下来你要用命令把 `web` 扩容到五个 Pod，再原样应用写着 `replicas: 2` 的文件。最后 `web` 会有几个 Pod？'
        options:
          - text:
              en: Five, since the file has not changed
              zh-CN: 五个，因为文件没有变
            because:
              en: Apply compares the file with the object in the cluster, and that had changed.
              zh-CN: 应用时会比较文件和集群里的对象，而对象已经变了。
          - text:
              en: Two, since that is what the file says
              zh-CN: 两个，以文件为准
            right: true
            because:
              en: Apply sets every field that the file names, so it also undoes changes that were made by hand.
              zh-CN: 文件里写明的字段都会恢复原值，手动做的修改也就撤销了。
          - text:
              en: Seven, since it adds two
              zh-CN: 七个，因为又加了两个
            because:
              en: The file is not a step. It says how many pods there should be in all.
              zh-CN: 文件描述的不是步骤，而是总共应有多少个 Pod。
        experiment:
          actions: &drift
            - run: kubectl scale deployment web --replicas=5
            - apply: web.yaml
          goal: &restored
            - ran: { command: 'scale.*replicas[= ]5\b|patch|edit', exitCode: 0 }
            - ran: { command: apply, output: { contains: configured } }
            - objects: { kind: deployment, name: web, where: { spec.replicas: 2, status.replicas: 2, status.readyReplicas: 2 } }
    hints:
      - when:
          - ran: { command: scale, exitCode: 0 }
          - not: { ran: { command: 'scale.*replicas[= ]5\b', exitCode: 0 } }
        text:
          en: You scaled to another number than five. Type `$ kubectl scale deployment web --replicas=5`
          zh-CN: 你设置的副本数不是五个。请输入 `$ kubectl scale deployment web --replicas=5`
      - text:
          en: First type `$ kubectl scale deployment web --replicas=5`
          zh-CN: 先输入 `$ kubectl scale deployment web --replicas=5`
      - when: { objects: { kind: deployment, name: web, where: { spec.replicas: { not: 2 } } } }
        text:
          en: 'Make sure that the file says `replicas: 2`, and click **Apply**.'
          zh-CN: '确认文件里写的是 `replicas: 2`，再点击**应用**。'
    wanted:
      en: '`web` scaled to five with a command, and then the file with two replicas applied.'
      zh-CN: 先用命令把 `web` 扩到五个副本，再应用副本数为二的文件。
    steps:
      - text:
          en: Scale `web` to five with a command
          zh-CN: 用命令把 `web` 扩到五个
        entries: [1]
      - text:
          en: Apply the unchanged `web.yaml`
          zh-CN: 应用没有改动的 `web.yaml`
        entries: [2, 3]
    goal: *restored
    solution: *drift
    learned:
      en: A declaration leads to the same result from any starting point. Apply it once more, and the answer is `unchanged`, not an error.
      zh-CN: 无论从什么状态出发，同一份声明都得到同样的结果。再应用一次，得到的是 `unchanged`，而不是报错。

debrief:
  en: A command assumes where you start, and a declaration is safe to repeat. Healing comes from a controller, whichever way you created its object.
  zh-CN: 命令能否成功取决于当时的状态，声明则可以放心地重复应用。自愈靠的是控制器，与对象用哪种方式创建无关。
ability:
  en: Choose between a command and a file, and say what repairs a workload.
  zh-CN: 判断该用命令还是文件，并说出是谁在修复工作负载。
docs: /docs/concepts/overview/working-with-objects/object-management/
