// Records a motion of the Cluster view. Its events are played in the order of the trace, and the story's steps only divide them.
import { isSystemNamespace, workloadOf } from '#lib/kubernetes/workload.ts';
import type { ClusterAnswer, ClusterQuery } from '#protocol/cluster.ts';
import type { LaneMoment } from '#protocol/lanes.ts';
import type { Keyframe, MotionRecord } from '#protocol/motion.ts';
import { keyOf } from '#sim/api/meta.ts';
import type { Session } from '#sim/session.ts';
import { historyOf } from '../../reading/lanes/history.ts';
import { Scope } from '../../reading/lanes/scope.ts';
import { Picture } from '../../reading/picture.ts';
import type { ListedStep } from '../../story/storyteller.ts';
import { ToldCluster } from '../../story/told-cluster.ts';
import { clusterAnswer } from '../cluster/index.ts';
import { lanesAnswer } from '../lanes/answer.ts';
import { listEvents } from './events.ts';
import type { MotionSource } from './keyframes.ts';
import { ClusterRecorder, NO_CAUSE, timeAt } from './recorder.ts';
import { seatEvents } from './seat-events.ts';
import type { TimedEvent } from './timed-event.ts';
import { wavesOf } from './waves.ts';

/** Later waves get no keyframes of their own, and their effects appear with the ends of the story's steps. */
const WAVES_MAX = 160;

/** Lists the events that the story has told by the end of a step. It leaves those of the pods that it holds back to a later one. */
function eventsTold(
  session: Session,
  from: LaneMoment,
  { step, heldBack }: Pick<ListedStep, 'step' | 'heldBack'>,
  events: readonly TimedEvent[],
): readonly TimedEvent[] {
  const to = { position: step.toPosition, atUs: timeAt(session, step.toPosition) };
  const untold = heldBack && { hidden: heldBack.versions, podPositions: heldBack.podPositions };
  const toldUntil = new Map(
    Scope.over(session, { from, to }, untold)
      .pods()
      .map(({ uid, span }) => [uid, span.to.position]),
  );

  return events.filter(({ cause, pod, position }) => {
    const limit = pod ? toldUntil.get(pod.uid) : to.position;
    if (limit === undefined || position > to.position) return false;

    // A decision changes no object, so only the step that names it, or its binding, says that it has been told.
    const isDecision = cause.kind === 'schedule' && cause.route.length === 1;
    return isDecision ? limit === to.position || step.decisions !== undefined || isBoundBy(pod, limit) : position <= limit;
  });
}

const isBoundBy = (pod: TimedEvent['pod'], position: number): boolean =>
  pod?.life.versions.at(position)?.value.object.spec?.nodeName !== undefined;

/** Lists the events of the pods and the workloads that are drawn at the start or at the end. */
function drawnEvents(
  { session, inputs }: MotionSource,
  scope: Scope,
  answers: readonly ClusterAnswer[],
  showSystem: boolean,
): readonly TimedEvent[] {
  const hidden = new Set(answers.flatMap(({ hiddenPods }) => hiddenPods));
  const own = new Set(answers.flatMap(({ ownSystemWorkloads }) => ownSystemWorkloads));
  const pods = scope.pods().filter(({ write: { object } }) => {
    const isOwn = showSystem || !isSystemNamespace(object.metadata.namespace ?? '') || own.has(workloadOf(object));
    return isOwn && !hidden.has(keyOf(object));
  });

  const workloads = new Map(
    answers.flatMap((answer) => answer.workloads).map(({ workload, refusal }) => [workload, { isRefused: refusal !== undefined }]),
  );
  const sources = { kernel: session.kernel, history: historyOf(session), scope, pods, workloads };
  return [...seatEvents(sources), ...listEvents(sources, inputs)].sort((a, b) => a.position - b.position);
}

/** Records the waves up to the last one that a step has told, and then the time up to the step's end or the next wave. */
function recordStep(
  recorder: ClusterRecorder,
  session: Session,
  listed: ListedStep,
  told: readonly TimedEvent[],
  end: number,
): readonly Keyframe[] {
  const count = recorder.waves.findLastIndex((wave) => wave.every((event) => told.includes(event))) + 1;
  const keyframes = Array.from({ length: count }, () => recorder.recordWave(end)).flat();

  const position = Math.min(listed.step.toPosition, (recorder.waves[0]?.[0].position ?? Infinity) - 1);
  const waiting = recorder.recordWait(position, timeAt(session, position), listed.step.wait !== undefined);
  if (waiting.length > 0 || (position <= session.position && keyframes.length > 0)) return [...keyframes, ...waiting];

  session.skipTo(Math.max(position, session.position));
  return [...keyframes, recorder.take()];
}

/** Call it with the playhead at the start of the range. */
export function recordCluster(source: MotionSource, steps: readonly ListedStep[], query: ClusterQuery): MotionRecord {
  const { session } = source;
  const recorder = new ClusterRecorder(source, query);
  const { previous, episodeStart = 0 } = steps[0] ?? {};
  // A range that begins within an episode has the events that the story has held back until then.
  const from = previous
    ? { position: episodeStart, atUs: timeAt(session, episodeStart) }
    : { position: session.position, atUs: session.kernel.nowUs };
  const atStart = clusterAnswer(session, new Picture(), { ...query, cause: NO_CAUSE }, undefined);
  const last = steps.at(-1) as ListedStep;
  const end = last.step.toPosition;

  const { events, lanes, podWrites } = session.lookAhead(() => {
    const told = last.heldBack && new ToldCluster(session, last.heldBack);
    const since = query.since ?? 'lastPlayed';
    const answer = clusterAnswer(session, new Picture(), { ...query, since, cause: NO_CAUSE }, told);
    const scope = Scope.over(session, { from, to: { position: end, atUs: session.kernel.nowUs } });
    const all = drawnEvents(source, scope, [atStart, answer], query.showSystem);
    const earlier = previous ? eventsTold(session, from, previous, all) : [];
    return {
      events: eventsTold(session, from, last, all).filter((event) => !earlier.includes(event)),
      lanes: lanesAnswer(session, { type: 'lanes', since }, told).lanes,
      podWrites: scope.pods().flatMap(({ life }) => life.versions.within(scope.span).map(({ position }) => position)),
    };
  }, end);

  recorder.waves = wavesOf(events, (position) => timeAt(session, position)).slice(0, WAVES_MAX);
  recorder.podWrites = podWrites.sort((a, b) => a - b);

  const start = recorder.take();
  const recorded = steps.map((step) => {
    const keyframes = recordStep(recorder, session, step, eventsTold(session, from, step, events), end);
    if (step !== last) return { keyframes, frame: step.describe() };

    session.skipTo(end);
    return { keyframes: [...keyframes, recorder.take(undefined, last.heldBack)], frame: step.describe() };
  });
  return { start, steps: recorded, lanes };
}
