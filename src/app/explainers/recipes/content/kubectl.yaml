- id: logs
  question:
    en: How do I see the logs of a pod, or of all pods of a Deployment?
    zh-CN: 怎样查看一个 Pod 或整个 Deployment 的日志？
  wordings:
    en: [How do I follow or tail logs?, Get logs from multiple pods with a label, Logs of one container in a pod, See the output of my program, Read the messages that my application writes]
    zh-CN: [如何实时查看容器日志, 同时查看多个 Pod 的日志, 查看指定容器的日志, 查看程序的输出]
  answer:
    en: '`kubectl logs` prints what a container has written to stdout and stderr; `-f` follows it, and `-c` chooses one of several containers. With `deployment/NAME` it reads only one pod, so select by label to read them all, which shows only the last 10 lines of each unless you set `--tail`.'
    zh-CN: '`kubectl logs` 显示容器写到标准输出和标准错误的内容；加 `-f` 可以持续跟踪，Pod 里有多个容器时用 `-c` 指定。写 `deployment/NAME` 只会读其中一个 Pod，要看全部就按标签选择，这时不加 `--tail` 只显示各自的最后 10 行。'
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
  commands:
    - run: kubectl logs deployment/web --tail=3
      prints: nginx|worker
    - run: kubectl logs -l app=web --prefix --tail=2
      prints: (?:\[pod/web-[^]*){4}
  docs: /docs/reference/kubectl/generated/kubectl_logs/
  explainer: logs-and-metrics

- id: crashed-logs
  question:
    en: How do I find out why a container crashed and restarted?
    zh-CN: 怎样查出容器崩溃、反复重启的原因？
  wordings:
    en: [See the logs of the previous container, Debug a pod in CrashLoopBackOff, Find the exit code of a terminated container, My application keeps restarting, Why did my program crash?]
    zh-CN: [查看容器重启前的日志, CrashLoopBackOff 怎么排查, 查看容器的退出码, 程序为什么总是重启]
  answer:
    en: '`kubectl logs --previous` prints the output of the run before the last restart; while the container is still down, leave that flag out. `kubectl describe` gives that run’s exit code and reason under Last State, such as `OOMKilled` for a container that exceeded its memory limit. Exit code 0 means that the program simply ended, and the container needs one that keeps running.'
    zh-CN: '`kubectl logs --previous` 显示容器上一次运行的输出；容器还没有重新启动时，不加这个参数即可。`kubectl describe` 的 Last State 给出那次运行的退出码和原因，例如 `OOMKilled` 表示内存超过了限制值。退出码为 0 说明程序只是正常结束了，容器需要一个持续运行的进程。'
  setup:
    commands:
      - kubectl run app --image=busybox:1.36 -- sh -c 'sleep 120; echo "Lost the database"; exit 1'
      - sleep 130
  commands:
    - run: kubectl logs app --previous
      prints: Lost the database
    - run: kubectl describe pod app | grep -A 2 'Last State'
      prints: 'Exit Code: +1'
  docs: /docs/tasks/debug/debug-application/debug-running-pod/
  explainer: crash-loop

- id: exec
  question:
    en: How do I get a shell or run a command in a container?
    zh-CN: 怎样进入容器，或在容器里执行命令？
  wordings:
    en: [How do I SSH into a pod?, kubectl exec into a running pod, bash not found in the container, Look at the files inside a container, List the files and folders in a container, Open a terminal in a pod, Get inside a container and look around]
    zh-CN: [如何进入 Pod 内部, 登录到容器里, exec 提示找不到 bash, 查看容器里有哪些文件和目录, 在容器里打开终端]
  answer:
    en: Use `kubectl exec`, with the command after `--`; a pod needs no SSH server. Add `-it` for an interactive shell, and ask for `sh`, because only programs in the image can run, and many images have no `bash`.
    zh-CN: 用 `kubectl exec`，命令写在 `--` 之后，Pod 里不需要 SSH 服务。加 `-it` 进入交互式 Shell；能执行的只有镜像里的程序，而很多镜像没有 `bash`，所以用 `sh` 更稳妥。
  setup:
    commands:
      - kubectl run web --image=nginx:1.27
  commands:
    - run: kubectl exec web -- ls /usr/share/nginx/html
      prints: index.html
    - run: kubectl exec -it web -- sh
      prints: '# $'
  docs: /docs/tasks/debug/debug-application/get-shell-running-container/
  explainer: containers

- id: logs-or-exec-fail
  question:
    en: How do I find out why kubectl logs or kubectl exec fails?
    zh-CN: kubectl logs 或 kubectl exec 失败，怎样排查？
  wordings:
    en: [Cannot exec into a container, Cannot get the logs of a pod, 'error dialing backend: port 10250', The API server is forbidden to use nodes/proxy]
    zh-CN: [无法进入容器, 查看 Pod 日志时出错, 连接 kubelet 的 10250 端口超时, logs 或 exec 返回 Forbidden 或 Unauthorized]
  answer:
    en: Both need a container that has started, and go through the API server to the node’s kubelet, so after a timeout or a refused connection, check that kubelet, the node’s address and port 10250. Forbidden for `pods/log` or `pods/exec` means that you lack the right. Forbidden for `nodes/proxy`, or Unauthorized while other commands work, means that the kubelet refuses the API server, whose `--kubelet-client-certificate` must be trusted there and have the ClusterRole `system:kubelet-api-admin`.
    zh-CN: 这两条命令都要求容器已经启动，并且要经 API 服务器转到节点上的 kubelet，所以遇到超时或连接被拒绝，请检查该 kubelet、节点地址和 10250 端口。针对 `pods/log` 或 `pods/exec` 的 Forbidden 表示你没有权限。针对 `nodes/proxy` 的 Forbidden，或者其他命令正常时的 Unauthorized，表示 kubelet 拒绝了 API 服务器：后者的 `--kubelet-client-certificate` 必须受 kubelet 信任，并绑定 ClusterRole `system:kubelet-api-admin`。
  cluster: {nodes: 1}
  setup:
    commands:
      - kubectl run web --image=nginx:1.27
      - ssh node-1 systemctl stop kubelet
  commands:
    - run: kubectl logs web
      prints: '10250'
      fails: true
    - run: kubectl auth can-i get pods --subresource=log
      prints: ^yes
    - ssh node-1 systemctl start kubelet
    - run: kubectl logs web --tail=2
      prints: nginx|worker
  docs: /docs/reference/access-authn-authz/kubelet-authn-authz/
  explainer: logs-and-metrics

- id: debug-container
  question:
    en: How do I debug a container that has no shell or tools?
    zh-CN: 容器里没有 Shell 和工具，怎样调试？
  wordings:
    en: [Debug a distroless image, curl or ps not found in the container, Use kubectl debug and an ephemeral container]
    zh-CN: [容器里没有 curl 命令怎么办, 临时容器怎么用, 调试 distroless 镜像]
  answer:
    en: '`kubectl debug` adds an ephemeral container with an image of your choice to the running pod. It shares the pod’s network, and with `--target` it also sees that container’s processes.'
    zh-CN: '`kubectl debug` 向运行中的 Pod 添加一个临时容器，镜像由你选择。它与 Pod 共用网络，加上 `--target` 还能看到目标容器的进程。'
  setup:
    commands:
      - kubectl run web --image=nginx:1.27
  commands:
    - kubectl debug web --image=busybox:1.36 --target=web --container=tools -- sleep 3600
    - run: kubectl exec web -c tools -- ps
      prints: nginx
  docs: /docs/tasks/debug/debug-application/debug-running-pod/#ephemeral-container
  explainer: pod

- id: copy-files
  question:
    en: How do I copy files to or from a pod?
    zh-CN: 怎样在本机和 Pod 之间复制文件？
  wordings:
    en: [Download a file from a container to my computer, Upload a file into a pod with kubectl cp, 'Get a file out of a container, or put one in']
    zh-CN: [把容器里的文件拷贝到本地, 上传文件到 Pod, 从容器里取出文件]
  answer:
    en: '`kubectl cp` copies in either direction, with `POD:PATH` for the pod’s side, provided that the image has `tar`. A file that is not on a volume is lost when the container is replaced.'
    zh-CN: '`kubectl cp` 可以双向复制，Pod 一侧写成 `POD:PATH`，前提是镜像里有 `tar`。不在卷上的文件，容器一被替换就会丢失。'
  setup:
    commands:
      - kubectl run web --image=nginx:1.27
  commands:
    - echo Hello > note.txt
    - kubectl cp note.txt web:/tmp/note.txt
    - kubectl cp web:/tmp/note.txt copy.txt
    - run: cat copy.txt
      prints: ^Hello
  docs: /docs/reference/kubectl/generated/kubectl_cp/
  explainer: volumes

- id: restart-deployment
  question:
    en: How do I restart a Deployment or its pods?
    zh-CN: 怎样重启 Deployment 或它的 Pod？
  wordings:
    en: [How do I restart a pod?, Redeploy without changing the YAML, Rolling restart of all pods, Turn my application off and on again]
    zh-CN: [如何重启 Pod, 不改配置重新部署, 滚动重启服务, 把应用重启一遍]
  answer:
    en: A pod has no restart command, so you replace it. `kubectl rollout restart` replaces all pods of a Deployment, StatefulSet or DaemonSet in a rolling update. To replace just one, delete it, and its controller creates another.
    zh-CN: Pod 没有重启命令，只能换一个新的。`kubectl rollout restart` 以滚动更新的方式替换 Deployment、StatefulSet 或 DaemonSet 的全部 Pod。只想换一个时，删除它即可，控制器会再建一个。
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
  commands:
    - kubectl rollout restart deployment/web
    - run: kubectl rollout status deployment/web
      prints: successfully rolled out
    - run: kubectl get replicasets
      prints: web-\w+ +0 +0 +0
  docs: /docs/reference/kubectl/generated/kubectl_rollout/kubectl_rollout_restart/
  explainer: rolling-update

- id: scale
  question:
    en: How do I scale a Deployment up or down by hand?
    zh-CN: 怎样手动给 Deployment 扩容或缩容？
  wordings:
    en: [Change the number of replicas, Increase or decrease replicas, Run more pods of my application, The replica count changes back, Run three replicas instead of one, Handle more visitors with more replicas]
    zh-CN: [修改副本数, 增加或减少 Pod 的数量, 副本数又变回去了, 多开几个副本, 多跑几份应用]
  answer:
    en: '`kubectl scale` sets the number of replicas: a Deployment keeps that number in a ReplicaSet, which creates or deletes pods to match. An autoscaler, or the next `kubectl apply` of a manifest that has `replicas`, changes the number back.'
    zh-CN: '`kubectl scale` 设置副本数：Deployment 把这个数量交给 ReplicaSet，由它创建或删除 Pod。如果配有 HPA，或者再次 `kubectl apply` 写有 `replicas` 的清单，副本数会被改回去。'
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27
  commands:
    - kubectl scale deployment web --replicas=3
    - run: kubectl get deployments,replicasets,pods
      prints: web +3/3
  docs: /docs/concepts/workloads/controllers/deployment/#scaling-a-deployment
  explainer: autoscaling

- id: selector-mismatch
  question:
    en: How do I fix “selector does not match template labels”?
    zh-CN: 选择算符与模板的标签不匹配，Deployment 创建不了，怎么办？
  wordings:
    en: [What is matchLabels for?, 'spec.selector: Required value', The selector field is immutable]
    zh-CN: [matchLabels 和 labels 必须一致吗, 缺少 selector 字段, selector 不能修改]
  answer:
    en: A Deployment finds its pods by its selector, which is required, so each label under `spec.selector.matchLabels` must also be under `spec.template.metadata.labels`. The Deployment’s own labels do not count. The selector is immutable, so to change it, delete the Deployment, which stops its pods, and create it again.
    zh-CN: Deployment 靠选择算符找到自己的 Pod，所以这个字段必须填写，而且 `spec.selector.matchLabels` 里的每个标签都要出现在 `spec.template.metadata.labels` 里。Deployment 自身的标签与此无关。选择算符创建后不能修改，要改只能删除 Deployment 再重建，其间 Pod 会停止。
  files:
    web.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
      spec:
        selector:
          matchLabels: {app: web}
        template:
          metadata:
            labels: {app: website}
          spec:
            containers:
              - name: nginx
                image: nginx:1.27
  commands:
    - run: kubectl apply -f web.yaml
      prints: does not match template
      fails: true
    - sed -i s/website/web/ web.yaml
    - run: kubectl apply -f web.yaml
      prints: created
  docs: /docs/concepts/workloads/controllers/deployment/#selector
  explainer: labels

- id: stop-pods
  question:
    en: How do I stop or remove a pod that keeps coming back?
    zh-CN: Pod 删除后又自动重建，怎样停止或彻底删除？
  wordings:
    en: [Stop or pause an application without deleting it, Scale a Deployment to zero replicas, A deleted pod is recreated, A pod comes back after I kill or delete it, Switch my application off for a while]
    zh-CN: [如何暂停服务而不删除, 把副本数缩到 0, Pod 删了又出现, Pod 删掉后又自己起来]
  answer:
    en: A controller, usually a Deployment’s ReplicaSet, replaces every pod that you delete. Scale the Deployment to 0 to stop the application and keep its settings, or delete the Deployment to remove it for good.
    zh-CN: 你每删除一个 Pod，控制器（通常是 Deployment 的 ReplicaSet）就会补上一个。把 Deployment 的副本数设为 0，可以停止应用并保留配置；删除 Deployment 才是彻底删除。
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
  commands:
    - kubectl scale deployment web --replicas=0
    - run: kubectl get deployment web
      prints: 0/0
    - run: kubectl delete deployment web
      prints: deleted
  docs: /docs/concepts/workloads/controllers/deployment/#scaling-a-deployment
  explainer: self-healing

- id: stuck-terminating
  question:
    en: How do I delete a pod or a namespace that is stuck in Terminating?
    zh-CN: Pod 或命名空间一直处于 Terminating，怎样删除？
  wordings:
    en: [Force delete a pod, Remove a finalizer, A PVC cannot be deleted]
    zh-CN: [强制删除 Pod, 命名空间删不掉, PVC 无法删除]
  answer:
    en: 'Usually a finalizer holds the object, or one inside the namespace: a PVC, for example, waits until no pod uses it. Remove a finalizer only if its controller is gone for good, because its clean-up is then skipped. A pod on a dead node goes with `kubectl delete pod NAME --force`, which does not check that its containers have stopped.'
    zh-CN: 通常是对象本身或命名空间里的某个对象带有 Finalizer，例如 PVC 要等到没有 Pod 使用它才会消失。去掉 Finalizer 会跳过清理工作，所以要先确认对应的控制器不会再恢复运行。失联节点上的 Pod 可以用 `kubectl delete pod NAME --force` 删除，但这不会确认容器已经停止。
  setup:
    commands:
      - kubectl run web --image=nginx:1.27
      - kubectl patch pod web -p '{"metadata":{"finalizers":["example.com/clean-up"]}}'
      - kubectl delete pod web --wait=false
  commands:
    - run: kubectl get pod web -o jsonpath='{.metadata.finalizers}'
      prints: clean-up
    - kubectl patch pod web -p '{"metadata":{"finalizers":null}}'
    - run: kubectl get pods
      prints: No resources found
  docs: /docs/concepts/overview/working-with-objects/finalizers/
  explainer: pod-deletion

- id: delete-finished-pods
  question:
    en: How do I delete all Evicted, Error or Completed pods?
    zh-CN: 怎样批量删除 Evicted、Error 或 Completed 的 Pod？
  wordings:
    en: [Clean up failed pods, Remove the pods of finished Jobs automatically, Delete old pods that have finished]
    zh-CN: [清理被驱逐的 Pod, 自动清理已完成的 Job, 删除已经跑完的 Pod]
  answer:
    en: 'Select them by phase: evicted and failed pods are `Failed`, and completed ones are `Succeeded`; add `-A` for all namespaces. Their logs go with them, and a pod that shows Error between restarts is still `Running`, so it stays. A Job with `ttlSecondsAfterFinished` is removed by itself, together with its pods.'
    zh-CN: 按阶段选择即可：被驱逐和出错的 Pod 是 `Failed`，已完成的是 `Succeeded`；加 `-A` 作用于所有命名空间。日志会随 Pod 一起删除；反复重启的 Pod 即使显示 Error，阶段仍是 `Running`，不会被选中。设置了 `ttlSecondsAfterFinished` 的 Job 会连同它的 Pod 一起自动删除。
  setup:
    commands:
      - kubectl run broken --image=busybox:1.36 --restart=Never -- false
      - kubectl run finished --image=busybox:1.36 --restart=Never -- true
      - sleep 10
  commands:
    - run: kubectl delete pods --field-selector=status.phase=Failed
      prints: '"broken" deleted'
    - run: kubectl delete pods --field-selector=status.phase=Succeeded
      prints: '"finished" deleted'
  docs: /docs/concepts/overview/working-with-objects/field-selectors/
  explainer: pod-lifecycle

- id: list-everything
  question:
    en: How do I list or delete everything in a namespace?
    zh-CN: 怎样列出或删除命名空间里的全部资源？
  wordings:
    en: [kubectl get all does not show everything, Delete all pods and resources at once, List pods in all namespaces, Delete everything and start again, What is running in my cluster?]
    zh-CN: [查看所有命名空间的 Pod, 一次删除所有资源, get all 显示不全, 全部删除重来, 集群里都跑着什么]
  answer:
    en: '`kubectl get all` shows little more than workloads and Services, so name other kinds too; `kubectl api-resources` lists them, and `-A` looks in all namespaces. Deleting a namespace deletes everything in it, including its PVCs and usually their data.'
    zh-CN: '`kubectl get all` 基本上只显示工作负载和 Service，其他类型要另外写明；`kubectl api-resources` 列出所有类型，`-A` 查看所有命名空间。删除命名空间会删除其中的一切，包括 PVC，卷里的数据通常也随之删除。'
  setup:
    commands:
      - kubectl create namespace shop
      - kubectl create deployment web --image=nginx:1.27 -n shop
  commands:
    - run: kubectl get all,configmaps,secrets,pvc,ingresses -n shop
      prints: deployment.apps/web[^]*configmap/
    - kubectl delete namespace shop
    - run: kubectl get deployments -n shop
      prints: No resources found
  docs: /docs/reference/kubectl/quick-reference/
  explainer: namespaces

- id: pods-of-node
  question:
    en: How do I see which node a pod runs on, or all pods of a node?
    zh-CN: 怎样查看 Pod 在哪个节点上，或某个节点上有哪些 Pod？
  wordings:
    en: [List pods with their nodes, Find the IP address of a pod, Where is my pod running?, Which node did a pod end up on?]
    zh-CN: [查看 Pod 的 IP 地址, 列出节点上运行的所有 Pod, Pod 跑在哪里]
  answer:
    en: '`-o wide` adds each pod’s node and IP address to the list. A field selector on `spec.nodeName` keeps only the pods of one node.'
    zh-CN: '`-o wide` 会在列表里加上每个 Pod 的节点和 IP 地址。用 `spec.nodeName` 作字段选择算符，就只列出一个节点上的 Pod。'
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
  commands:
    - run: kubectl get pods -o wide
      prints: node-2
    - run: kubectl get pods -A --field-selector=spec.nodeName=node-1
      prints: default +web-
  docs: /docs/concepts/overview/working-with-objects/field-selectors/
  explainer: scheduling

- id: pin-to-node
  question:
    en: How do I run a pod on a specific node?
    zh-CN: 怎样让 Pod 运行在指定的节点上？
  wordings:
    en: [Add a label to a node, Use a nodeSelector in a Deployment, Put a pod on the machine that I choose, Keep my application on one machine]
    zh-CN: [把 Pod 固定调度到某个节点, 给节点打标签, 让 Pod 只跑在某台机器上]
  answer:
    en: Label the node, and give the pod template a `nodeSelector` with that label. While no such node has room, the pod stays Pending.
    zh-CN: 给节点打上标签，再在 Pod 模板的 `nodeSelector` 里写上这个标签。带这个标签的节点都放不下时，Pod 会一直处于 Pending。
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
  commands:
    - kubectl label node node-2 disk=ssd
    - kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeSelector":{"disk":"ssd"}}}}}'
    - kubectl rollout status deployment/web
    - run: kubectl get pods -o wide
      prints: node-2[^]*node-2
  docs: /docs/tasks/configure-pod-container/assign-pods-nodes/
  explainer: affinity

- id: switch-context
  question:
    en: How do I switch to another namespace or cluster?
    zh-CN: 怎样切换默认命名空间或切换集群？
  wordings:
    en: [Change the default namespace of kubectl, Switch the context, Use several kubeconfig files, kubectl talks to another cluster than I meant, Which cluster am I connected to?]
    zh-CN: [kubectl 管理多个集群, 切换上下文, 不想每次都加 -n, kubectl 连错了集群]
  answer:
    en: A context in your kubeconfig names a cluster, a user and a default namespace. `set-context --current` changes that namespace, and `kubectl config use-context NAME` switches to another context. kubectl reads `~/.kube/config`, or merges the files that `KUBECONFIG` lists.
    zh-CN: kubeconfig 里的每个上下文都指定了集群、用户和默认命名空间。`set-context --current` 修改默认命名空间，`kubectl config use-context NAME` 切换到另一个上下文。kubectl 读取 `~/.kube/config`，设置了 `KUBECONFIG` 时则合并其中列出的文件。
  setup:
    commands:
      - kubectl create namespace shop
      - kubectl run web --image=nginx:1.27 -n shop
  commands:
    - kubectl config set-context --current --namespace=shop
    - run: kubectl config get-contexts
      prints: \*.*shop
    - run: kubectl get pods
      prints: web +1/1
  docs: /docs/tasks/access-application-cluster/configure-access-multiple-clusters/
  explainer: namespaces

- id: events
  question:
    en: How do I see the events of a pod that does not start?
    zh-CN: Pod 起不来，怎样查看它的事件？
  wordings:
    en: [A pod is stuck in ContainerCreating, List events sorted by time, Where do I start troubleshooting a pod?, Mounting a volume fails, FailedMount, Find out what went wrong with a pod, Describe a pod]
    zh-CN: [Pod 一直 ContainerCreating 怎么排查, 按时间查看事件, 卷挂载失败, Pod 状态异常, 看看 Pod 出了什么问题]
  answer:
    en: '`kubectl events` lists in order of time what the scheduler and the kubelet have reported in the last hour, as the end of `kubectl describe` does. For a pod in ContainerCreating, they usually name a failing network plugin, an image that is still being pulled, such as the pause image on a node without internet access, or a failed mount. A mount fails if its ConfigMap or Secret is not in the pod’s namespace, or if the node cannot reach the storage or lacks its driver.'
    zh-CN: '`kubectl events` 按时间列出调度器和 kubelet 最近一小时报告的情况，`kubectl describe` 的末尾也有这些内容。Pod 卡在 ContainerCreating 时，事件通常会指出原因：网络插件出错、镜像还没拉取下来（例如节点连不上外网，缺少 pause 镜像），或者卷挂载失败。挂载失败多半是因为 ConfigMap 或 Secret 不在 Pod 的命名空间里，或者节点连不上存储、缺少它的驱动。'
  setup:
    files:
      web.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: web
        spec:
          containers:
            - name: nginx
              image: nginx:1.27
              volumeMounts: [{name: page, mountPath: /page}]
          volumes:
            - {name: page, configMap: {name: page}}
    commands:
      - kubectl apply -f web.yaml
  commands:
    - run: kubectl get pod web
      prints: ContainerCreating
    - run: kubectl events --for pod/web
      prints: configmap "page" not found
  docs: /docs/reference/kubectl/generated/kubectl_events/
  explainer: pending

- id: resource-usage
  question:
    en: How do I see the CPU and memory that pods and nodes use?
    zh-CN: 怎样查看 Pod 和节点的 CPU、内存用量？
  wordings:
    en: [Check resource usage with kubectl top, How much room is left on a node?, How much memory or CPU does my application use?, Which pod has the highest usage?, How full or busy are my nodes?]
    zh-CN: [查看资源使用情况, 查看节点剩余资源, Pod 的内存和 CPU 占用是多少]
  answer:
    en: '`kubectl top` shows the present use, provided that metrics-server is installed. The scheduler counts requests instead, which `kubectl describe node` adds up under Allocated resources.'
    zh-CN: '`kubectl top` 显示当前的实际用量，前提是集群装有 metrics-server。调度器看的则是资源请求，`kubectl describe node` 在 Allocated resources 下给出它们的总和。'
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
      - sleep 60
  commands:
    - run: kubectl top pods
      prints: web-\S+ +\d+m +\d+Mi
    - run: kubectl top nodes
      prints: node-1 +\d+m
    - run: kubectl describe node node-1 | grep -A 5 'Allocated resources'
      prints: cpu +\d
  docs: /docs/reference/kubectl/generated/kubectl_top/
  explainer: logs-and-metrics

- id: export-yaml
  question:
    en: How do I get the YAML of an object, or generate a manifest?
    zh-CN: 怎样导出现有对象的 YAML，或快速生成清单？
  wordings:
    en: [Export a Deployment to a file, Create a YAML template with dry-run, Look up the fields of a manifest, Show the definition of something that is running]
    zh-CN: [导出资源的 yaml 文件, 不想手写 YAML, 查看字段的含义, 查看已有对象的完整配置]
  answer:
    en: '`-o yaml` prints an object as it is stored; remove `status`, `uid` and `resourceVersion` before you reuse it. With `--dry-run=client`, `kubectl create` writes a new manifest and creates nothing, and `kubectl explain` describes each field.'
    zh-CN: '`-o yaml` 输出集群里保存的完整对象，再次使用前请去掉 `status`、`uid` 和 `resourceVersion`。加上 `--dry-run=client`，`kubectl create` 只生成清单而不创建对象；字段的含义可以用 `kubectl explain` 查询。'
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
  commands:
    - kubectl get deployment web -o yaml > web.yaml
    - run: kubectl create deployment api --image=httpd:2.4 --dry-run=client -o yaml
      prints: 'kind: Deployment[^]*httpd:2.4'
  docs: /docs/reference/kubectl/conventions/
  explainer: declarative

- id: env-vars
  question:
    en: How do I pass environment variables to a container?
    zh-CN: 怎样给容器设置环境变量？
  wordings:
    en: [Use a ConfigMap or a Secret as environment variables, Get the pod’s own name or IP address inside the container, Set a container’s time zone, Give my program a setting or a variable]
    zh-CN: [把 ConfigMap 注入为环境变量, 在容器里获取 Pod 名称和 IP, 修改容器的时区, 给程序传一个配置项]
  answer:
    en: List them under `env`, or take all keys of a ConfigMap or Secret with `envFrom`. A `fieldRef` gives the pod’s own name or address. Variables are read only when the container starts, and many images take settings from them, such as the time zone from `TZ` if they have tzdata.
    zh-CN: 把变量写在 `env` 下，或者用 `envFrom` 引入 ConfigMap 或 Secret 的全部键。`fieldRef` 可以取得 Pod 自己的名字或地址。环境变量只在容器启动时读取一次；很多镜像靠它们来配置，例如装有 tzdata 的镜像可以用 `TZ` 设置时区。
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: app
      spec:
        containers:
          - name: app
            image: nginx:1.27
            envFrom:
              - configMapRef: {name: settings}
            env:
              - name: POD_IP
                valueFrom:
                  fieldRef: {fieldPath: status.podIP}
  commands:
    - kubectl create configmap settings --from-literal=MODE=test
    - kubectl apply -f pod.yaml
    - run: kubectl exec app -- printenv MODE POD_IP
      prints: test\n10\.
  docs: /docs/tasks/inject-data-application/define-environment-variable-container/
  explainer: configuration

- id: mount-file
  question:
    en: How do I mount one file from a ConfigMap without hiding the folder?
    zh-CN: 怎样把 ConfigMap 挂载成单个文件，而不覆盖整个目录？
  wordings:
    en: [Put a configuration file into a container, What is subPath for?]
    zh-CN: [挂载配置文件到容器, subPath 的用法, 挂载后目录里原有的文件不见了]
  answer:
    en: A volume hides whatever the image has at its `mountPath`. Give the file’s full path there, and the ConfigMap’s key as `subPath`, and the other files stay. Such a file does not follow later changes of the ConfigMap.
    zh-CN: 卷会遮住镜像在 `mountPath` 处原有的内容。把 `mountPath` 写成文件的完整路径，再用 `subPath` 指定 ConfigMap 的键，其他文件就不受影响。这样挂载的文件不会随 ConfigMap 更新。
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: web
      spec:
        containers:
          - name: nginx
            image: nginx:1.27
            volumeMounts:
              - name: pages
                mountPath: /usr/share/nginx/html/about.html
                subPath: about.html
        volumes:
          - name: pages
            configMap: {name: pages}
  commands:
    - kubectl create configmap pages --from-literal=about.html=Hello
    - kubectl apply -f pod.yaml
    - run: kubectl exec web -- ls /usr/share/nginx/html
      prints: about.html[^]*index.html
  docs: /docs/tasks/configure-pod-container/configure-pod-configmap/
  explainer: configuration

- id: reload-config
  question:
    en: How do I update a ConfigMap or Secret so that the pods use it?
    zh-CN: 修改 ConfigMap 或 Secret 后，怎样让改动在 Pod 里生效？
  wordings:
    en: [Restart pods when a ConfigMap changes, Update an existing ConfigMap from the command line, 'I changed a setting, but the application has the old value']
    zh-CN: [ConfigMap 热更新, 修改配置后不生效, 改了配置，应用还是旧值]
  answer:
    en: Changing a ConfigMap or Secret restarts nothing. Mounted files follow within a minute or two, unless they use `subPath`, but a running container’s variables never do. So restart the Deployment after the change.
    zh-CN: 修改 ConfigMap 或 Secret 不会重启任何东西。挂载的文件会在一两分钟内更新（用了 `subPath` 的除外），运行中容器的环境变量则不会变。所以修改之后要重启 Deployment。
  setup:
    commands:
      - kubectl create configmap settings --from-literal=MODE=test
      - kubectl create deployment web --image=nginx:1.27
      - kubectl set env deployment/web --from=configmap/settings
  commands:
    - kubectl create configmap settings --from-literal=MODE=live --dry-run=client -o yaml | kubectl replace -f -
    - kubectl rollout restart deployment/web
    - kubectl rollout status deployment/web
    - run: kubectl exec deployment/web -- printenv MODE
      prints: ^live
  docs: /docs/tutorials/configuration/updating-configuration-via-a-configmap/
  explainer: configuration

- id: decode-secret
  question:
    en: How do I create a Secret and read its value?
    zh-CN: 怎样创建 Secret，并查看其中的明文？
  wordings:
    en: [Decode a Secret with base64, Show the password in a Secret, Give my application a password without writing it in the YAML]
    zh-CN: [Secret 如何解码, 查看 Secret 里的密码, 把密码交给应用]
  answer:
    en: The values under `data` are only encoded in base64, so select one and decode it. Anyone who may get the Secret can do the same. In a manifest, `stringData` saves you the encoding.
    zh-CN: '`data` 下的值只是经过 base64 编码，取出一个再解码即可。任何有权读取这个 Secret 的人都能这样做。在清单里使用 `stringData`，就不必自己编码。'
  commands:
    - kubectl create secret generic db --from-literal=password=open-sesame
    - run: kubectl get secret db -o jsonpath='{.data.password}' | base64 -d
      prints: ^open-sesame
  docs: /docs/tasks/configmap-secret/managing-secret-using-kubectl/
  explainer: configuration

- id: command-and-args
  question:
    en: How do I set a container’s command, or run several commands?
    zh-CN: 怎样设置容器的启动命令，或执行多条命令？
  wordings:
    en: [Override the ENTRYPOINT and CMD of an image, Pass arguments to a container, command versus args, Run a different program or script when the container starts]
    zh-CN: [command 和 args 的区别, 覆盖镜像的启动命令, 给容器传启动参数, 容器启动时执行自己的脚本]
  answer:
    en: '`command` replaces the image’s ENTRYPOINT, and `args` replaces its CMD. No shell is involved, so for several commands, pipes or wildcards, run `sh -c` yourself.'
    zh-CN: '`command` 取代镜像的 ENTRYPOINT，`args` 取代镜像的 CMD。它们不经过 Shell，所以要用多条命令、管道或通配符时，需要自己调用 `sh -c`。'
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: task
      spec:
        restartPolicy: Never
        containers:
          - name: task
            image: busybox:1.36
            command: [sh, -c]
            args: ['echo first && echo second']
  commands:
    - kubectl apply -f pod.yaml
    - run: kubectl logs task
      prints: first\nsecond
  docs: /docs/tasks/inject-data-application/define-command-argument-container/
  explainer: images

- id: keep-running
  question:
    en: How do I keep a container running?
    zh-CN: 怎样让容器保持运行而不退出？
  wordings:
    en: [An Ubuntu or busybox pod exits at once with Completed, Start a temporary pod for testing, My container exits right away, The container stops as soon as it starts]
    zh-CN: [容器启动后立即退出, busybox 或 Ubuntu 的 Pod 反复重启, 启动一个临时的测试 Pod, 容器一启动就结束]
  answer:
    en: A container ends when its main process ends, and the shell of a base image such as busybox or Ubuntu ends at once because it has no input. Give it a command that never ends, such as `sleep infinity`. A server must run in the foreground for the same reason.
    zh-CN: 主进程一结束，容器就结束；busybox、Ubuntu 等基础镜像的 Shell 没有输入，所以会立即退出。让它执行不会退出的命令即可，例如 `sleep infinity`。同样的道理，服务程序必须在前台运行。
  commands:
    - kubectl run tools --image=ubuntu:24.04 --command -- sleep infinity
    - run: kubectl get pod tools
      prints: 1/1 +Running
  docs: /docs/concepts/workloads/pods/pod-lifecycle/#restart-policy
  explainer: crash-loop

- id: wait-for-service
  question:
    en: How do I make a pod wait until another service is ready?
    zh-CN: 怎样让 Pod 等依赖的服务就绪后再启动？
  wordings:
    en: [Control the start order of pods, What replaces depends_on?, Wait for the database with an init container, Start the backend only after the database, One application must start before another]
    zh-CN: [控制服务的启动顺序, 等数据库启动后再启动应用, 一个应用要先于另一个启动]
  answer:
    en: Kubernetes starts pods in no particular order, and has nothing like `depends_on`. An init container can wait for the other Service, because the application starts only after it has succeeded. The application should still retry, since the Service can also fail later.
    zh-CN: Kubernetes 不保证 Pod 的启动顺序，也没有 `depends_on` 这样的设置。可以用 Init 容器等待对方的 Service，该容器成功结束后应用才启动。应用本身仍应重试，因为依赖的服务以后也可能出故障。
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata:
        name: app
      spec:
        initContainers:
          - name: wait
            image: busybox:1.36
            command: [sh, -c, 'until nc -z -w 2 cache 6379; do sleep 2; done']
        containers:
          - name: app
            image: nginx:1.27
  commands:
    - kubectl apply -f pod.yaml
    - run: kubectl get pod app
      prints: Init:0/1
    - kubectl run cache --image=redis:7 --port=6379 --expose
    - run: kubectl wait pod/app --for=condition=Ready --timeout=60s
      prints: condition met
  docs: /docs/concepts/workloads/pods/init-containers/
  explainer: pod-lifecycle

- id: run-once
  question:
    en: How do I run a container only once, without restarts?
    zh-CN: 怎样让容器只运行一次，结束后不再重启？
  wordings:
    en: [Set restartPolicy to Never in a Deployment, A finished task is restarted again and again, Run a script a single time]
    zh-CN: [Deployment 的 restartPolicy 能不能设为 Never, 任务执行完又被重启, 脚本只跑一次]
  answer:
    en: 'The pods of a Deployment, StatefulSet or DaemonSet must have `restartPolicy: Always`, so even a container that has finished successfully is restarted. For a task that ends, use a Job, whose pods have `Never` or `OnFailure`. A Job still retries a failed task, unless its `backoffLimit` is 0.'
    zh-CN: 'Deployment、StatefulSet 和 DaemonSet 的 Pod 只能使用 `restartPolicy: Always`，所以容器即使成功结束也会被重启。会结束的任务请用 Job，它的 Pod 使用 `Never` 或 `OnFailure`。任务失败时 Job 仍会重试，除非把 `backoffLimit` 设为 0。'
  commands:
    - kubectl create job once --image=busybox:1.36 -- echo Done
    - run: kubectl get pods
      prints: Completed +0
  docs: /docs/concepts/workloads/controllers/job/
  explainer: jobs

- id: run-cronjob-now
  question:
    en: How do I run a CronJob now, or suspend it?
    zh-CN: 怎样立即手动运行 CronJob，或暂停它？
  wordings:
    en: [Trigger a scheduled job manually, Disable a CronJob temporarily]
    zh-CN: [手动触发定时任务, 暂停定时任务]
  answer:
    en: 'Create a Job from the CronJob’s template; the schedule is not affected. `suspend: true` stops further scheduled runs, but not one that has begun.'
    zh-CN: '用 CronJob 的模板创建一个 Job 即可，原有的时间表不受影响。`suspend: true` 会停止之后的定时运行，但不影响已经开始的那一次。'
  setup:
    commands:
      - kubectl create cronjob report --image=busybox:1.36 --schedule='0 3 * * *' -- echo Report sent
  commands:
    - kubectl create job report-now --from=cronjob/report
    - run: kubectl logs job/report-now
      prints: Report sent
    - run: kubectl patch cronjob report -p '{"spec":{"suspend":true}}'
      prints: patched
  docs: /docs/reference/kubectl/generated/kubectl_create/kubectl_create_job/
  explainer: jobs

- id: keep-data
  question:
    en: How do I keep data when a pod is replaced?
    zh-CN: 怎样在 Pod 重建后保留数据？
  wordings:
    en: [Mount a PVC in a Deployment, Persist the files of a database, My database is empty after a restart, Uploaded files are lost, Save files permanently]
    zh-CN: [数据持久化怎么做, Pod 重启后数据丢失, 重启后文件没了]
  answer:
    en: Create a PersistentVolumeClaim, and mount it where the program writes. The claim outlives the pod, and the next pod finds the same files, but deleting the claim usually deletes them. It needs a default StorageClass or a matching PersistentVolume, or else it stays Pending.
    zh-CN: 创建一个 PVC，把它挂载到程序写数据的目录。PVC 不随 Pod 删除，下一个 Pod 看到的还是同样的文件；但删除 PVC 通常会连数据一起删除。集群要有默认的 StorageClass 或匹配的 PV，否则 PVC 会一直处于 Pending。
  files:
    app.yaml: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
      ---
      apiVersion: v1
      kind: Pod
      metadata:
        name: app
      spec:
        containers:
          - name: app
            image: nginx:1.27
            volumeMounts:
              - {name: data, mountPath: /data}
        volumes:
          - name: data
            persistentVolumeClaim: {claimName: data}
  commands:
    - kubectl apply -f app.yaml
    - kubectl exec app -- sh -c 'echo kept > /data/note'
    - kubectl delete pod app
    - kubectl apply -f app.yaml
    - run: kubectl exec app -- cat /data/note
      prints: ^kept
  docs: /docs/concepts/storage/persistent-volumes/
  explainer: volumes

- id: bind-claim
  question:
    en: How do I find out why a PVC does not bind to a PV?
    zh-CN: PVC 绑定不上 PV，怎样排查？
  wordings:
    en: [A PVC stays Pending, A PersistentVolume is not bound, Provisioning a PV fails, Create a PV and a matching PVC by hand]
    zh-CN: [PVC 一直处于 Pending, PV 绑定失败, 手动创建 PV 和 PVC]
  answer:
    en: Read the Pending claim’s events, which say whether it only waits for its first pod, or for a provisioner that must be running. It binds to an existing PV only if that is Available, is large enough, and has its access modes and the same `storageClassName`. A claim that names no class gets the default one, so write `""` for a PV without a class.
    zh-CN: 先看这个 PVC 的事件：它可能只是在等第一个使用它的 Pod，也可能在等一个没有运行的制备器。要绑定现有的 PV，该 PV 必须处于 Available，容量足够，支持所需的访问模式，并且 `storageClassName` 相同。PVC 不写这个字段就会使用默认的 StorageClass，所以 PV 没有 StorageClass 时要写成 `""`。
  files:
    storage.yaml: |
      apiVersion: v1
      kind: PersistentVolume
      metadata:
        name: disk
      spec:
        capacity: {storage: 1Gi}
        accessModes: [ReadWriteOnce]
        hostPath: {path: /data}
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        storageClassName: ""
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 5Gi}
  commands:
    - kubectl apply -f storage.yaml
    - run: kubectl events --for pvc/data
      prints: no persistent volumes available
    - kubectl delete pvc data
    - sed s/5Gi/1Gi/ storage.yaml | kubectl apply -f -
    - run: kubectl get pvc data
      prints: Bound +disk
  docs: /docs/concepts/storage/persistent-volumes/#binding
  explainer: volumes
