// Moves the view to what the user's latest action causes: the board if it removes pods, and else the decision that teaches most.
// A problem that lasts comes before a decision that went well, unless the user has just watched the action that caused that decision.
import { useEffect, useState } from 'react';
import { isQuiet } from '#protocol/index.ts';
import { type PresentProblem, outranksAction } from '#app/scenes/scheduling/present-problem.ts';
import { openBoard, useBoard } from '#app/state/board.ts';
import { RESULT_STEP, isDetailsTab, noteFollowing, openScheduling, useScheduling } from '#app/state/scheduling.ts';
import { playSequence } from '#app/state/sequence.ts';
import { useWorld } from '#app/state/store.ts';
import { useViewRules } from '../../actions/useViewRules.ts';
import { useAnswer } from '../../actions/useAnswer.ts';
import { usePresentProblem } from './usePresentProblem.ts';

const NO_ACTION = { position: -1, atUs: Number.MAX_SAFE_INTEGER };
const MAX_TARGET_PODS = 50;

function mayOpenBoard(action: number): boolean {
  const { place, mode } = useScheduling.getState();
  const { canChoosePicture } = useViewRules.getState();
  return canChoosePicture && mode === 'watch' && !isDetailsTab(place.tab) && useBoard.getState().leftAt !== action;
}

/** The board stays if it is open, since its last step names the problem too. */
function showProblem(problem: PresentProblem, action: number): void {
  const { place } = useScheduling.getState();
  if (place.tab === 'board') return;

  playSequence(false);
  if (problem.type === 'node') return openBoard({ step: RESULT_STEP });
  if (place.pod === problem.pod) return;

  openScheduling({ pod: problem.pod, tab: 'picture' });
  noteFollowing({ followed: action, pictureStep: RESULT_STEP });
}

interface LeadingDecisionProps extends Readonly<typeof NO_ACTION> {
  readonly hasTarget: boolean;
  /** The view was open when the action began. */
  readonly isWatched: boolean;
}

function LeadingDecision({ position, atUs, hasTarget, isWatched }: LeadingDecisionProps): null {
  const answer = useAnswer({ type: 'attempts', pod: '', limit: hasTarget ? MAX_TARGET_PODS : 1, rankedAfterUs: atUs });
  const decisions = answer?.attempts ?? [];
  const boardActionUs = answer?.boardActionUs;
  // A target is ticked for all its pods, so it goes with the last placement, in which the others are on their nodes.
  const leading = decisions[0]?.node ? decisions.toSorted((a, b) => b.messageId - a.messageId)[0] : decisions[0];

  const present = usePresentProblem();
  const hasMovedPods = (leading?.atUs ?? -1) > atUs || (boardActionUs ?? -1) >= atUs;
  const problem = answer && outranksAction(present, { leading, hasMovedPods, isWatched }) ? present : undefined;
  // Leaving the board at a step without a decision changes nothing else, and one has to be chosen then.
  const isOnBoard = useScheduling(({ place }) => place.tab === 'board');

  useEffect(() => {
    if (problem && mayOpenBoard(position)) return showProblem(problem, position);

    const { place, pictureStep, followed, ranked, isSkipped } = useScheduling.getState();
    if (boardActionUs !== undefined && (place.pod === '' || boardActionUs >= atUs) && mayOpenBoard(position)) {
      if (place.tab !== 'board') openBoard({ step: isSkipped ? RESULT_STEP : undefined });
      return;
    }

    const tab = place.tab === 'board' ? 'picture' : place.tab;
    const isNew = leading !== undefined && leading.atUs > atUs;
    if (!leading || ((place.pod !== '' || hasTarget || place.tab === 'board') && (!isNew || leading.later))) return;
    // A retry that ends in the same way does not restart the picture.
    if (followed === position && ranked?.pod === leading.pod && ranked.outcome === leading.outcome) return;

    const isFollowing = isNew && useWorld.getState().playing && tab === 'picture';
    const firstStep = place.pod === '' ? pictureStep : 0;
    openScheduling({ pod: leading.pod, messageId: leading.messageId, tab });
    noteFollowing({
      followed: isNew ? position : NO_ACTION.position,
      ranked: leading,
      isFollowing,
      isSkipped,
      pictureStep: isSkipped ? RESULT_STEP : firstStep,
    });
    playSequence(isFollowing);
  }, [problem, leading, boardActionUs, position, atUs, hasTarget, isOnBoard]);
  return null;
}

/** Details and a what-if stay on their attempt. `isLoaded` says that the attempts of the chosen pod are known. */
export function Follow({ isLoaded, hasTarget }: Readonly<Record<'isLoaded' | 'hasTarget', boolean>>): React.ReactNode {
  // A task's target is shown in place of the set-up's decisions.
  const skipped = useViewRules(({ setUpInputs }) => (hasTarget ? setUpInputs : 0));
  const { position, atUs } = useWorld(({ model }) => model.inputs.findLast(({ input }, i) => i >= skipped && !isQuiet(input))) ?? NO_ACTION;
  const { place, mode, followed, ranked } = useScheduling();
  const [actionAtOpening] = useState(position);
  useEffect(() => {
    if (isLoaded && useScheduling.getState().followed === undefined) noteFollowing({ followed: position });
  }, [isLoaded, followed, position]);
  useEffect(() => noteFollowing({ isSkipped: false }), [position]);

  const isBehind = followed !== undefined && followed !== position && mode !== 'whatIf';
  // The action may go on to cause a decision that teaches more.
  const mayBeOutranked = ranked?.messageId === place.messageId && mode === 'watch';
  const isFree = place.pod === '' || (place.tab === 'picture' && (isBehind || mayBeOutranked));
  const staysOnBoard = useBoard(({ isKept }) => isKept) && place.tab === 'board';
  return (
    isFree &&
    !staysOnBoard && <LeadingDecision position={position} atUs={atUs} hasTarget={hasTarget} isWatched={position !== actionAtOpening} />
  );
}
