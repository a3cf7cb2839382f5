// Gives each tile a numbered slot on its machine, which it keeps for as long as it exists.
//
// A pod's slot depends on pods that have since gone, so each scene takes the slots of the previous scene as an input.

/** The slots that tiles have had, by `area id`. A tile that is gone stays listed, so that it returns to its slot when time goes back. */
export type SlotMemory = ReadonlyMap<string, number>;

/** The tiles' ids in each area, such as a machine. Earlier ids choose first. */
type Areas = ReadonlyMap<string, readonly string[]>;

const MEMORY_MAX = 2000;
/** So few slots are never worth closing up. */
const FEW_SLOTS = 4;

export const slotKey = (area: string, id: string): string => `${area} ${id}`;

function assignInArea(area: string, ids: readonly string[], memory: SlotMemory, assigned: Map<string, number>): void {
  const taken = new Set<number>();
  const unplaced: string[] = [];
  for (const key of ids.map((id) => slotKey(area, id))) {
    const slot = memory.get(key);
    if (slot === undefined || taken.has(slot)) {
      unplaced.push(key);
    } else {
      taken.add(slot);
      assigned.set(key, slot);
    }
  }

  let slot = 0;
  for (const key of unplaced) {
    while (taken.has(slot)) slot++;
    assigned.set(key, slot++);
  }
}

/**
 * Returns the memory with a slot for every tile. A new tile takes the first free slot of its area.
 *
 * Tiles move only if more than half of the slots would stay empty on every machine, as after scaling from 30 pods to 3.
 *
 * Example: a, b and c have the slots 0, 1 and 2. If b goes and d comes, c keeps slot 2 and d takes slot 1.
 */
export function assignSlots(areas: Areas, memory: SlotMemory): SlotMemory {
  const assigned = new Map<string, number>();
  for (const [area, ids] of areas) assignInArea(area, ids, memory, assigned);

  const usedSlots = Math.max(0, ...assigned.values()) + 1;
  const neededSlots = Math.max(0, ...Array.from(areas.values(), (ids) => ids.length));
  if (usedSlots > Math.max(FEW_SLOTS, 2 * neededSlots)) return assignSlots(areas, new Map());

  return memory.size > MEMORY_MAX ? assigned : new Map([...memory, ...assigned]);
}
