// Shared counters of partitionable devices: allocating one partition leaves less for the others (KEP 4815).
import type { Device } from '../../api/generated/types.ts';
import { value } from '../../api/quantity.ts';
import type { PlacedDevice, Pool } from './inventory.ts';

/** Amounts by `driver/pool/set/counter`. */
export type Counters = ReadonlyMap<string, number>;

function consumedCounters(pool: string, { consumesCounters = [] }: Device): readonly (readonly [string, number])[] {
  return consumesCounters.flatMap(({ counterSet, counters }) =>
    Object.entries(counters).map(([name, { value: amount }]) => [`${pool}/${counterSet}/${name}`, value(amount)] as const),
  );
}

/** Returns the counters that remain after subtracting allocated devices. */
export function countersLeft(pools: readonly Pool[], allocated: ReadonlySet<string>): Counters {
  const left = new Map<string, number>();
  for (const { id, counterSets, devices } of pools) {
    if (counterSets.length === 0) continue;
    for (const { name: set, counters } of counterSets)
      for (const [name, { value: amount }] of Object.entries(counters)) left.set(`${id}/${set}/${name}`, value(amount));
    for (const { id: device, device: spec } of devices)
      if (allocated.has(device)) for (const [name, amount] of consumedCounters(id, spec)) left.set(name, (left.get(name) ?? 0) - amount);
  }
  return left;
}

/** Whether the counters allow one more device in addition to those already chosen. */
export function hasCounters(left: Counters, chosen: readonly PlacedDevice[], { driver, pool, device }: PlacedDevice): boolean {
  return consumedCounters(`${driver}/${pool}`, device).every(([name, amount]) => {
    let rest = left.get(name) ?? 0;
    for (const other of chosen)
      for (const [used, taken] of consumedCounters(`${other.driver}/${other.pool}`, other.device)) if (used === name) rest -= taken;
    return amount <= rest;
  });
}
