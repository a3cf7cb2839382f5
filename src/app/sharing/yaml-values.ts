// Changes the values of a YAML or JSON text, and keeps the rest of it as it was written.
import { type Document, type Scalar, isAlias, isMap, isScalar, isSeq, parseAllDocuments, visit } from 'yaml';
import { type Edit, applyEdits } from '#lib/base/text-edits.ts';

/** Writes a value in the style of the scalar that it replaces. */
function written({ type, range }: Scalar, value: string, text: string): string {
  const source = text.slice(range?.[0], range?.[1]);
  if (type === 'BLOCK_LITERAL' || type === 'BLOCK_FOLDED') {
    const [, header = '', indent = '', end = ''] = /^(\S*).*\n(?: *\r?\n)*( *)[^]*?(\s*)$/.exec(source) ?? [];
    const lines = value.trimEnd().split('\n');
    return `${header.replace('>', '|')}\n${lines.map((line) => (line === '' ? '' : indent + line)).join('\n')}${end}`;
  }

  if (type === 'QUOTE_DOUBLE' || value.includes('\n')) return JSON.stringify(value);
  return type === 'QUOTE_SINGLE' ? `'${value.replaceAll("'", "''")}'` : value;
}

/** Finds the scalars whose values differ from those in `changed`, which has the shape of `given`. */
function collectChanges(given: unknown, changed: unknown, document: Document, changes: Map<Scalar, string>): void {
  const node = isAlias(given) ? given.resolve(document) : given;
  const partOf = (key: unknown): unknown => (changed as Readonly<Record<string, unknown>> | undefined)?.[String(key)];

  if (isMap(node)) for (const { key, value } of node.items) collectChanges(value, partOf(key), document, changes);
  else if (isSeq(node)) for (const [index, item] of node.items.entries()) collectChanges(item, partOf(index), document, changes);
  else if (isScalar(node) && typeof changed === 'string' && changed !== node.value) changes.set(node, changed);
}

/** Lists the runs of comments, which are between the scalars. */
function commentsIn(text: string, scalars: readonly Scalar[]): readonly Edit[] {
  const gapStarts = [0, ...scalars.map(({ range }) => range?.[1] ?? 0)];
  return gapStarts.flatMap((from, index) => {
    const gap = text.slice(from, scalars[index]?.range?.[0]);
    return Array.from(gap.matchAll(/#.*(?:\s*\n\s*#.*)*/g), ({ 0: run, index: at }) => ({
      start: from + at,
      end: from + at + run.length,
      text: run,
    }));
  });
}

/**
 * `change` gets each document as data in which every scalar is a string, and returns data of the same shape. Returns undefined unless the
 * text is well-formed, and each of its documents is a mapping, a list or empty.
 */
export function mapYaml(text: string, change: (tree: unknown) => unknown, changeComments: (run: string) => string): string | undefined {
  const documents = parseAllDocuments(text, { schema: 'failsafe', logLevel: 'silent' });
  const scalars: Scalar[] = [];
  const trees: unknown[] = [];
  try {
    for (const document of documents) {
      if (document.errors.length > 0 || (isScalar(document.contents) && document.contents.value)) return undefined;
      visit(document, { Scalar: (_, node) => void scalars.push(node) });
      trees.push(JSON.parse(JSON.stringify(document.toJS())));
    }
  } catch {
    // An alias has no anchor, contains itself, or repeats too much.
    return undefined;
  }

  const changes = new Map<Scalar, string>();
  for (const [index, document] of documents.entries()) collectChanges(document.contents, change(trees[index]), document, changes);

  const ofValues = Array.from(changes, ([node, value]): Edit => {
    const [start = 0, end = 0] = node.range ?? [];
    return { start, end, text: written(node, value, text) };
  });
  const ofComments = commentsIn(text, scalars).map((edit) => ({ ...edit, text: changeComments(edit.text) }));
  return applyEdits(text, [...ofValues, ...ofComments]);
}
