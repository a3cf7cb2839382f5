// Creates a pod's claims from their templates and records their names in the pod status.
import type { Pod, PodResourceClaim, ResourceClaimTemplate, ResourceResourceClaim } from '../../api/generated/types.ts';
import { controllerOf, keyFor, keyOf } from '../../api/meta.ts';
import { canBeReserved, claimKeysOf, claimOf, resourceClaimOwnerError, isReservedFor, withReservation } from '../../api/resource-claims.ts';
import { PODS, RESOURCE_CLAIMS } from '../../api/resources.ts';
import { createRequest, patchRequest, updateRequest } from '../../client/requests.ts';
import { errorText, isSuccess } from '../api-errors.ts';
import type { Scope } from '../controller.ts';
import { controllerRef } from '../owners.ts';
import { SyncError } from '../steps.ts';
import type { Steps } from '../steps.ts';
import { write } from '../writes.ts';

/** Annotation linking a generated claim to its entry in the pod's spec.resourceClaims. */
const POD_CLAIM_NAME = 'resource.kubernetes.io/pod-claim-name';
/** Leaves room within 63 characters for a hyphen and the five random characters that the API server appends. */
const MAX_BASE_LENGTH = 57;

/** Returns the template-based entries whose claim is deleted or is not recorded in the pod's status. */
export function missingClaims(pod: Pod, scope: Scope): readonly PodResourceClaim[] {
  return (pod.spec?.resourceClaims ?? []).filter((entry) => {
    if (entry.resourceClaimTemplateName === undefined) return false;
    const reference = claimOf(pod, entry);
    if (reference === undefined) return true;
    if (reference.name === undefined) return false;
    const claim = scope.informer('resourceclaims').get(keyFor(pod.metadata.namespace, reference.name));
    return claim === undefined || resourceClaimOwnerError(pod, claim as ResourceResourceClaim) !== undefined;
  });
}

/** Returns the allocated claims not yet reserved for a pod that was bound without the scheduler, or before they were allocated. */
export function unreservedClaims(pod: Pod, scope: Scope): readonly ResourceResourceClaim[] {
  if (!pod.spec?.nodeName) return [];
  return claimKeysOf(pod).flatMap((key) => {
    const claim = scope.informer('resourceclaims').get(key) as ResourceResourceClaim | undefined;
    return claim?.status?.allocation !== undefined && !isReservedFor(claim, pod) && canBeReserved(claim) ? [claim] : [];
  });
}

export function syncPod(pod: Pod, steps: Steps, scope: Scope): void {
  if (pod.metadata.deletionTimestamp !== undefined) return;
  const { namespace = '', name = '', uid } = pod.metadata;
  const created = steps
    .remember(() => missingClaims(pod, scope))
    .map((entry) => ({ name: entry.name, resourceClaimName: generatedClaim(pod, entry, steps, scope) }));
  if (created.length > 0) {
    const patch = { metadata: { uid }, status: { resourceClaimStatuses: created } };
    steps.write(write('claimStatuses', patchRequest(PODS, namespace, name, 'strategic', patch, 'status')));
  }
  for (const claim of steps.remember(() => unreservedClaims(pod, scope)))
    steps.write(write('reserveClaim', updateRequest(RESOURCE_CLAIMS, withReservation(claim, pod), 'status')));
}

/** Returns the claim name for an entry. Reuses a claim that was created but never recorded in the pod status, or creates one. */
function generatedClaim(pod: Pod, entry: PodResourceClaim, steps: Steps, scope: Scope): string {
  const orphan = steps.remember(() => findGeneratedClaim(pod, entry, scope)?.metadata.name ?? '');
  if (orphan !== '') return orphan;
  const { resourceClaimTemplateName: name = '' } = entry;
  const { namespace = '' } = pod.metadata;
  const template = steps.remember(
    () => (scope.informer('resourceclaimtemplates').get(keyFor(namespace, name)) as ResourceClaimTemplate | undefined) ?? null,
  );
  if (!template)
    return failClaimCreation(
      pod,
      entry,
      `resource claim template "${name}": resourceclaimtemplate.resource.k8s.io "${name}" not found`,
      steps,
    );
  const result = steps.attempt(write('createClaim', createRequest(RESOURCE_CLAIMS, claimFrom(template, pod, entry), namespace)));
  return isSuccess(result)
    ? (result.body.metadata.name ?? '')
    : failClaimCreation(pod, entry, `create ResourceClaim : ${errorText(result)}`, steps);
}

function failClaimCreation(pod: Pod, { name }: PodResourceClaim, problem: string, steps: Steps): never {
  const message = `PodResourceClaim ${name}: ${problem}`;
  steps.event({ about: pod, type: 'Warning', reason: 'FailedResourceClaimCreation', message });
  throw new SyncError(`pod ${keyOf(pod)}, ${message}`);
}

function findGeneratedClaim(pod: Pod, { name }: PodResourceClaim, scope: Scope): ResourceResourceClaim | undefined {
  for (const claim of scope.informer('resourceclaims').byIndex('namespace', pod.metadata.namespace ?? ''))
    if (controllerOf(claim)?.uid === pod.metadata.uid && claim.metadata.annotations?.[POD_CLAIM_NAME] === name)
      return claim as ResourceResourceClaim;
  return undefined;
}

function claimFrom({ spec }: ResourceClaimTemplate, pod: Pod, { name }: PodResourceClaim): ResourceResourceClaim {
  const { labels, annotations } = spec.metadata ?? {};
  return {
    apiVersion: 'resource.k8s.io/v1',
    kind: 'ResourceClaim',
    metadata: {
      generateName: generateName(pod.metadata.name ?? '', name),
      annotations: { ...annotations, [POD_CLAIM_NAME]: name },
      ...(labels && { labels }),
      ownerReferences: [controllerRef(pod)],
    },
    spec: spec.spec,
  };
}

/** Truncates both parts proportionally, so that some of each remains. */
function generateName(pod: string, claim: string): string {
  const whole = `${pod}-${claim}-`;
  if (whole.length <= MAX_BASE_LENGTH) return whole;
  const cut = (part: string): string => part.slice(0, Math.trunc((part.length * MAX_BASE_LENGTH) / whole.length));
  return `${cut(pod)}-${cut(claim)}`;
}
