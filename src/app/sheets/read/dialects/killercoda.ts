// Killercoda and Katacoda put a mark such as {{exec}} or {{copy}} after a fence.
import type { Source } from '../source.ts';

export const RUN_MARK = /\{\{\s*exec(?:ute)?\b[^}]{0,40}\}\}/;
/** Captures a fence and the mark after it. A line with two fences is inline code, and keeps its mark. */
const MARKED_FENCE = /^([^`]*`{3,}[\w-]*) ?(\{\{[^{}]*\}\})\s*$/;

export function killercoda(source: Source): Source {
  return source.map((line) => {
    const [, text, mark = ''] = MARKED_FENCE.exec(line.text) ?? [];
    return text === undefined ? line : { ...line, text, ...(RUN_MARK.test(mark) && { isMarked: true }) };
  });
}
