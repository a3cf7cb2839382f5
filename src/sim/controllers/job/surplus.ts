import type { Job, Pod } from '../../api/generated/types.ts';
import { byRemoval } from '../replicaset/ranking.ts';
import { indexOf, isIndexed } from './indexes.ts';

/**
 * The active pods to delete: at least `count` of them. An Indexed Job keeps one pod for each valid index, the one that would be removed
 * last. All its other pods are redundant, and are deleted even if they are more than `count`.
 */
export function surplusOf(job: Job, active: readonly Pod[], count: number): readonly Pod[] {
  if (!isIndexed(job)) return count > 0 ? active.toSorted(byRemoval).slice(0, count) : [];
  const ranked = active.map((pod) => ({ pod, index: indexOf(pod) })).sort((a, b) => a.index - b.index || byRemoval(a.pod, b.pod));
  const keptByIndex = new Map(ranked.map(({ pod, index }) => [index, pod]));
  for (const index of keptByIndex.keys()) if (index < 0 || index >= (job.spec?.completions ?? 0)) keptByIndex.delete(index);
  const redundant = ranked.filter(({ pod, index }) => keptByIndex.get(index) !== pod).map(({ pod }) => pod);
  return count > redundant.length ? [...redundant, ...[...keptByIndex.values()].sort(byRemoval)].slice(0, count) : redundant;
}
