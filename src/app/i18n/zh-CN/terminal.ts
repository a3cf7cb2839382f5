export default {
  title: '终端',
  clear: '清屏',
  close: '关闭终端',
  width: '加宽本栏以查看表格，或恢复宽度',
  output: '终端的输出',
  input: '命令行',
  examples: '命令示例',
  first: '这里的 kubectl 用法与真实终端相同，操作的是本页的集群。输入命令，或从下面的命令开始：',
  stop: '停止',
  stopTitle: '结束这条命令，与 Ctrl+C 相同',
  reads: '这条命令会读取你输入的内容，按 Ctrl+D 结束。',
  fullScreen: '按 q 退出这个程序。',
  pane: { enter: '移到窗格', leave: '移回终端', mark: '在窗格中继续运行' },
  fix: '修正',
  fixTitle: '把改好的命令填到命令行，不会直接执行',
  showAll: '查看全部',
  undone: '已撤销',
  byOthers: '由他人运行',
  waiting: '等上面的命令结束后运行',
  held: '集群已暂停。继续播放后，命令才会往下执行。',
  play: '播放',
  earlier: '前面还有 {{count}} 行没有显示。可通过管道交给 head、grep，或写入文件后查看。',
  help: `kubectl 操作的是本页的集群。可以省略 kubectl，也可以只写 k：

  get pods -o wide
  describe pod NAME
  apply -f FILE

FILE 是编辑器里的文件：ls 列出文件，cat FILE 显示内容，vi FILE 打开文件，> FILE 写入文件，rm FILE 关闭文件。mkdir、cd、cp、mv 和 diff 也可以用，sh FILE 或 source FILE 运行脚本。经你允许后，-f URL、curl -O URL 和 wget URL 会把 k8s.io/examples 或 GitHub 上的文件下载到编辑器里。

命令的输出可以交给 grep、head、tail、sort、uniq、wc、cut、tr、sed、awk、jq、base64、xargs，例如 get pods | grep web。watch 会反复执行一条命令，循环可以执行多条：for i in 1 2 3; do run web$i --image=nginx; done。sleep 30 让时钟快进 30 秒，alias 给命令起一个短名字。

curl 和 wget 可从集群外访问节点端口或 Service 的外部地址。curl -H Host:域名 http://地址 访问 Ingress。

helm 用来安装、升级和回滚 Chart。helm create NAME 会生成一个 Chart，helm --help 会列出所有命令。

docker 在第一个通电的节点上构建、推送和运行镜像，当前目录下的文件就是编辑器里的文件。docker help 会列出所有命令。minikube image load IMAGE 或 kind load docker-image IMAGE 把镜像复制到节点上，minikube addons enable ingress 安装 Ingress 控制器 ingress-nginx（已停止维护）。

ssh node-1 登录到一台机器：可以查看机器上的文件，用 systemctl 和 journalctl 管理 kubelet，用 crictl 查看容器。输入 exit 返回。

Tab 补全，↑ 调出输入过的命令，Ctrl+C 结束命令，Ctrl+L 清屏。
`,
  edit: '已在编辑器中打开 {{name}}。修改后按 Ctrl+Enter 保存。',
  editNew: '已在编辑器中打开 {{name}}，目前还没有创建任何对象。修改后按 Ctrl+Enter 应用。',
  noDownload: '这节课里的命令不能下载 {{address}}。如果仍要运行，请自己输入这条命令。',
  downloads: { allow: 'GitHub 上的文件会直接下载，不再询问。', deny: 'GitHub 上的文件始终不下载。', forget: '每次询问' },
  listens: '这个端口可以在本终端里用 curl 访问，也可以用旁边的“浏览器”打开，但在本页面之外访问不到。',
  minikube: {
    runs: '没有模拟 {{name}}，其选项不会生效。这个页面的集群已经在运行，可用 get nodes 查看其中的机器。',
    context: '上下文 {{context}} 现在指向的就是这个集群。',
    dashboard: '没有模拟 {{name}}。请打开视图上方的“仪表板”标签页。',
    service: '点击上面的地址，即可在浏览器中打开。',
    noNodePort: 'minikube service：这个 Service 没有节点端口。请将其类型改为 NodePort，或使用 kubectl port-forward。',
    tunnel: '不需要隧道：LoadBalancer 类型的 Service 在这里会分到可用 curl 访问的地址。',
    addon:
      '{{name}} 只模拟了 ingress、dashboard、metrics-server、default-storageclass 和 storage-provisioner 的 enable 和 disable。其他附加组件请使用顶栏 ⋯ 菜单里的“附加组件”，该功能通过应用清单来安装和移除组件。',
    end: '没有模拟 {{name}}。集群会一直运行到页面关闭。点击“重置”可以从头开始。',
    images:
      '没有模拟 {{name}} 的这种用法。可以用 minikube image build -t app:v1 . 把镜像直接构建到集群里，或者用 minikube image load app:v1 或 kind load docker-image app:v1 加载镜像。',
    nodeUsage: '这里的 minikube node add 只能添加工作节点，不接受选项。如需其他节点，请点击顶栏的“节点”。',
    dashes: 'minikube 会把 -- 之前的选项当作自己的选项。请在 kubectl 后面加上 --，例如 minikube kubectl -- get pods -A',
    fixedNodes: '这节课不允许添加节点。',
    buildUsage: '这里的 minikube image build 需要标签和目录：minikube image build -t app:v1 .',
    other:
      '没有模拟 {{name}}。这里的 minikube 只有 ip、status、service NAME、image load、image build、docker-env、addons enable、node add、ssh 和 kubectl，其他操作请用 kubectl。',
  },
  missing: {
    node: '这个终端在集群之外，没有模拟 {{name}}。该命令需在节点上运行，请先登录节点，例如：ssh {{node}}',
    top: '这个终端没有模拟 {{name}}。要看节点上的进程，请用 ssh {{node}} 登录后运行 top。要看集群的用量：kubectl top nodes',
    packages: '这个终端没有模拟 {{name}}，kubectl、helm 和 docker 都已装好。要在节点上安装软件包，请先登录：ssh {{node}}',
    clients:
      '没有模拟 {{name}}。请使用 kubectl，或通过桥接连接真实的程序：在你的电脑上用 npm start 或 wheelhouse 启动 Wheelhouse，把服务器地址设为 http://127.0.0.1:PORT/cluster，PORT 是那个页面的端口。',
    contexts: '没有模拟 {{name}}。请使用 kubectl config use-context NAME 或 kubectl config set-context --current --namespace=NAME',
    cloud: '没有模拟 {{name}}，因为它需要云服务商的账号。要在这里部署镜像，请使用 docker push 和 kubectl create deployment。',
    clusters: '没有模拟 {{name}}。直接使用这个页面的集群即可，可用 get nodes 查看其中的机器。',
    git: '没有模拟 {{name}}。请用浏览器下载仓库，再在编辑器里打开其中的文件；也可以按地址应用文件：kubectl apply -f URL',
    keys: '没有模拟 {{name}}。请在你的电脑上生成密钥和证书，再粘贴到编辑器里。要以其他用户的身份访问：get pods --as=anna',
    languages: '这个终端没有模拟 {{name}}。请用 Dockerfile 和 docker build 把程序放进镜像。处理文本可以用 jq、sed 或 awk。',
    yq: '没有模拟 {{name}}。请给 kubectl 加上 -o jsonpath，或使用 -o json | jq。修改文件可以用 sed 或编辑器。',
    envsubst: '没有模拟 {{name}}。可以用 here 文档填入变量：kubectl apply -f - <<EOF，也可以用 sed "s/\\$NAME/$NAME/g" FILE',
    images: '没有模拟 {{name}}。在这里请用 docker 构建和运行镜像。',
    http: '没有模拟 {{name}}。请用 curl 或 wget 发送请求，要发送多次可以用循环：for i in $(seq 20); do curl -s URL; done',
    network: '这个终端没有模拟 {{name}}。请用 curl 测试地址，或者在 Pod 里测试：kubectl run box --image=busybox --rm -it -- sh',
    names:
      '这个终端没有模拟 {{name}}，而且 Service 的名称只有在集群内部才能解析。例如：kubectl run box --image=busybox --rm -it -- nslookup kubernetes.default',
    databases: '这个终端没有模拟 {{name}}。请在数据库的 Pod 里运行客户端：kubectl exec -it POD -- {{name}}',
    copies: '没有模拟 {{name}}。把文件复制到节点：ssh {{node}} "cat > PATH" < FILE；从节点复制回来：ssh {{node}} cat PATH > FILE',
    jobs: '这个终端没有模拟 {{name}}。要结束命令，请按 Ctrl+C 或点击该命令的“停止”按钮。要管理节点上的进程，请先登录：ssh {{node}}',
    pagers: '没有模拟 {{name}}。可以去掉该命令，直接滚动终端，或改用 cat、head、grep。',
    other: '没有模拟 {{name}}，也可能是名称拼错了。输入 help 查看这个终端有哪些命令。',
  },
  kustomize: '没有模拟这条命令，这里只有 kustomize build。请在编辑器里修改 kustomization.yaml。',
  option: '{{name}}：没有模拟选项 {{option}}。可用的选项：{{known}}',
  noOptions: '{{name}}：没有模拟选项 {{option}}，请去掉该选项。',
  noEffect: '{{name}}：没有模拟选项 {{option}}，该选项不会生效。',
  modes: 'chmod：这里只记录执行权限，没有模拟读写权限。',
  inShell: '{{name}}：这里不支持再打开一个交互式 shell。请直接在这里输入命令，或用 ssh {{node}} 以 root 身份登录节点。',
  nodeFile: '这个终端里只有编辑器中的文件。要查看节点上的文件，请先登录该节点，例如：ssh {{node}}',
  dockerConfig: '没有模拟 docker login 写入的文件。请改用 kubectl create secret docker-registry。',
  kubeconfigFile:
    '这里不支持直接修改这个文件，kubectl 仍使用原有的设置访问这个集群。请使用 kubectl config，或另写一个文件，再执行 export KUBECONFIG=FILE',
  folders:
    'kubectl 只读取当前目录下的文件，不读取 {{folder}}/ 里的文件。如需一并读取，请加上 -R。要运行项目自己的命令，请先进入该目录：cd {{folder}}',
  needsCd: '{{path}} 不在当前目录，而在 {{folder}} 里。请先进入该目录：cd {{folder}}',
  skippedBuild: '已跳过 {{name}}，因为 Wheelhouse 不编译代码。可以继续：即使缺少编译产物，docker build 也能完成。',
  skippedMake: '已跳过 make；即使缺少构建产物，docker build 也能完成。如果 Makefile 会运行 docker、kubectl 或 helm，请自己输入那些命令。',
  internet:
    '{{name}}：这里没有模拟互联网，集群里也没有哪个 Ingress 使用主机名 {{host}}。终端已经自带 kubectl、helm 和 docker。这里只能下载 k8s.io/examples 和 GitHub 上的文本文件，其他文件请把内容粘贴到编辑器里。',
  notInHosts:
    '这个终端的 /etc/hosts 里没有 {{host}}。请用 kubectl get ingress 显示的地址添加：echo "ADDRESS {{host}}" | sudo tee -a /etc/hosts',
  hostsAddress: '/etc/hosts 把 {{host}} 指向 {{address}}，但这个地址不指向本集群。请改成 kubectl get ingress 或 minikube ip 显示的地址。',
  fromPod:
    '{{name}}：和大多数集群一样，Service 和 Pod 要从 Pod 里访问。例如：kubectl run box --image=busybox --rm -it -- wget -qO- http://名称',
  fromNode: '从节点上也能访问这些地址：ssh {{node}} {{name}} 地址',
  course: {
    noSuchNode: '这里的节点是 {{nodes}}。',
    rename: '是否按课程改名：{{renames}}？',
    add: '要添加 {{nodes}} 吗？',
    prompt: '这条命令原本是在节点上执行的吗？把命令行切换到 {{node}} 上，curl 就能访问 Pod 和 Service 了。',
    keeps: '已做的操作都会保留，命令会重新执行一遍。',
    adopt: '采用',
    adoptTitle: '让这个集群与你的课程一致。链接和保存的集群都会保留这项设置。',
    table: '节点…',
    adopted: '集群已与你的课程一致，之前的命令已重新执行。',
    copyName: '调整集群之前',
  },
  nothingToRead: '{{name}}：没有可以读取的输入。例如：get pods -o name | while read POD; do echo $POD; done',
  syntaxInTask: '“{{near}}”附近有语法错误。',
  syntax: '这一行无法解析：“{{near}}”的位置不对。可以用管道、引号、;、&&、||、> 和 $( )，也可以用 for、while、if、case 和函数。',
  limit: {
    text: '命令已停止：某个变量、文件或管道的内容超过了 1600 万个字符。请检查是否有死循环。',
    words: '命令已停止：花括号展开后超过 100,000 个词。请缩小范围。',
    depth: '命令已停止：嵌套超过 400 层。请检查是否有函数或别名调用了自己。',
    jobs: '命令已停止：后台任务超过 200 个。请去掉 & 或减少循环次数。',
    time: '模拟尚未给出结果，命令已停止。可以继续运行下一条命令。',
  },
  past: '当前显示的是过去的时刻，不会有新的变化。请回到最新时刻，再跟踪集群的变化。',
  onlyReads: 'watch 只能重复执行只读的命令。',
};
