import { type MouseEvent, useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useHasDemo } from '#app/state/demo.ts';
import { useWorld } from '#app/state/store.ts';
import { focusStage, useActivity, useLayout } from '../../actions/layout.ts';
import { IconButton } from '../../kit/Button.tsx';
import { clickedAddress } from '../../kit/clicked-link.ts';
import { Chapters } from '../../kit/outline/Chapters.tsx';
import { PageOutline } from '../../kit/outline/PageOutline.tsx';
import styles from './DemoOffer.module.css';
import { openReadyDemo } from './open.ts';

/** Offers the course's topics as demos, until the teacher begins something else. */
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
        <h2>{t('choose')}</h2>
        <IconButton icon="close" label={t('shell:close')} data-testid="demos-offer-close" onClick={close} />
      </header>
      <div role="presentation" onClick={present}>
        <PageOutline>{(outline) => <Chapters outline={outline} look="present" />}</PageOutline>
      </div>
    </section>
  );
}
