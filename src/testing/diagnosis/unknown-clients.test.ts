// Programs that are not simulated, and that a role lets call the API server.
import { expect, test } from 'vitest';
import { PageCluster } from '../page-cluster.ts';
import { NGINX, REPLICATED, granting, object, pod } from './cause-objects.ts';

const SETTLE_SECONDS = 45;
const ACCOUNT = { kind: 'ServiceAccount', name: 'default' };
const UNKNOWN = pod({ image: 'anna/elector:v1' });
const KNOWN = pod({});

const selecting = (selector: object): object => object('v1', 'Service', { spec: { selector, ports: [{ port: 80 }] } }, 'leader');
const LEADER = selecting({ app: 'menu', role: 'leader' });
const READER = pod({ envFrom: [{ secretRef: { name: 'certificate' } }] }, {}, 'reader');
const PATCH_PODS = { verbs: ['patch'] };
const CREATE_SECRETS = { resources: ['secrets'], verbs: ['create'] };

/** Lists the verdict and the code of each finding. */
function findingsAfter(objects: readonly object[]): readonly string[] {
  const cluster = new PageCluster();
  cluster.apply(objects, SETTLE_SECONDS);
  return cluster.query({ type: 'findings' }).findings.map(({ verdict, cause, symptom }) => `${verdict} ${cause?.code ?? symptom?.code}`);
}

test.each([
  ['a label that the program may set', PATCH_PODS, LEADER],
  ['a Secret that the program may create', CREATE_SECRETS, READER],
])('%s is a limit of the simulator', (_, rule, needing) => {
  expect(findingsAfter([...granting(rule, ACCOUNT), UNKNOWN, needing])).toEqual(['notSimulated unsimulatedWriter']);
});

test.each([
  ['the program may only read', {}, [UNKNOWN, LEADER], 'selectsNothing'],
  ['the program is simulated', PATCH_PODS, [KNOWN, LEADER], 'selectsNothing'],
  ['the selector is misspelt', PATCH_PODS, [UNKNOWN, selecting({ app: 'mneu' })], 'selectsNothing'],
  ['the role is for other objects', PATCH_PODS, [UNKNOWN, READER], 'missingObject'],
  ['the role is for everything', { resources: ['*'], verbs: ['*'] }, [UNKNOWN, READER], 'missingObject'],
])('what is missing stays a problem if %s', (_, rule, objects, code) => {
  expect(findingsAfter([...granting(rule, ACCOUNT), ...objects])).toEqual([`problem ${code}`]);
});

test('a rule that grants nothing is only a note if an unknown program may never need it', () => {
  const rule = { apiGroups: ['extensions'], resources: ['ingresses'] };

  expect(findingsAfter([...granting(rule, ACCOUNT), UNKNOWN])).toEqual(['note ruleGroup']);
  expect(findingsAfter([...granting(rule, ACCOUNT), KNOWN])).toEqual(['problem ruleGroup']);
  expect(findingsAfter([...granting(rule), UNKNOWN])).toEqual(['problem ruleGroup']);
});

test('a StatefulSet whose account came late is told only why its pod fails', () => {
  const cluster = new PageCluster();
  const spec = { serviceAccountName: 'menu', containers: [{ ...NGINX, image: 'nginx:no-such-tag' }] };
  const template = { ...REPLICATED.template, spec };
  cluster.apply([object('apps/v1', 'StatefulSet', { spec: { ...REPLICATED, replicas: 2, template } })], 1);
  cluster.apply([object('v1', 'ServiceAccount', {})], SETTLE_SECONDS);

  expect(cluster.query({ type: 'findings' }).findings.map(({ symptom }) => symptom?.code)).toEqual(['imageTag']);
});
