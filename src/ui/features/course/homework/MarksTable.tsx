import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { shallow } from 'zustand/shallow';
import type { LessonRow } from '../../../../lessons/homework/lesson-table.ts';
import { numberOf } from '../../../../lessons/homework/remarks.ts';
import { HELP_COLUMNS, type Marks, type TaskMark, isVerified } from '../../../../lessons/homework/marker.ts';
import { reportFailure } from '../../../actions/files/actions.ts';
import { Icon, type IconName } from '../../../kit/Icon.tsx';
import styles from './Homework.module.css';
import { openWork } from './open-work.ts';

function open({ work, name }: LessonRow, task?: number): void {
  if (work) openWork(work, name, task).catch(reportFailure);
}

const ICONS: Readonly<Record<TaskMark, IconName>> = {
  solved: 'check',
  unsolved: 'close',
  unconfirmed: 'alert',
  unrecorded: 'alert',
  unverified: 'help',
  retried: 'undo',
  unmarked: 'minus',
};

function TaskMarks({ row, marks }: { readonly row: LessonRow; readonly marks: Marks }): React.JSX.Element {
  const { t } = useTranslation('homework');
  return (
    <div className={styles['tasks']}>
      {marks.places.map((place, index) => {
        const mark = marks.tasks[index] ?? 'unmarked';
        const label = t(`marks.${mark}`, { task: numberOf(place) });
        return (
          <button key={index} type="button" data-mark={mark} aria-label={label} title={label} onClick={() => open(row, place.task)}>
            <Icon name={ICONS[mark]} />
          </button>
        );
      })}
    </div>
  );
}

function Row({ row }: { readonly row: LessonRow }): React.JSX.Element {
  const { t } = useTranslation('homework');
  const { name, path, work, result, remark } = row;
  const marks = typeof result === 'object' ? result : undefined;
  return (
    <tr data-testid="mark-row" data-result={typeof result === 'object' ? 'marked' : (result ?? 'waiting')}>
      <th scope="row" title={path}>
        {work === undefined ? (
          name
        ) : (
          <button type="button" className={styles['student']} data-testid="mark-open" onClick={() => open(row)}>
            {name}
          </button>
        )}
      </th>
      {marks ? (
        <>
          <td className={styles['score']} data-testid="mark-solved">
            {isVerified(marks) ? marks.solved : '?'} / {marks.outOf}
          </td>
          <td>
            <TaskMarks row={row} marks={marks} />
            {remark !== '' && <p className={styles['problem']}>{remark}</p>}
          </td>
          {HELP_COLUMNS.map((column) => (
            <td key={column} data-label={t(`columns.${column}`)} data-testid={`mark-${column}`}>
              {marks[column]}
            </td>
          ))}
        </>
      ) : (
        <td colSpan={2 + HELP_COLUMNS.length} className={result && styles['problem']}>
          {remark}
        </td>
      )}
    </tr>
  );
}

const MarksRow = memo(Row, (before, after) => shallow(before.row, after.row));

export function MarksTable({ rows }: { readonly rows: readonly LessonRow[] }): React.JSX.Element {
  const { t } = useTranslation('homework');
  return (
    <table className={styles['table']} data-testid="marks">
      <thead>
        <tr>
          {(['student', 'solved', 'tasks', ...HELP_COLUMNS] as const).map((column) => (
            <th key={column} scope="col">
              {t(`columns.${column}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <MarksRow key={row.key} row={row} />
        ))}
      </tbody>
    </table>
  );
}
