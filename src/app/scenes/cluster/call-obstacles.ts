// Lists what the arrows and labels of a call must keep clear of.
import type { Box } from '../diagram/curve.ts';
import { textWidth } from '../diagram/text-width.ts';
import { barWordBoxes } from './bar-words.ts';
import type { Outsider } from './entrances.ts';
import { BAND_LABEL_PX } from './grid.ts';
import { type ClusterLayout, bottomOf } from './layout.ts';
import { type Obstacles, piecesOf } from './line-routing.ts';
import type { PlacedMachine } from './machine-layout.ts';
import type { ClusterScene } from './scene.ts';
import type { ClusterText } from './tile-words.ts';
import type { Wire } from './wires.ts';

const CLIENT_PX = { width: 68, height: 58 };
const OUTSIDE_LABEL_PX = 17;
const BAND_LABEL_PADDING_PX = 18;

/** A client has no card around it, so arrows begin beside its figure and its name. */
export function outsiderBox({ outsider, box }: { readonly outsider: Outsider; readonly box: Box }): Box {
  if (outsider.type !== 'client') return box;

  const [width, height] = [Math.min(box.width, CLIENT_PX.width), Math.min(box.height, CLIENT_PX.height)];
  return { x: box.x + (box.width - width) / 2, y: box.y + (box.height - height) / 2, width, height };
}

/** Returns the part of a machine below its tiles, with its flags and its plate. */
function footerOf({ box, tiles, inside, headroom }: PlacedMachine): Box {
  const top = Math.max(bottomOf(headroom), ...[...tiles.map((tile) => tile.box), ...(inside ? [inside] : [])].map(bottomOf));
  return { ...box, y: top, height: bottomOf(box) - top };
}

export function obstaclesOf(scene: ClusterScene, layout: ClusterLayout, wires: readonly Wire[], t: ClusterText): Obstacles {
  const { machines, arriving, workloads, doors, outsiders, shelves, bands, zones, wall, folded, width, height } = layout;
  const bandLabels = bands.map(({ name, box }) => ({
    ...box,
    width: Math.min(box.width, textWidth(t('machine.namespace', { name })) + BAND_LABEL_PADDING_PX),
    height: BAND_LABEL_PX,
  }));
  const outsideLabel = wall && { x: 0, y: wall.y, width: wall.x - 4, height: OUTSIDE_LABEL_PX };

  const solids = [
    ...[...machines.flatMap(({ tiles }) => tiles), ...arriving, ...doors, ...shelves].map(({ box }) => box),
    ...machines.flatMap((machine) => [footerOf(machine), machine.inside]),
    ...outsiders.map(outsiderBox),
    ...bandLabels,
    workloads.box.width > 0 ? workloads.box : undefined,
    outsideLabel,
    folded,
  ];
  return {
    solids: solids.filter((box) => box !== undefined),
    bars: [...layout.bars.values()],
    barWords: barWordBoxes(scene, layout, t),
    frames: [...[...machines, ...zones, ...bands].map(({ box }) => box), ...(wall ? [wall] : [])],
    wires: wires.flatMap(({ points }) => piecesOf(points)),
    arrows: [],
    bounds: { x: 0, y: 0, width, height },
  };
}
