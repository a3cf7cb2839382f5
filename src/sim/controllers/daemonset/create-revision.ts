// Records a DaemonSet's template in a new ControllerRevision.
import type { ControllerRevision, DaemonSet } from '../../api/generated/types.ts';
import { computeHash } from '../../api/hash.ts';
import { CONTROLLER_REVISIONS, DAEMON_SETS } from '../../api/resources.ts';
import { createRequest, getRequest, updateRequest } from '../../client/requests.ts';
import { isAlreadyExists, isSuccess } from '../api-errors.ts';
import { sameRevision } from '../history.ts';
import { controllerRef } from '../owners.ts';
import { SyncError, toSyncError } from '../steps.ts';
import { write } from '../writes.ts';
import { HASH_LABEL } from './template.ts';
import type { Work } from './work.ts';

/** If the name is taken by another template, the sync fails after raising the collision count, which gives the retry another name. */
export function createRevision({ steps, set }: Work, draft: ControllerRevision): ControllerRevision {
  const { name: setName = '', namespace = '', annotations } = set.metadata;
  const { template = {} } = set.spec ?? {};
  const ours = set.status?.collisionCount;
  const hash = computeHash(template, ours);
  const [name, labels] = [`${setName}-${hash}`, { ...template.metadata?.labels, [HASH_LABEL]: hash }];
  const metadata = { name, namespace, labels, ...(annotations && { annotations }), ownerReferences: [controllerRef(set)] };
  steps.action('createRevision', { revision: draft.revision });
  const answer = steps.attempt(write('createRevision', createRequest(CONTROLLER_REVISIONS, { ...draft, metadata }, namespace)));
  if (isSuccess(answer)) return answer.body as ControllerRevision;
  if (!isAlreadyExists(answer)) throw toSyncError(answer);
  const holder = steps.write(write('getRevision', getRequest(CONTROLLER_REVISIONS, namespace, name))).body as ControllerRevision;
  if (sameRevision(holder, draft)) return holder;
  const fresh = steps.write(write('refetch', getRequest(DAEMON_SETS, namespace, setName))).body as DaemonSet;
  const theirs = fresh.status?.collisionCount;
  if (theirs !== ours)
    throw new SyncError(
      `found a stale collision count (${ours}, expected ${theirs}) of DaemonSet "${setName}" while processing; will retry until it is updated`,
    );
  const counted = { ...fresh, status: { ...fresh.status, collisionCount: (ours ?? 0) + 1 } };
  steps.write(write('countCollision', updateRequest(DAEMON_SETS, counted, 'status')));
  throw toSyncError(answer);
}
