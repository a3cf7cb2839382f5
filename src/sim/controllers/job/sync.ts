// One sync of a Job: summarise its pods, check whether it has succeeded or failed, create or delete pods, and count those that ended.
import { formatTime, parseTime } from '../../../base/time.ts';
import { isPodReady } from '../../api/conditions.ts';
import type { Pod } from '../../api/generated/types.ts';
import { controllerOf } from '../../api/meta.ts';
import { JOBS, PODS } from '../../api/resources.ts';
import { matchesSelector, selectorOf } from '../../api/selectors.ts';
import { claim } from '../adoption.ts';
import type { PlanExplanation } from '../controller.ts';
import type { Action, Outcome, Steps, SyncError } from '../steps.ts';
import { summarizePods } from './pod-summary.ts';
import type { PodSummary } from './pod-summary.ts';
import { report } from './context.ts';
import type { JobContext, SyncInput } from './context.ts';
import { planPods } from './manage.ts';
import type { PodPlan } from './manage.ts';
import { JobPods } from './pod-control.ts';
import { TRACKING_FINALIZER } from './pod-marks.ts';
import { changedCondition, draftOf } from './status.ts';
import type { SyncHost } from './sync-host.ts';
import { countPods } from './tracking.ts';
import { byCompletions, checkTermination } from './termination.ts';

export function explainJob({ key, job: { spec, status } }: SyncInput, actions: readonly Action[]): PlanExplanation {
  const { active = 0, succeeded = 0, failed = 0 } = status ?? {};
  const { parallelism = 1, completions } = spec ?? {};
  const desired = { parallelism, ...(completions !== undefined && { completions }) };
  return { about: 'plan', controller: 'job-controller', key, observed: { active, succeeded, failed }, desired, actions };
}

export function syncJob(input: SyncInput, steps: Steps, host: SyncHost): Outcome {
  const { job, unixUs, satisfied } = input;
  const draft = draftOf(job);
  const context: JobContext = { job, draft, steps, host, unixUs };
  const summary = summarizePods(input, claimPods(context, input.pods));
  const { result, untilDeadlineUs } = checkTermination(job, summary, unixUs - (parseTime(draft.startTime ?? '') ?? unixUs));
  if (!job.spec?.suspend) draft.startTime ??= formatTime(unixUs);

  const isManaged = !result && satisfied && job.metadata.deletionTimestamp === undefined;
  let plan: PodPlan = { type: 'keep' };
  if (result) plan = { type: 'stop', pods: summary.active };
  else if (isManaged) plan = planPods(job, summary, unixUs);
  const failure = carryOut(context, summary, plan);
  // The Job does not end while a pod may be running that has not been told to stop.
  const areAllStopping = satisfied && !failure;
  let ending = areAllStopping ? result : undefined;
  if (!result && draft.active === 0) ending = byCompletions(job, summary);
  if (isManaged && !ending) noteSuspension(context);
  countPods(context, summary, ending);
  if (failure) throw failure;

  const waitUs = Math.min(untilDeadlineUs ?? Infinity, plan.type === 'backOff' ? plan.waitUs : Infinity);
  return waitUs < Infinity ? { requeueAfterUs: waitUs } : {};
}

/** A pod that was adopted just now has the finalizer, although the cache does not show it. */
function claimPods({ job, steps, host }: JobContext, candidates: readonly Pod[]): readonly Pod[] {
  const selector = selectorOf(job.spec?.selector);
  return claim(steps, candidates, {
    owner: job,
    ownerResource: JOBS,
    resource: PODS,
    finalizer: TRACKING_FINALIZER,
    matches: ({ metadata }) => matchesSelector(selector, metadata.labels),
    wrote: (pod) => host.wrote('pods', pod),
  }).map((pod) => (controllerOf(pod) ? pod : { ...pod, metadata: { ...pod.metadata, finalizers: [TRACKING_FINALIZER] } }));
}

/** Sends the requests of a plan, and enters the resulting numbers of pods in the draft. */
function carryOut({ job, draft, steps, host }: JobContext, { active, terminating }: PodSummary, plan: PodPlan): SyncError | undefined {
  const requests = new JobPods(job, steps, host);
  const deleting = new Set(plan.type === 'stop' || plan.type === 'remove' ? plan.pods : []);
  const { created = 0, deleted = 0, failure } = send(requests, plan);
  // The real controller reports no active pod while it backs off.
  draft.active = plan.type === 'backOff' ? 0 : active.length + created - deleted;
  draft.terminating = terminating.length + deleted;
  draft.ready = active.filter((pod) => !deleting.has(pod) && isPodReady(pod)).length;
  return failure;
}

function send(requests: JobPods, plan: PodPlan): { readonly created?: number; readonly deleted?: number; readonly failure?: SyncError } {
  switch (plan.type) {
    case 'create':
      return requests.create(plan.pods);
    case 'remove':
      return requests.removeAll(plan.pods);
    case 'stop':
      return requests.deleteAll(plan.pods);
    default:
      return {};
  }
}

/** The clock of activeDeadlineSeconds starts anew when a Job is resumed. */
function noteSuspension(context: JobContext): void {
  const { job, draft, unixUs } = context;
  const isSuspended = job.spec?.suspend === true;
  const state = isSuspended ? 'Suspended' : 'Resumed';
  const message = `Job ${state.toLowerCase()}`;
  const conditions = changedCondition(
    draft.conditions,
    isSuspended ? 'True' : 'False',
    { type: 'Suspended', reason: `Job${state}`, message },
    unixUs,
  );
  if (!conditions) return;
  draft.conditions = conditions;
  draft.startTime = isSuspended ? undefined : formatTime(unixUs);
  report(context, 'Normal', state, message);
}
