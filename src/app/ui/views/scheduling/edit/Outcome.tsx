// Compares the decision of the what-if with the original one.
import { useTranslation } from 'react-i18next';
import { type Side, compare } from '#app/scenes/scheduling/compare.ts';
import type { FoundAttempt } from '#protocol/index.ts';
import type { Attempt } from '#sim/scheduler/framework/attempt.ts';
import { Problems } from '../Problems.tsx';
import shared from '../Scheduling.module.css';
import type { WhatIf } from './useWhatIf.ts';
import styles from './Form.module.css';

const ROWS_SHOWN = 24;

export function Outcome({ actual, whatIf }: { readonly actual: FoundAttempt; readonly whatIf: WhatIf }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { plan, result, problems } = whatIf;

  if (problems.length > 0) return <Problems title={t('whatIf.problem')} problems={problems} />;
  if (!result) return <p className={shared['quiet']}>{t(plan ? 'whatIf.deciding' : 'whatIf.nothing')}</p>;
  return <Compared before={actual.attempt} after={result.attempt} />;
}

function Compared({ before, after }: { readonly before: Attempt; readonly after: Attempt }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const rows = compare(before, after);
  return (
    <>
      <p className={styles['verdict']} data-testid="what-if-verdict">
        {useVerdict(before, after)}
      </p>
      <table className={shared['table']} data-testid="what-if-table">
        <thead>
          <tr>
            <th scope="col">{t('whatIf.node')}</th>
            <th scope="col">{t('whatIf.before')}</th>
            <th scope="col">{t('whatIf.after')}</th>
          </tr>
        </thead>
        <tbody>
          {rows.slice(0, ROWS_SHOWN).map((row) => (
            <tr key={row.node} data-changed={row.changed || undefined}>
              <th scope="row">{row.node}</th>
              <SideCell side={row.before} testId="before" />
              <SideCell side={row.after} testId="after" />
            </tr>
          ))}
        </tbody>
      </table>
      {rows.length > ROWS_SHOWN && <p className={shared['quiet']}>{t('whatIf.more', { count: rows.length - ROWS_SHOWN })}</p>}
      {after.message !== undefined && (
        <p className={shared['event']}>
          <q>{after.message}</q>
        </p>
      )}
    </>
  );
}

function useVerdict(before: Attempt, after: Attempt): string {
  const { t } = useTranslation('scheduling');
  if (before.node === undefined && after.node === undefined) return t('whatIf.stillPending');
  if (before.node === undefined) return t('whatIf.nowFits', { after: after.node });
  if (after.node === undefined) return t('whatIf.noLonger');
  return after.node === before.node ? t('whatIf.same') : t('whatIf.otherWinner', { before: before.node, after: after.node });
}

function SideCell({ side, testId }: { readonly side: Side; readonly testId: string }): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const { total, refusedBy, reason, chosen, present } = side;
  return (
    <td
      className={styles['side']}
      data-chosen={chosen || undefined}
      data-refused={refusedBy !== '' || undefined}
      data-side={testId}
      title={reason}
    >
      {!present ? t('whatIf.absent') : refusedBy !== '' ? t('whatIf.refused', { plugin: refusedBy }) : (total ?? t('whatIf.fits'))}
      {chosen && <small>{t('matrix.winner')}</small>}
    </td>
  );
}
