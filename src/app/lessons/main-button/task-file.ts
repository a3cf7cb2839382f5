// Chooses the file that the editor shows when a task or a prediction opens.
import type { FileText } from '#protocol/index.ts';
import type { ManifestEdits } from '../format/manifest-edits.ts';
import { type Lesson, type Task, type Text, writtenFiles } from '../lesson.ts';

/** Returns the first of the lesson's files that a text names. */
export function fileNamedIn(text: Text | undefined, { files }: Pick<Lesson, 'files'>): string | undefined {
  const words = text?.en.match(/[\w./-]*\w/g) ?? [];
  return words.find((word) => files.some(({ name }) => name === word));
}

/** Returns the first file that a task's solution writes, and prefers one that its text names. Without any, a named file is there to read. */
export function firstFileOf(lesson: Pick<Lesson, 'files' | 'tasks'>, at: number): string | undefined {
  const task = lesson.tasks[at];
  const solution = task?.kind === 'deed' ? task.solution : [];
  const files = solution.flatMap((act) => writtenFiles(act, lesson.files));
  return fileNamedIn(task?.ask, { files }) ?? files[0]?.name ?? fileNamedIn(task?.ask, lesson);
}

/** Finds the fields that an action sets by their last key, without parsing the file: `spec.replicas` is the first `replicas:` of its kind. */
function offsetsOfFields(set: ManifestEdits['set'] = {}, text: string): readonly number[] {
  return Object.entries(set).flatMap(([object, fields]) => {
    const start = text.indexOf(`kind: ${object.split('/')[0]}`);
    return start < 0 ? [] : Object.keys(fields).map((path) => text.indexOf(` ${path.split('.').at(-1)}:`, start));
  });
}

/** Returns the line of a file that a task's text names, or else the first to change or to fill in. Lines count from 1. */
export function firstLineOf(task: Task | undefined, { name, text }: FileText): number | undefined {
  const [, named] = /\blines? (\d+)/i.exec(task?.ask.en ?? '') ?? [];
  if (named !== undefined) return Number(named);

  const solution = task?.kind === 'deed' ? task.solution : [];
  const acts = solution.flatMap((act) => ('apply' in act && act.apply === name ? act : []));
  const [changed] = acts.flatMap(({ changes = [] }) => changes);
  const offsets = [text.indexOf(changed?.[0] ?? 'TODO'), ...acts.flatMap(({ edits }) => offsetsOfFields(edits?.set, text))];
  const offset = offsets.find((each) => each >= 0);
  return offset === undefined ? undefined : text.slice(0, offset).split('\n').length;
}
