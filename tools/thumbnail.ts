// Crops a still to its picture, for a card of the course page.

const RECTANGLE = /<rect x="([\d.]+)" y="([\d.]+)" width="([\d.]+)" height="([\d.]+)"[^>]* style=/g;
/** Leaves out the commands below the picture, which are in monospace. */
const TEXT = /<text x="([\d.]+)" y="([\d.]+)" dominant-baseline="central" textLength="([\d.]+)" lengthAdjust="\w+" style="(?![^"]*--mono)/g;
const VIEW_BOX = /viewBox="0 0 (\d+) (\d+)"/;
const MARGIN = 14;
const HALF_ROW = 7;

interface Bounds {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

const numbersOf = (still: string, pattern: RegExp): readonly number[][] => [...still.matchAll(pattern)].map((match) => match.map(Number));

function listBounds(still: string): readonly Bounds[] {
  const boxes = numbersOf(still, RECTANGLE).map(([, x = 0, y = 0, width = 0, height = 0]) => ({
    left: x,
    top: y,
    right: x + width,
    bottom: y + height,
  }));
  const words = numbersOf(still, TEXT).map(([, x = 0, y = 0, width = 0]) => ({
    left: x,
    top: y - HALF_ROW,
    right: x + width,
    bottom: y + HALF_ROW,
  }));
  return [...boxes, ...words];
}

/** Everything in a picture is in a box, or has words by it. The backgrounds are as wide as the still, and do not count. */
export function thumbnailOf(still: string): string {
  const [, width = 0, height = 0] = VIEW_BOX.exec(still)?.map(Number) ?? [];
  const boxes = listBounds(still).filter(({ left, right, top }) => right - left < width && top < height);
  if (boxes.length === 0) return still;

  const left = Math.max(0, Math.min(...boxes.map((box) => box.left)) - MARGIN);
  const top = Math.max(0, Math.min(...boxes.map((box) => box.top)) - MARGIN);
  const right = Math.min(width, Math.max(...boxes.map((box) => box.right)) + MARGIN);
  const bottom = Math.min(height, Math.max(...boxes.map((box) => box.bottom)) + MARGIN);
  return still.replace(VIEW_BOX, `viewBox="${[left, top, right - left, bottom - top].map(Math.round).join(' ')}"`);
}
