import { test } from './journey.ts';
import { expect, expectAccessible } from './support.ts';
import { openLessonAt, setSpeed } from './world.ts';

test('the end of the core path says so, and the course page leads with that path', async ({ page }) => {
  const card = { lesson: 'first-pod', revision: 2, task: 1, prediction: 0, streak: 0, reviews: 0, dueAt: 1 };
  await openLessonAt(page, '?lesson=will-it-survive&lang=en');
  await page.evaluate((cards) => localStorage.setItem('wheelhouse.lessons.review', cards), JSON.stringify([card]));
  await setSpeed(page, 'beats 256');
  for (const option of ['Some visits, and all the data', 'Visits fail for some seconds']) {
    await page.getByRole('button', { name: option }).click();
    await page.getByRole('button', { name: 'Find out' }).click();
  }
  for (const [index, hints] of [1, 2, 2].entries()) {
    await expect(page.getByTestId('lesson')).toContainText(`Task ${index + 1} of 4`);
    for (let shown = 0; shown < hints; shown++) {
      await page.getByTestId('lesson-hint').click();
      await expect(page.getByTestId('lesson-hint-text')).toBeVisible();
    }
    await page.getByTestId('lesson-show').click();
    await page.getByTestId('lesson-next').click();
  }
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.getByTestId('lesson-option-0').click();
  await page.getByTestId('lesson-next').click();
  await expect(page.getByTestId('lesson-debrief')).toContainText('the end of the core path');
  for (const testId of ['lesson-debrief', 'lesson-again']) await expect(page.getByTestId(testId)).toBeInViewport({ ratio: 1 });

  await expect(page.getByTestId('lesson-ability')).toContainText('You can now: Try an application against failures');
  await expect(page.getByTestId('lesson-core-place')).toContainText(/lesson 19 of \d+, with 1 finished/);
  await expect(page.getByTestId('lesson-due')).toContainText('Due for review: 1 from “A first pod”');
  await expectAccessible(page, '[data-testid=lesson]');

  await page.getByTestId('lesson-review').click();
  await page.getByTestId('review-option-1').click();
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('lesson-due')).toContainText('Your next review is due on');

  await page.getByTestId('lesson-choose').click();
  await expect(page.getByTestId('course-next')).toContainText('A first pod');
  await expect(page.getByTestId('core-first-pod')).toBeInViewport();
  await expectAccessible(page, '[data-testid=course-core]');
  await page.getByTestId('core-yaml-and-objects').click();
  await expect(page).toHaveURL(/lesson=yaml-and-objects/);
});

test('the first lesson shows a button on hover or focus, a part once a step has used it, and no veth or cgroups', async ({ page }) => {
  const expectOpacity = async (opacity: string, ...testIds: string[]) => {
    for (const testId of testIds) await expect(page.getByTestId(testId)).toHaveCSS('opacity', opacity);
  };
  await openLessonAt(page, '?lesson=first-pod&lang=en');
  await expectOpacity('0', 'power-node-1', 'open-explorer-api', 'component-csi-controller', 'part-cni/node-2');

  await page.getByTestId('node-node-1').hover();
  await expectOpacity('1', 'power-node-1', 'part-cni/node-1');
  await expectOpacity('0', 'power-node-2', 'open-explorer-api');
  await page.getByTestId('open-explorer-api').focus();
  await expectOpacity('1', 'open-explorer-api');

  await setSpeed(page, 'beats 16');
  await page.getByTestId('apply').click();
  await expect(page.getByTestId('lesson-learned')).toBeVisible();
  await expect(page.getByTestId('narrator')).toContainText('running on node-2');
  await expectOpacity('1', 'part-cni/node-2');
  await expectOpacity('0', 'part-cni/node-1', 'part-kube-proxy/node-2');

  await page.getByTestId('view-tab-node').click();
  await page.getByTestId('node-view-pick').selectOption('node-2');
  await expect(page.getByTestId('sandbox-container')).toBeVisible();
  await expect(page.getByTestId('node-view')).not.toContainText(/veth|cgroup/);
});
