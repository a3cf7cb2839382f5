// Checks the geometry of the Apps view's map.
import { type MapLayout, curveOf, isBackward } from '#app/scenes/apps/map/layout.ts';
import type { AppMap } from '#app/scenes/apps/map/map.ts';
import { type Box, pointAt } from '#app/scenes/diagram/curve.ts';

const overlap = (a: Box, b: Box): boolean => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

/** Lists the cards that overlap, and the edges that pass through a card. */
export function collisions({ edges }: AppMap, { boxes, routes }: MapLayout): readonly string[] {
  const all = [...boxes];
  const found = all.flatMap(([id, box], index) => all.slice(0, index).flatMap(([other, each]) => (overlap(box, each) ? id + other : [])));

  for (const { id, from, to } of edges) {
    const [route, a, b] = [routes.get(id), boxes.get(from), boxes.get(to)];
    if (!route || !a || !b) throw new Error(`${id} is not placed`);

    const start = { x: isBackward(route) ? a.x - 1 : a.x + a.width + 1, y: a.y + a.height - 12 };
    const end = { x: isBackward(route) || route.type === 'beside' ? b.x + b.width + 1 : b.x - 1, y: b.y + 10 };
    const curve = curveOf(route, start, end);
    const points = Array.from({ length: 101 }, (_, step) => ({ ...pointAt(curve, step / 100), width: 0, height: 0 }));
    found.push(...all.flatMap(([card, box]) => (points.some((point) => overlap(point, box)) ? `${id} through ${card}` : [])));
  }
  return found;
}
