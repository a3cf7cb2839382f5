// Helpers for Linux namespaces, process ids and cgroups. Names and numbers resemble those in /proc and /sys/fs/cgroup on a real node.
import type { ContainerConfig, PodSandboxConfig, SandboxNamespaces } from '../wire/cri.ts';

/** Namespace inode numbers start above those of the kernel's initial namespaces (4026531835 and up). */
const FIRST_NAMESPACE = 4026532200;
/** The host's network namespace, shared by pods with hostNetwork. */
export const HOST_NETWORK_NAMESPACE = 'net:[4026531840]';

/** Creates the Linux namespaces of a new sandbox. `serial` counts this node's sandboxes. */
export function newNamespaces(serial: number, hostNetwork: boolean): SandboxNamespaces {
  const first = FIRST_NAMESPACE + serial * 4;
  return {
    network: hostNetwork ? HOST_NETWORK_NAMESPACE : `net:[${first}]`,
    ipc: `ipc:[${first + 1}]`,
    uts: `uts:[${first + 2}]`,
    pid: `pid:[${first + 3}]`,
  };
}

/** Returns the netns path passed to the CNI plugin, /var/run/netns/cni-…, derived from the sandbox's id. */
export function netnsPath(sandboxId: string): string {
  return `/var/run/netns/cni-${sandboxId.slice(0, 8)}-${sandboxId.slice(8, 12)}-${sandboxId.slice(12, 16)}-${sandboxId.slice(16, 20)}-${sandboxId.slice(20, 32)}`;
}

/** The pod's cgroup with the systemd driver, by its QoS class. */
export function podCgroup(pod: Pick<PodSandboxConfig, 'podUid' | 'qosClass'>): string {
  const uid = pod.podUid.replaceAll('-', '_');
  if (pod.qosClass === 'Guaranteed') return `/kubepods.slice/kubepods-pod${uid}.slice`;
  const qos = pod.qosClass.toLowerCase();
  return `/kubepods.slice/kubepods-${qos}.slice/kubepods-${qos}-pod${uid}.slice`;
}

export interface CgroupLimits {
  readonly 'memory.max': string;
  readonly 'cpu.max': string;
}

/** Returns a container's limits as cgroup v2 file contents. The period of cpu.max is 100 ms. */
export function cgroupLimits(config: Pick<ContainerConfig, 'memoryLimitBytes' | 'cpuLimitMilli'>): CgroupLimits {
  return {
    'memory.max': config.memoryLimitBytes > 0 ? String(config.memoryLimitBytes) : 'max',
    'cpu.max': config.cpuLimitMilli > 0 ? `${config.cpuLimitMilli * 100} 100000` : 'max 100000',
  };
}
