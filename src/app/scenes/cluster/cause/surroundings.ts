// Finds the target of a cause's arrow in the layout, and the obstacles that the arrow must avoid.
import type { CauseTarget } from '#protocol/cluster-cause.ts';
import type { Box } from '../../diagram/curve.ts';
import { textWidth } from '../../diagram/text-width.ts';
import { drawnResources } from '../footer.ts';
import { BAND_LABEL_PX } from '../grid.ts';
import { type ClusterLayout, bottomOf, rightOf } from '../layout.ts';
import { FLAG_ROW_PX, type PlacedMachine, REQUEST_BAR_PX } from '../machine-layout.ts';
import type { ClusterScene } from '../scene.ts';
import { type Tile, containerId, podsOf } from '../tiles.ts';

/** The boxes of the workloads' lines, by `namespace/name`. Their words decide their widths. */
export type WorkloadBoxes = ReadonlyMap<string, Box>;

export interface Aim {
  readonly box: Box;
  /** The machine that it stands on, or is. */
  readonly machine: PlacedMachine | undefined;
  /** The free width beside it, through which a line can reach it. */
  readonly gap: number;
  /** The id of its tile, if it has one. */
  readonly tileId?: string;
}

const REFUSED_POD = { width: 104, leastWidth: 44, height: 40, gap: 12 };
const ZONE_LABEL_PX = 20;
/** The room for the word before a namespace's name. */
const BAND_PREFIX_PX = 96;

export function aimAt(target: CauseTarget, scene: ClusterScene, layout: ClusterLayout, workloads: WorkloadBoxes): Aim | undefined {
  switch (target.type) {
    case 'pod':
      return aimAtPod(target.uid, scene, layout);
    case 'container':
      return aimAtTile(layout, ({ id }) => id === containerId(target.node, target.name));
    case 'workload': {
      const box = workloads.get(target.workload);
      return box && { box, machine: undefined, gap: layout.sizes.barGap + 2 };
    }
    case 'node': {
      const machine = layout.machines.find((each) => each.machine.members.includes(target.name));
      return machine && { box: machine.box, machine, gap: 0 };
    }
    case 'refusedPod': {
      const row = layout.workloads.box;
      const taken = [...workloads.values(), ...layout.arriving.map(({ box }) => box)];
      const x = Math.max(row.x, ...taken.map((box) => rightOf(box) + REFUSED_POD.gap));
      const width = Math.min(REFUSED_POD.width, layout.width - layout.sizes.margin - x);
      const box = { x, y: row.y, width, height: Math.min(REFUSED_POD.height, row.height) };
      return box.height > 0 && width >= REFUSED_POD.leastWidth ? { box, machine: undefined, gap: layout.sizes.barGap + 2 } : undefined;
    }
  }
}

function aimAtTile({ machines, arriving }: ClusterLayout, isWanted: (tile: Tile) => boolean): Aim | undefined {
  for (const machine of [...machines, undefined]) {
    const placed = (machine?.tiles ?? arriving).find(({ tile }) => isWanted(tile));
    if (placed) return { box: placed.box, machine, gap: placed.gap, tileId: placed.tile.id };
  }
  return undefined;
}

function aimAtPod(uid: string, { opened }: ClusterScene, layout: ClusterLayout): Aim | undefined {
  const machine = opened?.id === uid ? layout.machines.find(({ inside }) => inside) : undefined;
  if (machine?.inside) return { box: machine.inside, machine, gap: 0, tileId: uid };
  return aimAtTile(layout, (tile) => podsOf(tile).some((pod) => pod.uid === uid));
}

function footerOf({ machine, box }: PlacedMachine, scene: ClusterScene, layout: ClusterLayout): Box {
  const ofNode = layout.sizes.plate + layout.flagRows * FLAG_ROW_PX + drawnResources(scene).length * REQUEST_BAR_PX;
  const height = machine.type === 'waiting' ? layout.waitingFooter : ofNode;
  return { ...box, y: bottomOf(box) - height, height };
}

/** Lists the boxes that hold words, which neither a figure, nor its arrow, nor its label may cover. */
export function obstaclesOf(scene: ClusterScene, layout: ClusterLayout, workloads: WorkloadBoxes): readonly Box[] {
  const { machines, arriving, bars, folded, doors, outsiders, shelves, bands, zones } = layout;
  const hasMoreWorkloads = layout.workloads.shown < scene.workloads.length;

  return [
    ...machines.flatMap((machine) => [footerOf(machine, scene, layout), ...(machine.inside ? [machine.inside] : [])]),
    ...[...machines.flatMap(({ tiles }) => tiles), ...arriving, ...doors, ...outsiders, ...shelves].map(({ box }) => box),
    ...workloads.values(),
    ...(hasMoreWorkloads ? [layout.workloads.box] : []),
    ...bars.values(),
    ...(folded ? [folded] : []),
    ...bands.map(({ name, box }) => ({ ...box, width: Math.min(box.width, BAND_PREFIX_PX + textWidth(name)), height: BAND_LABEL_PX })),
    ...zones.map(({ box }) => ({ ...box, y: bottomOf(box) - ZONE_LABEL_PX, height: ZONE_LABEL_PX })),
  ];
}
