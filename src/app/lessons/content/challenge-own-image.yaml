id: challenge-own-image
revision: 3
variables:
  APP: [menu, poster, diary]
  PORT: [8080, 8090, 9000]
title:
  en: 'Challenge: ship the $APP'
  zh-CN: 挑战：交付 $APP
about:
  en: Write a Dockerfile and a pod, and take your own page from a file to the cluster.
  zh-CN: 自己写出 Dockerfile 和 Pod，把一个网页文件部署到集群里。
cluster:
  nodes: 2
view: { name: node, section: images }
nodeDetails: []
hostProcesses: false

files:
  - name: Dockerfile
    text: ''
  - name: index.html
    text: |
      <h1>Welcome to the $APP</h1>
  - name: pod.yaml
    text: ''

tasks:
  - ask:
      en: Build an image that serves `index.html` on port 80, and run it with Docker and in the cluster. `nginx:1.27` serves the files in `/usr/share/nginx/html/`.
      zh-CN: 构建一个在 80 端口提供 `index.html` 的镜像，分别用 Docker 和集群运行它。`nginx:1.27` 会把 `/usr/share/nginx/html/` 里的文件作为网页提供。
    checklist:
      - text:
          en: Docker has an image `student/$APP`, with any tag
          zh-CN: Docker 里有镜像 `student/$APP`，镜像标签不限
        goal:
          output: { of: docker images -q student/$APP, matches: '\w' }
        unmet:
          - en: Docker has no image of that name.
            zh-CN: Docker 里还没有这个名字的镜像。
      - text:
          en: '`localhost:$PORT` shows the page'
          zh-CN: 访问 `localhost:$PORT` 能看到这个网页
        goal:
          - output: { of: 'curl -sS -m 2 localhost:$PORT', exitCode: 0 }
          - output: { of: 'curl -sS -m 2 localhost:$PORT', contains: Welcome to the $APP }
        unmet:
          - en: Nothing answers on port $PORT. Check that a container runs, with `-p $PORT:80`.
            zh-CN: $PORT 端口没有响应。请检查容器是否在运行，并且带有 `-p $PORT:80`。
          - en: Port $PORT answers with another page, such as nginx’s own. Check the destination of `COPY` or `ADD`, and that the container runs your newest build.
            zh-CN: $PORT 端口返回的是别的网页，比如 nginx 自带的欢迎页。请检查 `COPY` 或 `ADD` 的目标目录，以及容器运行的是不是最新构建的镜像。
      - text:
          en: A pod named `$APP` runs your image
          zh-CN: 名为 `$APP` 的 Pod 正在运行你的镜像
        goal:
          objects:
            kind: pod
            name: $APP
            where: { 'spec.containers[*].image': { contains: student/$APP }, 'status.conditions[type=Ready].status': 'True' }
      - text:
          en: The pod serves the page from its image
          zh-CN: 这个 Pod 能提供网页，且网页来自镜像
        needs: [3]
        after: ['kubectl debug $APP --copy-to=test-copy --image=busybox:1.36 --container=test-client -- sleep 1d']
        goal:
          - output: { of: kubectl exec test-copy -c test-client -- wget -qO- localhost, exitCode: 0 }
          - output: { of: kubectl exec test-copy -c test-client -- wget -qO- localhost, contains: Welcome to the $APP }
          - objects: { kind: pod, name: $APP, where: { 'spec.volumes[*].configMap': { exists: false } } }
        unmet:
          - en: The test started a copy of the pod. It gave no page on port 80.
            zh-CN: 测试启动了这个 Pod 的副本，但其 80 端口没有返回网页。
          - en: A copy of the pod served another page, such as nginx’s own. Check the destination of `COPY` or `ADD`. Then build and push a new tag, and recreate the pod with it.
            zh-CN: 这个 Pod 的副本返回的是别的网页，比如 nginx 自带的欢迎页。请检查 `COPY` 或 `ADD` 的目标目录，再换一个镜像标签构建、推送，并用新镜像重建 Pod。
          - en: The pod gets files from a ConfigMap. They belong in the image.
            zh-CN: Pod 的文件来自 ConfigMap，请改为放在镜像里。
    hints:
      - text:
          en: 'Work down the list: write the Dockerfile, build it, try the image with Docker, and then get it to the cluster.'
          zh-CN: 按检查项的顺序来：写 Dockerfile，构建，先用 Docker 试运行，再把镜像部署到集群。
      - when: { output: { of: docker images -q student/$APP, equals: '' } }
        text:
          en: 'Two lines are enough: `FROM` with the base image, and `ADD` with the file and its folder. Then type `$ docker build -t student/$APP:v1 .`'
          zh-CN: 两行就够了：`FROM` 写基础镜像，`ADD` 写文件和目标目录。然后输入 `$ docker build -t student/$APP:v1 .`
      - when: { not: { output: { of: 'curl -sS -m 2 localhost:$PORT', exitCode: 0 } } }
        text:
          en: 'Nothing answers on port $PORT yet. Once the image is built: `$ docker run -d -p $PORT:80 student/$APP:v1`'
          zh-CN: $PORT 端口还没有程序响应。镜像构建好之后运行：`$ docker run -d -p $PORT:80 student/$APP:v1`
      - when: { output: { of: 'curl -sS -m 2 localhost:$PORT', contains: nginx } }
        text:
          en: That page is nginx’s own, not yours. Check the folder in the Dockerfile, build with a new tag, remove the container with `$ docker rm -f NAME`, and run the new image.
          zh-CN: 这是 nginx 自带的网页，不是你的。检查 Dockerfile 里的目录，换一个镜像标签重新构建，用 `$ docker rm -f NAME` 删掉容器，再运行新镜像。
      - when: { objects: { kind: pod, name: $APP, count: 0 } }
        text:
          en: 'This prints a pod for `pod.yaml`: `$ kubectl run $APP --image=student/$APP:v1 --dry-run=client -o yaml`'
          zh-CN: 这条命令会打印一份 Pod 的清单，可以写进 `pod.yaml`：`$ kubectl run $APP --image=student/$APP:v1 --dry-run=client -o yaml`
      - when: { objects: { kind: pods, where: { 'status.containerStatuses[*].state.waiting.reason': { matches: ImagePull } } } }
        text:
          en: The node asks the registry for the image. Upload it with `$ docker push`, with the same name and tag as in the pod.
          zh-CN: 节点只从镜像仓库拉取镜像。用 `$ docker push` 上传，名称和镜像标签都要与 Pod 里写的一致。
    solution:
      - &build
        run: docker build -t student/$APP:v1 .
        files:
          - name: Dockerfile
            text: |
              FROM nginx:1.27
              ADD index.html /usr/share/nginx/html/
      - &try
        run: docker run -d -p $PORT:80 student/$APP:v1
      - &push
        run: docker push student/$APP:v1
      - &apply
        apply: pod.yaml
        text: |
          apiVersion: v1
          kind: Pod
          metadata:
            name: $APP
          spec:
            containers:
              - name: web
                image: student/$APP:v1
    alternatives:
      - - run: docker build -t student/$APP .
          files:
            - name: Dockerfile
              text: |
                FROM busybox:1.36
                COPY index.html /www/
                ENTRYPOINT ["httpd", "-f", "-p", "80", "-h", "/www"]
        - run: docker push student/$APP
        - run: kubectl run $APP --image=student/$APP
        - run: docker run -d -p $PORT:80 student/$APP
    nearMisses:
      - actions: [*build, { run: 'docker run -d -p 80:$PORT student/$APP:v1' }, *push, *apply]
        fails: 2
      - actions: [*build, *try, *apply]
        fails: 3
      # The page is put into the running containers, and not into the image.
      - actions:
          - run: docker build -t student/$APP:v1 .
            files: [{ name: Dockerfile, text: "FROM nginx:1.27\n" }]
          - run: docker run -d --name web -p $PORT:80 student/$APP:v1
          - run: docker cp index.html web:/usr/share/nginx/html/index.html
          - *push
          - *apply
          - run: kubectl exec $APP -- sh -c 'echo Welcome to the $APP > /usr/share/nginx/html/index.html'
        fails: 4

debrief:
  en: An image carries a program and its files to any machine. The cluster gets it only from a registry, so push it before a pod needs it.
  zh-CN: 镜像能把程序连同文件带到任何一台机器上。集群只从镜像仓库获取镜像，所以要先推送，Pod 才用得上。
ability:
  en: Take a page of your own from a file to a running pod.
  zh-CN: 把自己的网页从一个文件变成运行中的 Pod。
docs: /docs/concepts/containers/images/
