// Combines a Job's status and its pods. A sync makes this summary once, and decides everything from it.
import type { Job, Pod } from '../../api/generated/types.ts';
import { isActive, isTerminating } from '../pods.ts';
import { finishedUs, nextRecord } from './backoff.ts';
import type { BackoffRecord } from './backoff.ts';
import { uidOf } from './context.ts';
import type { SyncInput } from './context.ts';
import { has, indexOf, indexesOf, isIndexed, parseIndexes, sizeOf, union } from './indexes.ts';
import type { IndexSet } from './indexes.ts';
import { earlierFailures, isTracked } from './pod-metadata.ts';
import { countsAsFailure, matchingFailureRule } from './policy.ts';

export interface PodSummary {
  readonly pods: readonly Pod[];
  readonly active: readonly Pod[];
  readonly terminating: readonly Pod[];
  /** The pods that still have the tracking finalizer. The status does not count them yet, except the successes of an Indexed Job. */
  readonly withFinalizer: readonly Pod[];
  /** This and `failures` include the pods that the status does not count yet. */
  readonly successes: number;
  readonly failures: number;
  readonly succeededIndexes: IndexSet;
  /** Undefined without backoffLimitPerIndex. */
  readonly failedIndexes: IndexSet | undefined;
  /** By index, the failed pod that is kept until its replacement has inherited its count of failures. */
  readonly lastFailedPods: ReadonlyMap<number, Pod>;
  readonly backoff: BackoffRecord;
}

export const hasSucceeded = ({ status }: Pod): boolean => status?.phase === 'Succeeded';

/** A terminating pod counts as failed, unless podReplacementPolicy is Failed. */
export const hasFailed = ({ spec }: Job, pod: Pod): boolean =>
  pod.status?.phase === 'Failed' || (spec?.podReplacementPolicy !== 'Failed' && isTerminating(pod));

/** False only for a pod of an Indexed Job whose index is missing or out of range. */
export const countsForJob = (job: Job, pod: Pod): boolean =>
  !isIndexed(job) || (indexOf(pod) >= 0 && indexOf(pod) < (job.spec?.completions ?? 0));

/** The failures of the pod's index before this pod, including ignored ones. */
export const allFailuresOf = (pod: Pod): number => earlierFailures(pod, 'counted') + earlierFailures(pod, 'ignored');

export function summarizePods({ job, released, backoff }: SyncInput, pods: readonly Pod[]): PodSummary {
  const { spec, status } = job;
  const { succeeded: listedSuccesses = [], failed: listedFailures = [] } = status?.uncountedTerminatedPods ?? {};
  const tracked = pods.filter((pod) => isTracked(pod) && countsForJob(job, pod));
  const succeeded = tracked.filter(hasSucceeded);
  const failed = tracked.filter((pod) => hasFailed(job, pod));
  const unreleasedExcept = (list: readonly Pod[], uids: readonly string[]): readonly Pod[] => {
    const listed = new Set(uids);
    return list.filter((pod) => !released.has(uidOf(pod)) && !listed.has(uidOf(pod)));
  };
  const newSuccesses = unreleasedExcept(succeeded, listedSuccesses);
  const newFailures = unreleasedExcept(failed, listedFailures);

  const limit = spec?.backoffLimitPerIndex;
  const failsIndex = (pod: Pod): boolean =>
    matchingFailureRule(job, pod)?.action === 'FailIndex' ||
    (countsAsFailure(job, pod) && earlierFailures(pod, 'counted') >= (limit ?? Infinity));
  const withIndexesOf = (text: string | undefined, more: readonly Pod[]): IndexSet =>
    union(parseIndexes(text, spec?.completions ?? 0), indexesOf(more));
  const succeededIndexes = isIndexed(job) ? withIndexesOf(status?.completedIndexes, succeeded) : [];
  const failedIndexes = limit === undefined ? undefined : withIndexesOf(status?.failedIndexes, failed.filter(failsIndex));
  const active = pods.filter(isActive);
  return {
    pods,
    active,
    terminating: pods.filter(isTerminating),
    withFinalizer: unreleasedExcept(pods.filter(isTracked), []),
    successes: isIndexed(job) ? sizeOf(succeededIndexes) : (status?.succeeded ?? 0) + listedSuccesses.length + newSuccesses.length,
    failures: (status?.failed ?? 0) + listedFailures.length + newFailures.filter((pod) => countsAsFailure(job, pod)).length,
    succeededIndexes,
    failedIndexes,
    lastFailedPods: failedIndexes
      ? lastFailedByIndex(unreleasedExcept(failed, []), union(succeededIndexes, failedIndexes, indexesOf(active)))
      : new Map(),
    backoff: nextRecord(backoff, newSuccesses, newFailures),
  };
}

/** Finds the latest failed pod of each index. `settled` are the indexes that need no replacement. */
function lastFailedByIndex(failed: readonly Pod[], settled: IndexSet): ReadonlyMap<number, Pod> {
  const lastFailedPods = new Map<number, Pod>();
  for (const pod of failed.filter((each) => !has(settled, indexOf(each)))) {
    const latest = lastFailedPods.get(indexOf(pod)) ?? pod;
    if (allFailuresOf(pod) >= allFailuresOf(latest) && finishedUs(pod) >= finishedUs(latest)) lastFailedPods.set(indexOf(pod), pod);
  }
  return lastFailedPods;
}
