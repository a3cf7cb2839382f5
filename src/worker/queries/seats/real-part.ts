// Runs the real parts in a copy of the cluster, and lists their moves.
import { SECOND_US } from '#lib/base/time.ts';
import type { SeatDeed } from '#protocol/seats.ts';
import { isConditionTrue } from '#sim/api/conditions.ts';
import type { Binding, Pod } from '#sim/api/generated/types.ts';
import { controllerOf } from '#sim/api/meta.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { TraceEntry } from '#sim/kernel/trace.ts';
import type { KubeletState, PodTimer } from '#sim/node/kubelet/state.ts';
import type { ApiRequest } from '#sim/wire/api.ts';
import { hasType } from '#sim/wire/message.ts';
import type { SeatOrder } from '#sim/wire/seat.ts';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { StoppedActor } from '../../reading/seat.ts';

/** Keeps a move quick in a busy cluster. */
const DELIVERIES_MAX = 20_000;
export const LEAVE: SeatOrder = { type: 'seat-order', order: { type: 'leave' } };

export const nameIn = (key: string): string => key.slice(key.indexOf('/') + 1);
const deedOn = (type: SeatDeed['type'], key: string | undefined): SeatDeed | undefined =>
  key === undefined ? undefined : { type, key, name: nameIn(key) };

function controllerDeed({ verb, namespace, name, body, userAgent }: ApiRequest): SeatDeed | undefined {
  if (!userAgent.endsWith('replicaset-controller')) return undefined;
  if (verb === 'delete') return deedOn('delete', `${namespace}/${name}`);
  if (verb !== 'create') return undefined;

  const { metadata } = body as Pod;
  const workload = workloadOf({ metadata: { ...metadata, namespace } });
  return { type: 'create', key: `${namespace}/${controllerOf(body as Pod)?.name}`, name: nameIn(workload) };
}

function requestDeed({ part }: StoppedActor, request: ApiRequest): SeatDeed | undefined {
  const { resource, subresource, namespace, name, body } = request;
  const key = `${namespace}/${name}`;
  if (resource !== 'pods') return undefined;
  if (part === 'controller') return controllerDeed(request);
  if (subresource === 'binding') return { type: 'bind', key, name, node: (body as Binding).target.name ?? '' };
  if (subresource !== 'status') return undefined;

  // A kubelet also reports each stage on the way. The report that matters to visitors is that the pod is ready.
  const { conditions } = (body as Pod).status ?? {};
  if (part === 'kubelet') return isConditionTrue(conditions, 'Ready') ? deedOn('report', key) : undefined;
  return conditions?.some(({ reason }) => reason === 'Unschedulable') ? deedOn('leavePending', key) : undefined;
}

function deedIn(kernel: Kernel, actor: StoppedActor, { body }: TraceEntry): SeatDeed | undefined {
  if (hasType(body, 'api-request')) return requestDeed(actor, body);
  if (hasType(body, 'cri-run-pod-sandbox')) return deedOn('sandbox', `${body.config.namespace}/${body.config.name}`);
  if (hasType(body, 'cri-pull-image')) return deedOn('pull', body.subject?.pod);
  if (hasType(body, 'cri-start-container')) return deedOn('start', body.subject?.pod);
  if (body.type !== 'pod-timer' || (body as PodTimer).what !== 'mount') return undefined;

  return deedOn('mount', (kernel.stateOf(actor.id) as KubeletState | undefined)?.pods.get((body as PodTimer).uid)?.key);
}

/** Runs a copy of the cluster for some seconds, or up to the first move that `isLast` accepts. */
export function runAndList(
  copy: Kernel,
  actors: readonly StoppedActor[],
  seconds: number,
  isLast?: (deed: SeatDeed) => boolean,
): readonly SeatDeed[] {
  const [untilUs, lastPosition] = [copy.nowUs + seconds * SECOND_US, copy.delivered + DELIVERIES_MAX];
  const byId = new Map(actors.map((actor) => [actor.id, actor]));
  const deeds: SeatDeed[] = [];

  while (copy.nextTimeUs() <= untilUs && copy.delivered < lastPosition) {
    const entry = copy.trace.get(copy.step());
    const actor = entry && byId.get(copy.actorId(entry.from));
    const deed = actor && deedIn(copy, actor, entry);
    if (!deed) continue;

    // A mount takes several passes.
    if (deed.type !== 'mount' || !deeds.some(({ type, key }) => type === 'mount' && key === deed.key)) deeds.push(deed);
    if (isLast?.(deed)) break;
  }
  return deeds;
}

/** Lists what the real parts do if the user leaves their seats now. */
export function realMoves(
  kernel: Kernel,
  actors: readonly StoppedActor[],
  seconds: number,
  isLast?: (deed: SeatDeed) => boolean,
): readonly SeatDeed[] {
  const copy = kernel.copy();
  for (const { id } of actors) if (copy.isRunning(id)) copy.input(id, LEAVE);
  return runAndList(copy, actors, seconds, isLast);
}
