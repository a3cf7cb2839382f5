// One sync of the garbage collector: observes an object and its owners, and carries out the operations that follow.
import { jsonEqual } from '../../api/json-equal.ts';
import { keyFor } from '../../api/meta.ts';
import { deleteRequest } from '../../client/requests.ts';
import { isNotFound } from '../api-errors.ts';
import type { Round, Scope, WriteResult } from '../controller.ts';
import { SyncError, beginSteps, continueSteps, runSteps } from '../steps.ts';
import type { Journal } from '../steps.ts';
import { END, write } from '../writes.ts';
import { formatAddress, ownerAddress } from './address.ts';
import type { Address } from './address.ts';
import { recordNotFound } from './missing-objects.ts';
import { NAME, ORPHAN_PREFIX } from './names.ts';
import { fetchLatest, observe } from './observe.ts';
import type { KnownObject } from './ownership.ts';
import { planOperations } from './plan.ts';
import type { Deletion, Operation } from './plan.ts';
import { dropFinalizer, editOwners, objectIn, requireSuccess, resourceFor } from './requests.ts';
import type { Sync } from './requests.ts';
import type { State } from './state.ts';

/** The input is the object as it was known when the sync began. */
export type Progress = Journal<KnownObject>;

const CONFLICT = 409;

/** Returns the operations that the answer calls for. */
function sendDeletion(sync: Sync, address: Address, deletion: Deletion): readonly Operation[] {
  const { kind, namespace, name, uid } = address;
  const { object, policy, requiresSameVersion } = deletion;
  const { resourceVersion, ownerReferences } = object.metadata;
  const preconditions = requiresSameVersion ? { uid, resourceVersion } : { uid };
  const options = { kind: 'DeleteOptions', apiVersion: 'meta.k8s.io/v1', preconditions, propagationPolicy: policy };
  sync.steps.action('deleteDependent', { kind, name, policy });
  const answer = sync.steps.attempt(write('delete', deleteRequest(resourceFor(sync, address).gvr, namespace, name, options)));
  if (answer.code !== CONFLICT) return [{ type: objectIn(answer) ? 'requireObserved' : 'forget' }];
  const { metadata } = fetchLatest(sync, address) ?? {};
  if (!metadata) return [];
  if (metadata.uid === uid && jsonEqual(metadata.ownerReferences, ownerReferences)) return [{ ...deletion, requiresSameVersion: false }];
  throw new SyncError('the object has been modified; please apply your changes to the latest version and try again');
}

function carryOut(sync: Sync, address: Address, operation: Operation): void {
  const { steps, state, enqueue } = sync;
  switch (operation.type) {
    case 'delete':
      for (const next of sendDeletion(sync, address, operation)) carryOut(sync, address, next);
      break;
    case 'editOwners':
      for (const answer of editOwners(sync, operation.purpose, operation.objects, operation.edits))
        if (operation.purpose !== 'orphan' || !isNotFound(answer)) requireSuccess(answer);
      break;
    case 'dropFinalizer':
      dropFinalizer(sync, address, operation.finalizer);
      break;
    case 'enqueue':
      steps.once(() => enqueue.push(...operation.uids));
      break;
    case 'forget':
      if (steps.remember(() => recordNotFound(state, address, (key) => enqueue.push(key))) === 'retry')
        throw new SyncError(`${address.uid} is known by another name`);
      break;
    case 'requireObserved':
      if (steps.remember(() => (operation.known ?? state.ownership.get(address.uid))?.isPresumed))
        throw new SyncError("item hasn't been observed via informer yet");
  }
}

/** Warns once of an owner that was found in another namespace. An object of an unknown kind fails before that. */
function reportInvalidOwner(sync: Sync, { address, ownerReferences }: KnownObject): void {
  const { steps, state } = sync;
  resourceFor(sync, address);
  const { apiVersion, kind, namespace, name, uid } = address;
  const owner = steps.remember(() => ownerReferences.find((each) => each.uid === state.namespaceWarnings.get(uid)));
  if (!owner) return;
  steps.once(() => state.namespaceWarnings.delete(uid));
  const message = `ownerRef ${formatAddress(ownerAddress(owner, namespace))} does not exist in namespace "${namespace}"`;
  steps.event({
    about: { apiVersion, kind, metadata: { namespace, name, uid } },
    type: 'Warning',
    reason: 'OwnerRefInvalidNamespace',
    message,
  });
}

function run(key: string, journal: Progress, state: State, scope: Scope): Round<Progress> {
  const enqueue: string[] = [];
  const isOrphaning = key.startsWith(ORPHAN_PREFIX);
  const round = runSteps(
    journal,
    (known, steps) => {
      const sync: Sync = { steps, state, scope, enqueue };
      if (!isOrphaning) reportInvalidOwner(sync, known);
      for (const operation of planOperations(known, observe(sync, known, isOrphaning))) carryOut(sync, known.address, operation);
      return {};
    },
    ({ address: { kind, namespace, name } }, actions) => ({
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
export function reconcile(key: string, state: State, scope: Scope): Round<Progress> {
  const known = state.ownership.get(key.startsWith(ORPHAN_PREFIX) ? key.slice(ORPHAN_PREFIX.length) : key);
  const isAlreadyTerminating = key === known?.address.uid && known.deletion === 'requested';
  return known && !isAlreadyTerminating ? run(key, beginSteps(known), state, scope) : END;
}

export function proceed(key: string, progress: Progress, results: readonly WriteResult[], state: State, scope: Scope): Round<Progress> {
  return run(key, continueSteps(progress, results), state, scope);
}
