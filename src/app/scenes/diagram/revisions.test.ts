import { expect, test } from 'vitest';
import type { Update } from '#protocol/index.ts';
import { PageCluster } from '#testing/page-cluster.ts';
import { EMPTY_MODEL, applyUpdate } from '../model.ts';
import { versionOf, versionsOf } from './revisions.ts';

test('a pod has the same version in whatever order the objects arrive', () => {
  const { host } = new PageCluster();
  let model = EMPTY_MODEL;
  for (const command of ['create deployment web --image=nginx:1.27', 'set image deployment/web nginx=nginx:1.277']) {
    model = applyUpdate(model, host.handle({ type: 'input', input: { type: 'kubectl', args: command.split(' '), files: [] } }) as Update);
    model = applyUpdate(model, host.handle({ type: 'advance', us: 20_000_000, maxMessages: 100_000 }) as Update);
  }

  const { pods, objects } = model;
  const own = [...pods.values()].filter((pod) => pod.workload === 'default/web');
  for (const ordered of [objects, new Map([...objects].toReversed())])
    expect(Object.fromEntries(own.map((pod) => [pod.version, versionOf(pod, ordered)]))).toEqual({ '1.27': 0, '1.277': 1 });
});

test('revisions that the cluster does not have are counted in the order of their pods', () => {
  const pods = ['web-b', 'web-b', 'web-a'].map((revisionName) => ({ namespace: 'default', workload: 'default/web', revisionName }));

  expect(versionsOf(pods, new Map())).toEqual({ 'default/web-b': 0, 'default/web-a': 1 });
});
