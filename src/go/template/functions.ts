// Template functions (models text/template's builtins, and exists and base64decode of cli-runtime).
import { bytesOf, decodeBytes } from '../../base/base64.ts';
import type { JsonObject } from '../../base/json.ts';
import { goValue } from '../format.ts';
import { bytesOfText, utf8Text } from '../../base/byte-text.ts';
import { goSprintf, goType } from './printf.ts';
import type { Value } from './printf.ts';

/** A failed template function call. */
export class CallError extends Error {}

interface TemplateFunction {
  readonly least: number;
  readonly most?: number;
  readonly run: (values: readonly Value[]) => Value;
}

export function isTrue(value: Value): boolean {
  if (value === null || value === undefined) return false;
  return typeof value === 'object' ? Object.keys(value).length > 0 : Boolean(value);
}

const sizeOf = (value: Value): number => (typeof value === 'string' ? bytesOfText(value).length : Object.keys(value ?? {}).length);
const isNil = (value: Value): value is null | undefined => value === null || value === undefined;

function member(of: Value, key: Value): Value {
  if (isNil(of)) throw new CallError('index of nil pointer');
  if (typeof of === 'object' && !Array.isArray(of)) {
    if (typeof key !== 'string')
      throw new CallError(isNil(key) ? 'value is nil; should be of type string' : `value has type ${goType(key)}; should be string`);
    return (of as JsonObject)[key];
  }
  if (typeof of !== 'object' && typeof of !== 'string') throw new CallError(`can't index item of type ${goType(of)}`);
  if (typeof key !== 'number')
    throw new CallError(isNil(key) ? 'cannot index slice/array with nil' : `cannot index slice/array with type ${goType(key)}`);
  if (key < 0 || key >= sizeOf(of)) throw new CallError(`index out of range: ${key}`);
  return typeof of === 'string' ? bytesOfText(of)[key] : (of as readonly Value[])[key];
}

function exists([of, ...keys]: readonly Value[]): boolean {
  let at = of;
  for (const key of keys) {
    if (isNil(at) || typeof at !== 'object' || (typeof key === 'number') !== Array.isArray(at)) return false;
    at = Array.isArray(at) ? (at as readonly Value[])[Number(key)] : (at as JsonObject)[goValue(key)];
  }
  return !isNil(at);
}

function slice([of, from = 0, to]: readonly Value[]): Value {
  if (typeof of !== 'string' && !Array.isArray(of))
    throw new CallError(isNil(of) ? 'slice of untyped nil' : `can't slice item of type ${goType(of)}`);
  const end = to ?? of.length;
  for (const index of [from, end])
    if (typeof index !== 'number' || index < 0 || index > of.length) throw new CallError(`index out of range: ${goValue(index)}`);
  if (Number(from) > Number(end)) throw new CallError(`invalid slice index: ${goValue(from)} > ${goValue(end)}`);
  return of.slice(Number(from), Number(end)) as Value;
}

function equals(a: Value, b: Value): boolean {
  if (isNil(a) || isNil(b)) return isNil(a) && isNil(b);
  if (goType(a) !== goType(b)) throw new CallError(`incompatible types for comparison: ${goType(a)} and ${goType(b)}`);
  if (typeof a === 'object') throw new CallError(`non-comparable type ${goValue(a)}: ${goType(a)}`);
  return a === b;
}

function isLess(a: Value, b: Value): boolean {
  for (const value of [a, b])
    if (typeof value !== 'string' && typeof value !== 'number') throw new CallError('invalid type for comparison');
  if (goType(a) !== goType(b)) throw new CallError(`incompatible types for comparison: ${goType(a)} and ${goType(b)}`);
  return (a as string) < (b as string);
}

const comparisonFunction = (compare: (a: Value, b: Value) => boolean): TemplateFunction => ({
  least: 2,
  most: 2,
  run: ([a, b]) => compare(a, b),
});

/** fmt.Sprint only adds a space between operands when neither is a string. */
const sprint = (values: readonly Value[]): string =>
  values.map((value, i) => (i > 0 && typeof value !== 'string' && typeof values[i - 1] !== 'string' ? ' ' : '') + goValue(value)).join('');
const sprintEscaped = (values: readonly Value[], pattern: RegExp, escape: (character: string) => string): string =>
  sprint(values).replace(pattern, escape);
const HTML: Readonly<Record<string, string>> = { '"': '&#34;', "'": '&#39;', '&': '&amp;', '<': '&lt;', '>': '&gt;' };

function base64decode([text]: readonly Value[]): string {
  if (typeof text !== 'string') throw new CallError(`expected string; got ${goType(text)}`);
  const decoded = decodeBytes(text);
  if (!decoded.ok) throw new CallError(`base64 decode failed: illegal base64 data at input byte ${decoded.offset}`);
  return utf8Text(bytesOf(text));
}

export type TemplateFunctions = Readonly<Record<string, TemplateFunction | undefined>>;

export const FUNCTIONS: TemplateFunctions = {
  not: { least: 1, most: 1, run: ([value]) => !isTrue(value) },
  len: {
    least: 1,
    most: 1,
    run: ([value]) => {
      if (isNil(value) || typeof value === 'number' || typeof value === 'boolean')
        throw new CallError(isNil(value) ? 'len of nil pointer' : `len of type ${goType(value)}`);
      return sizeOf(value);
    },
  },
  index: { least: 1, run: ([value, ...keys]) => keys.reduce(member, value) },
  slice: { least: 1, most: 4, run: slice },
  print: { least: 0, run: sprint },
  println: { least: 0, run: (values) => `${values.map(goValue).join(' ')}\n` },
  printf: { least: 1, run: ([format, ...values]) => goSprintf(goValue(format), values) },
  html: { least: 0, run: (values) => sprintEscaped(values, /["'&<>]/g, (c) => HTML[c] ?? c) },
  js: {
    least: 0,
    run: (values) =>
      sprintEscaped(values, /[\\'"<>&=\p{Cc}]/gu, (c) =>
        /[\\'"]/.test(c) ? `\\${c}` : `\\u${c.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`,
      ),
  },
  urlquery: {
    least: 0,
    run: (values) =>
      encodeURIComponent(sprint(values))
        .replaceAll('%20', '+')
        .replace(/[!'()*]/g, (c) => `%${c.charCodeAt(0).toString(16).toUpperCase()}`),
  },
  eq: {
    least: 1,
    run: ([value, ...others]) => {
      if (others.length === 0) throw new CallError('missing argument for comparison');
      return others.some((other) => equals(value, other));
    },
  },
  ne: comparisonFunction((a, b) => !equals(a, b)),
  lt: comparisonFunction(isLess),
  le: comparisonFunction((a, b) => isLess(a, b) || equals(a, b)),
  gt: comparisonFunction((a, b) => !isLess(a, b) && !equals(a, b)),
  ge: comparisonFunction((a, b) => !isLess(a, b)),
  exists: { least: 1, run: exists },
  base64decode: { least: 1, most: 1, run: base64decode },
};
