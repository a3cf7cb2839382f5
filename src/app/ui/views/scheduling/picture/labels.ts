import { useTranslation } from 'react-i18next';
import type { FoundAttempt } from '#protocol/index.ts';
import type { DecisionCaption } from '#app/scenes/scheduling/caption.ts';
import { shortNodeName } from '#app/scenes/board/words.ts';
import { shortPodName } from '#app/scenes/diagram/names.ts';
import { fittedCaption } from '#app/scenes/diagram/pods.ts';
import type { DecisionFrame, SceneStep } from '#app/scenes/scheduling/scene.ts';
import { measureOf } from '#app/scenes/scheduling/scores.ts';

type Group = 'has' | 'rule' | 'filter' | 'reason' | 'rulesOut' | 'score';

/** Looks up the plain-language label for a plugin or a rejection code. By default, one without a label stands for itself. */
export function useLabel(): (group: Group, key: string, fallback?: string) => string {
  const { t } = useTranslation('scheduling');
  return (group, key, fallback = key) => t(`picture.${group}.${key}`, { defaultValue: fallback });
}

export function useStepNames({ attempt }: FoundAttempt, steps: readonly SceneStep[]): readonly string[] {
  const { t } = useTranslation('scheduling');
  const label = useLabel();
  return steps.map(({ kind, plugin }) => {
    if (plugin === '') return t(`picture.step.${kind}`);
    return kind === 'score' ? label('score', measureOf(attempt, plugin)) : label('filter', plugin);
  });
}

/** Example: the step "Enough room?" has the title "Filter: Enough room?". */
export function useStepTitle({ step: { kind, plugin }, found }: DecisionFrame, name: string): string {
  const { t } = useTranslation('scheduling');
  const { node, preemption } = found.attempt;

  if (kind === 'start') return t('picture.title.start', { pod: shortPodName(found.pod.metadata.name ?? '') });
  if (kind === 'result' && node) return t('picture.title.bind', { node: shortNodeName(node) });
  if (kind === 'result' && !preemption?.nominated) return t('picture.pending');
  return plugin !== '' && (kind === 'filter' || kind === 'score') ? t(`picture.title.${kind}`, { name }) : name;
}

export function useCaption({
  code,
  remark,
  params,
  terms: { reason = '', measure = '', ours = '', theirs = '' } = {},
}: DecisionCaption): string {
  const { t } = useTranslation('scheduling');
  const label = useLabel();
  const terms = { reason: label('rulesOut', reason), rule: label('rule', measure), ours: label('has', ours), theirs: label('has', theirs) };
  const first = t(`picture.says.${code}`, { replace: { ...params, ...terms }, defaultValue: code });
  const second = remark && t(`picture.remark.${remark}`, { replace: params, defaultValue: remark });
  return fittedCaption(second ? t('picture.sentences', { first, second }) : first);
}
