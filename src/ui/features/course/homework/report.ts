// Formats the table of grades for display and as CSV.
import i18next from 'i18next';
import { ATTEMPT_MAX_MB } from '../../../../lessons/homework/attempt.ts';
import { formatCsv } from '../../../../lessons/homework/csv.ts';
import { TIME_LIMIT_S, markableTasks } from '../../../../lessons/homework/marker.ts';
import type { Lesson } from '../../../../lessons/lesson.ts';
import { downloadText } from '../../../actions/files/download.ts';
import type { Row } from './marking.ts';

export const HELP_COLUMNS = ['hints', 'solutionsShown', 'wrongChoices'] as const;

/** Explains why a row has no grade, or a lower grade than the attempt claims. */
export function remarkOf({ result, lessonId }: Row): string {
  const t = i18next.getFixedT(null, 'homework');
  if (result === undefined) return t('waiting');
  if (typeof result === 'string')
    return t(`problems.${result}`, { replace: { megabytes: ATTEMPT_MAX_MB, seconds: TIME_LIMIT_S, id: lessonId?.slice(0, 60) } });
  const first = result.tasks.indexOf('unconfirmed');
  return first < 0 ? '' : t('unconfirmed', { task: first + 1 });
}

export function downloadMarks(lesson: Lesson, rows: readonly Row[]): void {
  const t = i18next.getFixedT(null, 'homework');
  const head = [
    ...(['student', 'file', 'solved', 'outOf', ...HELP_COLUMNS] as const).map((column) => t(`columns.${column}`)),
    ...lesson.tasks.map((_, index) => t('columns.task', { task: index + 1 })),
    t('columns.remark'),
  ];
  const lines = rows.map((row) => {
    const marks = typeof row.result === 'object' ? row.result : undefined;
    const tasks = lesson.tasks.map((_, index) =>
      !marks || marks.tasks[index] === 'unmarked' ? '' : Number(marks.tasks[index] === 'solved'),
    );
    const help = HELP_COLUMNS.map((column) => marks?.[column] ?? '');
    return [row.name, row.file.path, marks?.solved ?? '', markableTasks(lesson), ...help, ...tasks, remarkOf(row)];
  });
  downloadText(`${lesson.id}-marks.csv`, formatCsv([head, ...lines]));
}
