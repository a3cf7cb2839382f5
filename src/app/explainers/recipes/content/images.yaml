- id: update-image
  question:
    en: How do I update the image of a Deployment?
    zh-CN: 怎样更新 Deployment 的镜像？
  wordings:
    en: [Deploy a new version of my application, Change the image tag, Get my changed code into the cluster, Release a newer build]
    zh-CN: [发布应用的新版本, 修改镜像版本, 改了代码怎么更新上去]
  answer:
    en: '`kubectl set image` takes the container’s name and the new image, and starts a rolling update. Change your manifest too, or the next `kubectl apply` brings the old image back.'
    zh-CN: '用 `kubectl set image` 指定容器名和新镜像，就会开始滚动更新。清单文件也要一起修改，否则下一次 `kubectl apply` 会换回旧镜像。'
  setup:
    commands:
      - kubectl create deployment web --image=nginx:1.27 --replicas=2
  commands:
    - kubectl set image deployment/web nginx=nginx:1.28
    - run: kubectl rollout status deployment/web
      prints: successfully rolled out
    - run: kubectl get pods -o 'custom-columns=POD:.metadata.name,IMAGE:.spec.containers[*].image'
      prints: nginx:1.28[^]*nginx:1.28
  docs: /docs/concepts/workloads/controllers/deployment/#updating-a-deployment
  explainer: rolling-update

- id: same-tag
  question:
    en: How do I make Kubernetes pull an image again under the same tag?
    zh-CN: 镜像标签没变，怎样让 Kubernetes 重新拉取镜像？
  wordings:
    en: [Pods still run the old image after a push, Force a pull of latest, Set imagePullPolicy to Always, My code change does not show up, 'I rebuilt the image, and nothing changed']
    zh-CN: [推送了新镜像但 Pod 没有更新, 强制拉取最新镜像, 代码改了却还是旧的]
  answer:
    en: 'A push changes nothing in the cluster, and with `IfNotPresent` even a new pod uses the node’s old copy. Set `imagePullPolicy: Always`, and restart the Deployment after each later push. A new tag for each build is better, because you can then roll back.'
    zh-CN: '推送镜像不会改变集群里的任何东西；策略为 `IfNotPresent` 时，连新建的 Pod 也会用节点上的旧镜像。请设置 `imagePullPolicy: Always`，以后每次推送后重启 Deployment。更好的做法是每次构建都用新的镜像标签，这样才能回滚。'
  cluster: {nodes: 1}
  setup:
    commands:
      - printf 'FROM nginx:1.27\nRUN echo old > /version\n' > Dockerfile
      - docker build -q -t student/app:v1 . && docker push student/app:v1
      - kubectl create deployment app --image=student/app:v1
      - sed -i s/old/new/ Dockerfile
      - docker build -q -t student/app:v1 . && docker push student/app:v1
  commands:
    - run: kubectl exec deployment/app -- cat /version
      prints: ^old
    - kubectl patch deployment app -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","imagePullPolicy":"Always"}]}}}}'
    - kubectl rollout status deployment/app
    - run: kubectl exec deployment/app -- cat /version
      prints: ^new
  docs: /docs/concepts/containers/images/#image-pull-policy
  explainer: images

- id: local-image
  question:
    en: How do I use an image that I built locally?
    zh-CN: 怎样使用本地构建的镜像？
  wordings:
    en: [Use a local Docker image in minikube or kind, 'docker images shows it, but the pod cannot pull it', ErrImageNeverPull, Run my own Dockerfile without a registry]
    zh-CN: [本地有镜像却拉取失败, minikube 使用本地镜像, 不推送到仓库直接部署, 运行自己电脑上构建的镜像]
  answer:
    en: The nodes have image stores of their own, even where they are Docker containers, and do not see the images on your host. Push the image to a registry, or copy it to the nodes with `minikube image load` or `kind load docker-image`. Avoid the tag `latest`, because with it the kubelet by default always asks the registry.
    zh-CN: 节点有自己的镜像存储，即使它本身是 Docker 容器，也看不到你本机 Docker 里的镜像。要么把镜像推送到仓库，要么用 `minikube image load` 或 `kind load docker-image` 复制到节点上。镜像标签不要用 `latest`，否则 kubelet 默认总会去访问仓库。
  files:
    Dockerfile: |
      FROM nginx:1.27
      RUN echo Hello > /usr/share/nginx/html/index.html
  commands:
    - docker build -t hello:v1 .
    - minikube image load hello:v1
    - kubectl run hello --image=hello:v1
    - run: kubectl exec hello -- curl -s localhost
      prints: ^Hello
  docs: https://minikube.sigs.k8s.io/docs/handbook/pushing/
  explainer: images

- id: pull-error
  question:
    en: How do I fix ErrImagePull or ImagePullBackOff?
    zh-CN: 怎样解决 ErrImagePull 或 ImagePullBackOff？
  wordings:
    en: [Failed to pull image, pull access denied, The image cannot be found or downloaded]
    zh-CN: [镜像拉取失败怎么办, Pod 拉不到镜像, 提示找不到镜像]
  answer:
    en: The pod’s events have the registry’s answer. “not found” means a wrong name or tag, “denied” or “unauthorized” a wrong name or a missing login, and a timeout means that the node cannot reach the registry. The kubelet keeps retrying, so the pod starts once the cause is gone.
    zh-CN: Pod 的事件里有镜像仓库返回的错误。“not found”说明名字或镜像标签写错了，“denied”或“unauthorized”说明名字有误或缺少登录凭据，超时则说明节点连不上仓库。kubelet 会不断重试，原因消除后 Pod 就会启动。
  setup:
    commands:
      - kubectl run web --image=nginx:1.277
  commands:
    - run: kubectl events --for pod/web --types=Warning
      prints: not found
    - kubectl set image pod/web web=nginx:1.27
    - run: kubectl wait pod/web --for=condition=Ready --timeout=60s
      prints: condition met
  docs: /docs/concepts/containers/images/#imagepullbackoff
  explainer: crash-loop

- id: private-registry
  question:
    en: How do I pull an image from a private registry?
    zh-CN: 怎样从私有仓库拉取镜像？
  wordings:
    en: [Use imagePullSecrets, Log in to Harbor or a private Docker Hub repository, 'docker login works, but the pod is unauthorized']
    zh-CN: [配置 imagePullSecrets, 从 Harbor 拉取镜像需要认证, 私有镜像仓库的账号密码怎么配]
  answer:
    en: Your `docker login` does not reach the cluster, so store the login for Harbor, Docker Hub or any other registry in a Secret in the pod’s namespace. Name it under `imagePullSecrets` in the pod’s spec, or in its ServiceAccount, which passes it to every new pod. Use a token that can only pull, because anyone who may read the Secret or your shell’s history gets it.
    zh-CN: 本机的 `docker login` 对集群不起作用，要把 Harbor、Docker Hub 等仓库的登录凭据存进 Pod 所在命名空间的 Secret。然后在 Pod 规约的 `imagePullSecrets` 里引用它；也可以写在服务账号上，之后新建的 Pod 都会带上。请使用只能拉取镜像的令牌，因为能读到这个 Secret 或 Shell 历史的人都能拿到它。
  simulated: false
  commands:
    - kubectl --context CONTEXT create secret docker-registry registry-login --docker-server=registry.example.com --docker-username=USER --docker-password=TOKEN
    - kubectl --context CONTEXT patch serviceaccount default -p '{"imagePullSecrets":[{"name":"registry-login"}]}'
    - kubectl --context CONTEXT create deployment app --image=registry.example.com/team/app:v1
  docs: /docs/tasks/configure-pod-container/pull-image-private-registry/
  explainer: images

- id: registry-mirror
  question:
    en: How do I use a registry mirror, or a registry with HTTP or its own certificate?
    zh-CN: 怎样配置镜像加速，或使用 HTTP、自签名证书的仓库？
  wordings:
    en: [Configure an insecure registry in containerd, The nodes cannot reach Docker Hub or registry.k8s.io, 'http: server gave HTTP response to HTTPS client']
    zh-CN: [国内拉取不到镜像, containerd 配置镜像源, kubeadm 拉取镜像超时]
  answer:
    en: This is a setting of the runtime on every node, and containerd ignores Docker’s `daemon.json`. Set its registry `config_path` to `/etc/containerd/certs.d`, and write a `hosts.toml` in a folder named after each registry, with a `ca` file or an unencrypted `http://` host if needed; use only a mirror that you trust. A mirror of Docker Hub does not cover the control plane’s images on `registry.k8s.io`, for which `kubeadm init` has `--image-repository`.
    zh-CN: 这是每个节点上容器运行时的设置，containerd 不读取 Docker 的 `daemon.json`。把仓库配置项 `config_path` 设为 `/etc/containerd/certs.d`，再在以仓库命名的目录里写一个 `hosts.toml`，需要时指定 `ca` 文件或使用不加密的 `http://` 地址；只用你信任的镜像源。Docker Hub 的镜像加速对 `registry.k8s.io` 上的控制平面镜像无效，后者可以用 `kubeadm init` 的 `--image-repository` 换源。
  simulated: false
  files:
    /etc/containerd/certs.d/docker.io/hosts.toml: |
      server = "https://registry-1.docker.io"

      [host."https://mirror.example.com"]
        capabilities = ["pull", "resolve"]
        # ca = "/etc/containerd/mirror-ca.crt"
  commands:
    - sudo systemctl restart containerd
    - sudo crictl pull docker.io/library/nginx:1.27
  docs: https://github.com/containerd/containerd/blob/main/docs/hosts.md
  explainer: images
