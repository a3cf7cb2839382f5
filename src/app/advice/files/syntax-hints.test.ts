import { describe, expect, test } from 'vitest';
import { parseManifest } from '#workstation/kubectl/manifest.ts';
import { findSyntaxHint } from './syntax-hints.ts';

const SERVICE = `apiVersion: v1
kind: Service
metadata:
  name: web
  labels:
    app: web
spec:
  ports:
    - port: 80
      targetPort: 80
`;

/** Returns the line and the sentence of the syntax hint at kubectl's parse error, and whether its fix restores the Service. */
function hintFor(text: string): string {
  const [problem] = parseManifest({ name: 'web.yaml', text }).problems;
  const slip = findSyntaxHint(text.split('\n'), problem?.line ?? 4, problem?.message ?? 'cannot unmarshal string');
  if (!slip) return 'nothing';
  const meant = slip.mended?.();
  const mended = meant === undefined ? 'for the author' : meant === SERVICE ? 'mended' : meant;
  return `${slip.range.startLine} ${slip.sentence} ${mended}`;
}

describe("common syntax mistakes are found at kubectl's error line and fixed", () => {
  test.each([
    ['no space after a colon', 'name: web', 'name:web', '4 Line 4 needs a space after the “:”. mended'],
    ['no space after a dash', '- port', '-port', '9 Line 9 needs a space after the “-”. mended'],
    [
      'a template',
      'name: web',
      'name: {{ .Release.Name }}',
      '4 Line 4 is part of a template, such as a Helm chart. Render it first: helm template prints the manifest. for the author',
    ],
    [
      'a line too far in',
      '  labels:',
      '   labels:',
      '5 Line 5 starts in column 4. All fields of an object must have the same indentation. for the author',
    ],
  ])('%s', (_, right, wrong, expected) => {
    expect(hintFor(SERVICE.replace(right, wrong))).toBe(expected);
  });

  test.each([
    ['label: "web', '1 The quote on line 1 is never closed. label: "web"'],
    ['user: @web', '1 A value cannot begin with “@”. Put the value on line 1 in quotes. user: "@web"'],
    ['note: web: one', '1 The value on line 1 contains a colon. Put it in quotes. note: "web: one"'],
  ])('%s', (text, expected) => {
    expect(hintFor(text)).toBe(expected);
  });
});

describe('text after a closing quote', () => {
  test.each([
    ['"Hello" there', '"Hello there"'],
    ['"Hello"!  # a greeting', '"Hello!"  # a greeting'],
    ['"Hello", world', '"Hello, world"'],
    ['"Hello" at 9: come in', '"Hello at 9: come in"'],
    ['"The "best" tea"', String.raw`"The \"best\" tea"`],
    ["'Ada's tea'", "'Ada''s tea'"],
  ])('%s becomes %s', (wrong, right) => {
    const withValue = (value: string): string => SERVICE.replace('app: web', `app: ${value}`);
    const sentence = 'Line 6 has text after its closing quote. The whole value must be inside one pair of quotes.';
    expect(hintFor(withValue(wrong))).toBe(`6 ${sentence} ${withValue(right)}`);
  });

  test.each(['"web" # a comment', "'it''s'", String.raw`"a \" b"`])('is not seen in %s, above a line that is too far in', (value) => {
    const text = SERVICE.replace('name: web', `name: ${value}`).replace('  labels:', '   labels:');
    expect(hintFor(text)).toContain('must have the same indentation');
  });
});

test('gives no hint for text that parses', () => {
  const refused = 'Invalid value: "“web”"';
  expect(findSyntaxHint(['args:', '  - key:value'], 2, refused)).toBeUndefined();
});

test('gives no hint for an unrecognized error', () => {
  expect(findSyntaxHint(SERVICE.split('\n'), 4, 'error: yaml: line 4: something else')).toBeUndefined();
});

test('skips very long lines', () => {
  const lines = ['-', ' ', 'a', '[', '： '].map((part) => part.repeat(100_000 / part.length));
  for (const line of lines) expect(findSyntaxHint(['a: b', line], 2, 'yaml: x')).toBeUndefined();
});
