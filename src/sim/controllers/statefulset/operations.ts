// Carries out a StatefulSet's operations. Each is a series of stages, which its pods go through together.
//
// Example: creating web-0 first creates its claim data-web-0, then the pod, and then sets the claim's owners for the retention policy. If
// the claim cannot be created, the pod skips the other two stages, and a FailedCreate event says why.
import type { Pod } from '../../api/generated/types.ts';
import { keyOf } from '../../api/meta.ts';
import { PODS } from '../../api/resources.ts';
import { createRequest, deleteRequest, updateRequest } from '../../client/requests.ts';
import { isAlreadyExists, isNotFound } from '../api-errors.ts';
import type { Write, WriteResult } from '../controller.ts';
import { write } from '../writes.ts';
import { claimOwnerships, syncClaims } from './claims.ts';
import type { ClaimStep } from './claims.ts';
import type { Operation } from './plan.ts';
import { slotOf } from './slots.ts';
import { MAX_ATTEMPTS, failureOf, saveAll } from './context.ts';
import type { Failure, SyncContext } from './context.ts';

type Verb = 'Create' | 'Update' | 'Delete';

/** One pod's results in the stages so far. */
interface PodProgress {
  readonly pod: Pod;
  readonly errors: Partial<Record<ClaimStep | 'pod', Failure>>;
  /** The answer to the write of the pod itself. */
  answer?: WriteResult;
}

interface Stage {
  /** Either a step for the pod's claims, or the verb of a write of the pod itself. */
  readonly step: ClaimStep | Verb;
  /** Selects the pods that go through this stage. By default, those whose claims have had no error. */
  readonly appliesTo?: (progress: PodProgress, context: SyncContext) => boolean;
  /** The verb of the event that is recorded if the claim step fails: `Create` gives FailedCreate. */
  readonly claimErrorEvent?: Verb;
  /** The verb of the event that otherwise reports whether the pod's own write succeeded, in this stage or an earlier one. */
  readonly podEvent?: Verb;
}

interface Procedure {
  /** A pod that fails this test is skipped without an error. */
  readonly precondition?: (context: SyncContext, pod: Pod) => boolean;
  readonly stages: readonly Stage[];
}

const correctionsOf = ({ set }: SyncContext, pod: Pod): Partial<Pod> => slotOf(set, pod).corrections(pod);
const hasWrongOwners = (context: SyncContext, pod: Pod): boolean =>
  claimOwnerships(context, pod).some(({ correctedOwners }) => correctedOwners);
const hasNoClaimError = ({ errors }: PodProgress): boolean => !errors.createClaims && !errors.setClaimOwners;

const PROCEDURES: Readonly<Record<Exclude<Operation['type'], 'wait'>, Procedure>> = {
  create: {
    precondition: (context, pod) => !claimOwnerships(context, pod).some(({ isOwnedByPreviousPod }) => isOwnedByPreviousPod),
    stages: [
      { step: 'createClaims', claimErrorEvent: 'Create' },
      { step: 'Create' },
      {
        step: 'setClaimOwners',
        appliesTo: ({ answer }) => answer !== undefined && !isAlreadyExists(answer),
        claimErrorEvent: 'Update',
        podEvent: 'Create',
      },
    ],
  },
  delete: { stages: [{ step: 'Delete', podEvent: 'Delete' }] },
  updateClaimOwners: { precondition: hasWrongOwners, stages: [{ step: 'setClaimOwners' }] },
  createClaims: { stages: [{ step: 'createClaims' }, { step: 'setClaimOwners', claimErrorEvent: 'Update' }] },
  repair: {
    precondition: (context, pod) => Object.keys(correctionsOf(context, pod)).length > 0 || hasWrongOwners(context, pod),
    stages: [
      { step: 'createClaims', appliesTo: ({ pod }, context) => 'spec' in correctionsOf(context, pod), claimErrorEvent: 'Update' },
      { step: 'setClaimOwners', claimErrorEvent: 'Update' },
      { step: 'Update', podEvent: 'Update' },
    ],
  },
};

const POD_WRITES: Readonly<Record<Verb, (pod: Pod, context: SyncContext) => Write>> = {
  Create: (pod) => write('createPod', createRequest(PODS, pod, pod.metadata.namespace ?? '')),
  Update: (pod, context) => write('updatePod', updateRequest(PODS, { ...pod, ...correctionsOf(context, pod) })),
  Delete: ({ metadata }) => write('deletePod', deleteRequest(PODS, metadata.namespace ?? '', metadata.name ?? '')),
};

export function perform(context: SyncContext, operation: Operation, attempt = 1): Failure {
  if (operation.type === 'wait') {
    context.steps.action('waitForPod', { pod: operation.pod?.metadata.name ?? '', why: operation.why });
    return undefined;
  }
  const { precondition, stages } = PROCEDURES[operation.type];
  const pods = 'pods' in operation ? operation.pods : [operation.pod];
  const batch = pods.filter((pod) => precondition?.(context, pod) ?? true).map((pod): PodProgress => ({ pod, errors: {} }));
  if (batch.length === 0) return undefined;
  for (const { step, appliesTo = hasNoClaimError, claimErrorEvent, podEvent } of stages) {
    const inStage = batch.filter((progress) => appliesTo(progress, context));
    const isClaimStep = step === 'createClaims' || step === 'setClaimOwners';
    if (!isClaimStep) writePods(context, operation, step, inStage);
    for (const { pod, errors, answer } of inStage) {
      // After a conflict, the whole repair starts again with the pod as it is cached now.
      if (step === 'Update' && answer?.code === 409 && attempt < MAX_ATTEMPTS)
        return perform(context, { type: 'repair', pod: context.steps.remember(() => context.caches.pod(keyOf(pod))) ?? pod }, attempt + 1);
      const claimError = isClaimStep ? syncClaims(context, pod, step) : undefined;
      if (isClaimStep) errors[step] = claimError;
      const verb = claimError ? claimErrorEvent : podEvent;
      if (verb) recordEvent(context, verb, pod, claimError ?? errors.pod);
    }
  }
  // A failure to create any pod's claims takes precedence over all other errors.
  const errorsByPrecedence = [
    ...batch.map(({ errors }) => errors.createClaims),
    ...batch.map(({ errors }) => errors.pod ?? errors.setClaimOwners),
  ];
  return errorsByPrecedence.find(Boolean);
}

/** Sends one batch, and records each pod's response. */
function writePods(context: SyncContext, operation: Operation, verb: Verb, batch: readonly PodProgress[]): void {
  const writes = batch.map(({ pod }) => POD_WRITES[verb](pod, context));
  const why = operation.type === 'delete' && { why: operation.why };
  if (verb !== 'Update')
    for (const { pod } of batch) context.steps.action(`${operation.type}Pod`, { pod: pod.metadata.name ?? '', ...why });
  const answers = verb === 'Delete' ? context.steps.attemptAll(writes) : saveAll(context, 'pods', writes);
  for (const [at, progress] of batch.entries()) {
    const answer = answers[at] as WriteResult;
    progress.answer = answer;
    progress.errors.pod = verb === 'Delete' && isNotFound(answer) ? undefined : failureOf(answer);
  }
}

function recordEvent({ set, steps }: SyncContext, verb: Verb, pod: Pod, failure: Failure): void {
  const [type, result, ending] = failure
    ? (['Warning', 'Failed', `failed error: ${failure.message}`] as const)
    : (['Normal', 'Successful', 'successful'] as const);
  const message = `${verb} Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name} ${ending}`;
  steps.event({ about: set, type, reason: `${result}${verb}`, message });
}
