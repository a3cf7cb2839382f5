id: security-context
revision: 2
title:
  en: SecurityContext
  zh-CN: SecurityContext
about:
  en: Take root and the writable file system away from a web server, and keep it running.
  zh-CN: 收回 Web 服务器的 root 权限和文件系统写权限，同时让它照常运行。
cluster:
  nodes: 1
view: node
nodeDetails: []
hostProcesses: false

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
      en: 'Find out which user nginx starts as: run `id` in the pod of the Deployment `web`.'
      zh-CN: 查一查 nginx 以哪个用户启动：在 Deployment `web` 的 Pod 里运行 `id`。
    hints:
      - text:
          en: '`exec` takes `deploy/web` in place of a pod’s name.'
          zh-CN: '`exec` 可以用 `deploy/web` 代替 Pod 的名字。'
      - text:
          en: Type `$ kubectl exec deploy/web -- id`
          zh-CN: 输入 `$ kubectl exec deploy/web -- id`
    wanted:
      en: '`id`, run with `kubectl exec` in the unchanged pod of `web`.'
      zh-CN: 用 `kubectl exec` 在未改动的 `web` Pod 里运行 `id`。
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
      en: Make the container in `web.yaml` run as user 1000. Apply it, and watch the new pod.
      zh-CN: 修改 `web.yaml`，让容器以 1000 号用户运行。应用文件，观察新的 Pod。
    predict:
      - ask:
          en: You are about to run the same nginx image as user 1000 instead of root. What will nginx do?
          zh-CN: 接下来你要让同一个 nginx 镜像以 1000 号用户运行，不再用 root。nginx 会怎样？
        options:
          - text:
              en: Fail to write its files
              zh-CN: 写不了文件，启动失败
            right: true
            because:
              en: '`runAsUser` changes who runs the program, but not who owns the files in the image.'
              zh-CN: '`runAsUser` 只改变由谁运行程序，不改变镜像里的文件归谁。'
          - text:
              en: Run as before, with fewer rights
              zh-CN: 照常运行，只是权限小了
            because:
              en: Kubernetes does not hand the image’s files to the new user. The image has to be built for that.
              zh-CN: Kubernetes 不会把镜像里的文件转给新用户。镜像在构建时就得支持非 root 用户。
          - text:
              en: Not start, as the user is unknown
              zh-CN: 没有这个用户，无法启动
            because:
              en: The kernel needs only a number, so the user need not exist in the image. nginx did start, and then failed.
              zh-CN: 内核只认用户编号，镜像里不必有这个用户。nginx 确实启动了，之后才出错。
        experiment:
          actions: &user
            apply: web.yaml
            replace: [{ from: 'runAsUser: 0', to: 'runAsUser: 1000' }]
          goal:
            output: { of: kubectl logs deploy/web, matches: 'mkdir.*Permission denied' }
    hints:
      - text:
          en: 'Under `securityContext`, set `runAsUser: 1000`, and click **Apply**.'
          zh-CN: '把 `securityContext` 下的值改成 `runAsUser: 1000`，再点击**应用**。'
    wanted:
      en: The same nginx image, started as user 1000.
      zh-CN: 同一个 nginx 镜像以用户 1000 启动。
    clues: &thousand
      any: [{ objects: { kind: deployment, name: web, where: { 'spec.template.spec.containers[0].securityContext.runAsUser': 1000 } } }, { objects: { kind: deployment, name: web, where: { spec.template.spec.securityContext.runAsUser: 1000 } } }]
    goal:
      - *thousand
      - output:
          of: kubectl logs deploy/web
          contains: Permission denied
    solution: *user
    learned:
      en: 'nginx crashes. `kubectl logs deploy/web` says why: it must create directories in `/var/cache/nginx`, which belongs to root.'
      zh-CN: nginx 崩溃了。`kubectl logs deploy/web` 给出了原因：它要在 `/var/cache/nginx` 里创建目录，而这个目录属于 root。

  - ask:
      en: Keep the user, and switch to an image that is built for it, such as `nginxinc/nginx-unprivileged:1.27`.
      zh-CN: 保留这个用户，换用专为非 root 用户构建的镜像，比如 `nginxinc/nginx-unprivileged:1.27`。
    hints:
      - when: { objects: { kind: deployment, name: web, where: { 'spec.template.spec.containers[0].securityContext.runAsUser': { exists: true, equals: 0 } } } }
        text:
          en: 'The container runs as root again. Keep `runAsUser: 1000`, and change only the image.'
          zh-CN: '容器又以 root 运行了。请保留 `runAsUser: 1000`，只更换镜像。'
      - when: { not: *thousand }
        text:
          en: 'The container no longer runs as user 1000. Keep `runAsUser: 1000`, and change only the image.'
          zh-CN: '容器不再以 1000 号用户运行了。请保留 `runAsUser: 1000`，只更换镜像。'
      - text:
          en: 'In `web.yaml`, set `image: nginxinc/nginx-unprivileged:1.27`, and click **Apply**.'
          zh-CN: '在 `web.yaml` 里改成 `image: nginxinc/nginx-unprivileged:1.27`，再点击**应用**。'
    wanted:
      en: An nginx that starts its workers, as user 1000.
      zh-CN: nginx 以 1000 号用户成功启动工作进程。
    clues:
      objects: { kind: deployment, name: web, where: { 'spec.template.spec.containers[0].image': { contains: nginxinc/nginx-unprivileged } } }
    goal:
      - output:
          of: kubectl exec deploy/web -- id -u
          equals: 1000
      - output:
          of: kubectl logs deploy/web
          contains: start worker processes
    solution:
      apply: web.yaml
      replace:
        - { from: 'image: nginx', to: 'image: nginxinc/nginx-unprivileged' }
    learned:
      en: The unprivileged image listens on port 8080 and writes only to `/tmp`, where every user may write.
      zh-CN: 非特权版的镜像监听 8080 端口，而且只往 `/tmp` 里写文件，这个目录任何用户都可写。

  - ask:
      en: 'Now set `readOnlyRootFilesystem: true`, and get nginx running again.'
      zh-CN: '再设置 `readOnlyRootFilesystem: true`，并让 nginx 重新运行起来。'
    hints:
      - text:
          en: 'Apply the change, and read the log. It names a path that nginx cannot write: `$ kubectl logs deploy/web`'
          zh-CN: 先应用这处修改，再看日志，里面有 nginx 写不了的路径：`$ kubectl logs deploy/web`
      - when: { objects: { kind: deployment, name: web, where: { 'spec.template.spec.containers[0].volumeMounts[*].mountPath': { exists: true, not: /tmp } } } }
        text:
          en: The volume is not mounted where nginx writes. This image writes to `/tmp`, so that must be the `mountPath`.
          zh-CN: 卷没有挂载到 nginx 要写入的位置。这个镜像要写入 `/tmp`，所以 `mountPath` 应设为这个路径。
      - text:
          en: 'A volume stays writable. Mount the spare one there: `volumeMounts: [{name: scratch, mountPath: /tmp}]`'
          zh-CN: '卷仍然是可写的。把备用的卷挂载到要写入的目录：`volumeMounts: [{name: scratch, mountPath: /tmp}]`'
    wanted:
      en: 'A ready nginx with `readOnlyRootFilesystem: true`.'
      zh-CN: '带 `readOnlyRootFilesystem: true` 的 nginx 已就绪。'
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
      zh-CN: 现在只有这个卷可写。试试 `kubectl exec deploy/web -- touch /usr/share/nginx/html/x`，命令会报错“Read-only file system”，即使是 root 也一样。

debrief:
  en: A `securityContext` limits what a container may do, such as being root or changing its own files. The image must be built for that, and needs a volume wherever it still writes.
  zh-CN: '`securityContext` 限制容器能做的事，比如以 root 运行、改动自己的文件。镜像本身要支持这些限制，仍需写入的目录则要挂载卷。'
ability:
  en: Run a container without root and without a writable file system.
  zh-CN: 让容器以非 root 用户运行，并使用只读文件系统。
docs: /docs/tasks/configure-pod-container/security-context/
