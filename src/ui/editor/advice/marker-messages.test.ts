import { beforeAll, expect, test } from 'vitest';
import { setLanguage, startTranslations } from '../../../i18n/index.ts';
import { translateMarkers } from './marker-messages.ts';

function translatedMessage(message: string, text: string, line = 1, source = 'yaml-schema: pod'): string {
  const place = { startLineNumber: line, endLineNumber: line, startColumn: 1, endColumn: 2 };
  return translateMarkers([{ ...place, message, source, code: '0' }], () => text)[0]?.message ?? '';
}

beforeAll(async () => {
  startTranslations();
  await import('./texts.ts');
});

test('a slip is told before the words of the parser, which are those of kubectl', () => {
  expect(translatedMessage('Implicit keys need to be on a single line', 'kind：Pod\na: b', 1, 'YAML')).toBe(
    "Line 1 has a full-width “：”. YAML requires the ASCII character, followed by a space.\nyaml: could not find expected ':'",
  );
  expect(translatedMessage('Unresolved alias', 'a: b', 1, 'YAML')).toBe('yaml: Unresolved alias');
});

test('a value of another type may be a slip too', () => {
  expect(translatedMessage('Incorrect type. Expected "metadata".', 'metadata:\n  name:web', 2)).toBe('Line 2 needs a space after the “:”.');
  expect(translatedMessage('Incorrect type. Expected "string".', 'name: 1')).toBe('Expected here: string');
});

test('what fields do not take is told in both languages', async () => {
  expect(translatedMessage('Property nmae is not allowed.', 'nmae: 1')).toBe('There is no field nmae here.');
  await setLanguage('zh-CN');
  expect(translatedMessage('Missing property "name".', 'a: 1')).toBe('缺少字段 name。');
  await setLanguage('en');
});
