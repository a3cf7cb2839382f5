// Finds the fields of a finding in a file, and edits them there.
import { parseDocument } from 'yaml';
import { locateField, locateObjects, splitDocuments } from '#lib/yaml/locate-field.ts';
import type { FieldLocation } from '#lib/yaml/locate-field.ts';
import { offsetsOf } from '#lib/base/text-range.ts';
import type { FieldName } from '#protocol/diagnosis.ts';

/** Narrows the range of a `|` block to one of its lines. Only that style has a line in the file for each line of the value. */
function lineOfBlock(text: string, header: FieldLocation, line: number): FieldLocation {
  const source = text.split('\n')[header.startLine + line]?.trimEnd();
  if (text[offsetsOf(text, header)[0]] !== '|' || !source) return { ...header, exact: false };

  const startLine = header.startLine + line + 1;
  return { startLine, endLine: startLine, startColumn: source.search(/\S/) + 1, endColumn: source.length + 1, exact: true };
}

export function locateFieldName(text: string, { kind, namespace, name, path, line }: FieldName): FieldLocation | undefined {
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
  if (!found) return undefined;

  const locate = (each: string): FieldLocation | undefined => locateField(text, found.document, found.prefix + each);
  const range = locate(path);
  if (range?.exact) return line === undefined ? range : lineOfBlock(text, range, line);

  // The API server moves a Secret's stringData to its data. The value is written differently there, so a fix does not apply.
  const asText = kind === 'Secret' && path.startsWith('data') ? locate(path.replace('data', 'stringData')) : undefined;
  return asText?.exact ? { ...asText, exact: false } : range;
}

const parseScalar = (source: string): unknown => {
  const { contents } = parseDocument(source, { logLevel: 'silent', version: '1.1' });
  return contents && 'value' in contents ? contents.value : undefined;
};

function scalarText(value: string | number, isQuoted = false): string {
  const isPlain = !isQuoted && /^[\w./:=+-]+$/.test(String(value)) && parseScalar(String(value)) === value;
  return isPlain ? String(value) : JSON.stringify(value);
}

/**
 * Adds a missing field to a parent in block style: below its key, as in `spec:`, or below the first line of a list entry, as in
 * `- name: web`. Undefined for any other parent.
 */
function withNewField(text: string, field: FieldName, value: string | number): string | undefined {
  const [, path = '', key] = /^(.+)\.(\w+)$/.exec(field.path) ?? [];
  const parent = key === undefined || field.line !== undefined ? undefined : locateFieldName(text, { ...field, path });
  if (!parent?.exact) return undefined;

  const lines = text.split('\n');
  const firstLine = lines[parent.startLine - 1]?.slice(parent.startColumn - 1) ?? '';
  const childIndent =
    lines
      .slice(parent.startLine)
      .find((line) => /^\s*[^\s#]/.test(line))
      ?.search(/\S/) ?? 0;
  const isEntry = path.endsWith(']');
  const canAdd = isEntry ? /^\w+: +[\w"']/.test(firstLine) : /^\w+:\s*(?:#.*\r?)?$/.test(firstLine) && childIndent >= parent.startColumn;
  if (!canAdd) return undefined;

  const indent = ' '.repeat(isEntry ? parent.startColumn - 1 : childIndent);
  const lineEnd = firstLine.endsWith('\r') ? '\r' : '';
  return lines.toSpliced(parent.startLine, 0, `${indent}${key}: ${scalarText(value)}${lineEnd}`).join('\n');
}

const indentOf = (line = ''): number => line.search(/\S/);
const isContent = (line: string): boolean => /^\s*[^\s#]/.test(line);

/** Lists the indexes of the lines that belong to a key in block style. */
function linesBelow(lines: readonly string[], header: number): readonly number[] {
  const end = lines.findIndex((line, index) => index > header && isContent(line) && indentOf(line) <= indentOf(lines[header]));
  return lines.flatMap((line, index) => (index > header && (end < 0 || index < end) && isContent(line) ? index : []));
}

/** Moves an entry of a Secret from `data` to `stringData`. Undefined unless both are in block style, or the entry is the only one. */
function withEntryInStringData(text: string, field: FieldName): string | undefined {
  const lineOf = (path: string): number => {
    const range = locateFieldName(text, { ...field, path });
    return range?.exact ? range.startLine - 1 : -1;
  };
  const lines = text.split('\n');
  const [entry, data, stringData] = [lineOf(field.path), lineOf('data'), lineOf('stringData')];
  if (entry < 0) return lineOf(field.path.replace('data', 'stringData')) < 0 ? undefined : text;

  const [entryLine = '', dataLine = ''] = [lines[entry], lines[data]];
  if (!/^\s*data:/.test(dataLine)) return undefined;
  const isOnlyEntry = entry === data ? !dataLine.includes(',') : linesBelow(lines, data).length === 1;
  if (isOnlyEntry && stringData < 0) return lines.with(data, dataLine.replace('data', 'stringData')).join('\n');

  const isBlock = (header: number): boolean => /^\s*\w+:\s*(?:#.*\r?)?$/.test(lines[header] ?? '');
  if (!isBlock(data) || (stringData >= 0 && !isBlock(stringData)) || !/^\s*[^\s:]+: +["']?[\w+/]/.test(entryLine)) return undefined;

  const sibling = stringData < 0 ? entryLine : (lines[linesBelow(lines, stringData)[0] ?? entry] ?? '');
  const moved = ' '.repeat(indentOf(sibling)) + entryLine.trimStart();
  const edited = lines.flatMap((line, index) => {
    if (index === entry || (index === data && isOnlyEntry)) return [];
    if (index === stringData) return [line, moved];
    return index === data && stringData < 0 ? [line.replace(/data:[^\r]*/, 'stringData:'), moved, line] : [line];
  });
  return edited.join('\n');
}

/** Sets a value and keeps the rest of the text. Undefined unless the field is a scalar on one line, a line of a block, or can be added. */
export function withFieldValue(text: string, field: FieldName, value: string | number): string | undefined {
  if (field.movesToStringData) return withEntryInStringData(text, field);

  const range = locateFieldName(text, field);
  if (!range?.exact) return withNewField(text, field, value);
  const [start, end] = offsetsOf(text, range);
  if (field.line !== undefined) {
    // The range of a line leaves out the blanks at its end, which are replaced too.
    const line = (String(value).split('\n')[field.line] ?? '').trim();
    return text.slice(0, start) + line + text.slice(end).replace(/^[ \t]+/, '');
  }

  const old = text.slice(start, end);
  if (/^[|>]/.test(old) || text[end] === ':') return undefined;
  if (parseScalar(old) === value) return text;
  return text.slice(0, start) + scalarText(value, /^["']/.test(old)) + text.slice(end);
}
