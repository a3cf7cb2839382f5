import { expect, test } from 'vitest';
import { inLetters } from './names.ts';
import { shortForms, shortName } from './short-names.ts';

const inRoomFor = (letters: number, names: readonly string[]) => names.map((name) => shortName(name, names, inLetters(letters)));

test.each([
  [20, 'web shop-api', 'web shop-api'],
  [10, 'shop-deployment stock-deployment', 'shop… stock…'],
  [10, 'my-release-web my-release-worker my-release-db', '…web …worker …db'],
  [10, 'productcatalogservice cartservice redis-cart', 'productca… cart… redis-cart'],
  [10, 'shop-internal-service stock-internal-service shop-public', 'shop-inte… stock… …public'],
  [8, 'catalogue catalogue-db orders orders-db', 'catalog… catal…db orders orde…db'],
  [8, 'reviews-v1 reviews-v2 details-v1 ratings-v1', 'revie…v1 revie…v2 details… ratings…'],
  [10, 'argocd-server argocd-repo-server argocd-redis', '…server …repo… …redis'],
  [10, 'journal-vault-ring-0 journal-vault-ring-1', 'journal…0 journal…1'],
  [11, 'data-postgres-0 data-redis-0', '…postgres-0 …redis-0'],
])('in %i letters, %s become %s', (letters, names, expected) => {
  expect(inRoomFor(letters, names.split(' ')).join(' ')).toBe(expected);
});

test('no two names share a form, and each has a short one', () => {
  const parts = ['order', 'orders', 'ordering', 'db', 'service', 'v2'];
  const names = parts.flatMap((first) => [first, ...parts.map((second) => `acme-${first}-${second}`)]);
  const forms = names.map((name) => shortForms(name, names));

  expect(new Set(forms.flat()).size).toBe(forms.flat().length);
  expect(forms.filter((own) => (own.at(-1) ?? '').length > 18)).toEqual([]);
});
