import { useScheduling } from '../../../state/scheduling.ts';
import { useWorld } from '../../../state/store.ts';
import { makeRoomBeside, makeRoomForDecision, PANEL_IDS, useLayout } from '../../frame/layout.ts';

/** A decision in the stage's place shows its table and what a cell rests on in this height; one over many nodes wants more rows. */
const [HEIGHT_REM, TALL_REM] = [36, 48] as const;
const FEW_NODES = 12;

/** Folds the timeline where a decision would be cut short, and returns what gives its place back. */
export function makeRoom(): () => void {
  const height = document.getElementById(PANEL_IDS.stage)?.clientHeight ?? 0;
  const letter = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
  const neededRem = useWorld.getState().model.nodes.size > FEW_NODES ? TALL_REM : HEIGHT_REM;
  if (useScheduling.getState().beside || height >= neededRem * letter || useLayout.getState().timelineFolded) return () => undefined;
  useLayout.setState({ timelineFolded: true });
  return () => useLayout.setState({ timelineFolded: false });
}

/** The same for the editor, once the letters have their size and the inspector has given back what it had borrowed. */
export function makeRoomAcross(): () => void {
  const frame = requestAnimationFrame(makeRoomForDecision);
  return () => {
    cancelAnimationFrame(frame);
    if (!useScheduling.getState().beside) makeRoomBeside(false);
  };
}
