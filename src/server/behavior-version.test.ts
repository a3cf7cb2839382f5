import { expect, test } from 'vitest';
import { behaviorOptions } from './behavior-version.ts';
import { KubectlCluster } from './kubectl-cluster.ts';

test.each([
  [undefined, 1],
  ['2', 0],
])('with --behavior-version %s, a request of an unknown user exits with %i', (version, exitCode) => {
  const cluster = new KubectlCluster({ options: behaviorOptions(version) });
  cluster.run({ args: ['config', 'set-context', '--current', '--user=nobody'] });
  expect(cluster.run({ args: ['get', 'nodes'] }).exitCode).toBe(exitCode);
});

test('an unknown behaviour version is refused', () => {
  expect(() => behaviorOptions('12')).toThrow('--behavior-version must be from 1 to 11, not "12"');
});
