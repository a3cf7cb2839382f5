import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { packSite } from '#lib/one-file/pack.ts';
import { exportOneFile } from './export-one-file.ts';

const site = mkdtempSync(join(tmpdir(), 'wheelhouse-'));
afterAll(() => rmSync(site, { recursive: true }));

const pageWith = (sources: string) =>
  `<head><meta http-equiv="Content-Security-Policy" content="connect-src ${sources}"><script type="module" src="./main.js"></script></head><body></body>`;
const LIST = { release: '1.0.0', loader: '', loaderSource: '', licence: '', files: [{ path: 'index.html', bytes: 1 }] };
for (const [name, text] of Object.entries({
  'index.html': pageWith("'self' https://a.example"),
  'favicon.svg': '',
  'one-file.json': JSON.stringify(LIST),
}))
  writeFileSync(join(site, name), text);

test('an earlier one file is replaced, with the policy that the flags ask for', async () => {
  const target = join(site, 'new', 'wheelhouse.html');
  await exportOneFile(site, target);
  await exportOneFile(site, target, new Map([['index.html', pageWith("'self'")]]));

  expect(readFileSync(target, 'utf8')).toContain(`content="connect-src 'self' blob:"`);
});

test('another file, a folder and a name that is no page’s are refused', async () => {
  await expect(exportOneFile(site, join(site, 'index.html'))).rejects.toThrow('would be overwritten');
  await expect(exportOneFile(site, site)).rejects.toThrow('is a directory');
  await expect(exportOneFile(site, join(site, 'wheelhouse'))).rejects.toThrow('must end in .html');
});

test('an included address stays text', async () => {
  const address = "?demo=</script><script>alert(1)</script><!--$&$'";
  const html = (await packSite({ read: async (path) => readFileSync(join(site, path)), address })).join('');
  const [, start = ''] = /id="one-file-start">(.*?)<\/script>/.exec(html) ?? [];

  expect(JSON.parse(start)).toMatchObject({ address });
  expect(html).not.toContain('<!--');
});
