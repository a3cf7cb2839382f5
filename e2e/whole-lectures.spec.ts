// Gives the ready lectures on a projector with the clicker alone, and measures each screen as the back row sees it.
import type { Page } from '@playwright/test';
import { READY_LECTURES } from '#app/lectures/lecture.ts';
import { openLecture, press, screenOf } from './lecture-screens.ts';
import { type SlideWords, backRowFaults, measureSlide } from './slide-words.ts';
import { expect, test } from './support.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const PAGE_KEYS = ['PageDown', 'PageUp'] as const;
const ARROW_KEYS = ['ArrowRight', 'ArrowLeft'] as const;

const demoOf = (screen: string) => screen.split(' ')[0];
const isSlide = (screen: string) => screen.includes('-slide-');
const isJoin = (screen: string, next: string) => demoOf(screen) !== demoOf(next) || isSlide(screen) !== isSlide(next);

/** The pods of a cluster, in any of the views. */
const podsOn = (page: Page) =>
  page.locator('#panel-stage [data-identity], #panel-stage [data-testid=cluster-container], #panel-stage [data-testid^=stored-]');

for (const [id, demos] of Object.entries(READY_LECTURES))
  test(`the lecture ${id} is given with either pair of keys, which lead back across each join`, async ({ page }) => {
    test.setTimeout(900_000);
    await openLecture(page, id);

    const screens = new Map<string, SlideWords>();
    for (let screen = await screenOf(page); ;) {
      screens.set(screen, await measureSlide(page));
      if (screen.includes('-end-')) break;

      // The pairs take turns. A join is crossed three times, and so with both.
      const [[forward], [otherForward, otherBack]] = screens.size % 2 === 0 ? [PAGE_KEYS, ARROW_KEYS] : [ARROW_KEYS, PAGE_KEYS];
      const next = await press(page, forward);
      if (isJoin(screen, next)) expect([await press(page, otherBack), await press(page, otherForward)]).toEqual([screen, next]);

      const opensPart = isSlide(screen) && !isSlide(next) && !next.includes('-end-');
      if (opensPart) await expect.soft(podsOn(page).first(), `${next} opens on an empty cluster`).toBeVisible();
      screen = next;
    }

    await test.info().attach('screens', { body: JSON.stringify([...screens], undefined, 1) });
    expect([...new Set([...screens.keys()].map(demoOf))]).toEqual(demos);
    expect([...screens].flatMap(([screen, words]) => backRowFaults(words).map((fault) => `${screen}: ${fault}`))).toEqual([]);
  });
