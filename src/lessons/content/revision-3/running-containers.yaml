same: id title about cluster view files debrief docs
revision: 3
tasks:
  - from: 1
    same: ask wanted solution learned
    hints:
      - text:
          en: Type the command in the terminal. All options come before the name of the image.
          zh-CN: 在终端里输入这条命令。所有选项都要写在镜像名前面。
      - when:
          output:
            of: docker inspect web
            exitCode: 0
        text:
          en: A container `web` exists, with other options. Remove it with `$ docker rm -f web`, and run the command again.
          zh-CN: 容器 `web` 已经存在，但选项不对。先用 `$ docker rm -f web` 删掉它，再重新运行。
    goal:
      - output:
          of: docker inspect --format {{.State.Status}} web
          equals: running
      - output:
          of: docker port web
          matches: 80/tcp.*:8080
      - output:
          of: docker inspect web
          matches: (?s)/srv/site.*/usr/share/nginx/html
  - from: 2
    same: ask wanted steps goal solution learned
  - from: 3
    same: ask hints wanted goal solution learned
    steps:
      - text:
          en: Run `hostname` in the container
          zh-CN: 在容器里运行 `hostname`
        goal:
          ran:
            command: hostname
      - text:
          en: Create `/note` there
          zh-CN: 在容器里创建 `/note`
        entries:
          - 1
  - from: 4
    same: ask predict wanted goal solution learned
  - from: 5
    same: ask hints wanted steps goal solution nearMisses learned
  - from: 6
    same: ask options experiment
