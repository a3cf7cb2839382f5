// Sets up the page's languages. To add a namespace, create a file in each language's folder and list it in that language's index, or in
// en/later.ts and zh-CN/all.ts if it loads with its feature. Chinese texts that no explainer shows may go in
// zh-CN/workbench.zh-CN.ts instead. texts.test.ts checks that the languages match.
import i18next from 'i18next';
import { initReactI18next } from 'react-i18next';
import type { Language, TranslatedLanguage } from '#lib/base/languages.ts';
import * as en from './en/index.ts';
import type * as later from './en/later.ts';

export { LANGUAGES, type Language } from '#lib/base/languages.ts';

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

type Bundle = Readonly<Record<string, object>>;

interface Downloads {
  /** Loads the language's `index.ts`. It has every namespace, unless some are split off to shorten the download, as in Chinese. */
  readonly common: () => Promise<Bundle>;
  /** Loads the namespaces that a reader of an explainer does not need. */
  readonly workbench?: () => Promise<Bundle>;
}

const BUNDLES: Readonly<Record<TranslatedLanguage, Downloads> & Partial<Record<string, Downloads>>> = {
  'zh-CN': { common: () => import('./zh-CN/index.ts'), workbench: () => import('./zh-CN/workbench.zh-CN.ts') },
};

let needsWorkbench = true;

async function loadTexts(language: string): Promise<void> {
  const loaders = BUNDLES[language];
  if (!loaders) return;

  const bundles = await Promise.all([loaders.common(), (needsWorkbench && loaders.workbench?.()) || {}]);
  for (const bundle of bundles) for (const [area, texts] of Object.entries(bundle)) i18next.addResourceBundle(language, area, texts);
}

/** Leaves out the texts of the editor, the terminal and lessons, until `loadWorkbenchTexts` is called. */
export function deferWorkbenchTexts(): void {
  needsWorkbench = false;
}

export async function loadWorkbenchTexts(): Promise<void> {
  if (needsWorkbench) return;

  needsWorkbench = true;
  await loadTexts(i18next.language);
}

/** Loads a language and switches to it, re-rendering all translated components. If loading fails, the current language stays. */
export async function setLanguage(language: Language): Promise<void> {
  if (!i18next.isInitialized) startTranslations();
  if (i18next.language === language) return;

  await loadTexts(language);
  await i18next.changeLanguage(language);
}
