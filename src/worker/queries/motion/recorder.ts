// Moves the session from wave to wave, and takes a keyframe after each, and a few within each wait.
import type { ClusterAnswer, ClusterQuery } from '#protocol/cluster.ts';
import type { Keyframe, MotionEvent } from '#protocol/motion.ts';
import { keyOf } from '#sim/api/meta.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { Session } from '#sim/session.ts';
import type { KeyValue } from '#sim/wire/etcd.ts';
import type { HeldBack } from '../../story/reveal.ts';
import { clusterAnswer } from '../cluster/index.ts';
import { podPartsAnswer } from '../pod-parts.ts';
import { KeyframeReader, type MotionSource } from './keyframes.ts';
import type { TimedEvent } from './timed-event.ts';
import type { Wave } from './waves.ts';

/** The effects of an event are those that follow it within this time. A longer silence is a wait. */
const SETTLE_US = 1_200_000;
const WAIT_FROM_US = 1_000_000;
/** A wait of this length has keyframes at even distances, so that levels and counts run. Only the first few waits get them. */
const SAMPLED = { fromUs: 8_000_000, parts: 4, waits: 5 };
/** A wait has keyframes for this many changes that no event has caused, such as a pod's end. */
const CHANGES_MAX = 3;
const OPENABLE_PODS_MAX = 8;
const PRINTED_LETTERS_MAX = 4_000;

export const NO_CAUSE = { named: { kind: 'none' } };
const WAIT: MotionEvent = { type: 'wait' };

export function timeAt({ kernel: { trace } }: Session, position: number): number {
  return trace.get(trace.idAt(position))?.deliverUs ?? 0;
}

/** Returns the last position up to `limit` that lies at or before a time. It is at least the playhead. */
function positionAt(session: Session, atUs: number, limit: number): number {
  let [low, high] = [session.position, limit];
  while (low < high) {
    const middle = (low + high + 1) >>> 1;
    if (timeAt(session, middle) <= atUs) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Returns the first version of an event's pod that shows anything of the event. */
function firstVersionAfter({ pod, position }: TimedEvent): readonly KeyValue[] {
  const write = pod?.life.versions.after(position - 1)?.value;
  return write ? [{ key: `/registry/pods/${keyOf(write.object)}`, modRevision: write.revision, value: write.object } as KeyValue] : [];
}

/** The picture may open any pod, and cannot ask the worker while a motion plays. */
function withParts(answer: ClusterAnswer, kernel: Kernel, { layers = [] }: ClusterQuery): ClusterAnswer {
  if (answer.pods.length > OPENABLE_PODS_MAX) return answer;

  const withProcesses = layers.includes('processes') || layers.includes('process-ids');
  return { ...answer, parts: Object.fromEntries(answer.pods.map(({ key }) => [key, podPartsAnswer(kernel, key, withProcesses).parts])) };
}

export class ClusterRecorder {
  /** The positions of the pods' writes, in order. */
  podWrites: readonly number[] = [];
  /** The waves that are yet to be recorded. */
  waves: readonly Wave[] = [];
  private readonly session: Session;
  private readonly printedBy: MotionSource['printedBy'];
  private readonly reader: KeyframeReader;
  private readonly query: ClusterQuery;
  private readonly startPosition: number;
  private sampledWaits = 0;

  constructor(source: MotionSource, query: ClusterQuery) {
    this.session = source.session;
    this.printedBy = source.printedBy;
    this.reader = new KeyframeReader(source);
    this.query = query;
    this.startPosition = source.session.position;
  }

  /** Takes a keyframe at the playhead. An input that waits there counts only at the start, where it is the one to be played. */
  take(event?: MotionEvent, heldBack = this.heldBack()): Keyframe {
    const { session } = this;
    const since = this.query.since ?? (session.position > this.startPosition ? 'lastPlayed' : undefined);
    const query = { ...this.query, since, cause: NO_CAUSE };
    return this.reader.take(
      heldBack,
      (picture, told) => withParts(clusterAnswer(session, picture, query, told), told?.kernel ?? session.kernel, query),
      event,
    );
  }

  /** Records the next wave, and the wait before it. Its effects end at `limit`. */
  recordWave(limit: number): readonly Keyframe[] {
    const { session } = this;
    const [wave, ...later] = this.waves;
    if (!wave) return [];

    const [{ position: first, inputIndex }] = wave;
    const waiting = this.recordWait(first - 1, timeAt(session, first) - 1, inputIndex === undefined);
    this.waves = later;

    const end = Math.max(session.position, ...wave.map(({ position }) => position));
    const next = Math.min(limit + 1, ...later.flat().flatMap(({ position }) => (position > end ? position : [])));
    session.skipTo(Math.max(end, positionAt(session, timeAt(session, end) + SETTLE_US, next - 1)));

    const printed = inputIndex === undefined ? undefined : this.printedBy(inputIndex)?.slice(0, PRINTED_LETTERS_MAX);
    return [...waiting, this.take({ type: 'act', causes: wave.map(({ cause }) => cause), inputIndex, printed })];
  }

  /**
   * Goes on to a position and a time, before which no event lies. Returns no keyframes if that is too near to be a wait.
   * @param isAwaited the cluster itself acts at its end
   */
  recordWait(position: number, untilUs: number, isAwaited: boolean): readonly Keyframe[] {
    const { session } = this;
    const fromUs = session.kernel.nowUs;
    if (position < session.position || untilUs - fromUs < WAIT_FROM_US) return [];

    const parts = isAwaited && untilUs - fromUs >= SAMPLED.fromUs && this.sampledWaits++ < SAMPLED.waits ? SAMPLED.parts : 1;
    const even = Array.from({ length: parts }, (_, part) => fromUs + Math.round(((untilUs - fromUs) * (part + 1)) / parts));
    const timesUs = [...new Set([...this.changesBefore(position).filter((atUs) => atUs < untilUs), ...even])].sort((a, b) => a - b);

    return timesUs.map((atUs) => {
      session.skipTo(positionAt(session, atUs, position));
      session.advanceTo(session.position, Math.min(atUs, session.nextTimeUs - 1));
      return this.take(WAIT);
    });
  }

  /** Lists the times at which the first few bursts of the pods' writes after the playhead have settled. */
  private changesBefore(limit: number): readonly number[] {
    const { session } = this;
    const settled: number[] = [];

    for (const position of this.podWrites.filter((each) => each > session.position && each <= limit)) {
      const atUs = timeAt(session, position);
      if (atUs > (settled.at(-1) ?? 0)) settled.push(atUs + SETTLE_US / 2);
    }
    return settled.slice(0, CHANGES_MAX);
  }

  /** Holds back the pods of those later waves that have begun already. */
  private heldBack(): HeldBack | undefined {
    const begun = this.waves.flat().filter(({ position }) => position <= this.session.position);
    const versions = begun.flatMap(firstVersionAfter).sort((a, b) => b.modRevision - a.modRevision);
    const earliest = [...new Map(versions.map((version) => [version.key, version])).values()];
    return earliest.length > 0 ? { versions: earliest, podPositions: new Map() } : undefined;
  }
}
