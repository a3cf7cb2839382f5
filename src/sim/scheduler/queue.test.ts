import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Node, Pod } from '../api/generated/types.ts';
import { Action } from './framework/events.ts';
import { objectEvent } from './framework/object-events.ts';
import { LazyHeap } from './lazy-heap.ts';
import { ObjectListers } from './listers.ts';
import { defaultFramework } from './profile.ts';
import type { QueueContext, QueuedPod } from './queue.ts';
import { backoffEndUs, SchedulingQueue } from './queue.ts';

const SECOND = 1_000_000;
const framework = defaultFramework();
const FIT = ['NodeResourcesFit'];

function at(seconds: number): QueueContext {
  return {
    unixUs: seconds * SECOND,
    messageId: seconds,
    listers: new ObjectListers(),
    initialBackoffUs: SECOND,
    maxBackoffUs: 10 * SECOND,
    frameworkOf: () => framework,
  };
}

function pod(name: string, spec: Partial<NonNullable<Pod['spec']>> = {}): Pod {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { namespace: 'default', name, uid: `uid-${name}` },
    spec: { containers: [{ name: 'main', resources: { requests: { cpu: '1' } } }], ...spec },
  };
}

function pop(queue: SchedulingQueue, seconds: number): QueuedPod {
  const item = queue.take(at(seconds));
  if (item === undefined) throw new Error('the queue is empty');
  return item;
}

/** Returns the keys of the pods that are in another place after `act`. */
function movedBy(queue: SchedulingQueue, act: () => void): readonly string[] {
  const before = (['active', 'backoff', 'unschedulable'] as const).flatMap((place) => queue.list(place).map(({ key }) => ({ key, place })));
  act();
  return before.filter(({ key, place }) => queue.find(key)?.place !== place).map(({ key }) => key);
}

const deleted = objectEvent('AssignedPod', 'Delete');
const running = (name: string) => pod(name, { nodeName: 'n1' });

describe('active queue', () => {
  it('pops pods by priority, then by time waited', () => {
    const queue = new SchedulingQueue();
    queue.add(pod('old'), at(1));
    queue.add(pod('young'), at(2));
    queue.add(pod('urgent', { priority: 1000 }), at(3));
    expect(['a', 'b', 'c'].map(() => pop(queue, 4).key)).toEqual(['default/urgent', 'default/old', 'default/young']);
    expect(queue.take(at(4))).toBeUndefined();
  });

  it('keeps gated pods out until the last gate is gone', () => {
    const queue = new SchedulingQueue();
    const gated = pod('gated', { schedulingGates: [{ name: 'example.com/quota' }] });
    queue.add(gated, at(1));
    expect(queue.find('default/gated')?.place).toBe('unschedulable');
    expect(queue.list('unschedulable')[0]?.gatedBy).toEqual({
      plugin: 'SchedulingGates',
      code: 'UnschedulableAndUnresolvable',
      reasons: ['waiting for scheduling gates: [example.com/quota]'],
    });
    expect(movedBy(queue, () => queue.notify(objectEvent('Node', 'Add'), undefined, gated, at(2)))).toEqual([]);
    queue.update(gated, pod('gated'), at(3));
    expect(queue.find('default/gated')?.place).toBe('active');
  });
});

describe('backoff', () => {
  it('doubles from one to ten seconds', () => {
    const queue = new SchedulingQueue();
    queue.add(pod('a'), at(0));
    const waits = [0, 100, 200, 300, 400, 500].map((now) => {
      queue.fail(pop(queue, now), FIT, at(now));
      queue.notify(deleted, running('x'), undefined, at(now));
      return backoffEndUs(queue.list('backoff')[0] as QueuedPod, at(now)) / SECOND - now;
    });
    expect(waits).toEqual([1, 2, 4, 8, 10, 10]);
  });

  it('a requeued pod waits for its backoff but is popped early when the active queue is empty', () => {
    const queue = new SchedulingQueue();
    queue.add(pod('a'), at(1));
    queue.fail(pop(queue, 1), FIT, at(1));
    expect(queue.find('default/a')?.place).toBe('unschedulable');
    expect(movedBy(queue, () => queue.notify(deleted, running('x'), undefined, at(1)))).toEqual(['default/a']);
    expect(queue.find('default/a')).toMatchObject({ place: 'backoff', item: { wokenBy: 'AssignedPodDelete', attempts: 1 } });
    const copy = queue.clone();
    expect(movedBy(copy, () => copy.endBackoffs(at(2)))).toEqual([]);
    expect(copy.nextBackoffUs(at(2))).toBe(3 * SECOND);
    expect(movedBy(copy, () => copy.endBackoffs(at(3)))).toEqual(['default/a']);
    expect(copy.find('default/a')?.place).toBe('active');
    expect(pop(queue, 1)).toMatchObject({ key: 'default/a', attempts: 2, wokenBy: 'AssignedPodDelete', backoff: 'cutShort' });
    // The backoff preserves the event and the message that caused it.
    expect(pop(copy, 3)).toMatchObject({ wokenBy: 'AssignedPodDelete', causedBy: 1, backoff: 'ended' });
  });

  it('errors also back off and are not popped early', () => {
    const queue = new SchedulingQueue();
    queue.add(pod('a'), at(1));
    queue.fail(pop(queue, 1), [], at(1));
    expect(queue.find('default/a')?.place).toBe('backoff');
    expect(queue.take(at(1))).toBeUndefined();
    expect(movedBy(queue, () => queue.endBackoffs(at(3)))).toEqual(['default/a']);
  });

  it('goes straight to the active queue when the backoff is over', () => {
    const queue = new SchedulingQueue();
    queue.add(pod('a'), at(1));
    queue.fail(pop(queue, 1), FIT, at(1));
    queue.notify(deleted, running('x'), undefined, at(60));
    expect(queue.find('default/a')?.place).toBe('active');
  });
});

describe('queueing hints', () => {
  it('ignores events that no rejecting plugin registered for', () => {
    const queue = new SchedulingQueue();
    queue.add(pod('a'), at(1));
    queue.fail(pop(queue, 1), FIT, at(1));
    expect(movedBy(queue, () => queue.notify(objectEvent('PersistentVolume', 'Add'), undefined, running('x'), at(2)))).toEqual([]);
    expect(movedBy(queue, () => queue.notify(deleted, pod('never-ran'), undefined, at(2)))).toEqual([]);
    expect(movedBy(queue, () => queue.notify(deleted, running('x'), undefined, at(2)))).toEqual(['default/a']);
  });

  describe('pod and node events requeue only pods that they can help', () => {
    const labelled = (name: string, app: string, spec = {}): Pod => ({
      ...running(name),
      metadata: { ...running(name).metadata, labels: { app } },
      spec: { ...running(name).spec, containers: [], ...spec },
    });
    const term = (app: string) => ({ topologyKey: 'zone', labelSelector: { matchLabels: { app } } });
    const node = (labels: Record<string, string>): Node => ({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'n1', labels } });
    const spread = { topologySpreadConstraints: [{ ...term('web'), maxSkew: 1, whenUnsatisfiable: 'DoNotSchedule' as const }] };
    const near = { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term('db')] } } };
    const far = { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term('web'), term('db')] } } };
    it.each([
      ['PodTopologySpread', spread, 'AssignedPod', undefined, labelled('x', 'web'), true],
      ['PodTopologySpread', spread, 'AssignedPod', undefined, labelled('x', 'db'), false],
      ['InterPodAffinity', near, 'AssignedPod', undefined, labelled('x', 'db'), true],
      ['InterPodAffinity', near, 'AssignedPod', labelled('x', 'db'), undefined, false],
      // The real hint requires all terms to match the deleted pod.
      ['InterPodAffinity', far, 'AssignedPod', labelled('x', 'db'), undefined, false],
      [
        'InterPodAffinity',
        {},
        'AssignedPod',
        labelled('x', 'db', {
          affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'zone', labelSelector: {} }] } },
        }),
        undefined,
        true,
      ],
      ['InterPodAffinity', near, 'Node', undefined, node({ zone: 'a' }), true],
      ['InterPodAffinity', near, 'Node', undefined, node({}), false],
      ['InterPodAffinity', far, 'Node', undefined, node({}), true],
      ['InterPodAffinity', {}, 'Node', undefined, node({ zone: 'a' }), false],
    ] as const)('%s, %j: %s', (plugin, spec, resource, before, after, wakes) => {
      const queue = new SchedulingQueue();
      queue.add(pod('a', spec), at(1));
      queue.fail(pop(queue, 1), [plugin], at(1));
      expect(movedBy(queue, () => queue.notify(objectEvent(resource, before ? 'Delete' : 'Add'), before, after, at(2)))).toEqual(
        wakes ? ['default/a'] : [],
      );
    });
  });

  it('a pod waiting for new nodes is requeued on taint changes only', () => {
    const queue = new SchedulingQueue();
    const node: Node = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'n1' } };
    queue.add(pod('a'), at(1));
    queue.fail(pop(queue, 1), ['VolumeRestrictions'], at(1));
    expect(movedBy(queue, () => queue.notify({ resource: 'Node', action: Action.UpdateNodeLabel, label: '' }, node, node, at(2)))).toEqual(
      [],
    );
    expect(movedBy(queue, () => queue.notify({ resource: 'Node', action: Action.UpdateNodeTaint, label: '' }, node, node, at(2)))).toEqual([
      'default/a',
    ]);
  });

  it('retries every waiting pod when the configuration changes', () => {
    const queue = new SchedulingQueue();
    queue.add(pod('a'), at(1));
    queue.fail(pop(queue, 1), FIT, at(1));
    queue.releaseAll('SchedulerReconfigured', at(60));
    expect(queue.find('default/a')).toMatchObject({ place: 'active', item: { wokenBy: 'SchedulerReconfigured' } });
  });

  it('retries an unschedulable pod after five minutes', () => {
    const queue = new SchedulingQueue();
    queue.add(pod('a'), at(1));
    queue.fail(pop(queue, 1), FIT, at(1));
    const later = 1 + 300;
    expect(movedBy(queue, () => queue.releaseOverdue(at(later)))).toEqual([]);
    expect(movedBy(queue, () => queue.releaseOverdue(at(later + 1)))).toEqual(['default/a']);
    expect(queue.find('default/a')).toMatchObject({ place: 'active', item: { wokenBy: 'UnschedulableTimeout' } });
  });
});

describe('LazyHeap', () => {
  it('behaves like a sorted list under random operations, before and after a clone', async () => {
    const operation = fc.tuple(fc.constantFrom('set', 'delete', 'pop'), fc.integer({ min: 0, max: 20 }), fc.integer({ min: 0, max: 99 }));
    const less = (a: { key: string; rank: number }, b: { key: string; rank: number }) =>
      a.rank < b.rank || (a.rank === b.rank && a.key < b.key);
    await fc.assert(
      fc.property(fc.array(operation, { maxLength: 200 }), (operations) => {
        let heap = new LazyHeap<{ key: string; rank: number }>();
        const model = new Map<string, number>();
        const got: unknown[] = [];
        const wanted: unknown[] = [];
        for (const [action, id, rank] of operations) {
          const key = `k${id}`;
          if (action === 'set') {
            heap.set({ key, rank }, less);
            model.set(key, rank);
          } else if (action === 'delete') {
            got.push(heap.delete(key)?.rank);
            wanted.push(model.get(key));
            model.delete(key);
          } else {
            const [first] = [...model].map(([k, r]) => ({ key: k, rank: r })).sort((a, b) => (less(a, b) ? -1 : 1));
            got.push(heap.pop(less));
            wanted.push(first);
            if (first) model.delete(first.key);
          }
          heap = heap.clone();
          got.push(heap.size);
          wanted.push(model.size);
        }
        expect(got).toEqual(wanted);
      }),
    );
  });
});
