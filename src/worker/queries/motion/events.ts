// Lists every event of a range that the Cluster picture can play, in the order of the trace.
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { SessionInput } from '#protocol/index.ts';
import type { Trace } from '#sim/kernel/trace.ts';
import { EXIT_CODE_SIGKILL } from '#sim/node/runtime/state.ts';
import type { Candidate } from '../../reading/cause/candidate.ts';
import { podTarget } from '../../reading/cause/candidate.ts';
import { type CauseSources, otherEvents } from '../../reading/cause/choose.ts';
import { creations, requestOf } from '../../reading/cause/creations.ts';
import { placement } from '../../reading/cause/decisions.ts';
import { nodeAgentEvents } from '../../reading/cause/node-agents.ts';
import { API_SERVER, SCHEDULER, kubeletAfter, routeOf } from '../../reading/cause/route.ts';
import type { ScopedPod } from '../../reading/lanes/scope.ts';
import { heartbeatEvents } from './heartbeats.ts';
import { type TimedEvent } from './timed-event.ts';
import { userEvents } from './user-events.ts';

/** Of a longer run of the same deed, such as a refusal that is retried for minutes, only the first ones are played. */
const RUN_MAX: Readonly<Partial<Record<ClusterCause['kind'], number>>> = { probe: 2, measure: 2, refuse: 2, schedule: 2 };
/** A readiness probe that fails this soon after its container's start is no news. */
const STARTING_US = 4_000_000;
const ACTS_MAX = 300;

function causeOf(
  { kind, actor, target, deed, detail, amount, sum, tone, messageIds }: Candidate,
  route: ClusterCause['route'],
): ClusterCause {
  return { kind, actor, target, deed, detail, amount, sum, tone, messageIds, route };
}

/** A new pod's record travels as far as whoever acts on it next. */
function creationEvents({ pods, kernel }: CauseSources): readonly TimedEvent[] {
  return creations(pods, kernel, 'all').flatMap((creation) =>
    creation.batch.map((pod) => {
      const isFirst = creation.deed.code === 'replace' && creation.detail?.params?.['had'] === 0 && creation.batch.length > 1;
      const deed = isFirst ? ({ ...creation.deed, code: 'create' } as const) : creation.deed;
      const own = { ...creation, deed, target: podTarget(pod), position: pod.created.position };
      const route = routeOf(own, pods, kernel);
      const scheduler = route.indexOf(SCHEDULER);
      return { cause: causeOf(own, scheduler < 0 ? route : route.slice(0, scheduler + 1)), position: own.position, pod };
    }),
  );
}

/** The scheduler decides at home. Its decision travels once it is stored. */
function placementEvents({ history, scope, pods }: CauseSources): readonly TimedEvent[] {
  const { from, to } = scope.span;

  return history.placements.flatMap((record): readonly TimedEvent[] => {
    if (record.type !== 'attempt' || record.position <= from.position || record.position > to.position) return [];

    const pod = pods.find(({ uid }) => uid === record.explanation.attempt.uid);
    const [decision] = pod ? [placement(record, pod)].flat() : [];
    if (!pod || !decision) return [];

    const decided = { cause: causeOf(decision, [SCHEDULER]), position: record.position, pod };
    const node = decision.deed.params?.['node'];
    const binding = pod.life.versions.entries.find(({ value }) => node !== undefined && value.object.spec?.nodeName === node);
    if (!binding || binding.position > to.position) return [decided];

    const route = [SCHEDULER, API_SERVER, ...kubeletAfter(pod, binding.position)];
    return [decided, { cause: causeOf(decision, route), position: binding.position, pod }];
  });
}

/** The runtime reports a container's start or end one message after it has happened. */
function happenedAt(position: number, trace: Trace): number {
  const entry = trace.get(trace.idAt(position));
  return entry?.body.type === 'cri-container-event' ? trace.positionOf(entry.cause) : position;
}

function exitEvents(pod: ScopedPod, trace: Trace): readonly TimedEvent[] {
  return pod.life.containerEnds.within(pod.span).flatMap(({ position, value: end }) => {
    // A program that is killed has not acted.
    if (end.type !== 'exited' || end.exitCode === EXIT_CODE_SIGKILL) return [];

    const { exitCode, container } = end;
    const cause: ClusterCause = {
      kind: 'exit',
      actor: { type: 'program' },
      target: podTarget(pod),
      deed: { code: exitCode === 0 ? 'finish' : 'exit', params: { exitCode, container } },
      tone: exitCode === 0 ? 'good' : 'bad',
      messageIds: [],
      route: [{ type: 'pod', uid: pod.uid }],
    };
    return { cause, position: happenedAt(position, trace), pod };
  });
}

/** The resting picture says in hindsight that a budget has only delayed an eviction. */
function asItHappens(candidate: Candidate): Candidate {
  if (candidate.deed.code !== 'delayEviction') return candidate;
  return { ...candidate, deed: { code: 'refuseEviction' }, detail: { code: 'budget' }, tone: 'bad' };
}

function candidateEvents(sources: CauseSources): readonly TimedEvent[] {
  const { pods, kernel } = sources;
  const candidates = [...pods.flatMap((pod) => nodeAgentEvents(pod, kernel.trace, ACTS_MAX).toReversed()), ...otherEvents(sources)];

  const events = candidates.map(asItHappens).map((candidate): TimedEvent => {
    const { target } = candidate;
    const position = happenedAt(candidate.position, kernel.trace);
    const pod = pods.find(({ uid }) => target.type === 'pod' && uid === target.uid);
    return { cause: causeOf(candidate, routeOf(candidate, pods, kernel)), position, pod };
  });
  return events.filter((event) => event.cause.kind !== 'probe' || isTellingProbe(event));
}

/** Whether a probe says anything that the picture does not: it counts towards a threshold, or it decides whether the pod is ready. */
function isTellingProbe({ cause: { actor, detail, amount, messageIds, tone }, pod, position }: TimedEvent): boolean {
  if (amount) return messageIds.length <= amount.limit;
  if (tone === 'good') return actor.type === 'kubelet' && actor.probe !== 'liveness';
  if (detail?.code !== 'probeNotYet' || !pod) return true;

  const { acts } = pod.life;
  const start = acts.entries.findLast((act) => act.position <= position && (act.value.type === 'start' || act.value.type === 'restart'));
  return (acts.at(position)?.atUs ?? 0) - (start?.atUs ?? 0) > STARTING_US;
}

/** Shortens each run of one deed of one actor on one target. Failures that count towards a threshold all stay. */
function withShortRuns(events: readonly TimedEvent[]): readonly TimedEvent[] {
  const runs = new Map<string, { readonly deed: string; readonly length: number }>();

  return events.filter(({ cause: { kind, actor, target, deed, detail, amount }, inputIndex }) => {
    const series = JSON.stringify([target, actor, inputIndex]);
    const own = `${deed.code} ${detail?.code} ${kind === 'probe' ? amount?.value : ''}`;
    const latest = runs.get(series);
    const length = latest?.deed === own ? latest.length + 1 : 1;

    runs.set(series, { deed: own, length });
    return length <= (RUN_MAX[kind] ?? Infinity);
  });
}

export function listEvents(sources: CauseSources, inputs: readonly SessionInput[]): readonly TimedEvent[] {
  const ofCluster = [
    ...creationEvents(sources),
    ...placementEvents(sources),
    ...sources.pods.flatMap((pod) => exitEvents(pod, sources.kernel.trace)),
    ...candidateEvents(sources),
  ];

  // A request of the user's that has its own event, such as the deletion of a pod, is played as that.
  const messageIds = ofCluster.flatMap(({ cause }) => (cause.route[0]?.type === 'client' ? cause.messageIds : []));
  const ofUser = userEvents(sources, inputs, new Set(messageIds.map((id) => requestOf(sources.kernel, id)?.id)));

  const inputOf = ({ position }: TimedEvent): number => inputs.findLastIndex((input) => input.position < position);
  const withInput = (event: TimedEvent): TimedEvent =>
    event.cause.route[0]?.type === 'client' ? { ...event, inputIndex: inputOf(event) } : event;
  const events = [...ofUser, ...ofCluster.map(withInput)].sort((a, b) => a.position - b.position);
  return withShortRuns([...events, ...heartbeatEvents(events, sources)].sort((a, b) => a.position - b.position));
}
