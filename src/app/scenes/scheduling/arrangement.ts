// Decides which nodes of a decision get a card, and how the cards share the view.
import { clamp } from '../diagram/curve.ts';
import { THIN_SHARE_IF_TALL } from './blocks.ts';
import type { SceneNode } from './scene.ts';

/** The sizes of a row of nodes. They depend only on the room, so a node keeps its place from one move to the next. */
export interface NodeRow {
  readonly cardsPerRow: number;
  /** The smallest width of a card, and the smallest height of its pods. */
  readonly cardPx: number;
  readonly columnPx: number;
  readonly isShort: boolean;
  /** A card has its text beside its pods, because the view is short. */
  readonly isWide: boolean;
  /** How many pods fit on a node as tiles with their names. */
  readonly namedPods: number;
  /** The room that a node has for its tiles. */
  readonly podsRoom: Room;
  readonly nameLetters: number;
  /** How many letters fit in a block, if there are two columns. */
  readonly letters: number;
  readonly thinShare: number | undefined;
}

export interface Arrangement extends NodeRow {
  readonly cards: readonly SceneNode[];
  /** Where all nodes are drawn as tiles, if not every node has a card. */
  readonly tiles: 'below' | 'beside' | undefined;
}

type Room = Readonly<Record<'width' | 'height', number>>;

const CARD_PX = { min: 120, usual: 190, wide: 250, max: 300 } as const;
const [PADDING_PX, TILES_PX, LETTER_PX] = [16, 220, 7];
export const SHORT_PX = 400;
const COLUMN_PX = { min: 56, max: 150 } as const;
const GAP_PX = 8;
/** The room of a pod's tile, and the height that the rest of the picture takes. */
const TILE_PX = { width: 92, height: 54, rest: 250, restWithoutFoot: 170 } as const;
/** The width of a letter of a node's name, and of everything else in its line. */
const NAME_PX = { letter: 8.6, rest: 52 } as const;
const [MAX_CARDS, ENLARGED, MIN_CANDIDATES] = [8, 4, 2];

function rank({ node, verdict, victims, tally }: SceneNode, rival: string): number {
  if (verdict === 'chosen' || victims.length > 0) return Number.MAX_SAFE_INTEGER;
  if (node.name === rival) return Number.MAX_SAFE_INTEGER - 1;
  return tally?.total ?? (verdict === 'feasible' ? 0 : -1);
}

/** Returns the best candidates, one node for each reason of rejection, and the user's pick. Other nodes fill up to `count`. */
function enlargedOf(scene: readonly SceneNode[], count: number, picked: string, rival: string): readonly SceneNode[] {
  const examples = new Map<string, SceneNode>();
  for (const each of scene) {
    const { plugin, collision } = each.rejection ?? {};
    const reason = `${plugin} ${collision?.params['resource']}`;
    if (plugin !== undefined && (!examples.has(reason) || each.victims.length > 0)) examples.set(reason, each);
  }
  const fixed = new Set([...examples.values(), ...scene.filter(({ node }) => node.name === picked)]);
  const candidates = scene.filter(({ rejection }) => !rejection).sort((a, b) => rank(b, rival) - rank(a, rival));
  const cards = new Set([...candidates.slice(0, Math.max(MIN_CANDIDATES, count - fixed.size)), ...fixed]);
  for (const each of [...candidates, ...scene].slice(0, 2 * count)) if (cards.size < count) cards.add(each);
  return [...cards];
}

/** Keeps the nodes that explain the result, and then gives each region a card while there is room. */
function enlargedByRegion(scene: readonly SceneNode[], max: number, picked: string, rival: string): readonly SceneNode[] {
  const siblings = ({ node }: SceneNode): number => node.residents.filter(({ relations }) => relations?.length).length;
  const ranked = scene.toSorted((a, b) => rank(b, rival) - rank(a, rival) || siblings(b) - siblings(a));
  const cards = ranked.filter(({ node }, i) => i === 0 || node.name === picked);
  const addDiffering = (aspectOf: (scene: SceneNode) => unknown): void => {
    for (const each of ranked) if (cards.length < max && !cards.some((card) => aspectOf(card) === aspectOf(each))) cards.push(each);
  };
  addDiffering(({ rejection }) => rejection?.plugin);
  addDiffering(({ node }) => node.region);
  addDiffering(({ node }) => node.name === rival);
  return cards;
}

/** This many nodes stay in their row and their order, even on a phone. */
const ALWAYS_IN_ROW = 4;

const fitting = (px: number): number => clamp(Math.floor(px / CARD_PX.min), 3, MAX_CARDS);
const isShortRoom = ({ width, height }: Room): boolean => height < SHORT_PX && width > 1.5 * height;

/** Whether every node gets a card. */
export const fitInRow = (nodes: number, { width }: Room): boolean => nodes <= Math.max(ALWAYS_IN_ROW, fitting(width - PADDING_PX));

/** Without `hasFoot`, the nodes have no verdict, and their pods get its room. */
export function nodeRow(
  cards: number,
  room: Room,
  { tiles, hasFoot = true }: Partial<Pick<Arrangement, 'tiles'> & { hasFoot: boolean }> = {},
): NodeRow {
  const isShort = isShortRoom(room);
  const rowPx = room.width - PADDING_PX - (tiles === 'beside' ? TILES_PX : 0);
  const cardsPerRow = clamp(cards, 1, Math.max(tiles ? 0 : ALWAYS_IN_ROW, fitting(rowPx)));
  const sharePx = Math.floor(rowPx / cardsPerRow) - GAP_PX;
  const isWide = isShort && hasFoot && sharePx >= CARD_PX.wide;
  const cardPx = Math.min(sharePx, isWide ? CARD_PX.wide : CARD_PX.usual);

  const podsPx = (isWide ? 0.45 : 1) * Math.min(sharePx, CARD_PX.max) - PADDING_PX / 2;
  const sparePx = isShort || tiles ? 0 : room.height - SHORT_PX;
  const restPx = hasFoot ? TILE_PX.rest : TILE_PX.restWithoutFoot;
  const tileRows = tiles ? 1 : Math.floor((room.height - restPx) / TILE_PX.height) + Number(isWide);
  return {
    cardsPerRow,
    cardPx,
    columnPx: clamp(sparePx, COLUMN_PX.min, COLUMN_PX.max),
    isShort,
    isWide,
    namedPods: clamp(Math.floor(podsPx / TILE_PX.width), 1, 2) * Math.max(1, tileRows),
    podsRoom: { width: podsPx, height: Math.max(1, tileRows) * TILE_PX.height },
    nameLetters: Math.max('node-1'.length, Math.floor((cardPx - NAME_PX.rest) / NAME_PX.letter)),
    letters: Math.floor(podsPx / 2 / LETTER_PX),
    thinShare: sparePx > COLUMN_PX.min ? THIN_SHARE_IF_TALL : undefined,
  };
}

/** The sizes of a tile without words, from the largest down. Each includes the gap to the next tile. */
const SHAPE_SIZES = [72, 60, 48, 36].map((width) => ({ width, height: Math.max(30, Math.round(0.6 * width)) }));
const SHAPE_GAP_PX = 6;

/** Returns the largest size at which this many tiles without words fit on a node, or undefined if they need the smallest. */
export function shapeSize(count: number, { podsRoom }: NodeRow): Room | undefined {
  const size = SHAPE_SIZES.find(({ width, height }) => Math.floor(podsRoom.width / width) * Math.floor(podsRoom.height / height) >= count);
  return size && { width: size.width - SHAPE_GAP_PX, height: size.height - SHAPE_GAP_PX };
}

/** `picked` is the node that the user has chosen, and `rival` the one that the caption compares with the winner. */
export function arrange(scene: readonly SceneNode[], room: Room, { picked = '', rival = '' } = {}): Arrangement {
  if (fitInRow(scene.length, room)) return { ...nodeRow(scene.length, room), cards: scene, tiles: undefined };

  const tiles = isShortRoom(room) ? 'beside' : 'below';
  const rowPx = room.width - PADDING_PX - (tiles === 'beside' ? TILES_PX : 0);
  const enlarge = new Set(scene.map(({ node }) => node.region)).size > 1 ? enlargedByRegion : enlargedOf;
  const cards = enlarge(scene, Math.min(ENLARGED, fitting(rowPx)), picked, rival);
  return { ...nodeRow(cards.length, room, { tiles }), cards, tiles };
}
