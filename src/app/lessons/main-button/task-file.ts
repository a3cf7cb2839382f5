// Chooses the file that the editor shows when a task or a prediction opens.
import type { FileText } from '#protocol/index.ts';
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

/** Returns the index of the first line that the task's solution changes or adds, or -1. */
function firstChangedIndex(task: Task | undefined, file: FileText): number {
  const solution = task?.kind === 'deed' ? task.solution : [];
  const ofFile = solution.filter((act) => !('apply' in act) || act.apply === file.name);
  const written = ofFile.flatMap((act) => writtenFiles(act, [file])).find(({ text }) => text !== file.text);
  const lines = file.text.split('\n');
  const index = written?.text.split('\n').findIndex((line, at) => line !== lines[at]) ?? -1;

  return Math.min(index, lines.length - 1);
}

/** Returns the line of a file that a task's text names, or else the first to fill in or to change. Lines count from 1. */
export function firstLineOf(task: Task | undefined, file: FileText): number | undefined {
  const [, named] = /\blines? (\d+)/i.exec(task?.ask.en ?? '') ?? [];
  if (named !== undefined) return Number(named);

  const blankIndex = file.text.split('\n').findIndex((line) => line.includes('TODO'));
  const index = blankIndex >= 0 ? blankIndex : firstChangedIndex(task, file);
  return index >= 0 ? index + 1 : undefined;
}
