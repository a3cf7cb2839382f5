/** The languages of the page and the commands. After you add one, the type checker lists the tables that lack its texts. */
export const LANGUAGES = ['en', 'zh-CN'] as const;
export type Language = (typeof LANGUAGES)[number];

/** The language of the first download and of the simulator's messages. It is shown wherever a translation is missing. */
export const SOURCE_LANGUAGE = 'en';
export type TranslatedLanguage = Exclude<Language, typeof SOURCE_LANGUAGE>;

/** A text from saved work, which lacks the languages that were added after it was saved. */
export type SavedText = Readonly<Record<typeof SOURCE_LANGUAGE, string> & Partial<Record<TranslatedLanguage, string>>>;

const withoutRegion = (tag: string): string | undefined => tag.toLowerCase().split('-')[0];

/** Chooses the language for a tag: `zh-TW` gives `zh-CN`, and a language that the page lacks gives English. */
export const closestLanguage = (tag: string): Language =>
  LANGUAGES.find((each) => each === tag) ?? LANGUAGES.find((each) => withoutRegion(each) === withoutRegion(tag)) ?? SOURCE_LANGUAGE;
