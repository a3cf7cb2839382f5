import { hasFinishedLessons, useLesson } from '#app/lessons/state.ts';
import { useHasSheet } from '#app/state/sheet.ts';
import { type WorldState, useWorld } from '#app/state/store.ts';
import { isDefaultText } from '#app/explainers/examples/default-file.ts';
import { useAnswers } from './files/answers.ts';
import { activeFile, useFiles } from './files/files.ts';
import { useOfferName } from './screen/main-offer.ts';

/** Whether the user has taken no lesson and given the cluster no input. */
export function useIsNewcomer(): boolean {
  const hasLesson = useLesson((state) => state.lesson !== undefined);
  const hasInputs = useWorld((state) => state.model.inputs.length > 0);
  const hasSheet = useHasSheet();
  return !hasLesson && !hasSheet && !hasInputs && !hasFinishedLessons();
}

/** Whether the main button would apply the default file, which the caption then introduces. */
export function useIsWelcome(): boolean {
  const isDefaultOpen = useFiles((state) => isDefaultText(activeFile(state)?.text ?? ''));
  const hasNodes = useWorld(({ model }) => model.nodes.size > 0);
  const isApplying = useAnswers(({ pending }) => pending === 'apply');
  return useOfferName() === 'apply' && isDefaultOpen && hasNodes && !isApplying;
}

/** Whether the cluster has booted and has no inputs yet, which is when the first-action hint is shown. */
export function isFresh({ model, flight, playing }: WorldState): boolean {
  return model.inputs.length === 0 && model.nowUs > 0 && model.position === model.endPosition && !flight && !playing;
}
