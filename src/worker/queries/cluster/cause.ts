// Finds the cause among the events of the things that the picture draws.
import { keyOf } from '#sim/api/meta.ts';
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { ClusterAnswer, ClusterQuery } from '#protocol/cluster.ts';
import type { Session } from '#sim/session.ts';
import { chooseCause } from '../../reading/cause/choose.ts';
import { historyOf } from '../../reading/lanes/history.ts';
import { Scope, type Untold } from '../../reading/lanes/scope.ts';
import { DETAILED_PODS_MAX, type Sources } from './sources.ts';

/** A limit of one CPU is a quota of a whole period. */
const CPU_PERIOD_MS = 100;

/** The kernel sends no message while it throttles, so the cause stands for the container's start, which set the limit. */
function throttling({ target, messageIds }: ClusterCause, limitMilli: number): ClusterCause {
  const detail = { code: 'cpuQuota', params: { quotaMs: (limitMilli / 1000) * CPU_PERIOD_MS } } as const;
  return { kind: 'throttle', actor: { type: 'kernel' }, target, deed: { code: 'throttle' }, detail, tone: 'warn', messageIds };
}

export function readCause(
  session: Session,
  { since, cause: choice = {} }: ClusterQuery,
  told: Untold | undefined,
  { isDetailed, isShown }: Sources,
  drawn: Pick<ClusterAnswer, 'workloads' | 'hiddenPods' | 'pods'>,
): ClusterCause | undefined {
  const scope = isDetailed ? Scope.of(session, told, { since }) : undefined;
  if (!scope) return undefined;

  const hidden = new Set(drawn.hiddenPods);
  const pods = scope.pods().filter(({ write: { object } }) => isShown(object) && !hidden.has(keyOf(object)));
  const workloads = new Map(drawn.workloads.map(({ workload, refusal }) => [workload, { isRefused: refusal !== undefined }]));
  const sources = { kernel: session.kernel, history: historyOf(session), scope, pods: pods.slice(-DETAILED_PODS_MAX), workloads };
  const throttled = drawn.pods.findLast(({ levels }) => levels?.cpu.isThrottled);
  const isThrottleNamed = choice.named?.kind === 'throttle';
  // A stop about throttling has no other arrow than that of a kill, which is the kernel's too.
  if (isThrottleNamed && !throttled) {
    const kill = chooseCause(sources, { named: { kind: 'outOfMemory' } });
    return kill?.kind === 'outOfMemory' ? kill : undefined;
  }

  const chosen = chooseCause(sources, isThrottleNamed ? { named: { kind: 'start', of: throttled?.key.split('/')[1] } } : choice);
  const isItsStart = chosen?.kind === 'start' && chosen.target.type === 'pod' && chosen.target.key === throttled?.key;
  return isItsStart && (isThrottleNamed || !choice.named) ? throttling(chosen, throttled.levels?.cpu.limit ?? 0) : chosen;
}
