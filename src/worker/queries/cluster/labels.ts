// Tells whether the current action has changed the labels of a pod or a node, or the selector of a Service.
import type { Service } from '#sim/api/generated/types.ts';
import type { ApiObject } from '#sim/api/meta.ts';
import { type Labels, sameLabels } from '#sim/api/selectors.ts';
import { etcdIn } from '#sim/etcd/members.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import { hasType } from '#sim/wire/message.ts';
import { isKubernetesKey } from '../../reading/pod-summary.ts';
import { writtenLabels } from '../network/map.ts';
import type { Sources } from './sources.ts';

/** A command's first write follows within this many deliveries. */
const SEARCH_MAX = 5_000;

type Comparison = (before: ApiObject, after: ApiObject) => boolean;

const ownLabels = (labels: Labels = {}): Labels => Object.fromEntries(Object.entries(labels).filter(([key]) => !isKubernetesKey(key)));

const samePodLabels: Comparison = (before, after) =>
  before.metadata.labels === after.metadata.labels ||
  writtenLabels(before.metadata.labels).toSorted().join() === writtenLabels(after.metadata.labels).toSorted().join();
const sameNodeLabels: Comparison = (before, after) =>
  before.metadata.labels === after.metadata.labels || sameLabels(ownLabels(before.metadata.labels), ownLabels(after.metadata.labels));
const sameSelector: Comparison = (before, after) => sameLabels((before as Service).spec?.selector, (after as Service).spec?.selector);

/** Returns the revision of the first write after a position, up to the playhead. */
export function firstRevisionAfter({ trace, delivered }: Kernel, position: number): number | undefined {
  for (let at = position + 1; at <= Math.min(delivered, position + SEARCH_MAX); at++) {
    const body = trace.bodyOf(trace.idAt(at));
    if (hasType(body, 'etcd-watch-event') && body.events[0]) return body.events[0].kv.modRevision;
  }
  return undefined;
}

/** Compares with the versions from before the action, for as long as etcd has not compacted them. */
export function hasChangedLabels({ kernel, isDetailed }: Sources, actionPosition: number): boolean {
  const store = etcdIn(kernel)?.store;
  const first = isDetailed ? firstRevisionAfter(kernel, actionPosition) : undefined;
  if (!store || first === undefined) return false;

  const hasChanged = (resource: string, isSame: Comparison): boolean =>
    store.range(`/registry/${resource}/`, `/registry/${resource}0`, 0, 0).kvs.some(({ key, value, createRevision, modRevision }) => {
      const [before] = createRevision < first && modRevision >= first ? store.range(key, '', first - 1, 0).kvs : [];
      return before !== undefined && !isSame(before.value, value);
    });

  return hasChanged('pods', samePodLabels) || hasChanged('minions', sameNodeLabels) || hasChanged('services/specs', sameSelector);
}
