// Lets a user take the seat of a component. The code of the seats is downloaded when one is first taken.
import type { Actor, Body, Context } from './kernel/actor.ts';
import type { SeatInput, SeatWatch } from './wire/seat.ts';
import type { Message } from './wire/message.ts';

export type SeatedReceive<S> = (state: S, message: Body, ctx: Context) => void;

/** Hands an actor's messages to `seated` from the order to take its seat until the order to leave it. */
export function withSeat<S extends { seat?: SeatWatch | undefined }, M extends Body>(
  actor: Actor<S, M>,
  seated: () => SeatedReceive<S>,
): Actor<S, M> {
  return {
    ...actor,
    receive(state, message, ctx) {
      if (state.seat === undefined && message.type !== 'seat-order') actor.receive(state, message, ctx);
      else seated()(state, message, ctx);
    },
  };
}

/** Keeps the record of a seat's input, and passes on its messages. */
export function relaySeatInput(state: { seat?: unknown }, { record, orders, event }: SeatInput, ctx: Context): void {
  state.seat = record;
  for (const { to, body } of orders) if (ctx.exists(to)) ctx.send(to, body as Message);
  if (!event) return;

  // A fault is told as an input only if nothing has caused it.
  if (event.to === ctx.self) ctx.cause = 0;
  if (ctx.exists(event.to)) ctx.send(event.to, event.body as Message);
}
