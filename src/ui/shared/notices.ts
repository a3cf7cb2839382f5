// Short messages in the top bar: what was done, what went wrong, and a way back.
import { create } from 'zustand';

export interface Notice {
  readonly kind: 'done' | 'problem';
  readonly text: string;
  /** One way back or on, for example undoing. */
  readonly action?: { readonly label: string; readonly run: () => void };
}

/** Enough to read; a problem and an action stay longer. */
const SHOWN_MS = 5_000;
const SHOWN_LONG_MS = 12_000;

/** The newest: what was said before it is over. */
export const useNotices = create<{ readonly notice: Notice | undefined }>()(() => ({ notice: undefined }));

export function dismissNotice(notice: Notice): void {
  useNotices.setState((state) => (state.notice === notice ? { notice: undefined } : state));
}

/** Shows a message, and takes it away by itself after a while. */
export function notify(text: string, { kind = 'done', action }: Partial<Pick<Notice, 'kind' | 'action'>> = {}): void {
  const notice: Notice = { kind, text, ...(action && { action }) };
  useNotices.setState({ notice });
  setTimeout(() => dismissNotice(notice), kind === 'problem' || action ? SHOWN_LONG_MS : SHOWN_MS);
}

/** Shows a message until it is dismissed or another one comes: for what must be read even if the tab was opened in the background. */
export function notifyUntilRead(notice: Notice): void {
  useNotices.setState({ notice });
}

/** The words of an error, whatever was thrown. */
export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
