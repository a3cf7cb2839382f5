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
import { ownerships, syncClaims } from './claims.ts';
import type { ClaimNeed } from './claims.ts';
import type { Operation } from './plan.ts';
import { slotOf } from './slots.ts';
import { MAX_ATTEMPTS, failureOf, saveAll } from './work.ts';
import type { Failure, Work } from './work.ts';

type Verb = 'Create' | 'Update' | 'Delete';

/** One pod's results in the stages so far. */
interface PodProgress {
  readonly pod: Pod;
  readonly problems: Partial<Record<ClaimNeed | 'pod', Failure>>;
  /** The answer to the write of the pod itself. */
  answer?: WriteResult;
}

interface Stage {
  /** A need of the pod's claims, or a write of the pod. */
  readonly need: ClaimNeed | Verb;
  /** The pods that have this need. By default, those without a problem so far. */
  readonly appliesTo?: (progress: PodProgress, work: Work) => boolean;
  /** The event that reports a problem with the claims. */
  readonly claimEvent?: Verb;
  /** The event that otherwise reports the write of the pod. */
  readonly podEvent?: Verb;
}

interface Procedure {
  readonly accepts?: (work: Work, pod: Pod) => boolean;
  readonly stages: readonly Stage[];
}

const correctionsOf = ({ set }: Work, pod: Pod): Partial<Pod> => slotOf(set, pod).corrections(pod);
const hasWrongOwners = (work: Work, pod: Pod): boolean => ownerships(work, pod).some(({ correction }) => correction);
const hasNoClaimProblem = ({ problems }: PodProgress): boolean => !problems.existence && !problems.owners;

const PROCEDURES: Readonly<Record<Exclude<Operation['type'], 'wait'>, Procedure>> = {
  create: {
    accepts: (work, pod) => !ownerships(work, pod).some(({ awaitsDeletion }) => awaitsDeletion),
    stages: [
      { need: 'existence', claimEvent: 'Create' },
      { need: 'Create' },
      {
        need: 'owners',
        appliesTo: ({ answer }) => answer !== undefined && !isAlreadyExists(answer),
        claimEvent: 'Update',
        podEvent: 'Create',
      },
    ],
  },
  delete: { stages: [{ need: 'Delete', podEvent: 'Delete' }] },
  updateClaimOwners: { accepts: hasWrongOwners, stages: [{ need: 'owners' }] },
  createClaims: { stages: [{ need: 'existence' }, { need: 'owners', claimEvent: 'Update' }] },
  repair: {
    accepts: (work, pod) => Object.keys(correctionsOf(work, pod)).length > 0 || hasWrongOwners(work, pod),
    stages: [
      { need: 'existence', appliesTo: ({ pod }, work) => 'spec' in correctionsOf(work, pod), claimEvent: 'Update' },
      { need: 'owners', claimEvent: 'Update' },
      { need: 'Update', podEvent: 'Update' },
    ],
  },
};

const POD_WRITES: Readonly<Record<Verb, (pod: Pod, work: Work) => Write>> = {
  Create: (pod) => write('createPod', createRequest(PODS, pod, pod.metadata.namespace ?? '')),
  Update: (pod, work) => write('updatePod', updateRequest(PODS, { ...pod, ...correctionsOf(work, pod) })),
  Delete: ({ metadata }) => write('deletePod', deleteRequest(PODS, metadata.namespace ?? '', metadata.name ?? '')),
};

export function perform(work: Work, operation: Operation, attempt = 1): Failure {
  if (operation.type === 'wait') {
    work.steps.action('waitForPod', { pod: operation.pod?.metadata.name ?? '', why: operation.why });
    return undefined;
  }
  const { accepts, stages } = PROCEDURES[operation.type];
  const pods = 'pods' in operation ? operation.pods : [operation.pod];
  const batch = pods.filter((pod) => accepts?.(work, pod) ?? true).map((pod): PodProgress => ({ pod, problems: {} }));
  if (batch.length === 0) return undefined;
  for (const { need, appliesTo = hasNoClaimProblem, claimEvent, podEvent } of stages) {
    const due = batch.filter((progress) => appliesTo(progress, work));
    const isAboutClaims = need === 'existence' || need === 'owners';
    if (!isAboutClaims) writePods(work, operation, need, due);
    for (const { pod, problems, answer } of due) {
      if (need === 'Update' && answer?.code === 409 && attempt < MAX_ATTEMPTS)
        return perform(work, { type: 'repair', pod: work.steps.remember(() => work.caches.pod(keyOf(pod))) ?? pod }, attempt + 1);
      const problem = isAboutClaims ? syncClaims(work, pod, need) : undefined;
      if (isAboutClaims) problems[need] = problem;
      const verb = problem ? claimEvent : podEvent;
      if (verb) recordEvent(work, verb, pod, problem ?? problems.pod);
    }
  }
  const ranked = [...batch.map(({ problems }) => problems.existence), ...batch.map(({ problems }) => problems.pod ?? problems.owners)];
  return ranked.find(Boolean);
}

/** Sends one batch, and records each pod's response. */
function writePods(work: Work, operation: Operation, verb: Verb, batch: readonly PodProgress[]): void {
  const writes = batch.map(({ pod }) => POD_WRITES[verb](pod, work));
  const why = operation.type === 'delete' && { why: operation.why };
  if (verb !== 'Update') for (const { pod } of batch) work.steps.action(`${operation.type}Pod`, { pod: pod.metadata.name ?? '', ...why });
  const answers = verb === 'Delete' ? work.steps.attemptAll(writes) : saveAll(work, 'pods', writes);
  for (const [at, progress] of batch.entries()) {
    const answer = answers[at] as WriteResult;
    progress.answer = answer;
    progress.problems.pod = verb === 'Delete' && isNotFound(answer) ? undefined : failureOf(answer);
  }
}

function recordEvent({ set, steps }: Work, verb: Verb, pod: Pod, failure: Failure): void {
  const [type, result, ending] = failure
    ? (['Warning', 'Failed', `failed error: ${failure.message}`] as const)
    : (['Normal', 'Successful', 'successful'] as const);
  const message = `${verb} Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name} ${ending}`;
  steps.event({ about: set, type, reason: `${result}${verb}`, message });
}
