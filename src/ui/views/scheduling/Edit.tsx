import { useState } from 'react';
import type { ReactNode } from 'react';
import styles from './Scheduling.module.css';

interface EditProps {
  readonly title: string;
  /** What of it is changed; empty if nothing is. */
  readonly edited: string;
  readonly open?: boolean;
  readonly testId: string;
  readonly children: ReactNode;
}

/** A part of the what-if that folds. It begins open where something is changed; from then on only the visitor folds it, so that nothing moves while one types. */
export function Edit({ title, edited, open = edited !== '', testId, children }: EditProps): React.JSX.Element {
  const [begins] = useState(open);
  return (
    <details className={styles['edit']} open={begins}>
      <summary data-testid={testId}>
        {title}
        {edited !== '' && <small>{edited}</small>}
      </summary>
      {children}
    </details>
  );
}
