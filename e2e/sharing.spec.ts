/** The links and files of the Share dialog. The unit tests check the filter itself. */
import { readFileSync, readdirSync } from 'node:fs';
import { inflateRawSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { marksIn } from '#testing/private-projects.ts';
import { clearStorage, expect, expectAccessible, test } from './support.ts';
import { openWorld } from './world.ts';

const FOLDER = 'src/testing/private-work/postgres-breaks-in-the-link/k8s';

/** Returns the JSON of the link in a text. */
const contentOf = (text: string): string => inflateRawSync(Buffer.from(/#s=([\w-]+)/.exec(text)?.[1] ?? '', 'base64url')).toString();

test('a project is shared with stand-ins unless the user ticks, and the recipient is told once', async ({ page }) => {
  const [address, secrets] = [page.getByTestId('share-address'), page.getByRole('checkbox', { name: 'Include my secret values' })];
  const files = readdirSync(FOLDER).map((name) => [`shop/k8s/${name}`, readFileSync(`${FOLDER}/${name}`)] as const);

  await openWorld(page);
  await page.getByTestId('add-file').click();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), page.getByTestId('open-files').click()]);
  await chooser.setFiles({ name: 'shop.zip', mimeType: 'application/zip', buffer: Buffer.from(zipSync(Object.fromEntries(files))) });
  await page.getByTestId('apply-project').click();
  await page.getByTestId('skip-to-result').click();

  await page.getByTestId('share').click();
  const link = await address.inputValue();
  await expect(page.getByTestId('share-files-names')).toContainText('shop/k8s/.env');
  await expect(page.getByTestId('share-secrets-names')).toHaveText('POSTGRES_PASSWORD');
  await expectAccessible(page, '[data-testid=share-dialog]');

  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId('share-download').click()]);
  const ways = [
    contentOf(link),
    contentOf(await page.getByTestId('embed-snippet').inputValue()),
    readFileSync(await download.path(), 'utf8'),
  ];
  for (const way of ways) expect([marksIn(way), way]).toEqual([[], expect.stringContaining('POSTGRES_PASSWORD=Standin1')]);

  await secrets.check();
  await expect(address).not.toHaveValue(link);
  expect(marksIn(contentOf(await address.inputValue()))).not.toEqual([]);

  await page.goto('about:blank');
  await clearStorage(page);
  await page.goto(link);
  await expect(page.getByTestId('notice')).toContainText('replaced with stand-ins');
  await page.getByTestId('terminal-toggle').click();
  await page.getByTestId('terminal-input').fill('kubectl get pods');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('terminal-log')).toContainText(/db-\S+ +1\/1 +Running/);

  await expect(page).not.toHaveURL(/#s=/);
  await page.reload();
  await expect(page.locator('main')).toHaveAttribute('data-booted');
  await expect(page.getByText('replaced with stand-ins')).toHaveCount(0);
});
