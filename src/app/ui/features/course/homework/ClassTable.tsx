import { memo, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { shallow } from 'zustand/shallow';
import { type MarkBook, type Work, marksIn } from '#app/marking/book.ts';
import { type ClassRow, type Column, classRows, scoreOf } from '#app/marking/class-table.ts';
import { reportFailure } from '#app/ui/actions/files/actions.ts';
import styles from './Homework.module.css';
import { chooseLesson } from './marking.ts';
import { openWork } from './open-work.ts';
import { useWording } from './wording.ts';

function Score({ work, name }: { readonly work: Work | undefined; readonly name: string }): React.ReactNode {
  const { t } = useTranslation('homework');
  if (!work) return <span title={t('assignment.notStarted')}>–</span>;
  if (!work.result) return <span title={t('waiting')}>…</span>;
  const score = scoreOf(work);
  const isFull = score !== undefined && score === marksIn(work)?.outOf;
  return (
    <button type="button" className={styles['mark']} data-full={isFull} onClick={() => void openWork(work, name).catch(reportFailure)}>
      {score ?? '?'}
    </button>
  );
}

interface RowProps extends Omit<ClassRow, 'key'> {
  readonly lessons: number;
}

/** Rows are made again after each file, but only one of them changes. */
const isSameRow = ({ works: a, ...before }: RowProps, { works: b, ...after }: RowProps): boolean => shallow(a, b) && shallow(before, after);

const Row = memo(function Row({ name, number, files, works, total, outOf, remark, lessons }: RowProps): React.JSX.Element {
  return (
    <tbody data-testid={works ? 'class-row' : 'class-unused'}>
      <tr>
        {works && <td>{number}</td>}
        <th scope="row" colSpan={works ? 1 : lessons + 3} title={files}>
          {works ? name || number : files}
        </th>
        {works?.map((work, index) => (
          <td key={index} data-testid="class-score">
            <Score work={work} name={name || number} />
          </td>
        ))}
        {works && (
          <td className={styles['score']} data-testid="class-total">
            {total ?? (works.some((work) => work && !work.result) ? '…' : '?')} / {outOf}
          </td>
        )}
      </tr>
      {remark !== '' && (
        <tr>
          <td colSpan={lessons + 3} className={styles[total === undefined ? 'problem' : 'remark']}>
            {remark}
          </td>
        </tr>
      )}
    </tbody>
  );
}, isSameRow);

export function ClassTable({ book, columns }: { readonly book: MarkBook; readonly columns: readonly Column[] }): React.JSX.Element {
  const wording = useWording();
  const { t } = wording;
  const rows = useMemo(() => classRows(book, columns, wording), [book, columns, wording]);
  return (
    <div className={styles['scrolls']}>
      <table className={styles['class']} data-testid="class-marks">
        <thead>
          <tr>
            <th scope="col">{t('columns.number')}</th>
            <th scope="col">{t('columns.name')}</th>
            {columns.map(({ id, lesson, title, outOf }) => (
              <th key={id} scope="col">
                <button type="button" className={styles['student']} onClick={() => chooseLesson(lesson)}>
                  {title}
                </button>
                {lesson && <div>{t('columns.marks', { outOf })}</div>}
              </th>
            ))}
            <th scope="col">{t('columns.total')}</th>
          </tr>
        </thead>
        {rows.map(({ key, ...row }) => (
          <Row key={key} {...row} lessons={columns.length} />
        ))}
      </table>
    </div>
  );
}
