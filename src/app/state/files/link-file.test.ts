import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatLinkFile, parseLinkFile } from './link-file.ts';

const PAGE = new URL('https://school.example/k8s/?lang=en');
const FIXTURE = readFileSync(new URL('../../../testing/saved-work/version-1.wheelhouse-link.json', import.meta.url), 'utf8');
const fileWith = (fields: object) => JSON.stringify({ ...JSON.parse(FIXTURE), ...fields });

test('a link file of version 1 opens its lecture on any page, and holds no path of the disk', () => {
  expect(String(parseLinkFile(FIXTURE, PAGE))).toBe('https://school.example/k8s/?lecture=pod,pending');
  expect(formatLinkFile(new URL('file:///home/ada/wheelhouse.html?lecture=pod,pending'))).toBe(FIXTURE);
});

test.each(['https://other.example/', '//other.example/?demo=pod', 'javascript:alert(1)', 7])('a link file cannot lead to %s', (address) => {
  expect(parseLinkFile(fileWith({ address }), PAGE)).toBe('damaged');
});

test('a link file that is cut short or newer is refused', () => {
  expect(parseLinkFile(FIXTURE.slice(0, 40), PAGE)).toBe('damaged');
  expect(parseLinkFile(fileWith({ version: 2 }), PAGE)).toBe('newer');
});
