import { RAIL_STAGES, type RailStage } from '#protocol/index.ts';
import { useLesson } from '#app/lessons/state.ts';
import { useHasAppeared } from '#app/state/appeared.ts';
import { useWorld } from '#app/state/store.ts';
import { usePreferences } from '../kit/preferences.ts';
import { useFromFrame } from './useFrame.ts';
import { useViewRules } from './useViewRules.ts';

/** Whether the story on screen has come to a stage of the rail. */
export function useIsStageReached(stage: RailStage | undefined): boolean {
  return useFromFrame((frame) => stage !== undefined && frame !== undefined && frame.rail.states[RAIL_STAGES.indexOf(stage)] !== 'todo');
}

/** Whether the user explores a cluster in which nothing is going on or has gone wrong. A lesson or a teacher may still refer to any part. */
function useIsResting(): boolean {
  const isOver = useFromFrame((frame) => frame === undefined || frame.result === 'done');
  const isPlaying = useWorld(({ playing }) => playing);
  const isInLesson = useLesson(({ lesson }) => lesson !== undefined);
  const isPresenting = usePreferences(({ presenter }) => presenter);
  return isOver && !isPlaying && !isInLesson && !isPresenting;
}

/**
 * Whether a part of the Flow view is shown: it is due now, or it has been before. At rest it waits to be pointed at again. The deeper
 * levels and prepared pictures have all parts, and do not count as having shown them.
 */
export function useIsReached(part: string, isDue: boolean): boolean {
  const showsAllParts = useViewRules((rules) => rules.showsAllParts);
  const isDetailed = useWorld(({ level }) => level !== 'story');
  const hasAppeared = useHasAppeared(`flow-${part}`, isDue && !showsAllParts);
  // The kubelet is always drawn, and would only lose its click.
  const stepsBack = useIsResting() && part !== 'kubelet';
  return (hasAppeared && !stepsBack) || showsAllParts || isDetailed;
}
