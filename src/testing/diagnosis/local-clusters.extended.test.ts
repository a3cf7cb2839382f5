// Projects that were written for minikube or kind.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ingressNginx } from '#lib/catalog/addons/ingress-nginx.ts';
import { commandLineOf } from '#app/state/command-line.ts';
import type { Finding } from '#protocol/diagnosis.ts';
import type { StoryFrame } from '#protocol/index.ts';
import { withFieldValue } from '#app/scenes/findings/fields.ts';
import { apply, captionFaults, captionText } from '../story.ts';
import { DiagnosedCluster } from './cluster.ts';

const read = (name: string): string => readFileSync(new URL(`fixtures/${name}.yaml`, import.meta.url), 'utf8');

function diagnose(text: string, cluster = new DiagnosedCluster()): { cluster: DiagnosedCluster; outcome: StoryFrame; finding: Finding } {
  const outcome = cluster.outcomeOf(apply(text));
  expect(captionFaults([outcome])).toEqual([]);
  return { cluster, outcome, finding: cluster.findings[0]! };
}

const runRemedy = (cluster: DiagnosedCluster, { remedyCommand = '' }: Finding): StoryFrame =>
  cluster.outcomeOf({ type: 'kubectl', ...commandLineOf(remedyCommand) });

const fixWorks = (cluster: DiagnosedCluster, finding: Finding, text: string): boolean =>
  cluster.checkFix(finding, withFieldValue(text, finding.fields[0]!, finding.fix!)!).works;

describe('a locally built image', () => {
  const never = read('local-image-never');
  const byDefault = never.replace(/ +imagePullPolicy: Never\n/, '');

  test.each([
    ['imageNotLoaded', never],
    ['imageLocal', byDefault.replace('kiosk-api', 'shop-api:v2')],
  ])('gives %s, and its command starts the pod as a stand-in', (code, text) => {
    const { cluster, finding } = diagnose(text);
    expect(finding).toMatchObject({ verdict: 'problem', cause: { code } });
    expect(finding.fix).toBeUndefined();

    expect(runRemedy(cluster, finding).caption.code).toBe('doneRunning');
    expect(cluster.findings).toEqual([]);
    const query = { type: 'diagnosis', key: 'deployments.apps/default/kiosk' } as const;
    expect(cluster.host.handle({ type: 'query', query })).toMatchObject({ images: [{ standIn: true }] });
  });

  test('is loaded together with the project’s other missing images', () => {
    const job = `{apiVersion: batch/v1, kind: Job, metadata: {name: seed}, spec: {template: {spec: {restartPolicy: Never,
      initContainers: [{name: wait, image: 'shop-wait:v1', command: ['true']}],
      containers: [{name: main, image: 'shop-seed:v1', command: ['true']}, {name: public, image: busybox, command: ['true']}]}}}}`;
    const { cluster, finding } = diagnose(`${never}---\n${job}`);
    expect(finding.remedyCommand?.split(' ').slice(3).toSorted()).toEqual(['kiosk-api', 'shop-seed:v1', 'shop-wait:v1']);

    expect(runRemedy(cluster, finding).result).toBe('done');
    expect(cluster.findings.filter(({ verdict }) => verdict === 'problem')).toEqual([]);
  });

  test('without a tag also needs another pull policy', () => {
    const { cluster, finding } = diagnose(byDefault);
    expect(finding.cause?.code).toBe('imageLocalAlways');

    const outcome = runRemedy(cluster, finding);
    expect(outcome).toMatchObject({ result: 'problem', caption: { cause: { code: 'imageIgnored' } } });
    expect(fixWorks(cluster, cluster.findings[0]!, byDefault)).toBe(true);
  });
});

describe('NFS', () => {
  const text = read('nfs-through-claim');

  test('runs, with a note at the server', () => {
    const { cluster, outcome } = diagnose(text);

    expect(outcome.result).toBe('done');
    expect(captionText(outcome)).toContain('192.0.2.20:/exports/cabinet');
    expect(cluster.findings).toMatchObject([{ verdict: 'note', subject: { name: 'cabinet' }, fields: [{ path: 'spec.nfs.server' }] }]);
  });

  test('blames a server name that does not resolve', () => {
    const { finding } = diagnose(text.replace('192.0.2.20', 'nfs.default.svc.cluster.local'));
    expect(finding).toMatchObject({ verdict: 'problem', cause: { code: 'nfsServer' }, fields: [{ name: 'cabinet' }] });
  });

  test('follows a pending claim to its provisioner', () => {
    const claim = `
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
  spec: {storageClassName: nfs, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: nfs}, provisioner: fuseim.pri/ifs}`;
    const provisioner = (
      name: string,
    ): string => `{apiVersion: v1, kind: Pod, metadata: {name: ${name.replace(/\W/g, '-')}}, spec: {containers: [
      {name: main, image: quay.io/external_storage/nfs-client-provisioner, env: [
        {name: PROVISIONER_NAME, value: ${name}}, {name: NFS_SERVER, value: 192.0.2.20}, {name: NFS_PATH, value: /data}]}]}}`;

    const { cluster, finding } = diagnose(claim);
    expect(finding.cause?.code).toBe('nfsNoProvisioner');
    expect(diagnose(provisioner('nfs-storage'), cluster).finding).toMatchObject({
      cause: { code: 'nfsProvisionerName' },
      fix: 'nfs-storage',
    });
    expect(diagnose(provisioner('fuseim.pri/ifs'), cluster).finding.cause).toMatchObject({ code: 'nfsRefused', params: { verb: 'list' } });

    cluster.outcomeOf('create clusterrolebinding nfs --clusterrole=cluster-admin --serviceaccount=default:default');
    const oldImage = { verdict: 'note', cause: { code: 'nfsOldProvisioner' } };
    expect(cluster.findings).toMatchObject([oldImage, oldImage]);
  });
});

test('an Ingress without a class is offered minikube’s add-on, or the class of an installed controller', () => {
  const text = read('ingress-without-class');
  const { cluster, finding } = diagnose(text);
  expect(finding.remedyCommand).toBe('minikube addons enable ingress');

  const unclassed = diagnose(ingressNginx.text, cluster).finding;
  expect(unclassed).toMatchObject({ cause: { code: 'ingressNoClass' }, fix: 'nginx' });
  expect(fixWorks(cluster, unclassed, text)).toBe(true);
});

test.each([
  ['mongo:7', 'MONGO_INITDB_ROOT_USERNAME=admin', 'processVariablePair'],
  ['postgres:17', 'POSTGRES_PASSWORD=a --env=POSTGRES_PASSWORD_FILE=/a', 'processVariableTwice'],
  ['mariadb:11', 'MARIADB_ROOT_PASSWORD=a --env=MYSQL_USER=root --env=MYSQL_PASSWORD=a', 'processRootUser'],
  ['mysql:8.0', 'MYSQL_ROOT_PASSWORD=a --env=MYSQL_USER=root', 'processRootUser'],
])('%s with %s is explained', (image, env, code) => {
  const outcome = new DiagnosedCluster().outcomeOf(`run db --image=${image} --restart=Never --env=${env}`);

  expect(outcome.caption.cause?.code).toBe(code);
  expect(captionFaults([outcome])).toEqual([]);
});
