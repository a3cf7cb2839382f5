// These texts load with the pages of project assignments.
import i18next from 'i18next';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import projectHomework from '#app/i18n/en/project-homework.ts';
import rubric from '#app/i18n/en/rubric.ts';
import chineseProjectHomework from '#app/i18n/zh-CN/project-homework.ts';
import type { ProjectWording } from '#app/marking/projects/words.ts';
import { sentenceOf } from '#app/ui/diagram/findings/texts.ts';
import { usePreferences } from '#app/ui/kit/preferences.ts';
import '#app/ui/kit/texts/trials.ts';
import '../../texts.ts';

for (const [area, texts] of Object.entries({ projectHomework, rubric })) i18next.addResourceBundle('en', area, texts);
i18next.addResourceBundle('zh-CN', 'projectHomework', chineseProjectHomework);

export function useProjectWording(): ProjectWording {
  const { t } = useTranslation('rubric');
  const { t: trialsT } = useTranslation('trials');
  const language = usePreferences((state) => state.language);
  return useMemo(() => ({ t, language, trials: { t: trialsT, sentenceOf } }), [t, language, trialsT]);
}
