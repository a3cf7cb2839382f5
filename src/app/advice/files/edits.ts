// Text edits that preserve the rest of the document.
import { isMap, isNode, isScalar, isSeq, type Node, type YAMLMap } from 'yaml';
import type { Form } from '#lib/go/unmarshal.ts';
import type { Edit } from '#lib/base/text-edits.ts';

/** Start and end offsets in the text. */
export type Span = readonly [start: number, end: number];

export const spanOf = (node: unknown): Span => (isNode(node) && node.range ? [node.range[0], node.range[1]] : [0, 0]);
export const insert = (at: number, text: string): Edit => ({ start: at, end: at, text });
export const replace = ([start, end]: Span, text: string): Edit => ({ start, end, text });

/** Returns the part of a line before an offset. */
export const leadOf = (text: string, offset: number): string => text.slice(text.lastIndexOf('\n', offset - 1) + 1, offset);

interface TextPosition {
  readonly line: number;
  readonly column: number;
}

/** Returns the zero-based line and column of an offset. */
export function positionOf(text: string, offset: number): TextPosition {
  return { line: text.slice(0, offset).split('\n').length - 1, column: leadOf(text, offset).length };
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

/** Returns the position of a further field in a map. */
export function positionAfter(text: string, map: YAMLMap): TextPosition {
  const last = positionOf(text, spanOf(map.items.at(-1)?.key)[0]);
  return { line: endOfField(text.split('\n'), last), column: last.column };
}

/** Moves the field whose key starts at `offset`. The keys in `parents` are added above it, and with `inList` it gets a dash. */
export function moveField(text: string, offset: number, to: TextPosition, parents: readonly string[] = [], inList = false): string {
  const lines = text.split('\n');
  const from = positionOf(text, offset);
  const indentation = (depth: number): string => ' '.repeat(to.column + 2 * depth);

  const field = lines.splice(from.line, endOfField(lines, from) - from.line).map((line, index) => {
    const dash = index === 0 ? '- ' : '  ';
    return line.trim() === '' ? line : indentation(parents.length) + (inList ? dash : '') + line.slice(from.column);
  });
  const moved = [...parents.map((name, depth) => `${indentation(depth)}${name}:`), ...field].join('\n');

  // A field that stays in its place keeps any dash before it.
  const written = to.line === from.line && to.column === from.column ? leadOf(text, offset) + moved.slice(to.column) : moved;
  return lines.toSpliced(to.line > from.line ? to.line - field.length : to.line, 0, written).join('\n');
}

/** Makes a list of a value. In the lines `name: a`, `newTag: b` and `name: c`, the first and the third get a dash. */
function asList(written: string, value: Node, before: string): string {
  if (before.trim() !== '') return `[${written}]`;

  const firstKey = isMap(value) && !value.flow ? `${String(value.items[0]?.key)}:` : '';
  const lines = (before + written).split('\n').map((line, index) => {
    if (line.trim() === '') return line;
    const startsItem = index === 0 || (line.startsWith(before + firstKey) && (isScalar(value) || firstKey !== ''));
    return startsItem ? line.replace(/^ *(?:- *)?/, `${before}- `) : `  ${line}`;
  });
  return lines.join('\n').slice(before.length);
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
function withoutDashes(text: string, entries: readonly unknown[]): Edit[] | undefined {
  const maps = entries.filter(isMap).filter(({ flow }) => !flow);
  const names = maps.flatMap(({ items }) => items.map(({ key }) => String(key)));
  if (maps.length < entries.length || new Set(names).size < names.length) return undefined;
  return maps.map(({ range }) => {
    const start = text.lastIndexOf('-', (range?.[0] ?? 1) - 1);
    return { start, end: start + 1, text: ' ' };
  });
}

/** Returns the edits that give a value its expected form, if its meaning is clear. */
export function reshape(text: string, value: Node, expected: Form): Edit[] | undefined {
  const at = spanOf(value);
  const written = text.slice(...at);
  if (expected === 'list') return [replace(at, asList(written, value, leadOf(text, at[0])))];
  if (expected === 'map') return isSeq(value) && !value.flow ? withoutDashes(text, value.items) : undefined;
  if (expected === 'text') return isScalar(value) ? [replace(at, JSON.stringify(written))] : undefined;

  const quoted = expected === 'boolean' ? /^["'](?:true|false)["']$/ : /^["']-?\d+["']$/;
  return quoted.test(written) ? [replace(at, written.slice(1, -1))] : undefined;
}

/** Rewrites `a.b: 1` as nested fields. If `a` is already there, `b` moves into it. */
export function nestDottedKey(text: string, offset: number, key: string, owner: YAMLMap): string {
  const names = key.split('.');
  let parent = owner;
  for (let inner = parent.get(names[0]); names.length > 1 && isMap(inner); inner = parent.get(names[0])) {
    parent = inner;
    names.shift();
  }

  const to = parent === owner ? positionOf(text, offset) : positionAfter(text, parent);
  const withLastName = text.slice(0, offset) + text.slice(offset + key.lastIndexOf('.') + 1);
  return moveField(withLastName, offset, to, names.slice(0, -1));
}
