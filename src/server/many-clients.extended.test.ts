// Tests clients that overlap, disconnect or outlive the API server. The tests advance the clock manually.
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Server } from '#sim/apiserver/server.ts';
import { API_SERVER, CLUSTER } from '#sim/wire/actors.ts';
import type { ClusterInput } from '#sim/cluster.ts';
import { bridgeBackends } from './backends.ts';
import { exchange } from './exchange.ts';
import type { ResponseSink } from './exchange.ts';
import { WallClock } from './wall-clock.ts';
import { WorldServer } from './world-server.ts';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';

let world: WorldServer;
let clock: WallClock;

beforeEach(() => {
  // Delay immediates by a millisecond, or a clock that polls with them would never see time pass.
  vi.useFakeTimers();
  vi.stubGlobal('setImmediate', (work: () => void) => setTimeout(work, 1));
  world = new WorldServer({ seed: 1, components: ['apiserver'], options: {}, nodes: [] });
  clock = new WallClock(world, (error) => expect.unreachable(String(error)));
});
afterEach(() => {
  clock.stop();
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

const advanceClock = (ms: number): void => void vi.advanceTimersByTime(ms);
const submitInput = (input: ClusterInput): void => world.input(CLUSTER, input);
const slowEtcd = (extraUs: number): void => submitInput({ type: 'link', a: API_SERVER, b: 'etcd', cut: false, factor: 1, extraUs });

/** `heard` collects the response status or, for a watch, 'open', each event type and 'end'. */
function ask(method: string, url: string, body?: object) {
  const heard: (number | string)[] = [];
  const headers = { 'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' };
  const stream = exchange(
    world,
    { method, url, headers, body: body ? JSON.stringify(body) : '', credentials: { user: 'admin', groups: ['system:masters'] } },
    {
      answer: ({ status }) => heard.push(status),
      line: (text) => {
        if (heard.length === 0) heard.push('open');
        if (text !== '') heard.push((JSON.parse(text) as { readonly type: string }).type);
      },
      end: () => heard.push('end'),
    },
  );
  return { heard, stream, leave: () => stream && world.stop(stream.requestId) };
}

describe('a watch that waits for etcd', () => {
  it.each(['real', 'manual'])('can still be rejected, with a %s clock', (kind) => {
    if (kind === 'manual') clock.stop();
    slowEtcd(60_000_000);
    const { heard } = ask('GET', `${CONFIG_MAPS}?watch=true`);
    advanceClock(40_000);
    expect(heard).toEqual([504]);
  });

  it('opens only once the API server has accepted it', () => {
    slowEtcd(500_000);
    const { heard } = ask('GET', `${CONFIG_MAPS}?watch=true`);
    advanceClock(900);
    expect(heard).toEqual([]);
    advanceClock(200);
    expect(heard).toEqual(['open']);
  });

  it('is cancelled when its client disconnects', () => {
    const { watches } = world.kernel.stateOf(API_SERVER) as Server;
    const before = watches.size;
    slowEtcd(100_000);
    ask('GET', `${CONFIG_MAPS}?watch=true`).leave();
    advanceClock(1000);
    expect(watches.size).toBe(before);
  });
});

describe('CRDs', () => {
  const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
  const WIDGETS = '/apis/example.org/v1/widgets';
  const name = 'widgets.example.org';
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }];
  const spec = { group: 'example.org', scope: 'Cluster', names: { plural: 'widgets', kind: 'Widget' }, versions };
  const definition = { metadata: { name }, spec };
  const widget = { apiVersion: 'example.org/v1', kind: 'Widget', metadata: { name: 'a', finalizers: ['example.org/keep'] } };

  function statusOf(method: string, url: string, body?: object): unknown {
    const { heard } = ask(method, url, body);
    for (let ms = 0; ms < 1000 && heard.length === 0; ms++) advanceClock(1);
    return heard[0];
  }

  it("can be read without stalling other clients' watches", () => {
    const watch = ask('GET', `${CONFIG_MAPS}?watch=true`);
    ask('GET', `${DEFINITIONS}/${name}`);
    ask('GET', CONFIG_MAPS);
    advanceClock(1000);
    expect(statusOf('POST', CONFIG_MAPS, { metadata: { name: 'a' } })).toBe(201);
    expect(watch.heard).toEqual(['open', 'ADDED']);
  });

  it('take effect before the create or delete response is sent', () => {
    expect(statusOf('POST', DEFINITIONS, definition)).toBe(201);
    expect(statusOf('POST', WIDGETS, widget)).toBe(201);
    expect(statusOf('DELETE', `${DEFINITIONS}/${name}`)).toBe(200);
    expect(statusOf('PATCH', `${WIDGETS}/a`, { metadata: { finalizers: null } })).toBe(200);
    expect(statusOf('GET', `${DEFINITIONS}/${name}`)).toBe(404);
  });

  it('serve a watch that was sent just before they took effect', () => {
    ask('POST', DEFINITIONS, definition);
    advanceClock(1);
    submitInput({ type: 'link', a: 'gateway', b: API_SERVER, cut: false, factor: 1, extraUs: 200_000 });
    const watch = ask('GET', `${WIDGETS}?watch=true`);
    expect(statusOf('POST', WIDGETS, widget)).toBe(201);
    expect(watch.heard).toEqual(['open', 'ADDED']);
  });
});

describe('API server shutdown', () => {
  it.each(['component-stop', 'component-start'] as const)('by %s closes watches and fails requests in flight', (type) => {
    const watch = ask('GET', `${CONFIG_MAPS}?watch=true`);
    advanceClock(100);
    slowEtcd(500_000);
    const waiting = [ask('GET', CONFIG_MAPS), ask('GET', `${CONFIG_MAPS}?watch=true`)];
    advanceClock(100);
    submitInput({ type, component: API_SERVER });
    advanceClock(100);
    expect(watch.heard).toEqual(['open', 'end']);
    expect(waiting.map(({ heard }) => heard)).toEqual([[502], [502]]);
    expect(world.isAwaited).toBe(false);
  });

  it("does not end the façade's internal watches", () => {
    const watched = (): number => (world.kernel.stateOf(API_SERVER) as Server).watches.size;
    bridgeBackends(world);
    advanceClock(100);
    const before = watched();
    submitInput({ type: 'component-stop', component: API_SERVER });
    advanceClock(3000);
    submitInput({ type: 'component-start', component: API_SERVER });
    advanceClock(3000);
    expect(watched()).toBe(before);
  });
});

describe('timeoutSeconds', () => {
  it('is enforced by the API server while its clock runs', () => {
    const { heard, stream } = ask('GET', `${CONFIG_MAPS}?watch=true&timeoutSeconds=1`);
    expect(stream?.timeoutSeconds).toBeUndefined();
    advanceClock(1100);
    expect(heard).toEqual(['open', 'end']);
  });

  it('sets no limit when it is 0', () => {
    clock.stop();
    expect(ask('GET', `${CONFIG_MAPS}?watch=true&timeoutSeconds=0`).stream?.timeoutSeconds).toBeUndefined();
  });
});

describe('a response that cannot be serialized', () => {
  it('becomes a 500', () => {
    const answer = vi.fn<ResponseSink['answer']>().mockImplementationOnce(() => {
      throw new Error('bad header');
    });
    const http = { method: 'GET', url: CONFIG_MAPS, headers: {}, body: '', credentials: { user: 'nobody', groups: [] } };
    exchange(world, http, { answer, line: () => undefined, end: () => undefined });
    advanceClock(100);
    expect(answer.mock.lastCall).toMatchObject([{ status: 500 }]);
  });
});
