// Answers the query for a motion: it replays a range once, takes its keyframes, and returns to the playhead.
import type { MotionAnswer, MotionQuery, MotionRecord } from '#protocol/motion.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import type { ListedStep } from '../../story/storyteller.ts';
import { KeyframeReader, type MotionSource } from './keyframes.ts';
import { clusterMotion } from './lazy-modules.ts';

/** Beyond these, pods are drawn in groups, and a replay would keep the user waiting. */
const LIMITS = { pods: 90, nodes: 30, messages: 60_000, steps: 120 };

function isSmall({ session }: MotionSource): boolean {
  const cluster = new ClusterReader(session.kernel);
  return cluster.listAll('minions').length <= LIMITS.nodes && cluster.listAll('pods').length <= LIMITS.pods;
}

function stepEnds(source: MotionSource, steps: readonly ListedStep[], section: MotionQuery['section']): MotionRecord {
  const reader = new KeyframeReader(source, section);
  const start = reader.take(steps[0]?.previous?.heldBack);

  const ends = steps.map(({ step, heldBack, describe }) => {
    source.session.skipTo(step.toPosition);
    return { frame: describe(), keyframes: [reader.take(heldBack)] };
  });
  return { start, steps: ends, lanes: undefined };
}

export function motionAnswer(source: MotionSource, steps: readonly ListedStep[], { range, cluster, section }: MotionQuery): MotionAnswer {
  const { session } = source;
  const from = typeof range === 'object' ? range.from : (steps[0]?.step.fromPosition ?? 0);
  const to = steps.at(-1)?.step.toPosition ?? 0;

  // This is no seek of the user's, so it reports no progress.
  session.onSeek = undefined;
  const isShort = steps.length > 0 && steps.length <= LIMITS.steps && to - from <= LIMITS.messages;
  if (!isShort || !isSmall(source) || !session.lookAhead(() => isSmall(source), to)) return { type: 'motion', motion: undefined };

  const record = (): MotionRecord =>
    cluster ? clusterMotion.get().recordCluster(source, steps, cluster) : stepEnds(source, steps, section);
  return { type: 'motion', motion: session.lookAhead(record, from) };
}
