// Finds the line at which long output opens.

/** Returns the first word of a line, which names its field or its row. `Selector:  app=web` and `Selector: app=api` are the same line. */
const keyOf = (line: string): string => /^\s*([^:]{1,40}:(?= |$)|\S+)/.exec(line)?.[1] ?? '';

/** Returns the offset of the first line that a sheet's author has printed too, or 0 if there is none. */
export function openingOffset(output: string, printed: string): number {
  const lines = output.split('\n');
  const keys = lines.map(keyOf);
  const wanted = printed.split('\n').map(keyOf);

  // The dots with which an author shortens output are no line of it.
  const first = wanted.find((key) => /\w/.test(key) && keys.includes(key));
  const index = first === undefined ? 0 : keys.indexOf(first);
  return lines.slice(0, index).reduce((offset, { length }) => offset + length + 1, 0);
}
