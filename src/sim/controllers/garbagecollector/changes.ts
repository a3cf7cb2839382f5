// Records each informer change, and enqueues the objects whose garbage collection it may affect.
import type { OwnerReference } from '../../api/generated/types.ts';
import { jsonEqual } from '../../api/json-equal.ts';
import type { Change } from '../../client/informer.ts';
import type { Enqueue } from '../controller.ts';
import { DEFINITIONS } from '../discovery.ts';
import { isHeld } from '../finalizers.ts';
import { addressOf, isCrossNamespace, isSameAddress, ownerAddress, pointsTo } from './address.ts';
import type { Address } from './address.ts';
import { forgetObject } from './missing-objects.ts';
import { FOREGROUND_FINALIZER, ORPHAN_FINALIZER, ORPHAN_PREFIX } from './names.ts';
import { NO_REFERENCES, findReference } from './ownership.ts';
import type { KnownObject } from './ownership.ts';
import { updateDefinedResources } from './state.ts';
import type { State } from './state.ts';

/**
 * Handles a change of any watched object. Most changes, such as status updates, write and enqueue nothing.
 *
 * Example: foreground cascading deletion of the ReplicaSet `web`, which owns the pod `web-a`.
 * 1. `web` gets a deletionTimestamp and the foregroundDeletion finalizer. That enqueues `web-a`, whose sync deletes the pod, and `web`,
 *    whose sync leaves the finalizer because the pod's owner reference has blockOwnerDeletion.
 * 2. `web-a` terminates and disappears. That enqueues its waiting owner, whose sync now removes the finalizer.
 * 3. `web` disappears. It has no dependents left, so nothing is enqueued.
 *
 * Background deletion starts at step 3. There `web-a` is left, so it is enqueued, and its sync deletes it for having no owner.
 */
export function recordChange(state: State, change: Change, enqueue: Enqueue): void {
  if (change.informer === DEFINITIONS) updateDefinedResources(state, change);
  const { uid = '', ownerReferences = NO_REFERENCES } = change.object.metadata;
  const before = state.ownership.get(uid);
  const wasSeen = before !== undefined && !before.isPresumed;
  const address = wasSeen ? before.address : addressOf(change.object);
  if (before?.isPresumed && !isSameAddress(before.address, address)) enqueueInvalidDependents(state, address, enqueue);
  if (change.type === 'deleted') {
    forgetObject(state, address, enqueue);
    return;
  }

  const earlierReferences = before?.ownerReferences ?? NO_REFERENCES;
  const referencesChanged = !jsonEqual(earlierReferences, ownerReferences);
  const deletion = deletionAfter(change, before);
  if (!wasSeen || referencesChanged || deletion !== before.deletion) {
    state.ownership.put({ address, ownerReferences, isPresumed: false, deletion });
  }
  if (referencesChanged) {
    enqueueReleasedOwners(state, earlierReferences, ownerReferences, enqueue);
    checkNewOwners(state, address, earlierReferences, ownerReferences, enqueue);
  }

  const policy = newPropagationPolicy(change);
  if (policy === 'Orphan') enqueue(ORPHAN_PREFIX + uid);
  if (policy === 'Foreground') {
    for (const dependent of state.ownership.listDependents(uid)) enqueue(dependent.address.uid);
    enqueue(uid);
  }
}

function isNewlyHeld({ object, old }: Change, finalizer: string): boolean {
  return isHeld(object, finalizer) && !(old && isHeld(old, finalizer));
}

/** Returns the policy that this change asks the collector to carry out. The API server stores a deletion's policy as a finalizer. */
function newPropagationPolicy(change: Change): 'Orphan' | 'Foreground' | undefined {
  if (isNewlyHeld(change, ORPHAN_FINALIZER)) return 'Orphan';
  return isNewlyHeld(change, FOREGROUND_FINALIZER) ? 'Foreground' : undefined;
}

function deletionAfter(change: Change, before: KnownObject | undefined): KnownObject['deletion'] {
  if (change.object.metadata.deletionTimestamp === undefined) return before?.deletion ?? 'none';
  if (before?.deletion === 'foreground') return 'foreground';
  const isForeground = before ? newPropagationPolicy(change) === 'Foreground' : isHeld(change.object, FOREGROUND_FINALIZER);
  return isForeground ? 'foreground' : 'requested';
}

/** Enqueues the dependents whose references prove wrong, now that the owner's real address is known. */
function enqueueInvalidDependents(state: State, owner: Address, enqueue: Enqueue): void {
  for (const { dependent, reference } of state.ownership.listReferencesTo(owner.uid)) {
    if (pointsTo(reference, owner, dependent)) continue;
    if (isCrossNamespace(owner, dependent)) state.namespaceWarnings.set(dependent.uid, owner.uid);
    enqueue(dependent.uid);
  }
}

/** Enqueues the owners whose deletion a dependent no longer blocks. */
function enqueueReleasedOwners(
  state: State,
  earlier: readonly OwnerReference[],
  current: readonly OwnerReference[],
  enqueue: Enqueue,
): void {
  for (const { uid, blockOwnerDeletion } of earlier) {
    const isReleased = blockOwnerDeletion && !findReference(current, uid)?.blockOwnerDeletion;
    if (isReleased && state.ownership.get(uid)) enqueue(uid);
  }
}

/**
 * Informers run independently, so a dependent can arrive before its owner. An unknown owner is therefore presumed to exist, and enqueued so
 * that a sync looks it up. The dependent itself is enqueued if it contradicts what is known about an owner.
 */
function checkNewOwners(
  state: State,
  dependent: Address,
  earlier: readonly OwnerReference[],
  current: readonly OwnerReference[],
  enqueue: Enqueue,
): void {
  let contradicted: KnownObject | undefined;
  for (const reference of current) {
    if (findReference(earlier, reference.uid)) continue;
    const owner = state.ownership.get(reference.uid);
    if (!owner) {
      const address = ownerAddress(reference, dependent.namespace);
      state.ownership.put({ address, ownerReferences: NO_REFERENCES, isPresumed: true, deletion: 'none' });
      enqueue(reference.uid);
      continue;
    }
    const isPresumedElsewhere = owner.isPresumed && owner.address.namespace !== dependent.namespace;
    if (isPresumedElsewhere || !pointsTo(reference, owner.address, dependent)) contradicted ??= owner;
  }
  if (!contradicted) return;
  if (!contradicted.isPresumed && isCrossNamespace(contradicted.address, dependent)) {
    state.namespaceWarnings.set(dependent.uid, contradicted.address.uid);
  }
  enqueue(dependent.uid);
}
