id: challenge-configure
revision: 3
variables:
  APP: [notice, portal, wiki]
  MEMORY: [128Mi, 192Mi, 256Mi]
  NAME: [DB_PASSWORD, DB_PASS, PASSWORD]
title:
  en: 'Challenge: configure the $APP'
  zh-CN: 挑战：配置 $APP
about:
  en: Write a Deployment with a page from a ConfigMap, a password from a Secret, a memory limit and read-only files.
  zh-CN: 自己写一个 Deployment：网页来自 ConfigMap，密码来自 Secret，内存有限制，文件系统只读。
cluster:
  nodes: 1
view: { name: apps, section: settings }

files:
  - name: $APP.yaml
    text: ''

setup:
  - run: kubectl create configmap page --from-literal=index.html=Welcome
  - run: kubectl create secret generic db --from-literal=password=marigold

tasks:
  - ask:
      en: Run `nginxinc/nginx-unprivileged:1.27`, which serves `/usr/share/nginx/html` and writes to `/tmp`. The ConfigMap and the Secret exist already.
      zh-CN: 运行 `nginxinc/nginx-unprivileged:1.27`。该镜像把 `/usr/share/nginx/html` 作为网页目录，还需要写入 `/tmp`。ConfigMap 和 Secret 已经建好。
    checklist:
      - text:
          en: The pods of Deployment `$APP` are all ready
          zh-CN: Deployment `$APP` 的 Pod 全部就绪
        goal:
          - &exists
            objects: { kind: deployment, name: $APP }
          - &ready
            objects: { kind: deployment, name: $APP, where: { status.readyReplicas: { min: 1 }, status.unavailableReplicas: 0 } }
          - objects: { kind: deployment, name: $APP, where: { 'spec.template.spec.containers[*].image': { contains: 'nginx-unprivileged:1.27' } } }
        unmet:
          - null
          - en: It has a pod that is not ready, or no pod at all.
            zh-CN: 有 Pod 尚未就绪，或者一个 Pod 也没有。
          - en: It does not run `nginxinc/nginx-unprivileged:1.27`.
            zh-CN: 容器运行的不是 `nginxinc/nginx-unprivileged:1.27`。
      - text:
          en: Its memory limit is $MEMORY
          zh-CN: 内存限制为 $MEMORY
        goal:
          - *exists
          - objects: { kind: deployment, name: $APP, where: { 'spec.template.spec.containers[0].resources.limits.memory': { quantity: $MEMORY } } }
        unmet:
          - null
          - en: The first container has no memory limit, or another one.
            zh-CN: 第一个容器没有内存限制，或者数值不符。
      - text:
          en: Its root file system is read-only
          zh-CN: 根文件系统为只读
        goal:
          - *exists
          - &readOnly
            objects: { kind: deployment, name: $APP, where: { 'spec.template.spec.containers[0].securityContext.readOnlyRootFilesystem': true } }
        unmet:
          - null
          - en: The first container’s root file system is not set to read-only.
            zh-CN: 第一个容器的根文件系统没有设为只读。
      - text:
          en: Variable `$NAME` comes from `password` in Secret `db`
          zh-CN: 环境变量 `$NAME` 取自 Secret `db` 的 `password`
        needs: [1]
        after:
          - kubectl patch secret db -p '{"stringData":{"password":"changed"}}'
          - kubectl delete pods --all --now
        goal:
          - not: &copied
              objects: { kind: deployment, name: $APP, where: { 'spec.template.spec.containers[0].env[*].value': marigold } }
          - output: { of: kubectl exec deploy/$APP -- printenv $NAME, equals: changed }
        unmet:
          - en: The password itself is written in the Deployment.
            zh-CN: 密码被直接写在了 Deployment 里。
          - en: The test changed the Secret and replaced the pod. `$NAME` did not have the new password. Check the variable’s name, and where its value comes from.
            zh-CN: 测试修改了 Secret 并重建了 Pod，`$NAME` 里却不是新密码。请检查变量的名字和取值来源。
      - text:
          en: It serves ConfigMap `page`, and follows its changes
          zh-CN: 网页来自 ConfigMap `page`，并随它更新
        needs: [1]
        after:
          - kubectl patch configmap page -p '{"data":{"index.html":"Changed"}}'
          - sleep 120
        goal:
          output: { of: 'kubectl exec deploy/$APP -- curl -sS -m 2 localhost:8080', contains: Changed }
        unmet:
          - en: Two minutes after the test changed the ConfigMap, the page on port 8080 did not show the new text. Check the image, and that the ConfigMap is mounted at `/usr/share/nginx/html`, without `subPath`.
            zh-CN: 测试修改 ConfigMap 两分钟后，8080 端口的网页上仍没有新内容。请检查镜像是否正确，ConfigMap 是否挂载在 `/usr/share/nginx/html`，并且没有用 `subPath`。
    hints:
      - text:
          en: Get the pod running first, and then add one item at a time. A volume is declared under the pod’s `volumes`, and mounted under the container’s `volumeMounts`.
          zh-CN: 先让 Pod 运行起来，再逐项添加配置。卷要在 Pod 的 `volumes` 里声明，再在容器的 `volumeMounts` 里挂载。
      - when: { objects: { kind: deployment, name: $APP, count: 0 } }
        text:
          en: 'This prints a Deployment to start from: `$ kubectl create deployment $APP --image=IMAGE --dry-run=client -o yaml`'
          zh-CN: 这条命令会打印一份 Deployment 的清单，可在此基础上修改：`$ kubectl create deployment $APP --image=IMAGE --dry-run=client -o yaml`
      - when: { objects: { kind: pods, where: { 'status.containerStatuses[*].restartCount': { min: 1 } } } }
        text:
          en: 'A container has exited, and its log says why. If nginx cannot write to `/tmp`, mount a volume with `emptyDir: {}` there.'
          zh-CN: '有容器退出过，原因在日志里。如果是 nginx 写不了 `/tmp`，就在那里挂载一个 `emptyDir: {}` 卷。'
      - when: [*ready, { not: *readOnly }]
        text:
          en: 'Beside `image`, add `resources: {limits: {memory: $MEMORY}}` and `securityContext: {readOnlyRootFilesystem: true}`.'
          zh-CN: '在 `image` 旁边加上 `resources: {limits: {memory: $MEMORY}}` 和 `securityContext: {readOnlyRootFilesystem: true}`。'
      - when: *copied
        text:
          en: The password is written in the manifest. Refer to the Secret instead.
          zh-CN: 密码被直接写进了清单。请改成引用 Secret。
      - when: { objects: { kind: deployment, name: $APP, where: { 'spec.template.spec.containers[0].env[*].valueFrom': { exists: false } } } }
        text:
          en: 'Under the container’s `env`, give `$NAME` this: `valueFrom: {secretKeyRef: {name: db, key: password}}`'
          zh-CN: '在容器的 `env` 里给 `$NAME` 写上：`valueFrom: {secretKeyRef: {name: db, key: password}}`'
      - when: { objects: { kind: deployment, name: $APP } }
        text:
          en: 'The page needs a volume with `configMap: {name: page}`, mounted as the whole folder `/usr/share/nginx/html`.'
          zh-CN: '网页需要一个 `configMap: {name: page}` 卷，挂载为整个 `/usr/share/nginx/html` 目录。'
    solution:
      apply: $APP.yaml
      text: &solution |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: $APP
        spec:
          selector:
            matchLabels: {app: $APP}
          template:
            metadata:
              labels: {app: $APP}
            spec:
              containers:
                - name: web
                  image: nginxinc/nginx-unprivileged:1.27
                  resources:
                    limits: {memory: $MEMORY}
                  securityContext:
                    readOnlyRootFilesystem: true
                  env:
                    - name: $NAME
                      valueFrom: {secretKeyRef: {name: db, key: password}}
                  volumeMounts:
                    - {name: page, mountPath: /usr/share/nginx/html}
                    - {name: scratch, mountPath: /tmp}
              volumes:
                - {name: page, configMap: {name: page}}
                - {name: scratch, emptyDir: {}}
    alternatives:
      # A helper container keeps copying the page into a shared volume.
      - - apply: $APP.yaml
          text: *solution
          replace:
            - { from: '{name: page, mountPath: /usr', to: '{name: site, mountPath: /usr' }
            - from: "      volumes:\n"
              to: |2
                        - name: copier
                          image: busybox:1.36
                          command: [sh, -c, 'while true; do cat /page/index.html > /site/index.html; sleep 5; done']
                          volumeMounts: [{name: page, mountPath: /page}, {name: site, mountPath: /site}]
                      volumes:
                        - {name: site, emptyDir: {}}
      # The limit is in bytes.
      - - apply: $APP.yaml
          text: *solution
          replace:
            - { from: '$MEMORY', to: '134217728' }
    nearMisses:
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: 'mountPath: /tmp', to: 'mountPath: /scratch' }] }
        fails: 1
      - actions:
          apply: $APP.yaml
          text: *solution
          replace: [{ from: 'valueFrom: {secretKeyRef: {name: db, key: password}}', to: 'value: marigold' }]
        fails: 4
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: 'nginx/html}', to: 'nginx/html/index.html, subPath: index.html}' }] }
        fails: 5
      # The password is a copy in a ConfigMap.
      - actions:
          - run: kubectl create configmap db --from-literal=password=marigold
          - apply: $APP.yaml
            text: *solution
            replace:
              - { from: 'secretKeyRef', to: 'configMapKeyRef' }
        fails: 4

debrief:
  en: One image serves anywhere when its settings and passwords come from ConfigMaps and Secrets. Limits and a `securityContext` bound the harm that it can do.
  zh-CN: 配置和密码都来自 ConfigMap 与 Secret，同一个镜像就能用于各种环境。资源限制和 `securityContext` 则约束容器可能造成的破坏。
ability:
  en: Write a Deployment with its settings, password and limits.
  zh-CN: 写出带配置、密码和资源限制的 Deployment。
docs: /docs/tasks/configure-pod-container/configure-pod-configmap/
