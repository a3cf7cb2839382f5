id: challenge-operator
revision: 3
variables:
  APP: [wiki, forum, gallery]
  COUNT: [2, 3, 4]
  WORD: [coupon, voucher, giftcard]
title:
  en: 'Challenge: have the $APP run for you'
  zh-CN: 挑战：把 $APP 交给 Operator
about:
  en: Let an operator run a site, and find one of its requests in the cluster’s logs.
  zh-CN: 让 Operator 替你运行一个网站，再从集群日志里找到网站收到的一次请求。
cluster:
  nodes: 2
view: apps

files:
  - name: $APP.yaml
    text: ''
  - include: website-crd.yaml
  - include: website-operator.yaml
  - include: logging.yaml

setup:
  - apply: website-crd.yaml
  - run: kubectl run client --image=busybox:1.36 -- sleep infinity

tasks:
  - ask:
      en: The cluster knows the kind Website, but no add-on runs yet. Have an operator run the site `$APP`, and collect its logs. Then request `http://$APP/?$WORD` from the pod `client`.
      zh-CN: 集群已经支持 Website 这种资源，但还没有运行任何附加组件。让 Operator 运行网站 `$APP`，并收集网站的日志。然后从 Pod `client` 访问 `http://$APP/?$WORD`。
    checklist:
      - text:
          en: The Website `$APP` reports $COUNT ready replicas
          zh-CN: Website `$APP` 报告有 $COUNT 个副本就绪
        goal:
          - objects: { kind: websites, name: $APP }
          - objects: { kind: websites, name: $APP, where: { spec.replicas: $COUNT } }
          - objects: { kind: websites, name: $APP, where: { status.readyReplicas: $COUNT } }
        unmet:
          - null
          - en: It asks for another number of replicas.
            zh-CN: 设置的副本数不符。
          - en: Its status does not show that number. Check that the operator and the site’s pods run.
            zh-CN: Website 的状态还没有显示这个数量。请检查 Operator 和网站的 Pod 是否在运行。
      - text:
          en: All its pods run `nginx:1.28`
          zh-CN: 网站的 Pod 全都运行 `nginx:1.28`
        needs: [1]
        goal:
          objects: { kind: pods, selector: website=$APP, where: { 'spec.containers[*].image': { contains: 'nginx:1.28' } }, every: true }
        unmet:
          - en: One of them has another image.
            zh-CN: 其中有 Pod 用的是别的镜像。
      - text:
          en: Elasticsearch has the site’s log line for that request
          zh-CN: Elasticsearch 里有网站为这次请求记下的日志
        goal:
          - objects: { kind: statefulset, name: elasticsearch, namespace: logging, where: { status.readyReplicas: 1 } }
          - output:
              of: kubectl exec -n logging elasticsearch-0 -- curl -s 'localhost:9200/_count?q=$WORD+AND+kubernetes.labels.website:$APP'
              matches: '"count": ?[1-9]'
        unmet:
          - en: Elasticsearch is not installed, or not ready yet.
            zh-CN: Elasticsearch 还没有安装，或者尚未就绪。
          - en: The test searched the site’s logs for `$WORD`, and found nothing. The site must get a request with `?$WORD` in its address.
            zh-CN: 测试在网站的日志里搜索了 `$WORD`，没有找到。网站得先收到一次地址里带 `?$WORD` 的请求。
    hints:
      - text:
          en: You write only one object. `website-crd.yaml` gives its group, version and fields, and the other two files are the add-ons.
          zh-CN: 你只需要写一个对象。该对象的 API 组、版本和字段见 `website-crd.yaml`，另外两个文件是附加组件。
      - when: { objects: { kind: websites, name: $APP, count: 0 } }
        text:
          en: 'Start with `apiVersion: demo.wheelhouse.dev/v1` and `kind: Website`. Its `spec` takes `image` and `replicas`.'
          zh-CN: '先写 `apiVersion: demo.wheelhouse.dev/v1` 和 `kind: Website`。`spec` 里可以写 `image` 和 `replicas`。'
      - when: { objects: { kind: pods, namespace: website-system, count: 0 } }
        text:
          en: Nobody is watching Websites. Apply `website-operator.yaml`.
          zh-CN: 还没有组件在监视 Website。请应用 `website-operator.yaml`。
      - when: { objects: { kind: websites, name: $APP, where: { spec.image: { not: 'nginx:1.28' } } } }
        text:
          en: Set the image in the Website. The operator undoes a change to the Deployment.
          zh-CN: 镜像要写在 Website 里。直接改 Deployment，会被 Operator 改回去。
      - when: { objects: { kind: websites, name: $APP, where: { status.readyReplicas: $COUNT } } }
        text:
          en: 'Apply `logging.yaml`, and send the request: `$ kubectl exec client -- wget -qO- ''http://$APP/?$WORD''`'
          zh-CN: 应用 `logging.yaml`，再发出请求：`$ kubectl exec client -- wget -qO- 'http://$APP/?$WORD'`
    solution:
      - &operator { apply: website-operator.yaml }
      - &site
        apply: $APP.yaml
        text: &text |
          apiVersion: demo.wheelhouse.dev/v1
          kind: Website
          metadata:
            name: $APP
          spec:
            image: nginx:1.28
            replicas: $COUNT
      - &logging { apply: logging.yaml }
      - &request
        run: kubectl exec client -- wget -qO- 'http://$APP/?$WORD'
    alternatives:
      - - { apply: $APP.yaml, text: *text, replace: [{ from: 'replicas: $COUNT', to: '' }] }
        - run: kubectl scale website $APP --replicas=$COUNT
        - *operator
        - run: kubectl exec client -- wget -qO- 'http://$APP.default.svc.cluster.local/?$WORD'
        - *logging
    nearMisses:
      - actions: *site
        fails: 1
      - actions:
          - *operator
          - { apply: $APP.yaml, text: *text, replace: [{ from: 'image: nginx:1.28', to: '' }] }
          - run: kubectl set image deployment/$APP web=nginx:1.28
        fails: 2
      - actions: [*operator, *site, *logging, { run: 'kubectl exec client -- wget -qO- http://$APP' }]
        fails: 3

debrief:
  en: Add-ons are ordinary pods that work for the whole cluster. You declare a Website and print to stdout, and the operator and Fluentd do the rest.
  zh-CN: 附加组件就是为整个集群服务的普通 Pod。你只需声明 Website、把日志打印到 stdout，剩下的交给 Operator 和 Fluentd。
ability:
  en: Run a site with an operator, and find its requests in the cluster’s logs.
  zh-CN: 用 Operator 运行网站，并在集群日志里找到网站收到的请求。
docs: /docs/concepts/extend-kubernetes/api-extension/custom-resources/
