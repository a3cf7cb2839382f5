id: node-affinity
revision: 3
title:
  en: Required and preferred nodes
  zh-CN: 必需的节点与偏好的节点
about:
  en: Use node affinity to tell the scheduler which nodes a pod needs, and which it likes.
  zh-CN: 用节点亲和性告诉调度器：Pod 需要哪些节点，又偏好哪些节点。
cluster:
  nodes: 3
view: scheduling

files:
  - name: node-affinity.yaml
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

setup:
  - run: kubectl label node node-1 disk=hdd
  - run: kubectl label nodes node-2 node-3 disk=ssd
  - run: kubectl label nodes node-1 node-3 network=fast

tasks:
  - ask:
      en: The pod requires `disk=ssd` and prefers `network=fast`. Apply `node-affinity.yaml`, then follow the decision.
      zh-CN: 这个 Pod 要求节点必须带有 `disk=ssd`，并且最好带有 `network=fast`。应用 `node-affinity.yaml`，然后观察这次决策。
    wanted:
      en: The pod `web` scheduled, with the file and the nodes unchanged.
      zh-CN: 不改动文件和节点，让 Pod `web` 完成调度。
    goal:
      objects: { kind: pod, name: web, where: { spec.nodeName: node-3 } }
    solution:
      apply: node-affinity.yaml
    learned:
      en: node-1 has a fast network but no SSD, so it is rejected. Of the other two, only node-3 matches the preference. It gets the plugin’s top score of 100, and this plugin counts double.
      zh-CN: node-1 网络快，但没有 SSD，因此被排除。剩下两个节点中，只有 node-3 符合偏好，得到这个插件的最高分 100，而这个插件的分数按两倍计算。

  - ask:
      en: In `node-affinity.yaml`, rename the pod to `web-2`, make it prefer `network=fibre`, and apply it. It must still require an SSD.
      zh-CN: 在 `node-affinity.yaml` 里把 Pod 改名为 `web-2`，把偏好改成 `network=fibre`，再应用。对 SSD 的要求保持不变。
    view: { name: cluster, layers: [labels, control-plane] }
    wanted:
      en: A scheduled pod `web-2` that requires `disk=ssd` and prefers `network=fibre`.
      zh-CN: Pod `web-2` 要求 `disk=ssd`、偏好 `network=fibre`，并完成调度。
    goal: &placed
      objects:
        kind: pod
        name: web-2
        where:
          spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[*].matchExpressions[key=disk].values[*]: ssd
          spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[*].preference.matchExpressions[key=network].values[*]: fibre
          spec.nodeName: node-2
    hints:
      - when: [{ objects: { kind: pod, name: web-2 } }, { not: *placed }]
        text:
          en: Check that `web-2` requires `disk=ssd` and prefers `network=fibre`. A pod’s affinity cannot be changed, so run `$ kubectl delete pod web-2`, correct the file, and apply it again.
          zh-CN: 请检查 `web-2` 是否要求 `disk=ssd`、偏好 `network=fibre`。Pod 的亲和性不能修改，所以要先运行 `$ kubectl delete pod web-2`，改好文件后重新应用。
      - text:
          en: The preference is the second block under `nodeAffinity`.
          zh-CN: 偏好规则是 `nodeAffinity` 下的第二段。
      - text:
          en: 'Write `name: web-2`, and `[fibre]` in place of `[fast]`.'
          zh-CN: '改成 `name: web-2`，并把 `[fast]` 换成 `[fibre]`。'
    solution: &fibre
      apply: node-affinity.yaml
      replace:
        - { from: 'name: web', to: 'name: web-2' }
        - { from: '[fast]', to: '[fibre]' }
    predict:
      - ask:
          en: node-2 and node-3 have an SSD. Your next pod requires one too, and prefers `network=fibre` with weight 100. No node has that label. Where does the pod end up?
          zh-CN: node-2 和 node-3 有 SSD。下一个 Pod 同样要求 SSD，并优先选择 `network=fibre`（权重 100），但没有节点带这个标签。这个 Pod 最后会在哪里？
        options:
          - text: node-2
            at: nodes//node-2
            right: true
            because:
              en: It has an SSD, and more room than node-3.
              zh-CN: 该节点有 SSD，剩余资源又比 node-3 多。
          - text: node-3
            at: nodes//node-3
            because:
              en: It won before because of the preference. Labels match exactly or not at all, so `fast` now earns nothing.
              zh-CN: 该节点上次胜出靠的是偏好。标签必须完全一致才算匹配，所以 `fast` 这次不加分。
          - text:
              en: Pending, at the scheduler
              zh-CN: 留在调度器，一直 Pending
            at: kube-scheduler
            because:
              en: A weight of 100 is not 100 %. Only a required rule can reject a node.
              zh-CN: 权重 100 并不是“百分之百”。只有硬性规则才会排除节点。
        experiment: { actions: *fibre, goal: *placed }
    learned:
      en: A preference only adds points. When no node earns them, the other scores decide. The Scheduling view has them.
      zh-CN: 偏好只是加分。没有节点符合偏好时，就由其他得分决定。各项得分可以在调度视图里看到。

  - ask:
      en: Now require something that no node has. Rename the pod to `web-3`, make it require `disk=nvme`, and apply it.
      zh-CN: 如果要求的标签所有节点都没有，又会怎样？把 Pod 改名为 `web-3`，让它要求 `disk=nvme`，再应用。
    view: { name: scheduling, select: pods/default/web-2 }
    wanted:
      en: A pod `web-3` that requires `disk=nvme`.
      zh-CN: Pod `web-3` 要求 `disk=nvme`。
    goal:
      - &nvme
        objects:
          kind: pod
          name: web-3
          where:
            spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[*].matchExpressions[key=disk].values[*]: nvme
      - objects: { kind: pod, name: web-3, where: { 'status.conditions[type=PodScheduled].reason': Unschedulable } }
    hints:
      - when: { objects: { kind: pod, name: web-3, where: { spec.nodeName: { exists: true } } } }
        text:
          en: '`web-3` found a node, so its requirement was met. Run `$ kubectl delete pod web-3`, and try again.'
          zh-CN: '`web-3` 找到了节点，说明它的要求得到了满足。运行 `$ kubectl delete pod web-3`，再试一次。'
      - when: [{ objects: { kind: pod, name: web-3 } }, { not: *nvme }]
        text:
          en: '`web-3` does not require `disk=nvme`. Run `$ kubectl delete pod web-3`, correct the file, and apply it again.'
          zh-CN: '`web-3` 要求的不是 `disk=nvme`。先运行 `$ kubectl delete pod web-3`，改好文件后重新应用。'
      - text:
          en: 'Change the block that starts with `required`: write `[nvme]` in place of `[ssd]`.'
          zh-CN: 修改以 `required` 开头的那一段：把 `[ssd]` 换成 `[nvme]`。
    solution:
      apply: node-affinity.yaml
      replace:
        - { from: 'name: web-2', to: 'name: web-3' }
        - { from: '[ssd]', to: '[nvme]' }
    learned:
      en: All three nodes are rejected. The pod stays Pending until some node has that label.
      zh-CN: 三个节点都被排除了。在有节点带上这个标签之前，Pod 会一直 Pending。

debrief:
  en: Required node affinity filters nodes, and can leave a pod Pending. Preferred node affinity only adds to the score of the nodes that passed.
  zh-CN: 节点亲和性的硬性规则用来过滤节点，可能让 Pod 一直 Pending。偏好规则只给通过了过滤的节点加分。
ability:
  en: Require or prefer certain nodes for a pod.
  zh-CN: 为 Pod 指定必须使用或优先使用的节点。
docs: /docs/concepts/scheduling-eviction/assign-pod-node/
