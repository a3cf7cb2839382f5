// The state of one sync of a ReplicaSet or ReplicationController, and how each response of the API server changes it.
import { isPodReady } from '../../api/conditions.ts';
import type { Pod, ReplicaSetStatus } from '../../api/generated/types.ts';
import { controllerOf, keyFor } from '../../api/meta.ts';
import { hasLabels } from '../../api/selectors.ts';
import { errorText, isInvalid, isNamespaceTerminating, isNotFound, isSuccess } from '../api-errors.ts';
import type { EventDraft, Scope, WriteResult } from '../controller.ts';
import { adoptionError } from '../owners.ts';
import { isAvailable } from '../pods.ts';
import type { PodSet, PodSetKind } from './kind.ts';
import type { PodSetState } from './state.ts';
import type { Counts } from './status.ts';

export interface SyncContext {
  readonly kind: PodSetKind;
  readonly key: string;
  readonly state: PodSetState;
  readonly scope: Scope;
}

/** Plain data. Each round works on a copy, because a checkpoint may hold the last one. */
export interface SyncState {
  /** As it was cached when the sync began. */
  readonly set: PodSet;
  /** Whether the cache had caught up with the creations and deletions of earlier syncs. */
  readonly isCacheCurrent: boolean;
  /** When the next ready pod becomes available, in Unix microseconds; 0 if unknown. */
  readonly nextAvailableUs: number;
  /** The active pods without a controller that the set selects, by name. */
  readonly orphans: ReadonlyMap<string, Pod>;
  /** The set's own active pods that it does not select. */
  readonly toRelease: readonly Pod[];
  readonly adopted: Pod[];
  counts: Counts;
  /** Why the set must not adopt. */
  ownerError: string | undefined;
  /** Errors that end the sync at once. */
  fatalError: string | undefined;
  /** The first error from creating or deleting pods. It goes into the status. */
  failure: string | undefined;
  /** The status that the server refused, until it is stored. */
  unsavedStatus: ReplicaSetStatus | undefined;
  /** The newest version of the set that the sync has seen. */
  latest: PodSet;
}

type Purpose = 'recheckOwner' | 'releasePod' | 'adoptPod' | 'createPod' | 'deletePod' | 'updateStatus' | 'refetch';
type Effect = (sync: SyncState, answer: WriteResult, context: SyncContext) => void;

interface ResponseHandler {
  readonly success?: Effect;
  readonly failure: Effect;
  /** Takes the request off the expectations after any failure, because no watch will show its effect. */
  readonly cancelExpectation?: (answer: WriteResult, context: SyncContext) => void;
  /** A failure that neither counts as one nor is reported. */
  readonly isIgnored?: (answer: WriteResult) => boolean;
  /** The reasons of the events and the starts of their messages. */
  readonly events?: Readonly<Record<'Normal' | 'Warning', readonly [reason: string, prefix: string]>>;
}

const abort: Effect = (sync, answer) => {
  sync.fatalError = sync.fatalError === undefined ? errorText(answer) : `${sync.fatalError}, ${errorText(answer)}`;
};

const countAdopted: Effect = (sync, answer, { scope }) => {
  const { counts, set, orphans } = sync;
  const pod = orphans.get(answer.write.spec.name) as Pod;
  sync.adopted.push(pod);
  sync.counts = {
    replicas: counts.replicas + 1,
    fullyLabeled: counts.fullyLabeled + Number(hasLabels(pod.metadata.labels ?? {}, set.spec?.template?.metadata?.labels ?? {})),
    ready: counts.ready + Number(isPodReady(pod)),
    available: counts.available + Number(isAvailable(pod, set.spec?.minReadySeconds ?? 0, scope.unixUs)),
    terminating: counts.terminating,
  };
};

const HANDLERS: Readonly<Record<Purpose, ResponseHandler>> = {
  recheckOwner: {
    success: (sync, { body }) => (sync.ownerError = adoptionError(sync.set, body)),
    failure: (sync, answer) => (sync.ownerError = `can't recheck DeletionTimestamp: ${errorText(answer)}`),
  },
  releasePod: { failure: abort, isIgnored: (answer) => isNotFound(answer) || isInvalid(answer) },
  adoptPod: { success: countAdopted, failure: abort, isIgnored: isNotFound },
  createPod: {
    failure: (sync, answer) => (sync.failure ??= errorText(answer)),
    cancelExpectation: (answer, { key, state }) => state.expectations.creationObserved(key, isNamespaceTerminating(answer) ? 0 : 1),
    isIgnored: isNamespaceTerminating,
    events: { Normal: ['SuccessfulCreate', 'Created pod'], Warning: ['FailedCreate', 'Error creating'] },
  },
  deletePod: {
    failure: (sync, answer) => (sync.failure ??= `unable to delete pods: ${errorText(answer)}`),
    cancelExpectation: ({ write: { spec } }, { key, state }) => state.expectations.deletionObserved(key, keyFor(spec.namespace, spec.name)),
    isIgnored: isNotFound,
    events: { Normal: ['SuccessfulDelete', 'Deleted pod'], Warning: ['FailedDelete', 'Error deleting'] },
  },
  updateStatus: {
    success(sync, { body }) {
      sync.latest = body;
      sync.unsavedStatus = undefined;
    },
    failure(sync, answer, context) {
      if (sync.unsavedStatus) abort(sync, answer, context);
      sync.unsavedStatus = (answer.write.spec.body as PodSet).status;
    },
  },
  refetch: { success: (sync, { body }) => (sync.latest = body), failure: abort },
};

/** Records the resourceVersions that this round wrote, so that the next sync waits until the caches have them. */
function recordWrittenVersions({ set }: SyncState, answers: readonly WriteResult[], { kind, key, state }: SyncContext): void {
  const { uid = '' } = set.metadata;
  let newestPodVersion = 0;
  for (const answer of answers) {
    const { purpose } = answer.write;
    if (!isSuccess(answer) || purpose === 'deletePod') continue;
    if (purpose === 'updateStatus') state.consistency.wroteAt(key, uid, kind.plural, answer.body.metadata.resourceVersion);
    else if (purpose.endsWith('Pod') && controllerOf(answer.body)?.uid === uid)
      newestPodVersion = Math.max(newestPodVersion, Number(answer.body.metadata.resourceVersion));
  }
  if (newestPodVersion > 0) state.consistency.wroteAt(key, uid, 'pods', String(newestPodVersion));
}

/** Applies a round's responses to the sync's state, and returns the events that report them. */
export function applyResponses(sync: SyncState, answers: readonly WriteResult[], context: SyncContext): readonly EventDraft[] {
  const events: EventDraft[] = [];
  if (context.kind.readsOwnWrites) recordWrittenVersions(sync, answers, context);
  for (const answer of answers) {
    const { purpose, spec } = answer.write;
    const handler = HANDLERS[purpose as Purpose];
    const hasSucceeded = isSuccess(answer);
    if (!hasSucceeded) handler.cancelExpectation?.(answer, context);
    if (!hasSucceeded && handler.isIgnored?.(answer)) continue;
    const effect = hasSucceeded ? handler.success : handler.failure;
    effect?.(sync, answer, context);
    if (!handler.events) continue;
    const type = hasSucceeded ? 'Normal' : 'Warning';
    const [reason, prefix] = handler.events[type];
    const subject = hasSucceeded ? spec.name || answer.body.metadata.name : errorText(answer);
    events.push({ about: sync.set, type, reason, message: `${prefix}: ${subject}` });
  }
  return events;
}
