// Builds the Flow view's scene from the worker's component list and the nodes.
import { instanceOf, kindOf } from '#lib/kubernetes/actor-id.ts';
import type { ComponentFacts, ComponentRole, ComponentSummary } from '#protocol/index.ts';
import type { Box } from '../diagram/curve.ts';
import { gridFor } from './grid.ts';
import type { SceneNode, Tile, TileLevel, ZoneLabel } from './grid.ts';
import { layoutFor } from './layout.ts';
import type { Frame, Layout, Variant } from './layout.ts';
import { openGridFor, withRoomForNode } from './open-node.ts';
import type { OpenTile } from './open-node.ts';
import { inScene, tileLayoutFor } from './tile.ts';
import type { TileLayout } from './tile.ts';
import { API_LOAD_BALANCER, isOnMachine } from '#lib/kubernetes/control-plane.ts';
import { partOf, withMachines } from './machines.ts';
import type { MachinesLayout } from './machines.ts';

export interface PlacedComponent extends ComponentSummary {
  readonly box: Box;
}

export interface Cluster extends Pick<ComponentFacts, 'components' | 'nodeComponents'> {
  readonly nodes: readonly SceneNode[];
}

export interface Scene extends Layout {
  readonly variant: Variant;
  readonly isStacked: boolean;
  /** Set if the control plane has three machines. Their components are then not among `cards`, and `slots.api` is the load balancer. */
  readonly plane?: MachinesLayout;
  readonly extent: Box;
  /** The components that are always drawn. All members of etcd share one card, `etcd`. */
  readonly cards: readonly PlacedComponent[];
  /** The components that are drawn only while they send or receive. */
  readonly transient: readonly PlacedComponent[];
  /** The members of etcd inside its card, if there are several. */
  readonly members: readonly PlacedComponent[];
  /** The detail of tiles when the whole scene is in view. */
  readonly level: TileLevel;
  /** The detail of tiles at the current zoom. */
  readonly shown: TileLevel;
  /** The zoom step, in tile px per scene px. One of ZOOM_STEPS. */
  readonly nearness: number;
  /** The gap between tiles. */
  readonly gap: number;
  /** The inner layout shared by all tiles. */
  readonly tile: TileLayout;
  /** Set while a node is open, which has this layout instead. `tiles` then holds only the nodes around it. */
  readonly open?: OpenTile;
  readonly tiles: readonly Tile[];
  readonly tileOf: ReadonlyMap<string, Tile>;
  readonly zones: readonly ZoneLabel[];
}

/** The row of members below the header of the etcd card, and the lane below it for their messages. */
export const MEMBERS = { top: 30, edge: 8, gap: 4, height: 34, lane: 24 } as const;

const isTransient = (role: ComponentRole): boolean => role === 'occasional' || role === 'external';

/** Builds the scene in which one node is open. */
export function openSceneFor(cluster: Cluster, frame: Frame, node: string): Scene {
  const scene = sceneFor(cluster, frame, 1, withRoomForNode(layoutFor(frame), frame));
  const { tiles, strip, open } = openGridFor(scene.tiles, node, scene.nodeArea);
  const tileOf = new Map(tiles.map((each) => [each.node, each]));
  return { ...scene, level: 'parts', shown: 'parts', tile: strip, open, tiles, tileOf, zones: [], members: [] };
}

export const tileLayoutOf = ({ open, tile }: Scene, node: string): TileLayout => (open?.node === node ? open : tile);

/** @param singleLayout the layout to use unless the control plane has three machines */
export function sceneFor(
  { components, nodeComponents, nodes }: Cluster,
  frame: Frame,
  nearness = 1,
  singleLayout = layoutFor(frame),
): Scene {
  const hasMachines = components.some(({ id }) => id === API_LOAD_BALANCER);
  const layout: Layout & Pick<Scene, 'plane'> = hasMachines ? withMachines(layoutFor(frame, true), frame) : singleLayout;
  const { shape, tiles, zones } = gridFor(nodes, layout.nodeArea);
  const tile = tileLayoutFor(shape.width * nearness, shape.height * nearness, nodeComponents);
  const withRole = (role: ComponentRole): readonly ComponentSummary[] =>
    components.filter((each) => each.role === role && !(hasMachines && (isOnMachine(each.id) || each.id === API_LOAD_BALANCER)));
  const stores = withRole('store');
  const { store } = layout.slots;
  const memberRow = { x: store.x + MEMBERS.edge, y: store.y + MEMBERS.top, width: store.width - 2 * MEMBERS.edge, height: MEMBERS.height };
  const gap = frame.variant === 'low' || layout.slots.control.width < 240 ? 5 : 14;
  return {
    ...layout,
    variant: frame.variant,
    isStacked: frame.isStacked ?? false,
    extent: { x: 0, y: 0, width: frame.width, height: frame.height },
    cards: [
      ...(['client', 'control', 'api', 'addon'] as const).flatMap((role) => shareRow(withRole(role), layout.slots[role], gap)),
      ...stores.slice(0, 1).map(({ id, role }) => ({ id: kindOf(id), role, box: store })),
      ...(layout.plane?.store ? [{ id: 'etcd', role: 'store' as const, box: store }] : []),
    ],
    transient: components.filter(({ role }) => isTransient(role)).map((each) => ({ ...each, box: layout.slots[each.role] })),
    members: shareRow(
      stores.filter(({ id }) => instanceOf(id) !== ''),
      memberRow,
      MEMBERS.gap,
    ),
    level: shape.level,
    shown: shownLevel(shape.level, tile),
    nearness,
    gap: shape.gap,
    tile,
    tiles,
    tileOf: new Map(tiles.map((each) => [each.node, each])),
    zones,
  };
}

function shareRow(components: readonly ComponentSummary[], row: Box, gap: number): readonly PlacedComponent[] {
  const width = (row.width - gap * (components.length - 1)) / components.length;
  return components.map((each, i) => ({ ...each, box: { ...row, x: row.x + i * (width + gap), width } }));
}

/** The minimum size in tile px at which a dot becomes a named cell. */
const CELLS_FROM = { width: 78, height: 40 } as const;

function shownLevel(level: TileLevel, { style, width, height }: TileLayout): TileLevel {
  if (style !== 'bare') return 'parts';
  return width >= CELLS_FROM.width && height >= CELLS_FROM.height ? 'cells' : level;
}

/** Where an actor is drawn. An actor on a node has `tile` instead of `role`. */
export interface Anchor {
  readonly box: Box;
  readonly role?: ComponentRole;
  readonly tile?: Box;
}

/** Finds an actor in the scene. A program in a pod, such as `coredns/node-1/…`, is drawn at its node's runtime. */
export function anchorOf(scene: Scene, actor: string): Anchor | undefined {
  if (scene.plane) {
    if (actor === API_LOAD_BALANCER || actor === 'kube-apiserver') return { box: scene.slots.api, role: 'api' };
    const part = partOf(scene.plane, actor);
    if (part) return { box: part.box, role: kindOf(actor) === 'kube-apiserver' ? 'api' : 'control' };
  }
  const placed = [...scene.members, ...scene.cards, ...scene.transient];
  const component = placed.find(({ id }) => id === actor) ?? placed.find(({ id }) => id === kindOf(actor));
  if (component) return component;
  const tile = scene.tileOf.get(instanceOf(actor))?.box;
  if (!tile) return undefined;
  if (scene.open && kindOf(actor) === 'kube-proxy') return { box: inScene(scene.tile.head, tile, 1), tile };
  const { parts } = tileLayoutOf(scene, instanceOf(actor));
  const part = parts.find(({ kind }) => kind === kindOf(actor)) ?? parts.find(({ kind }) => kind === 'container-runtime');
  return { box: part ? inScene(part.box, tile, scene.nearness) : tile, tile };
}

/** The zoom factors at which tiles are laid out again. Between two factors text scales up, so it is never smaller than 12 px. */
const ZOOM_STEPS = [1, 1.4, 2, 3, 4.5, 6.5, 9.5, 14, 20, 28, 40, 56] as const;

/** Returns the zoom step for a zoom factor. `whole` is the zoom that shows the whole scene. */
export function zoomStepAt(zoom: number, whole: number): number {
  return ZOOM_STEPS.findLast((each) => zoom >= each * whole * 0.99) ?? 1;
}

const EDGE = 12;
/** The lowest zoom step at which pods show their contents. */
const INSIDE_FROM = 1.4;

/** Returns the viewport that fills a space of `width` × `height` screen px with one tile. */
export function viewInto(tile: Box, width: number, height: number, whole: number): Frame['viewport'] {
  const zoom = Math.max(INSIDE_FROM * whole, Math.min((width - 2 * EDGE) / tile.width, (height - 2 * EDGE) / tile.height));
  // A tile that is wider than the space starts at the left edge, where its pods are.
  const offset = (space: number, size: number): number => Math.max(EDGE, (space - size * zoom) / 2);
  return { x: offset(width, tile.width) - tile.x * zoom, y: offset(height, tile.height) - tile.y * zoom, zoom };
}

/** The height of the scheduler's heading. */
const TRAY_TOP = { low: 21, roomy: 43, tight: 32 } as const;

/** Returns the area at the bottom of the scheduler's card that holds unscheduled pods. */
export function trayOf({ variant, isTight }: Scene, { x, y, width, height }: Box): Box {
  const side = variant === 'low' ? 5 : 8;
  const top = Math.min(TRAY_TOP[variant === 'low' ? 'low' : variant === 'wide' && !isTight ? 'roomy' : 'tight'], height - 18);
  return { x: x + side, y: y + top, width: width - 2 * side, height: height - top - (variant === 'low' ? 2 : 4) };
}
