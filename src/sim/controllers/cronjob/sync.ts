// One sync of a CronJob: works through the agenda on a copy of the CronJob, and then saves its status once.
import type { CronJob, Job } from '../../api/generated/types.ts';
import { CRON_JOBS } from '../../api/resources.ts';
import { updateRequest } from '../../client/requests.ts';
import { answerKind } from '../api-errors.ts';
import type { PlanExplanation } from '../controller.ts';
import { SyncError, toSyncError } from '../steps.ts';
import type { Action, Outcome, Steps } from '../steps.ts';
import { write } from '../writes.ts';
import { agendaFor, nextSyncUs, pruning } from './agenda.ts';
import { activeOf } from './chores.ts';
import type { Chore, Effect, Errand } from './chores.ts';

export interface SyncInput {
  readonly key: string;
  readonly cronJob: CronJob;
  readonly jobs: readonly Job[];
}

interface Progress {
  readonly cronJob: CronJob;
  readonly isEdited: boolean;
  readonly end?: Effect['end'];
}

function send(steps: Steps, { action, request, on }: Errand, cronJob: CronJob): Effect {
  if (action) steps.action(action.code, action.params);
  const answer = steps.attempt(request);
  return (on[answerKind(answer)] ?? on.failure)?.(answer, cronJob) ?? { end: toSyncError(answer) };
}

function perform(steps: Steps, before: Progress, chore: Chore): Progress {
  if (before.end) return before;
  const { cronJob = before.cronJob, status, event, next, end } = 'request' in chore ? send(steps, chore, before.cronJob) : chore;
  if (event) steps.event({ about: cronJob, type: event[0], reason: event[1], message: event[2] });
  const edited = status && { ...cronJob, status: { ...cronJob.status, ...status } };
  const after = { cronJob: edited ?? cronJob, isEdited: before.isEdited || edited !== undefined, end };
  return next ? perform(steps, after, next) : after;
}

export function syncCronJob(input: SyncInput, steps: Steps, clock: () => number): Outcome {
  const performAll = (start: Progress, chores: readonly Chore[]): Progress =>
    chores.reduce((progress, chore) => perform(steps, progress, chore), start);
  const pruned = performAll({ cronJob: input.cronJob, isEdited: false }, pruning(input.cronJob, input.jobs));
  const nowUs = steps.remember(clock);
  const { cronJob, isEdited, end } = agendaFor(input.jobs, nowUs).reduce(
    (progress, item) => performAll(progress, item(progress.cronJob)),
    pruned,
  );
  if (isEdited) steps.write(write('updateStatus', updateRequest(CRON_JOBS, cronJob, 'status')));
  if (end instanceof SyncError) throw end;
  return end ? {} : { requeueAfterUs: nextSyncUs(cronJob, nowUs) };
}

export function explainCronJob({ key, cronJob, jobs }: SyncInput, actions: readonly Action[]): PlanExplanation {
  const { schedule, concurrencyPolicy = 'Allow' } = cronJob.spec;
  const observed = { jobs: jobs.length, active: activeOf(cronJob).length };
  return { about: 'plan', controller: 'cronjob-controller', key, observed, desired: { schedule, concurrencyPolicy }, actions };
}
