import { useTranslation } from 'react-i18next';
import { rounded, SIZES } from '../../../../view/scheduling/fixes.ts';

export type Resource = keyof typeof SIZES;

export function amountText(resource: Resource, amount: number): string {
  return `${rounded(amount, SIZES[resource])} ${resource === 'cpu' ? 'CPU' : 'Gi'}`;
}

/** A taint on a node's card. The usual effect is left out to save room. */
export function taintText(taint: string): string {
  return `taint ${taint.replace(/:NoSchedule$/, '').replace(':', ' ')}`;
}

/** Looks up the plain words for a plugin or a rejection code; undefined where there are none. */
export function useLabel(): (group: 'because' | 'filter' | 'reason' | 'rulesOut' | 'score', key: string) => string | undefined {
  const { t } = useTranslation('scheduling');
  return (group, key) => {
    const labels: Readonly<Record<string, string>> = t(`picture.${group}`, { returnObjects: true });
    return labels[key];
  };
}
