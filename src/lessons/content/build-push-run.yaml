id: build-push-run
title:
  en: Build, push and run
  zh-CN: 构建、推送、运行
about:
  en: Turn a Dockerfile into an image, and find out why the cluster cannot run it until you push it.
  zh-CN: 把 Dockerfile 变成镜像，再弄清为什么不推送，集群就运行不了它。
cluster:
  nodes: 3
view: { name: node, section: images }

files:
  - name: Dockerfile
    text: |
      FROM busybox:1.36
      ENV GREETING="Hello from my image"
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
      echo "$GREETING, on $(hostname)" > /www/index.html
      httpd -f -p 80 -h /www

tasks:
  - ask:
      en: 'The Dockerfile starts FROM a small image, sets a variable, adds two files and names the program to start. Build it: `docker build -t student/hello:v1 .`'
      zh-CN: 这个 Dockerfile 以一个小镜像为基础（FROM），设置一个变量，加入两个文件，并指定要启动的程序。构建它：`docker build -t student/hello:v1 .`
    goal:
      output: { of: 'docker image inspect student/hello:v1', exitCode: 0 }
    solution:
      run: docker build -t student/hello:v1 .
    learned:
      en: 'The image is a stack of layers, one for each instruction that changes files: `docker history student/hello:v1`. So far, only Docker on node-1 has it.'
      zh-CN: 镜像由一层层叠成，每条改动文件的指令产生一层：`docker history student/hello:v1`。目前只有 node-1 上的 Docker 有这个镜像。

  - ask:
      en: 'Run it, with its port 80 published as 8080: `docker run -d --name hello -p 8080:80 student/hello:v1`. Then ask it: `curl localhost:8080`'
      zh-CN: 运行它，把它的 80 端口发布为 8080：`docker run -d --name hello -p 8080:80 student/hello:v1`。然后访问它：`curl localhost:8080`
    view: node
    goal:
      ran: { command: 'curl .*:8080', output: { contains: ', on ' } }
    solution:
      - run: docker run -d --name hello -p 8080:80 student/hello:v1
      - run: curl localhost:8080
    learned:
      en: The container ran the ENTRYPOINT with the image’s files and its ENV. One image can start any number of containers. Here, localhost stands for the Docker host.
      zh-CN: 容器带着镜像里的文件和 ENV 运行了 ENTRYPOINT。一个镜像可以启动任意多个容器。这里的 localhost 指的是 Docker 主机。

  - ask:
      en: 'Edit start.sh, for example by adding a comment, and build again: `docker build -t student/hello:v2 .` Which ADD comes from the cache?'
      zh-CN: 修改 start.sh（比如加一行注释），再构建一次：`docker build -t student/hello:v2 .` 哪条 ADD 用上了缓存？
    view: { name: node, section: images }
    options:
      - text:
          en: Both
          zh-CN: 两条都用上了
        because:
          en: Only if start.sh is unchanged. Docker compares the contents of the files that it adds.
          zh-CN: 只有 start.sh 没变时才会这样。Docker 会比较加入的文件的内容。
      - text:
          en: Only the one for about.html
          zh-CN: 只有 about.html 那条
        right: true
        because:
          en: The layers before the first change are reused, and all after it are rebuilt. So put what changes often at the end.
          zh-CN: 第一处改动之前的层会被复用，之后的层全部重建。所以经常变的内容要放在最后。
      - text:
          en: Neither
          zh-CN: 都没用上
        because:
          en: Look for CACHED in the output. A new tag does not empty the cache.
          zh-CN: 在输出里找找 CACHED。换一个标签并不会清空缓存。
    experiment:
      actions:
        run: docker build -t student/hello:v2 .
        files: [{ name: start.sh, text: "#!/bin/sh\nhttpd -f -p 80 -h /www\n" }]
      goal:
        ran: { command: build, output: { matches: '=> CACHED \[2/3\] ADD about.html .*\n => \[3/3\] ADD start.sh' } }

  - ask:
      en: 'Now let Kubernetes run three copies: `kubectl create deployment hello --image=student/hello:v1 --replicas=3`. Do they start?'
      zh-CN: 现在让 Kubernetes 运行三个副本：`kubectl create deployment hello --image=student/hello:v1 --replicas=3`。它们能启动吗？
    view: apps
    goal:
      any:
        - objects:
            kind: pods
            selector: app=hello
            where:
              status.containerStatuses[*].state.waiting.reason: { matches: ImagePull }
        - objects: { kind: deployment, name: hello, where: { status.readyReplicas: 3 } }
    solution:
      run: kubectl create deployment hello --image=student/hello:v1 --replicas=3
    learned:
      en: 'All three fail, even on node-1: the kubelet uses containerd, which does not see Docker’s images. Every node asks the registry, which has never heard of this one.'
      zh-CN: 三个都失败了，连 node-1 上的也一样：kubelet 用的是 containerd，它看不到 Docker 的镜像。每个节点都向镜像仓库要，可仓库里根本没有它。

  - ask:
      en: Get all three pods running.
      zh-CN: 让三个 Pod 都运行起来。
    view: { name: node, section: images }
    hint:
      en: 'Upload the image to the registry: `docker push student/hello:v1`. The kubelets try again by themselves.'
      zh-CN: 把镜像上传到镜像仓库：`docker push student/hello:v1`。kubelet 会自己重试。
    goal:
      objects: { kind: deployment, name: hello, where: { status.readyReplicas: 3 } }
    solution:
      run: docker push student/hello:v1
    learned:
      en: Each node pulled the layers that it lacked, and started the same program with the same files.
      zh-CN: 每个节点拉取了自己缺少的层，然后用同样的文件启动了同样的程序。

debrief:
  en: Build, push, run is how every application reaches a cluster. Older texts have the kubelet call Docker. Since Kubernetes 1.24 it calls a runtime such as containerd, which runs the same images.
  zh-CN: 构建、推送、运行，所有应用都是这样进入集群的。旧资料里 kubelet 调用的是 Docker；从 Kubernetes 1.24 起，它改为调用 containerd 等运行时，镜像仍然通用。
