import { expect, test } from 'vitest';
import { deployment, service } from '#testing/apps-manifests.ts';
import { DiagnosedCluster } from '#testing/diagnosis/cluster.ts';
import { apply } from '#testing/story.ts';
import { ClusterReader } from '../reading/cluster-reader.ts';
import { serviceDepths } from './tier-order.ts';

const tier = (name: string, env = '') => deployment(name, 0).replace('name: nginx,', `name: nginx, env: [${env}],`) + service(name, name);

test('orders the Services from the way in to the data stores, whatever the order of the file', () => {
  const cluster = new DiagnosedCluster();
  const store = tier('store').replace('nginx:1.27', 'redis:7');
  const api = tier('api', '{name: REDIS_HOST, value: store}');
  const portal = tier('portal', "{name: API_URL, value: 'http://api'}").replace('spec: {selector', 'spec: {type: NodePort, selector');
  cluster.outcomeOf(apply(store + tier('reports') + api + portal));

  const depths = serviceDepths(new ClusterReader(cluster.host['session'].kernel));
  expect(['portal', 'api', 'reports', 'store'].map((name) => depths.get(`default/${name}`))).toEqual([0, 1, 2, 3]);
});
