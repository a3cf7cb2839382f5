// Goal: the task's events have happened, and their commands have ended.
import type { SpecOf } from '../format/condition-schemas.ts';
import { defineGoal } from './kind.ts';

export const events = defineGoal<SpecOf<'events'>>({
  holds: ({ count }, evidence) =>
    evidence.events.filter(({ input, output }) => input.type !== 'kubectl' || output?.exitCode !== undefined).length >= count,
  finding: () => ({ code: 'eventsAhead' }),
});
