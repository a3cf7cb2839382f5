import { test } from './journey.ts';
import { chooseItem, expect, expectAccessible, openPage } from './support.ts';
import { setSpeed } from './world.ts';

test('an operator from the Add-ons panel heals a Website until it is stopped', async ({ page }) => {
  const downloads: string[] = [];
  page.on('request', (request) => downloads.push(request.url()));
  await openPage(page, '?view=apps');
  await expect(page.getByTestId('apps')).toContainText('Your application appears here');
  await setSpeed(page, 'realtime 10');
  const addon = page.getByTestId('addon-website-operator');
  const operator = page.getByTestId('object-Deployment-website-operator');
  const service = page.getByTestId('object-Service-blog');
  const operatorPods = page.locator('[data-testid^="object-Pod-website-operator"]');
  const deleteService = async () => {
    await service.getByTestId('card-menu').click();
    await page.getByTestId('card-delete').click();
  };

  await chooseItem(page, 'addons');
  await expect(addon).toHaveAttribute('data-state', 'absent');
  await expectAccessible(page, '[data-testid=addons-dialog]');
  expect(downloads.filter((url) => url.includes('website-operator'))).toEqual([]);
  await addon.getByTestId('addon-install').click();
  await expect(page.getByTestId('terminal-log')).toContainText('kubectl apply -f website-operator.yaml');
  await expect(operatorPods).toHaveAttribute('data-phase', 'Running');

  await chooseItem(page, 'addons');
  await expect(addon).toHaveAttribute('data-state', 'installed');
  await addon.getByTestId('addon-example').click();
  await page.getByTestId('apply').click();
  await expect(page.getByTestId('object-Website-blog')).toContainText('Ready: 2');
  await expect(service).toContainText('2 ready endpoints');

  await deleteService();
  await expect(page.getByTestId('terminal-log')).toContainText('service "blog" deleted');
  await expect(service).toContainText('2 ready endpoints');

  await operator.getByTestId('scale-down').click();
  await expect(operatorPods).toHaveCount(0);
  await deleteService();
  await expect(service).toHaveCount(0);
  await operator.getByTestId('scale-up').click();
  await expect(service).toContainText('2 ready endpoints');

  await chooseItem(page, 'addons');
  await addon.getByTestId('addon-remove').click();
  await expect(operator).toHaveCount(0);
  await expect(page.getByTestId('object-Website-blog')).toHaveCount(0);
  await expect(service).toHaveCount(0);
});
