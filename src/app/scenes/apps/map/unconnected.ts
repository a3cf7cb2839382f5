// Finds a place in the tiers for the cards that no known call joins.
//
//   visitor ──▶ front      carts     carts-db
//                          orders    orders-db
//
// The workloads stand in the tier behind the front, and the data stores behind all of them. A full tier continues in the next one.
import { type MapCard, isStore } from './cards.ts';

/** What takes up height in a tier: a card, or an edge that passes. */
export interface Occupant {
  readonly tier: number;
  readonly top: number;
  readonly height: number;
  readonly card?: MapCard;
}

interface Placing {
  /** The first tier in which a card may stand. */
  readonly firstTier: number;
  readonly maxHeight: number;
  readonly gap: number;
  readonly heightOf: (card: MapCard) => number;
}

const middleOf = ({ top, height }: Occupant): number => top + height / 2;
const nameOf = (card: MapCard | undefined): string | undefined => (card?.type === 'workload' ? card.root.name : undefined);

/** Finds the workload that a store is named after, as `carts` for `carts-db`. */
function namesakeOf(store: MapCard, placed: readonly Occupant[]): Occupant | undefined {
  return placed.findLast(({ card }) => card !== undefined && !isStore(card) && nameOf(store)?.startsWith(`${nameOf(card)}-`));
}

/** Returns the free place of a tier that is closest to a height, unless the picture would grow too tall with it. */
function freePlace(wanted: Occupant, placed: readonly Occupant[], { maxHeight, gap }: Placing): Occupant | undefined {
  const { height } = wanted;
  const others = placed.filter(({ tier }) => tier === wanted.tier);
  const highest = Math.min(...placed.map(({ top }) => top));
  const lowest = Math.max(...placed.map((each) => each.top + each.height));

  const isFree = (top: number): boolean => others.every((each) => top >= each.top + each.height + gap || top <= each.top - gap - height);
  const fits = (top: number): boolean => Math.max(lowest, top + height) - Math.min(highest, top) <= Math.max(maxHeight, lowest - highest);

  const tops = [wanted.top, ...others.flatMap((each) => [each.top + each.height + gap, each.top - gap - height])];
  const [closest] = tops.filter((top) => isFree(top) && fits(top)).sort((a, b) => Math.abs(a - wanted.top) - Math.abs(b - wanted.top));
  if (closest !== undefined) return { ...wanted, top: closest };
  return others.length === 0 ? wanted : undefined;
}

/** Returns the occupants with those of the cards added. */
export function withUnconnected(connected: readonly Occupant[], cards: readonly MapCard[], placing: Placing): readonly Occupant[] {
  const placed = [...connected];
  const ends = connected.flatMap(({ top, height }) => [top, top + height]);
  const centre = ends.length === 0 ? 0 : (Math.min(...ends) + Math.max(...ends)) / 2;

  const add = (card: MapCard, firstTier: number, middle: number): void => {
    const height = placing.heightOf(card);
    let place: Occupant | undefined;
    for (let tier = firstTier; !place; tier++)
      place = freePlace({ card, tier, height, top: Math.round(middle - height / 2) }, placed, placing);
    placed.push(place);
  };

  for (const card of cards.filter((each) => !isStore(each))) add(card, placing.firstTier, centre);

  const storeTier = Math.max(-1, ...placed.flatMap(({ card, tier }) => (card && !isStore(card) ? tier : []))) + 1;
  const stores = cards.filter(isStore).map((card) => ({ card, namesake: namesakeOf(card, placed) }));
  for (const { card, namesake } of stores.sort((a, b) => Number(!a.namesake) - Number(!b.namesake)))
    add(card, storeTier, namesake ? middleOf(namesake) : centre);
  return placed;
}
