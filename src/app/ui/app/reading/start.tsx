// Starts the page of an explainer. It has no editor, and opens none of the user's clusters or files.
import { loadBasicFonts } from '../../kit/fonts/index.ts';
import '../../kit/tokens.css';
import '../../kit/base.css';
import i18next from 'i18next';
import { StrictMode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { EXPLAINER_IDS } from '#app/explainers/contents.ts';
import { type Explainer, paragraphsOf } from '#app/explainers/explainer.ts';
import { loadExplainer } from '#app/explainers/load.ts';
import en from '#app/i18n/en/explainer.ts';
import { addIds } from '#app/lessons/stored-progress.ts';
import { isEmbedded } from '#app/state/embed.ts';
import { isCheckAddressed, isStaticPage, pageAddress, staticLanguage } from '#app/state/reading.ts';
import { watchForReplacement, watchOfflineCopy } from '#app/state/release.ts';
import { worker } from '#app/state/world.ts';
import { setKnobValues } from '../../actions/knobs.ts';
import { addressedValues, keepStopInAddress } from '../../features/explainers/address.ts';
import { requestHandout } from '../../features/explainers/Handout.tsx';
import { openExplainer, useReader } from '../../features/explainers/reader.ts';
import { initialPreferences } from '../../kit/initial-preferences.ts';
import { startPreferences } from '../../kit/preferences.ts';
import { enableStyles } from '../first-styles.ts';
import { ReloadBanner } from '../ReloadBanner.tsx';
import { markFirstPictureComplete, whenPictureIsReady } from './picture-ready.ts';
import { preloadParagraph } from './preload.ts';
import { ReadingPage } from './ReadingPage.tsx';
import { findStill, leaveStaticText, loadFirstStyles } from './static-page.ts';

/** Returns the index of the paragraph that `?stop=` names, or of the nearest one. The closing question has the last one's picture. */
function addressedParagraph(explainer: Explainer): number {
  if (isCheckAddressed()) return paragraphsOf(explainer).length - 1;

  const stop = Number.parseInt(new URLSearchParams(globalThis.location.search).get('stop') ?? '') || 1;
  return Math.max(1, Math.min(stop, paragraphsOf(explainer).length)) - 1;
}

/** Counts the explainer as read at its last paragraph, unless the address has jumped to the closing question. */
function recordReading(explainer: Explainer): void {
  const last = paragraphsOf(explainer).length - 1;
  useReader.subscribe(({ paragraph }) => {
    if (paragraph === last && !isCheckAddressed()) addIds('read', [explainer.id]);
  });
}

/** Resolves once the first picture is complete. The code of the later stops is requested then. */
async function startPicture(root: HTMLElement, explainer: Explainer): Promise<void> {
  const addressed = addressedParagraph(explainer);
  const paragraph = isStaticPage ? leaveStaticText(addressed) : addressed;
  setKnobValues(addressedValues(paragraphsOf(explainer)[paragraph]));
  keepStopInAddress(paragraphsOf(explainer));
  recordReading(explainer);
  preloadParagraph(explainer, paragraph);
  await openExplainer(explainer, paragraph);
  await whenPictureIsReady(root).finally(markFirstPictureComplete);

  for (const index of paragraphsOf(explainer).keys()) preloadParagraph(explainer, index);
}

/** A reader downloads no offline copy, but is offered the new release of one that the full page has made. */
function watchForNewRelease(): void {
  if (import.meta.env.DEV || isEmbedded) return;

  watchForReplacement();
  void watchOfflineCopy();
}

/** With `?presenter=on`, the explainer is presented instead. */
export async function startReadingPage(root: HTMLElement, id: string): Promise<void> {
  if (initialPreferences(globalThis.location.search, () => undefined, undefined).presenter && !isEmbedded)
    return globalThis.location.replace(pageAddress({ demo: id, presenter: 'on' }));

  // Start the worker now, so that it downloads while the page is drawn.
  worker();

  const loading = EXPLAINER_IDS.includes(id) ? loadExplainer(id).catch(() => 'notLoaded' as const) : ('unknown' as const);
  if (isStaticPage) await loadFirstStyles();
  else enableStyles();

  await startPreferences();
  i18next.addResourceBundle('en', 'explainer', en);
  loadBasicFonts();

  const explainer = await loading;
  if (staticLanguage && (explainer === 'notLoaded' || i18next.language !== staticLanguage)) {
    // The static text stays, which is better than an error or another language in its place.
    document.documentElement.lang = staticLanguage;
    throw new Error(`the explainer ${id} or its language could not be downloaded`);
  }

  watchForNewRelease();
  // The page itself reports a picture that has failed.
  if (typeof explainer === 'object') startPicture(root, explainer).catch(() => undefined);
  addEventListener('beforeprint', () => flushSync(requestHandout));

  const page = (
    <StrictMode>
      <ReadingPage id={id} explainer={explainer} still={findStill(root)} />
      <ReloadBanner />
    </StrictMode>
  );
  flushSync(() => createRoot(root).render(page));
}
