// The words for the value of a field that keeps a goal from holding.
import { useTranslation } from 'react-i18next';
import { replaceGeneratedSuffixes } from '#app/lessons/feedback/plain.ts';
import { fieldState } from '#app/lessons/feedback/words.ts';
import type { Observation } from '#app/lessons/goals/observation.ts';
import { useWorld } from '#app/state/store.ts';

/** Whether a value such as `10.244.3.55:5432` has the address of a pod. */
function useIsPodAddress(value: string): boolean {
  const address = /\d+\.\d+\.\d+\.\d+/.exec(value)?.[0];
  return useWorld(({ model }) => address !== undefined && [...model.pods.values()].some(({ ip }) => ip === address));
}

/** `finding` has the parameter `path`. */
export function FieldState({ finding: { code, params = {}, test } }: { readonly finding: Observation }): React.ReactNode {
  const { t } = useTranslation('feedback');
  const text = fieldState({ code, params }, useIsPodAddress(String(params['value'])));
  return test ? t('inTest', { ns: 'lessons', text: replaceGeneratedSuffixes(text, '-…') }) : text;
}
