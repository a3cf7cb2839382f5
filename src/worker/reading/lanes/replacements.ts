// Pairs each pod that the action has removed with the pod that took its place.
import { groupBy } from '#lib/base/group-by.ts';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { Removal } from '#protocol/board.ts';
import type { Bracket } from '#protocol/lanes.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import { controllerOf, keyOf } from '#sim/api/meta.ts';
import { revisionNameOf } from '../pod-summary.ts';
import type { ScopedPod } from './scope.ts';
import type { Entry } from './timeline.ts';

const NEVER_REPLACED: ReadonlySet<Removal['type']> = new Set(['scaleDown', 'finished']);

export const firstRemoval = ({ life, span }: ScopedPod): Entry<Removal> | undefined => life.removals.within(span)[0];

/** A StatefulSet's pod is replaced by one of its name, a DaemonSet's by one for its node, and any other by one of its workload. */
function placeOf(pod: Pod): string {
  const kind = controllerOf(pod)?.kind;
  if (kind === 'StatefulSet') return keyOf(pod);
  if (kind !== 'DaemonSet') return workloadOf(pod);

  const [term] = pod.spec?.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  return `${workloadOf(pod)} ${term?.matchFields?.[0]?.values?.[0] ?? pod.spec?.nodeName}`;
}

/**
 * Returns the UIDs of the replacements by those of the removed pods. Each removed pod, in turn, gets the oldest free pod that was created
 * after its removal. In a rollout that surges, the pod of the new revision may also be older.
 */
export function replacementsOf(pods: readonly ScopedPod[]): ReadonlyMap<string, string> {
  const newPods = pods.filter(({ created, span }) => created.position > span.from.position);
  const free = groupBy(newPods, ({ write }) => placeOf(write.object));
  const removed = pods.flatMap((pod) => {
    const removal = firstRemoval(pod);
    return removal && !NEVER_REPLACED.has(removal.value.type) ? { pod, removal } : [];
  });

  const replacements = new Map<string, string>();
  for (const { pod, removal } of removed.sort((a, b) => a.removal.position - b.removal.position)) {
    const { object } = pod.write;
    const isSuccessor = ({ created, write }: ScopedPod): boolean =>
      removal.value.type === 'rollout'
        ? created.position > pod.created.position && revisionNameOf(write.object) !== revisionNameOf(object)
        : created.position > removal.position;

    const candidates = free.get(placeOf(object)) ?? [];
    const index = candidates.findIndex(isSuccessor);
    const [successor] = index < 0 ? [] : candidates.splice(index, 1);
    if (successor) replacements.set(pod.uid, successor.uid);
  }
  return replacements;
}

/** Measures the gap from a pod's last ready moment until its replacement is ready. A rollout has none, and a Job's pods serve nobody. */
export function replacementBracket(lost: ScopedPod, replacement: ScopedPod): Bracket | [] {
  if (firstRemoval(lost)?.value.type === 'rollout' || controllerOf(lost.write.object)?.kind === 'Job') return [];

  const fromUs = lost.life.phases.intervals(lost.span).findLast(({ state }) => state === 'ready')?.toUs;
  const toUs = replacement.life.phases.intervals(replacement.span).find(({ state }) => state === 'ready')?.fromUs;
  return fromUs !== undefined && toUs !== undefined && fromUs < toUs ? { cause: 'podLoss', effect: 'replaced', fromUs, toUs } : [];
}
