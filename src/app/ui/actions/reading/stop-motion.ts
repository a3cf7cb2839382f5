// The motion of the explainer's stop on screen. The clock leads, and the worker and the views' own steps follow it.
import type { Branch } from '#app/explainers/explainer.ts';
import type { Recorder } from '#app/explainers/recorder.ts';
import { type Motion, hasReachedNode } from '#app/scenes/motion/motion.ts';
import { viewStepsMotion } from '#app/scenes/motion/story-cues.ts';
import { parseThing } from '#app/scenes/things.ts';
import { clearClock, currentFrame, isWithinMotion, pauseClock, runClock, setClock, useClock } from '#app/state/clock.ts';
import { type PictureSteps, useDemo } from '#app/state/demo.ts';
import { showStep } from '#app/state/demo-stop.ts';
import { fetchMotion, letClockLead } from '#app/state/motion.ts';
import { viewStepOnClock } from '#app/state/sequence-clock.ts';
import { useShown } from '#app/state/shown.ts';
import { useWorld } from '#app/state/store.ts';
import { type MotionOwner, followClock, goToMotionStep, ownMotion } from '#app/state/time-handle.ts';
import { isQuiet } from '#protocol/index.ts';
import '../cluster-query.ts';
import { showChapterEnd } from '../demos/present.ts';

/** A longer stop is played faster. */
const WANTED_MS = { story: 15_000, viewSteps: 10_000 };

/** A stop that has been recorded last. */
export interface RecordedStop {
  readonly recorder: Recorder;
  readonly index: number;
  readonly branch: Branch;
  /** The index of the stop that the reader has seen before, if folded ones lie between. */
  readonly seenIndex?: number | undefined;
}

/** Returns the position at which a stop's motion begins, if that is not the stop's own start. It plays the folded stops of its story too. */
export function beginningOf({ recorder, seenIndex }: RecordedStop): number | undefined {
  return recorder.lastPreparedPosition ?? (seenIndex === undefined ? undefined : recorder.continuedFrom(seenIndex));
}

interface OnClock {
  readonly index: number;
  readonly motion: Motion;
  /** Set if the motion is that of a view's own steps. */
  readonly steps: PictureSteps | undefined;
  /** It starts at the decision that the stop before has left, so that the reader sees what the command changes. */
  readonly startsBefore: boolean;
}

let onClock: OnClock | undefined;
let ends: readonly (() => void)[] = [];

/** Whether a stop's picture is one whose own steps tell what happens, such as a decision or the path of a packet. */
export function hasViewSteps({ recorder }: RecordedStop): boolean {
  const { view, section } = recorder.marks.findLast((mark) => mark.view) ?? {};
  return view === 'scheduling' || (view === 'network' && section === 'path');
}

/** Whether a stop changes the cluster after one that has shown a decision about the same pod. */
function changesDecision({ recorder: { marks, lastStartPosition } }: RecordedStop): boolean {
  const [earlier, own] = marks.slice(-2);
  const { inputs } = useWorld.getState().model;
  const hasAction = inputs.some(({ input, position }) => position >= lastStartPosition && !isQuiet(input));
  return hasAction && own?.pod !== undefined && earlier?.view === 'scheduling' && earlier.pod === own.pod;
}

async function follow(): Promise<void> {
  if (!onClock) return;

  const { index, motion, steps, startsBefore } = onClock;
  const shownIndex = useDemo.getState().stop?.index;
  if (startsBefore && useClock.getState().timeMs === 0) return shownIndex === index - 1 ? undefined : showChapterEnd(index - 1);
  if (startsBefore && shownIndex !== index) return showChapterEnd(index, viewStepOnClock());
  if (steps) return showStep(steps, viewStepOnClock());
  if (!isWithinMotion(useClock.getState())) return showChapterEnd(index);
  if (motion.start.cluster) return;

  // A view that asks the worker shows a step's effect once that has arrived.
  const { cue, phase } = currentFrame() ?? {};
  await goToMotionStep(motion, cue ? cue.step - Number(!hasReachedNode(phase)) : -1);
}

/** Gives the time handle to a stop. `prepare` is called when the reader reaches for it. */
export function takeHandle(prepare: MotionOwner['prepare']): void {
  releaseHandle();
  ends = [
    ownMotion({ prepare: () => (onClock ? Promise.resolve() : prepare()), pause: pauseClock, follow }),
    letClockLead(),
    useShown.subscribe((state, before) => {
      if (useClock.getState().isRunning && (state.cue !== before.cue || state.phase !== before.phase)) void followClock();
    }),
  ];
}

export function releaseHandle(): void {
  for (const end of ends) end();
  ends = [];
  onClock = undefined;
  clearClock();
}

/** A motion that is shorter than this has nothing to show. */
const SHOWN_FROM_MS = 200;

/**
 * Puts a stop's motion on the clock. Resolves with false if nothing moves in it.
 *
 * A stop that `hasViewSteps` must be at its end, where they are known.
 */
export async function loadMotion(stop: RecordedStop, at: 'start' | 'end', signal: AbortSignal): Promise<boolean> {
  const { recorder, index, branch } = stop;
  const { model } = useWorld.getState();
  const steps = hasViewSteps(stop) ? useDemo.getState().stop?.steps : undefined;
  const range = { from: beginningOf(stop) ?? recorder.lastStartPosition, to: recorder.lastEndPosition };

  const startsBefore = steps?.of === 'decision' && changesDecision(stop);
  const motion = hasViewSteps(stop)
    ? viewStepsMotion({ model }, steps?.count ?? 1, { wantedMs: WANTED_MS.viewSteps }, startsBefore ? 0 : 1)
    : await fetchMotion(range, {
        dwellsOn: branch.scene.plays,
        subject: { things: (recorder.lastMark?.subject ?? []).map(parseThing), causeKind: branch.scene.cause?.kind },
        dwellsFrom: model.inputs[recorder.lastMark?.fromInput ?? -1]?.position,
        drawsLevels: branch.scene.layers?.some((layer) => layer === 'cpu-use' || layer === 'memory-use'),
        wantedMs: WANTED_MS.story,
      });
  if (signal.aborted || !motion || motion.durationMs < SHOWN_FROM_MS) return false;

  onClock = { index, motion, steps, startsBefore };
  setClock(at === 'start' ? 0 : motion.durationMs, motion);
  if (startsBefore && at === 'start') await followClock();
  return true;
}

/** Plays the motion from where it is, or again if it is over. Resolves with whether it has reached its end. */
export async function playMotion(): Promise<boolean> {
  if (!onClock) return false;
  if (!isWithinMotion(useClock.getState())) setClock(0);

  const hasEnded = await runClock(onClock.motion.durationMs);
  if (hasEnded) await followClock();
  return hasEnded;
}
