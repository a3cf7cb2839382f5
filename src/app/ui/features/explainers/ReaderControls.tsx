import { useTranslation } from 'react-i18next';
import { type Explainer, paragraphsOf } from '#app/explainers/explainer.ts';
import { isEmbedded } from '#app/state/embed.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import { notify, reasonOf } from '../../kit/notices.ts';
import { GoalParts } from './GoalParts.tsx';
import styles from './Reader.module.css';
import { showParagraph, useReader } from './reader.ts';
import { stepParagraph } from './scrolling.ts';

/** An embed opens the full page in another tab. That tab is opened first, because browsers block delayed popups. */
async function takeOver(explainer: Explainer): Promise<void> {
  const tab = isEmbedded ? globalThis.open('', '_blank') : undefined;
  const { paragraph, branch, status, isAsking } = useReader.getState();
  try {
    if (status !== 'shown' || isAsking) await showParagraph(paragraph, branch, false);

    const { takeOverAddress } = await import('./take-over.ts');
    (tab ?? globalThis).location.assign(await takeOverAddress(explainer, paragraph));
  } catch (error) {
    tab?.close();
    notify(reasonOf(error), { kind: 'problem' });
  }
}

/** The row below the picture. */
export function ReaderControls({ explainer }: { readonly explainer: Explainer }): React.JSX.Element {
  const count = paragraphsOf(explainer).length;
  const { t } = useTranslation('explainer');
  const { paragraph, branch, status, isAsking } = useReader();
  const onward = paragraph === count - 1 ? 'finish' : 'next';
  const hasPicture = status === 'moving' || status === 'shown';
  return (
    <nav className={styles['controls']} aria-label={t('stops')}>
      <IconButton
        look="outlined"
        icon="chevronLeft"
        label={t('previous')}
        unavailable={paragraph === 0}
        data-testid="explainer-previous"
        onClick={() => stepParagraph(-1, count)}
      />
      <output data-testid="explainer-count">{`${paragraph + 1} / ${count}`}</output>
      <Button look="primary" data-testid="explainer-next" onClick={() => stepParagraph(1, count)}>
        {t(isAsking ? 'showResult' : onward)}
      </Button>
      <IconButton
        icon="reload"
        label={t('replay')}
        unavailable={!hasPicture || isAsking}
        data-testid="explainer-replay"
        onClick={() => void showParagraph(paragraph, branch)}
      />
      <GoalParts />
      <Button
        look="outlined"
        hint={t('takeOverHint')}
        unavailable={!hasPicture}
        data-testid="explainer-take-over"
        onClick={() => void takeOver(explainer)}
      >
        {t('takeOver')}
      </Button>
    </nav>
  );
}
