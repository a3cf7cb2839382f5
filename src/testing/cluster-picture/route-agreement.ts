// Compares the route of a cause with the trace, which it reads for itself.
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import type { CauseStop, ClusterCause } from '#protocol/cluster-cause.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { TraceEntry } from '#sim/kernel/trace.ts';
import type { Message } from '#sim/wire/message.ts';
import { nearestCause } from '#worker/reading/causes.ts';

const ACTOR_KINDS: Readonly<Partial<Record<CauseStop['type'], string>>> = {
  client: 'kubectl',
  apiServer: 'kube-apiserver',
  controllers: 'kube-controller-manager',
  scheduler: 'kube-scheduler',
  kubelet: 'kubelet',
};

/** An operator's pod stands for an actor of its own, which is none of the others. */
function isHomeOf(stop: CauseStop, actor: string): boolean {
  if (stop.type === 'pod') return !Object.values(ACTOR_KINDS).includes(kindOf(actor));
  return kindOf(actor) === ACTOR_KINDS[stop.type] && (stop.type !== 'kubelet' || instanceOf(actor) === stop.node);
}

/** Whether a message is a request or a watch event about the cause's target. */
function isAboutTarget({ body }: TraceEntry, { target }: ClusterCause): boolean {
  const message = body as Message;
  const isWrite = message.type === 'api-request' && !['get', 'list', 'watch'].includes(message.verb);
  if (!isWrite && !message.type.includes('watch')) return false;

  const name = 'name' in target ? target.name : target.type === 'pod' ? target.key : target.workload;
  return JSON.stringify(message).includes(name.slice(name.lastIndexOf('/') + 1));
}

/** Returns the first message of a cause: the request behind its write, or else the message at which it was decided. */
function firstMessageId(cause: ClusterCause, kernel: Kernel): number {
  const id = cause.messageIds.at(-1) ?? 0;
  const entry = kernel.trace.get(id);
  const isDecision = cause.kind === 'schedule' || cause.kind === 'autoscale';
  return (entry && !isDecision ? nearestCause(kernel, entry, 'api-request')?.id : undefined) ?? id;
}

/** Lists the legs to and from the API server for which the trace has no message, in the order of the route. */
export function routeDisagreements(cause: ClusterCause, kernel: Kernel): readonly string[] {
  const { route, actor } = cause;
  const { trace } = kernel;
  if (['kubelet', 'kernel', 'runtime', 'docker'].includes(actor.type))
    return route.length === 2 && route.every(({ type }) => type !== 'apiServer') ? [] : [`the deed of a ${actor.type} leaves its machine`];

  let id = firstMessageId(cause, kernel);
  return route.slice(1).flatMap((to, index) => {
    const from = route[index] ?? to;
    const entersMachine = from.type === 'kubelet' && to.type === 'pod' && 'uid' in cause.target && cause.target.uid === to.uid;
    if (entersMachine) return [];
    if (from.type !== 'apiServer' && to.type !== 'apiServer') return `${from.type} reaches ${to.type} without the API server`;

    for (; id <= trace.lastId; id++) {
      const entry = trace.get(id);
      if (!entry || entry.deliverUs > kernel.nowUs) continue;

      const isOnLeg = isHomeOf(from, kernel.actorId(entry.from)) && isHomeOf(to, kernel.actorId(entry.to));
      // A pod's request to be created has only the start of its name.
      const isCreation = index === 0 && cause.kind === 'create';
      if (isOnLeg && (isCreation || isAboutTarget(entry, cause))) return [];
    }
    return `${JSON.stringify(cause)} has no message from ${from.type} to ${to.type}`;
  });
}
