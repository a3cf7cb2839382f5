// Explains a field of the wrong form in a file that is not an API object, such as a kustomization, Chart.yaml or a kubeconfig.
import { isScalar, parseDocument } from 'yaml';
import { nearest } from '#lib/base/spelling.ts';
import { type Edit, applyEdits } from '#lib/base/text-edits.ts';
import { type TextRange, rangeOf } from '#lib/base/text-range.ts';
import { parseFieldPath } from '#lib/kubernetes/field-path.ts';
import { findField } from '#lib/yaml/locate-field.ts';
import type { FieldProblem } from '#protocol/index.ts';
import { type Advice, MAX_FILE_LENGTH } from './documents.ts';
import { reshape, replace, spanOf } from './edits.ts';
import { adviceText } from '../texts.ts';

export function shapeAdvice(text: string, range: TextRange, { field: path, shape }: FieldProblem): Advice | undefined {
  if (!shape || text.length > MAX_FILE_LENGTH) return undefined;
  if (path === '') return { sentence: adviceText('shape.file'), range };

  // An item of a list has no key, and is named after its list.
  const { key, node } = findField(parseDocument(text, { logLevel: 'silent', uniqueKeys: false }).contents, path) ?? {};
  const name = parseFieldPath(path).findLast((step) => step.kind === 'key')?.key;
  if (!node || name === undefined) return undefined;

  const at = spanOf(key ?? node);
  const mark = rangeOf(text, at);
  const words = { name, line: mark.startLine } as const;
  const advise = (sentence: string, edits?: Edit[]): Advice => ({
    sentence,
    range: mark,
    mended: edits && (() => applyEdits(text, edits)),
  });

  if ('known' in shape) {
    const meant = nearest(name, shape.known);
    return meant === undefined
      ? advise(adviceText('shape.unknown', words))
      : advise(adviceText('shape.misspelt', { ...words, meant }), [replace(at, meant)]);
  }

  const subject = adviceText(key ? 'shape.field' : 'shape.item', words);
  const code = shape.expected === 'text' && isScalar(node) ? 'quoted' : shape.expected;
  const edits = shape.expected === 'list' && !shape.isItem ? undefined : reshape(text, node, shape.expected);
  return advise(adviceText(`shape.${code}`, { ...words, subject }), edits);
}
