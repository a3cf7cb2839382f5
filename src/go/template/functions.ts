// The functions that a Go template can call in kubectl.
import { bytesOf, decodeBytes } from '../../base/base64.ts';
import { bytesOfText, utf8Text } from '../../base/byte-text.ts';
import { goValue } from '../format.ts';
import { goSprintf, goType } from './printf.ts';
import type { Value } from './printf.ts';
import { operationOn, fail, isNil, isTrue, relationOf } from './values.ts';
import type { Relation } from './values.ts';

interface TemplateFunction {
  readonly least: number;
  readonly most?: number;
  readonly run: (values: readonly Value[]) => Value;
}
export type TemplateFunctions = Readonly<Record<string, TemplateFunction | undefined>>;

/** An operator is true if its operands are in one of the relations that it accepts. */
const operator = (...accepted: readonly Relation[]): TemplateFunction => ({
  least: 2,
  most: 2,
  run: ([a, b]) => accepted.includes(relationOf(a, b, !accepted.includes('different'))),
});

const isSpaced = (a: Value, b: Value): boolean => typeof a !== 'string' && typeof b !== 'string';
const print = (values: readonly Value[]): string =>
  values.map((value, i) => (i > 0 && isSpaced(values[i - 1], value) ? ' ' : '') + goValue(value)).join('');

/** Prints its operands, and rewrites each unsafe character. */
const escaper = (unsafe: RegExp, rewrite: (character: string) => string): TemplateFunction => ({
  least: 0,
  run: (values) => print(values).replace(unsafe, rewrite),
});

const hex = (code: number, digits: number): string => code.toString(16).toUpperCase().padStart(digits, '0');
const ENTITIES: Readonly<Record<string, string>> = { '&': 'amp', '<': 'lt', '>': 'gt' };

function decoded(text: Value): string {
  if (typeof text !== 'string') return fail(`expected string; got ${goType(text)}`);
  const outcome = decodeBytes(text);
  return outcome.ok ? utf8Text(bytesOf(outcome.text)) : fail(`base64 decode failed: illegal base64 data at input byte ${outcome.offset}`);
}

/** Numbers enter lists, and other keys enter maps. */
function peek(value: Value, key: Value): Value {
  const isIndex = typeof key === 'number';
  const fits = Array.isArray(value) ? isIndex : typeof value === 'object' && value !== null && !isIndex;
  return fits ? (Object.getOwnPropertyDescriptor(value, goValue(key))?.value as Value) : undefined;
}

export const FUNCTIONS: TemplateFunctions = {
  len: { least: 1, most: 1, run: ([value]) => operationOn(value, 'size')() },
  index: { least: 1, run: (values) => values.reduce((value, key) => operationOn(value, 'member')(key)) },
  slice: { least: 1, most: 4, run: ([value, from, to]) => operationOn(value, 'part')(from, to) },
  exists: { least: 1, run: (values) => !isNil(values.reduce(peek)) },
  not: { least: 1, most: 1, run: ([value]) => !isTrue(value) },
  eq: {
    least: 1,
    run: ([a, ...others]) =>
      others.length > 0 ? others.some((b) => relationOf(a, b, false) === 'same') : fail('missing argument for comparison'),
  },
  ne: operator('less', 'greater', 'different'),
  lt: operator('less'),
  le: operator('less', 'same'),
  gt: operator('greater'),
  ge: operator('greater', 'same'),
  print: { least: 0, run: print },
  println: { least: 0, run: (values) => `${values.map(goValue).join(' ')}\n` },
  printf: { least: 1, run: ([format, ...values]) => goSprintf(goValue(format), values) },
  html: escaper(/["'&<>]/g, (c) => `&${ENTITIES[c] ?? `#${c.charCodeAt(0)}`};`),
  js: escaper(/[\\'"<>&=\p{Cc}]/gu, (c) => (`\\'"`.includes(c) ? `\\${c}` : `\\u${hex(c.charCodeAt(0), 4)}`)),
  urlquery: escaper(/[^\w.~-]/gu, (c) => (c === ' ' ? '+' : Array.from(bytesOfText(c), (byte) => `%${hex(byte, 2)}`).join(''))),
  base64decode: { least: 1, most: 1, run: ([text]) => decoded(text) },
};
