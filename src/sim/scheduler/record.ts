import type { EventAttempt, SeriesEventDraft } from '../client/event-series.ts';
import type { Context } from '../kernel/actor.ts';
import { identityOf } from './state.ts';
import type { SchedulerState } from './state.ts';

/** Records a scheduler event and sends any resulting write. */
export function recordEvent(state: SchedulerState, draft: SeriesEventDraft, ctx: Context): void {
  const attempt = state.recorder.record(draft, ctx);
  if (attempt) sendEvent(state, attempt, ctx);
}

export function sendEvent(state: SchedulerState, attempt: EventAttempt, ctx: Context): void {
  state.client.request(ctx, attempt.spec, { kind: 'event', attempt }, identityOf(state.flags, 'events'));
}
