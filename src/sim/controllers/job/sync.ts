// One sync of a Job (models job_controller.go): checks whether it has finished, creates or deletes pods, then counts finished pods. Each is
// recorded in the status, has its finalizer removed, and only then is counted.
import { formatTime, parseTime } from '../../../base/time.ts';
import type { Job, Pod } from '../../api/generated/types.ts';
import { controllerOf } from '../../api/meta.ts';
import { JOBS, PODS } from '../../api/resources.ts';
import { matchesSelector, selectorOf } from '../../api/selectors.ts';
import { claim } from '../claim.ts';
import type { PlanExplanation } from '../controller.ts';
import { isActive, isTerminating } from '../pods.ts';
import type { Action, Outcome, Steps, SyncError } from '../steps.ts';
import { finishedUs, nextRecord } from './backoff.ts';
import { isSuspended, requeueAfter, allFailuresOf, uidOf } from './context.ts';
import type { JobContext, SyncInput } from './context.ts';
import type { SyncHost } from './sync-host.ts';
import { countIndexes, hasIndex, indexOf, isIndexed, parseIndexes, validIndexOf, withIndexes } from './indexes.ts';
import type { Intervals } from './indexes.ts';
import { manageJob } from './manage.ts';
import { JobPods } from './pod-control.ts';
import { TRACKING_FINALIZER, failuresOf, isTracked, readyOf } from './pods.ts';
import { isFailed, matchFailurePolicy, matchedSuccessRule } from './policy.ts';
import { changedCondition, conditionOf, draftOf } from './status.ts';
import type { StatusDraft, FinishCondition } from './status.ts';
import { track } from './tracking.ts';

export function syncJob(input: SyncInput, steps: Steps, host: SyncHost): Outcome {
  const context = buildContext(input, steps, host);
  const { job, draft } = context;
  const startUs = begin(job, draft, input.unixUs);
  context.finish = existingFinishCondition(context) ?? failureOf(context, startUs) ?? indexFailureOf(context) ?? successByPolicy(context);
  let failure: SyncError | undefined;
  const before = { active: draft.active, ready: draft.ready, terminating: draft.terminating };
  let flush = false;
  if (context.finish) failure = removeActive(context);
  else {
    const manages = input.satisfied && job.metadata.deletionTimestamp === undefined;
    if (manages) failure = manageJob(context);
    else draft.active = context.active.length;
    if (isComplete(context))
      context.finish = { type: 'SuccessCriteriaMet', reason: 'CompletionsReached', message: 'Reached expected number of succeeded pods' };
    else if (manages) flush = noteSuspension(context);
  }
  draft.ready = context.ready;
  draft.terminating = context.terminating;
  flush ||= draft.active !== before.active || draft.ready !== before.ready || draft.terminating !== before.terminating;
  track(context, flush);
  if (failure) throw failure;
  return context.requeueAfterUs === undefined ? {} : { requeueAfterUs: context.requeueAfterUs };
}

function buildContext(input: SyncInput, steps: Steps, host: SyncHost): JobContext {
  const { job } = input;
  const pods = claimPods(input, steps, host);
  const active = pods.filter(isActive);
  const draft = draftOf(job);
  const indexed = isIndexed(job);
  const fresh = pods.filter((pod) => isTracked(pod) && !input.released.has(uidOf(pod)) && (!indexed || validIndexOf(pod, job) >= 0));
  const succeeded = fresh.filter((pod) => pod.status?.phase === 'Succeeded' && !draft.uncountedSucceeded.includes(uidOf(pod)));
  const failed = fresh.filter((pod) => isFailed(pod, job) && !draft.uncountedFailed.includes(uidOf(pod)));
  const earlierIndexes = indexed ? parseIndexes(draft.completedIndexes, job.spec?.completions ?? 0) : [];
  const succeededIndexes = indexed
    ? withIndexes(earlierIndexes, trackedPods(pods, job, (pod) => pod.status?.phase === 'Succeeded').map(indexOf))
    : [];
  const perIndex = indexed && job.spec?.backoffLimitPerIndex !== undefined;
  const failedIndexes = perIndex
    ? withIndexes(
        parseIndexes(draft.failedIndexes ?? '', job.spec?.completions ?? 0),
        trackedPods(pods, job, (pod) => failsIndex(job, pod)).map(indexOf),
      )
    : undefined;
  return {
    input,
    job,
    draft,
    steps,
    host,
    podControl: new JobPods(job, steps, host),
    pods,
    active,
    indexed,
    backoff: nextRecord(input.backoff, succeeded, failed),
    succeeded: indexed ? countIndexes(succeededIndexes) : draft.succeeded + succeeded.length + draft.uncountedSucceeded.length,
    failed: draft.failed + failed.filter((pod) => matchFailurePolicy(job, pod).counts).length + draft.uncountedFailed.length,
    earlierIndexes,
    succeededIndexes,
    failedIndexes,
    keptByIndex: keptPods(fresh, active, job, succeededIndexes, failedIndexes),
    ready: readyOf(active),
    terminating: pods.filter(isTerminating).length,
    finish: undefined,
    requeueAfterUs: undefined,
  };
}

/** Returns the Job's pods. A newly adopted pod is treated as having the tracking finalizer, although the cache does not show it yet. */
function claimPods({ job, pods }: SyncInput, steps: Steps, host: SyncHost): readonly Pod[] {
  const selector = selectorOf(job.spec?.selector);
  const claimed = claim(steps, pods, {
    owner: job,
    ownerResource: JOBS,
    resource: PODS,
    finalizer: TRACKING_FINALIZER,
    matches: (pod) => matchesSelector(selector, pod.metadata.labels),
    wrote: (pod) => host.wrote('pods', pod),
  });
  return claimed.map((pod) =>
    controllerOf(pod) || isTracked(pod)
      ? pod
      : { ...pod, metadata: { ...pod.metadata, finalizers: [...(pod.metadata.finalizers ?? []), TRACKING_FINALIZER] } },
  );
}

function trackedPods(pods: readonly Pod[], job: Job, accepts: (pod: Pod) => boolean): readonly Pod[] {
  return pods.filter((pod) => isTracked(pod) && validIndexOf(pod, job) >= 0 && accepts(pod));
}

/** Whether this pod's failure fails its index for good. */
function failsIndex(job: Job, pod: Pod): boolean {
  if (!isFailed(pod, job)) return false;
  const { action, counts } = matchFailurePolicy(job, pod);
  return action === 'FailIndex' || (counts && failuresOf(pod) >= (job.spec?.backoffLimitPerIndex ?? 0));
}

function keptPods(
  fresh: readonly Pod[],
  active: readonly Pod[],
  job: Job,
  succeeded: Intervals,
  failed: Intervals | undefined,
): ReadonlyMap<number, Pod> {
  const kept = new Map<number, Pod>();
  if (!failed) return kept;
  const taken = withIndexes(
    [...succeeded, ...failed].sort((a, b) => a.first - b.first),
    active.map(indexOf).filter((index) => index >= 0),
  );
  for (const pod of fresh) {
    const index = indexOf(pod);
    if (!isFailed(pod, job) || hasIndex(taken, index)) continue;
    const other = kept.get(index);
    if (!other || (allFailuresOf(other) <= allFailuresOf(pod) && finishedUs(pod) >= finishedUs(other))) kept.set(index, pod);
  }
  return kept;
}

/** Sets startTime if it is unset and the Job is not suspended. Returns it in Unix microseconds, or 0 if there is none. */
function begin(job: Job, draft: StatusDraft, unixUs: number): number {
  if (draft.startTime !== undefined) return parseTime(draft.startTime) ?? 0;
  if (isSuspended(job)) return 0;
  draft.startTime = formatTime(unixUs);
  return unixUs;
}

/** Returns the outcome recorded by an earlier sync, or the one that the pod failure policy now requires. */
function existingFinishCondition({ job, draft, pods }: JobContext): FinishCondition | undefined {
  const met = conditionOf(draft.conditions, 'SuccessCriteriaMet');
  if (met) return { type: met.type, reason: met.reason ?? '', message: met.message ?? '' };
  const target = conditionOf(draft.conditions, 'FailureTarget');
  if (target) return { type: 'Failed', reason: target.reason ?? '', message: target.message ?? '' };
  if (!job.spec?.podFailurePolicy) return undefined;
  for (const pod of pods) {
    const message = isFailed(pod, job) ? matchFailurePolicy(job, pod).failJob : undefined;
    if (message !== undefined) return { type: 'FailureTarget', reason: 'PodFailurePolicy', message };
  }
  return undefined;
}

function failureOf(context: JobContext, startUs: number): FinishCondition | undefined {
  const {
    job,
    failed,
    pods,
    input: { unixUs },
  } = context;
  const { backoffLimit = 6, activeDeadlineSeconds } = job.spec ?? {};
  if (failed > backoffLimit || restartsExceed(job, pods, backoffLimit))
    return { type: 'FailureTarget', reason: 'BackoffLimitExceeded', message: 'Job has reached the specified backoff limit' };
  if (activeDeadlineSeconds === undefined || isSuspended(job) || startUs === 0) return undefined;
  const leftUs = startUs + activeDeadlineSeconds * 1_000_000 - unixUs;
  if (leftUs <= 0) return { type: 'FailureTarget', reason: 'DeadlineExceeded', message: 'Job was active longer than specified deadline' };
  requeueAfter(context, leftUs);
  return undefined;
}

/** With restartPolicy OnFailure, container restarts count against backoffLimit. */
function restartsExceed(job: Job, pods: readonly Pod[], backoffLimit: number): boolean {
  if (job.spec?.template?.spec?.restartPolicy !== 'OnFailure') return false;
  const restarts = pods
    .filter(({ status }) => status?.phase === 'Running' || status?.phase === 'Pending')
    .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
    .reduce((sum, { restartCount }) => sum + restartCount, 0);
  return backoffLimit === 0 ? restarts > 0 : restarts >= backoffLimit;
}

function indexFailureOf({ job, failedIndexes, succeededIndexes }: JobContext): FinishCondition | undefined {
  if (!failedIndexes) return undefined;
  const { maxFailedIndexes, completions = 0 } = job.spec ?? {};
  const failed = countIndexes(failedIndexes);
  if (maxFailedIndexes !== undefined && failed > maxFailedIndexes)
    return {
      type: 'FailureTarget',
      reason: 'MaxFailedIndexesExceeded',
      message: 'Job has exceeded the specified maximal number of failed indexes',
    };
  return failed > 0 && failed + countIndexes(succeededIndexes) >= completions
    ? { type: 'FailureTarget', reason: 'FailedIndexes', message: 'Job has failed indexes' }
    : undefined;
}

function successByPolicy({ job, succeededIndexes }: JobContext): FinishCondition | undefined {
  const message = matchedSuccessRule(job, succeededIndexes);
  return message === undefined ? undefined : { type: 'SuccessCriteriaMet', reason: 'SuccessPolicy', message };
}

/** Deletes the active pods of a finishing Job. It is not marked finished until the cache reflects the deletions. */
function removeActive(context: JobContext): SyncError | undefined {
  const {
    active,
    draft,
    podControl,
    input: { satisfied },
  } = context;
  const { deleted, failure } = podControl.deleteAll(active);
  if (deleted !== active.length || !satisfied) context.finish = undefined;
  draft.active = active.length - deleted;
  context.terminating += deleted;
  context.ready -= readyOf(active);
  return failure;
}

function isComplete({ job, succeeded, draft: { active } }: JobContext): boolean {
  const { completions } = job.spec ?? {};
  return active === 0 && (completions === undefined ? succeeded > 0 : succeeded >= completions);
}

/** Updates the Suspended condition and records its events. Resuming resets startTime. */
function noteSuspension({ job, draft, steps, input: { unixUs } }: JobContext): boolean {
  const suspended = isSuspended(job);
  const finish = {
    type: 'Suspended',
    reason: suspended ? 'JobSuspended' : 'JobResumed',
    message: suspended ? 'Job suspended' : 'Job resumed',
  };
  const conditions = changedCondition(draft.conditions, suspended ? 'True' : 'False', finish, unixUs);
  if (!conditions) return false;
  draft.conditions = conditions;
  steps.event({ about: job, type: 'Normal', reason: suspended ? 'Suspended' : 'Resumed', message: finish.message });
  draft.startTime = suspended ? undefined : formatTime(unixUs);
  return true;
}

/** Describes the observed and desired state for the UI. */
export function explainJob({ key, job }: SyncInput, actions: readonly Action[]): PlanExplanation {
  const { active = 0, succeeded = 0, failed = 0 } = job.status ?? {};
  const { completions, parallelism = 1 } = job.spec ?? {};
  return {
    about: 'plan',
    controller: 'job-controller',
    key,
    observed: { active, succeeded, failed },
    desired: { parallelism, ...(completions !== undefined && { completions }) },
    actions,
  };
}
