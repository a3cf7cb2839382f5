export default {
  wait: {
    nodeGrace: '节点宽限期',
    toleration: '容忍时间',
    crashBackOff: '重启退避',
    pullBackOff: '镜像拉取退避',
    probe: '探针',
    termination: '优雅终止',
    schedule: '下一次定时运行',
    timeout: '超时',
  },
} as const;
