import '../../kit/texts/sharing.ts';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type Handout, saveOneFile } from '../../actions/files/hand-out.ts';
import { OneFileButton } from '../../kit/OneFileButton.tsx';
import styles from '../../kit/ShareSection.module.css';

interface OneFileSectionProps {
  readonly open: 'cluster' | 'lesson' | 'sheet' | 'lecture';
  /** Undefined until its link has been made. */
  readonly handout: Handout | undefined;
}

/** Saves the whole of Wheelhouse, perhaps with what is open. */
export function OneFileSection({ open, handout }: OneFileSectionProps): React.JSX.Element {
  const { t } = useTranslation('sharing');
  // A cluster may be the user's private work, while the others are there to be handed out.
  const [isIncluded, setIncluded] = useState(open !== 'cluster');

  return (
    <section className={styles['section']}>
      <h3>{t('oneFile.title')}</h3>
      <p className={styles['note']}>{t('oneFile.explain')}</p>
      {handout && (
        <>
          <div className={styles['choices']}>
            <label>
              <input
                type="checkbox"
                checked={isIncluded}
                data-testid="one-file-include"
                onChange={({ target }) => setIncluded(target.checked)}
              />
              {t(`oneFile.include.${open}`)}
            </label>
          </div>
          <OneFileButton testId="one-file-save" save={(onProgress) => saveOneFile(isIncluded ? handout : undefined, onProgress)} />
        </>
      )}
    </section>
  );
}
