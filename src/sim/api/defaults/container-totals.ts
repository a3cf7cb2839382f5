// The total of a pod's containers, as exact quantities.
import type { Container, PodSpec } from '../generated/types.ts';
import { peakOf } from '../pod-totals.ts';
import type { Part, Tally } from '../pod-totals.ts';
import { addQuantities, compareQuantities, parseQuantity } from '../quantity.ts';
import type { Quantity } from '../quantity.ts';
import type { ResourceList } from '../resource-amounts.ts';

export function quantityTally(
  listOf: (container: Container, isLasting: boolean) => ResourceList | undefined,
): Tally<Map<string, Quantity>> {
  return {
    empty: () => new Map(),
    add(sum, container, isLasting) {
      for (const [name, text] of Object.entries(listOf(container, isLasting) ?? {})) {
        const before = sum.get(name);
        const amount = parseQuantity(text);
        sum.set(name, before ? addQuantities(before, amount) : amount);
      }
    },
    raise(peak, other) {
      for (const [name, amount] of other) {
        const before = peak.get(name);
        if (!before || compareQuantities(amount, before) > 0) peak.set(name, amount);
      }
    },
  };
}

/** Leaves out the pod level and the overhead. */
export function aggregateResources(spec: Partial<PodSpec>, part: Part): Record<string, Quantity> {
  return Object.fromEntries(peakOf(spec, { ...quantityTally(({ resources }) => resources?.[part]), addsSidecarsFirst: true }));
}
