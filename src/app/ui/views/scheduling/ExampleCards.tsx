import { useTranslation } from 'react-i18next';
import { loadExamples } from '#app/explainers/examples/load.ts';
import { openChosenExample } from '#app/ui/actions/examples/open.ts';
import { Dialog } from '#app/ui/kit/Dialog.tsx';
import { Downloaded } from '#app/ui/kit/Downloaded.tsx';
import { ExampleList } from '#app/ui/kit/ExampleList.tsx';

interface ExampleCardsProps {
  readonly testIdPrefix: string;
  readonly onOpen?: () => void;
}

/** The examples whose subject is scheduling. A click opens one. */
export function ExampleCards({ testIdPrefix, onOpen }: ExampleCardsProps): React.JSX.Element {
  return (
    <Downloaded load={loadExamples}>
      {(examples) => (
        <ExampleList
          examples={examples.filter(({ subject }) => subject === 'scheduling')}
          look="cards"
          testIdPrefixes={{ cluster: testIdPrefix, file: `${testIdPrefix}-file` }}
          onClick={({ kind, id }) => {
            void openChosenExample(kind, id);
            onOpen?.();
          }}
        />
      )}
    </Downloaded>
  );
}

export function ExampleCardsDialog({ onClose }: { readonly onClose: () => void }): React.JSX.Element {
  const { t } = useTranslation('examples');
  return (
    <Dialog size="broad" open onClose={onClose} title={t('title')} explain={t('explain')}>
      <ExampleCards testIdPrefix="scenario-menu" onOpen={onClose} />
    </Dialog>
  );
}
