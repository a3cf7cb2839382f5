// The events in which an operator creates a Deployment for a custom resource, and those in which it or the user sets a size.
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import type { Deployment } from '#sim/api/generated/types.ts';
import { controllerOf, keyOf } from '#sim/api/meta.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { ApiRequest } from '#sim/wire/api.ts';
import type { Write } from '../lanes/records.ts';
import { isUserClient } from '../user-clients.ts';
import type { Candidate } from './candidate.ts';
import { clientOf, requestOf } from './creations.ts';

export function operatorEvent({ before, object, position, messageId }: Write<Deployment>, kernel: Kernel): Candidate | [] {
  const owner = controllerOf(object);
  const request = requestOf(kernel, messageId);
  if (!owner || !request) return [];

  // The user and the autoscaler can resize an operator's Deployment too.
  const sender = kindOf(kernel.actorId(request.from));
  if (isUserClient(sender) || sender === 'kube-controller-manager') return [];

  const count = object.spec?.replicas ?? 1;
  return {
    kind: 'operate',
    actor: { type: 'operator', name: sender },
    target: { type: 'workload', workload: keyOf(object) },
    deed: before ? { code: 'scale', params: { from: before.spec?.replicas ?? 1, count } } : { code: 'createDeployment' },
    detail: { code: 'forOwner', params: { kind: owner.kind, name: owner.name } },
    tone: 'now',
    weight: 'intervention',
    position,
    messageIds: [messageId],
  };
}

export function resizeByUser({ before, object, position, messageId }: Write<Deployment>, kernel: Kernel): Candidate | [] {
  const request = requestOf(kernel, messageId);
  if (!before || !request || !isUserClient(kindOf(kernel.actorId(request.from)))) return [];

  const count = object.spec?.replicas ?? 1;
  const isApplied = (request.body as ApiRequest).options.fieldManager === 'kubectl-client-side-apply';
  return {
    kind: 'scale',
    actor: clientOf(request),
    target: { type: 'workload', workload: keyOf(object) },
    deed: { code: 'scale', params: { from: before.spec?.replicas ?? 1, count } },
    detail: isApplied ? { code: 'asInFile', params: { count } } : undefined,
    tone: 'now',
    weight: 'request',
    position,
    messageIds: [messageId],
  };
}
