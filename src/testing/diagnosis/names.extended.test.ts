// Names and values that were copied from a tutorial, and that mean nothing in this cluster.
import { expect, test } from 'vitest';
import { apply, captionText } from '../story.ts';
import { NGINX, REPLICATED, claiming, envOf, object, pod, postgres } from './cause-objects.ts';
import { DiagnosedCluster } from './cluster.ts';
import { HOSTNAME } from './defeated-objects.ts';
import { ZONE, diskOn } from './placement-objects.ts';
import { Student, deployment, yamlOf } from './student.ts';

const USER_OF_DISK = claiming({ storageClassName: 'menu' });

test('a volume on a node that never existed is a note, and a problem that lists the nodes once a pod needs it', () => {
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf(apply(yamlOf(diskOn(HOSTNAME, 'worker01'))));
  expect(cluster.findings).toMatchObject([{ verdict: 'note', cause: { code: 'volumeUnknownNode' } }]);

  const outcome = cluster.outcomeOf(apply(yamlOf(...USER_OF_DISK)));
  expect(cluster.findings).toMatchObject([{ verdict: 'problem', cause: { code: 'volumeUnknownNode' } }]);
  expect(captionText(outcome)).toBe(
    'Stuck: PersistentVolume menu names the node worker01, which this cluster never had. Its nodes are node-1, node-2, node-3.',
  );
});

test('a volume on a node that has been removed is still told to get its node back', () => {
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf({ type: 'nodeRemove', node: 'node-2' });
  cluster.outcomeOf(apply(yamlOf(diskOn(HOSTNAME, 'node-2'), ...USER_OF_DISK)));

  expect(cluster.findings).toMatchObject([{ symptom: { code: 'volumeNode' }, cause: undefined }]);
});

test('a pod that names a node which never existed is told the nodes, also once it has been deleted', () => {
  const outcome = new DiagnosedCluster().outcomeOf(apply(yamlOf(pod({}, { nodeName: 'worker01' }))));

  expect(captionText(outcome)).toMatch(/worker01.* Its nodes are node-1, node-2, node-3\.$/);
});

test('a DaemonSet that has no pods because of a short key is told the full key', () => {
  const template = { ...REPLICATED.template, spec: { containers: [NGINX], nodeSelector: { zone: 'zone-a' } } };
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf(apply(yamlOf(object('apps/v1', 'DaemonSet', { spec: { ...REPLICATED, template } }))));

  expect(cluster.findings).toMatchObject([{ verdict: 'note', cause: { code: 'nodeLabelPrefix', params: { fullKey: ZONE } } }]);
});

test('only the values of a Secret that look typed and decode to no text are noted', async () => {
  const typed = { a: 'password', b: 'admin123', c: 'MySecretDatabasePassword', d: '0123456789abcdef0123456789abcdef' };
  const encoded = { e: btoa('password'), f: '5a+G56CB', g: 'q83vEjRWeJCrze8SNFZ4kA==', h: 'Zk3x9QpL2vTn8RwY5bHc7MdA4sJe6UgF', i: '' };
  const student = new Student();
  await student.apply(yamlOf(object('v1', 'Secret', { data: { ...typed, ...encoded } })));

  expect(student.findings.map(({ cause }) => cause?.params)).toEqual(Object.keys(typed).map((entry) => ({ entry, meant: 'stringData' })));
});

test('the Fix moves each plain value to stringData, from where a pod gets it unchanged', async () => {
  const secret = object('v1', 'Secret', { data: { POSTGRES_USER: 'postgres', POSTGRES_PASSWORD: 'password', POSTGRES_DB: btoa('shop') } });
  const container = { ...postgres(16), env: envOf({ TZ: 'UTC' }), envFrom: [{ secretRef: { name: 'menu' } }] };
  const student = new Student();
  await student.apply(yamlOf(secret, deployment('db', { container })));

  await student.takeFix();
  await student.takeFix();
  expect(student.findings).toEqual([]);

  await student.enter('kubectl rollout restart deployment db');
  expect(await student.enter('kubectl exec deploy/db -- printenv POSTGRES_USER POSTGRES_PASSWORD POSTGRES_DB')).toBe(
    'postgres\npassword\nshop\n',
  );
});

test('a Service for one pod of a StatefulSet shares the fault that keeps the pod from being created', () => {
  const template = { ...REPLICATED.template, spec: { containers: [{ ...NGINX, image: 'nginx:no-such-tag' }] } };
  const set = object('apps/v1', 'StatefulSet', { spec: { ...REPLICATED, replicas: 2, template } });
  const serviceOf = (name: string): object =>
    object('v1', 'Service', { spec: { selector: { 'statefulset.kubernetes.io/pod-name': name }, ports: [{ port: 80 }] } }, name);
  const cluster = new DiagnosedCluster();
  cluster.outcomeOf(apply(yamlOf(set, serviceOf('menu-1'), serviceOf('menu-2'))));

  expect(cluster.findings.map(({ subject, symptom }) => [subject.name, symptom?.code])).toEqual([
    ['menu', 'imageTag'],
    ['menu-2', 'selectsNothing'],
  ]);
});
