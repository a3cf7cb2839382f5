import { practise } from './decisions.ts';
import { test } from './journey.ts';
import { expect, expectAccessible, openPage } from './support.ts';

test('the student places a queue by dragging and by keyboard, and is compared with the scheduler', async ({ page }) => {
  await openPage(page, '?view=scheduling');
  await practise(page, 'open-game');
  const target = (pod: string, node: string) => page.getByRole('button', { name: `Place ${pod} on ${node}` });
  const feedback = page.getByTestId('game-feedback');
  await page.getByTestId('game-pod').dragTo(target('web-1', 'node-1'));
  await target('web-2', 'node-1').press('Enter');
  await expect(feedback).toContainText('node-2 / node-3 scored 25 more');
  await expect(target('web-3', 'node-1')).toBeFocused();
  await page.keyboard.press('Space');
  await target('cache', 'node-1').click();
  await expect(feedback).toContainText('The pod requests 5Gi memory; 6Gi of 8Gi is already allocated. NodeResourcesFit');
  await expectAccessible(page, '[data-testid=game]');
  await page.getByTestId('game-skip').click();
  await expect(feedback).toContainText('can still take cache');
  await target('cache', 'node-2').click();
  await target('db', 'node-3').click();
  await expect(page.getByTestId('game-student')).toContainText('5 of 5 placed');
  await expect(page.getByTestId('game-scheduler')).toContainText('Pending: db');
  await expectAccessible(page, '[data-testid=game]');
  await page.getByTestId('game-leave').click();
  await expect(page.getByTestId('scheduling-practise')).toBeFocused();
});

test('a link opens a generated round, and a wrong answer opens the deciding step', async ({ page }) => {
  await openPage(page, '?view=scheduling&game=filter&round=7');
  for (const node of ['node-1', 'node-2', 'node-3']) await page.getByTestId(`game-pick-${node}`).press('Enter');
  await expectAccessible(page, '[data-testid=game]');

  await page.getByTestId('game-check').press('Enter');
  await expect(page.getByTestId('game-feedback')).toContainText(/Not quite\. node-\d passes every filter/);
  await expect(page.getByTestId('game-solution').locator('[data-verdict=rejected]').first()).toBeVisible();
  await expect(page.getByTestId('game-choice-node-1')).toHaveText('✕ your choice');
  await expectAccessible(page, '[data-testid=game]');

  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/game=filter&round=8/);
  await page.getByTestId('game-number').fill('0');
  await expect(page.getByTestId('game').getByRole('alert')).toContainText('whole number from 1');

  await page.getByTestId('game-topic').selectOption('preempt');
  await expect(page.getByTestId('game-feedback')).toContainText('Which pods are preempted');
  await expectAccessible(page, '[data-testid=game]');
  await page.getByTestId('game-leave').click();
  await expect(page).not.toHaveURL(/game=/);
});
