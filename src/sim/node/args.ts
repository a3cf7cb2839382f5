// What the four actors of a node are spawned with, and what follows from a machine's number.
import { DEFAULT_SERVICE_RANGE, addressAt, serviceRange } from '../net/service-range.ts';
import type { MachineSpec } from '../wire/machine.ts';

const DNS_OFFSET = 10;

/** `index` counts machines from 1. */
export interface NodeArgs {
  readonly machine: MachineSpec;
  readonly index: number;
  readonly options: Readonly<Record<string, string>>;
  /** Of a kubelet that was started later than its machine: its process, and when the machine was switched on. */
  readonly restarted?: { readonly pid: number; readonly bootUs: number };
}

/** Of an actor that was given none. */
export const NO_MACHINE: NodeArgs = { machine: { name: '', cpu: '0', memory: '0', pods: 0, zone: '' }, index: 0, options: {} };

/** The default hard eviction threshold, memory.available<100Mi: allocatable leaves it out. */
export const EVICTION_MEMORY_BYTES = 100 * 1024 * 1024;

/** The machine's disk, and how full it may be: the default hard eviction thresholds nodefs.available<10% and imagefs.available<15%. */
export const DISK_BYTES = 100 * 2 ** 30;
export const EVICTION_NODEFS_BYTES = DISK_BYTES / 10;
export const EVICTION_IMAGEFS_BYTES = (DISK_BYTES * 15) / 100;

/** Machines stand in 172.18.0.0/16; the first address is the router's. */
export function internalIpOf(index: number): string {
  const host = index + 1;
  return `172.18.${Math.floor(host / 256)}.${host % 256}`;
}

/** Where all pods have their addresses. */
export const POD_RANGE = '10.244.0.0/14';

/** A /24 of it for each machine, as the provider of machines hands them out. */
export function podCidrOf(index: number): string {
  return `10.${244 + Math.floor(index / 256)}.${index % 256}.0/24`;
}

/** The address of the DNS server, kubelet's --cluster-dns: installers give its Service the tenth of all. */
export function clusterDnsOf(options: NodeArgs['options']): string {
  return addressAt(serviceRange(options['apiserver.service-cluster-ip-range'] ?? DEFAULT_SERVICE_RANGE), DNS_OFFSET);
}
