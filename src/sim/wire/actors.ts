// Actor ids. An id is a component kind, followed by an instance where there are several: `kubelet/node-1`.
import type { ActorId } from '../kernel/actor.ts';
import { OptionError } from '../../base/option-error.ts';

export const CLUSTER = 'cluster';

export const ETCD = 'etcd';

export const API_SERVER = 'kube-apiserver';

export const METRICS_SERVER = 'metrics-server';

export const CLOUD_CONTROLLER_MANAGER: ActorId = 'cloud-controller-manager';
export const LOAD_BALANCER: ActorId = 'load-balancer';

export const CSI_CONTROLLER: ActorId = 'csi-controller';
export const STORAGE_BACKEND: ActorId = 'storage-backend';

export const VISITORS = 'visitors';

export const DASHBOARD = 'dashboard';

export const COREDNS = 'coredns';

export const KUBE_PROXY = 'kube-proxy';

export const INGRESS_NGINX = 'ingress-nginx';

export const NGINX_GATEWAY = 'nginx-gateway';

/** Ids of the actors of one node. */
export const kubeletId = (node: string): string => `kubelet/${node}`;
export const runtimeId = (node: string): string => `container-runtime/${node}`;
export const cniId = (node: string): string => `cni/${node}`;
export const kubeProxyId = (node: string): string => `${KUBE_PROXY}/${node}`;
export const csiNodeId = (node: string): string => `csi-node/${node}`;

export const SINGLE_ETCD_MEMBER: readonly ActorId[] = [ETCD];
export const THREE_ETCD_MEMBERS: readonly ActorId[] = [0, 1, 2].map((number) => `${ETCD}/etcd-${number}`);

/** The etcd members of a world with these options. Throws OptionError. */
export function membersOf({ 'etcd.members': count = '1' }: Readonly<Record<string, string | undefined>>): readonly ActorId[] {
  if (count === '1') return SINGLE_ETCD_MEMBER;
  if (count === '3') return THREE_ETCD_MEMBERS;
  throw new OptionError(`etcd.members ${JSON.stringify(count)} is not supported: expected 1 or 3`);
}
