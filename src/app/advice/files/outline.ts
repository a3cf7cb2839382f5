// Reads a YAML document line by line, without trusting its indentation.

/** A line with a field or a list item. */
export interface OutlineLine {
  /** The offset of the line in the document. */
  readonly start: number;
  readonly indent: number;
  readonly hasDash: boolean;
  /** The zero-based column of the text after any dash. */
  readonly column: number;
  readonly key: string | undefined;
  /** Empty if the value is on the lines below. */
  readonly value: string;
  /** The further lines of a long value. */
  readonly continuations: { readonly start: number; readonly indent: number }[];
}

const LINE = /^(?<spaces> *)(?<dash>- +)?(?:(?<key>[\w./-]+|"[^"]*"|'[^']*') *:(?: +|$))?(?<rest>.*)$/;
/** The start of a list item that may have lost its dash. */
const ITEM_VALUE = /^(?:\{.*\}|\|)/;
/** A list in a list, or a field without a space after its colon. */
const UNREADABLE_ITEM = /^(?:- |[a-zA-Z]+:[^\s/])/;

const isBlockScalar = (value: string): boolean => /^[|>]/.test(value);
const isOpen = (value: string): boolean => /^(?:[[{](?!.*[\]}]$)|"[^"]*$|'[^']*$)/.test(value);

/** Returns undefined if a line is neither a field, an item nor the rest of a value. */
export function readOutline(text: string): readonly OutlineLine[] | undefined {
  const lines: OutlineLine[] = [];
  for (const { 0: written, index: start } of text.matchAll(/[^\r\n]+/g)) {
    const { spaces = '', dash = '', key, rest = '' } = LINE.exec(written)?.groups ?? {};
    const indent = spaces.length;
    const last = lines.at(-1);
    const isBare = dash === '' && key === undefined;
    if (isBare && (rest.trim() === '' || written.startsWith('---'))) continue;
    if (last && continues(last, indent, isBare && !rest.startsWith('#'))) last.continuations.push({ start, indent });
    else if (isBare && rest.startsWith('#')) continue;
    else if ((isBare && !ITEM_VALUE.test(rest)) || (key === undefined && UNREADABLE_ITEM.test(rest))) return undefined;
    else {
      const value = (/^["'[{].*["'\]}](?=\s*$|\s+#)/.exec(rest)?.[0] ?? rest.replace(/(?:^| )#.*/, '')).replace(/^&\S+/, '').trim();
      lines.push({
        start,
        indent,
        hasDash: dash !== '',
        column: indent + dash.length,
        key: key?.replaceAll(/["']/g, ''),
        value,
        continuations: [],
      });
    }
  }
  return lines;
}

function continues({ key, value, column, indent: ownIndent, continuations }: OutlineLine, indent: number, isBare: boolean): boolean {
  const isDeeper = indent > (key === undefined ? ownIndent : column);
  if (isOpen(value)) return isBare || isDeeper;
  if (!isBlockScalar(value)) return false;
  const [first] = continuations;
  return isBare || !first || (indent > ownIndent && indent >= first.indent);
}
