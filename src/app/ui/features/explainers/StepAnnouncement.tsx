// Tells a screen reader which step has come on screen and, once its picture rests at the end, what has happened in it.
import { useTranslation } from 'react-i18next';
import { type Explainer, paragraphsOf } from '#app/explainers/explainer.ts';
import { plainText } from '#app/explainers/markup.ts';
import { isWithinMotion, useClock } from '#app/state/clock.ts';
import { shownIndexes, useReader } from '../../actions/reading/reader-state.ts';
import { usePreferences } from '../../kit/preferences.ts';

function useSentences(explainer: Explainer): readonly string[] {
  const { t } = useTranslation('explainer');
  const language = usePreferences((state) => state.language);
  const isBeforeEnd = useClock(isWithinMotion);
  const state = useReader();
  const { step, paragraph, branch, status, isAsking, isBehind, isAtSummary, variant, touches } = state;
  if (isAtSummary && step === 'read') return [t('summary'), plainText(explainer.answer[language])];

  const stop = paragraphsOf(variant ?? explainer)[paragraph];
  if (!stop) return [];

  const shown = shownIndexes(state);
  const title = t('announcedStep', { number: shown.indexOf(paragraph) + 1, count: shown.length, name: stop.name[language] });
  if (isAsking) return [title, plainText(stop.poll?.question[language] ?? '')];

  // Knobs and the reader's own actions announce their results themselves.
  const hasOwnResult = stop.knobSet === undefined && touches.length === 0;
  const isOver = status === 'shown' && !isBehind && !isBeforeEnd;
  const says = stop.branches[branch]?.says[language];
  return hasOwnResult && isOver && says ? [title, plainText(says)] : [title];
}

/** Each sentence is an element of its own, so that only a new one is read out. */
export function StepAnnouncement({ explainer }: { readonly explainer: Explainer }): React.JSX.Element {
  return (
    <div className="sr-only" aria-live="polite" data-testid="explainer-announcement">
      {useSentences(explainer).map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
    </div>
  );
}
