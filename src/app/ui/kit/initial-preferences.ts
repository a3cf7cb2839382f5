// Reads the preferences with which the page starts. The script in index.html does so too, so this module imports no library.
import { staticLanguage } from '#app/state/reading.ts';
import { type Language, closestLanguage } from '#lib/base/languages.ts';

export const THEMES = ['system', 'light', 'dark'] as const;
export type Theme = (typeof THEMES)[number];

export interface Preferences {
  readonly language: Language;
  readonly theme: Theme;
  readonly presenter: boolean;
}

export const PARAMETERS: Readonly<Record<keyof Preferences, string>> = { language: 'lang', theme: 'theme', presenter: 'presenter' };

/** Maps a language tag to a UI language. Returns undefined for an empty tag. */
export function languageOf(tag: string | undefined): Language | undefined {
  return tag ? closestLanguage(tag) : undefined;
}

function themeOf(text: string | undefined): Theme | undefined {
  return THEMES.find((theme) => theme === text);
}

function presenterOf(text: string | undefined): boolean | undefined {
  return text === undefined ? undefined : text === 'on' || text === '1' || text === 'true';
}

/** Reads the preferences from an address's parameters, then from storage, then from the browser's languages. */
export function initialPreferences(
  search: string,
  stored: (key: string) => string | undefined,
  browserLanguage: string | undefined,
): Preferences {
  const parameters = new URLSearchParams(search);
  const given = (key: keyof Preferences): string | undefined => parameters.get(PARAMETERS[key]) ?? undefined;
  return {
    language: languageOf(staticLanguage ?? given('language')) ?? languageOf(stored('language')) ?? languageOf(browserLanguage) ?? 'en',
    theme: themeOf(given('theme')) ?? themeOf(stored('theme')) ?? 'system',
    presenter: presenterOf(given('presenter')) ?? presenterOf(stored('presenter')) ?? false,
  };
}

export const darkQuery = (): MediaQueryList => globalThis.matchMedia('(prefers-color-scheme: dark)');

/** The theme that is on screen now. */
export function shownTheme(theme: Theme): 'light' | 'dark' {
  if (theme !== 'system') return theme;
  return darkQuery().matches ? 'dark' : 'light';
}
