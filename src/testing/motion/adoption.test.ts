import { expect, test } from 'vitest';
import { command } from '../story.ts';
import { PlayedCluster } from './played-cluster.ts';

const labels = { app: 'web' };
const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
const replicaSet = {
  apiVersion: 'apps/v1',
  kind: 'ReplicaSet',
  metadata: { name: 'web' },
  spec: { replicas: 2, selector: { matchLabels: labels }, template },
};

test('a ReplicaSet adopts a pod, which fills a place, before it creates the missing one', () => {
  const cluster = new PlayedCluster();
  cluster.submitInput(command('run lone --image=nginx:1.27 --labels=app=web'));
  cluster.moveStory('result');
  cluster.submitInput({
    type: 'kubectl',
    args: ['apply', '-f', 'web.json'],
    files: [{ name: 'web.json', text: JSON.stringify(replicaSet) }],
  });

  const { cues } = cluster.nextMotion('cluster')!;
  const kinds = cues.map(({ event }) => (event.type === 'act' ? event.causes[0]?.kind : undefined));
  const { before, after } = cues[kinds.indexOf('adopt')]!;

  expect(kinds.filter((kind) => kind === 'adopt' || kind === 'create')).toEqual(['adopt', 'create']);
  expect([before, after].map((snapshot) => snapshot.cluster?.workloads[0]?.progress)).toMatchObject([{ ready: 0 }, { ready: 1 }]);
});
