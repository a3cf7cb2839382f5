import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { FrameLocator, Page } from '@playwright/test';
import { clickControl } from './controls.ts';
import { expect, expectAccessible, test } from './support.ts';
import { applyAndRun, openWorld, writeFile } from './world.ts';

const SITE = 'http://172.18.0.2:30080';

/** Every address in these pages is `remote`, which is this test's own server, or `own`, which is the server of Wheelhouse. */
const filesOf = (remote: string, own: string): Record<string, string> => ({
  'index.html': '<link rel="stylesheet" href="site.css"><h1>Tea shop</h1><img src="logo.svg" alt="Logo"><a href="menu.json">Menu</a>',
  'site.css': 'h1 { color: rgb(0, 128, 0) }',
  'logo.svg': `<svg xmlns="http://www.w3.org/2000/svg" width="20" height="20"><image href="${remote}/in-picture"/></svg>`,
  'menu.json': '{"tea":["green"]}',
  'scripts.html': `<h1>scripts</h1><script>parent.document.title = 'changed'; fetch('${remote}/script')</script>
    <script src="${remote}/a.js"></script><img src="none.png" onerror="parent.document.title = 'changed'">
    <svg onload="parent.document.title = 'changed'"></svg><a href="javascript:parent.document.title = 'changed'">Click</a>`,
  'forms.html': `<h1>forms</h1><form action="${remote}/form" target="_top"><input name="a" autofocus>
    <input type="image" src="${remote}/input" alt="Send"><button formaction="${remote}/button">Click</button></form>`,
  'frames.html': `<h1>frames</h1><iframe src="${remote}/frame"></iframe><iframe srcdoc="<img src=${remote}/inner>"></iframe>
    <object data="${remote}/object"></object><embed src="${remote}/embed"><video src="${remote}/video" poster="${remote}/poster"></video>`,
  'styles.html': String.raw`<link rel="stylesheet" href="${remote}/a.css"><link rel="stylesheet" href="${own}/leak.css">
    <link rel="prefetch" href="${remote}/prefetch"><link rel="preconnect" href="${remote}"><link rel="stylesheet" href="remote.css">
    <style>@import "${remote}/import"; @font-face { font-family: a; src: url(${own}/leak.woff2) }
      h1 { position: fixed; inset: -100vh -100vw; z-index: 99999; font-family: a; background: \75rl(${own}/leak.png) }
      body { background: image-set("${remote}/set" 1x) }</style>
    <body background="${remote}/body"><h1 style="cursor: url(${remote}/cursor), auto">styles</h1>
    <img src="${own}/leak.gif" srcset="${remote}/srcset 1x"><svg><image href="${remote}/svg"/><rect width="9" height="9" fill="url(${own}/leak.svg#a)"/></svg>`,
  'remote.css': `@import url(${remote}/nested); html { background: url("${remote}/background") }`,
  'refresh.html': `<meta http-equiv="refresh" content="0; url=${remote}/refresh"><h1>refresh</h1>
    <a href="${remote}/link" target="_top" ping="${remote}/ping">Click</a>`,
});

function manifestOf(data: Record<string, string>): string {
  const labels = { app: 'site' };
  const containers = [{ name: 'site', image: 'nginx:1.27', volumeMounts: [{ name: 'site', mountPath: '/usr/share/nginx/html' }] }];
  const objects = [
    { kind: 'ConfigMap', data },
    { kind: 'Pod', spec: { containers, volumes: [{ name: 'site', configMap: { name: 'site' } }] } },
    { kind: 'Service', spec: { type: 'NodePort', selector: labels, ports: [{ port: 80, nodePort: 30_080 }] } },
  ];
  return objects.map((object) => JSON.stringify({ apiVersion: 'v1', metadata: { name: 'site', labels }, ...object })).join('\n---\n');
}

const frameOf = (page: Page): FrameLocator => page.frameLocator('[data-testid="browser-page"]');

async function visit(page: Page, path: string, heading: string): Promise<void> {
  await page.getByTestId('browser-address').fill(SITE + path);
  await page.keyboard.press('Enter');
  await expect(frameOf(page).locator('h1')).toHaveText(heading);
}

async function browseOwnSite(page: Page): Promise<void> {
  const frame = frameOf(page);
  await visit(page, '/', 'Tea shop');
  await expect(page.getByTestId('browser-status')).toHaveText(/^200 OK from site on node-\d$/);
  await expect(frame.locator('h1')).toHaveCSS('color', 'rgb(0, 128, 0)');
  await expect(frame.locator('img')).toHaveJSProperty('naturalWidth', 20);
  await expect(page.locator('[data-key="pods/default/site"]').first()).toHaveAttribute('data-highlight', 'now');
  await expectAccessible(page, '[data-testid="browser"]');

  await frame.getByRole('link', { name: 'Menu' }).click();
  await expect(frame.locator('pre')).toContainText('"green"');
  await page.getByTestId('browser-back').click();
  await expect(frame.locator('h1')).toHaveText('Tea shop');
}

async function browseHostilePages(page: Page): Promise<void> {
  const [frame, notes] = [frameOf(page), page.getByTestId('browser-notes')];
  await visit(page, '/scripts.html', 'scripts');
  await frame.getByText('Click').click();
  await expect(notes).toContainText('scripts, which did not run');

  await visit(page, '/forms.html', 'forms');
  await expect(page.getByTestId('browser-address')).toBeFocused();
  await frame.getByText('Click').click();
  await expect(notes).toContainText('forms cannot be submitted');

  await visit(page, '/frames.html', 'frames');
  expect(page.frames()).toHaveLength(2);

  await visit(page, '/styles.html', 'styles');
  await expect(notes).toContainText('from other sites were not loaded');
  // A click fails if anything covers its target.
  await page.getByTestId('browser-reload').click();

  await visit(page, '/refresh.html', 'refresh');
  await frame.getByText('Click').click();
  await expect(page.getByTestId('browser-status')).toHaveText('Connection refused');
}

// Chromium reports an event handler as soon as the sanitiser parses it.
test.use({ expectedErrors: ['Executing inline event handler violates'] });

test('the browser shows a site, and a hostile page makes no request and has no effect outside its frame', async ({ page, baseURL }) => {
  let connections = 0;
  const server = createServer((_request, response) => response.end()).on('connection', () => connections++);
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const remote = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

  const requests: string[] = [];
  page.context().on('request', (request) => {
    const isFromFrame = request.serviceWorker() === null && request.frame() !== page.mainFrame();
    if (request.url().startsWith('http') && (isFromFrame || /leak/.test(request.url()))) requests.push(request.url());
  });

  await openWorld(page);
  await writeFile(page, manifestOf(filesOf(remote, new URL(baseURL ?? '').origin)));
  await applyAndRun(page, 1);
  await clickControl(page, 'browser-toggle');
  const outside = (): Promise<unknown> => page.evaluate(() => [document.title, location.href, history.length]);
  const before = await outside();

  await test.step('a site with a style sheet, a picture and a link', () => browseOwnSite(page));
  await test.step('pages with scripts, forms, frames, remote styles and a refresh', () => browseHostilePages(page));
  await expect(page.getByTestId('browser-page')).toHaveAttribute('sandbox', 'allow-same-origin');
  expect([await outside(), page.context().pages().length]).toEqual([before, 1]);
  expect([connections, requests]).toEqual([0, []]);

  await test.step('a reload of Wheelhouse keeps the visit', async () => {
    await visit(page, '/', 'Tea shop');
    await expect(page.getByTestId('narrator')).toHaveAttribute('data-result', 'done');
    await page.reload();
    await expect(frameOf(page).locator('h1')).toHaveText('Tea shop');
  });
  server.close();
});
