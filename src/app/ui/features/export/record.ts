// Records a chapter step by step, on the page's own clock. Each step gets its reading time in the video, however long the computer takes to draw it.
import i18next from 'i18next';
import { shownCaption } from '../../actions/findings.ts';
import type { Cue } from '#app/scenes/motion/motion.ts';
import { currentFrame, setClock, useClock } from '#app/state/clock.ts';
import { useDemo } from '#app/state/demo.ts';
import { showStep } from '#app/state/demo-stop.ts';
import { useWorld, world } from '#app/state/store.ts';
import { captionParts, readingMs } from '#app/scenes/story/caption.ts';
import { isAtEnd } from '#app/scenes/story/stops.ts';
import { chapterName, currentChapters } from '../../actions/demos/chapters.ts';
import { rewindToChapter, showChapterEnd } from '../../actions/demos/present.ts';
import { Camera } from './capture.ts';
import { captionOnScreen } from './picture.ts';
import { startVideo, type Video, type VideoWriter } from './video-writer.ts';

const TITLE_MS = 1_500;
/** A view fetches its data and moves its cards within this time. */
const SETTLE_MS = 350;
/** Limits the video's length if a chapter never becomes idle. */
const MAX_STEPS = 200;

/** A picture takes long to copy, so a video has few of them in a second. */
const FRAME_MS = 160;
/** The longest that an effect is held before the step's final picture. */
const HOLD_MS = 400;

const nextFrame = (): Promise<void> => new Promise((resolve) => void setTimeout(resolve));

/** Lists the times at which a cue looks different: its start, the frames of its travel, and its arrival. */
function frameTimesOf({ startMs, departureMs, arrivalMs }: Cue): readonly number[] {
  const travel = Array.from({ length: Math.ceil((arrivalMs - departureMs) / FRAME_MS) }, (_, index) => departureMs + 1 + index * FRAME_MS);
  return [
    ...(departureMs > startMs ? [startMs + 1] : []),
    ...travel.filter((timeMs) => timeMs < arrivalMs),
    Math.max(arrivalMs, startMs + 1),
  ];
}

const delay = (ms: number): Promise<void> => new Promise((resolve) => void setTimeout(resolve, ms));

/** Records the step that has just begun, by setting the clock to each frame of its motion, and then its final state. */
async function recordStep(video: VideoWriter, camera: Camera, signal: AbortSignal): Promise<void> {
  const { frame } = useWorld.getState();
  const parts = frame ? captionParts(shownCaption(frame), i18next) : [];
  const caption = parts.map(({ text }) => text).join('');
  const { motion } = useClock.getState();
  const step = currentFrame()?.cue?.step ?? -1;
  let movedMs = 0;

  for (const cue of motion?.cues.filter((each) => each.step === step) ?? []) {
    const times = frameTimesOf(cue);
    for (const [index, timeMs] of times.entries()) {
      signal.throwIfAborted();
      setClock(timeMs);
      await nextFrame();

      const durationMs = (times[index + 1] ?? Math.min(cue.endMs, cue.arrivalMs + HOLD_MS)) - timeMs;
      if (durationMs > 1) await video.add(await camera.take(caption), durationMs);
      movedMs += durationMs;
    }
  }

  setClock(motion?.steps[step]?.endMs);
  await delay(SETTLE_MS);
  await camera.focus();
  await video.add(await camera.take(caption), Math.max(TITLE_MS, readingMs(parts) - movedMs));
}

/** Records the end of a chapter as a class sees it: the steps of its picture, and then its output and closing sentence. */
async function recordEnd(video: VideoWriter, camera: Camera, index: number, signal: AbortSignal): Promise<void> {
  await showChapterEnd(index, 0);
  const steps = useDemo.getState().stop?.steps;

  for (let step = 0; step < (steps?.count ?? 1); step++) {
    signal.throwIfAborted();
    if (steps) showStep(steps, step);
    await delay(SETTLE_MS);

    await camera.focus();
    const text = captionOnScreen() ?? '';
    await video.add(await camera.take(text), readingMs([{ text }]));
  }
}

async function recordSteps(camera: Camera, index: number, onStep: (step: number) => void, signal: AbortSignal): Promise<Video> {
  const chapters = currentChapters();
  const chapter = chapters[index];
  if (!chapter) throw new Error(i18next.t('export.noSteps', { ns: 'sharing' }));
  const { plays, output } = chapter.mark;
  const title = await camera.take(chapterName(chapter));
  const video = await startVideo(title);
  try {
    await video.add(title, TITLE_MS);
    for (let step = 1; step <= MAX_STEPS && !isAtEnd(chapters, index, useWorld.getState()); step++) {
      signal.throwIfAborted();
      onStep(step);
      await world.step();
      const isSkipped = plays?.includes(useWorld.getState().frame?.caption.code ?? '') === false;
      if (!isSkipped) await recordStep(video, camera, signal);
    }
    if (plays ?? output) await recordEnd(video, camera, index, signal);
    signal.throwIfAborted();
    return await video.finish();
  } catch (error) {
    await video.cancel();
    throw error;
  }
}

/** Records a chapter at the Story level, then returns to the moment and the level that were on screen. */
export async function recordChapter(index: number, onStep: (step: number) => void, signal: AbortSignal): Promise<Video> {
  world.pause();
  const { level, model } = useWorld.getState();
  const camera = new Camera(1);
  world.setLevel('story');
  try {
    await rewindToChapter(index);
    await delay(SETTLE_MS);
    await camera.focus();
    return await recordSteps(camera, index, onStep, signal);
  } finally {
    camera.close();
    world.setLevel(level);
    await world.seek({ position: model.position });
  }
}
