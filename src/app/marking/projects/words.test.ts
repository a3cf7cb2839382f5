import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { textsFor } from '#server/cli-texts.ts';
import type { ItemMark } from './marks.ts';
import { reasonText } from './words.ts';

const saved: ItemMark = JSON.parse(readFileSync('src/app/lessons/homework/fixtures/advice.item-mark.json', 'utf8'));

test.each([
  ['en', 'Use only lower-case'],
  ['zh-CN', '小写'],
])('a stored refusal has its advice in %s', async (language, words) => {
  expect(reasonText(saved, (await textsFor(language)).projects)).toContain(words);
});
