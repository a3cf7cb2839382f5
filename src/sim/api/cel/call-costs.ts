// Estimates the cost and result size of function calls from the sizes of their arguments.
import type { Estimate } from './estimate.ts';
import type { Range } from './ranges.ts';
import { ZERO_RANGE, ONCE, UNKNOWN, exactly, plus, scaleRange, times } from './ranges.ts';

const TRAVERSAL = 0.1;
/** Cost per character of a regular expression. */
const REGEX = 0.25;
const LONGEST_FORMAT_REGEX = 128;

type Cost = Pick<Estimate, 'cost' | 'size'>;
type Rule = (target: Range, args: readonly Range[], items: Range | undefined) => Cost;

const byArgument: Rule = (_target, [first = UNKNOWN]) => ({ cost: scaleRange(first), size: undefined });
const byTarget: Rule = (target) => ({ cost: scaleRange(target), size: target });
const bySearch: Rule = (target, [pattern = UNKNOWN]) => ({
  cost: times(scaleRange(plus(target, ONCE)), scaleRange(pattern, REGEX)),
  size: undefined,
});
const byItems: Rule = (target, _args, items) => ({ cost: items ? times(target, plus(ONCE, scaleRange(items))) : target, size: undefined });

const rules: Readonly<Record<string, Rule | undefined>> = {
  startsWith: byArgument,
  endsWith: byArgument,
  contains: (target, [part = UNKNOWN]) => ({ cost: times(scaleRange(target), scaleRange(part)), size: undefined }),
  matches: bySearch,
  find: (target, args, items) => ({ ...bySearch(target, args, items), size: { min: 0, max: target.max } }),
  findAll: (target, args, items) => ({ ...bySearch(target, args, items), size: { min: 0, max: target.max } }),
  lowerAscii: byTarget,
  upperAscii: byTarget,
  substring: byTarget,
  trim: byTarget,
  format: (target) => ({ cost: scaleRange(target), size: undefined }),
  split: (target) => ({ cost: scaleRange(target, 2 * TRAVERSAL), size: { min: 0, max: target.max } }),
  replace: (target, [from = UNKNOWN, to = UNKNOWN]) => ({
    cost: scaleRange(target, 2 * TRAVERSAL),
    size: { min: 0, max: from.min === 0 ? (target.max + 1) * to.max + target.max : (target.max / from.min) * to.max + target.max },
  }),
  join: (target, [separator = ZERO_RANGE], items) => {
    const size = plus(
      times(target, items ?? ONCE),
      times(separator, { min: Math.max(0, target.min - 1), max: Math.max(0, target.max - 1) }),
    );
    return { cost: scaleRange(size), size };
  },
  isSorted: byItems,
  sum: byItems,
  max: byItems,
  min: byItems,
  indexOf: byItems,
  lastIndexOf: byItems,
  url: (_target, [text = UNKNOWN]) => ({ cost: scaleRange(text), size: text }),
  ip: byArgument,
  cidr: byArgument,
  isIP: byArgument,
  isCIDR: byArgument,
  quantity: byArgument,
  isQuantity: byArgument,
  semver: byArgument,
  isSemver: byArgument,
  bytes: (_target, [text = UNKNOWN]) => ({ cost: scaleRange(text), size: { min: text.min, max: text.max * 4 } }),
  validate: (_target, [text = UNKNOWN]) => ({ cost: scaleRange(scaleRange(text), LONGEST_FORMAT_REGEX * REGEX), size: undefined }),
  check: () => ({ cost: exactly(350_000), size: undefined }),
};

/** Excludes the cost of evaluating the target and arguments. `items`: the size range of a list's strings. */
export function callCost(name: string, target: Estimate | undefined, args: readonly Estimate[], items: Range | undefined): Cost {
  const rule = rules[name];
  return rule
    ? rule(
        target?.size ?? UNKNOWN,
        args.map(({ size }) => size ?? UNKNOWN),
        items,
      )
    : { cost: ONCE, size: undefined };
}
