// Detects and fixes common mistakes in typed or pasted YAML. kubectl reports only a parser error, often for the following line.
import i18next from 'i18next';

export type SyntaxHintKind =
  | 'copied'
  | 'tab'
  | 'space'
  | 'sign'
  | 'quotes'
  | 'template'
  | 'gap'
  | 'reserved'
  | 'colon'
  | 'noColon'
  | 'openQuote'
  | 'column';

export interface SyntaxHint {
  readonly kind: SyntaxHintKind;
  /** The 1-based line number. */
  readonly line: number;
  /** The incorrect characters; '' if they are invisible. */
  readonly found: string;
  /** Returns the corrected text. Absent if the fix cannot be inferred. */
  readonly mended?: () => string;
}

interface Rule {
  readonly kind: SyntaxHintKind;
  readonly pattern: RegExp;
  /** The rule applies only if kubectl's error matches, because such a line can otherwise be valid. */
  readonly said?: RegExp;
  /** Returns the corrected line, or undefined to delete it. */
  readonly mend?: (line: string) => string | undefined;
  /** This mistake is usually repeated, so the fix applies to every line. */
  readonly everywhere?: true;
  /** The YAML still parses, so the API server reports the error: on this line (`here`), or on a nearby one if a field is lost (`near`). */
  readonly readable?: 'here' | 'near';
}

/** Characters that look like spaces but are not YAML whitespace. They come from web pages and Chinese or Japanese input methods. */
const ODD_SPACE = /[\u00a0\u1680\u2000-\u200d\u202f\u205f\u2060\u3000\ufeff]/;
const KEY = String.raw` *(?:- +)*[\w./-]+`;
const BEFORE_VALUE = new RegExp(String.raw`^(?:[ -]|${ODD_SPACE.source})*(?:[\w./-]+:?(?: |${ODD_SPACE.source})*)?`, 'u');

const plainSpace = (space: string): string => (space === '\u3000' ? '  ' : /[\u200b-\u200d\u2060\ufeff]/.test(space) ? '' : ' ');
const asciiPunctuation: Readonly<Record<string, string>> = { '：': ': ', '，': ', ' };

const quoted = (line: string): string =>
  line.replace(/^([ -]*[\w./-]+: +)(.*?)\s*$/, (_, key: string, value: string) => `${key}${JSON.stringify(value)}`);

const rules: readonly Rule[] = [
  { kind: 'copied', pattern: /^\s*(?<found>`{3}|\$ |(?:kubectl|cat) )|^(?<other>EOF)\s*$/, mend: () => undefined, everywhere: true },
  { kind: 'copied', pattern: /^ *(?<found>\d+)(?: |$)/, mend: (line) => line.replace(/^ *\d+ ?/, ''), everywhere: true },
  { kind: 'tab', pattern: /^ *\t/, mend: (line) => line.replace(/^[ \t]+/, (start) => start.replaceAll('\t', '  ')), everywhere: true },
  {
    kind: 'space',
    pattern: new RegExp(`^[ -]*${ODD_SPACE.source}|^${KEY}:? *${ODD_SPACE.source}`, 'u'),
    mend: (line) => line.replace(BEFORE_VALUE, (start) => start.replaceAll(new RegExp(ODD_SPACE, 'gu'), plainSpace)),
    everywhere: true,
    readable: 'near',
  },
  {
    kind: 'sign',
    pattern: new RegExp(`^${KEY}(?<found>：)|[[{][^"']*(?<other>[：，])`),
    mend: (line) => line.replaceAll(/([：，]) */g, (_, sign: string) => asciiPunctuation[sign] ?? sign).trimEnd(),
    everywhere: true,
    readable: 'here',
  },
  {
    kind: 'quotes',
    pattern: /[:[{,-] *(?<found>[“”„‘’])/,
    mend: (line) => line.replaceAll(/[“”„]/g, '"').replaceAll(/[‘’]/g, "'"),
    everywhere: true,
    readable: 'here',
  },
  { kind: 'template', pattern: /(?<found>\{\{)/ },
  { kind: 'gap', pattern: /^ *(?<found>-)[A-Za-z]/, mend: (line) => line.replace('-', '- ') },
  { kind: 'gap', pattern: new RegExp(String.raw`^${KEY}(?<found>:)[^\s:/]`), mend: (line) => line.replace(':', ': ') },
  { kind: 'reserved', pattern: /: +(?<found>[@`%]|\*(?=\s*$))/, mend: quoted },
  { kind: 'colon', pattern: new RegExp(String.raw`^${KEY}: +[^"'[{|>\s].*?(?<found>:)(?: |$)`), mend: quoted, said: /mapping values/ },
  { kind: 'noColon', pattern: /^[ -]*(?<found>[A-Za-z][\w./-]*)\s*$/, mend: (line) => `${line.trimEnd()}:`, said: /expected ':'/ },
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

function hintInLine(lines: readonly string[], line: number, { kind, pattern, mend, everywhere }: Rule): SyntaxHint | undefined {
  const match = matchOf(pattern, lines[line - 1]);
  if (!match) return undefined;
  const hint = { kind, line, found: match.groups?.['found'] ?? match.groups?.['other'] ?? '' };
  if (!mend) return hint;
  const isMeant = (text: string, at: number): boolean => at !== line - 1 && !(everywhere && matchOf(pattern, text));
  return { ...hint, mended: () => lines.flatMap((text, at) => (isMeant(text, at) ? [text] : (mend(text) ?? []))).join('\n') };
}

/** Matches parse errors. Any other error means that the text was parsed. */
const PARSE_ERROR = /yaml: |invalid Yaml|cannot unmarshal/;

/**
 * Identifies a common mistake at the `line` of an error or, for a parse error, on an adjacent line. `said` is the error message from
 * kubectl or the API server.
 */
export function findSyntaxHint(lines: readonly string[], line: number, said: string): SyntaxHint | undefined {
  // An unclosed quote is reported at the end of the text, so search for the line that opens it.
  if (said.includes('end of stream')) {
    const opened = lines.findIndex((each) => matchOf(OPEN_QUOTE.pattern, each));
    return opened < 0 ? undefined : hintInLine(lines, opened + 1, OPEN_QUOTE);
  }
  const isUnreadable = PARSE_ERROR.test(said);
  for (const rule of rules) {
    if ((!isUnreadable && !rule.readable) || (rule.said && !rule.said.test(said))) continue;
    for (const place of isUnreadable || rule.readable === 'near' ? [line, line - 1, line + 1] : [line]) {
      const hint = hintInLine(lines, place, rule);
      if (hint) return hint;
    }
  }
  return WRONG_COLUMN.test(said) ? overIndentedLine(lines, line) : undefined;
}

/** Detects an over-indented line, which YAML reads as a continuation of the previous field's value. */
function overIndentedLine(lines: readonly string[], line: number): SyntaxHint | undefined {
  const columnOf = (number: number): number => (lines[number - 1] ?? '').search(/\S/) + 1;
  const wrong = columnOf(line + 1) > columnOf(line) && /: +\S/.test(lines[line - 1] ?? '') ? line + 1 : line;
  return columnOf(wrong) > 0 ? { kind: 'column', line: wrong, found: String(columnOf(wrong)) } : undefined;
}

/** Returns the translated explanation and fix for a mistake. */
export const formatSyntaxHint = ({ kind, line, found }: SyntaxHint): string => i18next.t(`slip.${kind}`, { ns: 'advice', line, found });
