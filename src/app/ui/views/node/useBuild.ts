// Plays a build in the view Images: each new layer travels from its line of the Dockerfile, and a cached one stays where it is.
import type { FollowedLayer, ImagesAnswer } from '#protocol/index.ts';
import { type Cue, type Motion, type Span, shareOf } from '#app/scenes/motion/motion.ts';
import { partOfCue } from '#app/scenes/motion/section-changes.ts';
import { isBuild } from '#app/scenes/motion/story-cues.ts';
import { useClock } from '#app/state/clock.ts';

interface PlayedBuild {
  readonly answer: ImagesAnswer | undefined;
  /** The layers that the build has yet to make. */
  readonly unbuilt: readonly FollowedLayer[];
  /** The travel of the first of them, once the build has begun. */
  readonly span?: Span | undefined;
}

/** After the last layer has arrived, the cue lasts this share of a layer's time. */
const REST_SHARE = 0.5;

const buildCueOf = (motion: Motion | undefined): Cue | undefined => motion?.cues.find(({ step }) => isBuild(motion.steps[step]?.frame));

/** A first build is drawn before it begins, with its Dockerfile and without layers. A rebuild begins on the image that it replaces. */
export function useBuild(shown: ImagesAnswer | undefined): PlayedBuild {
  const cue = useClock(({ motion }) => buildCueOf(motion));
  const built = cue?.after.section?.type === 'images' ? cue.after.section : undefined;
  const isRebuild = built?.image?.layers.some(({ isCached }) => isCached) === true;
  const made = built?.image?.layers.filter(({ hasFiles, isCached, isBase }) => hasFiles && !isCached && !(isBase && isRebuild)) ?? [];
  const parts = made.length + REST_SHARE;

  const arrived = useClock(({ timeMs }) => {
    if (!cue || timeMs === undefined) return Infinity;
    return timeMs < cue.startMs ? -1 : Math.floor(shareOf(timeMs, cue.startMs, cue.endMs) * parts);
  });
  if (!cue || !built?.image || arrived >= made.length) return { answer: shown, unbuilt: [] };
  if (arrived < 0) return shown?.image?.build ? { answer: shown, unbuilt: [] } : { answer: built, unbuilt: made };

  return { answer: built, unbuilt: made.slice(arrived), span: partOfCue(cue, arrived / parts, (arrived + 1) / parts) };
}
