// Gives the ready lectures on a projector with the clicker alone, and measures each screen as the back row sees it.
import { READY_LECTURES } from '#app/lectures/lecture.ts';
import { openLecture, press, screenOf } from './lecture-screens.ts';
import { type SlideWords, backRowFaults, measureSlide } from './slide-words.ts';
import { expect, test } from './support.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const demoOf = (screen: string) => screen.split(' ')[0];

for (const [id, demos] of Object.entries(READY_LECTURES))
  test(`the lecture ${id} is given with PageDown, and PageUp leads back across each join`, async ({ page }) => {
    test.setTimeout(900_000);
    await openLecture(page, id);

    const screens = new Map<string, SlideWords>();
    for (let screen = await screenOf(page); ;) {
      screens.set(screen, await measureSlide(page));
      if (screen.includes('-end-')) break;

      const next = await press(page, 'PageDown');
      if (demoOf(next) !== demoOf(screen)) expect([await press(page, 'PageUp'), await press(page, 'PageDown')]).toEqual([screen, next]);
      screen = next;
    }

    await test.info().attach('screens', { body: JSON.stringify([...screens], undefined, 1) });
    expect([...new Set([...screens.keys()].map(demoOf))]).toEqual(demos);
    expect([...screens].flatMap(([screen, words]) => backRowFaults(words).map((fault) => `${screen}: ${fault}`))).toEqual([]);
  });
