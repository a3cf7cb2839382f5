import { describe, expect, test } from 'vitest';
import { initialPreferences, languageOf } from './initial-preferences.ts';

const nothing = (): undefined => undefined;
const stored =
  (values: Record<string, string>) =>
  (key: string): string | undefined =>
    values[key];

describe('languages', () => {
  test.each([
    ['zh', 'zh-CN'],
    ['zh-CN', 'zh-CN'],
    ['zh-Hans-SG', 'zh-CN'],
    ['en-GB', 'en'],
    ['de', 'en'],
  ])('parses %s as %s', (tag, language) => {
    expect(languageOf(tag)).toBe(language);
  });
  test('returns undefined without a language tag', () => expect(languageOf('')).toBeUndefined());
});

describe('initial preferences', () => {
  test('come from the URL first', () => {
    expect(
      initialPreferences('?lang=zh&theme=dark&presenter=on', stored({ language: 'en', theme: 'light', presenter: 'off' }), 'en'),
    ).toEqual({ language: 'zh-CN', theme: 'dark', presenter: true });
  });
  test('fall back to storage', () => {
    expect(initialPreferences('', stored({ language: 'zh-CN', theme: 'light', presenter: 'on' }), 'en')).toEqual({
      language: 'zh-CN',
      theme: 'light',
      presenter: true,
    });
  });
  test('fall back to the browser language last', () => {
    expect(initialPreferences('', nothing, 'zh-TW')).toEqual({ language: 'zh-CN', theme: 'system', presenter: false });
  });
  test('ignore invalid values', () => {
    expect(initialPreferences('?theme=pink', stored({ theme: 'blue' }), undefined)).toEqual({
      language: 'en',
      theme: 'system',
      presenter: false,
    });
  });
});
