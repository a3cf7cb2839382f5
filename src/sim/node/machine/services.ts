// The node services that administrators manage, as seen by programs on the node.
import { KUBELET_PID } from '../kubelet/log.ts';
import type { ServiceName } from '../../wire/machine.ts';
import type { DialResult, NodeCommand } from '../../wire/network.ts';
import type { ProgramProcess } from '../../linux/process.ts';

/** A service's systemd unit data. */
export interface Service {
  readonly description: string;
  readonly documentation: string;
  /** The PID of its first process after boot. */
  readonly pid: number;
  readonly command: string;
  /** The drop-in file, relative to /usr/lib/systemd/system. */
  readonly dropIn?: string;
}

export const SERVICES: Readonly<Record<ServiceName, Service>> = {
  containerd: {
    description: 'containerd container runtime',
    documentation: 'https://containerd.io',
    pid: 640,
    command: '/usr/bin/containerd',
  },
  firewalld: {
    description: 'firewalld - dynamic firewall daemon',
    documentation: 'man:firewalld(1)',
    pid: 590,
    command: '/usr/bin/python3 /usr/sbin/firewalld --nofork --nopid',
  },
  kubelet: {
    description: 'kubelet: The Kubernetes Node Agent',
    documentation: 'https://kubernetes.io/docs/',
    pid: KUBELET_PID,
    command:
      '/usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf --config=/var/lib/kubelet/config.yaml',
    dropIn: '10-kubeadm.conf',
  },
};

/** Sends a request to a service. Returns undefined while it is pending or if it was interrupted. */
export function sendServiceRequest(process: ProgramProcess, order: NodeCommand): DialResult | undefined {
  return process.dial({ host: order.to, protocol: 'TCP', port: 0, asked: undefined, order, timeoutUs: Infinity });
}
