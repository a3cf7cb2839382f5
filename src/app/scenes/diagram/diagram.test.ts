import { describe, expect, it } from 'vitest';
import type { NodeSummary, ObjectSummary } from '#protocol/index.ts';
import { endOf, startOf } from './curve.ts';
import { connect } from './edges.ts';
import { scrollToShow } from './fit.ts';
import { drawnTaints, fittedCaption, lampOf, nodeState } from './pods.ts';
import { fittedName, fittedPodName, fittedStatus, inLetters, shortPodName } from './names.ts';
import { revisionBadge } from './revisions.ts';

describe('the short name of a pod', () => {
  it.each([
    ['web-7867c9d5f-9dw7x', 'web-…-9dw7x'],
    ['recommendation-service-5d8f9c7b6-k2x8p', 'recommendation-service-…-k2x8p'],
    ['backup-29453761-x7k2p', 'backup-…-x7k2p'],
    ['node-exporter-x7k2p', 'node-exporter-x7k2p'],
    ['db-0', 'db-0'],
    ['web-7867c9d5f', 'web-7867c9d5f'],
  ])('of %s is %s', (name, short) => {
    expect(shortPodName(name)).toBe(short);
  });
});

it('shortens a pod name by its hash, then most of its suffix, then its application', () => {
  const names = [27, 26, 17, 13, 8].map((letters) => fittedPodName('cartservice-5d8f9c7b6-k2x8p', inLetters(letters)));
  expect(names).toEqual(['cartservice-5d8f9c7b6-k2x8p', 'cartservice-…-k2x8p', 'cartservice…k2x8p', 'cartservic…8p', 'carts…8p']);
  expect(fittedPodName('elasticsearch-2', inLetters(10))).toBe('elastic…-2');
});

it('keeps the suffix of a pod whose application has a long name, also without a dash before it', () => {
  const cut = `${'warehouse-inventory-'.repeat(3).slice(0, 58)}k2x8p`;
  expect(fittedPodName(cut, inLetters(20))).toBe('warehouse-inve…k2x8p');
  expect(fittedPodName('warehouse-inventory-5d8f9c7b6-k2x8p', inLetters(20))).toBe('warehouse-inve…k2x8p');
});

it('shortens the pods of one ReplicaSet alike, whatever the width of their suffixes', () => {
  const widthOf = (text: string) => text.length + (text.match(/[mw]/g)?.length ?? 0);
  for (let room = 8; room < 40; room++) {
    const [narrow, wide] = ['ljlt2', 'mw9dx'].map((suffix) =>
      fittedPodName(`shop-stable-5d8f9c7b6-${suffix}`, (text) => widthOf(text) <= room),
    );
    expect(narrow?.replace('ljlt2', 'mw9dx').replace(/t2$/, 'dx')).toBe(wide);
  }
});

it.each(['web-567cd74cd7', 'recommendationservice-5d8f9c7b6', 'agent'])('tells the pods of %s apart in any room', (owner) => {
  for (let letters = 4; letters < 40; letters++) {
    const names = ['f28hl', 'nzw9x', 'zcgwl'].map((suffix) => fittedPodName(`${owner}-${suffix}`, inLetters(letters)));
    expect(new Set(names).size).toBe(3);
  }
});

it('lights a green lamp only on a node that has power and is ready', () => {
  const node = { up: true, ready: 'True', taints: [], unschedulable: false } as unknown as NodeSummary;
  const lampWith = (change: Partial<NodeSummary>) => lampOf(nodeState({ ...node, ...change }));

  expect(lampWith({})).toBe('green');
  expect(lampWith({ unschedulable: true })).toBe('amber');
  expect([lampWith({ ready: 'False' }), lampWith({ ready: 'Unknown' })]).toEqual(['red', 'red']);
  // The API server still reports Ready for a while after the power has gone.
  expect([lampWith({ up: false }), lampWith({ up: false, ready: 'Unknown' })]).toEqual(['dark', 'dark']);
});

it('shortens other names in their middle', () => {
  const names = ['my-release-shop-worker', 'my-release-shop-search'].map((name) => fittedName(name, inLetters(16)));
  expect(names).toEqual(['my-releas…worker', 'my-releas…search']);
});

it('shortens a status by whole words, and then names the phase', () => {
  const statuses = [26, 21, 12, 11].map((letters) => fittedStatus('CreateContainerConfigError', 'Failed', inLetters(letters)));
  expect(statuses).toEqual(['CreateContainerConfigError', '…ContainerConfigError', '…ConfigError', 'Failed']);
});

it.each(['web-7867c9d5f-9dw7x', 'agent-x7k2p', 'database-12', 'backup-29453761-x7k2p', 'standalone'])(
  'marks every omission from %s with an ellipsis',
  (name) => {
    for (let letters = 5; letters <= name.length; letters++) {
      const fitted = fittedPodName(name, inLetters(letters));
      expect(fitted.length).toBeLessThanOrEqual(letters);
      expect(name).toMatch(new RegExp(`^${fitted.replace('…', '.+')}$`));
    }
  },
);

it('keeps pod names whole in a caption unless it is too long', () => {
  const sentence = 'The kubelet starts web-7867c9d5f-9dw7x. ';
  expect(fittedCaption(sentence)).toBe(sentence);
  expect(fittedCaption(sentence.repeat(3))).toBe('The kubelet starts web-…-9dw7x. '.repeat(3));
});

it('draws the taints that the state of a node does not already show', () => {
  const own = ['only=data:NoSchedule', 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute'];
  expect(drawnTaints({ taints: ['node.kubernetes.io/unschedulable:NoSchedule', ...own] })).toEqual(own);
});

describe('the revision badge', () => {
  function badges(...templates: readonly (readonly string[])[]): readonly string[] {
    const sets = templates.map(
      (traits, index) =>
        ({ namespace: 'default', name: `web-${index}`, owner: 'Deployment/web', revision: index + 1, traits }) as ObjectSummary,
    );
    const objects = new Map(sets.map((each) => [each.name, each]));
    return sets.map(({ name }) => revisionBadge({ namespace: 'default', revisionName: name }, objects));
  }

  it('is the image tag if that differs', () => {
    expect(badges(['1.27', 'A=1'], ['1.28', 'A=2'])).toEqual(['1.27', '1.28']);
  });

  it('names another change if the tags are equal', () => {
    expect(badges(['1.27', 'A=1', 'B=1'], ['1.27', 'A=1', 'B=2'])).toEqual(['B=1', 'B=2']);
  });

  it('is the number if no short fact differs', () => {
    expect(badges(['1.27'], ['1.27'])).toEqual(['#1', '#2']);
  });
});

describe('scrolling to the subjects', () => {
  const shown = { x: 0, y: 100, width: 400, height: 300 };
  const at = (y: number): typeof shown => ({ x: 20, y, width: 100, height: 40 });

  it('stays put if they are in sight', () => {
    expect(scrollToShow([at(150), at(300)], shown)).toEqual({ x: 0, y: 100 });
  });

  it('prefers the first if they do not fit together', () => {
    expect(scrollToShow([at(900), at(0)], shown)).toEqual({ x: 0, y: 652 });
  });
});

it('joins the facing sides of two boxes', () => {
  const box = { x: 0, y: 0, width: 100, height: 40 };
  const [across, down] = [connect(box, { ...box, x: 200, y: 100 }), connect(box, { ...box, y: 100 })];
  expect([startOf(across), endOf(across)]).toEqual([
    { x: 100, y: 20 },
    { x: 200, y: 120 },
  ]);
  expect([startOf(down), endOf(down)]).toEqual([
    { x: 50, y: 40 },
    { x: 50, y: 100 },
  ]);
});
