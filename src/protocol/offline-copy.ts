// The rules of the offline copy, which the build, the page and the service worker share.
import { LANGUAGES } from '#lib/base/languages.ts';

/** The page asks the service worker for the files of its language with this message. */
export interface LanguageRequest {
  readonly keepLanguage: string;
}

/** Matches `assets/zh-CN-DgGW9NH8.js` or `assets/flow.en-Bq3xLp0a.webp`. Monaco writes the tag in lower case. */
const LANGUAGE_ASSET = new RegExp(String.raw`(?:^|/)assets/(?:[\w-]+\.)?(${LANGUAGES.join('|')})-[\w-]{8}\.[\w.]+$`, 'i');

/** Returns the language, in lower case, of a file that only this language needs. */
export const languageOfFile = (path: string): string | undefined => LANGUAGE_ASSET.exec(path)?.[1]?.toLowerCase();

/** The name of the static page that lists the recipes. */
export const RECIPES_PAGE = 'how';

/** Reads a path such as `explain/en/pause.html`. Returns undefined for any other file, and for the lists of contents and recipes. */
export function staticPageAt(path: string): { readonly language: string; readonly id: string } | undefined {
  const [, language, id] = /^explain\/([\w-]+)\/([\w-]+)\.html$/.exec(path) ?? [];
  return language === undefined || id === undefined || id === 'index' || id === RECIPES_PAGE ? undefined : { language, id };
}
