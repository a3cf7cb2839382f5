// Suggests fixes for errors whose message only says what is wrong.
import type { TextRange } from '#lib/base/text-range.ts';
import { type Advice, suggestionAt } from './documents.ts';
import { withHelpfulFix } from './progress.ts';
import { refusedValueAdvice } from './refused-values.ts';
import { findSyntaxHint } from './syntax-hints.ts';

/**
 * Suggests a fix for a problem found by kubectl, the API server or the editor's validation. `said` is the error message, and `field` the
 * field that it concerns, if known.
 */
export function adviceAt(text: string, range: TextRange, said: string, field: string): Advice | undefined {
  const hint = findSyntaxHint(text.split('\n'), range.startLine, said);
  // On its own line, the error has the more exact range.
  const guess = hint?.range.startLine === range.startLine ? { ...hint, range } : (hint ?? suggestionAt(text, range, field));
  return refusedValueAdvice(text, range, said) ?? (guess && withHelpfulFix(text, guess));
}
