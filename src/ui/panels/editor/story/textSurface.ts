// Positions a story's marks over the lines of either editor.
import type { StoryMark } from '../../../../view/file/story-marks.ts';

/** In px from the editor's visible top left corner. `end` is where the text ends, in the last row if the line wraps. */
export interface LineBox {
  readonly top: number;
  readonly bottom: number;
  readonly end: number;
}

export interface TextSurface {
  readonly element: HTMLElement;
  boxOf(line: number): LineBox;
  scrollBy(px: number): void;
  /** Calls the listener when lines move, and returns a function that stops it. */
  onMove(listener: () => void): () => void;
}

const REVEAL_MARGIN_PX = 24;

/** Moves each child of `layer` to the lines of its mark, and its label to a line where it covers no text. */
export function placeMarks(layer: HTMLElement, marks: readonly StoryMark[], surface: TextSurface): void {
  const labelledLines = new Set<number>();
  for (const [index, { lines, reader }] of marks.entries()) {
    const band = layer.children[index] as HTMLElement;
    const label = band.firstElementChild as HTMLElement;
    const { top } = surface.boxOf(lines.start);
    const { bottom } = surface.boxOf(lines.end);
    band.style.top = `${top}px`;
    band.style.height = `${bottom - top}px`;

    const previous = marks[index - 1];
    const continuesPrevious = previous?.reader === reader && previous.lines.end + 1 >= lines.start;
    label.hidden = continuesPrevious;
    if (continuesPrevious) continue;
    const nearbyLines = [lines.start, Math.min(lines.start + 1, lines.end), Math.max(1, lines.start - 1), lines.end + 1];
    const labelLine = nearbyLines.find((line) => !labelledLines.has(line) && surface.boxOf(line).end <= label.offsetLeft) ?? lines.start;
    labelledLines.add(labelLine);
    label.style.bottom = `${bottom - surface.boxOf(labelLine).bottom}px`;
  }
}

/** Scrolls as little as possible to show the marks. If they do not all fit, it shows them from the first. */
export function revealMarks(marks: readonly StoryMark[], surface: TextSurface, heightPx: number): void {
  const first = marks[0];
  const last = marks.at(-1);
  if (!first || !last || heightPx === 0) return;
  const roomAbove = surface.boxOf(first.lines.start).top - REVEAL_MARGIN_PX;
  const hiddenBelow = Math.max(0, surface.boxOf(last.lines.end).bottom + REVEAL_MARGIN_PX - heightPx);
  surface.scrollBy(Math.min(roomAbove, hiddenBelow));
}
