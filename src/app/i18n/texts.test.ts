import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { LANGUAGES, SOURCE_LANGUAGE } from '#lib/base/languages.ts';
import { ALL_TEXTS } from './all-texts.ts';

const { en } = ALL_TEXTS;

/** Lists each text with its path. Plural forms differ between languages, so they are compared as one key. */
function texts(tree: unknown, path = ''): [string, string][] {
  if (typeof tree === 'string') return [[path, tree]];
  if (typeof tree !== 'object' || tree === null) return [[path, `not a text: ${String(tree)}`]];
  return Object.entries(tree).flatMap(([key, value]) => texts(value, path === '' ? key : `${path}.${key}`));
}
const withoutPlural = (key: string): string => key.replace(/_(zero|one|two|few|many|other)$/, '');
const keys = (tree: unknown): string[] => [...new Set(texts(tree).map(([key]) => withoutPlural(key)))].toSorted();

function variables(tree: unknown): Map<string, string[]> {
  const byKey = new Map<string, Set<string>>();
  for (const [key, text] of texts(tree)) {
    const names = byKey.get(withoutPlural(key)) ?? new Set<string>();
    for (const match of text.matchAll(/\{\{\s*([\w.]+)[^}]*\}\}|<(\w+)\/?>/g)) names.add(match[1] ?? `<${match[2]}>`);
    byKey.set(withoutPlural(key), names);
  }
  return new Map([...byKey].map(([key, names]) => [key, [...names].toSorted()]));
}

test('no text is empty, placeheld or shouting', () => {
  const bad = texts(ALL_TEXTS).filter(([, text]) => text.trim() === '' || /TODO|FIXME|[!！]/.test(text));
  expect(bad).toEqual([]);
});

describe.each(LANGUAGES.filter((language) => language !== SOURCE_LANGUAGE))('the translation %s', (language) => {
  const translation = ALL_TEXTS[language];

  test('has the same texts as English', () => {
    expect(keys(translation)).toEqual(keys(en));
  });

  test('names the same values in each text', () => {
    const translated = variables(translation);
    const different = [...variables(en)].filter(([key, names]) => String(translated.get(key)) !== String(names)).map(([key]) => key);
    expect(different).toEqual([]);
  });

  test('has no English text, except for names that stay as they are', () => {
    const english = new Map(texts(en));
    const untranslated = texts(translation).filter(([key, text]) => english.get(key) === text && /[a-z]{4,} [a-z]{3,}/.test(text));
    expect(untranslated).toEqual([]);
  });

  test('is part of each notice that index.html shows when the page cannot start', () => {
    const html = readFileSync(new URL('../../../index.html', import.meta.url), 'utf8');
    const notices = html.split(/(?=<div [^>]*role="alert"|<noscript>)/).slice(1);

    expect(notices).not.toEqual([]);
    expect(notices.filter((notice) => !notice.includes(`lang="${language}"`))).toEqual([]);
  });
});
