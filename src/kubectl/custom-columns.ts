// -o custom-columns: a table of paths (models kubectl's pkg/cmd/get/customcolumn.go).
import type { Json } from '../sim/api/generated/types.ts';
import { goValue } from '../go/format.ts';
import { JsonPathError, evaluatePath, parseJsonTemplate } from '../sim/api/json-path.ts';
import type { Path } from '../sim/api/json-path.ts';
import { KubectlError } from './errors.ts';
import { alignedLines } from './table-text.ts';

export interface PathColumn {
  readonly name: string;
  readonly path: Path;
}

export const RELAXED_PATH = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/;

/** Normalizes a JSONPath such as `metadata.name` to `{.metadata.name}`. Throws KubectlError. */
export function relaxedPath(text: string): string {
  const match = RELAXED_PATH.exec(text);
  if (!match && text !== '')
    throw new KubectlError("unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'");
  return match ? `{.${match[1] ?? match[2] ?? ''}}` : '';
}

/** Parses a normalized JSONPath. Throws KubectlError. */
export function pathOf(relaxed: string): Path {
  try {
    return parseJsonTemplate(relaxed)[0] ?? [];
  } catch (error) {
    if (error instanceof JsonPathError) throw new KubectlError(error.message);
    throw error;
  }
}

const columnOf = (name: string, path: string): PathColumn => ({ name, path: pathOf(relaxedPath(path)) });

/** Parses a column spec such as `NAME:.metadata.name,NODE:.spec.nodeName`. */
export function columnsIn(spec: string): readonly PathColumn[] {
  return spec.split(',').map((part) => {
    const at = part.indexOf(':');
    if (at < 0) throw new KubectlError(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`);
    return columnOf(part.slice(0, at), part.slice(at + 1));
  });
}

/** Parses a custom-columns file: one line of column names, then one line of paths. */
export function columnsInFile(text: string): readonly PathColumn[] {
  const lines = text
    .replace(/\n$/, '')
    .split('\n')
    .map((line) => line.split(/\s+/).filter((word) => word !== ''));
  const [headers, specs] = text === '' ? [] : lines;
  const missing = headers ? (specs ? '' : 'spec') : 'header';
  if (missing !== '' || !headers || !specs)
    throw new KubectlError(
      `invalid template, missing ${missing} line. Expected format is one line of space separated headers, one line of space separated column specs.`,
    );
  if (headers.length !== specs.length)
    throw new KubectlError(`number of headers (${headers.length}) and field specifications (${specs.length}) don't match`);
  return headers.map((name, i) => columnOf(name, specs[i] ?? ''));
}

/** Returns a printer for objects and lists. Later calls append rows without repeating the header. */
export function customColumns(columns: readonly PathColumn[], headers: boolean): (object: unknown) => string {
  let needsHeaders = headers;
  return (object) => {
    const { items } = object as { readonly items?: readonly Json[] };
    const rows = (items ?? [object as Json]).map((each) =>
      columns.map(({ path }) => {
        const values = path.length === 0 ? [] : evaluatePath([each], path, true);
        return values.length === 0 ? '<none>' : values.map(goValue).join(',');
      }),
    );
    const lines = alignedLines(needsHeaders ? [columns.map(({ name }) => name), ...rows] : rows);
    needsHeaders = false;
    return lines.map((line) => `${line}\n`).join('');
  };
}
