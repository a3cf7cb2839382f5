import { expect, it } from 'vitest';
import { Errors, Path } from '../validation/field.ts';
import type { Props } from './props.ts';
import { validateRules } from './rules.ts';

const complaints = (props: Props): readonly string[] => {
  const errors = new Errors();
  validateRules(props, new Path('schema'), errors);
  return errors.list.map(({ path, message }) => `${path}: ${message}`);
};
const rule = (text: string): Props => ({ 'x-kubernetes-validations': [{ rule: text }] });
const advice = '(try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared)';
const named = (maxItems: number | undefined, more: Props = {}): Props => ({
  type: 'object',
  properties: { list: { type: 'array', ...(maxItems !== undefined && { maxItems }), items: { type: 'string', maxLength: 10, ...more } } },
});

it('rejects rules that exceed the cost limit', () => {
  const pairs = rule('self.list.all(x, self.list.exists_one(y, y == x))');
  const place = 'schema.x-kubernetes-validations[0].rule';
  expect(complaints({ ...named(undefined), ...pairs })).toEqual([
    `${place}: Forbidden: estimated rule cost exceeds budget by factor of more than 100x ${advice}`,
    `${place}: Forbidden: contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema`,
    `schema: Forbidden: x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema exceeds budget by factor of more than 100x ${advice}`,
  ]);
  expect(complaints({ ...named(1000), ...pairs })).toEqual([]);
});

it("multiplies a rule's cost by its cardinality", () => {
  const anchored = rule('self.matches("^[a-z]([-a-z0-9]*[a-z0-9])?$")');
  expect(complaints(named(undefined, anchored))).toEqual([
    `schema.properties[list].items.x-kubernetes-validations[0].rule: Forbidden: estimated rule cost exceeds budget by factor of 3.8x ${advice}`,
  ]);
  expect(complaints(named(100, anchored))).toEqual([]);
});
