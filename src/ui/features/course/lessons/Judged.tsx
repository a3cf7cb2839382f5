import i18next from 'i18next';
import { useTranslation } from 'react-i18next';
import rubric from '../../../../i18n/en/rubric.ts';
import trials from '../../../../i18n/en/trials.ts';
import { reasonText } from '../../../../lessons/homework/projects/words.ts';
import type { Judgement } from '../../../../protocol/review.ts';
import { sentenceOf } from '../../../diagram/findings/texts.ts';

i18next.addResourceBundle('en', 'rubric', rubric);
i18next.addResourceBundle('en', 'trials', trials);

/** Says why a check of the student's application, or one of its trials, is not met. */
export function Judged(judgement: Judgement): React.ReactNode {
  const { t } = useTranslation('rubric');
  return reasonText(judgement, { t, trials: { t: useTranslation('trials').t, sentenceOf } });
}
