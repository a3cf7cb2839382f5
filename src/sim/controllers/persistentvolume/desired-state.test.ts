import { expect, it } from 'vitest';
import type { PersistentVolume, PersistentVolumeClaim } from '../../api/generated/types.ts';
import { UNBOUND, boundTo, wantedObject } from './desired-state.ts';

const claim: PersistentVolumeClaim = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: { namespace: 'x', name: 'c', uid: 'u' },
  status: { phase: 'Pending', capacity: { storage: '2048Mi' } },
};
const volume: PersistentVolume = {
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name: 'v' },
  spec: { capacity: { storage: '2Gi' }, claimRef: { namespace: 'x', name: 'c' } },
};

it("keeps a claim's spelling of an equal capacity", () => {
  expect(wantedObject(claim, 'status', boundTo(volume)).status).toEqual({ phase: 'Bound', capacity: { storage: '2048Mi' } });
});

it("completes a user's reservation once, without marking it as the controller's", () => {
  const reserved = wantedObject(volume, 'object', boundTo(claim));
  expect([reserved.spec?.claimRef?.uid, reserved.metadata.annotations]).toEqual(['u', undefined]);
  expect(wantedObject(reserved, 'object', boundTo(claim))).toBe(reserved);
});

it("unbinding keeps a user's reservation, and drops the controller's", () => {
  const free: PersistentVolume = { ...volume, spec: { capacity: { storage: '2Gi' } } };
  const unbound = [volume, free].map((start) => wantedObject(wantedObject(start, 'object', boundTo(claim)), 'object', UNBOUND));
  expect(unbound[0]?.spec?.claimRef).toMatchObject({ name: 'c', uid: undefined });
  expect(unbound[1]).toEqual(free);
});

it('a lost claim has no capacity', () => {
  expect(wantedObject(claim, 'status', { phase: 'Lost' }).status).toEqual({ phase: 'Lost' });
});
