// Finds the versions of a lesson's files that the student has given to the cluster.
import type { FileText, SavedSession } from '#protocol/index.ts';
import { type Lesson, filesBefore } from '../lesson.ts';
import { MANIFEST } from '../site/site.ts';

type History = Pick<SavedSession, 'inputs' | 'failed'>;

const WRITING_VERBS: ReadonlySet<string> = new Set(['apply', 'create', 'replace']);

/** Returns the files of the student's successful commands, in order. A build is sent the site's manifest too, but does not use it. */
export function usedFiles(lesson: Lesson, { inputs, failed }: History): readonly FileText[] {
  return inputs.flatMap(({ input }, index) => {
    if (index < lesson.before.length || input.event || failed?.includes(index) || input.type !== 'kubectl') return [];

    const isWrite = input.args.some((arg) => WRITING_VERBS.has(arg)) && !input.args.some((arg) => arg.startsWith('--dry-run'));
    const usesManifest = !lesson.site || (isWrite && input.program === undefined);
    return input.files.filter(({ name }) => usesManifest || name !== MANIFEST);
  });
}

/** Returns the lesson's files as the student last used them. The others are as the solutions before task `at` leave them. */
export function lastUsedFiles(lesson: Lesson, at: number, history: History): readonly FileText[] {
  const used = usedFiles(lesson, history);
  return filesBefore(lesson, at).map((file) => used.findLast(({ name }) => name === file.name) ?? file);
}

/** Returns the files from which a task's solution starts. On the site they are the student's own, so that it loses none of their work. */
export function solutionFiles(lesson: Lesson, at: number, history: History): readonly FileText[] {
  return lesson.site ? lastUsedFiles(lesson, at, history) : filesBefore(lesson, at);
}
