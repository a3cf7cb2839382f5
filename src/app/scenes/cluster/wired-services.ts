// Chooses the Services whose wires are drawn. Among many, colour and name tie the others to their pods.
import type { ClusterService } from '#protocol/cluster.ts';
import { FEW_SERVICES, isWayIn } from './entrances.ts';
import type { ClusterScene } from './scene.ts';
import { type Tile, detailsOf, podKeysOf } from './tiles.ts';

/** Each is named by the key of an object or a workload, or by the uid of a pod. */
export interface Concerns {
  /** The things that the step acts on. */
  readonly targets?: readonly string[];
  /** The things that the diagnosis has found at fault. */
  readonly faulty?: readonly string[];
  /** The thing that has the pointer or the focus. */
  readonly pointed?: string | undefined;
}

/** A pod that is only starting has no fault. */
const hasFault = (tile: Tile): boolean =>
  tile.look === 'failed' || tile.look === 'down' || (tile.look === 'notReady' && detailsOf(tile)?.failingProbe === 'readiness');

/** Lists the Services that the last request and the repeated ones pass. */
function visitedKeys({ request, traffic }: ClusterScene): readonly string[] {
  const routes = [...(request && !request.isOutdated ? [request] : []), ...traffic.flatMap((each) => each.routes)];
  return routes.flatMap(({ route }) => route.flatMap((stop) => (stop.type === 'service' ? stop.key : [])));
}

/**
 * Returns the keys of the Services that a request, the pointer, the step or a fault concerns. A step or a fault that concerns many of
 * them, such as the start of a whole application, singles out none. The ways in are always wired, or the first of many.
 */
export function wiredServices(scene: ClusterScene, { targets = [], faulty = [], pointed }: Concerns): ReadonlySet<string> {
  const { services, routers, machines, workloads } = scene;
  if (services.length <= FEW_SERVICES) return new Set(services.map(({ key }) => key));

  const tiles = machines.flatMap((machine) => machine.tiles);
  const selecting = (chosen: readonly Tile[]): readonly ClusterService[] => {
    const pods = new Set(chosen.flatMap(podKeysOf));
    return services.filter(({ endpoints }) => endpoints.some(({ id }) => pods.has(id)));
  };
  const concerning = (ids: readonly string[]): readonly ClusterService[] => {
    const ofPods = selecting(tiles.filter(({ id, workload = '' }) => ids.includes(id) || ids.includes(workload)));
    return services.filter((service) => ids.includes(service.key) || ofPods.includes(service));
  };

  const changed = workloads.filter(({ isChanged }) => isChanged).map(({ workload }) => workload);
  const groups = [concerning([...changed, ...targets]), concerning(faulty), selecting(tiles.filter(hasFault))];
  const ofStepAndFaults = groups.filter(({ length }) => length <= FEW_SERVICES);
  const ofPointer = concerning(pointed === undefined ? [] : [pointed]);
  const backends = routers.find(({ key }) => key === pointed)?.rules.map(({ service }) => service) ?? [];
  const waysIn = services.filter(isWayIn);
  const ofVisitor = waysIn.length <= FEW_SERVICES ? waysIn : waysIn.slice(0, 1);
  return new Set([...[...ofVisitor, ...ofStepAndFaults.flat(), ...ofPointer].map(({ key }) => key), ...backends, ...visitedKeys(scene)]);
}
