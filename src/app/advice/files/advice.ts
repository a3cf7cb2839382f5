// Suggests fixes for errors whose message only says what is wrong.
import type { TextRange } from '#lib/base/text-range.ts';
import { clusterIpAdvice } from './cluster-ip.ts';
import { type Advice, suggestionAt } from './documents.ts';
import { withHelpfulFix } from './progress.ts';
import { secretDataAdvice } from './secret-data.ts';
import { formatSyntaxHint, findSyntaxHint } from './syntax-hints.ts';

/**
 * Suggests a fix for a problem found by kubectl, the API server or the editor's validation. `said` is the error message, and `field` the
 * field that it concerns, if known.
 */
export function adviceAt(
  text: string,
  range: TextRange,
  errorMessage: string,
  field: string,
  lines: readonly string[] = text.split('\n'),
): Advice | undefined {
  const guess = syntaxAdvice(lines, range, errorMessage) ?? suggestionAt(text, range, field);
  return (
    clusterIpAdvice(text, range, errorMessage) ?? secretDataAdvice(text, range, errorMessage) ?? (guess && withHelpfulFix(text, guess))
  );
}

function syntaxAdvice(lines: readonly string[], range: TextRange, errorMessage: string): Advice | undefined {
  const hint = findSyntaxHint(lines, range.startLine, errorMessage);
  if (!hint) return undefined;
  const { line, mended } = hint;
  const place =
    line === range.startLine ? range : { startLine: line, startColumn: 1, endLine: line, endColumn: (lines[line - 1] ?? '').length + 1 };
  return { sentence: formatSyntaxHint(hint), range: place, ...(mended && { mended }) };
}
