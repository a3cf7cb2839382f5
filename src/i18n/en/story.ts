export default {
  wait: {
    nodeGrace: 'Node grace period',
    toleration: 'Toleration',
    crashBackOff: 'Restart back-off',
    pullBackOff: 'Image pull back-off',
    probe: 'Probe',
    termination: 'Graceful termination',
    schedule: 'Next scheduled run',
    timeout: 'Timeout',
  },
} as const;
