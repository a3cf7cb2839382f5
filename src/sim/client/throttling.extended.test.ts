// Tests client-side rate limits in a whole cluster with default flags. With the same Deployment, a real kube-controller-manager created the
// Job's pod within a second and kept renewing its lease every two seconds.
import { expect, it } from 'vitest';
import { TestCluster, deployment } from '#testing/clusters.ts';
import type { Lease } from '../api/generated/types.ts';
import type { ApiObject } from '../api/meta.ts';

/** The ReplicaSet controller has just begun a batch of 245 pods, which takes it 12 s at 20 requests a second. */
function throttled(): TestCluster {
  const cluster = new TestCluster(1, 0);
  cluster.apply(deployment('web', 1000));
  cluster.run(8);
  return cluster;
}

it('holds back only the controller that has used up its own rate', () => {
  const cluster = throttled();
  cluster.kubectl(['create', 'job', 'once', '--image=busybox']);
  const names = cluster.stored('pods').map(({ metadata }) => metadata.generateName);
  expect(names).toContain('once-');
  expect(names.length).toBeLessThan(30 + 18 * 20 + 2);
});

it('does not delay the renewals of the leader lease', () => {
  const cluster = throttled();
  const renewals = new Set<unknown>();
  for (let i = 0; i < 10; i++) {
    cluster.run(3);
    const lease = cluster.stored<Lease & ApiObject>('leases').find(({ metadata }) => metadata.name === 'kube-controller-manager');
    renewals.add(lease?.spec?.renewTime);
  }
  expect(renewals.size).toBe(10);
});

it('loses the requests that were still held back when the process stops', () => {
  const cluster = throttled();
  cluster.do({ type: 'component-stop', component: 'kube-controller-manager' });
  cluster.run(0.1);
  const { length } = cluster.stored('pods');
  cluster.run(20);
  expect(cluster.stored('pods')).toHaveLength(length);
});
