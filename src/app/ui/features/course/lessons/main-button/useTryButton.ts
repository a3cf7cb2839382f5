// The main button of a task with events, or with Try again.
import { useTranslation } from 'react-i18next';
import type { Task } from '#app/lessons/lesson.ts';
import { useLesson } from '#app/lessons/state.ts';
import { useWorld } from '#app/state/store.ts';
import { reportFailure } from '#app/ui/actions/files/actions.ts';
import type { ButtonAction } from '#app/ui/actions/task-bar.ts';
import { giveNextEvent, nextEvent, tryAgain } from '#app/ui/actions/task-events.ts';
import { isQuiet } from '#protocol/index.ts';

/** Whether Try again is the next thing to do. If it repeats the student's changes, a try without a new one would end the same. */
export function useIsRetryNext(task: Task): boolean {
  const isLost = useLesson(({ feedback }) => feedback?.isTryLost === true);
  const hasChanged = useWorld(({ model }) => model.inputs.findLast(({ input }) => !isQuiet(input))?.input.event === undefined);
  return task.kind === 'deed' && isLost && (task.tryAgain === 'files' || hasChanged);
}

export function useTryButton(task: Task): ButtonAction | undefined {
  const { t } = useTranslation('lessons');
  const state = useLesson();
  const isRetryNext = useIsRetryNext(task);
  const hasEventLeft = useWorld((worldState) => !worldState.playing && nextEvent(state, worldState) !== undefined);

  if (isRetryNext) return { label: t('main.tryAgain'), testId: 'lesson-try-again', run: () => void tryAgain().catch(reportFailure) };
  if (!hasEventLeft || state.isBusy) return undefined;
  return { label: t('main.nextEvent'), testId: 'lesson-next-event', run: () => void giveNextEvent().catch(reportFailure) };
}
