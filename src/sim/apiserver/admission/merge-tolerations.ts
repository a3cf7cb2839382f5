// Joins two lists of tolerations without those that add nothing.
import type { Toleration } from '../../api/generated/types.ts';
import { jsonEqual } from '../../api/json-equal.ts';

/** One toleration covers another if it is at least as wide in its key, effect, value and duration. */
const COVER_TESTS: readonly ((wide: Toleration, narrow: Toleration) => boolean)[] = [
  ({ key = '', operator }, narrow) => key === (narrow.key ?? '') || (key === '' && operator === 'Exists'),
  ({ effect }, narrow) => !effect || effect === narrow.effect,
  ({ operator, value = '' }, narrow) =>
    operator === 'Exists' || ((narrow.operator || 'Equal') === 'Equal' && value === (narrow.value ?? '')),
  ({ effect, tolerationSeconds = Infinity }, narrow) =>
    effect !== 'NoExecute' || tolerationSeconds >= (narrow.tolerationSeconds ?? Infinity),
];

const covers = (wide: Toleration, narrow: Toleration): boolean => COVER_TESTS.every((holds) => holds(wide, narrow));

export function mergeTolerations(first: readonly Toleration[], second: readonly Toleration[]): readonly Toleration[] {
  const all = [...first, ...second];
  return all
    .filter((each, i) => !all.slice(i + 1).some((later) => !jsonEqual(later, each) && covers(later, each)))
    .reduce<readonly Toleration[]>(
      (kept, each) => (kept.some((earlier) => jsonEqual(earlier, each) || covers(earlier, each)) ? kept : [...kept, each]),
      [],
    );
}
