// The events in which the API server refuses to create or to evict a pod.
import { classifyMessage } from '#lib/kubernetes/messages/classify.ts';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { CauseTarget } from '#protocol/cluster-cause.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import { controllerOf, keyOf } from '#sim/api/meta.ts';
import { type RefusalRecord, isActive } from '../lanes/records.ts';
import type { ScopedPod } from '../lanes/scope.ts';
import { type Candidate, podTarget } from './candidate.ts';

/** Reads the first resource of `exceeded quota: team, requested: pods=1, used: pods=3, limited: pods=3`. */
const QUOTA_USE = /used: ([^=]+)=([^,]+).*limited: [^=]+=([^,]+)/;

function reasonOf(message: string): Pick<Candidate, 'actor' | 'detail' | 'amount'> {
  const classified = classifyMessage('cluster', message);

  switch (classified?.code) {
    case 'quotaExceeded': {
      const [, resource = '', used = '', limit = ''] = QUOTA_USE.exec(message) ?? [];
      const amount = resource.endsWith('pods') ? ({ type: 'used', value: Number(used), limit: Number(limit) } as const) : undefined;
      const detail = { code: 'quotaUsed', params: { resource, used, limit } } as const;
      return { actor: { type: 'quota', name: classified.params.quota }, detail, amount };
    }
    case 'quotaNeedsResources': {
      const { quota, needed } = classified.params;
      return { actor: { type: 'quota', name: quota }, detail: { code: 'quotaNeeds', params: { needed } } };
    }
    case 'podSecurity':
      return { actor: { type: 'podSecurity' }, detail: { code: 'verbatim', params: { text: classified.params.level } } };
    default:
      return { actor: { type: 'apiServer' } };
  }
}

export function refusal({ request, message, position, messageId }: RefusalRecord, pods: readonly ScopedPod[]): Candidate | [] {
  const { namespace, name, subresource } = request;
  const common = { kind: 'refuse', tone: 'bad', position, messageIds: [messageId] } as const;

  if (subresource === 'eviction') {
    const pod = pods.findLast(({ write }) => keyOf(write.object) === `${namespace}/${name}`);
    if (!pod || !message.includes('disruption budget')) return [];

    const byBudget = { ...common, actor: { type: 'budget' }, target: podTarget(pod) } as const;
    if (isActive(pod.write.after)) return { ...byBudget, deed: { code: 'refuseEviction' }, detail: { code: 'budget' }, weight: 'trouble' };
    return { ...byBudget, deed: { code: 'delayEviction' }, detail: { code: 'budgetMet' }, tone: 'warn', weight: 'request' };
  }

  const sent = request.body as Pod;
  const pod = { ...sent, metadata: { ...sent.metadata, namespace } };
  const workload = workloadOf(pod);
  const target: CauseTarget = controllerOf(pod) ? { type: 'workload', workload } : { type: 'refusedPod', name: pod.metadata.name ?? '' };
  return { ...common, ...reasonOf(message), target, deed: { code: 'refusePod' }, weight: 'trouble' };
}
