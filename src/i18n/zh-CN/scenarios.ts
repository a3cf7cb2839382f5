export default {
  menu: '场景',
  title: '看 scheduler 如何选择节点',
  text: '应用你自己的 Pod，或者选一个场景。场景会在新集群中打开，原来的集群保留在“我的集群”里。',
  clusterName: '场景：{{title}}',
  unknown: '没有名为“{{id}}”的场景。请在调度视图的“场景”中选择。',
  list: {
    'resources': { title: '资源请求', about: '哪个节点的 CPU 和内存都够用？' },
    'taints': { title: '污点', about: '三个节点都有污点，Pod 只容忍一个。' },
    'node-affinity': { title: '节点亲和性', about: '一个标签必须有，另一个最好有。' },
    'pod-affinity': { title: 'Pod 亲和性', about: 'Web 服务器必须和缓存在一起。' },
    'anti-affinity': { title: '反亲和性', about: '两个副本不能共用一个节点。' },
    'spread': { title: '拓扑分布', about: '让副本在各可用区保持均衡。' },
    'volumes': { title: '存储卷', about: '磁盘在哪里，Pod 就得去哪里。' },
    'preemption': { title: '抢占', about: '集群已满，又来了一个重要的 Pod。' },
    'pending': { title: 'Pending 的 Pod', about: '每个节点被排除的原因都不同。' },
    'bin-packing': { title: '装箱', about: '让 scheduler 优先把节点装满。' },
  },
} as const;
