/** An expression's original text, and the rewritten text that the library parses. */
export interface CelSource {
  readonly written: string;
  readonly text: string;
  /** Maps an offset in `text` to the offset in `written`. */
  readonly offsetOf: (offset: number) => number;
}

/** Wraps an expression that needs no rewriting. */
export function plainSource(text: string): CelSource {
  return { written: text, text, offsetOf: (offset) => offset };
}

/** Replaces the original text from `start` to `end` with `text`. */
export interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Applies edits, which must be sorted by position. */
export function editedSource(written: string, edits: readonly Edit[]): CelSource {
  let text = '';
  let from = 0;
  for (const { start, end, text: put } of edits) {
    text += written.slice(from, start) + put;
    from = end;
  }
  const offsetOf = (offset: number): number => {
    let longer = 0;
    for (const { start, end, text: put } of edits) {
      if (offset < start + longer) break;
      if (offset < start + longer + put.length) return start;
      longer += put.length - (end - start);
    }
    return offset - longer;
  };
  return { written, text: text + written.slice(from), offsetOf };
}
