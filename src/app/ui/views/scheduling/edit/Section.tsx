import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import styles from './Form.module.css';

interface Props {
  readonly title: string;
  readonly isEdited: boolean;
  /** Says what is edited, in place of the word. */
  readonly note?: string;
  readonly startsOpen?: boolean;
  readonly testId: string;
}

/** A collapsible part of the form. It starts open if it has edits, and then only the user toggles it. */
export function Section({
  title,
  isEdited,
  note,
  startsOpen = false,
  testId,
  children,
}: React.PropsWithChildren<Props>): React.JSX.Element {
  const { t } = useTranslation('scheduling');
  const [isOpenAtFirst] = useState(isEdited || startsOpen);
  return (
    <details className={styles['section']} open={isOpenAtFirst}>
      <summary data-testid={testId}>
        {title}
        {isEdited && <small>{note ?? t('whatIf.edited')}</small>}
      </summary>
      {children}
    </details>
  );
}
