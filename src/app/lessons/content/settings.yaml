id: settings
title:
  en: Settings that change
  zh-CN: 会变的配置
about:
  en: A ConfigMap reaches a container in two ways. Change it, and see what arrives.
  zh-CN: ConfigMap 有两种方式传入容器。修改 ConfigMap，看看容器收到了什么。
cluster:
  nodes: 2
view:
  name: apps
  section: settings

files:
  - name: painter.yaml
    text: |
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: settings
      data:
        color: blue
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: painter
      spec:
        selector:
          matchLabels:
            app: painter
        template:
          metadata:
            labels:
              app: painter
          spec:
            containers:
              - name: painter
                image: busybox:1.36
                command:
                  - sh
                  - -c
                  - |
                    httpd -p 80 -h /tmp
                    while true; do
                      FILE=$(cat /settings/color)
                      echo variable $COLOR, file $FILE
                      echo "<h1 style=color:$COLOR>Variable: $COLOR</h1>" > /tmp/index.html
                      echo "<h1 style=color:$FILE>File: $FILE</h1>" >> /tmp/index.html
                      sleep 5
                    done
                env:
                  - name: COLOR
                    valueFrom:
                      configMapKeyRef:
                        name: settings
                        key: color
                volumeMounts:
                  - name: settings
                    mountPath: /settings
            volumes:
              - name: settings
                configMap:
                  name: settings
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: painter
      spec:
        type: NodePort
        selector:
          app: painter
        ports:
          - port: 80
            nodePort: 30080

tasks:
  - ask:
      en: 'The container in `painter.yaml` reads a colour in two ways: from an environment variable and from a file. Apply it.'
      zh-CN: '`painter.yaml` 里的容器用两种方式读取颜色：环境变量和文件。请应用这个文件。'
    wanted:
      en: A running `painter` that logs `variable blue, file blue`.
      zh-CN: '`painter` 在运行，日志是 `variable blue, file blue`。'
    clues:
      objects: { kind: deployment, name: painter }
    goal:
      output:
        of: kubectl logs deploy/painter --tail=1
        equals: variable blue, file blue
    solution:
      apply: painter.yaml
    learned:
      en: 'Open its page: `open http://172.18.0.2:30080`. Both lines are blue. `env` takes the variable from the ConfigMap, and a volume shows each of its keys as a file.'
      zh-CN: '打开它的页面：`open http://172.18.0.2:30080`。两行字都是蓝色的。`env` 从 ConfigMap 取得变量，卷则把 ConfigMap 的每个键呈现为一个文件。'

  - ask:
      en: Change the colour in the ConfigMap to `green`, and apply the file. A minute or so then passes.
      zh-CN: 把 ConfigMap 里的颜色改成 `green` 并应用，然后等上一分多钟。
    predict:
      - ask:
          en: You are about to change the ConfigMap from blue to green, and nothing else. What will be green in the container two minutes later?
          zh-CN: 接下来你要把 ConfigMap 里的 blue 改成 green，别的都不动。两分钟后，容器里的哪一处会变成 green？
        options:
          - text:
              en: Only the file
              zh-CN: 只有文件
            right: true
            because:
              en: The program sees the new colour because it reads the file again and again. One that reads it only at its start would not.
              zh-CN: 这个程序反复读取文件，所以看得到新值。只在启动时读一次的程序就看不到。
          - text:
              en: The file and the variable
              zh-CN: 文件和环境变量都会变
            because:
              en: That would take a new container, and changing a ConfigMap restarts nothing.
              zh-CN: 环境变量要在换了新容器之后才会变，而修改 ConfigMap 不会触发任何重启。
          - text:
              en: Neither, until a restart
              zh-CN: 重启之前都不会变
            because:
              en: A mounted ConfigMap is not a copy made once. It follows changes, only not at once.
              zh-CN: 挂载的 ConfigMap 不是只复制一次。文件会跟着变，只是没那么快。
        experiment:
          actions:
            - &green
              apply: painter.yaml
              replace: [{ from: 'color: blue', to: 'color: green' }]
            - run: sleep 120
          goal:
            output: { of: kubectl logs deploy/painter --tail=1, equals: 'variable blue, file green' }
    hints:
      - when: { output: { of: kubectl logs deploy/painter --tail=1, contains: variable green } }
        text:
          en: 'The variable is green too, so a new container has started. This task needs the old one: press Undo, and change only the ConfigMap.'
          zh-CN: 环境变量也成了 green，说明已经换了新容器。这个任务要观察的是原来的容器：请点击“撤销”，只修改 ConfigMap。
      - text:
          en: 'The ConfigMap is at the top of `painter.yaml`. Set `color: green` under `data`, and click **Apply**.'
          zh-CN: 'ConfigMap 在 `painter.yaml` 的开头。把 `data` 下的值改成 `color: green`，再点击**应用**。'
    wanted:
      en: The ConfigMap changed to `green`, while the container that started with blue keeps running.
      zh-CN: ConfigMap 的值已改成 `green`，而启动时读到 blue 的那个容器仍在运行。
    clues:
      objects: { kind: configmap, name: settings, where: { data.color: green } }
    goal:
      output:
        of: kubectl logs deploy/painter --tail=1
        equals: variable blue, file green
    solution: *green
    learned:
      en: 'Only the file is green: `open http://172.18.0.2:30080`. The kubelet updates volumes about once a minute. A process keeps the environment that it was started with.'
      zh-CN: '只有文件变成了绿色：`open http://172.18.0.2:30080`。kubelet 大约每分钟更新一次卷，而进程的环境变量在启动之后就不再改变。'

  - ask:
      en: Make the variable green as well. That can take a while, because a container that is told to stop gets 30 seconds to exit, its **grace period**.
      zh-CN: 让环境变量也变成绿色。这可能要等一会儿：容器收到停止通知后，有 30 秒的时间自行退出，这叫**宽限期**。
    view: { name: apps, section: settings }
    hints:
      - when: { ran: { command: apply, output: { contains: deployment.apps/painter unchanged } } }
        text:
          en: Applying the file left the pod template as it was, so it started no new container.
          zh-CN: 应用文件没有改变 Pod 模板，所以不会启动新容器。
      - text:
          en: Variables are set when a container starts. How do you get a new one?
          zh-CN: 环境变量是在容器启动时设置的。怎样才能得到一个新容器？
      - text:
          en: 'Delete the pod, or let the Deployment replace it: `$ kubectl rollout restart deployment painter`'
          zh-CN: 可以删除 Pod，也可以让 Deployment 来更换：`$ kubectl rollout restart deployment painter`
    wanted:
      en: The line `variable green, file green` in the log of `painter`.
      zh-CN: '`painter` 的日志是 `variable green, file green`。'
    goal:
      output:
        of: kubectl logs deploy/painter --tail=1
        equals: variable green, file green
    solution:
      run: kubectl rollout restart deployment painter
    alternatives:
      - run: kubectl delete pods -l app=painter
    learned:
      en: 'Only a new container gets a new variable. After `kubectl rollout restart deployment painter`, it reads the ConfigMap again. If you wrote `green` into the Deployment instead, the variable no longer follows the ConfigMap.'
      zh-CN: 只有新容器才能得到新的环境变量。用 `kubectl rollout restart deployment painter` 更换 Pod，新容器就会重新读取 ConfigMap。如果你是把 `green` 直接写进了 Deployment，这个值就写死了，不再跟随 ConfigMap。

debrief:
  en: A ConfigMap keeps settings out of the image, and reaches a container as variables or as files. Mounted files follow a change after a while, but variables need a new container.
  zh-CN: ConfigMap 把配置放在镜像之外，再以环境变量或文件的形式传入容器。挂载的文件过一会儿就会跟着更新，环境变量则要换新容器才会变。
ability:
  en: Configure a container with a ConfigMap, and get a change to it.
  zh-CN: 用 ConfigMap 配置容器，并让改动生效。
docs: /docs/concepts/configuration/configmap/
