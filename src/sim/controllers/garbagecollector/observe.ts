// Looks up an object and its owners before the garbage collector acts. The graph may be behind, so the API server is asked.
import type { OwnerReference } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import { isHeld } from '../finalizers.ts';
import { FOREGROUND_FINALIZER, addAbsent, blockingDependentsOf, dependentsOf, knownAbsent, ownerIdentity } from './graph.ts';
import type { GraphNode, Identity } from './graph.ts';
import { lookUp, objectIn, resourceFor } from './requests.ts';
import type { Sync } from './requests.ts';

/** A `knownAbsent` owner needs no request. A `foregroundDeletion` owner is being deleted, and waits for its dependents. */
export const OWNER_STATES = ['knownAbsent', 'absent', 'foregroundDeletion', 'present'] as const;

export interface Owner {
  readonly uid: string;
  readonly state: (typeof OWNER_STATES)[number];
}

export type Observation =
  | { readonly type: 'gone' }
  /** A cluster-scoped object names a namespaced owner, which can be neither found nor ruled out. */
  | { readonly type: 'undecidable' }
  | { readonly type: 'orphaning' | 'awaitingDependents'; readonly dependents: readonly GraphNode[] }
  | { readonly type: 'owned'; readonly object: ApiObject; readonly owners: readonly Owner[]; readonly dependents: readonly GraphNode[] };

export function fetchLatest(sync: Sync, id: Identity): ApiObject | undefined {
  return objectIn(sync.steps.attempt(lookUp('latest', resourceFor(sync, id), id)));
}

function fetchOwners(sync: Sync, references: readonly OwnerReference[], namespace: string): readonly Owner[] | undefined {
  const { steps, graph } = sync;
  if (namespace === '' && references.some((reference) => resourceFor(sync, reference).namespaced)) return undefined;
  const lookups = references.map((reference) => {
    const resource = resourceFor(sync, reference);
    const id = ownerIdentity(reference, resource.namespaced ? namespace : '');
    return { id, request: lookUp('owner', resource, id) };
  });
  return steps.attemptAll(lookups.map(({ request }) => request)).map((answer, at) => {
    const { id } = lookups[at] as (typeof lookups)[number];
    const found = objectIn(answer);
    if (found?.metadata.uid === id.uid)
      return { uid: id.uid, state: isHeld(found, FOREGROUND_FINALIZER) ? 'foregroundDeletion' : 'present' };
    steps.once(() => addAbsent(graph, id));
    return { uid: id.uid, state: 'absent' };
  });
}

export function observe(sync: Sync, { identity, deletingDependents }: GraphNode, isOrphaning: boolean): Observation {
  const { steps, graph } = sync;
  const { uid, namespace } = identity;
  const dependents = (list = dependentsOf): readonly GraphNode[] => steps.remember(() => list(graph, uid));
  if (isOrphaning) return { type: 'orphaning', dependents: dependents() };
  const object = fetchLatest(sync, identity);
  if (object?.metadata.uid !== uid) return { type: 'gone' };
  if (deletingDependents) return { type: 'awaitingDependents', dependents: dependents(blockingDependentsOf) };
  const { ownerReferences = [] } = object.metadata;
  const isKnown = steps.remember(() => ownerReferences.map((reference) => knownAbsent(graph, reference, namespace)));
  const known = ownerReferences.filter((_, at) => isKnown[at]).map((reference): Owner => ({ uid: reference.uid, state: 'knownAbsent' }));
  const fetched = fetchOwners(
    sync,
    ownerReferences.filter((_, at) => !isKnown[at]),
    namespace,
  );
  return fetched ? { type: 'owned', object, owners: [...known, ...fetched], dependents: dependents() } : { type: 'undecidable' };
}
