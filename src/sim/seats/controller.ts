// The seat of the ReplicaSet controller. The other controllers of its process go on.
import type { ReplicaSet } from '../api/generated/types.ts';
import { PODS } from '../api/resources.ts';
import { type RequestSpec, createRequest, deleteRequest } from '../client/requests.ts';
import { type ControllerManagerState, controllerManager, runContextOf } from '../controllers/controller-manager.ts';
import { replicaSetController } from '../controllers/replicaset/index.ts';
import { podBody } from '../controllers/replicaset/pod-template.ts';
import type { SeatRequest } from '../wire/seat.ts';
import { receiverOf, splitKey } from './seat.ts';

function requestFor({ client, seat }: ControllerManagerState, { type, key }: SeatRequest): RequestSpec | undefined {
  const { namespace, name } = splitKey(key);
  if (type === 'delete') return deleteRequest(PODS, namespace, name);

  // The user may not know yet that the ReplicaSet is gone.
  const deleted = seat?.held.find(({ object: { kind, metadata } }) => kind === 'ReplicaSet' && metadata.name === name);
  const set = (client.informer('replicasets').get(key) ?? deleted?.object) as ReplicaSet | undefined;
  return type === 'create' && set ? createRequest(PODS, podBody(set), namespace) : undefined;
}

export const receiveAsController = receiverOf<ControllerManagerState>({
  receive: (state, message, ctx) => controllerManager.receive(state, message as never, ctx),
  watches: ['pods', 'replicasets'],
  stop(state) {
    const run = state.runs.get(replicaSetController.name);
    if (run) run.started = false;
  },
  // The queue has kept the key of every ReplicaSet that changed meanwhile.
  start: (state, ctx) => state.runs.get(replicaSetController.name)?.start(runContextOf(state, ctx)),
  request(state, request, ctx) {
    const spec = requestFor(state, request);
    if (spec) state.client.request(ctx, spec, { kind: 'seat' }, state.runs.get(replicaSetController.name)?.settings.identity);
  },
});
