/** Defines and runs benchmarks, checks their results against limits, and prints them. */
import { execFile } from 'node:child_process';

/** The environment variable that tells a benchmark's process when the run began, in ms since the epoch. */
export const RUN_START = 'BENCH_START_MS';

/** The `dist` folder of another release, with which some benchmarks compare this build. */
export const BASELINE_SITE = process.env['BASELINE_SITE'];

/** Runs differ by a quarter, so a figure holds up to this multiple of the baseline's. */
export const BASELINE_LIMIT = 1.25;

/** One measurement. Each module in bench/ exports `benchmarks: readonly Benchmark[]` and is listed in benchmarks.ts. */
export interface Benchmark {
  readonly name: string;
  /** The name of one row of the Markdown table that stands for several like this one, with the worst of their values. */
  readonly group?: string;
  readonly unit: string;
  /** The worst acceptable value. Absent if there is no target. */
  readonly limit?: number;
  readonly better: 'lower' | 'higher';
  /** Measures once, in a separate process. Throws if the measured work did not happen. */
  run(): number | Promise<number | Reading>;
  /** Returns the reason why it cannot run on this machine, if there is one. */
  readonly skipReason?: () => string | undefined;
  /** Runs only if `--only` matches it, because it takes very long, needs other programs or is outdated. */
  readonly isOptional?: boolean;
  /** How long the run may take. Ten minutes by default. */
  readonly timeoutMs?: number;
}

/** The result of a run with several metrics. Each additional metric gets its own row. */
export interface Reading {
  readonly value: number;
  readonly further: readonly Row[];
}

export interface Result {
  readonly name: string;
  readonly value: number;
  readonly unit: string;
  readonly limit: number | null;
  readonly ok: boolean;
}

export type Threshold = Pick<Benchmark, 'name' | 'group' | 'unit' | 'limit' | 'better'>;

export type Row = Threshold & { readonly value: number };

/** Replaces the rows of each group by one with their worst value, in the place of the first. If one of them failed, that value is NaN. */
export function mergeGroups(rows: readonly Row[]): readonly Row[] {
  return rows.flatMap((row) => {
    if (row.group === undefined) return [row];

    const members = rows.filter(({ group }) => group === row.group);
    if (row !== members[0]) return [];

    const values = members.map(({ value }) => value);
    return [{ ...row, name: row.group, value: row.better === 'lower' ? Math.max(...values) : Math.min(...values) }];
  });
}

export function checkLimit({ name, unit, limit, better }: Threshold, value: number): Result {
  const ok = limit === undefined || (better === 'lower' ? value <= limit : value >= limit);
  return { name, value, unit, limit: limit ?? null, ok };
}

/** Runs a benchmark in this process. */
export async function measureInProcess(benchmark: Benchmark): Promise<Reading> {
  const result = await benchmark.run();
  return typeof result === 'number' ? { value: result, further: [] } : result;
}

/** Returns the CPU time that this process spends on `work`. */
export function cpuUs(work: () => void): number {
  const start = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(start);
  return user + system;
}

/** JSON writes NaN as null, which would compare as 0 and meet a limit. */
export function parseReading(json: string): Reading {
  return JSON.parse(json, (key, value: unknown) => (key === 'value' ? (value ?? NaN) : value)) as Reading;
}

const RUN_LIMIT_MS = 600_000;
const OUTPUT_LIMIT_BYTES = 1 << 20;

/** Runs a benchmark in a fresh process, so that heaps and compiled code do not mix. `script` is the bundled main.ts. */
export function measureInChild(script: string, { name, timeoutMs = RUN_LIMIT_MS }: Benchmark): Promise<Reading> {
  const options = {
    timeout: timeoutMs,
    maxBuffer: OUTPUT_LIMIT_BYTES,
    env: { ...process.env, [RUN_START]: String(performance.timeOrigin) },
  };
  return new Promise((resolve, reject) => {
    execFile(process.execPath, ['--enable-source-maps', script, '--child', name], options, (error, stdout, stderr) => {
      if (error) reject(new Error(`${name}: ${stderr || error.message}`));
      else {
        process.stderr.write(stderr);
        resolve(parseReading(stdout));
      }
    });
  });
}

/** Formats with three significant digits, or with all digits before the decimal point if there are more. */
export function formatValue(value: number): string {
  if (!Number.isFinite(value)) return String(value);
  return Math.abs(value) >= 100 ? Math.round(value).toLocaleString('en') : String(Number(value.toPrecision(3)));
}

interface Column {
  readonly title: string;
  readonly right: boolean;
  readonly text: (result: Result) => string;
}

/** Decides, by a row's name, whether its limit is printed as "at most" or "at least". */
type Directions = ReadonlyMap<string, Benchmark['better']>;

const limitText = ({ name, limit }: Result, better: Directions): string =>
  limit === null ? '' : `${better.get(name) === 'higher' ? '≥' : '≤'} ${formatValue(limit)}`;

/** Formats the results as a Markdown table. */
export function formatMarkdown(results: readonly Result[], better: Directions): string {
  const rows = results.map(
    (result) => `| ${result.name} | ${result.unit} | ${limitText(result, better)} | ${formatValue(result.value)}${result.ok ? '' : ' ✗'} |`,
  );
  return ['| Benchmark | Unit | Target | Result |', '| --- | --- | ---: | ---: |', ...rows].join('\n');
}

/** Formats the results as a table for a terminal. */
export function formatTable(results: readonly Result[], better: Directions): string {
  const columns: readonly Column[] = [
    { title: '', right: false, text: ({ ok, limit }) => (limit === null ? ' ' : ok ? '✓' : '✗') },
    { title: 'benchmark', right: false, text: ({ name }) => name },
    { title: 'value', right: true, text: ({ value }) => formatValue(value) },
    { title: 'unit', right: false, text: ({ unit }) => unit },
    { title: 'limit', right: true, text: (result) => limitText(result, better) },
  ];
  const widths = columns.map(({ title, text }) => Math.max(title.length, ...results.map((result) => text(result).length)));
  const formatRow = (cells: readonly string[]): string =>
    cells
      .map((cell, index) => (columns[index]?.right ? cell.padStart(widths[index] ?? 0) : cell.padEnd(widths[index] ?? 0)))
      .join('  ')
      .trimEnd();
  return [
    formatRow(columns.map(({ title }) => title)),
    ...results.map((result) => formatRow(columns.map(({ text }) => text(result)))),
  ].join('\n');
}

export function median(values: readonly number[]): number {
  return percentile(values, 50);
}

/** Returns the nearest-rank percentile. */
export function percentile(values: readonly number[], percent: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)] ?? NaN;
}
