// The lines of a sheet on their way to the Markdown parser. Each keeps its number, whatever a dialect makes of it.

/** The rendered page hides the line in a comment, behind a tab that is not the chosen one, or in the speaker's notes. */
export type Aside = 'hidden' | 'otherTab' | 'notes' | 'maybeNotes';

export interface SourceLine {
  readonly text: string;
  /** Counted from 1. */
  readonly line: number;
  /** Set for the lines of a fenced block, which a dialect must not take for its own marks. */
  readonly fenced?: 'opening' | 'content' | 'closing';
  readonly aside?: Aside | undefined;
  /** The author has marked the line's block to be run. */
  readonly isMarked?: true;
}

export type Source = readonly SourceLine[];

const TAB_WIDTH = 4;
/** No code has so many in a row, so this fence can enclose any block. */
const LONG_FENCE = '~'.repeat(12);
/** A transcript that was copied from a log has these. */
const TERMINAL_COLOUR = /\p{Cc}(?<!\s)\[[\d;]{0,20}m/gu;

export const isBlank = (text = ''): boolean => text.trim() === '';

/** Returns the column at which a text ends. */
export function widthOf(text: string): number {
  let width = 0;
  for (const character of text) width += character === '\t' ? TAB_WIDTH - (width % TAB_WIDTH) : 1;
  return width;
}

export const indentOf = (text: string): number => widthOf(text.slice(0, text.length - text.trimStart().length));

export const leastIndentOf = (texts: readonly string[]): number =>
  texts.reduce((least, text) => (isBlank(text) ? least : Math.min(least, indentOf(text))), Infinity);

/** Moves a line sideways by a number of columns. */
export function shifted(text: string, columns: number): string {
  if (columns === 0) return text;
  if (isBlank(text)) return '';
  return ' '.repeat(Math.max(0, indentOf(text) + columns)) + text.trimStart();
}

/** Removes the indentation that all lines share. */
export function dedent(texts: readonly string[]): readonly string[] {
  const shared = leastIndentOf(texts);
  return texts.map((text) => shifted(text, -shared));
}

/** Returns the index of the first line from `start` on that passes the test, or else the number of lines. */
export function findLine<Line>(lines: readonly Line[], start: number, test: (line: Line) => boolean): number {
  let index = start;
  for (let line = lines[index]; line !== undefined && !test(line); line = lines[index]) index++;
  return index;
}

/** Replaces the text of each line outside code. A text with line breaks becomes several lines. */
export function mapText(source: Source, change: (text: string) => string): Source {
  return source.flatMap((line) => {
    const changed = line.fenced ? line.text : change(line.text);
    return changed === line.text ? line : changed.split('\n').map((text) => ({ ...line, text }));
  });
}

/** Encloses lines in a fence. */
export function fence(info: string, content: Source): Source {
  const [first, last] = [content[0], content.at(-1)];
  if (!first || !last) return [];
  return [
    { ...first, text: `${LONG_FENCE} ${info}`, fenced: 'opening' },
    ...content.map((line): SourceLine => ({ ...line, fenced: 'content' })),
    { ...last, text: LONG_FENCE, fenced: 'closing' },
  ];
}

export function sourceOf(text: string): Source {
  const lines = text
    .replace(/^\uFEFF/, '')
    .replaceAll('\u00A0', ' ')
    .replaceAll('\u200B', '')
    .replaceAll(TERMINAL_COLOUR, '')
    .split(/\r\n|\r|\n/);
  return lines.map((line, index) => ({ text: line, line: index + 1 }));
}
