import { revealed } from './cards.ts';
import { openForm, openPanel } from './decisions.ts';
import { steps, test } from './journey.ts';
import { chooseItem, expect, expectAccessible, openPage, settled } from './support.ts';
import { applyAndRun, openMessages, openWorld, pause, pods } from './world.ts';

test(
  'languages and the keyboard',
  steps({
    'the keyboard steps, seeks and opens the shortcut sheet': async (page) => {
      await openMessages(page);
      await applyAndRun(page, 3);
      await pause(page);
      await page.keyboard.press('Escape');
      const canvas = page.getByTestId('timeline-canvas');
      // A step that was under way at the pause may still move the playhead, so seek before reading its position.
      await page.keyboard.press('Home');
      await expect(canvas).toHaveAttribute('aria-valuenow', '0');
      const end = Number(await canvas.getAttribute('aria-valuemax'));
      expect(end).toBeGreaterThan(0);
      await page.keyboard.press('End');
      await expect(canvas).toHaveAttribute('aria-valuenow', String(end));
      await page.keyboard.press('ArrowLeft');
      await expect.poll(async () => Number(await canvas.getAttribute('aria-valuenow'))).toBeLessThan(end);
      await page.keyboard.press('?');
      await expect(page.getByRole('dialog')).toBeVisible();
      await page.keyboard.press('Escape');
    },
    'the page speaks English and Chinese, and remembers the choice': async (page) => {
      await expect(page.getByTestId('play')).toHaveText('Play');
      await chooseItem(page, 'language');
      await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
      await expect(page.getByTestId('play')).toHaveText('播放');
      await page.reload();
      await expect(page.getByTestId('play')).toHaveText('播放');
    },
  }),
);

for (const [language, theme] of [
  ['en', 'light'],
  ['zh-CN', 'dark'],
] as const) {
  test(
    `axe finds nothing in ${language}, ${theme}`,
    steps({
      'in an empty cluster': async (page) => {
        await openPage(page, `?level=messages&lang=${language}&theme=${theme}&view=scheduling`);
        await expect(page.getByTestId('scheduling')).toBeVisible();
        await expect(page.getByTestId('clock')).not.toHaveAttribute('data-exact', '0:00.000');
        await expectAccessible(page);
        await page.getByTestId('view-tab-flow').click();
        await expect(page.getByTestId('node-node-3')).toHaveAttribute('data-state', 'ready');
        await expectAccessible(page);
      },
      'with pods and the inspector': async (page) => {
        await applyAndRun(page, 3);
        await pods(page, 'Running').first().click();
        await expect(page.getByTestId('inspector')).toBeVisible();
        await settled(page);
        await expectAccessible(page);
      },
      'in each part of the scheduling view': async (page) => {
        await (await revealed(page, 'open-scheduling-card')).click();
        await page.getByTestId('decision').press('End');
        await expect(page.locator('[data-row=bind]')).toBeVisible();
        await settled(page);
        await expectAccessible(page);
        await openPanel(page, 'configuration');
        await expectAccessible(page, '[data-testid=scheduling]');
        await page.getByTestId('scheduling-back').click();
        await openForm(page);
        await expect(page.getByTestId('what-if')).toBeVisible();
        await expectAccessible(page, '[data-testid=scheduling]');
      },
    }),
  );
}

test('an unreadable link is reported, and the page is not blank', async ({ page }) => {
  await openPage(page, '#s=thisisnotasession');
  await expect(page.getByTestId('notice')).toContainText('cannot be read');
  await expect(page.getByTestId('stage')).toBeVisible();
});

test.describe('without a connection', () => {
  test.use({ expectedErrors: ['Failed to load resource', 'dynamically imported module'] });

  test('a part that cannot be loaded says so, and is there when the page is loaded again', async ({ page }) => {
    await page.route(/TerminalPanel.*\.js/, (route) => route.abort());
    await openWorld(page);
    await page.keyboard.press('Control+Backquote');
    await expect(page.getByTestId('panel-terminal').getByTestId('not-loaded')).toBeVisible();
    await page.unroute(/TerminalPanel.*\.js/);
    // Some browsers cache a failed script load until the page is reloaded.
    await page.getByRole('button', { name: 'Reload' }).click();
    await expect(page.getByTestId('panel-terminal').getByTestId('terminal')).toBeVisible();
  });

  test('a page that cannot be loaded is not blank', async ({ page }) => {
    await page.route(/assets\/first.*\.js/, (route) => route.abort());
    await page.goto('./');
    await expect(page.getByRole('link', { name: 'Reload' })).toBeVisible();
  });
});
