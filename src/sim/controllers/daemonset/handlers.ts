// Which DaemonSets a change of a pod, node or revision concerns.
import { isPodReady } from '../../api/conditions.ts';
import type { DaemonSet, Node, Pod } from '../../api/generated/types.ts';
import { canonicalJson } from '../../api/hash.ts';
import { controllerOf, keyFor, keyOf } from '../../api/meta.ts';
import type { ApiObject } from '../../api/meta.ts';
import { sameLabels } from '../../api/selectors.ts';
import type { Change } from '../../client/informer.ts';
import type { Enqueue, Scope } from '../controller.ts';
import type { Expectations } from '../expectations.ts';
import { belongsElsewhere, enqueueSelecting, ownerIn } from '../owners.ts';
import { fit } from './template.ts';

export function onPod(change: Change, expectations: Expectations, scope: Scope, enqueue: Enqueue): void {
  if (belongsElsewhere(change, 'DaemonSet')) return;
  const { type, object, old } = change;
  if (type === 'updated' && old?.metadata.resourceVersion === object.metadata.resourceVersion) return;
  const set = ownerOf(object, scope);
  if (type === 'deleted' || object.metadata.deletionTimestamp !== undefined) {
    if (!set) return;
    expectations.deletionObserved(keyOf(set), keyOf(object));
    enqueue(keyOf(set));
    return;
  }
  const reowned = type === 'updated' && old !== undefined && controllerOf(old)?.uid !== controllerOf(object)?.uid;
  const before = reowned && old ? ownerOf(old, scope) : undefined;
  if (before) enqueue(keyOf(before));
  if (set) {
    if (type === 'added') expectations.creationObserved(keyOf(set));
    enqueue(keyOf(set));
    const minReadySeconds = set.spec?.minReadySeconds ?? 0;
    if (minReadySeconds > 0 && old && !isPodReady(old as Pod) && isPodReady(object as Pod))
      enqueue(keyOf(set), (minReadySeconds + 1) * 1_000_000);
  } else if (!controllerOf(object) && (type === 'added' || reowned || !sameLabels(old?.metadata.labels, object.metadata.labels)))
    enqueueSelecting(scope.informer('daemonsets'), object, enqueue);
}

/** Enqueues the DaemonSets affected when a node is added or its labels or taints change. */
export function onNode({ type, object, old }: Change, scope: Scope, enqueue: Enqueue): void {
  const node = object as Node;
  if (type === 'deleted') return;
  if (
    old &&
    sameLabels(old.metadata.labels, node.metadata.labels) &&
    canonicalJson((old as Node).spec?.taints) === canonicalJson(node.spec?.taints)
  )
    return;
  const scheduled = new Set<string>();
  for (const pod of scope.informer('pods').byIndex('nodeName', node.metadata.name ?? '')) {
    const owner = controllerOf(pod);
    if (owner?.kind === 'DaemonSet') scheduled.add(keyFor(pod.metadata.namespace, owner.name));
  }
  for (const set of scope.informer('daemonsets').objects.values() as Iterable<DaemonSet>) {
    const key = keyOf(set);
    const { run: belongs, stay } = fit(set, node);
    const there = scheduled.has(key);
    if ((belongs && !there) || (there && (!stay || (set.status?.numberMisscheduled ?? 0) > 0))) enqueue(key);
  }
}

export function onRevision({ type, object, old }: Change, scope: Scope, enqueue: Enqueue): void {
  const set = ownerOf(object, scope);
  const before = old ? ownerOf(old, scope) : undefined;
  if (type !== 'added' && before && before !== set) enqueue(keyOf(before));
  if (type !== 'added' && set) enqueue(keyOf(set));
  else if (type !== 'deleted' && !controllerOf(object)) enqueueSelecting(scope.informer('daemonsets'), object, enqueue);
}

function ownerOf(object: ApiObject, scope: Scope): DaemonSet | undefined {
  return ownerIn(scope.informer('daemonsets'), 'DaemonSet', object) as DaemonSet | undefined;
}
