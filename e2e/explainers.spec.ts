import { expectStop, missingTargets } from './explainer-stops.ts';
import { expect, expectAccessible, expectStored, test } from './support.ts';
import { openWorld, writeFile } from './world.ts';

test('keys, clicks, scrolling and choices drive the picture in both directions', async ({ page }) => {
  const [rules, stops] = [page.getByTestId('network-rule'), page.getByTestId('explainer-stop')];
  await page.goto('./?explain=kube-proxy');
  await expectStop(page, 1);
  await expect(rules).toHaveCount(3);
  expect(await missingTargets(page)).toEqual([]);

  await stops.first().getByRole('link', { name: 'the rules' }).hover();
  await expect(rules.first()).toHaveCSS('outline-style', 'solid');
  await expectAccessible(page);

  await page.keyboard.press('ArrowRight');
  await expectStop(page, 2);
  await expect(page.getByTestId('network-rewrite')).toContainText(/10\.96\.\S+ → 10\.244\./);

  await stops.nth(3).getByRole('heading').click();
  await expectStop(page, 4);
  await expect(page.getByTestId('network')).toContainText('No rule on node-1');
  await page.getByRole('button', { name: 'kube-proxy running' }).click();
  await expect(rules).toHaveCount(4);

  // These two branches end at the same position.
  await page.getByRole('button', { name: 'nftables' }).click();
  await expect(page.getByTestId('network')).toContainText('nftables rules');
  await page.getByRole('button', { name: 'IPVS' }).click();
  await expect(page.getByTestId('network')).toContainText('ipvs rules');

  await page.mouse.wheel(0, -5_000);
  await expectStop(page, 1);
  await expect(rules).toHaveCount(3);
  await page.mouse.wheel(0, 5_000);
  await expectStop(page, 5);
  await expect(page).toHaveURL(/stop=5/);
});

test('reading leaves the user’s work alone, and taking over opens that moment as another cluster', async ({ page }) => {
  await openWorld(page);
  await writeFile(page, 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: my-own}\n');
  await page.getByTestId('apply').click();
  await expectStored(page, '"-f"');

  await page.goto('./?explain=kube-proxy&stop=4');
  await expectStop(page, 4);
  await page.getByTestId('explainer-leave').click();
  await expect(page.getByTestId('panel-editor')).toContainText('my-own');
  await expect(page.getByTestId('panel-editor')).not.toContainText('web-2.yaml');
  await expect(page.getByTestId('undo')).toBeEnabled();

  await page.goBack();
  await expectStop(page, 4);
  await page.getByTestId('explainer-take-over').click();
  await expect(page.getByTestId('panel-editor')).toContainText('web-2.yaml');
  await expect(page.getByTestId('network')).toContainText('No rule on node-1');
  await expect(page.getByTestId('taken-over-text')).toContainText('kube-proxy');
});

test('on a phone the picture stays above the text, and a wrong address says so', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await page.goto('./?explain=pause&lang=zh-CN&theme=dark&stop=99');
  await expectStop(page, 5);
  await page.getByTestId('explainer-option').first().click();
  await expect(page.getByTestId('explainer-verdict')).toContainText('答对了');
  await expect(page.getByTestId('explainer-figure')).toBeInViewport({ ratio: 1 });

  const [figure, text] = [await page.getByTestId('explainer-figure').boundingBox(), await page.locator('#explainer-text').boundingBox()];
  expect(figure!.y + figure!.height).toBeLessThanOrEqual(text!.y + 1);
  await expectAccessible(page);

  await page.goto('./?explain=<b>pods');
  await expect(page.getByRole('alert')).toContainText('There is no explainer called “<b>pods”');
});
