// Keeps the current paragraph and the text's scroll position together.
import { flushSync } from 'react-dom';
import { isWithinMotion, useClock } from '#app/state/clock.ts';
import { CHECK_ID } from '#app/state/reading.ts';
import { answerPoll, playOn, showParagraph } from '../../actions/reading/reader.ts';
import { showSummary, shownIndexes, useReader } from '../../actions/reading/reader-state.ts';

export const TEXT_ID = 'explainer-text';

/** The paragraph at this fraction of the column's height is the one being read. */
const READING_LINE = 0.4;
/** The picture waits for a pause in the scrolling, so that it does not play every paragraph that passes. */
const SCROLL_PAUSE_MS = 120;

/** Where the page's own scrolling will end. Arriving there does not choose a paragraph. */
let ownTarget: number | undefined;

/** Returns the distance of each paragraph, and of the part that follows them, from the top of the text. */
function offsetsIn(column: HTMLElement): readonly number[] {
  const top = column.getBoundingClientRect().top - column.scrollTop;
  return [...column.querySelectorAll('[data-paragraph], .explainer-end')].map((part) => part.getBoundingClientRect().top - top);
}

/** Returns the index of the paragraph on the reading line. In a tall window, the line is no lower than the first paragraph. */
export function paragraphInSight(column: HTMLElement): number {
  const { scrollTop, clientHeight, scrollHeight } = column;
  const offsets = offsetsIn(column).slice(0, -1);
  if (scrollTop > 0 && scrollTop + clientHeight >= scrollHeight - 1) return offsets.length - 1;

  const line = scrollTop + Math.min(READING_LINE * clientHeight, offsets[0] ?? 0);
  return Math.max(
    0,
    offsets.findLastIndex((offset) => offset <= line),
  );
}

/** Scrolls a paragraph onto the reading line. Without an index, that is the part that follows them. */
function scrollToParagraph(index: number | undefined, behavior: ScrollBehavior = 'smooth'): void {
  const column = document.getElementById(TEXT_ID);
  if (!column) return;

  const [top = 0, bottom = column.scrollHeight] = offsetsIn(column).slice(index ?? -1);
  const spare = Math.max(0, column.clientHeight - (bottom - top));
  ownTarget = Math.max(0, Math.min(top - READING_LINE * spare, column.scrollHeight - column.clientHeight));
  column.scrollTo({ top: ownTarget, behavior: matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : behavior });
}

/** The distance of the current paragraph from the top of the column, in the static text that the page has replaced. */
let keptDistance: number | undefined;

export function keepScrollPosition(staticColumn: HTMLElement, paragraph: number): void {
  keptDistance = (offsetsIn(staticColumn)[paragraph] ?? 0) - staticColumn.scrollTop;
}

/** Scrolls a new column to the closing question if it is addressed, to where the reader was in the static text, or to the paragraph. */
export function restoreScrollPosition(column: HTMLElement): void {
  const { paragraph, step } = useReader.getState();
  const check = step === 'check' ? document.getElementById(CHECK_ID) : null;
  if (check) {
    column.scrollTop = 0;
    check.focus({ preventScroll: true });
  } else if (keptDistance !== undefined) column.scrollTop = (offsetsIn(column)[paragraph] ?? 0) - keptDistance;
  else if (paragraph > 0) scrollToParagraph(paragraph, 'instant');
}

/** Goes to the next or the previous paragraph that is not folded. Going on first skips an open question, or plays the stop to its end. */
export function stepParagraph(direction: 1 | -1): void {
  const { paragraph, isAsking, isBehind, step, touches } = useReader.getState();
  if (step === 'check') return;
  if (direction === 1 && isAsking) return answerPoll(paragraph, undefined);
  if (direction === 1 && !isBehind && touches.length === 0 && isWithinMotion(useClock.getState())) return playOn();

  const shown = shownIndexes(useReader.getState());
  const index = shown[shown.indexOf(paragraph) + direction];
  if (index === undefined && direction === -1) return document.getElementById(TEXT_ID)?.scrollTo({ top: 0 });

  if (index === undefined) showSummary();
  else void showParagraph(index, 0, direction === 1 ? 'waiting' : 'result');
  scrollToParagraph(index);
}

/** Opens a paragraph that is behind “Go deeper”. */
export function unfoldParagraph(index: number): void {
  flushSync(() => void showParagraph(index, 0, 'waiting'));
  document.querySelector<HTMLElement>(`[data-paragraph="${index}"]`)?.focus({ preventScroll: true });
  scrollToParagraph(index);
}

/** Shows the paragraph to which the reader scrolls. Scrolling down never leads back from a clicked paragraph, nor scrolling up onward. */
export function followScrolling(column: HTMLElement, signal: AbortSignal): void {
  let lastTop = column.scrollTop;
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** The last input was Tab, after which the browser scrolls to the focus by itself. */
  let isTabbing = false;

  function choose(): void {
    const direction = Math.sign(column.scrollTop - lastTop);
    const isOwn = ownTarget !== undefined && Math.abs(column.scrollTop - ownTarget) <= 1;
    lastTop = column.scrollTop;
    ownTarget = undefined;

    const inSight = paragraphInSight(column);
    const index = shownIndexes(useReader.getState()).findLast((each) => each <= inSight) ?? 0;
    const isScrolledByReader = !isOwn && !isTabbing && useReader.getState().step !== 'check' && !signal.aborted;
    if (isScrolledByReader && direction * (index - useReader.getState().paragraph) > 0) void showParagraph(index);
  }

  function onScroll(): void {
    clearTimeout(timer);
    timer = setTimeout(choose, SCROLL_PAUSE_MS);
  }

  function noteInput(event: Event): void {
    isTabbing = event instanceof KeyboardEvent && event.key === 'Tab';
  }

  column.addEventListener('scroll', onScroll, { signal, passive: true });
  for (const type of ['keydown', 'wheel', 'pointerdown'])
    globalThis.addEventListener(type, noteInput, { signal, passive: true, capture: true });
}
