// Finds a place in the tiers for the cards that no known call joins.
//
//   visitor ──▶ front      carts     carts-db
//                          orders    orders-db
//
// The workloads stand in the tier behind the front, and the data stores behind all of them. A full tier continues in the next one.
import { type MapCard, isStore } from './cards.ts';

/** A card or a passing edge, each of which takes up height in a tier. */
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
  /** A full tier may continue among the data stores, because the cards cannot become smaller. */
  readonly mayMix: boolean;
  readonly heightOf: (card: MapCard) => number;
}

const middleOf = ({ top, height }: Occupant): number => top + height / 2;
const nameOf = (card: MapCard | undefined): string | undefined => (card?.type === 'workload' ? card.root.name : undefined);

/** `carts-db` is named after `carts`, and `orders-mongo-depl` after `orders-depl`. */
const isNamedAfter = (store: MapCard, card: MapCard): boolean => nameOf(store)?.split('-')[0] === nameOf(card)?.split('-')[0];

function namesakeOf(store: MapCard, placed: readonly Occupant[]): Occupant | undefined {
  return placed.findLast(({ card }) => card !== undefined && !isStore(card) && isNamedAfter(store, card));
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
    const wanted = { card, tier: firstTier, height, top: Math.round(middle - height / 2) };
    const isBarred = (tier: number): boolean =>
      tier > firstTier && !placing.mayMix && !isStore(card) && placed.some((each) => each.tier === tier && each.card && isStore(each.card));

    let place: Occupant | undefined;
    for (let tier = firstTier; !place; tier++)
      place = isBarred(tier)
        ? freePlace(wanted, placed, { ...placing, maxHeight: Infinity })
        : freePlace({ ...wanted, tier }, placed, placing);
    placed.push(place);
  };

  // The workloads that a store is named after come first, so that the pairs stay close to each other.
  const hasStore = (card: MapCard): boolean => cards.some((store) => isStore(store) && isNamedAfter(store, card));
  const workloads = cards.filter((each) => !isStore(each)).sort((a, b) => Number(hasStore(b)) - Number(hasStore(a)));
  for (const card of workloads) add(card, placing.firstTier, centre);

  const storeTier = Math.max(-1, ...placed.flatMap(({ card, tier }) => (card && !isStore(card) ? tier : []))) + 1;
  const stores = cards.filter(isStore).map((card) => ({ card, namesake: namesakeOf(card, placed) }));
  for (const { card, namesake } of stores.sort((a, b) => Number(!a.namesake) - Number(!b.namesake)))
    add(card, storeTier, namesake ? middleOf(namesake) : centre);
  return placed;
}
