// Translates the editor's live diagnostics, because the YAML language service reports only in English.
import type { editor } from 'monaco-editor';
import { groupBy } from '#lib/base/group-by.ts';
import { MAX_PROBLEMS } from './locate-problems.ts';
import { adviceAt } from './advice.ts';
import type { Advice } from './documents.ts';
import { type Mistake, findMistakes, mistakeAt } from './mistakes.ts';
import { adviceText } from '../texts.ts';

/** A marker with its translated message and an optional fix. */
export type TranslatedMarker = editor.IMarkerData & Pick<Advice, 'mended'>;

const fields: readonly (readonly [RegExp, 'type' | 'missing' | 'unknown' | 'values'])[] = [
  [/^Incorrect type\. Expected (?:one of )?"?(.+?)"?\.$/, 'type'],
  [/^Missing property "(.+)"\.$/, 'missing'],
  [/^Property (.+) is not allowed\.$/, 'unknown'],
  [/^Value is not accepted\. Valid values: (.+)\.$/, 'values'],
];

const SYNTAX_SOURCE = 'YAML';
/** Maps the language service's syntax errors to kubectl's wording. */
const syntax: readonly (readonly [RegExp, string])[] = [
  [/^Implicit (?:map )?keys/, "could not find expected ':'"],
  [/^Nested mappings/, 'mapping values are not allowed in this context'],
  [/must start at the same column$/, 'did not find expected key'],
  [/^Missing closing/, 'found unexpected end of stream'],
];

/** kubectl's wording for a value of the wrong type, which a syntax mistake can cause. */
const WRONG_TYPE = 'cannot unmarshal';

function translateMarker(mark: editor.IMarkerData, text: string, mistakes: readonly Mistake[] | undefined): TranslatedMarker {
  const { message, startLineNumber: startLine, startColumn, endLineNumber: endLine, endColumn } = mark;
  const isOfSyntax = mark.source === SYNTAX_SOURCE;
  const [pattern, key] = fields.find(([each]) => each.test(message)) ?? [];
  const said = isOfSyntax ? `yaml: ${syntax.find(([each]) => each.test(message))?.[1] ?? message}` : key === 'type' ? WRONG_TYPE : '';
  const what = pattern?.exec(message)?.[1] ?? '';
  const field = key === 'missing' || key === 'type' ? what : '';
  const marked = { startLine, startColumn, endLine, endColumn };
  const advice = mistakes && (mistakeAt(mistakes, text, marked) ?? adviceAt(text, marked, said, field));
  const plain = { ...mark, source: '', code: '' };
  if (isOfSyntax) return { ...plain, message: advice ? `${advice.sentence}\n${said}` : said, mended: advice?.mended };
  if (!advice) return key ? { ...plain, message: adviceText(`mark.${key}`, { what }) } : plain;
  const { sentence, range, mended } = advice;
  return {
    ...plain,
    message: sentence,
    startLineNumber: range.startLine,
    startColumn: range.startColumn,
    endLineNumber: range.endLine,
    endColumn: range.endColumn,
    mended,
  };
}

/**
 * Rewords a file's markers and merges those caused by one mistake. If there are many, only the first ones get advice, because it requires
 * searching the text.
 */
export function translateMarkers(marks: readonly editor.IMarkerData[], text: () => string): readonly TranslatedMarker[] {
  if (marks.length === 0) return marks;
  const whole = text();
  const mistakes = findMistakes(whole, true);
  const translated = marks.map((mark, index) => translateMarker(mark, whole, index < MAX_PROBLEMS ? mistakes : undefined));
  const byMistake = groupBy(translated, ({ message, startLineNumber, startColumn }) => `${startLineNumber}:${startColumn} ${message}`);
  return [...byMistake.values()].flatMap(([first]) => first ?? []);
}
