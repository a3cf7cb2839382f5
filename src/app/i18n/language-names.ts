import type { Language } from '#lib/base/languages.ts';

interface LanguageName {
  readonly name: string;
  readonly switchTo: string;
}

/** Each language is offered in its own words, before its texts have been downloaded. */
export const LANGUAGE_NAMES: Readonly<Record<Language, LanguageName>> = {
  en: { name: 'English', switchTo: 'Switch to English' },
  'zh-CN': { name: '中文', switchTo: '切换到中文' },
};
