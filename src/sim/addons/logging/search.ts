// Evaluates a query against an index. The HTTP API and the page's search panel both call `search`.
import { SIMULATES } from '#lib/kubernetes/messages/phrases.ts';
import { SECOND_US, parseTime } from '#lib/base/time.ts';
import type { LogLine } from '../../wire/logs.ts';
import type { LogBatch, LogSource } from './batches.ts';
import type { LogIndex } from './log-index.ts';
import { DEFAULT_FIELD, QueryError, parseQueryString } from './query-string.ts';
import type { Bound, QueryNode } from './query-string.ts';

export interface Hit {
  readonly source: LogSource;
  readonly line: LogLine;
}

export interface SearchRequest {
  readonly query: string;
  /** The time that `now` stands for. */
  readonly unixUs: number;
  readonly defaultOperator?: 'AND' | 'OR';
}

type Matcher = (batch: LogBatch, i: number) => boolean;

const TIME_FIELD = '@timestamp';
const LABEL_PREFIX = 'kubernetes.labels.';
const SOURCE_FIELDS = new Map<string, Exclude<keyof LogSource, 'labels'>>([
  ['kubernetes.namespace_name', 'namespace'],
  ['kubernetes.pod_name', 'pod'],
  ['kubernetes.pod_id', 'podUid'],
  ['kubernetes.container_name', 'container'],
  ['kubernetes.host', 'node'],
]);
const UNIT_SECONDS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400, w: 604_800 };
/** Each Chinese character is a word, as in Elasticsearch's standard analyser. */
const HAN = /\p{Script=Han}/gu;

/** Reduces text to its lower-case words, each between spaces: `GET /a.html` becomes ` get a html `. */
const analyse = (text: string, separators = /[^\p{L}\p{N}_]+/gu): string =>
  ` ${text.toLowerCase().replaceAll(HAN, ' $& ')} `.replaceAll(separators, ' ');

const analysed = new WeakMap<LogBatch, readonly string[]>();

function wordsAt(batch: LogBatch, i: number): string {
  let words = analysed.get(batch);
  if (!words) analysed.set(batch, (words = batch.lines.map((line) => analyse(line[3]))));
  return words[i] ?? '';
}

/** Matches without backtracking, because the pattern is the user's. */
function wildcardMatcher(pattern: string): (value: string) => boolean {
  const [first = '', ...middle] = pattern.split('*');
  const last = middle.pop();
  if (last === undefined) return (value) => value === first;
  return (value) => {
    if (!value.startsWith(first)) return false;
    let from = first.length;
    for (const part of middle) {
      const at = value.indexOf(part, from);
      if (at < 0) return false;
      from = at + part.length;
    }
    return value.length - last.length >= from && value.endsWith(last);
  };
}

function textMatcher(text: string, isQuoted: boolean): Matcher {
  if (isQuoted || !text.includes('*')) {
    const phrase = analyse(text);
    return (batch, i) => phrase !== ' ' && wordsAt(batch, i).includes(phrase);
  }
  const patterns = analyse(text, /[^\p{L}\p{N}_*]+/gu).split(' ');
  const matchers = patterns.filter((pattern) => /[^*]/.test(pattern)).map(wildcardMatcher);
  return (batch, i) => matchers.every((matches) => wordsAt(batch, i).split(' ').some(matches));
}

function fieldReader(field: string): (batch: LogBatch, i: number) => string | undefined {
  const name = field.replace(/\.keyword$/, '');
  if (name === 'stream') return ({ lines }, i) => lines[i]?.[2];
  if (name === DEFAULT_FIELD) return ({ lines }, i) => lines[i]?.[3];
  const label = name.slice(LABEL_PREFIX.length);
  if (name.startsWith(LABEL_PREFIX)) return ({ source: { labels } }) => (Object.hasOwn(labels, label) ? labels[label] : undefined);
  const key = SOURCE_FIELDS.get(name);
  return ({ source }) => key && source[key];
}

function termMatcher({ field, text, isQuoted }: Extract<QueryNode, { readonly kind: 'term' }>): Matcher {
  if (field === DEFAULT_FIELD || field === '*') return textMatcher(text, isQuoted);
  if (field === TIME_FIELD) throw new QueryError(`${TIME_FIELD} needs a range, such as ${TIME_FIELD}:>=now-5m`);
  const read = fieldReader(field);
  const matches = isQuoted ? (value: string) => value === text : wildcardMatcher(text);
  return (batch, i) => {
    const value = read(batch, i);
    return value !== undefined && matches(value);
  };
}

function timeOf({ text }: Bound, nowUnixUs: number): number {
  const relative = /^now(?:([-+]\d+)([smhdw]))?$/.exec(text);
  if (relative) return nowUnixUs + Number(relative[1] ?? 0) * (UNIT_SECONDS[relative[2] ?? 's'] ?? 1) * SECOND_US;
  const unixUs = parseTime(text) ?? parseTime(`${text}Z`) ?? parseTime(`${text}T00:00:00Z`);
  if (unixUs === undefined) throw new QueryError(`[${text}] is not a time. Write it like now-5m or 2026-01-05T09:00:00Z`);
  return unixUs;
}

function rangeMatcher({ field, from, to }: Extract<QueryNode, { readonly kind: 'range' }>, nowUnixUs: number): Matcher {
  if (field !== TIME_FIELD) throw new QueryError(`${SIMULATES} ranges only for ${TIME_FIELD}`);
  const firstUs = from ? timeOf(from, nowUnixUs) + (from.isInclusive ? 0 : 1) : -Infinity;
  const lastUs = to ? timeOf(to, nowUnixUs) - (to.isInclusive ? 0 : 1) : Infinity;
  return ({ lines }, i) => {
    const unixUs = lines[i]?.[0] ?? 0;
    return unixUs >= firstUs && unixUs <= lastUs;
  };
}

function compile(node: QueryNode, nowUnixUs: number): Matcher {
  if (node.kind === 'term') return termMatcher(node);
  if (node.kind === 'range') return rangeMatcher(node, nowUnixUs);
  const all = (nodes: readonly QueryNode[]): readonly Matcher[] => nodes.map((each) => compile(each, nowUnixUs));
  const [must, should, not] = [all(node.must), all(node.should), all(node.not)];
  return (batch, i) => {
    const holds = (matches: Matcher): boolean => matches(batch, i);
    return (must.length > 0 || should.length === 0 ? must.every(holds) : should.some(holds)) && !not.some(holds);
  };
}

/** Returns all matching lines, newest first, or the reason why the query is invalid. */
export function search({ segments }: LogIndex, { query, unixUs, defaultOperator = 'OR' }: SearchRequest): readonly Hit[] | string {
  let matches: Matcher;
  try {
    matches = compile(parseQueryString(query, defaultOperator), unixUs);
  } catch (error) {
    if (error instanceof QueryError) return error.message;
    throw error;
  }
  const hits: Hit[] = [];
  for (const batch of segments.flatMap(({ batches }) => batches))
    for (const [i, line] of batch.lines.entries()) if (matches(batch, i)) hits.push({ source: batch.source, line });
  return hits.sort((a, b) => a.line[0] - b.line[0]).reverse();
}
