// Creates the PersistentVolumeClaims of a StatefulSet's pod and corrects their owners. A table says how each outcome is reported.
import type { PersistentVolumeClaim, Pod } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import { PERSISTENT_VOLUME_CLAIMS } from '../../api/resources.ts';
import { createRequest, updateRequest } from '../../client/requests.ts';
import { errorText, isAlreadyExists, isSuccess } from '../api-errors.ts';
import type { EventDraft, Write } from '../controller.ts';
import { SyncError } from '../steps.ts';
import { write } from '../writes.ts';
import { ownershipOf } from './retention.ts';
import type { Ownership } from './retention.ts';
import { slotOf } from './slots.ts';
import { saveOne } from './context.ts';
import type { Failure, SyncContext } from './context.ts';

export type ClaimStep = 'createClaims' | 'setClaimOwners';

/** A task without a write only reports what the cache shows. */
interface ClaimTask {
  readonly topic: 'terminating' | 'missing' | 'otherController' | 'wrongOwners';
  readonly claim: PersistentVolumeClaim;
  readonly write?: Write;
}

interface MessageParts {
  readonly claim: string;
  /** `Pod P in StatefulSet S`. */
  readonly podAndSet: string;
  readonly error: string;
}

interface Report {
  readonly topic: ClaimTask['topic'];
  /** The outcomes that are reported in this way. */
  readonly outcomes: readonly ('done' | 'alreadyExists' | 'refused')[];
  /** Without an event, the text becomes the sync's error. */
  readonly event?: Pick<EventDraft, 'type' | 'reason'>;
  text(parts: MessageParts): string;
}

const REPORTS: readonly Report[] = [
  { topic: 'terminating', outcomes: ['done'], text: ({ claim }) => `pvc ${claim} is being deleted` },
  { topic: 'missing', outcomes: ['alreadyExists', 'refused'], text: ({ claim, error }) => `failed to create PVC ${claim}: ${error}` },
  {
    topic: 'missing',
    outcomes: ['done'],
    event: { type: 'Normal', reason: 'SuccessfulCreate' },
    text: ({ claim, podAndSet }) => `Create Claim ${claim} ${podAndSet} success`,
  },
  {
    topic: 'missing',
    outcomes: ['refused'],
    event: { type: 'Warning', reason: 'FailedCreate' },
    text: ({ claim, podAndSet, error }) => `Create Claim ${claim} for ${podAndSet} failed error: ${error}`,
  },
  {
    topic: 'otherController',
    outcomes: ['done'],
    event: { type: 'Warning', reason: 'ConflictingController' },
    // The real controller misspells "managing".
    text: ({ claim }) =>
      `PersistentVolumeClaim ${claim} has a conflicting OwnerReference that acts as a manging controller, the retention policy is ignored for this claim`,
  },
  {
    topic: 'wrongOwners',
    outcomes: ['alreadyExists', 'refused'],
    text: ({ claim, error }) => `could not update claim ${claim} for delete policy ownerRefs: ${error}`,
  },
];

const cached = ({ steps, caches }: SyncContext, claim: PersistentVolumeClaim): PersistentVolumeClaim | undefined =>
  steps.remember(() => caches.claim(keyOf(claim)));

/** The ownership of those of the pod's claims that the cache holds now. */
export function claimOwnerships(context: SyncContext, pod: Pod): readonly Ownership[] {
  const stored = slotOf(context.set, pod).claims.flatMap((claim) => cached(context, claim) ?? []);
  return stored.map((claim) => ownershipOf(claim, context.set, pod));
}

function creationTasks(claim: PersistentVolumeClaim, stored: PersistentVolumeClaim | undefined): readonly ClaimTask[] {
  if (stored) return stored.metadata.deletionTimestamp === undefined ? [] : [{ topic: 'terminating', claim }];
  const request = createRequest(PERSISTENT_VOLUME_CLAIMS, claim, claim.metadata.namespace ?? '');
  return [{ topic: 'missing', claim, write: write('createClaim', request) }];
}

function ownershipTasks({ claim, hasOtherController, correctedOwners }: Ownership): readonly ClaimTask[] {
  const warnings: readonly ClaimTask[] = hasOtherController ? [{ topic: 'otherController', claim }] : [];
  if (!correctedOwners) return warnings;
  const request = updateRequest(PERSISTENT_VOLUME_CLAIMS, { ...claim, metadata: { ...claim.metadata, ownerReferences: correctedOwners } });
  return [...warnings, { topic: 'wrongOwners', claim, write: write('ownClaim', request) }];
}

/** Runs a task, records its events and returns its problems. */
function run(context: SyncContext, pod: Pod, task: ClaimTask): readonly string[] {
  const { set, steps } = context;
  const answer = task.write && saveOne(context, 'persistentvolumeclaims', task.write);
  const outcome = !answer || isSuccess(answer) ? 'done' : isAlreadyExists(answer) ? 'alreadyExists' : 'refused';
  const parts = {
    claim: task.claim.metadata.name ?? '',
    podAndSet: `Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name}`,
    error: answer ? errorText(answer) : '',
  };
  const reports = REPORTS.filter(({ topic, outcomes }) => topic === task.topic && outcomes.includes(outcome));
  for (const report of reports) if (report.event) steps.event({ about: set, ...report.event, message: report.text(parts) });
  return reports.filter(({ event }) => !event).map((report) => report.text(parts));
}

/** Tries to create every missing claim, even after a failure. The correction of owners ends at the first problem. */
export function syncClaims(context: SyncContext, pod: Pod, step: ClaimStep): Failure {
  const attempt = (task: ClaimTask): readonly string[] => run(context, pod, task);
  const problems =
    step === 'createClaims'
      ? slotOf(context.set, pod).claims.flatMap((claim) => creationTasks(claim, cached(context, claim)).flatMap(attempt))
      : claimOwnerships(context, pod)
          .flatMap(ownershipTasks)
          .reduce<readonly string[]>((found, task) => (found.length > 0 ? found : attempt(task)), []);
  return problems.length === 0 ? undefined : new SyncError(problems.length === 1 ? problems.join('') : `[${problems.join(', ')}]`);
}
