import { clickOnce, presentDemo, stopOf } from './demo-stops.ts';
import { expectStop } from './explainer-stops.ts';
import { expect, expectAccessible, test } from './support.ts';

const SLOW = { timeout: 60_000 };

test.use({ contextOptions: { reducedMotion: 'reduce' } });

test('the keyboard solves a turn, the last try stays, and the link keeps the values', async ({ page }) => {
  await page.goto('./?explain=probes&stop=6&knob.period=99');
  await expectStop(page, 6);
  const stop = page.locator('[data-testid=explainer-stop][aria-current]');
  const [result, turn] = [stop.getByTestId('knob-result'), stop.getByTestId('your-turn')];
  await expect(result).toContainText('caught after 34 s');
  await expect(turn).not.toHaveAttribute('data-met');
  await expect(page.locator('[data-testid=lane][data-name="time allowed"]')).toContainText('34 s');
  await expect(page.getByTestId('goal-parts').locator('li:not([data-met])')).toContainText('within 10 s');

  await stop.getByRole('slider').press('Home');
  await expect(stop.locator('pre')).toContainText('periodSeconds: 2');
  await expect(result).toContainText('never finished starting', SLOW);
  await expect(stop.getByTestId('knob-last-try')).toContainText('caught after 34 s');
  await expect(page.getByTestId('lanes-last-try')).toBeVisible();

  await stop.getByRole('switch').press('Space');
  await expect(stop.locator('pre')).toContainText('startupProbe');
  await expect(turn).toHaveAttribute('data-met', 'true', SLOW);
  await expectAccessible(page);

  await page.reload();
  await expect(turn).toHaveAttribute('data-met', 'true', SLOW);
  await expect(stop.getByRole('switch')).toBeChecked();
});

test('on a phone, the first paragraph is in sight, a question comes before its result, and a machine can be touched', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await page.goto('./?explain=what-is-kubernetes&lang=zh-CN');
  await expectStop(page, 1);
  const stop = page.locator('[data-testid=explainer-stop][aria-current]');
  await expect(stop.locator('> p')).toBeInViewport({ ratio: 0.95 });
  await expect(page.getByTestId('explainer-count')).toHaveText('1 / 6');

  await page.getByTestId('explainer-stop').nth(3).getByRole('heading').click();
  await expect(page.locator('[data-testid=explainer-figure][data-asking][data-status=shown]')).toBeVisible(SLOW);
  await expect(page.getByTestId('cluster-pod')).toHaveCount(1);
  await expect(page.getByTestId('cluster-ghost')).toHaveCount(0);
  await expectAccessible(page);

  await stop.getByTestId('poll-option').last().click();
  await page.getByTestId('cluster-invite').click();
  await expect(page.getByTestId('cluster-ghost')).toHaveCount(1, SLOW);
  await expect(stop.getByTestId('poll-verdict')).toContainText('猜对了', SLOW);

  await page.locator('[data-testid=cluster-machine][data-name=node-2]').getByText('node-2').click();
  await expect(stop.getByTestId('knob-result')).toContainText('node-2 上恰好没有 Pod', SLOW);
});

test('a teacher tries the class’s value, and the clicker goes on from the prepared demo', async ({ page }) => {
  await presentDemo(page, 'services', 'en');
  expect(await clickOnce(page, 'PageDown')).toBe('1-done-0');
  await expect(page.getByTestId('cluster-endpoints')).toContainText('3');

  await page.getByRole('radio', { name: 'app=stie' }).check();
  await expect(page.getByTestId('knob-result')).toContainText('has no endpoints', SLOW);
  await expect(page.getByTestId('demo-lines')).toContainText('app: stie');
  await expect(page.getByTestId('cluster-endpoints')).not.toContainText('3');
  await expectAccessible(page);

  await page.keyboard.press('PageDown');
  await expect.poll(() => stopOf(page), SLOW).toBe('2-done-0');
  await expect(page.getByTestId('cluster-endpoints')).toContainText('3');
  await expect(page.getByTestId('demo-knobs')).toHaveCount(0);
});
