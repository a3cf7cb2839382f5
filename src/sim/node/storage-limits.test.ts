import { describe, expect, it } from 'vitest';
import type { PodSpec } from '../api/generated/types.ts';
import { NodeWorld } from './testing.ts';

const fill = (path: string, mebibytes: number): string => `dd if=/dev/zero of=${path} bs=1M count=${mebibytes}; ls -l ${path}; sleep 1d`;

function worldWith(script: string, emptyDir: object, more: Partial<PodSpec['containers'][number]> = {}): NodeWorld {
  const world = new NodeWorld();
  world.addPod('box', {
    volumes: [{ name: 'cache', emptyDir }],
    containers: [
      {
        name: 'main',
        image: 'busybox:1.36',
        command: ['sh', '-c', script],
        volumeMounts: [{ name: 'cache', mountPath: '/cache' }],
        ...more,
      },
    ],
  });
  world.run(60);
  return world;
}

describe('a pod that exceeds its storage limit', () => {
  const limits = { resources: { limits: { 'ephemeral-storage': '50Mi' } } };
  it.each([
    [
      'into an emptyDir with a limit',
      fill('/cache/x', 200),
      { sizeLimit: '100Mi' },
      {},
      'Usage of EmptyDir volume "cache" exceeds the limit "100Mi". ',
    ],
    [
      'into its own layer',
      fill('/tmp/x', 60),
      {},
      limits,
      'Pod ephemeral local storage usage exceeds the total limit of containers 50Mi. ',
    ],
  ])('is evicted: %s', (_, script, emptyDir, more, message) => {
    const world = worldWith(script, emptyDir, more);
    const status = world.pod('box')?.status;
    expect(status).toMatchObject({ phase: 'Failed', reason: 'Evicted', message });
    expect(status?.conditions?.some(({ type }) => type === 'DisruptionTarget')).toBe(false);
    expect(world.events('box')).toContain(`Evicted: ${message}`);
  });

  it('is not evicted below the limit', () => {
    expect(worldWith(fill('/cache/x', 99), { sizeLimit: '100Mi' }).status('box')).toBe('Running');
  });
});

describe('a memory-backed emptyDir', () => {
  it('holds at most its sizeLimit', () => {
    const world = worldWith(fill('/cache/x', 50), { medium: 'Memory', sizeLimit: '10Mi' });
    expect(world.log('box', 'main')).toMatch(/^dd: error writing '\/cache\/x': No space left on device\n(.*\n)+-rw-r--r-- .* 10485760 /);
    expect(world.status('box')).toBe('Running');
  });

  it("is limited to its pod's memory limit", () => {
    const sizeOf = (more: object): string | undefined =>
      /(\d+) +\d+ +\d+ +\d+% \/cache/.exec(worldWith('sleep 1d', { medium: 'Memory' }, more).exec('box', 'main', 'df /cache'))?.[1];
    expect(sizeOf({ resources: { limits: { memory: '64Mi' } } })).toBe('65536');
    expect(sizeOf({})).toBe(String(8 * 1024 ** 2 - 100 * 1024));
  });

  it.each([
    [{ medium: 'Memory' }, 'none'],
    [{}, 'kept'],
  ])('is empty after a power failure, unlike a disk-backed one: %j', (emptyDir, found) => {
    const world = worldWith('[ -f /cache/x ] && echo kept || echo none; touch /cache/x; sleep 1d', emptyDir);
    world.switchNode('node-1', false);
    world.run(10);
    world.switchNode('node-1', true);
    world.run(60);
    expect(world.log('box', 'main')).toBe(`${found}\n`);
  });
});
