import { describe, expect, it } from 'vitest';
import type { Deployment, ReplicaSet } from '../../api/generated/types.ts';
import { newReplicaSetAnnotations } from './annotations.ts';
import { allowedSizeOf, boundsOf } from './bounds.ts';
import { planSizes } from './edit-plans.ts';
import { inHistoryOrder, latestRevisions } from './history.ts';
import { sameTemplate } from './templates.ts';
import { totalsOf } from './totals.ts';

function deployment(
  replicas: number,
  surge: number | string,
  unavailable: number | string,
  annotations: Readonly<Record<string, string>> = {},
): Deployment {
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { annotations },
    spec: {
      replicas,
      selector: {},
      template: {},
      strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: surge, maxUnavailable: unavailable } },
    },
  };
}

function replicaSet(replicas: number, annotations: Readonly<Record<string, string>> = {}): ReplicaSet {
  return { apiVersion: 'apps/v1', kind: 'ReplicaSet', metadata: { annotations }, spec: { replicas, selector: {} } };
}

function created(name: string, day: number, base: ReplicaSet): ReplicaSet {
  return { ...base, metadata: { ...base.metadata, name, creationTimestamp: `2026-01-0${day}T00:00:00Z` } };
}

describe('surge and unavailability', () => {
  it.each<readonly [number, number | string, number | string, number, number]>([
    [3, '25%', '25%', 1, 0],
    [10, '25%', '25%', 3, 2],
    [2, '0%', '1%', 0, 1],
    [1, 0, '25%', 0, 1],
    [4, 0, 10, 0, 4],
    [0, '25%', '25%', 0, 0],
    [5, '100%', 0, 5, 0],
  ])('of %d with %s and %s', (replicas, surge, unavailable, expectedSurge, expectedUnavailable) => {
    const { maxPods, minAvailable } = boundsOf(deployment(replicas, surge, unavailable));
    expect([maxPods - replicas, replicas - minAvailable]).toEqual([expectedSurge, expectedUnavailable]);
  });

  it('are zero for Recreate', () => {
    const subject: Deployment = {
      ...deployment(3, 1, 1),
      spec: { ...deployment(3, 1, 1).spec, selector: {}, template: {}, strategy: { type: 'Recreate' } },
    };
    const bounds = boundsOf(subject);
    expect([bounds.maxPods - 3, 3 - bounds.minAvailable, allowedSizeOf(bounds, 9, 0)]).toEqual([0, 0, 3]);
  });
});

describe('the size of the new ReplicaSet', () => {
  it('scales up to the maxSurge limit', () => {
    const bounds = boundsOf(deployment(10, 3, 2));
    expect(allowedSizeOf(bounds, 10, 0)).toBe(3);
    expect(allowedSizeOf(bounds, 10, 3)).toBe(3);
    expect(allowedSizeOf(bounds, 12, 3)).toBe(3);
    expect(allowedSizeOf(bounds, 2, 9)).toBe(10);
  });
});

describe('proportional scaling', () => {
  const MAX = 'deployment.kubernetes.io/max-replicas';
  const sizes = (subject: Deployment, ...old: readonly ReplicaSet[]): readonly number[] =>
    planSizes(subject, { current: undefined, old }).map(({ size }) => size);

  it('follows ReplicaSet sizes and never exceeds the total', () => {
    const [eight, five] = [replicaSet(8, { [MAX]: '13' }), replicaSet(5, { [MAX]: '13' })];
    expect(sizes(deployment(15, 3, 2), eight, five, replicaSet(0, { [MAX]: '13' }))).toEqual([11, 7]);
    expect(sizes(deployment(15, 3, 2), replicaSet(8, { [MAX]: '12' }), five)).toEqual([12, 6]);
    expect(sizes(deployment(0, 3, 2), eight, five)).toEqual([0, 0]);
  });

  it('grows the newest of equal sizes first, and shrinks the oldest first', () => {
    const old = [
      created('c', 1, replicaSet(2)),
      created('a', 2, replicaSet(2)),
      created('b', 2, replicaSet(2)),
      created('d', 3, replicaSet(3)),
    ];
    const turns = (replicas: number): string =>
      planSizes(deployment(replicas, 0, 1), { current: undefined, old })
        .map((edit) => edit.replicaSet.metadata.name)
        .join('');
    expect([turns(12), turns(6)]).toEqual(['dbac', 'dcab']);
  });

  it('falls back to the current size when the annotation is invalid', () => {
    const subject = { ...deployment(20, 0, 1), status: { replicas: 10 } };
    expect(sizes(subject, replicaSet(5, { [MAX]: 'x' }), replicaSet(5, { [MAX]: 'x' }))).toEqual([10, 10]);
    expect(sizes(deployment(20, 0, 1), replicaSet(5), replicaSet(5))).toEqual([15, 5]);
  });
});

describe('templates', () => {
  it('are equal regardless of hash label, key order and empty maps', () => {
    const a = {
      metadata: { labels: { app: 'x', 'pod-template-hash': '1' }, annotations: {} },
      spec: { containers: [{ name: 'c', resources: {} }] },
    };
    const b = { spec: { containers: [{ name: 'c', env: [] }] }, metadata: { labels: { 'pod-template-hash': '2', app: 'x' } } };
    expect(sameTemplate(a, b)).toBe(true);
  });

  it('differ by an empty volume source', () => {
    expect(
      sameTemplate(
        { spec: { containers: [], volumes: [{ name: 'v', emptyDir: {} }] } },
        { spec: { containers: [], volumes: [{ name: 'v' }] } },
      ),
    ).toBe(false);
  });
});

describe('revisions', () => {
  const REVISION = 'deployment.kubernetes.io/revision';
  const HISTORY = 'deployment.kubernetes.io/revision-history';

  it('copies annotations but not those that belong to the Deployment', () => {
    const subject = deployment(1, 1, 1, { team: 'a', [REVISION]: '7', 'kubectl.kubernetes.io/last-applied-configuration': '{}' });
    expect(newReplicaSetAnnotations(subject, {}, 1)).toEqual({ team: 'a', [REVISION]: '1' });
  });

  it('keeps the history of a ReplicaSet that is used again, within 2000 characters', () => {
    const subject = deployment(1, 1, 1);
    expect(newReplicaSetAnnotations(subject, { [REVISION]: '1' }, 3)).toEqual({ [REVISION]: '3', [HISTORY]: '1' });
    expect(newReplicaSetAnnotations(subject, { [REVISION]: '3', [HISTORY]: '1' }, 5)).toEqual({ [REVISION]: '5', [HISTORY]: '1,3' });
    const long = Array.from({ length: 700 }, (_, index) => index).join(',');
    const { [HISTORY]: kept } = newReplicaSetAnnotations(subject, { [REVISION]: '800', [HISTORY]: long }, 801);
    expect(kept?.length).toBeLessThanOrEqual(2000);
    expect(kept?.endsWith('699,800')).toBe(true);
  });

  it('keeps a revision that is not lower or not a number', () => {
    const subject = deployment(1, 1, 1);
    const before = { [REVISION]: '4' };
    expect(newReplicaSetAnnotations(subject, before, 3)).toEqual(before);
    expect(newReplicaSetAnnotations(subject, { [REVISION]: 'x' }, 3)).toEqual({ [REVISION]: 'x' });
  });

  it.each<readonly [readonly string[], readonly number[]]>([
    [
      ['2', '5', '3'],
      [5, 3, 2],
    ],
    [['5'], [5]],
    [
      ['5', '5'],
      [5, 5],
    ],
    [['5', 'x', '-1', '', '1.0', ' 2'], [5]],
    [
      ['+3', '007', '10'],
      [10, 7, 3],
    ],
  ])('lists %j from the highest as %j', (texts, expected) => {
    expect(latestRevisions(texts.map((text) => replicaSet(0, { [REVISION]: text })))).toEqual(expected);
  });

  it('orders the history by revision, and by age where a revision is repeated or malformed', () => {
    const at = (name: string, day: number, revision: string): ReplicaSet => created(name, day, replicaSet(0, { [REVISION]: revision }));
    const names = (...sets: readonly ReplicaSet[]): string =>
      inHistoryOrder(sets)
        .map(({ metadata }) => metadata.name)
        .join('');
    expect(names(at('a', 1, '10'), at('b', 2, '9'))).toBe('ba');
    expect(names(at('b', 2, '1'), at('a', 2, '1'), at('c', 1, '1'))).toBe('cab');
    expect(names(at('a', 2, 'x'), at('b', 1, '5'))).toBe('ba');
  });
});

describe('the total of terminating replicas', () => {
  const terminating = (...statuses: readonly Partial<NonNullable<ReplicaSet['status']>>[]): number =>
    totalsOf(statuses.map((status) => ({ ...replicaSet(1), status: { replicas: 0, ...status } }))).terminating;

  it('is unknown only if an observed ReplicaSet lacks the count', () => {
    expect(terminating()).toBe(0);
    expect(terminating({ terminatingReplicas: 2 }, { observedGeneration: 0 }, { observedGeneration: 1, terminatingReplicas: 1 })).toBe(3);
    expect(terminating({ observedGeneration: 1 }, { terminatingReplicas: 2 })).toBeNaN();
  });
});
