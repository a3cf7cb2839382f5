same: id title view quiet nodeDetails docs
variables:
  HELPER:
    - cache
    - memory
    - front
  IMAGE:
    - redis:7
    - memcached:1.6
    - nginx:1.27
about:
  en: Run a second program right beside your site.
  zh-CN: 让另一个程序紧挨着你的网站运行。
cluster:
  behaviorVersion: 11
  nodes: 2
files:
  - name: site.yaml
    text: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: site
      spec:
        containers:
          - name: site
            image: hashicorp/http-echo:1.0
            env:
              - name: ECHO_TEXT
                value: Hello from my site
tasks:
  - ask:
      en: Your site needs a helper that always runs on the same node, with the same IP address. Name it `$HELPER`, and use the image `$IMAGE`. Add it to `site.yaml` first, and then start both.
      zh-CN: 你的网站需要一个帮手，它必须始终和网站在同一个节点上，用同一个 IP 地址。帮手名叫 `$HELPER`，镜像是 `$IMAGE`。先把它写进 `site.yaml`，再一起启动。
    wanted:
      en: One pod `site`, in which your site and `$HELPER` both run.
      zh-CN: 一个名为 `site` 的 Pod，网站和 `$HELPER` 都在里面运行。
    goal:
      - objects:
          kind: pod
          name: site
          where:
            spec.containers[*].name: $HELPER
      - objects:
          kind: pod
          name: site
          where:
            spec.containers[*].image:
              contains: $IMAGE
      - objects:
          kind: pod
          name: site
          where:
            spec.containers[*].image:
              contains: http-echo
      - objects:
          kind: pod
          name: site
          where:
            status.conditions[type=Ready].status: "True"
    hints:
      - when:
          objects:
            kind: pod
            name: site
            where:
              spec.containers[*].name:
                not: $HELPER
        text:
          en: "A pod that exists cannot get another container. Delete it before you apply the file again: `$ kubectl delete pod site`"
          zh-CN: 已经存在的 Pod 不能再加容器。先删除它，再重新应用文件：`$ kubectl delete pod site`
      - text:
          en: Containers share a node and an address when they are in the same pod. `containers` is a list, and each entry begins with a dash.
          zh-CN: 同一个 Pod 里的容器共用节点和地址。`containers` 是一个列表，每一项都以短横线开头。
      - text:
          en: "At the end of the file, add `- name: $HELPER` in line with `- name: site`. Below it, add `image: $IMAGE` in line with the other `image`."
          zh-CN: "在文件末尾加一行 `- name: $HELPER`，与 `- name: site` 对齐。下一行写 `image: $IMAGE`，与上面的 `image` 对齐。"
    solution:
      apply: site.yaml
      replace:
        - from: |2
              containers:
          to: |2
              containers:
                - name: $HELPER
                  image: $IMAGE
    nearMisses:
      - actions:
          apply: site.yaml
      - actions:
          - apply: site.yaml
          - run: kubectl run $HELPER --image=$IMAGE
debrief:
  en: Containers that must stay together go into one pod. They get one node and share one IP address.
  zh-CN: 必须待在一起的容器，就放进同一个 Pod。它们会分到同一个节点，共用一个 IP 地址。
ability:
  en: Put two containers that belong together into one pod.
  zh-CN: 把需要在一起的两个容器放进同一个 Pod。
