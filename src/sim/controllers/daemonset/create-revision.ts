// Creates the ControllerRevision of a DaemonSet's template. If a revision with other data has its name, the set's collision count is raised
// and the sync fails, so that the next sync tries another name.
import type { ControllerRevision, DaemonSet } from '../../api/generated/types.ts';
import { computeHash } from '../../api/hash.ts';
import { CONTROLLER_REVISIONS, DAEMON_SETS } from '../../api/resources.ts';
import { createRequest, getRequest, updateRequest } from '../../client/requests.ts';
import { answerKind } from '../api-errors.ts';
import type { Write, WriteResult } from '../controller.ts';
import { holds } from '../revision-data.ts';
import { controllerRef } from '../owners.ts';
import { SyncError, toSyncError } from '../steps.ts';
import { write } from '../writes.ts';
import { HASH_LABEL } from './daemon.ts';
import type { SyncContext } from './context.ts';

interface ApiCall {
  readonly request: Write;
  /** An answer without an entry fails the sync. */
  readonly on: Partial<Record<ReturnType<typeof answerKind>, (answer: WriteResult) => Next>>;
}
type Next = ApiCall | { readonly current: ControllerRevision } | SyncError;

function createCall(set: DaemonSet, draft: ControllerRevision): ApiCall {
  const { name: setName = '', namespace = '', annotations } = set.metadata;
  const template = set.spec?.template ?? {};
  const cachedCount = set.status?.collisionCount;
  const hash = computeHash(template, cachedCount);
  const name = `${setName}-${hash}`;
  const labels = { ...template.metadata?.labels, [HASH_LABEL]: hash };
  const metadata = { name, namespace, labels, ...(annotations && { annotations }), ownerReferences: [controllerRef(set)] };

  // A higher collision count gives the next sync another hash.
  const raiseCollisionCount = (fresh: DaemonSet, failure: SyncError): ApiCall => {
    const counted = { ...fresh, status: { ...fresh.status, collisionCount: (cachedCount ?? 0) + 1 } };
    return { request: write('countCollision', updateRequest(DAEMON_SETS, counted, 'status')), on: { success: () => failure } };
  };
  const staleCountError = ({ status }: DaemonSet): SyncError =>
    new SyncError(
      `found a stale collision count (${cachedCount}, expected ${status?.collisionCount}) of DaemonSet "${setName}" while processing; will retry until it is updated`,
    );
  const handleCollision = (failure: SyncError): ApiCall => ({
    request: write('refetch', getRequest(DAEMON_SETS, namespace, setName)),
    on: {
      success: ({ body }) =>
        (body as DaemonSet).status?.collisionCount === cachedCount
          ? raiseCollisionCount(body as DaemonSet, failure)
          : staleCountError(body as DaemonSet),
    },
  });
  const compareWithExisting = (refusal: WriteResult): ApiCall => ({
    request: write('getRevision', getRequest(CONTROLLER_REVISIONS, namespace, name)),
    on: {
      success: ({ body }) =>
        holds(body as ControllerRevision, draft.data) ? { current: body as ControllerRevision } : handleCollision(toSyncError(refusal)),
    },
  });
  return {
    request: write('createRevision', createRequest(CONTROLLER_REVISIONS, { ...draft, metadata }, namespace)),
    on: { success: ({ body }) => ({ current: body as ControllerRevision }), alreadyExists: compareWithExisting },
  };
}

/** `draft` supplies the revision number and the template data; the metadata is added here. Throws SyncError. */
export function createRevision({ set, steps }: SyncContext, draft: ControllerRevision): ControllerRevision {
  steps.action('createRevision', { revision: draft.revision });
  let next: Next = createCall(set, draft);
  while ('request' in next) {
    const answer: WriteResult = steps.attempt(next.request);
    next = (next.on[answerKind(answer)] ?? toSyncError)(answer);
  }
  if (next instanceof SyncError) throw next;
  return next.current;
}
