import { describe, expect, it } from 'vitest';
import type { ConfigMap, Pod } from '../api/generated/types.ts';
import type { ApiObject } from '../api/meta.ts';
import { CONFIG_MAPS, NAMESPACES, PODS } from '../api/resources.ts';
import { createRequest, deleteRequest, getRequest, listRequest, patchRequest, updateRequest } from '../client/requests.ts';
import { configMap, pod, withData, listOf, newWorld } from './testing-objects.ts';
import type { List } from './testing-objects.ts';

describe('create', () => {
  it('sets the system fields and writes the object to etcd', () => {
    const world = newWorld();
    const made = world.must(createRequest(CONFIG_MAPS, configMap('a'), 'default'));
    expect(made.metadata).toEqual({
      name: 'a',
      namespace: 'default',
      uid: expect.stringMatching(/^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/) as string,
      creationTimestamp: '2026-01-01T00:00:01Z',
      resourceVersion: expect.stringMatching(/^\d+$/) as string,
    });
    expect(world.must(getRequest(CONFIG_MAPS, 'default', 'a'))).toEqual(made);
  });

  it('passes the stages in their real order', () => {
    const world = newWorld();
    world.must(createRequest(PODS, pod('p'), 'default'));
    expect(world.explanationOf('create', 'pods')?.stages.map(({ stage, outcome }) => `${stage} ${outcome}`)).toEqual([
      'authentication passed',
      'audit skipped',
      'impersonation skipped',
      'priorityAndFairness passed',
      'authorization passed',
      'decode changed',
      'mutatingAdmission changed',
      'validation passed',
      'validatingAdmission passed',
      'etcd changed',
    ]);
  });

  it('rejects a duplicate name and reports when the existing object is terminating', () => {
    const world = newWorld();
    world.must(createRequest(CONFIG_MAPS, configMap('a', { finalizers: ['example.org/wait'] }), 'default'));
    const taken = world.call(createRequest(CONFIG_MAPS, configMap('a'), 'default'));
    expect(taken.body).toMatchObject({
      message: 'configmaps "a" already exists',
      reason: 'AlreadyExists',
      code: 409,
      details: { name: 'a', kind: 'configmaps' },
    });
    world.must(deleteRequest(CONFIG_MAPS, 'default', 'a'));
    expect(world.call(createRequest(CONFIG_MAPS, configMap('a'), 'default')).body).toMatchObject({
      message: 'object is being deleted: configmaps "a" already exists',
    });
  });

  it('generates names and retries on a conflict', () => {
    const world = newWorld();
    const generated = { ...configMap(''), metadata: { generateName: 'gen-' } };
    const names = new Set(Array.from({ length: 20 }, () => world.must(createRequest(CONFIG_MAPS, generated, 'default')).metadata.name));
    expect(names.size).toBe(20);
    expect([...names].every((name) => /^gen-[bcdfghjklmnpqrstvwxz2456789]{5}$/.test(name ?? ''))).toBe(true);
  });

  it('returns validation errors as a Status with causes', () => {
    const world = newWorld();
    const { code, body } = world.call(createRequest(CONFIG_MAPS, configMap('Not Good'), 'default'));
    expect(code).toBe(422);
    expect(body).toMatchObject({
      reason: 'Invalid',
      details: { name: 'Not Good', kind: 'ConfigMap', causes: [{ reason: 'FieldValueInvalid', field: 'metadata.name' }] },
    });
  });

  it('rejects missing and terminating namespaces', () => {
    const world = newWorld();
    expect(world.call(createRequest(CONFIG_MAPS, configMap('a'), 'nowhere')).body).toMatchObject({
      message: 'namespaces "nowhere" not found',
      code: 404,
    });
    world.must(createRequest(NAMESPACES, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'ending' } }, ''));
    world.must(deleteRequest(NAMESPACES, '', 'ending'));
    expect(world.call(createRequest(CONFIG_MAPS, configMap('late'), 'ending')).body).toMatchObject({
      code: 403,
      message: 'configmaps "late" is forbidden: unable to create new content in namespace ending because it is being terminated',
    });
    expect(world.call(deleteRequest(NAMESPACES, '', 'default')).body).toMatchObject({
      message: 'namespaces "default" is forbidden: this namespace may not be deleted',
    });
  });

  it('waits a while for the default service account of a new namespace', () => {
    const world = newWorld();
    world.must(createRequest(NAMESPACES, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'fresh' } }, ''));
    const early = world.send(createRequest(PODS, pod('p'), 'fresh'));
    world.run(0.5);
    expect(world.answer(early)).toBeUndefined();
    const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } };
    world.must(createRequest({ group: '', version: 'v1', resource: 'serviceaccounts' }, account, 'fresh'));
    world.run(0.5);
    expect(world.answer(early)?.code).toBe(201);
    world.must(createRequest(NAMESPACES, { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'bare' } }, ''));
    expect(world.call(createRequest(PODS, pod('p'), 'bare')).body).toMatchObject({
      code: 403,
      message: 'pods "p" is forbidden: error looking up service account bare/default: serviceaccount "default" not found',
    });
  });
});

describe('update and patch', () => {
  it('return 409 for a stale resourceVersion and accept the current one', () => {
    const world = newWorld();
    const made = world.must<ConfigMap>(createRequest(CONFIG_MAPS, configMap('a'), 'default'));
    const next = world.must<ConfigMap>(updateRequest(CONFIG_MAPS, withData(made, '2')));
    expect(Number(next.metadata.resourceVersion)).toBeGreaterThan(Number(made.metadata.resourceVersion));
    const { code, body } = world.call(updateRequest(CONFIG_MAPS, withData(made, '3')));
    expect(code).toBe(409);
    expect(body).toMatchObject({
      message:
        'Operation cannot be fulfilled on configmaps "a": the object has been modified; please apply your changes to the latest version and try again',
      reason: 'Conflict',
    });
    expect(world.explanationOf('update', 'configmaps')?.stages.find(({ outcome }) => outcome === 'refused')?.stage).toBe('etcd');
  });

  it('skip the write when nothing changes', () => {
    const world = newWorld();
    const made = world.must(createRequest(CONFIG_MAPS, configMap('a'), 'default'));
    expect(world.must(updateRequest(CONFIG_MAPS, made)).metadata.resourceVersion).toBe(made.metadata.resourceVersion);
  });

  it('retry the loser of a race on top of the winner', () => {
    const world = newWorld();
    world.must(createRequest(CONFIG_MAPS, configMap('a'), 'default'));
    const first = world.send(patchRequest(CONFIG_MAPS, 'default', 'a', 'merge', { data: { x: '1' } }));
    const second = world.send(patchRequest(CONFIG_MAPS, 'default', 'a', 'merge', { data: { y: '2' } }));
    world.run(1);
    expect([world.answer(first)?.code, world.answer(second)?.code]).toEqual([200, 200]);
    expect(world.must<ConfigMap>(getRequest(CONFIG_MAPS, 'default', 'a')).data).toEqual({ k: 'v', x: '1', y: '2' });
  });

  it('return 404 for a missing object', () => {
    const world = newWorld();
    expect(world.call(patchRequest(CONFIG_MAPS, 'default', 'none', 'merge', {})).body).toMatchObject({
      message: 'configmaps "none" not found',
    });
    expect(world.call(updateRequest(CONFIG_MAPS, configMap('none', { namespace: 'default' }))).code).toBe(404);
  });

  it('ignore the spec when writing the status', () => {
    const world = newWorld();
    world.must(createRequest(PODS, pod('p'), 'default'));
    const patch = { status: { phase: 'Running' }, spec: { containers: [{ name: 'app', image: 'other' }] } };
    const patched = world.must<Pod>(patchRequest(PODS, 'default', 'p', 'strategic', patch, 'status'));
    expect([patched.status?.phase, patched.spec?.containers[0]?.image]).toEqual(['Running', 'nginx:1.29']);
  });

  it('bind a pod once', () => {
    const world = newWorld();
    world.must(createRequest(PODS, pod('p'), 'default'));
    const binding = { apiVersion: 'v1', kind: 'Binding', metadata: { name: 'p' }, target: { kind: 'Node', name: 'n1' } };
    expect(world.call(createRequest(PODS, binding, 'default', 'binding', 'p'))).toMatchObject({ code: 201, body: { status: 'Success' } });
    const bound = world.must<Pod>(getRequest(PODS, 'default', 'p'));
    expect(bound.spec?.nodeName).toBe('n1');
    expect(bound.status?.conditions).toEqual([
      { type: 'PodScheduled', status: 'True', lastProbeTime: null, lastTransitionTime: '2026-01-01T00:00:01Z' },
    ]);
    expect(world.call(createRequest(PODS, binding, 'default', 'binding', 'p')).body).toMatchObject({
      code: 409,
      message: 'Operation cannot be fulfilled on pods/binding "p": pod p is already assigned to node "n1"',
    });
  });
});

describe('delete', () => {
  it('answers with a Status or, for some kinds, the object', () => {
    const world = newWorld();
    const made = world.must(createRequest(CONFIG_MAPS, configMap('a'), 'default'));
    expect(world.call(deleteRequest(CONFIG_MAPS, 'default', 'a')).body).toEqual({
      kind: 'Status',
      apiVersion: 'v1',
      metadata: {},
      status: 'Success',
      details: { name: 'a', kind: 'configmaps', uid: made.metadata.uid },
    });
    expect(world.call(deleteRequest(CONFIG_MAPS, 'default', 'a')).code).toBe(404);
    world.must(createRequest(PODS, pod('p'), 'default'));
    expect(world.must(deleteRequest(PODS, 'default', 'p')).metadata).toMatchObject({ name: 'p', deletionGracePeriodSeconds: 0 });
    expect(world.call(getRequest(PODS, 'default', 'p')).code).toBe(404);
  });

  it('gives running pods a grace period that can only be shortened', () => {
    const world = newWorld();
    world.must(createRequest(PODS, pod('p', 'n1'), 'default'));
    const ending = world.must(deleteRequest(PODS, 'default', 'p'));
    expect(ending.metadata).toMatchObject({ deletionGracePeriodSeconds: 30, deletionTimestamp: '2026-01-01T00:00:31Z', generation: 2 });
    const longer = world.must(deleteRequest(PODS, 'default', 'p', { apiVersion: 'v1', kind: 'DeleteOptions', gracePeriodSeconds: 60 }));
    expect(longer.metadata.resourceVersion).toBe(ending.metadata.resourceVersion);
    const shorter = world.must(deleteRequest(PODS, 'default', 'p', { apiVersion: 'v1', kind: 'DeleteOptions', gracePeriodSeconds: 5 }));
    expect(shorter.metadata).toMatchObject({ deletionGracePeriodSeconds: 5, deletionTimestamp: '2026-01-01T00:00:06Z', generation: 2 });
    world.must(deleteRequest(PODS, 'default', 'p', { apiVersion: 'v1', kind: 'DeleteOptions', gracePeriodSeconds: 0 }));
    expect(world.call(getRequest(PODS, 'default', 'p')).code).toBe(404);
  });

  it('waits for finalizers and completes when the last is removed', () => {
    const world = newWorld();
    world.must(createRequest(CONFIG_MAPS, configMap('a', { finalizers: ['example.org/x'] }), 'default'));
    const ending = world.must(deleteRequest(CONFIG_MAPS, 'default', 'a'));
    expect(ending.metadata).toMatchObject({
      deletionTimestamp: '2026-01-01T00:00:01Z',
      deletionGracePeriodSeconds: 0,
      finalizers: ['example.org/x'],
    });
    world.must(patchRequest(CONFIG_MAPS, 'default', 'a', 'merge', { metadata: { finalizers: null } }));
    expect(world.call(getRequest(CONFIG_MAPS, 'default', 'a')).code).toBe(404);
  });

  it('adds garbage collector finalizers for the propagation policy', () => {
    const world = newWorld();
    const remove = (name: string, propagationPolicy: string): ApiObject => {
      world.must(createRequest(CONFIG_MAPS, configMap(name), 'default'));
      return world.must(deleteRequest(CONFIG_MAPS, 'default', name, { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy }));
    };
    expect(remove('a', 'Orphan').metadata?.finalizers).toEqual(['orphan']);
    expect(remove('b', 'Foreground').metadata?.finalizers).toEqual(['foregroundDeletion']);
    expect(remove('c', 'Background')).toMatchObject({ status: 'Success' });
  });

  it('honours preconditions', () => {
    const world = newWorld();
    const { uid = '' } = world.must(createRequest(CONFIG_MAPS, configMap('a'), 'default')).metadata;
    const remove = (preconditions: object) =>
      world.call(deleteRequest(CONFIG_MAPS, 'default', 'a', { apiVersion: 'v1', kind: 'DeleteOptions', preconditions }));
    expect(remove({ uid: 'other' }).body).toMatchObject({
      code: 409,
      details: { name: 'a', kind: 'ConfigMap' },
      message: `Operation cannot be fulfilled on ConfigMap "a": the UID in the precondition (other) does not match the UID in record (${uid}). The object might have been deleted and then recreated`,
    });
    expect(remove({ resourceVersion: '1' }).code).toBe(409);
    expect(remove({ uid }).code).toBe(200);
  });

  it('deletes the members of a collection that match the selector', () => {
    const world = newWorld();
    for (const [name, l] of [
      ['a', 'x'],
      ['b', 'x'],
      ['c', 'y'],
    ] as const)
      world.must(createRequest(CONFIG_MAPS, configMap(name, { labels: { l } }), 'default'));
    const request = { ...listOf(CONFIG_MAPS, { labelSelector: 'l=x' }), verb: 'deletecollection' as const };
    expect(world.must<List>(request).items.map(({ metadata }) => metadata.name)).toEqual(['a', 'b']);
    expect(world.must<List>(listOf(CONFIG_MAPS)).items.map(({ metadata }) => metadata.name)).toEqual(['c']);
  });

  it('dryRun changes nothing', () => {
    const world = newWorld();
    const made = world.must(createRequest(CONFIG_MAPS, configMap('a'), 'default'));
    const dry = { dryRun: true };
    expect(world.call({ ...createRequest(CONFIG_MAPS, configMap('b'), 'default'), options: dry }).code).toBe(201);
    expect(world.call({ ...createRequest(CONFIG_MAPS, configMap('a'), 'default'), options: dry }).code).toBe(409);
    expect(world.call({ ...patchRequest(CONFIG_MAPS, 'default', 'a', 'merge', { data: { k: '2' } }), options: dry }).body).toMatchObject({
      data: { k: '2' },
    });
    expect(world.call({ ...deleteRequest(CONFIG_MAPS, 'default', 'a'), options: dry }).code).toBe(200);
    expect(world.must<List>(listOf(CONFIG_MAPS)).items).toEqual([made]);
  });
});

describe('list', () => {
  it('pages at one revision despite concurrent writes', () => {
    const world = newWorld();
    for (const name of ['a', 'b', 'c', 'd', 'e']) world.must(createRequest(CONFIG_MAPS, configMap(name), 'default'));
    const first = world.must<List>(listOf(CONFIG_MAPS, { limit: 2 }));
    expect([first.items.map(({ metadata }) => metadata.name), first.metadata.remainingItemCount]).toEqual([['a', 'b'], 3]);
    world.must(createRequest(CONFIG_MAPS, configMap('bb'), 'default'));
    const second = world.must<List>(listOf(CONFIG_MAPS, { limit: 2, continue: first.metadata.continue }));
    expect([second.items.map(({ metadata }) => metadata.name), second.metadata.resourceVersion]).toEqual([
      ['c', 'd'],
      first.metadata.resourceVersion,
    ]);
    const last = world.must<List>(listOf(CONFIG_MAPS, { limit: 2, continue: second.metadata.continue }));
    expect([last.items.map(({ metadata }) => metadata.name), last.metadata.continue]).toEqual([['e'], undefined]);
  });

  it('serves an exact revision until it is compacted', () => {
    const world = newWorld();
    const { resourceVersion } = world.must(createRequest(CONFIG_MAPS, configMap('a'), 'default')).metadata;
    world.must(createRequest(CONFIG_MAPS, configMap('b'), 'default'));
    const exact = listOf(CONFIG_MAPS, { resourceVersion, resourceVersionMatch: 'Exact' });
    expect(world.must<List>(exact).items).toHaveLength(1);
    world.run(1000);
    expect(world.call(exact).body).toMatchObject({
      code: 410,
      reason: 'Expired',
      message: 'The resourceVersion for the provided list is too old.',
    });
  });

  it('rejects future revisions and invalid options', () => {
    const world = newWorld();
    expect(world.call(listOf(CONFIG_MAPS, { resourceVersion: '999999' })).body).toMatchObject({
      code: 504,
      details: { causes: [{ reason: 'ResourceVersionTooLarge' }] },
    });
    expect(world.call(listOf(CONFIG_MAPS, { resourceVersion: 'abc' })).body).toMatchObject({
      code: 400,
      message: 'invalid resource version: resourceVersion: Invalid value: "abc": strconv.ParseUint: parsing "abc": invalid syntax',
    });
    expect(world.call(listOf(CONFIG_MAPS, { resourceVersionMatch: 'Exact' })).code).toBe(422);
    expect(world.call(listOf(CONFIG_MAPS, { fieldSelector: 'spec.x=1' })).body).toMatchObject({
      code: 400,
      message: '"spec.x" is not a known field selector: only "metadata.name", "metadata.namespace"',
    });
    expect(world.call(listOf(CONFIG_MAPS, { labelSelector: 'a b' })).code).toBe(400);
  });

  it('filters by field selector', () => {
    const world = newWorld();
    world.must(createRequest(PODS, pod('p', 'n1'), 'default'));
    world.must(createRequest(PODS, pod('q', 'n2'), 'default'));
    world.must(createRequest(PODS, pod('r'), 'default'));
    const names = (fieldSelector: string, resourceVersion?: string): unknown =>
      world.must<List>(listRequest(PODS, '', { fieldSelector, resourceVersion })).items.map(({ metadata }) => metadata.name);
    expect([
      names('spec.nodeName=n1', '0'),
      names('spec.nodeName=n2'),
      names('spec.nodeName='),
      names('spec.nodeName!=n1'),
      names('metadata.name=p'),
    ]).toEqual([['p'], ['q'], ['r'], ['q', 'r'], ['p']]);
  });
});
