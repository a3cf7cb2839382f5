import type { i18n as I18n } from 'i18next';

/** Joins names as "a, b and c". If `others` more are not named, the text `moreKey` counts them: "a, b and 3 more". */
export function nameList(names: readonly string[], others: number, moreKey: 'andMore' | 'andMoreNodes', { t }: Pick<I18n, 't'>): string {
  const separator = t('separator.names', { ns: 'story' });
  if (others > 0) return t(moreKey, { ns: 'story', names: names.join(separator), others });

  return names.length < 2 ? names.join() : names.slice(0, -1).join(separator) + t('separator.lastName', { ns: 'story' }) + names.at(-1);
}
