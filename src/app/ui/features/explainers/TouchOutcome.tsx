// Says what has come of the reader's own action after a stop.
import '../../kit/texts/touch.ts';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { captionParts } from '#app/scenes/story/caption.ts';
import { useShown } from '#app/state/shown.ts';
import { showParagraph } from '../../actions/reading/reader.ts';
import { useReader } from '../../actions/reading/reader-state.ts';
import { Button } from '../../kit/Button.tsx';
import styles from './Reader.module.css';

export function TouchOutcome(): ReactNode {
  const { t, i18n } = useTranslation('touch');
  const { paragraph, branch, status } = useReader();
  const outcome = useShown(({ frame }) => (frame?.result ? frame.caption : undefined));
  const parts = status === 'shown' && outcome ? captionParts(outcome, i18n) : [];

  return (
    <div className={styles['outcome']}>
      <p role="status" data-testid="touch-outcome">
        {parts.map(({ text }) => text).join('')}
      </p>
      <Button small look="outlined" icon="undo" data-testid="touch-undo" onClick={() => void showParagraph(paragraph, branch, 'result')}>
        {t('takeBack')}
      </Button>
    </div>
  );
}
