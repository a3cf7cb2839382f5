import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { TrialWords } from '../../../../scenes/trials/words.ts';
import { sentenceOf } from '../../../diagram/findings/texts.ts';
import '../../../kit/texts/trials.ts';

export function useWords(): TrialWords {
  const { t } = useTranslation('trials');
  return useMemo(() => ({ t, sentenceOf }), [t]);
}
