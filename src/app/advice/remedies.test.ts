import { beforeAll, expect, test } from 'vitest';
import { startTranslations } from '#app/i18n/index.ts';
import { remedyFor } from './remedies.ts';

beforeAll(async () => {
  startTranslations();
  await import('./texts.ts');
});

test.each([
  ['The connection to the server wheelhouse:6443 was refused - did you specify the right host or port?', /^The API server is stopped/],
  ['Invalid value: {"matchLabels":{"app":"other"}}: field is immutable', /^This field is immutable/],
  ['error when creating "web.yaml": namespaces "shop" not found', /kubectl create namespace shop$/],
  ['strict decoding error: unknown field "spec.replica"', /^There is no field spec\.replica\./],
  ['json: cannot unmarshal bool into Go struct field ObjectMeta.metadata.labels of type string', /in quotes/],
  ['unrecognized type: int32', /without quotes/],
])('%s', (said, remedy) => {
  expect(remedyFor(said)).toMatch(remedy);
});

test('adds no remedy to a message that already has one', () => {
  expect(remedyFor('Required value: valid values: "OnFailure", "Never"')).toBeUndefined();
});
