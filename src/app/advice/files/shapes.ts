// Explains a field of the wrong form in a file that is not an API object, such as a kustomization, Chart.yaml or a kubeconfig.
import i18next from 'i18next';
import { type Node, isMap, isNode, isPair, isScalar, isSeq, parseDocument } from 'yaml';
import { nearest } from '#lib/base/spelling.ts';
import { type Edit, applyEdits } from '#lib/base/text-edits.ts';
import { type TextRange, rangeOf } from '#lib/base/text-range.ts';
import { type Form, type Path, fieldPath } from '#lib/go/unmarshal.ts';
import type { FieldProblem } from '#protocol/index.ts';
import { type Advice, MAX_FILE_LENGTH } from './documents.ts';
import { spanOf } from './schema-errors.ts';

interface Field {
  /** The key of the field, or of the list that has it as an item. */
  readonly key: Node;
  readonly value: Node;
  readonly isInList: boolean;
}

function* fieldsIn(node: unknown, path: Path = [], parentKey?: Node): Generator<readonly [path: string, field: Field]> {
  for (const [index, item] of (isMap(node) || isSeq(node) ? node.items : []).entries()) {
    const { key, value } = isPair(item) ? item : { key: parentKey, value: item };
    if (!isScalar(key) || !isNode(value)) continue;

    const inner = [...path, isPair(item) ? String(key.value) : index];
    yield [fieldPath(inner), { key, value, isInList: !isPair(item) }];
    yield* fieldsIn(value, inner, key);
  }
}

/** Makes a list of a value. In the lines `name: a`, `newTag: b` and `name: c`, the first and the third get a dash. */
function asList(written: string, value: Node, before: string): string {
  if (before.trim() !== '') return `[${written}]`;

  const firstKey = isMap(value) && !value.flow ? `${String(value.items[0]?.key)}:` : '';
  const lines = (before + written).split('\n').map((line) => {
    if (/^\s*(?:#|$)/.test(line)) return line;
    return line.startsWith(before + firstKey) ? line.replace(/^ *(?:- *)?/, `${before}- `) : `  ${line}`;
  });
  return lines.join('\n').slice(before.length);
}

/** Returns the edit that gives a value its expected form, if its meaning is clear. */
function reshape(text: string, value: Node, expected: Form, isItem = false): Edit | undefined {
  const [start = 0, end = 0] = value.range ?? [];
  const written = text.slice(start, end);
  const before = text.slice(text.lastIndexOf('\n', start - 1) + 1, start);
  const to = (replacement: string): Edit => ({ start, end, text: replacement });

  switch (expected) {
    case 'list':
      return isItem ? to(asList(written, value, before)) : undefined;
    case 'map':
      return isSeq(value) && !value.flow && value.items.every(isMap)
        ? to(written.replace('-', ' ').replaceAll(`\n${before}-`, `\n${before} `))
        : undefined;
    case 'text':
      return isScalar(value) ? to(JSON.stringify(written)) : undefined;
    case 'integer':
      return /^["']\d+["']$/.test(written) ? to(written.slice(1, -1)) : undefined;
    case 'boolean':
      return /^["'](?:true|false)["']$/.test(written) ? to(written.slice(1, -1)) : undefined;
  }
}

export function shapeAdvice(text: string, range: TextRange, { field: path, shape }: FieldProblem): Advice | undefined {
  if (!shape || text.length > MAX_FILE_LENGTH) return undefined;
  if (path === '') return { sentence: i18next.t('shape.file', { ns: 'advice' }), range };

  const field = new Map(fieldsIn(parseDocument(text, { logLevel: 'silent', uniqueKeys: false }).contents)).get(path);
  if (!field) return undefined;

  const [start, end] = spanOf(field.isInList ? field.value : field.key);
  const marked = rangeOf(text, [start, end]);
  const name = String(field.key.toJSON());
  const words = { ns: 'advice', name, line: marked.startLine } as const;
  const advise = (sentence: string, edit?: Edit): Advice => ({ sentence, range: marked, mended: edit && (() => applyEdits(text, [edit])) });

  if ('known' in shape) {
    const meant = nearest(name, shape.known);
    return meant === undefined
      ? advise(i18next.t('shape.unknown', words))
      : advise(i18next.t('shape.misspelt', { ...words, meant }), { start, end, text: meant });
  }

  const subject = i18next.t(field.isInList ? 'shape.item' : 'shape.field', words);
  const code = shape.expected === 'text' && isScalar(field.value) ? 'quoted' : shape.expected;
  return advise(i18next.t(`shape.${code}`, { ...words, subject }), reshape(text, field.value, shape.expected, shape.isItem));
}
