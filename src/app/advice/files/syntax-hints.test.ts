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

/** Returns the kind and location of the syntax hint at kubectl's parse error, and whether its fix restores the Service. */
function hintFor(text: string): string {
  const [problem] = parseManifest({ name: 'web.yaml', text }).problems;
  const slip = findSyntaxHint(text.split('\n'), problem?.line ?? 4, problem?.message ?? 'cannot unmarshal string');
  if (!slip) return 'nothing';
  const meant = slip.mended?.();
  const mended = meant === undefined ? 'for the author' : meant === SERVICE ? 'mended' : meant;
  return `${slip.kind} ${slip.line} ${slip.found}: ${mended}`;
}

describe("common syntax mistakes are found at kubectl's error line and fixed", () => {
  test.each([
    ['no space after a colon', 'name: web', 'name:web', 'gap 4 :: mended'],
    ['no space after a dash', '- port', '-port', 'gap 9 -: mended'],
    ['no colon', 'metadata:', 'metadata', 'noColon 3 metadata: mended'],
    ['a template', 'name: web', 'name: {{ .Release.Name }}', 'template 4 {{: for the author'],
    ['a line too far in', '  labels:', '   labels:', 'column 5 4: for the author'],
  ])('%s', (_, right, wrong, expected) => {
    expect(hintFor(SERVICE.replace(right, wrong))).toBe(expected);
  });

  test.each([
    ['label: "web', 'openQuote 1 ": label: "web"'],
    ['user: @web', 'reserved 1 @: user: "@web"'],
    ['note: web: one', 'colon 1 :: note: "web: one"'],
  ])('%s', (text, expected) => {
    expect(hintFor(text)).toBe(expected);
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
