// Lists the names of each kind in a scene, from which a shortened name must still differ.
import type { ClusterScene } from './scene.ts';
import { nameOfTile } from './tiles.ts';

interface Neighbours {
  /** Workloads and their pods share their names, and so are shortened alike. */
  readonly workloads: readonly string[];
  readonly entrances: readonly string[];
  readonly shelf: readonly string[];
}

const known = new WeakMap<ClusterScene, Neighbours>();

function listNeighbours({ workloads, machines, waiting, services, routers, shelf }: ClusterScene): Neighbours {
  const tiles = [...machines.flatMap((machine) => machine.tiles), ...waiting];
  const names = [...workloads.map(({ name }) => name), ...tiles.map(nameOfTile)];

  // A Service must not be taken for that of a workload which has none.
  const unserved = workloads.filter(({ workload }) => !services.some((service) => service.workload === workload));

  return {
    workloads: [...new Set(names)].filter(Boolean),
    entrances: [...services, ...routers, ...unserved].map(({ name }) => name),
    shelf: shelf.items.map(({ object }) => object.name),
  };
}

export function neighboursIn(scene: ClusterScene): Neighbours {
  const neighbours = known.get(scene) ?? listNeighbours(scene);
  known.set(scene, neighbours);
  return neighbours;
}
