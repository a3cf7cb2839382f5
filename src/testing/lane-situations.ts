// The situations that the lanes must show. Each plays in a new cluster, and its last action is the one to look at.
import type { Lanes } from '#protocol/lanes.ts';
import { deployment } from './board.ts';
import { PageCluster, pod, service } from './page-cluster.ts';

const NGINX = { name: 'app', image: 'nginx:1.27' };
const HTTP = { httpGet: { path: '/', port: 80 } };

const shell = (script: string, name = 'app'): object => ({ name, image: 'busybox:1.36', command: ['sh', '-c', script] });

export function behaving(behavior: string): object {
  return { annotations: { 'wheelhouse.dev/behavior': behavior } };
}

export function workload(kind: string, name: string, replicas: number, container: object = {}, metadata: object = {}): object {
  const labels = { app: name };
  const template = { metadata: { labels, ...metadata }, spec: { containers: [{ ...NGINX, ...container }] } };
  const more = kind === 'StatefulSet' ? { serviceName: name } : {};
  return { apiVersion: 'apps/v1', kind, metadata: { name }, spec: { replicas, selector: { matchLabels: labels }, template, ...more } };
}

function behavingPod(name: string, behavior: string, container: object = {}): object {
  return { ...pod(name, { ...NGINX, ...container }), metadata: { name, labels: { app: name }, ...behaving(behavior) } };
}

const jobSpec = (script: string, more: object = {}): object => ({
  template: { spec: { restartPolicy: 'Never', containers: [shell(script)] } },
  ...more,
});

export function setVisitors(cluster: PageCluster, rate: number, seconds: number): void {
  cluster.input({ type: 'visitors', kind: 'Service', namespace: 'default', name: 'web', rate });
  cluster.play(seconds);
}

function visitedWeb(replicas: number, container: object = {}, metadata: object = {}, cluster = new PageCluster()): PageCluster {
  cluster.apply([workload('Deployment', 'web', replicas, container, metadata), service('web', 'web', 80)], 40);
  setVisitors(cluster, 20, 10);
  return cluster;
}

function applied(objects: readonly object[], seconds: number): PageCluster {
  const cluster = new PageCluster();
  cluster.apply(objects, seconds);
  return cluster;
}

function rolledOut(replicas: number, seconds: number): PageCluster {
  const cluster = visitedWeb(replicas, { readinessProbe: { ...HTTP, periodSeconds: 2 } }, behaving('ready-after=4s'));
  cluster.run(['set', 'image', 'deployment/web', 'app=nginx:1.28'], seconds);
  return cluster;
}

function autoscaled(): PageCluster {
  const cluster = new PageCluster();
  visitedWeb(1, { resources: { requests: { cpu: '100m' } } }, {}, cluster);
  cluster.run(['autoscale', 'deployment', 'web', '--cpu=50%', '--min=1', '--max=5'], 60);
  setVisitors(cluster, 400, 150);
  return cluster;
}

export const SITUATIONS = {
  lostNode(): PageCluster {
    const cluster = visitedWeb(4);
    cluster.input({ type: 'nodeStop', node: 'node-2' });
    cluster.play(365);
    return cluster;
  },
  probes: () => applied([behavingPod('slow', 'ready-after=30s', { livenessProbe: { ...HTTP, periodSeconds: 3 } })], 55),
  startupProbe() {
    const probes = { startupProbe: { ...HTTP, periodSeconds: 3, failureThreshold: 12 }, livenessProbe: { ...HTTP, periodSeconds: 3 } };
    return applied([behavingPod('slow', 'ready-after=30s', probes)], 60);
  },
  hang() {
    const cluster = new PageCluster();
    const probes = { readinessProbe: { ...HTTP, periodSeconds: 10 }, livenessProbe: { ...HTTP, periodSeconds: 8 } };
    cluster.play(7);
    cluster.apply([behavingPod('stuck', 'unhealthy-after=60s', probes)], 100);
    return cluster;
  },
  crash() {
    const cluster = applied([pod('web', NGINX)], 20);
    cluster.input({ type: 'containerKill', namespace: 'default', pod: 'web', container: 'app' });
    cluster.play(20);
    return cluster;
  },
  backOff: () => applied([pod('crash', shell('sleep 2; exit 1'))], 400),
  longBackOff: () => applied([workload('Deployment', 'crash', 3, shell('sleep 2; exit 1'))], 3600),
  missingImage: () => applied([pod('typo', { image: 'nginx:1.277' })], 120),
  initContainers: () => applied([pod('web', NGINX, { initContainers: [shell('sleep 5', 'migrate'), shell('sleep 3', 'warm-cache')] })], 25),
  preStop() {
    const cluster = visitedWeb(2, { lifecycle: { preStop: { sleep: { seconds: 10 } } } }, behaving('ignore-term'));
    const [name = ''] = cluster.kubectl('get pods -o name').split('\n');
    cluster.run(['delete', name], 36);
    return cluster;
  },
  rollout: () => rolledOut(4, 30),
  largeRollout: () => rolledOut(60, 50),
  statefulSet: () =>
    applied([workload('StatefulSet', 'db', 3, { readinessProbe: { ...HTTP, periodSeconds: 1 } }, behaving('ready-after=5s'))], 35),
  jobRetries: () =>
    applied(
      [{ apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'import' }, spec: jobSpec('sleep 4; exit 1', { backoffLimit: 3 }) }],
      120,
    ),
  cronJob() {
    const spec = {
      schedule: '* * * * *',
      concurrencyPolicy: 'Forbid',
      startingDeadlineSeconds: 10,
      jobTemplate: { spec: jobSpec('sleep 80') },
    };
    return applied([{ apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: 'backup' }, spec }], 400);
  },
  memory: () => applied([behavingPod('leak', 'memory=20Mi memory=+5Mi/s', { resources: { limits: { memory: '128Mi' } } })], 70),
  evictionLoop() {
    const cluster = new PageCluster();
    const tolerations = [{ key: 'repair', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 20 }];
    cluster.run(['taint', 'nodes', '--all', 'repair=yes:NoExecute']);
    cluster.apply([deployment('web', 2, '100m', { tolerations })], 300);
    return cluster;
  },
  manyWorkloads() {
    const workloads = Array.from({ length: 14 }, (_, index) => workload('Deployment', `shop-service-${index + 1}`, 4));
    const cluster = applied(workloads, 30);
    cluster.run(['drain', 'node-1', '--ignore-daemonsets'], 40);
    return cluster;
  },
  scaleUp: autoscaled,
  scaleDown() {
    const cluster = autoscaled();
    setVisitors(cluster, 10, 400);
    return cluster;
  },
} satisfies Record<string, () => PageCluster>;

export function lanesOf(cluster: PageCluster): Lanes {
  const { lanes } = cluster.query({ type: 'lanes' });
  if (!lanes) throw new Error('the action has no lanes');
  return lanes;
}
