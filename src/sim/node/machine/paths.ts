// Well-known paths on a node, and the error for a socket that is not there.

/** staticPodPath, as kubeadm configures it. */
export const STATIC_PODS = 'etc/kubernetes/manifests';
export const KERNEL_COMMAND_LINE = 'etc/kernel/cmdline';
export const CRI_SOCKET = '/run/containerd/containerd.sock';
/** The error for every call to containerd while it is stopped. */
export const CRI_DOWN = `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${CRI_SOCKET}: connect: no such file or directory"`;
