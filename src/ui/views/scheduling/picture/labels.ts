import { useTranslation } from 'react-i18next';
import { rounded, SIZES } from '../../../../view/scheduling/fixes.ts';

export type Resource = keyof typeof SIZES;

export function amountText(resource: Resource, amount: number): string {
  return `${rounded(amount, SIZES[resource])} ${resource === 'cpu' ? 'CPU' : 'Gi'}`;
}

/** Formats a taint for a node's card, omitting the NoSchedule effect to save room. */
export function taintText(taint: string): string {
  return `taint ${taint.replace(/:NoSchedule$/, '').replace(':', ' ')}`;
}

/** Looks up the plain-language label for a plugin or a rejection code. Returns undefined if there is none. */
export function useLabel(): (group: 'because' | 'filter' | 'reason' | 'rulesOut' | 'score', key: string) => string | undefined {
  const { t } = useTranslation('scheduling');
  return (group, key) => {
    const labels: Readonly<Record<string, string>> = t(`picture.${group}`, { returnObjects: true });
    return labels[key];
  };
}
