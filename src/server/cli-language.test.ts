import { expect, test } from 'vitest';
import { chosenLanguage } from './cli-language.ts';

test.each([
  ['zh_CN.UTF-8', 'zh-CN'],
  ['zh_TW', 'zh-CN'],
  ['en_GB.UTF-8', 'en'],
  ['C.UTF-8', 'en'],
  ['', 'en'],
])('the locale "%s" chooses %s', (locale, language) => {
  expect(chosenLanguage(undefined, locale)).toBe(language);
});

test('the flag overrides the locale, and must name a language exactly', () => {
  expect(chosenLanguage('en', 'zh_CN.UTF-8')).toBe('en');
  expect(() => chosenLanguage('zh', '')).toThrow('--lang zh: expected en or zh-CN');
});
