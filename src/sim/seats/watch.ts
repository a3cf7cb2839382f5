// Records what the watch of a stopped component delivers.
import { isPodReady } from '../api/conditions.ts';
import type { Node, Pod, ReplicaSet } from '../api/generated/types.ts';
import { jsonEqual } from '../api/json-equal.ts';
import { type ApiObject, keyOf } from '../api/meta.ts';
import type { ApiClient } from '../client/client.ts';
import type { Body } from '../kernel/actor.ts';
import { hasType } from '../wire/message.ts';
import type { SeatWatch, WatchedChange } from '../wire/seat.ts';

const DELIVERED_MAX = 20;

export const newWatch = (holdsOwnWrites: boolean): SeatWatch => ({ delivered: [], held: [], holdsOwnWrites, isHolding: false });

/** By resource: the fields whose change is news to a user in a seat. Heartbeats and the like are left out. */
const TELLING_FIELDS = {
  pods: (pod: Pod) => [pod.spec?.nodeName, isPodReady(pod), pod.status?.phase === 'Failed', pod.metadata.ownerReferences],
  replicasets: (set: ReplicaSet) => [set.spec?.replicas],
  nodes: (node: Node) => [node.spec?.taints, node.metadata.labels],
};

export type WatchedResource = keyof typeof TELLING_FIELDS;

function isTelling(resource: WatchedResource, { event, object, old }: WatchedChange): boolean {
  if (event !== 'MODIFIED' || !old) return true;

  const fieldsOf = TELLING_FIELDS[resource] as (object: ApiObject) => readonly unknown[];
  return old.metadata.deletionTimestamp !== object.metadata.deletionTimestamp || !jsonEqual(fieldsOf(old), fieldsOf(object));
}

/** Adds the change that a message announces. Call it before the component's client receives the message. */
export function withMessage(
  watch: SeatWatch,
  message: Body,
  client: Pick<ApiClient<unknown>, 'informers'>,
  resources: readonly WatchedResource[],
): SeatWatch {
  if (!hasType(message, 'watch-event') || message.event === 'BOOKMARK' || message.event === 'ERROR') return watch;

  const resource = resources.find((name) => client.informers.get(name)?.requestId === message.requestId);
  if (!resource) return watch;

  const { event, object } = message;
  const change: WatchedChange = { event, object, old: client.informers.get(resource)?.get(keyOf(object)) };
  if (!isTelling(resource, change)) return watch;

  if (watch.isHolding) return { ...watch, held: [...watch.held, change] };
  return { ...watch, delivered: [...watch.delivered, change].slice(-DELIVERED_MAX) };
}

/** A watch keeps its order, so everything after a write waits with that write's own event. */
export const afterWrite = (watch: SeatWatch): SeatWatch => ({ ...watch, isHolding: watch.holdsOwnWrites });

export function afterWait(watch: SeatWatch): SeatWatch {
  return { ...watch, delivered: [...watch.delivered, ...watch.held].slice(-DELIVERED_MAX), held: [], isHolding: false };
}
