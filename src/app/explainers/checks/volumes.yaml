cases:
  - cluster:
      nodes: [{ name: node-1, zone: zone-a }, { name: node-2, zone: zone-a }]
    files:
      - include: cloud-disk.yaml
      - name: notes.yaml
        text: |
          apiVersion: v1
          kind: PersistentVolumeClaim
          metadata:
            name: data
          spec:
            storageClassName: cloud-disk
            accessModes: [ReadWriteOnce]
            resources:
              requests: {storage: 1Gi}
          ---
          apiVersion: apps/v1
          kind: Deployment
          metadata:
            name: notes
          spec:
            strategy: {type: Recreate}
            selector:
              matchLabels: {app: notes}
            template:
              metadata:
                labels: {app: notes}
              spec:
                terminationGracePeriodSeconds: 1
                containers:
                  - name: notes
                    image: busybox:1.36
                    command: [sleep, infinity]
                    volumeMounts:
                      - {name: data, mountPath: /data}
                      - {name: cache, mountPath: /cache}
                volumes:
                  - name: data
                    persistentVolumeClaim: {claimName: data}
                  - name: cache
                    emptyDir: {}
    setup:
      - run: kubectl apply -f cloud-disk.yaml -f notes.yaml
      - run: kubectl exec deployment/notes -- touch /data/note /cache/note
    situation:
      en: A pod has a note in `/data`, from a claim, and one in `/cache`, an `emptyDir`.
      zh-CN: 一个 Deployment 的 Pod 有两个卷：`/data` 来自 PVC，`/cache` 是 `emptyDir`。程序在两处各存了一条笔记。
    prediction:
      ask:
        en: You update its Deployment’s image. Which notes remain?
        zh-CN: 你把 Deployment 更新到新的镜像。新版本能找到哪些笔记？
      options:
        - text: { en: Both of the notes, zh-CN: 两条笔记都能找到 }
          because:
            en: The new pod gets a new, empty `emptyDir`, even on the same node.
            zh-CN: 就算在同一个节点上，新 Pod 得到的也是一个全新的空 `emptyDir`。
        - text: { en: Only the one in /data, zh-CN: 只有 /data 里的 }
          right: true
          because:
            en: The `emptyDir` goes with the old pod.
            zh-CN: '`emptyDir` 会随旧 Pod 一起消失。'
        - text: { en: Neither of the two notes, zh-CN: 两条笔记都找不到 }
          because:
            en: The new pod names the same claim, and gets the same disk.
            zh-CN: 新 Pod 用的是同一个 PVC，得到的是同一块磁盘。
    reasons:
      - text: { en: An update swaps only the container, zh-CN: 更新只换容器，Pod 和它的卷都保留 }
        because:
          en: A Deployment updates by replacing whole pods.
          zh-CN: Deployment 更新时，换的是整个 Pod。
      - text: { en: Only a claim outlives the replaced pod, zh-CN: 更新会换 Pod，只有 PVC 不随 Pod 消失 }
        right: true
        because:
          en: Data lasts as long as the place where it is kept.
          zh-CN: 只要存储位置还在，数据就还在。
      - text: { en: Each new image fills the volumes afresh, zh-CN: 每换一次镜像，卷都会按镜像重新填充 }
        because:
          en: A volume is separate from the image, which does not overwrite it.
          zh-CN: 卷独立于镜像，不会被镜像覆盖。
      - text: { en: Any stopped container clears an emptyDir, zh-CN: 只要容器一停，emptyDir 就会被清空 }
        because:
          en: It survives a restart of the container. It is lost here because the pod was replaced.
          zh-CN: 容器重启不会清空卷。这次丢失数据，是因为 Pod 被换掉了。
    do:
      - run: kubectl set image deployment/notes notes=busybox:1.37
      - run: kubectl exec deployment/notes -- ls /data/note /cache/note
    view: { name: cluster, layers: [inside, claims], without: [lanes, labels, zones, versions], nodeDetails: [] }
    output: true
    subject: [podVolume]
    goal:
      - exec: { selector: app=notes, command: test -f /data/note }
      - ran: { command: ' ls ', output: { contains: '/cache/note: No such file' } }
    says:
      en: The new pod’s /cache is empty.
      zh-CN: 新 Pod 的 /cache 是空的。

  - cluster: { nodes: 1 }
    files:
      - name: notes.yaml
        text: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: notes
          spec:
            containers:
              - name: notes
                image: busybox:1.36
                command: [sleep, infinity]
                volumeMounts:
                  - {name: cache, mountPath: /cache}
            volumes:
              - name: cache
                emptyDir: {}
    setup:
      - apply: notes.yaml
      - run: kubectl exec notes -- touch /cache/note /home/note
    situation:
      en: A pod has one volume, an `emptyDir` at `/cache`. Its program has saved one note there, and another in `/home`, an ordinary directory of the container.
      zh-CN: 一个 Pod 只有一个卷：挂载在 `/cache` 的 `emptyDir`。程序在那里存了一条笔记，又在容器的普通目录 `/home` 里存了一条。
    prediction:
      ask:
        en: The program crashes, and is restarted in the same pod. Which notes does it find?
        zh-CN: 程序崩溃后，在同一个 Pod 里重启了。程序能找到哪些笔记？
      options:
        - text: { en: Both of the two notes, zh-CN: 两条笔记都能找到 }
          because:
            en: A restart makes a new container from the image, without the old one’s files.
            zh-CN: 重启是用镜像新建一个容器，旧容器的文件不会留下。
        - text: { en: Neither of the two notes, zh-CN: 两条笔记都找不到 }
          because:
            en: The pod is still there, and so is its `emptyDir`.
            zh-CN: Pod 还在，`emptyDir` 也就还在。
        - text: { en: Only the one in /cache, zh-CN: 只有 /cache 里的 }
          right: true
          because:
            en: The `emptyDir` lasts as long as the pod. `/home` went with the old container.
            zh-CN: 'Pod 在，`emptyDir` 就在，`/home` 则随旧容器一起没了。'
    reasons:
      - text: { en: A restart runs the program again in the container that it had before, zh-CN: 重启是在原来的容器里再运行一次程序 }
        because:
          en: The pod is the same, but the container is new.
          zh-CN: Pod 还是原来的，容器却是新的。
      - text: { en: Only a PersistentVolumeClaim keeps files through a crash, zh-CN: 只有 PVC 里的文件才扛得住崩溃 }
        because:
          en: You need a claim to outlive the pod. For a crash, an `emptyDir` is enough.
          zh-CN: 换 Pod 也要保留数据，才需要 PVC。应对崩溃，`emptyDir` 就够了。
      - text: { en: 'A restart makes a new container, and volumes belong to the pod', zh-CN: 重启换的是容器，而卷属于 Pod }
        right: true
        because:
          en: Only what was in a volume is there for the next container.
          zh-CN: 只有放在卷里的东西，才会留给下一个容器。
      - text: { en: Every volume keeps its files until you delete them, zh-CN: 不管哪种卷，文件不删就一直在 }
        because:
          en: An `emptyDir` is deleted with its pod. It survives here only because the pod does.
          zh-CN: '`emptyDir` 会随 Pod 一起删除。这次文件没丢，只是因为 Pod 还在。'
    do:
      - fault: { type: containerKill, pod: notes, container: notes }
      - run: kubectl exec notes -- ls /cache/note /home/note
    view: { name: cluster, layers: [inside], without: [lanes, labels], nodeDetails: [] }
    output: true
    subject: [podVolume]
    goal:
      - output: { of: kubectl exec notes -- ls /cache, equals: note }
      - ran: { command: ' ls ', output: { contains: '/home/note: No such file' } }
    says:
      en: The note in /cache is still there. The one in /home went with the old container.
      zh-CN: /cache 里的笔记还在，/home 里的随旧容器一起没了。
