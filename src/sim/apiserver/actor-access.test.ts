import { describe, expect, it } from 'vitest';
import type { Actor, Body } from '../kernel/actor.ts';
import { Kernel } from '../kernel/kernel.ts';
import { etcdActor } from '../etcd/actor.ts';
import { allKinds } from '../api/kinds/index.ts';
import { CONFIG_MAPS, EVENTS, NAMESPACES, PODS } from '../api/resources.ts';
import { createRequest, getRequest, listRequest, patchRequest } from '../client/requests.ts';
import type { Identity } from '../client/client.ts';
import { snapshotEntries } from './snapshot.ts';
import { TestWorld } from './testing.ts';
import { configMap, pod, listOf, newWorld } from './testing-objects.ts';
import type { List } from './testing-objects.ts';

describe('authorization', () => {
  const as = (user: string, groups: readonly string[]): Identity => ({ userAgent: user, credentials: { user, groups }, qps: 0, burst: 0 });

  it('denies unauthorized users with the RBAC message', () => {
    const world = newWorld();
    expect(world.call(listOf(CONFIG_MAPS), as('nobody', [])).body).toMatchObject({
      code: 403,
      reason: 'Forbidden',
      details: { kind: 'configmaps' },
      message: 'configmaps is forbidden: User "nobody" cannot list resource "configmaps" in API group "" in the namespace "default"',
    });
    const token = world.call(listOf(CONFIG_MAPS), { ...as('', []), credentials: { user: '', groups: [], token: 'forged' } });
    expect([token.code, token.body['message' as keyof typeof token.body]]).toEqual([401, 'Unauthorized']);
  });

  it('lets components do what their roles allow and names the rule', () => {
    const world = newWorld();
    world.must(listRequest(PODS, '', {}), as('system:kube-scheduler', []));
    expect(world.explanationOf('list', 'pods')?.stages.find(({ stage }) => stage === 'authorization')?.params['reason']).toBe(
      'RBAC: allowed by ClusterRoleBinding "system:kube-scheduler" of ClusterRole "system:kube-scheduler" to User "system:kube-scheduler"',
    );
    expect(world.call(createRequest(PODS, pod('p'), 'default'), as('system:kube-scheduler', [])).code).toBe(403);
    const account = as('system:serviceaccount:kube-system:replicaset-controller', [
      'system:serviceaccounts',
      'system:serviceaccounts:kube-system',
    ]);
    expect(world.call(createRequest(PODS, pod('p'), 'default'), account).code).toBe(201);
  });

  it('restricts a node to its own pods and the objects they reference', () => {
    const world = newWorld();
    const node = as('system:node:n1', ['system:nodes']);
    world.must(createRequest(CONFIG_MAPS, configMap('used'), 'default'));
    const uses = pod('p', 'n1');
    world.must(createRequest(PODS, { ...uses, spec: { ...uses.spec, volumes: [{ name: 'c', configMap: { name: 'used' } }] } }, 'default'));
    expect(world.call(getRequest(CONFIG_MAPS, 'default', 'used'), node).code).toBe(200);
    expect(world.call(getRequest(CONFIG_MAPS, 'default', 'kube-root-ca.crt'), node).body).toMatchObject({ code: 404 });
    expect(world.call(getRequest(CONFIG_MAPS, 'default', 'other'), node).body).toMatchObject({
      message:
        'configmaps "other" is forbidden: User "system:node:n1" cannot get resource "configmaps" in API group "" in the namespace "default": no relationship found between node \'n1\' and this object',
    });
    expect(world.call(listRequest(PODS, '', { fieldSelector: 'spec.nodeName=n1' }), node).code).toBe(200);
    expect(world.call(listRequest(PODS, '', {}), node).body).toMatchObject({
      message:
        'pods is forbidden: User "system:node:n1" cannot list resource "pods" in API group "" at the cluster scope: can only list/watch pods with spec.nodeName field selector',
    });
  });

  it('lets system:masters impersonate users', () => {
    const world = newWorld();
    const acting: Identity = {
      userAgent: 't',
      qps: 0,
      burst: 0,
      credentials: { user: 'admin', groups: ['system:masters'], impersonate: { user: 'jane', groups: [] } },
    };
    expect(world.call(listOf(CONFIG_MAPS), acting).body).toMatchObject({
      code: 403,
      message: expect.stringContaining('User "jane" cannot list') as string,
    });
  });
});

describe('API server lifecycle', () => {
  it('starts with its namespaces, classes and the kubernetes service', () => {
    const world = new TestWorld(allKinds);
    expect(world.must<List>(listRequest(NAMESPACES, '', {})).items.map(({ metadata }) => metadata.name)).toEqual([
      'default',
      'kube-node-lease',
      'kube-public',
      'kube-system',
    ]);
    const classes = world.must<List>(listRequest({ group: 'scheduling.k8s.io', version: 'v1', resource: 'priorityclasses' }, '', {}));
    expect(classes.items.map(({ metadata }) => metadata.name)).toEqual(['system-cluster-critical', 'system-node-critical']);
  });

  it('expires events after an hour', () => {
    const world = newWorld();
    const event = {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: 'e', namespace: 'default' },
      involvedObject: { kind: 'Pod', namespace: 'default', name: 'p' },
      reason: 'Tested',
      type: 'Normal',
    };
    world.must(createRequest(EVENTS, event, 'default'));
    world.run(3500);
    expect(world.call(getRequest(EVENTS, 'default', 'e')).code).toBe(200);
    world.run(300);
    expect(world.call(getRequest(EVENTS, 'default', 'e')).code).toBe(404);
  });

  it("starts from another cluster's snapshot", () => {
    const objects = [
      { ...configMap('a'), metadata: { name: 'a', namespace: 'default', uid: 'one', resourceVersion: '40' } },
      {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name: 'p', namespace: 'default', resourceVersion: '41' },
        spec: { containers: [] },
        status: { phase: 'Running' },
      },
      { apiVersion: 'example.org/v1', kind: 'Nothing', metadata: { name: 'n' } },
    ];
    const { entries, unknown } = snapshotEntries(allKinds, objects);
    expect(unknown).toEqual([objects[2]]);
    const world = new TestWorld(allKinds, [], { snapshot: entries });
    expect(world.must(getRequest(CONFIG_MAPS, 'default', 'a'))).toEqual(objects[0]);
    expect(world.must(getRequest(PODS, 'default', 'p'))).toEqual(objects[1]);
    expect(Number(world.must(createRequest(CONFIG_MAPS, configMap('b'), 'default')).metadata.resourceVersion)).toBeGreaterThan(41);
  });

  it('restores its state from etcd after a restart', () => {
    const world = newWorld();
    world.must(createRequest(CONFIG_MAPS, configMap('a'), 'default'));
    world.kernel.halt('kube-apiserver');
    world.kernel.spawn('kube-apiserver', undefined, 0);
    world.run(1);
    expect(world.must<List>(listOf(CONFIG_MAPS, { resourceVersion: '0' })).items).toHaveLength(1);
    expect(world.must(createRequest(CONFIG_MAPS, configMap('b'), 'default')).metadata.name).toBe('b');
  });

  it('returns 504 while etcd is unresponsive and catches up when it recovers', () => {
    const world = newWorld();
    world.kernel.setLinkFault('kube-apiserver', 'etcd', { cut: true });
    expect(world.call(createRequest(CONFIG_MAPS, configMap('lost'), 'default'), undefined, 130).body).toMatchObject({
      code: 504,
      reason: 'Timeout',
      message: 'Timeout: request did not complete within requested timeout - context deadline exceeded',
    });
    world.kernel.setLinkFault('kube-apiserver', 'etcd', undefined);
    world.must(createRequest(CONFIG_MAPS, configMap('a'), 'default'));
    expect(world.must<List>(listOf(CONFIG_MAPS, { resourceVersion: '0' })).items.map(({ metadata }) => metadata.name)).toEqual(['a']);
  });

  it('detects missed revisions', () => {
    const world = newWorld();
    const slow = world.send(createRequest(CONFIG_MAPS, configMap('committed'), 'default'));
    while (world.kernel.nextBody().type !== 'etcd-synced') world.kernel.step();
    world.kernel.setLinkFault('kube-apiserver', 'etcd', { cut: true });
    world.run(0.1);
    world.kernel.setLinkFault('kube-apiserver', 'etcd', undefined);
    expect(world.must<List>(listOf(CONFIG_MAPS, { resourceVersion: '0' })).items).toEqual([]);
    world.must(createRequest(CONFIG_MAPS, configMap('next'), 'default'));
    world.run(0.1);
    expect(world.must<List>(listOf(CONFIG_MAPS, { resourceVersion: '0' })).items.map(({ metadata }) => metadata.name)).toEqual([
      'committed',
      'next',
    ]);
    expect(world.answer(slow)).toBeUndefined();
  });

  it('resumes identically from a checkpoint', () => {
    const world = newWorld();
    world.must(createRequest(PODS, pod('p', 'n1'), 'default'));
    const tags = [0, 1, 2, 3].map((i) =>
      world.send(patchRequest(PODS, 'default', 'p', 'strategic', { metadata: { labels: { [`l${i}`]: 'x' } } })),
    );
    world.run(0.003);
    const checkpoint = world.kernel.checkpoint();
    const outcome = (): unknown => {
      world.run(1);
      return [tags.map((tag) => world.answer(tag)), world.kernel.lastId, world.explanationOf('patch', 'pods')];
    };
    const straight = outcome();
    world.kernel.restore(checkpoint);
    expect(outcome()).toEqual(straight);
  });

  it('is the only client that etcd accepts', () => {
    const intruder: Actor<object, Body, Body> = {
      kind: 'intruder',
      init: () => ({}),
      receive: (_, message, ctx) => {
        if (message.type === 'go') ctx.send('etcd', { type: 'etcd-range' });
      },
      clone: (state) => state,
    };
    const kernel = new Kernel({ seed: 1, epochUs: 0, actors: [etcdActor as Actor, intruder as Actor] });
    kernel.spawn('etcd', undefined, 0);
    kernel.input('intruder', { type: 'go' });
    expect(() => kernel.runUntil(1_000_000)).toThrow('only the API server may talk to etcd');
  });
});
