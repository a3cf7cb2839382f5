// Tests what clients see while a cache is being replaced or is catching up with etcd.
import { describe, expect, it } from 'vitest';
import { allKinds } from '../api/kinds/index.ts';
import type { ApiObject } from '../api/meta.ts';
import { CONFIG_MAPS, CRDS } from '../api/resources.ts';
import { createRequest, deleteRequest, listRequest, patchRequest } from '../client/requests.ts';
import { definitionsOf } from './definitions/lookup.ts';
import { API_SERVER } from '../wire/actors.ts';
import { TestWorld } from './testing.ts';

interface List {
  readonly metadata: { readonly resourceVersion: string };
  readonly items: readonly ApiObject[];
}

const NAME = 'widgets.example.org';
const WIDGETS = { group: 'example.org', version: 'v1', resource: 'widgets' };
const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }];
const DEFINITION = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: NAME },
  spec: { group: 'example.org', scope: 'Namespaced', names: { plural: 'widgets', kind: 'Widget' }, versions },
};

const newWidget = (name: string) => createRequest(WIDGETS, { apiVersion: 'example.org/v1', kind: 'Widget', metadata: { name } }, 'default');
const newConfigMap = (name: string) => createRequest(CONFIG_MAPS, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }, 'default');
const redefine = (name: string) => patchRequest(CRDS, '', NAME, 'merge', { spec: { names: { shortNames: [name] } } });
const LIST = listRequest(WIDGETS, 'default', {});
const revisionOf = ({ metadata }: ApiObject | List): number => Number(metadata.resourceVersion);

function newWorld(): TestWorld {
  const world = new TestWorld(allKinds);
  world.must(createRequest(CRDS, DEFINITION, ''));
  world.run(1);
  return world;
}

const ROUNDS = 200;

/** Sends requests without waiting for the responses, and returns their tags. */
function burst(world: TestWorld, send: (round: number) => number): readonly number[] {
  const tags = Array.from({ length: ROUNDS }, (_, round) => {
    world.kernel.runUntil(world.kernel.nowUs + 300);
    return send(round);
  });
  world.run(3);
  return tags;
}

function churn(world: TestWorld, round: number): void {
  if (round % 30 === 0) world.send(redefine(`w${round}`));
  world.send(newWidget(`w${round}`));
}

describe('a CRD that changes while its objects are written', () => {
  it('drops no events for watchers of other resources', () => {
    const world = newWorld();
    const watch = world.watch(CONFIG_MAPS, 'default');
    burst(world, (round) => {
      churn(world, round);
      return world.send(newConfigMap(`c${round}`));
    });
    expect(world.events(watch)).toHaveLength(ROUNDS);
    expect(world.server.etcdWatches.size).toBe(world.server.caches.size);
  });

  it('leaves every list complete as of its resourceVersion', () => {
    const world = newWorld();
    const tags = burst(world, (round) => {
      churn(world, round);
      return world.send(LIST);
    });
    const { items } = world.must<List>(LIST);
    expect(items).toHaveLength(ROUNDS);
    for (const tag of tags) {
      const list = world.answer(tag)?.body as unknown as List;
      expect(list.items).toHaveLength(items.filter((item) => revisionOf(item) <= revisionOf(list)).length);
    }
  });
});

describe('a deleted CRD', () => {
  it('needs only a few messages per object', () => {
    const world = newWorld();
    burst(world, (round) => world.send(newWidget(`w${round}`)));
    const before = world.kernel.delivered;
    world.send(deleteRequest(CRDS, '', NAME));
    world.run(5);
    expect(definitionsOf(world.server)).toEqual([]);
    expect(world.kernel.delivered - before).toBeLessThan(10 * ROUNDS);
  });

  it('is removed despite a temporary etcd outage', () => {
    const world = newWorld();
    burst(world, (round) => world.send(newWidget(`w${round}`)));
    world.must(deleteRequest(CRDS, '', NAME));
    world.kernel.setLinkFault(API_SERVER, 'etcd', { cut: true });
    world.run(1);
    world.kernel.setLinkFault(API_SERVER, 'etcd', undefined);
    world.run(100);
    expect(definitionsOf(world.server)).toEqual([]);
  });

  it('leaves no write unanswered', () => {
    const world = newWorld();
    burst(world, (round) => world.send(newWidget(`w${round}`)));
    const patch = (round: number, metadata: object) => world.send(patchRequest(WIDGETS, 'default', `w${round}`, 'merge', { metadata }));
    burst(world, (round) => patch(round, { finalizers: ['example.org/keep'] }));
    world.must(deleteRequest(CRDS, '', NAME));
    world.run(5);
    world.send(patchRequest(CRDS, '', NAME, 'merge', { metadata: { finalizers: null } }));
    const tags = burst(world, (round) => patch(round, { labels: { a: 'b' } }));
    expect(new Set(tags.map((tag) => world.answer(tag)?.code))).toEqual(new Set([200, 404]));
  });

  it('fails in-flight requests with 404', () => {
    const world = newWorld();
    world.send(deleteRequest(CRDS, '', NAME));
    const tags = burst(world, () => world.send(LIST));
    expect(new Set(tags.map((tag) => world.answer(tag)?.code))).toEqual(new Set([200, 404]));
  });
});

describe('a freshly filled cache', () => {
  it('rejects a watch that would miss the last write before the fill', () => {
    const world = newWorld();
    const revision = revisionOf(world.must(newConfigMap('last')));
    world.kernel.spawn(API_SERVER, undefined, 0);
    world.run(1);
    const eventsAfter = (from: number) => world.events(world.watch(CONFIG_MAPS, 'default', { resourceVersion: String(from) }));
    expect(eventsAfter(revision - 1)).toMatchObject([{ event: 'ERROR', object: { code: 410 } }]);
    expect(eventsAfter(revision)).toEqual([]);
  });
});

describe('a restart of the API server', () => {
  it('does not keep a new definition from being established', () => {
    const world = new TestWorld(allKinds);
    world.send(createRequest(CRDS, DEFINITION, ''));
    while (definitionsOf(world.server).length === 0) world.kernel.step();
    world.kernel.halt(API_SERVER);
    world.run(1);
    world.kernel.spawn(API_SERVER, undefined, 0);
    world.run(1);
    expect(world.call(LIST).code).toBe(200);
  });

  it('does not leave a deleted definition terminating', () => {
    const world = newWorld();
    burst(world, (round) => world.send(newWidget(`w${round}`)));
    world.must(deleteRequest(CRDS, '', NAME));
    world.run(0.1);
    world.kernel.halt(API_SERVER);
    world.run(1);
    world.kernel.spawn(API_SERVER, undefined, 0);
    world.run(5);
    expect(definitionsOf(world.server)).toEqual([]);
  });
});
