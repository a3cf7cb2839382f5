import { beforeAll, describe, expect, test } from 'vitest';
import type { Finding } from '#protocol/diagnosis.ts';
import type { AppsAnswer, Call } from '#protocol/index.ts';
import { AppsCluster } from '#testing/apps-cluster.ts';
import { BATCH, BROKEN, STATEFUL, WEB, deployment, service } from '#testing/apps-manifests.ts';
import { collisions } from '#testing/map-collisions.ts';
import { graphOfCard } from './cards.ts';
import { type Detail, arrangeMap } from './detail.ts';
import { hasTiers } from './first-picture.ts';
import { holdsCards, layOutMap, structureOf } from './layout.ts';
import { type AppMap, mapOf, trafficAlong } from './map.ts';
import type { Size } from './tiers.ts';

const LAPTOP = { width: 900, height: 500 };
const PHONE = { width: 366, height: 530 };

const workload = (name: string, namespace = 'default'): Call['caller'] => ({
  key: `deployments.apps/${namespace}/${name}`,
  kind: 'Deployment',
  namespace,
  name,
});
const serviceNamed = (name: string): Call['caller'] => ({ key: `services/default/${name}`, kind: 'Service', namespace: 'default', name });

function call(from: string, to: string, more: Partial<Call> = {}): Call {
  return {
    id: `${from} ${to}`,
    caller: workload(from),
    container: 'nginx',
    setting: 'URL',
    field: undefined,
    address: to,
    source: 'manifest',
    isFromBrowser: false,
    isMade: false,
    service: serviceNamed(to),
    targets: [workload(to)],
    isBroken: false,
    finding: undefined,
    ...more,
  };
}

/** Gives the cards unequal sizes, as names of different lengths do. */
const sizesOf = ({ cards }: AppMap): ReadonlyMap<string, Size> =>
  new Map(cards.map(({ id }, index) => [id, { width: 144 + ((index * 13) % 41), height: 60 + ((index * 29) % 90) }]));

describe('the map of an application', () => {
  const NAMES = ['api', 'cache', 'mail', 'queue', 'search', 'store'];
  let cluster: AppsCluster;
  let graph: AppsAnswer;

  beforeAll(() => {
    cluster = new AppsCluster();
    const tiers = NAMES.map((name) => deployment(name, 1) + service(name, name)).join('');
    const canary = deployment('canary', 1).replace('labels: {app: canary}', 'labels: {app: canary, track: any}');
    const stable = deployment('stable', 1).replace('labels: {app: stable}', 'labels: {app: stable, track: any}');
    const shared = service('tracks', 'x').replace('app: x', 'track: any');
    const exposed = service('store-admin', 'store').replace('spec: {', 'spec: {type: NodePort, ');
    cluster.apply(WEB + BROKEN + STATEFUL + BATCH + tiers + canary + stable + shared + exposed, 70);
    cluster.kubectl(['create', 'namespace', 'team'], 1);
    cluster.kubectl(['create', 'deployment', 'guest', '--image=nginx:1.27', '-n', 'team'], 10);
    graph = cluster.graph();
  });

  test('has a card for every object, or one that stands for it', () => {
    expect([...mapOf(graph, [], []).cardIds.keys()].toSorted()).toEqual(graph.objects.map(({ key }) => key).toSorted());
  });

  test('puts Services into their workload’s card, unless they select several workloads', () => {
    const { cards, edges } = mapOf(graph, [], []);
    expect(cards.find(({ id }) => id === workload('store').key)).toMatchObject({ services: [{ name: 'store' }, { name: 'store-admin' }] });
    expect(edges.filter(({ from }) => from === serviceNamed('tracks').key).map(({ to }) => to)).toEqual(
      expect.arrayContaining([workload('canary').key, workload('stable').key]),
    );
  });

  test('puts the entrances first, and each workload after those that call it', () => {
    const map = mapOf(graph, [call('api', 'store'), call('web', 'api'), call('web', 'store')], []);
    const { boxes } = layOutMap(map, sizesOf(map), LAPTOP);
    const ingress = graph.objects.find(({ name, kind }) => kind === 'Ingress' && name === 'shop')?.key ?? '';
    const xs = [ingress, ...['web', 'api', 'store'].map((name) => workload(name).key)].map((id) => boxes.get(id)?.x ?? NaN);

    expect([...new Set(xs)].toSorted((a, b) => a - b)).toEqual(xs);
    expect(boxes.get('outside:default')?.x).toBeLessThan(xs[0] ?? 0);
  });

  test.each([LAPTOP, PHONE])('keeps cards and edges apart whoever calls whom, at $width×$height', (room) => {
    const pairs = ['web', ...NAMES].flatMap((from) => NAMES.flatMap((to) => (from === to ? [] : call(from, to))));
    for (let stride = 2; stride <= 11; stride++) {
      const calls = [...pairs.filter((_, index) => index % stride === 0), call('guest', 'api', { caller: workload('guest', 'team') })];
      const map = mapOf(graph, calls, []);
      const layout = layOutMap(map, sizesOf(map), room);

      expect(collisions(map, layout)).toEqual([]);
      expect(layout.frames.map(({ namespaces }) => namespaces.toSorted())).toContainEqual(['default', 'team']);
      expect(layout.width).toBeLessThanOrEqual(room === PHONE ? PHONE.width : Infinity);
    }
  });

  test('makes an edge red only for a problem, and ends a call without a target at its address', () => {
    const problem: Finding = {
      id: 'typo',
      verdict: 'problem',
      isUnexplained: false,
      effects: [],
      pods: [],
      subject: workload('api'),
      affected: [],
      fields: [],
      commands: [],
    };
    const calls = [
      call('api', 'stroe', { isBroken: true, finding: 'typo', service: undefined, targets: [] }),
      call('api', 'cache', { isBroken: true }),
      call('api', 'mail', { isMade: true }),
      call('api', 'mail', { id: 'again', setting: 'MAIL_HOST' }),
    ];
    const edges = mapOf(graph, calls, [problem]).edges.filter(({ type }) => type === 'calls');

    expect(edges.map(({ to, state, isStated, outlet }) => [to, state, isStated, outlet?.calls.length])).toEqual([
      ['address:default/stroe', 'broken', true, 1],
      [workload('cache').key, 'idle', true, 1],
      [workload('mail').key, 'ok', false, 2],
    ]);
  });

  test('names each caller in a finding that they share', () => {
    const cause = { code: 'callUnknown', params: { host: 'stroe' }, kind: 'Deployment', name: 'api' } as const;
    const lists = { effects: [], pods: [], affected: [workload('mail')], fields: [], commands: [] };
    const shared: Finding = { ...lists, id: 'typo', verdict: 'problem', isUnexplained: false, subject: workload('api'), cause };
    const calls = ['api', 'mail'].map((name) => call(name, 'stroe', { isBroken: true, finding: 'typo', service: undefined, targets: [] }));

    const edges = mapOf(graph, calls, [shared]).edges.filter(({ type }) => type === 'calls');
    expect(edges.map(({ outlet }) => outlet?.finding?.cause?.name)).toEqual(['api', 'mail']);
  });

  test('draws a call of the browser from outside', () => {
    const { cards, edges } = mapOf(graph, [call('web', 'api', { isFromBrowser: true })], []);
    expect(edges.filter(({ type }) => type === 'calls')).toMatchObject([{ from: 'outside:default', to: workload('api').key }]);
    expect(cards.filter(({ type }) => type === 'outside')).toHaveLength(1);
  });

  test('opens a card into the objects of its row', () => {
    const card = mapOf(graph, [], []).cards.find(({ id }) => id === workload('canary').key);
    const kinds = card?.type === 'workload' ? graphOfCard(graph, card).objects.map(({ kind }) => kind) : [];
    expect(kinds.toSorted()).toEqual(['Deployment', 'Pod', 'ReplicaSet', 'Service']);
  });

  test('marks a failed request on the last edge that it took', () => {
    const { edges, cardIds } = mapOf(graph, [call('mail', 'api'), call('api', 'store')], []);
    const route = [workload('mail'), serviceNamed('api'), workload('api'), serviceNamed('store')].map(({ key }) => key);
    const sources = [{ key: 'mail', rate: 1, requests: [{ route, failed: true }] }];

    const marks = edges.flatMap((edge) => trafficAlong(edge, sources, cardIds)[0]?.requests.map(({ failed }) => [edge.id, failed]));
    expect(marks).toEqual([
      ['mail api', false],
      ['api store', true],
    ]);
  });

  test('keeps its layout while pods come and go', () => {
    const calls = [call('web', 'api'), call('api', 'store')];
    const before = mapOf(graph, calls, []);
    cluster.kubectl(['scale', 'deployment/api', '--replicas=6'], 1);
    cluster.kubectl(['scale', 'deployment/store', '--replicas=0'], 1);
    cluster.kubectl(['rollout', 'restart', 'deployment/web'], 3);
    const after = mapOf(cluster.graph(), calls, []);

    expect(structureOf(after)).toBe(structureOf(before));
    expect(holdsCards(layOutMap(before, sizesOf(before), LAPTOP), sizesOf(after))).toBe(true);
  });
});

describe('a map of twelve workloads', () => {
  const PROJECTOR = { width: 837, height: 310 };
  const NAMES = Array.from({ length: 12 }, (_, index) => `app-${index}`);
  const CARDS: Record<Detail, Size> = {
    large: { width: 240, height: 150 },
    card: { width: 210, height: 120 },
    line: { width: 200, height: 80 },
    service: { width: 200, height: 48 },
    name: { width: 200, height: 28 },
    stacked: { width: 110, height: 38 },
    tight: { width: 90, height: 38 },
  };
  let graph: AppsAnswer;

  beforeAll(() => {
    const cluster = new AppsCluster();
    cluster.apply(NAMES.map((name) => deployment(name, 0) + service(name, name)).join(''), 5);
    graph = cluster.graph();
  });

  function arranged(callerOf: (index: number) => number, room = PROJECTOR, wantsDetails = false) {
    const calls = NAMES.slice(1).map((name, index) => call(`app-${callerOf(index + 1)}`, name));
    const map = mapOf(graph, calls, []);
    return { map, ...arrangeMap(map, (detail) => new Map(map.cards.map(({ id }) => [id, CARDS[detail]])), room, wantsDetails) };
  }

  test.each([
    ['one calls all others', () => 0],
    ['each calls three', (index: number) => Math.floor((index - 1) / 3)],
    ['they form five tiers', (index: number) => Math.max(0, index - 3)],
  ])('is whole on a projector if %s', (_, callerOf) => {
    const { map, layout } = arranged(callerOf);

    expect([layout.width <= PROJECTOR.width, layout.height <= PROJECTOR.height]).toEqual([true, true]);
    expect(collisions(map, layout)).toEqual([]);
  });

  test('keeps its details if there is room, or if the user asks for them', () => {
    expect(arranged(() => 0, { width: 1800, height: 2000 }).detail).toBe('large');
    expect(arranged(() => 0, PROJECTOR, true).detail).toBe('line');
  });
});

test('only a setting that names another workload asks for the map', () => {
  const client = { key: 'pods/default/load', kind: 'Pod', namespace: 'default', name: 'load' };
  const others = [
    call('web', 'api', { setting: undefined, isMade: true }),
    call('load', 'web', { caller: client, setting: 'wget', field: { ...client, path: 'spec.containers[0].command[2]' } }),
    call('db', 'db'),
  ];
  expect(hasTiers(others)).toBe(false);
  expect(hasTiers([...others, call('web', 'api')])).toBe(true);
});
