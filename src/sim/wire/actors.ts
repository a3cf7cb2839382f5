// Actor ids. An id is a component kind, followed by an instance where there are several: `kubelet/node-1`.
import type { ActorId } from '../kernel/actor.ts';

export const CLUSTER = 'cluster';

export const ETCD = 'etcd';

export const API_SERVER = 'kube-apiserver';

export const METRICS_SERVER = 'metrics-server';

export const CLOUD_CONTROLLER_MANAGER: ActorId = 'cloud-controller-manager';
export const LOAD_BALANCER: ActorId = 'load-balancer';

export const CSI_CONTROLLER: ActorId = 'csi-controller';
export const STORAGE_BACKEND: ActorId = 'storage-backend';

export const COREDNS = 'coredns';

export const INGRESS_NGINX = 'ingress-nginx';

export const NGINX_GATEWAY = 'nginx-gateway';

/** Ids of the actors of one node. */
export const kubeletId = (node: string): string => `kubelet/${node}`;
export const runtimeId = (node: string): string => `container-runtime/${node}`;
export const cniId = (node: string): string => `cni/${node}`;
export const csiNodeId = (node: string): string => `csi-node/${node}`;
