// Finds the lesson's command for the open file, so that the editor does not guess the name of an image, a release or an overlay.
import { fileTypeOf } from '#lib/base/file-type.ts';
import { commandLineOf } from '#app/state/command-line.ts';
import type { Lesson } from '../lesson.ts';
import { fileCommandOf } from './file-command.ts';
import { type TaskAction, canOffer, taskActions } from './task-actions.ts';

function readsFile(action: TaskAction, name: string, { files }: Pick<Lesson, 'files'>): boolean {
  const kind = 'command' in action ? fileCommandOf(action.command)?.kind : undefined;
  if (!('command' in action) || !kind) return false;
  if (kind === 'build') return fileTypeOf(name) === 'dockerfile' || fileTypeOf(name) === 'text';

  const ownFiles = action.act && 'command' in action.act ? action.act.files : [];
  return commandLineOf(action.command, files, ownFiles).files.some((file) => file.name === name);
}

/** Returns the action of the open task, or else of the latest earlier one, that reads a file. */
export function fileActionAt(lesson: Pick<Lesson, 'files' | 'tasks'>, at: number, name: string): TaskAction | undefined {
  for (const [age, task] of lesson.tasks
    .slice(0, at + 1)
    .toReversed()
    .entries()) {
    const actions = taskActions(task, lesson);
    if (actions.some((each) => each.kind === 'apply' && each.file === name)) return undefined;

    const action = actions.find((each) => readsFile(each, name, lesson));
    if (!action || !('command' in action)) continue;

    // Once a release exists, the editor's own Upgrade knows its name.
    const kind = fileCommandOf(action.command)?.kind;
    if (age > 0 && (kind === 'install' || kind === 'upgrade')) return undefined;
    if (canOffer(action.command, task)) return { ...action, kind: 'run' };
    return kind === 'upgrade' ? undefined : action;
  }

  return undefined;
}
