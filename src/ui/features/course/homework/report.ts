// Formats the table of grades for display and as CSV.
import i18next from 'i18next';
import { ATTEMPT_MAX_MB } from '../../../../lessons/homework/attempt.ts';
import { formatCsv } from '../../../../lessons/homework/csv.ts';
import { type MarkPlace, TIME_LIMIT_S, isVerified, marksAvailable, placesOf } from '../../../../lessons/homework/marker.ts';
import type { Lesson } from '../../../../lessons/lesson.ts';
import { downloadText } from '../../../actions/files/download.ts';
import type { Row } from './marking.ts';

export const HELP_COLUMNS = ['hints', 'solutionsShown', 'wrongChoices'] as const;

/** Numbers a task from 1, and an item of its checklist as in 2.3. */
export const numberOf = ({ task, item }: MarkPlace): string => (item === undefined ? `${task + 1}` : `${task + 1}.${item + 1}`);

/** Explains why a row has no grade, or a lower grade than the attempt claims. */
export function remarkOf({ result, lessonId }: Row): string {
  const t = i18next.getFixedT(null, 'homework');
  if (result === undefined) return t('waiting');
  if (typeof result === 'string')
    return t(`problems.${result}`, { replace: { megabytes: ATTEMPT_MAX_MB, seconds: TIME_LIMIT_S, id: lessonId?.slice(0, 60) } });
  const mark = result.tasks.find((each) => each === 'unverified' || each === 'unrecorded') ?? 'unconfirmed';
  const first = result.places[result.tasks.indexOf(mark)];
  return first ? t(mark, { task: numberOf(first) }) : '';
}

export function downloadMarks(lesson: Lesson, rows: readonly Row[]): void {
  const t = i18next.getFixedT(null, 'homework');
  // Attempts may come from revisions with different tasks.
  const marked = rows.flatMap(({ result }) => (typeof result === 'object' ? result.places : []));
  const places = (marked.length > 0 ? marked : placesOf(lesson)).toSorted((a, b) => a.task - b.task || (a.item ?? -1) - (b.item ?? -1));
  const numbers = [...new Set(places.map(numberOf))];
  const head = [
    ...(['student', 'file', 'solved', 'outOf', ...HELP_COLUMNS] as const).map((column) => t(`columns.${column}`)),
    ...numbers.map((task) => t('columns.task', { task })),
    t('columns.remark'),
  ];
  const lines = rows.map((row) => {
    const marks = typeof row.result === 'object' ? row.result : undefined;
    const tasks = numbers.map((number) => {
      const mark = marks?.tasks[marks.places.map(numberOf).indexOf(number)] ?? 'unmarked';
      return mark === 'unmarked' || mark === 'unverified' ? '' : Number(mark === 'solved');
    });
    const help = HELP_COLUMNS.map((column) => marks?.[column] ?? '');
    const solved = marks && isVerified(marks) ? marks.solved : '';
    return [row.name, row.file.path, solved, marks?.outOf ?? marksAvailable(lesson), ...help, ...tasks, remarkOf(row)];
  });
  downloadText(`${lesson.id}-marks.csv`, formatCsv([head, ...lines]));
}
