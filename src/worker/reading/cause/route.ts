// Lists the places that the messages of a cause have passed.
//
// A replacement pod has the route controllers → API server → scheduler → API server → kubelet. While it waits for a node, or its node
// has no power, the route ends at the API server.
import { kindOf } from '#lib/kubernetes/actor-id.ts';
import { workloadOf } from '#lib/kubernetes/workload.ts';
import type { CauseStop } from '#protocol/cluster-cause.ts';
import type { Kernel } from '#sim/kernel/kernel.ts';
import type { ScopedPod } from '../lanes/scope.ts';
import { isUserClient } from '../user-clients.ts';
import type { Candidate } from './candidate.ts';
import { requestOf } from './creations.ts';

export const API_SERVER: CauseStop = { type: 'apiServer' };
const CONTROLLERS: CauseStop = { type: 'controllers' };
export const SCHEDULER: CauseStop = { type: 'scheduler' };

/** Returns the home of the program that has sent a cause's request. That of an operator is its own pod. */
function senderOf({ actor, messageIds }: Candidate, pods: readonly ScopedPod[], kernel: Kernel): CauseStop | undefined {
  const request = requestOf(kernel, messageIds.at(-1));
  // The trace drops its oldest messages.
  if (!request) return actor.type === 'controller' ? CONTROLLERS : undefined;

  const sender = kindOf(kernel.actorId(request.from));
  if (isUserClient(sender)) return { type: 'client' };
  if (sender === 'kube-controller-manager') return CONTROLLERS;
  if (sender === 'kube-scheduler') return SCHEDULER;

  const own = pods.findLast(({ write: { object, after } }) => after && workloadOf(object).endsWith(`/${sender}`));
  return own && { type: 'pod', uid: own.uid };
}

/** Returns a pod's kubelet, if that has acted on the pod since the event. */
export function kubeletAfter({ life, span, write }: ScopedPod, position: number): readonly CauseStop[] {
  const node = write.object.spec?.nodeName;
  const act = life.acts.after(position);
  return node && act && act.position <= span.to.position ? [{ type: 'kubelet', node }] : [];
}

/** Returns the rest of a new pod's route, from the API server on. A pod that names its node does not pass the scheduler. */
function onwardRoute(pod: ScopedPod, position: number): readonly CauseStop[] {
  const isPlaced = pod.write.object.spec?.nodeName !== undefined;
  const namesNode = pod.life.versions.entries[0]?.value.object.spec?.nodeName !== undefined;
  return [...(isPlaced && !namesNode ? [SCHEDULER, API_SERVER] : []), ...kubeletAfter(pod, position)];
}

function routeOnNode({ actor, target }: Candidate, pod: ScopedPod | undefined): readonly CauseStop[] {
  if (target.type === 'container') return [{ type: 'runtime', node: target.node }, target];
  if (!pod) return [];

  const type = actor.type === 'kernel' || actor.type === 'runtime' ? actor.type : 'kubelet';
  return [
    { type, node: pod.write.object.spec?.nodeName ?? '' },
    { type: 'pod', uid: pod.uid },
  ];
}

export function routeOf(cause: Candidate, pods: readonly ScopedPod[], kernel: Kernel): readonly CauseStop[] {
  const { kind, actor, target, position } = cause;
  const pod = target.type === 'pod' ? pods.find(({ uid }) => uid === target.uid) : undefined;

  switch (actor.type) {
    case 'kubelet':
    case 'kernel':
    case 'runtime':
    case 'docker':
      return routeOnNode(cause, pod);
    case 'autoscaler':
      return kind === 'autoscale' ? [CONTROLLERS, API_SERVER] : [CONTROLLERS];
    default:
  }

  if (kind === 'schedule') return pod?.write.object.spec?.nodeName ? [SCHEDULER, API_SERVER, ...kubeletAfter(pod, position)] : [SCHEDULER];
  if (cause.deed.code === 'skipJob') return [CONTROLLERS];

  const sender = senderOf(cause, pods, kernel);
  const toApiServer = sender ? [sender, API_SERVER] : [API_SERVER];
  if (!pod || kind === 'refuse') return toApiServer;
  return [...toApiServer, ...(kind === 'create' ? onwardRoute(pod, position) : kubeletAfter(pod, position))];
}
