import { beforeAll, expect, test } from 'vitest';
import { setLanguage, startTranslations } from '#app/i18n/index.ts';
import { translateMarkers } from './marker-messages.ts';

function translatedMessage(message: string, text: string, line = 1, source = 'yaml-schema: pod'): string {
  const place = { startLineNumber: line, endLineNumber: line, startColumn: 1, endColumn: 2 };
  return translateMarkers([{ ...place, message, source, code: '0', severity: 8 }], () => text)[0]?.message ?? '';
}

beforeAll(async () => {
  startTranslations();
  await import('../texts.ts');
});

test("shows a syntax hint before the parser's error, which uses kubectl's wording", () => {
  expect(translatedMessage('Implicit keys need to be on a single line', 'kind：Pod\na: b', 1, 'YAML')).toBe(
    "Line 1 has a full-width “：”. Switch the input method to English and type the ASCII character.\nyaml: could not find expected ':'",
  );
  expect(translatedMessage('Unresolved alias', 'a: b', 1, 'YAML')).toBe('yaml: Unresolved alias');
});

test('a type error can also get a syntax hint', () => {
  expect(translatedMessage('Incorrect type. Expected "metadata".', 'metadata:\n  name:web', 2)).toBe('Line 2 needs a space after the “:”.');
  expect(translatedMessage('Incorrect type. Expected "string".', 'name: 1')).toBe('Expected here: string');
});

test('translates schema errors into both languages', async () => {
  expect(translatedMessage('Property nmae is not allowed.', 'nmae: 1')).toBe('There is no field nmae here.');
  await setLanguage('zh-CN');
  expect(translatedMessage('Missing property "name".', 'a: 1')).toBe('缺少字段 name。');
  await setLanguage('en');
});
