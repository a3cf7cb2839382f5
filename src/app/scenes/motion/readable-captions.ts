// Chooses the captions of a motion whose picture is faster than a reader. A caption stays until it has been read, or is not shown.
//
//     steps      store   create   schedule  bind   start     outcome
//     captions   (none)  create ─────────────────  start ──  outcome
import type { StoryFrame } from '#protocol/index.ts';
import { isUsersDeed } from './attention.ts';
import type { DraftCue, DraftStep } from './motion.ts';
import { type Pacing, isDweltOn, lastingAtLeast, lengthOfStep } from './pacing.ts';

/** The picture waits for at most this share of a caption's reading time, so that the next step can have its own. */
const WAITED_SHARE = 0.3;
/** Near the end, a step is told only if the rest of the motion fills this share of its reading time. The outcome tells the others. */
const FILLED_SHARE = 0.5;
/** A wait or a change that is shorter than this needs no words. */
const SEEN_FROM_MS = 400;

const hasFailed = ({ event }: DraftCue): boolean => event.type === 'act' && event.causes.some(({ tone }) => tone === 'bad');

/** The user knows the command that they have just given, but not the way of their request. */
function hasNews(step: DraftStep): boolean {
  const isNews = ({ event, isBrief }: DraftCue): boolean =>
    !isBrief && (event.type === 'call' || (event.type === 'act' && !isUsersDeed(event)));
  const isSeenWait = step.frame?.step.wait !== undefined && !step.cues.some(({ isBrief }) => isBrief) && lengthOfStep(step) >= SEEN_FROM_MS;
  return step.cues.some(isNews) || isSeenWait;
}

/** The caption that stands, and the time for which it has yet to be read. */
interface Standing {
  readonly frame: StoryFrame | undefined;
  readonly leftMs: number;
}

function withOwnChoice(steps: readonly DraftStep[], readingMs: (frame: StoryFrame) => number): readonly DraftStep[] {
  const result: DraftStep[] = [];
  let standing: Standing = { frame: undefined, leftMs: 0 };

  function holdUntilRead(): void {
    const last = result.at(-1);
    if (last && standing.leftMs > 0) result[result.length - 1] = lastingAtLeast(last, lengthOfStep(last) + standing.leftMs);
  }

  function isTold(step: DraftStep, frame: StoryFrame, index: number): boolean {
    if (frame.result) return true;
    if (!hasNews(step)) return false;

    const isFirstFailure = step.cues.some(hasFailed) && !result.some(({ told }) => told?.caption.code === frame.caption.code);
    const restMs = steps.slice(index).reduce((sum, later) => sum + lengthOfStep(later), 0);
    const isPreviousRead = !standing.frame || standing.leftMs <= WAITED_SHARE * readingMs(standing.frame);
    return isFirstFailure || (isPreviousRead && restMs >= FILLED_SHARE * readingMs(frame));
  }

  for (const [index, step] of steps.entries()) {
    const { frame } = step;
    if (frame && isTold(step, frame, index)) {
      holdUntilRead();
      standing = { frame, leftMs: frame.result ? 0 : readingMs(frame) };
    }

    result.push({ ...step, told: standing.frame });
    standing = { ...standing, leftMs: standing.leftMs - lengthOfStep(step) };
  }

  holdUntilRead();
  return result;
}

/** Sets the caption that stands during each step. A demo's chapter tells the steps that it names, and no others. */
export function withReadableCaptions(steps: readonly DraftStep[], pacing: Pacing): readonly DraftStep[] {
  const { readingMs, dwellsOn } = pacing;
  if (!readingMs) return steps;
  if (!dwellsOn) return withOwnChoice(steps, readingMs);

  return steps.map((step) => {
    const { frame } = step;
    return frame && !frame.result && isDweltOn(frame, pacing) ? lastingAtLeast(step, readingMs(frame)) : step;
  });
}
