// Where everything stands on the stage. Positions are designed, not computed by a layout algorithm: a learner finds the
// API server in the same spot every day, and only the grid of nodes grows. Units are px at zoom 1; the wide design with
// three nodes fits a 1440 px screen, the compact one a 1024 px screen or the place beside the inspector, without shrinking the 12 px labels.
import type { Box, Point } from './curve.ts';
import { gridFor } from './grid.ts';
import type { FewNodes, SceneNode, Shape, Tile, TileLevel, ZoneLabel } from './grid.ts';

export interface Scene {
  readonly variant: Variant;
  readonly components: Readonly<Record<ComponentId, Box>>;
  /** How tiles look when the whole scene is in view; the grid is made for that. */
  readonly level: TileLevel;
  /** How tiles look from where one is now. */
  readonly shown: TileLevel;
  /** So many px of a tile lie on one px of the scene: the nearer one comes, the more has room in a tile. One of NEARNESSES. */
  readonly nearness: number;
  /** Between tiles, in px of the scene. */
  readonly gap: number;
  readonly tiles: readonly Tile[];
  readonly zones: readonly ZoneLabel[];
  /** By actor id: where messages to and from it end. */
  readonly anchors: ReadonlyMap<string, Box>;
  readonly extent: Box;
}

export type ComponentId = 'kubectl' | 'kube-apiserver' | 'etcd' | 'kube-controller-manager' | 'kube-scheduler' | 'csi-controller';
export const COMPONENT_IDS: readonly ComponentId[] = [
  'kubectl',
  'kube-apiserver',
  'etcd',
  'kube-controller-manager',
  'kube-scheduler',
  'csi-controller',
];

/**
 * Designs of the same picture: `compact` stands nearer together, so that a small screen or a projector keeps labels large;
 * `spread` is the same with its columns farther apart, where there is room for longer lines.
 */
export type Variant = 'wide' | 'compact' | 'spread';

interface Design {
  readonly components: Readonly<Record<ComponentId, Box>>;
  readonly nodesAt: Point;
  readonly nodesWidth: number;
  readonly fewNodes: readonly FewNodes[];
  /** With three nodes; what a screen must have room for. */
  readonly width: number;
  readonly height: number;
}

/**
 * Read downwards, then to the right: who asks, the one door, the store behind it; then those who answer to what is stored.
 * Lines between the rows are high enough, and those between the columns long enough, for a capsule that covers no card.
 */
const WIDE: Design = {
  components: {
    kubectl: { x: 0, y: 0, width: 208, height: 60 },
    'csi-controller': { x: 220, y: 0, width: 116, height: 60 },
    'kube-apiserver': { x: 0, y: 114, width: 336, height: 154 },
    etcd: { x: 0, y: 322, width: 336, height: 144 },
    'kube-controller-manager': { x: 470, y: 0, width: 420, height: 76 },
    'kube-scheduler': { x: 470, y: 88, width: 420, height: 88 },
  },
  nodesAt: { x: 470, y: 188 },
  nodesWidth: 420,
  fewNodes: [
    { upTo: 3, level: 'parts', columns: 1, height: 104, gap: 12 },
    { upTo: 6, level: 'parts', columns: 2, height: 104, gap: 12 },
    { upTo: 12, level: 'cells', columns: 4, height: 78, gap: 8 },
  ],
  width: 890,
  height: 524,
};
const COMPACT: Design = {
  components: {
    kubectl: { x: 0, y: 0, width: 162, height: 58 },
    'csi-controller': { x: 170, y: 0, width: 100, height: 58 },
    'kube-apiserver': { x: 0, y: 92, width: 270, height: 152 },
    etcd: { x: 0, y: 278, width: 270, height: 136 },
    'kube-controller-manager': { x: 352, y: 0, width: 252, height: 80 },
    'kube-scheduler': { x: 352, y: 86, width: 252, height: 88 },
  },
  nodesAt: { x: 352, y: 180 },
  nodesWidth: 252,
  fewNodes: [
    { upTo: 3, level: 'parts', columns: 1, height: 88, gap: 6 },
    { upTo: 12, level: 'cells', columns: 3, height: 60, gap: 8 },
  ],
  width: 604,
  height: 456,
};

const SPREAD_PX = 84;
export const DESIGNS: Readonly<Record<Variant, Design>> = { wide: WIDE, compact: COMPACT, spread: apart(COMPACT, SPREAD_PX) };

function apart({ components, nodesAt, ...rest }: Design, by: number): Design {
  const moved = Object.entries(components).map(([id, box]) => [id, box.x < nodesAt.x ? box : { ...box, x: box.x + by }] as const);
  return {
    ...rest,
    components: Object.fromEntries(moved) as Design['components'],
    nodesAt: { ...nodesAt, x: nodesAt.x + by },
    width: rest.width + by,
  };
}

/** Which design a place of so many px asks for: the wide one unless it would have to shrink. A class sees larger letters in a compact one. */
export function variantFor(width: number, height: number, uiScale: number): Variant {
  const zoomOf = (design: Design): number => Math.min((width - 2 * EDGE) / design.width, (height - 2 * EDGE_ABOVE) / design.height);
  if (uiScale === 1 && zoomOf(WIDE) >= 1) return 'wide';
  return zoomOf(DESIGNS.spread) >= zoomOf(COMPACT) ? 'spread' : 'compact';
}

/** Left and right of the whole scene, and above and below it, where a small screen has none to spare. */
const [EDGE, EDGE_ABOVE] = [12, 6];
const ZOOM_MAX = 1.6;
/** Rather than shrink its labels further, the stage shows its upper left part and is panned; before a class they stay at 12 px. */
const zoomMin = (uiScale: number): number => Math.min(1, 0.85 * uiScale);

/** How much nearer one comes before there is more to see. Letters grow between two of these and never shrink below 12 px. */
const NEARNESSES = [1, 1.4, 2, 3, 4.5, 6.5, 9.5, 14, 20, 28, 40, 56] as const;

/** Which of NEARNESSES a zoom is; `whole` is the zoom that has the whole scene in view. */
export function nearnessAt(zoom: number, whole: number): number {
  return NEARNESSES.findLast((each) => zoom >= each * whole * 0.99) ?? 1;
}

/** The room that a tile needs for its parts, and for its name and its pods, in px of the tile. */
const PARTS_FROM = { width: 180, height: 100 } as const;
const CELLS_FROM = { width: 78, height: 40 } as const;

function levelAt({ width, height, level }: Shape, nearness: number): TileLevel {
  const fits = (room: typeof PARTS_FROM | typeof CELLS_FROM): boolean => width * nearness >= room.width && height * nearness >= room.height;
  if (level === 'parts' || fits(PARTS_FROM)) return 'parts';
  return fits(CELLS_FROM) ? 'cells' : level;
}

/** The zoom that has something of this size in view, in a place of so many px. */
function zoomFor(size: Pick<Box, 'width' | 'height'>, width: number, height: number, uiScale: number): number {
  const wanted = Math.min((width - 2 * EDGE) / size.width, (height - 2 * EDGE_ABOVE) / size.height);
  return Math.min(ZOOM_MAX * uiScale, Math.max(zoomMin(uiScale), wanted));
}

/** How high a scene may grow, in px of the scene, without being seen from farther away than with three nodes. */
export function heightInView(variant: Variant, width: number, height: number, uiScale: number): number {
  const design = DESIGNS[variant];
  return Math.max(design.height, Math.floor((height - 2 * EDGE_ABOVE) / zoomFor(design, width, height, uiScale)));
}

/** Where to look from to see the whole scene: in the middle where it fits, else from its upper left corner. */
export function viewFor(
  { extent }: Scene,
  width: number,
  height: number,
  uiScale: number,
): { readonly x: number; readonly y: number; readonly zoom: number } {
  const room = { width: width - 2 * EDGE, height: height - 2 * EDGE_ABOVE };
  const zoom = zoomFor(extent, width, height, uiScale);
  const offset = (edge: number, space: number, size: number): number => edge + Math.max(0, (space - size * zoom) / 2);
  return { x: offset(EDGE, room.width, extent.width), y: offset(EDGE_ABOVE, room.height, extent.height), zoom };
}

/** From so near a pod has room for what is inside it. */
const INSIDE_FROM = 1.4;

/** Where to look from to see one tile from near, in a place of so many px; `whole` is the zoom that has the whole scene in view. */
export function viewInto(
  tile: Box,
  width: number,
  height: number,
  whole: number,
): { readonly x: number; readonly y: number; readonly zoom: number } {
  const zoom = Math.max(INSIDE_FROM * whole, Math.min((width - 2 * EDGE) / tile.width, (height - 2 * EDGE) / tile.height));
  // What is wider than the place begins at its left edge, where the pods are.
  const offset = (space: number, size: number): number => Math.max(EDGE, (space - size * zoom) / 2);
  return { x: offset(width, tile.width) - tile.x * zoom, y: offset(height, tile.height) - tile.y * zoom, zoom };
}

const PART_GAP = 12;
const PART_HEIGHT = 24;
const TILE_HEADER_HEIGHT = 30;

/** The scene for these nodes. `mostHeight` is what it may grow to for their sake, in px of the scene. */
export function sceneFor(
  nodes: readonly SceneNode[],
  variant: Variant = 'wide',
  nearness = 1,
  mostHeight = DESIGNS[variant].height,
): Scene {
  const { components, nodesAt, nodesWidth, fewNodes, width, height } = DESIGNS[variant];
  const { shape, tiles, zones, bottom } = gridFor(nodes, { ...nodesAt, width: nodesWidth, height: mostHeight - nodesAt.y }, fewNodes);
  const anchors = new Map<string, Box>(COMPONENT_IDS.map((id) => [id, components[id]]));
  for (const id of PASSING) anchors.set(id, besideCards(DESIGNS[variant], id));
  for (const [id, box] of membersOf(components.etcd)) anchors.set(id, box);
  const shown = levelAt(shape, nearness);
  for (const tile of tiles) for (const [kind, box] of partsOf(tile.box, shown, nearness)) anchors.set(`${kind}/${tile.node}`, box);
  return {
    variant,
    components,
    level: shape.level,
    shown,
    nearness,
    gap: shape.gap,
    tiles,
    zones,
    anchors,
    extent: { x: 0, y: 0, width, height: Math.max(bottom, height) },
  };
}

/**
 * The members of etcd, where it has several: a row below the head of its card, with room for what they say to each other. Ways
 * end a little below them, so that no sign covers what is written there.
 */
export const MEMBERS = {
  names: ['etcd-0', 'etcd-1', 'etcd-2'],
  below: 34,
  edge: 12,
  gap: 8,
  height: 34,
  foot: 8,
  lane: 28,
  arc: 1,
} as const;

/** Between the letters and the edge of what they stand in. */
const LETTER_EDGE = 4;

/** What is read of the card then: what stands above and below that room. */
export function besideMemberLane(etcd: Box): readonly Box[] {
  const top = MEMBERS.below + MEMBERS.height - LETTER_EDGE;
  const bottom = top + MEMBERS.lane + 2 * LETTER_EDGE;
  return [
    { ...etcd, height: top },
    { ...etcd, y: etcd.y + bottom, height: etcd.height - bottom },
  ];
}

function membersOf({ x, y, width }: Box): readonly (readonly [string, Box])[] {
  const { names, below, edge, gap, height, foot } = MEMBERS;
  const each = (width - 2 * edge - (names.length - 1) * gap) / names.length;
  return names.map(
    (name, i) => [`etcd/${name}`, { x: x + edge + i * (each + gap), y: y + below, width: each, height: height + foot }] as const,
  );
}

/** Who has no card, for most of the time they do nothing worth seeing. Their names stand on the stage while they have to do with it. */
export const PASSING = ['metrics-server', 'cloud-controller-manager', 'load-balancer'] as const;
export type Passing = (typeof PASSING)[number];
export const LOAD_BALANCER: Passing = 'load-balancer';
const NAME_GAP = 12;
const NAME_HEIGHT = 36;

/** Between the cards at the left and those at the right: above, and what is outside of the cluster at the height of the gap under the client. */
export function besideCards(design: Design, id: Passing): Box {
  const { components, nodesAt } = design;
  const { x, y, width } = components['csi-controller'];
  const left = x + width + NAME_GAP;
  const top = id === LOAD_BALANCER ? underClient(design) - NAME_HEIGHT / 2 : y;
  return { x: left, y: top, width: nodesAt.x - NAME_GAP - left, height: NAME_HEIGHT };
}

/** The middle of the gap between the client and the API server. */
export function underClient({ components: { kubectl, 'kube-apiserver': server } }: Design): number {
  return (kubectl.y + kubectl.height + server.y) / 2;
}

export type PartKind = 'kubelet' | 'container-runtime' | 'cni' | 'csi-node';
export const PART_KINDS: readonly PartKind[] = ['kubelet', 'container-runtime', 'cni', 'csi-node'];

/** A tile narrower than this gives its parts the room that their names need. */
export const TIGHT_BELOW = 240;
/** Shares of kubelet, runtime, CNI and CSI; NodeTile.module.css says the same. */
const SHARES = { roomy: [1, 1, 1, 1], narrow: [1.35, 1.35, 0.65, 0.65] } as const;
const BETWEEN_PARTS = { roomy: 8, narrow: 4 } as const;

/** Where the parts of a node stand in its tile; where there is no room for parts they all are the tile. */
export function partsOf(tile: Box, level: TileLevel, nearness: number): readonly (readonly [PartKind, Box])[] {
  if (level !== 'parts') return PART_KINDS.map((kind) => [kind, tile] as const);
  const design = tile.width * nearness < TIGHT_BELOW ? 'narrow' : 'roomy';
  const share = (tile.width * nearness - PART_GAP * 2 - 3 * BETWEEN_PARTS[design]) / 4;
  let x = PART_GAP;
  return PART_KINDS.map((kind, i) => {
    const width = share * (SHARES[design][i] ?? 1);
    const box = {
      x: tile.x + x / nearness,
      y: tile.y + TILE_HEADER_HEIGHT / nearness,
      width: width / nearness,
      height: PART_HEIGHT / nearness,
    };
    x += width + BETWEEN_PARTS[design];
    return [kind, box] as const;
  });
}

/** The place that is kept for nodes. */
export function nodesPlace({ variant, extent }: Scene): Box {
  const { nodesAt, nodesWidth } = DESIGNS[variant];
  return { ...nodesAt, width: nodesWidth, height: extent.height - nodesAt.y };
}
