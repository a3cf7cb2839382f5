import { expect, test } from 'vitest';
import type { SessionInput } from '#protocol/index.ts';
import { editedFile, isAboutOtherImage, hasNameAffix } from './finding-places.ts';

const files = [{ name: 'web.yaml', text: 'image: nginx:1.27' }];
const inputs = [{ input: { type: 'kubectl', args: ['apply', '-f', 'web.yaml'], files } }] as unknown as readonly SessionInput[];

test.each([
  ['nginx:1.27', false],
  ['nginx:9.99', true],
  ['ngnix:1.27', true],
])('a failed pull of %s is about another image than the file’s: %s', (image, expected) => {
  expect(isAboutOtherImage({ symptom: { code: 'imageNeverPull', params: { image } }, fields: [] }, inputs)).toBe(expected);
});

test.each([
  ['image', 'hotfix', true],
  ['image', '1.27', false],
  ['image', 'latest', false],
  ['command', 'hotfix', false],
])('a crash that is caused by the %s of a pod with the tag %s is about another image than the file’s: %s', (name, tag, expected) => {
  const field = { key: 'pods/default/web', kind: 'Pod', namespace: 'default', name: 'web', path: `spec.containers[0].${name}` };

  expect(isAboutOtherImage({ fields: [field] }, inputs, tag)).toBe(expected);
});

test('a file counts as edited only if it differs from what a command last read', () => {
  const edited = { name: 'web.yaml', text: 'image: nginx:1.28' };
  const neverRead = { name: 'notes.txt', text: 'to do' };
  const reapplied = [...inputs, { input: { ...inputs[0]!.input, files: [edited] } }] as readonly SessionInput[];

  expect(editedFile([neverRead, ...files], inputs)).toBeUndefined();
  expect(editedFile([neverRead, edited], inputs)).toBe(edited);
  expect(editedFile([edited], reapplied)).toBeUndefined();
});

test.each([
  ['dev-login', 'dev-api', true],
  ['login-v2', 'api-v2', true],
  ['standard', 'dev-api', false],
  ['dev-login', 'api', false],
])('the value %s has what a kustomization added to the name %s: %s', (value, name, expected) => {
  expect(hasNameAffix(value, { name }, { name: 'api' })).toBe(expected);
});
