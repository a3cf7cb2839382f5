export default {
  watch: {
    title: '真实集群',
    state: { loading: '正在加载…', live: '实时 · 只读', reconnecting: '正在重连…' },
    lost: '集群没有响应（{{problem}}）。当前显示的是最后一次获取的状态。请检查 kubectl proxy 是否仍在运行。',
    stopped: 'wheelhouse watch 已停止。当前显示的是最后一次获取的状态。重新运行该命令后，本页面会自动重连。',
    skipped: '你的账号无权列出以下资源类型，已跳过：{{kinds}}。',
    tryNamespace: '如果你只能访问某个命名空间，请给 wheelhouse watch 加上 --namespace NAME。',
    checkNamespace: '请确认命名空间“{{namespace}}”存在，并且你的账号有权读取。',
    copy: '复制到模拟器',
    copyHint: '打开一份快照，供你随意分析和修改，不会影响真实集群。',
    explain: '为什么 Pending？',
    explainHint: '把集群复制到模拟器，再分析这个 Pod 无法调度的原因。',
    unscheduled: '尚无节点的 Pod：{{count}}',
  },
  snapshot: {
    clusterName: '{{source}} 的副本',
    open: '打开 kubectl 输出…',
    openHint: '根据 kubectl get nodes,all,pdb -A -o yaml 的输出，把真实集群复制到模拟器。',
    realCluster: '真实集群',
    offer: '{{name}} 是用 kubectl 从集群导出的内容，已在编辑器中打开。',
    copying: '正在复制到模拟器…',
    done: '已复制到模拟器：{{nodes}} 个节点，{{pods}} 个 Pod。',
    defaultNodes: '输出中没有 Node，所以 Pod 被调度到三个默认节点上。建议使用 kubectl get nodes,all,pdb -A -o yaml。',
    rescheduled: '有 {{count}} 个 Pod 因原节点缺失而被重新调度。',
    ignored: '未复制的资源类型：{{kinds}}。',
    invalid: '有 {{count}} 个无效对象未复制。第一个是 {{first}}',
    error: {
      syntax: '无法读取 {{name}} 的第 {{line}} 行：{{detail}}。请重新保存 kubectl get -o yaml 的输出。',
      empty: '{{name}} 中没有可以复制的对象。请使用 kubectl get nodes,all,pdb -A -o yaml。{{detail}}',
      tooLarge: '{{name}} 规模太大，无法模拟（{{detail}}）。请少复制一些命名空间。',
      unreadable: '{{name}} 不是 64 MB 以内的文本文件。请保存 kubectl get -o yaml 的输出。',
      notServed: '无法加载快照。请检查 wheelhouse watch 是否仍在运行。',
    },
  },
  export: {
    hint: '把你的对象导出为清单，并附上包含相同节点的 kind 配置。',
    label: '导出到真实集群',
    readme: {
      title: '用 kind 运行这个集群',
      needs: '需要先安装 Docker、kind 和 kubectl，然后在本目录中运行：',
      sharedClaims:
        'kind 的 StorageClass standard 不支持 ReadWriteMany 和 ReadOnlyMany，以下 PVC 会一直处于 Pending 状态：{{claims}}。运行命令之前，请修改 {{file}}：把它们的 accessModes 改为 ReadWriteOnce；如果写了 storageClassName，请删掉。这样修改后，共用一个 PVC 的 Pod 必须运行在同一个节点上。',
      watch: '在 Wheelhouse 中查看真实集群：',
      differences:
        '每个 kind 节点报告的都是整台机器的 CPU 和内存。kind 没有 metrics-server 和负载均衡器，而且会从真实的镜像仓库拉取镜像，所以请先推送你自己的镜像。',
    },
  },
} as const;
