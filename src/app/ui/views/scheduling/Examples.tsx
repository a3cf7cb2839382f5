// The examples whose subject is scheduling: in place of a decision while there is none, and behind a button of the header.
import '#app/ui/kit/texts/examples.ts';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { Button } from '#app/ui/kit/Button.tsx';
import { EmptyState } from '#app/ui/kit/EmptyState.tsx';
import { lazyComponent } from '#app/ui/kit/lazy.tsx';
import styles from './Examples.module.css';

const ExampleCards = lazyComponent(async () => (await import('./ExampleCards.tsx')).ExampleCards, { preload: false });
const ExampleCardsDialog = lazyComponent(async () => (await import('./ExampleCards.tsx')).ExampleCardsDialog, { preload: false });

/** A lesson has no examples, because opening a cluster would end it. */
export function Examples(): React.JSX.Element {
  const { t } = useTranslation('examples');
  const offersExamples = useViewRules((rules) => rules.offersExamples);
  if (!offersExamples) return <EmptyState title={t('scheduling.title')} text={t('scheduling.inLesson')} />;

  return (
    <section className={styles['examples']} data-testid="scenarios">
      <h3>{t('scheduling.title')}</h3>
      <p>{t('scheduling.text')}</p>
      <ExampleCards testIdPrefix="scenario" />
    </section>
  );
}

export function ExamplesButton(): React.ReactNode {
  const { t } = useTranslation('examples');
  const offersExamples = useViewRules((rules) => rules.offersExamples);
  const [isOpen, setOpen] = useState(false);
  if (!offersExamples) return null;

  return (
    <>
      <Button small look="outlined" aria-haspopup="dialog" data-testid="scenario-menu" onClick={() => setOpen(true)}>
        {t('title')}
      </Button>
      {isOpen && <ExampleCardsDialog onClose={() => setOpen(false)} />}
    </>
  );
}
