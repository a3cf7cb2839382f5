// Gives the legs of a call their lines, and its parts and labels their places. Each thing keeps clear of those that were placed before.
//
// The lines are searched for in the finished picture. Fixed tracks would have to run along the bars, and would need room for every possible
// call.
import { memoize } from '#lib/base/memoize.ts';
import { type Box, type Point, clamp } from '../diagram/curve.ts';
import { textWidth } from '../diagram/text-width.ts';
import { FONT_PX } from '../diagram/type-scale.ts';
import { arrowLabelSize } from './arrow-label.ts';
import { type Call, type CallLeg, type CallPart, DNS } from './call-legs.ts';
import { outsiderBox } from './call-obstacles.ts';
import type { Size } from './grid.ts';
import { type Candidate, bestPlace, lineLength, placeBeside, placeNear, splitLine } from './label-placement.ts';
import { type ClusterLayout, bottomOf, rightOf } from './layout.ts';
import { type LineEnd, type Obstacles, piecesOf, routeLine } from './line-routing.ts';
import { type Paths, middleOf, ruleX } from './paths.ts';

interface PlacedLabel {
  readonly text: string;
  readonly box: Box;
}

interface PlacedLine {
  readonly leg: CallLeg;
  /** The way that the call took, and the rest of the way if it was stopped. */
  readonly points: readonly Point[];
  readonly untaken: readonly Point[];
}

export interface PlacedLeg extends PlacedLine {
  /** Its number with its words. The words are left out before the number is. */
  readonly label: PlacedLabel | undefined;
  readonly policy: PlacedLabel | undefined;
}

export interface CallLayout {
  readonly legs: readonly PlacedLeg[];
  readonly parts: readonly { readonly part: CallPart; readonly box: Box }[];
  readonly outcome: PlacedLabel | undefined;
}

/** A part at which a leg begins or ends. */
interface End extends LineEnd {
  readonly type: 'bar' | 'outside' | 'tile' | 'door' | 'other';
  /** Another tile stands above it, so a line leaves it sideways. */
  readonly isCovered?: boolean;
  /** The machine of a tile, and the room above that machine's tiles. */
  readonly machine?: { readonly box: Box; readonly headroom: Box };
}

/** Everything that the places depend on. */
interface Plan extends Omit<Call, 'request'> {
  readonly ends: Readonly<Record<string, End | undefined>>;
  readonly obstacles: Obstacles;
  readonly gutter: Box;
  readonly wallX: number;
  readonly hasWords: boolean;
}

/** A policy's wall stands this far outside its pod. */
export const POLICY_WALL_PX = 5;
/** The height of a part that has room for its detail. */
export const DETAILED_PART_PX = 38;
const POLICY_ICON_PX = 18;
const PART_PX = {
  height: 32,
  heightWithDetail: DETAILED_PART_PX,
  leastHeight: 22,
  padding: 14,
  icon: 22,
  margin: 7,
  leastMargins: 4,
  top: 24,
  step: 8,
};
const FALSE_START_PX = 52;
const LEAVING_PX = 44;
/** The room around the end of an arrow, for its head and the sign of a failure. */
const TIP_PX = 12;
const NUMBER_ONLY: Size = { width: 20, height: 20 };
/** A label in two lines. They are seldom of one length, so it keeps more than half of its width. */
const WRAPPED = { fromWidth: 170, widthShare: 0.68, height: 40 };
const FLAWS = { endsAtMachine: 1, obstructed: 10 };
const ALL_SIDES = ['top', 'right', 'bottom', 'left'] as const;

const topEdge = ({ x, y, width }: Box): Box => ({ x, y, width, height: 0 });
const around = ({ x, y }: Point, radius: number): Box => ({ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius });

function endOf(id: string, layout: ClusterLayout, paths: Paths): End | undefined {
  const place = paths.placeOf(id);
  if (!place) return undefined;
  if (place.type === 'bar') return { type: 'bar', box: place.box, sides: ['top', 'bottom', 'left'] };

  const outsider = layout.outsiders.find((each) => each.outsider.id === id);
  const box = outsider ? outsiderBox(outsider) : place.box;
  const { x } = middleOf(box);
  if (place.type !== 'onMachine') return { type: 'outside', box, sides: ['top', 'right', 'bottom'], x };

  const { machine } = place;
  if (box === machine.box) return { type: 'other', box: topEdge(box), sides: ['top'], x: box.x + box.width / 4 };
  if (layout.doors.some((door) => door.id === id)) return { type: 'door', box, sides: ['top'], x };
  return {
    type: 'tile',
    box,
    sides: ['top', 'left', 'right'],
    x,
    isCovered: place.depth > 0,
    machine: { box: machine.box, headroom: machine.headroom },
  };
}

interface LabelAt {
  readonly points: readonly Point[];
  /** The wanted place along the line, from 0 to 1. */
  readonly share: number;
  readonly laterLegs: readonly CallLeg[];
}

class CallPlacer {
  /** The penalty of the placement so far. A lower one fits better. */
  flaws = 0;
  private readonly plan: Plan;
  private readonly ends: Map<string, End | undefined>;
  private obstacles: Obstacles;

  constructor(plan: Plan) {
    this.plan = plan;
    this.ends = new Map(Object.entries(plan.ends));
    this.obstacles = plan.obstacles;
  }

  private occupy(box: Box): void {
    this.obstacles = { ...this.obstacles, solids: [...this.obstacles.solids, box] };
  }

  /** The obstacles of labels and parts, which also leave the way open at the pods and doors that later legs need. */
  private obstaclesBefore(laterLegs: readonly CallLeg[]): Obstacles {
    const approaches = laterLegs.flatMap(({ to = '' }) => {
      const end = this.ends.get(to);
      if (end?.type !== 'tile') return [];
      return around({ x: middleOf(end.box).x, y: end.box.y - TIP_PX }, TIP_PX);
    });
    const departures = laterLegs.flatMap(({ from }) => {
      const start = this.ends.get(from);
      return start?.type === 'door' ? around({ x: rightOf(start.box), y: start.box.y - 2 * TIP_PX }, 2 * TIP_PX) : [];
    });
    return { ...this.obstacles, solids: [...this.obstacles.solids, ...approaches, ...departures] };
  }

  /** DNS stands in the gutter, above the pod that asks. A bridge stands at the top of its machine. */
  placePart(part: CallPart): Box {
    const { gutter } = this.plan;
    const near = this.ends.get(part.near);
    const area = (part.type === 'bridge' ? near?.machine?.headroom : undefined) ?? gutter;
    const hasDetail = part.detail !== undefined && area.height >= PART_PX.heightWithDetail + PART_PX.leastMargins;
    const wordsWidth = Math.max(textWidth(part.title, FONT_PX.name) + PART_PX.icon, hasDetail ? textWidth(part.detail) : 0);
    const width = Math.min(area.width, Math.ceil(wordsWidth) + 2 * PART_PX.padding);
    const height = hasDetail ? PART_PX.heightWithDetail : clamp(area.height - 2 * PART_PX.margin, PART_PX.leastHeight, PART_PX.height);

    const nearBox = near?.box ?? area;
    const above = part.type === 'dns' ? nearBox.x : middleOf(nearBox).x - width / 2;
    const wantedX = clamp(near?.isCovered ? rightOf(nearBox) + TIP_PX - width / 2 : above, area.x, area.x + area.width - width);
    const top = area.y + Math.min(PART_PX.top, (area.height - height) / (part.type === 'dns' ? 2 : 4));
    const candidates: Candidate[] = [];
    for (let x = wantedX % PART_PX.step; x + width <= area.x + area.width; x += PART_PX.step)
      for (const y of [top, area.y + 3])
        if (x >= area.x) candidates.push({ box: { x, y, width, height }, cost: Math.abs(x - wantedX) / 2 });

    const wanted = { x: wantedX, y: top, width, height };
    const free = bestPlace(candidates, this.obstacles) ?? placeNear(wanted, { width, height }, this.obstacles);
    if (!free) this.flaws += FLAWS.obstructed;

    const box = free ?? wanted;
    this.ends.set(part.id, { type: 'other', box, sides: ALL_SIDES, x: middleOf(box).x });
    this.occupy(box);
    return box;
  }

  /** Returns the spot at which a call ends that found no way: on the cluster's wall, or a little above its client. */
  private deadEnd({ type, box, machine }: End): End {
    const { x, y } = middleOf(box);
    if (type === 'outside') return { type: 'other', box: { x: this.plan.wallX, y: y - 1, width: 0, height: 2 }, sides: ['left'] };

    const floor = machine ? Math.min(box.y, bottomOf(machine.headroom)) : box.y;
    const spot = { x: x - TIP_PX, y: Math.max(this.plan.gutter.y + TIP_PX, floor - FALSE_START_PX), width: 2 * TIP_PX, height: 0 };
    return { type: 'other', box: spot, sides: ['bottom'] };
  }

  private route(start: End, end: End, isForced = false): readonly Point[] {
    // Between two bars, a leg takes the place of its rule's connection. One that returns to its start leaves and arrives side by side.
    const x = start.type === 'bar' && end.type === 'bar' ? ruleX(start.box, end.box) : end.type === 'door' ? end.box.x : end.x;
    const isLoop = start.box.x === end.box.x && start.box.y === end.box.y;
    const half = (box: Box, index: number): Box => ({ ...box, x: box.x + (index * box.width) / 2, width: box.width / 2 });
    const [from, to] = isLoop ? [start, end].map((each, index) => ({ box: half(each.box, index), sides: each.sides })) : [];
    return routeLine(from ?? start, to ?? { ...end, x }, this.obstacles, isForced);
  }

  /** A pod that is hemmed in by others is met at the top of its machine. */
  private lineOf(leg: CallLeg): readonly Point[] {
    const start = this.ends.get(leg.from);
    if (!start) return [];

    const end = this.ends.get(leg.to ?? '') ?? this.deadEnd(start);
    const direct = this.route(start, end);
    if (direct.length > 0) return direct;

    const choicesOf = (each: End): readonly End[] =>
      each.machine ? [each, { type: 'other', box: topEdge(each.machine.box), sides: ['top'], x: each.x }] : [each];
    const pairs = choicesOf(start).flatMap((from) => choicesOf(end).map((to) => [from, to] as const));
    for (const [from, to] of pairs.slice(1)) {
      const line = this.route(from, to);
      if (line.length === 0) continue;

      this.flaws += FLAWS.endsAtMachine;
      return line;
    }
    this.flaws += FLAWS.obstructed;
    return this.route(start, end, true);
  }

  /** Returns how far a call got along the line of its last leg. */
  private reach({ stoppedAt }: CallLeg, points: readonly Point[]): number {
    const total = lineLength(points);
    if (stoppedAt === 'clientPolicy') return Math.min(total, LEAVING_PX);
    if (stoppedAt === 'serverPolicy') return total - POLICY_WALL_PX;
    if (stoppedAt !== 'wall') return total;

    const inside = points.findIndex(({ x }) => x >= this.plan.wallX);
    const before = points[inside - 1];
    return before ? lineLength(points.slice(0, inside)) + this.plan.wallX - before.x : total;
  }

  /** Places the first of the texts that has room beside a line. */
  private placeLabel(texts: readonly string[], sizeOf: (text: string) => Size, at: LabelAt): PlacedLabel | undefined {
    const obstacles = this.obstaclesBefore(at.laterLegs);
    for (const text of texts) {
      const box = placeBeside(at.points, at.share, sizeOf(text), obstacles);
      if (box) {
        this.occupy(box);
        return { text, box };
      }
    }
    return undefined;
  }

  /** The outcome is never left out. Without room beside its line it takes two lines, then it moves away, and then it is shortened. */
  private placeOutcome(text: string, points: readonly Point[]): PlacedLabel {
    const { gutter } = this.plan;
    const size = arrowLabelSize(text);
    const wrapped = { width: Math.ceil(size.width * WRAPPED.widthShare), height: WRAPPED.height };
    for (const each of size.width > WRAPPED.fromWidth ? [size, wrapped] : [size]) {
      const beside = this.placeLabel([text], () => each, { points, share: 1, laterLegs: [] });
      if (beside) return beside;
    }

    let box: Box | undefined;
    for (let width = Math.min(size.width, gutter.width); !box && width > NUMBER_ONLY.width; width = Math.floor(width * 0.75))
      box = placeNear(points.at(-1) ?? gutter, { ...size, width }, this.obstacles);
    box ??= { ...gutter, ...size, width: Math.min(size.width, gutter.width) };
    this.occupy(box);
    return { text, box };
  }

  placeLine(leg: CallLeg): PlacedLine {
    const line = this.lineOf(leg);
    const [points, untaken] = splitLine(line, this.reach(leg, line));
    const tip = leg === this.plan.legs.at(-1) ? points.slice(-1).map((point) => around(point, TIP_PX / 2)) : [];
    this.obstacles = { ...this.obstacles, arrows: [...this.obstacles.arrows, ...piecesOf(line), ...tip] };
    return { leg, points, untaken };
  }

  /** @param laterLegs the legs that have no line yet */
  placeLabels(line: PlacedLine, laterLegs: readonly CallLeg[]): PlacedLeg & Pick<CallLayout, 'outcome'> {
    const { hasWords, outcome: outcomeText, legs } = this.plan;
    const { leg, points, untaken } = line;
    const isLast = leg === legs.at(-1);
    const outcome = isLast ? this.placeOutcome(outcomeText ?? leg.words[0] ?? '', points) : undefined;
    if (!hasWords || (isLast && outcomeText === undefined)) return { ...line, outcome, label: undefined, policy: undefined };

    const policySize = (text: string): Size => ({ ...arrowLabelSize(text), width: arrowLabelSize(text).width + POLICY_ICON_PX });
    const policy = this.placeLabel(leg.policy ? [leg.policy.text] : [], policySize, { points, share: 1, laterLegs });

    const labelSize = (text: string): Size => (text === '' ? NUMBER_ONLY : arrowLabelSize(text, true));
    const beside = leg.stoppedAt === 'clientPolicy' ? [...points, ...untaken] : points;
    const label = this.placeLabel([...leg.words, ''], labelSize, { points: beside, share: leg.to === DNS ? 0.8 : 0.4, laterLegs });
    return { ...line, outcome, label, policy };
  }
}

type Attempt = CallLayout & { readonly flaws: number };

/** Gives each leg its labels before the next leg is drawn, which then goes around them. */
function layOutInTurn(plan: Plan): Attempt {
  const placer = new CallPlacer(plan);
  const parts = plan.parts.map((part) => ({ part, box: placer.placePart(part) }));
  const legs = plan.legs.map((leg, index) => placer.placeLabels(placer.placeLine(leg), plan.legs.slice(index + 1)));
  return { parts, legs, outcome: legs.at(-1)?.outcome, flaws: placer.flaws };
}

/** Draws the lines first, and leaves the rest of the room to the parts and the labels, the outcome before the others. */
function layOutLinesFirst(plan: Plan): Attempt {
  const placer = new CallPlacer(plan);
  const needsPart = ({ from, to }: CallLeg): boolean => plan.parts.some(({ id }) => id === from || id === to);
  const early = plan.legs.map((leg) => (needsPart(leg) ? undefined : placer.placeLine(leg)));
  const parts = plan.parts.map((part) => ({ part, box: placer.placePart(part) }));
  const lines = plan.legs.map((leg, index) => early[index] ?? placer.placeLine(leg));

  const fromLast = lines.toReversed().map((line) => placer.placeLabels(line, []));
  return { parts, legs: fromLast.toReversed(), outcome: fromLast[0]?.outcome, flaws: placer.flaws };
}

function layOutPlan(plan: Plan): CallLayout {
  const inTurn = layOutInTurn(plan);
  if (inTurn.flaws === 0) return inTurn;

  const linesFirst = layOutLinesFirst(plan);
  return linesFirst.flaws < inTurn.flaws ? linesFirst : inTurn;
}

/** The picture is laid out many times a second, and its call seldom changes. */
const layOutOnce = memoize((plan: string) => layOutPlan(JSON.parse(plan) as Plan), 8);

export function layOutCall({ request, ...call }: Call, layout: ClusterLayout, paths: Paths, obstacles: Obstacles): CallLayout {
  const ids = call.legs.flatMap(({ from, to = '' }) => [from, to]);
  const ends = Object.fromEntries(ids.map((id) => [id, endOf(id, layout, paths)]));
  const plan: Plan = { ...call, ends, obstacles, gutter: layout.gutter, wallX: layout.wall?.x ?? 0, hasWords: !request.isOutdated };
  return layOutOnce(JSON.stringify(plan));
}
