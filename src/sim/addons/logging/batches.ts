// Log lines with the metadata that Fluentd adds to them. This is the unit of a buffer, a bulk request and an index.
import type { LogLine } from '../../wire/logs.ts';

export interface LogSource {
  readonly namespace: string;
  readonly pod: string;
  readonly podUid: string;
  readonly container: string;
  readonly containerId: string;
  readonly node: string;
  readonly labels: Readonly<Record<string, string>>;
}

export interface LogBatch {
  readonly source: LogSource;
  readonly lines: readonly LogLine[];
}

export const countLines = (batches: readonly LogBatch[]): number => batches.reduce((sum, { lines }) => sum + lines.length, 0);

/** Removes the first `count` lines. */
export function withoutFirstLines(batches: readonly LogBatch[], count: number): readonly LogBatch[] {
  let left = count;
  return batches.flatMap((batch) => {
    const skipped = Math.min(left, batch.lines.length);
    left -= skipped;
    if (skipped === 0) return [batch];
    return skipped < batch.lines.length ? [{ ...batch, lines: batch.lines.slice(skipped) }] : [];
  });
}

const SOURCE_FIELDS = ['namespace', 'pod', 'podUid', 'container', 'containerId', 'node'];
const isObject = (value: unknown): value is Readonly<Record<string, unknown>> => typeof value === 'object' && value !== null;
const isString = (value: unknown): boolean => typeof value === 'string';
const isLine = (line: unknown): boolean =>
  Array.isArray(line) && Number.isSafeInteger(line[0]) && Number.isSafeInteger(line[1]) && isString(line[2]) && isString(line[3]);

function isBatch(value: unknown): value is LogBatch {
  if (!isObject(value)) return false;
  const { source, lines } = value;
  if (!isObject(source) || !isObject(source['labels']) || !Array.isArray(lines)) return false;
  return [...SOURCE_FIELDS.map((field) => source[field]), ...Object.values(source['labels'])].every(isString) && lines.every(isLine);
}

/** Writes one line of JSON for each batch. */
export const formatBatches = (batches: readonly LogBatch[]): string => batches.map((batch) => `${JSON.stringify(batch)}\n`).join('');

/** Parses the output of `formatBatches`. Returns undefined for any other text, since users can send requests and edit files. */
export function parseBatches(text: string): readonly LogBatch[] | undefined {
  try {
    const rows = text.split('\n').flatMap((row): unknown[] => (row === '' ? [] : [JSON.parse(row)]));
    return rows.every(isBatch) ? rows : undefined;
  } catch {
    return undefined;
  }
}
