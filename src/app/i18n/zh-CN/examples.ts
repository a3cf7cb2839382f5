export default {
  title: '示例',
  explain: '每个示例讲一个知识点。你自己的文件和集群都会保留。',
  open: { file: '在编辑器中打开', cluster: '在新集群中打开' },
  kind: { file: '文件', cluster: '新集群' },
  clusterName: '示例：{{title}}',
  unknown: '没有名为“{{id}}”的示例。请在编辑器 + 菜单的“示例”中选择。',
  subjects: {
    basics: '起步',
    networking: 'Service 与网络',
    health: '健康检查与故障',
    storage: '配置与存储',
    workloads: '工作负载',
    scheduling: '调度',
    api: 'API 服务器',
  },
} as const;
