// The marks as a learning platform imports them. Moodle cancels an import at a row that matches no student, so there are no other rows.
import { groupBy } from '../../base/group-by.ts';
import { type ClassRow, type Column, scoreOf } from './class-table.ts';
import { formatCsv } from './csv.ts';
import type { Wording } from './remarks.ts';
import { comparable } from './text.ts';

export interface Gradebook {
  readonly csv: string;
  /** Names the students whom an import could not tell apart or find. Empty if there are none. */
  readonly warning: string;
}

/** A class that gave no numbers at all is identified by its names. */
function identifiedAmong(students: readonly ClassRow[]): readonly ClassRow[] {
  if (students.every(({ number }) => number === '')) return students;

  const byNumber = groupBy(students, ({ number }) => comparable(number));
  return students.filter(({ number }) => number !== '' && byNumber.get(comparable(number))?.length === 1);
}

export function gradebookOf(columns: readonly Column[], rows: readonly ClassRow[], { t }: Wording): Gradebook {
  const students = rows.filter(({ works }) => works !== undefined);
  const identified = new Set(identifiedAmong(students));
  const names = students.filter((row) => !identified.has(row)).map(({ name, number }) => `${name} ${number}`.trim());

  const head = [t('columns.number'), t('columns.name'), ...columns.map(({ title }) => title), t('columns.total')];
  const lines = [...identified].map(({ number, name, works = [], total = '' }) => [
    { identifier: number },
    name,
    ...works.map((work) => scoreOf(work) ?? ''),
    total,
  ]);
  return {
    csv: formatCsv([head, ...lines]),
    warning: names.length > 0 ? t('gradebook.leftOut', { names: names.join(t('separator')) }) : '',
  };
}
