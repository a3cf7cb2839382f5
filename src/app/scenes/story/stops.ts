// The stops of a demo: its start, each question, and the end of each chapter.
import type { SessionInput, StoryFrame } from '#protocol/index.ts';
import type { Model } from '../model.ts';
import type { Chapter, Moment } from './chapters.ts';

export interface Playhead {
  readonly model: Pick<Model, 'position' | 'nowUs' | 'quiet' | 'inputs'>;
  readonly frame: StoryFrame | undefined;
}

/** A place in a demo. `question` is before the chapter, `playing` is inside it, and `done` is at its end. */
export interface Cursor {
  readonly index: number;
  readonly phase: 'question' | 'playing' | 'done';
}

export const START: Cursor = { index: -1, phase: 'done' };

/** Compares the playhead with a moment: negative if it is before, zero if equal, and positive if after. */
function compare({ model }: Playhead, moment: Moment): number {
  return 'position' in moment ? model.position - moment.position : model.nowUs - moment.timeUs;
}

/** Whether a chapter has been played. A chapter ends where the next starts, and the last one ends when the cluster is idle. */
export function isAtEnd(chapters: readonly Chapter[], index: number, playhead: Playhead): boolean {
  const { model, frame } = playhead;
  const [chapter, next] = [chapters[index], chapters[index + 1]];
  if (!next) {
    const isPastInputs = model.position > (model.inputs.at(-1)?.position ?? -1);
    return isPastInputs && (!chapter || compare(playhead, chapter.start) >= 0) && (frame ? frame.result !== undefined : model.quiet);
  }
  const distance = compare(playhead, next.start);
  // An outcome may end at the same position as the step before it.
  const hasOutcomeLeft = !next.mark.offset && frame?.count !== undefined && frame.number < frame.count;
  return distance > 0 || (distance === 0 && !hasOutcomeLeft);
}

export function cursorAt(chapters: readonly Chapter[], playhead: Playhead): Cursor {
  const index = chapters.findLastIndex(({ start }) => compare(playhead, start) > 0);
  return index < 0 ? START : { index, phase: isAtEnd(chapters, index, playhead) ? 'done' : 'playing' };
}

const isDeeper = (chapter: Chapter | undefined): boolean => chapter?.mark.deeper === true;

/** Returns the chapter to which “Go deeper” leads from a stop, if the clicker would pass over it. */
export function deeperChapterAfter(chapters: readonly Chapter[], { index, phase }: Cursor): Chapter | undefined {
  return phase === 'done' && !isDeeper(chapters[index]) && isDeeper(chapters[index + 1]) ? chapters[index + 1] : undefined;
}

/** Passes over the chapters behind “Go deeper”, unless the cursor is among them or `goesDeeper` is set. */
export function stopAfter(
  chapters: readonly Chapter[],
  { index, phase }: Cursor,
  goesDeeper = isDeeper(chapters[index]),
): Cursor | undefined {
  if (phase !== 'done') return { index, phase: 'done' };

  const nextIndex = chapters.findIndex((chapter, each) => each > index && (goesDeeper || !isDeeper(chapter)));
  const next = chapters[nextIndex];
  return next && { index: nextIndex, phase: next.mark.question ? 'question' : 'done' };
}

export function stopBefore(chapters: readonly Chapter[], { index, phase }: Cursor): Cursor {
  if (phase !== 'question' && chapters[index]?.mark.question) return { index, phase: 'question' };

  const goesDeeper = isDeeper(chapters[index]);
  return { index: chapters.findLastIndex((chapter, each) => each < index && (goesDeeper || !isDeeper(chapter))), phase: 'done' };
}

/** Counts the chapters that the clicker shows. A deeper chapter has the number of the one before it. */
export function placeAmongShown(chapters: readonly Chapter[], { index }: Cursor): { readonly number: number; readonly count: number } {
  const countShown = (some: readonly Chapter[]): number => some.filter((chapter) => !isDeeper(chapter)).length;
  return { number: countShown(chapters.slice(0, index + 1)), count: countShown(chapters) };
}

/** Returns the last stop that the clicker reaches without “Go deeper”. */
export const lastStop = (chapters: readonly Chapter[]): Cursor => stopBefore(chapters, { index: chapters.length, phase: 'question' });

const isVisit = ({ input }: SessionInput): boolean => input.type === 'visit' || input.type === 'visitRepeat';

/**
 * Returns the index of the input whose outcome ends a chapter. Visits and reads, such as `kubectl get`, may follow the chapter's action up
 * to the input `lastIndex`. Of these, only a visit that the audience sees in the browser takes the action's place.
 */
export function closingInput(
  { mark, inputIndex, lastJoinedIndex = inputIndex }: Chapter,
  inputs: readonly SessionInput[],
  lastIndex: number,
): number {
  const visitIndex = inputs.findLastIndex((given, index) => index <= lastIndex && isVisit(given));
  return mark.browser ? Math.max(lastJoinedIndex, visitIndex) : lastJoinedIndex;
}

/**
 * Whether a move that began at `fromPosition` has no caption yet. Unless a chapter is playing its own steps, the playhead is on whatever
 * came last, such as the outcome of a `kubectl get`.
 */
export function isBetweenStops({ model, frame }: Playhead, isPlaying: boolean, fromPosition: number): boolean {
  const isOnEarlierOutcome = model.position === fromPosition && frame?.result !== undefined;
  return !isPlaying || isOnEarlierOutcome;
}

/** Returns the story step that the picture and the caption tell at a stop. A question does not tell how the chapter before it ended. */
export function frameAtStop(
  phase: Cursor['phase'] | undefined,
  atPlayhead: StoryFrame | undefined,
  outcome: StoryFrame | undefined,
): StoryFrame | undefined {
  if (phase === 'question') return atPlayhead?.result ? undefined : atPlayhead;
  return (phase === 'done' && outcome) || atPlayhead;
}
