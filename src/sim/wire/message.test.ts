import { expectTypeOf, it } from 'vitest';
import type { Context } from '../kernel/actor.ts';
import type { Message } from './message.ts';

// Checked by `npm run typecheck`. Without the registration in message.ts, `send` would accept any body.
it('limits what actors send to the message union', () => {
  expectTypeOf<Parameters<Context['send']>[1]>().toEqualTypeOf<Message>();
  expectTypeOf<Parameters<Context['sendApart']>[1]>().toEqualTypeOf<Message>();
});
