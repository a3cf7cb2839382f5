// The names of the Cluster picture's layers, as lesson files and demos write them.

export const CLUSTER_LAYERS = [
  'requests',
  'labels',
  'addresses',
  'pod-network',
  'versions',
  'zones',
  'namespaces',
  'control-plane',
  'inside',
  'processes',
  'process-ids',
  'cpu-use',
  'memory-use',
  'qos',
  'claims',
  'settings',
  'access',
  'policies',
  'names',
] as const;
export type ClusterLayer = (typeof CLUSTER_LAYERS)[number];
