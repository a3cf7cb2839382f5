// Chooses how much the map's cards show, so that all of them are in view.
import { type MapLayout, isColumn, layOutMap } from './layout.ts';
import type { AppMap } from './map.ts';
import { type Size, scaleToFit } from './tiers.ts';

/**
 * How much the cards show, from the most to the least. A `stacked` card has its pods below its name, which makes it narrow.
 * A `tight` one also wraps its name, and leaves the counting to the pods' shapes.
 */
export type Detail = 'large' | 'card' | 'line' | 'service' | 'name' | 'stacked' | 'tight';

export interface Arrangement {
  readonly detail: Detail;
  readonly layout: MapLayout;
}

/** An overview leaves out the images, the attachments and the settings' names. */
export const isOverview = (detail: Detail | undefined): boolean => detail === 'service' || hidesServices(detail);

export const hidesServices = (detail: Detail | undefined): boolean => detail === 'name' || isStacked(detail);

export const isStacked = (detail: Detail | undefined): boolean => detail === 'stacked' || detail === 'tight';

/** Cards that cover more than this share of the room leave too little of it for the gaps and edges. */
const MAX_COVERAGE = 0.8;

const areaOf = ({ width, height }: Size): number => width * height;

/**
 * Takes the most detail with which the map fits its room. Seeing every tier matters more than the names of the settings, and then more
 * than the Services. If nothing fits, takes the overview that comes closest.
 */
export function arrangeMap(
  map: AppMap,
  measure: (detail: Detail) => ReadonlyMap<string, Size>,
  room: Size,
  wantsDetails: boolean,
): Arrangement {
  // A column is meant to be scrolled.
  const mayOverflow = wantsDetails || isColumn(room);
  const details: readonly Detail[] = mayOverflow ? ['large', 'card'] : ['large', 'card', 'line', 'service', 'name', 'stacked', 'tight'];
  const overviews: Arrangement[] = [];

  for (const detail of details) {
    const sizes = measure(detail);
    const cardsArea = [...sizes.values()].reduce((sum, size) => sum + areaOf(size), 0);
    if (cardsArea > MAX_COVERAGE * areaOf(room)) continue;

    const layout = layOutMap(map, sizes, room, hidesServices(detail));
    if (scaleToFit(layout, room) >= 1) return { detail, layout };
    if (hidesServices(detail)) overviews.push({ detail, layout });
  }

  const [closest] = overviews.sort((a, b) => scaleToFit(b.layout, room) - scaleToFit(a.layout, room));
  const detail = mayOverflow ? 'line' : 'name';
  return closest ?? { detail, layout: layOutMap(map, measure(detail), room) };
}
