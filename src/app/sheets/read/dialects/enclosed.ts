// Finds the text between two marks, such as `<pre>` and `</pre>`, which may stand anywhere on their lines.
import { type Source, type SourceLine, findLine } from '../source.ts';

export interface Marks {
  readonly opening: RegExp;
  readonly closing: RegExp;
}

/** A longer line is generated HTML, and masking it again for each of its marks would be slow. */
const SENTENCES_LENGTH_MAX = 4_000;

/** Returns the place of a mark outside code. Inline code is masked, because a text may mention a mark. */
function markIn({ text, fenced }: SourceLine, mark: RegExp): RegExpExecArray | undefined {
  if (fenced || !mark.test(text)) return undefined;
  const masked = text.length > SENTENCES_LENGTH_MAX ? text : text.replaceAll(/`[^`]*`/g, (code) => '_'.repeat(code.length));
  return mark.exec(masked) ?? undefined;
}

/** Replaces each enclosed text, with its marks. `replace` gets the text's lines and the opening mark. A mark that is never closed stays. */
export function replaceEnclosed(source: Source, { opening, closing }: Marks, replace: (lines: Source, mark: string) => Source): Source {
  const lines = [...source];
  const pieces: Source[] = [];

  for (let index = 0; index < lines.length;) {
    const line = lines[index] as SourceLine;
    const start = markIn(line, opening);
    if (!start) {
      pieces.push([line]);
      index++;
      continue;
    }

    lines[index] = { ...line, text: line.text.slice(start.index + start[0].length) };
    const lastIndex = findLine(lines, index, ({ text, fenced }) => !fenced && closing.test(text));
    const last = lines[lastIndex];
    const end = last && closing.exec(last.text);
    if (!last || !end) return [...pieces.flat(), line, ...lines.slice(index + 1)];

    const enclosed = [...lines.slice(index, lastIndex), { ...last, text: last.text.slice(0, end.index) }];
    pieces.push([{ ...line, text: line.text.slice(0, start.index) }], replace(enclosed, start[0]));
    lines[lastIndex] = { ...last, text: last.text.slice(end.index + end[0].length).trimStart() };
    index = lastIndex;
  }
  return pieces.flat();
}

/** Drops the text of a comment, and keeps its code as hidden. */
const hidden = (lines: Source): Source => lines.flatMap((line) => (line.fenced ? { ...line, aside: 'hidden' } : []));

/** Removes comments. A comment within a sentence leaves the sentence on two lines of the same paragraph. */
export const withoutComments = (source: Source, marks: Marks): Source => replaceEnclosed(source, marks, hidden);
