// The events in which an operator creates a Deployment for a custom resource, or sets its size.
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import type { Deployment } from '#sim/api/generated/types.ts';
import { controllerOf, keyOf } from '#sim/api/meta.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { Write } from '../lanes/records.ts';
import { isUserClient } from '../user-clients.ts';
import type { Candidate } from './candidate.ts';
import { requestOf } from './creations.ts';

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
