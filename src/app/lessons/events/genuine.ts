// Keeps an edited hand-in from passing a task with milder events than the lesson's.
import { sortedJson } from '#lib/base/sorted-json.ts';
import type { SessionInput, UserInput } from '#protocol/index.ts';
import { type Lesson, filesBefore, inputOf } from '../lesson.ts';
import { givenEvents } from './events.ts';

/** Files are left out, because they may have the student's words. */
const textOf = (input: UserInput): string => sortedJson({ ...input, files: undefined });

/** Whether the inputs that are marked as events are the lesson's, once each and in order. */
export function areEventsGenuine(lesson: Lesson, inputs: readonly SessionInput[]): boolean {
  const expected = lesson.tasks.flatMap((task, at) =>
    task.kind === 'deed' ? givenEvents(task, inputs).map(({ act }) => inputOf(act, filesBefore(lesson, at))) : [],
  );
  const marked = inputs.map(({ input }) => input).filter(({ event }) => event);
  return marked.map(textOf).join() === expected.map(textOf).join();
}
