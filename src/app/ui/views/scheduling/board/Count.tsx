import { useTranslation } from 'react-i18next';
import type { ShownCount } from '#app/scenes/board/counts.ts';
import { identityOf } from '#app/state/identity.ts';
import styles from './Board.module.css';

/** From this width of its zone or node on, a count names its old and new pods. */
export const WIDE_COUNT_PX = 190;

export function Count({ count, isWide }: { readonly count: ShownCount; readonly isWide: boolean }): React.JSX.Element {
  const { t } = useTranslation('board');
  const { pods, older, before, isExtreme, workload } = count;
  const restingTone = isExtreme ? 'warn' : 'identity';

  return (
    <span className={styles['count']} data-identity={identityOf(workload)}>
      {isWide && <span>{older > 0 ? t('oldAndNew', { older, newer: pods - older }) : t('counts')}</span>}
      <b data-tone={before === pods ? restingTone : 'now'} data-testid="board-count">
        {before === pods ? pods : `${before} → ${pods}`}
      </b>
    </span>
  );
}
