import { expect, test } from 'vitest';
import { parseManifest } from '#workstation/kubectl/manifest.ts';
import { withField } from './scheduling/fields.ts';
import { objectText, yamlText } from './yaml-text.ts';

test('writes shared values in full instead of using aliases', () => {
  const requests = { cpu: '100m' };
  expect(yamlText({ spec: { requests }, status: { requests } })).toBe(
    'spec:\n  requests:\n    cpu: 100m\nstatus:\n  requests:\n    cpu: 100m\n',
  );
});

test.each(['yes', 'No', 'on', 'OFF', 'y', 'n', 'true', 'null', '010', '0o14', '0b1', '1_000', '1e3', '2026-01-01'])(
  'the string %s is still a string when kubectl reads it',
  (word) => {
    const node = (labels: object): object => ({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'a', labels } });
    const read = (text = ''): unknown => parseManifest({ name: 'node.yaml', text }).documents[0]?.object;
    const [before, after] = [yamlText(node({ a: 'b' })), node({ a: 'b', [word]: word })];
    expect(read(yamlText(after))).toEqual(after);
    expect(read(withField(before, ['metadata', 'labels', word], word))).toEqual(after);
  },
);

test('does not wrap long lines', () => {
  const text = 'word '.repeat(40).trim();
  expect(yamlText({ text })).toBe(`text: ${text}\n`);
});

test('omits managedFields and keeps the order of the other fields', () => {
  expect(objectText({ kind: 'Pod', metadata: { name: 'a', managedFields: [{ manager: 'kubectl' }] }, spec: {} })).toBe(
    'kind: Pod\nmetadata:\n  name: a\nspec: {}\n',
  );
});
