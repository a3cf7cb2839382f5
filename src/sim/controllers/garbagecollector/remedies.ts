// Decides what the garbage collector does about an object, from the evidence alone.
import type { ApiObject } from '../../api/meta.ts';
import { FATES } from './evidence.ts';
import type { Evidence } from './evidence.ts';
import { FOREGROUND_FINALIZER, ORPHAN_FINALIZER, hasFinalizer } from './graph.ts';
import type { GraphNode, Identity } from './graph.ts';
import type { ReferenceEdit } from './requests.ts';

export interface Deletion {
  readonly type: 'delete';
  readonly object: ApiObject;
  readonly policy: string;
  /** Deletes only the version that the evidence was about. */
  readonly isPinned: boolean;
}

export type Remedy =
  | Deletion
  | {
      readonly type: 'editOwners';
      readonly purpose: 'orphan' | 'removeOwners' | 'unblockOwners';
      readonly objects: readonly Identity[];
      readonly edits: readonly ReferenceEdit[];
    }
  | { readonly type: 'dropFinalizer'; readonly finalizer: string }
  | { readonly type: 'wake'; readonly uids: readonly string[] }
  | { readonly type: 'forget' }
  /** Retries until an informer has seen the object, since its deletion could otherwise go unnoticed. Without `node`, the graph is asked. */
  | { readonly type: 'requireObserved'; readonly node?: GraphNode };

/** The policy that an object asks for with a finalizer. */
const POLICIES = [
  [ORPHAN_FINALIZER, 'Orphan'],
  [FOREGROUND_FINALIZER, 'Foreground'],
] as const;

const removalOf = ({ uid }: { readonly uid: string }): ReferenceEdit => ({ $patch: 'delete', uid });

/** An object is garbage once it has lost all of its owners. If it has lost only some, their references go. */
function ownershipRemedies(node: GraphNode, { object, owners, dependents }: Evidence & { readonly type: 'owned' }): readonly Remedy[] {
  const objects = [node.identity];
  const lost = FATES.flatMap((wanted) => owners.filter(({ fate }) => fate === wanted && fate !== 'present'));
  if (lost.length === 0) return [{ type: 'requireObserved' }];
  if (lost.length < owners.length)
    return [
      { type: 'editOwners', purpose: 'removeOwners', objects, edits: lost.map(removalOf) },
      { type: 'requireObserved', node },
    ];
  const isAwaited = dependents.length > 0 && lost.some(({ fate }) => fate === 'leaving');
  const policy = isAwaited ? 'Foreground' : (POLICIES.find(([finalizer]) => hasFinalizer(object, finalizer))?.[1] ?? 'Background');
  const deletion: Remedy = { type: 'delete', object, policy, isPinned: true };
  // A dependent that itself waits may close a cycle, in which everyone would wait forever. So this object stops blocking its owners.
  if (!isAwaited || !dependents.some(({ deletingDependents }) => deletingDependents)) return [deletion];
  const edits = node.owners.filter((owner) => owner.blockOwnerDeletion).map((owner) => ({ ...owner, blockOwnerDeletion: false }));
  return [{ type: 'editOwners', purpose: 'unblockOwners', objects, edits }, deletion];
}

export function remediesFor(node: GraphNode, evidence: Evidence): readonly Remedy[] {
  switch (evidence.type) {
    case 'gone':
      return [{ type: 'forget' }];
    case 'undecidable':
      return [];
    case 'orphaning':
      return [
        {
          type: 'editOwners',
          purpose: 'orphan',
          objects: evidence.dependents.map(({ identity }) => identity),
          edits: [removalOf(node.identity)],
        },
        { type: 'dropFinalizer', finalizer: ORPHAN_FINALIZER },
      ];
    case 'awaitingDependents': {
      const uids = evidence.dependents.filter((each) => !each.deletingDependents).map(({ identity }) => identity.uid);
      return [evidence.dependents.length > 0 ? { type: 'wake', uids } : { type: 'dropFinalizer', finalizer: FOREGROUND_FINALIZER }];
    }
    case 'owned':
      return ownershipRemedies(node, evidence);
  }
}
