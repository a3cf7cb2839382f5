// What a pod uses, as a level between the lines of its request and its limit.
import type { UseLevel } from '#protocol/cluster.ts';
import type { Resource } from '../scheduling/requests.ts';
import type { ClusterScene } from './scene.ts';
import type { Tile } from './tiles.ts';

export interface Level extends UseLevel {
  readonly resource: Resource;
}

/** A line across a level, or the top of its fill. */
export interface LevelMark {
  /** `node` is the ceiling of a container without a limit. */
  readonly type: 'request' | 'limit' | 'node' | 'wanted';
  readonly amount: number;
}

/** Lists the levels that are drawn in a tile. */
export function levelsOf(tile: Tile, { layers }: Pick<ClusterScene, 'layers'>): readonly Level[] {
  const levels = tile.type === 'pod' && tile.look !== 'ghost' ? tile.details?.levels : undefined;
  const resources = (['cpu', 'memory'] as const).filter((resource) => layers.has(`${resource}-use`));
  if (!levels) return [];

  return resources.map((resource) => {
    const { request, limit } = levels[resource];
    // A limit alone also becomes the request, which is worth a second line only where requests are the subject.
    return { ...levels[resource], resource, request: request === limit && !layers.has('requests') ? 0 : request };
  });
}

/** Lists a level's marks from the bottom up. The last one is the top of its scale. */
export function marksOf({ request, limit, wanted = 0, capacity }: UseLevel): readonly LevelMark[] {
  const marks: readonly LevelMark[] = [
    { type: 'request', amount: request },
    limit > 0 ? { type: 'limit', amount: limit } : { type: 'node', amount: capacity },
    { type: 'wanted', amount: wanted },
  ];
  return marks.filter(({ amount }) => amount > 0).toSorted((a, b) => a.amount - b.amount);
}
