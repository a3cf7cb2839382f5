id: helm-chart
revision: 2
title:
  en: Turn a manifest into a chart
  zh-CN: 把清单改写成 Chart
about:
  en: Replace the parts of your manifest that vary with values, and install it twice.
  zh-CN: 把清单里会变的部分换成值，然后安装两次。
cluster:
  nodes: 2
view: { name: apps, section: release }

files:
  - name: shop/templates/deployment.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
              - name: nginx
                image: nginx:1.28
  - name: shop/values.yaml
    text: |
      # The defaults of this chart.
  - name: shop/Chart.yaml
    text: |
      apiVersion: v2
      name: shop
      version: 0.1.0

tasks:
  - ask:
      en: 'A chart is a folder with a `Chart.yaml`, and your manifests in `templates`. Install the folder `shop` as the release `test`: `$ helm install test ./shop`'
      zh-CN: Chart 就是一个目录：里面有 `Chart.yaml`，清单放在 `templates` 里。安装 `shop` 目录，Release 取名为 `test`：`$ helm install test ./shop`
    hints:
      - text:
          en: Type the command in the terminal. The release’s name comes first, and then the chart’s folder.
          zh-CN: 请在终端里输入命令。先写 Release 的名字，再写 Chart 的目录。
      - when: { objects: { kind: secrets, selector: 'owner=helm,name=shop' } }
        text:
          en: The release `shop` has the Deployment now. Remove it first with `$ helm uninstall shop`
          zh-CN: Deployment 现在属于 Release `shop`。请先用 `$ helm uninstall shop` 删除它。
    wanted:
      en: The release `test`, with one ready pod.
      zh-CN: 名为 `test` 的 Release，有一个就绪的 Pod。
    goal:
      objects: { kind: deployment, where: { &owner 'metadata.annotations["meta.helm.sh/release-name"]': test, status.readyReplicas: 1 } }
    solution:
      run: helm install test ./shop
    learned:
      en: A plain manifest is already a template. It has nothing to fill in, so Helm sent it as it is.
      zh-CN: 普通的清单本身就是模板。其中没有需要填值的地方，所以 Helm 将其原样发给了集群。

  - ask:
      en: 'In `shop/templates/deployment.yaml`, write `replicas: {{ .Values.replicaCount }}`. Add `replicaCount: 2` to `shop/values.yaml`. Run `$ helm upgrade test ./shop`, and test with `$ helm template ./shop --set replicaCount=5`'
      zh-CN: '在 `shop/templates/deployment.yaml` 里写 `replicas: {{ .Values.replicaCount }}`，在 `shop/values.yaml` 里加上 `replicaCount: 2`。然后升级：`$ helm upgrade test ./shop`。再换一个值检验模板：`$ helm template ./shop --set replicaCount=5`'
    hints:
      - when:
          - ran: { command: 'helm template.*replicaCount=5', exitCode: 0 }
          - not: &filledIn { ran: { command: 'helm template.*replicaCount=5', output: { matches: 'replicas: 5\b' } } }
        text:
          en: 'The test did not print `replicas: 5`, so the template does not use the value. Write `replicas: {{ .Values.replicaCount }}`, then upgrade and test again.'
          zh-CN: '输出里没有 `replicas: 5`，说明模板没有用到这个值。写上 `replicas: {{ .Values.replicaCount }}`，再重新升级和检验。'
      - when:
          - objects: { kind: deployment, name: shop, where: { spec.replicas: { not: 2 } } }
          - output: { of: helm get values test --all, contains: 'replicaCount: 2' }
        text:
          en: 'The release has the value, but its template does not use it. Write `replicas: {{ .Values.replicaCount }}`, and upgrade again.'
          zh-CN: 'Release 里已经有这个值，但模板没有用到它。写上 `replicas: {{ .Values.replicaCount }}`，再升级一次。'
      - when:
          - ran: { command: helm upgrade, exitCode: 0 }
          - not: { output: { of: helm get values test --all, contains: 'replicaCount: 2' } }
        text:
          en: 'The values of the release do not have `replicaCount: 2`. Write that in `shop/values.yaml`, and upgrade again.'
          zh-CN: 'Release 的值里没有 `replicaCount: 2`。把它写进 `shop/values.yaml`，再升级一次。'
      - text:
          en: The name must be the same in both files, with its capital letter. The editor underlines one that does not match.
          zh-CN: 两个文件里的名字必须一致，大小写也一样。编辑器会用下划线标出不一致之处。
    wanted:
      en: 'Two ready pods, `replicaCount` among the values of `test`, and a test that prints `replicas: 5`.'
      zh-CN: '两个就绪的 Pod，`test` 的值里有 `replicaCount`，而且检验时输出 `replicas: 5`。'
    steps:
      - text:
          en: Upgrade `test` to two pods
          zh-CN: 把 `test` 升级到两个 Pod
        entries: [1, 2]
      - text:
          en: 'Make `helm template` print `replicas: 5`'
          zh-CN: '让 `helm template` 输出 `replicas: 5`'
        entries: [3]
    goal:
      - objects: { kind: deployment, where: { *owner : test, spec.replicas: 2, status.readyReplicas: 2 } }
      - output: { of: helm get values test --all, contains: 'replicaCount: 2' }
      - *filledIn
    solution:
      - run: helm upgrade test ./shop
        files:
          - &values
            name: shop/values.yaml
            text: |
              # The defaults of this chart.
              replicaCount: 2
          - &counted
            name: shop/templates/deployment.yaml
            text: |
              apiVersion: apps/v1
              kind: Deployment
              metadata:
                name: shop
              spec:
                replicas: {{ .Values.replicaCount }}
                selector:
                  matchLabels:
                    app: shop
                template:
                  metadata:
                    labels:
                      app: shop
                  spec:
                    containers:
                      - name: nginx
                        image: nginx:1.28
      - run: helm template ./shop --set replicaCount=5
        files: [*values, *counted]
    nearMisses:
      - actions: { run: helm upgrade test ./shop, files: [*values] }
    learned:
      en: Helm replaces whatever stands between `{{` and `}}`. The view follows your value through that line, into the Deployment.
      zh-CN: '`{{` 和 `}}` 之间的内容由 Helm 替换。视图中可以看到，你的值通过这一行填进了 Deployment。'

  - ask:
      en: 'Try a second release of the same chart: `$ helm install live ./shop`'
      zh-CN: 试着用同一个 Chart 再安装一个 Release：`$ helm install live ./shop`
    predict:
      - ask:
          en: The template names its Deployment `shop`, and the release `test` has it. You will install the chart again, as `live`. What does Helm do?
          zh-CN: 模板里的 Deployment 名叫 `shop`，它已经属于 Release `test`。接下来你要再安装一次这个 Chart，取名 `live`。Helm 会怎么做？
        options:
          - text:
              en: It adds a Deployment `live-shop`
              zh-CN: 新建名为 `live-shop` 的 Deployment
            because:
              en: Helm renames nothing. A name has the release in it only if the template puts it there.
              zh-CN: Helm 不会改名。除非模板里写明，否则名字里不会带上 Release 名称。
          - text:
              en: It refuses to install
              zh-CN: 拒绝安装
            right: true
            because:
              en: An object belongs to one release, which an annotation names.
              zh-CN: 一个对象只属于一个 Release，归属关系记录在对象的注解里。
          - text:
              en: It shares the Deployment
              zh-CN: 两者共用这个 Deployment
            because:
              en: Uninstalling one release would then break the other.
              zh-CN: 那样的话，删除一个 Release 就会破坏另一个。
        experiment:
          actions: &again
            run: helm install live ./shop
            files: [*values, *counted]
          goal:
            - ran: { command: helm install, exitCode: 1, output: { contains: invalid ownership metadata } }
            - objects: { kind: deployment, count: 1 }
    hints:
      - text:
          en: Type the command, and read Helm’s answer.
          zh-CN: 输入命令，看看 Helm 的输出。
    wanted:
      en: An attempt to install the release `live`.
      zh-CN: 尝试安装 Release `live`。
    goal:
      any:
        - ran: { command: 'helm install live', exitCode: 1, output: { contains: invalid ownership metadata } }
        - objects: { kind: secrets, selector: 'owner=helm,name=live' }
    solution: *again
    learned:
      en: Two releases in one namespace cannot have an object of the same name. So a chart puts the release’s name into its names.
      zh-CN: 同一个命名空间里的两个 Release 不能有同名的对象。所以 Chart 通常把 Release 的名字写进对象的名字。

  - ask:
      en: 'In `shop/templates/deployment.yaml`, replace each of the three `shop` with `{{ .Release.Name }}`. Then install `live` with three pods: `$ helm install live ./shop --set replicaCount=3`'
      zh-CN: 把 `shop/templates/deployment.yaml` 里的三处 `shop` 都换成 `{{ .Release.Name }}`。然后安装有三个 Pod 的 `live`：`$ helm install live ./shop --set replicaCount=3`
    hints:
      - text:
          en: Change the name, the selector and the pods’ label. `$ helm template live ./shop` prints the result without installing it.
          zh-CN: 名字、选择算符和 Pod 的标签都要改。`$ helm template live ./shop` 只打印结果，不会安装。
      - when: { objects: { kind: deployment, name: live, where: { spec.template.metadata.labels.app: { not: live } } } }
        text:
          en: The Deployment has the release’s name, but its selector and its pods’ label do not. Change those too. A selector cannot be upgraded, so run `$ helm uninstall live`, and install again.
          zh-CN: Deployment 已经用上了 Release 的名字，但选择算符和 Pod 的标签还没用上，这两处也要改。选择算符不能通过升级修改，所以先运行 `$ helm uninstall live`，再重新安装。
      - when: { objects: { kind: deployment, name: live, where: { spec.replicas: { not: 3 } } } }
        text:
          en: '`live` does not ask for three replicas. The template needs `replicas: {{ .Values.replicaCount }}`, and the command `--set replicaCount=3`. Correct that with `$ helm upgrade live ./shop --set replicaCount=3`'
          zh-CN: '`live` 的副本数不是三。模板里要有 `replicas: {{ .Values.replicaCount }}`，命令里要有 `--set replicaCount=3`。可以这样改正：`$ helm upgrade live ./shop --set replicaCount=3`'
      - when: { objects: { kind: secrets, selector: 'owner=helm,name=live' } }
        text:
          en: The release `live` exists already. Remove it with `$ helm uninstall live`, and install it again.
          zh-CN: Release `live` 已经存在。先用 `$ helm uninstall live` 删除它，再重新安装。
    wanted:
      en: The release `live`, with three ready pods that have the label `app=live`.
      zh-CN: Release `live` 有三个就绪的 Pod，都带着标签 `app=live`。
    goal:
      - objects: { kind: deployment, name: live, where: { *owner : live, status.readyReplicas: 3 } }
      - objects: { kind: pods, selector: app=live, count: 3 }
    solution:
      run: helm install live ./shop --set replicaCount=3
      files:
        - *values
        - name: shop/templates/deployment.yaml
          text: |
            apiVersion: apps/v1
            kind: Deployment
            metadata:
              name: {{ .Release.Name }}
            spec:
              replicas: {{ .Values.replicaCount }}
              selector:
                matchLabels:
                  app: {{ .Release.Name }}
              template:
                metadata:
                  labels:
                    app: {{ .Release.Name }}
                spec:
                  containers:
                    - name: nginx
                      image: nginx:1.28
    learned:
      en: One chart now runs twice, with different values. `test` keeps its old Deployment until you upgrade it. For a fuller chart to start from, try `$ helm create web`.
      zh-CN: 现在同一个 Chart 有两个 Release 在运行，各用不同的值。`test` 在升级之前仍保留原来的 Deployment。想从更完整的 Chart 起步，可以试试 `$ helm create web`。

debrief:
  en: A chart is your manifests, with a value wherever installations differ. The release’s name in each object’s name and labels lets one chart run many times.
  zh-CN: Chart 就是你的清单，只是把每次安装时会变的部分换成了值。把 Release 的名字写进对象的名字和标签，同一个 Chart 就能同时运行多份。
ability:
  en: Turn your manifests into a chart that can be installed many times.
  zh-CN: 把自己的清单做成可以多次安装的 Chart。
docs: /docs/concepts/workloads/management/
