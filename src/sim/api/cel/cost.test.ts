import { expect, it } from 'vitest';
import type { Props } from '../custom/props.ts';
import { maxCost } from './cost.ts';
import { compileCel } from './expression.ts';
import { celEnvironment } from './library.ts';
import { declareType } from './schema-types.ts';

const text: Props = { type: 'string', maxLength: 10 };
const props: Props = {
  type: 'object',
  properties: {
    count: { type: 'integer' },
    name: text,
    namespace: text,
    list: { type: 'array', maxItems: 100, items: text },
    map: { type: 'object', maxProperties: 5, additionalProperties: text },
  },
};
const cost = (expression: string, self: Props = props): number => {
  const env = celEnvironment();
  env.registerVariable('self', declareType(env, self, false, 'object') ?? 'dyn');
  const compiled = compileCel(env, expression);
  if (!compiled.ok) throw new Error(compiled.message);
  return maxCost(compiled.program.root, self);
};

it.each([
  // An identifier, a field selection and a comparison cost 1 each.
  ['self.count > 1', 3],
  // Equality is charged by operand length, so comparing numbers is free.
  ['has(self.name) && self.count == 2', 3],
  // Strings cost a tenth of their bytes: 10 characters take up to 40 bytes.
  ['self.name == self.name', 8],
  // Property names that are reserved words in CEL are escaped.
  ['self.__namespace__ == self.name', 8],
  ['self.name.startsWith("ab")', 3],
  // Per item: 3 for the loop, plus the item and the loop body.
  ['self.list.all(x, x == "a")', 2 + 100 * (3 + 2) + 1],
  ['self.map.exists(k, k == "a")', 2 + 5 * (4 + 1) + 1],
  ['self.list.map(x, size(x)).sum() > 1', 2 + 100 * (12 + 2) + 11 + 100 + 1],
])('%s costs %i at most', (expression, expected) => {
  expect(cost(expression)).toBe(expected);
});

// Estimates from a real server for unbounded schemas.
const unlimited = {
  text: { type: 'string' },
  numbers: { type: 'array', items: { type: 'number' } },
  texts: { type: 'array', items: { type: 'string' } },
  map: { type: 'object', additionalProperties: { type: 'number' } },
} satisfies Readonly<Record<string, Props>>;

it.each([
  ['numbers', 'self.all(x, true)', 4_718_591],
  ['numbers', 'self.all(x, x == 0.0)', 6_291_454],
  ['texts', 'self.all(x, true)', 3_145_727],
  ['map', 'self.all(x, true)', 1_348_169],
  ['text', 'self.contains("test")', 314_574],
  ['text', 'self.startsWith("test")', 2],
  ['text', 'size(self + "hello") > size("hello")', 314_578],
  ['texts', 'self[1] == self[1]', 314_577],
  ['text', 'self.find("[0-9]+") == ""', 629_147],
  ['texts', 'self.join(" ") == "aa bb"', 329_853_068_905],
  ['texts', 'self.isSorted() == true', 329_854_432_052],
] as const)('%s: %s costs %i', (type, expression, expected) => {
  expect(cost(expression, unlimited[type])).toBe(expected);
});
