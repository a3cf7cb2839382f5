// The operations of a template on a value: truth, `len`, `index`, `slice` and comparison.
import { bytesOfText } from '../../base/byte-text.ts';
import type { Json, JsonObject } from '../../base/json.ts';
import { goValue } from '../format.ts';
import { goType } from './printf.ts';
import type { Value } from './printf.ts';

export class CallError extends Error {}

export function fail(message: string): never {
  throw new CallError(message);
}

export const isNil = (value: Value): value is null | undefined => value === null || value === undefined;

export const isTrue = (value: Value): boolean => (value && typeof value === 'object' ? Object.keys(value).length > 0 : Boolean(value));

interface Operations {
  readonly size: () => number;
  readonly member: (key: Value) => Value;
  readonly part: (from: Value, to: Value) => Value;
}

/** For each kind of misuse, the error for nil, and the error for any other value with its type in place of `%T`. */
const TYPE_ERRORS = {
  size: ['len of nil pointer', 'len of type %T'],
  member: ['index of nil pointer', "can't index item of type %T"],
  part: ['slice of untyped nil', "can't slice item of type %T"],
  key: ['value is nil; should be of type string', 'value has type %T; should be string'],
  position: ['cannot index slice/array with nil', 'cannot index slice/array with type %T'],
} as const;

const refuse = (misuse: keyof typeof TYPE_ERRORS, value: Value): never =>
  fail(TYPE_ERRORS[misuse][isNil(value) ? 0 : 1].replace('%T', goType(value)));

const within = (position: Value, fits: (position: number) => boolean): number =>
  typeof position === 'number' && position >= 0 && fits(position) ? position : fail(`index out of range: ${goValue(position)}`);

/** The items of a string are its bytes. */
const sequence = (whole: string | readonly Json[], items: ArrayLike<Json>): Operations => ({
  size: () => items.length,
  member: (key) => (typeof key === 'number' ? items[within(key, (at) => at < items.length)] : refuse('position', key)),
  part(from = 0, to) {
    const [start = 0, end = 0] = [from, to ?? whole.length].map((bound) => within(bound, (at) => at <= whole.length));
    return start <= end ? whole.slice(start, end) : fail(`invalid slice index: ${start} > ${end}`);
  },
});

const mapping = (map: JsonObject): Partial<Operations> => ({
  size: () => Object.keys(map).length,
  member: (key) => (typeof key === 'string' ? (Object.hasOwn(map, key) ? map[key] : undefined) : refuse('key', key)),
});

function operationsOf(value: Value): Partial<Operations> {
  if (typeof value === 'string') return sequence(value, bytesOfText(value));
  if (Array.isArray(value)) return sequence(value, value);
  return value && typeof value === 'object' ? mapping(value as JsonObject) : {};
}

/** Returns one operation on a value. Throws CallError if the value does not support it. */
export function operationOn<K extends keyof Operations>(value: Value, name: K): Operations[K] {
  return (operationsOf(value)[name] as Operations[K] | undefined) ?? refuse(name, value);
}

/** Values that are not the same, and of which neither is less, are `different`. */
export type Relation = 'less' | 'same' | 'greater' | 'different';

const hasOrder = (value: Value): value is string | number => typeof value === 'string' || typeof value === 'number';

/** Each gives its reason why two values cannot be compared, or false. The first reason counts. */
const COMPARISON_CHECKS: readonly ((a: Value, b: Value, needsOrder: boolean) => string | false)[] = [
  (a, b, needsOrder) => needsOrder && ![a, b].every(hasOrder) && 'invalid type for comparison',
  (a, b) => ![a, b].some(isNil) && goType(a) !== goType(b) && `incompatible types for comparison: ${goType(a)} and ${goType(b)}`,
  (a, b) => ![a, b].some(isNil) && typeof a === 'object' && `non-comparable type ${goValue(a)}: ${goType(a)}`,
];

/** Throws CallError. */
export function relationOf(a: Value, b: Value, needsOrder: boolean): Relation {
  const error = COMPARISON_CHECKS.map((check) => check(a, b, needsOrder)).find(Boolean);
  if (error) fail(error);
  if ((a ?? null) === (b ?? null)) return 'same';
  if (!hasOrder(a) || !hasOrder(b)) return 'different';
  return a < b ? 'less' : 'greater';
}
