// Creates ResourceClaims from templates for pods, and releases them when the pods finish (models pkg/controller/resourceclaim).
import type { Pod, ResourceResourceClaim } from '../../api/generated/types.ts';
import { controllerOf, keyOf } from '../../api/meta.ts';
import { claimKeysOf } from '../../api/resource-claims.ts';
import type { Controller, Enqueue, Round, Scope } from '../controller.ts';
import { beginSteps, continueSteps, runSteps } from '../steps.ts';
import type { Journal } from '../steps.ts';
import { END } from '../writes.ts';
import { isDone, syncClaim } from './claims.ts';
import { missingClaims, syncPod, unreservedClaims } from './pods.ts';

/** Queue keys are prefixed by kind: `pod:default/a`, `claim:default/a-gpu-x7k2p`. */
const POD = 'pod:';
const CLAIM = 'claim:';

type SyncTarget = { readonly kind: 'pod'; readonly pod: Pod } | { readonly kind: 'claim'; readonly claim: ResourceResourceClaim };

export const resourceClaimController: Controller<undefined, Journal<SyncTarget>> = {
  name: 'resourceclaim-controller',
  serviceAccount: 'resource-claim-controller',
  eventSource: 'resource_claim',
  watches: ['pods', 'resourceclaims', 'resourceclaimtemplates'],
  workers: 50,
  onChange({ type, informer, object }, _state, scope, enqueue) {
    if (informer === 'pods') onPod(object as Pod, type === 'deleted', scope, enqueue);
    else if (informer === 'resourceclaims') onClaim(object as ResourceResourceClaim, type === 'deleted', scope, enqueue);
  },
  reconcile(key, _state, scope) {
    const kind = key.startsWith(POD) ? 'pod' : 'claim';
    const name = key.slice(key.indexOf(':') + 1);
    const object = scope.informer(kind === 'pod' ? 'pods' : 'resourceclaims').get(name);
    if (!object) return END;
    return run(beginSteps(kind === 'pod' ? { kind, pod: object as Pod } : { kind, claim: object as ResourceResourceClaim }), scope);
  },
  proceed: (_key, journal, results, _state, scope) => run(continueSteps(journal, results), scope),
};

function run(journal: Journal<SyncTarget>, scope: Scope): Round<Journal<SyncTarget>> {
  const { explanation: _dispensable, ...round } = runSteps(
    journal,
    (subject, steps) => {
      if (subject.kind === 'pod') syncPod(subject.pod, steps, scope);
      else syncClaim(subject.claim, steps, scope);
      return {};
    },
    ({ kind }) => ({ about: 'plan', controller: resourceClaimController.name, key: kind, observed: {}, desired: {}, actions: [] }),
  );
  return round;
}

function onPod(pod: Pod, isDeleted: boolean, scope: Scope, enqueue: Enqueue): void {
  if (pod.spec?.resourceClaims === undefined) return;
  if (isDeleted || isDone(pod)) for (const key of claimKeysOf(pod)) enqueue(CLAIM + key);
  if (!isDeleted && needsWork(pod, scope)) enqueue(POD + keyOf(pod));
}

/** Whether the pod needs claims created, or reserved because it was bound without the scheduler. */
function needsWork(pod: Pod, scope: Scope): boolean {
  if (pod.metadata.deletionTimestamp !== undefined || isDone(pod)) return false;
  return missingClaims(pod, scope).length > 0 || unreservedClaims(pod, scope).length > 0;
}

function onClaim(claim: ResourceResourceClaim, isDeleted: boolean, scope: Scope, enqueue: Enqueue): void {
  if (!isDeleted) enqueue(CLAIM + keyOf(claim));
  const owner = controllerOf(claim)?.uid;
  for (const object of scope.informer('pods').byIndex('namespace', claim.metadata.namespace ?? '')) {
    const pod = object as Pod;
    if (pod.spec?.resourceClaims === undefined) continue;
    if ((pod.metadata.uid === owner || claimKeysOf(pod).includes(keyOf(claim))) && needsWork(pod, scope)) enqueue(POD + keyOf(pod));
  }
}
