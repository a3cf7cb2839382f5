// Gives the ready lectures on a projector with the clicker alone, and measures each screen as the back row sees it.
import { READY_LECTURES } from '#app/lectures/lecture.ts';
import { openLecture, press, screenOf } from './lecture-screens.ts';
import { type SlideWords, measureSlide } from './slide-words.ts';
import { expect, settled, test } from './support.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const WORDS_MAX = 40;

/** The screens that miss an aim for the back row. A change may lower these counts, and never raise them. */
const KNOWN_MISSES = {
  introduction: { tooManyWords: 7, tooSmall: 18 },
  scheduling: { tooManyWords: 15, tooSmall: 6 },
  traffic: { tooManyWords: 1, tooSmall: 14 },
};

const demoOf = (screen: string) => screen.split(' ')[0];

for (const [id, demos] of Object.entries(READY_LECTURES))
  test(`the lecture ${id} is given with PageDown, and PageUp leads back across each join`, async ({ page }) => {
    test.setTimeout(900_000);
    await openLecture(page, id);

    const screens = new Map<string, SlideWords>();
    for (let screen = await screenOf(page); ;) {
      await settled(page);
      screens.set(screen, await measureSlide(page));
      if (screen.includes('-end-')) break;

      const next = await press(page, 'PageDown');
      if (demoOf(next) !== demoOf(screen)) expect([await press(page, 'PageUp'), await press(page, 'PageDown')]).toEqual([screen, next]);
      screen = next;
    }

    const where = (isMissed: (words: SlideWords) => boolean) => [...screens].filter(([, words]) => isMissed(words));
    const tooManyWords = where(({ pictureWords }) => pictureWords > WORDS_MAX);
    const tooSmall = where(({ smallMatters }) => smallMatters.length > 0);
    await test.info().attach('screens', { body: JSON.stringify([...screens], undefined, 1) });

    expect([...new Set([...screens.keys()].map(demoOf))]).toEqual(demos);
    expect(where(({ cut }) => cut.length > 0).map(([screen, { cut }]) => `${screen}: ${cut.join()}`)).toEqual([]);
    expect(Math.min(...[...screens.values()].map(({ leastPx }) => leastPx))).toBeGreaterThanOrEqual(18);

    const known = KNOWN_MISSES[id as keyof typeof READY_LECTURES];
    expect(tooManyWords.length).toBeLessThanOrEqual(known.tooManyWords);
    expect(tooSmall.length).toBeLessThanOrEqual(known.tooSmall);
  });
