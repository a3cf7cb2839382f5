import type { Actor } from './actor.ts';

/** Defines an actor whose code is looked up only when an instance exists. */
export function lazyActor(kind: string, definition: () => Actor): Actor {
  return {
    kind,
    init: (id, args) => definition().init(id, args),
    receive: (state, message, ctx) => definition().receive(state, message, ctx),
    route: (state, from) => definition().route?.(state, from) ?? kind,
    clone: (state) => definition().clone(state),
  };
}
