id: build-push-run
revision: 6
title:
  en: Build, push and run
  zh-CN: 构建、推送、运行
about:
  en: Turn a Dockerfile into an image, and run it with Docker and then in the cluster.
  zh-CN: 把 Dockerfile 变成镜像，先用 Docker 运行，再放到集群里运行。
cluster:
  nodes: 3
view: { name: node, section: images }
quiet: true
componentNames: false
nodeDetails: []
hostProcesses: false

files:
  - name: Dockerfile
    text: |
      FROM busybox:1.36
      ENV GREETING="Your words here"
      ADD about.html /www/
      ADD start.sh /start.sh
      EXPOSE 80
      ENTRYPOINT ["/start.sh"]
  - name: about.html
    text: |
      <p>Built with Docker</p>
  - name: start.sh
    text: |
      #!/bin/sh
      echo "<h1>$GREETING, on $(hostname)</h1><a href=about.html>About</a>" > /www/index.html
      httpd -f -p 80 -h /www

tasks:
  - ask:
      en: 'In this Dockerfile, `ENV` sets a variable, `ADD` copies a file, and `EXPOSE` is a note. In line 2, replace `Your words here` with your own greeting. Then build from this folder, the final dot: `docker build -t student/hello:v1 .`'
      zh-CN: 用这份 Dockerfile 构建的镜像里有一个网页。`ENV` 设置变量，`ADD` 复制文件，`EXPOSE` 只是一句备注。把第 2 行的 `Your words here` 换成你自己的欢迎语，中文也可以。然后构建镜像，末尾的点表示当前文件夹：`docker build -t student/hello:v1 .`
    hints:
      - when: { ran: { command: build, output: { contains: requires 1 argument } } }
        text:
          en: The command ends with a space and a dot, which tells Docker to build from this folder.
          zh-CN: 命令的末尾还有一个空格和一个点，意思是用当前文件夹来构建。
      - when: { ran: { command: build, output: { contains: 'Dockerfile:2' } } }
        text:
          en: Docker could not read line 2. Keep `ENV GREETING=`, and put your words between two straight quotes, `"`.
          zh-CN: Docker 读不懂第 2 行。`ENV GREETING=` 要保留，欢迎语要放在一对英文引号 `"` 里。
      - when: &unchanged
          output: { of: 'docker image inspect student/hello:v1', contains: GREETING=Your words here }
        text:
          en: This image still says `Your words here`. Change those words in the Dockerfile, and build it again.
          zh-CN: 这个镜像里还是 `Your words here`。在 Dockerfile 里改掉这几个词，再构建一次。
      - text:
          en: 'Only the words between the quotes differ, as in `ENV GREETING="Hello from Li Hua"`.'
          zh-CN: 只改引号里面的文字，两边的英文引号要保留，例如 `ENV GREETING="你好，我是李华"`。
    wanted:
      en: An image named exactly `student/hello:v1`, with your own words in `GREETING`.
      zh-CN: 一个名字正好是 `student/hello:v1` 的镜像，其中 `GREETING` 是你写的欢迎语。
    goal:
      - output: { of: 'docker image inspect student/hello:v1', matches: '"GREETING=[^"]' }
      - not: *unchanged
    solution:
      run: docker build -t student/hello:v1 .
      files:
        - &greeting
          name: Dockerfile
          text: |
            FROM busybox:1.36
            ENV GREETING="Hello from my image"
            ADD about.html /www/
            ADD start.sh /start.sh
            EXPOSE 80
            ENTRYPOINT ["/start.sh"]
    nearMisses:
      - actions:
          - run: docker build -t student/hello:v1 .
    learned:
      en: 'Docker started FROM a small image, stored your greeting, and added two files. Each instruction that changes files makes a layer: `docker history student/hello:v1`'
      zh-CN: Docker 以一个小镜像为基础（FROM），记下你的欢迎语，再加入两个文件。每条改动文件的指令产生一层：`docker history student/hello:v1`

  - ask:
      en: 'Run the image with Docker. `-p` leads the machine’s port 8080 to the container’s port 80. Type `$ docker run -d -p 8080:80 student/hello:v1` and then open your page: `open http://localhost:8080`'
      zh-CN: 用 Docker 运行这个镜像，`-p` 把机器的 8080 端口映射到容器的 80 端口。输入 `$ docker run -d -p 8080:80 student/hello:v1`，然后打开你的页面：`open http://localhost:8080`
    view: cluster
    hints:
      - text:
          en: 'Type the command in the terminal. The options go before the image’s name, and the machine’s port comes first.'
          zh-CN: '在终端里输入这条命令。选项要写在镜像名前面，`-p` 的冒号前面是机器的端口。'
    wanted:
      en: 'The container’s page from port 8080, in the browser or with `curl`.'
      zh-CN: '用浏览器或 `curl` 通过 8080 端口访问容器的页面。'
    steps:
      - text:
          en: Run the image, with port 8080
          zh-CN: 运行镜像，并发布 8080 端口
        goal:
          output: { of: 'docker ps', matches: 'student/hello.*:8080->80/' }
      - text:
          en: Request its page
          zh-CN: 访问它的页面
        entries: [1]
    goal:
      any:
        - ran: { command: 'curl .*:8080', output: { contains: ', on ' } }
        - visited: { url: ':8080', page: { contains: ', on ' } }
    solution:
      - run: docker run -d -p 8080:80 student/hello:v1
      - run: curl localhost:8080
    alternatives:
      - - run: docker run -d -p 8080:80 student/hello:v1
        - visit: http://localhost:8080/
    learned:
      en: That is your greeting. The Dockerfile’s last line, ENTRYPOINT, starts `start.sh`, which wrote it into the page. Here, localhost means node-1, where Docker runs. To get the same page as text, type `$ curl localhost:8080`
      zh-CN: 页面上正是你的欢迎语。Dockerfile 最后一行的 ENTRYPOINT 启动了 `start.sh`，这个脚本把欢迎语写进了网页。这里的 localhost 指运行 Docker 的 node-1。想以文本形式查看这个页面，可以输入 `$ curl localhost:8080`

  - ask:
      en: 'Add a comment to the end of `start.sh`: a new line such as `# my change`. Then build a second version: `$ docker build -t student/hello:v2 .`'
      zh-CN: 在 `start.sh` 的末尾另起一行，加上一条注释，比如 `# my change`。然后构建第二个版本：`$ docker build -t student/hello:v2 .`
    view: { name: node, section: images }
    predict:
      - ask:
          en: The image has two layers of yours, first one for about.html and then one for the script. You are about to change only the script, and build again. Which layers will Docker reuse?
          zh-CN: 镜像里有两层是你添加的：先是 about.html，然后是脚本。接下来你只修改脚本，再构建一次。Docker 会复用哪些层？
        options:
          - text:
              en: Both, since the Dockerfile is the same
              zh-CN: 两层都复用，因为 Dockerfile 没变
            because:
              en: Docker also compares the contents of the files that it adds.
              zh-CN: Docker 还会比较所添加文件的内容。
          - text:
              en: Only the one for about.html
              zh-CN: 只有 about.html 那层
            right: true
            because:
              en: The layers before the first change are reused, and all after it are rebuilt.
              zh-CN: 第一处改动之前的层会被复用，之后的层全部重建。
          - text:
              en: Neither, since the tag is new
              zh-CN: 都不复用，因为镜像标签是新的
            because:
              en: A tag is only a name. Docker reuses a layer whenever its contents would be the same.
              zh-CN: 镜像标签只是个名字。只要某一层的内容不变，Docker 就会复用它。
        experiment:
          actions: &rebuild
            run: docker build -t student/hello:v2 .
            files:
              - *greeting
              - name: start.sh
                text: |
                  #!/bin/sh
                  echo "<h1>$GREETING, on $(hostname)</h1><a href=about.html>About</a>" > /www/index.html
                  httpd -f -p 80 -h /www
                  # my change
          goal:
            ran: { command: build, output: { matches: '=> CACHED \[2/3\] ADD about.html .*\n => \[3/3\] ADD start.sh' } }
    hints:
      - when: &sameScript
          output:
            of: docker run --rm --entrypoint cat student/hello:v2 /start.sh
            matches: '^#!/bin/sh\necho "<h1>\$GREETING, on \$\(hostname\)</h1><a href=about\.html>About</a>" > /www/index\.html\nhttpd -f -p 80 -h /www$'
        text:
          en: This image has the same `start.sh` as the first, so Docker reused that layer too. Add a comment to the file, and build again.
          zh-CN: 这个镜像里的 `start.sh` 和第一版一样，所以那一层也被复用了。给这个文件加一条注释，再构建一次。
      - text:
          en: A line that begins with `#` is a comment. It does nothing, but it makes the file differ.
          zh-CN: 以 `#` 开头的行是注释。它不起任何作用，但文件的内容变了。
    wanted:
      en: An image named `student/hello:v2`, with a changed `start.sh` in it.
      zh-CN: 一个名为 `student/hello:v2` 的镜像，其中的 `start.sh` 有改动。
    goal:
      - output: { of: docker image inspect student/hello:v2, exitCode: 0 }
      - not: *sameScript
    solution: *rebuild
    nearMisses:
      - actions:
          - run: docker build -t student/hello:v2 .
      - actions:
          - run: docker build -t student/hello:v2 .
            files: [{ name: about.html, text: "<p>Another page</p>\n" }]
      - actions:
          - run: docker tag student/hello:v1 student/hello:v2
    learned:
      en: Each of your layers that Docker reused says CACHED in the output. From the first changed file on, it builds again. So put what changes often at the end of a Dockerfile.
      zh-CN: 你添加的层如果被复用，输出里会标上 CACHED。从第一个有改动的文件起，后面的层都要重建。所以经常变的内容要放在 Dockerfile 的最后。

  - ask:
      en: 'This command makes a Deployment without a file: `kubectl create deployment hello --image=student/hello:v1 --replicas=3`. If the pull fails, the node waits and retries (a **back-off**), and the pod shows **ImagePullBackOff**.'
      zh-CN: 不写文件，用一条命令也能创建 Deployment：`kubectl create deployment hello --image=student/hello:v1 --replicas=3`。节点拉取不到镜像时，会等一等再试，这叫**退避**。此时 Pod 显示 **ImagePullBackOff**。
    view: cluster
    predict:
      - ask:
          en: You have built and run `student/hello:v1` with Docker on node-1. You are about to ask Kubernetes for three pods of it, on three nodes. Which will start?
          zh-CN: 你已经在 node-1 上用 Docker 构建并运行了 `student/hello:v1`。接下来让 Kubernetes 用这个镜像在三个节点上各运行一个 Pod。哪些 Pod 能启动？
        options:
          - text:
              en: All three
              zh-CN: 三个都能
            because:
              en: Building uploads nothing, and nodes do not copy images from each other.
              zh-CN: 构建不会上传任何东西，节点之间也不会互相复制镜像。
          - text:
              en: Only the one on node-1
              zh-CN: 只有 node-1 上的能
            because:
              en: The image is on that machine, but in Docker’s own store. Being listed by `docker images` is not enough.
              zh-CN: 镜像确实在那台机器上，但存放在 Docker 自己的存储里。光是 `docker images` 能列出来还不够。
          - text:
              en: None
              zh-CN: 一个也不能
            right: true
            because:
              en: You have not pushed the image, so no node can download it.
              zh-CN: 镜像还没有推送，哪个节点都下载不到。
        experiment:
          actions:
            - run: kubectl create deployment hello --image=student/hello:v1 --replicas=3
          goal:
            - objects: { kind: pods, where: { 'status.containerStatuses[*].state.waiting.reason': { matches: ImagePull } }, count: 3 }
            - objects: { kind: pods, where: { spec.nodeName: node-1 }, count: 1 }
    wanted:
      en: A Deployment `hello` with three replicas of `student/hello:v1`.
      zh-CN: 名为 `hello` 的 Deployment，有三个 `student/hello:v1` 副本。
    clues:
      objects:
        kind: deployment
        name: hello
        where: &asked { 'spec.template.spec.containers[0].image': { matches: 'student/hello:v1$' }, spec.replicas: 3 }
    goal:
      - any:
          - objects:
              kind: pods
              selector: app=hello
              where:
                status.containerStatuses[*].state.waiting.reason: { matches: ImagePull }
          - objects: { kind: deployment, name: hello, where: { status.readyReplicas: 3 } }
      - objects: { kind: deployment, name: hello, where: *asked }
    solution:
      run: kubectl create deployment hello --image=student/hello:v1 --replicas=3
    nearMisses:
      - actions:
          - run: kubectl create deployment hello --image=student/hello:v9 --replicas=3
    learned:
      en: Kubernetes does not see Docker’s images, even on node-1. Every node asks the registry, so no pod can start until the image has been uploaded there.
      zh-CN: 即使在 node-1 上，Kubernetes 也看不到 Docker 的镜像。每个节点都从镜像仓库拉取镜像，所以镜像上传到仓库之前，Pod 一个也启动不了。

  - ask:
      en: 'Upload the image to the registry: `docker push student/hello:v1`. The nodes try again by themselves, until all three pods run.'
      zh-CN: 把镜像上传到镜像仓库：`docker push student/hello:v1`。节点会自己重试，直到三个 Pod 都运行起来。
    view: { name: node, section: images }
    wanted:
      en: Three ready pods of `hello`. The pushed image must have the name that they ask for.
      zh-CN: '`hello` 有三个就绪的 Pod。推送的镜像必须与 Pod 里写的镜像同名。'
    goal:
      - objects: { kind: deployment, name: hello, where: { status.readyReplicas: 3 } }
      - objects: { kind: deployment, name: hello, where: { 'spec.template.spec.containers[0].image': { matches: 'student/hello:v[12]$' } } }
    solution:
      run: docker push student/hello:v1
    nearMisses:
      - actions:
          - run: kubectl set image deployment hello hello=nginx:1.27
    learned:
      en: Each node pulled the layers that it lacked, and now runs the image that you built, with your greeting in it.
      zh-CN: 每个节点拉取了自己缺少的层，现在运行的都是你构建的镜像，里面带着你的欢迎语。

debrief:
  en: Build, push, run is how every application reaches a cluster. The nodes get an image only from a registry, so push it before you ask for pods.
  zh-CN: 构建、推送、运行，所有应用程序都是这样进入集群的。节点只从镜像仓库获取镜像，所以要先推送，再创建 Pod。
ability:
  en: Build your own image, push it, and run it in a cluster.
  zh-CN: 构建自己的镜像，推送到仓库，再放到集群里运行。
docs: /docs/concepts/containers/images/
