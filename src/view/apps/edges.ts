// Routes the links between cards. Lines run in the gutters between columns and in the lanes between bands, never behind a card.
import type { AppLink } from '../../protocol/index.ts';
import type { BandLayout } from './band-layout.ts';
import type { LinkIndex } from './bands.ts';
import { type Box, COLUMN, GUTTER, SHORT_HEIGHT, bottomOf, rightOf } from './geometry.ts';

export interface Edge extends Pick<AppLink, 'type' | 'state'> {
  readonly id: string;
  /** Keys of the objects at its ends. */
  readonly from: string;
  readonly to: string;
  /** An SVG path from `from` to `to`. */
  readonly path: string;
  readonly workload: string;
}

interface Anchor {
  readonly id: string;
  readonly box: Box;
  readonly layout: BandLayout;
}

type Point = readonly [x: number, y: number];

/** The distance of a line from the side of a card, and from the top of a band. */
const SIDE = 9;
const LANE = 8;
const RADIUS = 6;
const STATE_RANK = { idle: 0, ok: 1, broken: 2 } as const;

/** Lines attach near the top of a tall card, so that they stay put when it grows. */
const portY = ({ y, height }: Box): number => y + Math.min(height / 2, SHORT_HEIGHT / 2 + 5);

function curve([x1, y1]: Point, [x2, y2]: Point): string {
  const middle = (x1 + x2) / 2;
  return `M${x1} ${y1}C${middle} ${y1} ${middle} ${y2} ${x2} ${y2}`;
}

/** Joins points by horizontal and vertical lines with round corners. */
function elbows(points: readonly Point[]): string {
  const towards = ([x, y]: Point, [toX, toY]: Point): string => {
    const radius = Math.min(RADIUS, (Math.abs(toX - x) + Math.abs(toY - y)) / 2);
    return `${x + Math.sign(toX - x) * radius} ${y + Math.sign(toY - y) * radius}`;
  };
  return points
    .map((point, i) => {
      const [before, after] = [points[i - 1], points[i + 1]];
      if (!before || !after) return `${before ? 'L' : 'M'}${point.join(' ')}`;
      return `L${towards(point, before)}Q${point.join(' ')} ${towards(point, after)}`;
    })
    .join('');
}

function isBlocked({ cards }: BandLayout, left: number, right: number, top: number, bottom: number): boolean {
  return cards.some(
    ({ box, shape }) => shape !== 'partition' && box.x < right && rightOf(box) > left && box.y < bottom && bottomOf(box) > top,
  );
}

/** Routes between cards of one column: straight if they are neighbours, else around one side. */
function routeInColumn(from: Anchor, to: Anchor, type: AppLink['type']): string {
  const [a, b] = [from.box, to.box];
  const [upper, lower] = a.y < b.y ? [a, b] : [b, a];
  const [left, right] = [Math.max(a.x, b.x), Math.min(rightOf(a), rightOf(b))];
  const isChain = type === 'uses' && a.x !== from.layout.span(COLUMN.pod).x;
  if ((type !== 'uses' || isChain) && from.layout === to.layout && !isBlocked(from.layout, left, right, bottomOf(upper), lower.y)) {
    const [fromY, toY] = a === upper ? [bottomOf(a), b.y] : [a.y, bottomOf(b)];
    return `M${(left + right) / 2} ${fromY}V${toY}`;
  }
  const onLeft = type === 'uses' || type === 'routes' || type === 'calls';
  const [fromX, toX] = onLeft ? [a.x, b.x] : [rightOf(a), rightOf(b)];
  const x = onLeft ? Math.min(fromX, toX) - SIDE : Math.max(fromX, toX) + SIDE;
  const fromY = type === 'uses' && a === upper ? bottomOf(a) - 12 : portY(a);
  return elbows([
    [fromX, fromY],
    [x, fromY],
    [x, portY(b)],
    [toX, portY(b)],
  ]);
}

function route(from: Anchor, to: Anchor, type: AppLink['type']): string {
  const [a, b] = [from.box, to.box];
  if (a.x < rightOf(b) && b.x < rightOf(a)) return routeInColumn(from, to, type);
  const direction = a.x < b.x ? 1 : -1;
  const start: Point = [direction > 0 ? rightOf(a) : a.x, portY(a)];
  const end: Point = [direction > 0 ? b.x : rightOf(b), portY(b)];
  const [left, right] = [Math.min(start[0], end[0]), Math.max(start[0], end[0])];
  const [top, bottom] = [Math.min(start[1], end[1]), Math.max(start[1], end[1])];
  const isClear = from.layout === to.layout && !isBlocked(from.layout, left + SIDE, right - SIDE, top - 1, bottom + 1);
  if (right - left < 2 * GUTTER || isClear) return curve(start, end);
  const [x1, x2, y] = [start[0] + direction * 2 * SIDE, end[0] - direction * 2 * SIDE, to.layout.top - LANE];
  return elbows([start, [x1, start[1]], [x1, y], [x2, y], [x2, end[1]], end]);
}

function anchorsOf(layouts: readonly BandLayout[]): ReadonlyMap<string, Anchor> {
  const anchors = new Map<string, Anchor>();
  for (const layout of layouts)
    for (const card of layout.cards) {
      const anchor = { id: card.id, box: card.box, layout };
      for (const key of card.shape === 'grid' ? card.pods.map((pod) => pod.key) : [card.id]) anchors.set(key, anchor);
    }
  return anchors;
}

/** Returns the frame around a workload's pods, which anchors links that apply to all of them. */
function frameOf(anchor: Anchor): Anchor {
  const { frame, band } = anchor.layout;
  return frame && band.root?.key === anchor.id ? { ...anchor, id: `frame:${anchor.id}`, box: frame } : anchor;
}

/** Returns the two ends of a link, or undefined if other links make it redundant. */
function endsOf(link: AppLink, from: Anchor, to: Anchor, index: LinkIndex): readonly [Anchor, Anchor] | undefined {
  const [source, target] = [index.get(link.from), index.get(link.to)];
  if (link.type === 'uses' && source?.role !== 'entry') return [frameOf(from), to];
  if (link.type === 'routes' && target?.role === 'owner')
    return to.layout.band.members.some(({ role }) => role === 'pod') ? undefined : [from, frameOf(to)];
  if (link.type === 'owns' && source?.controller?.ordinals) return target?.role === 'pod' ? [from, frameOf(from)] : undefined;
  return [from, to];
}

export function edgesOf(links: readonly AppLink[], layouts: readonly BandLayout[], index: LinkIndex): readonly Edge[] {
  const anchors = anchorsOf(layouts);
  const edges = new Map<string, Edge>();
  for (const link of links) {
    const [source, target] = [anchors.get(link.from), anchors.get(link.to)];
    const ends = source && target && endsOf(link, source, target, index);
    if (!ends || ends[0].id === ends[1].id) continue;
    const [from, to] = ends;
    const id = `${from.id} ${to.id}`;
    const known = edges.get(id);
    if (known && STATE_RANK[known.state] >= STATE_RANK[link.state]) continue;
    edges.set(id, { ...link, id, path: route(from, to, link.type), workload: to.layout.workload });
  }
  return [...edges.values()];
}
