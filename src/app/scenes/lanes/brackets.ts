// Draws the rows that measure a stretch of time: brackets, and a goal's deadline.
import { barHeightIn } from './bars.ts';
import { type RowFrame, checkPath, crossPath, dotPath, isFolded, round } from './frame.ts';
import { type Placed, type Range, freeParts, labelWidth, placeLabel, rangeOf } from './room.ts';
import type { BracketsRow, DeadlineRow } from './row.ts';
import type { Bar, Figure, Label, Shapes } from './scene.ts';
import { xAt } from './time-scale.ts';
import type { Forms } from './words.ts';

const POST_HEIGHT = 8;
/** The least length of line on either side of a label that interrupts it. */
const ARM = 8;
const PADDING = 6;
const GLYPH_RADIUS = 4;

/** Puts the longest form that fits into the middle of a range, or else after it, or else before it. */
function placeAt(forms: Forms, [from, to]: Range, taken: readonly Range[], { left, right }: RowFrame): Placed | undefined {
  const inside = freeParts([from + ARM, to - ARM], taken);
  const after = freeParts([to, right], taken).slice(0, 2);
  const before = freeParts([Math.min(left, from) / 2, from], taken).slice(-1);

  for (const text of forms) {
    const width = labelWidth(text);
    const part = inside.find(([start, end]) => end - start >= width + PADDING);
    if (part) return { text, x: (part[0] + part[1] - width) / 2, width };

    const justBefore = before.map(([start, end]): Range => [Math.max(start, end - width - 2 * PADDING), end]);
    const beside = placeLabel(
      [text],
      [...after, ...justBefore].filter(([start, end]) => start < to + 2 * ARM && end > from - 2 * ARM),
      PADDING,
    );
    if (beside) return beside;
  }
  return undefined;
}

function linePath([from, to]: Range, y: number, gaps: readonly Range[]): string {
  return freeParts([from, to], gaps)
    .map(([start, end]) => `M${round(start)} ${y}H${round(end)}`)
    .join('');
}

/** A bracket's label interrupts its line. If the bracket is too short for that, the label stands beside it. */
export function drawBrackets({ brackets }: BracketsRow, frame: RowFrame): Shapes {
  const y = frame.y + frame.height / 2;
  const spans = brackets
    .filter(({ fromUs, toUs }) => !isFolded(frame, fromUs, toUs))
    .map((bracket) => ({ ...bracket, range: [xAt(frame.scale, bracket.fromUs), xAt(frame.scale, bracket.toUs)] as const }));

  const labels: Label[] = [];
  const figures = spans.map(({ range, fromUs, toUs, forms, tone }): Figure => {
    const others = spans.filter((other) => other.range !== range).map((other) => other.range);
    const label = placeAt(forms, range, [...frame.obstacles, ...others, ...labels.map(rangeOf)], frame);
    if (label) labels.push({ ...label, y, tone });

    // An end that lies outside the scale has no post.
    const endsUs = [fromUs, toUs].filter((atUs) => atUs >= frame.startUs && atUs <= (frame.scale.at(-1)?.toUs ?? 0));
    const posts = endsUs.map((atUs) => `M${round(xAt(frame.scale, atUs))} ${y - POST_HEIGHT}V${y}`).join('');
    const gaps: readonly Range[] = label ? [[label.x - PADDING, label.x + label.width + PADDING / 2]] : [];
    return { path: posts + linePath(range, y, gaps), paint: 'thin', tone };
  });
  return { bars: [], labels, figures };
}

/** The allowed time is a green bar. A tick or a dot in it, or a cross outside it, shows when the thing happened. */
export function drawDeadline({ allowed, taken }: DeadlineRow, frame: RowFrame): Shapes {
  const [y, height] = [frame.y + frame.height / 2, barHeightIn(frame.height)];
  const zone: Range = [xAt(frame.scale, allowed.fromUs), xAt(frame.scale, allowed.toUs)];
  const bar: Bar = { id: 'allowed', x: zone[0], y: y - height / 2, width: zone[1] - zone[0], height, look: 'goal' };

  const glyphX = taken && xAt(frame.scale, taken.toUs);
  const glyph: readonly Range[] = glyphX === undefined ? [] : [[glyphX - 2 * GLYPH_RADIUS, glyphX + 2 * GLYPH_RADIUS]];
  const inside = placeLabel(allowed.forms, freeParts(zone, [...frame.obstacles, ...glyph]), PADDING);
  const width = labelWidth(allowed.forms[0] ?? '') + 2 * PADDING;
  const room = freeParts([Math.max(frame.left, zone[0] - width), zone[0]], [...frame.obstacles, ...glyph]);
  const before = inside ? undefined : placeLabel(allowed.forms, room, PADDING);

  const bars = [{ ...bar, label: inside && { ...inside, x: inside.x - bar.x } }];
  const labels: Label[] = before ? [{ ...before, y, tone: allowed.tone }] : [];
  if (!taken || glyphX === undefined) return { bars, labels, figures: [] };

  const after = freeParts([glyphX + GLYPH_RADIUS, frame.right], [...frame.obstacles, zone, ...labels.map(rangeOf)]);
  const length = placeLabel(taken.forms, after, PADDING);
  if (length) labels.push({ ...length, y, tone: taken.tone });

  const overrun = linePath([zone[1], glyphX - 2 * GLYPH_RADIUS], y, []);
  let path = dotPath(glyphX, y, 1);
  if (taken.tone === 'good') path = checkPath(glyphX, y);
  if (taken.tone === 'bad') path = crossPath(glyphX, y, GLYPH_RADIUS) + overrun;
  return { bars, labels, figures: [{ path, paint: 'stroke', tone: taken.tone }] };
}
