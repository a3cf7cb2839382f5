import { expect, it } from 'vitest';
import type { OwnerReference } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import type { Change } from '../../client/informer.ts';
import { ownerAddress } from './address.ts';
import { recordChange } from './changes.ts';
import { recordNotFound } from './missing-objects.ts';
import { cloneState, initState, isRecordedMissing, recordMissing } from './state.ts';
import type { State } from './state.ts';

function reference(uid: string, name = uid): OwnerReference {
  return { apiVersion: 'v1', kind: 'ConfigMap', name, uid, blockOwnerDeletion: true };
}

/** Delivers a change of a ConfigMap whose UID is its name, and returns the enqueued keys. */
function deliver(state: State, type: Change['type'], name: string, metadata: ApiObject['metadata'] = {}): readonly string[] {
  const keys: string[] = [];
  const object = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { namespace: 'default', name, uid: name, ...metadata } };
  recordChange(state, { type, informer: 'configmaps', object, old: undefined }, (key) => keys.push(key));
  return keys;
}

it('writes nothing for an update that keeps the owner references', () => {
  const state = initState();
  deliver(state, 'added', 'kid', { ownerReferences: [reference('root')] });
  const before = state.ownership.get('kid');
  expect(deliver(state, 'updated', 'kid', { ownerReferences: [reference('root')] })).toEqual([]);
  expect(state.ownership.get('kid')).toBe(before);
});

it('leaves a copy of the state unchanged', () => {
  const state = initState();
  deliver(state, 'added', 'kid', { ownerReferences: [reference('root')] });
  const copy = cloneState(state);
  deliver(state, 'deleted', 'root');
  deliver(state, 'deleted', 'kid');
  expect(isRecordedMissing(copy, reference('root'), 'default')).toBe(false);
  expect(deliver(copy, 'deleted', 'root')).toEqual(['kid']);
});

it('notes a warning when a presumed owner arrives in another namespace', () => {
  const state = initState();
  expect(deliver(state, 'added', 'kid', { ownerReferences: [reference('root')] })).toEqual(['root']);
  expect(deliver(state, 'added', 'root', { namespace: 'other' })).toEqual(['kid']);
  expect(state.namespaceWarnings.get('kid')).toBe('root');
});

it('tries in turn each name that dependents give one owner', () => {
  const state = initState();
  for (const name of ['b', 'a', 'c']) deliver(state, 'added', `kid-${name}`, { ownerReferences: [reference('root', name)] });
  const keys: string[] = [];
  for (const name of ['b', 'c', 'a']) {
    const address = ownerAddress(reference('root', name), 'default');
    expect(state.ownership.get('root')?.address).toEqual(address);
    expect(recordNotFound(state, address, (key) => keys.push(key))).toBe('retry');
  }
  expect(keys).toEqual(['kid-b', 'kid-c', 'kid-a']);
});

it('keeps the 500 addresses most recently recorded as missing', () => {
  const state = initState();
  const uids = Array.from({ length: 500 }, (_, index) => String(index));
  for (const uid of [...uids, '0', '500']) recordMissing(state, ownerAddress(reference(uid), ''));
  expect(uids.filter((uid) => !isRecordedMissing(state, reference(uid), 'default'))).toEqual(['1']);
});
