// Deletes a finished Job once its ttlSecondsAfterFinished have passed.
import { SECOND_US, parseTime } from '../../base/time.ts';
import type { Job } from '../api/generated/types.ts';
import { keyOf } from '../api/meta.ts';
import { JOBS } from '../api/resources.ts';
import { deleteRequest, getRequest } from '../client/requests.ts';
import { conditionOf } from './job/status.ts';
import { judging } from './verdicts.ts';
import type { JudgingController } from './verdicts.ts';
import { END, write } from './writes.ts';

/** Infinity if the Job never expires. */
function expiryUs({ metadata, spec, status }: Job): number {
  const ttlSeconds = spec?.ttlSecondsAfterFinished;
  if (ttlSeconds === undefined || metadata.deletionTimestamp !== undefined) return Infinity;
  const end = conditionOf(status?.conditions, 'Complete') ?? conditionOf(status?.conditions, 'Failed');
  return (parseTime(end?.lastTransitionTime ?? '') ?? Infinity) + ttlSeconds * SECOND_US;
}

export const ttlAfterFinishedController: JudgingController = {
  name: 'ttl-after-finished-controller',
  watches: ['jobs'],
  workers: 5,
  workersOption: 'concurrent-ttl-after-finished-syncs',
  onChange({ type, object }, _state, _scope, enqueue) {
    if (type !== 'deleted' && expiryUs(object as Job) < Infinity) enqueue(keyOf(object));
  },
  ...judging<Job>({
    of: 'jobs',
    mayBeGone: 'getJob',
    // The TTL may have just been extended, so only the server's copy can condemn a Job.
    verdict(cached, scope, answer) {
      const job = (answer?.body ?? cached) as Job;
      const { namespace = '', name = '', uid } = job.metadata;
      const leftUs = expiryUs(job) - scope.unixUs;
      if (leftUs > 0) return leftUs === Infinity ? END : { requeueAfterUs: leftUs };
      return answer
        ? { send: write('deleteJob', deleteRequest(JOBS, namespace, name, { propagationPolicy: 'Foreground', preconditions: { uid } })) }
        : { ask: write('getJob', getRequest(JOBS, namespace, name)) };
    },
  }),
};
