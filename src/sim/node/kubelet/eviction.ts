// The eviction manager reports node pressure and evicts pods one at a time until it ends (models pkg/kubelet/eviction). This file has the
// shared logic and memory eviction. See disk-eviction.ts for disk eviction.
//
// Unlike on a real node, the machine notifies the kubelet of pressure, and unused images are collected only then. An evicted pod reports
// how its containers exited, where a real one often has `ContainerStatusUnknown`.
import { tolerationOf } from '../../api/taints.ts';
import type { Pod, Taint } from '../../api/generated/types.ts';
import { formatQuantity, quantityFromValue, value } from '../../api/quantity.ts';
import type { Context } from '../../kernel/actor.ts';
import { EVICTION_MEMORY_BYTES } from '../args.ts';
import type { MemoryLow, StorageUsed } from '../../wire/machine.ts';
import type { Rejection } from './admission.ts';
import { nodeEvent, podEvent } from './events.ts';
import { isStatic } from './mirror-pods.ts';
import { requestNodeStatus } from './node-status.ts';
import { qosClassOf } from '../../api/qos.ts';
import { requestsOf } from './requests.ts';
import type { KubeletState, PodWorker, Pressure } from './state.ts';
import { exceededLimitMessage } from './storage-limits.ts';
import { hasEnded, requestTermination } from './sync.ts';
import { nodeTimer } from './state.ts';
import { containerNamed } from './containers.ts';
import type { ReadonlyWorker } from './containers.ts';

/** evictionPressureTransitionPeriod: how long a condition stays set after pressure was last observed. */
const TRANSITION_US = 300_000_000;
/** The kubelet's immediateEvictionGracePeriodSeconds. */
const GRACE_SECONDS = 1;
const PAGE_BYTES = 4096;
const SYSTEM_CRITICAL_PRIORITY = 2_000_000_000;

/** A pod, and its usage above its request. */
interface Candidate {
  readonly worker: Readonly<PodWorker>;
  readonly overBytes: number;
}

type ContainerUsage = readonly [name: string, bytes: number];

/** A resource that the node is low on, and how the pods use it. */
interface Shortage {
  readonly resource: string;
  readonly thresholdBytes: number;
  readonly availableBytes: number;
  readonly overBytes: (worker: ReadonlyWorker) => number;
  readonly usageOf: (podUid: string) => readonly ContainerUsage[];
}

/** Sets a node pressure condition and restarts its transition period. */
export function setPressure(state: KubeletState, what: Pressure, ctx: Context): void {
  if (state.pressures[what] !== 0) ctx.cancel(state.pressures[what]);
  state.pressures = { ...state.pressures, [what]: ctx.after(TRANSITION_US, nodeTimer(what)) };
  requestNodeStatus(state, ctx);
}

export function clearPressure(state: KubeletState, what: Pressure, ctx: Context): void {
  state.pressures = { ...state.pressures, [what]: 0 };
  requestNodeStatus(state, ctx);
}

/** Whether an evicted pod is still terminating. */
export function isEvicting(state: KubeletState): boolean {
  return [...state.pods.values()].some(({ failure, phase }) => failure?.reason === 'Evicted' && phase !== 'terminated');
}

function evictable(state: KubeletState): readonly Readonly<PodWorker>[] {
  return [...state.pods.values()].filter((worker) => !hasEnded(worker) && !isCritical(state, worker.pod));
}

export function onMemoryLow(state: KubeletState, message: MemoryLow, ctx: Context): void {
  setPressure(state, 'MemoryPressure', ctx);
  if (isEvicting(state)) return;
  nodeEvent(state, ctx, 'Warning', 'EvictionThresholdMet', 'Attempting to reclaim memory');
  const usageOf = (uid: string): readonly ContainerUsage[] =>
    message.containers.flatMap(({ podUid, name, memoryBytes }) => (podUid === uid ? [[name, memoryBytes] as const] : []));
  const overBytes = ({ uid, pod }: ReadonlyWorker): number =>
    usageOf(uid).reduce((sum, [, bytes]) => sum + bytes, 0) - requestsOf(pod).memory;
  const { availableBytes } = message;
  evictFirst(state, { resource: 'memory', thresholdBytes: EVICTION_MEMORY_BYTES, availableBytes, overBytes, usageOf }, ctx);
}

/** Evicts a pod whose measured usage exceeds its local storage limits. */
export function onStorageUsed(state: KubeletState, used: StorageUsed, ctx: Context): void {
  const worker = state.pods.edit(used.podUid);
  const message = worker && !hasEnded(worker) && !isCritical(state, worker.pod) ? exceededLimitMessage(worker.pod, used) : undefined;
  if (worker && message !== undefined) evict(state, worker, message, false, ctx);
}

function isCritical(state: KubeletState, pod: Pod): boolean {
  return isStatic(state, pod) || (pod.spec?.priority ?? 0) >= SYSTEM_CRITICAL_PRIORITY;
}

/** Eviction order: pods above their request first, then lowest priority, then highest usage above the request. */
function byRank(a: Candidate, b: Candidate): number {
  return (
    Number(b.overBytes > 0) - Number(a.overBytes > 0) ||
    (a.worker.pod.spec?.priority ?? 0) - (b.worker.pod.spec?.priority ?? 0) ||
    b.overBytes - a.overBytes
  );
}

/** Sizes are rounded down to whole pages or disk blocks. */
const formatSize = (bytes: number): string => formatQuantity(quantityFromValue(Math.floor(bytes / PAGE_BYTES) * PAGE_BYTES, 'BinarySI'));

function evictionMessage({ pod, uid }: ReadonlyWorker, { resource, thresholdBytes, availableBytes, usageOf }: Shortage): string {
  const greedy = usageOf(uid).map(([name, bytes]) => {
    const request = containerNamed(pod, name)?.resources?.requests?.[resource] ?? '0';
    return bytes > value(request)
      ? `Container ${name} was using ${formatSize(bytes)}, request is ${request}, has larger consumption of ${resource}. `
      : '';
  });
  return `The node was low on resource: ${resource}. Threshold quantity: ${formatSize(thresholdBytes)}, available: ${formatSize(availableBytes)}. ${greedy.join('')}`;
}

/** Evicts the pod that ranks first. */
export function evictFirst(state: KubeletState, shortage: Shortage, ctx: Context): void {
  const [first] = evictable(state)
    .map((worker) => ({ worker, overBytes: shortage.overBytes(worker) }))
    .toSorted(byRank);
  const worker = first && state.pods.edit(first.worker.uid);
  if (worker) evict(state, worker, evictionMessage(worker, shortage), true, ctx);
}

function evict(state: KubeletState, worker: PodWorker, message: string, isDisruption: boolean, ctx: Context): void {
  podEvent(state, ctx, worker.pod, 'Warning', 'Evicted', message);
  worker.failure = { reason: 'Evicted', message, isDisruption };
  worker.graceOverride = GRACE_SECONDS;
  requestTermination(state, worker, ctx);
}

/** DiskPressure rejects all non-critical pods. MemoryPressure rejects BestEffort pods that do not tolerate it. */
export function pressureRejection(state: KubeletState, pod: Pod): Rejection | undefined {
  const { MemoryPressure: memory, DiskPressure: disk } = state.pressures;
  if ((memory === 0 && disk === 0) || isCritical(state, pod)) return undefined;
  if (disk === 0) {
    const taint: Taint = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' };
    if (qosClassOf(pod) !== 'BestEffort' || tolerationOf(pod.spec?.tolerations, taint)) return undefined;
  }
  const conditions = [memory !== 0 && 'MemoryPressure', disk !== 0 && 'DiskPressure'].filter((name) => name !== false);
  return { reason: 'Evicted', message: `The node had condition: [${conditions.join(' ')}]. ` };
}
