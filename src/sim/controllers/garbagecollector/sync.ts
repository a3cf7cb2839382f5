// One sync of the garbage collector: observes an object and its owners, and carries out the operations that follow.
import { jsonEqual } from '../../api/json-equal.ts';
import { keyFor } from '../../api/meta.ts';
import { deleteRequest } from '../../client/requests.ts';
import { isNotFound } from '../api-errors.ts';
import type { Round, Scope, WriteResult } from '../controller.ts';
import { SyncError, beginSteps, continueSteps, runSteps } from '../steps.ts';
import type { Journal } from '../steps.ts';
import { END, write } from '../writes.ts';
import { fetchLatest, observe } from './observe.ts';
import { formatIdentity, ownerIdentity, removeAbsent } from './graph.ts';
import type { Graph, GraphNode, Identity } from './graph.ts';
import { NAME, ORPHAN_PREFIX } from './names.ts';
import { planOperations } from './plan.ts';
import type { Deletion, Operation } from './plan.ts';
import { dropFinalizer, editOwners, objectIn, requireSuccess, resourceFor } from './requests.ts';
import type { Sync } from './requests.ts';

/** The input is the object's node as it was when the sync began. */
export type Progress = Journal<GraphNode>;

const CONFLICT = 409;

/** Returns the operations that the answer calls for. */
function sendDeletion(sync: Sync, id: Identity, deletion: Deletion): readonly Operation[] {
  const { kind, namespace, name, uid } = id;
  const { object, policy, requiresSameVersion } = deletion;
  const { resourceVersion, ownerReferences } = object.metadata;
  const preconditions = requiresSameVersion ? { uid, resourceVersion } : { uid };
  const options = { kind: 'DeleteOptions', apiVersion: 'meta.k8s.io/v1', preconditions, propagationPolicy: policy };
  sync.steps.action('deleteDependent', { kind, name, policy });
  const answer = sync.steps.attempt(write('delete', deleteRequest(resourceFor(sync, id).gvr, namespace, name, options)));
  if (answer.code !== CONFLICT) return [{ type: objectIn(answer) ? 'requireObserved' : 'forget' }];
  const { metadata } = fetchLatest(sync, id) ?? {};
  if (!metadata) return [];
  if (metadata.uid === uid && jsonEqual(metadata.ownerReferences, ownerReferences)) return [{ ...deletion, requiresSameVersion: false }];
  throw new SyncError('the object has been modified; please apply your changes to the latest version and try again');
}

function carryOut(sync: Sync, id: Identity, operation: Operation): void {
  const { steps, graph, enqueue } = sync;
  switch (operation.type) {
    case 'delete':
      for (const next of sendDeletion(sync, id, operation)) carryOut(sync, id, next);
      break;
    case 'editOwners':
      for (const answer of editOwners(sync, operation.purpose, operation.objects, operation.edits))
        if (operation.purpose !== 'orphan' || !isNotFound(answer)) requireSuccess(answer);
      break;
    case 'dropFinalizer':
      dropFinalizer(sync, id, operation.finalizer);
      break;
    case 'enqueue':
      steps.once(() => enqueue.push(...operation.uids));
      break;
    case 'forget':
      if (steps.remember(() => removeAbsent(graph, id, (queue, uid) => enqueue.push(queue === 'orphan' ? ORPHAN_PREFIX + uid : uid))))
        throw new SyncError(`${id.uid} is known by another name`);
      break;
    case 'requireObserved':
      if (steps.remember(() => (operation.node ?? graph.nodes.get(id.uid))?.virtual))
        throw new SyncError("item hasn't been observed via informer yet");
  }
}

/** Warns once of an owner that the graph has found in another namespace. An object of an unknown kind fails before that. */
function reportInvalidOwner(sync: Sync, { identity, owners }: GraphNode): void {
  const { steps, graph } = sync;
  resourceFor(sync, identity);
  const { apiVersion, kind, namespace, name, uid } = identity;
  const owner = steps.remember(() => owners.find((each) => each.uid === graph.invalidOwners.get(uid)));
  if (!owner) return;
  steps.once(() => graph.invalidOwners.delete(uid));
  const message = `ownerRef ${formatIdentity(ownerIdentity(owner, namespace))} does not exist in namespace "${namespace}"`;
  steps.event({
    about: { apiVersion, kind, metadata: { namespace, name, uid } },
    type: 'Warning',
    reason: 'OwnerRefInvalidNamespace',
    message,
  });
}

function run(key: string, journal: Progress, graph: Graph, scope: Scope): Round<Progress> {
  const enqueue: string[] = [];
  const isOrphaning = key.startsWith(ORPHAN_PREFIX);
  const round = runSteps(
    journal,
    (node, steps) => {
      const sync: Sync = { steps, graph, scope, enqueue };
      if (!isOrphaning) reportInvalidOwner(sync, node);
      for (const operation of planOperations(node, observe(sync, node, isOrphaning))) carryOut(sync, node.identity, operation);
      return {};
    },
    ({ identity: { kind, namespace, name } }, actions) => ({
      about: 'plan',
      controller: NAME,
      key: keyFor(namespace, name),
      observed: { kind, owners: 0 },
      desired: { owners: 1 },
      actions,
    }),
  );
  return { ...round, explanation: round.explanation?.actions.length ? round.explanation : undefined, enqueue };
}

/** A key is a uid, with ORPHAN_PREFIX if the object's dependents are to be orphaned. */
export function reconcile(key: string, graph: Graph, scope: Scope): Round<Progress> {
  const node = graph.nodes.get(key.startsWith(ORPHAN_PREFIX) ? key.slice(ORPHAN_PREFIX.length) : key);
  const isAlreadyTerminating = key === node?.identity.uid && node.beingDeleted && !node.deletingDependents;
  return node && !isAlreadyTerminating ? run(key, beginSteps(node), graph, scope) : END;
}

export function proceed(key: string, progress: Progress, results: readonly WriteResult[], graph: Graph, scope: Scope): Round<Progress> {
  return run(key, continueSteps(progress, results), graph, scope);
}
