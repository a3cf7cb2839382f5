// Tests that a file for another cluster is not blamed for what this one lacks, and that its mistakes are still found.
import { describe, expect, test } from 'vitest';
import { type Finding, shownVerdict } from '#protocol/diagnosis.ts';
import { PageCluster } from '../page-cluster.ts';
import { apply, captionText } from '../story.ts';
import { NGINX, WEB, ingress, object } from './cause-objects.ts';
import { DiagnosedCluster } from './cluster.ts';
import { Student, deployment, service, yamlOf } from './student.ts';

const summaryOf = (finding: Finding): string => `${shownVerdict(finding)} ${finding.cause?.code ?? finding.symptom?.code}`;
const running = (name: string, container: object): object => deployment(name, { container });

function claiming(name: string, storageClassName: string, mode = 'ReadWriteOnce'): readonly object[] {
  const spec = { storageClassName, accessModes: [mode], resources: { requests: { storage: '1Gi' } } };
  const container = { ...NGINX, volumeMounts: [{ name: 'data', mountPath: '/data' }] };
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: name } }];
  return [object('v1', 'PersistentVolumeClaim', { spec }, name), deployment(name, { container, volumes })];
}

function findingsOf(cases: readonly (readonly [object, string])[]): readonly (readonly [object, string])[] {
  const cluster = new PageCluster();
  cluster.apply(
    cases.map(([container], index) => running(`case-${index}`, container)),
    60,
  );

  const findings = cluster.query({ type: 'findings' }).findings.filter(({ verdict }) => verdict !== 'notSimulated');
  return cases.map(([container], index) => {
    const ofCase = findings.filter(({ subject }) => subject.name === `case-${index}`);
    return [container, ofCase.map(summaryOf).join()];
  });
}

describe('a lack of this cluster', () => {
  test('is an image that its author builds, and not a misspelt or public one', () => {
    const cases = [
      [{ image: 'ledger-api:0.3' }, 'note imageLocal'],
      [{ image: 'frontend:v1' }, 'note imageLocal'],
      [{ image: 'ledger-web', imagePullPolicy: 'Never' }, 'note imageNotLoaded'],
      [{ image: 'anna/ledger:dev', imagePullPolicy: 'Never' }, 'note imageNotLoaded'],
      [{ image: 'ledger-worker:latest' }, 'problem imageLocalAlways'],
      [{ image: 'ngnix:1.27' }, 'problem imageTypo'],
      [{ image: 'ngnix:1.27', imagePullPolicy: 'Never' }, 'problem imageNotLoaded'],
      [{ image: 'httpd:2.4', imagePullPolicy: 'Never' }, 'problem imageNotLoaded'],
      [{ image: 'grafana:11.0.0' }, 'problem imageLocal'],
      [{ image: 'apache:2.4' }, 'problem imageLocal'],
    ] as const;
    expect(findingsOf(cases)).toEqual(cases);
  });

  test('is not another tag of an image that has been loaded', async () => {
    const student = new Student();
    await student.enter('minikube image load ledger-api:0.3');
    await student.apply(yamlOf(running('api', { image: 'ledger-api:0.4' })));
    expect(student.findings.map(summaryOf)).toEqual(['problem imageLocal']);
  });

  test.each([
    ['images', [running('api', { image: 'ledger-api:0.3' }), running('web', { image: 'ledger-web', imagePullPolicy: 'Never' })]],
    ['classes', [...claiming('books', 'gp2'), ...claiming('scans', 'azurefile', 'ReadWriteMany')]],
  ])('of two %s goes with one command', async (_, objects) => {
    const student = new Student();
    await student.apply(yamlOf(...objects));
    expect(student.findings.map(shownVerdict)).toEqual(['note', 'note']);

    await student.enter(student.findings[0]!.remedyCommand!);
    expect(student.findings).toEqual([]);
    expect(student.cluster.kubectl('get pods --no-headers').match(/ 1\/1 +Running /g)).toHaveLength(2);
  });

  const volume = { storageClassName: 'manual', accessModes: ['ReadWriteOnce'], capacity: { storage: '1Gi' }, hostPath: { path: '/srv' } };

  test.each([
    ['standrad', 'problem noClass', []],
    ['fast', 'problem noClass', []],
    ['gp2', 'problem volumeMismatch', [object('v1', 'PersistentVolume', { spec: volume })]],
    ['gp2', 'note noClass', [object('v1', 'PersistentVolume', { spec: volume }), ...claiming('scans', 'manual')]],
  ])('tells the class %s as a %s', (name, summary, others) => {
    const cluster = new DiagnosedCluster();
    const { caption } = cluster.outcomeOf(apply(yamlOf(...others, ...claiming('books', name))));

    expect(cluster.findings.filter(({ subject }) => subject.name === 'books').map(summaryOf)).toEqual([summary]);
    expect(caption.isLackOfCluster ?? false).toBe(summary.startsWith('note'));
  });

  test('does not read "Stuck", and hides no mistake in the same file', () => {
    const api = running('api', { image: 'ledger-api:0.3' });
    expect(captionText(new DiagnosedCluster().outcomeOf(apply(yamlOf(api))))).toMatch(/^Missing in this cluster: Deployment api needs/);

    const outcome = new DiagnosedCluster().outcomeOf(apply(yamlOf(api, service('api', 80, 'apj'))));
    expect(captionText(outcome)).toContain('no pod in its namespace has the labels app=apj');
  });

  test('hides no missing Secret behind the pull that comes first', () => {
    const env = [{ name: 'KEY', valueFrom: { secretKeyRef: { name: 'signings', key: 'key' } } }];
    const secret = object('v1', 'Secret', { stringData: { key: 'walnut' } }, 'signing');
    const cluster = new DiagnosedCluster();
    const outcome = cluster.outcomeOf(apply(yamlOf(secret, running('api', { image: 'ledger-api:0.3', env }))));

    expect(cluster.findings.map(summaryOf)).toEqual(['problem missingObject', 'note imageLocal']);
    expect(cluster.findings[0]?.fix).toBe('signing');
    expect(captionText(outcome)).toContain('signings');
  });

  test('has its own mark in the Apps view, for an Ingress without a controller', () => {
    const cluster = new PageCluster();
    cluster.apply([...WEB, ingress({})], 30);

    const { objects } = cluster.query({ type: 'apps', showSystem: false });
    expect(objects.flatMap(({ problem }) => problem?.code ?? [])).toEqual(['noController']);
  });
});

test('a subcommand of a known entrypoint is no program', () => {
  const cases = [
    [{ image: 'minio/minio', command: ['server', '/tmp'] }, 'problem commandSubcommand'],
    [{ image: 'quay.io/keycloak/keycloak:26.0', command: ['start-dev'] }, 'problem commandSubcommand'],
    [{ image: 'hashicorp/vault:1.17', command: ['server', '-dev'] }, 'problem commandSubcommand'],
    [{ image: 'hashicorp/vault:1.17', command: ['vault', 'server', '-dev'] }, ''],
    [{ image: 'quay.io/keycloak/keycloak:26.0', args: ['start-dev'] }, ''],
    [{ image: 'anna/api:v1', command: ['server'] }, ''],
  ] as const;
  expect(findingsOf(cases)).toEqual(cases);
});

describe('a binding to the account of another namespace', () => {
  const RBAC = 'rbac.authorization.k8s.io/v1';

  function watcher(subjectNamespace: string, env: readonly object[], name = 'watcher'): string {
    const rules = [{ apiGroups: ['extensions'], resources: ['ingresses'], verbs: ['list'] }];
    const subjects = [{ kind: 'ServiceAccount', name: 'default', namespace: subjectNamespace }];
    return yamlOf(
      object('v1', 'Namespace', {}, 'tools'),
      object(RBAC, 'ClusterRole', { rules }, 'watcher'),
      object(RBAC, 'ClusterRoleBinding', { roleRef: { kind: 'ClusterRole', name: 'watcher' }, subjects }, 'watcher'),
      { ...running(name, { image: 'anna/watcher:v1', command: ['watch-all'], env }), metadata: { name, namespace: 'tools' } },
    );
  }

  test('is the cause, and not a rule of its role, and has a Fix', async () => {
    const student = new Student();
    await student.apply(watcher('default', [{ name: 'TOKEN_FILE', value: '/var/run/secrets/kubernetes.io/serviceaccount/token' }]));
    expect(student.findings.map(summaryOf)).toEqual(['problem accountNamespace', 'note ruleGroup']);

    await student.takeFix();
    expect(student.findings.map(summaryOf)).toEqual(['note ruleGroup']);
  });

  test.each([
    ['watcher', ['note accountNamespace']],
    ['shop', []],
  ])('is at most a note beside %s, which may never call the API server', async (name, expected) => {
    const student = new Student();
    await student.apply(watcher('default', [], name).replace('extensions', 'networking.k8s.io'));
    expect(student.findings.map(summaryOf)).toEqual(expected);
  });
});
