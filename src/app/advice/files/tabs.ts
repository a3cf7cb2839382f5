// Replaces the tabs in a file's indentation. The file does not say how wide they were in the editor that it came from.
import { applyEdits } from '#lib/base/text-edits.ts';
import { splitDocuments } from '#lib/yaml/locate-field.ts';
import { findYamlSlips } from '#lib/yaml/slips.ts';
import { MAX_DOCUMENT_LENGTH } from './documents.ts';
import { findIndentationMistake } from './indentation.ts';
import { hasFewerFaults } from './progress.ts';

/** The first of equally good widths is taken. */
const TAB_WIDTHS = [2, 4, 8];

function withSpaces(document: string, tabWidth: number): string {
  return applyEdits(document, findYamlSlips(document, tabWidth).find(({ kind }) => kind === 'tab')?.edits ?? []);
}

function mendDocument(document: string): string {
  const candidates = [...new Set(TAB_WIDTHS.map((width) => withSpaces(document, width)))];
  const [first = document] = candidates;
  if (first === document || document.length > MAX_DOCUMENT_LENGTH) return first;

  // If no width fits, the schema still tells where each line belongs.
  const best = candidates.reduce((chosen, each) => (hasFewerFaults(each, chosen) ? each : chosen));
  return applyEdits(best, findIndentationMistake(best)?.edits ?? []);
}

export function withoutTabs(text: string): string {
  const edits = splitDocuments(text).map(({ start, end }) => ({ start, end, text: mendDocument(text.slice(start, end)) }));
  return applyEdits(text, edits);
}
