same: id variables title about view files debrief ability docs
setup:
  - run: helm repo add bitnami https://charts.bitnami.com/bitnami
  - run: helm install $APP bitnami/nginx --set replicaCount=$COUNT
  - run: helm upgrade $APP bitnami/nginx --set image.tag=1.82
tasks:
  - from: 1
    same: hints
    ask:
      en: A colleague’s upgrade has broken the release `$APP` of the chart `bitnami/nginx`. Repair it with Helm, and install a second release for trying upgrades first. Use the empty file for values if you like.
      zh-CN: 同事的一次升级弄坏了 Release `$APP`（Chart 是 `bitnami/nginx`）。请用 Helm 修复它，再安装一个 Release，供以后试验升级。需要的话，可以把值写在空文件里。
    checklist:
      - text:
          en: "`$APP` has $COUNT pods again, and all are ready"
          zh-CN: "`$APP` 重新有 $COUNT 个 Pod，而且全部就绪"
        goal:
          objects:
            kind: deployment
            name: $APP-nginx
            where:
              status.replicas: $COUNT
              status.updatedReplicas: $COUNT
              status.readyReplicas: $COUNT
      - text:
          en: The repair is a new revision, which asks for $COUNT pods
          zh-CN: 修复产生了新的修订版本，副本数为 $COUNT
        goal:
          - objects:
              kind: secrets
              selector: owner=helm,name=$APP,status=deployed,version notin (1,2)
          - output:
              of: helm get manifest $APP
              contains: "replicas: $COUNT"
        unmet:
          - en: The release `$APP` has no deployed revision after the bad one.
            zh-CN: 在有问题的修订版本之后，Release `$APP` 还没有部署新的修订版本。
          - en: The newest revision asks for another number of pods.
            zh-CN: 最新的修订版本设置的 Pod 数量不正确。
      - text:
          en: The release `trial` runs in the namespace `staging`, with a Service of type ClusterIP
          zh-CN: Release `trial` 运行在命名空间 `staging` 里，且 Service 类型是 ClusterIP
        goal:
          - objects:
              kind: secrets
              namespace: staging
              selector: owner=helm,name=trial,status=deployed
          - objects:
              kind: deployment
              name: trial-nginx
              namespace: staging
              where:
                status.readyReplicas:
                  min: 1
          - output:
              of: helm get manifest trial -n staging
              contains: "type: ClusterIP"
        unmet:
          - en: The namespace `staging` has no release `trial`, or its installation failed.
            zh-CN: 命名空间 `staging` 里还没有 Release `trial`，或者安装失败了。
          - null
          - en: The release asks for another type of Service.
            zh-CN: 这个 Release 的 Service 类型不正确。
    solution:
      - run: helm rollback $APP 1
      - run: helm install trial bitnami/nginx -n staging --create-namespace --set service.type=ClusterIP
    alternatives:
      - - run: helm upgrade $APP bitnami/nginx --set replicaCount=$COUNT,image.tag=1.27
        - run: kubectl create namespace staging
        - run: helm install trial bitnami/nginx -n staging -f $APP-values.yaml
          files:
            - name: $APP-values.yaml
              text: "service: {type: ClusterIP}"
    nearMisses:
      - actions:
          - run: helm upgrade $APP bitnami/nginx --set image.tag=1.28
          - run: helm install trial bitnami/nginx -n staging --create-namespace --set service.type=ClusterIP
        fails: 1
      - actions:
          - run: kubectl rollout undo deployment $APP-nginx
          - run: kubectl scale deployment $APP-nginx --replicas=$COUNT
          - run: helm install trial bitnami/nginx -n staging --create-namespace --set service.type=ClusterIP
        fails: 2
      - actions:
          - run: helm rollback $APP 1
          - run: helm install trial bitnami/nginx -n staging --create-namespace --set type=ClusterIP
        fails: 3
