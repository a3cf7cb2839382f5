// Plans Try again: how far the cluster goes back, and which of the student's changes are made again.
import { type SavedSession, type UserInput, isQuiet } from '#protocol/index.ts';
import { verbOf } from '../feedback/actions.ts';
import type { TaskContext } from '../goals/check.ts';
import type { ActionTask } from '../lesson.ts';

/** These commands prepare a cluster. Others, such as `rollout undo` or the deletion of a pod, react to a state that Try again removes. */
const PREPARING_VERBS: ReadonlySet<string> = new Set([
  ...['apply', 'create', 'replace', 'edit', 'patch', 'set', 'scale', 'autoscale', 'expose', 'label'].map((verb) => `kubectl ${verb}`),
  ...['build', 'tag', 'push'].map((verb) => `docker ${verb}`),
]);

export interface Rewind {
  readonly undoCount: number;
  readonly repeated: readonly UserInput[];
}

export function rewindOf(task: ActionTask, { setupInputs, fromPosition }: TaskContext, { inputs, failed = [] }: SavedSession): Rewind {
  const ofTask = inputs.flatMap(({ input, position }, index) =>
    index >= setupInputs && position >= fromPosition && !isQuiet(input) ? { input, hasFailed: failed.includes(index) } : [],
  );
  if (task.tryAgain !== 'changes') return { undoCount: ofTask.length, repeated: [] };

  const firstEvent = ofTask.findIndex(({ input }) => input.event);
  const undone = firstEvent < 0 ? [] : ofTask.slice(firstEvent);
  const prepared = undone.filter(({ input, hasFailed }) => !input.event && !hasFailed && PREPARING_VERBS.has(verbOf(input)));
  return { undoCount: undone.length, repeated: prepared.map(({ input }) => input) };
}
