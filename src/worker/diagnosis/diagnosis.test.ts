import { createInstance } from 'i18next';
import { beforeAll, describe, expect, it } from 'vitest';
import inspector from '#app/i18n/en/inspector.ts';
import type { Symptom } from '#protocol/symptoms.ts';
import { findingWords } from '#app/scenes/findings/words.ts';
import { PageCluster, pod, service } from '#testing/page-cluster.ts';

const image = 'nginx:1.27';
const shell = (script: string): object => ({ image: 'busybox:1.36', command: ['sh', '-c', script] });
const object = (apiVersion: string, kind: string, name: string, spec: object, namespace = 'default'): object => ({
  apiVersion,
  kind,
  metadata: { name, namespace },
  spec,
});
const template = (app: string, container: object, spec: object = {}): object => ({
  metadata: { labels: { app } },
  spec: { containers: [{ name: 'app', ...container }], ...spec },
});
const workload = (kind: string, name: string, container: object, namespace?: string): object =>
  object('apps/v1', kind, name, { replicas: 3, selector: { matchLabels: { app: name } }, template: template(name, container) }, namespace);
const claim = (name: string, spec: object): object =>
  object('v1', 'PersistentVolumeClaim', name, { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec });

const OBJECTS = [
  pod('healthy', { image }),
  pod('typo', { image: 'ngnix:1.27' }),
  pod('crash', shell('echo starting; echo no database; exit 2')),
  pod('ends', { image: 'busybox:1.36' }),
  pod('no-program', { image: 'busybox:1.36', command: ['java'] }),
  pod('oom', {
    image: 'polinux/stress',
    command: ['stress', '--vm', '1', '--vm-bytes', '250M'],
    resources: { limits: { memory: '100Mi' } },
  }),
  pod('huge', { image, resources: { requests: { cpu: '64' } } }),
  pod('picky', { image }, { nodeSelector: { disk: 'ssd' } }),
  pod('env', { image, envFrom: [{ configMapRef: { name: 'settings' } }] }),
  pod('volume', { image, volumeMounts: [{ name: 'v', mountPath: '/v' }] }, { volumes: [{ name: 'v', secret: { secretName: 'keys' } }] }),
  pod('unready', { image, readinessProbe: { httpGet: { port: 81 } } }),
  pod('unhealthy', { image, livenessProbe: { httpGet: { port: 80, path: '/nope' }, periodSeconds: 2 } }),
  workload('Deployment', 'broken', { image: 'nginx:1.161' }),
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'small' } },
  object('v1', 'ResourceQuota', 'few', { hard: { pods: '0' } }, 'small'),
  object('batch/v1', 'Job', 'fails', { backoffLimit: 0, template: template('fails', shell('exit 1'), { restartPolicy: 'Never' }) }),
  service('healthy', 'healthy', 80),
  service('lost', 'helthy', 80),
  service('unready', 'unready', 80),
  service('named', 'healthy', 'http'),
  claim('unused', {}),
  claim('no-class', { storageClassName: 'fast' }),
  claim('no-volume', { storageClassName: '' }),
  object('networking.k8s.io/v1', 'Ingress', 'front', { defaultBackend: { service: { name: 'gone', port: { number: 80 } } } }),
];

describe('diagnosis', () => {
  let cluster: PageCluster;
  const findingsOf = (key: string) => cluster.query({ type: 'diagnosis', key }).findings;
  /** Lists the effects of each finding, and then its own symptom. */
  const problemsOf = (key: string): readonly Symptom[] =>
    findingsOf(key).flatMap(({ effects, symptom }) => [...effects.map((effect) => effect.symptom), ...(symptom ? [symptom] : [])]);
  beforeAll(() => {
    cluster = new PageCluster();
    cluster.apply(OBJECTS, 10);
    cluster.apply([workload('Deployment', 'web', { image }, 'small'), workload('StatefulSet', 'db', { image }, 'small')], 50);
  });

  it.each<[string, readonly object[]]>([
    ['pods/default/healthy', []],
    ['services/default/healthy', []],
    ['nodes//node-1', []],
    ['namespaces//small', []],
    ['pods/default/absent', []],
    ['pods/default/typo', [{ code: 'imageTypo', suggestion: 'nginx:1.27' }]],
    ['pods/default/crash', [{ code: 'crash', params: { exitCode: 2 }, logLines: ['starting', 'no database'] }]],
    ['pods/default/ends', [{ code: 'exitsAtOnce' }]],
    ['pods/default/no-program', [{ code: 'startError' }]],
    ['pods/default/oom', [{ code: 'outOfMemory', params: { limit: '100Mi' } }]],
    ['pods/default/huge', [{ code: 'noRoom', params: { resource: 'cpu' } }]],
    ['pods/default/picky', [{ code: 'noMatchingNode' }]],
    ['pods/default/env', [{ code: 'missingObject', params: { kind: 'ConfigMap', name: 'settings' } }]],
    ['pods/default/volume', [{ code: 'missingObject', params: { kind: 'Secret', name: 'keys' } }]],
    ['pods/default/unready', [{ code: 'readinessProbe' }]],
    ['pods/default/unhealthy', [{ code: 'livenessProbe' }]],
    ['deployments.apps/default/broken', [{ code: 'imageTag' }]],
    ['deployments.apps/small/web', [{ code: 'quota', params: { quota: 'few' } }]],
    ['statefulsets.apps/small/db', [{ code: 'quota', params: { quota: 'few' } }]],
    ['jobs.batch/default/fails', [{ code: 'jobFailed' }, { code: 'crash' }]],
    ['services/default/lost', [{ code: 'selectsNothing', suggestion: 'app=healthy' }]],
    ['services/default/unready', [{ code: 'noReadyPods' }, { code: 'readinessProbe' }]],
    ['services/default/named', [{ code: 'portName' }]],
    ['persistentvolumeclaims/default/unused', [{ code: 'claimWaitsForPod' }]],
    ['persistentvolumeclaims/default/no-class', [{ code: 'claimNoClass' }]],
    ['persistentvolumeclaims/default/no-volume', [{ code: 'claimNoVolume' }]],
    ['ingresses.networking.k8s.io/default/front', [{ code: 'missingService', params: { name: 'gone' } }, { code: 'ingressUntaken' }]],
  ])('reports the problems of %s', (key, problems) => {
    expect(problemsOf(key)).toMatchObject(problems);
  });

  it('leaves the advice for a Pending pod to the tried remedies', () => {
    const i18n = createInstance();
    void i18n.init({ resources: { en: { inspector } }, lng: 'en', initAsync: false });
    const full = new PageCluster();
    full.apply([pod('huge', { image, resources: { requests: { cpu: '6' } } })], 10);
    const { findings } = full.query({ type: 'diagnosis', key: 'pods/default/huge' });

    expect(findings.map((finding) => [finding.triedWorkload, findingWords(finding, i18n.t).remedy])).toEqual([['default/huge', '']]);
  });

  it('lists every pod that shows a finding', () => {
    expect(findingsOf('deployments.apps/default/broken')[0]?.pods).toHaveLength(3);
  });

  it('stays the same throughout a restart loop, and drops a problem once it is fixed', () => {
    cluster.apply([{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } }], 0);
    for (let i = 0; i < 40; i++) {
      cluster.play(2);
      expect(['crash', 'unhealthy'].map((name) => problemsOf(`pods/default/${name}`)[0]?.code)).toEqual(['crash', 'livenessProbe']);
    }
    expect(problemsOf('pods/default/env')).toEqual([]);
  });
});

describe('logs', () => {
  const query = { type: 'logs', key: 'pods/default/two', pod: '', container: '', instance: 'current' } as const;
  const containers = [
    { name: 'ticker', ...shell('while true; do date; sleep 1; done') },
    { name: 'flaky', ...shell('date; sleep 12; exit 1') },
  ];
  function started(): PageCluster {
    const cluster = new PageCluster();
    cluster.apply([pod('two', {}, { containers, nodeName: 'node-1' })], 20);
    return cluster;
  }

  it('show the chosen container and instance, as kubectl does', () => {
    const cluster = started();
    const current = cluster.query({ ...query, container: 'flaky' });
    const previous = cluster.query({ ...query, container: 'flaky', instance: 'previous' });
    expect(current).toMatchObject({
      containers: ['ticker', 'flaky'],
      hasPrevious: true,
      lines: [cluster.kubectl('logs two -c flaky').trim()],
    });
    expect(previous.lines).toEqual([cluster.kubectl('logs two -c flaky --previous').trim()]);
    expect(previous.lines).not.toEqual(current.lines);
  });

  it('show the lines that a finding quotes at every message of a restart loop', () => {
    const cluster = new PageCluster();
    cluster.apply([pod('crash', shell('echo no database; exit 2'))], 20);
    const ofCrash = { ...query, key: 'pods/default/crash' };
    let emptyCurrentLogs = 0;

    for (let message = 0; message < 150; message++) {
      cluster.host.handle({ type: 'advance', us: 1_000_000, maxMessages: 1 });
      const quoted = cluster.query({ type: 'diagnosis', key: ofCrash.key }).findings[0]?.symptom?.logLines;
      const failed = cluster.query({ ...ofCrash, instance: 'failed' });
      expect([quoted, failed.lines]).toEqual([['no database'], ['no database']]);

      if (cluster.query(ofCrash).lines.length === 0) emptyCurrentLogs++;
    }

    expect(emptyCurrentLogs).toBeGreaterThan(0);
  });

  it('end at the playhead after a seek back', () => {
    const cluster = started();
    const { nowUs } = cluster.host.save();
    const { lines } = cluster.query(query);
    cluster.play(10);
    expect([9, 10]).toContain(cluster.query(query).lines.length - lines.length);
    cluster.host.handle({ type: 'seek', to: { timeUs: nowUs } });
    expect(cluster.query(query).lines).toEqual(lines);
  });

  it('cannot be read from a node that is off', () => {
    const cluster = started();
    cluster.input({ type: 'nodeStop', node: 'node-1' });
    cluster.play(60);
    expect(cluster.query(query).unavailable).toBe('nodeOff');
    expect(cluster.query({ type: 'diagnosis', key: query.key }).findings).toMatchObject([{ symptom: { code: 'nodeNotReady' } }]);
  });
});
