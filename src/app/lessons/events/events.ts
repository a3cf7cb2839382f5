// A task's events are ordinary inputs of the session. Each is marked with its place in the lesson, so the session tells which are due.
import type { SessionInput } from '#protocol/index.ts';
import type { Act, ActionTask, TaskEvent } from '../lesson.ts';

export const eventActsOf = ({ events = [] }: ActionTask): readonly Act[] => events.map(({ act }) => act);

/** Returns the events of a task that are among a session's inputs. */
export function givenEvents({ events = [] }: ActionTask, inputs: readonly SessionInput[]): readonly TaskEvent[] {
  const places = inputs.flatMap(({ input }) => input.event ?? []);
  return events.filter(({ act: { event } }) => places.some(({ task, index }) => task === event?.task && index === event.index));
}

/** Returns the events that have yet to happen. */
export const dueEvents = (task: ActionTask, inputs: readonly SessionInput[]): readonly Act[] =>
  eventActsOf(task).slice(givenEvents(task, inputs).length);

/** Puts a student's actions and the due events in their order. Changes that Try again would repeat come before the events. */
export function withEvents(task: ActionTask, acts: readonly Act[], inputs: readonly SessionInput[] = []): readonly Act[] {
  const events = dueEvents(task, inputs);
  return task.tryAgain === 'changes' ? [...acts, ...events] : [...events, ...acts];
}
