// Messages to and from a node's kube-proxy.
import type { EndpointSlice, Service } from '../api/generated/types.ts';

export const PROXY_MODES = ['iptables', 'ipvs', 'nftables', 'userspace'] as const;
export type ProxyMode = (typeof PROXY_MODES)[number];

/** Round robin or least connections. */
export type IpvsScheduler = 'rr' | 'lc';

/**
 * The Service rules in a node's kernel, stored as the objects that kube-proxy derived them from. They survive a kube-proxy restart, but not
 * a reboot.
 */
export interface NodeRules {
  readonly mode: ProxyMode;
  readonly scheduler: IpvsScheduler;
  readonly services: readonly Service[];
  readonly slices: readonly EndpointSlice[];
}

/** kube-proxy replaces the rules of its node. */
export interface ProxySync {
  readonly type: 'proxy-sync';
  readonly rules: NodeRules;
}

/** A fault that suspends or resumes the kube-proxy process. kube-proxy passes it on to its node's network stack. */
export interface ProxySuspend {
  readonly type: 'proxy-suspend';
  readonly isSuspended: boolean;
}

/** Set in the options of a cluster whose Services work only through kube-proxy's rules. */
export const KUBE_PROXY_OPTION = 'network.kube-proxy';
