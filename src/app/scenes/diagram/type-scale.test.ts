import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { FONT_PX, nameFontWithin } from './type-scale.ts';

test('the layouts assume the sizes that the tokens give to the roles', () => {
  const tokens = readFileSync(new URL('../../ui/kit/tokens.css', import.meta.url), 'utf8');

  expect(tokens).toContain(`--font-name: var(--font-${FONT_PX.name});`);
  expect(tokens).toContain(`--font-name-tight: var(--font-${FONT_PX.tightName});`);
  expect(tokens).toContain(`--font-text: var(--font-${FONT_PX.text});`);
});

test('a name steps down with its room, and spare room does not enlarge it', () => {
  expect([40, 15, 14.9, 13, 12.9, 5].map(nameFontWithin)).toEqual([15, 15, 13, 13, 12, 12]);
});
