import { useTranslation } from 'react-i18next';
import type { DecisionCaption } from '../../../../view/scheduling/caption.ts';
import { fittedCaption } from '../../../../view/diagram/pods.ts';

type Group = 'has' | 'rule' | 'filter' | 'reason' | 'rulesOut' | 'score';

/** Looks up the plain-language label for a plugin or a rejection code. By default, one without a label stands for itself. */
export function useLabel(): (group: Group, key: string, fallback?: string) => string {
  const { t } = useTranslation('scheduling');
  return (group, key, fallback = key) => t(`picture.${group}.${key}`, { defaultValue: fallback });
}

export function useCaption({ code, params, terms: { reason = '', measure = '', ours = '', theirs = '' } = {} }: DecisionCaption): string {
  const { t } = useTranslation('scheduling');
  const label = useLabel();
  const terms = { reason: label('rulesOut', reason), rule: label('rule', measure), ours: label('has', ours), theirs: label('has', theirs) };
  return fittedCaption(t(`picture.says.${code}`, { replace: { ...params, ...terms }, defaultValue: code }));
}
