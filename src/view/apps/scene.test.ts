import { beforeAll, describe, expect, test } from 'vitest';
import type { AppsAnswer, Phrase } from '../../protocol/index.ts';
import { AppsCluster } from '../../testing/apps-cluster.ts';
import { BATCH, BROKEN, STATEFUL, WEB, deployment, service } from '../../testing/apps-manifests.ts';
import { type Box, bottomOf, rightOf } from './geometry.ts';
import { type Scene, sceneOf } from './scene.ts';

const DESKTOP = { width: 998, height: 660 };
const PHONE = { width: 390, height: 520, isPortrait: true, isTouch: true };
const VIEWPORTS = [
  PHONE,
  DESKTOP,
  { width: 800, height: 250 },
  { width: 590, height: 310 },
  { width: 360, height: 500 },
  { width: 1900, height: 1000 },
];

const format = ({ code, params }: Phrase): string => `${code} ${Object.values(params).join(' ')}`;
const overlap = (a: Box, b: Box): boolean => a.x < rightOf(b) && b.x < rightOf(a) && a.y < bottomOf(b) && b.y < bottomOf(a);
const contains = (a: Box, b: Box): boolean => a.x <= b.x && a.y <= b.y && rightOf(b) <= rightOf(a) && bottomOf(b) <= bottomOf(a);

function overlaps({ cards }: Scene): readonly string[] {
  return cards.flatMap((a, i) => cards.slice(i + 1).flatMap((b) => (overlap(a.box, b.box) ? [`${a.id} and ${b.id}`] : [])));
}

function moved(before: Scene, after: Scene): readonly string[] {
  const boxes = new Map(after.cards.map(({ id, box }) => [id, box]));
  return before.cards.filter(({ id, box }) => boxes.get(id)?.x !== box.x || boxes.get(id)?.y !== box.y).map(({ id }) => id);
}

describe('a cluster with every kind', () => {
  let graph: AppsAnswer;
  let withSystem: AppsAnswer;
  beforeAll(() => {
    const cluster = new AppsCluster();
    cluster.apply(WEB + BROKEN + STATEFUL + BATCH + deployment('many', 30) + deployment('some', 9), 70);
    cluster.kubectl(['scale', 'statefulset/db', '--replicas=2'], 5);
    cluster.kubectl(['set', 'image', 'deployment/web', 'nginx=nginx:1.28'], 1);
    [graph, withSystem] = [cluster.graph(), cluster.graph(true)];
  });

  test.each(VIEWPORTS)('has no overlapping cards and none outside a group at $width×$height', (viewport) => {
    for (const scene of [graph, withSystem].map((each) => sceneOf(each, viewport, format))) {
      expect(overlaps(scene)).toEqual([]);
      expect(scene.cards.filter(({ box }) => box.width < 120 || !scene.groups.some((group) => contains(group.box, box)))).toEqual([]);
    }
  });

  test('draws every object once, and fits the width of a desktop', () => {
    const { cards, width } = sceneOf(graph, DESKTOP, format);
    const keys = cards.flatMap((card) => {
      if (card.shape === 'grid') return card.pods.map(({ key }) => key);
      return card.shape === 'vacancy' || card.shape === 'partition' ? [] : [card.id];
    });
    expect(keys.toSorted()).toEqual(graph.objects.map(({ key }) => key).toSorted());
    expect(width).toBe(DESKTOP.width);
  });

  test('fits the width of a phone, with cards tall enough for a finger', () => {
    const { cards, width } = sceneOf(graph, PHONE, format);
    expect(width).toBe(PHONE.width);
    expect(cards.filter(({ shape, box }) => shape !== 'partition' && box.height < 44)).toEqual([]);
  });

  test('groups many pods into one grid with one link to their owner', () => {
    const { cards, edges } = sceneOf(graph, DESKTOP, format);
    expect(cards.flatMap((card) => (card.shape === 'grid' ? [card.pods.length] : []))).toEqual([30]);
    expect(edges.filter(({ to }) => to.startsWith('pods/default/many-'))).toHaveLength(1);
  });

  test("keeps a row for a removed ordinal's claim, and a slot for a node without a DaemonSet's pod", () => {
    const { cards } = sceneOf(graph, DESKTOP, format);
    const vacancies = cards.filter((card) => card.shape === 'vacancy');
    expect(vacancies.map(({ label, reason }) => `${label} ${reason}`)).toEqual(['db-2 scaledDown', 'node-2 excluded']);
    const claim = cards.find(({ id }) => id === 'persistentvolumeclaims/default/data-db-2');
    expect(Math.abs((claim?.box.y ?? 0) - (vacancies[0]?.box.y ?? Infinity))).toBeLessThan(10);
  });
});

test('new objects do not move the others', () => {
  const cluster = new AppsCluster();
  const draw = (): Scene => sceneOf(cluster.graph(), DESKTOP, format);
  cluster.apply(deployment('web', 3) + deployment('api', 2));
  const steps = [
    () => cluster.apply(service('web', 'web')),
    () => cluster.apply(WEB.split('---').find((document) => document.includes('kind: Ingress')) ?? ''),
    () => cluster.apply('{apiVersion: v1, kind: ConfigMap, metadata: {name: unused}}'),
    // The image cannot be pulled, so the rollout stops after adding a ReplicaSet and a pod.
    () => cluster.kubectl(['set', 'image', 'deployment/web', 'nginx=ngnix:1.28']),
    () => cluster.apply(deployment('third', 2)),
  ];
  for (const step of steps) {
    const before = draw();
    step();
    expect(draw().cards.length).toBeGreaterThan(before.cards.length);
    expect(moved(before, draw())).toEqual([]);
  }
});
