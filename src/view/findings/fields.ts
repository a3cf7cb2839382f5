// Finds the fields of a finding in the files that they were applied from, and edits them there.
import { parseDocument } from 'yaml';
import { locateField, locateObjects, splitDocuments } from '../../base/locate-field.ts';
import type { FieldLocation } from '../../base/locate-field.ts';
import { offsetsOf } from '../../base/text-range.ts';
import type { FieldName } from '../../protocol/diagnosis.ts';
import type { FileText, SessionInput } from '../../protocol/index.ts';

export function locateFieldName(text: string, { kind, namespace, name, path }: FieldName): FieldLocation | undefined {
  const candidates = splitDocuments(text).flatMap(({ start, end }, document) => {
    const source = text.slice(start, end);
    const objects = source.includes(name) ? locateObjects(source) : [];
    const isList = /^\s*"?kind"?: *"?List\b/m.test(source);
    return objects.flatMap((object, item) =>
      object.kind === kind && object.name === name
        ? { document, namespace: object.namespace, prefix: isList ? `items[${item}].` : '' }
        : [],
    );
  });
  const found = candidates.find((each) => each.namespace === namespace) ?? candidates.find((each) => !each.namespace || !namespace);
  return found && locateField(text, found.document, found.prefix + path);
}

/** Keeps the files that a command has read, the most recently read first. */
export function appliedFiles<File extends FileText>(files: readonly File[], inputs: readonly SessionInput[]): readonly File[] {
  const read = inputs.flatMap(({ input }) => (input.type === 'kubectl' ? input.files : [])).toReversed();
  return [
    ...new Set(
      read.flatMap(({ name, text }) => files.find((file) => file.name === name) ?? files.find((file) => file.text === text) ?? []),
    ),
  ];
}

const parseScalar = (source: string): unknown => {
  const { contents } = parseDocument(source, { logLevel: 'silent', version: '1.1' });
  return contents && 'value' in contents ? contents.value : undefined;
};

/** Replaces a value and keeps the rest of the text. Undefined unless the file has the field as a scalar on one line. */
export function withFieldValue(text: string, field: FieldName, value: string | number): string | undefined {
  const range = locateFieldName(text, field);
  if (!range?.exact) return undefined;
  const [start, end] = offsetsOf(text, range);
  const old = text.slice(start, end);
  if (/^[|>]/.test(old) || text[end] === ':') return undefined;
  if (parseScalar(old) === value) return text;
  const isPlain = !/^["']/.test(old) && /^[\w./:=+-]+$/.test(String(value)) && parseScalar(String(value)) === value;
  return text.slice(0, start) + (isPlain ? value : JSON.stringify(value)) + text.slice(end);
}
