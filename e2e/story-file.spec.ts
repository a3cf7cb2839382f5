import type { Locator, Page } from '@playwright/test';
import { steps } from './journey.ts';
import { FILE_START_KEY, expect, expectAccessible, openPage, settled, test } from './support.ts';
import { applyAndPause, openWorld } from './world.ts';

const CONTAINER = 'spec.template.spec.containers[0]';
const mark = (page: Page, path: string): Locator => page.locator(`[data-testid=story-field][data-path="${path}"]`);
const line = (page: Page, text: string): Locator => page.locator('.view-line', { hasText: text });
const topOf = async (locator: Locator): Promise<number> => Math.round((await locator.boundingBox())?.y ?? NaN);

/** Steps without taking the focus from the editor. */
async function stepTo(page: Page, code: string): Promise<void> {
  const narrator = page.locator('[data-testid=narrator][data-step]');
  for (let step = await narrator.getAttribute('data-step'); step !== code; step = await narrator.getAttribute('data-step')) {
    await expect(narrator).not.toHaveAttribute('data-result');
    await page.getByTestId('step').dispatchEvent('click');
    await expect(narrator).not.toHaveAttribute('data-step', step ?? '');
  }
}

test.use({ viewport: { width: 1366, height: 660 } });

test(
  'the file is part of the story',
  steps({
    'a step marks the line that its component reads': async (page) => {
      await openWorld(page);
      await expect(line(page, 'replicas')).toBeVisible();
      await applyAndPause(page);
      await stepTo(page, 'createReplicaSet');
      await expect(mark(page, 'spec.replicas')).toHaveText('controller');
      await settled(page);
      expect(await topOf(mark(page, 'spec.replicas'))).toBe(await topOf(line(page, 'replicas')));
      await expect(page.getByTestId('stored-field-image')).toContainText('ReplicaSet');
      await expect(page.getByTestId('stored-field-nodeName')).toContainText('not yet');
      await expectAccessible(page, '#panel-editor');
    },
    'the editor neither scrolls nor moves the cursor while the student types': async (page) => {
      await line(page, 'replicas').click();
      await page.keyboard.press(FILE_START_KEY);
      await page.keyboard.type('#one');
      await stepTo(page, 'schedule');
      await expect(mark(page, `${CONTAINER}.resources.requests`)).toHaveText('scheduler');
      await settled(page);
      await expect(mark(page, `${CONTAINER}.resources.requests`)).not.toBeInViewport();
      await page.keyboard.type('two');
      await expect(line(page, '#onetwo')).toBeInViewport();
    },
    'otherwise it scrolls to the mark': async (page) => {
      await page.getByTestId('step').focus();
      await stepTo(page, 'start');
      await expect(mark(page, `${CONTAINER}.image`)).toBeInViewport({ ratio: 0.9 });
    },
    'the stored fields fill in, close and open': async (page) => {
      await page.getByTestId('skip-to-result').click();
      await expect(page.getByTestId('story-field')).toHaveCount(0);
      await expect(page.getByTestId('stored-field-nodeName')).toHaveText(/node-\d.*scheduler/);
      await page.getByTestId('stored-fields-toggle').press('Enter');
      await expect(page.getByTestId('stored-field-phase')).toHaveCount(0);
      await page.keyboard.press('Enter');
      await expect(page.getByTestId('stored-field-phase')).toHaveText(/Running.*kubelet/);
    },
    'the first outcome leads to the Cluster view': async (page) => {
      await page.getByTestId('cluster-offer').click();
      await expect(page.getByTestId('cluster-pod')).toHaveCount(3);
      await page.getByTestId('view-tab-flow').click();
    },
    'a sample with a claim is offered next': async (page) => {
      await page.getByTestId('apply-menu').click();
      await page.getByTestId('claim-sample').click();
      await expect(page.getByTestId('file-tab')).toHaveText(['web.yaml', 'volume.yaml']);
      await applyAndPause(page);
      await stepTo(page, 'provisionDynamic');
      await expect(mark(page, 'spec.accessModes')).toHaveText('CSI');
    },
    'a short window has no room for the stored fields': async (page) => {
      await expect(page.getByTestId('stored-fields')).toContainText('diary');
      await page.setViewportSize({ width: 1366, height: 580 });
      await expect(page.getByTestId('stored-fields')).toHaveCount(0);
    },
  }),
);

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('the text field has the marks too, and the offered sample opens in it', async ({ page }) => {
    await page.addInitScript(() => sessionStorage.setItem('wheelhouse.pace', 'beats 0.25'));
    await openPage(page);
    await page.getByTestId('panel-tab-editor').tap();
    await page.getByTestId('apply').tap();
    await stepTo(page, 'schedule');
    await page.getByTestId('panel-tab-editor').tap();
    await expect(mark(page, `${CONTAINER}.resources.requests`)).toBeInViewport({ ratio: 0.9 });
    await page.getByTestId('panel-tab-view').tap();
    await page.getByTestId('skip-to-result').tap();
    await page.getByTestId('panel-tab-editor').tap();
    await page.getByTestId('apply-menu').tap();
    await page.getByTestId('claim-sample').tap();
    await expect(page.getByTestId('plain-editor')).toBeVisible();
    await expect(page.getByTestId('plain-editor')).toHaveValue(/PersistentVolumeClaim/);
  });
});
