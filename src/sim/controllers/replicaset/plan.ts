// The stages of a sync. Each one turns the sync's state into batches of requests, and most often into none.
import type { Pod } from '../../api/generated/types.ts';
import { controllerOf, keyOf } from '../../api/meta.ts';
import { PODS } from '../../api/resources.ts';
import { matchesSelector } from '../../api/selectors.ts';
import { createRequest, deleteRequest, getRequest, patchRequest, updateRequest } from '../../client/requests.ts';
import type { Write } from '../controller.ts';
import { adoptPatch, ownedIndexValue, releasePatch } from '../owners.ts';
import { isActive } from '../pods.ts';
import { write } from '../writes.ts';
import type { Action } from './explain.ts';
import type { PodSet } from './kind.ts';
import type { SyncState, SyncContext } from './sync-state.ts';
import { podBody } from './pod-template.ts';
import { podsToDelete } from './ranking.ts';
import { newStatus, statusIsCurrent } from './status.ts';

/** Requests that go out together. `actions` go into the explanation that the user sees; without them, none is recorded. */
export interface Batch {
  readonly writes: readonly Write[];
  readonly actions?: readonly Action[];
}

type Stage = (sync: SyncState, context: SyncContext) => readonly Batch[];

/** The most pods that one sync creates or deletes. */
const MAX_CHANGE = 500;
const NONE: readonly never[] = [];

const singleRequest = (request: Write): readonly Batch[] => [{ writes: [request] }];

export function ownedPods(set: PodSet, { scope }: SyncContext): readonly Pod[] {
  return scope.informer('pods').byIndex('controller', ownedIndexValue(set)) as readonly Pod[];
}

/** The pods without a controller in the set's namespace. The `controller` index lists such pods under their namespace. */
export function orphanedPods(set: PodSet, { scope }: SyncContext): readonly Pod[] {
  return scope.informer('pods').byIndex('controller', set.metadata.namespace ?? '') as readonly Pod[];
}

/** How many pods the sync adds; negative if it removes some. Zero while expectations are unsatisfied or the set is being deleted. */
function replicaChange({ set, counts, isCacheCurrent }: SyncState): number {
  if (!isCacheCurrent || set.metadata.deletionTimestamp !== undefined) return 0;
  return Math.max(-MAX_CHANGE, Math.min(MAX_CHANGE, (set.spec?.replicas ?? 1) - counts.replicas));
}

function reread(purpose: string, { metadata: { namespace = '', name = '' } }: PodSet, { kind }: SyncContext): readonly Batch[] {
  return singleRequest(write(purpose, getRequest(kind.gvr, namespace, name)));
}

/** Before it adopts, the set is read from the API server, because the cache may not show yet that it was deleted or replaced. */
const recheckOwner: Stage = ({ set, orphans }, context) => (orphans.size > 0 ? reread('recheckOwner', set, context) : NONE);

const adoptAndRelease: Stage = (sync) => {
  const { set, orphans, toRelease, ownerError } = sync;
  if (orphans.size + toRelease.length === 0) return NONE;
  const [first] = orphans.values();
  if (first && ownerError !== undefined) sync.fatalError = `can't adopt Pod ${keyOf(first)} (${first.metadata.uid}): ${ownerError}`;
  const ownerPatch = (purpose: string, patch: typeof adoptPatch) => (pod: Pod) =>
    write(purpose, patchRequest(PODS, pod.metadata.namespace ?? '', pod.metadata.name ?? '', 'strategic', patch(set, pod)));
  const adoptions = ownerError === undefined ? [...orphans.values()].map(ownerPatch('adoptPod', adoptPatch)) : NONE;
  const writes = [...toRelease.map(ownerPatch('releasePod', releasePatch)), ...adoptions];
  return writes.length > 0
    ? [{ writes, actions: writes.map(({ purpose, spec }) => ({ code: purpose, params: { pod: spec.name } })) }]
    : NONE;
};

/** Creates pods in batches that double, so that a template which the server refuses costs one request. Ten pods go as 1, 2, 4 and 3. */
const scaleUp: Stage = (sync, { key, state, scope }) => {
  const count = replicaChange(sync);
  if (count <= 0) return NONE;
  state.expectations.expectCreations(key, count, scope.nowUs);
  const request = write('createPod', createRequest(PODS, podBody(sync.set), sync.set.metadata.namespace ?? ''));
  const batches: Batch[] = [{ writes: [request], actions: [{ code: 'createPods', params: { count } }] }];
  for (let size = 2; size <= count; size *= 2) {
    const inEarlierBatches = size - 1;
    batches.push({ writes: Array<Write>(Math.min(size, count - inEarlierBatches)).fill(request) });
  }
  return batches;
};

/** The owned and orphaned pods that the ReplicaSets of the set's Deployment select, this set included. Scale-down counts them per node. */
function relatedPods(set: PodSet, context: SyncContext): readonly Pod[] {
  const parent = context.kind.kind === 'ReplicaSet' ? controllerOf(set) : undefined;
  const siblings = parent ? context.scope.informer(context.kind.plural).byIndex('controller', parent.uid) : NONE;
  const orphans = orphanedPods(set, context);
  const lists = siblings.map((sibling) => {
    const selector = context.kind.selector(sibling);
    return ownedPods(sibling, context)
      .concat(orphans)
      .filter(({ metadata }) => matchesSelector(selector, metadata.labels));
  });
  return ([] as Pod[]).concat(...lists);
}

const scaleDown: Stage = (sync, context) => {
  const count = -replicaChange(sync);
  if (count <= 0) return NONE;
  const { set, adopted } = sync;
  const { kind, key, state, scope } = context;
  const selector = kind.selector(set);
  const cached = ownedPods(set, context).filter((pod) => isActive(pod) && matchesSelector(selector, pod.metadata.labels));
  const cachedUids = new Set(adopted.length > 0 ? cached.map(({ metadata }) => metadata.uid) : NONE);
  const active = cached.concat(adopted.filter(({ metadata }) => !cachedUids.has(metadata.uid)));
  const choices = podsToDelete(active, relatedPods(set, context), count, scope.unixUs);
  state.expectations.expectDeletions(
    key,
    choices.map(({ pod }) => keyOf(pod)),
    scope.nowUs,
  );
  const writes = choices.map(({ pod: { metadata } }) =>
    write('deletePod', deleteRequest(PODS, metadata.namespace ?? '', metadata.name ?? '')),
  );
  const actions = choices.map(({ pod, rule }) => ({ code: 'deletePod', params: { pod: pod.metadata.name ?? '', rule } }));
  return writes.length > 0 ? [{ writes, actions }] : NONE;
};

function statusUpdate(set: PodSet, { kind }: SyncContext): readonly Batch[] {
  return singleRequest(write('updateStatus', updateRequest(kind.gvr, set, 'status')));
}

const updateStatus: Stage = ({ set, counts, failure }, context) => {
  const status = newStatus(set, context.kind, counts, failure, context.scope.unixUs);
  return statusIsCurrent(set, status) ? NONE : statusUpdate({ ...set, status }, context);
};

// A failed status update is retried once, on a fresh copy of the set.
const refetch: Stage = ({ set, unsavedStatus }, context) => (unsavedStatus ? reread('refetch', set, context) : NONE);
const retryStatus: Stage = ({ latest, unsavedStatus }, context) =>
  unsavedStatus ? statusUpdate({ ...latest, status: unsavedStatus }, context) : NONE;

export const STAGES: readonly Stage[] = [recheckOwner, adoptAndRelease, scaleUp, scaleDown, updateStatus, refetch, retryStatus];
