id: security-context
title:
  en: SecurityContext
  zh-CN: SecurityContext
about:
  en: Take root and the writable file system away from a web server, and keep it running.
  zh-CN: 收回 Web 服务器的 root 权限和可写文件系统，同时让它照常运行。
cluster:
  nodes: 1
view: node

files:
  - name: web.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        strategy:
          type: Recreate
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
              - name: web
                image: nginx:1.27
                securityContext:
                  runAsUser: 0
                  readOnlyRootFilesystem: false
                volumeMounts: []
            volumes:
              - name: scratch
                emptyDir: {}

setup:
  - apply: web.yaml

tasks:
  - ask:
      en: 'Find out which user nginx starts as: `kubectl exec deploy/web -- id`'
      zh-CN: '查一查 nginx 以哪个用户启动：`kubectl exec deploy/web -- id`'
    goal:
      ran:
        command: exec .*(id|whoami)
        output: { contains: root }
    solution:
      run: kubectl exec deploy/web -- id
    learned:
      en: It is root, and the same user 0 as on the node. Anyone who takes over a root process can change every file in the container.
      zh-CN: 是 root，而且和节点上的 0 号用户是同一个。谁控制了以 root 运行的进程，谁就能改动容器里的所有文件。

  - ask:
      en: 'Set `runAsUser: 1000` in `web.yaml`, apply it, and watch the new pod.'
      zh-CN: '把 `web.yaml` 改成 `runAsUser: 1000` 并应用，观察新的 Pod。'
    goal:
      output:
        of: kubectl logs deploy/web
        contains: Permission denied
    solution:
      apply: web.yaml
      replace:
        - { from: 'runAsUser: 0', to: 'runAsUser: 1000' }
    learned:
      en: 'It crashes. `kubectl logs deploy/web` says why: nginx must create directories in `/var/cache/nginx`, which belongs to root.'
      zh-CN: 它崩溃了。`kubectl logs deploy/web` 给出了原因：nginx 要在 `/var/cache/nginx` 里创建目录，而这个目录属于 root。

  - ask:
      en: Keep the user, and switch to an image that is built for it, `nginxinc/nginx-unprivileged:1.27`.
      zh-CN: 保留这个用户，换用专为非 root 构建的镜像 `nginxinc/nginx-unprivileged:1.27`。
    goal:
      - output:
          of: kubectl exec deploy/web -- id -u
          matches: '^[1-9]'
      - output:
          of: kubectl logs deploy/web
          contains: start worker processes
    solution:
      apply: web.yaml
      replace:
        - { from: 'image: nginx', to: 'image: nginxinc/nginx-unprivileged' }
    learned:
      en: This image listens on port 8080 and writes only to `/tmp`, where every user may write.
      zh-CN: 这个镜像监听 8080 端口，只往 `/tmp` 写文件，而任何用户都能写 `/tmp`。

  - ask:
      en: 'Now set `readOnlyRootFilesystem: true`, and get nginx running again.'
      zh-CN: '再设置 `readOnlyRootFilesystem: true`，并让 nginx 重新运行起来。'
    hint:
      en: 'The log names a path that nginx cannot write. Mount the spare volume there: `volumeMounts: [{name: scratch, mountPath: /tmp}]`'
      zh-CN: '日志里有 nginx 写不了的路径。把备用的卷挂载到那里：`volumeMounts: [{name: scratch, mountPath: /tmp}]`'
    goal:
      - objects:
          kind: pods
          selector: app=web
          where:
            spec.containers[*].securityContext.readOnlyRootFilesystem: true
            status.conditions[type=Ready].status: 'True'
          every: true
      - output:
          of: kubectl logs deploy/web
          contains: start worker processes
    solution:
      apply: web.yaml
      replace:
        - { from: 'readOnlyRootFilesystem: false', to: 'readOnlyRootFilesystem: true' }
        - { from: 'volumeMounts: []', to: 'volumeMounts: [{name: scratch, mountPath: /tmp}]' }
    learned:
      en: 'Only the volume is writable. Try `kubectl exec deploy/web -- touch /usr/share/nginx/html/x`: it fails with “Read-only file system”, as it would even for root.'
      zh-CN: 现在只有这个卷可写。试试 `kubectl exec deploy/web -- touch /usr/share/nginx/html/x`：它会报错“Read-only file system”，即使是 root 也一样。
