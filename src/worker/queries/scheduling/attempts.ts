// Queries about scheduling attempts: listing them, and recomputing one in full.
import type { MessageId } from '#sim/kernel/actor.ts';
import { podInfoOf } from '#sim/scheduler/pod-info.ts';
import { backoffEndUs } from '#sim/scheduler/queue.ts';
import type { SchedulerState } from '#sim/scheduler/state.ts';
import { NAME } from '#sim/scheduler/state.ts';
import { NO_EDITS, replayDecision } from '#sim/scheduler/what-if.ts';
import type { Session } from '#sim/session.ts';
import { EXAMPLE_ATTEMPT } from '#protocol/scheduling.ts';
import type { Attempt } from '#sim/scheduler/framework/attempt.ts';
import type { DecisionMoment } from './decision-moment.ts';
import { exampleCluster } from './lazy-example.ts';
import { isUncounted, placementConstraints, nodesOf, otherRequestsOf } from './attempt-facts.ts';
import { tiedVolumes } from './attempt-volumes.ts';
import { rankedDecisions, tracedAttempts } from '../../reading/decisions.ts';
import type { TracedAttempt } from '../../reading/decisions.ts';
import { attemptMoment } from '../../reading/moments.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import { uneditedBuiltIns } from '../../reading/user-objects.ts';
import { narrate } from '../../presenters/index.ts';
import type { AttemptAnswer, AttemptSummary, AttemptsAnswer, FoundAttempt, NodeObjectAnswer, QueuePlace } from '#protocol/index.ts';
import { activeInstance } from '#sim/control-plane.ts';

// ---------------------------------------------------------------- attempt list

/** Lists a pod's attempts, newest first. An empty `pod` selects all pods. With `rankedAfterUs`, it lists the decisions since then by rank. */
export function attemptsAnswer(session: Session, pod: string, limit: number, rankedAfterUs?: number): AttemptsAnswer {
  const { trace } = session.kernel;
  const endUs = trace.get(trace.idAt(session.endPosition))?.deliverUs ?? Infinity;
  const isBuiltIn = uneditedBuiltIns(new ClusterReader(session.kernel));
  const attempts = tracedAttempts(session.kernel, (key) => (pod === '' ? !isBuiltIn(key) : key === pod), endUs);
  const listed = rankedAfterUs === undefined ? attempts.toReversed() : decisionsSince(session, attempts, rankedAfterUs);
  return {
    type: 'attempts',
    pod,
    attempts: listed.slice(0, limit).map((each) => summaryOf(session, each)),
    place: pod === '' ? undefined : queuePlaceOf(session, pod),
  };
}

/** Ranks the decisions since a time or, if there are none, those of the last input that caused any. */
function decisionsSince(session: Session, attempts: readonly TracedAttempt[], afterUs: number): readonly TracedAttempt[] {
  const newestUs = attempts.at(-1)?.atUs ?? 0;
  const sinceUs = newestUs > afterUs ? afterUs : (session.log.findLast(({ atUs }) => atUs < newestUs)?.atUs ?? -1);
  const triedBefore = new Set(attempts.filter(({ atUs }) => atUs <= sinceUs).map(({ explanation }) => explanation.attempt.uid));

  // A pod that was Pending already, or has been deleted since, is not what the action has led to.
  const isResult = ({ atUs, explanation: { attempt } }: TracedAttempt): boolean => {
    if (attempt.node || attempt.preemption?.nominated) return true;
    const isWaiting = atUs > session.kernel.nowUs || queuePlaceOf(session, attempt.pod) !== undefined;
    return isWaiting && !triedBefore.has(attempt.uid);
  };
  const decisions = rankedDecisions(attempts.filter(({ atUs }) => atUs > sinceUs));
  return decisions.some(isResult) ? decisions.filter(isResult) : decisions;
}

function summaryOf({ kernel }: Session, { id: messageId, atUs, explanation }: TracedAttempt): AttemptSummary {
  const { attempt, attempts, wokenBy, backoff, causedBy, summary } = explanation;
  const cause = kernel.trace.get(causedBy);
  return {
    messageId,
    atUs,
    later: atUs > kernel.nowUs,
    pod: attempt.pod,
    attempts,
    wokenBy,
    backoff,
    causedBy,
    cause: cause && cause.from !== cause.to ? narrate(kernel, cause) : undefined,
    outcome: attempt.outcome,
    node: attempt.node ?? '',
    nodes: summary.nodes,
    feasible: summary.feasible,
    message: attempt.message ?? '',
    victims: attempt.preemption?.nominated?.pods.map((info) => info.key) ?? [],
    nominated: attempt.preemption?.nominated?.node ?? '',
  };
}

function queuePlaceOf({ kernel }: Session, pod: string): QueuePlace | undefined {
  const state = kernel.stateOf(activeInstance(kernel, NAME)) as SchedulerState | undefined;
  const found = state?.queue.find(pod);
  if (!state || !found) return undefined;
  const { epochUs } = kernel.config;
  const { place, item } = found;
  const endUs =
    place === 'backoff' ? backoffEndUs(item, state.queueContext({ unixUs: epochUs + kernel.nowUs, messageId: 0 })) - epochUs : undefined;
  return {
    place: item.gatedBy ? 'gated' : place,
    attempts: item.attempts,
    plugins: item.unschedulablePlugins,
    gatedBy: item.gatedBy?.reasons.join(', ') ?? '',
    endUs,
  };
}

// ---------------------------------------------------------------- one attempt

export function momentOf(session: Session, messageId: MessageId): DecisionMoment | undefined {
  return messageId === EXAMPLE_ATTEMPT ? exampleCluster.get().exampleMoment() : attemptMoment(session, messageId);
}

/** Adds to an attempt the pod and the nodes from which it was made. */
export function describeAttempt({ state, pod, atUs, explanation, usage }: DecisionMoment, attempt: Attempt): FoundAttempt {
  const framework = state.frameworkFor(pod);
  const { requests } = podInfoOf(pod);
  return {
    atUs,
    pod,
    attempt,
    attempts: explanation.attempts,
    wokenBy: explanation.wokenBy,
    backoff: explanation.backoff,
    nodes: nodesOf(state, pod, usage),
    otherRequests: otherRequestsOf(pod),
    isUncounted: isUncounted(pod),
    volumes: tiedVolumes(pod, state.listers).map(({ volume }) => volume),
    requests: { cpu: requests.get('cpu'), memory: requests.get('memory') },
    asks: placementConstraints(pod),
    profile: framework?.schedulerName ?? '',
    filters: framework?.filter.map(({ plugin }) => plugin.name) ?? [],
    weights: Object.fromEntries(framework?.score.map(({ plugin, weight }) => [plugin.name, weight]) ?? []),
  };
}

/** Recomputes an attempt's full table from the scheduler's state just before it. */
export function attemptAnswer(session: Session, messageId: MessageId): AttemptAnswer {
  const moment = momentOf(session, messageId);
  const decided = moment && replayDecision(moment, NO_EDITS);
  return { type: 'attempt', messageId, found: decided && 'outcome' in decided ? describeAttempt(moment, decided) : undefined };
}

/** Returns the scheduler's present state, or undefined while it does not run. */
export function presentState({ kernel }: Session, messageId: MessageId): SchedulerState | undefined {
  if (messageId === EXAMPLE_ATTEMPT) return exampleCluster.get().exampleMoment().state;
  return kernel.stateOf(activeInstance(kernel, NAME)) as SchedulerState | undefined;
}

/** Returns a node as the scheduler saw it during that attempt, or as it sees it now. */
export function nodeObjectAnswer(session: Session, messageId: MessageId, node: string, isPresent = false): NodeObjectAnswer {
  const state = isPresent ? presentState(session, messageId) : momentOf(session, messageId)?.state;
  return { type: 'nodeObject', messageId, node, object: state?.cache.node(node)?.node };
}
