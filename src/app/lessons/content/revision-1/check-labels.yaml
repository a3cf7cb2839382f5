same: id title view ability docs
variables:
  KEY:
    - stage
    - track
    - audience
  GOOD:
    - live
    - stable
    - public
  BAD:
    - test
    - preview
    - staff
about:
  en: Keep a Service from sending visitors to the wrong pod.
  zh-CN: 不让 Service 把访客送到错误的 Pod。
cluster:
  behaviorVersion: 11
  nodes: 2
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
            $KEY: $GOOD
        template:
          metadata:
            labels:
              app: site
              $KEY: $GOOD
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
            nodePort: 30080
setup:
  - apply: site.yaml
  - run: kubectl run draft --image=hashicorp/http-echo:1.0 --labels=app=site,$KEY=$BAD --env=ECHO_TEXT=Unfinished
tasks:
  - ask:
      en: Some visitors of your site get an unfinished page from the pod `draft`. Make the Service `site` send them only to the Deployment’s pods. `draft` must keep running.
      zh-CN: 网站的一些访客看到了 Pod `draft` 上还没做完的页面。请让 Service `site` 只把访客送到 Deployment 的 Pod。`draft` 要继续运行。
    checklist:
      - text:
          en: Visitors reach only the Deployment’s pods
          zh-CN: 访客只会到达 Deployment 的 Pod
        goal:
          connects:
            port: 30080
            reaches: pod-template-hash
        unmet:
          - en: The Service’s selector must match the Deployment’s pods, and must not match `draft`.
            zh-CN: Service 的选择算符必须匹配 Deployment 的 Pod，而且不能匹配 `draft`。
      - text:
          en: "`draft` still runs"
          zh-CN: "`draft` 仍在运行"
        goal:
          objects:
            kind: pod
            name: draft
            where:
              status.phase: Running
              metadata.deletionTimestamp:
                exists: false
    hints:
      - text:
          en: Compare the Service’s selector with the labels of all three pods. Which label tells `draft` from the others?
          zh-CN: 把 Service 的选择算符和三个 Pod 的标签比一比。哪个标签能把 `draft` 和其他 Pod 区分开？
      - text:
          en: "A pod must have every label that a selector lists. Add `$KEY: $GOOD` under the Service’s `selector`, and apply."
          zh-CN: "选择算符列出的标签，Pod 必须全都有才算匹配。在 Service 的 `selector` 下面加上 `$KEY: $GOOD`，再应用。"
    solution:
      apply: site.yaml
      replace:
        - from: |2
              selector:
                app: site
          to: |2
              selector:
                app: site
                $KEY: $GOOD
    alternatives:
      - run: kubectl label pod draft app=draft --overwrite
    nearMisses:
      - actions:
          apply: site.yaml
        fails: 1
      - actions:
          run: kubectl label pod draft $KEY=$GOOD --overwrite
        fails: 1
      - actions:
          run: kubectl delete pod draft
        fails: 2
debrief:
  en: A Service sends to every ready pod that its selector matches, whoever created it. To leave a pod out, change the selector or that pod’s labels.
  zh-CN: 只要 Pod 已就绪并且匹配选择算符，Service 就会把请求发给它，不管它是谁创建的。要排除某个 Pod，可以改选择算符，也可以改它的标签。
