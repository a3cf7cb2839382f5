// Estimates the room that a slide's rows need, so that its pages are the same on every screen.
//
// Heights are in lines of text and widths in Latin letters, both for the 28 px type of a slide that is 1280 px wide. The page then chooses
// the largest type that really fits.
import type { Frame, Row } from './rows.ts';

export const PAGE_LINES = 14;
export const PAGE_LETTERS = 74;

const CODE_LINE = 0.83;
const TABLE_LINE = 0.8;
const GAP = { heading: 0.7, paragraph: 0.45, item: 0.3, tableRow: 0.4, frame: 1.1 } as const;
const LIST_INDENT_LETTERS = 3;
const CELL_PADDING_LETTERS = 3;
/** Chinese and full-width characters take the room of two letters. */
const WIDE_CHARACTER = /[\u2E80-\u9FFF\uAC00-\uD7AF\uFF00-\uFF60]/g;

export const lettersIn = (text: string): number => text.length + (text.match(WIDE_CHARACTER)?.length ?? 0);

const visibleText = (markdown: string): string => markdown.replaceAll(/\]\([^()]{0,2000}\)|[*`[]/g, '').replaceAll(/\s+/g, ' ');

const linesFor = (letters: number, width: number): number => Math.max(1, Math.ceil(letters / Math.max(1, width)));

export function textLines(markdown: string, width: number): number {
  return markdown.split('  \n').reduce((sum, line) => sum + linesFor(lettersIn(visibleText(line)), width), 0);
}

/** A browser gives each column a share of the width by its content, so a row is about as high as its whole text needs. */
function tableRowHeight(text: string, width: number): number {
  const columns = text.split('|').filter((cell) => cell.trim() !== '').length;
  const letters = lettersIn(visibleText(text)) + columns * CELL_PADDING_LETTERS;
  return (letters <= width ? 1 : linesFor(letters, width * 0.75)) * TABLE_LINE + GAP.tableRow;
}

export function heightOf(row: Row, width: number): number {
  if (row.kind === 'picture') return 0;
  if (row.kind === 'code') return linesFor(lettersIn(row.text), width) * CODE_LINE;
  if (row.kind === 'tableRow') return tableRowHeight(row.text, width);
  return textLines(row.text, row.kind === 'item' ? width - LIST_INDENT_LETTERS : width) + GAP[row.kind];
}

/** Returns the height that a block adds to its rows: the padding of code, or a table's headings. */
export function frameHeight({ opening, closing }: Frame, width: number): number {
  return closing === '' ? tableRowHeight(opening.split('\n', 1).join(), width) + GAP.paragraph : GAP.frame;
}
