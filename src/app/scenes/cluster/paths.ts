// Finds the way of a standing connection between two parts of the picture. Ways run only through the gaps, so that they cross no text.
import type { Box, Point } from '../diagram/curve.ts';
import { WIRED_GAP_PX } from './grid.ts';
import { type ClusterLayout, bottomOf, rightOf } from './layout.ts';
import { DOOR_DEPTH_PX, type PlacedMachine, type PlacedTile } from './machine-layout.ts';
import type { ClusterScene } from './scene.ts';
import { podKeysOf } from './tiles.ts';

/** The place of a part, as far as its connections are concerned. */
type Place =
  | { readonly type: 'bar' | 'outside'; readonly box: Box }
  | { readonly type: 'onMachine'; readonly box: Box; readonly machine: PlacedMachine; readonly depth: number; readonly gap: number };

/** Connections meet the top of a part at this share of its width, so that those that arrive and those that leave lie apart. */
const PORTS = { arrival: 0.5, departure: 0.8, besideDoor: 0.66 };
/** In a gap, two ways can lie only this far apart. */
const NUDGE_PX = 2.5;
const CORNER_PX = 9;
const BAR_ENTRY_PX = 16;

export const middleOf = ({ x, y, width, height }: Box): Point => ({ x: x + width / 2, y: y + height / 2 });

export class Paths {
  private readonly layout: ClusterLayout;
  private readonly places = new Map<string, Place>();

  constructor(scene: ClusterScene, layout: ClusterLayout) {
    this.layout = layout;
    for (const [key, box] of layout.bars) this.places.set(key, { type: 'bar', box });
    for (const { outsider, box } of layout.outsiders) this.places.set(outsider.id, { type: 'outside', box });
    for (const { id, box, machine } of layout.doors) this.places.set(id, { type: 'onMachine', box, machine, depth: 0, gap: 0 });

    for (const machine of layout.machines) {
      const whole = { type: 'onMachine', machine, depth: 0, gap: WIRED_GAP_PX } as const;
      this.places.set(machine.machine.id, { ...whole, box: machine.box });
      for (const tile of machine.tiles) this.addTile(tile, machine);
      if (machine.inside && scene.opened) this.addTile({ ...whole, tile: scene.opened, box: machine.inside }, machine);
    }
  }

  private addTile({ tile, box, depth, gap }: PlacedTile, machine: PlacedMachine): void {
    const place = { type: 'onMachine', box, machine, depth, gap } as const;
    this.places.set(tile.id, place);
    for (const key of podKeysOf(tile)) this.places.set(`pods/${key}`, place);
  }

  placeOf(id: string): Place | undefined {
    return this.places.get(id);
  }

  /** The height at which ways run along a row of machines. */
  private laneAbove({ box, row }: PlacedMachine): number {
    const { doors, zones, rowGap, gutter } = this.layout;
    if (doors.length > 0) return box.y - DOOR_DEPTH_PX - (row === 0 ? 8 : 4);
    return row === 0 ? bottomOf(gutter) - (zones.length > 0 ? 4 : Math.min(10, gutter.height / 2)) : box.y - rowGap / 2;
  }

  /** The line between the outside and the cluster's wall. */
  private get outsideLane(): number {
    return (this.layout.wall?.x ?? 0) - 10;
  }

  /**
   * Returns the way from the gutter down to a part on a machine.
   * @param shift moves the way sideways, so that it lies beside another
   */
  descent({ box, machine, depth, gap }: Extract<Place, { type: 'onMachine' }>, port: keyof typeof PORTS, shift = 0): readonly Point[] {
    const isBesideDoor = port === 'arrival' && gap > 0 && this.layout.doors.length > 0;
    const topX = Math.round(box.x + box.width * PORTS[isBesideDoor ? 'besideDoor' : port]) + shift;
    const sideX = port === 'arrival' ? box.x - gap / 2 : rightOf(box) + gap / 2;
    const nudge = Math.max(-1, Math.min(1, shift)) * NUDGE_PX;
    const x = depth === 0 ? topX : sideX + nudge;
    const end =
      depth === 0
        ? [{ x, y: box.y }]
        : [
            { x, y: middleOf(box).y },
            { x: port === 'arrival' ? box.x + 1 : rightOf(box) - 1, y: middleOf(box).y },
          ];

    const [firstRow = machine] = this.layout.machines;
    const lane = this.laneAbove(firstRow);
    if (machine.row === 0) return [{ x, y: lane }, ...end];

    const halfGap = this.layout.sizes.machineGap / 2;
    const between = (machine.box.x > firstRow.box.x ? machine.box.x - halfGap : rightOf(machine.box) + halfGap) + nudge;
    const ownLane = this.laneAbove(machine) + nudge;
    return [{ x: between, y: lane }, { x: between, y: ownLane }, { x, y: ownLane }, ...end];
  }

  /** Returns the way from the nearest lane to a part. */
  private approach(place: Place, port: keyof typeof PORTS): readonly Point[] {
    if (place.type === 'onMachine') return this.descent(place, port);

    const { y } = middleOf(place.box);
    return [
      { x: this.outsideLane, y },
      { x: rightOf(place.box), y },
    ];
  }

  /** Returns the way between something outside and the left end of a bar. */
  private toBarEnd(outside: Box, bar: Box): readonly Point[] {
    const { y } = middleOf(bar);
    const startY = y > outside.y + CORNER_PX && y < bottomOf(outside) - CORNER_PX ? y : middleOf(outside).y;
    return [
      { x: rightOf(outside), y: startY },
      { x: this.outsideLane, y: startY },
      { x: this.outsideLane, y },
      { x: bar.x, y },
    ];
  }

  /** Returns the way between a bar and another part, from the bar on. */
  private fromBar(bar: Box, other: Place, port: keyof typeof PORTS): readonly Point[] {
    if (other.type === 'outside') return this.toBarEnd(other.box, bar).toReversed();

    const rest = other.type === 'onMachine' ? this.descent(other, port) : [{ x: ruleX(bar, other.box), y: other.box.y }];
    return [{ x: rest[0]?.x ?? bar.x, y: bottomOf(bar) }, ...rest];
  }

  private leg(from: Place, to: Place): readonly Point[] {
    if (from.type === 'bar') return this.fromBar(from.box, to, 'arrival');
    if (to.type === 'bar') return this.fromBar(to.box, from, 'departure').toReversed();

    if (from.type === 'outside' && to.type === 'outside' && to.box.y > from.box.y && to.box.y - bottomOf(from.box) < from.box.height) {
      const { x } = middleOf(from.box);
      return [
        { x, y: bottomOf(from.box) },
        { x, y: to.box.y },
      ];
    }

    const [exit, entry] = [this.approach(from, 'departure').toReversed(), this.approach(to, 'arrival')];
    const last = exit.at(-1) ?? middleOf(from.box);
    const [first = last] = entry;
    const corner = from.type === 'outside' ? { x: last.x, y: first.y } : { x: first.x, y: last.y };
    return [...exit, corner, ...entry];
  }

  /** Returns the way through the parts with these ids, as one list of points for each leg. Parts that are not drawn are left out. */
  through(ids: readonly string[]): readonly (readonly Point[])[] {
    const places = ids.flatMap((id) => this.places.get(id) ?? []);
    return places.slice(1).map((to, index) => this.leg(places[index] ?? to, to));
  }
}

/** Returns where a router's rule leads down to a Service. The further down the Service lies, the further left. */
export function ruleX(router: Box, service: Box): number {
  const rowsDown = (service.y - router.y) / router.height;
  return Math.round(router.x + Math.max(BAR_ENTRY_PX + 8, router.width * 0.66 - rowsDown * 16));
}

export function withoutStraightPoints(points: readonly Point[]): readonly Point[] {
  const kept: Point[] = [];
  for (const point of points) {
    const [before, last] = [kept.at(-2), kept.at(-1)];
    if (last && last.x === point.x && last.y === point.y) continue;

    const isInLine = before && last && ((before.x === last.x && last.x === point.x) || (before.y === last.y && last.y === point.y));
    if (isInLine) kept.pop();
    kept.push(point);
  }
  return kept;
}

const text = ({ x, y }: Point): string => `${Math.round(x * 10) / 10} ${Math.round(y * 10) / 10}`;

/** Returns the point that lies `distance` from `from` towards `to`, but at most half way. */
function towards(from: Point, to: Point, distance: number): Point {
  const share = Math.min(0.5, distance / (Math.hypot(to.x - from.x, to.y - from.y) || 1));
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** Returns an SVG path through the points, with rounded corners. */
export function pathText(all: readonly Point[]): string {
  const points = withoutStraightPoints(all);
  const parts = points.map((point, index) => {
    const [before, after] = [points[index - 1], points[index + 1]];
    if (!before) return `M${text(point)}`;
    if (!after) return `L${text(point)}`;
    return `L${text(towards(point, before, CORNER_PX))}Q${text(point)} ${text(towards(point, after, CORNER_PX))}`;
  });
  return parts.join('');
}

/** Returns one SVG path for a way. A token that follows it jumps over the parts between the legs. */
export function wayText(legs: readonly (readonly Point[])[]): string {
  const joined: Point[][] = [];
  for (const leg of legs) {
    const [end, start] = [joined.at(-1)?.at(-1), leg[0]];
    if (end && start && end.x === start.x && end.y === start.y) joined.at(-1)?.push(...leg);
    else joined.push([...leg]);
  }
  return joined.map(pathText).join('');
}
