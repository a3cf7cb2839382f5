// The routes of the requests that keep coming, such as those of visitors.
import type { ClusterTraffic } from '#protocol/cluster.ts';
import type { TracedRequest } from '#protocol/index.ts';
import { CLIENT, drawnStops, visitorsId } from './entrances.ts';
import type { ClusterScene } from './scene.ts';

/** The routes of one source are dealt out over this many trips, by their shares. */
const TRIPS = 24;

/** Lists a source's trips so that neighbours take different routes, and each route comes as often as its share says. */
export function tripsOf({ target, routes }: ClusterTraffic, scene: ClusterScene): readonly TracedRequest[] {
  const client = target === undefined ? CLIENT : visitorsId(target);
  const trips = routes.flatMap(({ route, share, failure }) => {
    const request = { route: drawnStops(route, client, scene).map(({ id }) => id), failed: failure !== undefined };
    const count = Math.max(1, Math.round(share * TRIPS));
    return Array.from({ length: count }, (_, index) => ({ request, turn: (index + 0.5) / count }));
  });
  return trips.sort((a, b) => a.turn - b.turn).map(({ request }) => request);
}
