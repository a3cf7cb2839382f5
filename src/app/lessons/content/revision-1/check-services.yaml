same: id quiet nodeDetails docs
variables:
  NAME:
    - www
    - home
    - pages
  PORT:
    - 8080
    - 9000
    - 3000
title:
  en: "Check: a second name"
  zh-CN: 检验：再起一个名字
about:
  en: Let other pods reach your site under another name and port.
  zh-CN: 让其他 Pod 用另一个名字和端口访问你的网站。
cluster:
  behaviorVersion: 11
  nodes: 2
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
setup:
  - apply: site.yaml
  - run: kubectl run visitor --image=curlimages/curl:8.14.1 --command -- sleep infinity
tasks:
  - ask:
      en: The pod `visitor` reaches your site at `http://site`. Make `http://$NAME:$PORT` lead to your site too. The old address must keep working.
      zh-CN: Pod `visitor` 现在通过 `http://site` 访问你的网站。请让 `http://$NAME:$PORT` 也能访问到它，原来的地址要照常可用。
    checklist:
      - text:
          en: "`visitor` reaches your site at `http://$NAME:$PORT`"
          zh-CN: "`visitor` 能通过 `http://$NAME:$PORT` 访问网站"
        goal:
          - objects:
              kind: service
              name: $NAME
          - connects:
              from: run=visitor
              to: $NAME
              port: $PORT
              reaches: app=site
      - text:
          en: "`http://site` still works"
          zh-CN: "`http://site` 仍然可用"
        goal:
          connects:
            from: run=visitor
            to: site
            port: 80
            reaches: app=site
    hints:
      - text:
          en: The name in an address is the name of a Service. Two Services can lead to the same pods.
          zh-CN: 地址里的名字就是 Service 的名字。两个 Service 可以通向同一组 Pod。
      - when:
          objects:
            kind: service
            name: site
            where:
              spec.ports[*].port:
                not: 80
        text:
          en: "`http://site` calls port 80, so the Service `site` needs `port: 80` again."
          zh-CN: "`http://site` 访问的是 80 端口，所以 Service `site` 要改回 `port: 80`。"
      - when:
          objects:
            kind: service
            name: $NAME
            where:
              spec.ports[*].targetPort:
                not: 5678
        text:
          en: Your site still listens on 5678, so `targetPort` must be 5678. Clients call `port`.
          zh-CN: 网站监听的仍然是 5678，所以 `targetPort` 必须是 5678。客户端访问的是 `port`。
      - text:
          en: "Copy the Service in `site.yaml`, with its line `---`. In the copy, write `name: $NAME` and `port: $PORT`. Then click **Apply**."
          zh-CN: "把 `site.yaml` 里的 Service 连同 `---` 那一行复制一份，在新的一份里写上 `name: $NAME` 和 `port: $PORT`，再点击**应用**。"
    solution:
      apply: site.yaml
      replace:
        - from: |
            ---
          to: |
            ---
            apiVersion: v1
            kind: Service
            metadata:
              name: $NAME
            spec:
              selector:
                app: site
              ports:
                - port: $PORT
                  targetPort: 5678
            ---
    alternatives:
      - run: kubectl expose deployment site --name=$NAME --port=$PORT --target-port=5678
    nearMisses:
      - actions:
          apply: site.yaml
        fails: 1
      - actions:
          run: kubectl expose deployment site --name=$NAME --port=$PORT
        fails: 1
debrief:
  en: A Service gives pods a name and a port that stay. Its selector finds the pods, and `targetPort` says where they listen.
  zh-CN: Service 给 Pod 一个不变的名字和端口。它靠选择算符找到 Pod，`targetPort` 则是 Pod 监听的端口。
ability:
  en: Give pods a name and a port with a Service.
  zh-CN: 用 Service 给一组 Pod 提供名字和端口。
