import type { CSSProperties, ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { isInSeat } from '#app/state/seat.ts';
import { useWorld } from '#app/state/store.ts';
import type { SeatPart } from '#protocol/seat-inputs.ts';
import styles from './SeatMark.module.css';

interface Props {
  readonly part: SeatPart;
  readonly node?: string;
  /** The place of the part's figure. */
  readonly style?: CSSProperties;
}

/** Marks the figure of a part whose job the user does. */
export function SeatMark({ part, node, style }: Props): ReactNode {
  const { t } = useTranslation('cluster');
  const isUser = useWorld(({ model }) => isInSeat(model, part, node));
  return (
    isUser && (
      <span className={styles['mark']} style={style} data-testid="cluster-you">
        <b>{t('cause.actor.user')}</b>
      </span>
    )
  );
}
