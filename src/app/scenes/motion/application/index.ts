// Gives the application's events cues of their own. They are the differences between two keyframes that no act explains.
//
// The keyframe after a pod's start also has its variable, its first line on a disk, and its place among a Service's endpoints:
//
//     before ─────────────────── start ───────────────────→ after
//     before ─ copy ─→ • ─ start ─→ • ─ write ─→ • ─ endpoint ─→ after
//
// Each snapshot in between has every part as it is in one of the two keyframes.
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import { trafficBetween } from '../../visits/between.ts';
import type { Snapshot } from '../motion.ts';
import type { ReachedSnapshot, Snapshots } from '../snapshots.ts';
import { accessEffects } from './access.ts';
import { adoptionEffects } from './adoptions.ts';
import { answerEffects, withWholeRoute } from './commands.ts';
import { diskEffects } from './disks.ts';
import type { Change, ClusterSnapshot, Effect } from './effect.ts';
import { endpointEffects } from './endpoints.ts';
import { policyEffects } from './policies.ts';
import { withFailedPullRoute } from './pulls.ts';
import { autoscalerEffects, memoryEffects, withinMemoryLimits } from './resources.ts';
import { copyEffects } from './settings.ts';
import { writeEffects } from './writes.ts';

/** In the order in which the effects of one change are played. */
const FINDERS = [
  autoscalerEffects,
  memoryEffects,
  diskEffects,
  copyEffects,
  writeEffects,
  adoptionEffects,
  endpointEffects,
  policyEffects,
  accessEffects,
  answerEffects,
];

/** A program may write, and an autoscaler may read the same figure, without end. Only the first times are played. */
const REPEATS_MAX: Readonly<Partial<Record<ClusterCause['kind'], number>>> = { write: 2, reading: 1 };

const hasCluster = (snapshot: Snapshot): snapshot is ClusterSnapshot => snapshot.cluster !== undefined;
const eventOf = ({ causes }: Effect): ReachedSnapshot['event'] => ({ type: 'act', causes, inputIndex: undefined });

/** Counts the effect, and returns whether it is still worth a cue. */
function countEffect({ causes: [first] }: Effect, counts: Map<string, number>): boolean {
  if (!first) return false;

  const key = JSON.stringify([first.deed, first.target]);
  const count = (counts.get(key) ?? 0) + 1;
  counts.set(key, count);
  return count <= (REPEATS_MAX[first.kind] ?? Infinity);
}

/** Lists the snapshots that lead from `before` to the moment at which the change's own acts begin. */
function leadUp(effects: readonly Effect[], { before, after }: Change): readonly ReachedSnapshot[] {
  let { cluster } = before;

  return effects.map((effect) => {
    cluster = effect.copyPart?.(cluster, after.cluster) ?? cluster;
    return { snapshot: { model: before.model, cluster }, event: eventOf(effect) };
  });
}

/** Lists the snapshot after the change's own event, and one after each effect. It goes back from `after`, undoing one effect at a time. */
function followUp(effects: readonly Effect[], { before, after }: Change, own: ReachedSnapshot['event']): readonly ReachedSnapshot[] {
  const reached: ReachedSnapshot[] = [];
  let snapshot = after;

  for (const effect of effects.toReversed()) {
    reached.unshift({ snapshot, event: eventOf(effect) });

    // A request that has ended meanwhile is played after the last effect.
    const undone = effect.copyPart?.(snapshot.cluster, before.cluster) ?? snapshot.cluster;
    snapshot = { model: after.model, cluster: { ...undone, request: before.cluster.request, traffic: trafficBetween(before, after) } };
  }
  return [{ snapshot, event: own }, ...reached];
}

function splitChange(change: Change, event: ReachedSnapshot['event'], counts: Map<string, number>): readonly ReachedSnapshot[] {
  const effects = FINDERS.flatMap((find) => find(change)).filter((effect) => countEffect(effect, counts));
  const [early, late] = [effects.filter(({ when }) => when === 'before'), effects.filter(({ when }) => when === 'after')];

  const own = event?.type === 'act' ? { ...event, causes: change.acts.map((cause) => withWholeRoute(cause, change)) } : event;
  return [...leadUp(early, change), ...followUp(late, change, own)];
}

export function withApplicationEvents(snapshots: Snapshots): Snapshots {
  const { start } = snapshots;
  if (!hasCluster(start)) return snapshots;

  const events = snapshots.steps.flatMap(({ reached }) => reached.map(({ event }) => event));
  const allActs = events.flatMap((event) => (event?.type === 'act' ? event.causes : []));
  const counts = new Map<string, number>();
  let before = start;

  const split = (reached: ReachedSnapshot): readonly ReachedSnapshot[] => {
    const { snapshot, event } = reached;
    if (!hasCluster(snapshot)) return [reached];

    const after = event?.type === 'wait' ? withinMemoryLimits(snapshot, before) : snapshot;
    const { causes: acts = [], inputIndex, printed } = event?.type === 'act' ? event : {};
    const routed = acts.map((act) => withFailedPullRoute(act, allActs));
    const change = { start, before, after, acts: routed, inputIndex, printed };
    before = after;
    return splitChange(change, event, counts);
  };
  return { start, steps: snapshots.steps.map(({ frame, reached }) => ({ frame, reached: reached.flatMap(split) })) };
}
