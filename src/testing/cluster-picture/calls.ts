// Draws the call of a scene as the view does, and checks its lines and labels against the boxes of the picture.
import { createInstance } from 'i18next';
import cluster from '#app/i18n/en/cluster.ts';
import { type CallLayout, type PlacedLeg, layOutCall } from '#app/scenes/cluster/call-layout.ts';
import { type Call, callOf } from '#app/scenes/cluster/call-legs.ts';
import { obstaclesOf, outsiderBox } from '#app/scenes/cluster/call-obstacles.ts';
import { type ClusterLayout, bottomOf, rightOf } from '#app/scenes/cluster/layout.ts';
import { Paths } from '#app/scenes/cluster/paths.ts';
import type { ClusterScene } from '#app/scenes/cluster/scene.ts';
import type { ClusterText } from '#app/scenes/cluster/tile-words.ts';
import { wiresBeside, wiresOf } from '#app/scenes/cluster/wires.ts';
import type { Box, Point } from '#app/scenes/diagram/curve.ts';

const i18n = createInstance();
await i18n.init({ lng: 'en', resources: { en: { cluster } }, interpolation: { escapeValue: false } });
const t = i18n.getFixedT('en', ['cluster', 'stage']) as ClusterText;

/** A line that is nearer than this to a border, for longer than this, runs along it. */
const ALONG_PX = { distance: 4, length: 8 };

export type DrawnCall = Call & { readonly placed: CallLayout };
type NamedBox = readonly [name: string, box: Box];

export function drawCall(scene: ClusterScene, layout: ClusterLayout, showsCauses = true): DrawnCall | undefined {
  const paths = new Paths(scene, layout);
  const call = callOf(scene, paths, { t, failureText: ({ code }) => `it has failed with ${code}`, showsCauses });
  if (!call) return undefined;

  const wires = wiresBeside(call, wiresOf(scene, layout, paths));
  return { ...call, placed: layOutCall(call, layout, paths, obstaclesOf(scene, layout, wires, t)) };
}

/** Writes each leg as `client > dns: web? 10.96.0.80`, with the words that it has where there is room. */
export function legTexts({ legs }: Call): readonly string[] {
  const short = (id = 'nowhere'): string => id.replace('pods/default/', '').replace('/default/', '/');
  return legs.map(({ from, to, words: [words], policy }) =>
    [`${short(from)} > ${short(to)}`, words, policy?.text].filter(Boolean).join(': '),
  );
}

const overlapX = (a: Box, b: Box): number => Math.min(rightOf(a), rightOf(b)) - Math.max(a.x, b.x);
const overlapY = (a: Box, b: Box): number => Math.min(bottomOf(a), bottomOf(b)) - Math.max(a.y, b.y);
const intersects = (a: Box, b: Box): boolean => a.x < rightOf(b) && b.x < rightOf(a) && a.y < bottomOf(b) && b.y < bottomOf(a);

function runsAlong(piece: Box, box: Box): boolean {
  const isNear = (line: number, borders: readonly number[]): boolean =>
    borders.some((border) => Math.abs(line - border) < ALONG_PX.distance);
  return piece.width === 0
    ? overlapY(piece, box) > ALONG_PX.length && isNear(piece.x, [box.x, rightOf(box)])
    : overlapX(piece, box) > ALONG_PX.length && isNear(piece.y, [box.y, bottomOf(box)]);
}

const touches = ({ x, y }: Point, box: Box): boolean => x >= box.x - 1 && x <= rightOf(box) + 1 && y >= box.y - 1 && y <= bottomOf(box) + 1;

function labelsOf({ legs, parts, outcome }: CallLayout): readonly NamedBox[] {
  const labels = [...legs.flatMap(({ label, policy }) => [label, policy]), outcome].filter((label) => label !== undefined);
  return [...labels.map(({ text, box }): NamedBox => [`“${text}”`, box]), ...parts.map(({ part, box }): NamedBox => [part.id, box])];
}

/** Lists the things that have words on them, apart from the bars. */
function cardsOf({ machines, doors, outsiders, workloads, sizes }: ClusterLayout): readonly NamedBox[] {
  return [
    ...machines.flatMap(({ tiles }) => tiles).map(({ tile, box }): NamedBox => [tile.name, box]),
    ...machines.map(({ machine, box }): NamedBox => [machine.name, { ...box, y: bottomOf(box) - sizes.plate, height: sizes.plate }]),
    ...doors.map(({ id, box }): NamedBox => [id, box]),
    ...outsiders.map((each): NamedBox => [each.outsider.id, outsiderBox(each)]),
    ...(workloads.box.width > 0 ? [['the workloads', workloads.box] as const] : []),
  ];
}

/** A leg runs from its sender to its receiver. A pod that is hemmed in is met at its machine. */
function endFaults({ leg, points, untaken }: PlacedLeg, { parts }: CallLayout, paths: Paths): readonly string[] {
  const isAt = (point: Point | undefined, id: string): boolean => {
    const place = paths.placeOf(id);
    const boxes = [parts.find(({ part }) => part.id === id)?.box, place?.box, place?.type === 'onMachine' ? place.machine.box : undefined];
    return point !== undefined && boxes.some((box) => box && touches(point, box));
  };
  const hasEnd = leg.to === undefined || isAt(untaken.at(-1) ?? points.at(-1), leg.to);
  return points.length > 1 && isAt(points[0], leg.from) && hasEnd ? [] : ['misses one of its ends'];
}

/** Lists the legs that run along a border or under words, and the labels that cover something or leave the picture. */
export function callFaults(scene: ClusterScene, layout: ClusterLayout): readonly string[] {
  const { placed } = drawCall(scene, layout) ?? {};
  if (!placed) return [];

  const [labels, cards, bars] = [labelsOf(placed), cardsOf(layout), [...layout.bars]];
  const frames = [
    ...layout.machines.map(({ machine, box }): NamedBox => [machine.id, box]),
    ...(layout.wall ? [['the wall', layout.wall] as const] : []),
  ];

  const ofLegs = placed.legs.flatMap((each) => {
    const pieces = each.points.slice(1).map((to, index): Box => {
      const from = each.points[index] ?? to;
      return { x: Math.min(from.x, to.x), y: Math.min(from.y, to.y), width: Math.abs(to.x - from.x), height: Math.abs(to.y - from.y) };
    });
    const faults = [
      ...endFaults(each, placed, new Paths(scene, layout)),
      ...[...labels, ...cards].flatMap(([name, box]) => (pieces.some((piece) => intersects(piece, box)) ? `runs under ${name}` : [])),
      ...[...cards, ...bars, ...frames].flatMap(([name, box]) =>
        pieces.some((piece) => runsAlong(piece, box)) ? `runs along ${name}` : [],
      ),
    ];
    return faults.map((fault) => `the leg from ${each.leg.from} to ${each.leg.to} ${fault}`);
  });

  const ofLabels = labels.flatMap(([name, box], index) => {
    const isInside = box.x >= 0 && box.y >= 0 && rightOf(box) <= layout.width && bottomOf(box) <= layout.height;
    const covered = [...labels.slice(0, index), ...cards, ...bars].filter(([, other]) => intersects(box, other));
    return [...(isInside ? [] : [`${name} leaves the picture`]), ...covered.map(([other]) => `${name} covers ${other}`)];
  });
  return [...ofLegs, ...ofLabels].map((fault) => `${fault} at ${layout.width}x${layout.height}`);
}
