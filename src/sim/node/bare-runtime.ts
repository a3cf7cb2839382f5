// Routes the messages of a bare machine's runtime through the set-up code, which is loaded on first use.
import { hasBareMachines } from '../../base/bare-machines.ts';
import type { Actor, Body, Context } from '../kernel/actor.ts';
import type { RuntimeState } from './runtime/state.ts';

type Receive = (state: RuntimeState, message: Body, ctx: Context) => void;
type Wrapper = (state: RuntimeState, message: Body, ctx: Context, receive: Receive) => void;

export function withBareMachines(runtime: Actor<RuntimeState>, wrapper: () => Wrapper): Actor<RuntimeState> {
  const receive: Receive = (state, message, ctx) => runtime.receive(state, message, ctx);
  return {
    ...runtime,
    receive: (state, message, ctx) =>
      hasBareMachines(state.args.options) ? wrapper()(state, message, ctx, receive) : runtime.receive(state, message, ctx),
  };
}
