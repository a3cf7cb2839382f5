import './texts/sharing.ts';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from './Button.tsx';
import { reasonOf } from './notices.ts';
import styles from './OneFileButton.module.css';

type Saving =
  | { readonly status: 'idle' | 'saved' }
  | { readonly status: 'packing'; readonly share: number }
  | { readonly status: 'failed'; readonly reason: string };

interface OneFileButtonProps {
  readonly save: (onProgress: (share: number) => void) => Promise<void>;
  readonly testId: string;
  /** The button has only an icon, and this name. */
  readonly label?: string;
}

/** Saves Wheelhouse as one file, with the progress and the result beside the button. */
export function OneFileButton({ save, testId, label }: OneFileButtonProps): React.JSX.Element {
  const { t } = useTranslation('sharing');
  const [saving, setSaving] = useState<Saving>({ status: 'idle' });

  function start(): void {
    setSaving({ status: 'packing', share: 0 });
    save((share) => setSaving({ status: 'packing', share })).then(
      () => setSaving({ status: 'saved' }),
      (error: unknown) => setSaving({ status: 'failed', reason: reasonOf(error) }),
    );
  }

  const appearance = label === undefined ? ({ look: 'outlined' } as const) : { square: true, 'aria-label': label, hint: label };
  return (
    <div className={styles['saving']}>
      <Button {...appearance} icon="download" unavailable={saving.status === 'packing'} data-testid={testId} onClick={start}>
        {label === undefined && t('oneFile.save')}
      </Button>
      {saving.status === 'packing' && <progress value={saving.share} aria-label={t('oneFile.packing')} data-testid="one-file-progress" />}
      <output data-status={saving.status}>
        {saving.status === 'saved' && t('oneFile.saved')}
        {saving.status === 'failed' && t('export.failed', { reason: saving.reason })}
      </output>
    </div>
  );
}
