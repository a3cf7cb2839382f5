// Finds the cause among the events of the things that the picture draws.
import { keyOf } from '#sim/api/meta.ts';
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { ClusterAnswer, ClusterQuery } from '#protocol/cluster.ts';
import type { Session } from '#sim/session.ts';
import { chooseCause } from '../../reading/cause/choose.ts';
import { historyOf } from '../../reading/lanes/history.ts';
import { Scope, type Untold } from '../../reading/lanes/scope.ts';
import { DETAILED_PODS_MAX, type Sources } from './sources.ts';

export function readCause(
  session: Session,
  { since, cause: choice = {} }: ClusterQuery,
  told: Untold | undefined,
  { isDetailed, isShown }: Sources,
  drawn: Pick<ClusterAnswer, 'workloads' | 'hiddenPods'>,
): ClusterCause | undefined {
  const scope = isDetailed ? Scope.of(session, told, { since }) : undefined;
  if (!scope) return undefined;

  const hidden = new Set(drawn.hiddenPods);
  const pods = scope.pods().filter(({ write: { object } }) => isShown(object) && !hidden.has(keyOf(object)));
  const workloads = new Map(drawn.workloads.map(({ workload, refusal }) => [workload, { isRefused: refusal !== undefined }]));
  const sources = { kernel: session.kernel, history: historyOf(session), scope, pods: pods.slice(-DETAILED_PODS_MAX), workloads };
  return chooseCause(sources, choice);
}
