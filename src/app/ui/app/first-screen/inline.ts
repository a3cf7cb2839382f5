// The script that shows the first screen. The build bundles it into the head of index.html, so it runs before any file has arrived.
//
// The first screen is a copy of the live page's markup, in each language and layout, in which only the main button works. The live page
// takes over the focus and any press of that button when it replaces the copy.
import { WATCH_META } from '#protocol/watch.ts';
import { TABBED } from '../../kit/breakpoints.ts';
import { type Preferences, initialPreferences, shownTheme } from '../../kit/initial-preferences.ts';
import { enableStyles } from '../first-styles.ts';
import { drawFirstScreen } from './draw.ts';
import { FIRST_SCREEN_ID, MAIN_ACTION, MARKUP_ID, SHOWN_ATTRIBUTE } from './elements.ts';
import { hasVisited, isBareAddress } from './first-visit.ts';
import type { FirstScreen } from './markup.ts';
import { unpackMarkup } from './packing.ts';

function storedPreference(key: string): string | undefined {
  try {
    return localStorage.getItem(`wheelhouse.${key}`) ?? undefined;
  } catch {
    return undefined;
  }
}

function show(screen: HTMLElement, { language, theme }: Preferences): void {
  const firstScreen = unpackMarkup(document.getElementById(MARKUP_ID)?.textContent ?? '') as FirstScreen;
  const markup = firstScreen[language];
  if (!markup) return;

  const root = document.documentElement;
  const button = (): HTMLElement | null => screen.querySelector(MAIN_ACTION);

  const showPress = (): void => {
    screen.dataset['pressed'] = '';
    button()?.setAttribute('aria-disabled', 'true');
    screen.querySelector('[aria-live]')?.replaceChildren(markup.pressed);
  };

  const draw = (): void => {
    const hadFocus = screen.contains(document.activeElement);
    root.toggleAttribute('data-touch', matchMedia(TABBED).matches);
    drawFirstScreen(screen, markup, firstScreen.cluster);
    if (hadFocus) button()?.focus();
    if ('pressed' in screen.dataset) showPress();
  };

  function onKeyDown(event: KeyboardEvent): void {
    if (event.key !== ' ' || !screen.offsetWidth) return;
    // The live page may already listen behind the first screen.
    event.stopImmediatePropagation();
    event.preventDefault();
    showPress();
  }

  root.lang = language;
  root.dataset['theme'] = shownTheme(theme);
  document.title = markup.title;
  enableStyles();
  screen.hidden = false;
  root.toggleAttribute(SHOWN_ATTRIBUTE, true);
  new ResizeObserver(() => screen.isConnected && draw()).observe(screen);

  screen.addEventListener('click', ({ target }) => target === button() && showPress());
  addEventListener('keydown', onKeyDown, true);
}

async function start(): Promise<void> {
  const preferences = initialPreferences(location.search, storedPreference, navigator.language);
  const canRun = location.protocol !== 'file:' && origin !== 'null';
  if (!canRun || !isBareAddress(location) || preferences.presenter || (await hasVisited())) return;

  // The styles and the body are still on their way.
  while (!document.getElementById(FIRST_SCREEN_ID) && document.readyState === 'loading') await new Promise(requestAnimationFrame);

  // The live page removes the element if it has come first.
  const screen = document.getElementById(FIRST_SCREEN_ID);
  if (screen && !document.querySelector(`meta[name="${WATCH_META}"]`)) show(screen, preferences);
}

void start();
