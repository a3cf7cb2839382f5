import { createInstance } from 'i18next';
import { expect, test } from 'vitest';
import en from '#app/i18n/en/lanes.ts';
import { isPodReady } from '#sim/api/conditions.ts';
import type { Pod } from '#sim/api/generated/types.ts';
import { behaving, lanesOf, workload } from '#testing/lane-situations.ts';
import { PageCluster, pod } from '#testing/page-cluster.ts';
import { eventSentences } from './events.ts';
import { layOutLanes } from './layout.ts';

const i18n = createInstance();
void i18n.init({ lng: 'en', resources: { en: { lanes: en } }, initAsync: false, interpolation: { escapeValue: false } });
const t = i18n.getFixedT('en', 'lanes');

/** Returns the ready pods that the bands of low lanes count, by the image tag in their notes. */
function readyInBands(cluster: PageCluster): Readonly<Record<string, number>> {
  const rows = layOutLanes(lanesOf(cluster), { width: 960, maxHeight: 64, t })?.rows ?? [];
  const bands = rows.filter(({ id }) => id.startsWith('band'));
  return Object.fromEntries(bands.map(({ note = '', labels }) => [note.replace(/ ?×.*/, ''), Number.parseInt(labels[0]?.text ?? '')]));
}

function readyInCluster(cluster: PageCluster, tag: string): number {
  const { items } = JSON.parse(cluster.kubectl('get pods -o json')) as { readonly items: readonly Pod[] };
  const serving = items.filter((each) => isPodReady(each) && !each.metadata.deletionTimestamp);
  return serving.filter(({ spec }) => spec?.containers[0]?.image === `nginx:${tag}`).length;
}

function slowWeb(replicas: number): PageCluster {
  const readinessProbe = { httpGet: { path: '/', port: 80 }, periodSeconds: 1 };
  const cluster = new PageCluster();
  cluster.apply([workload('Deployment', 'web', replicas, { readinessProbe }, behaving('ready-after=10s'))], 40);
  return cluster;
}

test('the lanes of a rollout count the old pods that still serve', () => {
  const cluster = slowWeb(8);
  cluster.run(['set', 'image', 'deployment/web', 'app=nginx:1.28'], 20);

  expect(readyInCluster(cluster, '1.27')).toBeGreaterThan(0);
  expect(readyInBands(cluster)).toEqual({ '1.27': readyInCluster(cluster, '1.27'), '1.28': readyInCluster(cluster, '1.28') });
});

test('the rows of a stuck rollout have the old pods that it has not touched', () => {
  const cluster = slowWeb(3);
  cluster.run(['set', 'image', 'deployment/web', 'app=nginx:1.277'], 20);

  const [first] = layOutLanes(lanesOf(cluster), { width: 960, maxHeight: 200, t })?.rows ?? [];
  expect(first).toMatchObject({ name: 'web', note: '1.27 ×3', bars: [{ look: 'ready' }] });
});

test('the lanes of a scale-up know the pods that were there before', () => {
  const cluster = slowWeb(3);
  cluster.run(['scale', 'deployment/web', '--replicas=5'], 20);

  expect(lanesOf(cluster).untouched).toMatchObject([{ count: 3, sample: { life: { intervals: [{ state: 'ready' }] } } }]);
});

test('the lanes do not say that a node which never existed is gone', () => {
  const cluster = new PageCluster();
  cluster.apply([pod('fixed', { image: 'httpd:2.4' }, { nodeName: 'k8s-worker1' })], 120);

  const lanes = lanesOf(cluster);
  const sentences = eventSentences(lanes, t).join('\n');
  expect(lanes.nodes).toEqual([]);
  expect(sentences).toContain('no such node');
  expect(sentences).not.toMatch(/gone|deleted|its node/);
});
