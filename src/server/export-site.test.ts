import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { exportSite } from './export-site.ts';
import { filesForFlags } from './download-source.ts';

const root = mkdtempSync(join(tmpdir(), 'wheelhouse-'));
const INDEX = readFileSync('index.html', 'utf8');
afterAll(() => rmSync(root, { recursive: true }));

function createFolder(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(root, 'folder-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

const site = createFolder({ 'index.html': INDEX, 'sw.js': 'new', 'assets/new.js': '', 'assets/new.js.br': '', 'assets/new.js.gz': '' });

it('updates an earlier export, and keeps its chunks and unrelated files', () => {
  const target = createFolder({ 'index.html': `${INDEX} `, 'sw.js': 'old', 'assets/old.js': '', CNAME: 'k8s.example' });
  expect(exportSite(site, target)).toBe(3);
  expect(readFileSync(join(target, 'sw.js'), 'utf8')).toBe('new');
  expect(readdirSync(join(target, 'assets'))).toEqual(['new.js', 'old.js']);
  expect(readdirSync(target)).toContain('CNAME');
});

it('writes nothing if it would overwrite another site', () => {
  const target = createFolder({ 'index.html': 'my course' });
  expect(() => exportSite(site, target)).toThrow('index.html exists and would be overwritten');
  expect(readdirSync(target)).toEqual(['index.html']);
  expect(readFileSync(join(target, 'index.html'), 'utf8')).toBe('my course');
});

it('closes the policy with --no-fetch, and has the service worker cache that page', () => {
  const pageWith = (sources: string): string => `<meta content="connect-src ${sources}; base-uri 'none'">`;
  const workerOf = (page: string): string => `revision:"${createHash('sha256').update(page).digest('base64')}"`;
  const [open, closed] = [pageWith("'self' https://raw.githubusercontent.com"), pageWith("'self'")];
  const [built, target] = [createFolder({ 'index.html': open, 'sw.js': workerOf(open) }), createFolder({})];
  exportSite(built, target, filesForFlags(built, { 'no-fetch': true }));
  expect(readFileSync(join(target, 'index.html'), 'utf8')).toBe(closed);
  expect(readFileSync(join(target, 'sw.js'), 'utf8')).toBe(workerOf(closed));
});

it('rejects a file as the target', () => {
  expect(() => exportSite(site, join(site, 'sw.js'))).toThrow('is a file: name a directory');
});
