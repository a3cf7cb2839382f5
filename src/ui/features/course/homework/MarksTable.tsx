import { memo } from 'react';
import { useTranslation } from 'react-i18next';
import { type Marks, type TaskMark, isVerified } from '../../../../lessons/homework/marker.ts';
import { reportFailure } from '../../../actions/files/actions.ts';
import { Icon, type IconName } from '../../../kit/Icon.tsx';
import styles from './Homework.module.css';
import { type Row, openRow } from './marking.ts';
import { HELP_COLUMNS, numberOf, remarkOf } from './report.ts';

const ICONS: Readonly<Record<TaskMark, IconName>> = {
  solved: 'check',
  unsolved: 'close',
  unconfirmed: 'alert',
  unrecorded: 'alert',
  unverified: 'help',
  unmarked: 'minus',
};

function TaskMarks({ row, marks }: { readonly row: Row; readonly marks: Marks }): React.JSX.Element {
  const { t } = useTranslation('homework');
  return (
    <div className={styles['tasks']}>
      {marks.places.map((place, index) => {
        const mark = marks.tasks[index] ?? 'unmarked';
        const label = t(`marks.${mark}`, { task: numberOf(place) });
        return (
          <button
            key={index}
            type="button"
            data-mark={mark}
            aria-label={label}
            title={label}
            onClick={() => void openRow(row, place.task).catch(reportFailure)}
          >
            <Icon name={ICONS[mark]} />
          </button>
        );
      })}
    </div>
  );
}

const MarksRow = memo(function MarksRow({ row }: { readonly row: Row }): React.JSX.Element {
  const { t } = useTranslation('homework');
  const { name, file, lessonId, result } = row;
  const marks = typeof result === 'object' ? result : undefined;
  const remark = remarkOf(row);
  return (
    <tr data-testid="mark-row" data-result={typeof result === 'object' ? 'marked' : (result ?? 'waiting')}>
      <th scope="row" title={file.path}>
        {lessonId === undefined ? (
          name
        ) : (
          <button
            type="button"
            className={styles['student']}
            data-testid="mark-open"
            onClick={() => void openRow(row).catch(reportFailure)}
          >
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
});

export function MarksTable({ rows }: { readonly rows: readonly Row[] }): React.JSX.Element {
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
        {rows.map((row, index) => (
          <MarksRow key={index} row={row} />
        ))}
      </tbody>
    </table>
  );
}
