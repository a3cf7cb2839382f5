// Cron schedules. A schedule is read into a flat list of terms, and a column's values are the numbers that one of its terms matches.
//
// Example: the minutes `5,20-40/10` are the terms 5-5/1 and 20-40/10, and so the values 5, 20, 30 and 40.
import { SECOND_US } from '#lib/base/time.ts';
import { parseGoDuration } from '#lib/go/duration.ts';
import { isTimeZone } from './time-zone.ts';

export interface CronField {
  readonly values: ReadonlySet<number>;
  /** Written as `*`, which matters for how the two day columns combine. */
  readonly any: boolean;
}

type ColumnName = 'minute' | 'hour' | 'dayOfMonth' | 'month' | 'dayOfWeek';
export type CronSchedule =
  | ({ readonly kind: 'fields' } & Readonly<Record<ColumnName, CronField>>)
  | { readonly kind: 'every'; readonly seconds: number };
type Parsed = { readonly ok: true; readonly schedule: CronSchedule } | { readonly ok: false; readonly message: string };

interface Column {
  readonly name: ColumnName;
  readonly min: number;
  readonly max: number;
  /** The names of the values, from `min` on. */
  readonly names?: readonly string[];
}

const COLUMNS: readonly Column[] = [
  { name: 'minute', min: 0, max: 59 },
  { name: 'hour', min: 0, max: 23 },
  { name: 'dayOfMonth', min: 1, max: 31 },
  { name: 'month', min: 1, max: 12, names: ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'] },
  { name: 'dayOfWeek', min: 0, max: 6, names: ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'] },
];

const SHORTHANDS = new Map([
  ['@annually', '0 0 1 1 *'],
  ['@yearly', '0 0 1 1 *'],
  ['@monthly', '0 0 1 * *'],
  ['@weekly', '0 0 * * 0'],
  ['@daily', '0 0 * * *'],
  ['@midnight', '0 0 * * *'],
  ['@hourly', '0 * * * *'],
]);

/** A number as it was written. Its value is NaN if the word is no number. */
interface Word {
  readonly text: string;
  readonly value: number;
}

/** `FROM-TO/STEP`, with the parts that were left out filled in. */
interface Term extends Readonly<Record<'from' | 'to' | 'step', Word>> {
  readonly column: Column;
  readonly source: string;
  readonly isWildcard: boolean;
  readonly hasExtraHyphen: boolean;
  readonly hasExtraSlash: boolean;
}

function wordOf(text: string, column?: Column): Word {
  const named = column?.names?.indexOf(text.toLowerCase()) ?? -1;
  if (column && named >= 0) return { text, value: column.min + named };
  return { text, value: /^[+-]?\d+$/.test(text) ? Number(text) : NaN };
}

function termOf(source: string, column: Column): Term {
  const [range = '', step, extraStep] = source.split('/');
  const isWildcard = /^[*?](?:-|$)/.test(range);
  const [from = '', to, extraBound] = (isWildcard ? `${column.min}-${column.max}` : range).split('-');
  return {
    column,
    source,
    isWildcard,
    from: wordOf(from, column),
    to: wordOf(to ?? (step === undefined ? from : String(column.max)), column),
    step: wordOf(step ?? '1'),
    hasExtraHyphen: extraBound !== undefined,
    hasExtraSlash: extraStep !== undefined,
  };
}

function wordFault({ text, value }: Word): string | false {
  if (Number.isSafeInteger(value)) return value < 0 && `negative number (${value}) not allowed: ${text}`;
  const cause = Number.isNaN(value) ? 'invalid syntax' : 'value out of range';
  return `failed to parse int from ${text}: strconv.Atoi: parsing "${text}": ${cause}`;
}

/** Of the faults of a term, the first is reported. */
const TERM_FAULTS: readonly ((term: Term) => string | false)[] = [
  ({ from }) => wordFault(from),
  ({ to }) => wordFault(to),
  ({ hasExtraHyphen, source }) => hasExtraHyphen && `too many hyphens: ${source}`,
  ({ hasExtraSlash, source }) => hasExtraSlash && `too many slashes: ${source}`,
  ({ step }) => wordFault(step),
  ({ from, column: { min }, source }) => from.value < min && `beginning of range (${from.value}) below minimum (${min}): ${source}`,
  ({ to, column: { max }, source }) => to.value > max && `end of range (${to.value}) above maximum (${max}): ${source}`,
  ({ from, to, source }) => from.value > to.value && `beginning of range (${from.value}) beyond end of range (${to.value}): ${source}`,
  ({ step, source }) => step.value === 0 && `step of range should be a positive number: ${source}`,
];

const matches = ({ from, to, step }: Term, n: number): boolean => n >= from.value && n <= to.value && (n - from.value) % step.value === 0;

function fieldOf(column: Column, allTerms: readonly Term[]): CronField {
  const terms = allTerms.filter((term) => term.column === column);
  const numbers = Array.from({ length: column.max - column.min + 1 }, (_, index) => column.min + index);
  return {
    values: new Set(numbers.filter((n) => terms.some((term) => matches(term, n)))),
    any: terms.some(({ isWildcard, step }) => isWildcard && step.value === 1),
  };
}

const refused = (message: string): Parsed => ({ ok: false, message });

function fromColumns(text: string): Parsed {
  const words = text.match(/\S+/g) ?? [];
  if (words.length !== COLUMNS.length) return refused(`expected exactly 5 fields, found ${words.length}: [${words.join(' ')}]`);
  const terms = COLUMNS.flatMap((column, at) => (words[at]?.match(/[^,]+/g) ?? []).map((source) => termOf(source, column)));
  const fault = terms.flatMap((term) => TERM_FAULTS.map((faultOf) => faultOf(term))).find(Boolean);
  if (fault) return refused(fault);
  const fields = Object.fromEntries(COLUMNS.map((column) => [column.name, fieldOf(column, terms)])) as Record<ColumnName, CronField>;
  return { ok: true, schedule: { kind: 'fields', ...fields } };
}

function fromInterval(text: string, interval: string): Parsed {
  const duration = parseGoDuration(interval);
  if (!duration.ok) return refused(`failed to parse duration ${text}: ${duration.message}`);
  return { ok: true, schedule: { kind: 'every', seconds: Math.max(1, Math.floor(duration.us / SECOND_US)) } };
}

/** The forms of a schedule without its zone. The first that matches counts. */
const FORMS: readonly (readonly [RegExp, (text: string, rest: string) => Parsed])[] = [
  [/^@every /, fromInterval],
  [/^@/, (text) => refused(`unrecognized descriptor: ${text}`)],
  [/^/, fromColumns],
];

/** A leading `TZ=zone` or `CRON_TZ=zone` is checked, but is no part of the result. */
export function parseCron(written: string): Parsed {
  const [prefix, zone = ''] = /^(?:CRON_)?TZ=(\S*)/.exec(written) ?? [];
  if (written === '') return refused('empty spec string');
  if (written === prefix) return refused('invalid schedule format: runtime error: slice bounds out of range [:-1]');
  if (!isTimeZone(zone)) return refused(`provided bad location ${zone}: unknown time zone ${zone}`);
  const schedule = prefix ? written.slice(prefix.length).trim() : written;
  const text = SHORTHANDS.get(schedule) ?? schedule;
  const [start, parse] = FORMS.find(([pattern]) => pattern.test(text)) as (typeof FORMS)[number];
  return parse(text, text.replace(start, ''));
}
