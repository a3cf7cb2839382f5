// The way of the last request.
import type { ClusterRequest, RequestStop } from '#protocol/cluster.ts';
import type { Point } from '../diagram/curve.ts';
import { CLIENT, balancerId, stopId } from './entrances.ts';
import { type ClusterLayout, rightOf } from './layout.ts';
import { type Paths, middleOf, wayText } from './paths.ts';
import type { ClusterScene } from './scene.ts';

export interface RequestWay {
  readonly request: ClusterRequest;
  /** The ids of the parts that it passed. */
  readonly stops: readonly string[];
  readonly path: string;
  readonly start: Point;
  readonly end: Point;
}

/** A request that finds no way leaves its client by this far. */
const FALSE_START_PX = 22;

/** Returns the ids of a route's stops. Ingresses that share a load balancer have one drawing of it. */
export function stopIds(route: readonly RequestStop[], client: string, { routers, outsiders }: ClusterScene): readonly string[] {
  return route.flatMap((stop, index) => {
    // A router's bar holds its controller's pod, so the way need not go down to that pod's machine and back.
    if (stop.type === 'pod' && index > 0 && route[index + 1]?.type === 'router') return [];
    if (stop.type !== 'balancer') return stopId(stop, client);

    const { address } = routers.find(({ key }) => key === stop.of) ?? {};
    return outsiders.find((each) => each.type === 'balancer' && each.address === address)?.id ?? balancerId(stop.of);
  });
}

/** Returns the way of a request that got nowhere: a few px out of its client, or from the outside up to the cluster's wall. */
function falseStart(client: string, layout: ClusterLayout, paths: Paths): readonly Point[] {
  const place = paths.placeOf(client);
  if (place?.type === 'onMachine') {
    const way = paths.descent(place, 'departure').toReversed();
    return place.depth === 0 && way[0] ? [way[0], { x: way[0].x, y: way[0].y - FALSE_START_PX }] : way;
  }
  if (!place) return [];

  const { y } = middleOf(place.box);
  return [
    { x: rightOf(place.box), y },
    { x: layout.wall?.x ?? rightOf(place.box), y },
  ];
}

export function requestWay(scene: ClusterScene, layout: ClusterLayout, paths: Paths): RequestWay | undefined {
  const { request } = scene;
  if (!request || (request.loopback && (scene.opened || request.isOutdated))) return undefined;

  // A port without a door, such as a closed one, is drawn as its machine.
  const route = request.route.map((stop): RequestStop => {
    const hasNoDoor = stop.type === 'nodePort' && !paths.placeOf(stopId(stop, CLIENT));
    return hasNoDoor ? { type: 'machine', node: stop.node } : stop;
  });
  const all = stopIds(route, CLIENT, scene);
  // A request to an address that works only inside the cluster never gets in.
  const stops = request.failure?.code === 'internal' ? all.slice(0, 1) : all.filter((id) => paths.placeOf(id));
  // A path that has lost its ends, such as to a pod that is gone, would tell something else.
  if (request.isOutdated && stops.length < all.length) return undefined;

  const through = paths.through(stops);
  const legs = through.length > 0 ? through : [falseStart(stops[0] ?? '', layout, paths)];
  const [start, end] = [legs[0]?.[0], legs.at(-1)?.at(-1)];
  return start && end && { request, stops, path: wayText(legs), start, end };
}
