// Queries about scheduling attempts: listing them, recomputing one in full, and recomputing one with what-if edits.
import type { Node, Pod } from '#sim/api/generated/types.ts';
import { documentOf } from '#lib/go/json.ts';
import { decodeBody } from '#sim/api/decode-body.ts';
import { byKind } from '#sim/api/kinds/index.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import type { MessageId } from '#sim/kernel/actor.ts';
import { podInfoOf } from '#sim/scheduler/pod-info.ts';
import { backoffEndUs } from '#sim/scheduler/queue.ts';
import type { SchedulerState } from '#sim/scheduler/state.ts';
import { NAME } from '#sim/scheduler/state.ts';
import { NO_EDITS, replayDecision } from '#sim/scheduler/what-if.ts';
import type { SchedulingEdits } from '#sim/scheduler/what-if.ts';
import type { Session } from '#sim/session.ts';
import { parseManifest } from '#workstation/kubectl/manifest.ts';
import { EXAMPLE_ATTEMPT } from '#protocol/scheduling.ts';
import type { Attempt } from '#sim/scheduler/framework/attempt.ts';
import type { DecisionMoment } from './decision-moment.ts';
import { exampleCluster } from './lazy-example.ts';
import { isUncounted, placementConstraints, nodesOf, otherRequestsOf } from './attempt-facts.ts';
import { tiedVolumes } from './attempt-volumes.ts';
import { configurationOf, withoutKubectlPrefix } from './configuration.ts';
import { lineOfField } from '#lib/yaml/locate-field.ts';
import { rankedDecisions, tracedAttempts } from '../../reading/decisions.ts';
import type { TracedAttempt } from '../../reading/decisions.ts';
import { attemptMoment } from '../../reading/moments.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import { uneditedBuiltIns } from '../../reading/user-objects.ts';
import { narrate } from '../../presenters/index.ts';
import type {
  AttemptAnswer,
  AttemptSummary,
  AttemptsAnswer,
  EditProblem,
  FoundAttempt,
  NodeObjectAnswer,
  QueuePlace,
  WhatIfAnswer,
  WhatIfEdits,
} from '#protocol/index.ts';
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

/** Returns a node as the scheduler saw it during that attempt. */
export function nodeObjectAnswer(session: Session, messageId: MessageId, node: string): NodeObjectAnswer {
  return { type: 'nodeObject', messageId, node, object: momentOf(session, messageId)?.state.cache.node(node)?.node };
}

// ---------------------------------------------------------------- what if

/** Recomputes an attempt with edits, without changing the session. Returns the problems instead if the edits are invalid. */
export function whatIfAnswer(session: Session, messageId: MessageId, wanted: WhatIfEdits): WhatIfAnswer {
  const moment = momentOf(session, messageId);
  if (!moment) return { type: 'whatIf', messageId, attempt: undefined, problems: [] };
  const problems: EditProblem[] = [];
  const edits = editsOf(moment, wanted, problems);
  const decided = problems.length === 0 ? replayDecision(moment, edits) : undefined;
  if (decided && 'outcome' in decided) return { type: 'whatIf', messageId, attempt: decided, problems };
  if (decided)
    problems.push({ where: 'pod', name: moment.pod.metadata.name ?? '', field: decided.field, message: decided.message, line: 0 });
  return { type: 'whatIf', messageId, attempt: undefined, problems };
}

function editsOf(
  moment: DecisionMoment,
  { pod, nodes, configuration, weights, disabled }: WhatIfEdits,
  problems: EditProblem[],
): SchedulingEdits {
  const known = (name: string): Node | undefined => moment.state.cache.node(name)?.node;
  return {
    weights,
    disabled,
    pod: pod === undefined ? undefined : (readObject('pod', pod, moment.pod, moment.pod.metadata.name ?? '', problems) as Pod | undefined),
    nodes: nodes.flatMap(({ name, text }) => {
      const node = readObject('node', text, known(name), name, problems) as Node | undefined;
      return node ? [node] : [];
    }),
    configuration: configuration === undefined ? undefined : configurationOf(configuration, problems),
  };
}

/**
 * Parses and validates an edited Pod or Node as the API server would. The identity and any omitted status fields come from `original`,
 * because the text shows only the fields that a user would edit.
 */
export function readObject(
  where: 'pod' | 'node',
  text: string,
  original: ApiObject | undefined,
  name: string,
  problems: EditProblem[],
): ApiObject | undefined {
  const problem = (field: string, message: string, line = 0): undefined => {
    problems.push({ where, name, field, message, line });
  };
  const {
    documents: [first],
    problems: [broken],
  } = parseManifest({ name, text });
  if (broken) return problem('', withoutKubectlPrefix(broken.message), broken.line);
  const kind = byKind('v1', where === 'pod' ? 'Pod' : 'Node');
  if (!first || !kind) return problem('', 'the text is empty');
  const decoded = decodeBody(
    { text, document: documentOf(first.object) },
    { group: kind.group, version: kind.version, kind: kind.kind, schema: kind.schema },
    'Strict',
  );
  if (!decoded.ok) return problem('', decoded.message);
  const object = kind.applyDefaults(withIdentity(decoded.object, original));
  const [refusal] = kind.validate(object);
  return refusal ? problem(refusal.path, refusal.message, lineOfField(text, refusal.path)) : object;
}

function withIdentity(edited: ApiObject, original: ApiObject | undefined): ApiObject {
  if (!original) return edited;
  const { labels, annotations } = edited.metadata ?? {};
  const status = { ...(Reflect.get(original, 'status') as object | undefined), ...(Reflect.get(edited, 'status') as object | undefined) };
  return { ...original, ...edited, metadata: { ...original.metadata, labels, ...(annotations && { annotations }) }, status } as ApiObject;
}
