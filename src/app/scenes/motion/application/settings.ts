// The kubelet carries a value from a ConfigMap or a Secret to its copy in a pod.
import type { CopyGroup, SettingCopy } from '#protocol/app-topics.ts';
import type { ClusterCause } from '#protocol/cluster-cause.ts';
import type { PodSummary } from '#protocol/index.ts';
import { copyGroupsIn, shownValue } from '../../cluster/copy-values.ts';
import { type Change, type Effect, PLAIN, isStart, kubeletOf, objectStop, stopAt, targetOf } from './effect.ts';

interface NewCopy {
  readonly pod: PodSummary;
  readonly group: CopyGroup;
  readonly copy: SettingCopy;
  /** It replaces a value in a running container. */
  readonly isRewritten: boolean;
}

/** More tokens than this could not be told apart. */
const TOKENS_MAX = 6;

/** A stale copy is also current again when its source is changed back, although nothing is copied then. */
function hasArrived({ state, value }: SettingCopy, earlier: SettingCopy | undefined): boolean {
  if (state !== 'current' && state !== 'updated') return false;
  if (!earlier || earlier.state === 'unknown' || earlier.state === 'missing') return true;
  return earlier.state === 'stale' && (value !== earlier.value || state === 'updated');
}

function newCopiesIn(pod: PodSummary, { before, after }: Change): readonly NewCopy[] {
  const earlierGroups = copyGroupsIn(before.cluster.settings?.pods, pod.key);
  const isUnlisted = earlierGroups.length === 0 && (before.model.pods.get(pod.key)?.ready ?? 0) > 0;
  if (isUnlisted) return [];

  return copyGroupsIn(after.cluster.settings?.pods, pod.key).flatMap((group) => {
    const earlier = earlierGroups.find(({ container, path }) => container === group.container && path === group.path);

    return group.copies.flatMap((copy): NewCopy | [] => {
      const old = earlier?.copies.find(({ name }) => name === copy.name);
      const isRunning = earlier?.copies.some(({ state }) => state !== 'unknown' && state !== 'missing') === true;
      return hasArrived(copy, old) ? { pod, group, copy, isRewritten: isRunning && group.form === 'files' } : [];
    });
  });
}

function wordsOf(first: NewCopy, all: readonly NewCopy[], { after }: Change): Pick<ClusterCause, 'deed' | 'detail'> {
  const { pod, group, copy, isRewritten } = first;
  if (isRewritten) {
    const others = copyGroupsIn(after.cluster.settings?.pods, pod.key).flatMap(({ copies }) => copies);
    const detail = others.some(({ state }) => state === 'stale') ? ({ code: 'onlyFolder' } as const) : undefined;
    return { deed: { code: 'rewriteFiles', params: { path: group.path } }, detail };
  }

  const count = all.filter((each) => each.pod === pod).length;
  const code = count === 1 && group.form === 'variables' ? 'setVariable' : 'copyValues';
  return { deed: { code, params: { name: copy.name, count } }, detail: { code: 'copiedAtStart' } };
}

export function copyEffects(change: Change): readonly Effect[] {
  const { before, after, acts } = change;
  if (!before.cluster.settings || !after.cluster.settings) return [];

  const pods = after.cluster.pods.flatMap(({ key }) => after.model.pods.get(key) ?? []);
  const copies = pods.filter(({ node }) => node !== '').flatMap((pod) => newCopiesIn(pod, change));
  const [first] = copies;
  if (!first) return [];

  const words = wordsOf(first, copies, change);
  // Where tokens overlap, the last one is on top.
  const isSecret = ({ copy }: NewCopy): number => Number(copy.source.startsWith('secrets/'));
  const carried = copies.slice(0, TOKENS_MAX).toSorted((a, b) => isSecret(a) - isSecret(b));
  const causes = carried.map(({ pod, group: { container, path }, copy }): ClusterCause => {
    const route = [objectStop(copy.source), kubeletOf(pod), stopAt(pod, { type: 'copy', name: copy.name, container, path })];
    return { ...PLAIN, ...words, kind: 'copy', actor: { type: 'kubelet' }, target: targetOf(pod), route, carries: shownValue(copy) };
  });
  return [{ causes, when: acts.some(isStart) ? 'before' : 'after', copyPart: (base, { settings }) => ({ ...base, settings }) }];
}
