import { expect, test } from 'vitest';
import type { AppsAnswer, CallsAnswer } from '#protocol/index.ts';
import { deployment, service } from '#testing/apps-manifests.ts';
import { DiagnosedCluster } from '#testing/diagnosis/cluster.ts';
import { collisions } from '#testing/map-collisions.ts';
import { apply } from '#testing/story.ts';
import { sceneOf } from '../scene.ts';
import { hasServedTiers } from './first-picture.ts';
import { layOutMap } from './layout.ts';
import { mapOf } from './map.ts';

const LAPTOP = { width: 930, height: 520 };

const tier = (name: string, fields = '', image = 'nginx:1.27') =>
  deployment(name, 1).replace('name: nginx,', `name: main, ${fields}`).replace('nginx:1.27', image) + service(name, name);
const exposed = (text: string) => text.replace('spec: {selector', 'spec: {type: LoadBalancer, selector');
const calling = (url: string) => `env: [{name: NEXT_URL, value: '${url}'}],`;

function applied(text: string) {
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf(apply(text));
  const graph = cluster.host.handle({ type: 'query', query: { type: 'apps', showSystem: false } }) as AppsAnswer;
  const { calls, tierCount } = cluster.host.handle({ type: 'query', query: { type: 'calls' } }) as CallsAnswer;

  const map = mapOf(graph, calls, cluster.findings);
  const layout = layOutMap(map, new Map(map.cards.map(({ id }) => [id, { width: 140, height: 60 }])), LAPTOP);
  const boxOf = (name: string) => layout.boxes.get(`deployments.apps/default/${name}`)!;
  return { graph, tierCount, map, layout, boxOf };
}

test('without any call, the tiers run from the visitor to the data stores, and a store stands beside its namesake', () => {
  const stores = tier('orders-db', '', 'redis:7') + tier('carts-db', '', 'redis:7');
  const { graph, tierCount, map, layout, boxOf } = applied(stores + tier('carts') + tier('orders') + exposed(tier('front')));

  expect([hasServedTiers(graph), tierCount, collisions(map, layout)]).toEqual([true, 5, []]);
  const xs = [layout.boxes.get('outside:default')!.x, ...['front', 'carts', 'carts-db'].map((name) => boxOf(name).x)];
  expect([...new Set(xs)].toSorted((a, b) => a - b)).toEqual(xs);
  expect(boxOf('orders').x).toBe(boxOf('carts').x);
  expect(boxOf('orders-db')).toMatchObject({ x: boxOf('carts-db').x, y: boxOf('orders').y });
});

test('a server whose callers are unknown stands behind the front, also if it calls another', () => {
  const { boxOf } = applied(tier('users', calling('http://mail')) + tier('mail') + exposed(tier('front')));
  expect(boxOf('users').x).toBeGreaterThan(boxOf('front').x);
});

test('one workload behind a Service that only the cluster reaches is no tier', () => {
  const { graph, tierCount } = applied(tier('web') + service('web-too', 'web') + deployment('worker', 1));
  expect([hasServedTiers(graph), tierCount]).toEqual([false, 1]);
});

test('a misspelt host is marked on the arrow to the Service that was meant', () => {
  const { map } = applied(exposed(tier('desk', calling('http://loanz:80'), 'anna/desk:1')) + tier('loans'));
  expect(map.edges.filter(({ mark }) => mark)).toMatchObject([
    { to: 'deployments.apps/default/loans', state: 'broken', mark: { code: 'unresolved' } },
  ]);
});

test('a wrong targetPort breaks every arrow to its Service, and is named on one', () => {
  const front = exposed(deployment('front', 1) + service('front', 'front', 8080));
  const { map } = applied(front + tier('robot', calling('http://front'), 'anna/robot:1'));
  expect(map.edges.map(({ state, mark }) => [state, mark])).toEqual([
    ['broken', { code: 'targetPort', port: 8080, isDoubt: false }],
    ['broken', undefined],
  ]);
});

test('of the addresses that all tiers load, only the possible calls from the front are drawn', () => {
  const names = ['rooms', 'guests', 'keys', 'bills', 'meals', 'towels'];
  const data = names.map((name) => `${name.toUpperCase()}_ADDR: '${name}:80'`).join(', ');
  const loading = (name: string) => tier(name, 'envFrom: [{configMapRef: {name: addresses}}],');
  const settings = `{apiVersion: v1, kind: ConfigMap, metadata: {name: addresses}, data: {${data}}}\n---\n`;
  const { map } = applied(settings + names.map(loading).join('') + exposed(loading('lobby')));

  const calls = map.edges.filter(({ type }) => type === 'calls');
  expect(calls.map(({ from, isPossible }) => [from, isPossible])).toEqual(names.map(() => ['deployments.apps/default/lobby', true]));
  expect(map.morePossible).toBe(30);
});

test('the visitor stands before an Ingress, and the opened row has room for the name of its Service', () => {
  const backend = '{service: {name: puzzle-entry, port: {number: 80}}}';
  const ingress = `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: door}, spec: {defaultBackend: ${backend}}}`;
  const { graph, map } = applied(deployment('puzzle', 1) + exposed(service('puzzle-entry', 'puzzle')) + ingress);

  expect(hasServedTiers(graph)).toBe(true);
  expect(map.edges.filter(({ from }) => from === 'outside:default').map(({ to }) => to)).toContain(
    'ingresses.networking.k8s.io/default/door',
  );
  expect(sceneOf(graph, LAPTOP).columns[1]).toBeGreaterThan(170);
});

test('a workload without edges stands between the front and a store that the front calls, and the tiers get headings', () => {
  const front = exposed(tier('front', calling('redis://counts')));
  const { layout, boxOf } = applied(front + tier('counts', '', 'redis:7') + deployment('worker', 1));
  const headings = layout.headings.toSorted((a, b) => a.x - b.x);
  expect(headings).toMatchObject([
    { name: 'front', x: boxOf('front').x },
    { name: 'inner', x: boxOf('worker').x },
    { name: 'data', x: boxOf('counts').x },
  ]);
});

test('the visitor stays outside a namespace, and the page’s own call passes the Ingress', () => {
  const rules = '[{host: shop.example, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: api, port: {number: 80}}}}]}}]';
  const ingress = `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: door, namespace: shop}, spec: {rules: ${rules}}}`;
  const page = tier('page', "env: [{name: REACT_APP_API_URL, value: 'http://shop.example/api'}],", 'anna/page:1');
  const objects = (page + tier('api')).replaceAll(/^metadata: \{/gm, 'metadata: {namespace: shop, ');
  const { map, layout } = applied(`{apiVersion: v1, kind: Namespace, metadata: {name: shop}}\n---\n${objects}${ingress}`);

  const visitor = layout.boxes.get('outside:shop')!;
  expect(layout.frames[0]?.x).toBeGreaterThan(visitor.x + visitor.width);
  expect(map.edges.filter(({ type }) => type === 'calls').map(({ to }) => to)).toEqual(['ingresses.networking.k8s.io/shop/door']);
});

test('a NetworkPolicy is on the card of each workload that it guards', () => {
  const selector = '{matchExpressions: [{key: app, operator: In, values: [api, mail]}]}';
  const policy = `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: shield}, spec: {podSelector: ${selector}}}`;
  const { map } = applied(tier('web') + tier('api') + tier('mail') + policy);
  expect(map.cards.map((card) => card.type === 'workload' && card.attachments.map(({ name }) => name))).toEqual([
    [],
    ['shield'],
    ['shield'],
  ]);
});
