import { LANGUAGES, type Language } from '#lib/base/languages.ts';

/** Builds a table with a value for every language. */
export function inEachLanguage<Value>(valueIn: (language: Language) => Value): Record<Language, Value> {
  return Object.fromEntries(LANGUAGES.map((language) => [language, valueIn(language)])) as Record<Language, Value>;
}
