// The page of the notes window, for a demo and for a sheet.
import type { ReactNode, Ref } from 'react';
import { useTranslation } from 'react-i18next';
import { nextStop, previousStop } from '../../actions/demos/clicker.ts';
import { Button } from '../../kit/Button.tsx';
import styles from './NotesWindow.module.css';

interface NotesPageProps {
  readonly heading: string;
  readonly phase?: string;
  /** The caption that the class sees. */
  readonly onScreen?: ReactNode;
  /** The description of the clicker's next step. */
  readonly next: ReactNode;
  /** Gets the element in which the notes scroll. */
  readonly textRef?: Ref<HTMLDivElement>;
  readonly children: ReactNode;
}

export function NotesPage({ heading, phase, onScreen, next, textRef, children }: NotesPageProps): React.JSX.Element {
  const { t } = useTranslation('demos');
  return (
    <main className={styles['notes']} data-testid="notes" data-phase={phase}>
      <h1>{heading}</h1>
      <div ref={textRef} className={styles['text']} role="region" aria-label={t('edit.note')} tabIndex={0} data-testid="notes-text">
        {children}
      </div>
      {onScreen && (
        <section>
          <h2>{t('notes.onScreen')}</h2>
          <p>{onScreen}</p>
        </section>
      )}
      <section data-testid="notes-next">
        <h2>{t('notes.next')}</h2>
        {next}
      </section>
      <div className={styles['buttons']}>
        <Button look="outlined" onClick={() => void previousStop()}>
          {t('previous')}
        </Button>
        <Button look="primary" onClick={() => void nextStop()}>
          {t('nextHint')}
        </Button>
      </div>
    </main>
  );
}
