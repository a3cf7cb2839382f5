import { useTranslation } from 'react-i18next';
import type { Explainer } from '#app/explainers/explainer.ts';
import { isWithinMotion, useClock } from '#app/state/clock.ts';
import { isEmbedded } from '#app/state/embed.ts';
import { TimeHandle } from '../../diagram/TimeHandle.tsx';
import { Button, IconButton } from '../../kit/Button.tsx';
import { notify, reasonOf } from '../../kit/notices.ts';
import { GoalParts } from './GoalParts.tsx';
import styles from './Reader.module.css';
import { showParagraph } from '../../actions/reading/reader.ts';
import { useReader } from '../../actions/reading/reader-state.ts';

/** An embed opens the full page in another tab. That tab is opened first, because browsers block delayed popups. */
async function takeOver(explainer: Explainer): Promise<void> {
  const tab = isEmbedded ? globalThis.open('', '_blank') : undefined;
  const { paragraph, branch, status, isAsking } = useReader.getState();
  try {
    if (status !== 'shown' || isAsking || isWithinMotion(useClock.getState())) await showParagraph(paragraph, branch, 'result');

    const { takeOverAddress } = await import('./take-over.ts');
    (tab ?? globalThis).location.assign(await takeOverAddress(explainer, paragraph));
  } catch (error) {
    tab?.close();
    notify(reasonOf(error), { kind: 'problem' });
  }
}

interface ControlsProps {
  readonly explainer: Explainer;
  /** The main button, where the picture stands above the text. */
  readonly children?: React.ReactNode;
}

/** The row below the picture. */
export function ReaderControls({ explainer, children }: ControlsProps): React.JSX.Element {
  const { t } = useTranslation('explainer');
  const { paragraph, branch, status, isAsking, step, checkCase } = useReader();
  const hasPicture = status === 'moving' || status === 'shown';
  return (
    <div className={styles['controls']} data-controls>
      {children}
      <IconButton
        className={styles['replay']}
        icon="reload"
        label={t('replay')}
        unavailable={!hasPicture || isAsking}
        data-testid="explainer-replay"
        onClick={() => void showParagraph(paragraph, branch, 'playing')}
      />
      <TimeHandle isUnavailable={!hasPicture || isAsking} />
      {step !== 'check' && <GoalParts />}
      {checkCase === undefined && (
        <Button
          hint={t('takeOverHint')}
          unavailable={!hasPicture}
          data-testid="explainer-take-over"
          onClick={() => void takeOver(explainer)}
        >
          {t('takeOver')}
        </Button>
      )}
    </div>
  );
}
