// The English advice texts load with this module. The Chinese ones are in that language's bundle.
import i18next, { type TFunction } from 'i18next';
import en from '#app/i18n/en/advice.ts';
import { type Language, startTranslations } from '#app/i18n/index.ts';

startTranslations();
i18next.addResourceBundle('en', 'advice', en);

let chosen: Language | undefined;

export const adviceLanguage = (): string => chosen ?? i18next.language;

export const adviceText = ((key: never, values: never) =>
  i18next.getFixedT(adviceLanguage(), 'advice')(key, values)) as TFunction<'advice'>;

/** Gives advice in a language that need not be the page's. `advise` must be synchronous, and that language's texts loaded. */
export function inLanguage<Result>(language: Language, advise: () => Result): Result {
  chosen = language;
  try {
    return advise();
  } finally {
    chosen = undefined;
  }
}
