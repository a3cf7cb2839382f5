// Lists and runs the tasks that remain before a pod can use its ResourceClaims: generate them, record their names, and reserve them.
import type { Pod, ResourceClaimTemplate, ResourceResourceClaim } from '../../api/generated/types.ts';
import { controllerOf, keyFor, keyOf } from '../../api/meta.ts';
import { canBeReserved, claimKeysOf, claimOf, isReservedFor, resourceClaimOwnerError, withReservation } from '../../api/resource-claims.ts';
import { PODS, RESOURCE_CLAIMS } from '../../api/resources.ts';
import { createRequest, patchRequest, updateRequest } from '../../client/requests.ts';
import { errorText, isSuccess } from '../api-errors.ts';
import type { Scope, Write } from '../controller.ts';
import { controllerRef } from '../owners.ts';
import { SyncError } from '../steps.ts';
import type { Steps } from '../steps.ts';
import { write } from '../writes.ts';
import { isDone } from './claims.ts';

const ENTRY_ANNOTATION = 'resource.kubernetes.io/pod-claim-name';
const MAX_PREFIX = 57;

/** A pod's tasks run by ascending `order`. A task keeps its number when earlier ones are done. */
type Task = { readonly order: number } & (
  | { readonly kind: 'generate'; readonly entry: string; readonly template: string }
  | { readonly kind: 'record' }
  | { readonly kind: 'reserve'; readonly claims: readonly ResourceResourceClaim[] }
);

/** The tasks that the caches call for. `hasUnrecorded` says that claims were generated whose names the pod's status lacks. */
function tasksOf(pod: Pod, scope: Scope, hasUnrecorded = false): readonly Task[] {
  if (pod.metadata.deletionTimestamp !== undefined) return [];
  const cached = (key: string) => scope.informer('resourceclaims').get(key) as ResourceResourceClaim | undefined;
  const isOwn = (claim: ResourceResourceClaim | undefined): boolean => claim !== undefined && !resourceClaimOwnerError(pod, claim);
  const entries = pod.spec?.resourceClaims ?? [];
  const generations = entries.flatMap((entry, order): readonly Task[] => {
    const template = entry.resourceClaimTemplateName;
    const known = claimOf(pod, entry);
    const needsNoNewClaim = known && (known.name === undefined || isOwn(cached(keyFor(pod.metadata.namespace, known.name))));
    return template === undefined || needsNoNewClaim ? [] : [{ order, kind: 'generate', entry: entry.name, template }];
  });
  const claims = (pod.spec?.nodeName ? claimKeysOf(pod) : [])
    .flatMap((key) => cached(key) ?? [])
    .filter((claim) => claim.status?.allocation && canBeReserved(claim) && !isReservedFor(claim, pod));
  const record: readonly Task[] = hasUnrecorded ? [{ order: entries.length, kind: 'record' }] : [];
  const reserve: readonly Task[] = claims.length > 0 ? [{ order: entries.length + 1, kind: 'reserve', claims }] : [];
  return [...generations, ...record, ...reserve];
}

export function hasClaimTasks(pod: Pod, scope: Scope): boolean {
  return !isDone(pod) && tasksOf(pod, scope).length > 0;
}

/** `POD-ENTRY-`. Both parts are shortened in proportion if it is too long. */
function namePrefix(...parts: readonly string[]): string {
  const whole = `${parts.join('-')}-`;
  if (whole.length <= MAX_PREFIX) return whole;
  return parts.map((part) => part.slice(0, Math.trunc((part.length * MAX_PREFIX) / whole.length))).join('-');
}

/** The name of a claim that an earlier sync created but did not record, a request that creates the claim, or the reason for neither. */
type Source = { readonly name: string | undefined } | { readonly request: Write } | { readonly problem: string };

function sourceOf(pod: Pod, entry: string, templateName: string, scope: Scope): Source {
  const { namespace = '', name = '', uid } = pod.metadata;
  const claims = scope.informer('resourceclaims').byIndex('namespace', namespace);
  const earlier = claims.find((claim) => claim.metadata.annotations?.[ENTRY_ANNOTATION] === entry && controllerOf(claim)?.uid === uid);
  if (earlier) return { name: earlier.metadata.name };
  const template = scope.informer('resourceclaimtemplates').get(keyFor(namespace, templateName)) as ResourceClaimTemplate | undefined;
  if (!template)
    return { problem: `resource claim template "${templateName}": resourceclaimtemplate.resource.k8s.io "${templateName}" not found` };
  const { metadata: { annotations, labels } = {}, spec } = template.spec;
  const metadata = {
    generateName: namePrefix(name, entry),
    annotations: { ...annotations, [ENTRY_ANNOTATION]: entry },
    ...(labels && { labels }),
    ownerReferences: [controllerRef(pod)],
  };
  const body = { apiVersion: 'resource.k8s.io/v1', kind: 'ResourceClaim', metadata, spec };
  return { request: write('createClaim', createRequest(RESOURCE_CLAIMS, body, namespace)) };
}

/** Creates the entry's claim if needed, and returns its name. A failure is recorded as an event on the pod, and throws SyncError. */
function ensureClaim(pod: Pod, entry: string, source: Source, steps: Steps): string | undefined {
  if ('name' in source) return source.name;
  if ('request' in source) {
    const answer = steps.attempt(source.request);
    const outcome = isSuccess(answer) ? { name: answer.body.metadata.name } : { problem: `create ResourceClaim : ${errorText(answer)}` };
    return ensureClaim(pod, entry, outcome, steps);
  }
  const message = `PodResourceClaim ${entry}: ${source.problem}`;
  steps.event({ about: pod, type: 'Warning', reason: 'FailedResourceClaimCreation', message });
  throw new SyncError(`pod ${keyOf(pod)}, ${message}`);
}

/** Does the tasks in order. The list is made anew after each one, because the caches move on during a write. */
export function preparePodClaims(pod: Pod, steps: Steps, scope: Scope): void {
  const { namespace = '', name = '', uid } = pod.metadata;
  const resourceClaimStatuses: { readonly name: string; readonly resourceClaimName: string | undefined }[] = [];
  const nextTaskAfter = (done: number): Task | undefined =>
    steps.remember(() => tasksOf(pod, scope, resourceClaimStatuses.length > 0).find(({ order }) => order > done));
  for (let task = nextTaskAfter(-1); task; task = nextTaskAfter(task.order)) {
    if (task.kind === 'generate') {
      const { entry, template } = task;
      const source = steps.remember(() => sourceOf(pod, entry, template, scope));
      resourceClaimStatuses.push({ name: entry, resourceClaimName: ensureClaim(pod, entry, source, steps) });
    } else if (task.kind === 'record') {
      const patch = { metadata: { uid }, status: { resourceClaimStatuses } };
      steps.write(write('claimStatuses', patchRequest(PODS, namespace, name, 'strategic', patch, 'status')));
    } else
      for (const claim of task.claims)
        steps.write(write('reserveClaim', updateRequest(RESOURCE_CLAIMS, withReservation(claim, pod), 'status')));
  }
}
