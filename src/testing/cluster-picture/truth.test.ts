// What the Cluster picture says where something is missing, elsewhere, or not simulated, and the objects that join it for a step.
import { expect, test } from 'vitest';
import { routerWords } from '#app/scenes/cluster/entrance-words.ts';
import { type Text, fitWords } from '#app/scenes/cluster/fit-words.ts';
import { shelfWords } from '#app/scenes/cluster/shelf-words.ts';
import { tileParts } from '#app/scenes/cluster/tile-layout.ts';
import { tileWords } from '#app/scenes/cluster/tile-words.ts';
import { pod, service } from '../page-cluster.ts';
import { textOf } from './cause-geometry.ts';
import { DrawnCluster } from './drawn-cluster.ts';
import { textIn } from './geometry.ts';

const t = textIn();
const NGINX = { image: 'nginx:1.27' };
const said = (texts: readonly Text[]) => texts.map(({ forms }) => forms[0]).join(' | ');

function workload(kind: string, name: string, podSpec: object, spec: object = {}, namespace = 'default') {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'app', ...NGINX }], ...podSpec } };
  return { apiVersion: 'apps/v1', kind, metadata: { name, namespace }, spec: { selector: { matchLabels: labels }, template, ...spec } };
}

function shelfOf(cluster: DrawnCluster) {
  const { scene } = cluster.draw();
  return scene.shelf.items.map((item) => said(shelfWords(item, scene, true, t)));
}

test('a pod that names a node which never existed is a record, and a node that was deleted is still drawn', () => {
  const cluster = new DrawnCluster(2);
  cluster.apply([pod('lost', NGINX, { nodeName: 'k8s-worker1' })], 5);
  expect(cluster.draw().scene).toMatchObject({ machines: [{ name: 'node-1' }, { name: 'node-2' }], waiting: [{ name: 'lost' }] });

  cluster.play(90);
  const { scene } = cluster.draw();
  expect(scene.machines).toHaveLength(2);
  expect(said(tileWords(scene.waiting[0]!, scene, true, t))).toBe('lost | deleted | not replaced');
  expect(textOf(scene.cause!).detail).toBe('there is no node k8s-worker1');

  cluster.apply([pod('web', NGINX, { nodeName: 'node-2' })], 10);
  cluster.input({ type: 'nodeRemove', node: 'node-2' });
  cluster.play(90);
  expect(cluster.draw().scene.machines.at(-1)).toMatchObject({ name: 'node-2', state: 'gone' });
});

test('the user’s own pods are drawn in kube-system, and the built-in ones are not', () => {
  const cluster = new DrawnCluster(2);
  cluster.apply([workload('DaemonSet', 'agent', {}, {}, 'kube-system')], 20);

  const { scene, tiles } = cluster.draw();
  expect(tiles.map(({ tile }) => tile.workload)).toEqual(['kube-system/agent', 'kube-system/agent']);
  expect(scene.workloads.map(({ name }) => name)).toEqual(['agent']);
  expect(scene.services).toEqual([]);
});

test('a directory of a node is never called empty, and a new volume is', () => {
  const cluster = new DrawnCluster(1);
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const volumes = [
    { name: 'proc', hostPath: { path: '/proc' } },
    { name: 'data', persistentVolumeClaim: { claimName: 'data' } },
  ];
  const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/mnt/${name}` }));
  cluster.apply(
    [
      { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec: claim },
      pod('web', { ...NGINX, volumeMounts }, { volumes }),
    ],
    30,
  );

  expect(shelfOf(cluster)).toEqual([expect.stringMatching(/^data \| empty/), '/proc | directory of node-1']);
});

test('a claim that names a volume of another class is Pending, and that volume unclaimed', () => {
  const cluster = new DrawnCluster(1);
  const [accessModes, storage] = [['ReadWriteOnce'], { storage: '2Gi' }];
  const volume = { storageClassName: 'slow', capacity: storage, accessModes, hostPath: { path: '/data' } };
  const claim = { volumeName: 'disk', accessModes, resources: { requests: storage } };
  cluster.apply(
    [
      { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'disk' }, spec: volume },
      { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'data' }, spec: claim },
    ],
    20,
  );

  expect(shelfOf(cluster)).toEqual(['disk | unclaimed | 2Gi', 'data | Pending: no disk | 2Gi']);
});

test('an Ingress whose Service is in another namespace names both', () => {
  const cluster = new DrawnCluster(1);
  const paths = [{ path: '/', pathType: 'Prefix', backend: { service: { name: 'blog', port: { number: 80 } } } }];
  const ingress = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata: { name: 'site', namespace: 'gateway' },
    spec: { rules: [{ http: { paths } }] },
  };
  cluster.type('kubectl create namespace gateway');
  cluster.apply([pod('blog', NGINX), service('blog', 'blog', 80), ingress], 10);

  const { scene, layers } = cluster.draw();
  expect(layers).toContain('namespaces');
  expect(said(routerWords(scene.routers[0]!, scene, t))).toMatch(/^Ingress site\.gateway .* no Service blog in gateway$/);
});

test('words other than names are drawn whole or not at all, and a StatefulSet’s pods keep their ordinals', () => {
  const cluster = new DrawnCluster(3);
  const ready = { readinessProbe: { tcpSocket: { port: 9 } } };
  cluster.apply(
    [
      workload('StatefulSet', 'inventory-database', {}, { serviceName: 'db', replicas: 3 }),
      workload('Deployment', 'storefront-web', { containers: [{ name: 'app', ...NGINX, ...ready }] }, { replicas: 9 }),
    ],
    40,
  );

  for (const room of [
    { width: 955, height: 400 },
    { width: 700, height: 300 },
    { width: 390, height: 560 },
  ]) {
    const { scene, tiles } = cluster.draw({ room });
    const drawn = tiles.map((placed) => fitWords(tileWords(placed.tile, scene, true, t), tileParts(placed, 0).words));
    for (const { forms, rows } of drawn.flat().filter(({ role }) => role !== 'name')) expect(forms).toContain(rows.join(''));

    const names = drawn.flat().filter(({ role, forms }) => role === 'name' && forms[0]!.startsWith('inventory'));
    expect(new Set(names.map(({ rows }) => rows.join('').at(-1)))).toEqual(new Set(['0', '1', '2']));
  }
});

test('settings, permissions and policies join the picture while a step is about them', () => {
  const cluster = new DrawnCluster(1);
  const envFrom = [{ configMapRef: { name: 'settings' } }];
  const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' }, data: { THEME: 'light' } };
  cluster.apply([settings, pod('web', { ...NGINX, envFrom })], 10);
  expect(shelfOf(cluster)).toEqual([]);

  cluster.apply([{ ...settings, data: { THEME: 'dark' } }], 2);
  expect(shelfOf(cluster)).toEqual(['ConfigMap | settings | THEME: dark']);
  expect(cluster.draw().wires.map(({ id }) => id)).toEqual(['configmaps/default/settings default/web']);

  cluster.type('kubectl create quota team --hard=pods=2', 2);
  expect(shelfOf(cluster)).toEqual(['ResourceQuota | team | pods: 1 of 2 used']);

  cluster.type('kubectl cordon node-1');
  cluster.type('kubectl get pods --as=mei');
  expect(cluster.draw().scene.shelf.request).toMatchObject({ action: 'list pods', result: 'refused' });
  expect(shelfOf(cluster)).toEqual(['User | mei', 'no binding', 'no Role grants this']);
  expect(cluster.draw().faults()).toEqual([]);

  cluster.type('kubectl get pods');
  expect(shelfOf(cluster)).toEqual([]);
});
