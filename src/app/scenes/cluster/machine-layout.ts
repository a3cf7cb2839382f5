// Arranges the machines in rows and zones, and the tiles on each machine.
import type { Box } from '../diagram/curve.ts';
import { footprintOf, levelCount, slotOf } from './measure.ts';
import { BAND_LABEL_PX, type Grid, type Size, bandsHeight, fitGrid, slotBox } from './grid.ts';
import { showsPodRanges } from './layers.ts';
import { BLANK_MACHINE, type Machine } from './machines.ts';
import { type ClusterScene, hasBands } from './scene.ts';
import type { Sizes } from './sizes.ts';
import type { Tile } from './tiles.ts';

export interface PlacedTile {
  readonly tile: Tile;
  readonly box: Box;
  /** The number of tiles above it on its machine, past which a connection must run. */
  readonly depth: number;
  readonly gap: number;
}

export interface PlacedMachine {
  readonly machine: Machine;
  readonly box: Box;
  readonly row: number;
  readonly tiles: readonly PlacedTile[];
  /** The box of the opened pod, if it is on this machine. */
  readonly inside: Box | undefined;
  /** The room above its highest tile, in which the kubelet or the kernel can appear. A full machine has next to none. */
  readonly headroom: Box;
}

export interface Labelled {
  readonly name: string;
  readonly box: Box;
}

export interface MachineLayout {
  readonly machines: readonly PlacedMachine[];
  readonly zones: readonly Labelled[];
  readonly bands: readonly Labelled[];
  readonly height: number;
  /** The size of the tiles on a node. */
  readonly tile: Size;
  readonly rowGap: number;
  readonly flagRows: number;
  readonly hasStateOnPlate: boolean;
  /** The height that the place of the waiting pods keeps for its words. */
  readonly waitingFooter: number;
}

export const FLAG_ROW_PX = 19;
export const REQUEST_BAR_PX = 34;
/** A door reaches this far into its machine, and as far above it. */
export const DOOR_DEPTH_PX = 10;
const TILE = { width: 112, widthWithFacts: 140, widest: 170, letter: 7, height: 41, line: 15 };
/** The size of a level with its words, and the height of the pod's own words above it. */
const LEVEL = { width: 165, height: 140, words: 42 };
const MACHINE_WIDTH = { most: 480, mostWithLevels: 680, waiting: 280 };
const ZONE = { padding: 7, label: 20 };
/** The width from which a plate names its machine's state. A smaller font needs less. */
const STATE_ON_PLATE_FROM = { px: 270, em: 18.5 };
/** The height of a machine whose tiles need less. */
const PLEASING_HEIGHT_PX = 260;
/** The room that a machine keeps free above its tiles. */
const HEADROOM_PX = 64;
/** A full machine keeps the first of these heights that leaves the tiles this share of their size. */
const HEADROOM = { heightsPx: [HEADROOM_PX, 48, 32], leastScore: 0.9 };
/** A tile covers at most this share of its machine. */
const TILE_SHARE_MAX = 0.25;
const FLAG_ROWS_MAX = 3;
const ROWS_MAX = 5;
const SMALLEST = { machineWidth: 56, tile: 11 };
/** An opened pod's size, and its share of the width of all machines. It gives the headroom up before it gets lower than `leastHeight`. */
const INSIDE = { width: 440, widest: 560, share: 0.62, narrowShare: 0.74, height: 230, leastHeight: 170, padding: 8 };
/** A further row of machines must give tiles that are this much larger, because it makes the connections longer. */
const ROW_COST = 1.2;

/** The machines of one zone, or those that are drawn without one. */
interface Block {
  readonly zone: string | undefined;
  readonly machines: readonly Machine[];
}

/** The id of a place that is kept for a machine of another scene. */
const KEPT_PLACE = 'kept';

/** Lists the scene's machines, and the empty places between them. */
function withKeptPlaces(scene: ClusterScene): readonly Machine[] {
  const { controlPlanes, nodes, waiting } = footprintOf(scene);
  const filledUp = (type: Machine['type'], count: number): readonly Machine[] => {
    const own = scene.machines.filter((machine) => (type === 'node' ? hasBands(machine) : machine.type === type));
    return Array.from({ length: count }, (_, index) => own[index] ?? { ...BLANK_MACHINE, id: KEPT_PLACE, type, name: '', tiles: [] });
  };
  return [...filledUp('controlPlane', controlPlanes), ...filledUp('node', nodes), ...filledUp('waiting', waiting)];
}

function blocksOf(scene: ClusterScene): readonly Block[] {
  const machines = withKeptPlaces(scene);
  const zones = [...new Set(machines.map(({ zone }) => zone))].filter((zone) => zone !== '').sort();
  if (footprintOf(scene).zones === 0 || zones.length === 0) return [{ zone: undefined, machines }];

  const withoutZone = machines.filter(({ zone }) => zone === '');
  const blocks = [
    { zone: undefined, machines: withoutZone.filter(({ type }) => type === 'controlPlane') },
    ...zones.map((zone) => ({ zone, machines: machines.filter((machine) => machine.zone === zone) })),
    { zone: undefined, machines: withoutZone.filter(({ type }) => type !== 'controlPlane') },
  ];
  return blocks.filter((block) => block.machines.length > 0);
}

/** The size at which a tile has room for its name, its state, and its usual lines. */
function plainTile(scene: ClusterScene): Size {
  const { lines, letters } = footprintOf(scene);
  const width = Math.max(lines > 1 ? TILE.widthWithFacts : TILE.width, TILE.letter * (letters + 3));
  return { width: Math.min(TILE.widest, width), height: TILE.height + TILE.line * Math.max(1, lines - 1) };
}

function wantedTile(scene: ClusterScene): Size {
  if (footprintOf(scene).levels === 0) return plainTile(scene);
  return { width: Math.max(1, levelCount(scene)) * LEVEL.width, height: LEVEL.words + LEVEL.height };
}

/** Counts the slots that every node needs in each band. */
function slotCounts(scene: ClusterScene): readonly number[] {
  if (scene.bands.length === 0) return [Math.max(1, footprintOf(scene).slots)];

  const counts = scene.bands.map(() => Math.max(1, scene.kept?.bandSlots ?? 0));
  for (const machine of scene.machines.filter(hasBands)) {
    for (const tile of machine.tiles) {
      const band = Math.max(0, scene.bands.indexOf(tile.namespace));
      counts[band] = Math.max(counts[band] ?? 1, slotOf(scene, machine, tile) + 1);
    }
  }
  return counts;
}

/** One way to arrange the machines. Its size is that of one machine. */
interface Arrangement extends Size, Pick<MachineLayout, 'rowGap' | 'flagRows' | 'hasStateOnPlate'> {
  readonly rows: number;
  readonly header: number;
  readonly footer: number;
  readonly insideWidth: number;
  readonly waitingWidth: number;
  readonly grid: Grid;
}

const holdsOpenedPod = ({ opened }: ClusterScene, { members }: Machine): boolean => members.includes(opened?.pod.node ?? '');
/** Whether a machine has room for an opened pod. Of two nodes both have, because different widths would look like different sizes. */
function isWide(scene: ClusterScene, machine: Machine): boolean {
  const { openNodes, nodes, besideOpened } = footprintOf(scene);
  if (openNodes.length > 0 && nodes === 2 && besideOpened === 0) return hasBands(machine) && machine.id !== KEPT_PLACE;
  return openNodes.some((name) => machine.members.includes(name));
}

const pleasingHeight = (scene: ClusterScene): number =>
  PLEASING_HEIGHT_PX + (footprintOf(scene).levels > 0 || showsPodRanges(scene.layers) ? HEADROOM_PX : 0);
const labelHeightOf = ({ bands }: ClusterScene): number => (bands.length > 0 ? BAND_LABEL_PX : 0);

/** @param areaMax the greatest area of a tile */
function fitTiles(scene: ClusterScene, body: Size, areaMax: number): Grid {
  const content = { slots: slotCounts(scene), wanted: wantedTile(scene), labelHeight: labelHeightOf(scene), areaMax };
  const full = fitGrid(body, content);

  for (const headroom of HEADROOM.heightsPx) {
    const grid = fitGrid({ ...body, height: body.height - headroom }, content);
    const isHighEnough = grid.height >= HEADROOM.leastScore * Math.min(full.height, content.wanted.height);
    if (isHighEnough && grid.score >= HEADROOM.leastScore * full.score) return grid;
  }
  return full;
}

function arrange(scene: ClusterScene, blocks: readonly Block[], area: Size, sizes: Sizes, rows: number): Arrangement {
  const zoneCount = blocks.filter(({ zone }) => zone !== undefined).length;
  const columns = blocks.reduce((sum, { machines }) => sum + Math.ceil(machines.length / rows), 0);
  const freeWidth = area.width - (columns - 1) * sizes.machineGap - zoneCount * 2 * ZONE.padding;

  // A machine that holds nothing but the opened pod needs no room beside it.
  const footprint = footprintOf(scene);
  const wideCount = scene.machines.filter((machine) => isWide(scene, machine)).length;
  const gridColumns = columns - (footprint.besideOpened === 0 ? wideCount : 0);
  const insideShare = gridColumns === 0 ? 1 : area.width < INSIDE.width || wideCount > 1 ? INSIDE.narrowShare : INSIDE.share;
  const insideWidth = wideCount > 0 ? Math.floor(Math.min((freeWidth * insideShare) / wideCount, INSIDE.widest)) : 0;
  const gridsWidth = freeWidth - wideCount * insideWidth;

  // One or two waiting pods leave the nodes the width that they do not need.
  const isWaitingNarrow =
    rows === 1 &&
    footprint.waiting > 0 &&
    footprint.waitingSlots <= 2 &&
    (footprint.requestBars === 0 || footprint.levels > 0) &&
    gridsWidth / gridColumns > MACHINE_WIDTH.waiting;
  const shared = isWaitingNarrow && gridColumns > 1 ? (gridsWidth - MACHINE_WIDTH.waiting) / (gridColumns - 1) : gridsWidth / gridColumns;
  const widest = footprint.levels > 0 ? MACHINE_WIDTH.mostWithLevels : MACHINE_WIDTH.most;
  const width = gridColumns === 0 ? insideWidth : Math.floor(Math.min(widest, shared));
  const waitingWidth = isWaitingNarrow ? MACHINE_WIDTH.waiting : width;

  const header = footprint.doors > 0 ? DOOR_DEPTH_PX - 2 : 0;
  const rowGap = Math.max(sizes.machineGap, footprint.services > 0 ? 12 : 0) + 2 * header;
  const height = Math.floor((area.height - (rows - 1) * rowGap - (zoneCount > 0 ? ZONE.padding + ZONE.label : 0)) / rows);

  const hasStateOnPlate = width >= Math.min(STATE_ON_PLATE_FROM.px, STATE_ON_PLATE_FROM.em * sizes.font);
  const flagCount = hasStateOnPlate ? footprint.flags : footprint.flagsWithState;
  const flagRows = Math.min(flagCount, FLAG_ROWS_MAX, Math.max(1, Math.floor(height / 70)));
  const footer = sizes.plate + flagRows * FLAG_ROW_PX + footprint.requestBars * REQUEST_BAR_PX;
  const grid = fitTiles(
    scene,
    { width, height: height - header - footer },
    TILE_SHARE_MAX * width * Math.min(height, pleasingHeight(scene)),
  );
  return { rows, width, height, header, footer, rowGap, flagRows, hasStateOnPlate, insideWidth, waitingWidth, grid };
}

function bestArrangement(scene: ClusterScene, blocks: readonly Block[], area: Size, sizes: Sizes): Arrangement {
  const valueOf = ({ width, rows, grid }: Arrangement): number =>
    width < SMALLEST.machineWidth ? width - SMALLEST.machineWidth - 1 : grid.score / ROW_COST ** (rows - 1);

  let best = arrange(scene, blocks, area, sizes, 1);
  const rowsMax = footprintOf(scene).openNodes.length > 0 ? 1 : Math.min(ROWS_MAX, blocks.flatMap(({ machines }) => machines).length);
  for (let rows = 2; rows <= rowsMax; rows++) {
    const candidate = arrange(scene, blocks, area, sizes, rows);
    if (valueOf(candidate) > valueOf(best)) best = candidate;
  }
  return best;
}

/** Makes the machines taller than the area if their tiles could otherwise not be seen, and no taller than looks well. */
function fitArrangement(scene: ClusterScene, blocks: readonly Block[], area: Size, sizes: Sizes): Arrangement {
  let fitted = bestArrangement(scene, blocks, area, sizes);
  for (let extra = 20; fitted.grid.height < SMALLEST.tile && extra < 1000; extra += 20)
    fitted = bestArrangement(scene, blocks, { ...area, height: Math.max(0, area.height) + extra }, sizes);

  const { grid, header, footer, height } = fitted;
  const needed = header + footer + grid.gap + bandsHeight(grid, labelHeightOf(scene));
  const forOpened = footprintOf(scene).openNodes.length > 0 ? header + INSIDE.height + footer : 0;
  const pleasing = Math.max(Math.max(needed, forOpened) + HEADROOM_PX, pleasingHeight(scene));
  return { ...fitted, height: Math.round(Math.min(height, pleasing)) };
}

const waitingFooterOf = ({ height, footer }: Arrangement): number => Math.max(footer, Math.min(78, Math.round(height * 0.42)));

function placeTiles(scene: ClusterScene, machine: Machine, box: Box, fitted: Arrangement): readonly PlacedTile[] {
  const footer = machine.type === 'waiting' ? waitingFooterOf(fitted) : fitted.footer;
  const area = { ...box, y: box.y + fitted.header, width: Math.min(box.width, fitted.width), height: box.height - fitted.header - footer };
  const slots = machine.tiles.map((tile) => slotOf(scene, machine, tile));

  const isShared = hasBands(machine);
  const wanted = machine.type === 'controlPlane' ? { width: 150, height: 30 } : plainTile(scene);
  const own = fitGrid(area, { slots: [Math.max(0, ...slots) + 1], wanted });
  // A waiting pod has the size of the others, unless those are too small for its words.
  const size = { width: Math.max(fitted.grid.width, wanted.width), height: Math.max(fitted.grid.height, wanted.height) };
  const grid = isShared ? fitted.grid : { ...own, width: Math.min(own.width, size.width), height: Math.min(own.height, size.height) };

  const placed = machine.tiles.map((tile, index) => {
    const band = isShared ? Math.max(0, scene.bands.indexOf(tile.namespace)) : 0;
    return { tile, gap: grid.gap, box: slotBox(grid, area, slots[index] ?? 0, band, isShared ? labelHeightOf(scene) : 0) };
  });
  return placed.map((own) => ({ ...own, depth: placed.filter(({ box: { x, y } }) => x === own.box.x && y < own.box.y).length }));
}

/** Opens a pod in the column of its slot. The tiles from that column on move aside. */
function openPod(scene: ClusterScene, opened: Tile, closed: PlacedMachine, fitted: Arrangement): Pick<PlacedMachine, 'tiles' | 'inside'> {
  const { machine, box, tiles } = closed;
  const { header, footer, insideWidth } = fitted;
  const [own] = tiles.length > 0 ? placeTiles(scene, { ...machine, tiles: [opened] }, box, fitted) : [];
  const left = own && tiles.some((tile) => tile.box.x < own.box.x) ? own.box.x : box.x + INSIDE.padding;

  const body = box.height - header - footer - 2 * INSIDE.padding;
  const height = Math.min(body, Math.max(INSIDE.leastHeight, body - HEADROOM_PX + INSIDE.padding));
  const y = box.y + box.height - footer - INSIDE.padding - height;
  const aside = (tile: PlacedTile): PlacedTile => ({ ...tile, box: { ...tile.box, x: tile.box.x + insideWidth } });
  return {
    tiles: tiles.map((tile) => (own && tile.box.x >= own.box.x ? aside(tile) : tile)),
    inside: { x: left, y, width: insideWidth - 2 * INSIDE.padding, height },
  };
}

function placeMachine(
  scene: ClusterScene,
  machine: Machine,
  at: { x: number; y: number; row: number },
  fitted: Arrangement,
): PlacedMachine {
  const { x, y, row } = at;
  const { width, height, header, footer, insideWidth } = fitted;
  const wideWidth = insideWidth + (footprintOf(scene).besideOpened > 0 ? width : 0);
  const usualWidth = machine.type === 'waiting' ? fitted.waitingWidth : width;
  const box = { x, y, width: isWide(scene, machine) ? wideWidth : usualWidth, height };
  const closed = { machine, box, row, tiles: placeTiles(scene, machine, box, fitted), inside: undefined, headroom: box };
  const { tiles, inside } = scene.opened && holdsOpenedPod(scene, machine) ? openPod(scene, scene.opened, closed, fitted) : closed;

  const tilesTop = Math.min(y + height - footer, inside?.y ?? Infinity, ...tiles.map((tile) => tile.box.y));
  const headroom = { ...box, y: y + header, height: Math.max(0, tilesTop - y - header) };
  return { machine, box, row, tiles, inside, headroom };
}

function placeBands(scene: ClusterScene, machines: readonly PlacedMachine[], { rows, grid, footer }: Arrangement): readonly Labelled[] {
  return Array.from({ length: rows }, (_, row) => machines.filter((each) => each.row === row && hasBands(each.machine))).flatMap(
    (inRow) => {
      const [first, last] = [inRow[0]?.box, inRow.at(-1)?.box];
      if (!first || !last) return [];

      return scene.bands.map((name, band) => {
        const top = first.y + first.height - footer - bandsHeight(grid, BAND_LABEL_PX);
        const y = top - grid.gap / 2 + bandsHeight(grid, BAND_LABEL_PX, band) + 1;
        const height = bandsHeight(grid, BAND_LABEL_PX, band + 1) - bandsHeight(grid, BAND_LABEL_PX, band) - 2;
        return { name, box: { x: first.x - 4, y, width: last.x + last.width - first.x + 8, height } };
      });
    },
  );
}

/** Lays the machines out from the top of an area, centred in its width. They may need less or more than its height. */
export function layOutMachines(scene: ClusterScene, area: Box, sizes: Sizes): MachineLayout {
  const blocks = blocksOf(scene);
  const fitted = fitArrangement(scene, blocks, area, sizes);
  const { rows, rowGap, flagRows, hasStateOnPlate } = fitted;
  const hasZones = blocks.some(({ zone }) => zone !== undefined);
  const top = area.y + (hasZones ? ZONE.padding : 0);
  const height = rows * (fitted.height + rowGap) - rowGap + (hasZones ? ZONE.padding + ZONE.label : 0);

  const placeFrom = (start: number): Pick<MachineLayout, 'machines' | 'zones'> & { readonly right: number } => {
    const machines: PlacedMachine[] = [];
    const zones: Labelled[] = [];
    let left = start;
    for (const block of blocks) {
      const padding = block.zone === undefined ? 0 : ZONE.padding;
      const columns = Math.ceil(block.machines.length / rows);
      let [x, right] = [left + padding, left];
      for (const [index, machine] of block.machines.entries()) {
        const row = Math.floor(index / columns);
        if (index % columns === 0) x = left + padding;
        const placed = placeMachine(scene, machine, { x, y: top + row * (fitted.height + rowGap), row }, fitted);
        if (machine.id !== KEPT_PLACE) machines.push(placed);
        right = Math.max(right, x + placed.box.width + padding);
        x += placed.box.width + sizes.machineGap;
      }
      if (block.zone !== undefined && scene.layers.has('zones'))
        zones.push({ name: block.zone, box: { x: left, y: area.y, width: right - left, height } });
      left = right + sizes.machineGap;
    }
    return { machines, zones, right: left - sizes.machineGap };
  };

  const spare = area.x + area.width - placeFrom(area.x).right;
  const { machines, zones } = placeFrom(area.x + Math.max(0, Math.floor(spare / 2)));
  const bands = placeBands(scene, machines, fitted);
  return { machines, zones, bands, height, tile: fitted.grid, rowGap, flagRows, hasStateOnPlate, waitingFooter: waitingFooterOf(fitted) };
}
