// Sets up the page's two languages. To add a namespace, create a file in each language's folder and list it in that language's index, or in
// en/later.ts and zh-CN/all.ts if it loads with its feature. texts.test.ts checks that the languages match.
import i18next from 'i18next';
import { initReactI18next } from 'react-i18next';
import * as en from './en/index.ts';
import type * as later from './en/later.ts';

export const LANGUAGES = ['en', 'zh-CN'] as const;
export type Language = (typeof LANGUAGES)[number];
/** The i18next namespaces that group the texts. */
export type Area = keyof typeof en;

declare module 'i18next' {
  interface CustomTypeOptions {
    defaultNS: 'shell';
    resources: typeof en & typeof later;
  }
}

/** Initializes i18next with English, the only language in the initial download. */
export function startTranslations(): void {
  if (i18next.isInitialized) return;
  void i18next.use(initReactI18next).init({
    resources: { en: { ...en } },
    lng: 'en',
    fallbackLng: 'en',
    ns: Object.keys(en),
    defaultNS: 'shell',
    initAsync: false,
    // React already escapes, so a name like `a<b` would be escaped twice.
    interpolation: { escapeValue: false },
  });
}

async function loadTexts(language: Language): Promise<void> {
  switch (language) {
    case 'en':
      return;
    case 'zh-CN': {
      const texts = await import('./zh-CN/index.ts');
      for (const [area, bundle] of Object.entries(texts)) i18next.addResourceBundle(language, area, bundle);
    }
  }
}

/** Loads a language and switches to it, re-rendering all translated components. If loading fails, the current language stays. */
export async function setLanguage(language: Language): Promise<void> {
  if (!i18next.isInitialized) startTranslations();
  if (i18next.language === language) return;
  if (!i18next.hasResourceBundle(language, 'shell')) await loadTexts(language);
  await i18next.changeLanguage(language);
}
