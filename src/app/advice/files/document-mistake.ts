import type { Edit } from '#lib/base/text-edits.ts';
import type en from '#app/i18n/en/advice.ts';
import type { Span } from './edits.ts';

/** A mistake in one document, with offsets in that document. `found` and `meant` fill in the text for `code`. */
export interface DocumentMistake {
  readonly code: keyof typeof en.finding;
  readonly at: Span;
  readonly found: string;
  readonly meant?: string;
  /** Empty if the fix cannot be inferred. */
  readonly edits: readonly Edit[];
}
