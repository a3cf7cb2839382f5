same: id title about cluster view files setup debrief docs
revision: 3
tasks:
  - from: 1
    same: ask hints wanted goal solution learned
  - from: 2
    same: ask wanted goal solution learned
  - from: 3
    same: ask hints wanted goal solution alternatives learned
  - from: 4
    same: ask predict wanted steps solution learned
    hints:
      - when:
          objects:
            kind: ingress
            name: web
            where:
              spec.rules[*].http.paths[*].backend.service.name:
                not: blog
        text:
          en: "Copy the seven lines from `- path: /` to the end, and paste them below. Change the copy to `/blog` and `name: blog`."
          zh-CN: "复制从 `- path: /` 到末尾的七行，粘贴在下面，再把其中的路径改为 `/blog`，名字改为 `blog`。"
      - text:
          en: Type `$ curl -H Host:example.com http://203.0.113.2/blog/today`
          zh-CN: 输入 `$ curl -H Host:example.com http://203.0.113.2/blog/today`
    goal:
      any:
        - ran:
            command: curl.*/blog
            output:
              contains: "Hostname: blog-"
        - visited:
            url: /blog
            page:
              contains: "Hostname: blog-"
  - from: 5
    same: ask browser hints wanted goal solution learned
