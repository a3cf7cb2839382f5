// Marks of applications whose trials depend on the nodes that their pods get. PLACEMENT_SEEDS=1-20 runs more names and seeds.
import { describe, expect, test } from 'vitest';
import type { ProjectCheck } from '#protocol/review.ts';
import { seedsIn } from '../diagnosis/generated-checks.ts';
import { TrialCluster } from './cluster.ts';

const PROBE = 'readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 2}';
const PAUSE = 'lifecycle: {preStop: {sleep: {seconds: 5}}}';
const SERVICE = '{apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: shop}, ports: [{port: 80}]}}';
const INGRESS = `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: shop}, spec: {ingressClassName: nginx,
  rules: [{http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}]}}]}}`;
const CLAIM = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: files},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`;
const ON_CLAIM = {
  container: 'volumeMounts: [{name: files, mountPath: /uploads}]',
  pod: 'volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]',
};

interface Parts {
  readonly container?: string;
  readonly pod?: string;
  readonly spec?: string;
}

function deployment(name: string, { container = '', pod = '', spec = '' }: Parts): string {
  return `{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {selector: {matchLabels: {part: ${name}}},
    template: {metadata: {labels: {app: shop, part: ${name}}}, spec: {containers: [{name: main, image: 'astudent/app:v1', ${container}}], ${pod}}},
    ${spec}}}`;
}

const requesting = (...cpus: number[]): Parts[] => cpus.map((cpu) => ({ container: `resources: {requests: {cpu: ${cpu}}}` }));

describe.each(seedsIn(process.env['PLACEMENT_SEEDS'] ?? '1-2'))('with names and seed %i', (seed) => {
  function marksOf(parts: readonly Parts[], others: readonly string[], ...checks: ProjectCheck[]): readonly string[] {
    const deployments = parts.map((each, index) => deployment(`part-${(index + seed) % parts.length}-${seed}`, each));
    return new TrialCluster([...deployments.toSorted(), ...others].join('\n---\n'), seed).judge(...checks);
  }

  test('a drain of nearly full nodes is undecided, unless every placement leaves room', () => {
    expect(marksOf(requesting(2.5, 1, 1, 1, 1), [], 'drain')).toEqual(['undecided mayLackRoom']);
    expect(marksOf(requesting(1.5, 1.5, 1.5, 1.5), [], 'drain')).toEqual(['met drainRecovered']);
  });

  test('pods that fit only in some orders are undecided in every order, which excuses no broken reference', () => {
    const parts = requesting(1.5, 1.5, 1.5, 3);
    const marks = marksOf(parts, [SERVICE, INGRESS], 'ready', 'noProblem', 'reachable', 'ingress');
    expect(marks.map((mark) => mark.split(' ')[0])).toEqual(['undecided', 'undecided', 'undecided', 'met']);
    expect(marksOf(parts, [SERVICE.replace('app: shop', 'app: shpo')], 'noProblem')).toEqual(['missed cause']);
    expect(marksOf(requesting(3, 3, 3), [], 'ready')).toEqual(['met workloadsReady']);
  });

  test.each<[string, Parts[]]>([
    ['replicas', [{ ...ON_CLAIM, spec: 'replicas: 2' }]],
    ['Deployments', [ON_CLAIM, {}, {}, ON_CLAIM]],
  ])('%s that share a ReadWriteOnce claim get the worst placement', (_name, parts) => {
    const marks = marksOf(parts, [CLAIM], 'ready', 'noProblem', 'update', 'drain');
    expect(marks).toEqual(['undecided sharedDisk', 'missed sharedDisk', 'missed sharedDisk', 'missed sharedDisk']);
  });

  test('replicas that are kept on one node may share a claim', () => {
    const pod = `${ON_CLAIM.pod}, nodeSelector: {kubernetes.io/hostname: node-2}`;
    expect(marksOf([{ ...ON_CLAIM, pod, spec: 'replicas: 2' }], [CLAIM], 'noProblem')).toEqual(['met noProblem']);
  });

  const sturdy = { container: `${PROBE}, ${PAUSE}` };
  const oldPodFirst = 'strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}';
  test.each<[string, Parts, string[], string]>([
    ['a pause', { ...sturdy, spec: oldPodFirst }, [], 'met updateHarmless'],
    ['no pause', { container: PROBE, spec: oldPodFirst }, [], 'missed cause'],
    ['no pause behind an Ingress', { container: PROBE }, [INGRESS], 'met updateHarmless'],
    ['no probe behind an Ingress', { spec: oldPodFirst }, [INGRESS], 'undecided dependsOnTiming'],
  ])('one of two Deployments behind a Service is updated with %s', (_name, parts, others, mark) => {
    expect(marksOf([parts, sturdy], [SERVICE, ...others], 'update')).toEqual([mark]);
  });
});
