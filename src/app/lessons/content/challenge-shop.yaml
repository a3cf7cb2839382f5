id: challenge-shop
revision: 2
variables:
  APP: [shop, cafe, kiosk]
  COUNT: [2, 3, 4]
  PORT: [30080, 31000, 32100]
title:
  en: 'Challenge: publish the $APP'
  zh-CN: 挑战：发布 $APP
about:
  en: Write a Deployment and a Service that clients reach from inside and outside the cluster.
  zh-CN: 自己写出 Deployment 和 Service，让集群内外的客户端都能访问。
view: { name: network, section: overview }

files:
  - name: $APP.yaml
    text: ''

setup:
  - run: kubectl run client --image=busybox:1.36 -- sleep infinity

tasks:
  - ask:
      en: Run `gcr.io/google-samples/hello-app:1.0`, which listens on port 8080, and publish it under the name `$APP`. Start from the empty file.
      zh-CN: 运行 `gcr.io/google-samples/hello-app:1.0`（监听 8080 端口），并以 `$APP` 这个名字发布。请从空文件写起。
    checklist:
      - text:
          en: $COUNT pods with the label `app=$APP` are ready
          zh-CN: $COUNT 个带 `app=$APP` 标签的 Pod 已就绪
        goal:
          - objects: { kind: pods, selector: app=$APP, where: { 'status.conditions[type=Ready].status': 'True' }, count: $COUNT }
          - objects: { kind: pods, selector: app=$APP, where: { 'spec.containers[*].image': { contains: 'hello-app:1.0' } }, every: true }
        unmet:
          - null
          - en: One of them does not run `hello-app:1.0`.
            zh-CN: 其中有 Pod 运行的不是 `hello-app:1.0`。
      - text:
          en: Pod `client` can connect to `http://$APP`
          zh-CN: Pod `client` 能连上 `http://$APP`
        goal:
          connects: { from: run=client, to: $APP, port: 80, reaches: app=$APP }
      - text:
          en: Clients outside reach it on port $PORT of a node
          zh-CN: 集群外的客户端能通过节点的 $PORT 端口访问应用
        goal:
          - objects: { kind: services, where: { 'spec.ports[*].nodePort': $PORT } }
          - connects: { port: $PORT, reaches: app=$APP }
        unmet:
          - en: No Service in `default` has the node port $PORT.
            zh-CN: '`default` 里还没有 Service 使用节点端口 $PORT。'
          - null
      - text:
          en: A controller would replace any pod that is deleted
          zh-CN: 任何一个 Pod 被删除，都有控制器补上
        needs: [1]
        goal:
          objects: { kind: pods, selector: app=$APP, where: { 'metadata.ownerReferences[*].controller': true }, every: true }
        unmet:
          - en: One of the pods has no controller.
            zh-CN: 其中有 Pod 不归控制器管理。
    hints:
      - text:
          en: You need two objects, as for your site. One keeps the pods running, and one gives them a name and a port. Separate them with a line of `---`.
          zh-CN: 和之前搭建网站时一样，需要两个对象：一个让 Pod 保持运行，一个为 Pod 提供名字和端口。两者之间用一行 `---` 分隔。
      - when: { objects: { kind: deployments, count: 0 } }
        text:
          en: 'This prints a Deployment to start from: `$ kubectl create deployment $APP --image=IMAGE --dry-run=client -o yaml`'
          zh-CN: 这条命令会打印一份 Deployment 的清单，可在此基础上修改：`$ kubectl create deployment $APP --image=IMAGE --dry-run=client -o yaml`
      - when:
          - objects: { kind: deployments }
          - objects: { kind: deployments, where: { spec.template.metadata.labels.app: $APP }, count: 0 }
        text:
          en: 'The pod template lacks the label `app: $APP`. The `selector` needs it too, and cannot be changed, so delete the Deployment before you apply the file again.'
          zh-CN: 'Pod 模板里没有 `app: $APP` 标签。`selector` 里也要写这个标签，而这个字段不能修改，所以要先删除 Deployment，再重新应用文件。'
      - when:
          - objects: { kind: pods, selector: app=$APP }
          - objects: { kind: service, name: $APP, count: 0 }
        text:
          en: There is no Service named `$APP`. The Service’s name is the one that clients call.
          zh-CN: 还没有名为 `$APP` 的 Service。客户端访问时用的名字，就是 Service 的名字。
      - when: { objects: { kind: service, name: $APP, where: { 'spec.selector.app': { not: $APP } } } }
        text:
          en: 'The Service’s `selector` must be `app: $APP`, the label that the checklist asks of the pods.'
          zh-CN: 'Service 的 `selector` 应当是 `app: $APP`，也就是任务要求 Pod 带的标签。'
      - when: { objects: { kind: service, name: $APP, where: { 'spec.ports[*].port': { not: 80 } } } }
        text:
          en: '`http://$APP` means port 80, so the Service needs `port: 80`.'
          zh-CN: '`http://$APP` 访问的是 80 端口，所以 Service 要写 `port: 80`。'
      - when: { objects: { kind: service, name: $APP, where: { 'spec.ports[*].targetPort': { min: 1, not: 8080 } } } }
        text:
          en: '`hello-app` listens on 8080, but the Service sends to another port. Set `targetPort`, which is the same as `port` if you leave it out.'
          zh-CN: '`hello-app` 监听的是 8080，Service 却把请求发到了别的端口。请设置 `targetPort`，不写时默认与 `port` 相同。'
      - when: { objects: { kind: service, name: $APP, where: { 'spec.ports[*].nodePort': { not: $PORT } } } }
        text:
          en: 'A port on the nodes needs `type: NodePort`, and `nodePort` in the entry under `ports`.'
          zh-CN: 要在节点上开端口，需要把 `type` 设为 `NodePort`，并在 `ports` 的条目里写上 `nodePort`。
    solution:
      apply: $APP.yaml
      text: &solution |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: $APP
        spec:
          replicas: $COUNT
          selector:
            matchLabels: {app: $APP}
          template:
            metadata:
              labels: {app: $APP}
            spec:
              containers:
                - name: hello
                  image: gcr.io/google-samples/hello-app:1.0
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: $APP
        spec:
          type: NodePort
          selector: {app: $APP}
          ports:
            - {port: 80, targetPort: 8080, nodePort: $PORT}
    alternatives:
      - - run: kubectl create deployment $APP --image=gcr.io/google-samples/hello-app:1.0 --replicas=$COUNT
        - run: kubectl expose deployment $APP --port=80 --target-port=8080
        - run: kubectl create service nodeport outside --tcp=8080 --node-port=$PORT
        - run: kubectl set selector service outside app=$APP
    nearMisses:
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: 'targetPort: 8080, ', to: '' }] }
        fails: 2
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: 'selector: {app: $APP}', to: 'selector: {app: web}' }] }
        fails: 2
      - actions: { apply: $APP.yaml, text: *solution, replace: [{ from: ', nodePort: $PORT', to: '' }] }
        fails: 3
      # Another image needs no target port.
      - actions:
          - apply: $APP.yaml
            text: *solution
            replace:
              - { from: 'gcr.io/google-samples/hello-app:1.0', to: 'nginx:1.27' }
              - { from: '8080', to: '80' }
        fails: 1
      # The node port leads to another application.
      - actions:
          - run: kubectl run other --image=nginx:1.27 --labels=app=other
          - run: kubectl create service nodeport other --tcp=80 --node-port=$PORT
          - apply: $APP.yaml
            text: *solution
            replace:
              - { from: ', nodePort: $PORT', to: '' }
        fails: 3
    learned:
      en: 'Your $APP is open. Visit it, and reload to reach its other pods: `open http://172.18.0.2:$PORT`'
      zh-CN: '你的 $APP 开张了。去看看，再刷新几次，就能访问到其他 Pod：`open http://172.18.0.2:$PORT`'

debrief:
  en: A Service finds its pods by their labels, and sends from its `port` to their `targetPort`. A `nodePort` opens the same way in on every node.
  zh-CN: Service 按标签找到 Pod，把发到 `port` 的请求转给 Pod 的 `targetPort`。`nodePort` 则在每个节点上开出同一个入口。
ability:
  en: Publish a Deployment inside and outside the cluster.
  zh-CN: 发布一个 Deployment，让集群内外都能访问。
docs: /docs/concepts/services-networking/service/
