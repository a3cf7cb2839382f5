// The node's service journal (models systemd-journald).
import type { Context } from '../../kernel/actor.ts';
import { reply } from './state.ts';
import type { RuntimeState } from './state.ts';

const LINES_MAX = 500;

/** `by` is the logging process, as `name[pid]`. */
export function writeJournal(state: RuntimeState, unit: string, by: string, text: string, ctx: Context): void {
  state.journal = [...state.journal.slice(1 - LINES_MAX), { unit, unixUs: ctx.unixUs, by, text }];
  if (state.dials.size > 0) for (const [requestId, { awaitsJournal }] of state.dials) if (awaitsJournal) reply(requestId, '', ctx);
}
