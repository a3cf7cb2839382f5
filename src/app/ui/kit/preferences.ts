// User preferences: language, theme and presenter mode. URL parameters override stored values, which override browser defaults.
import i18next from 'i18next';
import { create } from 'zustand';
import { type Language, setLanguage } from '#app/i18n/index.ts';
import { explainerOf, isReading, useMode } from '#app/state/mode.ts';
import { readStored, writeStored } from '#app/state/storage.ts';
import { notify } from './notices.ts';
import { SMALL } from './breakpoints.ts';
import { PARAMETERS, type Preferences, type Theme, darkQuery, initialPreferences, shownTheme } from './initial-preferences.ts';
import { useMediaQuery } from './useMediaQuery.ts';
import { editAddress } from '#app/state/address.ts';
import { SOURCE_LANGUAGE } from '#lib/base/languages.ts';

export { type Theme, shownTheme };

/**
 * The scale of presenter mode; keep in sync with tokens.css. Small screens scale less, because legibility in a classroom depends on the
 * text's size relative to the screen.
 */
const PRESENTER_SCALE = { usual: 1.5, small: 1.2 } as const;

function reportMissingLanguage(language: Language): void {
  usePreferences.setState({ language: SOURCE_LANGUAGE });
  const { t } = i18next;
  notify(t('language', { ns: 'errors' }), {
    kind: 'problem',
    action: { label: t('retry', { ns: 'errors' }), run: () => setPreference('language', language) },
  });
}

/** Applies the root attributes and loads the translations. Falls back to English if they cannot be loaded. */
async function show(preferences: Preferences): Promise<void> {
  const root = document.documentElement;
  root.dataset['theme'] = shownTheme(preferences.theme);
  root.dataset['presenter'] = preferences.presenter ? 'on' : 'off';
  await setLanguage(preferences.language).catch(() => reportMissingLanguage(preferences.language));
  root.lang = i18next.language;
  if (!isReading()) document.title = i18next.t('pageTitle', { ns: 'shell' });
}

function dropParameter(key: keyof Preferences): void {
  editAddress(({ searchParams }) => {
    if (searchParams.has(PARAMETERS[key])) searchParams.delete(PARAMETERS[key]);
  });
}

function storedForm(value: Preferences[keyof Preferences]): string {
  return typeof value === 'boolean' ? (value ? 'on' : 'off') : value;
}

export const usePreferences = create<Preferences>()(() => ({ language: SOURCE_LANGUAGE, theme: 'system', presenter: false }));

/** Returns the current UI scale factor. */
export function useUiScale(): number {
  const presenter = usePreferences((state) => state.presenter);
  const isSmall = useMediaQuery(SMALL);
  return presenter ? PRESENTER_SCALE[isSmall ? 'small' : 'usual'] : 1;
}

/** Changes and stores one preference, and removes any conflicting parameter from the URL. */
export function setPreference<K extends keyof Preferences>(key: K, value: Preferences[K]): void {
  usePreferences.setState({ [key]: value });
  writeStored(key, storedForm(value));
  dropParameter(key);
  void show(usePreferences.getState());
}

export const wantedPreferences = (): Preferences =>
  initialPreferences(globalThis.location.search, readStored, globalThis.navigator.language);

/** An explainer is read at the usual size. Presenter mode returns after it. */
const wantsPresenter = (): boolean => !isReading() && wantedPreferences().presenter;

/** Applies the preferences before the first paint and follows the system's theme from then on. */
export async function startPreferences(): Promise<void> {
  usePreferences.setState({ ...wantedPreferences(), presenter: wantsPresenter() });
  useMode.subscribe(({ mode }, before) => {
    if (Boolean(explainerOf(mode)) === Boolean(explainerOf(before.mode))) return;

    usePreferences.setState({ presenter: wantsPresenter() });
    void show(usePreferences.getState());
  });
  darkQuery().addEventListener('change', () => void show(usePreferences.getState()));
  await show(usePreferences.getState());
}

/** Changes the theme without storing it. */
export function showTheme(theme: Theme): void {
  document.documentElement.dataset['theme'] = shownTheme(theme);
  usePreferences.setState({ theme });
}
