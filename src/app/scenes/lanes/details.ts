// Draws the rows that are not bars: quantities, bands of many pods, and visitors.
import { groupBy } from '#lib/base/group-by.ts';
import { clamp } from '../diagram/curve.ts';
import { LOOKS, barHeightIn, barRange, drawnWidth } from './bars.ts';
import { type RowFrame, boxPath, crossPath, isFolded, round } from './frame.ts';
import { countPods } from './pod-lines.ts';
import { type Range, freeParts, placeLabel, rangeOf } from './room.ts';
import { type BandRow, OUTAGE_HEIGHT, type QuantityRow, type VisitorsRow } from './row.ts';
import { type Bar, type BarLook, type Figure, type Label, type Shapes, TEXT_HEIGHT } from './scene.ts';
import { xAt } from './time-scale.ts';
import { intervalForms, isComplete, outageForms, quantityText } from './words.ts';

const BOUND_TONES: Readonly<Record<QuantityRow['bound'], Label['tone']>> = {
  limit: 'bad',
  target: 'warn',
  atLeast: 'good',
  atMost: 'good',
};
const STRIP = { height: 11, gap: 1 };
const OUTAGE_WIDTH_MIN = 4;
/** A thinner line cannot be an outline, and is a tint instead. */
const OUTLINE_FROM_THICKNESS = 3.5;
/** The limit is drawn below the top of its row, so that a value can be seen to pass it. */
const HEADROOM = 1.08;

export function drawQuantity({ quantity: { points, limit, unit }, bound, marks }: QuantityRow, frame: RowFrame): Shapes {
  const { scale, t } = frame;
  const [top, bottom] = [frame.y + TEXT_HEIGHT / 2, frame.y + frame.height - 3];
  const greatest = points.reduce((most, { value }) => Math.max(most, value), limit * HEADROOM) || 1;
  // A number of pods moves by only one or two, so its row begins just below the least.
  const least = unit === 'pods' ? Math.max(0, points.reduce((low, { value }) => Math.min(low, value), limit) - 1) : 0;
  const yOf = (value: number): number => round(bottom - ((bottom - top) * (value - least)) / (greatest - least));

  // A value from before the action also fills the room before it.
  const xOf = (atUs = 0, index = 0): number => round(index === 0 && atUs <= frame.startUs ? frame.left : xAt(scale, atUs));
  const corners = points.map(({ atUs, value }, index) => `${xOf(atUs, index)} ${yOf(value)}`);
  const [startX, endX] = [xOf(points[0]?.atUs), xOf(points.at(-1)?.atUs, points.length)];
  const kills = marks.filter(({ atUs }) => !isFolded(frame, atUs)).map(({ atUs, value }) => crossPath(xAt(scale, atUs), yOf(value), 4));

  // The labels stand after the end of the line.
  const labelX = xAt(scale, frame.endUs) + 6;
  const labelAt = (text: string, value: number, tone: Label['tone']): Label[] => {
    const label = placeLabel([...text.split('|'), quantityText(value, unit)], freeParts([labelX, frame.right], frame.obstacles), 0);
    return label ? [{ ...label, y: clamp(yOf(value), top, bottom - 4), tone }] : [];
  };
  const boundTone = BOUND_TONES[bound];
  const boundLabels = limit > 0 ? labelAt(t(bound, { value: quantityText(limit, unit) }), limit, boundTone) : [];
  const latest = points.at(-1)?.value ?? 0;
  const valueLabels = latest > 0 ? labelAt(quantityText(latest, unit), latest, 'identity') : [];
  const isClear = ({ y }: Label): boolean => boundLabels.every((other) => Math.abs(other.y - y) >= TEXT_HEIGHT);

  const figures: readonly Figure[] = [
    { path: `M${startX} ${bottom}L${corners.join('L')}L${endX} ${bottom}z`, paint: 'tint', tone: 'identity' },
    { path: `M${corners.join('L')}`, paint: 'stroke', tone: 'identity' },
    { path: limit > 0 ? `M${frame.left} ${yOf(limit)}H${round(labelX - 4)}` : '', paint: 'dashed', tone: boundTone },
    { path: kills.join(''), paint: 'stroke', tone: 'bad' },
  ];
  return { bars: [], labels: [...boundLabels, ...valueLabels.filter(isClear)], figures: points.length > 0 ? figures : [] };
}

function thinLook(look: BarLook, thickness: number, version: number | undefined): Pick<Figure, 'paint' | 'tone' | 'version'> {
  if (look === 'ready') return { paint: 'fill', tone: 'identity', version };
  if (look === 'wait') return { paint: 'faded', tone: 'warn' };
  if (look === 'bad' || look === 'down') return { paint: 'faded', tone: 'bad' };
  return { paint: thickness >= OUTLINE_FROM_THICKNESS ? 'outline' : 'tint', tone: look === 'ghost' ? 'soft' : 'identity' };
}

/** Ends with how many of its pods are ready, of those that are left. A band that has none left counts all. */
export function drawBand({ lines }: BandRow, frame: RowFrame): Shapes {
  const pitch = Math.min(8, (frame.height - 4) / lines.length);
  const top = frame.y + (frame.height - pitch * lines.length) / 2;
  const thickness = pitch >= 3 ? pitch * 0.75 : pitch;
  const endX = xAt(frame.scale, frame.endUs);

  const strips = lines.flatMap(({ intervals, pod: { workload } }, index) =>
    intervals.map((interval) => {
      const [from, to] = barRange(interval, frame);
      const path = boxPath(from, top + index * pitch, Math.max(1, Math.min(to, endX) - from), thickness);
      return { path, workload, ...thinLook(LOOKS[interval.state], thickness, interval.version) };
    }),
  );
  const byLook = groupBy(strips, ({ workload, paint, tone, version }) => `${workload} ${paint} ${tone} ${version}`);
  const figures = Array.from(byLook.values(), (same) => ({ ...(same[0] as Figure), path: same.map(({ path }) => path).join('') }));

  const ready = countPods(lines.filter(({ intervals }) => intervals.at(-1)?.isOpen && intervals.at(-1)?.state === 'ready'));
  const left = lines.filter(({ intervals }) => intervals.at(-1)?.isOpen);
  const total = countPods(left.length > 0 ? left : lines);
  const label = placeLabel(
    [frame.t('row.ready', { ready, total }), `${ready}/${total}`],
    freeParts([endX, frame.right], frame.obstacles),
    4,
  );
  return { bars: [], labels: label ? [{ ...label, y: frame.y + frame.height / 2, tone: 'soft' }] : [], figures };
}

function outageShapes({ outages, hasStrip }: VisitorsRow, frame: RowFrame, flowY: number, flowHeight: number): Omit<Shapes, 'figures'> {
  const shown = outages.filter(({ fromUs, toUs }) => !isFolded(frame, fromUs, toUs));
  const [y, height] = hasStrip ? [flowY - STRIP.height - STRIP.gap, STRIP.height] : [flowY, flowHeight];
  const labelY = hasStrip ? flowY - TEXT_HEIGHT / 2 - 0.5 : flowY + flowHeight / 2;
  const ranges = shown.map(({ fromUs, toUs }): Range => {
    const x = xAt(frame.scale, fromUs);
    return [x, Math.max(x + OUTAGE_WIDTH_MIN, xAt(frame.scale, toUs))];
  });

  const [bars, labels]: [Bar[], Label[]] = [[], []];
  for (const [index, outage] of shown.entries()) {
    const [x, end] = ranges[index] as Range;
    const forms = outageForms(outage, frame.t);
    const inside = hasStrip && !isComplete(outage) ? undefined : placeLabel(forms, freeParts([x, end], frame.obstacles), 7);
    const after = freeParts([end, ranges[index + 1]?.[0] ?? frame.right], frame.obstacles).slice(0, 2);
    const beside = inside ? undefined : placeLabel(forms, after, 6);

    // A stretch in which nothing was answered also covers the bar below the strip.
    const ownHeight = isComplete(outage) ? flowY + flowHeight - y : height;
    bars.push({
      id: `outage ${index}`,
      x,
      y,
      width: end - x,
      height: ownHeight,
      look: 'outage',
      label: inside && { ...inside, x: inside.x - x },
    });
    if (beside && hasStrip) labels.push({ ...beside, y: labelY, tone: 'bad' });
    else if (beside)
      bars.push({
        id: `outage ${index} label`,
        x: beside.x - 4,
        y,
        width: beside.width + 6,
        height,
        look: 'bad',
        label: { ...beside, x: 4 },
      });
  }
  return { bars, labels };
}

/** Covers the time before the action. */
function earlierOutageBar({ left, scale, startUs, obstacles, t }: RowFrame, y: number, height: number): Bar {
  const end = xAt(scale, startUs);
  const label = placeLabel([t('outage.all')], freeParts([left, end], obstacles), 7);
  return { id: 'earlier outage', x: left, y, width: end - left, height, look: 'outage', label: label && { ...label, x: label.x - left } };
}

/** An outage ends with the sending of its last failed visit, which may have waited for three seconds since. */
const STILL_FAILING_US = 4_500_000;

export function drawVisitors(row: VisitorsRow, frame: RowFrame): Shapes {
  const strip = row.hasStrip ? OUTAGE_HEIGHT : 0;
  const height = barHeightIn(frame.height - strip - 2);
  const y = frame.y + strip + (frame.height - strip - height) / 2;
  const failures = outageShapes(row, frame, y, height);
  const outageBars = row.wasDown ? [earlierOutageBar(frame, y, height), ...failures.bars] : failures.bars;
  const taken = [...frame.obstacles, ...outageBars.filter((bar) => bar.y + bar.height > y).map(rangeOf)];

  // While every visit fails, the rate's words must not lengthen the bar beyond the outage, which would look like a recovery.
  const last = row.outages.at(-1);
  const isFailing = last !== undefined && isComplete(last) && (row.intervals.at(-1)?.toUs ?? 0) - last.toUs < STILL_FAILING_US;
  const failingUntilX = isFailing ? xAt(frame.scale, last.toUs) : Infinity;

  const flow = row.intervals.flatMap((interval, index): Bar | [] => {
    const [x, end] = barRange(interval, frame);
    const room: Range = [x, end - 1.5];
    const isServed = outageBars.length === 0 && interval.isOpen;
    const forms = intervalForms(interval, frame.t, isServed ? 'visitorsServed' : 'visitors');
    const label = placeLabel(forms, freeParts([x, Math.min(room[1], failingUntilX)], taken), 7);
    const width = drawnWidth(interval, room, label, frame);
    return width > 0 ? { id: String(index), x, y, width, height, look: 'visitors', label: label && { ...label, x: label.x - x } } : [];
  });
  return { bars: [...flow, ...outageBars], labels: failures.labels, figures: [] };
}
