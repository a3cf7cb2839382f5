import { readFileSync } from 'node:fs';
import { expect, expectAccessible, test } from './support.ts';
import { captionOf, openLessonAt, openWorld, writeFile } from './world.ts';

const SOUND = readFileSync(new URL('../src/testing/diagnosis/fixtures/ingress-404-no-host.yaml', import.meta.url), 'utf8');
const LOCAL_IMAGE = readFileSync(new URL('../src/testing/diagnosis/fixtures/local-image-never.yaml', import.meta.url), 'utf8');
const WRONG_PORT = SOUND.slice(0, SOUND.lastIndexOf('---')).replace('targetPort: 80', 'targetPort: 8080');

test('a finding is counted and underlined until its fix is applied', async ({ page }) => {
  const apply = async (): Promise<void> => {
    await page.getByTestId('apply').click();
    await page.getByTestId('skip-to-result').click();
  };
  await openWorld(page);
  await writeFile(page, WRONG_PORT);
  await apply();
  await expect(page.getByTestId('problem-count')).toHaveText('1 problem');
  await expect.poll(() => captionOf(page)).toContain('Requests through Service menu can fail');
  await expect(page.getByText('its pods listen on 80')).toHaveCount(1);
  await expect(page.locator('.squiggly-error')).toHaveCount(1);
  await page.getByTestId('finding-kubectl').click();
  await expect(page.getByTestId('finding-commands')).toContainText('kubectl describe service menu');
  await expect(page.getByTestId('finding-fix')).toHaveText('Change to 80');
  await expectAccessible(page, '[data-testid="file-findings"]');
  await page.getByTestId('finding-fix').click();
  await expect(page.getByTestId('finding-changed')).toBeVisible();
  await apply();
  await expect(page.getByTestId('problem-count')).toHaveCount(0);
  await expect(page.locator('.squiggly-error')).toHaveCount(0);

  await writeFile(page, LOCAL_IMAGE);
  await apply();
  await expect(page.getByTestId('finding-run')).toHaveText('Run minikube image load kiosk-api');
  await expect(page.getByTestId('problem-count')).toHaveText('1 note');
  await page.getByTestId('finding-run').click();
  await page.getByTestId('skip-to-result').click();
  await expect(page.getByTestId('terminal-entry').last()).toContainText('loaded a stand-in');
  await expect(page.getByTestId('problem-count')).toHaveCount(0);

  await page.getByTestId('monaco-editor').click();
  await page.keyboard.press('Tab');
  await expect(page.getByTestId('editor-exit')).toContainText('Esc');
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('monaco-editor').locator(':focus')).toHaveCount(0);
  await expect(page.getByTestId('editor-exit')).toBeEmpty();
});

test('a troubleshooting lesson shows the cause only on request', async ({ page }) => {
  await openLessonAt(page, '?lesson=detective');
  await page.getByTestId('problem-count').click();
  await expect(page.getByTestId('show-cause')).toBeVisible();
  await expect(page.getByTestId('finding')).toHaveCount(0);
  await page.getByTestId('show-cause').click();
  await expect(page.getByTestId('findings').getByTestId('finding').first()).toBeVisible();
  await expectAccessible(page, '[data-testid="findings"]');
});

test.describe('on a touch screen', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the text field underlines the field at fault', async ({ page }) => {
    await openWorld(page);
    await page.getByTestId('panel-tab-editor').tap();
    await page.getByTestId('plain-editor').fill(WRONG_PORT);
    await page.getByTestId('apply').tap();
    await page.getByTestId('skip-to-result').tap();
    await page.getByTestId('panel-tab-editor').tap();
    await expect(page.getByTestId('field-underline')).toHaveText('8080');
  });
});
