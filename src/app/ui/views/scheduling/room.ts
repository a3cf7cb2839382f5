import { useWorld } from '#app/state/store.ts';
import { PANEL_IDS, foldTimelineForNow, makeRoomForDecision, releaseRoomForDecision, useLayout } from '../../actions/layout.ts';

/** The stage height that Details needs, for small and large clusters. */
const [HEIGHT_REM, TALL_REM] = [36, 48] as const;
const FEW_NODES = 12;

/** Folds the timeline if the decision would be cut off. Returns a function that restores it. */
export function makeRoom(): () => void {
  const height = document.getElementById(PANEL_IDS.stage)?.clientHeight ?? 0;
  const letter = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  const neededRem = useWorld.getState().model.nodes.size > FEW_NODES ? TALL_REM : HEIGHT_REM;
  if (height >= neededRem * letter || useLayout.getState().timelineFolded) return () => undefined;
  return foldTimelineForNow();
}

/** Folds the editor if necessary, one frame later so that the text size and the inspector have settled. */
export function makeRoomAcross(): () => void {
  const frame = requestAnimationFrame(makeRoomForDecision);
  return () => {
    cancelAnimationFrame(frame);
    releaseRoomForDecision();
  };
}
