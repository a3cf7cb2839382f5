import { useState } from 'react';
import type { FileText } from '#protocol/index.ts';
import styles from './Notes.module.css';

/** A file to read, folded under its name. */
export function FileQuote({ file, startsOpen = false }: { readonly file: FileText; readonly startsOpen?: boolean }): React.JSX.Element {
  const [isOpen, setOpen] = useState(startsOpen);
  return (
    <details className={styles['file']} open={isOpen} data-testid="quoted-file" onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary>{file.name}</summary>
      {isOpen && (
        <pre role="group" aria-label={file.name} tabIndex={0}>
          {file.text.trimEnd()}
        </pre>
      )}
    </details>
  );
}
