// Looks up an object and its owners before the garbage collector acts. The informers may be behind, so the API server is asked.
import type { OwnerReference } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { isHeld } from '../finalizers.ts';
import { ownerAddress } from './address.ts';
import type { Address } from './address.ts';
import { FOREGROUND_FINALIZER } from './names.ts';
import type { KnownObject } from './ownership.ts';
import { lookUp, objectIn, resourceFor } from './requests.ts';
import type { Sync } from './requests.ts';
import { isRecordedMissing, recordMissing } from './state.ts';

/** A `recordedMissing` owner needs no request. A `foregroundDeletion` owner is being deleted, and waits for its dependents. */
export const OWNER_STATES = ['recordedMissing', 'absent', 'foregroundDeletion', 'present'] as const;

export interface Owner {
  readonly uid: string;
  readonly state: (typeof OWNER_STATES)[number];
}

export type Observation =
  | { readonly type: 'gone' }
  /** A cluster-scoped object names a namespaced owner, which can be neither found nor ruled out. */
  | { readonly type: 'undecidable' }
  | { readonly type: 'orphaning' | 'awaitingDependents'; readonly dependents: readonly KnownObject[] }
  | { readonly type: 'owned'; readonly object: ApiObject; readonly owners: readonly Owner[]; readonly dependents: readonly KnownObject[] };

export function fetchLatest(sync: Sync, address: Address): ApiObject | undefined {
  return objectIn(sync.steps.attempt(lookUp('latest', resourceFor(sync, address), address)));
}

function fetchOwners(sync: Sync, references: readonly OwnerReference[], namespace: string): readonly Owner[] | undefined {
  const { steps, state } = sync;
  if (namespace === '' && references.some((reference) => resourceFor(sync, reference).namespaced)) return undefined;
  const lookups = references.map((reference) => {
    const resource = resourceFor(sync, reference);
    const address = ownerAddress(reference, resource.namespaced ? namespace : '');
    return { address, request: lookUp('owner', resource, address) };
  });
  return steps.attemptAll(lookups.map(({ request }) => request)).map((answer, at) => {
    const { address } = lookups[at] as (typeof lookups)[number];
    const found = objectIn(answer);
    if (found?.metadata.uid === address.uid)
      return { uid: address.uid, state: isHeld(found, FOREGROUND_FINALIZER) ? 'foregroundDeletion' : 'present' };
    steps.once(() => recordMissing(state, address));
    return { uid: address.uid, state: 'absent' };
  });
}

export function observe(sync: Sync, { address, deletion }: KnownObject, isOrphaning: boolean): Observation {
  const { steps, state } = sync;
  const { uid, namespace } = address;
  const dependents = (): readonly KnownObject[] => steps.remember(() => state.ownership.listDependents(uid));
  if (isOrphaning) return { type: 'orphaning', dependents: dependents() };
  const object = fetchLatest(sync, address);
  if (object?.metadata.uid !== uid) return { type: 'gone' };
  if (deletion === 'foreground')
    return { type: 'awaitingDependents', dependents: steps.remember(() => state.ownership.listDeletionBlockers(uid)) };
  const { ownerReferences = [] } = object.metadata;
  const isKnown = steps.remember(() => ownerReferences.map((reference) => isRecordedMissing(state, reference, namespace)));
  const known = ownerReferences
    .filter((_, at) => isKnown[at])
    .map((reference): Owner => ({ uid: reference.uid, state: 'recordedMissing' }));
  const fetched = fetchOwners(
    sync,
    ownerReferences.filter((_, at) => !isKnown[at]),
    namespace,
  );
  return fetched ? { type: 'owned', object, owners: [...known, ...fetched], dependents: dependents() } : { type: 'undecidable' };
}
