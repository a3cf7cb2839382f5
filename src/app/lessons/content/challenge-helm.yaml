id: challenge-helm
revision: 2
variables:
  APP: [news, wiki, forum]
  COUNT: [3, 4, 2]
title:
  en: 'Challenge: repair a release'
  zh-CN: 挑战：修复一个 Release
about:
  en: Undo a colleague’s bad upgrade with Helm, and set up a second release for tests.
  zh-CN: 用 Helm 撤销同事一次失败的升级，再另外安装一个用于测试的 Release。
view: { name: apps, section: release }

files:
  - name: $APP-values.yaml
    text: ''

setup:
  - run: helm repo add cloudpirates https://cloudpirates-io.github.io/helm-charts
  - run: helm install $APP cloudpirates/nginx --set replicaCount=$COUNT
  - run: helm upgrade $APP cloudpirates/nginx --set image.tag=1.82

tasks:
  - ask:
      en: A colleague’s upgrade has broken the release `$APP` of the chart `cloudpirates/nginx`. Repair it with Helm, and install a second release for trying upgrades first. Use the empty file for values if you like.
      zh-CN: 同事的一次升级弄坏了 Release `$APP`（Chart 是 `cloudpirates/nginx`）。请用 Helm 修复它，再安装一个 Release，供以后试验升级。需要的话，可以把值写在空文件里。
    checklist:
      - text:
          en: '`$APP` has $COUNT pods again, and all are ready'
          zh-CN: '`$APP` 重新有 $COUNT 个 Pod，而且全部就绪'
        goal:
          objects: { kind: deployment, name: $APP-nginx, where: { status.replicas: $COUNT, status.updatedReplicas: $COUNT, status.readyReplicas: $COUNT } }
      - text:
          en: The repair is a new revision, which asks for $COUNT pods
          zh-CN: 修复产生了新的修订版本，副本数为 $COUNT
        goal:
          - objects: { kind: secrets, selector: 'owner=helm,name=$APP,status=deployed,version notin (1,2)' }
          - output: { of: helm get manifest $APP, contains: 'replicas: $COUNT' }
        unmet:
          - en: The release `$APP` has no deployed revision after the bad one.
            zh-CN: 在有问题的修订版本之后，Release `$APP` 还没有部署新的修订版本。
          - en: The newest revision asks for another number of pods.
            zh-CN: 最新的修订版本设置的 Pod 数量不正确。
      - text:
          en: The release `trial` runs in the namespace `staging`, with a Service of type NodePort
          zh-CN: Release `trial` 运行在命名空间 `staging` 里，且 Service 类型是 NodePort
        goal:
          - objects: { kind: secrets, namespace: staging, selector: 'owner=helm,name=trial,status=deployed' }
          - objects: { kind: deployment, name: trial-nginx, namespace: staging, where: { status.readyReplicas: { min: 1 } } }
          - output: { of: helm get manifest trial -n staging, contains: 'type: NodePort' }
        unmet:
          - en: The namespace `staging` has no release `trial`, or its installation failed.
            zh-CN: 命名空间 `staging` 里还没有 Release `trial`，或者安装失败了。
          - null
          - en: The release asks for another type of Service.
            zh-CN: 这个 Release 的 Service 类型不正确。
    hints:
      - text:
          en: The history shows what the upgrade changed. Return to the revision before it, or upgrade with the right values.
          zh-CN: 历史里能看到那次升级改了什么。可以回到升级前的修订版本，也可以用正确的值再升级一次。
      - when: { objects: { kind: deployment, name: $APP-nginx, where: { spec.replicas: 1 } } }
        text:
          en: '`$APP` asks for one pod, the chart’s default. An upgrade with `--set` forgets the earlier values, such as `replicaCount`.'
          zh-CN: '`$APP` 现在只要求一个 Pod，这是 Chart 的默认值。带 `--set` 的升级不会保留以前设置的值，比如 `replicaCount`。'
      - when: { objects: { kind: secrets, namespace: staging, selector: owner=helm, count: 0 } }
        text:
          en: '`-n staging --create-namespace` installs into a new namespace.'
          zh-CN: 加上 `-n staging --create-namespace`，就会安装到新建的命名空间里。
      - text:
          en: Select the Service in the view, and then its line with `type`, to find the value that sets it.
          zh-CN: 在视图中选择 Service，再选中 `type` 所在的行，就能找到对应的 Chart 配置值。
    solution:
      - &back
        run: helm rollback $APP 1
      - &trial
        run: helm install trial cloudpirates/nginx -n staging --create-namespace --set service.type=NodePort
    alternatives:
      - - run: helm upgrade $APP cloudpirates/nginx --set replicaCount=$COUNT,image.tag=1.27
        - run: kubectl create namespace staging
        - run: helm install trial cloudpirates/nginx -n staging -f $APP-values.yaml
          files: [{ name: $APP-values.yaml, text: 'service: {type: NodePort}' }]
    nearMisses:
      - actions: [run: helm upgrade $APP cloudpirates/nginx --set image.tag=1.28, *trial]
        fails: 1
      - actions: [run: kubectl rollout undo deployment $APP-nginx, run: kubectl scale deployment $APP-nginx --replicas=$COUNT, *trial]
        fails: 2
      - actions: [*back, run: helm install trial cloudpirates/nginx -n staging --create-namespace --set type=NodePort]
        fails: 3

debrief:
  en: Repair a release with Helm, because it knows nothing of changes made with kubectl. A second release of the same chart lets you try an upgrade where it harms nobody.
  zh-CN: Release 要用 Helm 来修复，因为 Helm 不知道 kubectl 做过的改动。用同一个 Chart 另装一个 Release，就能先试验升级，不影响任何人。
ability:
  en: Undo a bad upgrade with Helm, and install a chart a second time.
  zh-CN: 用 Helm 撤销有问题的升级，并把同一个 Chart 再安装一份。
docs: /docs/concepts/workloads/management/
