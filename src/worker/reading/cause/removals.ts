// The events in which a pod is deleted or evicted.
import type { Removal } from '#protocol/board.ts';
import type { CauseActor } from '#protocol/cluster-cause.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { PodWrite } from '../lanes/records.ts';
import type { ScopedPod } from '../lanes/scope.ts';
import { type Candidate, podTarget } from './candidate.ts';
import { clientOf, countsBehind, requestOf } from './creations.ts';

type Description = Omit<Candidate, 'target' | 'position' | 'messageIds'>;

const EVICTION = { kind: 'evict', deed: { code: 'evict' }, tone: 'bad', weight: 'intervention' } as const;
const DELETION = { kind: 'delete', deed: { code: 'delete' }, tone: 'now', weight: 'change' } as const;

const controller = (name: string): CauseActor => ({ type: 'controller', name });

/** The controllers that delete pods without a plan that names them, by their user agents. */
const DELETING_CONTROLLERS: Readonly<Record<string, string>> = {
  'namespace-controller': 'Namespace',
  'job-controller': 'Job',
  'replicaset-controller': 'ReplicaSet',
  'statefulset-controller': 'StatefulSet',
  'daemon-set-controller': 'DaemonSet',
  'pod-garbage-collector': 'garbage',
};

function describe(removal: Removal, write: PodWrite, kernel: Kernel): Description | undefined {
  switch (removal.type) {
    case 'scaleDown': {
      const counts = countsBehind(kernel, write);
      const deed = { code: 'deleteSpare', params: { count: counts ? counts.had - counts.wanted : 1 } } as const;
      return { ...DELETION, actor: controller(removal.controller), deed, detail: counts && { code: 'wanted', params: counts } };
    }
    case 'rollout':
      return { ...DELETION, actor: controller(removal.controller), deed: { code: 'deleteOld' } };
    case 'ownerGone':
    case 'nodeGone':
      return { ...DELETION, actor: controller('garbage'), detail: { code: removal.type } };
    case 'deleted': {
      const name = DELETING_CONTROLLERS[removal.user];
      const detail = { code: 'namespaceGone', params: { name: write.object.metadata.namespace ?? '' } } as const;
      if (name) return { ...DELETION, actor: controller(name), detail: name === 'Namespace' ? detail : undefined };
      return { ...DELETION, actor: clientOf(requestOf(kernel, write.messageId)), weight: 'routine' };
    }
    case 'drain':
    case 'eviction':
      return { ...EVICTION, actor: clientOf(requestOf(kernel, write.messageId)), tone: 'now' };
    case 'preemption': {
      const [, name = ''] = removal.preemptor.split('/');
      return { ...EVICTION, actor: { type: 'scheduler' }, detail: { code: 'preempted', params: { name } } };
    }
    case 'taint': {
      const lengthUs = (removal.seconds ?? 0) * 1_000_000;
      return { ...EVICTION, actor: controller('eviction'), detail: lengthUs > 0 ? { code: 'tolerated', params: { lengthUs } } : undefined };
    }
    case 'pressure':
      return { ...EVICTION, actor: { type: 'kubelet' }, detail: { code: removal.resource === 'memory' ? 'lowMemory' : 'lowDisk' } };
    case 'kubelet':
      return { ...EVICTION, actor: { type: 'kubelet' }, deed: { code: write.object.status?.reason === 'Evicted' ? 'evict' : 'reject' } };
    default:
      return undefined;
  }
}

export function removalOf(pod: ScopedPod, kernel: Kernel): Candidate | [] {
  const [removal] = pod.life.removals.within(pod.span);
  const write = removal && pod.life.versions.entries.find(({ value }) => value.removal === removal.value)?.value;
  const description = removal && write && describe(removal.value, write, kernel);
  return description ? { ...description, target: podTarget(pod), position: removal.position, messageIds: [write.messageId] } : [];
}
