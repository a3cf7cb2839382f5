import { describe, expect, it } from 'vitest';
import { NodeWorld } from './testing.ts';

const cache = { volumes: [{ name: 'cache', emptyDir: {} }], volumeMounts: [{ name: 'cache', mountPath: '/cache' }] };

/** Adds a pod that writes `mebibytes` after 5 seconds. */
function addWriter(world: NodeWorld, name: string, mebibytes: number): void {
  const script = `sleep 5; fallocate -l ${mebibytes}M /cache/x; sleep 1d`;
  const container = { name: 'main', image: 'busybox:1.36', command: ['sh', '-c', script], volumeMounts: cache.volumeMounts };
  world.addPod(name, { volumes: cache.volumes, containers: [container] });
}

const pressure = (world: NodeWorld): string | undefined =>
  world.node()?.status?.conditions?.find(({ type }) => type === 'DiskPressure')?.status;

describe('a node whose disk fills up', () => {
  it('reports DiskPressure, evicts the pod that wrote most, and rejects new pods until the pressure ends', () => {
    const world = new NodeWorld();
    world.addPod('quiet', { containers: [{ name: 'c', image: 'nginx:1.28' }] });
    world.run(10);
    expect(pressure(world)).toBe('False');
    addWriter(world, 'writer', 90 * 1024);
    world.run(60);
    const message = world.pod('writer')?.status?.message ?? '';
    expect(message).toMatch(
      /^The node was low on resource: ephemeral-storage\. Threshold quantity: 10Gi, available: \d+Ki\. Container main was using 36Ki, request is 0, has larger consumption of ephemeral-storage\. $/,
    );
    expect(world.pod('writer')?.status).toMatchObject({ phase: 'Failed', reason: 'Evicted' });
    expect(world.events('node-1')).toEqual(
      expect.arrayContaining([
        'EvictionThresholdMet: Attempting to reclaim ephemeral-storage',
        'NodeHasDiskPressure: Node node-1 status is now: NodeHasDiskPressure',
      ]),
    );
    expect(world.status('quiet')).toBe('Running');
    expect(pressure(world)).toBe('True');
    world.addPod('late', { containers: [{ name: 'c', image: 'nginx:1.28', resources: { requests: { cpu: '1m' } } }] });
    world.run(5);
    expect(world.pod('late')?.status?.message).toBe('Pod was rejected: The node had condition: [DiskPressure]. ');
    world.run(320);
    expect(pressure(world)).toBe('False');
  });

  it('first removes unused images and exited containers', () => {
    const world = new NodeWorld();
    world.addPod('once', {
      restartPolicy: 'Never',
      containers: [{ name: 'c', image: 'elasticsearch:8.15.0', command: ['sh', '-c', 'echo done'] }],
    });
    world.run(600);
    addWriter(world, 'writer', 80.5 * 1024);
    expect(world.log('once', 'c')).toBe('done\n');
    world.run(40);
    expect(world.events('node-1')).toContain('EvictionThresholdMet: Attempting to reclaim ephemeral-storage');
    expect(world.status('writer')).toBe('Running');
    expect(world.log('once', 'c')).toMatch(/^unable to retrieve container logs for containerd:\/\//);
  });
});
