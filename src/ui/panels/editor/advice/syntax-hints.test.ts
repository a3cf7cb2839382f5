import { describe, expect, test } from 'vitest';
import { parseManifest } from '../../../../kubectl/manifest.ts';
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
    ['a tab', '  name: web', '\tname: web', 'tab 4 : mended'],
    ['spaces of a web page', '  name: web', '\u00a0\u00a0name: web', 'space 4 : mended'],
    ['a space of a Chinese keyboard', '  name: web', '\u3000name: web', 'space 4 : mended'],
    ['an invisible character', 'name: web', 'name: \u200bweb', 'space 4 : mended'],
    ['a full-width colon', 'kind: Service', 'kind：Service', 'sign 2 ：: mended'],
    ['no space after a colon', 'name: web', 'name:web', 'gap 4 :: mended'],
    ['no space after a dash', '- port', '-port', 'gap 9 -: mended'],
    ['no colon', 'metadata:', 'metadata', 'noColon 3 metadata: mended'],
    ['a template', 'name: web', 'name: {{ .Release.Name }}', 'template 4 {{: for the author'],
    ['a line too far in', '  labels:', '   labels:', 'column 5 4: for the author'],
  ])('%s', (_, right, wrong, expected) => {
    expect(hintFor(SERVICE.replace(right, wrong))).toBe(expected);
  });

  test('removes code fences, prompts and line numbers copied from a web page', () => {
    expect(hintFor(`\`\`\`yaml\n${SERVICE}\`\`\`\n`)).toBe('copied 1 ```: mended');
    expect(hintFor(`$ kubectl apply -f - <<EOF\n${SERVICE}EOF\n`)).toBe('copied 1 $ : mended');
    const numbered = SERVICE.trimEnd().replaceAll(/^/gm, '1 ');
    expect(hintFor(`${numbered}\n`)).toBe('copied 4 1: mended');
  });

  test.each([
    ['label: "web', 'openQuote 1 ": label: "web"'],
    ['user: @web', 'reserved 1 @: user: "@web"'],
    ['note: web: one', 'colon 1 :: note: "web: one"'],
    ['a: {b: 1， c: 2}', 'sign 1 ，: a: {b: 1, c: 2}'],
  ])('%s', (text, expected) => {
    expect(hintFor(text)).toBe(expected);
  });
});

test("for text that parses, reports only lookalike characters on the error's own line", () => {
  const refused = 'Invalid value: "“web”"';
  expect(findSyntaxHint(['app: “web”'], 1, refused)?.mended?.()).toBe('app: "web"');
  expect(findSyntaxHint(['app: “web”', 'image: nginx'], 2, refused)).toBeUndefined();
  expect(findSyntaxHint(['args:', '  - key:value'], 2, refused)).toBeUndefined();
});

test('gives no hint for an unrecognized error', () => {
  expect(findSyntaxHint(SERVICE.split('\n'), 4, 'error: yaml: line 4: something else')).toBeUndefined();
});

test('skips very long lines', () => {
  const lines = ['-', ' ', 'a', '[', '： '].map((part) => part.repeat(100_000 / part.length));
  for (const line of lines) expect(findSyntaxHint(['a: b', line], 2, 'yaml: x')).toBeUndefined();
});
