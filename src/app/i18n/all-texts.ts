// Every text of every language, for the commands, the build and the tests. The page must not import this module.
import type { Language } from '#lib/base/languages.ts';
import * as first from './en/index.ts';
import * as later from './en/later.ts';
import * as zhCN from './zh-CN/all.ts';

type PluralKey = `${string}_${'zero' | 'one' | 'two' | 'few' | 'many' | 'other'}`;

/** Has the keys of an English text group. Plural forms differ between languages, so texts.test.ts checks those. */
type Translated<English> = English extends string
  ? string
  : { readonly [Key in keyof English as Exclude<Key, PluralKey>]: Translated<English[Key]> };

export const ALL_TEXTS: Readonly<Record<Language, Translated<typeof first & typeof later>>> = {
  en: { ...first, ...later },
  'zh-CN': { ...zhCN },
};
