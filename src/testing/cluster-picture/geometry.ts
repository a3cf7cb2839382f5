// Checks the boxes of the Cluster picture.
import type { ClusterLayout } from '#app/scenes/cluster/layout.ts';
import type { Box } from '#app/scenes/diagram/curve.ts';

type NamedBox = readonly [name: string, box: Box];

const isInside = ({ x, y, width, height }: Box, outer: Box): boolean =>
  width >= 0 && height >= 0 && x >= outer.x && y >= outer.y && x + width <= outer.x + outer.width && y + height <= outer.y + outer.height;

const overlap = (a: Box, b: Box): boolean => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

function podBoxes({ machines, arriving }: ClusterLayout): readonly NamedBox[] {
  return [
    ...[...machines.flatMap(({ tiles }) => tiles), ...arriving].map(({ tile, box }): NamedBox => [tile.name, box]),
    ...machines.flatMap(({ inside }): NamedBox[] => (inside ? [['the opened pod', inside]] : [])),
  ];
}

function otherBoxes({
  machines,
  bars,
  doors,
  outsiders,
  shelves,
  zones,
  bands,
  workloads,
  folded,
  wall,
}: ClusterLayout): readonly NamedBox[] {
  const single = Object.entries({ workloads: workloads.box, folded, wall });
  return [
    ...single.flatMap(([name, box]): NamedBox[] => (box ? [[name, box]] : [])),
    ...bars,
    ...machines.map(({ machine, box }): NamedBox => [machine.id, box]),
    ...[...doors, ...shelves].map(({ id, box }): NamedBox => [id, box]),
    ...outsiders.map(({ outsider, box }): NamedBox => [outsider.id, box]),
    ...shelves.flatMap(({ disks }) => disks).map(({ disk, box }): NamedBox => [disk.key, box]),
    ...[...zones, ...bands].map(({ name, box }): NamedBox => [name, box]),
  ];
}

/** Lists the pods that cover more than a quarter of their node. */
function oversizedPods({ machines }: ClusterLayout): readonly string[] {
  const areaOf = ({ width, height }: Box): number => width * height;
  const nodes = machines.filter(({ machine }) => machine.type === 'node');
  return nodes.flatMap(({ tiles, box }) => tiles.filter((each) => areaOf(each.box) > areaOf(box) / 4).map(({ tile }) => tile.name));
}

/** Lists the boxes that leave the picture, and the pods that overlap or are too large. */
export function geometryFaults(layout: ClusterLayout): readonly string[] {
  const picture = { x: 0, y: 0, width: layout.width, height: layout.height };
  const pods = podBoxes(layout);

  const outside = [...pods, ...otherBoxes(layout)].filter(([, box]) => !isInside(box, picture));
  return [
    ...outside.map(([name, box]) => `${name} at ${JSON.stringify(box)} leaves the picture of ${layout.width}x${layout.height}`),
    ...oversizedPods(layout).map((name) => `${name} covers more than a quarter of its machine`),
    ...pods.flatMap(([name, box], index) =>
      pods.slice(0, index).flatMap(([other, otherBox]) => (overlap(box, otherBox) ? `${name} overlaps ${other}` : [])),
    ),
  ];
}
