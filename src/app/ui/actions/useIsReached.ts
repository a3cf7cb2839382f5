import { RAIL_STAGES, type RailStage } from '#protocol/index.ts';
import { useHasAppeared } from '#app/state/appeared.ts';
import { useWorld } from '#app/state/store.ts';
import { useFromFrame } from './useFrame.ts';
import { useViewRules } from './useViewRules.ts';

/** Whether the story on screen has come to a stage of the rail. */
export function useIsStageReached(stage: RailStage | undefined): boolean {
  return useFromFrame((frame) => stage !== undefined && frame !== undefined && frame.rail.states[RAIL_STAGES.indexOf(stage)] !== 'todo');
}

/**
 * Whether a part of the Flow view is shown: it is due now, or it has been before. The deeper levels and prepared pictures have all parts,
 * and do not count as having shown them.
 */
export function useIsReached(part: string, isDue: boolean): boolean {
  const showsAllParts = useViewRules((rules) => rules.showsAllParts);
  const isDetailed = useWorld(({ level }) => level !== 'story');
  return useHasAppeared(`flow-${part}`, isDue && !showsAllParts) || showsAllParts || isDetailed;
}
