import { expect, test } from 'vitest';
import { karmadaDefinitions } from '#sim/addons/karmada/definitions.ts';
import { TestCluster } from '#testing/clusters.ts';
import { Diagnosis } from '../../diagnosis/diagnosis.ts';
import { ClusterReader } from '../../reading/cluster-reader.ts';
import { judgeCommands } from './applies.ts';

test.each([
  ['propagateDeps: true', 'undecided', 'notApplied'],
  ['priority: high', 'missed', 'refused'],
])("the API server's refusal of %s is %s", (field, verdict, code) => {
  const cluster = new TestCluster(1, 1);
  cluster.apply(JSON.stringify({ apiVersion: 'v1', kind: 'List', items: karmadaDefinitions() }));
  cluster.run(5);
  cluster.apply(`apiVersion: policy.karmada.io/v1alpha1
kind: PropagationPolicy
metadata: { name: web }
spec:
  resourceSelectors: [{ apiVersion: apps/v1, kind: Deployment }]
  ${field}
`);

  const diagnosis = new Diagnosis(new ClusterReader(cluster.session.kernel), 'atRest');
  expect(judgeCommands(diagnosis)).toMatchObject({ verdict, reason: { code } });
});
