// The components whose job a view can say beside their name, for a reader who has not met them yet.

export const NAMED_COMPONENTS = [
  'kube-apiserver',
  'etcd',
  'kube-controller-manager',
  'kube-scheduler',
  'kubelet',
  'cni',
  'csi-node',
] as const;
