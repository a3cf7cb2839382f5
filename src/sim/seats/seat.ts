// The code that the three seats share. The component keeps its connection and its caches, and only stops deciding.
import type { ApiClient } from '../client/client.ts';
import type { Actor, Context } from '../kernel/actor.ts';
import { hasType } from '../wire/message.ts';
import type { SeatRequest, SeatWatch } from '../wire/seat.ts';
import type { SeatedReceive } from '../with-seat.ts';
import { type WatchedResource, afterWait, afterWrite, newWatch, withMessage } from './watch.ts';

interface Seated {
  seat?: SeatWatch | undefined;
  readonly client: Pick<ApiClient<unknown>, 'informers'>;
}

interface Seat<S> {
  readonly receive: Actor<S>['receive'];
  readonly watches: readonly WatchedResource[];
  stop(state: S): void;
  start(state: S, ctx: Context): void;
  /** Sends the user's request as the component would. */
  request(state: S, request: SeatRequest, ctx: Context): void;
}

export function receiverOf<S extends Seated>(seat: Seat<S>): SeatedReceive<S> {
  return (state, message, ctx) => {
    if (!hasType(message, 'seat-order')) {
      state.seat &&= withMessage(state.seat, message, state.client, seat.watches);
      return seat.receive(state, message, ctx);
    }

    const { order } = message;
    if (order.type === 'take') {
      state.seat = newWatch(order.holdsOwnWrites);
      return seat.stop(state);
    }

    // A component that has restarted works by itself again.
    if (!state.seat) return;

    if ('key' in order) {
      state.seat = afterWrite(state.seat);
      seat.request(state, order, ctx);
    } else if (order.type === 'wait') state.seat = afterWait(state.seat);
    else {
      state.seat = undefined;
      seat.start(state, ctx);
    }
  };
}

/** Splits `namespace/name`. */
export function splitKey(key: string): { readonly namespace: string; readonly name: string } {
  const [namespace = '', name = ''] = key.split('/');
  return { namespace, name };
}
