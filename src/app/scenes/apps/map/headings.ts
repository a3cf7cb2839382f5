// Names the tiers of a map in which arrows do not tell every card's place.
import { type MapCard, isEntrance, isStore } from './cards.ts';
import type { MapEdge } from './edge.ts';
import type { Occupant } from './unconnected.ts';

export type TierName = 'front' | 'inner' | 'data';

export const HEADING_HEIGHT = 20;

function nameOfTier(workloads: readonly MapCard[], fronts: ReadonlySet<string>): TierName | undefined {
  if (workloads.length === 0) return undefined;
  if (workloads.every(isStore)) return 'data';
  if (workloads.every(({ id }) => fronts.has(id))) return 'front';
  return workloads.some(({ id }) => fronts.has(id)) ? undefined : 'inner';
}

/** A heading stands on the highest card, unless an edge passes there. */
function headingTop(occupants: readonly Occupant[]): number {
  const onCard = Math.min(...occupants.filter(({ card }) => card).map(({ top }) => top)) - HEADING_HEIGHT;
  const isCrossed = occupants.some(({ card, top }) => !card && top >= onCard && top <= onCard + HEADING_HEIGHT);
  return isCrossed ? Math.min(...occupants.map(({ top }) => top)) - HEADING_HEIGHT : onCard;
}

export interface TierHeading extends Occupant {
  readonly name: TierName;
}

/** Returns a heading above each tier of workloads, if some workload has no edge and the tiers differ. */
export function headingsOf(occupants: readonly Occupant[], edges: readonly MapEdge[], fronts: ReadonlySet<string>): readonly TierHeading[] {
  const joined = new Set(edges.flatMap(({ from, to }) => [from, to]));
  if (!occupants.some(({ card }) => card?.type === 'workload' && !joined.has(card.id))) return [];

  const headings = [...new Set(occupants.map(({ tier }) => tier))].flatMap((tier) => {
    const own = occupants.filter((each) => each.tier === tier);
    const workloads = own.flatMap(({ card }) => (card?.type === 'workload' ? card : []));
    const hasEntrance = own.some(({ card }) => card && isEntrance(card));
    const name = hasEntrance ? undefined : nameOfTier(workloads, fronts);
    return name ? { name, tier, top: headingTop(own), height: HEADING_HEIGHT } : [];
  });
  return new Set(headings.map(({ name }) => name)).size > 1 ? headings : [];
}
