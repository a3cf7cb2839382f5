// Plans what the garbage collector does about an object, from the observation alone.
import type { ApiObject } from '../../api/meta.ts';
import { hasFinalizer } from '../finalizers.ts';
import type { Address } from './address.ts';
import { FOREGROUND_FINALIZER, ORPHAN_FINALIZER } from './names.ts';
import { OWNER_STATES } from './observe.ts';
import type { Observation } from './observe.ts';
import type { KnownObject } from './ownership.ts';
import type { ReferenceEdit } from './requests.ts';

export interface Deletion {
  readonly type: 'delete';
  readonly object: ApiObject;
  readonly policy: string;
  /** Deletes only the resourceVersion that was observed. */
  readonly requiresSameVersion: boolean;
}

export type Operation =
  | Deletion
  | {
      readonly type: 'editOwners';
      readonly purpose: 'orphan' | 'removeOwners' | 'unblockOwners';
      readonly objects: readonly Address[];
      readonly edits: readonly ReferenceEdit[];
    }
  | { readonly type: 'dropFinalizer'; readonly finalizer: string }
  | { readonly type: 'enqueue'; readonly uids: readonly string[] }
  | { readonly type: 'forget' }
  /** Retries until an informer has seen the object, since its deletion could otherwise go unnoticed. Without `known`, the state is read. */
  | { readonly type: 'requireObserved'; readonly known?: KnownObject };

/** The policy that an object asks for with a finalizer. */
const POLICIES = [
  [ORPHAN_FINALIZER, 'Orphan'],
  [FOREGROUND_FINALIZER, 'Foreground'],
] as const;

const removalOf = ({ uid }: { readonly uid: string }): ReferenceEdit => ({ $patch: 'delete', uid });

/**
 * An object is garbage once it has lost all of its owners. If it has lost only some, their references are removed.
 *
 * Example: a Deployment is deleted in the foreground. Its ReplicaSet has no other owner and has pods, so it is deleted in the foreground
 * too. The pods have no dependents, and are deleted with the Background policy.
 */
function planForDependent(
  known: KnownObject,
  { object, owners, dependents }: Observation & { readonly type: 'owned' },
): readonly Operation[] {
  const objects = [known.address];
  const lost = OWNER_STATES.flatMap((wanted) => owners.filter(({ state }) => state === wanted && state !== 'present'));
  if (lost.length === 0) return [{ type: 'requireObserved' }];
  if (lost.length < owners.length)
    return [
      { type: 'editOwners', purpose: 'removeOwners', objects, edits: lost.map(removalOf) },
      { type: 'requireObserved', known },
    ];
  const isAwaited = dependents.length > 0 && lost.some(({ state }) => state === 'foregroundDeletion');
  const requestedPolicy = POLICIES.find(([finalizer]) => hasFinalizer(object, finalizer))?.[1];
  const policy = isAwaited ? 'Foreground' : (requestedPolicy ?? 'Background');
  const deletion: Operation = { type: 'delete', object, policy, requiresSameVersion: true };
  // A dependent that itself waits may close a cycle, in which everyone would wait forever. So this object stops blocking its owners.
  if (!isAwaited || !dependents.some((each) => each.deletion === 'foreground')) return [deletion];
  const edits = known.ownerReferences.filter((owner) => owner.blockOwnerDeletion).map((owner) => ({ ...owner, blockOwnerDeletion: false }));
  return [{ type: 'editOwners', purpose: 'unblockOwners', objects, edits }, deletion];
}

export function planOperations(known: KnownObject, observation: Observation): readonly Operation[] {
  switch (observation.type) {
    case 'gone':
      return [{ type: 'forget' }];
    case 'undecidable':
      return [];
    case 'orphaning':
      return [
        {
          type: 'editOwners',
          purpose: 'orphan',
          objects: observation.dependents.map(({ address }) => address),
          edits: [removalOf(known.address)],
        },
        { type: 'dropFinalizer', finalizer: ORPHAN_FINALIZER },
      ];
    case 'awaitingDependents': {
      const uids = observation.dependents.filter((each) => each.deletion !== 'foreground').map(({ address }) => address.uid);
      return [observation.dependents.length > 0 ? { type: 'enqueue', uids } : { type: 'dropFinalizer', finalizer: FOREGROUND_FINALIZER }];
    }
    case 'owned':
      return planForDependent(known, observation);
  }
}
