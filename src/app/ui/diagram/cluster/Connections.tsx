// The lines of the picture, and the dots of the requests that keep coming.
import type { ReactNode } from 'react';
import type { ClusterTraffic } from '#protocol/cluster.ts';
import type { TracedRequest } from '#protocol/index.ts';
import { CLIENT, drawnStops, visitorsId } from '#app/scenes/cluster/entrances.ts';
import { type Paths, pathText, wayText } from '#app/scenes/cluster/paths.ts';
import type { ClusterScene } from '#app/scenes/cluster/scene.ts';
import type { Wire } from '#app/scenes/cluster/wires.ts';
import { dotCounts } from '#app/scenes/traffic/dots.ts';
import { identityOf } from '#app/state/identity.ts';
import { Dots, useMotion } from '../Dots.tsx';
import { Arrow } from './Arrow.tsx';
import styles from './Cluster.module.css';
import { useDrawing } from './context.ts';

/** The routes of one source are dealt out over this many trips, by their shares. */
const TRIPS = 24;

export function WireLines({ wires }: { readonly wires: readonly Wire[] }): ReactNode {
  return wires.map(({ id, type, points, workload, joint, end }) => {
    const path = pathText(points);
    if (type === 'traffic') return <Arrow key={id} path={path} />;

    return (
      <g key={id} className={styles['wire']} data-type={type} data-identity={workload === undefined ? undefined : identityOf(workload)}>
        <path d={path} style={{ d: `path("${path}")` } as React.CSSProperties} />
        {joint && <circle cx={joint.x} cy={joint.y} r={4} />}
        {type === 'cut' && end && <path d={`M${end.x - 6} ${end.y}h12`} />}
      </g>
    );
  });
}

/** Lists a source's trips so that neighbours take different routes, and each route comes as often as its share says. */
function tripsOf({ target, routes }: ClusterTraffic, scene: ClusterScene): readonly TracedRequest[] {
  const client = target === undefined ? CLIENT : visitorsId(target);
  const trips = routes.flatMap(({ route, share, failure }) => {
    const request = { route: drawnStops(route, client, scene).map(({ id }) => id), failed: failure !== undefined };
    const count = Math.max(1, Math.round(share * TRIPS));
    return Array.from({ length: count }, (_, index) => ({ request, turn: (index + 0.5) / count }));
  });
  return trips.sort((a, b) => a.turn - b.turn).map(({ request }) => request);
}

/** Lists the ways that the recent requests take up to their first bar, which no standing connection shows. */
export function trafficWires(scene: ClusterScene, paths: Paths): readonly Wire[] {
  const legs = scene.traffic.flatMap((traffic) =>
    tripsOf(traffic, scene).flatMap(({ route }) => {
      const firstBar = route.findIndex((id) => paths.placeOf(id)?.type === 'bar');
      return paths.through(firstBar < 0 ? route : route.slice(0, firstBar + 1));
    }),
  );
  const distinct = new Map(legs.map((points) => [pathText(points), points]));
  return Array.from(distinct, ([id, points]) => ({ id, type: 'traffic', points, workload: undefined }));
}

export function TrafficDots({ paths }: { readonly paths: Paths }): ReactNode {
  const { scene } = useDrawing();
  const motion = useMotion();
  const sources = scene.traffic.map((traffic) => ({ key: '', rate: traffic.rate, requests: tripsOf(traffic, scene) }));
  const counts = dotCounts(sources);
  const pathOf = ({ route }: TracedRequest): string => wayText(paths.through(route));

  return sources.map(({ requests }, index) => (
    <Dots key={index} requests={requests} count={counts[index] ?? 0} pathOf={pathOf} motion={motion} />
  ));
}
