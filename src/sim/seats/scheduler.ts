// The seat of the scheduler.
import { formatTime } from '#lib/base/time.ts';
import { PODS } from '../api/resources.ts';
import { type RequestSpec, createRequest, patchRequest } from '../client/requests.ts';
import type { Context } from '../kernel/actor.ts';
import { type SchedulerState, scheduleNextCycle, schedulerActor } from '../scheduler/actor.ts';
import type { SeatRequest } from '../wire/seat.ts';
import { receiverOf, splitKey } from './seat.ts';

const LEFT_PENDING = { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message: 'left Pending by hand' };

function requestFor(request: SeatRequest, ctx: Context): RequestSpec {
  const { namespace, name } = splitKey(request.key);
  if (request.type === 'bind') {
    const binding = { apiVersion: 'v1', kind: 'Binding', metadata: { namespace, name }, target: { kind: 'Node', name: request.node } };
    return createRequest(PODS, binding, namespace, 'binding', name);
  }

  const conditions = [{ ...LEFT_PENDING, lastTransitionTime: formatTime(ctx.unixUs) }];
  return patchRequest(PODS, namespace, name, 'strategic', { status: { conditions } }, 'status');
}

export const receiveAsScheduler = receiverOf<SchedulerState>({
  receive(state, message, ctx) {
    // Each cycle sets the timer of the next one.
    if (message.type === 'schedule-cycle') state.cycling = false;
    else schedulerActor.receive(state, message as never, ctx);
  },
  watches: ['pods', 'nodes'],
  stop(state) {
    state.working = false;
  },
  start(state, ctx) {
    state.working = true;
    scheduleNextCycle(state, ctx);
  },
  request: (state, request, ctx) => state.client.request(ctx, requestFor(request, ctx), { kind: 'status' }),
});
