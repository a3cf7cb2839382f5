// Marks fenced code, so that the other dialects leave it alone, and repairs the fences that lenient renderers accept and CommonMark does
// not: content that is indented less than its fence, a fence that shares its line with other text, and a block that is never closed.
import { isClusterCommand } from '../command-lines.ts';
import { type Source, type SourceLine, findLine, indentOf, isBlank, leastIndentOf, shifted, widthOf } from '../source.ts';

/** Captures the marks of lists and quotes before a fence, the fence and its info. */
const OPENING = /^([\s>]*(?:(?:[-*+]|\d+[.)])[ \t]+)?)(`{3,}(?!.*`)|~{3,}(?!.*~~~))(.*)$/;
/** Captures the text and the fence of "Run this: ```bash" and of "<!-- ```". */
const OPENING_AFTER_TEXT = /^([^`]*[^`\s>.)*+-]|\s*<[^`]*>|\s*<!--)\s*(`{3,}[a-z]+|(?<=(?:>|<!--|\{\/\*)\s*)`{3,})\s*$/;
/** Captures the text before a closing fence, the fence, and a mark after it, such as `-->` or `</details>`. */
const CLOSING = /^(.*?)(`{3,}|~{3,})\s*(\]|-->|\*\/\}|(?:<\/\w+>)+)?\s*$/;
const FENCE_LINE_MAX = 300;
/** CommonMark takes a fence that is indented further than this for content. */
const CLOSING_INDENT_MAX = 3;

interface Opening {
  /** The indentation and the marks of quotes that each line of the block should have. */
  readonly margin: string;
  readonly marks: string;
  readonly info: string;
}

interface Ending {
  /** The index of the first line after the block. */
  readonly next: number;
  readonly content: Source;
  /** The text that followed the closing fence. */
  readonly rest: string;
}

function openingOf(text: string): Opening | undefined {
  const [, before = '', marks, info = ''] = (text.length < FENCE_LINE_MAX && OPENING.exec(text)) || [];
  return marks === undefined ? undefined : { margin: before.replaceAll(/[^\s>]/g, ' '), marks, info: info.trim() };
}

/** Returns the code before a closing fence and the text after it, or undefined if the line does not close the block. */
function closingOf(text: string, previous: string, { margin, marks }: Opening): readonly [code: string, rest: string] | undefined {
  const [, before = '', closing = '', rest = ''] = (text.length < FENCE_LINE_MAX && text.includes(marks) && CLOSING.exec(text)) || [];
  if (!closing.startsWith(marks) || before.includes(marks)) return undefined;

  const isDeep = indentOf(text) > widthOf(margin) + CLOSING_INDENT_MAX;
  const isAlone = /^[\s>]*$/.test(before);
  // A YAML value may hold Markdown, with fences of its own.
  const isInValue = isDeep && (indentOf(previous) >= indentOf(text) || /\|[-+]?$/.test(previous));
  if (isAlone) return isInValue ? undefined : ['', rest];
  return marks.startsWith('`') && !(isDeep && before.endsWith(' ')) ? [before, rest] : undefined;
}

/** A block without a closing fence ends with its list item or quote, or else where the next block begins. */
function unclosedEnding(source: Source, start: number, limit: number, { margin }: Opening): Ending {
  const isOutside = ({ text }: SourceLine): boolean =>
    margin.includes('>') ? !text.includes('>') : !isBlank(text) && indentOf(text) < widthOf(margin);
  const lines = source.slice(start, limit);
  const length = findLine(lines, 0, isOutside);
  return { next: start + length, content: lines.slice(0, length), rest: '' };
}

function endingOf(source: Source, start: number, opening: Opening): Ending {
  let previous = '';
  for (let index = start; index < source.length; index++) {
    const line = source[index] as SourceLine;
    const closing = closingOf(line.text, previous, opening);
    if (closing) {
      const [code, rest] = closing;
      return { next: index + 1, content: [...source.slice(start, index), ...(code === '' ? [] : [{ ...line, text: code }])], rest };
    }

    const other = line.text.includes(opening.marks) ? openingOf(line.text) : undefined;
    const opensAnother = other?.marks === opening.marks && widthOf(other.margin) <= widthOf(opening.margin) && /^[a-z]+$/.test(other.info);
    if (opensAnother) return unclosedEnding(source, start, index, opening);
    if (!isBlank(line.text)) previous = line.text;
  }
  return unclosedEnding(source, start, source.length, opening);
}

/** Keeps every line of a block within the list item or the quote of its fence. */
function withinMargin(content: Source, margin: string): Source {
  if (margin.includes('>')) return content.map((line) => (/^\s*>/.test(line.text) ? line : { ...line, text: margin + line.text }));

  const lacking = widthOf(margin) - leastIndentOf(content.map(({ text }) => text));
  return lacking > 0 ? content.map((line) => ({ ...line, text: shifted(line.text, lacking) })) : content;
}

function repairedBlock(first: SourceLine, last: SourceLine, opening: Opening, { content, rest }: Ending): Source {
  const { margin, marks, info } = opening;
  // An author may begin the code on the line of the fence.
  const hasCodeInInfo = isClusterCommand(info) || info.startsWith('apiVersion:');
  const code = hasCodeInInfo ? [{ ...first, text: margin + info }, ...content] : content;

  return [
    // An indented fence cannot interrupt a paragraph.
    { ...first, text: margin.trimEnd() },
    { ...first, text: hasCodeInInfo ? first.text.replace(info, '') : first.text, fenced: 'opening' },
    ...withinMargin(code, margin).map((line): SourceLine => ({ ...line, fenced: 'content' })),
    { ...last, text: margin + marks, fenced: 'closing' },
    ...(rest === '' ? [] : [{ line: last.line, text: rest }]),
  ];
}

export function fences(source: Source): Source {
  const pieces: Source[] = [];
  for (let index = 0; index < source.length;) {
    const line = source[index] as SourceLine;
    const [, before, after] = (line.text.length < FENCE_LINE_MAX && line.text.includes('```') && OPENING_AFTER_TEXT.exec(line.text)) || [];
    const first = after === undefined ? line : { ...line, text: after };
    if (before !== undefined) pieces.push([{ ...line, text: before }]);

    const opening = openingOf(first.text);
    const ending = opening && endingOf(source, index + 1, opening);
    index = ending?.next ?? index + 1;
    pieces.push(opening && ending ? repairedBlock(first, source[index - 1] ?? line, opening, ending) : [line]);
  }
  return pieces.flat();
}
