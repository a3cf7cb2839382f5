// Text edits that preserve the rest of the document.
import { isMap, isScalar, type YAMLMap } from 'yaml';
import type { Edit } from '#lib/base/text-edits.ts';

interface TextPosition {
  readonly line: number;
  readonly column: number;
}

/** Returns the zero-based line and column of an offset. */
function positionOf(text: string, offset: number): TextPosition {
  const start = text.lastIndexOf('\n', offset - 1) + 1;
  return { line: text.slice(0, start).split('\n').length - 1, column: offset - start };
}

/** Returns the first line after a field. Deeper-indented lines belong to the field, as do list dashes aligned with its key. */
function endOfField(lines: readonly string[], { line, column }: TextPosition): number {
  let end = line + 1;
  for (let next = end; next < lines.length; next++) {
    const indent = lines[next]?.search(/\S/) ?? -1;
    if (indent < 0) continue;
    if (indent < column || (indent === column && !/^\s*-(?:\s|$)/.test(lines[next] ?? ''))) break;
    end = next + 1;
  }
  return end;
}

const keyStart = (map: YAMLMap, at: number): number | undefined => {
  const key = map.items.at(at)?.key;
  return isScalar(key) ? key.range?.[0] : undefined;
};

/** The destination of a moved field: an existing map, or a key that has no fields yet. */
export interface Target {
  readonly map: YAMLMap | undefined;
  /** The offset of the parent key; undefined if that key is missing too. */
  readonly nameAt: number | undefined;
  /** The parent key, which is added if it is missing. */
  readonly name: string;
  readonly inList: boolean;
}

/** Moves the field whose key starts at `offset`. Returns undefined if the fields are not on separate lines. */
export function moveField(text: string, offset: number, { map, nameAt, name, inList }: Target): (() => string) | undefined {
  const from = positionOf(text, offset);
  const lines = text.split('\n');
  if (lines[from.line]?.slice(0, from.column).trim() !== '') return undefined;
  const last = map && !map.flow ? keyStart(map, -1) : undefined;
  if (map && last === undefined) return undefined;
  return () => {
    const end = endOfField(lines, from);
    const shifted = (column: number, dash = false): readonly string[] =>
      lines.slice(from.line, end).map((line, index) => {
        if (line.trim() === '') return line;
        return ' '.repeat(column) + (dash ? (index === 0 ? '- ' : '  ') : '') + line.slice(from.column);
      });
    const rest = lines.toSpliced(from.line, end - from.line);
    const put = (line: number, moved: readonly string[]): string =>
      rest.toSpliced(line > from.line ? line - (end - from.line) : line, 0, ...moved).join('\n');
    if (last !== undefined) {
      const beside = positionOf(text, last);
      return put(endOfField(lines, beside), shifted(beside.column));
    }
    if (nameAt === undefined) return put(from.line, [`${' '.repeat(from.column)}${name}:`, ...shifted(from.column + 2, inList)]);
    const above = positionOf(text, nameAt);
    return put(above.line + 1, shifted(above.column + 2, inList));
  };
}

/** Turns a map into the only item of a list. */
export function asEntry(text: string, map: YAMLMap): readonly Edit[] {
  const [start, end] = map.range ?? [0, 0];
  if (map.flow) return [insert(start, '['), insert(end, ']')];
  const body = text.slice(start, end).trimEnd();
  const further = [...body.matchAll(/\n(?=[^\n]*\S)/g)].map(({ index }) => insert(start + index + 1, '  '));
  return [insert(start, '- '), ...further];
}

/** Turns a map's fields into list items with `name` and `value`. */
export function asPairs(text: string, map: YAMLMap): readonly Edit[] | undefined {
  const pairs = map.items.flatMap(({ key, value }) =>
    isScalar(key) && isScalar(value) && key.range && value.range ? [{ key: key.range, value }] : [],
  );
  if (map.flow || pairs.length < map.items.length) return undefined;
  return pairs.flatMap(({ key: [start, end], value }) => {
    const [from, to] = value.range ?? [end, end];
    const quote = typeof value.value === 'string' || value.value === null ? '' : '"';
    const indent = ' '.repeat(positionOf(text, start).column);
    return [insert(start, '- name: '), { start: end, end: from, text: `\n${indent}  value: ${quote}` }, insert(to, quote)];
  });
}

/** Removes the dashes from list items that together form one object. */
export function withoutDashes(text: string, entries: readonly unknown[]): readonly Edit[] | undefined {
  const maps = entries.filter(isMap).filter(({ flow }) => !flow);
  const names = maps.flatMap(({ items }) => items.map(({ key }) => String(key)));
  if (maps.length < entries.length || new Set(names).size < names.length) return undefined;
  return maps.map(({ range }) => {
    const start = text.lastIndexOf('-', (range?.[0] ?? 1) - 1);
    return { start, end: start + 1, text: ' ' };
  });
}

export const insert = (at: number, text: string): Edit => ({ start: at, end: at, text });

/** Rewrites `a.b: 1` as nested fields. If `a` is already there, `b` moves into it. */
export function nestDottedKey(text: string, offset: number, key: string, owner: YAMLMap): string {
  const names = key.split('.');
  let parent = owner;
  for (let inner = parent.get(names[0]); names.length > 1 && isMap(inner); inner = parent.get(names[0])) {
    parent = inner;
    names.shift();
  }
  const lines = text.split('\n');
  const from = positionOf(text, offset);
  const end = endOfField(lines, from);
  const beside = parent === owner ? from : positionOf(text, keyStart(parent, -1) ?? offset);
  const [first = '', ...below] = lines.slice(from.line, end);
  const indentation = (depth: number): string => ' '.repeat(beside.column + 2 * depth);
  const nested = names.map((name, depth) => indentation(depth) + name).join(':\n') + first.slice(from.column + key.length);
  const field = [nested, ...below.map((line) => indentation(names.length - 1) + line.slice(from.column))].join('\n');
  if (parent === owner)
    return lines.toSpliced(from.line, end - from.line, first.slice(0, from.column) + field.slice(from.column)).join('\n');
  const target = endOfField(lines, beside);
  const rest = lines.toSpliced(from.line, end - from.line);
  return rest.toSpliced(target > from.line ? target - (end - from.line) : target, 0, field).join('\n');
}
