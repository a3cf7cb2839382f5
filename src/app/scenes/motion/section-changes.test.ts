import { expect, test } from 'vitest';
import type { FollowedImage, FollowedLayer, LabelsAnswer } from '#protocol/index.ts';
import { beforeMoves, formerLabels, layerMoves, sectionChangeMs, selectorChecks } from './section-changes.ts';

function labels(apps: Record<string, string>, hasSelector = true): LabelsAnswer {
  const pods = Object.entries(apps).map(([key, app]) => ({ key, count: 1, labels: [['app', app] as const] }));
  const selected = Object.keys(apps).filter((key) => apps[key] === 'shop');
  const named = { key: 'services/default/shop', kind: 'Service', namespace: 'default', name: 'shop' };
  const selector = { ...named, requirements: [{ key: 'app', text: 'app=shop' }], pods: selected, count: selected.length };
  return { type: 'appLabels', selectors: hasSelector ? [selector] : [], pods, more: 0 };
}

const resultsOf = (before: LabelsAnswer, after: LabelsAnswer) => selectorChecks(before, after).map(({ pod, result }) => `${pod} ${result}`);

test('a new selector checks every pod, and an old one only those that have changed', () => {
  const pods = { apple: 'shop', berry: 'shop', cherry: 'blog' };
  const relabelled = labels({ ...pods, apple: 'debug' });

  expect(resultsOf(labels(pods, false), labels(pods))).toEqual(['apple found', 'berry found', 'cherry missed']);
  expect(resultsOf(labels(pods), relabelled)).toEqual(['apple lost']);
  expect(formerLabels(labels(pods), relabelled, 'apple')).toEqual(['app=shop']);
  expect(sectionChangeMs(labels(pods), labels(pods))).toBe(0);
});

function image(layers: Record<string, Pick<FollowedLayer, 'isInRegistry' | 'onNodes'>>): FollowedImage {
  const all = Object.entries(layers).map(([id, places]) => ({ id, hasFiles: true, ...places }) as FollowedLayer);
  return { name: 'cafe:v1', build: undefined, earlierCopies: [], layers: all, ...Object.values(layers).at(-1)! };
}

test('only the layers that a place lacks travel, and the image is there when the last one is', () => {
  const onNode = { isInRegistry: true, onNodes: ['node-2'] };
  const before = image({ base: onNode, menu: { isInRegistry: false, onNodes: [] } });
  const after = image({ base: onNode, menu: onNode });
  const moves = layerMoves(before, after);

  expect(moves).toEqual([
    { layer: 'menu', node: undefined },
    { layer: 'menu', node: 'node-2' },
  ]);
  expect(beforeMoves(after, moves)).toEqual(before);
  expect(beforeMoves(after, moves.slice(1))).toMatchObject({ isInRegistry: true, onNodes: [] });
});
