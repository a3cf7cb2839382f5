import { expect, it } from 'vitest';
import { allKinds } from '../../api/kinds/index.ts';
import type { ApiObject } from '../../api/meta.ts';
import type { DeleteOptions } from '../../rest/query-options.ts';
import { Scheme } from '../scheme.ts';
import { planDelete } from './before-delete.ts';

const scheme = new Scheme(allKinds);

function plan(resource: string, finalizers: readonly string[], options: DeleteOptions): unknown {
  const object: ApiObject = { apiVersion: 'v1', kind: 'Any', metadata: { name: 'a', uid: 'u', finalizers } };
  const result = planDelete(scheme.byName(resource), object, options, 0);
  return result.do === 'mark' ? result.object.metadata.finalizers : result.do;
}

it('takes the propagation policy from the options, then the finalizers, then the kind', () => {
  expect(plan('configmaps', ['orphan'], { orphanDependents: false })).toBe('now');
  expect(plan('configmaps', ['orphan', 'a/b'], { propagationPolicy: 'Foreground' })).toEqual(['a/b', 'foregroundDeletion']);
  expect(plan('replicationcontrollers', ['foregroundDeletion', 'a/b'], {})).toEqual(['foregroundDeletion', 'a/b']);
  expect(plan('replicationcontrollers', [], {})).toEqual(['orphan']);
  expect(plan('events', [], { propagationPolicy: 'Orphan' })).toBe('now');
});

it('words a failed precondition differently for a namespace', () => {
  expect(() => plan('namespaces', [], { preconditions: { uid: 'x' } })).toThrow(
    'Operation cannot be fulfilled on namespaces "a": Precondition failed: UID in precondition: x, UID in object meta: u',
  );
});
