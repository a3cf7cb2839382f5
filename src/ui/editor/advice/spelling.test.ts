import { expect, test } from 'vitest';
import { nearest, findByWordParts } from './spelling.ts';

const FIELDS = ['image', 'imagePullPolicy', 'name', 'ports', 'env', 'envFrom', 'command'];

test.each([
  ['iamge', 'image'],
  ['port', 'ports'],
  ['evn', 'env'],
  ['env_from', 'envFrom'],
  ['imagepullpolicy', 'imagePullPolicy'],
  ['comand', 'command'],
  ['ｎａｍｅ', 'name'],
  ['path', undefined],
  ['x', undefined],
])('%s is near %s', (written, meant) => {
  expect(nearest(written, FIELDS)).toBe(meant);
});

<<<<<<< HEAD:src/ui/editor/advice/spelling.test.ts
test("matches a word with added or missing parts if there is only one candidate", () => {
  expect(findByWordParts('name', ['claimName', 'readOnly'])).toBe('claimName');
  expect(findByWordParts('configMapName', ['items', 'name'])).toBe('name');
  expect(findByWordParts('meta', ['metadata', 'spec'])).toBe('metadata');
  expect(findByWordParts('name', ['nodeName', 'schedulerName'])).toBeUndefined();
=======
test('matches a word with added or missing parts if there is only one candidate', () => {
  expect(sameInOtherWords('name', ['claimName', 'readOnly'])).toBe('claimName');
  expect(sameInOtherWords('configMapName', ['items', 'name'])).toBe('name');
  expect(sameInOtherWords('meta', ['metadata', 'spec'])).toBe('metadata');
  expect(sameInOtherWords('name', ['nodeName', 'schedulerName'])).toBeUndefined();
>>>>>>> 7d8f62c6 (Reword test titles and comments in plain technical English):src/ui/editor/advice/near.test.ts
});
