// Decides which of a task's actions comes next, from what the student has done.
import type { UserInput } from '#protocol/index.ts';
import { fileCommandOf } from './file-command.ts';
import { type TaskAction, isSameCommand } from './task-actions.ts';

/** The student's work in the open task. */
export interface TaskWork {
  /** The command lines, including those of Apply. */
  readonly lines: readonly { readonly text: string; readonly hasFailed: boolean }[];
  readonly inputs: readonly UserInput[];
  /** Whether each of the task's steps holds. */
  readonly steps: readonly boolean[];
}

const programAndVerb = (line: string): string => line.trim().split(/\s+/, 2).join(' ');

function isLineOf(action: TaskAction, { text, hasFailed }: TaskWork['lines'][number]): boolean {
  switch (action.kind) {
    case 'apply':
      return !hasFailed && programAndVerb(text) === 'kubectl apply' && text.includes(action.file);
    case 'run':
      // A task may quote a command in order to show its error.
      return isSameCommand(text, action.command) && !(hasFailed && fileCommandOf(text));
    case 'type':
      return isSameCommand(text, action.command) || (!hasFailed && programAndVerb(text) === programAndVerb(action.command));
    default:
      return false;
  }
}

/** Returns the actions that the student has tried. Each line and each input counts for one action. */
function triedActions(actions: readonly TaskAction[], work: TaskWork): readonly TaskAction[] {
  const lines = [...work.lines];
  const inputs = [...work.inputs];
  const take = <Item>(items: Item[], fits: (item: Item) => boolean): boolean => {
    const index = items.findIndex(fits);
    if (index >= 0) items.splice(index, 1);
    return index >= 0;
  };

  return actions.filter((action) => {
    if (action.kind === 'open') return take(inputs, ({ type }) => type === 'visit');
    if (action.kind === 'input') return take(inputs, ({ type }) => type === action.input.type);
    return take(lines, (line) => isLineOf(action, line));
  });
}

/** Returns the first action that is still to do. If the task has a step for each part of its solution, their ticks decide. */
export function nextAction(actions: readonly TaskAction[], work: TaskWork): TaskAction | undefined {
  const required = actions.filter(({ act }) => act);
  const tried = triedActions(actions, work);
  const hasTicks = work.steps.length === required.length;
  const isDone = (action: TaskAction): boolean =>
    hasTicks && action.act ? work.steps[required.indexOf(action)] === true : tried.includes(action);

  const lastTried = actions.findLastIndex((action) => tried.includes(action));
  return actions.find((action, index) => !isDone(action) && (action.act !== undefined || index > lastTried));
}

/** Returns a command that failed because it came too early, such as a push before its build. */
function findPremature(actions: readonly TaskAction[], lines: TaskWork['lines']): TaskAction | undefined {
  const lastLineOf = (action: TaskAction): number => lines.findLastIndex((line) => isLineOf(action, line));

  return actions.find((action, index) => {
    const last = lastLineOf(action);
    return lines[last]?.hasFailed && actions.slice(0, index).some((earlier) => earlier.act && lastLineOf(earlier) > last);
  });
}

/** Returns the action to repeat if all have been tried in vain: a premature one, one in which the student writes something, or the last. */
export function actionToRepeat(actions: readonly TaskAction[], lines: TaskWork['lines'] = []): TaskAction | undefined {
  const sendsFile = (action: TaskAction): boolean =>
    action.kind === 'apply' || (action.kind === 'run' && fileCommandOf(action.command) !== undefined);
  return findPremature(actions, lines) ?? actions.find(sendsFile) ?? actions.find(({ kind }) => kind === 'type') ?? actions.at(-1);
}
