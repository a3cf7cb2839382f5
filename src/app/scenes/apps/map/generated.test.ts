// Large applications with long names keep their names in the map. NAME_SEEDS=1-100 runs more seeds.
import { expect, test } from 'vitest';
import type { AppObject, AppsAnswer, CallsAnswer } from '#protocol/index.ts';
import { AppsCluster } from '#testing/apps-cluster.ts';
import { Dice } from '#testing/diagnosis/generated-apps.ts';
import { seedsIn } from '#testing/diagnosis/generated-checks.ts';
import { generateLargeApplication } from '#testing/large-apps.ts';
import { collisions } from '#testing/map-collisions.ts';
import type { WorkloadCard } from './cards.ts';
import { hasServedTiers } from './first-picture.ts';
import { labelsOf } from './labels.ts';
import { layOutMap } from './layout.ts';
import { mapOf } from './map.ts';

/** The view at 1366×768, and the lower one that its charts leave. */
const ROOMS = [520, 390].map((height) => ({ width: 930, height }));

test.each(seedsIn(process.env['NAME_SEEDS'] ?? '1-4'))('seed %i: the map tells all workloads, Services and disks apart', (seed) => {
  const { text, names, front } = generateLargeApplication(new Dice(seed, 'map'), seed % 2 === 0 ? 14 : 3 + (seed % 11));
  const cluster = new AppsCluster();
  cluster.apply(text, 20);
  const graph: AppsAnswer = cluster.graph();
  const { calls } = cluster.host.handle({ type: 'query', query: { type: 'calls' } }) as CallsAnswer;

  const map = mapOf(graph, calls, []);
  const cards = map.cards.filter((card): card is WorkloadCard => card.type === 'workload');
  const labels = labelsOf(map.cards);
  expect(hasServedTiers(graph)).toBe(true);
  expect(cards.map(({ root }) => root.name).toSorted()).toEqual(names.toSorted());

  // Each pod is on the card that has its workload's name, and each claim is counted on one.
  const withRole = (role: AppObject['role']) => graph.objects.filter((object) => object.role === role);
  expect(cards.flatMap(({ pods }) => pods)).toHaveLength(withRole('pod').length);
  expect(cards.flatMap(({ disks }) => disks).reduce((sum, { count }) => sum + count, 0)).toBe(withRole('claim').length);

  const kinds = [cards.map(({ root }) => root), withRole('service'), cards.flatMap(({ disks }) => disks.map(({ claim }) => claim))];
  for (const objects of kinds) {
    const words = objects.map(({ key }) => labels.get(key) ?? '');
    expect(words.filter((each) => !/[a-z]{3}/.test(each) || each.length > 32)).toEqual([]);
    expect(new Set(words).size).toBe(objects.length);
  }

  const sizeOf = (id: string) => ({ width: 16 + 7.5 * Math.max(14, labels.get(id)?.length ?? 0), height: 42 });
  for (const room of ROOMS) {
    const layout = layOutMap(map, new Map(map.cards.map(({ id }) => [id, sizeOf(id)])), room, true);
    const leftOf = ({ id }: WorkloadCard) => layout.boxes.get(id)?.x ?? NaN;
    const [leftmost] = cards.toSorted((a, b) => leftOf(a) - leftOf(b));

    expect(collisions(map, layout)).toEqual([]);
    expect([layout.boxes.get('outside:default')?.x, leftmost?.root.name]).toEqual([0, front]);
  }
});
