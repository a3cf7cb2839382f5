import { useEffect } from 'react';
import { currentContext } from '#app/lessons/progress.ts';
import { useLesson } from '#app/lessons/state.ts';
import { useWorld } from '#app/state/store.ts';
import { foldLesson, useLayout } from '#app/ui/actions/layout.ts';
import { PHONE } from '#app/ui/kit/screen.ts';
import { useMediaQuery } from '#app/ui/kit/useMediaQuery.ts';
import { isQuiet } from '#protocol/index.ts';
import { playbackOf } from './playback-state.ts';

/** Whether the student has changed the cluster in the open task, and so has read it. */
function useHasActed(): boolean {
  const lesson = useLesson((state) => state.lesson);
  return useWorld(({ model }) => {
    if (!lesson) return false;

    const { setupInputs, fromPosition } = currentContext(lesson);
    return model.inputs.slice(setupInputs).some(({ input, position }) => position >= fromPosition && !isQuiet(input));
  });
}

/** Folds the task on a phone while the student watches what they have done. It opens again whenever the lesson has something new to say. */
export function useTaskFolding(): void {
  const { lesson, at, solved, prediction, hints, feedback } = useLesson();
  const isPhone = useMediaQuery(PHONE);
  const isViewShown = useLayout(({ tab }) => tab === 'view');
  const isUnderWay = useWorld(playbackOf) !== undefined;
  const hasActed = useHasActed();

  const isOpenDeed = lesson?.tasks[at]?.kind === 'deed' && !solved && !prediction;
  const hasVerdict = feedback?.state === 'missed' || feedback?.because !== undefined;
  const isWatching = isPhone && isViewShown && isUnderWay && hasActed && isOpenDeed && !hasVerdict;

  useEffect(() => {
    foldLesson(isWatching);
    return () => foldLesson(false);
  }, [isWatching, lesson, at, solved, prediction, hints, hasVerdict]);
}
