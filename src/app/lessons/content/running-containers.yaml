id: running-containers
revision: 4
title:
  en: Working with a container
  zh-CN: 操作容器
about:
  en: Publish a port, mount a folder, copy files, and stop, start and enter a container.
  zh-CN: 发布端口、挂载目录、复制文件，以及停止、启动和进入容器。
cluster:
  nodes: 1
view: node
nodeDetails: []
hostProcesses: false

files:
  - name: index.html
    text: |
      <h1>Hello from a volume</h1>

tasks:
  - ask:
      en: 'Run nginx in the background, with a port and a folder of the machine: `$ docker run -d --name web -p 8080:80 -v /srv/site:/usr/share/nginx/html nginx:1.27`'
      zh-CN: 在后台运行 nginx，并使用这台机器的一个端口和一个目录：`$ docker run -d --name web -p 8080:80 -v /srv/site:/usr/share/nginx/html nginx:1.27`
    hints:
      - text:
          en: Type the command in the terminal. All options come before the name of the image.
          zh-CN: 在终端里输入这条命令。所有选项都要写在镜像名前面。
      - when:
          - output: { of: docker inspect web, exitCode: 0 }
          - not: &detached { ran: { command: 'docker (container )?(run.* (-[it]*d[it]*|--detach)\b|start)', exitCode: 0 } }
        text:
          en: Without `-d`, the container holds the terminal. Press Ctrl+C, remove it with `$ docker rm -f web`, and run the command with `-d`.
          zh-CN: 没有 `-d`，容器会一直占着终端。按 Ctrl+C，用 `$ docker rm -f web` 删掉容器，再带上 `-d` 重新运行。
      - when: { output: { of: docker inspect web, exitCode: 0 } }
        text:
          en: A container `web` exists, but it is not running, or has other options. Remove it with `$ docker rm -f web`, and run the command again.
          zh-CN: 容器 `web` 已经存在，但没在运行，或者选项不对。先用 `$ docker rm -f web` 删掉它，再重新运行。
    wanted:
      en: A container `web` running in the background, with port 80 published as 8080 and `/srv/site` mounted.
      zh-CN: 容器 `web` 在后台运行，80 端口发布为 8080，并挂载了 `/srv/site`。
    goal:
      - output: { of: 'docker inspect --format {{.State.Status}} web', equals: running }
      - output: { of: docker port web, matches: '(?m)^80/tcp.*:8080$' }
      - output: { of: docker inspect web, matches: '(?s)"/srv/site/?[":].*/usr/share/nginx/html/?[":]' }
      - *detached
    solution:
      run: docker run -d --name web -p 8080:80 -v /srv/site:/usr/share/nginx/html nginx:1.27
    nearMisses:
      - actions:
          - run: docker run -d --name web -p 8080:8080 -v /srv/site:/usr/share/nginx/html nginx:1.27
      - actions:
          - run: docker run -d --name web -p 8080:80 -v /srv/sites:/usr/share/nginx/html nginx:1.27
    learned:
      en: '`-d` detaches, `-p` publishes the container’s port 80 as 8080, and `-v` mounts the folder. `docker ps` lists the container.'
      zh-CN: '`-d` 表示后台运行，`-p` 把容器的 80 端口发布为 8080，`-v` 挂载目录。用 `docker ps` 可以列出这个容器。'

  - ask:
      en: 'Copy a page in: `docker cp index.html web:/usr/share/nginx/html/index.html`. Then ask for it: `curl localhost:8080`'
      zh-CN: 复制一个页面进去：`docker cp index.html web:/usr/share/nginx/html/index.html`。然后访问这个页面：`curl localhost:8080`
    wanted:
      en: The copied page, fetched with `curl`.
      zh-CN: 用 `curl` 访问复制进去的页面。
    steps:
      - text:
          en: Copy the page into the container
          zh-CN: 把页面复制进容器
        goal:
          output: { of: 'docker exec web cat /usr/share/nginx/html/index.html', contains: Hello }
      - text:
          en: Ask for it with `curl`
          zh-CN: 用 `curl` 访问它
        entries: [1]
    goal:
      ran:
        command: curl
        output:
          contains: Hello
    solution:
      - run: docker cp index.html web:/usr/share/nginx/html/index.html
      - run: curl localhost:8080
    learned:
      en: 'The file is in the machine’s folder, so it will outlive the container: `ssh node-1 ls /srv/site`'
      zh-CN: 文件在这台机器的目录里，所以删除容器后文件仍会保留：`ssh node-1 ls /srv/site`

  - ask:
      en: 'Start a second process inside the container: `docker exec web hostname`. In the same way, run `touch /note` there, which creates a file outside the mounted folder.'
      zh-CN: 在容器里再启动一个进程：`docker exec web hostname`。然后照这个办法在容器里运行 `touch /note`，在挂载的目录之外创建一个文件。
    hints:
      - text:
          en: Everything after the container’s name is the command that runs inside it.
          zh-CN: 容器名后面的内容，就是要在容器里运行的命令。
      - text:
          en: Type `$ docker exec web touch /note`
          zh-CN: 输入 `$ docker exec web touch /note`
    wanted:
      en: '`hostname` run in the container `web`, and a file `/note` there.'
      zh-CN: 已在容器 `web` 里运行 `hostname`，且容器里有文件 `/note`。
    steps:
      - text:
          en: Run `hostname` in the container
          zh-CN: 在容器里运行 `hostname`
        entries: [1]
      - text:
          en: Create `/note` there
          zh-CN: 在容器里创建 `/note`
        entries: [2]
    goal:
      - any:
          - ran: { command: 'docker .*exec.*hostname', exitCode: 0 }
          - ran: { command: '^hostname' }
      - output: { of: docker exec web cat /note, exitCode: 0 }
    solution:
      - run: docker exec web hostname
      - run: docker exec web touch /note
    learned:
      en: 'Such a command sees the container’s host name and files, not the machine’s. For a shell, add a terminal: `docker exec -it web sh`. Leave it with `exit`.'
      zh-CN: 这样运行的命令看到的是容器的主机名和文件，而不是这台机器的。想打开 shell，要加上 `-it` 来分配终端：`docker exec -it web sh`，用 `exit` 退出。

  - ask:
      en: 'Stop the container: `docker stop web`'
      zh-CN: 停止容器：`docker stop web`
    predict:
      - ask:
          en: You put a page in the mounted folder, and `/note` outside it. You are about to stop the container. Which of the two files will it have when it starts again?
          zh-CN: 你在挂载的目录里放了一个页面，又在目录之外创建了 `/note`。接下来你要停止这个容器。容器再次启动后，哪个文件还在？
        options:
          - text:
              en: Both
              zh-CN: 两个都在
            right: true
            because:
              en: A container keeps the files that it wrote until it is removed, with `$ docker rm`. Only then would `/note` be lost.
              zh-CN: 容器写入的文件会一直保留，直到容器被 `$ docker rm` 删除。到那时 `/note` 才会丢失。
          - text:
              en: Only the page
              zh-CN: 只有页面还在
            because:
              en: That would be so after removing the container and running a new one. Stopping keeps its files.
              zh-CN: 删除容器再新建一个，才会是这样。停止容器并不会丢掉它的文件。
          - text:
              en: Neither
              zh-CN: 两个都不在了
            because:
              en: Only a new container begins with the bare image, and even that one could mount the folder again.
              zh-CN: 只有新建的容器才从干净的镜像开始，而且新容器照样可以再挂载那个目录。
        experiment:
          actions:
            - run: docker stop web
            - run: docker start web
          goal:
            - ran: { command: docker stop, exitCode: 0 }
            - output: { of: docker exec web cat /note /usr/share/nginx/html/index.html, contains: Hello, exitCode: 0 }
    wanted:
      en: The container `web` stopped, but not removed.
      zh-CN: 容器 `web` 已停止，但没有删除。
    goal:
      output:
        of: docker inspect --format {{.State.Status}} web
        equals: exited
    solution:
      run: docker stop web
    learned:
      en: Stopping ends only the container’s processes. `docker ps` no longer lists it, but `docker ps -a` does.
      zh-CN: 停止只是结束了容器的进程。`docker ps` 不再列出这个容器，但用 `docker ps -a` 还能看到。

  - ask:
      en: 'Start it again: `docker start web`. Then run `ls /note /usr/share/nginx/html` inside it, to look for both files.'
      zh-CN: 再次启动容器：`docker start web`。然后在容器里运行 `ls /note /usr/share/nginx/html`，找找那两个文件。
    hints:
      - text:
          en: Use `$ docker exec`, as you did to create the file.
          zh-CN: 和创建文件时一样，用 `$ docker exec`。
      - text:
          en: Type `$ docker exec web ls /note /usr/share/nginx/html`
          zh-CN: 输入 `$ docker exec web ls /note /usr/share/nginx/html`
    wanted:
      en: '`web` running again, and both `/note` and `/usr/share/nginx/html` listed inside it.'
      zh-CN: '重新启动 `web`，并在其中列出 `/note` 和 `/usr/share/nginx/html`。'
    steps:
      - text:
          en: Start the container
          zh-CN: 启动容器
        entries: [1, 3]
      - text:
          en: List both files in it
          zh-CN: 在容器里列出这两个文件
        entries: [2, 4]
    goal:
      - output: { of: 'docker inspect --format {{.State.Status}} web', equals: running }
      - ran: { command: 'ls|cat', output: { contains: note } }
      - output: { of: docker exec web ls /note /usr/share/nginx/html/index.html, exitCode: 0 }
      - ran: { command: 'ls|cat', output: { matches: 'index\.html|Hello' } }
    solution:
      - run: docker start web
      - run: docker exec web ls /note /usr/share/nginx/html
    nearMisses:
      - actions:
          - run: docker rm web
          - run: docker run -d --name web nginx:1.27
          - run: docker exec web ls /note
    learned:
      en: 'Both files are there. It is the same container with a new process: `docker inspect --format "{{.State.Pid}}" web`'
      zh-CN: 两个文件都在。还是同一个容器，进程却是新的：`docker inspect --format "{{.State.Pid}}" web`

  - ask:
      en: 'Start a shell in the background, `$ docker run -it -d --name box busybox sh`, and join it: `docker attach box`. Type `exit` there. What has that done?'
      zh-CN: 在后台启动一个 shell：`$ docker run -it -d --name box busybox sh`，再连接上去：`docker attach box`。在那里输入 `exit`。结果怎样？
    options:
      - text:
          en: It only ended my session
          zh-CN: 只是结束了我的会话
        because:
          en: That is true of `exec`, which starts a separate process.
          zh-CN: '`exec` 才是这样，因为它启动的是另一个进程。'
      - text:
          en: It stopped the container
          zh-CN: 容器停止了
        right: true
        because:
          en: '`attach` joins the container’s main process, and a container ends when that process does.'
          zh-CN: '`attach` 连接的是容器的主进程，主进程结束，容器也就结束了。'
      - text:
          en: It deleted the container and its files
          zh-CN: 容器连同文件都被删除了
        because:
          en: Only if it was run with `--rm`. This one is still listed by `docker ps -a`.
          zh-CN: 运行时加了 `--rm` 才会这样。用 `docker ps -a` 还能看到这个容器。
    experiment:
      actions:
        - run: docker run -it -d --name box busybox sh
        - run: docker ps
        - run: docker attach box < keys
          files: [{ name: keys, text: "exit\n" }]
      goal:
        - ran: { command: docker ps, output: { contains: ' box' } }
        - output: { of: 'docker inspect --format {{.State.Status}} box', equals: exited }

debrief:
  en: A container runs as long as its main process does, and keeps its own files until it is removed. Use `-p` to reach it from outside, and `-v` for files that must outlive it.
  zh-CN: 主进程运行多久，容器就运行多久；容器自己的文件则保留到它被删除为止。要从外部访问容器，用 `-p`；要让文件不随容器消失，用 `-v`。
ability:
  en: Run a container with a port and a folder, and stop, start and enter it.
  zh-CN: 运行容器时发布端口、挂载目录，并停止、启动和进入容器。
docs: /docs/concepts/containers/
