import { describe, expect, it } from 'vitest';
import type { OwnerReference } from '../../api/generated/types.ts';
import type { ApiObject } from '../../api/meta.ts';
import type { Change } from '../../client/informer.ts';
import type { Round, Scope, Write } from '../controller.ts';
import { TestKit } from '../testing/testkit.ts';
import { recordChange } from './changes.ts';
import { garbageCollector } from './index.ts';
import { initState } from './state.ts';
import type { State } from './state.ts';
import { proceed, reconcile } from './sync.ts';
import type { Progress } from './sync.ts';

function kit(): TestKit<State, unknown> {
  return new TestKit(garbageCollector as never);
}

function configMap(name: string, owners: readonly OwnerReference[] = [], extra: ApiObject['metadata'] = {}): ApiObject {
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name, namespace: 'default', uid: `uid-of-${name}`, ...(owners.length > 0 ? { ownerReferences: owners } : {}), ...extra },
  };
}

function ownedBy(name: string, blockOwnerDeletion = false): OwnerReference {
  return { apiVersion: 'v1', kind: 'ConfigMap', name, uid: `uid-of-${name}`, ...(blockOwnerDeletion ? { blockOwnerDeletion } : {}) };
}

const deleting = { deletionTimestamp: '2026-01-01T00:00:00Z' };

describe('garbage collector', () => {
  it('deletes dependents of a deleted owner in the background', () => {
    const k = kit();
    k.put('configmaps', configMap('root'));
    k.put('configmaps', configMap('kid', [ownedBy('root')]));
    k.put('configmaps', configMap('grandkid', [ownedBy('kid')]));
    k.run();
    expect(k.log).toEqual([]);
    k.remove('configmaps', 'default/root');
    k.run();
    expect(k.log).toEqual(['delete configmaps/default/kid', 'delete configmaps/default/grandkid']);
    const first = k.requests.find((request) => request.verb === 'delete');
    expect(first?.body).toMatchObject({ preconditions: { uid: 'uid-of-kid', resourceVersion: '2' }, propagationPolicy: 'Background' });
  });

  it('keeps a dependent that has another owner and removes the dangling reference', () => {
    const k = kit();
    k.put('configmaps', configMap('a'));
    k.put('configmaps', configMap('b'));
    k.put('configmaps', configMap('kid', [ownedBy('a'), ownedBy('b')]));
    k.remove('configmaps', 'default/a');
    k.run();
    expect(k.log).toEqual(['patch configmaps/default/kid']);
    expect(k.get('configmaps', 'default/kid')?.metadata.ownerReferences).toEqual([ownedBy('b')]);
  });

  it('verifies an unobserved owner, including its uid', () => {
    const k = kit();
    k.put('configmaps', configMap('root', [], { uid: 'another-uid' }));
    k.put('configmaps', configMap('kid', [ownedBy('root')]));
    k.run();
    expect(k.log).toEqual(['delete configmaps/default/kid']);
  });

  it('waits for blocking dependents before finishing a foreground deletion', () => {
    const k = kit();
    k.put('configmaps', configMap('root'));
    k.put('configmaps', configMap('kid', [ownedBy('root', true)], { finalizers: ['example/hold'] }));
    k.run();
    k.put('configmaps', configMap('root', [], { ...deleting, finalizers: ['foregroundDeletion'] }));
    k.run();
    expect(k.get('configmaps', 'default/kid')?.metadata).toMatchObject({ ...deleting, finalizers: ['example/hold'] });
    expect(k.get('configmaps', 'default/root')).toBeDefined();
    k.remove('configmaps', 'default/kid');
    k.run();
    expect(k.get('configmaps', 'default/root')).toBeUndefined();
  });

  it('propagates foreground deletion to nested dependents', () => {
    const k = kit();
    k.put('configmaps', configMap('root'));
    k.put('configmaps', configMap('kid', [ownedBy('root', true)], { finalizers: ['example/hold'] }));
    k.put('configmaps', configMap('grandkid', [ownedBy('kid')]));
    k.put('configmaps', configMap('root', [], { ...deleting, finalizers: ['foregroundDeletion'] }));
    k.run();
    expect(k.get('configmaps', 'default/kid')?.metadata.finalizers).toEqual(['example/hold']);
    expect(k.requests.find((request) => request.verb === 'delete')?.body).toMatchObject({ propagationPolicy: 'Foreground' });
  });

  it('orphans dependents before the owner is removed', () => {
    const k = kit();
    k.put('configmaps', configMap('root'));
    k.put('configmaps', configMap('kid', [ownedBy('root')]));
    k.put('configmaps', configMap('root', [], { ...deleting, finalizers: ['orphan'] }));
    k.run();
    expect(k.log).toEqual(['patch configmaps/default/kid', 'patch configmaps/default/root']);
    expect(k.get('configmaps', 'default/kid')?.metadata.ownerReferences).toEqual([]);
    expect(k.get('configmaps', 'default/root')).toBeUndefined();
  });

  it('reports an owner in another namespace and collects the dependent', () => {
    const k = kit();
    k.put('configmaps', configMap('root'));
    k.put('configmaps', configMap('kid', [ownedBy('root')], { namespace: 'other' }));
    k.run();
    expect(k.events.map((event) => event.message)).toEqual([
      'ownerRef [v1/ConfigMap, namespace: other, name: root, uid: uid-of-root] does not exist in namespace "other"',
    ]);
    expect(k.get('configmaps', 'other/kid')).toBeUndefined();
  });

  it('makes no request when an unrelated field changes', () => {
    const k = kit();
    const owner = k.put('configmaps', configMap('root'));
    k.put('configmaps', configMap('kid', [ownedBy('root')]));
    k.run();
    const before = k.requests.length;
    k.put('configmaps', { ...owner, metadata: { ...owner.metadata, labels: { a: 'b' } } });
    k.run();
    expect(k.requests.length).toBe(before);
  });
});

describe('garbage collector after a conflict', () => {
  const kid = configMap('kid', [ownedBy('root')], { resourceVersion: '7' });

  /** Answers the requests of the sync of `kid`, whose owner is gone, and returns the round after the last answer. */
  function roundAfter(...answers: readonly (ApiObject | number)[]): Round<Progress> {
    const state = initState();
    const scope = {} as Scope;
    recordChange(state, { type: 'added', informer: 'configmaps', object: kid } as Change, () => {});
    return answers.reduce<Round<Progress>>(
      ({ writes = [], progress }, answer) => {
        const result = typeof answer === 'number' ? { code: answer, body: configMap('') } : { code: 200, body: answer };
        return proceed('uid-of-kid', progress as Progress, [{ write: writes[0] as Write, ...result }], state, scope);
      },
      reconcile('uid-of-kid', state, scope),
    );
  }

  it('deletes again, whatever the resourceVersion, if the owners are the same', () => {
    const [{ spec }] = roundAfter(kid, 404, 409, kid).writes as [Write];
    expect(spec.verb).toBe('delete');
    expect(spec.body).toHaveProperty('preconditions', { uid: 'uid-of-kid' });
  });

  it('keeps an object that was adopted in the meantime', () => {
    const round = roundAfter(kid, 404, 409, configMap('kid', [ownedBy('other')]));
    expect(round.writes).toBeUndefined();
    expect(round.error).toContain('the object has been modified');
  });
});
