// Decides what a StatefulSet's pods need, as a list of operations. The sync carries them out in order, until one fails.
import type { Pod, StatefulSet } from '../../api/generated/types.ts';
import { isAvailable, isTerminal } from '../pods.ts';
import { factsOf, rangeOf } from './slots.ts';

export type Operation =
  | { readonly type: 'create'; readonly pods: readonly Pod[] }
  | { readonly type: 'delete'; readonly pods: readonly Pod[]; readonly why: 'finished' | 'scaleDown' | 'update' }
  | { readonly type: 'createClaims' | 'repair' | 'updateClaimOwners'; readonly pod: Pod }
  | { readonly type: 'wait'; readonly pod: Pod | undefined; readonly why: 'terminating' | 'minReadySeconds' | 'notReady' };

export interface PodsByOrdinal {
  readonly set: StatefulSet;
  readonly unixUs: number;
  /** The pod of each desired ordinal, ascending; undefined where it is missing. */
  readonly slots: readonly (Pod | undefined)[];
  /** The pods outside the range of ordinals, the highest first. */
  readonly surplus: readonly Pod[];
}

/** The name of the revision that all pods should have, and the pod that would fill a slot. */
interface DesiredPods {
  readonly revision: string;
  podAt(index: number): Pod;
}

const MAX_BATCH = 500;

export function podsByOrdinal(set: StatefulSet, pods: readonly Pod[], unixUs: number): PodsByOrdinal {
  const { first, count } = rangeOf(set);
  const slots = Array.from<Pod | undefined>({ length: count });
  const surplus: Pod[] = [];
  for (const pod of pods) {
    const { ordinal } = factsOf(pod);
    const index = ordinal - first;
    if (index >= 0 && index < slots.length) slots[index] = pod;
    else if (ordinal >= 0) surplus.push(pod);
  }
  return { set, unixUs, slots, surplus: surplus.sort((a, b) => factsOf(b).ordinal - factsOf(a).ordinal) };
}

export const isHealthy = ({ set, unixUs }: PodsByOrdinal, pod: Pod): boolean =>
  factsOf(pod).isReady && isAvailable(pod, set.spec?.minReadySeconds ?? 0, unixUs);

const isUnavailable = (set: StatefulSet, pod: Pod, unixUs: number): boolean =>
  factsOf(pod).isTerminating || !isAvailable(pod, set.spec?.minReadySeconds ?? 0, unixUs);

const createClaimsIfPending = (pod: Pod): readonly Operation[] => (pod.status?.phase === 'Pending' ? [{ type: 'createClaims', pod }] : []);
const updateSurplusClaims = ({ surplus }: PodsByOrdinal): readonly Operation[] =>
  surplus.map((pod) => ({ type: 'updateClaimOwners', pod }));
const deletion = (pods: readonly Pod[], why: 'finished' | 'scaleDown'): Operation => ({
  type: 'delete',
  pods: pods.filter((pod) => !factsOf(pod).isTerminating),
  why,
});

export function planPods(members: PodsByOrdinal, desired: DesiredPods): readonly Operation[] {
  return members.set.spec?.podManagementPolicy === 'Parallel' ? planParallel(members, desired) : planOrderedReady(members, desired);
}

/**
 * OrderedReady changes one pod at a time: the lowest that is missing or unavailable, else the highest surplus one, else the highest
 * outdated one.
 *
 * Example: with 2 replicas, web-0 and web-2 exist. The first sync creates web-1. Once that is available, a sync deletes web-2, and only
 * when that is gone does a rolling update start, with web-1.
 */
function planOrderedReady(members: PodsByOrdinal, desired: DesiredPods): readonly Operation[] {
  const { slots } = members;
  const blockedAt = slots.findIndex((pod) => !pod || factsOf(pod).isTerminating || !isHealthy(members, pod));
  const healthy = (blockedAt < 0 ? slots : slots.slice(0, blockedAt)) as readonly Pod[];
  const repairs = healthy.map((pod): Operation => ({ type: 'repair', pod }));
  if (blockedAt < 0) {
    const change = members.surplus.length > 0 ? scaleDownByOne(members) : planRollingUpdate(members, desired);
    return [...repairs, ...updateSurplusClaims(members), ...change];
  }
  const pod = slots[blockedAt];
  if (!pod) return [...repairs, { type: 'create', pods: [desired.podAt(blockedAt)] }];
  if (isTerminal(pod)) return [...repairs, deletion([pod], 'finished')];
  const why = factsOf(pod).isTerminating ? 'terminating' : factsOf(pod).isReady ? 'minReadySeconds' : 'notReady';
  return [...repairs, ...createClaimsIfPending(pod), { type: 'wait', pod, why }];
}

function scaleDownByOne(members: PodsByOrdinal): readonly Operation[] {
  const { set, surplus, unixUs } = members;
  const lowestUnavailable = surplus.findLast((pod) => isUnavailable(set, pod, unixUs));
  const [highest] = surplus;
  if (!highest) return [];
  const mayDelete = factsOf(highest).isTerminating || isHealthy(members, highest) || highest === lowestUnavailable;
  return [mayDelete ? deletion([highest], 'scaleDown') : { type: 'wait', pod: lowestUnavailable, why: 'notReady' }];
}

/** Parallel waits for no pod. Its batches grow, so that an error which hits every request costs only a few. */
function planParallel(members: PodsByOrdinal, desired: DesiredPods): readonly Operation[] {
  const { slots, surplus } = members;
  const planBatch = (indexes: readonly number[]): readonly Operation[] => {
    const pods = indexes.flatMap((index) => slots[index] ?? []);
    return [
      deletion(pods.filter(isTerminal), 'finished'),
      { type: 'create', pods: indexes.filter((index) => !slots[index]).map((index) => desired.podAt(index)) },
      ...pods.flatMap((pod): Operation[] => (isTerminal(pod) ? [] : [...createClaimsIfPending(pod), { type: 'repair', pod }])),
    ];
  };
  return [
    ...batchesOf([...slots.keys()]).flatMap(planBatch),
    ...updateSurplusClaims(members),
    ...batchesOf(surplus.filter((pod) => !factsOf(pod).isTerminating)).map((pods) => deletion(pods, 'scaleDown')),
    ...planRollingUpdate(members, desired),
  ];
}

function batchesOf<T>(items: readonly T[]): readonly (readonly T[])[] {
  const batches: T[][] = [];
  for (let at = 0, size = 1; at < items.length; at += size, size = Math.min(2 * size, MAX_BATCH)) batches.push(items.slice(at, at + size));
  return batches;
}

/** A rolling update works from the highest ordinal down to the partition, and never passes an unavailable pod. */
function planRollingUpdate({ set, slots, unixUs }: PodsByOrdinal, desired: DesiredPods): readonly Operation[] {
  const { type, rollingUpdate } = set.spec?.updateStrategy ?? {};
  const index = slots.findLastIndex((pod) => !pod || factsOf(pod).revision !== desired.revision || isUnavailable(set, pod, unixUs));
  if (type === 'OnDelete' || index < (rollingUpdate?.partition ?? 0)) return [];
  const pod = slots[index] ?? desired.podAt(index);
  return factsOf(pod).revision === desired.revision || factsOf(pod).isTerminating ? [] : [{ type: 'delete', pods: [pod], why: 'update' }];
}
