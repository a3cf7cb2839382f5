// Lays the pods' lives out as lanes. Their axis counts the board's steps, because many moves happen in the same moment.
import { groupBy } from '#lib/base/group-by.ts';
import type { Board } from '#protocol/board.ts';
import { distinctNames } from '../diagram/distinct-names.ts';
import { type Versions, revisionKey } from '../diagram/revisions.ts';
import { fittedName } from '../diagram/names.ts';
import { boxPath, crossPath } from '../lanes/frame.ts';
import { labelWidth, placeLabel } from '../lanes/room.ts';
import {
  MARK_WIDTH,
  type Bar,
  type Figure,
  type LanesPicture,
  type SceneRow,
  type Shapes,
  TEXT_HEIGHT,
  type Tick,
} from '../lanes/scene.ts';
import { type Lifeline, type LifelineRow, skewMarks } from './lifelines.ts';
import type { BoardStep } from './steps.ts';
import { type BoardText, nameInKey } from './words.ts';

const NAME = { width: 96, letters: 13 };
const TEXT_ROW_PX = 17;
const ROW_HEIGHT_MIN = 14;
/** The height of one pod's line: at most, and the least at which it is a bar, has its name, or ends in a cross. */
const PITCH = { most: 22, bar: 7, name: 17, cross: 3 };
const SKEW = { spacing: 20, offset: 4 };
/** Without the kind, `scale deployment web` keeps its workload in a narrow label. */
const KIND_IN_COMMAND = / (?:deployment|statefulset|daemonset)[ /]/;

export interface LanesInput {
  readonly board: Board;
  readonly steps: readonly BoardStep[];
  readonly names: readonly string[];
  readonly ruleNumber: number;
  readonly versions: Versions;
  readonly width: number;
  readonly height: number;
}

type StepX = (step: number) => number;

function shapesOf({ kind, lines, lanes }: LifelineRow, top: number, height: number, pitch: number, xOf: StepX, versions: Versions): Shapes {
  const thickness = pitch >= PITCH.cross ? pitch - Math.min(2, pitch / 5) : pitch;
  const yOf = ({ lane }: Lifeline): number => top + height / 2 + (lane - lanes / 2) * pitch;

  const radius = Math.min(4, Math.max(2.5, thickness / 3));
  const removed = lines.filter(({ isRemoved }) => isRemoved && pitch >= PITCH.cross);
  const path = removed.map((line) => crossPath(xOf(line.to) + radius + 3, yOf(line) + thickness / 2, radius)).join('');
  const crosses: Figure = { path, paint: 'thin', tone: 'soft' };

  const bars = lines.map((line): Bar => {
    const { pod, from, to } = line;
    const box = { x: xOf(from), y: yOf(line), width: xOf(to) - xOf(from), height: thickness };
    const look = kind === 'queue' ? 'pending' : 'ready';
    const version = look === 'ready' ? versions[revisionKey(pod)] : undefined;
    const label = pitch >= PITCH.name ? placeLabel([nameInKey(pod.key)], [[version ? MARK_WIDTH : 0, box.width]], 7) : undefined;
    return { ...box, id: `${pod.uid} ${from}`, look, version, hasMark: box.width > MARK_WIDTH + 4, workload: pod.workload, label };
  });
  if (pitch >= PITCH.bar) return { bars, labels: [], figures: [crosses] };

  // Thin lines that look alike are drawn as one path.
  const alike = groupBy(bars, ({ workload, version }) => `${workload} ${version}`);
  const figures = Array.from(alike.values(), (same): Figure => {
    const strips = same.map((bar) => boxPath(bar.x, bar.y, bar.width, bar.height));
    return { path: strips.join(''), paint: 'fill', tone: 'identity', version: same[0]?.version, workload: same[0]?.workload };
  });
  return { bars: [], labels: [], figures: [...figures, crosses] };
}

/** Names each action at the step with which it begins. */
function actionTicks({ board, steps, names }: LanesInput, xOf: StepX): readonly Tick[] {
  const starts = steps.flatMap(({ last }, step) => (board.moves[last]?.event.type === 'before' ? step : []));

  return starts.map((step, number) => {
    const room = xOf(starts[number + 1] ?? steps.length) - xOf(step) - 6;
    const name = fittedName(names[step]?.replace(KIND_IN_COMMAND, ' ') ?? '', (text) => labelWidth(text) <= room);
    const text = labelWidth(name) <= room ? name : '';
    return { x: xOf(step), label: { text, x: xOf(step), y: TEXT_HEIGHT / 2, width: labelWidth(text), tone: 'soft' } };
  });
}

export function layOutBoardLanes(input: LanesInput, rows: readonly LifelineRow[], t: BoardText): LanesPicture {
  const { board, steps, ruleNumber, width, height } = input;
  const xOf: StepX = (step) => NAME.width + ((width - NAME.width) * step) / steps.length;
  const skews = skewMarks(board, steps, ruleNumber, Math.floor((width - NAME.width) / SKEW.spacing));
  const skewHeight = skews.length > 0 ? TEXT_ROW_PX : 0;
  const rowHeight = Math.max(ROW_HEIGHT_MIN, (height - TEXT_ROW_PX - skewHeight) / Math.max(1, rows.length));
  const pitch = Math.min(PITCH.most, (rowHeight - 3) / Math.max(...rows.map(({ lanes }) => lanes)));
  const bottom = TEXT_ROW_PX + rows.length * rowHeight;

  const names = distinctNames(rows.map(({ name }) => name).filter(Boolean), NAME.letters);
  const plain = { note: undefined, conclusion: undefined, workload: undefined, breaks: [] };
  const podRows = rows.map((row, number): SceneRow => {
    const y = TEXT_ROW_PX + number * rowHeight;
    const name = names.get(row.name) ?? t(row.kind === 'queue' ? 'queue' : 'lines.nodes');
    return {
      ...plain,
      id: row.kind + row.name,
      name,
      isDetail: false,
      y,
      height: rowHeight,
      ...shapesOf(row, y, rowHeight, pitch, xOf, input.versions),
    };
  });

  // A skew stands just after its step's move, where the playhead does not cover it.
  const labels = skews.map(({ step, skew, isExceeded }) => {
    const text = String(skew);
    const tone = isExceeded ? 'bad' : 'soft';
    return { text, tone, x: xOf(step + 0.5) + SKEW.offset, y: bottom + skewHeight / 2, width: labelWidth(text) } as const;
  });
  const skewRow = {
    ...plain,
    id: 'skew',
    name: t('lines.skew'),
    isDetail: true,
    y: bottom,
    height: skewHeight,
    bars: [],
    figures: [],
    labels,
  };

  return {
    width,
    height: bottom + skewHeight,
    nameWidth: NAME.width,
    top: TEXT_ROW_PX,
    rows: skews.length > 0 ? [...podRows, skewRow] : podRows,
    ticks: actionTicks(input, xOf),
    fold: undefined,
  };
}
