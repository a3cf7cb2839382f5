import { describe, expect, it } from 'vitest';
import { NodeWorld } from './testing.ts';

/** Adds a pod with constant or growing memory usage to the 8Gi node. */
function addPod(
  world: NodeWorld,
  name: string,
  memory: string,
  more: { readonly request?: string; readonly priority?: number } = {},
): void {
  const resources = more.request === undefined ? {} : { requests: { memory: more.request } };
  world.addPod(
    name,
    { containers: [{ name: 'c', image: 'nginx:1.28', resources }], priority: more.priority ?? 0 },
    { 'wheelhouse.dev/behavior': `memory=${memory}` },
  );
}

const pressure = (world: NodeWorld): string | undefined =>
  world.node()?.status?.conditions?.find(({ type }) => type === 'MemoryPressure')?.status;

describe('a node that runs out of memory', () => {
  it('reports MemoryPressure and evicts the pod that exceeds its request', () => {
    const world = new NodeWorld();
    addPod(world, 'modest', '4Gi', { request: '4Gi' });
    world.run(10);
    expect(pressure(world)).toBe('False');
    addPod(world, 'leak', '+100Mi/s');
    world.run(60);
    const message = world.pod('leak')?.status?.message ?? '';
    expect(message).toMatch(
      /^The node was low on resource: memory\. Threshold quantity: 100Mi, available: \d+[KM]i\. Container c was using \d+[KM]i, request is 0, has larger consumption of memory\. $/,
    );
    expect(world.pod('leak')?.status).toMatchObject({ phase: 'Failed', reason: 'Evicted' });
    expect(world.pod('leak')?.status?.conditions?.filter(({ type }) => type === 'DisruptionTarget')).toEqual([
      expect.objectContaining({ status: 'True', reason: 'TerminationByKubelet', message }),
    ]);
    expect(world.events('leak').at(-2)).toBe(`Evicted: ${message}`);
    expect(world.events('node-1')).toEqual(
      expect.arrayContaining([
        'EvictionThresholdMet: Attempting to reclaim memory',
        'NodeHasInsufficientMemory: Node node-1 status is now: NodeHasInsufficientMemory',
      ]),
    );
    expect(world.status('modest')).toBe('Running');
    expect(pressure(world)).toBe('True');
    world.run(320);
    expect(pressure(world)).toBe('False');
  });

  it('evicts by priority, then by usage above the request, and spares critical pods', () => {
    const world = new NodeWorld();
    addPod(world, 'critical', '2Gi', { priority: 2_000_001_000 });
    addPod(world, 'important', '3Gi', { priority: 10 });
    addPod(world, 'large', '2Gi');
    addPod(world, 'small', '1Gi');
    world.run(60);
    expect(['critical', 'important', 'large', 'small'].map((name) => world.status(name))).toEqual([
      'Running',
      'Running',
      'Completed',
      'Running',
    ]);
  });

  it('rejects BestEffort pods while under pressure', () => {
    const world = new NodeWorld();
    addPod(world, 'leak', '+500Mi/s');
    world.run(40);
    addPod(world, 'any', '10Mi');
    addPod(world, 'asks', '10Mi', { request: '10Mi' });
    world.run(10);
    expect(world.pod('any')?.status).toMatchObject({
      phase: 'Failed',
      reason: 'Evicted',
      message: 'Pod was rejected: The node had condition: [MemoryPressure]. ',
    });
    expect(world.status('asks')).toBe('Running');
  });
});
