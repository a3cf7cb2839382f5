// Orders the steps of a story so that no effect is told before its cause, although the pods overlap in time.
import { MIN_WAIT_US, lastPosition } from './group.ts';
import type { Group, GroupKind } from './group.ts';
import { isWarning, ofType } from './milestone.ts';

/** The stages that can repeat much later in the same story, as the evictions of a drain do. */
const OPENING: readonly GroupKind[] = ['revision', 'submit', 'store', 'operator', 'controllers', 'notice'];
/** The stages of a pod's start, in order. Kinds in one list may come in any order. */
const START: readonly (readonly GroupKind[])[] = [
  ...OPENING.map((kind) => [kind]),
  ['schedule'],
  ['bind', 'place'],
  ['attach'],
  ['volume'],
  ['sandbox'],
  ['network'],
  ['init', 'sidecar'],
  ['pull'],
  ['start', 'launch'],
  ['ready'],
];
const ENDING: readonly string[] = ['store', 'endpointRemoved', 'preStop', 'stop', 'termination', 'teardown', 'gone'];

function startRank({ kind, members }: Group): number {
  const rankOf = (wanted: GroupKind): number => START.findIndex((kinds) => kinds.includes(wanted));
  // A volume that waits for its first consumer is created between the choice of a node and the binding.
  if (kind === 'provision' && ofType(members, kind).at(-1)?.hasWaitedForNode) return rankOf('schedule') + 0.5;
  return rankOf(kind);
}

const endingRank = ({ kind, wait }: Group): number => ENDING.indexOf(wait?.reason ?? kind);

/** Whether `cause` must be told before `effect`. Both belong to one phase. */
function precedes(cause: Group, effect: Group): boolean {
  if (endingRank(cause) >= 0 && endingRank(effect) >= 0) return endingRank(cause) < endingRank(effect);
  if (cause.kind === 'controllers' && effect.kind === 'endpointRemoved') return (cause.members[0]?.position ?? 0) < effect.toPosition;
  if (startRank(cause) < 0) return false;
  if (startRank(effect) >= 0) return startRank(cause) < startRank(effect);
  // Any other step follows the stages that its objects have passed by its end.
  // A probe may fail before the kubelet has reported the container's start.
  const isProbed = cause.kind !== 'ready' && isWarning(effect.members[0], 'Unhealthy');
  const passed = cause.members.filter(({ position }) => isProbed || position <= effect.toPosition);
  if (cause.kind === 'store' || effect.kind === 'endpoints' || effect.kind === 'round') return passed.length > 0;
  const keys = new Set(effect.members.map(({ key }) => key).filter(Boolean));
  return passed.some(({ key }) => keys.has(key));
}

/** Drops the milestones of an opening stage that come long after the next stage has ended, so that they do not delay it. */
function withoutLateRepeats(groups: readonly Group[]): readonly Group[] {
  const stages = groups.filter((group) => startRank(group) >= 0).sort((a, b) => startRank(b) - startRank(a));
  const trimmed = new Map<Group, Group>();
  let nextEndUs = Infinity;
  for (const stage of stages) {
    const timely = stage.members.filter(({ entry }) => entry.deliverUs < nextEndUs + MIN_WAIT_US);
    const members = OPENING.includes(stage.kind) && timely.length > 0 ? timely : stage.members;
    trimmed.set(stage, { ...stage, members, toPosition: lastPosition(members) });
    nextEndUs = members.at(-1)?.entry.deliverUs ?? Infinity;
  }
  return groups.map((group) => trimmed.get(group) ?? group);
}

/**
 * Returns the steps of all phases in the order in which they are told, with ascending end positions.
 *
 * A step ends with its last milestone, or else just after the steps that must precede it. For example, pod A is scheduled at position 40,
 * and pod B, which fits nowhere, is noticed at 50. `notice` then ends at 50, and `schedule` at 51.
 */
export function inTellingOrder(phases: readonly (readonly Group[])[], fromPosition: number): readonly Group[] {
  const causes = new Map<Group, readonly Group[]>();
  for (const phase of phases.map(withoutLateRepeats))
    for (const group of phase)
      causes.set(
        group,
        phase.filter((other) => precedes(other, group)),
      );
  const sorted = [...causes.keys()].sort((a, b) => a.toPosition - b.toPosition);
  // If one message ends two steps, such as a restart and an exit, keep the later one.
  const isDistinct = (group: Group, index: number): boolean => startRank(group) >= 0 || group.toPosition !== sorted[index + 1]?.toPosition;
  const remaining = new Set(sorted.filter(isDistinct).filter(({ toPosition }) => toPosition > fromPosition));
  const ordered: Group[] = [];
  while (remaining.size > 0) {
    const candidates = [...remaining];
    const next = candidates.find((group) => !causes.get(group)?.some((cause) => remaining.has(cause))) ?? (candidates[0] as Group);
    remaining.delete(next);
    ordered.push({ ...next, toPosition: Math.max(next.toPosition, (ordered.at(-1)?.toPosition ?? 0) + 1) });
  }
  return ordered;
}
