// The examples whose subject is scheduling: in place of a decision while there is none, and behind a button of the header.
import '#app/ui/kit/texts/examples.ts';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { loadExamples } from '#app/explainers/examples/load.ts';
import { openExample } from '#app/ui/actions/examples/index.ts';
import { useViewRules } from '#app/ui/actions/useViewRules.ts';
import { Button } from '#app/ui/kit/Button.tsx';
import { Dialog } from '#app/ui/kit/Dialog.tsx';
import { Downloaded } from '#app/ui/kit/Downloaded.tsx';
import { EmptyState } from '#app/ui/kit/EmptyState.tsx';
import { ExampleList } from '#app/ui/kit/ExampleList.tsx';
import styles from './Examples.module.css';

function Cards({ testIdPrefix, onOpen }: { readonly testIdPrefix: string; readonly onOpen?: () => void }): React.JSX.Element {
  return (
    <Downloaded load={loadExamples}>
      {(examples) => (
        <ExampleList
          examples={examples.filter(({ subject }) => subject === 'scheduling')}
          look="cards"
          testIdPrefixes={{ cluster: testIdPrefix, file: `${testIdPrefix}-file` }}
          onClick={({ id, kind }) => {
            openExample(id, kind);
            onOpen?.();
          }}
        />
      )}
    </Downloaded>
  );
}

/** A lesson has no examples, because opening a cluster would end it. */
export function Examples(): React.JSX.Element {
  const { t } = useTranslation('examples');
  const offersExamples = useViewRules((rules) => rules.offersExamples);
  if (!offersExamples) return <EmptyState title={t('scheduling.title')} text={t('scheduling.inLesson')} />;

  return (
    <section className={styles['examples']} data-testid="scenarios">
      <h3>{t('scheduling.title')}</h3>
      <p>{t('scheduling.text')}</p>
      <Cards testIdPrefix="scenario" />
    </section>
  );
}

export function ExamplesButton(): React.ReactNode {
  const { t } = useTranslation('examples');
  const offersExamples = useViewRules((rules) => rules.offersExamples);
  const [isOpen, setOpen] = useState(false);
  if (!offersExamples) return null;

  const close = (): void => setOpen(false);
  return (
    <>
      <Button small look="outlined" aria-haspopup="dialog" data-testid="scenario-menu" onClick={() => setOpen(true)}>
        {t('title')}
      </Button>
      <Dialog size="broad" open={isOpen} onClose={close} title={t('title')} explain={t('explain')}>
        <Cards testIdPrefix="scenario-menu" onOpen={close} />
      </Dialog>
    </>
  );
}
