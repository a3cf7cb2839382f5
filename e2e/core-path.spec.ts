import { test } from './journey.ts';
import { expect, expectAccessible } from './support.ts';
import { openLessonAt, setSpeed } from './world.ts';

test('the end of the core path says so, and the course page leads with that path', async ({ page }) => {
  await openLessonAt(page, '?lesson=detective&lang=en');
  await setSpeed(page, 'beats 256');
  const hintsPerTask = [2, 1, 2, 1];
  for (const [index, hints] of hintsPerTask.entries()) {
    await expect(page.getByTestId('lesson')).toContainText(`Task ${index + 1} of 4`);
    if (index === 1) {
      await page.getByRole('button', { name: 'The containers restart' }).click();
      await page.getByRole('button', { name: 'Find out' }).click();
    }
    for (let shown = 0; shown < hints; shown++) {
      await page.getByTestId('lesson-hint').click();
      await expect(page.getByTestId('lesson-hint-text')).toBeVisible();
    }
    await page.getByTestId('lesson-show').click();
    await page.getByTestId('lesson-next').click();
  }
  await expect(page.getByTestId('lesson-debrief')).toContainText('the end of the core path');

  await page.getByTestId('lesson-choose').click();
  await expect(page.getByTestId('course-next')).toContainText('A first pod');
  await expect(page.getByTestId('core-first-pod')).toBeInViewport();
  await expectAccessible(page, '[data-testid=course-core]');
  await page.getByTestId('core-yaml-and-objects').click();
  await expect(page).toHaveURL(/lesson=yaml-and-objects/);
});
