import type { Language } from '#app/i18n/index.ts';
import type { Term } from './terms.ts';

const BRACKETS: Readonly<Record<Language, readonly [open: string, close: string]>> = { en: [' (', ')'], 'zh-CN': ['（', '）'] };

/** A translated headword is followed by the English one, which manifests and commands use: 污点（taint）. */
export function fullHeadword(headword: Term['headword'], language: Language): string {
  const own = headword[language];
  const [open, close] = BRACKETS[language];
  return own.toLowerCase() === headword.en.toLowerCase() ? own : `${own}${open}${headword.en}${close}`;
}
