import { expect, test } from 'vitest';
import { CURRENT_BEHAVIOR } from '#lib/base/compat/versions.ts';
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
  const unknown = String(CURRENT_BEHAVIOR + 1);

  expect(() => behaviorOptions(unknown)).toThrow(`--behavior-version must be from 1 to ${CURRENT_BEHAVIOR}, not "${unknown}"`);
});
