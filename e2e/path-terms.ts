/** Checks that the picture shows no term of the glossary before the core path has introduced it. */
import type { Page } from '@playwright/test';
import { COMPONENT_TERMS, placeName, termsExplainedAt, termsKnownAt, unexplainedTerms } from '#testing/path-terms.ts';
import type { Place } from '#testing/path-texts.ts';
import { closestLanguage } from '#lib/base/languages.ts';
import { expect } from './support.ts';

/** Real output and YAML, which the page sets in these elements, may use any term. */
const VERBATIM = 'pre, samp';

/** Lists the texts that are drawn in an element, apart from those in `skipped`. It runs in the page. */
function drawnLines(root: Element, skipped: string): string[] {
  const lines = new Map<Element, string>();
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);

  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const parent = node.parentElement;
    const isDrawn = parent?.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && !parent.closest('.sr-only, title');
    if (parent && isDrawn && !parent.closest(skipped)) lines.set(parent, `${lines.get(parent) ?? ''}${node.textContent}`);
  }
  return [...new Set(lines.values())];
}

/** Returns the lines of text in an explainer's picture, or in a lesson's view. */
export function pictureLines(page: Page, place: Place): Promise<readonly string[]> {
  const picture = 'topic' in place ? page.getByTestId('explainer-stage') : page.locator('#view-panel');
  return picture.evaluate(drawnLines, VERBATIM);
}

/** Call this once a stop has played, or once a task is done. Both count from 1. */
export async function expectIntroducedTerms(page: Page, place: Place): Promise<void> {
  const language = closestLanguage((await page.locator('html').getAttribute('lang')) ?? '');
  const known = termsKnownAt(place);
  const explainedHere = termsExplainedAt(place, language);

  const early = (await pictureLines(page, place)).flatMap((line) =>
    unexplainedTerms(line, known, language)
      .filter((term) => !COMPONENT_TERMS.has(term) && !explainedHere.includes(term))
      .map((term) => `${term}: ${line}`),
  );
  expect.soft(early, `terms in the picture of ${placeName(place)}`).toEqual([]);
}
