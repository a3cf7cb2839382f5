import { steps, test } from './journey.ts';
import { type HostFixtures, hostFixtures } from './static-host.ts';
import { test as base, expect, expectAccessible, openPage } from './support.ts';

const hostTest = base.extend<HostFixtures>(hostFixtures);

test(
  'the Learn page',
  steps({
    'an address opens it, and it begins with the first topic and pictures': async (page) => {
      await openPage(page, '?learn=course');
      await expect(page.getByTestId('course-next')).toContainText('Begin here What is Kubernetes');
      await expect(page.getByTestId('course-next')).toBeInViewport({ ratio: 1 });

      const still = page.getByTestId('course-core').locator('img').first();
      await expect.poll(() => still.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBeGreaterThan(0);
      await expectAccessible(page, '[data-testid=course-core]');
    },
    'a chapter’s link leads to it, and a topic’s example opens in the editor': async (page) => {
      await page.getByTestId('lessons-tab-all').click();
      await page.getByRole('navigation', { name: 'Chapters' }).getByText('Storage').click();
      await expect(page.getByTestId('read-volumes')).toBeFocused();

      await page.getByRole('link', { name: 'Example: A volume for data' }).click();
      await expect(page.getByTestId('monaco-editor')).toContainText('PersistentVolumeClaim');
      await expect(page).not.toHaveURL(/learn=/);
    },
    'a recipe that the search finds opens in its tab': async (page) => {
      await page.getByTestId('lessons').click();
      await page.getByTestId('ask-input').fill('how do I copy a file from a pod');
      await page.locator('[data-kind=recipe]').first().click();
      await expect(page.getByTestId('lessons-tab-how')).toHaveAttribute('aria-selected', 'true');
      await expect(page.getByTestId('lesson-list').locator('details[open]')).toBeInViewport();
    },
    'the glossary links its terms to their explainers': async (page) => {
      await page.getByTestId('lessons-tab-glossary').click();
      await expect(page.getByTestId('lesson-list').getByTestId('explainer-link').first()).toHaveText('Explainer');
    },
    'a topic’s ready cluster opens in the Scheduling view': async (page) => {
      await page.getByTestId('lessons-tab-all').click();
      await page.getByRole('link', { name: 'Example: Taints', exact: true }).click();
      await expect(page.getByTestId('view-tab-scheduling')).toHaveAttribute('aria-selected', 'true');
    },
  }),
);

hostTest('the static contents page is the same course, and downloads only the stills near the screen', async ({ browser, host }) => {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
  const stills: string[] = [];
  page.on('request', (request) => /explain\/.*\.svg$/.test(request.url()) && stills.push(request.url()));

  await page.goto(`${host.url()}explain/zh-CN/index.html`);
  await expect(page.getByTestId('core-site-start')).toHaveAttribute('href', '../../?lesson=site-start&lang=zh-CN');
  await expect.poll(() => stills).toContain(`${host.url()}explain/zh-CN/containers.svg`);
  expect(stills).not.toContain(`${host.url()}explain/zh-CN/federation.svg`);
  await expectAccessible(page);

  await page.getByTestId('read-federation').scrollIntoViewIfNeeded();
  await expect.poll(() => stills).toContain(`${host.url()}explain/zh-CN/federation.svg`);
  await page.close();
});
