// Maps a field path from an API error to its position in the user's YAML.
import { type Document, isAlias, isMap, isNode, isScalar, isSeq, type Node, type Pair, parseDocument } from 'yaml';
import { parseFieldPath, type PathStep } from '#lib/kubernetes/field-path.ts';
import { rangeOf, type TextRange } from '#lib/base/text-range.ts';
import { type ValueType, findInvalidValues } from './invalid-values.ts';

export interface FieldLocation extends TextRange {
  /** False if the field is missing from the text, so that the range marks its nearest parent. */
  readonly exact: boolean;
}

/** A document as a slice of the file. */
interface Slice {
  readonly start: number;
  readonly end: number;
}

/** Parsing a longer document would block the page, so only its first line is marked. */
const PARSE_LIMIT = 1_000_000;

/**
 * Splits a YAML stream into documents, counted as the `yaml` library does: text before the first `---` is a document only if it has more
 * than comments and directives.
 */
export function splitDocuments(text: string): readonly Slice[] {
  const slices: Slice[] = [];
  let start = 0;
  let marked = false;
  const close = (end: number): void => {
    if (marked || /^(?!\s*(#|%|\.\.\.|$)).*\S/m.test(text.slice(start, end))) slices.push({ start, end });
  };
  for (const match of text.matchAll(/^---(?=[ \t\r\n]|$)/gm)) {
    close(match.index);
    start = match.index;
    marked = true;
  }
  close(text.length);
  return slices;
}

interface NodeMatch {
  readonly node: Node | null;
  /** The node's key in its parent map. Absent for list entries and the root. */
  readonly key?: Node;
}

function keyText(pair: Pair): string | undefined {
  return isScalar(pair.key) ? String(pair.key.value) : undefined;
}

function matches(entry: unknown, fields: Readonly<Record<string, string>>): boolean {
  return isMap(entry) && Object.entries(fields).every(([name, value]) => String(entry.get(name)) === value);
}

/** Follows one path step from a node. Returns undefined if there is no such child. */
function step(node: Node | null, next: PathStep): NodeMatch | undefined {
  switch (next.kind) {
    case 'key': {
      if (!isMap(node)) return undefined;
      const pair = node.items.find((item) => keyText(item) === next.key);
      return pair && { node: isNode(pair.value) ? pair.value : null, ...(isNode(pair.key) && { key: pair.key }) };
    }
    case 'index': {
      const entry = isSeq(node) ? node.items[next.index] : undefined;
      return isNode(entry) ? { node: entry } : undefined;
    }
    case 'match': {
      const entry = isSeq(node) ? node.items.find((item) => matches(item, next.fields)) : undefined;
      return isNode(entry) ? { node: entry } : undefined;
    }
  }
}

/** Follows the first of some steps, or several if they are written as one key with dots, as in `strategy.type: Recreate`. */
function longestStep(node: Node | null, steps: readonly PathStep[]): (NodeMatch & { readonly stepCount: number }) | undefined {
  const keys: string[] = [];
  for (const each of steps) {
    if (each.kind !== 'key') break;
    keys.push(each.key);
  }

  for (let stepCount = keys.length; stepCount > 1; stepCount--) {
    const match = step(node, { kind: 'key', key: keys.slice(0, stepCount).join('.') });
    if (match) return { ...match, stepCount };
  }

  const match = steps[0] && step(node, steps[0]);
  return match && { ...match, stepCount: 1 };
}

/** Picks the range to underline: a scalar value (unless the key is at fault), else the key, else the entry's first line. */
function offsetsOf({ node, key }: NodeMatch, byName: boolean): readonly [number, number] | undefined {
  if (!(byName && key) && (isScalar(node) || isAlias(node)) && node.range && node.range[1] > node.range[0])
    return [node.range[0], node.range[1]];
  const marked = key ?? node;
  return marked?.range ? [marked.range[0], marked.range[1]] : undefined;
}

function firstLineOf(text: string, slice: Slice): readonly [number, number] {
  const body = text.slice(slice.start, slice.end);
  const line = /^(?!---)[ \t]*[^\s#].*$/m.exec(body);
  const start = slice.start + (line?.index ?? 0);
  return [start, start + (line?.[0].trimEnd().length ?? 3)];
}

/**
 * Locates `fieldPath` in document `documentIndex` (0-based). Returns the range of its value, or of its key if the value is a block or
 * `byName` is set. A missing field falls back to its nearest parent, then to the document's first line. Returns undefined only if the
 * document does not exist.
 */
export function locateField(text: string, documentIndex: number, fieldPath: string, byName = false): FieldLocation | undefined {
  const slice = splitDocuments(text)[documentIndex];
  if (slice === undefined) return undefined;
  const wholeDocument = { ...rangeOf(text, firstLineOf(text, slice)), exact: fieldPath === '' };
  if (fieldPath === '' || slice.end - slice.start > PARSE_LIMIT) return wholeDocument;
  const { contents } = parseDocument(text.slice(slice.start, slice.end), { logLevel: 'silent', uniqueKeys: false });
  let found: NodeMatch = { node: contents };
  let best: NodeMatch | undefined;
  let exact = true;
  for (let rest = parseFieldPath(fieldPath); rest.length > 0;) {
    const below = longestStep(found.node, rest);
    if (below === undefined) {
      exact = false;
      break;
    }
    found = below;
    best = below;
    rest = rest.slice(below.stepCount);
  }
  const offsets = best && offsetsOf(best, byName);
  if (offsets === undefined) return { ...wholeDocument, exact: false };
  return { ...rangeOf(text, [offsets[0] + slice.start, offsets[1] + slice.start]), exact };
}

/** Locates the first value that is not of its field's type in document `documentIndex`. */
export function locateInvalidValue(text: string, documentIndex: number, type: ValueType): TextRange | undefined {
  const slice = splitDocuments(text)[documentIndex];
  if (slice === undefined || slice.end - slice.start > PARSE_LIMIT) return undefined;

  const document = parseDocument(text.slice(slice.start, slice.end), { version: '1.1', logLevel: 'silent', uniqueKeys: false });
  const range = findInvalidValues(document, type)[0]?.value.range;
  return range ? rangeOf(text, [slice.start + range[0], slice.start + range[1]]) : undefined;
}

/** Returns the line of a field in a file with one document, or of its nearest parent if it is missing. */
export function lineOfField(text: string, fieldPath: string): number {
  return locateField(text, 0, fieldPath, true)?.startLine ?? 1;
}

/** A 1-based, inclusive range of lines. */
interface Lines {
  readonly start: number;
  readonly end: number;
}

export interface LocatedObject {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly lines: Lines;
  /** The pod template of a workload. */
  readonly template: Lines | undefined;
  /** The object as plain data; undefined if one of its aliases is invalid. */
  readonly value: unknown;
  /** Returns the lines of a field, or of the alias that stands for it. */
  readonly linesOf: (fieldPath: string) => Lines | undefined;
}

const TEMPLATE_PATHS = ['spec.template', 'spec.jobTemplate.spec.template'];

export function findField(root: Node | null, fieldPath: string): NodeMatch | undefined {
  let found: NodeMatch | undefined = { node: root };
  for (const next of parseFieldPath(fieldPath)) {
    if (found && !isAlias(found.node)) found = step(found.node, next);
  }
  return found;
}

function plainValue(node: Node, document: Document): unknown {
  try {
    return node.toJS(document);
  } catch {
    return undefined;
  }
}

/** Lists the objects that a file defines, including the items of a List. */
export function locateObjects(text: string): readonly LocatedObject[] {
  return splitDocuments(text).flatMap((slice) => {
    if (slice.end - slice.start > PARSE_LIMIT) return [];
    const source = text.slice(slice.start, slice.end);
    const document = parseDocument(source, { logLevel: 'silent', uniqueKeys: false });
    const contents: unknown = document.contents;
    const lineAt = (offset: number): number => rangeOf(text, [slice.start + offset, slice.start + offset]).startLine;
    const linesOf = ({ node, key }: NodeMatch): Lines => ({
      start: lineAt((key ?? node)?.range?.[0] ?? 0),
      end: lineAt(source.slice(0, node?.range?.[1]).trimEnd().length),
    });
    const items = isMap(contents) && contents.get('kind') === 'List' ? contents.get('items') : undefined;
    return (isSeq(items) ? items.items : [contents]).flatMap((node) => {
      if (!isMap(node)) return [];
      const [kind, name, namespace] = [['kind'], ['metadata', 'name'], ['metadata', 'namespace']].map((path) => node.getIn(path));
      if (typeof kind !== 'string' || typeof name !== 'string') return [];
      const linesOfField = (fieldPath: string): Lines | undefined => {
        const field = findField(node, fieldPath);
        return field && linesOf(field);
      };
      return {
        kind,
        name,
        namespace: typeof namespace === 'string' ? namespace : undefined,
        lines: linesOf({ node }),
        template: TEMPLATE_PATHS.map(linesOfField).find((lines) => lines !== undefined),
        value: plainValue(node, document),
        linesOf: linesOfField,
      };
    });
  });
}
