id: check-containers
revision: 2
variables:
  RIGHT: [west, east, west]
  OTHER: [east, west, east]
  PORT: [8081, 8085, 8090]
title:
  en: 'Check: a container’s own files'
  zh-CN: 检验：容器自己的文件
about:
  en: Change the page of one container, and of no other.
  zh-CN: 只改一个容器的页面，不影响别的容器。
cluster: { behaviorVersion: 12, nodes: 1 }
view: cluster
quiet: true
nodeDetails: []

files:
  - name: index.html
    text: |
      <h1>This library is closed today</h1>

setup:
  - run: docker run -d --name $OTHER -p 8080:80 nginx:1.27
  - run: docker run -d --name $RIGHT -p $PORT:80 nginx:1.27

tasks:
  - ask:
      en: 'Two libraries each have an nginx, which serves `/usr/share/nginx/html/`. Copy the notice into one of them.'
      zh-CN: 两家图书馆各有一个 nginx 容器，网页放在 `/usr/share/nginx/html/`。请把闭馆通知复制到其中一个容器里。
    checklist:
      - text:
          en: Port $PORT shows the notice in `index.html`
          zh-CN: $PORT 端口显示 `index.html` 里的通知
        goal: { output: { of: 'curl -s localhost:$PORT', contains: closed today } }
        unmet:
          - en: The container behind port $PORT does not have the notice.
            zh-CN: $PORT 端口对应的容器里还没有这份通知。
      - text:
          en: Port 8080 keeps its page
          zh-CN: 8080 端口的页面不变
        goal: { output: { of: 'curl -s localhost:8080', contains: Welcome to nginx } }
        unmet:
          - en: Its welcome page is gone. A new container of the image would have it again.
            zh-CN: 原来的欢迎页不见了。用镜像新建一个容器即可恢复。
    hints:
      - text:
          en: Find the container with the port $PORT. Only its own files must change.
          zh-CN: 先找到使用 $PORT 端口的容器。只需修改该容器里的文件。
      - text:
          en: Type `$ docker cp index.html $RIGHT:/usr/share/nginx/html/`
          zh-CN: 输入 `$ docker cp index.html $RIGHT:/usr/share/nginx/html/`
    solution: { run: 'docker cp index.html $RIGHT:/usr/share/nginx/html/' }
    nearMisses:
      - actions: { run: 'docker cp index.html $OTHER:/usr/share/nginx/html/' }
        fails: 1

debrief:
  en: Both containers come from one image. Each still has its own files.
  zh-CN: 两个容器来自同一个镜像。不过，它们各有各的文件。
ability:
  en: Change the files of one container.
  zh-CN: 修改某一个容器里的文件。
docs: /docs/concepts/containers/
