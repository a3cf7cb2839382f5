same: id title quiet nodeDetails
variables:
  POD:
    - draft-b
    - draft-a
    - draft-b
  DECOY:
    - draft-a
    - draft-b
    - draft-a
  CODE:
    - mango42
    - lemon17
    - peach85
about:
  en: Find a value inside a container, and put it on your site.
  zh-CN: 到容器里找出一个值，再把它放到你的网站上。
cluster:
  behaviorVersion: 11
  nodes: 1
view: cluster
files:
  - name: site.yaml
    text: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: site
      spec:
        replicas: 2
        selector:
          matchLabels:
            app: site
        template:
          metadata:
            labels:
              app: site
          spec:
            containers:
              - name: site
                image: hashicorp/http-echo:1.0
                env:
                  - name: ECHO_TEXT
                    value: Hello from my site
      ---
      apiVersion: v1
      kind: Service
      metadata:
        name: site
      spec:
        type: NodePort
        selector:
          app: site
        ports:
          - port: 80
            targetPort: 5678
            nodePort: 30080
setup:
  - apply: site.yaml
  - run: kubectl run draft-a --image=nginx:1.27
  - run: kubectl run draft-b --image=nginx:1.27
  - run: kubectl exec $POD -- sh -c 'echo $CODE > /tmp/code'
  - run: kubectl exec $DECOY -- sh -c 'echo expired > /tmp/code'
tasks:
  - ask:
      en: A discount code is in the file `/tmp/code`, inside the container of the pod `$POD`. Find it, and add it to the words of your site. The Linux program `cat` prints a file.
      zh-CN: Pod `$POD` 的容器里有个文件 `/tmp/code`，里面是一个优惠码。把它找出来，加到你网站显示的那句话里。Linux 的 `cat` 程序可以打印文件内容。
    wanted:
      en: Running pods of your site, with the code from `$POD` in `ECHO_TEXT`.
      zh-CN: 网站的 Pod 正在运行，`ECHO_TEXT` 里有 `$POD` 中的优惠码。
    clues:
      objects:
        kind: deployment
        name: site
        where:
          spec.template.spec.containers[0].env[name=ECHO_TEXT].value:
            matches: $CODE
    goal:
      output:
        of: curl -s http://172.18.0.2:30080
        contains: $CODE
    hints:
      - when:
          objects:
            kind: deployment
            name: site
            where:
              spec.template.spec.containers[*].env[*].value:
                contains: expired
        text:
          en: That is the file of `$DECOY`. The same path holds something else in `$POD`.
          zh-CN: 这是 `$DECOY` 里的文件。在 `$POD` 里，同一个路径下是别的内容。
      - text:
          en: Each container has its own files. The node and the other containers do not have this one, so `cat` must run inside `$POD`.
          zh-CN: 每个容器都有自己的文件。在节点上或别的容器里都读不到这一份，所以 `cat` 必须在 `$POD` 里运行。
      - text:
          en: Type `$ kubectl exec $POD -- cat /tmp/code`
          zh-CN: 输入 `$ kubectl exec $POD -- cat /tmp/code`
      - text:
          en: In `site.yaml`, add the code to the `value` under `ECHO_TEXT`, and click **Apply**.
          zh-CN: 在 `site.yaml` 里，把优惠码加到 `ECHO_TEXT` 下面的 `value` 中，再点击**应用**。
    solution:
      - run: kubectl exec $POD -- cat /tmp/code
      - apply: site.yaml
        replace:
          - from: "value: Hello from my site"
            to: "value: Hello from my site, use $CODE"
    nearMisses:
      - actions:
          apply: site.yaml
      - actions:
          apply: site.yaml
          replace:
            - from: "value: Hello from my site"
              to: "value: expired"
debrief:
  en: The two drafts run on one node, from one image. Each container still has its own `/tmp/code`.
  zh-CN: 两个 draft 运行在同一个节点上，用的也是同一个镜像。但每个容器都有自己的 `/tmp/code`。
ability:
  en: Look inside a container, and read its own files.
  zh-CN: 进入容器，读取它自己的文件。
docs: /docs/tasks/debug/debug-application/get-shell-running-container/
