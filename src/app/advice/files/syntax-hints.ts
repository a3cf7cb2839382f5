// Detects and fixes mistakes that only a parser error reveals. kubectl often reports it for the following line.
import type { Advice } from './documents.ts';
import { adviceText } from '../texts.ts';

interface Rule {
  readonly kind: 'template' | 'gap' | 'reserved' | 'tag' | 'colon' | 'openQuote' | 'afterQuote' | 'column';
  readonly pattern: RegExp;
  /** The rule applies only if kubectl's error matches, because such a line can otherwise be valid. */
  readonly said?: RegExp;
  /** Returns the corrected line. */
  readonly mend?: (line: string) => string;
}

const KEY = String.raw` *(?:- +)*[\w./-]+`;

const quoted = (line: string): string =>
  line.replace(/^([ -]*[\w./-]+: +)(.*?)\s*$/, (_, key: string, value: string) => `${key}${JSON.stringify(value)}`);

const QUOTED = String.raw`"(?:\\.|[^"\\])*"|'(?:''|[^'])*'(?!')`;
/** A quoted value may be followed by a comment, or by the punctuation of a list or an object in brackets. */
const AFTER_QUOTE = new RegExp(
  String.raw`^(?<head>${KEY}: +| *- +)(?<value>${QUOTED})(?![\s,\]}]*(?:#|$)|:)(?<rest>.*?)(?<comment> +#.*)?\s*$`,
);

/** Puts the whole value in one pair of quotes. If it already ends with its opening quote, the quotes within are part of the text. */
function withOneQuotedValue(line: string): string {
  const { head = '', value = '', rest = '', comment = '' } = AFTER_QUOTE.exec(line)?.groups ?? {};
  const quote = value.charAt(0);
  const added = rest.endsWith(quote) ? quote + rest.slice(0, -1) : rest;
  const escaped = quote === '"' ? JSON.stringify(added).slice(1, -1) : added.replaceAll("'", "''");

  return head + value.slice(0, -1) + escaped + quote + comment;
}

const rules: readonly Rule[] = [
  { kind: 'template', pattern: /(?<found>\{\{)/ },
  { kind: 'afterQuote', pattern: AFTER_QUOTE, mend: withOneQuotedValue, said: /did not find expected|mapping values/ },
  { kind: 'gap', pattern: /^ *(?<found>-)[A-Za-z]/, mend: (line) => line.replace('-', '- ') },
  { kind: 'gap', pattern: new RegExp(String.raw`^${KEY}(?<found>:)[^\s:/]`), mend: (line) => line.replace(':', ': ') },
  { kind: 'reserved', pattern: /: +(?<found>[@`%])/, mend: quoted },
  { kind: 'tag', pattern: /^[ -]*image: +(?<found>[\w./-]+:) +[\w.-]+\s*$/, mend: (line) => line.replace(/: +(?=\S+\s*$)/, ':') },
  { kind: 'colon', pattern: new RegExp(String.raw`^${KEY}: +[^"'[{|>\s].*?(?<found>:)(?: |$)`), mend: quoted, said: /mapping values/ },
];

const OPEN_QUOTE: Rule = {
  kind: 'openQuote',
  pattern: new RegExp(String.raw`^${KEY}: +(?<found>["'])(?:(?!\k<found>).)*$`),
  mend: (line) => line.trimEnd() + (/: +(["'])/.exec(line)?.[1] ?? ''),
};

const WRONG_COLUMN = /mapping values are not allowed|did not find expected (?:key|'-' indicator)/;

/** Longer lines hold certificates or generated data, and some patterns would be slow on them. */
const MAX_LINE_LENGTH = 1000;

const matchOf = (pattern: RegExp, line = ''): RegExpExecArray | null => (line.length > MAX_LINE_LENGTH ? null : pattern.exec(line));

function adviceOnLine(lines: readonly string[], line: number, kind: Rule['kind'], found = ''): Advice {
  const range = { startLine: line, startColumn: 1, endLine: line, endColumn: (lines[line - 1] ?? '').length + 1 };
  return { sentence: adviceText(`slip.${kind}`, { line, found }), range };
}

function hintInLine(lines: readonly string[], line: number, { kind, pattern, mend }: Rule): Advice | undefined {
  const match = matchOf(pattern, lines[line - 1]);
  if (!match) return undefined;
  const hint = adviceOnLine(lines, line, kind, match.groups?.['found']);
  if (!mend) return hint;

  // Neighbours that all lack the space after their colon parse as one string. Correcting only one would break that.
  const isAlike = (index: number): boolean => kind === 'gap' && matchOf(pattern, lines[index]) !== null;
  let [first, last] = [line - 1, line - 1];
  while (isAlike(first - 1)) first--;
  while (isAlike(last + 1)) last++;
  return { ...hint, mended: () => lines.map((text, index) => (index >= first && index <= last ? mend(text) : text)).join('\n') };
}

/** Matches parse errors, and those of text that was read as one string. */
const PARSE_ERROR = /yaml: |invalid Yaml|cannot unmarshal|cannot restore|unrecognized type/;

/**
 * Identifies a common mistake at the `line` of an error or, for a parse error, on an adjacent line. `said` is the error message from
 * kubectl or the API server.
 */
export function findSyntaxHint(lines: readonly string[], line: number, said: string): Advice | undefined {
  // An unclosed quote is reported at the end of the text, so search for the line that opens it.
  if (said.includes('end of stream')) {
    const opened = lines.findIndex((each) => matchOf(OPEN_QUOTE.pattern, each));
    return opened < 0 ? undefined : hintInLine(lines, opened + 1, OPEN_QUOTE);
  }
  if (!PARSE_ERROR.test(said)) return undefined;
  for (const rule of rules) {
    if (rule.said && !rule.said.test(said)) continue;
    for (const place of [line, line - 1, line + 1]) {
      const hint = hintInLine(lines, place, rule);
      if (hint) return hint;
    }
  }
  return WRONG_COLUMN.test(said) ? overIndentedLine(lines, line) : undefined;
}

/** Detects an over-indented line, which YAML reads as a continuation of the previous field's value. */
function overIndentedLine(lines: readonly string[], line: number): Advice | undefined {
  const columnOf = (number: number): number => (lines[number - 1] ?? '').search(/\S/) + 1;
  const wrong = columnOf(line + 1) > columnOf(line) && /: +\S/.test(lines[line - 1] ?? '') ? line + 1 : line;
  return columnOf(wrong) > 0 ? adviceOnLine(lines, wrong, 'column', String(columnOf(wrong))) : undefined;
}
