import i18next from 'i18next';
import { useTranslation } from 'react-i18next';
import rubric from '#app/i18n/en/rubric.ts';
import '#app/ui/kit/texts/trials.ts';
import { reasonText } from '#app/marking/projects/words.ts';
import type { Judgement } from '#protocol/review.ts';
import { causeSentence, trialTitle } from '#app/scenes/trials/words.ts';
import { sentenceOf } from '#app/ui/diagram/findings/texts.ts';

i18next.addResourceBundle('en', 'rubric', rubric);

/** Says why a check of the student's application, or one of its trials, is not met. */
export function Judged(judgement: Judgement): React.ReactNode {
  const { t } = useTranslation('rubric');
  const trials = { t: useTranslation('trials').t, sentenceOf };
  const { verdict, reason, trial, weakness } = judgement;
  const cause = weakness && causeSentence(weakness, trials);
  if (verdict !== 'missed' || reason.code !== 'cause' || !trial || !cause) return reasonText(judgement, { t, trials });

  // The trial's title alone would read as something that has happened to the student's cluster.
  return t('failedTrial', { title: trialTitle(trial, trials), cause });
}
