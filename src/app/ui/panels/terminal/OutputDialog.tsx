// Gives the output of one command the whole screen.
import type { ReactNode } from 'react';
import { Dialog } from '../../kit/Dialog.tsx';
import styles from './Terminal.module.css';

/** A longer title would push the close button off a projector. */
const TITLE_LENGTH_MAX = 60;

interface OutputDialogProps {
  readonly command: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function OutputDialog({ command, onClose, children }: OutputDialogProps): React.JSX.Element {
  const title = command.length > TITLE_LENGTH_MAX ? `${command.slice(0, TITLE_LENGTH_MAX)}…` : command;
  return (
    <Dialog open size="full" onClose={onClose} title={`$ ${title}`} testId="terminal-whole-output">
      <div className={styles['whole']} role="region" aria-label={command} tabIndex={0} data-dialog-start>
        {children}
      </div>
    </Dialog>
  );
}
