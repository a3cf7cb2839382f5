import { expect, test } from 'vitest';
import { claimsRefusedByKind } from './kind-storage.ts';

const MANY = { accessModes: ['ReadWriteMany'] };

const object = (kind: string, spec: unknown) => ({ kind, metadata: { namespace: 'shop', name: 'data' }, spec });
const claim = (spec: unknown) => object('PersistentVolumeClaim', spec);

test.each([MANY, { accessModes: ['ReadWriteOnce', 'ReadOnlyMany'] }, { ...MANY, storageClassName: 'cephfs' }])('refuses %j', (spec) => {
  expect(claimsRefusedByKind([claim(spec)])).toEqual(['PersistentVolumeClaim shop/data']);
});

test.each([{ accessModes: ['ReadWriteOnce'] }, { accessModes: ['ReadWriteOncePod'] }, { ...MANY, storageClassName: '' }])(
  'does not refuse %j',
  (spec) => expect(claimsRefusedByKind([claim(spec)])).toEqual([]),
);

test('names a workload whose template has such a claim', () => {
  const volumes = [{ name: 'scratch', ephemeral: { volumeClaimTemplate: { spec: MANY } } }];
  const workloads = [object('StatefulSet', { volumeClaimTemplates: [{ spec: MANY }] }), object('Job', { template: { spec: { volumes } } })];

  expect(claimsRefusedByKind(workloads)).toEqual(['StatefulSet shop/data', 'Job shop/data']);
});

test('a volume that comes with the claim serves it, if it has its class and modes', () => {
  const manual = { ...MANY, storageClassName: 'manual' };

  expect(claimsRefusedByKind([claim(manual), object('PersistentVolume', manual)])).toEqual([]);
  expect(claimsRefusedByKind([claim(MANY), object('PersistentVolume', manual)])).toHaveLength(1);
});

test('skips documents with a mistake', () => {
  expect(claimsRefusedByKind([undefined, 'text', claim(null), claim({ accessModes: 7 })])).toEqual([]);
});
