same: id title about cluster view files debrief ability docs
revision: 2
setup:
  - run: helm repo add bitnami https://charts.bitnami.com/bitnami
tasks:
  - from: 1
    same: wanted goal learned
    ask:
      en: "A **chart** is a package of templates for manifests, and a **release** is one installation of it. Install the chart `nginx` from the repository `bitnami` as the release `shop`: `$ helm install shop bitnami/nginx`"
      zh-CN: "**Chart** 是一组清单模板，每安装一次就得到一个 **Release**。从仓库 `bitnami` 安装 Chart `nginx`，Release 取名为 `shop`：`$ helm install shop bitnami/nginx`"
    hints:
      - text:
          en: The release’s name comes first, and then the chart. The repository was added for you with `$ helm repo add`, and holds Wheelhouse’s own small charts.
          zh-CN: 先写 Release 的名字，再写 Chart。仓库已经用 `$ helm repo add` 添加好了，里面是 Wheelhouse 自带的几个小 Chart。
    solution:
      run: helm install shop bitnami/nginx
    nearMisses:
      - actions:
          run: helm install nginx bitnami/nginx
  - from: 2
    same: wanted goal learned
    ask:
      en: "Find the value that becomes the Deployment’s `replicas`, and set it to 3: `$ helm upgrade shop bitnami/nginx --set NAME=3`"
      zh-CN: 找出哪个值对应 Deployment 的 `replicas`，把它设为 3：`$ helm upgrade shop bitnami/nginx --set NAME=3`
    hints:
      - when:
          - objects:
              kind: deployment
              name: shop-nginx
              where:
                spec.replicas: 3
          - not:
              output:
                of: helm get values shop
                contains: "replicaCount: 3"
        text:
          en: The Deployment has three replicas, but the release’s values do not say so. Set the number with `$ helm upgrade`.
          zh-CN: Deployment 有三个副本了，但 Release 的值里并没有这个数。请用 `$ helm upgrade` 来设置。
      - when:
          - output:
              of: helm get values shop
              contains: ": 3"
          - not:
              output:
                of: helm get values shop
                contains: "replicaCount:"
        text:
          en: Helm accepts any name after `--set`, but yours is not the value that becomes `replicas`. List the names with `$ helm show values bitnami/nginx`
          zh-CN: Helm 不检查 `--set` 后面的名字，但你写的并不是 `replicas` 对应的那个值。用 `$ helm show values bitnami/nginx` 列出所有的名字。
      - text:
          en: Select the line with `replicas` in the right column, or list the values with `$ helm show values bitnami/nginx`
          zh-CN: 在右边一栏选中 `replicas` 所在的行，或者用 `$ helm show values bitnami/nginx` 列出所有的值。
      - text:
          en: Type `$ helm upgrade shop bitnami/nginx --set replicaCount=3`
          zh-CN: 输入 `$ helm upgrade shop bitnami/nginx --set replicaCount=3`
    solution:
      run: helm upgrade shop bitnami/nginx --set replicaCount=3
    nearMisses:
      - actions:
          run: helm upgrade shop bitnami/nginx --set replicas=3
      - actions:
          run: kubectl scale deployment shop-nginx --replicas=3
  - from: 3
    same: hints wanted goal learned
    ask:
      en: "Now change the image, and nothing else: `$ helm upgrade shop bitnami/nginx --set image.tag=1.27`"
      zh-CN: 现在只修改镜像：`$ helm upgrade shop bitnami/nginx --set image.tag=1.27`
    predict:
      - ask:
          en: The release has three pods, and the chart’s default is one. You will upgrade it with only `--set image.tag=1.27`. How many pods does it have then?
          zh-CN: Release 现在有三个 Pod，Chart 默认只有一个。接下来你要执行升级，只指定 `--set image.tag=1.27`。之后会有几个 Pod？
        options:
          - text:
              en: Three, as in the last revision
              zh-CN: 三个，和上一个修订版本一样
            because:
              en: An upgrade that is given any value forgets the earlier ones, unless you add `--reuse-values`.
              zh-CN: 升级时只要指定了值，之前的值就不再保留，除非加上 `--reuse-values`。
          - text:
              en: One, as in the chart
              zh-CN: 一个，和 Chart 里一样
            right: true
            because:
              en: Helm starts again from the chart’s defaults, and adds only this command’s values.
              zh-CN: Helm 重新从 Chart 的默认值出发，只叠加这条命令给出的值。
          - text:
              en: Four, three old and one new
              zh-CN: 四个，三旧一新
            because:
              en: An upgrade changes the same Deployment, which replaces its old pods.
              zh-CN: 升级修改的是同一个 Deployment，它会换掉旧的 Pod。
        experiment:
          actions:
            run: helm upgrade shop bitnami/nginx --set image.tag=1.27
          goal:
            objects:
              kind: pods
              selector: app.kubernetes.io/instance=shop
              count: 1
    solution:
      run: helm upgrade shop bitnami/nginx --set image.tag=1.27
  - from: 4
    same: ask predict hints wanted goal solution nearMisses learned
  - from: 5
    same: hints wanted goal learned
    ask:
      en: A file does not forget. Add the tag `"1.27"` to `shop-values.yaml`, as `tag` below `image`. Then type `$ helm upgrade shop bitnami/nginx -f shop-values.yaml`
      zh-CN: 把值写进文件就不会遗漏。在 `shop-values.yaml` 里加上 `image`，在它下面把 `tag` 设为 `"1.27"`。然后输入 `$ helm upgrade shop bitnami/nginx -f shop-values.yaml`
    solution:
      run: helm upgrade shop bitnami/nginx -f shop-values.yaml
      files:
        - name: shop-values.yaml
          text: |
            # Your values for the release shop.
            replicaCount: 3
            image:
              tag: "1.27"
    nearMisses:
      - actions:
          run: helm upgrade shop bitnami/nginx -f shop-values.yaml
