import { type MouseEvent, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useHasDemo } from '#app/state/demo.ts';
import { useWorld } from '#app/state/store.ts';
import { focusStage, useActivity, useLayout } from '../../actions/layout.ts';
import { IconButton } from '../../kit/Button.tsx';
import { clickedAddress } from '../../kit/clicked-link.ts';
import styles from './DemoOffer.module.css';
import { LectureChooser } from './lectures/LectureChooser.tsx';
import { openReadyDemo } from './open.ts';

/** Offers the lectures and the demos, until the teacher begins something else. */
export function DemoOffer({ onClose }: { readonly onClose: () => void }): React.ReactNode {
  const { t } = useTranslation(['demos', 'shell']);
  const inputCount = useWorld(({ model }) => model.inputs.length);
  const [firstCount] = useState(inputCount);
  const hasDemo = useHasDemo();
  const isWanted = useActivity() === 'presenting' && inputCount === firstCount && !hasDemo;
  const hasRoom = useLayout(({ editorFolded, inspectorOpen }) => editorFolded && !inspectorOpen);

  useEffect(() => {
    if (!isWanted) onClose();
  }, [isWanted, onClose]);
  if (!isWanted || !hasRoom) return null;

  const close = (): void => {
    onClose();
    focusStage();
  };
  const present = (event: MouseEvent): void => {
    const id = clickedAddress(event)?.searchParams.get('demo');
    if (!id) return;

    event.preventDefault();
    close();
    void openReadyDemo(id);
  };

  return (
    <section className={styles['offer']} aria-label={t('choose')} data-testid="demos-offer">
      <header>
        {t('choose')}
        <IconButton icon="close" label={t('shell:close')} data-testid="demos-offer-close" onClick={close} />
      </header>
      <div role="presentation" onClick={present}>
        <LectureChooser />
      </div>
    </section>
  );
}
