// The main button of an explainer and its check, with the way back and the count of the steps.
import '../../kit/texts/path.ts';
import { useTranslation } from 'react-i18next';
import type { Explainer } from '#app/explainers/explainer.ts';
import { type PathStep, findStep, nextStep } from '#app/lessons/path.ts';
import { storedPathProgress } from '#app/lessons/stored-place.ts';
import { storedIds } from '#app/lessons/stored-progress.ts';
import { splitVariantId } from '#app/lessons/variant.ts';
import { isWithinMotion, useClock } from '#app/state/clock.ts';
import { hasUnseenCase, isAnsweredRightly, openAnotherCase } from '../../actions/reading/check.ts';
import { goToCheckTask, goToStep, labelOfStep } from '../../actions/reading/go-to-step.ts';
import { type ReaderState, shownIndexes, useReader } from '../../actions/reading/reader-state.ts';
import { lessonToReturnTo } from '../../actions/reading/switch.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import { ContinueButton } from '../../kit/ContinueButton.tsx';
import { useIsInvited } from './Invitation.tsx';
import styles from './Reader.module.css';
import { stepParagraph } from './scrolling.ts';

type MainAction = React.ComponentProps<typeof ContinueButton>;

/** Returns the step of the path that the reader is at. Every explainer is a topic of the course. */
export const pathStepOf = ({ id }: Explainer, step: ReaderState['step']): PathStep =>
  findStep(step === 'check' ? 'check' : 'read', id) as PathStep;

/** Returns the lesson from which the reader has come, if the explainer was only opened to look something up for it. */
function interruptedLesson({ id }: Explainer, step: ReaderState['step']): PathStep | undefined {
  const lesson = lessonToReturnTo();
  if (lesson === undefined || step === 'check') return undefined;

  const topic = findStep('practise', splitVariantId(lesson).baseId)?.topic;
  return step === 'question' || topic === id ? { kind: 'practise', topic, lesson } : undefined;
}

/** Whether the stop's motion is yet to be played, or is being played. */
const useStopMotion = (): 'waits' | 'plays' | undefined =>
  useClock((clock) => (clock.isRunning ? 'plays' : isWithinMotion(clock) ? 'waits' : undefined));

/** Returns the main button of a core topic's check, or undefined anywhere else. */
function useCaseAction(explainer: Explainer): MainAction | undefined {
  const { t } = useTranslation('path');
  const { checkCase = -1, quizOption, reason } = useReader();
  const asked = explainer.cases?.[checkCase];
  if (!asked) return undefined;

  if (reason === undefined) return { label: t(quizOption === undefined ? 'go.answer' : 'go.reason'), onPress: undefined };
  if (!isAnsweredRightly(asked, { quizOption, reason }) && hasUnseenCase(explainer))
    return { label: t('go.retry'), testId: 'check-retry', onPress: () => openAnotherCase(explainer) };
  return { label: t('go.task'), testId: 'check-task', onPress: () => goToCheckTask(explainer.id) };
}

function useMainAction(explainer: Explainer, isAtLast: boolean): MainAction {
  const { t } = useTranslation(['explainer', 'touch']);
  const { t: pathText } = useTranslation('path');
  const { step, isAsking, isAtSummary, quizOption, invitation, touches } = useReader();
  const stopMotion = useStopMotion();
  const motion = touches.length > 0 || (isAtSummary && step === 'read') ? undefined : stopMotion;
  const isInvited = useIsInvited();
  const caseAction = useCaseAction(explainer);
  if (caseAction) return caseAction;

  if (step === 'check') {
    if (quizOption === undefined && !storedIds('checked').has(explainer.id)) return { label: pathText('go.answer'), onPress: undefined };
  } else {
    const onward = { testId: 'explainer-next', onPress: () => stepParagraph(1) };
    if (isInvited && invitation && motion) return { label: t(`touch:invite.${invitation.verb}`), ...onward };
    if (isAsking || motion === 'waits') return { label: t('showResult'), ...onward };
    if (motion === 'plays' || !isAtLast) return { label: t('next'), ...onward };
    if (step === 'read' && !isAtSummary) return { label: t('sumUp'), ...onward };
  }

  const lesson = interruptedLesson(explainer, step);
  if (lesson) return { label: t('backToLesson'), onPress: () => goToStep(lesson) };

  const from = pathStepOf(explainer, step);
  const to = nextStep(from, storedPathProgress());
  return { label: labelOfStep(from, to, pathText), onPress: () => goToStep(to) };
}

export function Stepper({ explainer }: { readonly explainer: Explainer }): React.JSX.Element {
  const { t } = useTranslation('explainer');
  const state = useReader();
  const { step, paragraph, status, isAsking } = state;
  const shown = shownIndexes(state);
  const isAtLast = paragraph === shown.at(-1);
  // Off the path, the closing question stands below the text.
  const isAboveQuiz = useStopMotion() === undefined && step === 'question' && isAtLast && !isAsking;

  return (
    <nav className={styles['stepper']} aria-label={t('stops')}>
      <ContinueButton
        {...useMainAction(explainer, isAtLast)}
        unavailable={status === 'closed'}
        countsDoubleClick={!isAtLast && step !== 'check'}
      />
      {step !== 'check' && (
        <>
          <IconButton
            icon="chevronLeft"
            label={t('previous')}
            unavailable={paragraph === 0}
            data-testid="explainer-previous"
            onClick={() => stepParagraph(-1)}
          />
          <span data-testid="explainer-count">{`${shown.indexOf(paragraph) + 1} / ${shown.length}`}</span>
        </>
      )}
      {isAboveQuiz && (
        <Button square icon="chevronDown" aria-label={t('quiz')} data-testid="explainer-next" onClick={() => stepParagraph(1)} />
      )}
    </nav>
  );
}
