// Spawn arguments for a node's four actors, and the addresses derived from the machine's index.
import { POD_RANGE_OPTION, podNetworkOf } from '#lib/kubernetes/pod-network.ts';
import { DEFAULT_SERVICE_RANGE, addressAt, serviceRange } from '../net/service-range.ts';
import type { ProxyNode } from './kube-proxy/service-ports.ts';
import type { MachineSpec } from '../wire/machine.ts';

const DNS_OFFSET = 10;

/** `index` counts machines from 1. */
export interface NodeArgs {
  readonly machine: MachineSpec;
  readonly index: number;
  readonly options: Readonly<Record<string, string>>;
  /** Set if the kubelet started later than its machine: its PID and the machine's boot time. */
  readonly restarted?: { readonly pid: number; readonly bootUs: number };
  /** Set if the kubelet's configuration has been changed. */
  readonly settings?: KubeletSettings;
}

export interface KubeletSettings {
  readonly clusterDns: string;
  readonly maxPods: number;
  /** '' if the kubelet runs no static pods. */
  readonly staticPodPath: string;
}

/** Default for an actor spawned without arguments. */
export const NO_MACHINE: NodeArgs = { machine: { name: '', cpu: '0', memory: '0', pods: 0, zone: '' }, index: 0, options: {} };

/** The default hard eviction threshold, memory.available<100Mi. It is subtracted from allocatable memory. */
export const EVICTION_MEMORY_BYTES = 100 * 1024 * 1024;

/** Disk size, and the default hard eviction thresholds nodefs.available<10% and imagefs.available<15%. */
export const DISK_BYTES = 100 * 2 ** 30;
export const EVICTION_NODEFS_BYTES = DISK_BYTES / 10;
export const EVICTION_IMAGEFS_BYTES = (DISK_BYTES * 15) / 100;

/** Machines are in 172.18.0.0/16. The first address is the router's. */
export function internalIpOf(index: number): string {
  const host = index + 1;
  return `172.18.${Math.floor(host / 256)}.${host % 256}`;
}

/** The cluster's pod CIDR. */
const POD_RANGE = '10.244.0.0/14';
/** Weave allocates from a range of its own. */
export const WEAVE_RANGE = '10.32.0.0/12';

export const podRangeOf = (options: NodeArgs['options']): string =>
  podNetworkOf(options) === 'weave' ? WEAVE_RANGE : (options[POD_RANGE_OPTION] ?? POD_RANGE);

/**
 * Returns the /24 that the machine provider assigns to a machine. After 10.255.255.0 it continues at 10.224.0.0, in the same /11.
 *
 * The kubelet registers its Node with this range, except on bare machines. In a real cluster, the controller manager assigns it.
 */
export function podCidrOf(index: number): string {
  return `10.${224 + ((20 + Math.floor(index / 256)) % 32)}.${index % 256}.0/24`;
}

/** Returns the kubelet's --cluster-dns. Installers give the DNS Service the tenth address of the Service range. */
export function clusterDnsOf(options: NodeArgs['options']): string {
  return addressAt(serviceRange(options['apiserver.service-cluster-ip-range'] ?? DEFAULT_SERVICE_RANGE), DNS_OFFSET);
}

/** Returns the facts about a machine that kube-proxy's rules depend on. */
export function proxyNodeOf({ machine, index, options }: NodeArgs): ProxyNode {
  const serviceCidr = options['apiserver.service-cluster-ip-range'] ?? DEFAULT_SERVICE_RANGE;
  const podCidr = podRangeOf(options);
  return { family: 'IPv4', node: machine.name, zone: machine.zone, address: internalIpOf(index), podCidr, serviceCidr };
}

/** The cluster option `machine.cgroup-v1` lists the machines that boot with cgroup version 1, separated by commas. */
export const isLabMachine = ({ machine, options }: NodeArgs): boolean =>
  options['machine.cgroup-v1']?.split(',').includes(machine.name) === true;
