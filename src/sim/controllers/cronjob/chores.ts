// The chores of the CronJob controller, as data: a request, and what each kind of answer leads to.
import { formatTime } from '../../../base/time.ts';
import type { CronJob, CronJobStatus, Job, ObjectReference } from '../../api/generated/types.ts';
import { controllerOf } from '../../api/meta.ts';
import { CRON_JOBS, JOBS } from '../../api/resources.ts';
import { referenceTo } from '../../client/events.ts';
import { createRequest, deleteRequest, getRequest } from '../../client/requests.ts';
import { errorText, isNamespaceTerminating } from '../api-errors.ts';
import type { EventDraft, Write, WriteResult } from '../controller.ts';
import { SyncError, toSyncError } from '../steps.ts';
import type { Action } from '../steps.ts';
import { write } from '../writes.ts';

export type Notice = readonly [type: EventDraft['type'], reason: string, message: string];

export interface Effect {
  readonly event?: Notice | false;
  /** Fields of the status to overwrite. */
  readonly status?: CronJobStatus;
  /** A newer copy of the CronJob to go on with. */
  readonly cronJob?: CronJob;
  readonly next?: Chore;
  /** Ends the sync, with an error or else without a requeue. */
  readonly end?: SyncError | 'quietly';
}

/** `cronJob` is the working copy at the time of the answer. */
type Reaction = (answer: WriteResult, cronJob: CronJob) => Effect;

export interface Errand {
  readonly action?: Action;
  readonly request: Write;
  /** A failure without a reaction fails the sync. */
  readonly on: { readonly success: Reaction } & Partial<Record<'notFound' | 'alreadyExists' | 'failure', Reaction>>;
}

/** A chore that needs no request is just its effect. */
export type Chore = Errand | Effect;

export const activeOf = ({ status }: CronJob): readonly ObjectReference[] => status?.active ?? [];
export const lists = (cronJob: CronJob, job: Job): boolean => activeOf(cronJob).some(({ uid }) => uid === job.metadata.uid);

export function unlisting(cronJob: CronJob, uid: string | undefined): CronJobStatus {
  const active = activeOf(cronJob).filter((entry) => entry.uid !== uid);
  return { active: active.length > 0 ? active : undefined };
}

const listing = (cronJob: CronJob, job: Job, tickUs: number): CronJobStatus => ({
  active: [...activeOf(cronJob), referenceTo(job)],
  lastScheduleTime: formatTime(tickUs),
});

const getJob = (namespace: string, name: string): Write => write('getJob', getRequest(JOBS, namespace, name));

export const deletion = (namespace: string, { metadata: { name = '', uid } }: Job, ifRefused?: SyncError): Errand => ({
  action: { code: 'deleteJob', params: { name } },
  request: write('deleteJob', deleteRequest(JOBS, namespace, name, { propagationPolicy: 'Background' })),
  on: {
    success: (_, cronJob) => ({ status: unlisting(cronJob, uid), event: ['Normal', 'SuccessfulDelete', `Deleted job ${name}`] }),
    failure: (answer) => ({ event: ['Warning', 'FailedDelete', `Deleted job: ${errorText(answer)}`], end: ifRefused }),
  },
});

/** A running Job that the status does not list: the cached CronJob may just be behind. */
export const doubt = ({ metadata: { namespace = '', name = '' } }: CronJob, job: Job): Errand => ({
  request: write('refetch', getRequest(CRON_JOBS, namespace, name)),
  on: {
    success: ({ body }) =>
      lists(body as CronJob, job)
        ? { cronJob: body as CronJob }
        : { event: ['Warning', 'UnexpectedJob', `Saw a job that the controller did not create or forgot: ${job.metadata.name}`] },
  },
});

/** A listed Job that the cache does not have. */
export const search = (namespace: string, { name = '', uid }: ObjectReference): Errand => ({
  request: getJob(namespace, name),
  on: {
    success: () => ({}),
    notFound: (_, cronJob) => ({ status: unlisting(cronJob, uid), event: ['Normal', 'MissingJob', `Active job went missing: ${name}`] }),
  },
});

export const replacement = (namespace: string, { name = '' }: ObjectReference): Errand => ({
  request: getJob(namespace, name),
  on: {
    success: ({ body }) => ({ next: deletion(namespace, body as Job, new SyncError(`could not replace job ${namespace}/${name}`)) }),
    failure: (answer) => ({ event: ['Warning', 'FailedGet', `Get job: ${errorText(answer)}`], end: toSyncError(answer) }),
  },
});

/** The Job of this tick exists already: an earlier sync may have created it and then failed to save the status. */
const adoption = (namespace: string, name: string, tickUs: number): Errand => ({
  request: getJob(namespace, name),
  on: {
    success: ({ body }, cronJob) =>
      controllerOf(body)?.uid === cronJob.metadata.uid && !lists(cronJob, body as Job)
        ? { status: listing(cronJob, body as Job, tickUs) }
        : { end: 'quietly' },
  },
});

export function creation(namespace: string, job: Job, tickUs: number): Errand {
  const { name = '' } = job.metadata;
  return {
    action: { code: 'createJob', params: { name } },
    request: write('createJob', createRequest(JOBS, job, namespace)),
    on: {
      success: ({ body }, cronJob) => ({
        status: listing(cronJob, body as Job, tickUs),
        event: ['Normal', 'SuccessfulCreate', `Created job ${name}`],
      }),
      alreadyExists: () => ({ next: adoption(namespace, name, tickUs) }),
      failure: (answer) => ({
        event: !isNamespaceTerminating(answer) && ['Warning', 'FailedCreate', `Error creating job: ${errorText(answer)}`],
        end: new SyncError(errorText(answer)),
      }),
    },
  };
}
