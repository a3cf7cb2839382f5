import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import styles from './EditorPanel.module.css';

/** Wraps an editor, in which Tab indents. After that key, also if it has brought the focus here, a hint says how to leave. */
export function WithExitHint({ children }: React.PropsWithChildren): React.JSX.Element {
  const { t } = useTranslation('editor');
  const [isShown, setShown] = useState(false);
  const onKeyUp = ({ key }: React.KeyboardEvent): void => {
    if (key !== 'Shift') setShown(key === 'Tab');
  };

  return (
    <div className={styles['text']} onKeyUpCapture={onKeyUp} onBlurCapture={() => setShown(false)}>
      {children}
      <output className={styles['exit']} data-testid="editor-exit">
        {isShown && t('exit')}
      </output>
    </div>
  );
}
