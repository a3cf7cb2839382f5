// Opens an explainer or the diagram kit's gallery in a browser, and draws its stills.
import { resolve } from 'node:path';
import type { BrowserContextOptions, Page } from '@playwright/test';
import { buildSync } from 'esbuild';
import type { Language } from '#app/i18n/index.ts';
import type { StillLayout } from '../../tools/still-files.ts';
import { expectStop } from '../explainer-stops.ts';
import type * as drawing from './drawing/draw.ts';
import { withBothThemes } from './themes.ts';

const SCREENS = { wide: { width: 1366, height: 768 }, phone: { width: 390, height: 844 } } as const;

export const STILL_CONTEXT = {
  viewport: SCREENS.wide,
  locale: 'en-GB',
  colorScheme: 'light',
  reducedMotion: 'reduce',
  serviceWorkers: 'block',
} as const satisfies BrowserContextOptions;

export const GALLERY_STILL = 'gallery.svg';

const PICTURE = '[data-testid=explainer-stage]';
/** The view with its lanes or its explorer, without the commands below it. */
const VIEW = `${PICTURE} div:has(> #panel-stage)`;
const READY_TIMEOUT_MS = 180_000;
const QUIET_FRAMES = 12;
/** Only the first stop reports when its view has arrived and has its data, so a later one must stand still for longer. */
const LATER_STOP_QUIET_FRAMES = 60;

let drawingScript: string | undefined;

async function addDrawingScript(page: Page): Promise<void> {
  const entryPoints = [resolve(import.meta.dirname, 'drawing/draw.ts')];
  drawingScript ??= buildSync({ entryPoints, bundle: true, write: false, globalName: 'drawing' }).outputFiles[0]?.text;
  await page.evaluate(`${drawingScript}; globalThis.drawing = drawing; undefined`);
}

/** Runs in the page. It waits until the fonts have arrived, and the element has not changed for several frames. */
async function drawWhenQuiet(
  root: Element,
  { id, neededFrames }: { readonly id: string; readonly neededFrames: number },
): Promise<{ readonly light: drawing.Drawing; readonly dark: drawing.Drawing }> {
  const maxFrames = 600;
  let quietFrames = 0;
  const observer = new MutationObserver(() => void (quietFrames = 0));
  observer.observe(root, { subtree: true, childList: true, attributes: true, characterData: true });
  for (let frame = 0; quietFrames < neededFrames && frame < maxFrames; frame++, quietFrames++) {
    await document.fonts.ready;
    await new Promise(requestAnimationFrame);
  }
  observer.disconnect();

  const { draw } = (globalThis as unknown as { readonly drawing: typeof drawing }).drawing;
  function drawIn(theme: string): drawing.Drawing {
    document.documentElement.dataset['theme'] = theme;
    // A transition with a delay would keep the other theme's colour.
    for (const animation of root.getAnimations({ subtree: true })) animation.finish();
    return draw(root, id);
  }
  return { dark: drawIn('dark'), light: drawIn('light') };
}

async function drawStill(page: Page, selector: string, id: string, neededFrames = QUIET_FRAMES): Promise<string> {
  const { light, dark } = await page.locator(selector).evaluate(drawWhenQuiet, { id, neededFrames });
  return withBothThemes(id, light, dark);
}

async function openExplainer(page: Page, id: string, language: Language, layout: StillLayout): Promise<void> {
  await page.setViewportSize(SCREENS[layout]);
  await page.goto(`./?explain=${id}&stop=1&lang=${language}`);
  await page.locator(`${PICTURE}[data-complete], [data-testid=explainer-failure]`).first().waitFor({ timeout: READY_TIMEOUT_MS });

  const failures = await page.getByTestId('explainer-failure').allTextContents();
  if (failures.length > 0) throw new Error(`the first stop has no picture: ${failures.join(' ')}`);
  await addDrawingScript(page);
}

/** Each language has its own visit. After a switch of language, some pictures keep their scale for a while. */
export async function wideStill(page: Page, id: string, language: Language): Promise<string> {
  await openExplainer(page, id, language, 'wide');
  return drawStill(page, PICTURE, 'wide');
}

/** Runs in the page. */
const hasScrollingPart = (root: Element): boolean =>
  [...root.querySelectorAll('*')].some(
    (part) =>
      (part.scrollHeight > part.clientHeight || part.scrollWidth > part.clientWidth) && /auto|scroll/.test(getComputedStyle(part).overflow),
  );

/** Goes on from `wideStill`. A picture that scrolls is opened again, because only a new one scrolls to its subject. */
export async function phoneStill(page: Page, id: string, language: Language): Promise<string> {
  await page.setViewportSize(SCREENS.phone);
  const still = await drawStill(page, PICTURE, 'phone');
  if (!(await page.locator(PICTURE).evaluate(hasScrollingPart))) return still;

  await openExplainer(page, id, language, 'phone');
  return drawStill(page, PICTURE, 'phone');
}

/** Goes on from `phoneStill` to a later stop, counted from 1, which spares a visit and the start of another cluster. */
export async function thumbnailStill(page: Page, stop: number): Promise<string> {
  await page.setViewportSize(SCREENS.wide);

  // A real click would scroll the text, and scrolling may choose another paragraph.
  const paragraph = page.getByTestId('explainer-stop').nth(stop - 1);
  await paragraph.getByRole('heading').first().dispatchEvent('click');

  const figure = `[data-testid=explainer-figure][data-stop="${stop}"]`;
  await page.locator(figure).waitFor();
  if (await page.locator(`${figure}[data-asking]`).isVisible()) await paragraph.getByTestId('poll-skip').dispatchEvent('click');
  await page.locator(`${figure}:not([data-asking])`).waitFor();

  await expectStop(page, stop);
  const still = await drawStill(page, VIEW, 'thumbnail', LATER_STOP_QUIET_FRAMES);
  if (!(await page.getByTestId('trials').isVisible())) return still;

  // The trials may have begun only after the first wait for them.
  await expectStop(page, stop);
  return drawStill(page, VIEW, 'thumbnail');
}

/** The build leaves the gallery out, and the development server would first bundle the whole page. So the gallery is bundled alone. */
export async function openGallery(page: Page): Promise<void> {
  const { outputFiles } = buildSync({
    stdin: {
      contents: "import { startGallery } from './start-gallery.tsx'; startGallery(document.getElementById('root'));",
      resolveDir: resolve(import.meta.dirname, '../../src/app/ui/app'),
    },
    bundle: true,
    write: false,
    outdir: 'gallery',
    format: 'esm',
    jsx: 'automatic',
    loader: { '.woff2': 'dataurl' },
    define: { 'process.env.NODE_ENV': '"production"', 'import.meta.env': '{}' },
    logLevel: 'error',
  });

  const html = '<!doctype html><html lang="en"><meta charset="utf-8"><link rel="icon" href="data:,"><div id="root"></div></html>';
  await page.route('**/gallery.html?*', (route) => route.fulfill({ contentType: 'text/html', body: html }));
  await page.setViewportSize(SCREENS.wide);
  await page.goto('./gallery.html?lang=en');
  for (const { path, text } of outputFiles) if (path.endsWith('.css')) await page.addStyleTag({ content: text });
  for (const { path, text } of outputFiles) if (path.endsWith('.js')) await page.addScriptTag({ content: text, type: 'module' });

  await page.getByTestId('gallery').waitFor();
  await page.addStyleTag({ content: '[data-testid=gallery] { height: auto; flex: none }' });
  await addDrawingScript(page);
}

export const galleryStill = (page: Page): Promise<string> => drawStill(page, '[data-testid=gallery]', 'gallery');
